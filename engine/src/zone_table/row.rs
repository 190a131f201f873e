//! Gives each workload its worst result.

use super::autoscaler::Autoscaler;
use super::patch::{self, NoPatch};
use super::{TableError, runs};
use kubeloupe_core::controllers::internal::kinds::{NODE, POD};
use kubeloupe_core::controllers::node_lifecycle::ZoneKey;
use kubeloupe_core::controllers::workloads::is_active;
use kubeloupe_core::object::{Duration, Facts, Name, Object, ObjectKey};
use kubeloupe_core::scheduler::ZoneSpread;
use kubeloupe_core::sim::World;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::error::imported::ImportNote;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::survival::{
    Cause, Severity, Survival, Unknown, UnknownReason, find_unstarted, round_wait,
};
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::Value;
use std::cmp::Reverse;
use tiny_sort::stable::sort_by_key;

/// The worst comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
#[non_exhaustive]
pub enum Outcome {
    /// No Pod works at the end.
    Down,
    /// No Pod works for some time.
    Interrupted,
    NeverStarted,
    /// Some Pods always work, but too few at the end.
    Degraded,
    Unknown,
    /// It stays up, but only because of where its Pods happen to be.
    Unprotected,
    Safe,
}

#[derive(Clone, Debug)]
pub struct Row {
    /// It is empty for a part of the input that could not be read.
    pub object: ObjectRef,
    pub outcome: Outcome,
    /// The number of Pods that it should have.
    pub wanted: usize,
    /// The number that work before the failure.
    pub(super) ready: usize,
    /// The API group of a custom resource.
    pub(super) group: String,
    pub(super) worst: Option<ZoneResult>,
    pub(super) spread: ZoneSpread,
    pub(super) unknown: Option<UnknownReason>,
    /// Why some of its Pods have not started.
    pub(super) unstarted: Option<Cause>,
    pub(super) autoscaler: Option<Autoscaler>,
    /// Why it must not simply get another replica or a spread constraint.
    pub(super) no_patch: Option<NoPatch>,
    /// Whether it has a disk that is assumed to belong to one zone.
    pub(super) has_zonal_disk: bool,
    /// Whether it has a volume that only one zone can reach.
    pub(super) is_tied_to_zone: bool,
    /// That of its rolling update, or null.
    pub(super) max_surge: Value,
    /// Whether it needs special Nodes, which are only assumed to exist in several zones.
    pub(super) relies_on_pool: bool,
    /// A Node label that its rules need, and that is only assumed to exist. The key can be misspelt or obsolete.
    pub(super) assumed_label: Option<String>,
    /// Its active Pods.
    pub(super) pods: Vec<ObjectKey>,
}

/// What the failure of one zone does to a workload.
#[derive(Clone, Debug)]
pub(super) struct ZoneResult {
    pub(super) zone: String,
    pub(super) severity: Severity,
    pub(super) cause: Cause,
    /// The number of Pods that work at the end.
    pub(super) working: usize,
    pub(super) down_for: Duration,
}

impl ZoneResult {
    fn outcome(&self) -> Outcome {
        match self.severity {
            Severity::Down => Outcome::Down,
            _ if self.down_for > Duration::ZERO => Outcome::Interrupted,
            Severity::Degraded => Outcome::Degraded,
            _ => Outcome::Safe,
        }
    }

    /// The worst has the least key. All runs that stay down are equally bad, however long they last.
    fn rank(&self) -> impl Ord + use<> {
        let outage = (self.severity != Severity::Down).then_some(self.down_for);
        (self.outcome(), self.severity, Reverse(outage), self.working)
    }
}

impl Row {
    fn new(object: ObjectRef) -> Self {
        Row {
            object,
            outcome: Outcome::Unknown,
            wanted: 0,
            ready: 0,
            group: String::new(),
            worst: None,
            spread: ZoneSpread::NoRule,
            unknown: None,
            unstarted: None,
            autoscaler: None,
            no_patch: Some(NoPatch::OtherKind),
            has_zonal_disk: false,
            is_tied_to_zone: false,
            max_surge: Value::Null,
            relies_on_pool: false,
            assumed_label: None,
            pods: Vec::new(),
        }
    }

    /// The zone whose failure does the most harm. There is none if no failure costs the workload a Pod.
    pub fn zone(&self) -> Option<&str> {
        Some(&self.worst.as_ref()?.zone)
    }

    /// Whether it is a Job, or runs on each node as a DaemonSet or a static Pod does. Such a row is not counted,
    /// unless it is a DaemonSet that runs in only one zone.
    pub(crate) fn is_auxiliary(&self) -> bool {
        let kind = self.object.kind.as_str();
        matches!(kind, "Job" | "Node") || kind == "DaemonSet" && !self.loses_all_pods()
    }

    /// Whether the failure of a zone takes all its Pods, even if what follows is unknown.
    pub(super) fn loses_all_pods(&self) -> bool {
        self.worst
            .as_ref()
            .is_some_and(|worst| worst.outcome() <= Outcome::Interrupted)
    }

    /// Whether its spread is required, even during a rollout.
    pub(super) fn is_protected(&self) -> bool {
        self.spread == ZoneSpread::Required
    }

    pub(super) fn is_spread_required(&self) -> bool {
        self.spread == ZoneSpread::Rollout || self.spread == ZoneSpread::Required
    }

    pub(super) fn relies_on_assumed_nodes(&self) -> bool {
        self.relies_on_pool || self.assumed_label.is_some()
    }

    /// The least number of Pods that it can be scaled to.
    pub(super) fn min_pods(&self) -> usize {
        self.autoscaler
            .as_ref()
            .map_or(self.wanted, |autoscaler| autoscaler.min.min(self.wanted))
    }

    /// A better result has a greater rank.
    pub(super) fn rank(&self) -> (Outcome, bool) {
        (self.outcome, self.is_protected())
    }

    fn decide(&mut self) {
        self.unknown = self
            .unknown
            .take()
            .or(match self.worst.as_ref().map(|worst| &worst.cause) {
                Some(Cause::Operator) => Some(UnknownReason::OperatorPods),
                Some(Cause::Incomplete) => Some(UnknownReason::Incomplete),
                _ => None,
            });
        let simulated = self.worst.as_ref().map(ZoneResult::outcome);
        self.outcome = match (&self.unknown, simulated) {
            (Some(UnknownReason::OperatorPods | UnknownReason::Incomplete), _) => Outcome::Unknown,
            (Some(UnknownReason::Unsimulated(_)), _) if !self.is_tied_to_zone => Outcome::Unknown,
            // Nothing that the input lacks can prevent these.
            (_, Some(Outcome::Down)) => Outcome::Down,
            (Some(UnknownReason::AssumedClaim(_)), Some(Outcome::Interrupted)) => Outcome::Interrupted,
            (_, None) if self.ready == 0 && self.wanted > 0 => Outcome::NeverStarted,
            (Some(_), _) | (None, None) => Outcome::Unknown,
            (None, Some(Outcome::Safe)) if !self.is_protected() => Outcome::Unprotected,
            (None, Some(outcome)) => outcome,
        };
    }
}

/// The rows for a cluster at rest, with the worst first.
pub(super) async fn judge_all(
    world: &World,
    scenario: &Scenario,
    progress: &dyn Fn(f64),
    budget: &mut WorkBudget,
) -> Result<Vec<Row>, TableError> {
    let mut before = Survival::default();
    before.sample(world, 0, world.now());
    let mut rows = initial_rows(world, &before)?;
    let (zones, mut reached) = (runs::zones(world), Vec::new());
    for (index, (zone, nodes)) in zones.iter().enumerate() {
        progress(index as f64 / zones.len() as f64);
        budget.end_slice().await;
        let mut survival = before.clone();
        let end = runs::fail((world.clone(), &mut survival), nodes, scenario.schedule, budget).await;
        reached.extend(survival.reached().cloned());
        for (index, row) in rows.iter_mut().enumerate() {
            let verdict = survival
                .verdict(index, usize::MAX, end)
                .filter(|verdict| verdict.state.is_affected);
            let result = verdict.map(|verdict| ZoneResult {
                zone: zone.clone(),
                severity: verdict.severity,
                cause: verdict.state.cause.clone(),
                working: verdict.state.working,
                down_for: verdict.down_for(),
            });
            row.worst = row
                .worst
                .take()
                .into_iter()
                .chain(result)
                .min_by_key(ZoneResult::rank);
        }
    }
    rows.retain(|row| row.wanted > 0);

    for workload in find_unstarted(world) {
        let row = row_of(&mut rows, workload.object);
        (row.wanted, row.unstarted) = (workload.wanted, Some(workload.cause));
        budget.end_slice().await;
    }
    for unknown in Unknown::of_world(world)
        .into_iter()
        .chain(Unknown::of_notes(&scenario.notes))
        .chain(reached)
    {
        // Each part of the input that names no object gets a row of its own.
        let row = match unknown.object.name.is_empty() {
            true => rows.push_mut(Row::new(unknown.object)),
            false => row_of(&mut rows, unknown.object),
        };
        (row.group, row.unknown) = (unknown.group, Some(unknown.reason));
    }
    add_rules(&mut rows, world, scenario);
    budget.end_slice().await;
    for row in &mut rows {
        row.no_patch = NoPatch::of(row, world, scenario.epoch);
        row.decide();
    }
    sort_by_key(&mut rows, |row| {
        let outage = row.worst.as_ref().filter(|_| row.outcome == Outcome::Interrupted);
        let outage = outage.map(|worst| round_wait(worst.down_for));
        (
            row.is_auxiliary(),
            row.rank(),
            Reverse((outage, row.loses_all_pods())),
            row.object.clone(),
        )
    });
    match rows.is_empty() {
        true => Err(TableError::NoWorkloads),
        false => Ok(rows),
    }
}

fn row_of(rows: &mut Vec<Row>, object: ObjectRef) -> &mut Row {
    match rows.iter().position(|row| row.object == object) {
        Some(index) => &mut rows[index],
        None => rows.push_mut(Row::new(object)),
    }
}

/// A row for each workload that has Pods, in the order of `before`.
fn initial_rows(world: &World, before: &Survival) -> Result<Vec<Row>, TableError> {
    let mut rows = Vec::from_iter(before.workloads.iter().map(|workload| {
        let state = &workload.samples[0].state;
        Row {
            wanted: state.wanted,
            ready: state.working,
            ..Row::new(ObjectRef {
                kind: workload.kind.clone(),
                namespace: workload.namespace.clone(),
                name: workload.name.clone(),
                uid: None,
            })
        }
    }));
    let pods = world
        .cluster()
        .kind_named(POD)
        .into_iter()
        .flat_map(|kind| world.api().of_kind(kind));
    for pod in pods.filter(|pod| is_active(pod)) {
        // The user's actions can have exceeded the limit.
        let row = &mut rows[before.workload_of(world, pod).ok_or(TableError::TooLarge)?];
        if row.pods.is_empty() {
            row.has_zonal_disk = world.has_assumed_zonal_disk(pod);
            row.is_tied_to_zone = world.has_volume_in_one_zone(pod);
        }
        row.pods.push(pod.key());
        if lacks_zone(world, pod) {
            row.unknown = Some(UnknownReason::NoZone);
        }
    }
    Ok(rows)
}

/// Whether the Pod is bound to a Node that has no zone, or that the input lacks.
fn lacks_zone(world: &World, pod: &Object) -> bool {
    let (Facts::Pod(facts), Some(kind)) = (&pod.facts, world.cluster().kind_named(NODE)) else {
        return false;
    };
    let node = world.api().get(&ObjectKey {
        kind,
        namespace: Name::EMPTY,
        name: facts.node,
    });
    facts.node != Name::EMPTY && node.is_none_or(|node| ZoneKey::of(node).zone == Name::EMPTY)
}

/// Adds what holds in any placement: the autoscalers, the rules about zones, and the assumed Nodes.
fn add_rules(rows: &mut [Row], world: &World, scenario: &Scenario) {
    let autoscalers = Autoscaler::all(world, scenario.epoch);
    let notes = scenario.notes.iter().filter_map(Note::imported);
    let assumptions = Vec::from_iter(notes.filter_map(|note| match note {
        ImportNote::Assumed(assumption) if assumption.enabled => Some(assumption.clone()),
        _ => None,
    }));
    for row in rows.iter_mut() {
        row.autoscaler = autoscalers
            .iter()
            .find(|autoscaler| autoscaler.scales(&row.object))
            .cloned();
        row.max_surge = patch::max_surge(world, scenario.epoch, &row.object);
        let name = row.object.to_string();
        for assumption in assumptions.iter().filter(|one| one.needed_by.contains(&name)) {
            row.relies_on_pool |= assumption.is_about_pool();
            if let Some(key) = assumption.node_label() {
                row.assumed_label = Some(key.into());
            }
        }
    }
    let workloads = Vec::from_iter(
        rows.iter()
            .map(|row| (row.pods.clone(), row.min_pods(), row.max_surge.clone())),
    );
    for (row, spread) in rows.iter_mut().zip(world.zone_spreads(&workloads)) {
        row.spread = spread;
    }
}
