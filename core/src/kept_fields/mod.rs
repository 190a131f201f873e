//! The fields and annotations that are kept when an object is read from a dump.

mod diagnosis_fields;
mod printed_fields;

pub use diagnosis_fields::CUSTOM_RESOURCE_FIELDS;

use crate::analyse::limits;
use crate::controllers::reconcile::{GroupKind, kinds, pods, references, resources};
use crate::controllers::services::routes;
use crate::controllers::storage::provisioners;
use crate::controllers::storage::volume_matching::STORAGE_CLASS;
use crate::controllers::{all_reconcilers, eviction};
use crate::kubelet::startup;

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
        .chain(eviction::READS)
        .chain(routes::READS)
        .chain(startup::READS)
        .chain(limits::reads());
    reads
        .flat_map(|(kind, paths)| paths.iter().map(|path| (*kind, *path)))
        .chain(references::pod_fields())
        .chain(provisioners::parameter_paths().map(|path| (STORAGE_CLASS, path)))
}

/// The annotations that controllers read.
pub fn annotations_read() -> impl Iterator<Item = &'static str> {
    all_reconcilers()
        .flat_map(|reconciler| reconciler.annotations)
        .chain(pods::ANNOTATIONS)
        .chain(diagnosis_fields::ANNOTATIONS)
        .chain(&[limits::AUTO_UPDATE_ANNOTATION, eviction::MIRROR_ANNOTATION])
        .copied()
}

/// Whether [`fields_read`] lists a field of this kind, which means that the metadata of its objects is not enough. CRDs
/// are an exception: their schemas make them too large to request in full, and only one check of the simulation's
/// [limits](limits::LIMITS) reads a CRD field.
pub fn needs_body(group: &str, kind: &str) -> bool {
    (group, kind) != kinds::CRD && fields_read().any(|(group_kind, _)| group_kind == (group, kind))
}
