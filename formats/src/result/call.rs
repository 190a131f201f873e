use crate::wire;
use crate::wire::json::to_json;
use crate::wire::reference::identity_display_name;
use kubeloupe_core::apiserver::{Cluster, DeleteOptions, Verb};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{Name, Time};
use kubeloupe_core::sim::{Actor, Call};
use serde::Serialize;

/// An API request and its response.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CallResult {
    /// The virtual time.
    pub at: String,
    /// The caller.
    #[cfg_attr(test, ts(type = "Actor"))]
    pub by: &'static str,
    /// The API verb.
    pub verb: &'static str,
    /// The object. If the request names no object, the resource and the namespace instead.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Propagation policy of a deletion.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub policy: Option<String>,
    /// The preconditions of a DELETE, or the UID and resourceVersion in the body of a patch.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub preconditions: Option<Preconditions>,
    /// HTTP status code.
    pub code: u16,
    /// The status reason of a failed request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(type = "Reason"))]
    pub reason: Option<&'static str>,
}

/// The preconditions of a request.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Preconditions {
    /// The required UID.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub uid: Option<String>,
    /// The required resourceVersion.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub resource_version: Option<String>,
}

impl CallResult {
    /// Describes a request whose response arrived at `at`.
    pub fn of(cluster: &Cluster, call: &Call, at: Time) -> Self {
        let verb = &call.request.verb;
        let options = match verb {
            Verb::Delete(options) | Verb::DeleteCollection(options) => Some(options),
            _ => None,
        };
        let uid_and_version = match verb {
            Verb::Patch(patch) => (patch.uid, patch.resource_version),
            _ => options.map_or((None, None), |options| (options.uid, options.resource_version)),
        };
        CallResult {
            at: at.to_string(),
            by: actor_id(call.by),
            verb: wire::verb(verb),
            reference: target_reference(cluster, call),
            policy: options.and_then(|options| propagation_policy_text(cluster, options)),
            preconditions: preconditions(cluster, uid_and_version),
            code: call.response.code,
            reason: call.response.reason().map(wire::reason),
        }
    }

    /// Serializes the result as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }
}

fn propagation_policy_text(cluster: &Cluster, options: &DeleteOptions) -> Option<String> {
    options
        .policy
        .map(|policy| wire::policy(&cluster.names, policy).to_owned())
}

fn preconditions(cluster: &Cluster, uid_and_version: (Option<Name>, Option<u64>)) -> Option<Preconditions> {
    let (uid, resource_version) = uid_and_version;
    (uid.is_some() || resource_version.is_some()).then(|| Preconditions {
        uid: uid.map(|uid| cluster.names.text(uid).to_owned()),
        resource_version: resource_version.map(|version| version.to_string()),
    })
}

fn target_reference(cluster: &Cluster, call: &Call) -> String {
    let target = &call.request.target;
    let kind = cluster.kinds.get(target.kind);
    let name = match &call.request.verb {
        // The API server generates the name from `generateName`.
        Verb::Create(create) if create.object.meta.name == Name::EMPTY => call
            .response
            .as_object()
            .map_or(Name::EMPTY, |object| object.meta.name),
        Verb::Create(create) => create.object.meta.name,
        _ => target.name,
    };
    if name == Name::EMPTY {
        let resource = cluster.names.text(kind.resource);
        return match target.namespace {
            Name::EMPTY => resource.to_owned(),
            namespace => format!("{resource} {}", cluster.names.text(namespace)),
        };
    }
    let identity = Identity {
        api_version: target.api_version,
        kind: kind.kind,
        namespace: target.namespace,
        name,
        uid: Name::EMPTY,
    };
    identity_display_name(cluster, &identity)
}

/// The id of an actor in results.
pub fn actor_id(actor: Actor) -> &'static str {
    match actor {
        Actor::Client => "client",
        Actor::GarbageCollector => "garbagecollector",
        Actor::NamespaceController => "namespace",
        Actor::Kubelet => "kubelet",
        Actor::Scheduler => "scheduler",
        Actor::FinalizerController => "finalizer",
        Actor::Reconciler(id) => id.name(),
        Actor::CrdCleanup => "crdcleanup",
        Actor::ApiServer => "apiserver",
        Actor::NodeLifecycle => "nodelifecycle",
        Actor::TaintEviction => "tainteviction",
        Actor::ReplicaSetController => "replicaset",
        Actor::DeploymentController => "deployment",
        Actor::StatefulSetController => "statefulset",
        Actor::DaemonSetController => "daemonset",
    }
}
