//! The state of an object at one step.

use super::answer::Mark;
use super::catalog::{Catalog, ObjectId};
use super::log::ObjectLog;
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::sim::World;
use kubeloupe_engine::picture::grace_percent;
use kubeloupe_formats::text::Lang;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Live {
    /// It exists and is not being deleted.
    Here,
    /// It has lost an owner reference.
    Freed,
    /// It is being deleted in the foreground and waits for its blocking dependents.
    WaitsForDependents,
    /// It is being deleted with the Orphan policy.
    Orphaning,
    /// A Pod in its grace period, of which `percent` has elapsed.
    Stopping {
        percent: u8,
    },
    /// A finalizer blocks its deletion.
    Held,
    Gone,
    /// It exists only in owner references.
    Absent,
    /// It is created at a later step.
    NotYet,
}

impl Live {
    /// The name in style sheets and tests.
    pub fn word(self) -> &'static str {
        match self {
            Live::Here => "here",
            Live::Freed => "freed",
            Live::WaitsForDependents => "waiting",
            Live::Orphaning => "orphaning",
            Live::Stopping { .. } => "stopping",
            Live::Held => "held",
            Live::Gone => "gone",
            Live::Absent => "absent",
            Live::NotYet => "later",
        }
    }

    pub fn mark(self) -> Mark {
        match self {
            Live::Here | Live::Absent | Live::NotYet => Mark::Untouched,
            Live::Freed => Mark::Orphaned,
            Live::WaitsForDependents | Live::Orphaning | Live::Stopping { .. } | Live::Held => Mark::Waiting,
            Live::Gone => Mark::Deleted,
        }
    }

    pub fn label(self, lang: Lang) -> &'static str {
        match self {
            Live::Here => tr!(lang, status_exists),
            Live::Freed => tr!(lang, status_orphaned),
            Live::WaitsForDependents => tr!(lang, status_waits_for_dependents),
            Live::Orphaning => tr!(lang, status_orphaning),
            Live::Stopping { .. } => tr!(lang, status_grace_period),
            Live::Held => tr!(lang, status_finalizer),
            Live::Gone => tr!(lang, status_deleted),
            Live::Absent => tr!(lang, status_absent),
            Live::NotYet => tr!(lang, status_not_created),
        }
    }
}

pub fn live(world: &World, catalog: &Catalog, id: ObjectId) -> Live {
    let Some(read) = &catalog.get(id).object else {
        return Live::Absent;
    };
    match world.api().get(&read.key()) {
        Some(stored) if stored.meta.uid == read.meta.uid => of_stored(world, read, stored),
        // An object that playback creates has the resourceVersion of its creation.
        Some(_) | None if read.meta.resource_version > world.api().last_version() => Live::NotYet,
        Some(_) | None => Live::Gone,
    }
}

/// Like [`live`], for the run with this log. An object that only discarded steps created has never existed.
pub fn live_on_branch(world: &World, catalog: &Catalog, log: &ObjectLog, id: ObjectId) -> Live {
    match live(world, catalog, id) {
        Live::Gone if catalog.is_created(id) && log.of(id).is_empty() => Live::NotYet,
        state => state,
    }
}

fn of_stored(world: &World, read: &Object, stored: &Object) -> Live {
    let meta = &stored.meta;
    if meta.is_deleting() {
        if let Some(percent) = grace_percent(meta, world.now()) {
            return Live::Stopping { percent };
        }
        if meta.has_finalizer(Name::FOREGROUND_DELETION) {
            return Live::WaitsForDependents;
        }
        if meta.has_finalizer(Name::ORPHAN) {
            return Live::Orphaning;
        }
        return Live::Held;
    }
    let lost = |one: &kubeloupe_core::object::OwnerReference| {
        meta.owner_references.iter().all(|left| left.uid != one.uid)
    };
    if read.meta.owner_references.iter().any(lost) {
        Live::Freed
    } else {
        Live::Here
    }
}
