//! The fields that a diagnosis reads to explain why an object is stuck, such as node heartbeats and admission webhooks.

use crate::controllers::reconcile::kinds::{DEPLOYMENT, GroupKind, NODE, POD};

/// The fields that are read from a webhook configuration. The URL is omitted because it can contain credentials.
const WEBHOOK_FIELDS: &[&str] = &[
    "webhooks.name",
    "webhooks.failurePolicy",
    "webhooks.clientConfig.service.name",
    "webhooks.clientConfig.service.namespace",
    "webhooks.rules",
    "webhooks.namespaceSelector",
    "webhooks.objectSelector",
    "webhooks.matchConditions.name",
];

/// The fields that show whether a Deployment's rollout has passed its deadline. No simulated controller reads them.
const ROLLOUT_FIELDS: &[&str] = &[
    "spec.progressDeadlineSeconds",
    "status.conditions.reason",
    "status.conditions.status",
    "status.conditions.type",
    "status.observedGeneration",
];

/// The paths of the fields, by kind. See [`fields_read`](super::fields_read) for the syntax.
pub(super) const READS: &[(GroupKind, &[&str])] = &[
    (POD, &["spec.tolerations"]),
    (DEPLOYMENT, ROLLOUT_FIELDS),
    (
        NODE,
        &[
            "status.conditions.type",
            "status.conditions.status",
            "status.conditions.lastHeartbeatTime",
            "status.conditions.lastTransitionTime",
        ],
    ),
    (("coordination.k8s.io", "Lease"), &["spec.renewTime"]),
    (
        ("snapshot.storage.k8s.io", "VolumeSnapshot"),
        &[
            "spec.source.persistentVolumeClaimName",
            "status.boundVolumeSnapshotContentName",
            "status.readyToUse",
        ],
    ),
    (
        ("snapshot.storage.k8s.io", "VolumeSnapshotContent"),
        &[
            "spec.volumeSnapshotRef.name",
            "spec.volumeSnapshotRef.namespace",
            "spec.volumeSnapshotRef.uid",
        ],
    ),
    (
        ("admissionregistration.k8s.io", "MutatingWebhookConfiguration"),
        WEBHOOK_FIELDS,
    ),
    (
        ("admissionregistration.k8s.io", "ValidatingWebhookConfiguration"),
        WEBHOOK_FIELDS,
    ),
];

/// The fields that are read from every custom resource, in the syntax of [`fields_read`](super::fields_read). They
/// decide whether an operator's cleanup destroys data.
pub const CUSTOM_RESOURCE_FIELDS: &[&str] = &[
    "spec.databaseReclaimPolicy",
    "spec.deletionPolicy",
    "spec.managementPolicies",
];

/// The annotations that decide whether an operator's cleanup destroys data.
pub(super) const ANNOTATIONS: &[&str] = &[
    "cnrm.cloud.google.com/deletion-policy",
    "serviceoperator.azure.com/reconcile-policy",
    "services.k8s.aws/deletion-policy",
    "strimzi.io/managed",
];
