//! Describes the action of a trace step in one line. These descriptions are not translated.

use crate::text::{describe_command, describe_request, zone_name};
use crate::wire::reference::ObjectRef;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::node_lifecycle::{NodeAction, NodeChoice, NodeFault, ZoneOrder};
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::{Action, Agent, EventLoss, Fault, InformerId, QueueName, Watcher, WorkerId};

pub(super) fn describe_action(cluster: &Cluster, action: &Action) -> String {
    let text = |name: Name| cluster.names.text(name);
    match action {
        Action::Client(request) => {
            format!(
                "client {}",
                describe_request(&cluster.names, &cluster.kinds, request)
            )
        }
        Action::Command { target, command } => {
            format!(
                "client {}",
                describe_command(&cluster.names, &cluster.kinds, *target, *command)
            )
        }
        Action::Sync { controller, key } => {
            format!("sync {} {}", controller.name(), ObjectRef::of_key(cluster, key))
        }
        Action::Deliver(informer) => format!("deliver {}", informer_text(cluster, *informer)),
        Action::Drop(informer) => format!("drop {}", informer_text(cluster, *informer)),
        // The garbage collector processes one event from its `graphChanges` queue.
        Action::Graph => "graph".to_owned(),
        Action::Discover => "discover".to_owned(),
        // `Attempt` processes a worker's next item. `Take` only dequeues it, and `Call` then sends one request at a time.
        Action::Attempt(worker) => worker_text("attempt", *worker),
        Action::Take(worker) => worker_text("take", *worker),
        Action::Call { worker, answer: None } => worker_text("call", *worker),
        Action::Call {
            worker,
            answer: Some(injected_error),
        } => {
            format!(
                "{} answered {}",
                worker_text("call", *worker),
                crate::wire::reason(injected_error.reason)
            )
        }
        Action::Advance => "advance".to_owned(),
        // `Wake` runs a simulated component (an `Agent`), such as a kubelet, whose timer for one object has expired.
        Action::Wake(Agent::Kubelet(key)) => format!("kubelet {}", ObjectRef::of_key(cluster, key)),
        Action::Wake(Agent::Finalizer { key, finalizer }) => {
            format!(
                "finalizer {} {}",
                text(*finalizer),
                ObjectRef::of_key(cluster, key)
            )
        }
        Action::Wake(Agent::CrdCleanup(key)) => format!("cleanup {}", ObjectRef::of_key(cluster, key)),
        Action::Wake(Agent::Scheduler(key)) => format!("schedule {}", ObjectRef::of_key(cluster, key)),
        Action::Wake(Agent::QuotaResync(key)) => format!("recount {}", ObjectRef::of_key(cluster, key)),
        Action::Wake(Agent::PodStart(key)) => format!("start {}", ObjectRef::of_key(cluster, key)),
        Action::Fault(Fault::Lag { kind, by: delay }) => {
            format!(
                "events of {} come {delay} later",
                text(cluster.kinds.get(*kind).resource)
            )
        }
        Action::Fault(Fault::LoseEvents { kind, count }) => {
            format!(
                "lose {count} events of {}",
                text(cluster.kinds.get(*kind).resource)
            )
        }
        Action::Fault(Fault::LoseNext { kind, loss }) => {
            let event = match loss {
                EventLoss::Add => "add event",
                EventLoss::Deletion => "deletion",
            };
            format!(
                "lose the next {event} of {}",
                text(cluster.kinds.get(*kind).resource)
            )
        }
        Action::Fault(Fault::Relist(kind)) => format!("relist {}", text(cluster.kinds.get(*kind).resource)),
        Action::Fault(Fault::Quota { namespace, pods }) => match pods {
            Some(pods) => format!("quota of {pods} pods in {}", text(*namespace)),
            None => format!("no quota in {}", text(*namespace)),
        },
        // Turns the ReplicaSet controller's expectations (its counts of pending creations and deletions) on or off.
        Action::Fault(Fault::Expectations(true)) => "expectations count".to_owned(),
        Action::Fault(Fault::Expectations(false)) => "expectations do not count".to_owned(),
        Action::Nodes(action) => describe_node_action(cluster, *action),
        Action::Fault(Fault::Nodes(fault)) => describe_node_fault(cluster, *fault),
        Action::Fault(Fault::RestartControllers) => "restart controllers".to_owned(),
        Action::Fault(Fault::Sleep(until)) => format!("sleep until {until}"),
        Action::Fault(Fault::Discovery(Some(_))) => "discovery fails".to_owned(),
        Action::Fault(Fault::Discovery(None)) => "discovery recovers".to_owned(),
        Action::Fault(Fault::Monitor { kind, fails }) => {
            let resource = text(cluster.kinds.get(*kind).resource);
            let change = if *fails { "fails" } else { "recovers" };
            format!("monitor {resource} {change}")
        }
    }
}

fn describe_node_action(cluster: &Cluster, action: NodeAction) -> String {
    match action {
        NodeAction::Deliver(informer) => format!("deliver all {}", informer_text(cluster, informer)),
        NodeAction::Heartbeats => "heartbeats".to_owned(),
        NodeAction::NodeWork => "nodes changed".to_owned(),
        NodeAction::PodWork => "pods bound".to_owned(),
        NodeAction::EvictionWork => "evictions".to_owned(),
        NodeAction::EvictionTimers => "eviction timers".to_owned(),
        NodeAction::TaintTick => "taint loop".to_owned(),
        NodeAction::Pass => "monitor nodes".to_owned(),
        // A single unit of work of a node controller or a kubelet.
        NodeAction::One(work_unit) => {
            let label = match work_unit {
                NodeChoice::Beat(_) => "heartbeat",
                NodeChoice::Node(_) => "node changed",
                NodeChoice::Pod(_) => "pod bound",
                NodeChoice::EvictionNode(_) | NodeChoice::EvictionPod(..) => "eviction",
                NodeChoice::Deletion(_) => "eviction deletes",
                NodeChoice::Timer(_) => "eviction timer",
                NodeChoice::Zone(_) => "taint loop",
                NodeChoice::BeginPass => "monitor nodes: begin",
                // The health check starts on one node.
                NodeChoice::TakeUp(_) => "monitor nodes: take up",
                NodeChoice::Evaluate(_) => "monitor nodes: evaluate",
                NodeChoice::EvaluateBriefly(_) => "monitor nodes: evaluate with six tries",
                NodeChoice::EndPass(_) => "monitor nodes: end",
            };
            format!("{label} {}", choice_subject(cluster, work_unit))
                .trim_end()
                .to_owned()
        }
    }
}

/// The node, pod or zones that a node controller's step concerns. Empty if it concerns the node lifecycle controller's
/// whole periodic health check of all nodes.
pub fn choice_subject(cluster: &Cluster, choice: NodeChoice) -> String {
    let text = |name: Name| cluster.names.text(name);
    match choice {
        NodeChoice::Beat(node)
        | NodeChoice::Node(node)
        | NodeChoice::EvictionNode(node)
        | NodeChoice::TakeUp(node)
        | NodeChoice::Evaluate(node)
        | NodeChoice::EvaluateBriefly(node) => text(node).to_owned(),
        NodeChoice::Pod(pod)
        | NodeChoice::EvictionPod(pod, _)
        | NodeChoice::Deletion(pod)
        | NodeChoice::Timer(pod) => format!("{}/{}", text(pod.namespace), text(pod.name)),
        NodeChoice::Zone(zone) => zone_name(zone, &cluster.names),
        // `late_zones` is a bit set of the zones that the health check visits last. List their numbers, counting from 1.
        NodeChoice::EndPass(ZoneOrder::Late(late_zones)) if late_zones > 0 => {
            let zones: Vec<String> = (0..u64::BITS)
                .filter(|zone| late_zones >> zone & 1 == 1)
                .map(|zone| (zone + 1).to_string())
                .collect();
            zones.join(", ")
        }
        NodeChoice::BeginPass | NodeChoice::EndPass(_) => String::new(),
    }
}

fn describe_node_fault(cluster: &Cluster, fault: NodeFault) -> String {
    let text = |name: Name| cluster.names.text(name);
    let resource = |kind| text(cluster.kinds.get(kind).resource);
    match fault {
        NodeFault::Node { node, down: true } => format!("node {} down", text(node)),
        NodeFault::Node { node, down: false } => format!("node {} up", text(node)),
        NodeFault::Zone { zone, down: true } => format!("zone {} down", zone_name(zone, &cluster.names)),
        NodeFault::Zone { zone, down: false } => format!("zone {} up", zone_name(zone, &cluster.names)),
        NodeFault::Lease { node, stops: true } => format!("lease of {} stops", text(node)),
        NodeFault::Lease { node, stops: false } => format!("lease of {} goes on", text(node)),
        NodeFault::Status { node, stops: true } => format!("status of {} stops", text(node)),
        NodeFault::Status { node, stops: false } => format!("status of {} goes on", text(node)),
        NodeFault::Clock { node, behind: skew } => format!("clock of {} is {skew} behind", text(node)),
        NodeFault::Ready { node, ready } => format!("{} reports Ready {}", text(node), ready.text()),
        NodeFault::Cache { kind, stalls: true } => format!("cache of {} stalls", resource(kind)),
        NodeFault::Cache { kind, stalls: false } => format!("cache of {} goes on", resource(kind)),
        NodeFault::Refuse(failing_calls) => format!(
            "{} calls on {} answered {}",
            failing_calls.times,
            resource(failing_calls.kind),
            crate::wire::reason(failing_calls.reason)
        ),
    }
}

fn informer_text(cluster: &Cluster, informer: InformerId) -> String {
    let watcher = match informer.watcher {
        Watcher::GarbageCollector => "garbagecollector",
        Watcher::NamespaceController => "namespace",
        Watcher::Workloads => "workloads",
        Watcher::NodeLifecycle => "nodelifecycle",
        Watcher::TaintEviction => "tainteviction",
    };
    let kind = cluster.kinds.get(informer.kind);
    format!("{watcher} {}", cluster.names.text(kind.resource))
}

fn worker_text(verb: &str, worker: WorkerId) -> String {
    let queue = match worker.queue {
        QueueName::GraphChanges => "graphChanges",
        QueueName::AttemptToDelete => "attemptToDelete",
        QueueName::AttemptToOrphan => "attemptToOrphan",
        QueueName::Namespace => "namespace",
        QueueName::ReplicaSet => "replicaset",
        QueueName::Deployment => "deployment",
        QueueName::StatefulSet => "statefulset",
        QueueName::DaemonSet => "daemonset",
    };
    format!("{verb} {queue} {}", worker.number)
}
