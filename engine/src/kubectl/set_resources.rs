//! `kubectl set resources`.

use super::args::{Args, unsupported_error};
use super::client::Client;
use super::manifest::array_items;
use super::{Error, Result, select, template, usage_error};
use serde_json::{Value, json};

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let (lang, wanted, mut resources) = (
        client.context.lang,
        args.string_flag("containers").unwrap_or("*"),
        Value::Null,
    );
    for list in ["limits", "requests"] {
        for pair in args.list(list) {
            let Some((name, quantity)) = pair.split_once('=') else {
                return usage_error(&format!(
                    "invalid argument syntax {pair}, expected <resource>=<value>"
                ));
            };
            resources[list][name] = quantity.into();
        }
    }
    if resources.is_null() {
        return usage_error(
            "you must specify an update to requests or limits (in the form of --requests/--limits)",
        );
    } else if wanted != "*" && wanted.contains('*') {
        return Err(unsupported_error(&format!("--containers={wanted}"), lang));
    }
    for object in select::select(client, args, &args.positionals)?.objects {
        template::check_rollouts(client, object, args.verb.name())?;
        let old = template::containers(client, object)
            .ok_or_else(|| Error::Simulator(tr!(lang, kubectl_containers_not_kept).into()))?;
        let mut spec = Value::Null;
        for list in template::CONTAINER_LISTS {
            let chosen = array_items(&old[list])
                .iter()
                .filter(|container| wanted == "*" || container["name"] == wanted);
            let changes = Vec::from_iter(
                chosen.map(|container| json!({ "name": container["name"], "resources": resources })),
            );
            if !changes.is_empty() {
                spec[list] = changes.into();
            }
        }
        if spec.is_null() {
            return usage_error(&format!("unable to find container named {wanted}"));
        } else if client.patch(
            object,
            "strategic",
            json!({ "spec": { "template": { "spec": spec } } }),
        )? {
            client.print(format!(
                "{} resource requirements updated",
                client.qualified_name(object)
            ));
        }
    }
    Ok(())
}
