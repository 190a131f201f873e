//! Finds the mistakes that make the figure of a drain show something else than its author expects.

use super::LessonError;
use super::cursor::Cursor;
use kubeloupe_core::object::{Facts, Object};
use serde_json::Value;

/// Warns about workloads that are tied to a drained node, and about budgets that protect no Pod.
pub(super) fn drain_warnings(Cursor { draft, story, .. }: &Cursor) -> Vec<LessonError> {
    let (actions, world) = (draft.actions(), story.world());
    let drained = Vec::from_iter(
        actions
            .iter()
            .filter_map(|action| action["drain"]["node"].as_str()),
    );
    if drained.is_empty() || !world.config().is_authored() {
        return Vec::new();
    }
    let text = |name| world.cluster().names.text(name);
    let selects = |labels: &serde_json::Map<String, Value>, pod: &Object| {
        let has = |(key, value): (&String, &Value)| {
            pod.meta
                .labels
                .iter()
                .any(|label| key == text(label.0) && value == text(label.1))
        };
        matches!(pod.facts, Facts::Pod(_)) && labels.iter().all(has)
    };
    let warnings = draft.manifests().filter_map(|(field, manifest)| {
        let (field, spec) = (draft.path_in_file(&field), &manifest["spec"]);
        let (kind, name) = (manifest["kind"].as_str()?, manifest["metadata"]["name"].as_str()?);
        if let Some(node) = spec["template"]["spec"]["nodeName"].as_str() {
            let message = |lang| {
                tr!(
                    lang,
                    lesson_warning_tied_to_node,
                    kind = kind,
                    name = name,
                    node = node
                )
            };
            return (kind != "DaemonSet" && drained.contains(&node))
                .then(|| LessonError::new(field, message));
        }
        let labels = spec["selector"]["matchLabels"]
            .as_object()
            .filter(|_| kind == "PodDisruptionBudget")?;
        let mut objects = story.scenario().objects.iter().chain(world.api().objects());
        (!objects.any(|object| selects(labels, object)))
            .then(|| LessonError::new(field, |lang| tr!(lang, lesson_warning_empty_budget, name = name)))
    });
    warnings.collect()
}
