//! Describes the steps of a simulation.

use super::node_action::node_action;
use super::{call_path, call_verb, format_clock};
use kubeloupe_core::controllers::node_lifecycle::NodeAction;
use kubeloupe_core::object::{ObjectKey, Time};
use kubeloupe_core::sim::{Action, Agent, Fault, InformerId, Item, QueueName, Watcher, WorkerId, World};
use kubeloupe_formats::result::choice_subject;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::title::PendingTitle;

/// Describes an action. `since_start` converts simulation time to the displayed time.
pub fn describe_action(
    lang: Lang,
    world: &World,
    since_start: &dyn Fn(Time) -> Time,
    action: &Action,
) -> String {
    match action {
        Action::Sync { controller, key } => tr!(
            lang,
            action_sync,
            controller = controller.name(),
            object = object(world, key)
        ),
        Action::Deliver(informer) => {
            tr!(
                lang,
                action_deliver,
                watcher = watcher(lang, *informer),
                object = next_event(world, *informer)
            )
        }
        Action::Drop(informer) => tr!(
            lang,
            action_drop,
            watcher = watcher(lang, *informer),
            object = next_event(world, *informer)
        ),
        Action::Graph => tr!(lang, action_graph).to_owned(),
        Action::Discover => tr!(lang, action_discover).to_owned(),
        Action::Attempt(worker) => tr!(
            lang,
            action_process,
            queue = queue_name(worker.queue),
            object = head(world, *worker)
        ),
        Action::Take(worker) => tr!(
            lang,
            action_dequeue,
            queue = queue_name(worker.queue),
            object = head(world, *worker)
        ),
        Action::Call { worker, .. } => {
            let name = format!("{} {}", queue_name(worker.queue), worker.number + 1);
            tr!(
                lang,
                action_call,
                worker = name,
                request = next_call(world, *worker)
            )
        }
        Action::Advance => {
            let due = world.next_due().unwrap_or_else(|| world.now());
            tr!(lang, action_advance, time = format_clock(lang, since_start(due)))
        }
        Action::Wake(Agent::Kubelet(key)) => tr!(lang, action_kubelet, pod = object(world, key)),
        Action::Wake(Agent::Finalizer { key, finalizer }) => {
            tr!(
                lang,
                action_finalizer,
                finalizer = world.cluster().names.text(*finalizer),
                object = object(world, key)
            )
        }
        Action::Wake(Agent::CrdCleanup(key)) => tr!(lang, action_crd, crd = object(world, key)),
        Action::Wake(Agent::Scheduler(key)) => tr!(lang, action_schedule, pod = object(world, key)),
        Action::Wake(Agent::QuotaResync(key)) => tr!(lang, action_quota, quota = object(world, key)),
        Action::Wake(Agent::PodStart(key)) => tr!(lang, action_pod_start, pod = object(world, key)),
        Action::Nodes(action) => {
            let subject = match *action {
                NodeAction::One(choice) => choice_subject(world.cluster(), choice),
                _ => String::new(),
            };
            node_action(lang, *action, &subject)
        }
        Action::Fault(Fault::Sleep(until)) => tr!(
            lang,
            action_advance,
            time = format_clock(lang, since_start(*until))
        ),
        Action::Fault(_) | Action::Client(_) | Action::Command { .. } => PendingTitle::preview(world, action)
            .map(|action| action.title(lang))
            .unwrap_or_default(),
    }
}

/// The upstream name of a queue. It is not translated.
fn queue_name(queue: QueueName) -> &'static str {
    match queue {
        QueueName::GraphChanges => "graphChanges",
        QueueName::AttemptToDelete => "attemptToDelete",
        QueueName::AttemptToOrphan => "attemptToOrphan",
        QueueName::Namespace => "namespaces",
        QueueName::ReplicaSet => "replicasets",
        QueueName::Deployment => "deployments",
        QueueName::StatefulSet => "statefulsets",
        QueueName::DaemonSet => "daemonsets",
    }
}

fn watcher(lang: Lang, informer: InformerId) -> &'static str {
    match informer.watcher {
        Watcher::GarbageCollector => tr!(lang, watcher_garbage_collector),
        Watcher::NamespaceController => tr!(lang, watcher_namespace),
        Watcher::Workloads => tr!(lang, watcher_workloads),
        Watcher::NodeLifecycle => tr!(lang, watcher_node_lifecycle),
        Watcher::TaintEviction => tr!(lang, watcher_taint_eviction),
    }
}

fn object(world: &World, key: &ObjectKey) -> String {
    let cluster = world.cluster();
    format!(
        "{} {}",
        cluster.names.text(cluster.kinds.get(key.kind).kind),
        cluster.names.text(key.name)
    )
}

fn next_event(world: &World, informer: InformerId) -> String {
    let next = world
        .informers()
        .get(informer)
        .and_then(|informer| informer.pending().next());
    next.map_or_else(String::new, |(_, event)| object(world, &event.object.key()))
}

fn head(world: &World, worker: WorkerId) -> String {
    let item = match worker.queue {
        QueueName::Namespace => world.namespaces().head(),
        queue @ (QueueName::ReplicaSet
        | QueueName::Deployment
        | QueueName::StatefulSet
        | QueueName::DaemonSet) => world.workloads().head(queue),
        queue => world.gc().head(queue),
    };
    let names = &world.cluster().names;
    match item {
        Some(Item::Node { identity, .. } | Item::GraphChange { identity, .. }) => {
            format!("{} {}", names.text(identity.kind), names.text(identity.name))
        }
        Some(Item::Namespace { name }) => format!("Namespace {}", names.text(name)),
        Some(Item::Key { key, .. }) => names.text(key).to_owned(),
        None => String::new(),
    }
}

fn next_call(world: &World, worker: WorkerId) -> String {
    let request = match worker.queue {
        QueueName::Namespace => world.namespaces().request(worker),
        QueueName::ReplicaSet | QueueName::Deployment | QueueName::StatefulSet | QueueName::DaemonSet => {
            world.workloads().request(worker)
        }
        _ => world.gc().request(worker),
    };
    request.map_or_else(String::new, |request| {
        format!(
            "{} {}",
            call_verb(&request.verb),
            call_path(world.cluster(), request)
        )
    })
}
