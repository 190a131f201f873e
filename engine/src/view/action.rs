//! Views of steps, actions and faults.

use super::action_id::action_id;
use super::{Actor, Context, Effect, Informer, NodeFault, NodeStep, QueueName, Reason, ToView};
use kubeloupe_core::controllers::node_lifecycle::NodeAction;
use kubeloupe_core::object::DiscoveryFailure;
use kubeloupe_core::sim;
use kubeloupe_formats::result::choice_subject;
use kubeloupe_formats::text::internal::describe_request;
use kubeloupe_formats::wire;

struct_view! {
    /// One step of a simulation.
    Step((number, action, effects): (usize, &sim::Action, &[sim::Effect]), cx) {
        /// The step number, from 0.
        step: usize = number,
        /// The virtual time after the step.
        at: String = cx.world.now(),
        action: Action = action,
        effects: Vec<Effect> = effects,
    }
}

derive_view! {
    /// An action with the id that `Simulation.apply` accepts.
    #[cfg_attr(test, ts(type = "ActionData & { id: string }"))]
    pub struct Action { #[serde(flatten)] pub data: ActionData, pub id: String }
}

impl ToView<Action> for sim::Action {
    fn to_view(&self, cx: &Context<'_>) -> Action {
        Action {
            data: self.to_view(cx),
            id: action_id(cx, self),
        }
    }
}

enum_view! {
    /// The action of a step.
    ActionData(sim::Action, cx) {
        /// A client sends an API request.
        Client(request) => "client" {
            verb: String = wire::verb(&request.verb),
            request: String = describe_request(&cx.cluster.names, &cx.cluster.kinds, request),
        }
        /// A user runs `drain`, `stopDrain` or `useMemory`, or a `rollback` that fails.
        Command { target, command } => "command" { command: String = command.name(), r#ref: String = target.key() }
        /// A built-in controller syncs the object, or a drain or a kubelet's eviction manager takes a step.
        Sync { controller, key } => "sync" { controller: Actor = sim::Actor::Reconciler(*controller), r#ref: String = key }
        /// An informer receives its next watch event.
        Deliver(informer) => "deliver" { informer: Informer }
        /// An informer loses its next watch event.
        Drop(informer) => "drop" { informer: Informer }
        /// The graph builder processes one event.
        Graph => "graph" {}
        /// The garbage collector polls discovery, or stops waiting for its monitors to sync (GC-71).
        Discover => "discover" {}
        /// A worker processes the next item until it finishes or is throttled.
        Attempt(id) => "attempt" { queue: QueueName = id.queue, worker: u32 = id.number }
        /// A worker dequeues the next item and pauses before its first API call.
        Take(id) => "take" { queue: QueueName = id.queue, worker: u32 = id.number }
        /// A worker makes its next API call. If `answer` is set, the call is not sent and fails with that reason.
        Call { worker, answer } => "call" {
            queue: QueueName = worker.queue,
            worker: u32 = worker.number,
            answer: Option<Reason> = answer.map(|injected| injected.reason),
        }
        /// The clock advances to the next timer.
        Advance => "advance" {}
        /// A timer-driven actor runs.
        Wake(agent) => "wake" { agent: Agent }
        /// A node controller or kubelet runs. If the step processes a single node, Pod or zone, `about` names it.
        Nodes(step) => "nodes" {
            step: NodeStep,
            informer: Option<Informer> = if let NodeAction::Deliver(id) = step { Some(id) } else { None },
            about: Option<String> = match step {
                NodeAction::One(choice) => Some(choice_subject(cx.cluster, *choice)),
                _ => None,
            },
        }
        /// A fault is injected or cleared.
        Fault(fault) => "fault" { fault: Fault }
    }
}

enum_view! {
    /// A timer-driven actor.
    Agent(sim::Agent, cx) {
        /// The kubelet removes a Pod whose grace period has ended.
        Kubelet(r#ref) => "kubelet" { r#ref: String }
        /// The controller that handles `finalizer` removes it.
        Finalizer { key, finalizer } => "finalizer" { r#ref: String = key, finalizer: String }
        /// The API server deletes the custom resources of a CRD.
        CrdCleanup(r#ref) => "cleanup" { r#ref: String }
        /// The scheduler binds a Pod.
        Scheduler(r#ref) => "schedule" { r#ref: String }
        /// The kubelet starts a Pod.
        PodStart(r#ref) => "start" { r#ref: String }
        /// The quota controller counts the usage of a ResourceQuota again.
        QuotaResync(r#ref) => "recount" { r#ref: String }
    }
}

enum_view! {
    /// A fault, or the recovery from one.
    Fault(sim::Fault, cx) {
        /// kube-controller-manager restarts and loses its caches, queues and graph.
        RestartControllers => "restartControllers" {}
        /// The clock advances to a time at which no timer fires.
        Sleep(until) => "sleep" { until: String }
        /// Discovery fails for these group versions. An empty list means all of them, and `null` means recovery.
        Discovery(failure) => "discovery" {
            fails: Option<Vec<String>> = failure.as_ref().map(|failure| match failure {
                DiscoveryFailure::Groups(groups) => groups.iter().map(|group| group.group_version).collect(),
                DiscoveryFailure::Whole(_) => Vec::new(),
            }),
        }
        /// The garbage collector's list and watch of a resource fail or recover.
        Monitor { kind, fails } => "monitor" { kind: String, fails: bool }
        /// The workload controllers receive a resource's watch events with the extra delay `by`.
        Lag { kind, by } => "lag" { kind: String, by: String }
        /// The workload controllers lose `count` watch events.
        LoseEvents { kind, count } => "loseEvents" { kind: String, count: u32 }
        /// The workload controllers' informer relists a resource.
        Relist(kind) => "relist" { kind: String }
        /// Sets or removes a namespace's quota of non-terminal Pods.
        Quota { namespace, pods } => "quota" { namespace: String, pods: Option<u32> }
        /// Turns the ReplicaSet controller's expectations on (`heeded` is true) or off.
        Expectations(heeded) => "expectations" { heeded: bool }
        /// A node fault.
        Nodes(fault) => "nodes" { fault: NodeFault }
        /// The workload controllers lose the next add event or, with `loseNextDeletion`, the events of the next deletion.
        LoseNext { kind, loss } =>
            #[serde(untagged)]
            #[cfg_attr(test, ts(type = r#"{ type: "loseNextAdd" | "loseNextDeletion", kind: string }"#))]
            "loseNextAdd" {
                r#type: String = match loss {
                    sim::EventLoss::Add => "loseNextAdd",
                    sim::EventLoss::Deletion => "loseNextDeletion",
                },
                kind: String,
            }
    }
}
