//! What `kubectl describe` prints for each kind (upstream: `kubectl/pkg/describe`).
//!
//! A layout is read line by line, with the object's manifest and its [related values](super::related):
//!
//! - `{PATH FORMAT|DEFAULT}` prints the values at a JSONPath, one below the other. The
//!   [format](super::text::format_value) and the default are optional. Without a value or a default, the line is omitted.
//! - A line that starts with `PATH ` is printed once for each value at that path, and its paths start at that value.
//!   In such a line, `;` is a line break.
//! - A tab ends a cell that is aligned with those above and below it.

const NAME: &str = "\
Name:\t{.metadata.name}
Namespace:\t{.metadata.namespace}";

/// A dump does not keep most annotations, so `<none>` could be wrong for them.
const LABELS: &str = "\
Labels:\t{.metadata.labels labels|<none>}
Annotations:\t{.metadata.annotations annotations}";

const CREATED: &str = "CreationTimestamp:\t{.metadata.creationTimestamp date}";
const SELECTOR: &str = "Selector:\t{.spec.selector selector}";
const CONTROLLER: &str = ".metadata.ownerReferences[?(@.controller==true)] Controlled By:\t{.kind}/{.name}";
const PODS: &str = ".phases Pods Status:\t{.Running|0} Running / {.Pending|0} Waiting / {.Succeeded|0} Succeeded / {.Failed|0} Failed";
const STATUS: &str = "Status:\t{.phase}";

pub(super) const TEMPLATE: &str = "\
.spec.template Pod Template:
.spec.template.metadata   Labels:\t{.labels labels};  Annotations:\t{.annotations annotations}
.spec.template.spec.initContainers[0].image   Init Containers:
.spec.template.spec.initContainers[?(@.image)]    {.name}:;    Image:\t{.image};{@ container};    Environment:{.env variables}
.spec.template.spec.containers[0].image   Containers:
.spec.template.spec.containers[?(@.image)]    {.name}:;    Image:\t{.image};{@ container};    Environment:{.env variables}
.spec.template.spec   Node-Selectors:\t{.nodeSelector labels};  Tolerations:\t{.tolerations[*] toleration}";

const WORKLOAD_CONDITIONS: &str = "\
.status.conditions Conditions:;  Type\tStatus\tReason;  ----\t------\t------
.status.conditions[*]   {.type} \t{.status}\t{.reason|}";

const EVENTS: &str = "\
Events:\t{.noEvents}
.events[0] Events:;  Type\tReason\tAge\tFrom\tMessage;  ----\t------\t----\t----\t-------
.events[*]   {.type}\t{.reason}\t{@ interval}\t{.source.component}\t{.message}";

const POD_NODE: &str = "\
Priority:\t{.spec.priority}
Service Account:\t{.spec.serviceAccountName}
Node:\t{.node|<none>}";

const POD_STATUS: &str = "\
Termination Grace Period:\t{.gracePeriod}s
Reason:\t{.status.reason}
IP:\t{.status.podIP}";

const POD_SPEC: &str = "\
.spec.initContainers[0].image Init Containers:
.spec.initContainers[?(@.image)]   {.name}:;    Image:\t{.image};{@ container};    Environment:{.env variables}
.spec.containers[0].image Containers:
.spec.containers[?(@.image)]   {.name}:;    Image:\t{.image};{@ container};    Environment:{.env variables}
.status.conditions Conditions:;  Type\tStatus
.status.conditions[*]   {.type} \t{.status}
.volumes[0] Volumes:
.volumes[*]   {.name}:;    Type:\t{.type};    ClaimName:\t{.persistentVolumeClaim.claimName}
QoS Class:\t{.status.qosClass}
Node-Selectors:\t{.spec.nodeSelector labels}
Tolerations:\t{.spec.tolerations[*] toleration}";

const NODE: &str = "\
Taints:\t{.spec.taints[*] taint|<none>}
Unschedulable:\t{.spec.unschedulable|false}
.lease.spec.renewTime Lease:;  RenewTime:\t{@ date}
.status.conditions Conditions:;  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason
.status.conditions   ----\t------\t-----------------\t------------------\t------
.status.conditions[*]   {.type} \t{.status} \t{.lastHeartbeatTime date|<unknown>} \t{.lastTransitionTime date|<unknown>} \t{.reason|}
Non-terminated Pods:\t({.podCount} in total)
  Namespace\tName\tAge
  ---------\t----\t---
.pods[*]   {.namespace}\t{.name}\t{.creationTimestamp age|<unknown>}";

const NAMESPACE: &str = "\
Status:\t{.status.phase}
.status.conditions Conditions:;  Type\tStatus\tLastTransitionTime\tReason\tMessage
.status.conditions   ----\t------\t------------------\t------\t-------
.status.conditions[*]   {.type}\t{.status}\t{.lastTransitionTime date|<unknown>}\t{.reason|}\t{.message|}";

const DEPLOYMENT: &str = "\
Replicas:\t{.spec.replicas} desired | {.status.updatedReplicas|<unknown>} updated | {.status.replicas} total | \
{.status.availableReplicas} available | {.unavailable|<unknown>} unavailable
StrategyType:\t{.spec.strategy.type}
MinReadySeconds:\t{.minReadySeconds}
.spec.strategy.rollingUpdate RollingUpdateStrategy:\t{.maxUnavailable} max unavailable, {.maxSurge} max surge";

const REVISIONS: &str = ".replicaSets OldReplicaSets:\t{.old|<none>};NewReplicaSet:\t{.new|<none>}";
const REPLICA_SET: &str = "Replicas:\t{.status.replicas} current / {.spec.replicas} desired";

const STATEFUL_SET: &str = "\
Replicas:\t{.spec.replicas} desired | {.status.replicas} total
Update Strategy:\t{.spec.updateStrategy.type}
  Partition:\t{.spec.updateStrategy.rollingUpdate.partition}";

const CLAIM_TEMPLATES: &str = "\
.spec.volumeClaimTemplates Volume Claims:
.spec.volumeClaimTemplates[*]   Name:\t{.metadata.name};  StorageClass:\t{.spec.storageClassName}";

const JOB: &str = "\
Parallelism:\t{.spec.parallelism}
Completions:\t{.spec.completions}
Suspend:\t{.spec.suspend}
Backoff Limit:\t{.spec.backoffLimit}
TTL Seconds After Finished:\t{.spec.ttlSecondsAfterFinished}
Start Time:\t{.status.startTime date}
Pods Statuses:\t{.active} Active ({.ready} Ready) / {.status.succeeded|0} Succeeded / {.status.failed|0} Failed";

const CRON_JOB: &str = "\
Schedule:\t{.spec.schedule}
Concurrency Policy:\t{.spec.concurrencyPolicy}
Suspend:\t{.spec.suspend capital}
Successful Job History Limit:\t{.spec.successfulJobsHistoryLimit}
Failed Job History Limit:\t{.spec.failedJobsHistoryLimit}
Starting Deadline Seconds:\t{.spec.startingDeadlineSeconds}s
Last Schedule Time:\t{.status.lastScheduleTime date}
Active Jobs:\t{.status.active[*].name}";

const AUTOSCALER: &str = "\
.spec.scaleTargetRef Reference:\t{.kind}/{.name}
Min replicas:\t{.spec.minReplicas}
Max replicas:\t{.spec.maxReplicas}
{.spec.scaleTargetRef.kind} pods:\t{.status.currentReplicas|0} current / {.status.desiredReplicas} desired";

const QUOTA: &str = "\
.rows[0] Resource\tUsed\tHard;--------\t----\t----
.rows[*] {.resource}\t{.used|<unknown>}\t{.hard}";

const LIMIT_RANGE: &str = "\
.rows[0] Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio
.rows[0] ----\t--------\t---\t---\t---------------\t-------------\t-----------------------
.rows[*] {.type}\t{.resource}\t{.min|-}\t{.max|-}\t{.defaultRequest|-}\t{.default|-}\t{.maxLimitRequestRatio|-}";

const CLASS_NAME: &str = "StorageClass:\t{.spec.storageClassName}";
const FINALIZERS: &str = "Finalizers:\t{.metadata.finalizers list|[]}";

const VOLUME: &str = "\
.spec.claimRef Claim:\t{.namespace}/{.name}
Reclaim Policy:\t{.spec.persistentVolumeReclaimPolicy}
Capacity:\t{.spec.capacity.storage}";

const STORAGE_CLASS: &str = "\
Provisioner:\t{.provisioner}
ReclaimPolicy:\t{.reclaimPolicy}
VolumeBindingMode:\t{.volumeBindingMode}";

const BUDGET: &str = "\
Min available:\t{.spec.minAvailable}
Max unavailable:\t{.spec.maxUnavailable}
Selector:\t{.spec.selector selector|<unset>}
.status Status:;    Allowed disruptions:\t{.disruptionsAllowed};    Current:\t{.currentHealthy};    Desired:\t{.desiredHealthy}";

/// The parts before and after the fields of a kind that has no layout.
pub(super) const GENERIC: [&[&str]; 2] = [
    &[
        "Name:\t{.metadata.name}\nNamespace:\t{.metadata.namespace|}",
        LABELS,
    ],
    &[EVENTS],
];

/// The parts of a built-in kind's layout. `None` if kubectl describes it like a custom resource.
#[rustfmt::skip]
pub(super) fn of(kind: &str) -> Option<&'static [&'static str]> {
    Some(match kind {
        "Pod" => &[NAME, POD_NODE, LABELS, STATUS, POD_STATUS, CONTROLLER, POD_SPEC, EVENTS],
        "Node" => &[NAME, "Roles:\t{.metadata.labels roles|<none>}", LABELS, CREATED, NODE, EVENTS],
        "Namespace" => &[NAME, LABELS, NAMESPACE],
        "Deployment" => &[NAME, CREATED, LABELS, SELECTOR, DEPLOYMENT, TEMPLATE, WORKLOAD_CONDITIONS, REVISIONS, EVENTS],
        "ReplicaSet" => &[NAME, SELECTOR, LABELS, CONTROLLER, REPLICA_SET, PODS, TEMPLATE, WORKLOAD_CONDITIONS, EVENTS],
        "ReplicationController" => &[NAME, "Selector:\t{.spec.selector pairs}", LABELS, REPLICA_SET, PODS, TEMPLATE, EVENTS],
        "StatefulSet" => &[NAME, CREATED, SELECTOR, LABELS, STATEFUL_SET, PODS, TEMPLATE, CLAIM_TEMPLATES, EVENTS],
        "DaemonSet" => &[NAME, SELECTOR, LABELS, PODS, TEMPLATE, EVENTS],
        "Job" => &[NAME, SELECTOR, LABELS, CONTROLLER, JOB, TEMPLATE, EVENTS],
        "CronJob" => &[NAME, LABELS, CRON_JOB, EVENTS],
        "PersistentVolumeClaim" => &[
            NAME, CLASS_NAME, STATUS, "Volume:\t{.spec.volumeName|}", LABELS, FINALIZERS, "Used By:\t{.pods[*].name|<none>}", EVENTS,
        ],
        "PersistentVolume" => &[NAME, LABELS, FINALIZERS, CLASS_NAME, STATUS, VOLUME, EVENTS],
        "StorageClass" => &[NAME, STORAGE_CLASS, EVENTS],
        "PodDisruptionBudget" => &[NAME, BUDGET, EVENTS],
        "Service" => &[NAME, LABELS, "Selector:\t{.spec.selector pairs|<none>}\nType:\t{.spec.type}", EVENTS],
        "ConfigMap" => &[NAME, LABELS, ".data ;Data;====;{@ entries}", EVENTS],
        "HorizontalPodAutoscaler" => &[NAME, LABELS, CREATED, AUTOSCALER, EVENTS],
        "LimitRange" => &[NAME, LIMIT_RANGE],
        "ResourceQuota" => &[NAME, QUOTA],
        "Endpoints" | "ServiceAccount" => &[NAME, LABELS, EVENTS],
        "EndpointSlice" | "NetworkPolicy" | "Secret" => &[NAME, LABELS],
        "PriorityClass" | "VolumeAttributesClass" => &[NAME],
        "CertificateSigningRequest" | "ClusterRole" | "ClusterRoleBinding" | "CSINode" | "Ingress" | "IngressClass"
        | "IPAddress" | "Role" | "RoleBinding" | "ServiceCIDR" => &["Name:\t{.metadata.name}", LABELS],
        _ => return None,
    })
}
