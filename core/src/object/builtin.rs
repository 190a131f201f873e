//! The built-in kinds of each Kubernetes version.

use super::{DefaultPolicy, Kind, KindSource, Kinds, Name, Names, Scope, ServedVersion};
use crate::versions::COMPARED_MINORS;
use alloc::format;
use alloc::vec::Vec;

/// Returns the built-in kinds of Kubernetes `1.minor`, as discovery lists them. `minor` is clamped to
/// `COMPARED_MINORS`, the versions that were compared with the upstream source. API versions that are disabled by
/// default are included, but marked as not served.
pub fn builtin_kinds(names: &mut Names, minor: u32) -> Kinds {
    let minor = minor.clamp(*COMPARED_MINORS.start(), *COMPARED_MINORS.end());
    let mut kinds = Kinds::default();
    for row in KIND_TABLE {
        let versions: Vec<ServedVersion> = row
            .versions
            .iter()
            .filter(|version| (version.since..=version.until).contains(&minor))
            .map(|version| ServedVersion {
                api_version: api_version(names, row.group, version.name),
                served: version.served,
            })
            .collect();
        if versions.is_empty() {
            continue;
        }
        let kind = Kind {
            group: names.intern(row.group),
            kind: names.intern(row.kind),
            resource: names.intern(row.resource),
            versions,
            scope: row.scope,
            known_from: KindSource::BuiltIn,
            custom: false,
            default_policy: row.default_policy(),
            // Whether objects are deleted with a grace period.
            graceful: row.group.is_empty() && row.kind == "Pod",
            has_generation: row.generation_since.is_some_and(|since| minor >= since),
            // Whether the garbage collector watches the kind.
            monitored: row.stored && row.kind != "Event",
        };
        kinds.add(kind);
    }
    kinds
}

fn api_version(names: &mut Names, group: &str, version: &str) -> Name {
    if group.is_empty() {
        names.intern(version)
    } else {
        names.intern(&format!("{group}/{version}"))
    }
}

struct KindRow {
    group: &'static str,
    kind: &'static str,
    resource: &'static str,
    scope: Scope,
    /// The first minor version in which new objects get `generation: 1`. For pods, the API server also checks
    /// `Switch::ApiPodGeneration` (API-14).
    generation_since: Option<u32>,
    /// Whether objects are persisted, and so can be listed, watched and deleted. Kinds such as TokenReview and Binding
    /// are not.
    stored: bool,
    versions: &'static [Version],
}

/// An API version, with the inclusive range of minor versions that have it.
struct Version {
    name: &'static str,
    since: u32,
    until: u32,
    served: bool,
}

impl KindRow {
    const fn new(
        group: &'static str,
        kind: &'static str,
        resource: &'static str,
        scope: Scope,
        versions: &'static [Version],
    ) -> Self {
        KindRow {
            group,
            kind,
            resource,
            scope,
            generation_since: None,
            stored: true,
            versions,
        }
    }

    /// Marks a kind whose new objects get `generation: 1`.
    const fn with_generation(self) -> Self {
        self.with_generation_since(0)
    }

    const fn with_generation_since(self, minor: u32) -> Self {
        KindRow {
            generation_since: Some(minor),
            ..self
        }
    }

    /// Marks a kind that can only be created, or only be read.
    const fn not_stored(self) -> Self {
        KindRow {
            stored: false,
            ..self
        }
    }

    /// The default deletion policy in the API versions that are still served (API-11).
    fn default_policy(&self) -> DefaultPolicy {
        match (self.group, self.kind) {
            ("", "ReplicationController") | ("batch", "Job") => DefaultPolicy::OrphanDependents,
            ("" | "events.k8s.io", "Event") => DefaultPolicy::Unsupported,
            _ => DefaultPolicy::DeleteDependents,
        }
    }
}

/// A version that is served by default.
const fn served_since(name: &'static str, since: u32) -> Version {
    Version {
        name,
        since,
        until: u32::MAX,
        served: true,
    }
}

/// A version that is served by default, and removed after `until`.
const fn served_between(name: &'static str, since: u32, until: u32) -> Version {
    Version {
        name,
        since,
        until,
        served: true,
    }
}

/// A version that is disabled by default.
const fn disabled_between(name: &'static str, since: u32, until: u32) -> Version {
    Version {
        name,
        since,
        until,
        served: false,
    }
}

const NAMESPACED: Scope = Scope::Namespaced;
const CLUSTER: Scope = Scope::Cluster;
/// The `until` of an API version that has not been removed.
const LATEST: u32 = u32::MAX;
const V1: &[Version] = &[served_since("v1", 0)];

// API groups.
const ADMISSION_REGISTRATION: &str = "admissionregistration.k8s.io";
const AUTHENTICATION: &str = "authentication.k8s.io";
const AUTHORIZATION: &str = "authorization.k8s.io";
const CERTIFICATES: &str = "certificates.k8s.io";
const COORDINATION: &str = "coordination.k8s.io";
const FLOW_CONTROL: &str = "flowcontrol.apiserver.k8s.io";
const LIFECYCLE: &str = "lifecycle.k8s.io";
const NETWORKING: &str = "networking.k8s.io";
const RBAC: &str = "rbac.authorization.k8s.io";
const RESOURCE: &str = "resource.k8s.io";
const SCHEDULING: &str = "scheduling.k8s.io";
const STORAGE: &str = "storage.k8s.io";

const FLOW_CONTROL_VERSIONS: &[Version] = &[served_since("v1", 29), served_between("v1beta3", 26, 31)];
const VALIDATING_POLICY_VERSIONS: &[Version] = &[served_since("v1", 30), disabled_between("v1beta1", 28, 33)];
const MUTATING_POLICY_VERSIONS: &[Version] = &[
    served_since("v1", 36),
    disabled_between("v1beta1", 34, LATEST),
    disabled_between("v1alpha1", 32, LATEST),
];
const IP_ADDRESS_VERSIONS: &[Version] = &[
    served_since("v1", 33),
    disabled_between("v1beta1", 31, 36),
    disabled_between("v1alpha1", 27, 32),
];
/// The versions of the main kinds of dynamic resource allocation.
const RESOURCE_CLAIM_VERSIONS: &[Version] = &[
    served_since("v1", 34),
    disabled_between("v1beta2", 33, LATEST),
    disabled_between("v1beta1", 32, 37),
    disabled_between("v1alpha3", 31, 33),
    disabled_between("v1alpha2", 26, 30),
];

const KIND_TABLE: &[KindRow] = &[
    KindRow::new("", "Binding", "bindings", NAMESPACED, V1).not_stored(),
    KindRow::new("", "ComponentStatus", "componentstatuses", CLUSTER, V1).not_stored(),
    KindRow::new("", "ConfigMap", "configmaps", NAMESPACED, V1),
    KindRow::new("", "Endpoints", "endpoints", NAMESPACED, V1),
    KindRow::new("", "Event", "events", NAMESPACED, V1),
    KindRow::new("", "LimitRange", "limitranges", NAMESPACED, V1),
    KindRow::new("", "Namespace", "namespaces", CLUSTER, V1),
    KindRow::new("", "Node", "nodes", CLUSTER, V1),
    KindRow::new("", "PersistentVolume", "persistentvolumes", CLUSTER, V1),
    KindRow::new(
        "",
        "PersistentVolumeClaim",
        "persistentvolumeclaims",
        NAMESPACED,
        V1,
    ),
    KindRow::new("", "Pod", "pods", NAMESPACED, V1).with_generation(),
    KindRow::new("", "PodTemplate", "podtemplates", NAMESPACED, V1).with_generation(),
    KindRow::new(
        "",
        "ReplicationController",
        "replicationcontrollers",
        NAMESPACED,
        V1,
    )
    .with_generation(),
    KindRow::new("", "ResourceQuota", "resourcequotas", NAMESPACED, V1),
    KindRow::new("", "Secret", "secrets", NAMESPACED, V1),
    KindRow::new("", "Service", "services", NAMESPACED, V1),
    KindRow::new("", "ServiceAccount", "serviceaccounts", NAMESPACED, V1),
    KindRow::new(
        ADMISSION_REGISTRATION,
        "MutatingAdmissionPolicy",
        "mutatingadmissionpolicies",
        CLUSTER,
        MUTATING_POLICY_VERSIONS,
    )
    .with_generation(),
    KindRow::new(
        ADMISSION_REGISTRATION,
        "MutatingAdmissionPolicyBinding",
        "mutatingadmissionpolicybindings",
        CLUSTER,
        MUTATING_POLICY_VERSIONS,
    )
    .with_generation(),
    KindRow::new(
        ADMISSION_REGISTRATION,
        "MutatingWebhookConfiguration",
        "mutatingwebhookconfigurations",
        CLUSTER,
        V1,
    )
    .with_generation(),
    KindRow::new(
        ADMISSION_REGISTRATION,
        "ValidatingAdmissionPolicy",
        "validatingadmissionpolicies",
        CLUSTER,
        VALIDATING_POLICY_VERSIONS,
    )
    .with_generation(),
    KindRow::new(
        ADMISSION_REGISTRATION,
        "ValidatingAdmissionPolicyBinding",
        "validatingadmissionpolicybindings",
        CLUSTER,
        VALIDATING_POLICY_VERSIONS,
    )
    .with_generation(),
    KindRow::new(
        ADMISSION_REGISTRATION,
        "ValidatingWebhookConfiguration",
        "validatingwebhookconfigurations",
        CLUSTER,
        V1,
    )
    .with_generation(),
    KindRow::new(
        "apiextensions.k8s.io",
        "CustomResourceDefinition",
        "customresourcedefinitions",
        CLUSTER,
        V1,
    )
    .with_generation(),
    KindRow::new("apiregistration.k8s.io", "APIService", "apiservices", CLUSTER, V1),
    KindRow::new(
        "apps",
        "ControllerRevision",
        "controllerrevisions",
        NAMESPACED,
        V1,
    ),
    KindRow::new("apps", "DaemonSet", "daemonsets", NAMESPACED, V1).with_generation(),
    KindRow::new("apps", "Deployment", "deployments", NAMESPACED, V1).with_generation(),
    KindRow::new("apps", "ReplicaSet", "replicasets", NAMESPACED, V1).with_generation(),
    KindRow::new("apps", "StatefulSet", "statefulsets", NAMESPACED, V1).with_generation(),
    KindRow::new(
        AUTHENTICATION,
        "SelfSubjectReview",
        "selfsubjectreviews",
        CLUSTER,
        V1,
    )
    .not_stored(),
    KindRow::new(AUTHENTICATION, "TokenReview", "tokenreviews", CLUSTER, V1).not_stored(),
    KindRow::new(
        AUTHORIZATION,
        "LocalSubjectAccessReview",
        "localsubjectaccessreviews",
        NAMESPACED,
        V1,
    )
    .not_stored(),
    KindRow::new(
        AUTHORIZATION,
        "SelfSubjectAccessReview",
        "selfsubjectaccessreviews",
        CLUSTER,
        V1,
    )
    .not_stored(),
    KindRow::new(
        AUTHORIZATION,
        "SelfSubjectRulesReview",
        "selfsubjectrulesreviews",
        CLUSTER,
        V1,
    )
    .not_stored(),
    KindRow::new(
        AUTHORIZATION,
        "SubjectAccessReview",
        "subjectaccessreviews",
        CLUSTER,
        V1,
    )
    .not_stored(),
    KindRow::new(
        "autoscaling",
        "HorizontalPodAutoscaler",
        "horizontalpodautoscalers",
        NAMESPACED,
        &[served_since("v2", 23), served_since("v1", 0)],
    )
    .with_generation_since(37),
    KindRow::new("batch", "CronJob", "cronjobs", NAMESPACED, V1).with_generation(),
    KindRow::new("batch", "Job", "jobs", NAMESPACED, V1).with_generation(),
    KindRow::new(
        CERTIFICATES,
        "CertificateSigningRequest",
        "certificatesigningrequests",
        CLUSTER,
        V1,
    ),
    KindRow::new(
        CERTIFICATES,
        "ClusterTrustBundle",
        "clustertrustbundles",
        CLUSTER,
        &[
            served_since("v1", 37),
            disabled_between("v1beta1", 33, LATEST),
            disabled_between("v1alpha1", 27, 36),
        ],
    )
    .with_generation_since(38),
    KindRow::new(
        CERTIFICATES,
        "PodCertificateRequest",
        "podcertificaterequests",
        NAMESPACED,
        &[
            served_since("v1", 37),
            disabled_between("v1beta1", 35, LATEST),
            disabled_between("v1alpha1", 34, 34),
        ],
    )
    .with_generation_since(38),
    KindRow::new(COORDINATION, "Lease", "leases", NAMESPACED, V1),
    KindRow::new(
        COORDINATION,
        "LeaseCandidate",
        "leasecandidates",
        NAMESPACED,
        &[
            disabled_between("v1beta1", 33, LATEST),
            disabled_between("v1alpha2", 32, LATEST),
            disabled_between("v1alpha1", 31, 31),
        ],
    ),
    KindRow::new(
        "discovery.k8s.io",
        "EndpointSlice",
        "endpointslices",
        NAMESPACED,
        V1,
    )
    .with_generation(),
    KindRow::new("events.k8s.io", "Event", "events", NAMESPACED, V1),
    KindRow::new(
        FLOW_CONTROL,
        "FlowSchema",
        "flowschemas",
        CLUSTER,
        FLOW_CONTROL_VERSIONS,
    )
    .with_generation(),
    KindRow::new(
        FLOW_CONTROL,
        "PriorityLevelConfiguration",
        "prioritylevelconfigurations",
        CLUSTER,
        FLOW_CONTROL_VERSIONS,
    )
    .with_generation(),
    KindRow::new(
        "internal.apiserver.k8s.io",
        "StorageVersion",
        "storageversions",
        CLUSTER,
        &[disabled_between("v1alpha1", 20, LATEST)],
    ),
    KindRow::new(
        LIFECYCLE,
        "Eviction",
        "evictions",
        NAMESPACED,
        &[disabled_between("v1alpha1", 37, LATEST)],
    ),
    KindRow::new(
        LIFECYCLE,
        "EvictionRequest",
        "evictionrequests",
        NAMESPACED,
        &[disabled_between("v1alpha1", 37, LATEST)],
    ),
    KindRow::new(
        NETWORKING,
        "IPAddress",
        "ipaddresses",
        CLUSTER,
        IP_ADDRESS_VERSIONS,
    ),
    KindRow::new(NETWORKING, "Ingress", "ingresses", NAMESPACED, V1).with_generation(),
    KindRow::new(NETWORKING, "IngressClass", "ingressclasses", CLUSTER, V1).with_generation(),
    KindRow::new(NETWORKING, "NetworkPolicy", "networkpolicies", NAMESPACED, V1).with_generation(),
    KindRow::new(
        NETWORKING,
        "ServiceCIDR",
        "servicecidrs",
        CLUSTER,
        IP_ADDRESS_VERSIONS,
    ),
    KindRow::new("node.k8s.io", "RuntimeClass", "runtimeclasses", CLUSTER, V1),
    KindRow::new(
        "policy",
        "PodDisruptionBudget",
        "poddisruptionbudgets",
        NAMESPACED,
        V1,
    )
    .with_generation(),
    KindRow::new(RBAC, "ClusterRole", "clusterroles", CLUSTER, V1),
    KindRow::new(RBAC, "ClusterRoleBinding", "clusterrolebindings", CLUSTER, V1),
    KindRow::new(RBAC, "Role", "roles", NAMESPACED, V1),
    KindRow::new(RBAC, "RoleBinding", "rolebindings", NAMESPACED, V1),
    KindRow::new(
        RESOURCE,
        "DeviceClass",
        "deviceclasses",
        CLUSTER,
        RESOURCE_CLAIM_VERSIONS,
    )
    .with_generation(),
    KindRow::new(
        RESOURCE,
        "DeviceTaintRule",
        "devicetaintrules",
        CLUSTER,
        &[
            served_since("v1", 37),
            disabled_between("v1beta2", 36, LATEST),
            disabled_between("v1alpha3", 33, LATEST),
        ],
    )
    .with_generation(),
    KindRow::new(
        RESOURCE,
        "ResourceClaim",
        "resourceclaims",
        NAMESPACED,
        RESOURCE_CLAIM_VERSIONS,
    ),
    KindRow::new(
        RESOURCE,
        "ResourceClaimTemplate",
        "resourceclaimtemplates",
        NAMESPACED,
        RESOURCE_CLAIM_VERSIONS,
    ),
    KindRow::new(
        RESOURCE,
        "ResourcePoolStatusRequest",
        "resourcepoolstatusrequests",
        CLUSTER,
        &[disabled_between("v1alpha3", 36, LATEST)],
    ),
    KindRow::new(
        RESOURCE,
        "ResourceSlice",
        "resourceslices",
        CLUSTER,
        RESOURCE_CLAIM_VERSIONS,
    )
    .with_generation(),
    KindRow::new(
        SCHEDULING,
        "CompositePodGroup",
        "compositepodgroups",
        NAMESPACED,
        &[
            disabled_between("v1beta1", 38, LATEST),
            disabled_between("v1alpha3", 37, LATEST),
        ],
    ),
    KindRow::new(
        SCHEDULING,
        "PodGroup",
        "podgroups",
        NAMESPACED,
        &[
            disabled_between("v1beta1", 37, LATEST),
            disabled_between("v1alpha3", 37, LATEST),
            disabled_between("v1alpha2", 36, 36),
        ],
    ),
    KindRow::new(SCHEDULING, "PriorityClass", "priorityclasses", CLUSTER, V1).with_generation(),
    KindRow::new(
        SCHEDULING,
        "Workload",
        "workloads",
        NAMESPACED,
        &[
            disabled_between("v1beta1", 37, LATEST),
            disabled_between("v1alpha3", 37, LATEST),
            disabled_between("v1alpha2", 36, 36),
            disabled_between("v1alpha1", 35, 35),
        ],
    ),
    KindRow::new(STORAGE, "CSIDriver", "csidrivers", CLUSTER, V1).with_generation(),
    KindRow::new(STORAGE, "CSINode", "csinodes", CLUSTER, V1),
    KindRow::new(
        STORAGE,
        "CSIStorageCapacity",
        "csistoragecapacities",
        NAMESPACED,
        V1,
    ),
    KindRow::new(STORAGE, "StorageClass", "storageclasses", CLUSTER, V1),
    KindRow::new(STORAGE, "VolumeAttachment", "volumeattachments", CLUSTER, V1),
    KindRow::new(
        STORAGE,
        "VolumeAttributesClass",
        "volumeattributesclasses",
        CLUSTER,
        &[
            served_since("v1", 34),
            disabled_between("v1beta1", 31, 36),
            disabled_between("v1alpha1", 29, 34),
        ],
    ),
    KindRow::new(
        "storagemigration.k8s.io",
        "StorageVersionMigration",
        "storageversionmigrations",
        CLUSTER,
        &[
            served_since("v1", 37),
            disabled_between("v1beta1", 35, LATEST),
            disabled_between("v1alpha1", 30, 34),
        ],
    ),
];

#[cfg(test)]
mod tests {
    use super::*;

    fn served_kind(names: &mut Names, minor: u32, api_version: &str, kind: &str) -> Option<Kind> {
        let kinds = builtin_kinds(names, minor);
        let (api_version, kind) = (names.intern(api_version), names.intern(kind));
        let id = kinds.find_served(api_version, kind)?;
        Some(kinds.get(id).clone())
    }

    #[test]
    fn table_has_no_duplicate_kinds() {
        let kinds = builtin_kinds(&mut Names::default(), 37);
        assert_eq!(kinds.len(), KIND_TABLE.len());
    }

    #[test]
    fn only_replication_controllers_and_jobs_orphan_by_default() {
        let names = &mut Names::default();
        let kinds = builtin_kinds(names, 37);
        let orphaning_resources: Vec<&str> = kinds
            .ids()
            .map(|id| kinds.get(id))
            .filter(|kind| kind.default_policy == DefaultPolicy::OrphanDependents)
            .map(|kind| names.text(kind.resource))
            .collect();
        assert_eq!(orphaning_resources, ["replicationcontrollers", "jobs"]);
    }

    #[test]
    fn events_and_unstored_kinds_are_not_monitored() {
        let names = &mut Names::default();
        for (api_version, name) in [
            ("v1", "Event"),
            ("events.k8s.io/v1", "Event"),
            ("v1", "ComponentStatus"),
            ("authorization.k8s.io/v1", "SubjectAccessReview"),
        ] {
            assert!(
                !served_kind(names, 37, api_version, name).unwrap().monitored,
                "{name}"
            );
        }
        assert!(served_kind(names, 37, "v1", "Namespace").unwrap().monitored);
    }

    #[test]
    fn served_versions_depend_on_the_minor_version() {
        let names = &mut Names::default();
        let hpa = served_kind(names, 37, "autoscaling/v1", "HorizontalPodAutoscaler").unwrap();
        assert_eq!(names.text(hpa.preferred_api_version()), "autoscaling/v2");
        assert!(served_kind(names, 31, FLOW_CONTROL, "FlowSchema").is_none());
        assert!(served_kind(names, 31, "flowcontrol.apiserver.k8s.io/v1beta3", "FlowSchema").is_some());
        assert!(served_kind(names, 32, "flowcontrol.apiserver.k8s.io/v1beta3", "FlowSchema").is_none());
        assert!(served_kind(names, 37, "resource.k8s.io/v1beta1", "ResourceClaim").is_none());
        assert!(served_kind(names, 37, "resource.k8s.io/v1", "ResourceClaim").is_some());
        assert!(served_kind(names, 37, "extensions/v1beta1", "Deployment").is_none());
    }
}
