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
            .map(|container| json!({ "name": container["name"], "env": variables }))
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
