//! Follows the working Pods of each workload while nodes fail or are drained.
//!
//! A Pod *works* if it is ready, is not terminating, and its node is up. So it stops working when its node fails, and not
//! when Kubernetes notices.

mod cause;
mod census;
pub(crate) mod configuration;
mod counts;
mod nodes;
mod text;
mod together;
mod unknown;
mod unstarted;
mod wait;

pub use crate::limits::MAX_PODS;
pub use cause::Cause;
pub(crate) use census::is_workload_kind;
pub use counts::{format_rounded_wait, round_wait};
pub(crate) use nodes::{Disruption, NodeState};
pub(crate) use text::WorkloadReport;
pub use text::{Severity, Verdict, describe_kept_nodes, describe_too_large, format_wait};
pub use unknown::{Unknown, UnknownReason, unread_input};
pub use unstarted::{describe_pending_pod, describe_unstarted, find_unstarted};
pub use wait::Wait;

use crate::dump::Note;
use crate::wire::reference::ObjectRef;
use census::{Members, WorkloadId};
use kubeloupe_core::controllers::node_lifecycle::{NodeEffect, ZoneState};
use kubeloupe_core::controllers::workloads::is_active;
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey, Time};
use kubeloupe_core::sim::{Action, Agent, Effect, World};
use kubeloupe_core::{Map, Set};
use nodes::NodeStates;

#[derive(Clone, Debug, Default)]
pub struct Survival {
    pub workloads: Vec<Workload>,
    /// What happened to nodes. Nothing is kept of the time before the first entry, except its last state.
    pub disruptions: Vec<Disruption>,
    /// The wait in which the last of the Pods on failed nodes is, after each position and time.
    pub waits: Vec<(usize, Time, Option<Cause>)>,
    /// The position since which a zone's gate is closed after it has raced with the taint loop (ND-4).
    race_position: Option<usize>,
    indexes: Map<WorkloadId, usize>,
    nodes: NodeStates,
    is_current: bool,
    /// Whether something has happened since the last sample that can change any workload's state.
    concerns_all: bool,
    /// The Pods that the scheduler or a kubelet has tried to start since then.
    retried_pods: Set<ObjectKey>,
    unknowns: Vec<Unknown>,
    /// How many of [`World::reached`] are among the unknowns.
    reached_count: usize,
    is_too_large: bool,
}

/// A top-level controller of Pods, or a Pod without one.
#[derive(Clone, Debug, Default)]
pub struct Workload {
    pub kind: String,
    pub namespace: String,
    pub name: String,
    /// There is at least one.
    pub samples: Vec<Sample>,
    /// The UID and the node of each working Pod.
    working_pods: Vec<(Name, Name)>,
    /// The node on which it last lost a Pod.
    lost_node: Option<Name>,
    /// Whether a volume that is assumed to belong to one zone has kept a Pod Pending.
    awaits_zonal_disk: bool,
    /// Whether the result depends on a feature that is not simulated.
    is_unknown: bool,
    /// Where all its Pods were when it first went down.
    exposure: Option<Exposure>,
    /// The wait in which the last of its Pods on failed nodes is.
    wait: Option<Cause>,
    /// The [`Members::version`] at the last sample, and whether that sample found the same state as the one before.
    version: Option<(usize, u64)>,
    is_settled: bool,
}

/// The failed zone or node that had all Pods of a workload.
#[derive(Clone, Debug)]
struct Exposure {
    place: String,
    is_zone: bool,
    is_only_pod: bool,
}

#[derive(Clone, Debug)]
pub struct Sample {
    pub position: usize,
    pub time: Time,
    pub state: WorkloadState,
}

#[derive(Clone, PartialEq, Debug)]
pub struct WorkloadState {
    pub working: usize,
    pub wanted: usize,
    /// Whether it has lost a Pod to a disruption so far.
    pub is_affected: bool,
    /// Why Pods are missing, or else how the workload became complete.
    pub cause: Cause,
    /// The failed zone or node on which it lost a Pod, until that returns.
    failed_place: Option<String>,
    /// Whether it was complete, and only waits for Pods that replace none lost to a disruption, as after a scale-up.
    is_growing: bool,
}

impl WorkloadState {
    pub fn is_short(&self) -> bool {
        self.working < self.wanted && !self.is_growing
    }
}

impl Survival {
    /// Adds the workloads that were skipped while the input was read, and one entry for all unread input.
    pub fn note_skipped_input(&mut self, notes: &[Note]) {
        self.unknowns.extend(Unknown::of_notes(notes));
        if !unread_input(notes).is_empty() {
            self.unknowns
                .push(Unknown::new(ObjectRef::default(), UnknownReason::Unreadable));
        }
    }

    /// Call this after each step.
    pub fn observe(&mut self, action: &Action, effects: &[Effect]) {
        let is_decision = |effect: &Effect| {
            matches!(
                effect,
                Effect::Nodes {
                    effect: NodeEffect::ZoneChanged { .. }
                        | NodeEffect::MasterDisruptionEntered
                        | NodeEffect::MasterDisruptionLeft,
                    ..
                }
            )
        };
        let is_write = |effect: &Effect| matches!(effect, Effect::Written { after, .. } if !matches!(after.facts, Facts::Lease(_)));
        if let Action::Wake(Agent::Scheduler(pod) | Agent::PodStart(pod)) = action {
            self.retried_pods.insert(*pod);
        }
        self.concerns_all |= action.is_input() || effects.iter().any(is_decision);
        self.is_current &= !self.concerns_all
            && !matches!(action, Action::Wake(_) | Action::Sync { .. })
            && !effects.iter().any(is_write);
    }

    /// Reads the state after `position` steps. Call this at the start, and at least for the last step of each time.
    pub fn sample(&mut self, world: &World, position: usize, time: Time) {
        if std::mem::replace(&mut self.is_current, true) || self.is_too_large {
            return;
        }
        // Replacements do not count, so the limit cannot be reached by a failure.
        self.is_too_large = self.workloads.is_empty() && census::pods(world).nth(MAX_PODS).is_some();
        if self.is_too_large {
            return;
        }
        let (mut census, was_undisturbed) = (census::take(world), self.disruptions.is_empty());
        let have_nodes_changed = self.nodes.update(world, (position, time), &mut self.disruptions);
        let concerns_all = std::mem::take(&mut self.concerns_all) || have_nodes_changed;
        if was_undisturbed && !self.disruptions.is_empty() {
            let mut unknowns = Unknown::of_world(world);
            unknowns.retain(|unknown| self.unknowns.iter().all(|noted| noted.object != unknown.object));
            self.unknowns.append(&mut unknowns);
        }
        for &id in census.keys() {
            if *self.indexes.entry(id).or_insert(self.workloads.len()) == self.workloads.len() {
                let [kind, namespace, name] = id.map(|name| world.cluster().names.text(name).to_owned());
                self.workloads.push(Workload {
                    kind,
                    namespace,
                    name,
                    ..Workload::default()
                });
            }
        }
        if !self.disruptions.is_empty()
            && std::mem::replace(&mut self.reached_count, world.reached().len()) < self.reached_count
        {
            for unknown in Unknown::of_reached(world) {
                let mut workloads = self.workloads.iter_mut();
                if let Some(workload) = workloads.find(|workload| workload.is(&unknown.object)) {
                    workload.is_unknown = true;
                }
                self.unknowns.retain(|other| other.object != unknown.object);
                self.unknowns.push(unknown);
            }
        }
        let retried_pods = std::mem::take(&mut self.retried_pods);
        for (&id, &index) in self.indexes.iter() {
            let (workload, members) = (
                &mut self.workloads[index],
                census
                    .entry(id)
                    .or_insert_with(|| Members::without_pods(world, id)),
            );
            let is_unchanged = workload.version.replace(members.version()) == workload.version
                && !concerns_all
                && !members.pods.iter().any(|pod| retried_pods.contains(&pod.key()));
            if is_unchanged && workload.is_settled {
                continue;
            }
            let state = workload.next_state(world, time, &self.nodes, members, is_unchanged);
            workload.is_settled = workload.samples.last().is_some_and(|last| last.state == state);
            if self.disruptions.is_empty() {
                (workload.samples, workload.lost_node) = (Vec::new(), None);
            }
            if workload.samples.last().is_none_or(|last| last.state != state) {
                workload.samples.push(Sample {
                    position,
                    time,
                    state,
                });
            }
        }
        let wait = longest_wait(self.workloads.iter().filter_map(|workload| workload.wait.clone()));
        self.race_position = is_closed_after_race(world).then(|| self.race_position.unwrap_or(position));
        if self.waits.last().map_or(&None, |last| &last.2) != &wait {
            self.waits.push((position, time, wait));
        }
    }

    /// The workloads for which the run has met something that is not simulated.
    pub fn reached(&self) -> impl Iterator<Item = &Unknown> {
        self.unknowns
            .iter()
            .filter(|unknown| matches!(unknown.reason, UnknownReason::Unsimulated(_)))
    }

    /// The index of a Pod's workload, once that has been sampled.
    pub fn workload_of(&self, world: &World, pod: &Object) -> Option<usize> {
        self.workloads.first()?;
        self.indexes.get(&census::workload_of(world, pod).0).copied()
    }
}

/// Whether a zone's result depends on which node has passed its gate before that closed.
fn is_closed_after_race(world: &World) -> bool {
    world.nodes().is_some_and(|nodes| {
        let mut zones = nodes
            .lifecycle()
            .into_iter()
            .flat_map(|lifecycle| lifecycle.zones());
        zones.any(|zone| {
            zone.state == Some(ZoneState::PartialDisruption)
                && nodes.races().iter().any(|race| race.1 == zone.key)
        })
    })
}

/// Of these waits between a failure and an eviction, the one that ends last.
fn longest_wait(waits: impl Iterator<Item = Cause>) -> Option<Cause> {
    waits.max_by_key(|wait| (*wait == Cause::Noticing, wait.clone()))
}

impl Workload {
    /// The samples up to `position`.
    pub fn past(&self, position: usize) -> &[Sample] {
        &self.samples[..self.samples.partition_point(|sample| sample.position <= position)]
    }

    /// Whether the reference names this workload.
    pub fn is(&self, object: &ObjectRef) -> bool {
        (&self.kind, &self.namespace, &self.name) == (&object.kind, &object.namespace, &object.name)
    }

    /// `is_unchanged` says that neither its objects nor the nodes have changed since the last sample.
    fn next_state(
        &mut self,
        world: &World,
        time: Time,
        nodes: &NodeStates,
        members: &Members<'_>,
        is_unchanged: bool,
    ) -> WorkloadState {
        let previous = self.samples.last().map(|sample| &sample.state);
        let (working, others): (Vec<&Object>, Vec<&Object>) =
            members.pods.iter().partition(|pod| nodes.lets_work(pod));
        // A Pod without a controller is missed only if a disruption has removed it.
        let is_troubled = self.lost_node.is_some()
            || self
                .working_pods
                .iter()
                .any(|pod| nodes.state(pod.1) != NodeState::Healthy);
        let wanted = members.wanted(
            world,
            previous.filter(|_| is_troubled).map_or(0, |state| state.wanted),
        );
        let pods = Vec::from_iter(working.iter().map(|pod| (pod.meta.uid, census::node_of(pod))));
        let is_lost = |pod: &&(Name, Name)| {
            pods.len() < wanted && nodes.state(pod.1) != NodeState::Healthy && !pods.contains(pod)
        };
        self.lost_node = self
            .working_pods
            .iter()
            .find(is_lost)
            .map(|pod| pod.1)
            .or(self.lost_node)
            .or_else(|| {
                let is_lost = |pod: &&&Object| {
                    pods.len() < wanted
                        && nodes.state(census::node_of(pod)) == NodeState::Down
                        && is_active(pod)
                        && world.is_starting(pod)
                };
                others.iter().find(is_lost).map(|pod| census::node_of(pod))
            });
        if pods.is_empty() && previous.is_some_and(|state| !state.is_affected) {
            self.exposure = self.lost_node.and_then(|node| {
                let place = nodes.failed_place(world, node)?;
                let mut places = self
                    .working_pods
                    .iter()
                    .map(|pod| nodes.failed_place(world, pod.1));
                places
                    .all(|other| other.as_ref() == Some(&place))
                    .then(|| Exposure {
                        is_zone: place == nodes.zone(node),
                        is_only_pod: wanted == 1,
                        place,
                    })
            });
        }

        self.wait = None;
        let cause = if pods.len() < wanted && members.is_failed_job(world) {
            Cause::JobFailed
        } else if pods.len() < wanted
            && !nodes.are_undisturbed()
            && self.lost_node.is_none()
            && let Some(cause) = others
                .first()
                .and_then(|pod| Cause::of_missing_configuration(world, pod))
        {
            // The failure is not why these Pods do not work.
            cause
        } else if pods.len() < wanted {
            let causes = Vec::from_iter(
                others
                    .iter()
                    .map(|pod| (Cause::of_pod(world, nodes, members, &self.kind, pod), *pod)),
            );
            let is_shown = |(cause, pod): &&(Cause, &Object)| {
                cause.is_wait()
                    || *cause == Cause::Starting && self.lost_node.is_some() && world.awaits_containers(pod)
            };
            self.wait = longest_wait(causes.iter().filter(is_shown).map(|entry| entry.0.clone()));
            match (
                causes.into_iter().max_by(|one, other| one.0.cmp(&other.0)),
                previous,
            ) {
                (Some((Cause::Pending(..), _)), Some(previous)) if is_unchanged => previous.cause.clone(),
                (Some((Cause::Pending(..), pod)), _) => {
                    let cause = Cause::of_pending_pod(world, nodes, pod);
                    self.awaits_zonal_disk = self.awaits_zonal_disk
                        || matches!(cause, Cause::Pending("volume", _)) && world.has_assumed_zonal_disk(pod);
                    cause
                }
                (Some((Cause::NotCreated, _)) | None, _) if members.is_incomplete(world) => Cause::Incomplete,
                (Some((Cause::NotCreated, _)) | None, _)
                    if world.has_refused_pods()
                        && let Some(cause) =
                            members.owner.and_then(|owner| Cause::of_refusal(world, owner)) =>
                {
                    cause
                }
                (Some((cause, _)), _) => cause,
                (None, _) => Cause::of_missing_pod(&self.kind),
            }
        } else if let Some(node) = self.lost_node {
            let could_move_back = nodes.state(node) == NodeState::Healthy
                && previous.is_some_and(|state| !state.is_short() && state.cause != Cause::Returned);
            match (previous.filter(|state| !state.is_short()), nodes.state(node)) {
                _ if wanted == 0 => Cause::NoneWanted,
                _ if could_move_back && pods.iter().all(|pod| nodes.zone(pod.1) != nodes.zone(node)) => {
                    Cause::NotMovedBack(nodes.zone(node).to_owned())
                }
                (Some(complete), _)
                    if !matches!(complete.cause, Cause::NotMovedBack(_) | Cause::NoneWanted) =>
                {
                    complete.cause.clone()
                }
                // An uncordoned node has not helped, unless a Pod runs there.
                _ if nodes.has_returned(node)
                    && (pods.iter().any(|pod| nodes.has_returned(pod.1))
                        || self
                            .samples
                            .iter()
                            .any(|sample| sample.state.failed_place.is_some())) =>
                {
                    Cause::Returned
                }
                // A Pod can be ready again before its node has lost the taint.
                (_, NodeState::Unfit)
                    if pods
                        .iter()
                        .any(|pod| pod.1 == node && !self.working_pods.contains(pod)) =>
                {
                    Cause::Returned
                }
                _ => wait::cause_of_replacement(&self.samples, time),
            }
        } else {
            nodes
                .only_spared_zone(pods.iter().map(|pod| pod.1))
                .map_or(Cause::Untouched, Cause::OneZone)
        };
        let is_starting = matches!(cause, Cause::Starting | Cause::NotCreated)
            && !pods.is_empty()
            && !self.working_pods.iter().any(|pod| is_lost(&pod));
        let complete = previous.filter(|state| is_starting && !state.is_short());
        self.working_pods = pods;
        WorkloadState {
            working: working.len(),
            wanted,
            is_affected: self.lost_node.is_some(),
            cause: complete.map_or(cause, |state| state.cause.clone()),
            is_growing: complete.is_some(),
            failed_place: self.lost_node.and_then(|node| nodes.failed_place(world, node)),
        }
    }
}
