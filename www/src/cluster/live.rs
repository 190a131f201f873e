use super::answer::Mark;
use super::catalog::{Catalog, ObjectId};
use super::log::ObjectLog;
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::sim::World;
use kubeloupe_engine::picture::grace_percent;
use kubeloupe_formats::text::Lang;

/// What a thing is like at the present step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Live {
    /// It is there, as it was.
    Here,
    /// It lost a reference to an owner.
    Freed,
    /// It is being deleted in the foreground and waits for its blocking dependents.
    WaitsForDependents,
    /// It is being deleted, and its dependents are about to lose their reference to it.
    Orphaning,
    /// A pod in its grace period; `percent` of it is over.
    Stopping {
        /// How much of the grace period is over.
        percent: u8,
    },
    /// It is being deleted and a finalizer holds it.
    Held,
    /// It was there and is gone.
    Gone,
    /// Only references know of it.
    Absent,
    /// It comes into being at a later step.
    NotYet,
}

impl Live {
    /// The word for style sheets and tests.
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

    /// The symbol for this state.
    pub fn mark(self) -> Mark {
        match self {
            Live::Here | Live::Absent | Live::NotYet => Mark::Untouched,
            Live::Freed => Mark::Orphaned,
            Live::WaitsForDependents | Live::Orphaning | Live::Stopping { .. } | Live::Held => Mark::Waiting,
            Live::Gone => Mark::Deleted,
        }
    }

    /// The status in words.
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

/// What a thing is like in this world.
pub fn live(world: &World, catalog: &Catalog, id: ObjectId) -> Live {
    let Some(read) = &catalog.get(id).object else {
        return Live::Absent;
    };
    match world.api().get(&read.key()) {
        Some(stored) if stored.meta.uid == read.meta.uid => of_stored(world, read, stored),
        // What was created while the history was watched has the version of its creation.
        Some(_) | None if read.meta.resource_version > world.api().last_version() => Live::NotYet,
        Some(_) | None => Live::Gone,
    }
}

/// Like [`live`], on the branch with this log: an object that only other branches create was never there.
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
