//! Why each item is in a queue of the garbage collector. The queues themselves do not store that.

use crate::recorder::RecordedStep;
use kubeloupe_core::Map;
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::{Effect, Item, QueueName, QueueReason};
use kubeloupe_formats::text::Lang;

/// For each queue and UID, the positions at which the item was added for another reason than before.
#[derive(Clone, Debug, Default)]
pub struct QueueReasons(Map<(QueueName, Name), Vec<(usize, QueueReason)>>);

impl QueueReasons {
    pub(super) fn record(&mut self, step: &RecordedStep<'_>) {
        for effect in step.effects {
            if let &Effect::Enqueued {
                queue,
                item: Item::Node { identity, .. },
                why,
                ..
            } = effect
            {
                let reasons = self.0.entry((queue, identity.uid)).or_default();
                if reasons.last().is_none_or(|last| last.1 != why) {
                    reasons.push((step.position, why));
                }
            }
        }
    }

    pub(super) fn truncate(&mut self, length: usize) {
        for reasons in self.0.values_mut() {
            reasons.retain(|reason| reason.0 <= length);
        }
    }

    /// Why the item was last added, up to `position`.
    pub fn at(&self, queue: QueueName, uid: Name, position: usize) -> Option<QueueReason> {
        Some(
            self.0
                .get(&(queue, uid))?
                .iter()
                .rfind(|reason| reason.0 <= position)?
                .1,
        )
    }
}

/// Says in a few words why the garbage collector queues an item.
pub fn describe_queue_reason(reason: QueueReason, lang: Lang) -> String {
    let reason = match reason {
        QueueReason::OwnerRemoved => "ownerRemoved",
        QueueReason::OwnerWaits => "ownerWaits",
        QueueReason::StartsWaiting => "waits",
        QueueReason::StartsOrphaning => "orphans",
        QueueReason::Unblocked => "unblocked",
        QueueReason::DependentRemoved => "dependentRemoved",
        QueueReason::VirtualOwner | QueueReason::StillVirtual => "virtual",
        QueueReason::BadCoordinates => "mismatch",
        QueueReason::Reidentified => "reidentified",
        QueueReason::UnmappedKind => "unknownKind",
        QueueReason::Gone => "gone",
        QueueReason::Failed => "failed",
        _ => "other",
    };
    tr!(lang, deletion_queue_reason, reason = reason)
}
