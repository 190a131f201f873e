//! Describes the effects of the workload controllers.

use super::effect::Formatter;
use super::event_message::workload_event;
use super::part::{Part, identifier, object, parts, separated, text};
use crate::epoch::Epoch;
use crate::wire::workload_message::{MessageContext, sync_error};
use kubeloupe_core::gc::Identity;
use kubeloupe_core::object::{Name, Names};
use kubeloupe_core::sim::QueueName;
use kubeloupe_core::workloads::{Expected, PodKey, Verdict, WorkloadEffect, WorkloadEffectKind};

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
    pub(super) fn workload(&self, effect: &WorkloadEffect) -> Vec<Part> {
        let key = self.key(effect.queue, effect.key);
        let number = |number: &dyn ToString| [text(number.to_string())];
        let error = |error| [text(sync_error(self.context(), Epoch::DEFAULT, error))];
        match &effect.what {
            WorkloadEffectKind::Gate { verdict, expected } => {
                let left = self.counters(expected.as_ref());
                // Show the expectation counters only for `Waiting`. In the other cases, the sync may already have
                // replaced them.
                match verdict {
                    Verdict::NothingExpected => {
                        parts!(self.lang, workload_expectations_absent, [object = key])
                    }
                    Verdict::Fulfilled => parts!(self.lang, workload_expectations_satisfied, [object = key]),
                    Verdict::Expired => parts!(self.lang, workload_expectations_expired, [object = key]),
                    Verdict::Waiting => parts!(
                        self.lang,
                        workload_expectations_pending,
                        [object = key],
                        pending = left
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
                let mut shown: Vec<Vec<Part>> = pods
                    .iter()
                    .take(MAX_NAMED_PODS)
                    .map(|pod| self.pod(*pod).to_vec())
                    .collect();
                if pods.len() > MAX_NAMED_PODS {
                    shown.push(vec![text("…")]);
                }
                let shown = separated(shown, self.lang.comma());
                parts!(
                    self.lang,
                    workload_deletions_expected,
                    [object = key, pods = shown],
                    count = pods.len()
                )
            }
            WorkloadEffectKind::CreationObserved { left } => {
                parts!(
                    self.lang,
                    workload_creation_observed,
                    [object = key],
                    pending = self.counters(left.as_ref())
                )
            }
            WorkloadEffectKind::DeletionObserved { pod, tracked, left } => {
                let (pod, left) = (self.pod(*pod), self.counters(left.as_ref()));
                if *tracked {
                    parts!(
                        self.lang,
                        workload_deletion_observed,
                        [object = key, pod = pod],
                        pending = left
                    )
                } else {
                    parts!(
                        self.lang,
                        workload_deletion_not_tracked,
                        [object = key, pod = pod],
                        pending = left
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
            WorkloadEffectKind::Skipped { number: count, left } => parts!(
                self.lang,
                workload_creations_skipped,
                [object = key],
                count = count,
                pending = self.counters(left.as_ref())
            ),
            WorkloadEffectKind::DeletionFailed { pod, left } => parts!(
                self.lang,
                workload_deletion_failed,
                [object = key, pod = self.pod(*pod)],
                pending = self.counters(left.as_ref())
            ),
            WorkloadEffectKind::Named {
                name,
                collision_count,
            } => {
                let count = match collision_count {
                    Some(count) => number(count),
                    None => [text(tr!(self.lang, workload_no_count))],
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
            WorkloadEffectKind::RevisionChosen { name, number: count } => parts!(
                self.lang,
                workload_revision_chosen,
                [
                    object = key,
                    name = [identifier(self.names.text(*name))],
                    revision = number(count)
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
            WorkloadEffectKind::Reported(why) => {
                parts!(
                    self.lang,
                    workload_reported,
                    [actor = self.actor(effect.by), error = error(why)]
                )
            }
            WorkloadEffectKind::Failed(why) => {
                parts!(self.lang, workload_failed, [object = key, error = error(why)])
            }
        }
    }

    fn context(&self) -> MessageContext<'_> {
        MessageContext {
            names: self.names,
            kinds: self.kinds,
        }
    }

    fn counters(&self, expected: Option<&Expected>) -> String {
        match expected {
            Some(expected) => tr!(
                self.lang,
                workload_counters,
                creations = expected.add,
                deletions = expected.del
            ),
            None => tr!(self.lang, workload_no_counters).to_owned(),
        }
    }

    fn pod(&self, pod: PodKey) -> [Part; 1] {
        [object(
            self.names,
            Identity {
                api_version: Name::V1,
                kind: Name::POD,
                namespace: pod.namespace,
                name: pod.name,
                uid: Name::EMPTY,
            },
        )]
    }

    pub(super) fn key(&self, queue: QueueName, key: Name) -> [Part; 1] {
        [identifier(workload_key(self.names, queue, key))]
    }
}
