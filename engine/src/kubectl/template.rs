//! Reads the pod templates of workloads.

use super::client::Client;
use super::{Context, Error, Result};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::internal::kinds::{DEPLOYMENT, GroupKind, REPLICA_SET};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{DeploymentFacts, Facts, Object, ObjectKey};
use kubeloupe_formats::manifest::current;
use serde_json::Value;

pub(super) const CONTAINER_LISTS: [&str; 2] = ["initContainers", "containers"];

/// The fields of a Deployment whose rollouts are simulated. `command` names the command in the error.
pub(super) fn deployment<'o>(
    client: &Client<'_>,
    object: &'o Object,
    command: &str,
) -> Result<&'o DeploymentFacts> {
    match &object.facts {
        Facts::Deployment(facts) if client.context.world.config().runs(ControllerId::Deployment) => Ok(facts),
        _ => Err(Error::Simulator(tr!(
            client.context.lang,
            kubectl_rollout_not_simulated,
            command = command,
            object = client.qualified_name(object)
        ))),
    }
}

/// Fails unless the object's rollouts are simulated.
pub(super) fn check_rollouts(client: &Client<'_>, object: &Object, command: &str) -> Result {
    match super::revisions::are_simulated(client, object) {
        true => Ok(()),
        false => deployment(client, object, command).map(drop),
    }
}

/// The lists of containers in the template of a workload, as a pod spec. `None` if they were not kept.
pub(super) fn containers(client: &Client<'_>, object: &Object) -> Option<Value> {
    let Context { world, epoch, .. } = client.context;
    let is_whole = world.manifest(object).is_some_and(|manifest| manifest.is_whole);
    let has_template = matches!(
        object.facts,
        Facts::Deployment(_) | Facts::ReplicaSet(_) | Facts::RevisedSet(_)
    );
    let manifest =
        (has_template && (is_whole || world.is_whole(object))).then(|| current(world, epoch, object))?;
    let spec = &manifest["spec"]["template"]["spec"];
    spec["containers"][0]["name"]
        .is_string()
        .then(|| Value::from_iter(CONTAINER_LISTS.map(|list| (list, spec[list].clone()))))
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
    let fields = uids.find_map(|uid| client.cluster().sample_pod_fields(uid))?;
    Some(
        serde_json::from_str::<Value>(fields)
            .ok()?
            .get_mut("spec")?
            .take(),
    )
}
