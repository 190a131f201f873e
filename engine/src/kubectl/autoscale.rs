//! `kubectl autoscale`, and how a HorizontalPodAutoscaler is shown. No metric is ever known.

use super::args::Args;
use super::client::Client;
use super::columns::{Cell, scalar_text};
use super::manifest::{array_items, manifest, omit_empty};
use super::{Result, apply, select, usage_error};
use kubeloupe_core::controllers::internal::kinds::{
    DEPLOYMENT, REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET,
};
use kubeloupe_core::controllers::internal::{AUTOSCALER_SYNC_PERIOD, milli_value};
use kubeloupe_core::object::Object;
use serde_json::{Value, json};

const SCALABLE_KINDS: [(&str, &str); 4] = [DEPLOYMENT, REPLICA_SET, REPLICATION_CONTROLLER, STATEFUL_SET];

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let percentage = args.string_flag("cpu-percent").map(|number| format!("{number}%"));
    if percentage.is_some() {
        client.warn("Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).");
    }
    let min = args.integer_flag("min").filter(|&min| min > 0);
    let max = match (args.integer_flag("max"), min) {
        (None, _) => return usage_error(r#"required flag(s) "max" not set"#),
        (Some(max @ ..1), _) => {
            return usage_error(&format!(
                "--max=MAXPODS is required and must be at least 1, max: {max}"
            ));
        }
        (Some(max), Some(min)) if max < min => {
            return usage_error(&format!(
                "--max=MAXPODS must be larger or equal to --min=MINPODS, max: {max}, min: {min}"
            ));
        }
        _ if percentage.is_some() && args.string_flag("cpu").is_some() => {
            return usage_error("--cpu-percent and --cpu are mutually exclusive");
        }
        (Some(max), _) => max,
    };
    let targets = [
        ("cpu", args.string_flag("cpu").or(percentage.as_deref()), "m"),
        ("memory", args.string_flag("memory"), "Mi"),
    ];
    let metrics = targets
        .iter()
        .filter_map(|&(resource, text, unit)| Some(metric(resource, text?, unit)));
    let metrics: Vec<_> = metrics.collect::<Result<_>>()?;
    for object in select::select(client, args, &args.positionals)?.objects {
        let (kind, name) = (
            client.cluster().kinds.get(object.kind),
            client.text(object.meta.name),
        );
        let (version, kind_name) = (client.text(kind.preferred_api_version()), client.text(kind.kind));
        if !SCALABLE_KINDS.contains(&client.group_kind(object.kind)) {
            let (group, resource) = (
                if version.contains('/') { "" } else { "/" },
                client.text(kind.resource),
            );
            return usage_error(&format!(
                "cannot autoscale a {kind_name}: could not find scale subresource for {group}{version}, Resource={resource} in discovery information"
            ));
        }
        let target = json!({ "apiVersion": version, "kind": kind_name, "name": name });
        let mut autoscaler = json!({
            "apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
            "metadata": { "name": args.string_flag("name").unwrap_or(name) },
            "spec": { "maxReplicas": max, "metrics": metrics, "minReplicas": min, "scaleTargetRef": target },
        });
        omit_empty(&mut autoscaler);
        let mut sent = autoscaler.clone();
        sent["metadata"]["namespace"] = client.text(object.meta.namespace).into();
        let kind = apply::resolve(client, args, "", &mut sent)?;
        if args.string_flag("dry-run") == Some("client") {
            autoscaler["status"] = json!({ "currentMetrics": null, "desiredReplicas": 0 });
            apply::report(client, args, kind, &autoscaler, "autoscaled")?;
        } else {
            apply::write(client, "create", kind, &sent)?;
            apply::report(client, args, kind, &sent, "autoscaled")?;
        }
    }
    Ok(())
}

/// The metric for a percentage or an amount. A plain number is in `unit`.
fn metric(resource: &str, text: &str, unit: &str) -> Result<Value> {
    let target = match text.strip_suffix('%').map(str::parse::<u32>) {
        Some(Ok(percentage)) => json!({ "averageUtilization": percentage, "type": "Utilization" }),
        None if text.parse::<u64>().is_ok() => {
            json!({ "averageValue": format!("{text}{unit}"), "type": "AverageValue" })
        }
        None if milli_value(&text.into()).is_some() => {
            json!({ "averageValue": text, "type": "AverageValue" })
        }
        _ => return usage_error(&format!("invalid resource {resource} value: {text}")),
    };
    Ok(json!({ "resource": { "name": resource, "target": target }, "type": "Resource" }))
}

/// Adds the replicas of the target, which the controller first reads one period after the autoscaler's creation.
pub(super) fn complete(client: &Client<'_>, autoscaler: &Object, own: &mut Value) {
    let (world, reference) = (client.context.world, &own["spec"]["scaleTargetRef"]);
    let target = SCALABLE_KINDS
        .into_iter()
        .find(|kind| reference["kind"] == kind.1)
        .and_then(|kind| {
            select::find(
                world,
                client.cluster().kind_named(kind)?,
                client.text(autoscaler.meta.namespace),
                reference["name"].as_str()?,
            )
        });
    let is_synced = autoscaler
        .meta
        .creation_timestamp
        .is_none_or(|time| time + AUTOSCALER_SYNC_PERIOD <= world.now());
    let replicas = target
        .filter(|_| is_synced)
        .and_then(|target| manifest(client, target)["spec"]["replicas"].as_u64());
    own["status"] = json!({ "currentReplicas": replicas, "desiredReplicas": replicas.unwrap_or(0) });
}

/// Upstream: `printHorizontalPodAutoscaler`.
pub(super) fn cells(manifest: &Value, age: Cell<'static>) -> Vec<Cell<'static>> {
    let (spec, target) = (&manifest["spec"], &manifest["spec"]["scaleTargetRef"]);
    let metric = |metric: &Value| {
        let source = ["resource", "containerResource", "pods", "object", "external"]
            .iter()
            .find_map(|key| metric.get(key))?;
        let percentage = scalar_text(&source["target"]["averageUtilization"]).map(|number| number + "%");
        let amount = percentage.or_else(|| {
            ["averageValue", "value"]
                .iter()
                .find_map(|key| scalar_text(&source["target"][key]))
        })?;
        Some(format!(
            "{}<unknown>/{amount}",
            source["name"]
                .as_str()
                .map_or(String::new(), |name| format!("{name}: "))
        ))
    };
    let targets = match Vec::from_iter(array_items(&spec["metrics"]).iter().filter_map(metric)) {
        none if none.is_empty() => format!(
            "cpu: <unknown>/{}%",
            spec["targetCPUUtilizationPercentage"].as_u64().unwrap_or(80)
        ),
        many if many.len() > 2 => format!("{} + {} more...", many[..2].join(", "), many.len() - 2),
        few => few.join(", "),
    };
    vec![
        (
            "REFERENCE",
            target["kind"]
                .as_str()
                .zip(target["name"].as_str())
                .map(|(kind, name)| format!("{kind}/{name}")),
        ),
        ("TARGETS", Some(targets)),
        ("MINPODS", scalar_text(&spec["minReplicas"])),
        ("MAXPODS", scalar_text(&spec["maxReplicas"])),
        (
            "REPLICAS",
            scalar_text(&manifest["status"]["currentReplicas"]).or(Some("0".into())),
        ),
        age,
    ]
}
