//! Completes drawn objects, so that the dependents below a workload are its state at rest.
//!
//! A workload or a Pod is *drawn* if its manifest names no container. It gets every field that a controller needs and
//! that the user left out. A workload whose controller would replace or disown its dependents stays idle instead.

use super::objects::{Objects, merge};
use crate::error::WarningKind;
use crate::manifest::node::{MAX_LABEL_LENGTH, ready_conditions};
use kubeloupe_core::Set;
use kubeloupe_core::controllers::internal::kinds::{
    DAEMON_SET, DEPLOYMENT, JOB, NODE, POD, REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET,
};
use kubeloupe_core::controllers::workloads::deployment::pod_template_hash;
use kubeloupe_core::controllers::workloads::is_active;
use kubeloupe_core::hash::internal::{
    CONTROLLER_REVISION_HASH_LABEL, HASH_LABEL, controller_revision_name, revision_hash,
};
use kubeloupe_core::kubelet::program::RUN_TIME_ANNOTATION;
use kubeloupe_core::object::{Facts, Name};
use serde_json::{Value, json};

const TRACKING_FINALIZER: &str = "batch.kubernetes.io/job-tracking";

/// The kinds whose controllers own Pods directly.
const POD_OWNERS: [(&str, &str); 5] = [REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET, DAEMON_SET, JOB];

/// Why a workload is idle, given its subject.
type IdleReason = fn(String) -> WarningKind;

pub(super) fn is_workload(objects: &Objects<'_>, index: usize) -> bool {
    POD_OWNERS
        .iter()
        .chain([&DEPLOYMENT])
        .any(|&kind| objects.is_kind(index, kind))
}

/// Returns the UIDs of the Deployments that were drawn without a ReplicaSet and without replicas.
pub(super) fn complete(objects: &mut Objects<'_>) -> Set<Name> {
    for index in 0..objects.len() {
        if (is_workload(objects, index) || objects.is_kind(index, POD))
            && drawn_manifest(objects, index).is_some()
        {
            objects.set_drawn(index);
        }
    }
    let mut empty_deployments = Set::default();
    for index in objects.of_kind(DEPLOYMENT) {
        let is_empty = drawn_manifest(objects, index)
            .is_some_and(|manifest| manifest["spec"]["replicas"].is_null())
            && objects.dependents(index, REPLICA_SET).is_empty();
        empty_deployments.extend(is_empty.then_some(objects.get(index).meta.uid));
        if let Err(reason) = complete_deployment(objects, index) {
            objects.keep_idle(index, reason(objects.subject(index)));
        }
    }
    for kind in POD_OWNERS {
        for index in objects.of_kind(kind) {
            if let Err(reason) = complete_pod_owner(objects, index, kind) {
                objects.keep_idle(index, reason(objects.subject(index)));
            }
        }
    }
    for index in objects.of_kind(POD) {
        complete_pod(
            objects,
            index,
            &json!({ "containers": containers(&app_name(objects, index), "1") }),
        );
    }
    empty_deployments
}

/// The object's manifest, if it is drawn.
fn drawn_manifest(objects: &Objects<'_>, index: usize) -> Option<Value> {
    // A container in the wrong place is a mistake in a manifest, which must not be hidden.
    fn names_container(value: &Value) -> bool {
        match value {
            Value::Object(fields) => fields
                .iter()
                .any(|(key, field)| key == "containers" || key == "image" || names_container(field)),
            Value::Array(items) => items.iter().any(names_container),
            _ => false,
        }
    }
    objects
        .is_whole(index)
        .then(|| objects.manifest(index))
        .filter(|manifest| !names_container(&manifest["spec"]))
}

/// The object's name as the value of a label.
fn app_name(objects: &Objects<'_>, index: usize) -> String {
    let name = objects.name(index);
    let characters = name.chars().map(|character| {
        if character.is_ascii_alphanumeric() {
            character
        } else {
            '-'
        }
    });
    String::from_iter(characters.take(MAX_LABEL_LENGTH))
        .trim_matches('-')
        .to_owned()
}

fn containers(app: &str, tag: &str) -> Value {
    json!([{ "name": app, "image": format!("{app}:{tag}") }])
}

/// A selector and a pod template for a drawn workload. They use the label `app` of the workload or of its Pods.
fn default_spec(objects: &Objects<'_>, index: usize, pods: &[usize]) -> Value {
    let mut labelled = pods
        .iter()
        .chain([&index])
        .filter_map(|&object| objects.label(object, "app"));
    let app = objects
        .label(index, "app")
        .or_else(|| labelled.next())
        .unwrap_or_else(|| app_name(objects, index));
    let labels = json!({ "app": app });
    let selector = match objects.is_kind(index, REPLICATION_CONTROLLER) {
        true => labels.clone(),
        false => json!({ "matchLabels": labels }),
    };
    json!({ "selector": selector, "template": { "metadata": { "labels": labels }, "spec": { "containers": containers(&app, "1") } } })
}

fn active_pods(objects: &Objects<'_>, owner: usize) -> Vec<usize> {
    let mut pods = objects.dependents(owner, POD);
    pods.retain(|&pod| is_active(objects.get(pod)));
    pods
}

/// The replicas that a ReplicaSet states, or else the number of its Pods.
fn replicas_of(objects: &Objects<'_>, set: usize) -> u64 {
    let stated = objects.manifest(set)["spec"]["replicas"].as_u64();
    stated.unwrap_or_else(|| active_pods(objects, set).len() as u64)
}

/// Gives a Deployment the template of its current ReplicaSet, and its drawn ReplicaSets their templates and hashes.
fn complete_deployment(objects: &mut Objects<'_>, index: usize) -> Result<(), IdleReason> {
    let (drawn, sets) = (
        drawn_manifest(objects, index),
        objects.dependents(index, REPLICA_SET),
    );
    let active_sets = Vec::from_iter(sets.iter().copied().filter(|&set| replicas_of(objects, set) > 0));
    let current = active_sets.last().or(sets.last()).copied();
    if let Some(mut manifest) = drawn {
        if manifest["spec"]["replicas"].is_null() && !objects.dependents(index, POD).is_empty() {
            return Err(WarningKind::IdleDeploymentWithPods);
        } else if active_sets.len() > 1 {
            return Err(WarningKind::IdleSeveralReplicaSets);
        }
        let pods = current.map_or(Vec::new(), |set| objects.dependents(set, POD));
        let mut spec = default_spec(objects, index, &pods);
        spec["replicas"] = current.map_or(0, |set| replicas_of(objects, set)).into();
        merge(&mut spec, &manifest["spec"]);
        if let Some(set) = current.map(|set| objects.manifest(set)) {
            merge(
                &mut spec,
                &json!({ "selector": set["spec"]["selector"], "template": set["spec"]["template"] }),
            );
        }
        for labels in ["/selector/matchLabels", "/template/metadata/labels"] {
            spec.pointer_mut(labels)
                .and_then(Value::as_object_mut)
                .and_then(|labels| labels.remove(HASH_LABEL));
        }
        manifest["spec"] = spec;
        objects.replace(index, &manifest);
    }

    let spec = objects.manifest(index)["spec"].take();
    for (revision, &set) in (1..).zip(&sets) {
        let Some(mut manifest) = drawn_manifest(objects, set) else {
            continue;
        };
        merge(
            &mut manifest,
            &json!({ "spec": { "replicas": replicas_of(objects, set), "selector": spec["selector"], "template": spec["template"] } }),
        );
        if Some(set) != current {
            let earlier = json!({
                "metadata": { "annotations": { "deployment.kubernetes.io/revision": revision.to_string() } },
                "spec": { "template": { "spec": { "containers": containers(&app_name(objects, index), &format!("0.{revision}")) } } },
            });
            merge(&mut manifest, &earlier);
        }
        objects.replace(set, &manifest);
        let Facts::ReplicaSet(facts) = &objects.get(set).facts else {
            continue;
        };
        let hash = json!({ HASH_LABEL: pod_template_hash(facts.spec.template.hash_state, None) });
        merge(
            &mut manifest,
            &json!({ "metadata": { "labels": spec["template"]["metadata"]["labels"] } }),
        );
        merge(
            &mut manifest,
            &json!({ "metadata": { "labels": hash }, "spec": { "selector": { "matchLabels": hash }, "template": { "metadata": { "labels": hash } } } }),
        );
        objects.replace(set, &manifest);
        label_pods(objects, &objects.dependents(set, POD), &hash);
    }
    Ok(())
}

fn complete_pod_owner(objects: &mut Objects<'_>, index: usize, kind: (&str, &str)) -> Result<(), IdleReason> {
    let (pods, active) = (objects.dependents(index, POD), active_pods(objects, index));
    let drawn = drawn_manifest(objects, index);
    let is_drawn = drawn.is_some();
    if let Some(mut manifest) = drawn {
        let mut spec = default_spec(objects, index, &pods);
        match kind {
            STATEFUL_SET => {
                let start =
                    first_ordinal(objects, index, &active).ok_or(WarningKind::IdlePodNames as IdleReason)?;
                merge(
                    &mut spec,
                    &json!({ "replicas": active.len(), "serviceName": objects.name(index), "ordinals": { "start": (start > 0).then_some(start) } }),
                );
            }
            DAEMON_SET => assign_nodes(objects, &active).ok_or(WarningKind::IdleDaemonSet as IdleReason)?,
            JOB => {
                let has_marks = manifest["spec"]["template"]["metadata"]["annotations"].is_object();
                if !has_marks {
                    spec["template"]["metadata"]["annotations"] = json!({ RUN_TIME_ANNOTATION: "forever" });
                }
                // A Job that is meant to finish needs a Pod.
                let is_meant_to_run = pods.is_empty()
                    && (has_marks
                        || ["completions", "ttlSecondsAfterFinished"]
                            .iter()
                            .any(|key| !manifest["spec"][key].is_null()));
                let parallelism = active.len().max(is_meant_to_run.into());
                merge(
                    &mut spec,
                    &json!({ "manualSelector": true, "parallelism": parallelism, "template": { "spec": { "restartPolicy": "Never" } } }),
                );
            }
            _ => spec["replicas"] = active.len().into(),
        }
        merge(&mut spec, &manifest["spec"]);
        manifest["spec"] = spec;
        objects.replace(index, &manifest);
    }
    if pods.is_empty() || !objects.is_whole(index) {
        return Ok(());
    }

    let template = objects.manifest(index)["spec"]["template"].take();
    let labels = &template["metadata"]["labels"];
    for &pod in &pods {
        if complete_pod(objects, pod, &template["spec"]) || is_drawn {
            label_pods(objects, &[pod], labels);
        }
    }
    if !is_drawn {
        return Ok(());
    }
    let has_labels = |&pod: &usize| {
        labels
            .as_object()
            .into_iter()
            .flatten()
            .all(|(key, value)| objects.label(pod, key).as_deref() == value.as_str())
    };
    if !pods.iter().all(has_labels) {
        return Err(WarningKind::IdlePodLabels);
    }
    active
        .iter()
        .for_each(|&pod| add_controller_marks(objects, index, kind, pod));
    Ok(())
}

fn label_pods(objects: &mut Objects<'_>, pods: &[usize], labels: &Value) {
    for &pod in pods {
        for (key, value) in labels.as_object().into_iter().flatten() {
            objects.set_default_label(pod, key, value.as_str().unwrap_or_default());
        }
    }
}

/// Gives a drawn Pod the fields of `spec` that it lacks. Returns whether it was drawn.
fn complete_pod(objects: &mut Objects<'_>, index: usize, spec: &Value) -> bool {
    let Some(mut pod) = drawn_manifest(objects, index) else {
        return false;
    };
    let written = std::mem::replace(&mut pod["spec"], spec.clone());
    merge(&mut pod["spec"], &written);
    if pod["status"]["phase"] == "Running" && pod["status"]["conditions"].is_null() {
        pod["status"]["conditions"] = ready_conditions();
    }
    objects.replace(index, &pod);
    true
}

/// Gives a Pod the labels and the finalizer by which its controller recognises its own work.
fn add_controller_marks(objects: &mut Objects<'_>, owner: usize, kind: (&str, &str), pod: usize) {
    match (kind, &objects.get(owner).facts) {
        (STATEFUL_SET, Facts::RevisedSet(set)) => {
            let revision =
                controller_revision_name(&objects.name(owner), &revision_hash(&set.spec.data, Some(0)));
            let labels = json!({ CONTROLLER_REVISION_HASH_LABEL: revision, "statefulset.kubernetes.io/pod-name": objects.name(pod) });
            label_pods(objects, &[pod], &labels);
        }
        (DAEMON_SET, Facts::RevisedSet(set)) => {
            let hash = pod_template_hash(set.spec.hash_state, None);
            objects.set_default_label(pod, CONTROLLER_REVISION_HASH_LABEL, &hash);
            // The first toleration that matches applies.
            let mut manifest = objects.manifest(pod);
            let own = [("not-ready", "NoExecute"), ("unreachable", "NoExecute"), ("unschedulable", "NoSchedule")]
                .map(|(key, effect)| json!({ "key": format!("node.kubernetes.io/{key}"), "operator": "Exists", "effect": effect }));
            let written = manifest["spec"]["tolerations"]
                .as_array()
                .cloned()
                .unwrap_or_default();
            manifest["spec"]["tolerations"] = own.into_iter().chain(written).collect();
            objects.replace(pod, &manifest);
        }
        (JOB, _) => {
            let finalizer = objects.intern(TRACKING_FINALIZER);
            let meta = &mut objects.get_mut(pod).meta;
            if !meta.has_finalizer(finalizer) {
                meta.finalizers = meta.finalizers.iter().copied().chain([finalizer]).collect();
            }
        }
        _ => {}
    }
}

/// The lowest ordinal of a StatefulSet's Pods, if they have its name and consecutive ordinals.
fn first_ordinal(objects: &Objects<'_>, set: usize, pods: &[usize]) -> Option<usize> {
    let prefix = format!("{}-", objects.name(set));
    let ordinal = |&pod: &usize| {
        let name = objects.name(pod);
        name.strip_prefix(&prefix)?
            .parse::<u16>()
            .ok()
            .filter(|number| name == format!("{prefix}{number}"))
    };
    let ordinals: Vec<u16> = pods.iter().map(ordinal).collect::<Option<_>>()?;
    let first = usize::from(ordinals.iter().copied().min().unwrap_or(0));
    ordinals
        .iter()
        .all(|&number| usize::from(number) < first + pods.len())
        .then_some(first)
}

/// Puts each of a DaemonSet's Pods on a Node of its own. Returns `None` if that is impossible.
fn assign_nodes(objects: &mut Objects<'_>, pods: &[usize]) -> Option<()> {
    let mut free_nodes = Vec::from_iter(objects.of_kind(NODE).into_iter().map(|node| objects.name(node)));
    let (unbound, bound): (Vec<usize>, Vec<usize>) = pods
        .iter()
        .partition(|&&pod| objects.manifest(pod)["spec"]["nodeName"].is_null());
    for pod in bound {
        let node = objects.manifest(pod)["spec"]["nodeName"].take();
        free_nodes.remove(free_nodes.iter().position(|name| node == **name)?);
    }
    for (&pod, node) in unbound.iter().zip(free_nodes.get(..unbound.len())?) {
        let mut manifest = objects.manifest(pod);
        manifest["spec"]["nodeName"] = node.as_str().into();
        objects.replace(pod, &manifest);
    }
    Some(())
}
