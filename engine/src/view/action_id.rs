//! The ids by which callers select one of the enabled actions.

use super::{Context, NodeStep, QueueName, ToView, Watcher};
use kubeloupe_core::apiserver::Reason;
use kubeloupe_core::controllers::node_lifecycle::{NodeAction, NodeChoice};
use kubeloupe_core::object::{Name, ObjectKey};
use kubeloupe_core::sim::{Action, Agent, InformerId, InjectedError, WorkerId};
use kubeloupe_formats::result::choice_subject;
use kubeloupe_formats::text::internal::describe_request;
use kubeloupe_formats::wire;
use serde::Serialize;

pub(super) fn action_id(cx: &Context<'_>, action: &Action) -> String {
    let informer_action_id =
        |verb, id: &InformerId| format!("{verb} {} {}", Watcher::from(id.watcher), cx.resource(id.kind));
    let worker_action_id =
        |verb, id: &WorkerId| format!("{verb} {} {}", QueueName::from(id.queue), id.number);
    let object_action_id = |verb: &str, key: &ObjectKey| {
        let (resource, name) = (cx.resource(key.kind), cx.text(key.name));
        match key.namespace {
            Name::EMPTY => format!("{verb} {resource} {name}"),
            namespace => format!("{verb} {resource} {} {name}", cx.text(namespace)),
        }
    };
    match action {
        Action::Client(request) => {
            let request = describe_request(&cx.cluster.names, &cx.cluster.kinds, request);
            format!("client {request}")
        }
        Action::Command { target, command } => object_action_id(command.name(), &target.key()),
        Action::Sync { controller, key } => object_action_id(&format!("sync {}", controller.name()), key),
        Action::Deliver(id) => informer_action_id("deliver", id),
        Action::Drop(id) => informer_action_id("drop", id),
        Action::Graph => "graph".into(),
        Action::Discover => "discover".into(),
        Action::Attempt(id) => worker_action_id("attempt", id),
        Action::Take(id) => worker_action_id("take", id),
        Action::Call {
            worker: id,
            answer: injected_error,
        } => match injected_error {
            Some(injected_error) => format!(
                "{} {}",
                worker_action_id("call", id),
                wire::reason(injected_error.reason)
            ),
            None => worker_action_id("call", id),
        },
        Action::Advance => "advance".into(),
        Action::Wake(Agent::Kubelet(key)) => object_action_id("kubelet", key),
        Action::Wake(Agent::Finalizer { key, finalizer }) => {
            object_action_id(&format!("finalizer {}", cx.text(*finalizer)), key)
        }
        Action::Wake(Agent::CrdCleanup(key)) => object_action_id("cleanup", key),
        Action::Wake(Agent::Scheduler(key)) => object_action_id("schedule", key),
        Action::Wake(Agent::QuotaResync(key)) => object_action_id("recount", key),
        Action::Wake(Agent::PodStart(key)) => object_action_id("start", key),
        Action::Nodes(NodeAction::Deliver(id)) => informer_action_id("nodes deliver", id),
        Action::Nodes(action) => {
            let step: NodeStep = action.to_view(cx);
            let mut id = format!("nodes {}", std::fmt::from_fn(|output| step.serialize(output)));
            // The action processes a single node, Pod or zone, so the id names it.
            if let NodeAction::One(work_item) = action {
                id.extend([" ", &choice_subject(cx.cluster, *work_item)]);
                // Include the node, because Pods with the same name may have run on several nodes.
                if let NodeChoice::EvictionPod(_, node) = work_item {
                    id.extend([" ", cx.text(*node)]);
                }
            }
            id.trim_end().to_owned()
        }
        Action::Fault(_) => "fault".into(),
    }
}

/// Finds an enabled action by its id, or a faulty variant of one: a dropped event or a failed API call.
pub fn find_action(cx: &Context<'_>, requested_id: &str) -> Option<Action> {
    cx.world.enabled().into_iter().find_map(|action| {
        let id = action_id(cx, &action);
        match action {
            _ if id == requested_id => Some(action),
            Action::Deliver(informer) => {
                Some(Action::Drop(informer)).filter(|drop_action| action_id(cx, drop_action) == requested_id)
            }
            Action::Call { worker, .. } => {
                let reason = requested_id.strip_prefix(&id)?.strip_prefix(' ')?;
                let reason = INJECTABLE_REASONS
                    .into_iter()
                    .find(|candidate| wire::reason(*candidate) == reason)?;
                let injected_error = Some(InjectedError { reason });
                Some(Action::Call {
                    worker,
                    answer: injected_error,
                })
            }
            _ => None,
        }
    })
}

const INJECTABLE_REASONS: [Reason; 11] = [
    Reason::NotFound,
    Reason::AlreadyExists,
    Reason::Conflict,
    Reason::Invalid,
    Reason::Forbidden,
    Reason::BadRequest,
    Reason::UnsupportedMediaType,
    Reason::MethodNotAllowed,
    Reason::TooManyRequests,
    Reason::InternalError,
    Reason::Timeout,
];
