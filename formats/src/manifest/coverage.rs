//! Finds the fields of a manifest that a real cluster acts on, and that are not simulated.
//!
//! The tables list what is covered, so a field that nobody thought of is reported too.

use super::diff::items;
use super::schema::{Struct, structs};
use kubeloupe_core::analyse::internal::built_in_effect;
use kubeloupe_core::controllers::internal::depends_on_time_zone;
use kubeloupe_core::kubelet::program::Behaviour;
use kubeloupe_core::sim::admission::is_counted;
use serde_json::Value;

/// The built-in kinds outside the schema that are simulated, or that affect neither objects nor Pods.
const COVERED_KINDS: &str = "APIService CSIDriver ClusterRole ClusterRoleBinding ControllerRevision CustomResourceDefinition \
    EndpointSlice Endpoints Event Ingress IngressClass Lease LimitRange NetworkPolicy Node PodTemplate Role RoleBinding VolumeAttachment";

/// For each struct, the fields that are simulated, or that affect neither which objects exist nor whether a Pod runs.
/// `key=value` covers only that value. A struct that is not listed is covered as a whole by the field that holds it.
#[rustfmt::skip]
const COVERED_FIELDS: [(&str, &str); 22] = [
    ("Affinity", "nodeAffinity podAffinity podAntiAffinity"),
    ("Container", "args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe resizePolicy \
        resources restartPolicy=Always securityContext startupProbe stdin stdinOnce terminationMessagePath terminationMessagePolicy \
        tty volumeDevices volumeMounts workingDir"),
    ("ContainerPort", "containerPort hostIP hostPort name protocol"),
    ("CronJobSpec", "concurrencyPolicy failedJobsHistoryLimit jobTemplate schedule startingDeadlineSeconds \
        successfulJobsHistoryLimit suspend timeZone"),
    ("DaemonSetSpec", "minReadySeconds revisionHistoryLimit selector template updateStrategy"),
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
    ("ReplicationControllerSpec", "replicas selector template"),
    ("ResourceQuotaSpec", "hard"),
    ("RollingUpdateStatefulSetStrategy", "maxUnavailable=1 partition"),
    ("ServiceSpec", "allocateLoadBalancerNodePorts clusterIP clusterIPs externalIPs externalName externalTrafficPolicy \
        healthCheckNodePort internalTrafficPolicy ipFamilies ipFamilyPolicy=SingleStack loadBalancerClass loadBalancerIP \
        loadBalancerSourceRanges ports publishNotReadyAddresses selector sessionAffinity sessionAffinityConfig trafficDistribution type"),
    ("StatefulSetSpec", "minReadySeconds ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy replicas \
        revisionHistoryLimit selector serviceName template updateStrategy volumeClaimTemplates"),
    ("StorageClass", "allowVolumeExpansion allowedTopologies mountOptions parameters provisioner reclaimPolicy volumeBindingMode"),
    ("TopologySpreadConstraint", "labelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy nodeTaintsPolicy topologyKey \
        whenUnsatisfiable"),
    ("Volume", "configMap downwardAPI emptyDir ephemeral hostPath image name nfs persistentVolumeClaim projected secret"),
];

/// The paths of the fields that are not simulated.
pub fn uncovered_fields(manifest: &Value, has_nodes: bool) -> Vec<String> {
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
            let covered = match kind {
                "PriorityClass" => "description preemptionPolicy value",
                "HorizontalPodAutoscaler" => "spec",
                _ => "",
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
            if !part.value[rule].is_null() && !has_nodes {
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
        "CronJobSpec" => key_if(depends_on_time_zone(value), "timeZone"),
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
        .filter(|name| !is_counted(name))
        .map(|name| format!("hard.{name}"))
}
