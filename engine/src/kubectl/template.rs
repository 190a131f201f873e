//! Reads and patches the pod templates of Deployments.

use super::client::Client;
use super::manifest::array_items;
use super::{Error, Result};
use kubeloupe_core::controllers::kinds::{DEPLOYMENT, GroupKind, REPLICA_SET};
use kubeloupe_core::object::{DeploymentFacts, Facts, Object, ObjectKey, PodTemplate};
use kubeloupe_core::workloads::controller_of;
use serde_json::{Value, json};

pub(super) const CONTAINER_LISTS: [&str; 2] = ["initContainers", "containers"];

/// The fields of a Deployment whose rollouts are simulated. `command` names the command in the error.
pub(super) fn deployment<'o>(
    client: &Client<'_>,
    object: &'o Object,
    command: &str,
) -> Result<&'o DeploymentFacts> {
    match &object.facts {
        Facts::Deployment(facts) if client.context.world.config().deployment_controller => Ok(facts),
        _ => Err(Error::Simulator(tr!(
            client.context.lang,
            kubectl_rollout_not_simulated,
            command = command,
            object = client.qualified_name(object)
        ))),
    }
}

pub(super) fn stored(object: &Object) -> Option<&PodTemplate> {
    match &object.facts {
        Facts::Deployment(facts) => Some(&facts.spec.template),
        Facts::ReplicaSet(facts) => Some(&facts.spec.template),
        _ => None,
    }
}

/// The names, images and policies of a template's containers, as a pod spec. The other fields can hold secrets. `None` if the
/// template was not kept.
pub(super) fn containers(client: &Client<'_>, object: &Object) -> Option<Value> {
    let template = whole(client, object)?;
    let list = |list: &'static str| {
        let containers = array_items(&template["spec"][list]).iter().map(|container| {
            let fields = ["name", "image", "imagePullPolicy", "restartPolicy"];
            Value::from_iter(fields.map(|field| (field, container[field].clone())))
        });
        (list, Value::from_iter(containers))
    };
    Some(Value::from_iter(CONTAINER_LISTS.map(list)))
}

/// The whole template. `None` if it was not kept.
pub(super) fn whole(client: &Client<'_>, object: &Object) -> Option<Value> {
    // After a patch, a snapshot has a placeholder.
    let template = stored(object).filter(|_| !client.context.world.config().is_snapshot())?;
    client.cluster().names.template_json(template)
}

/// The controller of an object, if it exists and has this kind.
pub(super) fn controller<'a>(client: &Client<'a>, object: &Object, kind: GroupKind) -> Option<&'a Object> {
    let reference = controller_of(object)?;
    let owner = client.context.world.api().get(&ObjectKey {
        kind: client.cluster().kind_named(kind)?,
        namespace: object.meta.namespace,
        name: reference.name,
    })?;
    (owner.meta.uid == reference.uid).then_some(owner)
}

/// A pod spec with the containers of a pod that a simulated controller created: that of its controller's template, or
/// that of a pod which the same workload had in the snapshot.
pub(super) fn pod_spec(client: &Client<'_>, pod: &Object) -> Option<Value> {
    let replica_set = controller(client, pod, REPLICA_SET);
    if let Some(spec) = replica_set.and_then(|replica_set| containers(client, replica_set)) {
        return Some(spec);
    }
    let deployment = replica_set.and_then(|replica_set| controller(client, replica_set, DEPLOYMENT));
    let siblings = deployment.map(|deployment| client.controlled_by(deployment, REPLICA_SET));
    let sibling_uids = siblings
        .into_iter()
        .flatten()
        .map(|replica_set| replica_set.meta.uid);
    let mut uids = [controller_of(pod)?.uid].into_iter().chain(sibling_uids);
    let fields = uids.find_map(|uid| client.cluster().names.sample_pod_fields(uid))?;
    Some(
        serde_json::from_str::<Value>(fields)
            .ok()?
            .get_mut("spec")?
            .take(),
    )
}

/// Sends a strategic merge patch of a Deployment's template. Returns whether it changed the template.
pub(super) fn patch(client: &mut Client<'_>, object: &Object, changes: Value) -> Result<bool> {
    let template = |client: &Client<'_>| stored(client.updated_world.api().get(&object.key())?).cloned();
    let before = template(client);
    client.send(
        "patch",
        object,
        json!({ "type": "strategic", "spec": { "template": changes } }),
    )?;
    if template(client) == before {
        client.discard_last_action();
        return Ok(false);
    }
    if whole(client, object).is_none() {
        client.add_note(tr!(client.context.lang, kubectl_template_not_kept));
    }
    Ok(true)
}
