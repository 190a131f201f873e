//! The objects that a workload refers to by name, and what fails without them.

use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, values_at_path};
use crate::controllers::storage::volumes;
use crate::object::{Name, Object, ObjectKey};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::Value;

const CONFIG_MAP: GroupKind = ("", "ConfigMap");
const SECRET: GroupKind = ("", "Secret");
const STORAGE_CLASS: GroupKind = ("storage.k8s.io", "StorageClass");
pub(crate) const PRIORITY_CLASS: GroupKind = ("scheduling.k8s.io", "PriorityClass");

/// The kinds that have a pod template.
pub(crate) const WORKLOAD_KINDS: [GroupKind; 7] = [
    DEPLOYMENT,
    REPLICA_SET,
    STATEFUL_SET,
    DAEMON_SET,
    REPLICATION_CONTROLLER,
    JOB,
    CRON_JOB,
];

/// What a workload needs a referenced object for.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Purpose {
    /// Admitting its pods. Upstream: `Admit` in the ServiceAccount, Priority and RuntimeClass admission plugins.
    Admission,
    /// Scheduling its pods. Upstream: `PreFilter` in the scheduler's VolumeBinding and DynamicResources plugins.
    Scheduling,
    /// Starting its containers. Upstream: `makeEnvironmentVariables` in the kubelet, and `SetUpAt` in its volume
    /// plugins.
    Startup,
    /// Pulling its images. Upstream: `getPullSecretsForPod` in the kubelet, which ignores a missing Secret and tries
    /// the pull anyway.
    ImagePull,
    /// Provisioning or resizing its volumes. Upstream: `provisionClaim` in `volume/persistentvolume`, and the
    /// PersistentVolumeClaimResize admission plugin.
    Provisioning,
    /// The DNS names of a StatefulSet's pods.
    Dns,
}

/// A field that names another object: that object's kind, its purpose, the path of the field's parent, and the field's
/// name.
type Reference = (GroupKind, Purpose, &'static str, &'static str);

/// Declares the references in a pod spec, and the paths to read for them from a workload (`TEMPLATE_FIELDS`), a pod
/// (`POD_FIELDS`) and a CronJob (`JOB_TEMPLATE_FIELDS`). Each row is a [`Reference`], and may end with the name of the field that marks the
/// reference as optional.
macro_rules! pod_references {
    ($($kind:expr, $purpose:ident, $path:literal, $name:literal $(, $optional:literal)?;)*) => {
        const POD_REFERENCES: &[Reference] = &[$(($kind, Purpose::$purpose, $path, $name)),*];
        const TEMPLATE_FIELDS: &[&str] = &[$(
            concat!("spec.template.spec.", $path, $name),
            $(concat!("spec.template.spec.", $path, $optional),)?
        )*];
        const POD_FIELDS: &[&str] = &[$(
            concat!("spec.", $path, $name),
            $(concat!("spec.", $path, $optional),)?
        )*];
        const JOB_TEMPLATE_FIELDS: &[&str] = &[$(
            concat!("spec.jobTemplate.spec.template.spec.", $path, $name),
            $(concat!("spec.jobTemplate.spec.template.spec.", $path, $optional),)?
        )*];
    };
}

pod_references! {
    SERVICE_ACCOUNT, Admission, "", "serviceAccountName";
    PRIORITY_CLASS, Admission, "", "priorityClassName";
    ("node.k8s.io", "RuntimeClass"), Admission, "", "runtimeClassName";
    CLAIM, Scheduling, "volumes.persistentVolumeClaim.", "claimName";
    ("resource.k8s.io", "ResourceClaim"), Scheduling, "resourceClaims.", "resourceClaimName";
    ("resource.k8s.io", "ResourceClaimTemplate"), Scheduling, "resourceClaims.", "resourceClaimTemplateName";
    CONFIG_MAP, Startup, "volumes.configMap.", "name", "optional";
    SECRET, Startup, "volumes.secret.", "secretName", "optional";
    SECRET, Startup, "volumes.csi.nodePublishSecretRef.", "name";
    SECRET, Startup, "volumes.azureFile.", "secretName";
    SECRET, Startup, "volumes.cephfs.secretRef.", "name";
    SECRET, Startup, "volumes.flexVolume.secretRef.", "name";
    SECRET, Startup, "volumes.iscsi.secretRef.", "name";
    SECRET, Startup, "volumes.rbd.secretRef.", "name";
    CONFIG_MAP, Startup, "volumes.projected.sources.configMap.", "name", "optional";
    SECRET, Startup, "volumes.projected.sources.secret.", "name", "optional";
    CONFIG_MAP, Startup, "containers.envFrom.configMapRef.", "name", "optional";
    SECRET, Startup, "containers.envFrom.secretRef.", "name", "optional";
    CONFIG_MAP, Startup, "containers.env.valueFrom.configMapKeyRef.", "name", "optional";
    SECRET, Startup, "containers.env.valueFrom.secretKeyRef.", "name", "optional";
    CONFIG_MAP, Startup, "initContainers.envFrom.configMapRef.", "name", "optional";
    SECRET, Startup, "initContainers.envFrom.secretRef.", "name", "optional";
    CONFIG_MAP, Startup, "initContainers.env.valueFrom.configMapKeyRef.", "name", "optional";
    SECRET, Startup, "initContainers.env.valueFrom.secretKeyRef.", "name", "optional";
    SECRET, ImagePull, "imagePullSecrets.", "name";
    STORAGE_CLASS, Provisioning, "volumes.ephemeral.volumeClaimTemplate.spec.", "storageClassName";
}

/// The references in the spec of a StatefulSet or a PersistentVolumeClaim.
const SPEC_REFERENCES: &[Reference] = &[
    (SERVICE, Purpose::Dns, "", "serviceName"),
    (STORAGE_CLASS, Purpose::Provisioning, "", "storageClassName"),
    (
        STORAGE_CLASS,
        Purpose::Provisioning,
        "volumeClaimTemplates.spec.",
        "storageClassName",
    ),
];

/// The fields that hold references, by kind.
pub(crate) const READS: &[(GroupKind, &[&str])] = &[
    (DEPLOYMENT, TEMPLATE_FIELDS),
    (REPLICA_SET, TEMPLATE_FIELDS),
    (STATEFUL_SET, TEMPLATE_FIELDS),
    (STATEFUL_SET, &["spec.serviceName"]),
    (DAEMON_SET, TEMPLATE_FIELDS),
    (REPLICATION_CONTROLLER, TEMPLATE_FIELDS),
    (JOB, TEMPLATE_FIELDS),
    (CRON_JOB, JOB_TEMPLATE_FIELDS),
    (SERVICE_ACCOUNT, &["imagePullSecrets.name"]),
];

/// The fields that hold a pod's references. Projected ConfigMaps are left out: every pod has one in a volume with a
/// unique name, so no two pods could share their fields.
pub(crate) fn pod_fields() -> impl Iterator<Item = (GroupKind, &'static str)> {
    let paths = POD_FIELDS
        .iter()
        .filter(|path| !path.contains("sources.configMap"));
    paths.map(|path| (POD, *path))
}

/// The references in a pod spec that are not optional: the kind and name of each object, and the mapping that names it.
pub fn references_in(pod_spec: &Value) -> impl Iterator<Item = (GroupKind, &str, &Value)> {
    POD_REFERENCES.iter().flat_map(move |&(kind, _, path, field)| {
        let parents = values_at_path(pod_spec, path).into_iter();
        parents
            .flat_map(|parent| {
                parent
                    .as_array()
                    .map_or(core::slice::from_ref(parent), Vec::as_slice)
            })
            .filter(|parent| parent["optional"] != true)
            .filter_map(move |parent| Some((kind, parent[field].as_str()?, parent)))
    })
}

/// The pod template in the fields of a workload.
pub(crate) fn pod_template(fields: &Value) -> Option<&Value> {
    let spec = &fields["spec"];
    spec.get("jobTemplate")
        .map_or(spec, |job| &job["spec"])
        .get("template")
}

/// Whether a workload can refer to an object of this kind.
pub(crate) fn can_be_referenced(cx: &ReconcileContext<'_>, object: &Object) -> bool {
    let mut references = POD_REFERENCES.iter().chain(SPEC_REFERENCES);
    references.any(|(kind, ..)| cx.is_kind(object.kind, *kind))
}

/// The objects that a workload, a new pod or a PersistentVolumeClaim requires: all of them, or those for one purpose.
pub(crate) fn required_objects(
    cx: &mut ReconcileContext<'_>,
    object: &Object,
    purpose_filter: Option<Purpose>,
) -> Vec<(ObjectKey, Purpose)> {
    let fields = cx.fields(object);
    let spec = &fields["spec"];
    let pod_spec = pod_template(&fields).map_or(spec, |template| &template["spec"]);
    let mut pod_volumes = Vec::from_iter(json_array(&pod_spec["volumes"]));
    pod_volumes.retain(|volume| volumes::replacing_claim_template(spec, volume).is_none());
    if purpose_filter == Some(Purpose::Startup)
        && !pod_volumes.is_empty()
        && let Some(mounted) = volumes::mounted_names(cx, object)
    {
        pod_volumes.retain(|volume| mounted.contains(&volume["name"]));
    }
    let mut found = Vec::new();
    for (references, spec) in [(POD_REFERENCES, pod_spec), (SPEC_REFERENCES, spec)] {
        for &(kind, purpose, path, field_name) in references {
            if purpose_filter.is_some_and(|selected| selected != purpose) {
                continue;
            }
            let parents = match path.strip_prefix("volumes.") {
                Some(path) => pod_volumes
                    .iter()
                    .flat_map(|volume| values_at_path(volume, path))
                    .collect(),
                None => values_at_path(spec, path),
            };
            for reference in parents.into_iter().flat_map(|parent| {
                parent
                    .as_array()
                    .map_or(core::slice::from_ref(parent), Vec::as_slice)
            }) {
                // Skip the `default` ServiceAccount, because its controller recreates it at once.
                let name = reference.get(field_name).and_then(Value::as_str).filter(|name| {
                    !name.is_empty()
                        && reference["optional"] != true
                        && (kind, *name) != (SERVICE_ACCOUNT, "default")
                });
                let key = name.and_then(|name| cx.key_named(kind, object.meta.namespace, name));
                found.extend(key.map(|key| (key, purpose)));
            }
        }
    }
    // Admission gives a pod without pull Secrets those of its ServiceAccount.
    if purpose_filter.is_none()
        && pod_template(&fields).is_some()
        && pod_spec["imagePullSecrets"][0].is_null()
    {
        let (namespace, name) = (
            object.meta.namespace,
            pod_spec["serviceAccountName"].as_str().unwrap_or("default"),
        );
        let account = cx
            .key_named(SERVICE_ACCOUNT, namespace, name)
            .and_then(|key| cx.get(key));
        let account = account.map(|account| cx.fields(account)).unwrap_or_default();
        for name in values_at_path(&account, "imagePullSecrets.name") {
            found.extend(
                cx.key_named(SECRET, namespace, json_str(name))
                    .map(|key| (key, Purpose::ImagePull)),
            );
        }
    }
    found
}

/// The missing objects that make admission reject the workload's new pods.
pub(crate) fn missing_for_admission(cx: &mut ReconcileContext<'_>, workload: &Object) -> Vec<ObjectKey> {
    let fields = cx.fields(workload);
    let spec = &pod_template(&fields).unwrap_or(&fields)["spec"];
    missing_in_spec(cx, workload.meta.namespace, spec)
}

/// The missing objects that make admission reject a pod with this spec.
pub(crate) fn missing_in_spec(
    cx: &mut ReconcileContext<'_>,
    namespace: Name,
    spec: &Value,
) -> Vec<ObjectKey> {
    let references = POD_REFERENCES
        .iter()
        .filter(|reference| reference.1 == Purpose::Admission);
    let keys = references.filter_map(|&(kind, _, _, field)| {
        let deprecated = spec.get("serviceAccount").filter(|_| kind == SERVICE_ACCOUNT);
        let name = spec.get(field).or(deprecated)?.as_str()?;
        // Every cluster has the system PriorityClasses, and no other class may have their prefix.
        let is_built_in = (kind, name) == (SERVICE_ACCOUNT, "default")
            || kind == PRIORITY_CLASS && name.starts_with("system-");
        let key = (!name.is_empty() && !is_built_in).then(|| cx.key_named(kind, namespace, name))??;
        cx.is_missing(key).then_some(key)
    });
    keys.collect()
}

/// Whether the snapshot shows that this ConfigMap does not exist. Every namespace has `kube-root-ca.crt`, which has no
/// labels. A snapshot that includes `kube-root-ca.crt` was therefore probably not filtered by label, and is assumed to
/// list all ConfigMaps of that namespace.
pub(crate) fn is_missing_config_map(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> bool {
    let root_ca = cx.key_named(CONFIG_MAP, key.namespace, "kube-root-ca.crt");
    let root_ca = root_ca.and_then(|root_ca| cx.last_known(root_ca));
    root_ca.is_some_and(|root_ca| root_ca.kind == key.kind && cx.is_from_snapshot(root_ca))
        && cx.last_known(key).is_none()
}

/// The API server's words for a pod that refers to this missing object.
pub(crate) fn admission_message(cx: &ReconcileContext<'_>, missing: ObjectKey) -> String {
    let (namespace, name) = (cx.text(missing.namespace), cx.text(missing.name));
    if cx.is_kind(missing.kind, SERVICE_ACCOUNT) {
        format!("error looking up service account {namespace}/{name}: serviceaccount \"{name}\" not found")
    } else if cx.is_kind(missing.kind, PRIORITY_CLASS) {
        format!("no PriorityClass with name {name} was found")
    } else {
        format!("pod rejected: RuntimeClass \"{name}\" not found")
    }
}
