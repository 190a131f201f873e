//! The controllers that are written as a [`Reconciler`].

use super::reconcile::Reconciler;
use super::services::{api_services, endpoints};
use super::storage::{attachments, binder, resource_claims, volumes};
use super::{autoscaler, daemon_set, job, namespace, operators, pod_gc, stateful_set, workloads};

/// The reconcilers that can be selected by name.
pub(crate) const RECONCILERS: &[Reconciler] = &[
    stateful_set::STATEFUL_SETS,
    daemon_set::DAEMON_SETS,
    job::JOBS,
    workloads::replication_controller::REPLICATION_CONTROLLERS,
    pod_gc::POD_GC,
    volumes::PVC_PROTECTION,
    binder::BINDER,
    volumes::PV_PROTECTION,
    volumes::EPHEMERAL_VOLUMES,
    endpoints::ENDPOINTS,
    endpoints::ENDPOINT_SLICES,
    namespace::defaults::SERVICE_ACCOUNTS,
    namespace::defaults::TOKENS,
    namespace::defaults::ROOT_CA_PUBLISHER,
    api_services::CRD_REGISTRATION,
    api_services::AVAILABILITY,
    attachments::ATTACH_DETACH,
    job::cleanup::TTL_AFTER_FINISHED,
    job::cron_job::CRON_JOBS,
    resource_claims::RESOURCE_CLAIMS,
    autoscaler::AUTOSCALERS,
];

/// All reconcilers, including the stand-in for operators, which cannot be selected by name.
pub(crate) fn all_reconcilers() -> impl Iterator<Item = &'static Reconciler> {
    RECONCILERS.iter().chain([&operators::OPERATORS])
}

/// Whether a selected reconciler is responsible for this finalizer.
pub(crate) fn is_finalizer_handled(config: &crate::model::Config, finalizer: &str) -> bool {
    finalizer_owner(finalizer).is_some_and(|owner| config.runs(owner.id))
}

/// The reconciler that removes this finalizer.
pub(super) fn finalizer_owner(finalizer: &str) -> Option<&'static Reconciler> {
    RECONCILERS.iter().find(|reconciler| {
        reconciler
            .finalizers
            .iter()
            .any(|prefix| finalizer.starts_with(prefix))
    })
}
