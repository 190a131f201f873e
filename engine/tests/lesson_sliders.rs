//! Sliders: one precomputed run for each value of a setting.

use crate::common::{docs_example, source};
use crate::lesson_scenes::{array_items, compile, job_lesson, plain_text, read_script};
use expect_test::expect;
use kubeloupe_figures::lesson::{Lesson, review};
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};

const ZONES: &str = "kubeloupe: v1
controllers: [kubelet, nodelifecycle, tainteviction]
generate: { zones: 2, nodesPerZone: 5, podsPerNode: 1 }
actions: [{ fault: { zoneOutage: { zone: zone-a, count: 1 } } }]
until: 2m
lesson:
  view: nodes
  steps:
    - say: Fail nodes.
      slider:
        label: Failed nodes
        values: [2, 3, 5]
        default: 3
        actions: [{ fault: { zoneOutage: { zone: zone-b, count: $value } } }]
        at: 7m
        plot: { label: First eviction, time: evicted, threshold: { above: 2, label: 55% } }
    - { at: tainted Node zone-a-01, say: The lesson's own run continues. }
";

fn with_slider(fields: &str) -> String {
    job_lesson(&format!(
        "  steps: [{{ say: Try, slider: {{ label: L, {fields} }} }}]"
    ))
}

fn of_values(slider: &Value, key: &str) -> Value {
    array_items(&slider["values"])
        .map(|value| value[key].clone())
        .collect()
}

#[test]
fn each_value_has_its_own_run_outcome_and_goals() {
    let file = compile(&job_lesson(docs_example("Which policy keeps the logs?")), "en");
    let slider = &file["lesson"]["scenes"][0]["slider"];
    assert_eq!(of_values(slider, "amount"), json!([2, 2, 1]));
    assert_eq!(of_values(slider, "metGoals"), json!([[], [], [0]]));
    assert_eq!(
        slider["values"][1]["command"],
        "kubectl delete job report --cascade=foreground"
    );
    assert_eq!(
        plain_text(&slider["values"][2]["text"]),
        "The Pod loses its owner instead."
    );
    let sheet = &file["wide"]["values"];
    let pod_is_deleted = |keyframe: &Value| {
        let groups =
            array_items(&keyframe["groups"]).map(|index| &sheet["groups"][index.as_u64().unwrap() as usize]);
        let mut labels = groups.filter_map(|group| group["label"].as_str());
        labels.any(|label| label.starts_with("Pod shop/report-a") && label.contains("eleted"))
    };
    let ends = array_items(&sheet["scenes"][0])
        .map(|keyframes| [&keyframes[0], array_items(keyframes).next_back().unwrap()].map(pod_is_deleted));
    assert_eq!(
        Vec::from_iter(ends),
        [[false, true], [false, true], [false, false]]
    );
}

#[test]
fn values_ignore_the_actions_of_the_scenario_and_can_outlast_it() {
    let file = compile(ZONES, "en");
    let scene = &file["lesson"]["scenes"][0];
    let outcomes = Vec::from_iter(array_items(&of_values(&scene["slider"], "outcome")).map(plain_text));
    assert_eq!(outcomes, ["5 min 50 s", "Never", "5 min 50 s"]);
    assert_eq!(
        (&scene["slider"]["default"], &scene["seconds"]),
        (&json!(1), &json!(420))
    );
    assert_eq!(scene["slider"]["plot"]["threshold"]["above"], 0);
    assert_eq!(Lesson::read(source(ZONES)).unwrap().steps.len(), 1);
}

#[test]
fn typed_text_is_simulated_only_if_the_slider_is_editable() {
    let create = "actions: [{ create: { apiVersion: v1, kind: Secret, metadata: { name: s-$value, namespace: shop } } }]";
    let draw = |fields: &str, text: &str| {
        let script = read_script(&with_slider(&format!("values: [a, b], {create}, {fields}")));
        script.slider_value(
            0,
            text,
            "en",
            serde_json::from_value(json!({ "width": 640 })).unwrap(),
        )
    };
    assert!(
        draw("editable: true", "typed")
            .unwrap()
            .contains("Secret shop/s-typed")
    );
    assert!(draw("editable: false", "b").unwrap().contains("Secret shop/s-b"));
    assert!(draw("editable: false", "typed").is_err());
    assert!(draw("editable: true", &"x".repeat(61)).is_err());
}

#[test]
fn mistakes_name_their_field() {
    let delete = "kubectl: kubectl delete job $value";
    let lessons = [
        with_slider("values: [a]"),
        with_slider("values: [a, a]"),
        with_slider("values: [a, b], default: c"),
        with_slider("values: [a, b], plot: { label: P }"),
        with_slider("values: [a, { value: b, sya: B }]"),
        with_slider(&format!("values: [a, b], editable: true, {delete}")),
        with_slider(&format!("values: [report, missing], {delete}")),
        with_slider("values: [a, { value: b, assert: [{ happens: removed }] }]"),
        with_slider("values: [a, b], plot: { label: P, count: removed Pod shop/reprot-a }"),
        job_lesson("  steps: [{ say: Try, at: end, slider: { label: L, values: [a, b] } }]"),
        job_lesson(
            "  steps: [{ say: T, goals: [{ say: G, happens: removed }], slider: { label: L, values: [a, b] } }]",
        ),
    ];
    let lines = lessons.map(|text| match review(source(&text), En) {
        Ok(review) => {
            let failed = review
                .checks
                .iter()
                .filter(|check| !check.ok)
                .map(|check| (&check.field, &check.message));
            let warnings = review
                .warnings
                .iter()
                .map(|warning| (&warning.field, &warning.message));
            String::from_iter(
                failed
                    .chain(warnings)
                    .map(|(field, message)| format!("{field}: {message}\n")),
            )
        }
        Err(error) => format!("{error}\n"),
    });
    expect![[r#"
        a.yaml:12: lesson.steps[0].slider.values: Expected 2 to 12 entries, found 1.
        a.yaml:12: lesson.steps[0].slider.values: `a` appears twice. Rename or remove one.
        a.yaml:12: lesson.steps[0].slider.default: Unknown name `c`. Use one of: a, b.
        a.yaml:12: lesson.steps[0].slider.plot: Set exactly one of: count, time.
        a.yaml:12: lesson.steps[0].slider.values[1].sya: unknown field `sya`, expected one of `value`, `label`, `say`, `assert`, `set`, `actions`, `kubectl`. Did you mean `say`?
        a.yaml:12: lesson.steps[0].slider: Set exactly one of: editable, kubectl.
        a.yaml:12: lesson.steps[0].slider.kubectl: `kubectl delete job missing` failed: Error from server (NotFound): jobs.batch "missing" not found
        lesson.steps[0].slider.values[1].assert[0]: Up to 0s, the run contradicts this assertion. `removed` never happens. Correct the text and the assertion, or the scenario.
        lesson.steps[0].slider.plot: `Pod shop/reprot-a` matches nothing in any run of this lesson. Did you mean `Pod shop/report-a`?
        a.yaml:12: lesson.steps[0]: Set exactly one of: at, slider.
        lesson.steps[0].goals[0]: No value of the slider meets this goal. Add a value that does, or change the goal.
    "#]].assert_eq(&lines.concat());
}
