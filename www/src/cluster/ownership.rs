//! Classifies owner references as the garbage collector would.

use super::catalog::{Catalog, ObjectId};
use kubeloupe_core::object::{Name, Object, ObjectKey, OwnerReference};
use kubeloupe_core::sim::{ReferenceClass, World};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ownership {
    pub reference: OwnerReference,
    /// The entry with the reference's UID.
    pub owner: Option<ObjectId>,
    /// `None` if the collector cannot look the owner up.
    pub class: Option<ReferenceClass>,
    pub state: OwnerState,
    /// The id of the rule that applies.
    pub rule: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OwnerState {
    Lives,
    /// It is assumed to exist, because the dump has no objects of its kind.
    Assumed,
    /// It is being deleted in the foreground.
    Waits,
    /// It is being deleted with another policy.
    Deleting,
    Gone,
    /// An object has this name, but another UID.
    OtherUid,
    /// The UID belongs to an object in this other namespace.
    Elsewhere(Name),
    /// The kind is not served.
    UnknownKind,
    /// A cluster-scoped object references a namespaced kind.
    WrongScope,
}

/// The owner references of an object, looked up as the collector looks them up (GC-39).
pub fn ownerships(world: &World, catalog: &Catalog, object: &Object) -> Vec<Ownership> {
    object
        .meta
        .owner_references
        .iter()
        .map(|reference| look_up(world, catalog, object, reference))
        .collect()
}

fn look_up(world: &World, catalog: &Catalog, object: &Object, reference: &OwnerReference) -> Ownership {
    let owner = catalog.owner(reference, object.meta.namespace);
    let found = |class, state, rule| Ownership {
        reference: *reference,
        owner,
        class,
        state,
        rule,
    };
    let kinds = &world.cluster().kinds;
    let Some(kind) = kinds.find_served(reference.api_version, reference.kind) else {
        return found(None, OwnerState::UnknownKind, "GC-38");
    };
    let namespaced = kinds.get(kind).is_namespaced();
    let namespace = object.meta.namespace;
    if namespaced && namespace == Name::EMPTY {
        return found(None, OwnerState::WrongScope, "GC-39");
    }
    let key = ObjectKey {
        kind,
        namespace: if namespaced { namespace } else { Name::EMPTY },
        name: reference.name,
    };
    let dangling = Some(ReferenceClass::Dangling);
    let Some(stored) = world.api().get(&key) else {
        let elsewhere = owner
            .filter(|&owner| !catalog.is_absent(owner))
            .map(|owner| catalog.get(owner).identity.namespace);
        return match elsewhere.filter(|&elsewhere| elsewhere != namespace) {
            Some(elsewhere) => found(dangling, OwnerState::Elsewhere(elsewhere), "GC-39"),
            None => found(dangling, OwnerState::Gone, "GC-39"),
        };
    };
    if stored.meta.uid != reference.uid {
        return found(dangling, OwnerState::OtherUid, "GC-39");
    }
    if !stored.meta.is_deleting() {
        let assumed = owner.is_none_or(|owner| catalog.is_absent(owner));
        let state = if assumed {
            OwnerState::Assumed
        } else {
            OwnerState::Lives
        };
        return found(Some(ReferenceClass::Solid), state, "GC-40");
    }
    if stored.meta.has_finalizer(Name::FOREGROUND_DELETION) {
        return found(Some(ReferenceClass::Waiting), OwnerState::Waits, "GC-40");
    }
    found(Some(ReferenceClass::Solid), OwnerState::Deleting, "GC-40")
}
