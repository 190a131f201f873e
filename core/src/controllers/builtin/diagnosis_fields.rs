//! The fields that a diagnosis reads to explain why an object is stuck, such as node heartbeats and admission webhooks.

use crate::controllers::reconcile::kinds::{GroupKind, NODE, POD};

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

/// The paths of the fields, by kind. See [`fields_read`](super::fields_read) for the syntax.
pub(super) const READS: &[(GroupKind, &[&str])] = &[
    (POD, &["spec.tolerations"]),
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
        &["spec.source.persistentVolumeClaimName", "status.readyToUse"],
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
