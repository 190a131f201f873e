//! `kubectl expose`.

use super::args::Args;
use super::client::Client;
use super::create::{int_or_string, pairs};
use super::jsonpath::find;
use super::manifest::{manifest, omit_empty};
use super::{Result, apply, select, usage_error};
use kubeloupe_core::controllers::internal::kinds::{
    DEPLOYMENT, POD, REPLICA_SET, REPLICATION_CONTROLLER, SERVICE,
};
use serde_json::{Value, json};

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    // Here, `--selector` is that of the new Service.
    for object in select::select(client, &args.without_flag("selector"), &args.positionals)?.objects {
        let source = manifest(client, object);
        let (spec, labels) = (&source["spec"], &source["metadata"]["labels"]);
        let (selector, ports_path) = match client.group_kind(object.kind) {
            POD => (labels, ".containers[*].ports[*]"),
            SERVICE => (&spec["selector"], ".ports[*]"),
            REPLICATION_CONTROLLER => (&spec["selector"], ".template.spec.containers[*].ports[*]"),
            DEPLOYMENT | REPLICA_SET => (
                &spec["selector"]["matchLabels"],
                ".template.spec.containers[*].ports[*]",
            ),
            (group, kind) => {
                return usage_error(format!("cannot expose a {kind}.{group}").trim_end_matches('.'));
            }
        };
        let selector = match args.string_flag("selector") {
            Some(text) => Value::from_iter(pairs(text.split(','))?),
            None if selector.is_object() => selector.clone(),
            None => return usage_error("couldn't retrieve selectors via --selector flag or introspection"),
        };
        let mut service = json!({
            "apiVersion": "v1", "kind": "Service",
            "metadata": { "name": args.string_flag("name").unwrap_or(client.text(object.meta.name)), "labels": labels },
            "spec": { "selector": selector, "type": args.string_flag("type"), "clusterIP": args.string_flag("cluster-ip") },
        });
        service["spec"]["ports"] = ports(args, find(spec, ports_path))?;
        omit_empty(&mut service);
        let kind = apply::resolve(client, args, "", &mut service)?;
        apply::write(client, "create", kind, &service)?;
        apply::report(client, args, kind, &service, "exposed")?;
    }
    Ok(())
}

/// The Service's ports: that of `--port`, or else those that the object declares.
fn ports(args: &Args, declared: Vec<&Value>) -> Result<Value> {
    let given = args
        .string_flag("port")
        .map(|port| json!({ "port": int_or_string(port) }));
    let sources = given.as_ref().map_or(declared, |port| vec![port]);
    if sources.is_empty() && args.string_flag("cluster-ip") != Some("None") {
        return usage_error("couldn't find port via --port flag or introspection");
    }
    let ports = (1..).zip(&sources).map(|(number, source)| {
        let port = source.get("containerPort").unwrap_or(&source["port"]);
        json!({
            "name": (sources.len() > 1).then(|| format!("port-{number}")), "port": port,
            "protocol": args.string_flag("protocol").or(source["protocol"].as_str()).unwrap_or("TCP"),
            "targetPort": args.string_flag("target-port").map_or(port.clone(), int_or_string),
        })
    });
    Ok(ports.collect())
}
