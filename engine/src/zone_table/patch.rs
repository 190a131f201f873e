//! Proposes a change to a workload, and offers it only if the simulation shows that it helps.

use super::row::{Column, Outcome, Row};
use super::summary::{Tone, join};
use super::{ZoneTable, diff};
use crate::lenses::events::join_sentences;
use kubeloupe_core::controllers::internal::kinds::{DAEMON_SET, DEPLOYMENT, JOB, REPLICA_SET, STATEFUL_SET};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Object, ObjectKey};
use kubeloupe_core::sim::World;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::diagnosis::internal::shell_word;
use kubeloupe_formats::forecast::internal::shell_quote;
use kubeloupe_formats::manifest;
use kubeloupe_formats::scenario::application::origin_of;
use kubeloupe_formats::survival::UnknownReason;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::{Value, json};

/// Why a workload gets no patch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoPatch {
    NotNeeded,
    OtherKind,
    StatefulSet,
    Claim,
    HostPath,
    Recreate,
    /// An operator controls the workload, its autoscaler or its budget.
    Operator,
    /// Its autoscaler allows only one Pod.
    MaxReplicas,
    OldVersion,
    /// It is judged together with others.
    Together,
    SeveralBudgets,
    /// Its selector also matches the Pods of another workload.
    SharedSelector,
    /// The simulation shows no better result, or a worse one for another workload.
    NoImprovement,
}

/// A change that improves a workload's result in one column.
#[derive(Clone, Debug)]
pub struct Patch {
    /// The kubectl commands that make it.
    pub commands: Vec<String>,
    /// The entries of a scenario's `actions` that do the same.
    pub requests: Vec<Value>,
    /// The changed fields as YAML. Each line starts with `+`, `-` or a space.
    pub diff: Vec<String>,
    pub(super) column: Column,
    /// The workload's row afterwards.
    pub(super) after: Row,
    /// The number of Pods that the workload has without the change.
    pub(super) wanted: usize,
    pub(super) changes_template: bool,
}

impl NoPatch {
    /// What rules out a further replica of the workload with this `spec`.
    pub(super) fn of(row: &Row, world: &World, spec: &Value) -> Option<Self> {
        let volumes = spec["template"]["spec"]["volumes"].as_array();
        let has = |source: &str| {
            volumes
                .into_iter()
                .flatten()
                .any(|volume| volume.get(source).is_some())
        };
        let (object, autoscaler) = (workload(world, &row.object), row.autoscaler.as_ref());
        let is_controlled = object.is_some_and(|object| controller_of(object).is_some())
            || autoscaler.is_some_and(|one| one.is_controlled);
        let obstacles = [
            (Self::StatefulSet, row.object.kind == "StatefulSet"),
            (
                Self::OtherKind,
                row.object.kind != "Deployment" || object.is_none(),
            ),
            (Self::Together, !row.together.is_empty()),
            (Self::Claim, has("persistentVolumeClaim") || has("ephemeral")),
            (Self::Claim, row.unknown == Some(UnknownReason::InlineDisk)),
            (Self::HostPath, has("hostPath")),
            (Self::Recreate, spec["strategy"]["type"] == "Recreate"),
            (Self::Operator, is_controlled),
            (Self::MaxReplicas, autoscaler.is_some_and(|one| one.max < 2)),
        ];
        obstacles
            .into_iter()
            .find_map(|(obstacle, applies)| applies.then_some(obstacle))
    }

    /// `None` if the row has nothing that a patch could be expected to change.
    pub fn describe(self, lang: Lang) -> Option<String> {
        let reason = match self {
            NoPatch::NotNeeded => return None,
            NoPatch::OtherKind => "other-kind",
            NoPatch::StatefulSet => "stateful-set",
            NoPatch::Claim => "claim",
            NoPatch::HostPath => "host-path",
            NoPatch::Recreate => "recreate",
            NoPatch::Operator => "operator",
            NoPatch::MaxReplicas => "max-replicas",
            NoPatch::OldVersion => "old-version",
            NoPatch::Together => "together",
            NoPatch::SeveralBudgets => "several-budgets",
            NoPatch::SharedSelector => "shared-selector",
            NoPatch::NoImprovement => "no-improvement",
        };
        Some(tr!(lang, zones_no_patch, reason = reason))
    }
}

/// The controller that a row stands for, if its kind is built in.
pub(super) fn workload<'w>(world: &'w World, reference: &ObjectRef) -> Option<&'w Object> {
    let (cluster, kinds) = (
        world.cluster(),
        [DEPLOYMENT, STATEFUL_SET, DAEMON_SET, REPLICA_SET, JOB],
    );
    let key = ObjectKey {
        kind: cluster.kind_named(kinds.into_iter().find(|kind| kind.1 == reference.kind)?)?,
        namespace: cluster.names.find(&reference.namespace)?,
        name: cluster.names.find(&reference.name)?,
    };
    world.api().get(&key).map(|object| &**object)
}

/// The entry of a scenario's `actions` that applies a merge patch.
pub fn merge_request(object: &ObjectRef, body: &Value) -> Value {
    let mut target = json!({ "kind": object.kind, "name": object.name, "type": "merge", "body": body });
    if !object.namespace.is_empty() {
        target["namespace"] = object.namespace.as_str().into();
    }
    json!({ "patch": target })
}

impl ZoneTable {
    /// The smallest change that gives the row with this index its best result in a column.
    pub async fn offer(
        &self,
        index: usize,
        column: Column,
        budget: &mut WorkBudget,
    ) -> Result<Patch, NoPatch> {
        let row = &self.rows[index];
        let webhook = row.finding(column).webhook.as_ref();
        let is_backend = webhook.is_some_and(|webhook| row.ties.services.contains(&webhook.1));
        let is_needed = match row.outcome(column) {
            Outcome::Unknown => is_backend && row.unknown.is_none(),
            Outcome::NeverStarted | Outcome::Safe => false,
            _ => !row.is_job_or_daemon() && row.tone(column) != Tone::Good,
        };
        is_needed.then_some(()).ok_or(NoPatch::NotNeeded)?;
        let object = workload(&self.world, &row.object).ok_or(NoPatch::OtherKind)?;
        let spec = manifest::current(&self.world, self.scenario.epoch, object)["spec"].take();
        let candidates = match column {
            Column::Zone => self.spread_patches(row, &spec)?,
            Column::Upgrade => vec![self.budget_patch(row, &spec)?],
        };
        let mut best = None::<Patch>;
        for mut patch in candidates {
            let Some(after) = self.try_out(&patch, budget).await else {
                continue;
            };
            let is_better = match (row.outcome(column), after.outcome(column)) {
                (_, Outcome::Unknown | Outcome::Blocked | Outcome::Down) => false,
                (Outcome::Blocked, _) => true,
                (Outcome::Unknown, _) if best.is_none() => true,
                _ => after.rank(column) > best.as_ref().map_or(row, |best| &best.after).rank(column),
            };
            if is_better {
                patch.after = after;
                if best.insert(patch).after.outcome(column) == Outcome::Safe {
                    break;
                }
            }
        }
        best.ok_or(NoPatch::NoImprovement)
    }

    /// The option of kubectl for an object's namespace, if its manifest states one.
    pub(super) fn namespace_option(&self, object: &ObjectRef) -> String {
        if object.namespace.is_empty() || origin_of(&self.scenario, object).is_namespace_assumed {
            return String::new();
        }
        format!(" -n {}", shell_word(&object.namespace))
    }

    /// Adds a merge patch. It replaces whole lists, so the command's result is the one that was simulated.
    pub(super) fn add_change(&self, patch: &mut Patch, resource: &str, object: &ObjectRef, body: &Value) {
        let (name, namespace) = (shell_word(&object.name), self.namespace_option(object));
        let text = shell_quote(&body.to_string());
        patch.commands.push(format!(
            "kubectl patch {resource} {name}{namespace} --type merge -p {text}"
        ));
        patch.requests.push(merge_request(object, body));
    }

    /// A change that gives a Deployment at least `count` Pods, and makes `change` to it. It has no result yet.
    pub(super) fn scaling_patch(&self, row: &Row, column: Column, count: usize, mut change: Value) -> Patch {
        let mut patch = Patch {
            commands: Vec::new(),
            requests: Vec::new(),
            diff: Vec::new(),
            column,
            after: row.clone(),
            wanted: row.wanted,
            changes_template: !change.is_null(),
        };
        match &row.autoscaler {
            _ if count <= row.wanted => {}
            Some(autoscaler) => {
                let body = json!({ "spec": { autoscaler.min_field: count } });
                self.add_change(&mut patch, autoscaler.resource, &autoscaler.object, &body);
                patch.diff.push(diff::heading(&autoscaler.object));
                patch
                    .diff
                    .extend(diff::number(autoscaler.min_field, autoscaler.min, count));
                patch
                    .diff
                    .extend(patch.changes_template.then(|| diff::heading(&row.object)));
            }
            None => {
                change["spec"]["replicas"] = count.into();
                patch.diff.extend(diff::number("replicas", row.wanted, count));
            }
        }
        if !change.is_null() {
            self.add_change(&mut patch, "deployment", &row.object, &change);
        }
        patch
    }
}

impl Patch {
    /// Introduces the change, with its condition.
    pub fn condition(&self, lang: Lang) -> String {
        let (after, kept) = (&self.after, self.after.kept());
        let form = match self.column {
            _ if self.wanted == 1 && after.wanted > 1 => "twice",
            Column::Zone => "protect",
            Column::Upgrade if kept == 0 => "restart",
            Column::Upgrade => "enough",
        };
        tr!(
            lang,
            zones_patch_condition,
            form = form,
            name = &after.object.name,
            count = kept
        )
    }

    pub fn cost(&self, lang: Lang) -> String {
        let count = self.after.wanted.saturating_sub(self.wanted);
        let pods = (count > 0).then(|| tr!(lang, zones_patch_pods, count = count));
        let other = match self.column {
            Column::Zone if self.changes_template => tr!(lang, zones_patch_rollout),
            Column::Zone => "",
            Column::Upgrade if self.after.kept() == 0 => tr!(lang, zones_patch_outage),
            Column::Upgrade => tr!(lang, zones_patch_slower),
        };
        let is_lower = self.column == Column::Upgrade && count > 0 && self.after.enough > self.after.wanted;
        let minimum = is_lower.then(|| tr!(lang, zones_patch_minimum, enough = self.after.enough));
        join(pods.into_iter().chain([other.to_owned()]).chain(minimum), lang)
    }

    /// What the simulation of the change has shown.
    pub fn result(&self, lang: Lang) -> String {
        let result = self.after.cell(self.column, 1, lang).result;
        let (column, assumed) = match self.column {
            Column::Zone => ("zone", self.after.assumed_nodes(1, lang)),
            Column::Upgrade => ("upgrade", None),
        };
        let sentence = tr!(lang, zones_patch_result, column = column, result = result);
        join_sentences(sentence, &assumed.unwrap_or_default(), lang)
    }

    pub fn tone(&self) -> Tone {
        self.after.tone(self.column)
    }
}
