//! The *limits* of the simulation: behaviours that can change the outcome of a deletion but are not simulated.
//!
//! Each limit has a check, which finds the objects that make the limit relevant to a given deletion. A check requires
//! evidence in the snapshot, so that an ordinary deletion reports nothing. The last limits cover every object whose
//! kind or finalizer is not known to be modelled or harmless. `docs/simulated.md` lists the limits, and their
//! messages are in `locales/*/formats/limits.ftl`.

pub(crate) mod add_ons;
mod admission_risks;
pub(crate) mod budgets;
mod changes;
mod dependents;
mod endpoints;
mod infrastructure;
mod kinds;
mod permissions;
mod placement;
mod recreation;
mod relocation;
mod services;
mod spread;
mod unread;

pub(crate) use crate::controllers::reconcile::pods::workload_of;
pub use admission_risks::AdmissionRisk;
pub(crate) use changes::{Changes, DisruptedWorkload};
pub use kinds::built_in_effect;
pub(crate) use kinds::{KindEffect, destroys_snapshot};
pub(crate) use recreation::has_unsimulated_controller;
pub(crate) use relocation::drain_limits;
pub(crate) use services::{ReadinessChange, follow_services};
pub use services::{ServiceImpact, ServiceState};

use crate::controllers::admission;
use crate::controllers::admission::{LIMIT_RANGE, pod_security, refusal};
use crate::controllers::reconcile::kinds::*;
use crate::controllers::reconcile::{ReconcileContext, json_str, values_at_path};
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;

/// The annotation that marks a flow control object as maintained by the API server.
pub(crate) const AUTO_UPDATE_ANNOTATION: &str = "apf.kubernetes.io/autoupdate-spec";
const RBAC_GROUP: &str = "rbac.authorization.k8s.io";

/// Something that can change the outcome of a deletion but is not simulated.
#[derive(Debug)]
pub struct Limit {
    /// Identifies the limit in reports and messages.
    pub id: &'static str,
    /// The kinds and fields that the check looks at.
    pub checked_inputs: &'static str,
    /// The path of the upstream code that acts on `checked_inputs`. It is relative to kubernetes/kubernetes, unless the
    /// code belongs to another project.
    pub upstream_path: &'static str,
    check: Check,
}

/// How a limit finds the objects that make it relevant.
#[derive(Debug)]
enum Check {
    /// Tests each object that is deleted and not re-created.
    DeletedObjects(fn(&mut ReconcileContext<'_>, &Object) -> bool),
    /// Tests each workload that gets a new pod.
    WorkloadsWithNewPod(fn(&mut ReconcileContext<'_>, &DisruptedWorkload<'_>) -> bool),
    /// Tests each object of these kinds that remains.
    RemainingObjects(
        &'static [GroupKind],
        fn(&mut ReconcileContext<'_>, &Changes<'_>, &Object) -> bool,
    ),
    /// Finds the requests that each remaining object of these kinds may refuse.
    Admission(
        &'static [GroupKind],
        fn(&mut ReconcileContext<'_>, &Changes<'_>, &Object) -> Vec<AdmissionRisk>,
    ),
    /// Tests whether each deleted object has this effect, or is of a built-in kind that is not classified.
    Effect(Option<KindEffect>),
    /// Returns the affected objects.
    Search(fn(&mut ReconcileContext<'_>, &Changes<'_>) -> Vec<ObjectKey>),
}

const fn limit(
    id: &'static str,
    checked_inputs: &'static str,
    upstream_path: &'static str,
    check: Check,
) -> Limit {
    Limit {
        id,
        checked_inputs,
        upstream_path,
        check,
    }
}

/// Every limit, in the order in which reports list them.
pub static LIMITS: &[Limit] = &[
    limit(
        "unread-kind",
        "Services, Ingresses, pods, workloads, webhook configurations and Namespaces",
        "kubectl get",
        Check::Search(unread::unread_kinds),
    ),
    limit(
        "admission-webhook",
        "ValidatingWebhookConfiguration, MutatingWebhookConfiguration",
        "k8s.io/apiserver/pkg/admission/plugin/webhook",
        Check::Admission(admission::WEBHOOK_KINDS, admission_risks::webhook_risks),
    ),
    limit(
        "webhook-backend",
        "`webhooks.clientConfig.service`; in dump files, a CRD's `spec.conversion.webhook`",
        "k8s.io/apiserver/pkg/util/webhook",
        Check::RemainingObjects(admission::KINDS_WITH_BACKEND, admission_risks::loses_backend),
    ),
    limit(
        "admission-policy",
        "ValidatingAdmissionPolicy and its bindings",
        "k8s.io/apiserver/pkg/admission/plugin/policy",
        Check::Admission(&[admission::POLICY_BINDING], admission_risks::policy_risks),
    ),
    limit(
        "resource-quota",
        "ResourceQuota",
        "k8s.io/apiserver/pkg/admission/plugin/resourcequota",
        Check::RemainingObjects(&[admission::QUOTA], admission_risks::quota_may_reject),
    ),
    limit(
        "limit-range",
        "LimitRange",
        "plugin/pkg/admission/limitranger",
        Check::RemainingObjects(&[LIMIT_RANGE], |_, changes, limit_range| {
            changes
                .workloads_replacing_pods(limit_range.meta.namespace)
                .any(|workload| workload.has_pod_older_than(limit_range))
        }),
    ),
    limit(
        "pod-security",
        "The Namespace label `pod-security.kubernetes.io/enforce`",
        "k8s.io/pod-security-admission",
        Check::WorkloadsWithNewPod(|cx, workload| refusal::may_violate_pod_security(cx, workload.object)),
    ),
    limit(
        "system-priority-class",
        "PriorityClass `system-*`",
        "pkg/registry/scheduling/priorityclass",
        Check::DeletedObjects(|cx, object| {
            cx.is_kind(
                object.kind,
                crate::controllers::reconcile::references::PRIORITY_CLASS,
            ) && cx.text(object.meta.name).starts_with("system-")
        }),
    ),
    limit(
        "default-priority-class",
        "A PriorityClass's `globalDefault`",
        "plugin/pkg/admission/priority",
        Check::DeletedObjects(|cx, object| {
            cx.is_kind(
                object.kind,
                crate::controllers::reconcile::references::PRIORITY_CLASS,
            ) && cx.fields(object)["globalDefault"] == true
        }),
    ),
    limit(
        "node-capacity",
        "Requests and `podAntiAffinity`; a Node's `status.allocatable`",
        "pkg/scheduler/framework/plugins/noderesources",
        Check::Search(placement::uncertain_workloads),
    ),
    limit(
        "preemption",
        "A pod's `priority`",
        "pkg/scheduler/framework/plugins/defaultpreemption",
        Check::Search(placement::preempting_workloads),
    ),
    limit(
        "pod-placement",
        "`podAffinity`, `topologySpreadConstraints`, `hostPort`, `hostNetwork`, `runtimeClassName`",
        "pkg/scheduler/framework/plugins/{interpodaffinity,podtopologyspread,nodeports}",
        Check::Search(relocation::with_undecided_rules),
    ),
    limit(
        "volume-placement",
        "Claims; a volume's zone labels, `hostPath` and `accessModes`",
        "pkg/scheduler/framework/plugins/volumezone; pkg/controller/volume/attachdetach",
        Check::WorkloadsWithNewPod(relocation::has_uncertain_volume),
    ),
    limit(
        "pod-affinity",
        "Required `podAffinity`",
        "pkg/scheduler/framework/plugins/interpodaffinity",
        Check::Search(dependents::with_pod_affinity),
    ),
    limit(
        "custom-scheduling",
        "`schedulerName`, `schedulingGates`",
        "pkg/scheduler/framework/plugins/schedulinggates",
        Check::WorkloadsWithNewPod(|cx, workload| {
            let spec = &cx.fields(workload.object)["spec"]["template"]["spec"];
            !matches!(json_str(&spec["schedulerName"]), "" | "default-scheduler")
                || spec["schedulingGates"].is_array()
        }),
    ),
    limit(
        "device-claims",
        "`resourceClaims`",
        "pkg/scheduler/framework/plugins/dynamicresources",
        Check::WorkloadsWithNewPod(|cx, workload| {
            let spec = &cx.fields(workload.object)["spec"]["template"]["spec"];
            let deleted_pod = workload.displaced_pod.unwrap_or(workload.oldest_pod);
            crate::controllers::storage::resource_claims::may_lack_device(cx, spec, deleted_pod)
        }),
    ),
    limit(
        "job-deadline",
        "A Job's `activeDeadlineSeconds`",
        "pkg/controller/job",
        Check::WorkloadsWithNewPod(|cx, workload| {
            cx.fields(workload.object)["spec"]["activeDeadlineSeconds"].is_number()
        }),
    ),
    limit(
        "job-exit-code",
        "A Job's `podFailurePolicy.rules.onExitCodes`",
        "pkg/controller/job",
        Check::Search(|cx, changes| {
            let jobs = changes
                .disrupted_workloads
                .values()
                .map(|workload| workload.object)
                .filter(|job| {
                    // The Job controller does not count the failed pods of a terminating Job. Include such a Job only
                    // if its status changed before it was deleted.
                    let fields = cx.fields(job);
                    !values_at_path(&fields, "spec.podFailurePolicy.rules.onExitCodes").is_empty()
                        && (cx.get_active(job.key()).is_some() || fields != cx.initial_fields(job))
                });
            jobs.map(Object::key).collect()
        }),
    ),
    limit(
        "cron-schedule",
        "A CronJob's `concurrencyPolicy: Forbid`",
        "pkg/controller/cronjob",
        Check::DeletedObjects(recreation::unblocks_cron_job),
    ),
    limit(
        "incomplete-workload",
        "A workload's `spec` and `status.replicas`",
        "pkg/controller/{deployment,replicaset,statefulset,daemon,job}",
        Check::Search(|_, changes| {
            let incomplete = changes
                .disrupted_workloads
                .values()
                .filter(|workload| workload.is_incomplete);
            incomplete.map(|workload| workload.object.key()).collect()
        }),
    ),
    limit(
        "other-controller",
        "`ownerReferences` with `controller: true`; a Job's `managedBy`",
        "Operators; pkg/controller/endpointslicemirroring",
        Check::Search(recreation::with_unknown_replacement),
    ),
    limit(
        "gitops-sync",
        "Flux's labels; an Argo CD Application's `selfHeal`",
        "fluxcd/kustomize-controller; argoproj/argo-cd",
        Check::Search(recreation::reapplied_targets),
    ),
    limit(
        "kubelet-object",
        "Mirror pods; Leases in `kube-node-lease`",
        "pkg/kubelet/pod; k8s.io/component-helpers/apimachinery/lease",
        Check::DeletedObjects(recreation::belongs_to_kubelet),
    ),
    limit(
        "api-server-object",
        "The `kubernetes` Service, IPAddresses, default RBAC and flow control objects, built-in APIServices",
        "pkg/controlplane/controller; pkg/registry/{rbac,flowcontrol}",
        Check::DeletedObjects(recreation::belongs_to_api_server),
    ),
    limit(
        "protection-finalizer",
        "The finalizers of VolumeAttributesClasses, ServiceCIDRs and PodGroups",
        "pkg/controller/{volume/vacprotection,servicecidrs,scheduling}",
        Check::DeletedObjects(|cx, object| {
            let finalizers = [
                "kubernetes.io/vac-protection",
                "networking.k8s.io/service-cidr-finalizer",
                "scheduling.k8s.io/podgroup-protection",
            ];
            finalizers
                .iter()
                .any(|finalizer| cx.has_finalizer(object, finalizer))
        }),
    ),
    limit(
        "load-balancer",
        "Services of type LoadBalancer",
        "k8s.io/cloud-provider/controllers/service",
        Check::DeletedObjects(|cx, object| {
            // Some implementations, such as those for bare metal, add no finalizer.
            cx.has_finalizer(object, "service.kubernetes.io/load-balancer-cleanup")
                || cx.is_kind(object.kind, SERVICE) && cx.fields(object)["spec"]["type"] == "LoadBalancer"
        }),
    ),
    limit(
        "volume-snapshot",
        "VolumeSnapshot, VolumeSnapshotContent",
        "kubernetes-csi/external-snapshotter",
        Check::DeletedObjects(|cx, object| {
            kinds::is_snapshot(cx, object) && destroys_snapshot(cx, object).is_none()
        }),
    ),
    limit(
        "storage-driver",
        "CSIDriver",
        "pkg/volume/csi",
        Check::DeletedObjects(|cx, object| cx.is_kind(object.kind, ("storage.k8s.io", "CSIDriver"))),
    ),
    limit(
        "volume-detach",
        "VolumeAttachment",
        "kubernetes-csi/external-attacher",
        Check::Search(kinds::detached_volumes),
    ),
    limit(
        "permissions",
        "Role, ClusterRole, RoleBinding, ClusterRoleBinding",
        "plugin/pkg/auth/authorizer/rbac",
        Check::Search(permissions::lost_permissions),
    ),
    limit(
        "aggregated-api",
        "APIService",
        "k8s.io/kube-aggregator",
        Check::Search(|_, changes| changes.broken_apis.clone()),
    ),
    limit(
        "cluster-service",
        "Control-plane Nodes; workloads with a system priority, access to the node or a ClusterRoleBinding in their namespace",
        "Add-ons and operators",
        Check::Search(infrastructure::cluster_services),
    ),
    limit(
        "lost-with-node",
        "Pods without an owner; `hostPath` volumes",
        "pkg/controller/podgc",
        Check::Search(|cx, changes| {
            let pods = changes.deleted.iter().filter(|pod| {
                infrastructure::is_lost_with_node(cx, pod)
                    && !(pod.meta.owner_references.is_empty() && changes.targets.contains(&pod.key()))
            });
            pods.map(|pod| pod.key()).collect()
        }),
    ),
    limit(
        "unready-replacement",
        "A pod that is not replaced by a ready one",
        "The workload itself",
        Check::Search(dependents::with_fewer_pods),
    ),
    limit(
        "bypassed-budget",
        "PodDisruptionBudget",
        "pkg/registry/core/pod/storage/eviction.go",
        Check::Search(|cx, changes| {
            let budgets = budgets::bypassed(cx, changes).into_iter();
            budgets
                .filter_map(|(key, is_effect_known)| (!is_effect_known).then_some(key))
                .collect()
        }),
    ),
    limit(
        "possible-outage",
        "EndpointSlices; labels that a template lacks; shared addresses; `imagePullSecrets`",
        "pkg/controller/endpointslice; pkg/kubelet/images",
        Check::Search(|_, changes| changes.possible_outages.clone()),
    ),
    limit(
        "regenerated-secret",
        "An ExternalSecret's `generatorRef`; a Certificate's `isCA`",
        "external-secrets/external-secrets; cert-manager/cert-manager",
        Check::Search(|cx, changes| {
            let secrets = changes.recreated_secrets.iter();
            let regenerated = secrets.filter(|(_, source)| add_ons::generates_content(cx, *source));
            regenerated.map(|(secret, _)| *secret).collect()
        }),
    ),
    limit(
        "empty-volume",
        "A claim that a StatefulSet creates again",
        "The workload itself",
        Check::Search(dependents::emptied_claims),
    ),
    limit(
        "admission-control",
        "Quotas, LimitRanges, webhooks and policies",
        "plugin/pkg/admission",
        Check::Effect(Some(KindEffect::Admission)),
    ),
    limit(
        "traffic",
        "Services, their endpoints, Ingresses and NetworkPolicies",
        "kube-proxy; network plugins; Ingress controllers",
        Check::Effect(Some(KindEffect::Traffic)),
    ),
    limit(
        "workload-policy",
        "Autoscalers, budgets and pod groups",
        "pkg/controller/{podautoscaler,disruption}; pkg/scheduler",
        Check::Effect(Some(KindEffect::WorkloadPolicy)),
    ),
    limit(
        "cluster-configuration",
        "APIService, DeviceClass, FlowSchema, Lease and similar kinds",
        "Various components",
        Check::Effect(Some(KindEffect::Configuration)),
    ),
    limit(
        "unclassified-kind",
        "Any other built-in kind",
        "Unknown",
        Check::Effect(None),
    ),
    limit(
        "custom-resource",
        "Custom kinds, except snapshots, [known add-ons](forecast.md#add-ons), Argo CD and Flux",
        "Operators",
        Check::Search(kinds::custom_resources),
    ),
    limit(
        "unknown-finalizer",
        "`finalizers` of built-in kinds",
        "Operators",
        Check::DeletedObjects(kinds::has_unknown_finalizer),
    ),
    limit(
        "custom-reference",
        "Fields such as `secretName` and `issuerRef.name`",
        "Operators",
        Check::Search(dependents::custom_referrers),
    ),
    limit(
        "unseen-users",
        "Pods and workloads; Helm's label `owner`; the namespaces of controllers",
        "Clients of the API",
        Check::Search(infrastructure::with_unseen_users),
    ),
    limit(
        "unseen-dependents",
        "CRDs, custom resources, claims and pods",
        "The garbage collector; the namespace controller",
        Check::Search(kinds::incomplete_deletions),
    ),
];

/// The finalizers that have a limit of their own.
const FINALIZERS_WITH_LIMIT: [&str; 4] = [
    "kubernetes.io/vac-protection",
    "networking.k8s.io/service-cidr-finalizer",
    "scheduling.k8s.io/podgroup-protection",
    "service.kubernetes.io/load-balancer-cleanup",
];

/// The fields of a pod template that the checks read. See [`fields_read`](crate::kept_fields::fields_read) for the path syntax.
const TEMPLATE_FIELDS: &[&str] = &[
    "spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution",
    "spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution",
    "spec.template.spec.schedulerName",
    "spec.template.spec.schedulingGates!",
    "spec.template.spec.topologySpreadConstraints.whenUnsatisfiable",
    "spec.template.spec.volumes.emptyDir!",
];

/// The fields that the checks read, by kind.
pub(crate) fn reads() -> impl Iterator<Item = &'static (GroupKind, &'static [&'static str])> {
    READS
        .iter()
        .chain(kinds::READS)
        .chain(add_ons::READS)
        .chain(permissions::READS)
        .chain(endpoints::READS)
        .chain(TEMPLATE_READS.as_flattened())
}

const fn template_reads(kind: GroupKind) -> [(GroupKind, &'static [&'static str]); 5] {
    [
        (kind, TEMPLATE_FIELDS),
        (kind, pod_security::TEMPLATE_FIELDS),
        (kind, refusal::TEMPLATE_FIELDS),
        (kind, spread::TEMPLATE_FIELDS),
        (kind, endpoints::TEMPLATE_FIELDS),
    ]
}

const TEMPLATE_READS: &[[(GroupKind, &[&str]); 5]] = &[
    template_reads(DEPLOYMENT),
    template_reads(REPLICA_SET),
    template_reads(STATEFUL_SET),
    template_reads(DAEMON_SET),
    template_reads(REPLICATION_CONTROLLER),
    template_reads(JOB),
];

const READS: &[(GroupKind, &[&str])] = &[
    (JOB, &["spec.activeDeadlineSeconds"]),
    (POD, &["status.qosClass"]),
    (
        crate::controllers::reconcile::references::PRIORITY_CLASS,
        &["globalDefault"],
    ),
    (
        VOLUME,
        &[
            "spec.azureFile.secretName",
            "spec.csi.controllerExpandSecretRef",
            "spec.csi.controllerPublishSecretRef",
            "spec.csi.nodeExpandSecretRef",
            "spec.csi.nodePublishSecretRef",
            "spec.csi.nodeStageSecretRef",
        ],
    ),
    (("batch", "CronJob"), &["spec.concurrencyPolicy"]),
    (
        admission::QUOTA,
        &[
            "spec.hard",
            "spec.scopes!",
            "spec.scopeSelector!",
            "status.hard",
            "status.used",
        ],
    ),
    (LIMIT_RANGE, &["spec.limits"]),
    (
        admission::POLICY,
        &["spec.failurePolicy", "spec.matchConstraints", "spec.paramKind"],
    ),
    (
        admission::POLICY_BINDING,
        &[
            "spec.matchResources",
            "spec.paramRef",
            "spec.policyName",
            "spec.validationActions",
        ],
    ),
    (
        CRD,
        &[
            // kubectl reads the short names.
            "spec.names",
            "spec.conversion.webhook.clientConfig.service.name",
            "spec.conversion.webhook.clientConfig.service.namespace",
        ],
    ),
    (
        recreation::APPLICATION,
        &[
            "spec.syncPolicy.automated.enabled",
            "spec.syncPolicy.automated.selfHeal",
        ],
    ),
];

/// The id of each limit that affects the deletion, with the objects that its check found. Adds to `risks` the requests
/// that admission control may refuse.
pub(crate) fn relevant_limits(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    risks: &mut Vec<AdmissionRisk>,
) -> Vec<(&'static str, Vec<ObjectKey>)> {
    let mut found = Vec::new();
    for limit in LIMITS {
        let mut keys = Vec::new();
        let mut add = |object: &Object, is_affected: bool| keys.extend(is_affected.then(|| object.key()));
        match limit.check {
            Check::DeletedObjects(predicate) => changes
                .permanently_deleted
                .iter()
                .for_each(|object| add(object, predicate(cx, object))),
            Check::WorkloadsWithNewPod(predicate) => {
                for workload in changes
                    .disrupted_workloads
                    .values()
                    .filter(|workload| workload.replacement.is_some())
                {
                    add(workload.object, predicate(cx, workload));
                }
            }
            Check::RemainingObjects(kinds, predicate) => {
                for kind in kinds {
                    cx.list(*kind, None)
                        .for_each(|object| add(object, predicate(cx, changes, object)));
                }
            }
            Check::Admission(kinds, find_risks) => {
                for control in Vec::from_iter(kinds.iter().flat_map(|kind| cx.list(*kind, None))) {
                    let found = find_risks(cx, changes, control);
                    add(control, !found.is_empty());
                    risks.extend(found);
                }
            }
            Check::Effect(effect) => {
                let mut matches_by_kind = crate::Map::default();
                for object in &changes.permanently_deleted {
                    let matches = *matches_by_kind.entry(object.kind).or_insert_with(|| {
                        let kind = cx.cluster.kinds.get(object.kind);
                        !kind.custom && built_in_effect(cx.text(kind.kind)) == effect
                    });
                    add(
                        object,
                        matches && (effect.is_none() || kinds::is_missed(cx, changes, object)),
                    );
                }
            }
            Check::Search(search) => keys = search(cx, changes),
        }
        if !keys.is_empty() {
            found.push((limit.id, keys));
        }
    }
    found
}
