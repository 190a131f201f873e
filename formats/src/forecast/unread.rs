//! Distinguishes objects that do not exist from those that could not be read from a live cluster.

use super::target::Target;
use super::{Forecaster, Selection, SelectionError, kinds_named};
use crate::dump::Note;
use crate::dump::note::NotListed;
use crate::wire::reference::qualified_name;
use kubeloupe_core::analyse::internal::{Caveat, Concern};
use kubeloupe_core::object::KindId;

impl Selection<'_> {
    /// Checks a target that was not found. Fails if its kind could not be listed, because the object may then exist.
    pub(super) fn check_target_kind_was_listed(
        &self,
        forecaster: &Forecaster,
        target: &str,
        namespace: Option<&str>,
    ) -> Result<(), SelectionError> {
        let Some(target) = Target::parse(target) else {
            return Ok(());
        };
        let kinds = kinds_named(forecaster.cluster(), forecaster.short_names(), target.kind);
        self.check_kinds_were_listed(forecaster, &kinds, target.namespace.or(namespace), false)
    }

    /// Fails if one of `kinds` was not listed in `namespace`. If `namespace` is `None`, each kind must have been listed
    /// in all namespaces, or in at least one if `allows_partial` is true.
    pub(super) fn check_kinds_were_listed(
        &self,
        forecaster: &Forecaster,
        kinds: &[KindId],
        namespace: Option<&str>,
        allows_partial: bool,
    ) -> Result<(), SelectionError> {
        let (Some(access), cluster) = (self.access, forecaster.cluster()) else {
            return Ok(());
        };
        let one_namespace_suffices =
            namespace.map_or(allows_partial, |name| access.namespace.as_deref() == Some(name));
        for kind in kinds.iter().map(|kind| cluster.kinds.get(*kind)) {
            let resource = qualified_name(cluster, kind.resource, kind.group);
            if access.forbidden.contains(&resource)
                || access.namespace_only.contains(&resource) && !one_namespace_suffices
            {
                return Err(SelectionError::Forbidden(resource));
            }
            let is_read_failure = |note: &Note| matches!(note, Note::NotRead { what: unread_resource, .. } if *unread_resource == resource);
            if access.skipped.contains(&resource) || forecaster.notes().iter().any(is_read_failure) {
                return Err(SelectionError::NotListed(resource));
            }
        }
        Ok(())
    }
}

/// If `notes` say that listing PersistentVolumes or their claims was forbidden, changes each warning about an unknown
/// volume to one that gives this reason.
pub(super) fn mark_forbidden_volumes(caveats: &mut [Caveat], notes: &[Note]) {
    let is_forbidden = notes.iter().any(|note| {
        matches!(note, Note::NotRead { what: resource, why: NotListed::Forbidden } if resource.starts_with("persistentvolume"))
    });
    for caveat in caveats.iter_mut().filter(|_| is_forbidden) {
        if let Caveat::About(concern @ Concern::VolumeUnknown, _) = caveat {
            *concern = Concern::VolumeForbidden;
        }
    }
}
