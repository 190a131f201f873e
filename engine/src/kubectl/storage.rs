//! The columns of claims, volumes and StorageClasses, and why a claim is not bound.

use super::client::Client;
use super::columns::{Cell, scalar_text};
use super::manifest::{array_items, manifest};
use super::select;
use kubeloupe_core::controllers::internal::kinds::VOLUME;
use kubeloupe_core::object::Object;
use serde_json::Value;

pub(super) const STORAGE_CLASS: (&str, &str) = ("storage.k8s.io", "StorageClass");

/// The manifest of the cluster-scoped object that a field names.
fn named(client: &Client<'_>, kind: (&str, &str), name: &Value) -> Option<Value> {
    Some(manifest(
        client,
        select::find(
            client.context.world,
            client.cluster().kind_named(kind)?,
            "",
            name.as_str()?,
        )?,
    ))
}

/// Gives a bound claim the capacity and the access modes of its volume.
pub(super) fn complete_claim(client: &Client<'_>, claim: &mut Value) {
    if let Some(volume) =
        named(client, VOLUME, &claim["spec"]["volumeName"]).filter(|_| claim["status"]["phase"] == "Bound")
    {
        for key in ["accessModes", "capacity"] {
            claim["status"][key] = volume["spec"][key].clone();
        }
    }
}

/// The type, reason and message of the binder's Event about a Pending claim (upstream: `syncUnboundClaim`).
pub(super) fn claim_event(client: &Client<'_>, claim: &Value) -> Option<[String; 3]> {
    let class_name = &claim["spec"]["storageClassName"];
    let event =
        match (claim["status"]["phase"] == "Pending").then(|| named(client, STORAGE_CLASS, class_name))? {
            Some(class) if class["volumeBindingMode"] == "WaitForFirstConsumer" => [
                "Normal",
                "WaitForFirstConsumer",
                "waiting for first consumer to be created before binding",
            ],
            Some(_) => return None,
            None if class_name.is_null() || class_name == "" => [
                "Normal",
                "FailedBinding",
                "no persistent volumes available for this claim and no storage class is set",
            ],
            None => [
                "Warning",
                "ProvisioningFailed",
                &format!("storageclass.storage.k8s.io {class_name} not found"),
            ],
        };
    Some(event.map(str::to_owned))
}

fn access_modes(modes: &Value) -> Option<String> {
    let names = [
        ("ReadWriteOnce", "RWO"),
        ("ReadOnlyMany", "ROX"),
        ("ReadWriteMany", "RWX"),
        ("ReadWriteOncePod", "RWOP"),
    ];
    let listed = names
        .iter()
        .filter(|name| array_items(modes).iter().any(|mode| mode == name.0));
    modes
        .is_array()
        .then(|| Vec::from_iter(listed.map(|name| name.1)).join(","))
}

/// The cells of a claim or a volume. If its fields are known, a missing value is empty, and not unknown.
pub(super) fn cells(
    is_whole: bool,
    manifest: &Value,
    phase: Cell<'static>,
    age: Cell<'static>,
) -> Vec<Cell<'static>> {
    let (spec, status, is_known) = (
        &manifest["spec"],
        &manifest["status"],
        is_whole
            || manifest["spec"]["accessModes"].is_array()
                && (manifest["spec"]["volumeName"].is_null() || manifest["status"]["capacity"].is_object()),
    );
    let class = ("STORAGECLASS", scalar_text(&spec["storageClassName"]));
    let attributes = (
        "VOLUMEATTRIBUTESCLASS",
        scalar_text(&spec["volumeAttributesClassName"]).or(is_known.then(|| "<unset>".into())),
    );
    let size = |section: &Value| {
        [
            ("CAPACITY", scalar_text(&section["capacity"]["storage"])),
            ("ACCESS MODES", access_modes(&section["accessModes"])),
        ]
    };
    let cells = if manifest["kind"] == VOLUME.1 {
        let claim = ["namespace", "name"].map(|key| spec["claimRef"][key].as_str());
        let claim = (
            "CLAIM",
            claim[0]
                .zip(claim[1])
                .map(|(namespace, name)| format!("{namespace}/{name}")),
        );
        let policy = (
            "RECLAIM POLICY",
            scalar_text(&spec["persistentVolumeReclaimPolicy"]),
        );
        [
            &size(spec)[..],
            &[policy, phase, claim, class, attributes, ("REASON", None)],
        ]
        .concat()
    } else {
        [
            [phase, ("VOLUME", scalar_text(&spec["volumeName"]))],
            size(status),
            [class, attributes],
        ]
        .concat()
    };
    let cells = cells
        .into_iter()
        .map(|(heading, text)| (heading, text.or(is_known.then(String::new))));
    cells.chain([age]).collect()
}

pub(super) fn class_cells(class: &Value, age: Cell<'static>) -> Vec<Cell<'static>> {
    vec![
        ("PROVISIONER", scalar_text(&class["provisioner"])),
        (
            "RECLAIMPOLICY",
            scalar_text(&class["reclaimPolicy"]).or(Some("Delete".into())),
        ),
        (
            "VOLUMEBINDINGMODE",
            scalar_text(&class["volumeBindingMode"]).or(Some("Immediate".into())),
        ),
        (
            "ALLOWVOLUMEEXPANSION",
            Some((class["allowVolumeExpansion"] == true).to_string()),
        ),
        age,
    ]
}

/// What follows the name of the default StorageClass in a table.
pub(super) fn default_mark(client: &Client<'_>, object: &Object) -> &'static str {
    let is_default = client.group_kind(object.kind) == STORAGE_CLASS
        && manifest(client, object)["metadata"]["annotations"]["storageclass.kubernetes.io/is-default-class"]
            == "true";
    if is_default { " (default)" } else { "" }
}
