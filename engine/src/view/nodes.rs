//! Views of nodes, zones and their controllers.

use super::{ConditionStatus, Context, Reason, RefusedVerb, SkipReason, ToView, ZoneState};
use kubeloupe_core::controllers::node_lifecycle;
use kubeloupe_core::controllers::node_lifecycle::{NodeAction, NodeChoice, Nodes};
use kubeloupe_core::object::{self, Facts, Name, Object, Time};

impl Context<'_> {
    /// The zones, if the node lifecycle controller runs.
    pub fn zones(&self) -> Vec<ZoneView> {
        let lifecycle = self.world.nodes().and_then(Nodes::lifecycle);
        lifecycle.map_or_else(Vec::new, |lifecycle| self.convert_all(lifecycle.zones()))
    }

    /// The nodes, if a node controller runs.
    pub fn nodes(&self) -> Vec<NodeView> {
        let kind = self.cluster.kinds.find_by_group(Name::EMPTY, Name::NODE);
        let (Some(kind), Some(controllers)) = (kind, self.world.nodes()) else {
            return Vec::new();
        };
        self.convert_all(self.world.api().of_kind(kind).map(|node| (&**node, controllers)))
    }

    /// The scheduled evictions, earliest first.
    pub fn evictions(&self) -> Vec<Eviction> {
        let controller = self.world.nodes().and_then(Nodes::eviction);
        controller.map_or_else(Vec::new, |controller| {
            self.convert_all(controller.scheduled_deletions())
        })
    }
}

struct_view! {
    /// The node lifecycle controller's state for one zone.
    ZoneView(zone: node_lifecycle::Zone, cx) {
        /// `region::zone`. Empty for nodes without topology labels.
        zone: String = zone.key,
        /// The last computed state, or `null` if the zone is not tracked.
        state: Option<ZoneState> = zone.state,
        limiter: Option<ZoneLimiter> = zone.queue.as_ref().map(|queue| queue.limiter()),
        /// The nodes that are waiting to be tainted, in order.
        queue: Vec<ZoneQueueEntry> = zone.queue.as_ref().map_or_else(Vec::new, |queue| queue.queue().in_order()),
        metrics: ZoneMetrics = zone.metrics,
    }
}

struct_view! {
    /// The token bucket that limits a zone's eviction rate (RQ-5).
    ZoneLimiter(limiter: node_lifecycle::Limiter, cx) {
        /// Tokens per second, as returned by `QPS()`.
        qps: f64 = f64::from(limiter.qps()),
        /// The fill level from 0 to 1, or `null` if there is no bucket.
        level: Option<f64> = limiter.level(cx.world.now()),
        /// The time until the next token, or `null` if there will be none.
        next_token: Option<String> = limiter.next_token(cx.world.now()),
    }
}

struct_view! {
    /// A node in a zone's taint queue (RQ-1).
    ZoneQueueEntry(entry: node_lifecycle::QueueEntry, cx) {
        node: String = entry.value,
        added_at: String = entry.added_at,
        /// The earliest time at which the node is processed.
        process_at: String = entry.process_at,
    }
}

struct_view! {
    /// The metrics of a zone (ME-1 to ME-4).
    ZoneMetrics(metrics: node_lifecycle::ZoneMetrics, cx) {
        /// The number of nodes that count towards zone health.
        size: u32 = metrics.size,
        /// The number of counted nodes that are not ready.
        unhealthy: u32 = metrics.unhealthy,
        /// The percentage of healthy nodes.
        health: f64 = metrics.health(),
        /// The number of nodes tainted through the queue.
        evictions: u64 = metrics.evictions,
    }
}

struct_view! {
    /// A Node with the state of its kubelet and its health record.
    NodeView((node, nodes): (&Object, &Nodes), cx) {
        node: String = node.meta.name,
        /// The Ready condition in the API server.
        ready: Option<ConditionStatus> = match &node.facts {
            Facts::Node(facts) => facts.condition(Name::READY).map(|ready| ready.status),
            _ => None,
        },
        taints: Vec<Taint> = if let Facts::Node(facts) = &node.facts { &*facts.taints } else { &[][..] },
        /// `null` unless kubelets are simulated.
        kubelet: Option<Kubelet> = nodes.kubelets().and_then(|kubelets| kubelets.get(node.meta.name)),
        /// `null` unless the node lifecycle controller has a record of the node.
        health: Option<NodeHealth> = nodes.lifecycle().and_then(|lifecycle| lifecycle.health(node.meta.name)?),
    }
}

struct_view! {
    /// A taint. Its effect is `NoSchedule`, `NoExecute` or `PreferNoSchedule`.
    Taint(taint: object::Taint, cx) { key: String = taint.key, value: String = taint.value, effect: String = taint.effect }
}

struct_view! {
    /// The state of a kubelet.
    Kubelet(kubelet: node_lifecycle::Kubelet, cx) {
        /// Whether the node is down. If so, it sends no heartbeats and stops no Pods.
        down: bool = kubelet.down,
        /// Whether it renews its Lease.
        renews: bool = kubelet.renews,
        /// Whether it updates the Node's status.
        posts: bool = kubelet.posts,
        /// The Ready status that it reports.
        ready: ConditionStatus = kubelet.ready,
        /// How far its clock is behind.
        behind: String = kubelet.behind,
        /// The time of its next heartbeat.
        next: String = kubelet.next,
    }
}

struct_view! {
    /// The node lifecycle controller's record of a node's heartbeats (ST-1).
    NodeHealth(health: node_lifecycle::Health, cx) {
        /// When the last heartbeat was observed, by the controller's clock.
        probe: String = health.probe,
        /// The last observed Ready status.
        ready: Option<ConditionStatus> = health.ready.map(|ready| ready.status),
    }
}

struct_view! {
    /// The scheduled eviction of a Pod from a tainted node.
    Eviction((at, pod): (Time, node_lifecycle::PodId), cx) {
        r#ref: String = cx.reference("Pod", pod.namespace, pod.name),
        at: String = at,
    }
}

derive_view! {
    /// A step of the node controllers or kubelets. `pass` checks the health of all nodes. `beat` and the values after it
    /// each process a single item: `beat` sends one kubelet's heartbeat, `takeUp` starts one node's health check, and
    /// `evaluateBriefly` evaluates a node with one attempt fewer to update its status (ND-5).
    #[serde(rename_all = "camelCase")]
    pub enum NodeStep {
        Deliver, Heartbeats, NodeWork, PodWork, EvictionWork, EvictionTimers, TaintTick, Pass, Beat, Node, Pod,
        EvictionNode, EvictionPod, Deletion, Timer, Zone, BeginPass, TakeUp, Evaluate, EvaluateBriefly, EndPass,
    }
}

impl ToView<NodeStep> for NodeAction {
    fn to_view(&self, _: &Context<'_>) -> NodeStep {
        match self {
            NodeAction::Deliver(_) => NodeStep::Deliver,
            NodeAction::Heartbeats => NodeStep::Heartbeats,
            NodeAction::NodeWork => NodeStep::NodeWork,
            NodeAction::PodWork => NodeStep::PodWork,
            NodeAction::EvictionWork => NodeStep::EvictionWork,
            NodeAction::EvictionTimers => NodeStep::EvictionTimers,
            NodeAction::TaintTick => NodeStep::TaintTick,
            NodeAction::Pass => NodeStep::Pass,
            NodeAction::One(NodeChoice::Beat(_)) => NodeStep::Beat,
            NodeAction::One(NodeChoice::Node(_)) => NodeStep::Node,
            NodeAction::One(NodeChoice::Pod(_)) => NodeStep::Pod,
            NodeAction::One(NodeChoice::EvictionNode(_)) => NodeStep::EvictionNode,
            NodeAction::One(NodeChoice::EvictionPod(..)) => NodeStep::EvictionPod,
            NodeAction::One(NodeChoice::Deletion(_)) => NodeStep::Deletion,
            NodeAction::One(NodeChoice::Timer(_)) => NodeStep::Timer,
            NodeAction::One(NodeChoice::Zone(_)) => NodeStep::Zone,
            NodeAction::One(NodeChoice::BeginPass) => NodeStep::BeginPass,
            NodeAction::One(NodeChoice::TakeUp(_)) => NodeStep::TakeUp,
            NodeAction::One(NodeChoice::Evaluate(_)) => NodeStep::Evaluate,
            NodeAction::One(NodeChoice::EvaluateBriefly(_)) => NodeStep::EvaluateBriefly,
            NodeAction::One(NodeChoice::EndPass(_)) => NodeStep::EndPass,
        }
    }
}

enum_view! {
    /// A node fault, or the recovery from one.
    NodeFault(node_lifecycle::NodeFault, cx) {
        /// A node goes down or recovers.
        Node { node, down } => "node" { node: String, down: bool }
        /// All nodes in a zone go down or recover.
        Zone { zone, down } => "zone" { zone: String, down: bool }
        /// A kubelet stops or resumes renewing its Lease.
        Lease { node, stops } => "lease" { node: String, stops: bool }
        /// A kubelet stops or resumes updating the Node's status.
        Status { node, stops } => "status" { node: String, stops: bool }
        /// A node's clock falls behind.
        Clock { node, behind } => "clock" { node: String, behind: String }
        /// A kubelet reports a different Ready status.
        Ready { node, ready } => "ready" { node: String, ready: ConditionStatus }
        /// One of the node lifecycle controller's caches stalls or resumes.
        Cache { kind, stalls } => "cache" { kind: String, stalls: bool }
        /// The node lifecycle controller's next API calls fail.
        Refuse(calls) => "refuse" { calls: RefusedCalls }
    }
}

struct_view! {
    /// The API calls that a fault makes fail.
    RefusedCalls(calls: node_lifecycle::RefusedCalls, cx) {
        verb: RefusedVerb = calls.verb,
        kind: String = calls.kind,
        /// The object's name. Empty matches any object.
        name: String = calls.name,
        /// The number of calls that fail.
        times: u32 = calls.times,
        reason: Reason = calls.reason,
    }
}

enum_view! {
    /// An effect of a node controller or kubelet.
    NodeEffect(node_lifecycle::NodeEffect, cx) {
        /// A health check of all nodes finished (NL-4).
        Passed { nodes, skipped } => "passed" { nodes: u32, skipped: u32 }
        /// A node sent no heartbeat within the grace period (NL-12).
        Silent { node, since, grace } => "silent" { node: String, since: String, grace: String }
        /// The health check skipped a node (NL-7).
        Skipped { node, why } => "skipped" { node: String, why: SkipReason }
        /// The Lease cache is stale, so health checks pause until it catches up to resourceVersion `version` (CB-6).
        LeaseRecorded { node, version } => "leaseRecorded" { node: String, version: String = version.to_string() }
        /// A node was added to its zone's taint queue (NT-7).
        Queued { node, zone } => "queued" { node: String, zone: String }
        /// A node left the queue without being tainted (NT-9).
        Unqueued { node, zone } => "unqueued" { node: String, zone: String }
        /// A queued node used a token of the rate limiter (RQ-4).
        Token { zone, node, tainted } => "token" { node: String, zone: String, tainted: bool }
        /// The controller started tracking a zone, with an empty queue and a full token bucket (ZN-11).
        ZoneAdded { zone, qps } => "zoneAdded" { zone: String, qps: f64 }
        /// The health check counted no nodes in a zone, so the zone's state was dropped (ZN-6).
        ZoneForgotten { zone } => "zoneForgotten" { zone: String }
        /// A zone's state changed (ZN-6). `swapped` is true if its rate limiter was replaced (RQ-6).
        ZoneChanged { zone, from, to, size, not_ready, qps, swapped } => "zoneChanged" {
            zone: String, from: ZoneState, to: ZoneState, size: u32, not_ready: u32, qps: f64, swapped: bool,
        }
        /// No zone has a ready node, so evictions stop and NoExecute taints are removed (ZN-8).
        MasterDisruptionEntered => "masterDisruptionEntered" {}
        /// A zone has a ready node again (ZN-9).
        MasterDisruptionLeft => "masterDisruptionLeft" {}
        /// The controller changed a node's Ready condition (NL-14).
        ReadyWritten { node, from } => "readyWritten" { node: String, from: Option<ConditionStatus> }
        /// A Pod's eviction was scheduled (TE-4).
        EvictionSet { namespace, name, at } => "evictionSet" {
            r#ref: String = cx.reference("Pod", *namespace, *name), at: String,
        }
        /// A Pod's eviction was cancelled (TE-8).
        EvictionCancelled { namespace, name } => "evictionCancelled" {
            r#ref: String = cx.reference("Pod", *namespace, *name),
        }
        /// Kubelets sent a batch of heartbeats (KL-1, KL-3).
        Heartbeats { leases, statuses } => "heartbeats" { leases: u32, statuses: u32 }
        /// A Pod's grace period ended, but its kubelet is unreachable.
        KubeletSilent { node, namespace, name } => "kubeletSilent" {
            node: String, r#ref: String = cx.reference("Pod", *namespace, *name),
        }
        /// The real controller would crash here (ZN-17).
        WouldCrash { node } => "wouldCrash" { node: String }
    }
}
