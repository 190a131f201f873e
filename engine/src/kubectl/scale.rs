//! `kubectl scale`.

use super::args::Args;
use super::client::{Client, MAX_REPLICAS};
use super::manifest::manifest;
use super::select::select;
use super::{Error, Result, usage_error};
use kubeloupe_core::controllers::internal::kinds::{
    DEPLOYMENT, REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET,
};
use kubeloupe_core::object::Facts;
use serde_json::json;

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let replicas = match args.integer_flag("replicas") {
        None => return usage_error(r#"required flag(s) "replicas" not set"#),
        Some(..0) => {
            return usage_error(
                "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0",
            );
        }
        Some(replicas) if replicas > MAX_REPLICAS => {
            return Err(Error::Simulator(tr!(
                client.context.lang,
                kubectl_max_replicas,
                limit = MAX_REPLICAS
            )));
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
        let current = manifest(client, object)["spec"]["replicas"].as_i64().unwrap_or(1);
        if let Some(expected) = args
            .integer_flag("current-replicas")
            .filter(|count| ![-1, current].contains(count))
        {
            return usage_error(&format!("Expected replicas to be {expected}, was {current}"));
        }
        match object.facts {
            Facts::Deployment(_) | Facts::ReplicaSet(_) => {
                client.send("scale", object, json!({ "replicas": replicas }))?;
                if client.change_cause.is_some() {
                    client.patch(object, "merge", json!({}))?;
                }
            }
            _ => drop(client.patch(object, "merge", json!({ "spec": { "replicas": replicas } }))?),
        }
        client.print(format!("{} scaled", client.qualified_name(object)));
    }
    Ok(())
}
