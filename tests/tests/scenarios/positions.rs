//! An error has the line and the field at which it is written, whatever has changed the scenario's value since.

use super::{read, read_error};

#[test]
fn error_has_its_line_and_field_after_each_change_of_the_value() {
    let hook = "{apiVersion: v1, kind: Pod, metadata: {name: t, annotations: {helm.sh/hook: test}}}";
    for (text, field, line) in [
        ("kubeloupe: v1\n\nseed: x".to_owned(), "seed", 3),
        ("title: a\nactons:\n  - {}".to_owned(), "", 2),
        ("latency:\n  api: 1s\n  wach:\n    1s".to_owned(), "latency", 3),
        ("{\"title\": \"a\",\n\"seed\": \"x\"}".to_owned(), "seed", 2),
        (
            "tree: Pod/a\nactions:\n- delete: {kind: Ghost, name: a}".to_owned(),
            "actions[0].delete",
            3,
        ),
        (
            "tree: |\n  Pod/a\n  Pod/b spec.terminationGracePeriodSeconds=x".to_owned(),
            "tree",
            3,
        ),
        (
            format!("assume: true\nobjects:\n- {hook}\n- {{kind: Pod, metadata: {{name: a, uid: []}}}}"),
            "objects[1].metadata.uid",
            4,
        ),
        (
            format!(
                "assume: true\nobjects: [{hook}]\ntree: |\n  Pod/a\n  Pod/b spec.terminationGracePeriodSeconds=x"
            ),
            "tree",
            5,
        ),
    ] {
        let error = read_error(&text);
        assert_eq!(
            (&*error.field, error.place.line),
            (field, line),
            "{text}\n{error}"
        );
        assert_eq!(error.place.source, "scenario");
    }
}

fn config_maps(count: usize) -> String {
    let line = |index| {
        format!(
            "- {{apiVersion: v1, kind: ConfigMap, metadata: {{name: c{index}}}, data: {{k: v{index}}}}}\n"
        )
    };
    format!(
        "start: listed\nobjects:\n{}",
        String::from_iter((0..count).map(line))
    )
}

#[test]
fn large_scenario_keeps_every_manifest_with_or_without_a_tree() {
    for (rest, count) in [("", 600), ("tree: Secret/s", 601)] {
        let scenario = read(&(config_maps(600) + rest));
        assert_eq!(scenario.objects.len(), count);
        for (index, object) in scenario.objects.iter().take(600).enumerate() {
            let manifest = scenario
                .cluster
                .contents
                .manifest(object.meta.uid)
                .expect("a manifest");
            assert!(manifest.json.contains(&format!("\"v{index}\"")), "{index}");
        }
    }
}

#[test]
fn error_in_a_large_scenario_has_its_line_and_field() {
    let error = read_error(&(config_maps(600) + "- {kind: Pod, metadata: {name: a, uid: []}}"));
    assert_eq!(
        (&*error.field, error.place.line),
        ("objects[600].metadata.uid", 603)
    );
}
