//! The values that the API server gives to omitted fields (upstream: `SetDefaults_*`), as recorded in
//! `tests/scripts/faults/defaults.txt`. Those of a pod template are the ones that its hash depends on.

use super::diff::items;
use super::stored::stored_json;
use crate::wire::to_hashable_value;
use kubeloupe_core::controllers::internal::kinds::STATEFUL_SET;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::hash::Template;
use kubeloupe_core::hash::internal::{Form, IntegerFormat, go_json, prepare};
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::admission::complete_limit;
use serde_json::{Value, json};

const TYPE_DEPENDENT_FIELDS: [&str; 2] = ["allocateLoadBalancerNodePorts", "externalTrafficPolicy"];

/// Completes a manifest of the object, if that is whole and of a built-in kind.
pub(super) fn apply(world: &World, object: &Object, manifest: &mut Value) {
    let (cluster, is_written) = (
        world.cluster(),
        world.manifest(object).is_some_and(|stored| stored.is_whole),
    );
    if !is_written || !world.is_whole(object) || cluster.kinds.get(object.kind).custom {
        return;
    }
    let defaults = match manifest["kind"].as_str().unwrap_or_default() {
        "Secret" => json!({ "type": "Opaque" }),
        "StorageClass" => json!({ "reclaimPolicy": "Delete", "volumeBindingMode": "Immediate" }),
        "Pod" => {
            let own = json!({ "spec": pod_defaults(world, object, manifest) });
            fill(manifest, &own, false);
            let mut pod =
                stored_template(&json!({ "spec": manifest["spec"] }), cluster.minor).unwrap_or_default();
            fill(
                &mut pod,
                &json!({ "spec": { "enableServiceLinks": true, "serviceAccount": "default", "serviceAccountName": "default" } }),
                false,
            );
            pod
        }
        // In a dump, the Pods of a Job lack the labels that its selector would need.
        "Job" if !world.is_whole(object) => return,
        // A drawn object can lack a spec.
        kind if manifest["spec"].is_object() => {
            json!({ "spec": spec_defaults(kind, manifest, cluster.minor) })
        }
        _ => return,
    };
    fill(manifest, &defaults, false);
    // The API server drops the fields of a Service's former type (upstream: `dropTypeDependentFields`).
    if manifest["kind"] == "Service"
        && let Some(spec) = manifest["spec"].as_object_mut()
    {
        let is_stale = |key: &str| TYPE_DEPENDENT_FIELDS.contains(&key) && defaults["spec"][key].is_null();
        spec.retain(|key, _| !is_stale(key));
    }
    for pointer in ["/spec/template", "/spec/jobTemplate/spec/template"] {
        if let Some(template) = manifest.pointer_mut(pointer)
            && let Some(stored) = stored_template(template, cluster.minor)
        {
            fill(template, &stored, true);
        }
    }
}

fn spec_defaults(kind: &str, manifest: &Value, minor: u32) -> Value {
    let spec = &manifest["spec"];
    let rolling = |field: &str, values: Value| {
        let is_rolling = spec[field]["type"]
            .as_str()
            .is_none_or(|name| name == "RollingUpdate");
        json!({ "type": "RollingUpdate", "rollingUpdate": is_rolling.then_some(values) })
    };
    match kind {
        "CronJob" => {
            json!({ "concurrencyPolicy": "Allow", "failedJobsHistoryLimit": 1, "successfulJobsHistoryLimit": 3, "suspend": false })
        }
        "DaemonSet" => json!({
            "revisionHistoryLimit": 10,
            "updateStrategy": rolling("updateStrategy", json!({ "maxSurge": 0, "maxUnavailable": 1 })),
        }),
        "Deployment" => json!({
            "progressDeadlineSeconds": 600, "replicas": 1, "revisionHistoryLimit": 10,
            "strategy": rolling("strategy", json!({ "maxSurge": "25%", "maxUnavailable": "25%" })),
        }),
        "HorizontalPodAutoscaler" => {
            let target = json!({ "averageUtilization": 80, "type": "Utilization" });
            let has_default = manifest["apiVersion"] == "autoscaling/v2" && spec["metrics"].is_null();
            let metrics = json!([{ "resource": { "name": "cpu", "target": target }, "type": "Resource" }]);
            json!({ "metrics": has_default.then_some(metrics), "minReplicas": 1 })
        }
        "Job" => job_defaults(manifest, minor),
        "LimitRange" => {
            let mut limits = items(&spec["limits"]).to_vec();
            limits.iter_mut().for_each(complete_limit);
            json!({ "limits": limits })
        }
        "PersistentVolume" => {
            json!({ "persistentVolumeReclaimPolicy": "Retain", "volumeMode": "Filesystem" })
        }
        "PersistentVolumeClaim" => json!({ "volumeMode": "Filesystem" }),
        "ReplicaSet" => json!({ "replicas": 1 }),
        "ReplicationController" => {
            let selector = spec["selector"]
                .is_null()
                .then_some(&spec["template"]["metadata"]["labels"]);
            json!({ "replicas": 1, "selector": selector })
        }
        "Service" => {
            let port = |port: &Value| json!({ "protocol": "TCP", "targetPort": port["port"] });
            let ports = spec["ports"]
                .as_array()
                .map(|ports| Value::from_iter(ports.iter().map(port)));
            let mut defaults = json!({ "ports": ports, "sessionAffinity": "None", "type": "ClusterIP" });
            if spec["type"] != "ExternalName" {
                let addressed = json!({ "internalTrafficPolicy": "Cluster", "ipFamilies": ["IPv4"], "ipFamilyPolicy": "SingleStack" });
                fill(&mut defaults, &addressed, false);
            }
            if spec["type"] == "LoadBalancer" {
                defaults["allocateLoadBalancerNodePorts"] = true.into();
            }
            if spec["type"] == "LoadBalancer"
                || spec["type"] == "NodePort"
                || spec["externalIPs"][0].is_string()
            {
                defaults["externalTrafficPolicy"] = "Cluster".into();
            }
            defaults
        }
        "StatefulSet" => {
            let strategy = &spec["updateStrategy"];
            let has_partition = strategy["type"].is_null() || strategy["rollingUpdate"].is_object();
            json!({
                "persistentVolumeClaimRetentionPolicy": { "whenDeleted": "Retain", "whenScaled": "Retain" },
                "podManagementPolicy": "OrderedReady", "replicas": 1, "revisionHistoryLimit": 10, "serviceName": "",
                "updateStrategy": rolling("updateStrategy", has_partition.then(|| json!({ "partition": 0 })).into()),
            })
        }
        _ => Value::Null,
    }
}

/// What a Pod has beyond the defaults of a template: a request for each limit, the values of its PriorityClass, and the
/// identity that a StatefulSet gives it (upstream: `initIdentity` and `updateStorage`).
fn pod_defaults(world: &World, object: &Object, pod: &Value) -> Value {
    let (cluster, spec, mut defaults) = (world.cluster(), &pod["spec"], json!({}));
    let objects_of = |kind| {
        cluster
            .kind_named(kind)
            .into_iter()
            .flat_map(|kind| world.api().of_kind(kind))
    };
    for list in ["containers", "initContainers"]
        .into_iter()
        .filter(|list| spec[list].is_array())
    {
        let requests = |container: &Value| match &container["resources"]["limits"] {
            limits @ Value::Object(_) => json!({ "resources": { "requests": limits } }),
            _ => json!({}),
        };
        defaults[list] = items(&spec[list]).iter().map(requests).collect();
    }

    let class_name = spec["priorityClassName"].as_str();
    let class = objects_of(("scheduling.k8s.io", "PriorityClass")).find_map(|class| {
        let manifest = stored_json(world, class);
        let is_named = class_name.map(|name| name == cluster.names.text(class.meta.name));
        is_named
            .unwrap_or(manifest["globalDefault"] == true)
            .then_some(manifest)
    });
    if let Some(class) = class.or(class_name.is_none().then(|| json!({ "value": 0 }))) {
        defaults["priority"] = class["value"].clone();
        defaults["preemptionPolicy"] = class["preemptionPolicy"]
            .as_str()
            .unwrap_or("PreemptLowerPriority")
            .into();
    }

    if let Some(name) = pod["metadata"]["labels"]["statefulset.kubernetes.io/pod-name"].as_str() {
        let owner = controller_of(object).map(|owner| owner.uid);
        let set = objects_of(STATEFUL_SET).find(|set| Some(set.meta.uid) == owner);
        let service = set.map(|set| stored_json(world, set)["spec"]["serviceName"].take());
        (defaults["hostname"], defaults["subdomain"]) =
            (name.into(), service.filter(|name| name != "").into());
        let volume_name = |volume: &Value| {
            let claim = volume["persistentVolumeClaim"]["claimName"].as_str();
            json!({ "name": claim.and_then(|claim| claim.strip_suffix(name)?.strip_suffix('-')) })
        };
        defaults["volumes"] = spec["volumes"]
            .as_array()
            .map(|volumes| Value::from_iter(volumes.iter().map(volume_name)))
            .into();
    }
    defaults
}

fn job_defaults(job: &Value, minor: u32) -> Value {
    let (spec, name, uid) = (&job["spec"], &job["metadata"]["name"], &job["metadata"]["uid"]);
    let policy = if spec["podFailurePolicy"].is_null() {
        "TerminatingOrFailed"
    } else {
        "Failed"
    };
    let mut defaults = json!({
        "backoffLimit": if spec["backoffLimitPerIndex"].is_null() { 6 } else { i32::MAX },
        "completionMode": "NonIndexed", "completions": spec["parallelism"].is_null().then_some(1),
        "manualSelector": false, "parallelism": 1, "podReplacementPolicy": (minor >= 29).then_some(policy), "suspend": false,
    });
    if spec["selector"].is_null() && spec["template"].is_object() {
        defaults["selector"] = json!({ "matchLabels": { "batch.kubernetes.io/controller-uid": uid } });
        defaults["template"]["metadata"]["labels"] = json!({
            "batch.kubernetes.io/controller-uid": uid, "batch.kubernetes.io/job-name": name, "controller-uid": uid, "job-name": name,
        });
    }
    defaults
}

/// `None` if the template is invalid, or is only drawn.
fn stored_template(template: &Value, minor: u32) -> Option<Value> {
    template["spec"]["containers"].get(0)?;
    let prepared = prepare(
        &Template::new(to_hashable_value(template)).ok()?,
        Form::Manifest,
        minor,
    )
    .ok()?;
    go_json(&prepared.to_api_value(), IntegerFormat::Exact)
        .parse()
        .ok()
}

/// Adds the values that `target` lacks. With `replaces`, its strings and numbers also take the form that they have in
/// `values`. Unknown fields and values of a wrong type stay, so that validation finds them.
fn fill(target: &mut Value, values: &Value, replaces: bool) {
    if target.is_null() && values.is_object() {
        *target = json!({});
    }
    match (target, values) {
        (Value::Object(fields), Value::Object(values)) => {
            for (key, value) in values.iter().filter(|(_, value)| !value.is_null()) {
                fill(fields.entry(key).or_insert(Value::Null), value, replaces);
            }
        }
        (Value::Array(items), Value::Array(values)) => {
            items
                .iter_mut()
                .zip(values)
                .for_each(|(item, value)| fill(item, value, replaces));
        }
        (target, _) if replaces || target.is_null() => target.clone_from(values),
        _ => {}
    }
}
