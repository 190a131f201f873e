//! The kinds that several reconcilers refer to.

/// An API group, empty for the core group, and a kind.
pub type GroupKind = (&'static str, &'static str);

pub(crate) const POD: GroupKind = ("", "Pod");
pub(crate) const NODE: GroupKind = ("", "Node");
pub(crate) const NAMESPACE: GroupKind = ("", "Namespace");
pub(crate) const SERVICE: GroupKind = ("", "Service");
pub(crate) const SERVICE_ACCOUNT: GroupKind = ("", "ServiceAccount");
pub(crate) const CLAIM: GroupKind = ("", "PersistentVolumeClaim");
pub(crate) const VOLUME: GroupKind = ("", "PersistentVolume");
pub(crate) const REPLICATION_CONTROLLER: GroupKind = ("", "ReplicationController");
pub(crate) const DEPLOYMENT: GroupKind = ("apps", "Deployment");
pub(crate) const REPLICA_SET: GroupKind = ("apps", "ReplicaSet");
pub(crate) const STATEFUL_SET: GroupKind = ("apps", "StatefulSet");
pub(crate) const DAEMON_SET: GroupKind = ("apps", "DaemonSet");
pub(crate) const REVISION: GroupKind = ("apps", "ControllerRevision");
pub(crate) const JOB: GroupKind = ("batch", "Job");
pub(crate) const CRD: GroupKind = ("apiextensions.k8s.io", "CustomResourceDefinition");
pub(crate) const API_SERVICE: GroupKind = ("apiregistration.k8s.io", "APIService");
