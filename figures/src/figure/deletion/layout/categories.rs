//! The categories under which a large outline lists its objects.

#[rustfmt::skip]
const CATEGORIES: [(&str, &[&str]); 6] = [
    ("namespaces", &["Namespace", "Node"]),
    ("workloads", &["Deployment", "StatefulSet", "DaemonSet", "CronJob", "Job", "ReplicaSet", "ReplicationController", "Pod", "HorizontalPodAutoscaler", "PodDisruptionBudget"]),
    ("network", &["Service", "Endpoints", "EndpointSlice", "Ingress", "IngressClass", "NetworkPolicy"]),
    ("configuration", &["ConfigMap", "Secret"]),
    ("storage", &["PersistentVolumeClaim", "PersistentVolume", "StorageClass"]),
    ("access", &["ServiceAccount", "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"]),
];

/// The rank of a kind's category, the kind's rank in it, and the category's id in the message `deletion_category`.
pub(super) fn categorize(kind: &str) -> (usize, usize, &'static str) {
    let mut categories = CATEGORIES.iter().enumerate();
    categories
        .find_map(|(rank, (id, kinds))| Some((rank, kinds.iter().position(|other| *other == kind)?, *id)))
        .unwrap_or((CATEGORIES.len(), 0, "other"))
}
