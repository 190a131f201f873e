//! Describes what is unfinished at the end of a scenario's run.

use super::EventResult;
use super::unfinished::UnfinishedWork;
use crate::diagnosis::describe_remaining_objects;
use crate::text::Lang;
use kubeloupe_core::sim::World;

/// The number of sentences of one type that are listed.
const MAX_LISTED: usize = 8;

/// One sentence for each object that stays Terminating or on a failed node, for each unfinished rollout, and for the
/// pods that are missing or cannot start.
pub(super) fn describe_unfinished(
    world: &World,
    is_quiescent: bool,
    work: &UnfinishedWork,
    events: &[EventResult],
    lang: Lang,
) -> Vec<String> {
    // If a limit stopped the run, nothing is known to stay.
    let [stuck, remaining] = if is_quiescent {
        // A Pending pod has a sentence of its own.
        let is_described = |object: &str| work.pending_pods.iter().any(|pod| pod.reference == object);
        describe_remaining_objects(world, &is_described, lang)
    } else {
        Default::default()
    };
    let rollouts = work
        .unfinished_rollouts
        .iter()
        .map(|rollout| rollout.sentence(lang));
    let missing = work.missing_pods.iter().map(|set| {
        let (object, current, desired) = (&set.reference, set.current.to_string(), set.desired.to_string());
        if let Some(cause) = set.describe_cause(lang) {
            tr!(
                lang,
                unfinished_pods_refused_because,
                object = object,
                current = current,
                desired = desired,
                cause = cause
            )
        } else if events
            .iter()
            .any(|event| event.reference == *object && event.reason == "FailedCreate")
        {
            tr!(
                lang,
                unfinished_pods_refused,
                object = object,
                current = current,
                desired = desired
            )
        } else {
            tr!(
                lang,
                unfinished_pods_missing,
                object = object,
                current = current,
                desired = desired
            )
        }
    });
    let pending = work.pending_pods.iter().map(|pod| {
        if let Some(cause) = pod.describe_cause(lang) {
            return tr!(lang, unfinished_pod_lacks, object = pod.reference, cause = cause);
        }
        let blocker = pod.blocked_by.as_deref().unwrap_or_default();
        tr!(
            lang,
            unfinished_pod_pending,
            reason = pod.reason,
            object = pod.reference,
            blocker = blocker
        )
    });
    let lists = [
        stuck,
        remaining,
        rollouts.collect(),
        missing.collect(),
        pending.collect(),
    ];
    lists
        .into_iter()
        .flat_map(|sentences| abbreviate(sentences, lang))
        .collect()
}

/// Keeps the first sentences of one type, and counts the rest.
pub(super) fn abbreviate(mut sentences: Vec<String>, lang: Lang) -> Vec<String> {
    if sentences.len() > MAX_LISTED {
        let count = sentences.drain(MAX_LISTED..).len();
        sentences.push(tr!(lang, unfinished_more, count = count.to_string()));
    }
    sentences
}
