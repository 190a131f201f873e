//! The built-in controllers that are written as a [`Reconciler`].
//! Upstream paths are relative to `pkg/controller` in kubernetes/kubernetes.

mod api_services;
pub(crate) mod attachments;
pub(super) mod binder;
pub(crate) mod containers;
pub(crate) mod daemon_set;
pub(super) mod diagnosis_fields;
pub(crate) mod disks;
mod endpoints;
pub(crate) mod job;
mod job_cleanup;
mod job_policy;
mod job_progress;
mod namespace_defaults;
pub(crate) mod operators;
pub(crate) mod placement;
mod pod_gc;
pub(crate) mod pods;
mod printed_fields;
pub mod program;
pub(crate) mod references;
mod replication_controller;
pub(crate) mod resource_claims;
pub(crate) mod resources;
pub(crate) mod routes;
pub(crate) mod scheduling;
pub(crate) mod startup;
pub(crate) mod stateful_set;
pub(crate) mod volume_matching;
mod volume_phases;
pub(crate) mod volumes;

use super::reconcile::{GroupKind, Reconciler};

/// The reconcilers that can be selected by name.
pub(super) const RECONCILERS: &[Reconciler] = &[
    stateful_set::STATEFUL_SETS,
    daemon_set::DAEMON_SETS,
    job::JOBS,
    replication_controller::REPLICATION_CONTROLLERS,
    pod_gc::POD_GC,
    volumes::PVC_PROTECTION,
    binder::BINDER,
    volumes::PV_PROTECTION,
    volumes::EPHEMERAL_VOLUMES,
    endpoints::ENDPOINTS,
    endpoints::ENDPOINT_SLICES,
    namespace_defaults::SERVICE_ACCOUNTS,
    namespace_defaults::TOKENS,
    namespace_defaults::ROOT_CA_PUBLISHER,
    api_services::CRD_REGISTRATION,
    api_services::AVAILABILITY,
    attachments::ATTACH_DETACH,
    job_cleanup::TTL_AFTER_FINISHED,
    job_cleanup::CRON_JOBS,
    resource_claims::RESOURCE_CLAIMS,
];

/// All reconcilers, including the stand-in for operators, which cannot be selected by name.
fn all_reconcilers() -> impl Iterator<Item = &'static Reconciler> {
    RECONCILERS.iter().chain([&operators::OPERATORS])
}

/// The fields outside `metadata` that controllers read, as dotted paths. They are kept as JSON when an object is loaded.
///
/// Where a path reaches an array, the path continues in each element. A path selects the whole value at its end. The
/// suffix `!` selects only the presence of a value. The suffix `?` selects a field only if the array element has another
/// selected field.
pub fn fields_read() -> impl Iterator<Item = (GroupKind, &'static str)> {
    let reads = all_reconcilers()
        .flat_map(|reconciler| reconciler.reads)
        .chain(pods::READS)
        .chain(diagnosis_fields::READS)
        .chain(printed_fields::READS)
        .chain(references::READS)
        .chain(resources::READS)
        .chain(super::eviction::READS)
        .chain(routes::READS)
        .chain(startup::READS)
        .chain(super::limits::reads());
    reads
        .flat_map(|(kind, paths)| paths.iter().map(|path| (*kind, *path)))
        .chain(references::pod_fields())
}

/// The annotations that controllers read.
pub fn annotations_read() -> impl Iterator<Item = &'static str> {
    all_reconcilers()
        .flat_map(|reconciler| reconciler.annotations)
        .chain(pods::ANNOTATIONS)
        .chain(diagnosis_fields::ANNOTATIONS)
        .chain(&[
            super::limits::AUTO_UPDATE_ANNOTATION,
            super::eviction::MIRROR_ANNOTATION,
        ])
        .copied()
}

/// Whether [`fields_read`] lists a field of this kind, which means that the metadata of its objects is not enough. CRDs
/// are an exception: their schemas make them too large to request in full, and only one check of the simulation's
/// [limits](super::LIMITS) reads a CRD field.
pub fn needs_body(group: &str, kind: &str) -> bool {
    (group, kind) != super::kinds::CRD && fields_read().any(|(group_kind, _)| group_kind == (group, kind))
}

/// Whether a selected reconciler is responsible for this finalizer.
pub(crate) fn is_finalizer_handled(config: &crate::model::Config, finalizer: &str) -> bool {
    finalizer_owner(finalizer).is_some_and(|owner| config.runs(owner.id))
}

/// The reconciler that removes this finalizer.
fn finalizer_owner(finalizer: &str) -> Option<&'static Reconciler> {
    RECONCILERS.iter().find(|reconciler| {
        reconciler
            .finalizers
            .iter()
            .any(|prefix| finalizer.starts_with(prefix))
    })
}
