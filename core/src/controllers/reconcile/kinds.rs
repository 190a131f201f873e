//! The kinds that several reconcilers refer to.

/// An API group, empty for the core group, and a kind.
pub type GroupKind = (&'static str, &'static str);

pub const POD: GroupKind = ("", "Pod");
pub const NODE: GroupKind = ("", "Node");
pub const NAMESPACE: GroupKind = ("", "Namespace");
pub const SERVICE: GroupKind = ("", "Service");
pub(crate) const SERVICE_ACCOUNT: GroupKind = ("", "ServiceAccount");
pub const CLAIM: GroupKind = ("", "PersistentVolumeClaim");
pub const VOLUME: GroupKind = ("", "PersistentVolume");
pub const REPLICATION_CONTROLLER: GroupKind = ("", "ReplicationController");
pub const DEPLOYMENT: GroupKind = ("apps", "Deployment");
pub const REPLICA_SET: GroupKind = ("apps", "ReplicaSet");
pub const STATEFUL_SET: GroupKind = ("apps", "StatefulSet");
pub const DAEMON_SET: GroupKind = ("apps", "DaemonSet");
pub const REVISION: GroupKind = ("apps", "ControllerRevision");
pub const JOB: GroupKind = ("batch", "Job");
pub const CRON_JOB: GroupKind = ("batch", "CronJob");
pub const AUTOSCALER: GroupKind = ("autoscaling", "HorizontalPodAutoscaler");
pub const VOLUME_ATTACHMENT: GroupKind = ("storage.k8s.io", "VolumeAttachment");
pub const RESOURCE_CLAIM: GroupKind = ("resource.k8s.io", "ResourceClaim");
pub const CRD: GroupKind = ("apiextensions.k8s.io", "CustomResourceDefinition");
pub const API_SERVICE: GroupKind = ("apiregistration.k8s.io", "APIService");
