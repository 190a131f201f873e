//! The current state of an object as API JSON.

use super::client::Client;
use super::{Context, pod_status, replicas, select, template};
use kubeloupe_core::controllers::kinds::{API_SERVICE, JOB, POD, REPLICA_SET, SERVICE};
use kubeloupe_core::hash::HASH_LABEL;
use kubeloupe_core::object::{
    ConditionStatus, Facts, IntOrPercent, Name, Names, Object, PodFacts, Strategy, StrategyKind, Taint, Time,
    TolerationOperator, merge_fields,
};
use kubeloupe_core::sorted::sort_by;
use kubeloupe_formats::wire::{conditions, object_json, selector};
use serde_json::{Value, json};

/// Returns an object as API JSON, with only the fields that the simulation stores.
pub(super) fn manifest(client: &Client<'_>, object: &Object) -> Value {
    let Context { world, epoch, .. } = client.context;
    let names = &world.cluster().names;
    let text = |name: Name| (name != Name::EMPTY).then(|| names.text(name));
    let condition_json = |condition_type, status: ConditionStatus| json!({ "type": text(condition_type), "status": status.text() });
    let timestamp = |time: Option<Time>| time.map(|time| epoch.timestamp(time));
    let mut manifest = object_json(world.cluster(), epoch, &[], object);
    let stored_fields = world.fields(object);
    // `stored_fields` are the manifest fields that the simulation keeps as JSON. Skip those of a ReplicaSet: if a
    // Deployment created it, they are the Deployment's.
    if !matches!(object.facts, Facts::ReplicaSet(_)) {
        for section in ["spec", "status"]
            .into_iter()
            .filter(|section| stored_fields[section].is_object())
        {
            merge_fields(&mut manifest[section], &stored_fields[section]);
        }
    }
    if client.group_kind(object.kind) == kubeloupe_core::controllers::eviction::BUDGET
        && let Some(status) = client.budget_status(object)
    {
        manifest["status"] = json!({
            "currentHealthy": status.healthy,
            "desiredHealthy": status.desired_healthy,
            "disruptionsAllowed": status.allowed,
        });
    }
    match (client.group_kind(object.kind), manifest.get_mut("status")) {
        (API_SERVICE, _) => manifest["status"] = availability(client, &manifest),
        // The Job controller's bookkeeping is not part of the API.
        (JOB | POD, Some(Value::Object(status))) => {
            status.retain(|key, _| !["backoff", "failedAt", "held", "retries"].contains(&key.as_str()));
        }
        _ => {}
    }
    // `facts` holds the parsed fields that the simulated controllers read and update.
    let simulated_fields = match &object.facts {
        Facts::Pod(pod) => {
            // Without resources, only the number of containers is kept.
            if array_items(&manifest["spec"]["containers"])
                .iter()
                .all(|container| container["resources"].is_null())
            {
                manifest["spec"]["containers"] = Value::Null;
            }
            // A Pod from the input can have been adopted, and then has other containers than the template.
            if manifest["spec"]["containers"].is_null()
                && (stored_fields["spec"]["containers"].is_null()
                    || manifest["metadata"]["labels"][HASH_LABEL].is_string())
                && let Some(owner) = template::controller(client, object, REPLICA_SET)
                && names
                    .text(object.meta.name)
                    .starts_with(names.text(owner.meta.name))
                && let Some(spec) = template::containers(client, owner)
            {
                merge_fields(&mut manifest["spec"], &spec);
            }
            add_tolerations(names, pod, &mut manifest["spec"]);
            if pod_status::current_fields(client, object, pod)["status"].is_null() {
                manifest["status"] = json!({ "phase": manifest["status"]["phase"] });
            }
            let conditions = pod.detail.iter().flat_map(|detail| detail.conditions.iter());
            let conditions: Value = conditions
                .map(|condition| {
                    let mut json = condition_json(condition.kind, condition.status);
                    if condition.kind == Name::DISRUPTION_TARGET {
                        json["reason"] = text(condition.reason).into();
                    }
                    json
                })
                .collect();
            json!({ "spec": { "nodeName": text(pod.node) }, "status": { "conditions": conditions } })
        }
        Facts::Node(node) => {
            let mut node_fields = json!({
                "spec": { "taints": taints_json(names, &node.taints), "unschedulable": node.unschedulable.then_some(true) },
            });
            if !node.conditions.is_empty() {
                node_fields["status"]["conditions"] = node
                    .conditions
                    .iter()
                    .map(|condition| {
                        let mut json = condition_json(condition.kind, condition.status);
                        json["reason"] = text(condition.reason).into();
                        json["lastHeartbeatTime"] = timestamp(condition.last_heartbeat).into();
                        json["lastTransitionTime"] = timestamp(condition.last_transition).into();
                        json
                    })
                    .collect();
            }
            node_fields
        }
        Facts::Lease(lease) => {
            json!({ "spec": { "renewTime": timestamp(lease.renew_time) } })
        }
        Facts::ReplicaSet(replica_set) => json!({
            "spec": {
                "replicas": replica_set.spec.replicas,
                "selector": replica_set.spec.selector.as_ref().map(|label_selector| selector(names, label_selector)),
            },
            "status": { "conditions": conditions(world.cluster(), epoch, &replica_set.status.conditions) },
        }),
        Facts::Deployment(deployment) => json!({
            "spec": {
                "minReadySeconds": Some(deployment.spec.min_ready_seconds).filter(|seconds| *seconds > 0),
                "replicas": deployment.spec.replicas,
                "revisionHistoryLimit": deployment.spec.revision_history_limit,
                "selector": selector(names, &deployment.spec.selector),
                "strategy": strategy_json(names, &deployment.spec.strategy),
            },
            "status": {
                "collisionCount": deployment.status.collision_count,
                "conditions": conditions(world.cluster(), epoch, &deployment.status.conditions),
            },
        }),
        _ => json!({}),
    };
    merge_fields(&mut manifest, &simulated_fields);
    let annotations: &[(Name, Name)] = match &object.facts {
        Facts::Deployment(deployment) => &deployment.annotations,
        Facts::ReplicaSet(replica_set) => &replica_set.annotations,
        _ => &[],
    };
    for &(key, value) in annotations {
        manifest["metadata"]["annotations"][names.text(key)] = names.text(value).into();
    }
    if let Some(status) = replicas::status(client, object) {
        merge_fields(&mut manifest["status"], &status);
    }
    if let Some(stored) = template::stored(object) {
        let labels = stored
            .labels
            .iter()
            .map(|&(key, value)| (names.text(key), names.text(value)));
        let changes = json!({ "spec": template::containers(client, object).unwrap_or_else(|| json!({})) });
        merge_fields(&mut manifest["spec"]["template"], &changes);
        manifest["spec"]["template"]["metadata"]["labels"] = labels.collect();
        if let Some(whole) = template::whole(client, object) {
            manifest["spec"]["template"]["metadata"]["annotations"] =
                whole["metadata"]["annotations"].clone();
            for field in ["terminationGracePeriodSeconds", "tolerations"] {
                manifest["spec"]["template"]["spec"][field] = whole["spec"][field].clone();
            }
        }
        add_tolerations(names, &stored.pod, &mut manifest["spec"]["template"]["spec"]);
    }
    omit_empty(&mut manifest);
    manifest
}

/// The status of an APIService, which is available unless the discovery of its group version fails.
fn availability(client: &Client<'_>, api_service: &Value) -> Value {
    let (status, service) = (&api_service["status"], &api_service["spec"]["service"]);
    let has_service = || {
        let (namespace, name) = (service["namespace"].as_str()?, service["name"].as_str()?);
        select::find(
            client.context.world,
            client.cluster().kind_named(SERVICE)?,
            namespace,
            name,
        )
    };
    let (is_available, reason) = match status["conditions"][0]["status"].as_str() {
        None | Some("True") => ("True", None),
        _ if has_service().is_none() => ("False", Some("ServiceNotFound")),
        // If the APIService was unavailable from the start, the reason is unknown.
        _ => (
            "False",
            (status["lostBackend"] == true).then_some("MissingEndpoints"),
        ),
    };
    json!({ "conditions": [{ "type": "Available", "status": is_available, "reason": reason }] })
}

fn strategy_json(names: &Names, strategy: &Strategy) -> Value {
    let amount = |amount: Option<IntOrPercent>| match amount? {
        IntOrPercent::Int(count) => Some(Value::from(count)),
        IntOrPercent::Text(text) => Some(names.text(text).into()),
    };
    match strategy.kind {
        StrategyKind::RollingUpdate => json!({
            "type": "RollingUpdate",
            "rollingUpdate": { "maxSurge": amount(strategy.max_surge), "maxUnavailable": amount(strategy.max_unavailable) },
        }),
        StrategyKind::Recreate => json!({ "type": "Recreate" }),
        StrategyKind::Other(name) => json!({ "type": names.text(name) }),
    }
}

/// Sets the tolerations of a pod spec to those that the controllers read, if there are any.
fn add_tolerations(names: &Names, pod: &PodFacts, spec: &mut Value) {
    let text = |name: Name| (name != Name::EMPTY).then(|| names.text(name));
    let tolerations = pod.detail.iter().flat_map(|detail| detail.tolerations.iter());
    let tolerations = Vec::from_iter(tolerations.map(|toleration| {
        // The variants of `TolerationOperator` are named as in the API, where `Equal` is the default.
        let operator =
            (toleration.operator != TolerationOperator::Equal).then(|| format!("{:?}", toleration.operator));
        json!({
            "key": text(toleration.key), "operator": operator, "value": text(toleration.value),
            "effect": text(toleration.effect), "tolerationSeconds": toleration.seconds,
        })
    }));
    if !tolerations.is_empty() {
        spec["tolerations"] = tolerations.into();
    }
}

pub(super) fn taints_json(names: &Names, taints: &[Taint]) -> Value {
    let taint_json = |taint: &Taint| {
        let fields = [
            ("key", taint.key),
            ("value", taint.value),
            ("effect", taint.effect),
        ]
        .into_iter();
        Value::from_iter(
            fields
                .filter(|(_, name)| *name != Name::EMPTY)
                .map(|(key, name)| (key, names.text(name))),
        )
    };
    taints.iter().map(taint_json).collect()
}

/// Removes `null` and empty lists, as the API server does.
pub(super) fn omit_empty(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|_, field| !field.is_null() && !field.as_array().is_some_and(Vec::is_empty));
            fields.values_mut().for_each(omit_empty);
        }
        Value::Array(items) => items.iter_mut().for_each(omit_empty),
        _ => {}
    }
}

/// Sorts by the strings in these fields, and otherwise keeps the order.
pub(super) fn sort_by_fields(items: &mut [Value], fields: &[&str]) {
    sort_by(items, |left, right| {
        let orders = fields
            .iter()
            .map(|field| left[field].as_str().cmp(&right[field].as_str()));
        orders.fold(std::cmp::Ordering::Equal, std::cmp::Ordering::then)
    });
}

/// Returns the elements of a list, or an empty slice for any other value.
pub(super) fn array_items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}
