//! Describes the effects of the workload controllers.

use super::effect::Formatter;
use super::event_message::workload_event;
use super::part::{Part, identifier, join_parts, object_part, parts, text};
use crate::wire::epoch::Epoch;
use crate::wire::workload_message::{MessageContext, sync_error_message};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::controllers::workloads::{
    ControlleeExpectations, ExpectationsCheck, PodKey, WorkloadEffect, WorkloadEffectKind,
};
use kubeloupe_core::object::{Name, Names};
use kubeloupe_core::sim::QueueName;

/// The maximum number of pods that a sentence names.
const MAX_NAMED_PODS: usize = 5;

/// Formats a work queue key as an object reference, such as `ReplicaSet shop/web`.
pub fn workload_key(names: &Names, queue: QueueName, key: Name) -> String {
    let kind = match queue {
        QueueName::Deployment => "Deployment",
        QueueName::StatefulSet => "StatefulSet",
        QueueName::DaemonSet => "DaemonSet",
        _ => "ReplicaSet",
    };
    format!("{kind} {}", names.text(key))
}

impl Formatter<'_> {
    pub(super) fn workload_effect_parts(&self, effect: &WorkloadEffect) -> Vec<Part> {
        let key = self.key_part(effect.queue, effect.key);
        let number_part = |number: &dyn ToString| [text(number.to_string())];
        let error_part = |error| [text(sync_error_message(self.context(), Epoch::DEFAULT, error))];
        match &effect.what {
            // The expectations check at the start of a sync.
            WorkloadEffectKind::Gate {
                verdict,
                expected: expectations,
            } => {
                let pending = self.expectations_text(expectations.as_ref());
                // Show the expectation counters only for `Waiting`. In the other cases, the sync may already have
                // replaced them.
                match verdict {
                    ExpectationsCheck::NothingExpected => {
                        parts!(self.lang, workload_expectations_absent, [object = key])
                    }
                    ExpectationsCheck::Fulfilled => {
                        parts!(self.lang, workload_expectations_satisfied, [object = key])
                    }
                    ExpectationsCheck::Expired => {
                        parts!(self.lang, workload_expectations_expired, [object = key])
                    }
                    ExpectationsCheck::Waiting => parts!(
                        self.lang,
                        workload_expectations_pending,
                        [object = key],
                        pending = pending
                    ),
                }
            }
            WorkloadEffectKind::Pods {
                active,
                desired,
                terminating,
            } => parts!(
                self.lang,
                workload_pods_counted,
                [object = key],
                active = active,
                desired = desired,
                terminating = terminating
            ),
            WorkloadEffectKind::ExpectsCreations(count) => {
                parts!(
                    self.lang,
                    workload_creations_expected,
                    [object = key],
                    count = count
                )
            }
            WorkloadEffectKind::ExpectsDeletions(pods) => {
                let mut pod_parts: Vec<Vec<Part>> = pods
                    .iter()
                    .take(MAX_NAMED_PODS)
                    .map(|pod| self.pod_part(*pod).to_vec())
                    .collect();
                if pods.len() > MAX_NAMED_PODS {
                    pod_parts.push(vec![text("…")]);
                }
                let pod_parts = join_parts(pod_parts, self.lang.comma());
                parts!(
                    self.lang,
                    workload_deletions_expected,
                    [object = key, pods = pod_parts],
                    count = pods.len()
                )
            }
            WorkloadEffectKind::CreationObserved { left: pending } => {
                parts!(
                    self.lang,
                    workload_creation_observed,
                    [object = key],
                    pending = self.expectations_text(pending.as_ref())
                )
            }
            WorkloadEffectKind::DeletionObserved {
                pod,
                tracked: is_tracked,
                left: pending,
            } => {
                let (pod, pending) = (self.pod_part(*pod), self.expectations_text(pending.as_ref()));
                if *is_tracked {
                    parts!(
                        self.lang,
                        workload_deletion_observed,
                        [object = key, pod = pod],
                        pending = pending
                    )
                } else {
                    parts!(
                        self.lang,
                        workload_deletion_not_tracked,
                        [object = key, pod = pod],
                        pending = pending
                    )
                }
            }
            WorkloadEffectKind::ExpectationsDeleted => {
                parts!(self.lang, workload_expectations_deleted, [object = key])
            }
            WorkloadEffectKind::Batch { number: batch, size } => {
                parts!(
                    self.lang,
                    workload_batch_started,
                    [object = key],
                    batch = batch,
                    count = size
                )
            }
            WorkloadEffectKind::Skipped {
                number: count,
                left: pending,
            } => parts!(
                self.lang,
                workload_creations_skipped,
                [object = key],
                count = count,
                pending = self.expectations_text(pending.as_ref())
            ),
            WorkloadEffectKind::DeletionFailed { pod, left: pending } => parts!(
                self.lang,
                workload_deletion_failed,
                [object = key, pod = self.pod_part(*pod)],
                pending = self.expectations_text(pending.as_ref())
            ),
            // The sync computed the name of the new ReplicaSet.
            WorkloadEffectKind::Named {
                name,
                collision_count,
            } => {
                let count = match collision_count {
                    Some(count) => number_part(count),
                    None => [text(tr!(self.lang, workload_collision_count_unset))],
                };
                parts!(
                    self.lang,
                    workload_name_computed,
                    [
                        object = key,
                        name = [identifier(self.names.text(*name))],
                        count = count
                    ]
                )
            }
            WorkloadEffectKind::Collided {
                name,
                collision_count,
            } => parts!(
                self.lang,
                workload_name_collided,
                [object = key, name = [identifier(self.names.text(*name))]],
                count = collision_count
            ),
            WorkloadEffectKind::RevisionChosen {
                name,
                number: revision,
            } => parts!(
                self.lang,
                workload_revision_chosen,
                [
                    object = key,
                    name = [identifier(self.names.text(*name))],
                    revision = number_part(revision)
                ]
            ),
            WorkloadEffectKind::Event(event) => {
                let name = self.names.text(effect.key).rsplit('/').next().unwrap_or_default();
                let (_, reason, message) = workload_event(self.context(), name, event);
                parts!(
                    self.lang,
                    workload_event,
                    [object = key, message = [text(format!("{reason}: {message}"))]]
                )
            }
            // An error that is logged without causing a retry.
            WorkloadEffectKind::Reported(cause) => {
                parts!(
                    self.lang,
                    workload_error_logged,
                    [actor = self.actor_part(effect.by), error = error_part(cause)]
                )
            }
            WorkloadEffectKind::Failed(cause) => {
                parts!(
                    self.lang,
                    workload_sync_failed,
                    [object = key, error = error_part(cause)]
                )
            }
        }
    }

    fn context(&self) -> MessageContext<'_> {
        MessageContext {
            names: self.names,
            kinds: self.kinds,
        }
    }

    fn expectations_text(&self, expectations: Option<&ControlleeExpectations>) -> String {
        match expectations {
            Some(expectations) => tr!(
                self.lang,
                workload_expectation_counts,
                creations = expectations.add,
                deletions = expectations.del
            ),
            None => tr!(self.lang, workload_no_expectations).to_owned(),
        }
    }

    fn pod_part(&self, pod_key: PodKey) -> [Part; 1] {
        [object_part(
            self.names,
            Identity {
                api_version: Name::V1,
                kind: Name::POD,
                namespace: pod_key.namespace,
                name: pod_key.name,
                uid: Name::EMPTY,
            },
        )]
    }

    pub(super) fn key_part(&self, queue: QueueName, queue_key: Name) -> [Part; 1] {
        [identifier(workload_key(self.names, queue, queue_key))]
    }
}
