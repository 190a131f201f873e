//! Proposes a change to a Deployment, and offers it only if the simulation shows that it helps.

use super::row::{Outcome, Row, judge_all};
use super::{ZoneTable, diff, runs};
use kubeloupe_core::controllers::internal::kinds::DEPLOYMENT;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::hash::internal::HASH_LABEL;
use kubeloupe_core::object::{Facts, Object, ObjectKey, StrategyKind};
use kubeloupe_core::scheduler::ZoneSpread;
use kubeloupe_core::sim::World;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::diagnosis::internal::shell_word;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::forecast::internal::shell_quote;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_action;
use kubeloupe_formats::survival::UnknownReason;
use kubeloupe_formats::wire::reference::ObjectRef;
use kubeloupe_formats::{Source, manifest};
use serde_json::{Value, json};

pub(super) const ZONE_KEYS: [&str; 2] = [
    "topology.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/zone",
];
/// The first minor version that enables both `nodeTaintsPolicy` and `matchLabelKeys` by default.
const FIRST_MINOR: u32 = 27;

/// Why a workload gets no patch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoPatch {
    NotNeeded,
    OtherKind,
    StatefulSet,
    Claim,
    HostPath,
    Recreate,
    /// An operator controls the Deployment or its autoscaler.
    Operator,
    /// Its autoscaler allows only one Pod.
    MaxReplicas,
    OldVersion,
    /// The simulation shows no better result, or a worse one for another workload.
    NoImprovement,
}

/// A change that improves a workload's result.
#[derive(Clone, Debug)]
pub struct Patch {
    /// The kubectl commands that make it.
    pub commands: Vec<String>,
    /// The entries of a scenario's `actions` that do the same. They also stand in for the autoscaler.
    pub requests: Vec<Value>,
    /// The changed fields as YAML. Each line starts with `+`, `-` or a space.
    pub diff: Vec<String>,
    /// The workload's row afterwards.
    pub(super) after: Row,
    pub(super) adds_replica: bool,
    pub(super) changes_template: bool,
}

impl NoPatch {
    /// What rules out a patch before any is tried.
    pub(super) fn of(row: &Row, world: &World, epoch: Epoch) -> Option<Self> {
        let Some((object, Facts::Deployment(facts))) =
            deployment(world, &row.object).map(|object| (object, &object.facts))
        else {
            return Some(if row.object.kind == "StatefulSet" {
                Self::StatefulSet
            } else {
                Self::OtherKind
            });
        };
        let manifest = manifest::current(world, epoch, object);
        let volumes = manifest["spec"]["template"]["spec"]["volumes"].as_array();
        let has = |source: &str| {
            volumes
                .into_iter()
                .flatten()
                .any(|volume| volume.get(source).is_some())
        };
        let autoscaler = row.autoscaler.as_ref().filter(|autoscaler| autoscaler.min < 2);
        let obstacles = [
            (Self::Claim, has("persistentVolumeClaim") || has("ephemeral")),
            (Self::Claim, row.unknown == Some(UnknownReason::InlineDisk)),
            (Self::HostPath, has("hostPath")),
            (Self::Recreate, facts.spec.strategy.kind == StrategyKind::Recreate),
            (
                Self::Operator,
                controller_of(object).is_some() || autoscaler.is_some_and(|one| one.is_controlled),
            ),
            (
                Self::MaxReplicas,
                autoscaler.is_some_and(|one| one.max.is_some_and(|max| max < 2)),
            ),
            (Self::OldVersion, world.config().minor < FIRST_MINOR),
        ];
        obstacles
            .into_iter()
            .find_map(|(obstacle, applies)| applies.then_some(obstacle))
    }
}

impl Row {
    /// Whether these requests have the form of a [`Patch`] for this workload.
    pub fn can_be_patched_by(&self, requests: &[Value]) -> bool {
        let autoscaler = self.autoscaler.as_ref().map(|autoscaler| &autoscaler.object);
        let is_own = |sent: &Value| {
            let mut targets = autoscaler.into_iter().chain([&self.object]);
            targets.any(|target| *sent == request(target, &sent["patch"]["body"]))
        };
        !requests.is_empty() && requests.iter().all(is_own)
    }
}

/// The `maxSurge` of a Deployment's rolling update, or else null.
pub(super) fn max_surge(world: &World, epoch: Epoch, reference: &ObjectRef) -> Value {
    let strategy = deployment(world, reference)
        .map(|object| manifest::current(world, epoch, object)["spec"]["strategy"].take());
    match strategy.filter(|strategy| strategy["type"] != "Recreate") {
        Some(strategy) => strategy["rollingUpdate"]
            .get("maxSurge")
            .cloned()
            .unwrap_or("25%".into()),
        None => Value::Null,
    }
}

fn deployment<'w>(world: &'w World, reference: &ObjectRef) -> Option<&'w Object> {
    let cluster = world.cluster();
    let key = ObjectKey {
        kind: cluster
            .kind_named(DEPLOYMENT)
            .filter(|_| reference.kind == DEPLOYMENT.1)?,
        namespace: cluster.names.find(&reference.namespace)?,
        name: cluster.names.find(&reference.name)?,
    };
    world.api().get(&key).map(|object| &**object)
}

impl ZoneTable {
    /// The smallest change that gives the row with this index its best result.
    pub async fn offer(&self, index: usize, budget: &mut WorkBudget) -> Result<Patch, NoPatch> {
        let row = &self.rows[index];
        if matches!(
            row.outcome,
            Outcome::Safe | Outcome::NeverStarted | Outcome::Unknown
        ) || row.is_auxiliary()
        {
            return Err(NoPatch::NotNeeded);
        }
        row.no_patch.map_or(Ok(()), Err)?;
        let object = deployment(&self.world, &row.object).ok_or(NoPatch::OtherKind)?;
        let spec = manifest::current(&self.world, self.scenario.epoch, object)["spec"].take();
        let mut best = None::<Patch>;
        for constraints in self.candidates(row, &spec) {
            let mut patch = Patch::new(row, &spec, &constraints);
            let Some(after) = self.try_out(&patch, budget).await else {
                continue;
            };
            if after.rank() > best.as_ref().map_or(row, |best| &best.after).rank() {
                patch.after = after;
                if best.insert(patch).after.outcome == Outcome::Safe {
                    break;
                }
            }
        }
        best.ok_or(NoPatch::NoImprovement)
    }

    /// The lists of spread constraints to try, with the smallest change first.
    fn candidates(&self, row: &Row, spec: &Value) -> Vec<Vec<Value>> {
        let written = spec["template"]["spec"]["topologySpreadConstraints"]
            .as_array()
            .cloned()
            .unwrap_or_default();
        let count = row.min_pods().max(2);
        let spread = self
            .world
            .zone_spreads(&[(row.pods.clone(), count, row.max_surge.clone())])[0];
        let is_strict = |constraint: &Value| constraint["whenUnsatisfiable"] != "ScheduleAnyway";
        let is_zonal = |constraint: &Value| ZONE_KEYS.iter().any(|key| constraint["topologyKey"] == *key);

        let mut repaired = written.clone();
        if spread != ZoneSpread::Required && !repaired.iter().any(|one| is_zonal(one) && is_strict(one)) {
            // kubectl cannot merge two constraints with one key, so the required spread replaces a preferred one.
            let position = repaired.iter().position(|one| one["topologyKey"] == ZONE_KEYS[0]);
            let range = position.map_or(repaired.len()..repaired.len(), |index| index..index + 1);
            let required = json!({
                "maxSkew": 1, "topologyKey": ZONE_KEYS[0], "whenUnsatisfiable": "DoNotSchedule", "labelSelector": spec["selector"],
            });
            repaired.splice(range, [required]);
        }
        for constraint in repaired.iter_mut().filter(|one| is_zonal(one) && is_strict(one)) {
            constraint["nodeTaintsPolicy"] = "Honor".into();
            if spread == ZoneSpread::Unmatched || constraint["labelSelector"].is_null() {
                constraint["labelSelector"] = spec["selector"].clone();
            }
            let mut keys = constraint["matchLabelKeys"]
                .as_array()
                .cloned()
                .unwrap_or_default();
            keys.extend((!keys.contains(&HASH_LABEL.into())).then(|| HASH_LABEL.into()));
            constraint["matchLabelKeys"] = keys.into();
            if constraint["maxSkew"].as_u64() >= Some(count as u64) {
                constraint["maxSkew"] = 1.into();
            }
            let remaining_zones = self.zones.len().max(2) - 1;
            if constraint["minDomains"].as_u64() > Some(remaining_zones as u64) {
                constraint["minDomains"] = remaining_zones.into();
            }
        }
        let mut all_repaired = repaired.clone();
        for constraint in all_repaired.iter_mut().filter(|one| is_strict(one)) {
            constraint["nodeTaintsPolicy"] = "Honor".into();
        }

        let needs_only_replica = row.min_pods() < 2 && spread == ZoneSpread::Required;
        let mut candidates = vec![written.clone(), repaired, all_repaired];
        candidates.dedup();
        candidates.retain(|candidate| needs_only_replica || *candidate != written);
        candidates
    }

    /// The workload's row with the patch, or after a further rollout if that is worse. `None` if a rollout does not
    /// finish, or another workload suffers.
    async fn try_out(&self, patch: &Patch, budget: &mut WorkBudget) -> Option<Row> {
        let (workload, mut world, mut worst) = (&patch.after.object, self.world.clone(), None::<Row>);
        let restart = json!({ "spec": { "template": { "metadata": { "annotations": { "kubeloupe/rollout": "again" } } } } });
        for requests in [&patch.requests[..], &[request(workload, &restart)]] {
            for request in requests {
                let text = request.to_string();
                let source = Source {
                    name: "",
                    bytes: text.as_bytes(),
                };
                let action = read_action(source, &mut world, self.scenario.epoch, Limits::default()).ok()?;
                world.apply_silently(&action).ok()?;
            }
            runs::settle(&mut world, budget).await;
            let Facts::Deployment(facts) = &deployment(&world, workload)?.facts else {
                return None;
            };
            let status = &facts.status;
            ([status.replicas, status.updated_replicas, status.ready_replicas] == [facts.spec.replicas; 3])
                .then_some(())?;

            for row in judge_all(&world, &self.scenario, &|_| (), budget).await.ok()? {
                let earlier = self.rows.iter().find(|earlier| earlier.object == row.object);
                if row.object == *workload {
                    worst = worst.into_iter().chain([row]).min_by_key(Row::rank);
                } else if !row.is_auxiliary() && earlier.is_some_and(|earlier| row.outcome < earlier.outcome)
                {
                    return None;
                }
            }
        }
        worst
    }
}

impl Patch {
    /// The change that gives a Deployment with this `spec` two replicas and these constraints. It has no result yet.
    fn new(row: &Row, spec: &Value, constraints: &[Value]) -> Self {
        let written = spec["template"]["spec"]["topologySpreadConstraints"]
            .as_array()
            .map_or(&[][..], Vec::as_slice);
        let mut patch = Patch {
            commands: Vec::new(),
            requests: Vec::new(),
            diff: Vec::new(),
            after: row.clone(),
            adds_replica: row.wanted < 2,
            changes_template: constraints != written,
        };
        let mut change = json!({});
        if patch.changes_template {
            change["spec"]["template"]["spec"]["topologySpreadConstraints"] = constraints.into();
        }
        match &row.autoscaler {
            Some(autoscaler) if autoscaler.min < 2 => {
                let body = json!({ "spec": { autoscaler.min_field: 2 } });
                patch.commands.push(command(
                    autoscaler.resource,
                    &autoscaler.object.name,
                    &row.object,
                    &body,
                ));
                patch.requests.push(request(&autoscaler.object, &body));
                patch.diff.push(format!(
                    "  # {} {}",
                    autoscaler.object.kind, autoscaler.object.name
                ));
                patch
                    .diff
                    .extend(diff::number(autoscaler.min_field, autoscaler.min, 2));
                patch.diff.extend(
                    patch
                        .changes_template
                        .then(|| format!("  # Deployment {}", row.object.name)),
                );
            }
            None if patch.adds_replica => change["spec"]["replicas"] = 2.into(),
            _ => {}
        }
        if change["spec"]["replicas"] == 2 {
            patch.diff.extend(diff::number("replicas", row.wanted, 2));
        }
        patch.diff.extend(diff::constraints(written, constraints));
        if change["spec"].is_object() {
            patch
                .commands
                .push(command("deployment", &row.object.name, &row.object, &change));
        }
        if patch.adds_replica {
            change["spec"]["replicas"] = 2.into();
        }
        patch
            .requests
            .extend(change["spec"].is_object().then(|| request(&row.object, &change)));
        patch
    }
}

/// A merge patch replaces the whole list of constraints, so the result is the one that was simulated.
fn command(resource: &str, name: &str, workload: &ObjectRef, body: &Value) -> String {
    let (name, namespace) = (shell_word(name), shell_word(&workload.namespace));
    format!(
        "kubectl patch {resource} {name} -n {namespace} --type merge -p {}",
        shell_quote(&body.to_string())
    )
}

fn request(object: &ObjectRef, body: &Value) -> Value {
    let mut target = json!({ "kind": object.kind, "name": object.name, "type": "merge", "body": body });
    if !object.namespace.is_empty() {
        target["namespace"] = object.namespace.as_str().into();
    }
    json!({ "patch": target })
}
