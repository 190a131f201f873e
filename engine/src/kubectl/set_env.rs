//! `kubectl set env`.

use super::args::Args;
use super::client::Client;
use super::manifest::array_items;
use super::{Error, Result, label, select, template};
use serde_json::{Value, json};

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let (resources, changes) =
        label::parse(args, "environment", |_| "a variable in the same command".into())?;
    let variables = Vec::from_iter(changes.iter().map(|(name, value)| match value {
        Some(value) => json!({ "name": name, "value": value }),
        None => json!({ "name": name, "$patch": "delete" }),
    }));
    for object in select::select(client, args, resources)?.objects {
        template::check_rollouts(client, object, args.verb.name())?;
        let spec = template::containers(client, object);
        let spec =
            spec.ok_or_else(|| Error::Simulator(tr!(client.context.lang, kubectl_env_not_kept).into()))?;
        let containers = array_items(&spec["containers"]).iter();
        let containers: Value = containers
            .map(|container| json!({ "name": container["name"], "env": in_order(&variables, array_items(&container["env"])) }))
            .collect();
        if client.patch(
            object,
            "strategic",
            json!({ "spec": { "template": { "spec": { "containers": containers } } } }),
        )? {
            client.print(format!("{} env updated", client.qualified_name(object)));
        }
    }
    Ok(())
}

/// The entries of a patch that appends the new variables (upstream: `updateEnv`). A patch puts a new entry after the one
/// that it lists before, so it also names the last variable that remains.
fn in_order(variables: &[Value], existing: &[Value]) -> Vec<Value> {
    let (mut entries, new): (Vec<_>, Vec<_>) = variables
        .iter()
        .cloned()
        .partition(|variable| existing.iter().any(|other| other["name"] == variable["name"]));
    let remains = |variable: &&Value| {
        !entries
            .iter()
            .any(|entry| entry["name"] == variable["name"] && entry["$patch"] == "delete")
    };
    let last = existing.iter().rfind(remains).filter(|_| !new.is_empty());
    entries.extend(
        last.map(|variable| json!({ "name": variable["name"] }))
            .into_iter()
            .chain(new),
    );
    entries
}
