//! Serializes simulated objects so that they can be read back as a dump or a scenario.

use super::metadata;
use crate::wire::epoch::Epoch;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Facts, Kind, KindSource, Name, NamespacePhase, Object, PodPhase, Scope, Time};
use serde_json::{Value, json};

/// The `renewTime` in the Lease of a node without heartbeats. It is older than any grace period in practical use.
const STALE_RENEW_TIME: Time = Time(-3_600_000_000_000);

/// Serializes the stored fields of an object as the API would return them at time 0.
///
/// Reading the result gives the same object and the same cluster state. For this reason, the Leases of
/// `unresponsive_nodes`, which send no heartbeats, are written as expired. An object from a scenario's `objects` has its
/// whole manifest, except the values of a Secret. One from a dump has its metadata and the fields in
/// [`fields_read`](kubeloupe_core::kept_fields::fields_read).
pub fn object_json(cluster: &Cluster, epoch: Epoch, unresponsive_nodes: &[Name], object: &Object) -> Value {
    let mut output = core_json(cluster, epoch, unresponsive_nodes, object);
    let manifest = cluster.contents.manifest(object.meta.uid);
    let json = manifest
        .map(|manifest| &*manifest.json)
        .or(cluster.fields(object.meta.uid));
    if let Some(fields) = json.and_then(|json| serde_json::from_str(json).ok()) {
        // A Pod's phase can have changed since its manifest was stored.
        let phase = matches!(object.facts, Facts::Pod(_)).then(|| output["status"].clone());
        kubeloupe_core::object::internal::merge_fields(&mut output, &fields);
        if let Some(phase) = phase {
            kubeloupe_core::object::internal::merge_fields(&mut output, &json!({ "status": phase }));
        }
    }
    // An operator can write anything into a condition's message, including credentials.
    if cluster.kinds.get(object.kind).known_from != KindSource::BuiltIn
        && !manifest.is_some_and(|manifest| manifest.is_whole)
        && let Some(Value::Array(conditions)) = output.pointer_mut("/status/conditions")
    {
        for condition in conditions.iter_mut().filter_map(Value::as_object_mut) {
            condition.remove("message");
        }
    }
    output
}

/// The part of [`object_json`] that does not come from a manifest or its kept fields.
pub(crate) fn core_json(
    cluster: &Cluster,
    epoch: Epoch,
    unresponsive_nodes: &[Name],
    object: &Object,
) -> Value {
    let names = &cluster.names;
    let timestamp = |time| Value::from(epoch.timestamp(time));
    let mut output = object_metadata_json(cluster, epoch, object);
    match &object.facts {
        Facts::Pod(pod) => {
            output["spec"] = json!({ "terminationGracePeriodSeconds": pod.termination_grace_period_s });
            let node = names.text(pod.node);
            if !node.is_empty() {
                output["spec"]["nodeName"] = node.into();
            }
            output["status"] = json!({ "phase": phase_name(pod.phase) });
        }
        Facts::Namespace(namespace) => {
            let finalizers = namespace.spec_finalizers.iter();
            let finalizers: Vec<&str> = finalizers.map(|&name| names.text(name)).collect();
            output["spec"] = json!({ "finalizers": finalizers });
            let phase = match namespace.phase {
                NamespacePhase::Active => "Active",
                NamespacePhase::Terminating => "Terminating",
            };
            let namespace_name = names.text(object.meta.name);
            let conditions = namespace.conditions.iter().map(|condition| {
                let mut output = json!({
                    "type": names.text(condition.kind),
                    "status": names.text(condition.status),
                    "reason": names.text(condition.reason),
                    "message": crate::wire::condition::message(names, namespace_name, condition),
                });
                if let Some(time) = condition.last_transition {
                    output["lastTransitionTime"] = timestamp(time);
                }
                output
            });
            output["status"] = json!({ "phase": phase, "conditions": conditions.collect::<Vec<Value>>() });
        }
        Facts::Crd(crd) => {
            if let Some(defined_kind) = crd.defines {
                output["spec"] = crd_spec(cluster, cluster.kinds.get(defined_kind));
            }
        }
        Facts::IpAddress(address) => {
            output["spec"] = json!({ "parentRef": {
                "resource": "services",
                "namespace": names.text(address.parent_namespace),
                "name": names.text(address.parent_name),
            } });
        }
        Facts::None if is_kind(cluster, object, "coordination.k8s.io", "Lease") => {
            let is_unresponsive = unresponsive_nodes.contains(&object.meta.name);
            let renew_time = if is_unresponsive {
                STALE_RENEW_TIME
            } else {
                Time::START
            };
            output["spec"] = json!({ "renewTime": timestamp(renew_time) });
        }
        Facts::None if is_kind(cluster, object, "apiregistration.k8s.io", "APIService") => {
            mark_unavailable(cluster, object, &mut output);
        }
        Facts::None
        | Facts::Node(_)
        | Facts::Lease(_)
        | Facts::ReplicaSet(_)
        | Facts::Deployment(_)
        // A StatefulSet or DaemonSet.
        | Facts::RevisedSet(_)
        | Facts::Revision(_) => {}
    }
    output
}

/// Serializes an object's apiVersion, kind and metadata.
pub fn object_metadata_json(cluster: &Cluster, epoch: Epoch, object: &Object) -> Value {
    let kind = cluster.kinds.get(object.kind);
    let timestamp = |time| Value::from(epoch.timestamp(time));
    let mut metadata = metadata(&cluster.names, &object.meta, timestamp);
    if let (Some(creation_time), Some(fields)) = (object.meta.creation_timestamp, metadata.as_object_mut()) {
        fields.insert("creationTimestamp".to_owned(), timestamp(creation_time));
    }
    json!({
        "apiVersion": cluster.names.text(kind.preferred_api_version()),
        "kind": cluster.names.text(kind.kind),
        "metadata": metadata,
    })
}

/// The entry that declares `kind` under a scenario's `kinds`. Returns `None` if it is built in or defined by a CRD.
pub fn kind_declaration(cluster: &Cluster, kind: &Kind) -> Option<Value> {
    if matches!(kind.known_from, KindSource::BuiltIn | KindSource::Crd) {
        return None;
    }
    Some(json!({
        "apiVersion": cluster.names.text(kind.preferred_api_version()),
        "kind": cluster.names.text(kind.kind),
        "resource": cluster.names.text(kind.resource),
        "namespaced": kind.scope == Scope::Namespaced,
    }))
}

fn is_kind(cluster: &Cluster, object: &Object, group: &str, kind: &str) -> bool {
    let object_kind = cluster.kinds.get(object.kind);
    cluster.names.text(object_kind.group) == group && cluster.names.text(object_kind.kind) == kind
}

/// Marks an APIService as unavailable if discovery of its group version fails. Its name is `version.group`.
fn mark_unavailable(cluster: &Cluster, object: &Object, output: &mut Value) {
    let Some((version, group)) = cluster.names.text(object.meta.name).split_once('.') else {
        return;
    };
    let group_version = cluster.names.find(&format!("{group}/{version}"));
    let failure = cluster.discovery_failure.as_ref();
    if failure
        .zip(group_version)
        .is_some_and(|(failure, name)| failure.affects(name))
    {
        output["spec"] = json!({ "group": group, "version": version });
        output["status"] = json!({ "conditions": [
            { "type": "Available", "status": "False", "reason": "ServiceNotFound" },
        ] });
    }
}

fn phase_name(pod_phase: PodPhase) -> &'static str {
    match pod_phase {
        PodPhase::Pending => "Pending",
        PodPhase::Running => "Running",
        PodPhase::Succeeded => "Succeeded",
        PodPhase::Failed => "Failed",
        PodPhase::Unknown => "Unknown",
    }
}

/// The spec of the CustomResourceDefinition of a kind.
fn crd_spec(cluster: &Cluster, kind: &Kind) -> Value {
    let names = &cluster.names;
    let versions = kind.versions.iter().enumerate().map(|(index, version)| {
        let name = names.text(version.api_version);
        let name = name.rsplit('/').next().unwrap_or(name);
        json!({ "name": name, "served": version.served, "storage": index == 0 })
    });
    json!({
        "group": names.text(kind.group),
        "names": { "kind": names.text(kind.kind), "plural": names.text(kind.resource) },
        "scope": if kind.scope == Scope::Namespaced { "Namespaced" } else { "Cluster" },
        "versions": versions.collect::<Vec<Value>>(),
    })
}
