//! A built-in lesson must teach what happens in any cluster, not what happens in one run. This test runs each file
//! again with a later start, other UIDs, and both orders of the race for a zone's last taint.

use crate::common::{sample, source};
use crate::lesson_scenes::{array_items, plain_text};
use kubeloupe_core::object::Duration;
use kubeloupe_figures::lesson::Script;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::{parse_duration, read_expanded};
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;

/// The delay of the start in milliseconds, and whether a node is tainted before its zone's evictions stop.
const VARIATIONS: [(i64, bool); 4] = [(3_700, true), (11_000, false), (16_300, false), (28_000, true)];
/// How long a failure goes unnoticed, or a node stays short of memory, varies by the kubelet's period.
const KUBELET_PERIOD_MS: i64 = 10_000;
/// The text of a step that is marked as a race has one of these words.
const RACE_WORDS: [&str; 3] = ["race", "random", "depends on"];

struct Variation {
    shift_ms: i64,
    /// By how much the times in an assertion may be off.
    tolerance_ms: i64,
    /// Without actions, the events before the reader's first choice belong to the start.
    has_actions: bool,
}

fn items(value: Option<&mut Value>) -> impl Iterator<Item = &mut Value> {
    value.and_then(Value::as_array_mut).into_iter().flatten()
}

fn milliseconds(text: &str) -> Option<i64> {
    Some(parse_duration(text.trim())?.0 / Duration::from_millis(1).0)
}

impl Variation {
    /// Delays a time. Anything else, such as an event, is unchanged.
    fn shift(&self, value: Option<&mut Value>) {
        if let Some(value) = value
            && let Some(time) = value.as_str().and_then(milliseconds)
        {
            *value = format!("{}ms", time + self.shift_ms).into();
        }
    }

    fn delay(&self, parent: &mut Value, key: &str) {
        self.shift(Some(
            parent.as_object_mut().unwrap().entry(key).or_insert("0s".into()),
        ));
    }

    fn scenario(&self, fields: Option<&mut Value>) {
        let Some(fields) = fields else { return };
        items(fields.get_mut("actions")).for_each(|action| self.delay(action, "at"));
        self.shift(fields.get_mut("until"));
        fields.as_object_mut().unwrap().remove("expect");
    }

    /// Shifts the times of goals or assertions, and widens those that an event must happen in.
    fn checks(&self, checks: Option<&mut Value>, tolerance_ms: i64) {
        for check in items(checks) {
            self.shift(check.get_mut("by"));
            let Some(text) = check["at"].as_str() else {
                continue;
            };
            let tolerance_ms = if check["never"].is_null() { tolerance_ms } else { 0 };
            let moved = |text: &str, sign: i64| {
                format!(
                    "{}ms",
                    (milliseconds(text).unwrap() + self.shift_ms + sign * tolerance_ms).max(0)
                )
            };
            let time = text.trim_start_matches(['<', '>', '=']);
            check["at"] = match (
                &text[..text.len() - time.len()],
                time.split_once("..").unwrap_or((time, time)),
            ) {
                ("", (first, last)) => format!("{}..{}", moved(first, -1), moved(last, 1)),
                (operator, _) => format!(
                    "{operator} {}",
                    moved(time, if operator.starts_with('<') { 1 } else { -1 })
                ),
            }
            .into();
        }
    }

    /// `is_at_start` says whether the picture still shows the start of the run.
    fn steps(&self, steps: Option<&mut Value>, mut is_at_start: bool) {
        for step in items(steps) {
            if is_at_start && step["actions"].is_array() {
                self.delay(step, "after");
                is_at_start = false;
            }
            is_at_start &= step["at"]
                .as_str()
                .is_none_or(|at| !self.has_actions && milliseconds(at).is_none());
            self.shift(step.get_mut("at"));
            self.checks(step.get_mut("assert"), self.tolerance_ms);
            self.checks(step.get_mut("goals"), 0);
            if step["time"].is_string() {
                items(step.get_mut("choices")).for_each(|choice| self.shift(choice.get_mut("value")));
            }
            for option in items(step.get_mut("options")) {
                is_at_start.then(|| self.delay(option, "after"));
                option.as_object_mut().unwrap().remove("expect");
                self.scenario(option.get_mut("set"));
                self.steps(option.get_mut("steps"), false);
            }
            is_at_start &= step["options"].is_null() && (step["ask"].is_null() || !self.has_actions);
            // This option starts again from an empty run.
            is_at_start |= step["options"][0]["set"].get("actions") == Some(&Value::Null);
            if let Some(slider) = step.get_mut("slider") {
                self.delay(slider, "after");
                self.shift(slider.get_mut("at"));
                self.scenario(slider.get_mut("set"));
                for value in items(slider.get_mut("values")) {
                    self.scenario(value.get_mut("set"));
                    self.checks(value.get_mut("assert"), self.tolerance_ms);
                }
            }
        }
    }

    fn file(&self, file: &mut Value) {
        self.scenario(Some(file));
        // The start of a Pod that is Pending from the beginning belongs to the story.
        if array_items(&file["objects"]).any(|object| object["status"]["phase"] == "Pending") {
            self.delay(&mut file["latency"], "podStart");
        }
        let lesson = &mut file["lesson"];
        items(lesson.get_mut("variants")).for_each(|variant| self.scenario(variant.get_mut("set")));
        self.steps(lesson.get_mut("steps"), true);
        let challenge = &mut lesson["challenge"];
        if challenge["wait"].is_string() && challenge["set"]["actions"].is_null() {
            self.delay(challenge, "startAt");
        } else {
            self.shift(challenge.get_mut("startAt"));
        }
        self.scenario(challenge.get_mut("set"));
        self.checks(challenge.get_mut("goals"), 0);
        for setting in items(challenge.get_mut("settings")) {
            items(setting.get_mut("options")).for_each(|option| self.scenario(option.get_mut("set")));
        }
    }
}

/// Gives each Pod a UID that sorts differently in each variation. Only those of Pods can break a tie.
fn vary_uids(value: &mut Value, salt: i64) {
    let is_pod = value["kind"] == "Pod" && value["apiVersion"].is_string();
    let identity = if value["metadata"].is_object() {
        &mut value["metadata"]
    } else {
        &mut *value
    };
    if is_pod
        && let Some(name) = identity["name"].as_str()
        && identity["uid"].is_null()
    {
        let hash = name
            .bytes()
            .fold(salt, |hash, byte| (hash + i64::from(byte)) * 48_271 % 0x7fff_ffff);
        identity["uid"] = format!("{:02x}-{name}", hash % 256).into();
    }
    match value {
        Value::Array(entries) => entries.iter_mut().for_each(|entry| vary_uids(entry, salt)),
        Value::Object(fields) => {
            // The target of an action has no UID, and the API server chooses that of a new object.
            let is_initial =
                |(key, _): &(&String, &mut Value)| !["actions", "has", "assert"].contains(&key.as_str());
            fields
                .iter_mut()
                .filter(is_initial)
                .for_each(|(_, field)| vary_uids(field, salt));
        }
        _ => {}
    }
}

/// Each question, with the positions of its correct answers.
fn answers(script: &Script) -> Vec<(String, Vec<bool>)> {
    let file: Value = script
        .compile("en", serde_json::from_value(json!({})).unwrap())
        .unwrap()
        .parse()
        .unwrap();
    let scenes = array_items(&file["lesson"]["scenes"]).filter(|scene| scene["question"].is_object());
    let correct = |scene: &Value| {
        array_items(&scene["question"]["answers"])
            .map(|answer| answer["correct"] == true)
            .collect()
    };
    scenes
        .map(|scene| (plain_text(&scene["text"]), correct(scene)))
        .collect()
}

/// The paths of the steps that are marked as a race, and their English texts without Markdown.
fn races(steps: &Value, path: &str) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for (index, step) in array_items(steps).enumerate() {
        let (path, text) = (
            format!("{path}[{index}]"),
            step.get("say").unwrap_or(&step["ask"])["en"].as_str().unwrap(),
        );
        if step["race"] == true {
            let says_so = |text: &str| RACE_WORDS.iter().any(|word| text.contains(word));
            assert!(
                says_so(text) || step["why"]["en"].as_str().is_some_and(says_so),
                "must say that it is a race: {text}"
            );
            found.push((path.clone(), text.replace(['`', '*'], "")));
        }
        for (index, option) in array_items(&step["options"]).enumerate() {
            found.extend(races(&option["steps"], &format!("{path}.options[{index}].steps")));
        }
    }
    found
}

fn problems_of(text: &str) -> Vec<String> {
    let (original, mut problems) = (
        read_expanded(source(text), Limits::default()).unwrap(),
        Vec::new(),
    );
    let expected_answers = answers(&Script::read(source(text), None).unwrap());
    let races = races(&original["lesson"]["steps"], "lesson.steps");
    let has_nodes = !original["zones"].is_null()
        || !original["generate"].is_null()
        || array_items(&original["objects"]).any(|object| object["kind"] == "Node");
    // Without Nodes, nothing races and nothing depends on the kubelets' schedules.
    for (shift_ms, taints_first) in VARIATIONS.into_iter().step_by(if has_nodes { 1 } else { 3 }) {
        let (mut file, tolerance_ms) = (original.clone(), if has_nodes { KUBELET_PERIOD_MS } else { 0 });
        Variation {
            shift_ms,
            tolerance_ms,
            has_actions: original["actions"].is_array(),
        }
        .file(&mut file);
        vary_uids(&mut file, shift_ms);
        if has_nodes {
            file["nodes"]["taintDuringPass"] = taints_first.into();
        }
        let mut report =
            |problem: String| problems.push(format!("+{shift_ms} ms, {taints_first}: {problem}"));
        let result =
            Script::read(source(&file.to_string()), None).and_then(|script| Ok((script.review(En)?, script)));
        let Ok((review, script)) = result.map_err(|error| report(error.describe(En))) else {
            continue;
        };
        for check in review.checks.iter().filter(|check| !check.ok) {
            if !races
                .iter()
                .any(|(path, _)| check.field.starts_with(&format!("{path}.assert")))
            {
                report(format!("{}: {}", check.field, check.message));
            }
        }
        for (answer, expected) in answers(&script).iter().zip(&expected_answers) {
            if answer != expected && !races.iter().any(|(_, text)| *text == answer.0) {
                report(format!("the answer differs: {answer:?}"));
            }
        }
    }
    problems
}

fn assert_folder_holds(folder: &str, chapters: &str) {
    let entries = fs::read_dir(format!("{}/../content/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let mut files = BTreeMap::from_iter(entries.map(|entry| {
        let entry = entry.unwrap();
        (entry.file_name().into_string().unwrap(), entry.path())
    }));
    files.retain(|name, _| chapters.contains(&name[..1]));
    let mut problems = Vec::new();
    for (name, path) in sample(files, 12) {
        let text = fs::read_to_string(path).unwrap();
        problems.extend(
            problems_of(&text)
                .iter()
                .map(|problem| format!("{name}: {problem}")),
        );
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn lessons_about_nodes_hold_in_every_variation() {
    assert_folder_holds("lessons", "3");
}

#[test]
fn other_lessons_hold_in_every_variation() {
    assert_folder_holds("lessons", "12456789");
}

#[test]
fn incidents_hold_in_every_variation() {
    assert_folder_holds("incidents", "123456789");
}

/// The outage starts before the first heartbeat, so all nodes become Unknown in one pass.
#[test]
fn an_artefact_of_the_start_time_is_reported() {
    let problems = problems_of(
        "kubeloupe: v1
controllers: [kubelet, nodelifecycle, tainteviction]
generate: { zones: 2, nodesPerZone: 10 }
actions: [{ fault: { zoneOutage: { zone: zone-b, count: 6 } } }]
lesson:
  view: nodes
  steps: [{ at: 2m, say: { en: No node is tainted. }, assert: [{ never: tainted }] }]
  challenge: { task: a, hint: b, goals: [{ say: c, has: [{ ref: Node zone-a-01, count: 0 }] }], right: [[kubectl delete node zone-a-01]] }
",
    );
    assert!(
        problems
            .iter()
            .any(|problem| problem.contains("false: lesson.steps[0].assert[0]")),
        "{problems:?}"
    );
}
