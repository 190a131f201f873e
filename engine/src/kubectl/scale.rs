//! `kubectl scale`.

use super::args::Args;
use super::client::Client;
use super::select::select;
use super::{Error, Result, usage_error};
use kubeloupe_core::controllers::kinds::{DEPLOYMENT, REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET};
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_core::sim::World;
use serde_json::json;

const MAX_REPLICAS: i64 = 1_000;

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let replicas = match args.integer_flag("replicas") {
        None => return usage_error(r#"required flag(s) "replicas" not set"#),
        Some(..0) => {
            return usage_error(
                "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0",
            );
        }
        Some(replicas) => replicas,
    };
    let objects = select(client, args, &args.positionals)?.objects;
    if objects.is_empty() {
        let last_error = client.errors.pop().unwrap_or_default();
        return usage_error(&format!(
            "no objects passed to scale{}",
            last_error.trim_start_matches("Error from server (NotFound):")
        ));
    }
    for object in objects {
        let cluster = client.cluster();
        let scalable_kinds = [DEPLOYMENT, REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET];
        if !cluster.kinds.get(object.kind).custom
            && !scalable_kinds
                .iter()
                .any(|kind| cluster.is_kind(object.kind, *kind))
        {
            return Err(Error::Kubectl(
                "Error from server (NotFound): the server could not find the requested resource".into(),
            ));
        }
        check_replicas(client, object, replicas)?;
        client.send("scale", object, json!({ "replicas": replicas }))?;
        client.print(format!("{} scaled", client.qualified_name(object)));
    }
    Ok(())
}

/// Whether a running controller reads the object's `spec.replicas`.
pub(super) fn is_scalable(world: &World, object: &Object) -> bool {
    let is_running = |controller| {
        world
            .config()
            .selected()
            .is_some_and(|controllers| controllers.contains(controller))
    };
    matches!(object.facts, Facts::Deployment(_) | Facts::ReplicaSet(_))
        || world.cluster().is_kind(object.kind, STATEFUL_SET)
            && is_running("statefulset")
            && world.fields(object)["spec"]["template"].is_object()
}

/// Fails unless the simulation can give the object this many replicas.
pub(super) fn check_replicas(client: &Client<'_>, object: &Object, replicas: i64) -> Result {
    let lang = client.context.lang;
    if !is_scalable(client.context.world, object) {
        return Err(Error::Simulator(tr!(
            lang,
            kubectl_not_scalable,
            object = client.qualified_name(object)
        )));
    }
    if replicas > MAX_REPLICAS {
        return Err(Error::Simulator(tr!(
            lang,
            kubectl_max_replicas,
            limit = MAX_REPLICAS
        )));
    }
    Ok(())
}
