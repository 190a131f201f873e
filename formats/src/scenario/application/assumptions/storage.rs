//! Finds the classes and volumes without which an application's claims would stay Pending.

use super::demand::pod_count;
use super::note;
use crate::error::imported::{ImportNote, Subject, object_name};
use crate::manifest::diff::items;
use crate::scenario::application::entry::pod_template;
use crate::scenario::application::namespaces::{name_of, namespace_of, text};
use kubeloupe_core::Map;
use kubeloupe_core::object::internal::Authorship;
use serde_json::{Value, json};

/// A claim that is listed, or that a controller creates from a template.
pub(super) struct Claim<'m> {
    pub(super) manifest: Value,
    /// The workloads that mount it, or else the claim itself.
    users: Vec<&'m Value>,
}

pub(super) fn claims(objects: &[Value]) -> Vec<Claim<'_>> {
    let (mut claims, mut users) = (Vec::new(), Map::<_, Vec<_>>::default());
    for object in objects {
        let Some(template) = pod_template(object) else {
            continue;
        };
        let namespace = namespace_of(object);
        let mut add = |name: String, template: &Value| {
            let metadata = json!({ "namespace": namespace, "name": name });
            let manifest =
                json!({ "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": template["spec"] });
            claims.push(Claim {
                manifest,
                users: vec![object],
            });
        };
        for volume in items(&template["spec"]["volumes"]) {
            if let Some(name) = volume["persistentVolumeClaim"]["claimName"].as_str() {
                users.entry((namespace, name)).or_default().push(object);
            } else if let Some(template) = volume["ephemeral"].get("volumeClaimTemplate") {
                add(format!("{}-{}", name_of(object), text(&volume["name"])), template);
            }
        }
        for template in items(&object["spec"]["volumeClaimTemplates"]) {
            for ordinal in 0..pod_count(object).unwrap_or(0).max(1) {
                add(
                    format!("{}-{}-{ordinal}", name_of(template), name_of(object)),
                    template,
                );
            }
        }
    }
    for claim in objects
        .iter()
        .filter(|object| object["kind"] == "PersistentVolumeClaim")
    {
        let users = users
            .swap_remove(&(namespace_of(claim), name_of(claim)))
            .unwrap_or(vec![claim]);
        claims.push(Claim {
            manifest: claim.clone(),
            users,
        });
    }
    claims
}

/// A claim without a class would get the default one, and could then not bind the volume that it names. Such manifests
/// are written for a cluster whose default is the class of that volume, or that has no default.
pub(super) fn match_named_volumes(objects: &mut [Value]) -> Vec<ImportNote> {
    let volumes = objects
        .iter()
        .filter(|object| object["kind"] == "PersistentVolume");
    let classes = Map::from_iter(volumes.map(|volume| {
        (
            name_of(volume).to_owned(),
            text(&volume["spec"]["storageClassName"]).to_owned(),
        )
    }));
    let default_class = default_class(objects).to_owned();
    let notes = objects.iter_mut().filter_map(|claim| {
        (claim["kind"] == "PersistentVolumeClaim" && claim["spec"]["storageClassName"].is_null())
            .then_some(())?;
        let class = classes
            .get(claim["spec"]["volumeName"].as_str()?)
            .filter(|class| **class != default_class)?;
        claim["spec"]["storageClassName"] = class.as_str().into();
        Some(note(
            Subject::ClaimClass {
                claim: object_name(claim),
                class: class.clone(),
            },
            Vec::new(),
        ))
    });
    notes.collect()
}

fn default_class(objects: &[Value]) -> &str {
    let is_default = |class: &&Value| {
        class["kind"] == "StorageClass"
            && class["metadata"]["annotations"]["storageclass.kubernetes.io/is-default-class"] == "true"
    };
    objects
        .iter()
        .find(is_default)
        .map_or(Authorship::STORAGE_CLASS, name_of)
}

/// The StorageClasses and PersistentVolumes that the claims need, each with an object that needs it.
pub(super) fn missing_storage<'m>(objects: &[Value], claims: &[Claim<'m>]) -> Vec<(Value, &'m Value)> {
    let of_kind = |kind: &'static str| objects.iter().filter(move |object| object["kind"] == kind);
    let classes = Map::from_iter(of_kind("StorageClass").map(|class| (name_of(class), class)));
    let default_class = default_class(objects);
    let mut volume_counts = Map::<_, usize>::default();
    for volume in of_kind("PersistentVolume") {
        *volume_counts
            .entry(text(&volume["spec"]["storageClassName"]))
            .or_default() += 1;
    }

    let mut missing = Vec::new();
    for Claim { manifest, users } in claims {
        let spec = &manifest["spec"];
        let class = spec["storageClassName"].as_str().unwrap_or(default_class);
        let is_static = class.is_empty()
            || spec["selector"]["matchLabels"].is_object()
            || classes
                .get(class)
                .is_some_and(|class| class["provisioner"] == "kubernetes.io/no-provisioner");
        let needed = match (text(&spec["volumeName"]), volume_counts.get_mut(class)) {
            // A drawn claim needs no volume.
            _ if spec["resources"].is_null() => continue,
            ("", Some(count @ 1..)) => {
                *count -= 1;
                continue;
            }
            ("", _) if is_static => volume(
                &format!("{}-{}", namespace_of(manifest), name_of(manifest)),
                class,
                spec,
            ),
            ("", _) if class == default_class => continue,
            ("", _) => json!({
                "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": { "name": class },
                "provisioner": "hostpath.csi.k8s.io", "reclaimPolicy": "Delete", "volumeBindingMode": "WaitForFirstConsumer",
            }),
            (name, _) => volume(name, class, spec),
        };
        missing.extend(users.iter().map(|&user| (needed.clone(), user)));
    }
    missing
}

/// A volume that matches a claim's spec.
fn volume(name: &str, class: &str, spec: &Value) -> Value {
    json!({
        "apiVersion": "v1", "kind": "PersistentVolume",
        "metadata": {
            "name": name,
            "labels": spec["selector"]["matchLabels"].as_object().cloned().unwrap_or_default(),
            "annotations": { "pv.kubernetes.io/provisioned-by": "hostpath.csi.k8s.io" },
        },
        "spec": {
            "storageClassName": class,
            "accessModes": spec["accessModes"],
            "capacity": { "storage": spec["resources"]["requests"]["storage"] },
            "volumeMode": spec["volumeMode"].as_str().unwrap_or("Filesystem"),
            "csi": { "driver": "hostpath.csi.k8s.io", "volumeHandle": name },
        },
    })
}
