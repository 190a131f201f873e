//! Manifests, which hold the fields that an [`Object`](super::Object) does not.

use super::{Name, Names};
use crate::{Map, Set};
use alloc::sync::Arc;
use core::fmt;

/// An object's JSON as a client wrote it, without its type and the fields of [`ObjectMeta`](super::ObjectMeta).
/// It can contain environment values, so it is neither interned nor printed.
#[doc(hidden)]
#[derive(Clone)]
pub struct Manifest {
    pub json: Arc<str>,
    /// `false` for an object from a dump that a client has patched.
    pub is_whole: bool,
    /// Whether a controller created the object. `json` is then its controller's manifest or pod template.
    pub is_inherited: bool,
    /// The object's [fields](Names::fields) when the manifest was written. Controllers change only those.
    pub fields_json: Name,
}

impl fmt::Debug for Manifest {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Manifest").finish_non_exhaustive()
    }
}

#[derive(Clone, Default)]
pub(crate) struct ManifestTable {
    /// The manifests of the initial objects, by UID.
    pub(crate) initial: Map<Name, Manifest>,
    /// The UIDs of the initial workloads and pods whose containers are placeholders.
    drawn: Set<Name>,
}

impl fmt::Debug for ManifestTable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("ManifestTable").finish_non_exhaustive()
    }
}

impl Names {
    /// The manifest that the object with this UID was loaded with. An object from a dump has none.
    #[doc(hidden)]
    pub fn manifest(&self, uid: Name) -> Option<&Manifest> {
        self.manifests.initial.get(&uid)
    }

    /// Records the value that [`Names::manifest`] returns. Set the object's [fields](Names::set_fields) first.
    #[doc(hidden)]
    pub fn set_manifest(&mut self, uid: Name, json: Arc<str>, is_whole: bool) {
        let manifest = Manifest {
            json,
            is_whole,
            is_inherited: false,
            fields_json: self.interned_fields(uid).unwrap_or_default(),
        };
        Arc::make_mut(&mut self.manifests).initial.insert(uid, manifest);
    }

    /// Records that the user wrote no containers for the object with this UID.
    #[doc(hidden)]
    pub fn set_drawn(&mut self, uid: Name) {
        Arc::make_mut(&mut self.manifests).drawn.insert(uid);
    }

    pub(crate) fn is_drawn(&self, uid: Name) -> bool {
        self.manifests.drawn.contains(&uid)
    }

    /// Makes the initial objects like those of a dump.
    #[doc(hidden)]
    pub fn forget_manifests(&mut self) {
        Arc::make_mut(&mut self.manifests).initial = Map::default();
    }

    /// Replaces all manifests with those of `other`, whose names must have the same indexes.
    #[doc(hidden)]
    pub fn copy_manifests(&mut self, other: &Names) {
        self.manifests.clone_from(&other.manifests);
    }
}
