//! Explains the choices of a manual schedule.

use super::{format_clock, timer_event};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, Agent, InformerId, QueueName, World};
use kubeloupe_formats::text::Lang;

/// Why a step is possible in `world`.
pub fn why_possible(
    lang: Lang,
    world: &World,
    since_start: &dyn Fn(Time) -> Time,
    action: &Action,
) -> String {
    match action {
        Action::Deliver(informer) => arrived(world, *informer).map_or_else(String::new, |due| {
            tr!(lang, choice_arrived, time = format_clock(lang, since_start(due)))
        }),
        Action::Graph => tr!(lang, choice_changes, count = world.gc().graph_changes_len()),
        Action::Discover => tr!(lang, choice_discovery).to_owned(),
        Action::Attempt(worker) | Action::Take(worker) => {
            tr!(lang, choice_head, count = waiting(world, worker.queue))
        }
        Action::Call { .. } => tr!(lang, choice_call).to_owned(),
        Action::Advance => world
            .next_due_with_reason()
            .map_or_else(String::new, |(_, reason)| {
                tr!(lang, choice_timer, event = timer_event(lang, reason))
            }),
        Action::Wake(Agent::Kubelet(_)) => tr!(lang, choice_kubelet).to_owned(),
        Action::Sync { .. } => tr!(lang, choice_sync).to_owned(),
        Action::Wake(Agent::Finalizer { .. }) => tr!(lang, choice_finalizer).to_owned(),
        Action::Wake(Agent::CrdCleanup(_)) => tr!(lang, choice_crd).to_owned(),
        Action::Wake(Agent::Scheduler(_)) => tr!(lang, choice_scheduler).to_owned(),
        Action::Wake(Agent::QuotaResync(_)) => tr!(lang, choice_quota).to_owned(),
        Action::Wake(Agent::PodStart(_)) => tr!(lang, choice_pod_start).to_owned(),
        Action::Nodes(_) => tr!(lang, choice_nodes).to_owned(),
        Action::Client(_) | Action::Command { .. } => tr!(lang, choice_client).to_owned(),
        Action::Drop(_) | Action::Fault(_) => tr!(lang, choice_fault).to_owned(),
    }
}

fn arrived(world: &World, informer: InformerId) -> Option<Time> {
    let informer = world.informers().get(informer)?;
    informer.pending().next().map(|(due, _)| due)
}

fn waiting(world: &World, queue: QueueName) -> usize {
    match queue {
        QueueName::GraphChanges => world.gc().graph_changes_len(),
        QueueName::AttemptToDelete | QueueName::AttemptToOrphan => world
            .gc()
            .queue(queue)
            .map_or(0, kubeloupe_core::queue::WorkQueue::len),
        QueueName::Namespace => world.namespaces().queue().len(),
        QueueName::ReplicaSet | QueueName::Deployment | QueueName::StatefulSet | QueueName::DaemonSet => 1,
    }
}
