//! Finds the mistakes that make the figure of a drain show something else than its author expects.

use super::LessonError;
use super::cursor::Cursor;
use super::ready_floor::selects;
use crate::kubectl::selector_text;
use kubeloupe_core::object::Facts;
use kubeloupe_formats::forecast::Selector;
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
    let selects_a_pod = |budget: &Value| {
        let namespace = budget["metadata"]["namespace"].as_str().unwrap_or("default");
        let (names, selector) = (&world.cluster().names, &budget["spec"]["selector"]);
        let text = selector_text(selector);
        // The text of an empty selector, which selects every Pod, is `<none>` and does not parse.
        let parsed = Selector::parse(&text).ok();
        let mut objects = story.scenario().objects.iter().chain(world.api().objects());
        selector.is_object()
            && objects.any(|pod| {
                matches!(pod.facts, Facts::Pod(_))
                    && names.text(pod.meta.namespace) == namespace
                    && parsed.as_ref().is_none_or(|parsed| selects(world, parsed, pod))
            })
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
        (kind == "PodDisruptionBudget" && !selects_a_pod(&manifest))
            .then(|| LessonError::new(field, |lang| tr!(lang, lesson_warning_empty_budget, name = name)))
    });
    warnings.collect()
}
