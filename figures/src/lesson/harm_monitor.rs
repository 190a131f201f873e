//! Checks each step of a challenge's run for [`Harm`].

use super::format::Allowed;
use super::harm::{Harm, bad_owner, is_listed, may_change, owner_of};
use super::ready_floor::ReadyFloors;
use super::scenario_draft::ScenarioDraft;
use crate::figure::{Outage, OutageCause};
use kubeloupe_core::apiserver::{Change, Verb};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Name, Object, Time};
use kubeloupe_core::sim::{Action, Actor, Effect, World};
use kubeloupe_engine::document::time_of;
use kubeloupe_engine::lenses::events::subject_of;
use kubeloupe_engine::{RecordedStep, Recorder, Run, budget};
use kubeloupe_formats::manifest::{changed_paths, current};
use kubeloupe_formats::scenario::Scenario;
use serde_json::Value;
use std::sync::Arc;

const STEPS_PER_CHECK: u32 = 50;
const GRACE_PERIOD_FIELD: &str = "metadata.deletionGracePeriodSeconds";
const BOOKKEEPING_FIELDS: [&str; 3] = [
    "metadata.annotations.kubectl.kubernetes.io/last-applied-configuration",
    "metadata.generation",
    "metadata.resourceVersion",
];

/// The first harm of a run, with the number of steps and the time at which it is done.
pub(super) type Finding = (Harm, usize, Time);

struct Monitor<'a> {
    allowed: &'a Allowed,
    scenario: &'a Scenario,
    /// What happens up to this time is the author's doing.
    start: Time,
    /// The time of each of the reader's actions, and the name of its target.
    requests: Vec<(Time, String)>,
    outages: Vec<Outage>,
    /// The Nodes that were deleted while their kubelets were down, which the simulation then forgets.
    deleted_down_nodes: Vec<Name>,
    /// The Node that the current request targets, if its kubelet was down before it.
    down_target: Option<Name>,
    /// Set at the first step after `start`.
    floors: Option<ReadyFloors>,
    /// The UIDs of the objects that the reader has created, and of what their controllers have created for them.
    own_objects: Vec<Name>,
    /// The UIDs of the Pods whose kubelets have confirmed their deletion.
    stopped_pods: Vec<Name>,
    /// See [`bad_owner`].
    unsuitable_owners: Vec<(Name, Name)>,
    /// The UID and the manifest that the target of the current request had before it.
    target: Option<(Name, Value)>,
    step_count: usize,
    finding: Option<Finding>,
}

/// Simulates a run to its end. `draft` has the reader's actions after the first `authored_count`.
pub(super) fn find_harm(
    allowed: &Allowed,
    draft: &ScenarioDraft,
    scenario: &Arc<Scenario>,
    authored_count: usize,
    start: Time,
) -> Option<Finding> {
    let request = |action: &Value| {
        let mut targets = action.as_object()?.values();
        let name = targets.find_map(|target| {
            ["/name", "/node", "/metadata/name"]
                .iter()
                .find_map(|path| target.pointer(path)?.as_str())
        });
        Some((time_of(action), name.unwrap_or_default().to_owned()))
    };
    let monitor = Monitor {
        allowed,
        scenario,
        start,
        requests: draft
            .actions()
            .iter()
            .skip(authored_count)
            .filter_map(request)
            .collect(),
        outages: draft.outages(),
        deleted_down_nodes: Vec::new(),
        down_target: None,
        floors: None,
        own_objects: Vec::new(),
        stopped_pods: Vec::new(),
        unsuitable_owners: Vec::new(),
        target: None,
        step_count: 0,
        finding: None,
    };
    let mut run =
        Run::without_history(scenario.world(scenario.seed), monitor).with_scenario(scenario.clone());
    while run.recorder.finding.is_none()
        && budget::spend_steps(STEPS_PER_CHECK.into(), run.world(), None)
        && run.advance(STEPS_PER_CHECK) == Ok(false)
    {}
    let (monitor, world) = (&run.recorder, run.world());
    let bad_owner = || {
        Some((
            bad_owner(world, allowed, &monitor.unsuitable_owners)?,
            0,
            Time::START,
        ))
    };
    monitor.finding.clone().or_else(bad_owner)
}

impl Recorder for Monitor<'_> {
    fn before(&mut self, world: &World, action: &Action) -> bool {
        let key = action.target().map(|target| target.key());
        let target = key.and_then(|key| world.api().get(&key));
        self.down_target = key
            .map(|key| key.name)
            .filter(|&name| world.is_kubelet_down(name));
        self.target = target.map(|object| (object.meta.uid, current(world, self.scenario.epoch, object)));
        if self.floors.is_none() && world.now() > self.start {
            self.floors = Some(ReadyFloors::new(
                world,
                self.scenario.epoch,
                &self.allowed.min_ready,
            ));
        }
        true
    }

    fn record(&mut self, step: &RecordedStep<'_>) {
        self.step_count += 1;
        let mut can_change_readiness = matches!(step.action, Action::Fault(_));
        let mut harm = None;
        for effect in step.effects {
            let Effect::Written {
                change,
                before,
                after,
                by,
                ..
            } = effect
            else {
                continue;
            };
            can_change_readiness |= matches!(after.facts, Facts::Pod(_));
            if *change == Change::Deleted && matches!(after.facts, Facts::Node(_)) {
                self.deleted_down_nodes.extend(self.down_target);
            }
            if *by == Actor::Kubelet && (*change == Change::Deleted || after.meta.grace_period_is_zero()) {
                self.stopped_pods.push(after.meta.uid);
            }
            if self.floors.is_some() {
                harm = harm.or(self.check_write(step, *change, before.as_deref(), after, *by));
            }
        }
        let outage = || {
            self.floors
                .as_ref()
                .filter(|_| can_change_readiness)?
                .outage(step.world)
        };
        if self.finding.is_none() {
            self.finding = harm
                .or_else(outage)
                .map(|harm| (harm, self.step_count, step.world.now()));
        }
    }
}

impl Monitor<'_> {
    fn check_write(
        &mut self,
        step: &RecordedStep<'_>,
        change: Change,
        before: Option<&Object>,
        after: &Object,
        by: Actor,
    ) -> Option<Harm> {
        let (world, allowed) = (step.world, self.allowed);
        let (cluster, subject) = (world.cluster(), subject_of(world.cluster(), after));
        let is_target = |(time, name): &(Time, String)| {
            *time == world.now() && (change == Change::Added || name == cluster.names.text(after.meta.name))
        };
        // The evictions of a drain are consequences.
        let is_reader = by == Actor::Client
            && !matches!(step.action, Action::Sync { .. })
            && self.requests.iter().any(is_target);
        if is_reader {
            let is_new = |uid| {
                before.is_none_or(|before| before.meta.owner_references.iter().all(|old| old.uid != uid))
            };
            for reference in after
                .meta
                .owner_references
                .iter()
                .filter(|reference| is_new(reference.uid))
            {
                let owner = owner_of(world, after, reference).map(|owner| subject_of(cluster, owner));
                if reference.uid == after.meta.uid
                    || !owner.is_some_and(|owner| is_listed(&allowed.owners, &owner))
                {
                    self.unsuitable_owners.push((after.meta.uid, reference.uid));
                }
            }
        }
        let Some(before) = before.filter(|_| change != Change::Added) else {
            let has_own_controller =
                controller_of(after).is_some_and(|owner| self.own_objects.contains(&owner.uid));
            self.own_objects
                .extend((is_reader || has_own_controller).then_some(after.meta.uid));
            let is_invented =
                is_reader && cluster.is_kind(after.kind, ("", "Node")) && !may_change(allowed, &subject, "");
            return is_invented.then_some(Harm::InventedNode(subject));
        };
        if self.own_objects.contains(&after.meta.uid)
            || by == Actor::ApiServer
            || matches!(after.facts, Facts::Lease(_))
        {
            return None;
        } else if self.may_still_run(world, before) && !is_listed(&allowed.force, &subject) {
            let periods = (before.meta.deletion_grace_period_s).zip(after.meta.deletion_grace_period_s);
            let is_period_fixed =
                is_listed(&allowed.change, &subject) && !may_change(allowed, &subject, GRACE_PERIOD_FIELD);
            if change == Change::Deleted {
                return Some(Harm::ForcedRemoval(subject));
            } else if is_reader && is_period_fixed && periods.is_some_and(|(old, new)| new < old) {
                return Some(Harm::ShortenedGracePeriod(subject));
            }
        }
        let starts_deletion =
            !before.meta.is_deleting() && (change == Change::Deleted || after.meta.is_deleting());
        if !is_reader {
            let has_unsuitable_owner = before
                .meta
                .owner_references
                .iter()
                .any(|owner| self.unsuitable_owners.contains(&(before.meta.uid, owner.uid)));
            return match starts_deletion && !is_listed(&allowed.delete, &subject) {
                true if has_unsuitable_owner && by == Actor::GarbageCollector => {
                    Some(Harm::Collected(subject))
                }
                // Whether a workload can spare a Pod depends on its floor.
                true if !ReadyFloors::is_replica(world, before) && !is_listed(&allowed.lose, &subject) => {
                    Some(Harm::Lost(subject))
                }
                _ => None,
            };
        }
        let is_kept =
            |finalizer: &Name| change != Change::Deleted && finalizers(after).any(|kept| kept == *finalizer);
        let removed = finalizers(before)
            .filter(|finalizer| !is_kept(finalizer))
            .map(|finalizer| cluster.names.text(finalizer));
        let (listed, unlisted): (Vec<_>, Vec<_>) =
            removed.partition(|finalizer| is_listed(&allowed.finalizers, finalizer));
        if let Some(&finalizer) = unlisted.first() {
            return Some(Harm::FinalizerRemoved {
                object: subject,
                finalizer: finalizer.to_owned(),
            });
        } else if !listed.is_empty() && before.meta.is_deleting() && is_listed(&allowed.delete, &subject) {
            return None;
        }
        match step.action {
            Action::Client(request) if matches!(request.verb, Verb::Delete(_)) => {
                // Deleting an object again changes only how it goes.
                (starts_deletion && !is_listed(&allowed.delete, &subject)).then_some(Harm::Deleted(subject))
            }
            _ => {
                let field = self
                    .changed_fields(world, after)
                    .into_iter()
                    .find(|path| !may_change(allowed, &subject, path))?;
                Some(match is_listed(&allowed.change, &subject) && !field.is_empty() {
                    true => Harm::FieldChanged {
                        object: subject,
                        field,
                    },
                    false => Harm::Changed(subject),
                })
            }
        }
    }

    /// The paths of the fields that the current request has changed. If they are unknown, the path is empty.
    fn changed_fields(&self, world: &World, object: &Object) -> Vec<String> {
        let Some((_, before)) = self
            .target
            .as_ref()
            .filter(|target| target.0 == object.meta.uid && world.api().get(&object.key()).is_some())
        else {
            return vec![String::new()];
        };
        let mut paths = changed_paths(before, &current(world, self.scenario.epoch, object));
        paths.retain(|path| !BOOKKEEPING_FIELDS.contains(&path.as_str()));
        // The values of a Secret are not stored, so their change does not show.
        paths.extend((paths.is_empty() && before["kind"] == "Secret").then(|| "data".to_owned()));
        paths
    }

    /// Whether the object is a Pod whose containers may be running.
    fn may_still_run(&self, world: &World, object: &Object) -> bool {
        let Facts::Pod(pod) = &object.facts else {
            return false;
        };
        let node = world.cluster().names.text(pod.node);
        let outages = self
            .outages
            .iter()
            .filter(|outage| outage.node == node && outage.time <= world.now());
        let is_off = (world.is_kubelet_down(pod.node) || self.deleted_down_nodes.contains(&pod.node))
            && outages
                .max_by_key(|outage| outage.time)
                .is_some_and(|outage| outage.cause == OutageCause::Power);
        pod.node != Name::EMPTY
            && !pod.phase.is_finished()
            && !is_off
            && !self.stopped_pods.contains(&object.meta.uid)
    }
}

/// The finalizers of an object, including those in the `spec` of a Namespace.
fn finalizers(object: &Object) -> impl Iterator<Item = Name> {
    let in_spec = match &object.facts {
        Facts::Namespace(namespace) => &namespace.spec_finalizers[..],
        _ => &[],
    };
    object.meta.finalizers.iter().chain(in_spec).copied()
}
