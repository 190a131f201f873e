//! The errors and warnings for mistakes in a lesson file, and the interface texts that a lesson can replace.

use crate::common::{docs_example, source};
use crate::lesson_scenes::{array_items, compile, job_lesson, read_script, warnings};
use expect_test::expect;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::Story;
use kubeloupe_figures::lesson::Script;
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};

fn read_error(text: &str) -> String {
    Script::read(source(text), None).err().unwrap().to_string()
}

#[test]
fn the_error_for_a_missing_event_names_its_possible_causes() {
    // Each argument selects the first example in `docs/lessons.md` that contains it.
    let (job_example, database_example) = (docs_example("$schema"), include_str!("database.yaml"));
    let texts = [
        job_example.replace(
            "name: report, propagationPolicy",
            "name: repor, propagationPolicy",
        ),
        job_example.replace("ownerReferences", "ownerReference"),
        database_example.replace("{ db.acme.io/backup:", "{ db.acme.io/bakup:"),
        database_example
            .replace(
                "title: Deleting a Database",
                "controllers: [garbagecollector, namespace, kubelet]",
            )
            .replace("at: removed StatefulSet", "at: removed Pod"),
        job_example.replace("at: removed Pod shop/report-a", "at: removed Secret shop/token"),
    ];
    let causes = texts.map(|text| {
        let error = read_error(&text);
        assert!(error.contains("never happens"), "{error}");
        Vec::from_iter(error.lines().filter(|line| line.starts_with("Possible cause"))).join(" | ")
    });
    expect![[r#"
        Possible cause: a.yaml:12: actions[0].delete.name: `Job shop/repor` never exists, so the API server refuses this action with 404. Did you mean `Job shop/report`?
        Possible cause: a.yaml:9: objects[2].metadata.ownerReference: `ownerReference` is not a field of `metadata`, and is ignored. Did you mean `ownerReferences`?
        Possible cause: a.yaml:5: finalizers: No object has the finalizer `db.acme.io/bakup`. Did you mean `db.acme.io/backup`?
        Possible cause: a.yaml:2: controllers: StatefulSet prod/orders creates no Pods, because the controller statefulset is switched off. To run it, add it to the setting "controllers".
    "#]].assert_eq(&causes.join("\n"));
}

#[test]
fn errors_for_misspelled_fields_and_unquoted_text_suggest_a_fix() {
    let texts = [
        job_lesson("  steps: [{ say: First, then second. }]"),
        job_lesson("  steps: [{ say: a, b }]"),
        job_lesson("  steps: [{ ask: a, count: removed, choises: [0, 1], why: b }]"),
        docs_example("$schema").replace("keeps: [Pod shop/report-a]", "keeps: [Pod shop/report]"),
    ];
    expect![[r#"
        a.yaml:12: lesson.steps[0].then second: Unknown field `then second.`. If it is part of a text that contains a comma, put the text in quotes.
        a.yaml:12: lesson.steps[0].b: Unknown field `b`. If it is part of a text that contains a comma, put the text in quotes.
        a.yaml:12: lesson.steps[0].choises: unknown field `choises`, expected one of `heading`, `at`, `nth`, `in`, `say`, `kubectl`, `actions`, `fail`, `recover`, `by`, `create`, `release`, `refused`, `unchanged`, `after`, `ask`, `all`, `next`, `time`, `count`, `detail`, `before`, `choices`, `why`, `reveal`, `focus`, `pin`, `code`, `timeline`, `pictureOf`, `options`, `slider`, `race`, `goals`, `assert`. Did you mean `choices`?
        a.yaml:28: lesson.challenge.goals[1].keeps: `Pod shop/report` is not among the scenario's objects. Write `Kind namespace/name`, or `Kind name` if it is cluster-scoped. Did you mean `Pod shop/report-a`?"#]].assert_eq(&texts.map(|text| read_error(&text)).join("\n"));
}

#[test]
fn caption_and_warning_report_that_taint_eviction_is_off() {
    for (controller, is_off) in [("kubelet", true), ("tainteviction", false)] {
        let text = format!(
            "kubeloupe: v1\ncontrollers: [nodelifecycle, {controller}]
generate: {{ zones: 1, nodesPerZone: 3, podsPerNode: 1 }}
actions: [{{ fault: {{ nodeOutage: {{ node: zone-a-01 }} }} }}]
lesson: {{ view: nodes, steps: [{{ say: a }}] }}"
        );
        let story = Story::open(
            ScenarioFile::new("a.yaml", &text),
            kubeloupe_engine::lenses::Lens::Nodes.into(),
        )
        .unwrap();
        let (caption, warnings) = (story.events().last().unwrap().caption(En), warnings(&text));
        assert_eq!(
            caption.contains("tainteviction is switched off"),
            is_off,
            "{caption}"
        );
        assert_eq!(
            warnings == format!("2: controllers: {caption}\n"),
            is_off,
            "{warnings}"
        );
    }
}

#[test]
fn unknown_strings_and_placeholders_get_a_warning() {
    let section = "  strings:\n    nxet: Weiter\n    step: 'Schritt {schritt} von { steps }'\n    back: { de: '{a}', en: Back }";
    expect![[r#"
        15: lesson.strings.back: This string has no placeholder `a`.
        13: lesson.strings.nxet: The player has no string `nxet`. Did you mean `next`?
        14: lesson.strings.step: This string has no placeholder `schritt`. Its placeholders are: step, steps.
    "#]]
    .assert_eq(&warnings(&job_lesson(section)));
}

#[test]
fn engine_and_player_have_the_same_string_keys() {
    let player_source = include_str!("../../web/npm/src/lesson/strings.ts");
    let messages = concat!(
        include_str!("../../locales/en/npm/player.ftl"),
        include_str!("../../locales/en/www/step_bar.ftl"),
        include_str!("../../locales/en/www/editor.ftl"),
    );
    let player_keys = player_source.lines().filter_map(|line| {
        let (key, id) = line.trim().strip_suffix(',')?.split_once(": messages.")?;
        let text = messages
            .lines()
            .find(|line| line.starts_with(&format!("{id} =")))?;
        let placeholders = text.split('$').skip(1).filter_map(|rest| rest.split(' ').next());
        Some(Vec::from_iter([key].into_iter().chain(placeholders)).join(":"))
    });
    let text_between =
        |text: &'static str, start, end| text.split_once(start).unwrap().1.split_once(end).unwrap().0;
    let generated_keys = text_between(player_source, "const GENERATED = [", "]")
        .split('"')
        .skip(1)
        .step_by(2);
    let engine_keys = text_between(
        include_str!("../../figures/src/lesson/strings.rs"),
        "const KEYS: &str = \"",
        "\"",
    );
    // The player does not list the placeholders of generated texts.
    let engine_keys = engine_keys
        .split_whitespace()
        .filter(|&key| key != "\\")
        .map(|key| {
            let name = generated_keys
                .clone()
                .find(|name| key.split(':').next() == Some(name));
            name.unwrap_or(key)
        });
    assert_eq!(
        Vec::from_iter(engine_keys),
        Vec::from_iter(player_keys.chain(generated_keys.map(str::to_owned)))
    );
}

#[test]
fn generated_text_carries_the_key_that_overrides_it() {
    let key_and_seconds = |text: &Value| json!([text["spans"][0]["key"], text["spans"][0]["seconds"]]);
    let section =
        "  steps: [{ ask: a, time: removed, choices: [350s, never, { value: 1s, label: b }], why: c }]";
    let file = compile(&job_lesson(section), "de");
    let answers = array_items(&file["lesson"]["scenes"][0]["question"]["answers"]);
    assert_eq!(
        Value::from_iter(answers.map(|answer| key_and_seconds(&answer["label"]))),
        json!([[null, 350], ["never", null], [null, null]])
    );
    let layout = serde_json::from_str(r#"{ "width": 640 }"#).unwrap();
    let mut exercise = read_script(docs_example("$schema"))
        .exercise("de", layout)
        .unwrap()
        .unwrap();
    let turn: Value = serde_json::from_str(&exercise.view(None)).unwrap();
    let pod_moves = array_items(&turn["moves"]).filter(|entry| entry["on"] == "Pod shop/report-a");
    let keys =
        pod_moves.map(|entry| entry.get("group").unwrap_or(&entry["label"])["spans"][0]["key"].clone());
    assert_eq!(
        Value::from_iter(keys),
        json!([
            "delete",
            "deleteForeground",
            "deleteOrphan",
            "deleteForce",
            "removeOwner",
            "addOwner"
        ])
    );
    let turn: Value = serde_json::from_str(&exercise.play("kubectl delete job report")).unwrap();
    assert_eq!(
        key_and_seconds(&turn["message"]["text"]),
        json!(["goalLost", null])
    );
}

#[test]
fn a_challenge_in_a_third_language_has_no_sentence_that_cannot_be_replaced() {
    let text = |en, es| format!("{{ en: {en}, es: {es} }}");
    let challenge = format!(
        "  steps: [{{ say: a }}]
  challenge:
    task: {}
    hint: b
    goals: [{{ say: c, happens: removed Job shop/report }}]",
        text("Delete", "Borra")
    );
    let with_kubectl = job_lesson(&format!("{challenge}\n    right: [[kubectl delete job report]]"));
    for (lang, is_described) in [("en", true), ("zh", true), ("es", false)] {
        let layout = serde_json::from_str(r#"{ "width": 640 }"#).unwrap();
        let exercise = read_script(&with_kubectl).exercise(lang, layout);
        let turn = exercise.unwrap().unwrap().play("kubectl delete secret token");
        let turn: Value = serde_json::from_str(&turn).unwrap();
        assert_eq!(
            turn["message"].is_object(),
            is_described,
            "{lang}: {}",
            turn["message"]
        );
    }
    let with_setting = format!(
        "{challenge}
    settings:
      - label: {}
        options:
          - {{ name: keep }}
          - name: drop
            label: {}
            set: {{ actions: [{{ delete: {{ kind: Job, namespace: shop, name: report }} }}] }}
    right: [[drop]]",
        text("Action", "Acción"),
        text("Delete", "Borrar")
    );
    let file = compile(&job_lesson(&with_setting), "es");
    assert_eq!(
        file["lesson"]["challenge"]["solution"][0]["spans"][0]["text"],
        "Acción: Borrar"
    );
}

#[test]
fn a_patch_with_an_unknown_field_is_not_said_to_work_in_a_real_cluster() {
    let text = crate::lesson_scenes::warnings(
        "tree: Deployment/web\nsteps:\n  - kubectl: kubectl patch deployment web -p '{\"spec\":{\"replica\":2}}'\n",
    );
    assert!(
        text.contains("would refuse") && !text.contains("A real cluster does"),
        "{text}"
    );
}
