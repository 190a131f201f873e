//! Samples a run into a [`TimeSeries`].

use super::{
    EventKind, Fleet, LimiterRow, Mark, NodeStateFlags, Row, RunEvent, RunRequest, Stale, Swap, SwapCause,
    TimeSeries, Waiting, ZoneRow,
};
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::nodes::{Limiter, NodeAction, NodeEffect, Zone, ZoneState};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, Actor, Effect, Fault, InformerId, Watcher, World};
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_engine::nodes::evicted_from;
use kubeloupe_engine::{RecordedStep, Recorder};
use std::collections::VecDeque;
use std::rc::Rc;

/// How many queued nodes of a zone are recorded by name.
const WAITING_SHOWN: usize = 4;

/// Takes a sample whenever the clock is about to move.
#[derive(Clone)]
pub struct NodeRecorder {
    fleet: Rc<Fleet>,
    series: TimeSeries,
    /// The actions that are not yet due.
    pending: VecDeque<RunEvent>,
    bits: Vec<NodeStateFlags>,
    silent_since: Vec<Option<Time>>,
    /// Whether pods were evicted from each node since it was tainted.
    draining: Vec<bool>,
    zones: Vec<ZoneTotals>,
    counts: Vec<Counts>,
    replaced: u32,
    /// The nodes that the last monitor pass skipped, in order.
    skipped: Vec<usize>,
    /// The numbers of changes and of monitor passes at the last sample.
    stamp: Option<(u64, u64)>,
}

#[derive(Clone, Default)]
struct ZoneTotals {
    state: Option<ZoneState>,
    qps: Option<f32>,
    swap: Option<Swap>,
    tainted: u32,
    evicted: u32,
}

#[derive(Clone, Copy, Default)]
struct Counts {
    marks: [u32; Mark::ALL.len()],
    ready: u32,
    silent: u32,
    since: Option<Time>,
}

impl Recorder for NodeRecorder {
    fn before(&mut self, world: &World, action: &Action) -> bool {
        use NodeAction::{EvictionTimers, EvictionWork, One, TaintTick};
        if matches!(action, Action::Advance | Action::Fault(Fault::Sleep(_))) {
            self.sample(world);
        }
        matches!(
            action,
            Action::Nodes(TaintTick | EvictionTimers | EvictionWork | One(_))
                | Action::Attempt(_)
                | Action::Call { .. }
        )
    }

    fn record(&mut self, step: &RecordedStep<'_>) {
        for effect in step.effects {
            match effect {
                Effect::Nodes {
                    effect:
                        NodeEffect::Token {
                            node, tainted: true, ..
                        },
                    ..
                } => {
                    if let Some(&(_, zone)) = self.fleet.indexes.get(node) {
                        self.zones[zone].tainted += 1;
                    }
                }
                Effect::Written {
                    change: Change::Added,
                    by: Actor::ReplicaSetController,
                    ..
                } => self.replaced += 1,
                _ => {
                    if let Some(&(node, zone)) =
                        evicted_from(effect).and_then(|node| self.fleet.indexes.get(&node))
                    {
                        self.draining[node] = true;
                        self.zones[zone].evicted += 1;
                    }
                }
            }
        }
    }
}

impl NodeRecorder {
    pub fn new(RunRequest { fleet, faults, .. }: &RunRequest) -> Self {
        let mut pending = fleet.scripted.clone();
        pending.extend(faults.iter().map(|fault| fault.event()));
        sort_by_key(&mut pending, |event| event.at);
        NodeRecorder {
            fleet: fleet.clone(),
            series: TimeSeries::default(),
            pending: pending.into(),
            bits: vec![NodeStateFlags::default(); fleet.nodes.len()],
            silent_since: vec![None; fleet.nodes.len()],
            draining: vec![false; fleet.nodes.len()],
            zones: vec![ZoneTotals::default(); fleet.zones.len()],
            counts: Vec::new(),
            replaced: 0,
            skipped: Vec::new(),
            stamp: None,
        }
    }

    /// A copy of the samples so far. For a complete run, it includes the final state of `world`.
    pub fn series(&self, world: &World, complete: bool) -> TimeSeries {
        let mut copy = self.clone();
        if complete {
            copy.sample(world);
            copy.series.complete = true;
        }
        copy.series
    }

    fn sample(&mut self, world: &World) -> Option<()> {
        let at = world.now();
        self.series.end = at;
        let due = self.pending.partition_point(|event| event.at <= at);
        self.series.events.extend(self.pending.drain(..due));
        let nodes = world.nodes()?;
        let lifecycle = nodes.lifecycle()?;
        let stamp = (nodes.changes(), nodes.passes().1);
        let previous = self.stamp.replace(stamp);
        if previous == Some(stamp) {
            return None;
        }
        let (mut changed, mut events) = (Vec::new(), Vec::new());
        let skipped = lifecycle.skipped().iter();
        let mut skipped: Vec<usize> = skipped
            .filter_map(|(name, _)| Some(self.fleet.indexes.get(name)?.0))
            .collect();
        sort_by_key(&mut skipped, |node| *node);
        if previous.is_none_or(|previous| previous.0 != stamp.0) || skipped != self.skipped {
            self.skipped = skipped;
            changed = self.sample_nodes(world, &mut events);
        }
        let last = self.series.rows.last();
        let zones = self.zones.iter_mut().enumerate().map(|(index, totals)| {
            use ZoneState::{Initial, Normal};
            let zone = index as u32;
            let row = zone_row(
                at,
                lifecycle.zone(self.fleet.zones[index].key),
                self.counts[index],
                totals,
                &self.fleet,
            );
            let count = row.evicted - last.map_or(0, |last| last.zones[index].evicted);
            events.extend((count > 0).then_some(EventKind::Evicted { zone, count }));
            let is_startup = matches!(
                (totals.state, row.state),
                (None | Some(Initial), Some(Initial | Normal))
            );
            events.extend(
                (row.state != totals.state && !is_startup).then_some(EventKind::Zone { zone, to: row.state }),
            );
            totals.state = row.state;
            row
        });
        let leases = InformerId {
            watcher: Watcher::NodeLifecycle,
            kind: self.fleet.kinds.lease,
        };
        let stale = lifecycle
            .consistency()
            .records()
            .next()
            .map(|(.., wanted)| Stale {
                wanted: wanted.parse().unwrap_or(0),
                has: world
                    .informers()
                    .get(leases)
                    .map_or(0, |informer| informer.last_version()),
            });
        let row = Row {
            at,
            zones: zones.collect(),
            passes: stamp.1,
            skipped: self.skipped.len() as u32,
            // The reason for skipping nodes holds until the next pass.
            stale: stale.or_else(|| last.filter(|last| last.passes == stamp.1)?.stale),
            stalled: nodes.stalled().any(|informer| informer == leases),
            tainted: self.zones.iter().map(|zone| zone.tainted).sum(),
            evicted: self.zones.iter().map(|zone| zone.evicted).sum(),
            replaced: self.replaced,
            next_eviction: nodes.eviction().and_then(|eviction| eviction.next_due()),
            changes: 0,
        };
        if row.is_master() != last.is_some_and(Row::is_master) {
            events.push(EventKind::Master(row.is_master()));
        }
        if (row.skipped > 0) != last.is_some_and(|last| last.skipped > 0) {
            events.push(EventKind::Hold(row.skipped > 0));
        }
        self.series.push(row, &changed, &self.bits);
        self.series
            .events
            .extend(events.into_iter().map(|what| RunEvent { at, what }));
        Some(())
    }

    /// Counts the nodes of each zone, and returns those that changed.
    fn sample_nodes(&mut self, world: &World, events: &mut Vec<EventKind>) -> Vec<(u32, NodeStateFlags)> {
        let mut changed = Vec::new();
        self.counts = vec![Counts::default(); self.zones.len()];
        for (&name, &(index, zone)) in &self.fleet.indexes {
            let skipped = self.skipped.binary_search(&index).is_ok();
            let bits = NodeStateFlags::of(world, name, self.draining[index], skipped)
                .unwrap_or(NodeStateFlags(NodeStateFlags::ABSENT));
            let (mark, silent) = (bits.mark(), bits.has(NodeStateFlags::SILENT));
            self.draining[index] = bits.has(NodeStateFlags::DRAINING);
            let since = &mut self.silent_since[index];
            *since = silent.then(|| since.unwrap_or(world.now()));
            let counts = &mut self.counts[zone];
            counts.marks[mark as usize] += 1;
            counts.silent += u32::from(silent);
            if bits.is_ready() && mark != Mark::Absent {
                counts.ready += 1;
                counts.since = [counts.since, *since].into_iter().flatten().min();
            }
            let old = std::mem::replace(&mut self.bits[index], bits);
            changed.extend((old != bits).then_some((index as u32, bits)));
            if old.mark() != mark && !self.series.rows.is_empty() {
                add_node_event(events, zone as u32, index as u32, mark);
            }
        }
        changed
    }
}

fn zone_row(
    at: Time,
    zone: Option<&Zone>,
    counted: Counts,
    totals: &mut ZoneTotals,
    fleet: &Fleet,
) -> ZoneRow {
    let queue = zone.and_then(|zone| zone.queue.as_ref());
    let state = zone.and_then(|zone| zone.state);
    let limiter = queue.map(|queue| {
        let limiter = queue.limiter();
        let (qps, tokens) = match limiter {
            Limiter::Bucket { qps, bucket } => (Some(*qps), bucket.tokens(at)),
            Limiter::Never => (None, 0.0),
            Limiter::Always => (None, 1.0),
        };
        let next_token = limiter
            .next_token(at)
            .filter(|_| qps.is_some())
            .map(|wait| at + wait);
        LimiterRow {
            qps,
            tokens,
            next_token: next_token.filter(|token| *token > at),
        }
    });
    let rate = limiter.map(|limiter| limiter.rate());
    if rate != totals.qps || (state != totals.state && state == Some(ZoneState::Initial)) {
        if let Some(to) = rate {
            totals.swap = Some(Swap {
                at,
                from: totals.qps,
                to,
                cause: match state {
                    None | Some(ZoneState::Initial) => SwapCause::Added,
                    Some(_) if totals.qps.is_none() => SwapCause::Added,
                    Some(ZoneState::FullDisruption) if to == 0.0 => SwapCause::Master,
                    Some(state) => SwapCause::State(state),
                },
            });
        }
        totals.qps = rate;
    }
    let mut entries: Vec<_> = queue.map_or_else(Vec::new, |queue| queue.queue().heap().to_vec());
    let length = entries.len();
    // The heap's array is the queue's order only at its head; equal times keep the order of the array.
    sort_by_key(&mut entries, |entry| entry.process_at);
    entries.truncate(WAITING_SHOWN);
    let waiting = entries.iter().filter_map(|entry| {
        Some(Waiting {
            node: fleet.indexes.get(&entry.value)?.0 as u32,
            added_at: entry.added_at,
            process_at: entry.process_at,
        })
    });
    ZoneRow {
        state,
        size: zone.map_or(0, |zone| zone.metrics.size),
        not_ready: zone.map_or(0, |zone| zone.metrics.unhealthy),
        limiter,
        swap: totals.swap,
        waiting: waiting.collect(),
        queue: length as u32,
        marks: counted.marks,
        ready: counted.ready,
        silent: counted.silent,
        silent_since: counted.since,
        tainted: totals.tainted,
        evicted: totals.evicted,
    }
}

/// Groups the nodes of a zone that change in the same way at the same time.
fn add_node_event(events: &mut Vec<EventKind>, zone: u32, node: u32, mark: Mark) {
    for event in events.iter_mut() {
        if let EventKind::Nodes {
            zone: other,
            count,
            mark: same,
            ..
        } = event
            && *other == zone
            && *same == mark
        {
            *count += 1;
            return;
        }
    }
    events.push(EventKind::Nodes {
        zone,
        count: 1,
        first: node,
        mark,
    });
}
