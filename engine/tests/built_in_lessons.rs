//! The files in `content/lessons` and `content/incidents`: they agree with the simulation, and follow the rules of `docs/lessons.md`.

use crate::common::source;
use crate::lesson_scenes::{array_items, plain_text, read_script};
use kubeloupe_figures::lesson::Script;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_tree;
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};
use std::fs;

/// The steps and the challenge of a lesson that takes about five minutes.
const MAX_PAGES: usize = 13;

/// Each entry has a lesson's name, an excerpt from one of its captions, and the texts that the picture beside that
/// caption must contain.
#[rustfmt::skip]
const EXPECTED_IN_PICTURES: &[(&str, &str, &str)] = &[
    ("owners", "a small web app", "Deployment shop/web owns Secret shop/tls"),
    ("adoption", "no longer matches", "Pod shop/web-a, app=debug"),
    ("references", "classifies each reference", "App shop/green owns ConfigMap shop/shared, blockOwnerDeletion, dangling"),
    ("collector", "still has the Deployment", "graph: deploy/web stale"),
    ("invalid-references", "only a warning Event", "Secret blog/copy, deleted, OwnerRefInvalidNamespace"),
    ("namespaces", "outside the namespace", "Namespace team"),
    ("collector", "all three join", "pod/web-a, pod/web-b, pod/web-c"),
    ("collector", "each Pod in turn", "pod/web-b, pod/web-c"),
    ("zone-failure", "Each bar counts", "cart: Down"),
    ("controller", "takes the name", "Work queue: web"),
    ("controller", "starts your application", "The kubelet reports"),
    ("namespaces", "conditions are misleading", "Reason: ContentHasNoFinalizers"),
    ("namespaces", "conditions are misleading", "reclaim policy: Delete"),
    ("namespaces", "conditions now name", "Reason: SomeFinalizersRemain (example.com/vault)"),
    ("discovery", "keeps its finalizer", "APIService v1beta1.metrics.k8s.io, Unavailable"),
    ("adoption", "on the arrow says", "owns Pod shop/web-a, blockOwnerDeletion, controller"),
    ("jobs", "has handled it", "Request from API client: DELETE Job shop/report"),
    ("dead-node", "without heartbeats", "node-1: Runs db-0"),
    ("dead-node", "shared storage", "deleted, uid: 5eed…0006, still running"),
    ("dead-node", "Node object is gone", "node-1: Removed"),
    ("dead-node", "Node object is gone", "db-0: Terminating, waits for the kubelet"),
    ("dead-node", "container has stopped", "node-1: Powered off"),
    ("heartbeats", "The kubelet is back", "node-1: Ready"),
];

#[test]
fn built_in_lessons_agree_with_the_simulation() {
    let (mut problems, mut checked_pictures) = (Vec::new(), 0);
    for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../content/lessons")).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_str().unwrap();
        let mut report = |problem: String| problems.push(format!("{name}: {problem}"));
        let text = fs::read_to_string(&path).unwrap();
        let (script, tree) = (
            read_script(&text),
            read_tree(source(&text), Limits::default()).unwrap(),
        );
        check_assertions(
            &tree["lesson"]["steps"],
            tree["lesson"]["variants"].is_array(),
            &mut report,
        );
        check_review(&script, &tree, &mut report);
        // A file name starts with a number, such as `201-`.
        let expected_pictures = Vec::from_iter(
            EXPECTED_IN_PICTURES
                .iter()
                .filter(|(lesson_name, ..)| name[4..] == **lesson_name),
        );
        let [english, chinese] = ["en", "zh"].map(|lang_tag| {
            // Drawing is slow, so request a layout only if a picture will be checked.
            let layouts = match lang_tag == "en" && !expected_pictures.is_empty() {
                true => json!({ "narrow": { "width": 366, "height": 440 } }),
                false => json!({}),
            };
            let file = script.compile(lang_tag, serde_json::from_value(layouts).unwrap());
            serde_json::from_str::<Value>(&file.unwrap()).unwrap()
        });
        check_texts(&english["lesson"], &chinese["lesson"], &mut report);
        check_structure(&english["lesson"], &mut report);
        check_flow(&tree["lesson"]["steps"], &mut report);
        for (_, caption, expected_text) in expected_pictures {
            let picture = picture_labels(&english, caption);
            if !picture.contains(expected_text) {
                report(format!("`{caption}` needs `{expected_text}` in:\n{picture}"));
            }
            checked_pictures += 1;
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert_eq!(checked_pictures, EXPECTED_IN_PICTURES.len());
}

#[test]
fn built_in_incidents_agree_with_the_simulation() {
    let folder =
        |name: &str| fs::read_dir(format!("{}/../content/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let lessons =
        Vec::from_iter(folder("lessons").map(|entry| entry.unwrap().file_name().into_string().unwrap()));
    let mut problems = Vec::new();
    for entry in folder("incidents") {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_str().unwrap();
        let mut report = |problem: String| problems.push(format!("{name}: {problem}"));
        let text = fs::read_to_string(&path).unwrap();
        let script = read_script(&text);
        check_review(
            &script,
            &read_tree(source(&text), Limits::default()).unwrap(),
            &mut report,
        );
        let [english, chinese] = ["en", "zh"].map(|lang_tag| {
            let file = script.compile(lang_tag, serde_json::from_value(json!({})).unwrap());
            serde_json::from_str::<Value>(&file.unwrap()).unwrap()["lesson"].take()
        });
        check_texts(&english, &chinese, &mut report);
        if english["challenge"]["incident"] != true || english["challenge"]["scene"] != 0 {
            report("must be an incident without steps".into());
        }
        let debrief = format!(
            "{}.yaml",
            english["challenge"]["debrief"].as_str().unwrap_or_default()
        );
        if !lessons
            .iter()
            .any(|lesson| lesson[4..] == debrief && lesson[..1] <= name[..1])
        {
            report("`debrief` must name a lesson of this chapter or of an earlier one".into());
        }
        let first_command = plain_text(&english["challenge"]["solution"][0]);
        if !matches!(
            first_command.split(' ').nth(1),
            Some("get" | "describe" | "events")
        ) {
            report(format!(
                "the solution must start by investigating: {first_command}"
            ));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_lesson_or_incident_that_sets_a_version_names_it() {
    let mut unnamed = Vec::new();
    for folder in ["lessons", "incidents"] {
        for entry in fs::read_dir(format!("{}/../content/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap() {
            let path = entry.unwrap().path();
            let text = fs::read_to_string(&path).unwrap();
            let tree = read_tree(source(&text), Limits::default()).unwrap();
            let challenge = &tree["lesson"]["challenge"];
            let captions =
                array_items(&tree["lesson"]["steps"]).flat_map(|step| [&step["say"], &step["ask"]]);
            let texts = Vec::from_iter(captions.chain([&challenge["task"]]));
            let versions = [&tree["kubernetes"], &challenge["set"]["kubernetes"]];
            for version in versions.into_iter().filter_map(Value::as_str) {
                let name = format!("Kubernetes {version}");
                let is_named = |lang| {
                    let mut translations = texts.iter().filter_map(|text| text[lang].as_str());
                    translations.any(|text| text.contains(&name))
                };
                if !["en", "zh"].into_iter().all(is_named) {
                    unnamed.push(format!("{}: {name}", path.display()));
                }
            }
        }
    }
    assert!(unnamed.is_empty(), "{unnamed:#?}");
}

#[test]
fn a_uid_is_drawn_only_once_a_second_object_has_the_name() {
    let script = read_script(include_str!("../../content/lessons/305-dead-node.yaml"));
    let layouts = serde_json::from_value(json!({ "narrow": { "width": 366, "height": 440 } })).unwrap();
    let file = serde_json::from_str(&script.compile("en", layouts).unwrap()).unwrap();
    assert!(!picture_labels(&file, "is a database").contains("uid:"));
    assert!(picture_labels(&file, "shared storage").contains("uid:"));
}

#[test]
fn the_claim_of_the_home_page_agrees_with_the_simulation() {
    let failures = |text: &str| {
        let checks = read_script(text).review(En).unwrap().checks;
        Vec::from_iter(
            checks
                .into_iter()
                .filter(|check| !check.ok)
                .map(|check| check.message),
        )
    };
    let home = include_str!("../../content/home.yaml");
    assert_eq!(failures(home), [""; 0]);
    assert_eq!(failures(&home.replace("times: 5", "times: 4")).len(), 1);
}

/// Checks that `kubeloupe run` reports no failure or warning, and that the challenge fails on harm, has a wrong
/// solution, and shows a command for each move that sends a request.
fn check_review(script: &Script, tree: &Value, report: &mut dyn FnMut(String)) {
    let review = script.review(En).unwrap();
    for check in review.checks.iter().filter(|check| !check.ok) {
        report(format!("{}: {}", check.field, check.message));
    }
    for warning in review
        .warnings
        .iter()
        .chain(&script.failed_expectations(En).unwrap())
    {
        report(warning.message.clone());
    }
    let challenge = &tree["lesson"]["challenge"];
    if !challenge["allow"].is_object() {
        report("the challenge needs `allow`".into());
    }
    for offered in array_items(&challenge["moves"]).filter(|_| challenge["kubectl"] != false) {
        let is_fault = array_items(&offered["actions"]).all(|action| action["fault"].is_object());
        if !is_fault && offered["command"].is_null() {
            report(format!("the move {} cannot be typed", offered["name"]));
        }
    }
    if !review.checks.iter().any(|check| check.field.contains(".wrong[")) {
        report("the challenge needs a wrong solution".into());
    }
}

/// Checks the rules for built-in lessons: two predictions, an explanation for
/// each wrong answer, and no solution that requires the reader to type JSON.
fn check_structure(lesson: &Value, report: &mut dyn FnMut(String)) {
    let scenes = || array_items(&lesson["scenes"]);
    if scenes().filter(|scene| scene["step"].is_number()).count() > MAX_PAGES {
        report(format!("has more than {MAX_PAGES} pages"));
    }
    let questions = Vec::from_iter(scenes().filter_map(|scene| scene.get("question")));
    if questions.len() < 2 {
        report("needs two predictions".into());
    }
    for question in questions {
        // This also fails if the simulation's answer is not the one that the author meant.
        for answer in array_items(&question["answers"]) {
            let can_be_wrong = question["multiple"] == true || answer["correct"] == false;
            if can_be_wrong != answer["why"].is_object() {
                report(format!(
                    "every wrong answer, and no other, must have a reason: {}",
                    plain_text(&answer["label"])
                ));
            }
        }
    }
    for line in array_items(&lesson["challenge"]["solution"]).map(plain_text) {
        if line.contains('{') {
            report(format!("the solution needs typed JSON: {line}"));
        }
    }
}

/// Checks that the reader acts early, and that no question has to wait for a later choice to play its result.
fn check_flow(steps: &Value, report: &mut dyn FnMut(String)) {
    let steps = Vec::from_iter(array_items(steps));
    let is_interactive = |step: &&Value| ["options", "slider"].iter().any(|key| !step[key].is_null());
    if !steps.iter().take(2).any(is_interactive) {
        report("the reader must act in the first two steps".into());
    }
    for pair in steps.windows(2) {
        let is_passive_question = pair[0]["ask"].is_object() && pair[0]["options"].is_null();
        let has_main_option = array_items(&pair[1]["options"]).any(|option| option["steps"].is_null());
        if is_passive_question && pair[1]["say"].is_object() && has_main_option {
            report(format!(
                "Check does not play the result: {}",
                pair[0]["ask"]["en"]
            ));
        }
    }
}

/// Checks that each step has an assertion if it is beside several runs, or if it states a number.
fn check_assertions(steps: &Value, has_variants: bool, report: &mut dyn FnMut(String)) {
    const NUMBERS: [&str; 10] = [
        "twice", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
    ];
    for step in array_items(steps) {
        let text = step.get("say").unwrap_or(&step["ask"])["en"].as_str().unwrap();
        let prose = text.split('`').step_by(2).collect::<String>().to_lowercase();
        let mut words = prose.split(|character: char| !character.is_alphabetic());
        let has_number = prose.contains(char::is_numeric) || words.any(|word| NUMBERS.contains(&word));
        if (has_variants || has_number) && step["assert"][0].is_null() {
            report(format!("needs an assertion: {text}"));
        }
        for option in array_items(&step["options"]) {
            check_assertions(&option["steps"], has_variants, report);
        }
    }
}

/// Checks that each sentence is translated, and that no Markdown is left in it.
fn check_texts(english: &Value, chinese: &Value, report: &mut dyn FnMut(String)) {
    if english["spans"].is_array() {
        let is_prose = |span: &&Value| span["code"] != true;
        let has_sentence = array_items(&english["spans"]).filter(is_prose).any(|span| {
            let text = span["text"].as_str().unwrap();
            text.split(' ').count() > 3
        });
        if has_sentence && plain_text(english) == plain_text(chinese) {
            report(format!("needs a translation: {}", plain_text(english)));
        }
        for span in array_items(&english["spans"])
            .chain(array_items(&chinese["spans"]))
            .filter(is_prose)
        {
            if span["text"].as_str().unwrap().contains(['*', '`']) {
                report(format!("broken Markdown: {}", span["text"]));
            }
        }
    } else if let Some(fields) = english.as_object() {
        for (key, value) in fields {
            check_texts(value, &chinese[key], report);
        }
    } else {
        for (english, chinese) in array_items(english).zip(array_items(chinese)) {
            check_texts(english, chinese, report);
        }
    }
}

/// The labels of everything in the picture of the scene whose caption contains `caption`.
fn picture_labels(file: &Value, caption: &str) -> String {
    let mut scenes = array_items(&file["lesson"]["scenes"]);
    let scene_index = scenes
        .position(|scene| plain_text(&scene["text"]).contains(caption))
        .expect(caption);
    let last_frame = array_items(&file["narrow"]["scenes"][scene_index][0])
        .next_back()
        .unwrap();
    let groups = array_items(&last_frame["groups"])
        .map(|index| &file["narrow"]["groups"][index.as_u64().unwrap() as usize]);
    Vec::from_iter(groups.filter_map(|group| group["label"].as_str())).join("\n")
}
