//! Compiled lessons: choices, goals, languages, figures and warnings. A *scene* is one page of a compiled lesson. The
//! *main* option of a choice is the one that has no steps of its own, and so continues with the next step.

use crate::common::{docs_example, source};
use expect_test::expect;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::{Story, StoryOptions, Theme, Width};
use kubeloupe_figures::lesson::{Layouts, Script, review, scenario_warnings};
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};

const CLAIM_SCENARIO: &str = "kubeloupe: v1
objects:
  - { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data, namespace: shop, finalizers: [kubernetes.io/pvc-protection] } }
  - { apiVersion: v1, kind: Pod, metadata: { name: web, namespace: shop }, spec: { nodeName: n1, volumes: [{ name: d, persistentVolumeClaim: { claimName: data } }] } }
actions:
  - delete: { kind: PersistentVolumeClaim, namespace: shop, name: data }
  - { at: 60s, delete: { kind: Pod, namespace: shop, name: web } }
";

pub(crate) fn read_script(text: &str) -> Script {
    Script::read(source(text), None).unwrap_or_else(|error| panic!("{error}"))
}

pub(crate) fn compile(text: &str, lang_tag: &str) -> Value {
    serde_json::from_str(&read_script(text).compile(lang_tag, Layouts::default()).unwrap()).unwrap()
}

/// Concatenates the spans of a styled text.
pub(crate) fn plain_text(text: &Value) -> String {
    array_items(&text["spans"])
        .map(|span| span["text"].as_str().unwrap())
        .collect()
}

pub(crate) fn array_items(list: &Value) -> impl DoubleEndedIterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// The Job, Secret and Pod of the example in `docs/lessons.md`, with another `lesson` section.
pub(crate) fn job_lesson(section: &str) -> String {
    format!(
        "{}lesson:\n{section}",
        docs_example("$schema").split_once("actions:").unwrap().0
    )
}

/// The descriptions of the objects in a scene's picture.
fn object_labels(file: &Value, scene: usize) -> Vec<&str> {
    let last_frame = array_items(&file["wide"]["scenes"][scene][0])
        .next_back()
        .unwrap();
    let groups = array_items(&last_frame["groups"])
        .map(|index| &file["wide"]["groups"][index.as_u64().unwrap() as usize]);
    let objects = groups.filter(|group| group["subject"].is_string());
    objects.map(|group| group["label"].as_str().unwrap()).collect()
}

/// One line per scene: its text, its step, and the scenes that `next`, `back` and its options lead to.
fn describe_scene_links(file: &Value) -> Vec<String> {
    let describe = |scene: &Value| {
        let options: Value = array_items(&scene["options"])
            .map(|option| option["scene"].clone())
            .collect();
        let text = plain_text(&scene["text"]);
        format!(
            "{text} step={} next={} back={} {options}",
            scene["step"], scene["next"], scene["back"]
        )
    };
    array_items(&file["lesson"]["scenes"]).map(describe).collect()
}

pub(crate) fn warnings(text: &str) -> String {
    let review = review(source(text), En).unwrap_or_else(|error| panic!("{error}"));
    let lines = review
        .warnings
        .iter()
        .map(|warning| format!("{}: {}: {}\n", warning.line, warning.field, warning.message));
    lines.collect()
}

#[test]
fn each_option_has_its_own_run_and_goals() {
    let file = compile(&job_lesson(docs_example("How do you delete it?")), "en");
    let scenes = &file["lesson"]["scenes"];
    assert_eq!(scenes[0]["options"][0]["command"], "kubectl delete job report");
    assert_eq!(
        (&scenes[1]["back"], &scenes[1]["next"]),
        (&json!(0), &Value::Null)
    );
    assert_eq!(
        (
            &scenes[0]["options"][1]["scene"],
            &scenes[0]["options"][1]["main"]
        ),
        (&json!(2), &json!(true))
    );
    let is_deleted = |scene| {
        object_labels(&file, scene)
            .iter()
            .any(|label| label.starts_with("Pod") && label.contains("eleted"))
    };
    assert_eq!([0, 1, 2].map(is_deleted), [false, true, false]);
    let goal = |scene: usize| &scenes[scene]["goals"][0];
    assert_eq!(
        [0, 1, 2].map(|scene| goal(scene)["met"] == true),
        [true, false, true]
    );
    assert!(
        goal(1)["failed"] == true && goal(1)["position"].as_u64() > Some(0) && goal(2)["position"].is_null()
    );
    // A viewer that supports only frames gets the top-level steps.
    assert_eq!(file["frames"][1]["caption"], "The Pod remains without an owner.");
    assert_eq!(array_items(&file["narrow"]["frames"]).count(), 2);
}

#[test]
fn side_branches_return_to_their_choice_or_continue() {
    let section = "  steps:
    - say: a
      options:
        - { label: x, steps: [{ say: b, options: [{ label: v, steps: [{ say: c }] }, { label: z }] }, { say: d }] }
        - { label: w, steps: [{ say: e }] }
    - say: f";
    expect![[r#"
        a step=0 next=null back=null [1,4]
        b step=null next=null back=null [2,3]
        c step=null next=null back=1 []
        d step=null next=5 back=0 []
        e step=null next=5 back=0 []
        f step=1 next=null back=null []"#]]
    .assert_eq(&describe_scene_links(&compile(&job_lesson(section), "en")).join("\n"));
}

#[test]
fn a_question_before_options_is_answered_from_the_option_without_steps() {
    let section = "  steps:
    - { at: 5s, say: a }
    - ask: b
      time: removed Pod *
      choices: [{ value: 0s, why: Too early. }, 5s, { value: never, label: It stays, why: It has an owner. }]
      why: c
    - { say: d, options: [{ label: e, kubectl: kubectl delete job report }] }
    - { at: removed Pod *, say: f }";
    let file = compile(&job_lesson(section), "en");
    let answers = array_items(&file["lesson"]["scenes"][1]["question"]["answers"]);
    let answers = answers.map(|answer| {
        (
            plain_text(&answer["label"]),
            answer["correct"] == true,
            plain_text(&answer["why"]),
        )
    });
    let expected = [
        ("0 s", false, "Too early."),
        ("5 s", true, ""),
        ("It stays", false, "It has an owner."),
    ];
    assert_eq!(
        Vec::from_iter(answers),
        expected.map(|(label, correct, explanation)| (label.into(), correct, explanation.into()))
    );
    assert_eq!(file["lesson"]["scenes"][0]["seconds"], 5.0);
}

#[test]
fn layout_does_not_change_when_the_main_option_creates_an_object() {
    let section = "  steps:
    - say: a
      options: [{ label: b, actions: [{ create: { apiVersion: v1, kind: Secret, metadata: { name: new, namespace: shop } } }] }]
    - { at: end, say: c }";
    let file = compile(&job_lesson(section), "en");
    let object_positions = |frame: usize| {
        let groups = array_items(&file["wide"]["frames"][frame])
            .map(|index| &file["wide"]["groups"][index.as_u64().unwrap() as usize]);
        Vec::from_iter(
            groups
                .filter(|group| group["subject"].is_string())
                .map(|group| (&group["x"], &group["y"])),
        )
    };
    assert_eq!((object_positions(0).len(), object_positions(1).len()), (3, 4));
    assert!(
        object_positions(0)
            .iter()
            .all(|position| object_positions(1).contains(position))
    );
}

#[test]
fn operator_example_starts_with_its_pods_and_claims_created() {
    let text = include_str!("database.yaml");
    assert!(text.lines().count() <= 35);
    assert_eq!(warnings(text), "");
    let file = compile(text, "en");
    expect![[r#"
        Database prod/orders, finalizer db.acme.io/backup
        Secret prod/orders-credentials
        StatefulSet prod/orders
        PersistentVolumeClaim prod/data-orders-0, finalizer kubernetes.io/pvc-protection
        Pod prod/orders-0
        PersistentVolumeClaim prod/data-orders-1, finalizer kubernetes.io/pvc-protection
        Pod prod/orders-1"#]]
    .assert_eq(&object_labels(&file, 0).join("\n"));
    assert!(
        object_labels(&file, 4)
            .iter()
            .all(|label| label.contains("eleted"))
    );
    assert_eq!(
        (&file["frames"][0]["seconds"], &file["frames"][2]["seconds"]),
        (&json!(0), &json!(20.02))
    );
    assert!(!file["wide"].to_string().contains("attemptToDelete"));
    let still_image = read_script(text)
        .frame_file("en")
        .still(1, Width::Narrow, Theme::Light)
        .unwrap();
    assert!(
        still_image
            .contains("<title>Our finalizer keeps it while the operator takes a final backup.</title>")
    );
    let without_secrets = compile(&text.replace("[ControllerRevision]", "[Secret prod/*]"), "en");
    let has_kind = |kind| {
        object_labels(&without_secrets, 0)
            .iter()
            .any(|label| label.starts_with(kind))
    };
    assert!(has_kind("ControllerRevision") && !has_kind("Secret"));
}

#[test]
fn pods_created_by_the_settle_setting_protect_their_claims() {
    let text = include_str!("database.yaml").split_once("lesson:").unwrap().0;
    let removal_delays = |text: &str, delete_at_seconds: u32| {
        let text = format!(
            "{text}actions: [{{ at: {delete_at_seconds}s, delete: {{ kind: Database, namespace: prod, name: orders }} }}]"
        );
        let story = Story::open(ScenarioFile::new("a.yaml", text), StoryOptions::default()).unwrap();
        let removal_events = story.events().iter().filter(|event| event.name == "removed");
        let mut delays = Vec::from_iter(removal_events.map(|event| {
            (
                event.subject.clone(),
                event.time.0 / 1_000_000_000 - i64::from(delete_at_seconds),
            )
        }));
        delays.sort();
        delays
    };
    let delays_with_settle = removal_delays(text, 0);
    assert!(
        delays_with_settle.contains(&("PersistentVolumeClaim prod/data-orders-0".to_owned(), 50)),
        "{delays_with_settle:?}"
    );
    assert_eq!(
        delays_with_settle,
        removal_delays(&text.replace("settle: true", ""), 60)
    );
}

#[test]
fn a_replacement_pod_gets_a_new_name_with_the_settle_setting() {
    let text = "kubeloupe: v1\ncontrollers: ['*']\nsettle: true
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop }
    spec: { replicas: 2, selector: { matchLabels: { a: b } }, template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: d }] } } }
actions: [{ delete: { kind: Pod, namespace: shop, name: replicaset/web/0 } }]";
    let story = Story::open(ScenarioFile::new("a.yaml", text), StoryOptions::default()).unwrap();
    let subjects = |name| {
        story
            .events()
            .iter()
            .filter(move |event| event.name == name)
            .map(|event| &event.subject)
    };
    assert_eq!(
        (story.scenario().objects.len(), subjects("created").count()),
        (3, 1)
    );
    assert_ne!(subjects("created").next(), subjects("removed").next());
}

#[test]
fn a_lesson_without_steps_has_generated_frames() {
    let file = compile(
        &format!(
            "{}lesson: {{}}",
            docs_example("$schema").split_once("lesson:").unwrap().0
        ),
        "zh",
    );
    let captions =
        Vec::from_iter(array_items(&file["frames"]).map(|frame| frame["caption"].as_str().unwrap()));
    assert!(
        captions.len() > 2 && captions.iter().all(|caption| !caption.is_ascii()),
        "{captions:?}"
    );
    assert!(!file["wide"].to_string().contains("attemptToDelete"));
}

#[test]
fn text_is_selected_and_tagged_by_language() {
    let section = "  lang: de
  strings: { next: Weiter }
  title: Ein &amp; Titel
  steps: [{ say: { de: Hallo, en: Hello, pt-BR: Olá, zh: 你好 } }]";
    for (lang_tag, text, expected_lang) in [
        ("de-AT", "Hallo", "de"),
        ("pt", "Olá", "pt-BR"),
        ("zh-Hans", "你好", "zh-Hans"),
        ("fr", "Hallo", "de"),
        ("en", "Hello", "en"),
    ] {
        let lesson = &compile(&job_lesson(section), lang_tag)["lesson"];
        assert_eq!(
            (&*plain_text(&lesson["scenes"][0]["text"]), &lesson["lang"]),
            (text, &json!(expected_lang))
        );
        assert_eq!(
            (&*plain_text(&lesson["title"]), &lesson["title"]["lang"]),
            ("Ein &amp; Titel", &json!("de"))
        );
        assert_eq!(lesson["strings"]["next"] == "Weiter", expected_lang == "de");
    }
}

#[test]
fn the_warning_for_a_stuck_object_names_the_controller_that_is_switched_off() {
    for (controllers, disabled_controller) in [
        ("", Some("pvc-protection")),
        ("controllers: [pvc-protection]", Some("kubelet")),
        ("controllers: ['*']", None),
    ] {
        let text = format!("{CLAIM_SCENARIO}{controllers}");
        let story = Story::open(ScenarioFile::new("a.yaml", &text), StoryOptions::default()).unwrap();
        let warnings = scenario_warnings(source(&text), story.scenario(), En);
        assert_eq!(warnings.len(), usize::from(disabled_controller.is_some()));
        if let Some(name) = disabled_controller {
            assert!(
                warnings[0]
                    .message
                    .contains(&format!("controller {name}, which is switched off"))
            );
        }
        let caption = story.events().last().unwrap().caption(En);
        assert_eq!(
            caption.contains("\"controllers\""),
            disabled_controller.is_some(),
            "{caption}"
        );
    }
}

#[test]
fn likely_mistakes_get_a_warning_with_a_suggestion() {
    let text = format!(
        "{CLAIM_SCENARIO}  - delete: {{ kind: Pod, namespace: shop, name: wep }}
controllers: ['*']
lesson:
  hide: [Pods]
  steps:
    - {{ ask: a, time: removed Pod *, choices: [0s, 5s], why: b }}
    - say: c
      options: [{{ label: d, on: Pod shop/wbe, steps: [{{ say: e }}] }}]
      goals:
        - {{ say: f, never: request (pach) }}
        - {{ say: g, never: request (patch) }}
        - {{ say: h, happens: removed Pod shop/webb }}"
    );
    expect![[r#"
        13: lesson.steps[0].choices: The event happens at 1 min 30 s, but the nearest choice, which counts as correct, is 5 s. Add a choice near 1 min 30 s.
        8: actions[2].delete.name: `Pod shop/wep` never exists, so the API server refuses this action with 404. Did you mean `Pod shop/web`?
        17: lesson.steps[1].goals[0].never: `pach` matches nothing in any run of this lesson. Did you mean `patch`?
        19: lesson.steps[1].goals[2].happens: `Pod shop/webb` matches nothing in any run of this lesson. Did you mean `Pod shop/web`?
        15: lesson.steps[1].options[0].on: `Pod shop/wbe` matches nothing in any run of this lesson. Did you mean `Pod shop/web`?
        11: lesson.hide[0]: `Pods` matches nothing in any run of this lesson. Did you mean `Pod`?
    "#]].assert_eq(&warnings(&text));
    assert_eq!(warnings(docs_example("$schema")), "");
}

#[test]
fn invalid_choices_are_reported_with_line_and_field() {
    let lesson_with_options = |options: &str| {
        job_lesson(&format!(
            "  steps:\n    - {{ say: a, options: [{options}] }}\n    - say: b"
        ))
    };
    let nested_option = (0..4).fold("{ label: x }".to_owned(), |inner, _| {
        format!("{{ label: x, steps: [{{ say: a, options: [{inner}] }}, {{ say: b }}] }}")
    });
    let texts = [
        lesson_with_options("{ label: x }, { label: v }"),
        lesson_with_options("{ label: x, kubectl: kubectl delete job reprot }"),
        lesson_with_options("{ label: x, actions: [{ delete: { kind: Jab, name: a } }] }"),
        lesson_with_options("{ label: x, name: v }"),
        lesson_with_options("{ label: x, after: soon }"),
        lesson_with_options(&nested_option),
        lesson_with_options(&format!("{{ label: x, steps: [{}] }}", "{ say: a },".repeat(99))),
        job_lesson("  steps: [{ at: 9s, say: a }, { at: 3s, say: b }]"),
        job_lesson("  steps: [{ at: deleted Job shop/report, say: a }]"),
        docs_example("$schema").replace("at: removed Pod shop/report-a", "at: removed Pod shop/reprot-a"),
        job_lesson("  lang: German"),
        job_lesson("  title: Note: this"),
        "kubeloupe:\u{a0}v1\nlesson: {}".to_owned(),
    ];
    let errors = texts.map(|text| Script::read(source(&text), None).err().unwrap().to_string());
    expect![[r#"
        a.yaml:13: lesson.steps[0].options[1]: This option needs its own `steps`. Only one option of a choice can continue with the next step, and there must be one.
        a.yaml:13: lesson.steps[0].options[0].kubectl: `kubectl delete job reprot` failed: Error from server (NotFound): jobs.batch "reprot" not found
        a.yaml:13: lesson.steps[0].options[0].actions[0].delete: unknown kind Jab. Specify its apiVersion, or declare it under `kinds`.
        a.yaml:13: lesson.steps[0].options[0].name: This field has no meaning here. Remove it.
        a.yaml:13: lesson.steps[0].options[0].after: Invalid value `soon`. Examples: 1s, 2m.
        a.yaml:13: lesson.steps[0].options[0].steps[0].options[0].steps[0].options[0].steps[0].options[0]: Choices can be nested 3 deep. Move this one to the main line.
        a.yaml:14: lesson.steps[1]: A lesson can have 100 steps in all branches together. Split it into several files.
        a.yaml:12: lesson.steps[1].at: The picture is already at 9s. Use a later time, or move this step up.
        a.yaml:12: lesson.steps[0].at: unknown event `deleted`, expected `removed` or another that `--events` lists.
        a.yaml:22: lesson.steps[2].at: The event `removed Pod shop/reprot-a` never happens. Did you mean `removed Pod shop/report-a`?
        a.yaml:12: lesson.lang: Invalid value `German`. Examples: de, pt-BR.
        a.yaml:12: lesson: syntax error: a colon is not allowed here. If it is part of a text, put the text in quotes. Otherwise check the indentation.
        a.yaml:1: this line has no-break spaces (U+00A0) in place of spaces, as text from a web page or chat can. Replace them with spaces, or save the output of kubectl to a file."#]].assert_eq(
        &errors
            .map(|error| error.lines().next().unwrap().to_owned())
            .join("\n"),
    );
}

#[test]
fn expectations_of_an_option_are_checked() {
    let text = job_lesson(&docs_example("How do you delete it?").replace("fate: orphaned", "fate: deleted"));
    let failures = read_script(&text).failed_expectations(En).unwrap();
    assert_eq!(
        (failures.len(), &*failures[0].field),
        (1, "lesson.steps[0].options[1].expect[0]")
    );
    let review = review(source(&text), En).unwrap();
    assert_eq!(review.checks.iter().filter(|check| !check.ok).count(), 1);
    assert_eq!(
        review.runs[1].set["actions"][0]["delete"]["propagationPolicy"],
        "Orphan"
    );
}
