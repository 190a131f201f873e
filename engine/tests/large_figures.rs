//! A run with more objects than the deletion view can show gets some hidden, or an error that names the right limit.

use crate::common::source;
use kubeloupe_figures::lesson::{FigureRequest, FigureWarning, FigureWriter, Script};
use serde_json::{Value, json};

fn config_maps(count: usize) -> Vec<Value> {
    let metadata = |index| json!({ "name": format!("c{index}"), "namespace": "a" });
    Vec::from_iter(
        (0..count)
            .map(|index| json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata(index) })),
    )
}

#[test]
fn the_error_names_the_limit_that_is_exceeded() {
    let compile = |count, hide: &[&str]| {
        let mut objects = config_maps(count);
        objects[0]["kind"] = "Secret".into();
        let lesson = json!({ "hide": hide, "steps": [{ "say": "One Secret." }] });
        let text = json!({ "kubeloupe": "v1", "objects": objects, "lesson": lesson }).to_string();
        Script::read(source(&text), None)
            .map(drop)
            .map_err(|error| error.to_string())
    };
    assert_eq!(compile(96, &["ConfigMap"]), Ok(()));
    assert!(
        compile(97, &["ConfigMap"])
            .unwrap_err()
            .contains("at most 96 objects, including hidden ones")
    );
    assert!(compile(25, &[]).unwrap_err().contains("at most 24 objects"));
}

#[test]
fn the_deletion_of_a_recorded_namespace_gives_a_figure_with_hidden_kinds() {
    for name in ["shop-cluster", "stuck-cluster"] {
        let path = format!(
            "{}/../tests/dumps/{name}/everything.json",
            env!("CARGO_MANIFEST_DIR")
        );
        let dump: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
        // One ConfigMap has an owner that does not exist, which needs a box too.
        let mut objects = dump["items"].as_array().unwrap().clone();
        objects.retain(|object| {
            object["metadata"]["namespace"] == "shop"
                || object["kind"] == "Namespace" && object["metadata"]["name"] == "shop"
        });
        let scenario = json!({
            "kubeloupe": "v1", "snapshot": true, "controllers": ["*"], "objects": objects,
            "actions": [{ "delete": { "kind": "Namespace", "name": "shop" } }],
        });
        let request = FigureRequest {
            scenario: scenario.to_string(),
            lens: "deletion".to_owned(),
            ..FigureRequest::default()
        };
        let mut writer = FigureWriter::new(request).unwrap();
        let written = std::iter::repeat_with(|| writer.advance().unwrap())
            .flatten()
            .next()
            .unwrap();
        assert!(written.script.is_some());
        let hides = |warning: &FigureWarning| matches!(warning, FigureWarning::Hidden { kinds, .. } if kinds.iter().all(|kind| kind != "Namespace"));
        assert!(written.warnings.iter().any(hides), "{:?}", written.warnings);
    }
}
