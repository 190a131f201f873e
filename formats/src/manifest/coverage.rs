//! Finds the fields of a manifest that a real cluster acts on, and that are not simulated.
//!
//! The tables list what is covered, so a field that nobody thought of is reported too.

use super::diff::items;
use super::schema::{Struct, structs};
use kubeloupe_core::analyse::internal::built_in_effect;
use kubeloupe_core::kubelet::program::Behaviour;
use serde_json::Value;

/// The built-in kinds outside the schema that are simulated, or that affect neither objects nor Pods.
const COVERED_KINDS: &str = "APIService CSIDriver ClusterRole ClusterRoleBinding ControllerRevision CustomResourceDefinition \
    EndpointSlice Endpoints Event Ingress IngressClass Lease NetworkPolicy Node PodTemplate Role RoleBinding VolumeAttachment";

/// For each struct, the fields that are simulated, or that affect neither which objects exist nor whether a Pod runs.
/// `key=value` covers only that value. A struct that is not listed is covered as a whole by the field that holds it.
#[rustfmt::skip]
const COVERED_FIELDS: [(&str, &str); 22] = [
    ("Affinity", "nodeAffinity podAffinity podAntiAffinity"),
    ("Container", "args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe resizePolicy \
        resources restartPolicy=Always securityContext startupProbe stdin stdinOnce terminationMessagePath terminationMessagePolicy \
        tty volumeDevices volumeMounts workingDir"),
    ("ContainerPort", "containerPort hostIP hostPort name protocol"),
    ("CronJobSpec", "concurrencyPolicy failedJobsHistoryLimit jobTemplate startingDeadlineSeconds successfulJobsHistoryLimit \
        suspend timeZone"),
    ("DaemonSetSpec", "revisionHistoryLimit selector template updateStrategy"),
    ("DeploymentSpec", "minReadySeconds paused progressDeadlineSeconds replicas revisionHistoryLimit selector strategy template"),
    ("JobSpec", "activeDeadlineSeconds backoffLimit backoffLimitPerIndex completionMode completions managedBy manualSelector \
        maxFailedIndexes parallelism podFailurePolicy podReplacementPolicy selector suspend template ttlSecondsAfterFinished"),
    ("PersistentVolume", "spec"),
    ("PersistentVolumeClaim", "spec"),
    ("PersistentVolumeClaimSpec", "accessModes resources selector storageClassName volumeMode volumeName"),
    ("PodAffinity", "preferredDuringSchedulingIgnoredDuringExecution requiredDuringSchedulingIgnoredDuringExecution"),
    ("PodDisruptionBudgetSpec", "maxUnavailable minAvailable selector unhealthyPodEvictionPolicy"),
    ("PodSpec", "affinity automountServiceAccountToken containers dnsConfig dnsPolicy enableServiceLinks hostAliases hostIPC \
        hostNetwork hostPID hostUsers hostname imagePullSecrets initContainers nodeName nodeSelector preemptionPolicy \
        priorityClassName readinessGates restartPolicy schedulerName=default-scheduler schedulingGates securityContext serviceAccount serviceAccountName \
        setHostnameAsFQDN shareProcessNamespace subdomain terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes"),
    ("ReplicaSetSpec", "minReadySeconds replicas selector template"),
    ("ReplicationController", ""),
    ("ResourceQuotaSpec", "hard"),
    ("RollingUpdateStatefulSetStrategy", "maxUnavailable=1 partition"),
    ("ServiceSpec", "allocateLoadBalancerNodePorts clusterIP clusterIPs externalIPs externalName externalTrafficPolicy \
        healthCheckNodePort internalTrafficPolicy ipFamilies ipFamilyPolicy=SingleStack loadBalancerClass loadBalancerIP \
        loadBalancerSourceRanges ports publishNotReadyAddresses selector sessionAffinity sessionAffinityConfig trafficDistribution type"),
    ("StatefulSetSpec", "ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy replicas revisionHistoryLimit selector \
        serviceName template updateStrategy volumeClaimTemplates"),
    ("StorageClass", "allowVolumeExpansion mountOptions parameters provisioner reclaimPolicy volumeBindingMode"),
    ("TopologySpreadConstraint", "labelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy nodeTaintsPolicy topologyKey \
        whenUnsatisfiable"),
    ("Volume", "configMap downwardAPI emptyDir ephemeral hostPath image name nfs persistentVolumeClaim projected secret"),
];

/// The fields that name another object: the struct, its field, and the object's kind. A Pod waits for
/// a missing one, but not for a ServiceAccount or a PriorityClass.
const REFERENCES: [(&str, &str, &str); 10] = [
    ("PodSpec", "priorityClassName", "PriorityClass"),
    ("PodSpec", "serviceAccount", "ServiceAccount"),
    ("PodSpec", "serviceAccountName", "ServiceAccount"),
    (
        "PersistentVolumeClaimVolumeSource",
        "claimName",
        "PersistentVolumeClaim",
    ),
    ("ConfigMapEnvSource", "name", "ConfigMap"),
    ("ConfigMapKeySelector", "name", "ConfigMap"),
    ("ConfigMapVolumeSource", "name", "ConfigMap"),
    ("SecretEnvSource", "name", "Secret"),
    ("SecretKeySelector", "name", "Secret"),
    ("SecretVolumeSource", "secretName", "Secret"),
];

const POD_SECURITY_LABEL: &str = "pod-security.kubernetes.io/enforce";

/// Finds the manifest of an object by its kind and name, in the namespace of the manifest that is examined. An
/// empty name finds any object of the kind.
pub type Lookup<'a> = &'a dyn Fn(&str, &str) -> Option<Value>;

/// The paths of the fields that are not simulated.
pub fn uncovered_fields(manifest: &Value, lookup: Lookup<'_>) -> Vec<String> {
    let (parts, kind) = (structs(manifest), manifest["kind"].as_str().unwrap_or_default());
    if parts.is_empty() {
        let group = manifest["apiVersion"]
            .as_str()
            .and_then(|version| version.split_once('/'))
            .unwrap_or_default()
            .0;
        let is_built_in =
            built_in_effect(kind).is_some() && (!group.contains('.') || group.ends_with(".k8s.io"));
        let is_covered = !is_built_in || COVERED_KINDS.split(' ').any(|covered| covered == kind);
        return if is_covered {
            Vec::new()
        } else {
            let covered = if kind == "PriorityClass" {
                "description preemptionPolicy value"
            } else {
                ""
            };
            unlisted_keys(manifest, covered)
        };
    }
    let mut paths = Vec::new();
    for part in &parts {
        let row = COVERED_FIELDS.iter().find(|row| row.0 == part.name);
        let mut keys = row
            .map(|row| unlisted_keys(part.value, row.1))
            .unwrap_or_default();
        keys.extend(unresolved_references(part, lookup));
        keys.extend(uncovered_values(part, kind));
        // Without Nodes, every Pod runs on a placeholder.
        let rules: &[&str] = match part.name {
            "PodSpec" if part.value["hostNetwork"] == true => &["hostNetwork", "nodeSelector"],
            "PodSpec" => &["nodeSelector"],
            "ContainerPort" => &["hostPort"],
            "TopologySpreadConstraint" if part.value["whenUnsatisfiable"] != "ScheduleAnyway" => {
                &["whenUnsatisfiable"]
            }
            "NodeAffinity" | "PodAffinity" | "PodAntiAffinity" => {
                &["requiredDuringSchedulingIgnoredDuringExecution"]
            }
            _ => &[],
        };
        for &rule in rules {
            if !part.value[rule].is_null() && lookup("Node", "").is_none() {
                keys.push(rule.to_owned());
            }
        }
        keys.dedup();
        paths.extend(keys.iter().map(|key| format!("{}{key}", part.path)));
    }
    paths
}

fn unlisted_keys(value: &Value, covered: &str) -> Vec<String> {
    let is_covered = |key: &str, value: &Value| {
        let mut entries = covered
            .split(' ')
            .chain(["apiVersion", "kind", "metadata", "status"]);
        let is_unset = value.is_null()
            || value == false
            || value == 0
            || value == ""
            || value.as_array().is_some_and(Vec::is_empty);
        is_unset
            || entries.any(|entry| match entry.strip_prefix(key) {
                Some("") => true,
                Some(rest) => rest
                    .strip_prefix('=')
                    .is_some_and(|only| value.to_string().trim_matches('"') == only),
                None => false,
            })
    };
    let fields = value.as_object().into_iter().flatten();
    fields
        .filter(|(key, value)| !is_covered(key, value))
        .map(|(key, _)| key.clone())
        .collect()
}

fn unresolved_references(part: &Struct<'_>, lookup: Lookup<'_>) -> Vec<String> {
    let rows = REFERENCES
        .iter()
        .filter(|row| row.0 == part.name && part.value["optional"] != true);
    let keys = rows.filter_map(|&(_, field, kind)| {
        let name = part.value[field].as_str().filter(|name| {
            !["", "default", "system-cluster-critical", "system-node-critical"].contains(name)
        })?;
        let Some(found) = lookup(kind, name) else {
            return (part.name == "PodSpec").then_some(field);
        };
        let key = part.value["key"].as_str()?;
        ["data", "stringData"]
            .iter()
            .all(|section| found[section][key].is_null())
            .then_some("key")
    });
    keys.map(str::to_owned).collect()
}

/// The fields whose coverage depends on their content.
fn uncovered_values(&Struct { name, value, .. }: &Struct<'_>, kind: &str) -> Vec<String> {
    let key_if = |is_uncovered: bool, key: &str| Vec::from_iter(is_uncovered.then(|| key.to_owned()));
    match name {
        "ResourceQuotaSpec" => Vec::from_iter(unlisted_resources(&value["hard"])),
        "PersistentVolumeClaimSpec" => key_if(
            items(&value["accessModes"])
                .iter()
                .any(|mode| mode == "ReadWriteOncePod"),
            "accessModes",
        ),
        "Namespace" => {
            let level = &value["metadata"]["labels"][POD_SECURITY_LABEL];
            key_if(
                level.is_string() && level != "privileged",
                &format!("metadata.labels.{POD_SECURITY_LABEL}"),
            )
        }
        "Pod" | "PodTemplateSpec" => {
            let mut keys = Vec::new();
            for (list, is_init) in [("initContainers", true), ("containers", false)] {
                for (index, container) in items(&value["spec"][list]).iter().enumerate() {
                    let behaviour = Behaviour::of(value, container, is_init, kind.ends_with("Job"));
                    keys.extend(key_if(
                        behaviour.is_approximate,
                        &format!("spec.{list}[{index}].command"),
                    ));
                }
            }
            keys
        }
        _ => Vec::new(),
    }
}

fn unlisted_resources(hard: &Value) -> impl Iterator<Item = String> {
    let resources = hard.as_object().into_iter().flat_map(|hard| hard.keys());
    resources
        .filter(|name| !["pods", "count/pods"].contains(&name.as_str()))
        .map(|name| format!("hard.{name}"))
}
