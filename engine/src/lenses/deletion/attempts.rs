//! What a garbage collector worker does during one attempt (`attemptToDeleteItem` or `attemptToOrphanWorker`), which
//! can span several steps.

use crate::recorder::RecordedStep;
use kubeloupe_core::apiserver::{Policy, Verb};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{Name, ObjectKey};
use kubeloupe_core::sim::{Action, Effect, Item, QueueName, ReferenceClass, WorkerId};

/// The maximum length of the [`AttemptLog`], which bounds its memory in a large run. Once the log is full, attempts
/// that span several steps are not drawn.
const MAX_ENTRIES: usize = 50_000;
/// How many entries a lookup searches, from the newest.
const SEARCH_LIMIT: usize = 2_000;

/// One operation of a worker during an attempt, as the deletion view draws it.
#[derive(Clone, PartialEq, Debug)]
pub enum Operation {
    /// The worker takes an item from a queue. Every attempt starts with this.
    Take(QueueName, Identity),
    Request {
        verb: &'static str,
        /// The propagation policy or the patched field. It can be empty.
        detail: &'static str,
        key: ObjectKey,
        code: u16,
    },
    /// The worker classifies the reference to this owner.
    Classified(Identity, ReferenceClass),
}

pub fn http_method(verb: &Verb) -> &'static str {
    match verb {
        Verb::Get | Verb::List => "GET",
        Verb::Create(_) | Verb::Evict => "POST",
        Verb::Patch(_) => "PATCH",
        Verb::Delete(_) | Verb::DeleteCollection(_) => "DELETE",
        _ => "PUT",
    }
}

/// The propagation policy of a DELETE, or the field that a PATCH changes. Empty for other requests.
pub fn request_detail(verb: &Verb) -> &'static str {
    match verb {
        Verb::Delete(options) => match options.policy {
            Some(Policy::Foreground) => "Foreground",
            Some(Policy::Background) => "Background",
            Some(Policy::Orphan) => "Orphan",
            _ => "",
        },
        Verb::Patch(patch) if patch.owner_references.is_some() => "ownerReferences",
        Verb::Patch(_) => "finalizers",
        _ => "",
    }
}

impl Operation {
    /// The garbage collector worker that runs in this step, if any, and its operations in the step.
    pub fn from_step(action: &Action, effects: &[Effect]) -> Option<(WorkerId, Vec<Operation>)> {
        let (Action::Attempt(worker) | Action::Take(worker) | Action::Call { worker, .. }) = *action else {
            return None;
        };
        matches!(
            worker.queue,
            QueueName::AttemptToDelete | QueueName::AttemptToOrphan
        )
        .then(|| {
            (
                worker,
                effects.iter().filter_map(Operation::from_effect).collect(),
            )
        })
    }

    pub fn from_effect(effect: &Effect) -> Option<Operation> {
        Some(match effect {
            Effect::Dequeued {
                queue,
                item: Item::Node { identity, .. },
            } => Operation::Take(*queue, *identity),
            Effect::Call(call) => Operation::Request {
                verb: http_method(&call.request.verb),
                detail: request_detail(&call.request.verb),
                key: call.request.target.key(),
                code: call.response.code,
            },
            Effect::Classified {
                item,
                reference,
                class,
                ..
            } => Operation::Classified(Identity::of_reference(reference, item.namespace), *class),
            _ => return None,
        })
    }
}

/// The [`Operation`]s of attempts that span several steps, each with its step number and worker. The step that
/// finishes an attempt is not logged.
#[derive(Clone, Debug, Default)]
pub struct AttemptLog(Vec<(usize, WorkerId, Operation)>);

impl AttemptLog {
    pub(super) fn record(&mut self, step: &RecordedStep<'_>) {
        if self.0.len() < MAX_ENTRIES
            && let Some((worker, operations)) = Operation::from_step(step.action, step.effects)
            && step.world.gc().item_of(worker).is_some()
        {
            self.0.extend(
                operations
                    .into_iter()
                    .map(|operation| (step.position, worker, operation)),
            );
        }
    }

    pub(super) fn truncate(&mut self, length: usize) {
        self.0.truncate(self.0.partition_point(|entry| entry.0 <= length));
    }

    /// The entries before step number `position`, newest first.
    fn entries_before(&self, position: usize) -> impl Iterator<Item = &(usize, WorkerId, Operation)> {
        let end = self.0.partition_point(|entry| entry.0 < position);
        self.0[..end]
            .iter()
            .rev()
            .take(if end < MAX_ENTRIES { SEARCH_LIMIT } else { 0 })
    }

    /// The worker that last took this item before `position`.
    pub fn worker_of(&self, uid: Name, position: usize) -> Option<WorkerId> {
        let mut entries = self.entries_before(position);
        let entry = entries.find(|entry| matches!(entry.2, Operation::Take(_, item) if item.uid == uid))?;
        Some(entry.1)
    }

    /// The operations of a worker's unfinished attempt before `position`.
    pub fn operations(&self, worker: WorkerId, position: usize) -> Vec<Operation> {
        let mut operations = Vec::new();
        for (_, _, operation) in self.entries_before(position).filter(|entry| entry.1 == worker) {
            operations.push(operation.clone());
            if matches!(operation, Operation::Take(..)) {
                break;
            }
        }
        operations.reverse();
        operations
    }
}
