//! The columns of `kubectl get` that the simulation can fill (upstream: `pkg/printers/internalversion`).

use super::client::Client;
use super::jsonpath::plain_text;
use super::manifest::{array_items, is_whole, manifest};
use super::{autoscale, endpoints, job_status, pod_status, storage};
use kubeloupe_core::controllers::internal::kinds::{
    API_SERVICE, AUTOSCALER, CLAIM, CRD, CRON_JOB, DAEMON_SET, DEPLOYMENT, JOB, NAMESPACE, NODE, REPLICA_SET,
    REPLICATION_CONTROLLER, REVISION, SERVICE, STATEFUL_SET, VOLUME,
};
use kubeloupe_core::object::{Duration, Facts, Object};
use kubeloupe_formats::dump::Epoch;
use serde_json::Value;

/// A heading, and the value if it is known.
pub(super) type Cell<'h> = (&'h str, Option<String>);

/// The cells after `NAME`.
pub(super) fn cells(client: &Client<'_>, object: &Object, wide: bool) -> Vec<Cell<'static>> {
    let manifest = manifest(client, object);
    let (spec, status) = (&manifest["spec"], &manifest["status"]);
    let created_at = object.meta.creation_timestamp;
    let age = (
        "AGE",
        created_at.map(|created_at| human_duration(client.context.world.now() - created_at)),
    );
    if let Facts::Pod(facts) = &object.facts {
        let node = ("NODE", wide.then(|| comma_list(scalar_text(&spec["nodeName"]))));
        // Nothing is preempted, so no Pod has a nominated node.
        let none = (wide && client.context.world.is_whole(object)).then(|| "<none>".to_owned());
        let ip = scalar_text(&status["podIP"]).filter(|_| wide).or(none.clone());
        let gates = none.clone().filter(|_| spec["readinessGates"].is_null());
        return pod_status::cells(client, object, facts, &manifest)
            .into_iter()
            .chain([
                age,
                ("IP", ip),
                node,
                ("NOMINATED NODE", none),
                ("READINESS GATES", gates),
            ])
            .collect();
    }
    let phase = if object.meta.is_deleting() {
        Some("Terminating")
    } else {
        status["phase"].as_str()
    };
    let phase = ("STATUS", phase.map(str::to_owned));
    let join_with_slash = |left, right| Some(format!("{}/{}", scalar_text(left)?, scalar_text(right)?));
    let (kind, is_whole) = (client.group_kind(object.kind), is_whole(client, object));
    let mut cells = match kind {
        NAMESPACE => vec![phase, age],
        STATEFUL_SET => vec![
            (
                "READY",
                join_with_slash(&status["readyReplicas"], &spec["replicas"]),
            ),
            age,
        ],
        DAEMON_SET => vec![
            ("DESIRED", scalar_text(&status["desiredNumberScheduled"])),
            ("CURRENT", scalar_text(&status["currentNumberScheduled"])),
            ("READY", scalar_text(&status["numberReady"])),
            ("UP-TO-DATE", scalar_text(&status["updatedNumberScheduled"])),
            ("AVAILABLE", scalar_text(&status["numberAvailable"])),
            (
                "NODE SELECTOR",
                (is_whole || spec["template"].is_object())
                    .then(|| pairs_text(&spec["template"]["spec"]["nodeSelector"])),
            ),
            age,
        ],
        REVISION => {
            let owner = kubeloupe_core::controllers::workloads::controller_of(object);
            let owner = owner.map(|owner| {
                format!(
                    "{}.apps/{}",
                    client.text(owner.kind).to_lowercase(),
                    client.text(owner.name)
                )
            });
            vec![
                ("CONTROLLER", Some(comma_list(owner))),
                ("REVISION", scalar_text(&manifest["revision"])),
                age,
            ]
        }
        JOB => known_if(
            spec["template"].is_object(),
            job_status::job_cells(client, object, &manifest, age),
        ),
        AUTOSCALER => known_if(is_whole, autoscale::cells(&manifest, age)),
        CRON_JOB => known_if(is_whole, job_status::cron_job_cells(client, &manifest, age)),
        SERVICE => known_if(is_whole, endpoints::service_cells(spec, age, wide)),
        endpoints::ENDPOINTS => known_if(
            is_whole || endpoints::content(client, object).is_some(),
            endpoints::endpoints_cells(&manifest, age),
        ),
        endpoints::SLICE => known_if(
            manifest["addressType"].is_string(),
            endpoints::slice_cells(&manifest, age),
        ),
        ("", "ResourceQuota") => known_if(is_whole || status["hard"].is_object(), quota_cells(status, age)),
        ("", "ConfigMap" | "Secret") => data_cells(client, object, &manifest, age),
        storage::STORAGE_CLASS => known_if(is_whole, storage::class_cells(&manifest, age)),
        DEPLOYMENT => vec![
            (
                "READY",
                join_with_slash(&status["readyReplicas"], &spec["replicas"]),
            ),
            ("UP-TO-DATE", scalar_text(&status["updatedReplicas"])),
            (
                "AVAILABLE",
                scalar_text(&spec["replicas"]).and(scalar_text(&status["availableReplicas"])),
            ),
            age,
        ],
        REPLICA_SET | REPLICATION_CONTROLLER => vec![
            ("DESIRED", scalar_text(&spec["replicas"])),
            ("CURRENT", scalar_text(&status["replicas"])),
            ("READY", scalar_text(&status["readyReplicas"])),
            age,
        ],
        NODE => node_cells(client, object, &manifest, age, wide),
        CLAIM | VOLUME => storage::cells(client.context.world.is_whole(object), &manifest, phase, age),
        kubeloupe_core::controllers::eviction::BUDGET => {
            let limit = |field| scalar_text(&spec[field]).or(Some("N/A".into()));
            vec![
                ("MIN AVAILABLE", limit("minAvailable")),
                ("MAX UNAVAILABLE", limit("maxUnavailable")),
                ("ALLOWED DISRUPTIONS", scalar_text(&status["disruptionsAllowed"])),
                age,
            ]
        }
        API_SERVICE => {
            let (service, condition) = (&spec["service"], &status["conditions"][0]);
            let available =
                scalar_text(&condition["status"]).map(|status| match condition["reason"].as_str() {
                    Some(reason) => format!("{status} ({reason})"),
                    None => status,
                });
            let service = join_with_slash(&service["namespace"], &service["name"]);
            vec![
                ("SERVICE", service.or(Some("Local".into()))),
                ("AVAILABLE", available),
                age,
            ]
        }
        CRD | ("", "LimitRange") => vec![(
            "CREATED AT",
            scalar_text(&manifest["metadata"]["creationTimestamp"]),
        )],
        _ => vec![age],
    };
    if wide && kind == CRON_JOB {
        let [containers, images, _] = template_cells(&spec["jobTemplate"]["spec"]);
        cells.extend([
            containers,
            images,
            ("SELECTOR", is_whole.then(|| "<none>".into())),
        ]);
    } else if wide && kind == REPLICATION_CONTROLLER {
        let [containers, images, _] = template_cells(spec);
        cells.extend([
            containers,
            images,
            ("SELECTOR", spec.get("selector").map(pairs_text)),
        ]);
    } else if wide && matches!(kind, DEPLOYMENT | REPLICA_SET | DAEMON_SET | STATEFUL_SET | JOB) {
        cells.extend(
            template_cells(spec)
                .into_iter()
                .filter(|cell| (kind, cell.0) != (STATEFUL_SET, "SELECTOR")),
        );
    }
    cells
}

/// Leaves only the age, unless the object has the fields that the cells need.
fn known_if(is_known: bool, mut cells: Vec<Cell<'static>>) -> Vec<Cell<'static>> {
    cells
        .iter_mut()
        .filter(|cell| !is_known && cell.0 != "AGE")
        .for_each(|cell| cell.1 = None);
    cells
}

/// The cells of a ConfigMap or a Secret.
fn data_cells(
    client: &Client<'_>,
    object: &Object,
    manifest: &Value,
    age: Cell<'static>,
) -> Vec<Cell<'static>> {
    let count = |field| manifest[field].as_object().map_or(0, |entries| entries.len());
    let is_secret = manifest["kind"] == "Secret";
    // A simulated cluster has no certificate to publish.
    let has_certificate = !is_secret && manifest["metadata"]["name"] == "kube-root-ca.crt";
    let count = (count("data") + count("binaryData")).max(has_certificate.into());
    let secret_type = is_secret.then(|| manifest["type"].as_str().unwrap_or("Opaque").to_owned());
    let world = client.context.world;
    known_if(
        world.is_whole(object),
        vec![("TYPE", secret_type), ("DATA", Some(count.to_string())), age],
    )
}

fn quota_cells(status: &Value, age: Cell<'static>) -> Vec<Cell<'static>> {
    let [requests, limits] = [false, true].map(|is_limit| {
        let hard = status["hard"]
            .as_object()
            .into_iter()
            .flatten()
            .filter(|(name, _)| name.starts_with("limits.") == is_limit);
        let entries = hard.map(|(name, limit)| {
            format!(
                "{name}: {}/{}",
                status["used"][name].as_str().unwrap_or("<unknown>"),
                plain_text(limit)
            )
        });
        Some(Vec::from_iter(entries).join(", "))
    });
    vec![("REQUEST", requests), ("LIMIT", limits), age]
}

/// Writes a mapping as `a=1,b=2`.
pub(super) fn pairs_text(pairs: &Value) -> String {
    comma_list(
        pairs
            .as_object()
            .into_iter()
            .flatten()
            .map(|(key, value)| format!("{key}={}", plain_text(value))),
    )
}

/// The time since an API timestamp.
pub(super) fn age_since(client: &Client<'_>, timestamp: &Value) -> Option<String> {
    let unix_ns = Epoch::parse(timestamp.as_str()?)?
        .unix_s
        .saturating_mul(1_000_000_000);
    Some(human_duration(
        client.context.world.now() - client.context.epoch.time(unix_ns),
    ))
}

fn template_cells(spec: &Value) -> [Cell<'static>; 3] {
    let containers = array_items(&spec["template"]["spec"]["containers"]);
    let column = |field: &str| {
        let values: Option<Vec<_>> = containers
            .iter()
            .map(|container| scalar_text(&container[field]))
            .collect();
        values.filter(|values| !values.is_empty()).map(comma_list)
    };
    let selector = &spec["selector"];
    let labels = selector
        .get("matchLabels")
        .filter(|_| selector["matchExpressions"].is_null())
        .map(pairs_text);
    [
        ("CONTAINERS", column("name")),
        ("IMAGES", column("image")),
        ("SELECTOR", labels),
    ]
}

pub(super) fn scalar_text(value: &Value) -> Option<String> {
    value
        .as_str()
        .map(str::to_owned)
        .or_else(|| Some(value.as_i64()?.to_string()))
}

pub(super) fn comma_list(items: impl IntoIterator<Item = String>) -> String {
    items
        .into_iter()
        .reduce(|list, item| list + "," + &item)
        .unwrap_or_else(|| "<none>".into())
}

/// Upstream: `printNode`. A simulated kubelet has the cluster's version, and reports nothing about its machine.
fn node_cells(
    client: &Client<'_>,
    node: &Object,
    manifest: &Value,
    age: Cell<'static>,
    wide: bool,
) -> Vec<Cell<'static>> {
    let (status, is_simulated) = (&manifest["status"], client.context.world.is_whole(node));
    let or_default =
        |value: &Value, default: &str| scalar_text(value).or(is_simulated.then(|| default.into()));
    let info = |field: &str| or_default(&status["nodeInfo"][field], "<unknown>").filter(|_| wide);
    let address = |address_type: &str| {
        let mut addresses = array_items(&status["addresses"]).iter();
        let found = addresses.find(|address| address["type"] == address_type);
        or_default(found.map_or(&Value::Null, |found| &found["address"]), "<none>").filter(|_| wide)
    };
    let version = format!("v1.{}.0", client.cluster().minor);
    vec![
        ("STATUS", node_status(manifest)),
        ("ROLES", Some(roles(&manifest["metadata"]["labels"]))),
        age,
        (
            "VERSION",
            or_default(&status["nodeInfo"]["kubeletVersion"], &version),
        ),
        ("INTERNAL-IP", address("InternalIP")),
        ("EXTERNAL-IP", address("ExternalIP")),
        ("OS-IMAGE", info("osImage")),
        ("KERNEL-VERSION", info("kernelVersion")),
        ("CONTAINER-RUNTIME", info("containerRuntimeVersion")),
    ]
}

fn node_status(node: &Value) -> Option<String> {
    let ready = array_items(&node["status"]["conditions"])
        .iter()
        .find(|condition| condition["type"] == "Ready")?;
    let status = if ready["status"] == "True" {
        "Ready"
    } else {
        "NotReady"
    };
    Some(if node["spec"]["unschedulable"] == true {
        format!("{status},SchedulingDisabled")
    } else {
        status.into()
    })
}

pub(super) fn roles(labels: &Value) -> String {
    comma_list(
        labels
            .as_object()
            .into_iter()
            .flatten()
            .filter_map(|(key, value)| match key.as_str() {
                "kubernetes.io/role" => scalar_text(value),
                _ => key.strip_prefix("node-role.kubernetes.io/").map(str::to_owned),
            }),
    )
}

/// Formats an age like apimachinery's `HumanDuration`.
pub(super) fn human_duration(age: Duration) -> String {
    let seconds = age.0.max(0) / Duration::from_secs(1).0;
    let (minutes, hours, days) = (seconds / 60, seconds / 3_600, seconds / 86_400);
    let format_remainder = |count: i64, unit: char| {
        if count == 0 {
            String::new()
        } else {
            format!("{count}{unit}")
        }
    };
    match (minutes, hours, days / 365) {
        (..2, ..) => format!("{seconds}s"),
        (..10, ..) => format!("{minutes}m{}", format_remainder(seconds % 60, 's')),
        (_, ..3, _) => format!("{minutes}m"),
        (_, ..8, _) => format!("{hours}h{}", format_remainder(minutes % 60, 'm')),
        (_, ..48, _) => format!("{hours}h"),
        (_, ..192, _) => format!("{days}d{}", format_remainder(hours % 24, 'h')),
        (.., ..2) => format!("{days}d"),
        (.., years @ ..8) => format!("{years}y{}", format_remainder(days % 365, 'd')),
        (.., years) => format!("{years}y"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn older_ages_are_less_precise() {
        let ages = [
            119,
            120,
            599,
            601,
            10_860,
            28_860,
            176_400,
            694_800,
            63_158_400,
            252_374_400,
        ];
        let ages = ages.map(|seconds| human_duration(Duration::from_secs(seconds)));
        assert_eq!(ages.join(" "), "119s 2m 9m59s 10m 3h1m 8h 2d1h 8d 2y1d 8y");
    }
}
