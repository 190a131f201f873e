//! Samples a run into a [`NodeHistory`].

use super::evictions::EvictionSample;
use super::history::{CacheSample, Moment, NodeCounts, TimeSeries, layer};
use super::mark::custom_taints;
use super::pod_changes::PodChange;
use super::pods::PodTracker;
use super::{CodeLog, Mark, NodeEvents, NodeHistory, NodeStateFlags, Roster, ZoneSample, evicted_pod_node};
use crate::lenses::events::causes::PodCounts;
use crate::recorder::{RecordedStep, Recorder};
use kubeloupe_core::Set;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::node_lifecycle::{NodeAction, NodeEffect, NodeLifecycle, Nodes, ZoneKey};
use kubeloupe_core::object::{Facts, Name, ObjectKey, Time};
use kubeloupe_core::sim::{Action, Config, Effect, Fault, InformerId, Watcher, World};
use kubeloupe_core::versions::Switch;
use kubeloupe_formats::survival::Survival;
use std::rc::Rc;

/// In a cluster with more nodes than this, Leases are not sampled.
const MAX_LEASES: usize = 200;
/// In a cluster with more Pods than this, the Pods are counted but not sampled individually.
const MAX_PODS: usize = 2_000;
/// A sample lists this many nodes from the head of a zone's taint queue, and only counts the rest.
const MAX_QUEUED_NODES: usize = 12;

/// Records the key events of a run, and takes a sample whenever the clock moves.
#[derive(Clone)]
pub struct NodeRecorder {
    pub events: NodeEvents,
    pub history: NodeHistory,
    pub(super) code: CodeLog,
    pub follows_workloads: bool,
    /// The latest step.
    moment: Moment,
    /// `None` in a large cluster.
    pods: Option<PodTracker>,
    /// The current state of each zone.
    zones: Vec<ZoneSample>,
    /// The latest `renewTime` of each Lease in the API server and in the cache.
    renew_times: Vec<[Option<Time>; 2]>,
    /// Whether Pods were evicted from each node since it was tainted.
    has_evicted_pods: Vec<bool>,
    /// The nodes that the last health check skipped.
    skipped_nodes: Set<Name>,
    dirty: DirtyState,
    pod_counts: PodCounts,
}

/// What the next sample must read again.
#[derive(Clone, Default)]
struct DirtyState {
    all_nodes: bool,
    nodes: Vec<usize>,
    zones: bool,
    pods: bool,
    leases: bool,
}

impl Recorder for NodeRecorder {
    /// Returns whether the step's effects are needed. They are not needed if the step only delivers a watch event.
    fn before(&mut self, world: &World, action: &Action) -> bool {
        // Samples are compared to find what an action changes, even if it is not the only one at its time.
        let is_input = action.is_input();
        let follows_action = self
            .history
            .actions
            .last()
            .is_some_and(|last| last.position == self.moment.position);
        if is_input && !follows_action || action.target().is_some() && !self.dirty.nodes.is_empty() {
            self.sample(world);
        }
        !matches!(action, Action::Nodes(NodeAction::Deliver(_)) | Action::Deliver(_))
    }

    fn needs_lines(&self, action: &Action) -> bool {
        matches!(action, Action::Nodes(_))
    }

    fn record(&mut self, step: &RecordedStep<'_>) {
        self.code.record(step);
        let time = step.world.now();
        // Sample the previous moment when the clock moves. The world after this step is valid for that sample, because
        // a step that moves the clock changes nothing else that is sampled.
        if time != self.moment.time {
            self.sample(step.world);
        }
        self.moment = Moment {
            position: step.position,
            time,
        };
        if self.follows_workloads {
            self.history.survival.observe(step.action, step.effects);
        }
        if let Some(title) = step.title {
            self.history.actions.pop_if(|_| title.continues());
            self.history.actions.push(title.clone());
        }
        self.pod_counts.record(step);
        let is_eviction_step = self.events.record(step);
        // `Sleep` moves the clock forward without simulating the heartbeats in between.
        if matches!(step.action, Action::Fault(Fault::Sleep(_))) {
            self.record_skipped_renewals(step.world);
        }
        if step.action.is_input() {
            self.dirty = DirtyState::all();
        }
        self.dirty.leases |= !matches!(step.action, Action::Advance);
        for effect in step.effects {
            self.observe(effect);
            self.observe_pod(step, effect);
        }
        // A drain sends many requests at one time, and the picture shows each.
        if is_eviction_step {
            self.dirty.pods = true;
            self.sample(step.world);
        }
    }
}

impl DirtyState {
    fn all() -> Self {
        DirtyState {
            all_nodes: true,
            nodes: Vec::new(),
            zones: true,
            pods: true,
            leases: true,
        }
    }
}

impl NodeRecorder {
    pub fn new(roster: Rc<Roster>, config: &Config) -> Self {
        let (node_count, zone_count) = (roster.nodes.len(), roster.zones.len());
        let lease_count = if node_count <= MAX_LEASES { node_count } else { 0 };
        let tracks_pods = lease_count > 0 && roster.pod_count <= MAX_PODS;
        NodeRecorder {
            events: NodeEvents::condensed(!tracks_pods),
            code: CodeLog::default(),
            follows_workloads: true,
            moment: Moment::default(),
            pods: tracks_pods.then(|| PodTracker::new(node_count, 2 * MAX_PODS)),
            zones: vec![ZoneSample::default(); zone_count],
            renew_times: vec![[None; 2]; lease_count],
            has_evicted_pods: vec![false; node_count],
            skipped_nodes: Set::default(),
            dirty: DirtyState::all(),
            pod_counts: PodCounts::default(),
            history: NodeHistory {
                actions: Vec::new(),
                pin_room: [0.0; 3],
                roster,
                peak_not_ready: 0,
                controller_flags: config.nodes.flags,
                has_circuit_breaker: config.switches().has(Switch::NodeLeaseCircuitBreaker),
                has_taint_eviction: config.runs(ControllerId::TaintEviction),
                zones: vec![TimeSeries::default(); zone_count],
                nodes: vec![TimeSeries::default(); node_count],
                custom_taints: vec![TimeSeries::default(); node_count],
                pod_changes: Vec::new(),
                lease_renewals: vec![Default::default(); lease_count],
                skipped_renewals: vec![None; lease_count],
                renew_interval: config.nodes.renew_interval,
                pods: Vec::new(),
                evictions: TimeSeries::default(),
                eviction_outcome: None,
                cache: TimeSeries::default(),
                mark_bits: 0,
                moments: Vec::new(),
                changes: Vec::new(),
                survival: Default::default(),
                moves: Vec::new(),
                conceals_causes: false,
                is_about_requests: false,
            },
        }
    }

    /// What has happened to the workloads so far.
    pub fn survival(&self) -> &Survival {
        &self.history.survival
    }

    /// Lets the results name the workloads that were skipped while the input was read.
    pub fn note_skipped_input(&mut self, notes: &[kubeloupe_formats::dump::Note]) {
        self.history.survival.note_skipped_input(notes);
    }

    /// Takes a sample of the latest step, whose state is `world`.
    pub fn sample(&mut self, world: &World) {
        let Some(controllers) = world.nodes() else {
            return;
        };
        let (mut dirty, mut changed_layers) = (std::mem::take(&mut self.dirty), 0);
        let lease_informer = InformerId {
            watcher: Watcher::NodeLifecycle,
            kind: controllers.kinds().lease,
        };
        if dirty.leases {
            self.sample_leases(world, lease_informer);
        }
        if let Some(lifecycle) = controllers.lifecycle().filter(|_| dirty.zones) {
            dirty.all_nodes |= self.update_skipped_nodes(lifecycle);
            let cache = CacheSample {
                is_stalled: controllers
                    .stalled_informers()
                    .any(|informer| informer == lease_informer),
                // The circuit breaker waits for the cache to reach these Lease versions.
                is_breaker_open: !lifecycle.consistency().is_empty(),
            };
            changed_layers |= layer::ZONES * u8::from(self.history.cache.record(self.moment.position, cache));
        }
        if dirty.all_nodes {
            dirty.nodes = (0..self.has_evicted_pods.len()).collect();
        }
        for &node in &dirty.nodes {
            changed_layers |= layer::NODES * u8::from(self.sample_node(world, node));
        }
        if dirty.zones || changed_layers != 0 {
            changed_layers |= self.sample_zones(controllers);
        }
        if self.follows_workloads {
            let (survival, Moment { position, time }) = (&mut self.history.survival, self.moment);
            survival.sample(world, position, time);
            let is_changed = survival.workloads.iter().any(|workload| {
                workload
                    .samples
                    .last()
                    .is_some_and(|last| last.position == position)
            });
            changed_layers |= layer::PODS * u8::from(is_changed && !survival.disruptions.is_empty());
        }
        if let Some(pods) = self.pods.as_mut().filter(|_| dirty.pods) {
            match pods.sample(world, &mut self.history, self.moment.position) {
                Some(is_changed) => changed_layers |= layer::PODS * u8::from(is_changed),
                None => (self.pods, self.history.pods) = (None, Vec::new()),
            }
        }
        if dirty.pods {
            let (events, history) = (&self.events.evictions, &mut self.history);
            let sample = EvictionSample::of(world, &history.roster, self.pods.as_ref(), events.memory_node);
            history.eviction_outcome = sample
                .unfinished_drain(&history.roster)
                .or_else(|| events.outcome.clone());
            changed_layers |=
                layer::EVICTIONS * u8::from(history.evictions.record(self.moment.position, sample));
        }
        self.history.moments.push(self.moment);
        if changed_layers != 0 {
            self.history.changes.push((self.moment, changed_layers));
        }
    }

    /// Counts the taint or eviction in `effect`, and marks the state that it changed as dirty.
    fn observe(&mut self, effect: &Effect) {
        let (roster, dirty) = (&self.history.roster, &mut self.dirty);
        match effect {
            Effect::Written { after, .. } => {
                dirty.pods |= matches!(after.facts, Facts::Pod(_));
                if matches!(after.facts, Facts::Node(_)) {
                    dirty.nodes.extend(roster.node_index(after.meta.name));
                }
                if let Some(node) = evicted_pod_node(effect).and_then(|node| roster.node_index(node)) {
                    self.has_evicted_pods[node] = true;
                    self.zones[self.history.zone_of(node, usize::MAX)].evicted_count += 1;
                    dirty.nodes.push(node);
                    dirty.zones = true;
                }
            }
            Effect::Nodes { effect, .. } => match *effect {
                NodeEffect::Heartbeats { .. } => {}
                NodeEffect::EvictionSet { .. } | NodeEffect::EvictionCancelled { .. } => dirty.pods = true,
                // A queued node used a token of its zone's rate limiter.
                NodeEffect::Token { node, tainted, .. } => {
                    if let Some(node) = roster.node_index(node) {
                        self.zones[self.history.zone_of(node, usize::MAX)].tainted_count +=
                            usize::from(tainted);
                    }
                    dirty.zones = true;
                }
                _ => dirty.zones = true,
            },
            _ => {}
        }
    }

    fn observe_pod(&mut self, step: &RecordedStep<'_>, effect: &Effect) {
        let Some((change, pod, node)) = self.events.pod_change(step, effect) else {
            return;
        };
        let (time, name) = (self.moment.time, step.world.cluster().names.text(pod.meta.name));
        let causes = || change.observed_causes(step, effect, &self.pod_counts);
        self.history
            .add_pod_change(self.moment, change, (name, node), causes);
        if let Some(index) = self.pods.as_ref().and_then(|pods| pods.index_of(pod.meta.uid)) {
            let pod = &mut self.history.pods[index];
            if pod.end.is_none() && change.is_end() {
                (pod.end, pod.end_causes) = (Some((time, change)), causes());
            }
            pod.restarts
                .extend((change == PodChange::Restarted).then_some(step.position));
        }
    }

    /// Updates `skipped_nodes` from the controller. Returns whether the set has changed.
    fn update_skipped_nodes(&mut self, lifecycle: &NodeLifecycle) -> bool {
        let skipped_nodes = lifecycle.skipped();
        let is_same = skipped_nodes.len() == self.skipped_nodes.len()
            && skipped_nodes
                .iter()
                .all(|node| self.skipped_nodes.contains(&node.0));
        if !is_same {
            self.skipped_nodes = skipped_nodes.iter().map(|node| node.0).collect();
        }
        !is_same
    }

    /// Returns whether the node has changed.
    fn sample_node(&mut self, world: &World, index: usize) -> bool {
        let history = &mut self.history;
        let node = &history.roster.nodes[index];
        let stored = world.nodes().and_then(|nodes| {
            world.api().get(&ObjectKey {
                kind: nodes.kinds().node,
                namespace: Name::EMPTY,
                name: node.id,
            })
        });
        let flags = NodeStateFlags::from_world(
            world,
            node.id,
            self.has_evicted_pods[index],
            self.skipped_nodes.contains(&node.id),
        )
        .or_else(|| stored.map(|node| NodeStateFlags::from_node(node)))
        .unwrap_or(NodeStateFlags(NodeStateFlags::ABSENT));
        self.has_evicted_pods[index] = flags.has(NodeStateFlags::DRAINING);
        let position = self.moment.position;
        let old_zone = history.zone_of(index, position);
        let new_key = stored
            .map(|node| ZoneKey::of(node))
            .filter(|&key| key != history.roster.zones[old_zone].key);
        if let Some(key) = new_key {
            let zone = history.roster.zones.iter().position(|zone| zone.key == key);
            history
                .moves
                .push([position, index, zone.unwrap_or(self.zones.len())]);
            if zone.is_none() {
                Rc::make_mut(&mut history.roster).add_zone(key, 0..0, &world.cluster().names);
                history.zones.push(TimeSeries::default());
                self.zones.push(ZoneSample::default());
            }
        }
        if let Some(&old) = history.nodes[index].last() {
            self.zones[old_zone].counts.adjust(old, -1);
        }
        self.zones[history.zone_of(index, position)]
            .counts
            .adjust(flags, 1);
        history.mark_bits |= 1 << flags.mark() as u16;
        let has_other_taints = stored
            .is_some_and(|node| history.custom_taints[index].record(position, custom_taints(world, node)));
        history.nodes[index].record(position, flags) || has_other_taints || new_key.is_some()
    }

    /// Returns the layers that have changed.
    fn sample_zones(&mut self, controllers: &Nodes) -> u8 {
        let (history, mut changed_layers) = (&mut self.history, 0);
        let not_ready_counts = self
            .zones
            .iter()
            .map(|zone| zone.counts.total - zone.counts.ready);
        history.peak_not_ready = history.peak_not_ready.max(not_ready_counts.sum());
        for (index, zone) in self.zones.iter_mut().enumerate() {
            let key = history.roster.zones[index].key;
            let controller_zone = controllers.lifecycle().and_then(|lifecycle| lifecycle.zone(key));
            let queue = controller_zone.and_then(|controller_zone| controller_zone.queue.as_ref());
            zone.state = controller_zone.and_then(|controller_zone| controller_zone.state);
            zone.limiter = queue.map(|queue| queue.limiter().clone());
            let heap = queue.map_or(&[][..], |queue| queue.queue().heap());
            let head = heap
                .first()
                .and_then(|entry| history.roster.node_index(entry.value));
            // Sort a long queue only if its length or head has changed. Sorting it at every sample would be slow.
            if (heap.len(), head.as_ref()) != (zone.queue_length, zone.queue.first())
                || heap.len() <= MAX_QUEUED_NODES
            {
                let entries = queue.map(|queue| queue.queue().in_order()).unwrap_or_default();
                let nodes = entries
                    .iter()
                    .filter_map(|entry| history.roster.node_index(entry.value));
                (zone.queue_length, zone.queue) = (heap.len(), nodes.take(MAX_QUEUED_NODES).collect());
            }
            if let Some(old) = history.zones[index].last() {
                let has_new_taint = zone.tainted_count > old.tainted_count;
                let is_limiter_replaced = !has_new_taint && zone.limiter != old.limiter;
                changed_layers |= (layer::ZONES * u8::from(zone.state != old.state || is_limiter_replaced))
                    | (layer::QUEUES
                        * u8::from((zone.queue_length, &zone.queue) != (old.queue_length, &old.queue)))
                    | (layer::RATE_LIMITER * u8::from(has_new_taint))
                    | (layer::PODS * u8::from(zone.evicted_count != old.evicted_count));
            }
            history.zones[index].record(self.moment.position, zone.clone());
        }
        changed_layers
    }

    fn record_skipped_renewals(&mut self, world: &World) {
        let (history, kubelets) = (&mut self.history, world.nodes().and_then(Nodes::kubelets));
        for (first_skipped, node) in history.skipped_renewals.iter_mut().zip(&history.roster.nodes) {
            *first_skipped = kubelets
                .and_then(|kubelets| kubelets.get(node.id))
                .filter(|kubelet| kubelet.renews && !kubelet.down && kubelet.next <= world.now())
                .map(|kubelet| kubelet.next);
        }
    }

    /// Records Lease renewals. As in the node lifecycle controller, a Lease counts as renewed when its `renewTime`
    /// advances, and the recorded time is that of the observation.
    fn sample_leases(&mut self, world: &World, informer: InformerId) {
        let cache = world.informers().get(informer);
        for (index, latest_times) in self.renew_times.iter_mut().enumerate() {
            let key = ObjectKey {
                kind: informer.kind,
                namespace: Name::NODE_LEASE_NAMESPACE,
                name: self.history.roster.nodes[index].id,
            };
            let leases = [world.api().get(&key), cache.and_then(|cache| cache.get(&key))];
            for ((lease, latest_time), renewals) in leases
                .into_iter()
                .zip(latest_times)
                .zip(&mut self.history.lease_renewals[index])
            {
                let renew_time = match lease.map(|lease| &lease.facts) {
                    Some(Facts::Lease(lease)) => lease.renew_time,
                    _ => None,
                };
                if renew_time > *latest_time || renewals.last().is_none() {
                    *latest_time = renew_time;
                    // For a Lease of the initial state, use its own `renewTime`.
                    let initial_time = renew_time.filter(|_| self.moment.time == Time::START);
                    renewals.record(self.moment.position, initial_time.unwrap_or(self.moment.time));
                }
            }
        }
    }
}

impl NodeCounts {
    /// Adds a node to the counts if `change` is 1, or removes it if `change` is -1.
    fn adjust(&mut self, flags: NodeStateFlags, change: isize) {
        let is_counted = !flags.has(NodeStateFlags::EXCLUDED);
        let counters = [
            (&mut self.total, true),
            (&mut self.ready, flags.is_ready()),
            (&mut self.counted_for_health, is_counted),
            (&mut self.unhealthy, is_counted && !flags.is_ready()),
            (&mut self.faulty, flags.is_faulty()),
        ];
        for (counter, applies) in counters {
            if applies && flags.mark() != Mark::Absent {
                *counter = counter.saturating_add_signed(change);
            }
        }
    }
}
