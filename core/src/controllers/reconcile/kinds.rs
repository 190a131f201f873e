//! The kinds that several reconcilers refer to.

/// An API group, empty for the core group, and a kind.
pub type GroupKind = (&'static str, &'static str);

/// Pod.
pub const POD: GroupKind = ("", "Pod");
/// Node.
pub const NODE: GroupKind = ("", "Node");
/// Namespace.
pub const NAMESPACE: GroupKind = ("", "Namespace");
/// Service.
pub const SERVICE: GroupKind = ("", "Service");
/// ServiceAccount.
pub const SERVICE_ACCOUNT: GroupKind = ("", "ServiceAccount");
/// PersistentVolumeClaim.
pub const CLAIM: GroupKind = ("", "PersistentVolumeClaim");
/// PersistentVolume.
pub const VOLUME: GroupKind = ("", "PersistentVolume");
/// ReplicationController.
pub const REPLICATION_CONTROLLER: GroupKind = ("", "ReplicationController");
/// Deployment.
pub const DEPLOYMENT: GroupKind = ("apps", "Deployment");
/// ReplicaSet.
pub const REPLICA_SET: GroupKind = ("apps", "ReplicaSet");
/// StatefulSet.
pub const STATEFUL_SET: GroupKind = ("apps", "StatefulSet");
/// DaemonSet.
pub const DAEMON_SET: GroupKind = ("apps", "DaemonSet");
/// ControllerRevision.
pub const REVISION: GroupKind = ("apps", "ControllerRevision");
/// Job.
pub const JOB: GroupKind = ("batch", "Job");
/// CustomResourceDefinition.
pub const CRD: GroupKind = ("apiextensions.k8s.io", "CustomResourceDefinition");
/// APIService.
pub const API_SERVICE: GroupKind = ("apiregistration.k8s.io", "APIService");
