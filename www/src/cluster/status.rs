//! The state of an object at one step.

use super::catalog::{Catalog, ObjectId};
use super::log::ObjectLog;
use super::outcomes::Mark;
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::sim::World;
use kubeloupe_figures::picture::grace_percent;
use kubeloupe_formats::text::Lang;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ObjectStatus {
    /// It exists and is not being deleted.
    Exists,
    /// It has lost an owner reference.
    Orphaned,
    /// It is being deleted in the foreground and waits for its blocking dependents.
    WaitsForDependents,
    /// It is being deleted with the Orphan policy.
    Orphaning,
    /// A Pod in its grace period, of which `percent` has elapsed.
    InGracePeriod {
        percent: u8,
    },
    /// A finalizer blocks its deletion.
    Finalizing,
    Deleted,
    /// It exists only in owner references.
    Absent,
    /// It is created at a later step.
    NotCreated,
}

impl ObjectStatus {
    /// The name in style sheets and tests.
    pub fn word(self) -> &'static str {
        match self {
            ObjectStatus::Exists => "here",
            ObjectStatus::Orphaned => "freed",
            ObjectStatus::WaitsForDependents => "waiting",
            ObjectStatus::Orphaning => "orphaning",
            ObjectStatus::InGracePeriod { .. } => "stopping",
            ObjectStatus::Finalizing => "held",
            ObjectStatus::Deleted => "gone",
            ObjectStatus::Absent => "absent",
            ObjectStatus::NotCreated => "later",
        }
    }

    pub fn mark(self) -> Mark {
        match self {
            ObjectStatus::Exists | ObjectStatus::Absent | ObjectStatus::NotCreated => Mark::Untouched,
            ObjectStatus::Orphaned => Mark::Orphaned,
            ObjectStatus::WaitsForDependents
            | ObjectStatus::Orphaning
            | ObjectStatus::InGracePeriod { .. }
            | ObjectStatus::Finalizing => Mark::Waiting,
            ObjectStatus::Deleted => Mark::Deleted,
        }
    }

    pub fn is_terminating(self) -> bool {
        self.mark() == Mark::Waiting
    }

    pub fn label(self, lang: Lang) -> &'static str {
        match self {
            ObjectStatus::Exists => tr!(lang, status_exists),
            ObjectStatus::Orphaned => tr!(lang, status_orphaned),
            ObjectStatus::WaitsForDependents => tr!(lang, status_waits_for_dependents),
            ObjectStatus::Orphaning => tr!(lang, status_orphaning),
            ObjectStatus::InGracePeriod { .. } => tr!(lang, status_grace_period),
            ObjectStatus::Finalizing => tr!(lang, status_finalizer),
            ObjectStatus::Deleted => tr!(lang, status_deleted),
            ObjectStatus::Absent => tr!(lang, status_absent),
            ObjectStatus::NotCreated => tr!(lang, status_not_created),
        }
    }
}

pub fn status(world: &World, catalog: &Catalog, id: ObjectId) -> ObjectStatus {
    let Some(original) = &catalog.get(id).object else {
        return ObjectStatus::Absent;
    };
    match world.api().get(&original.key()) {
        Some(stored) if stored.meta.uid == original.meta.uid => status_of_stored(world, original, stored),
        // An object that playback creates has the resourceVersion of its creation.
        Some(_) | None if original.meta.resource_version > world.api().last_version() => {
            ObjectStatus::NotCreated
        }
        Some(_) | None => ObjectStatus::Deleted,
    }
}

/// Like [`status`], for the run with this log. An object that only discarded steps created has never existed.
pub fn status_in_run(world: &World, catalog: &Catalog, log: &ObjectLog, id: ObjectId) -> ObjectStatus {
    match status(world, catalog, id) {
        ObjectStatus::Deleted if catalog.is_created(id) && log.of(id).is_empty() => ObjectStatus::NotCreated,
        state => state,
    }
}

fn status_of_stored(world: &World, original: &Object, stored: &Object) -> ObjectStatus {
    let meta = &stored.meta;
    if meta.is_deleting() {
        if let Some(percent) = grace_percent(meta, world.now()) {
            return ObjectStatus::InGracePeriod { percent };
        }
        if meta.has_finalizer(Name::FOREGROUND_DELETION) {
            return ObjectStatus::WaitsForDependents;
        }
        if meta.has_finalizer(Name::ORPHAN) {
            return ObjectStatus::Orphaning;
        }
        return ObjectStatus::Finalizing;
    }
    let lost = |one: &kubeloupe_core::object::OwnerReference| {
        meta.owner_references.iter().all(|left| left.uid != one.uid)
    };
    if original.meta.owner_references.iter().any(lost) {
        ObjectStatus::Orphaned
    } else {
        ObjectStatus::Exists
    }
}
