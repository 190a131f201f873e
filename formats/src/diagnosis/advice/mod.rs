//! Builds each kind of root cause, with its evidence and remedies.

pub(super) mod backends;
pub(super) mod drains;
pub(super) mod eviction;
pub(super) mod finalizers;
pub(super) mod jobs;
pub(super) mod namespaces;
pub(super) mod nodes;
pub(super) mod operators;
pub(super) mod policies;
pub(super) mod recreation;
pub(super) mod references;
pub(super) mod rollouts;
pub(super) mod shared_uids;
pub(super) mod storage;
pub(super) mod unverified_webhooks;

use super::DiagnosisOptions;
use super::cause::{Message, message, short_duration};
use super::command::object_args;
use crate::snapshot::obstacles::{Obstacle, deletion_age, true_conditions};
use crate::snapshot::view::{SnapshotView, array_items, str_or_empty};
use crate::wire::reference::object_display_name;
use kubeloupe_core::analyse::diagnosis::Edit;
use kubeloupe_core::analyse::internal::{Caveat, ForecastRun};
use kubeloupe_core::apiserver::Policy;
use kubeloupe_core::object::{Duration, KindSource, Name, Object, ObjectKey};
use kubeloupe_core::{Map, Set};
use std::sync::{Arc, OnceLock};

/// How long an operator may take to remove its finalizer before the deletion counts as stuck.
const FINALIZER_TIMEOUT: Duration = Duration::from_secs(30);

/// The maximum number of objects from one group that are named in the evidence and in the read-only commands.
const MAX_EXAMPLES: usize = 3;

/// The input of a diagnosis.
pub(super) struct Context<'a> {
    /// The objects as they are in the input, before any simulation.
    pub(super) input: SnapshotView<'a>,
    /// The finished simulation of the input, in which no further deletion is requested.
    pub(super) baseline: &'a ForecastRun,
    pub(super) options: &'a DiagnosisOptions,
    /// The problems found in the input that make API requests fail, such as an unreachable webhook.
    pub(super) obstacles: &'a [Obstacle],
    pub(super) blocked_drains: Vec<drains::BlockedDrain>,
    /// Caches [`ForecastRun::inventories`]: for each terminating Argo CD or Flux object, the deletions that its
    /// operator will make, and whether that list is complete.
    pub(super) inventories: OnceLock<Map<ObjectKey, (Vec<Edit>, bool)>>,
    /// Caches [`ForecastRun::blocked_finalization_caveats`]: the reasons why an operator keeps its finalizer.
    pub(super) operator_blockers: OnceLock<Vec<Caveat>>,
}

impl Context<'_> {
    pub(super) fn is_snapshot(&self) -> bool {
        self.baseline.world().config().is_snapshot()
    }

    /// The obstacles that remain at the end of the baseline run, with their indexes.
    pub(super) fn active_obstacles(&self) -> impl Iterator<Item = (usize, &Obstacle)> {
        let exists =
            |configuration: &Arc<Object>| self.baseline.world().api().get(&configuration.key()).is_some();
        self.obstacles
            .iter()
            .enumerate()
            .filter(move |(_, obstacle)| obstacle.source().is_none_or(exists))
    }

    /// Whether an operator is probably still working on a deletion of this age. If the time of the snapshot is unknown,
    /// the age is only a lower bound, so no deletion counts as recent.
    fn is_recent(&self, age: Duration) -> bool {
        self.is_snapshot() && self.options.time_is_known && age < FINALIZER_TIMEOUT
    }

    /// Whether the object's deletion is probably still in progress: when the snapshot was taken, the deletion was
    /// recent, had not started, or was in its grace period.
    pub(super) fn is_finalizing(&self, object: &Object) -> bool {
        let input_object = self.input.get(object.key()).filter(|input_object| {
            input_object.meta.is_deleting() && deletion_age(input_object) >= Duration::ZERO
        });
        input_object.map_or(self.is_snapshot(), |input_object| {
            self.is_recent(deletion_age(input_object))
        })
    }

    /// Formats the object as `Kind namespace/name`.
    fn display_name(&self, object: &Object) -> String {
        object_display_name(self.input.cluster, object)
    }

    /// Builds the read-only command `kubectl VERB OBJECT FLAGS` for each of the first few objects.
    pub(super) fn read_only_commands<'o>(
        &self,
        verb: &str,
        objects: impl IntoIterator<Item = &'o Arc<Object>>,
        flags: &str,
    ) -> Vec<String> {
        let mut seen = Set::default();
        let distinct_objects = objects
            .into_iter()
            .filter(|object| seen.insert(object.key()))
            .take(MAX_EXAMPLES);
        let commands = distinct_objects.map(|object| {
            format!(
                "kubectl {verb} {} {flags}",
                object_args(self.input.cluster, object.key())
            )
        });
        commands.map(|command| command.trim_end().to_owned()).collect()
    }

    /// Returns evidence that states how long the oldest of the objects has been terminating.
    fn age_evidence<'o>(&self, objects: impl IntoIterator<Item = &'o Arc<Object>>) -> Option<Message> {
        let input_objects = objects
            .into_iter()
            .filter_map(|object| self.input.get(object.key()));
        let oldest = input_objects
            .filter(|object| object.meta.is_deleting())
            .min_by_key(|object| object.meta.deletion_timestamp)?;
        Some(
            if !self.options.time_is_known && deletion_age(oldest) < FINALIZER_TIMEOUT {
                message!(advice_evidence_time_unknown)
            } else {
                message!(
                    advice_evidence_terminating,
                    object = self.display_name(oldest),
                    duration = short_duration(deletion_age(oldest))
                )
            },
        )
    }

    /// Quotes the conditions of the first few custom resources that have any. Only terminating ones do.
    fn resource_condition_evidence(&self, objects: &[Arc<Object>]) -> Vec<Message> {
        let mut evidence = Vec::new();
        for object in self.resources_with_conditions(objects) {
            for condition in array_items(&self.input.fields(object)["status"]["conditions"]) {
                let [kind, status, reason, text] =
                    ["type", "status", "reason", "message"].map(|key| str_or_empty(&condition[key]));
                let mut quoted = format!("{kind}={status}");
                if !reason.is_empty() {
                    quoted += &format!(" ({reason})");
                }
                if !text.is_empty() {
                    quoted += &format!(": \"{text}\"");
                }
                evidence.push(message!(
                    advice_evidence_resource_condition,
                    object = self.display_name(object),
                    condition = quoted
                ));
            }
        }
        evidence
    }

    fn resources_with_conditions<'o>(
        &self,
        objects: &'o [Arc<Object>],
    ) -> impl Iterator<Item = &'o Arc<Object>> {
        let with_conditions = objects.iter().filter(|object| {
            self.input.cluster.kinds.get(object.kind).known_from != KindSource::BuiltIn
                && self.input.fields(object)["status"]["conditions"][0].is_object()
        });
        with_conditions.take(MAX_EXAMPLES)
    }

    /// Quotes a Namespace's conditions as evidence.
    fn condition_evidence(&self, namespace: &Object) -> Vec<Message> {
        let messages = true_conditions(namespace).map(|condition| {
            let text = crate::wire::condition::message(
                &self.input.cluster.names,
                self.input.text(namespace.meta.name),
                condition,
            );
            message!(
                advice_evidence_condition,
                namespace = self.display_name(namespace),
                condition = self.input.text(condition.kind),
                message = text
            )
        });
        messages.collect()
    }
}

/// Builds an edit that deletes the object with the propagation policy that is already in effect, because a second
/// DELETE would replace that policy.
fn delete_edit(object: &Arc<Object>, force: bool) -> Edit {
    let policies = [
        (Name::ORPHAN, Policy::Orphan),
        (Name::FOREGROUND_DELETION, Policy::Foreground),
    ];
    let policy = policies
        .into_iter()
        .find(|(finalizer, _)| object.meta.has_finalizer(*finalizer));
    Edit::Delete {
        object: object.clone(),
        policy: policy.map_or(Policy::Background, |(_, policy)| policy),
        force,
    }
}
