//! The current state of an object as API JSON.

use super::diff::{at, items, set};
use super::stored::stored_json;
use crate::wire::epoch::Epoch;
use crate::wire::{conditions, core_json, selector};
use kubeloupe_core::controllers::internal::kinds::REPLICA_SET;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::hash::internal::HASH_LABEL;
use kubeloupe_core::object::internal::merge_fields;
use kubeloupe_core::object::{
    Facts, IntOrPercent, Name, Names, Object, PodTemplate, Strategy, StrategyKind, Taint, Time, Toleration,
    TolerationOperator,
};
use kubeloupe_core::sim::World;
use serde_json::{Value, json};

pub(super) const CONTAINER_LISTS: [&str; 2] = ["spec.initContainers", "spec.containers"];

/// The manifest of a stored object, with everything that has changed in the simulation. For an object from a dump, it
/// has only the fields that were kept.
pub fn current(world: &World, epoch: Epoch, object: &Object) -> Value {
    let mut manifest = without_defaults(world, epoch, object);
    super::defaults::apply(world, object, &mut manifest);
    manifest
}

/// Like [`current`], without the defaults that no client has written yet.
pub fn without_defaults(world: &World, epoch: Epoch, object: &Object) -> Value {
    let is_whole = world.manifest(object).is_some_and(|manifest| manifest.is_whole);
    let core_fields = core_json(world.cluster(), epoch, &[], object);
    let mut manifest = core_fields.clone();
    merge_fields(&mut manifest, &stored_json(world, object));
    if matches!(object.facts, Facts::Pod(_) | Facts::Namespace(_)) {
        merge_fields(&mut manifest, &core_fields);
    }
    let known_conditions = items(&manifest["status"]["conditions"]);
    let facts = facts_json(
        world,
        epoch,
        object,
        if is_whole { known_conditions } else { &[] },
    );
    merge_fields(&mut manifest, &facts);
    if let Some(template) = pod_template(object) {
        add_template(
            world,
            object,
            template,
            is_whole,
            &mut manifest["spec"]["template"],
        );
    }
    omit_empty(&mut manifest);
    manifest
}

/// The template of a Deployment or ReplicaSet whose controller can read it.
pub(super) fn pod_template(object: &Object) -> Option<&PodTemplate> {
    match &object.facts {
        Facts::Deployment(facts) => Some(&facts.spec.template),
        Facts::ReplicaSet(facts) => Some(&facts.spec.template),
        _ => None,
    }
}

/// The fields that the object's [`Facts`] hold. Of `known_conditions`, those that are still true keep their details.
fn facts_json(world: &World, epoch: Epoch, object: &Object, known_conditions: &[Value]) -> Value {
    let names = &world.cluster().names;
    let text = |name: Name| (name != Name::EMPTY).then(|| names.text(name));
    let timestamp = |time: Option<Time>| time.map(|time| epoch.timestamp(time));
    let annotations = |annotations: &[(Name, Name)]| match annotations {
        [] => json!({}),
        _ => json!({ "annotations": pairs_json(names, annotations) }),
    };
    match &object.facts {
        Facts::Pod(pod) => {
            let (detail, mut conditions) = (pod.detail.as_deref(), known_conditions.to_vec());
            for condition in detail.iter().flat_map(|detail| detail.conditions.iter()) {
                let reason = text(condition.reason).filter(|_| condition.kind == Name::DISRUPTION_TARGET);
                let json = json!({ "type": text(condition.kind), "status": condition.status.text(), "reason": reason });
                match conditions.iter_mut().find(|known| known["type"] == json["type"]) {
                    Some(known) if known["status"] == json["status"] => {}
                    Some(known) => *known = json,
                    None => conditions.push(json),
                }
            }
            let mut json =
                json!({ "spec": { "nodeName": text(pod.node) }, "status": { "conditions": conditions } });
            if let Some(detail) = detail.filter(|detail| !detail.tolerations.is_empty()) {
                json["spec"]["tolerations"] = tolerations_json(names, &detail.tolerations);
            }
            json
        }
        Facts::Node(node) => {
            let mut json = json!({
                "spec": { "taints": taints_json(names, &node.taints), "unschedulable": node.unschedulable.then_some(true) },
            });
            let conditions = node.conditions.iter().map(|condition| {
                json!({
                    "type": text(condition.kind), "status": condition.status.text(), "reason": text(condition.reason),
                    "lastHeartbeatTime": timestamp(condition.last_heartbeat),
                    "lastTransitionTime": timestamp(condition.last_transition),
                })
            });
            if !node.conditions.is_empty() {
                json["status"]["conditions"] = conditions.collect();
            }
            json
        }
        Facts::Lease(lease) => json!({ "spec": { "renewTime": timestamp(lease.renew_time) } }),
        Facts::ReplicaSet(replica_set) => json!({
            "metadata": annotations(&replica_set.annotations),
            "spec": {
                "replicas": replica_set.spec.replicas,
                "selector": replica_set.spec.selector.as_ref().map(|label_selector| selector(names, label_selector)),
            },
            "status": { "conditions": conditions(world.cluster(), epoch, &replica_set.status.conditions) },
        }),
        Facts::Deployment(deployment) => json!({
            "metadata": annotations(&deployment.annotations),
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
        Facts::Revision(revision) => json!({ "revision": revision.number }),
        Facts::None | Facts::Namespace(_) | Facts::Crd(_) | Facts::IpAddress(_) | Facts::RevisedSet(_) => {
            json!({})
        }
    }
}

/// Brings `json` up to date with `template`, which a rollback changes without writing a manifest.
fn add_template(world: &World, object: &Object, template: &PodTemplate, is_whole: bool, json: &mut Value) {
    let names = &world.cluster().names;
    if !world.is_whole(object) {
        if let Some(replica_set) = current_replica_set(world, object, template) {
            *json = at(&stored_json(world, replica_set), "spec.template").clone();
        }
    } else if let Some(known) = world.cluster().contents.template_json(template) {
        match is_whole {
            true => *json = known,
            false => add_public_fields(&known, json),
        }
    }
    set(json, "metadata.labels", pairs_json(names, &template.labels));
}

/// The ReplicaSet that has the template of a Deployment which a client has written since the start.
fn current_replica_set<'w>(
    world: &'w World,
    deployment: &Object,
    template: &PodTemplate,
) -> Option<&'w Object> {
    let (names, manifest) = (&world.cluster().names, world.manifest(deployment)?);
    let is_initial = (world.cluster().contents.manifest(deployment.meta.uid))
        .is_some_and(|initial| initial.json == manifest.json);
    let hash_label = names
        .find(HASH_LABEL)
        .filter(|_| !is_initial && !manifest.is_inherited)?;
    let replica_sets = world.api().of_kind(world.cluster().kind_named(REPLICA_SET)?);
    replica_sets
        .map(|replica_set| &**replica_set)
        .find(|replica_set| {
            controller_of(replica_set).is_some_and(|owner| owner.uid == deployment.meta.uid)
                && pod_template(replica_set).is_some_and(|other| other.equals_ignoring(template, hash_label))
        })
}

/// Copies the parts of a dump's template that hold no secrets.
fn add_public_fields(template: &Value, json: &mut Value) {
    for path in [
        "metadata.annotations",
        "spec.terminationGracePeriodSeconds",
        "spec.tolerations",
    ] {
        set(json, path, at(template, path).clone());
    }
    for list in CONTAINER_LISTS {
        let containers = items(at(template, list)).iter().map(|container| {
            let mut shown = items(at(json, list)).iter();
            let shown = shown.find(|shown| shown["name"] == container["name"]);
            let mut shown = shown.cloned().unwrap_or_default();
            for field in ["name", "image", "imagePullPolicy", "restartPolicy"] {
                set(&mut shown, field, container[field].clone());
            }
            shown
        });
        let containers = containers.collect();
        set(json, list, containers);
    }
}

fn pairs_json(names: &Names, pairs: &[(Name, Name)]) -> Value {
    let pairs = pairs
        .iter()
        .map(|&(key, value)| (names.text(key), names.text(value)));
    pairs.collect()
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

fn tolerations_json(names: &Names, tolerations: &[Toleration]) -> Value {
    let text = |name: Name| (name != Name::EMPTY).then(|| names.text(name));
    let tolerations = tolerations.iter().map(|toleration| {
        // The variants of `TolerationOperator` are named as in the API, where `Equal` is the default.
        let operator =
            (toleration.operator != TolerationOperator::Equal).then(|| format!("{:?}", toleration.operator));
        json!({
            "key": text(toleration.key), "operator": operator, "value": text(toleration.value),
            "effect": text(toleration.effect), "tolerationSeconds": toleration.seconds,
        })
    });
    tolerations.collect()
}

/// Serializes taints, without `timeAdded`.
pub fn taints_json(names: &Names, taints: &[Taint]) -> Value {
    let taint_json = |taint: &Taint| {
        let fields = [
            ("key", taint.key),
            ("value", taint.value),
            ("effect", taint.effect),
        ]
        .into_iter();
        let fields = fields.filter(|(_, name)| *name != Name::EMPTY);
        Value::from_iter(fields.map(|(key, name)| (key, names.text(name))))
    };
    taints.iter().map(taint_json).collect()
}

/// Removes `null`, empty lists and empty annotations, as the API server does.
pub fn omit_empty(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.values_mut().for_each(omit_empty);
            fields.retain(|key, field| match field {
                Value::Array(entries) => !entries.is_empty(),
                Value::Object(entries) => !entries.is_empty() || key != "annotations",
                _ => !field.is_null(),
            });
        }
        Value::Array(entries) => entries.iter_mut().for_each(omit_empty),
        _ => {}
    }
}
