//! Finds the mistakes that make the figure of a drain show something else than its author expects.

use super::LessonError;
use super::cursor::Cursor;
use super::ready_floor::selects;
use kubeloupe_core::object::{Facts, Time};
use kubeloupe_core::sim::World;
use kubeloupe_engine::document::time_of;
use kubeloupe_engine::kubectl::internal::selector_text;
use kubeloupe_engine::lenses::events::subject_of;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::forecast::internal::Selector;
use kubeloupe_formats::manifest::current;
use std::cell::LazyCell;

/// Warns about workloads that are tied to a drained node, and about budgets that select no Pod at any drain. Without a
/// drain, a budget is judged at each action at which there are Pods.
pub(super) fn drain_warnings(Cursor { draft, story, .. }: &Cursor) -> Vec<LessonError> {
    let actions = draft.actions();
    let drains = Vec::from_iter(
        actions
            .iter()
            .filter_map(|action| Some((action["drain"]["node"].as_str()?, time_of(action)))),
    );
    // Each of these worlds is simulated from the start, so only those that are needed are.
    let mut times = Vec::from_iter(
        [Time::START]
            .into_iter()
            .chain(actions.iter().map(time_of))
            .chain([story.world().now()]),
    );
    if !drains.is_empty() {
        times = drains.iter().map(|drain| drain.1).collect();
    }
    times.dedup();
    let worlds = Vec::from_iter(
        times
            .into_iter()
            .map(|time| LazyCell::new(move || story.world_at(time))),
    );
    let created = actions
        .iter()
        .filter(|action| action["create"]["kind"] == "PodDisruptionBudget")
        .filter_map(|action| {
            Some((
                draft.action_path_at(time_of(action), "")?.to_string(),
                action["create"].clone(),
            ))
        });
    let warnings = draft
        .manifests()
        .map(|(field, manifest)| (draft.path_in_file(&field), manifest))
        .chain(created)
        .filter_map(|(field, manifest)| {
            let metadata = &manifest["metadata"];
            let (kind, name) = (manifest["kind"].as_str()?, metadata["name"].as_str()?);
            if let Some(node) = manifest["spec"]["template"]["spec"]["nodeName"].as_str() {
                let message = |lang| {
                    tr!(
                        lang,
                        lesson_warning_tied_to_node,
                        kind = kind,
                        name = name,
                        node = node
                    )
                };
                return (kind != "DaemonSet" && drains.iter().any(|drain| drain.0 == node))
                    .then(|| LessonError::new(field, message));
            } else if kind != "PodDisruptionBudget" {
                return None;
            }
            let subject = format!(
                "{kind} {}/{name}",
                metadata["namespace"].as_str().unwrap_or("default")
            );
            let mut answers = worlds
                .iter()
                .filter(|world| {
                    !drains.is_empty()
                        || world
                            .api()
                            .objects()
                            .any(|object| matches!(object.facts, Facts::Pod(_)))
                })
                .filter_map(|world| selects_a_pod(world, story.scenario().epoch, &subject));
            (!answers.next()? && !answers.any(|has_pod| has_pod))
                .then(|| LessonError::new(field, |lang| tr!(lang, lesson_warning_empty_budget, name = name)))
        });
    warnings.collect()
}

/// Returns `None` if no budget has this subject. A Pod counts even if it is Terminating, because its eviction can be
/// the drain's first step.
fn selects_a_pod(world: &World, epoch: Epoch, subject: &str) -> Option<bool> {
    let budget = world
        .api()
        .objects()
        .find(|object| subject_of(world.cluster(), object) == subject)?;

    let selector = &current(world, epoch, budget)["spec"]["selector"];
    let text = selector_text(selector);
    // The text of an empty selector, which selects every Pod, is `<none>` and does not parse.
    let parsed = Selector::parse(&text).ok();
    let has_pod = world.api().objects().any(|pod| {
        matches!(pod.facts, Facts::Pod(_))
            && pod.meta.namespace == budget.meta.namespace
            && parsed.as_ref().is_none_or(|parsed| selects(world, parsed, pod))
    });
    Some(selector.is_object() && has_pod)
}
