//! The runtime for level-triggered controllers.
//!
//! A [`Reconciler`] maps each object to the keys it affects, and syncs one key at a time: it reads the shared cache and
//! returns requests. A sync has no side effects, so the runtime tries it first and schedules a step only if there is
//! something to write. The cache is never stale, and a sync's requests are made in one step.

mod cache;
pub mod kinds;
mod knowledge;
pub(crate) mod node_cache;
pub(crate) mod placement;
pub(crate) mod pods;
pub(crate) mod references;
pub(crate) mod resources;
mod runtime;
mod sync;

pub use kinds::GroupKind;
pub(crate) use runtime::Reconcilers;
pub(crate) use sync::{Plan, ReconcileContext, json_array, json_str, values_at_path};

use crate::model::{Actor, ControllerId};
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;

/// The declaration of a level-triggered controller.
#[derive(Debug)]
pub(crate) struct Reconciler {
    pub(crate) id: ControllerId,
    /// The actor that its requests are attributed to, if it is part of one that has a variant of its own.
    pub(crate) part_of: Option<Actor>,
    /// The fields it reads; see [`fields_read`](crate::kept_fields::fields_read) for the syntax.
    pub(crate) reads: &'static [(GroupKind, &'static [&'static str])],
    /// The annotations it reads, on any kind.
    pub(crate) annotations: &'static [&'static str],
    /// Prefixes of the finalizers it removes.
    pub(crate) finalizers: &'static [&'static str],
    /// The keys to sync when the object changes. They also index the object for
    /// [`ReconcileContext::objects_indexed_under`], so they must depend on the object alone.
    pub(crate) index_keys: fn(&mut ReconcileContext<'_>, &Object) -> Vec<ObjectKey>,
    /// Further keys to sync when the object changes. Unlike `index_keys`, this may search the cache.
    pub(crate) related_keys: fn(&mut ReconcileContext<'_>, &Object) -> Vec<ObjectKey>,
    /// Plans the requests for one key. The return value has no meaning: it only allows early returns with `?`.
    pub(crate) sync: fn(&mut ReconcileContext<'_>, ObjectKey) -> Option<()>,
}

impl Reconciler {
    /// Values for the fields that a declaration omits.
    pub(crate) const DEFAULT: Reconciler = Reconciler {
        id: ControllerId::Operators,
        part_of: None,
        reads: &[],
        annotations: &[],
        finalizers: &[],
        index_keys: |_, _| Vec::new(),
        related_keys: |_, _| Vec::new(),
        sync: |_, _| None,
    };

    /// The actor that its requests are attributed to.
    fn actor(&self) -> Actor {
        self.part_of.unwrap_or(Actor::Reconciler(self.id))
    }
}
