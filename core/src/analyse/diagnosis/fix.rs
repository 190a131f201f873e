//! Fixes, and their translation into simulation actions.

use crate::analyse::diagnosis::live_object;
use crate::model::{Create, DeleteOptions, Finalize, OwnerPatch, Patch, Policy, Request, Target, Verb};
use crate::object::{DiscoveryFailure, Facts, GroupFailure, List, Name, Object, ObjectKey, OwnerReference};
use crate::sim::{Action, Fault, World};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A sequence of edits that together resolve a problem.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fix {
    /// The intended result.
    pub aim: FixGoal,
    /// The edits, in the order in which to apply them.
    pub edits: Vec<Edit>,
}

/// The intended result of a [`Fix`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum FixGoal {
    /// The object is removed.
    Frees,
    /// The object is protected from deletion.
    Keeps,
    /// The object's references become valid. What happens to it afterwards depends on its owners.
    Repairs,
}

/// One step of a [`Fix`]: a change to one object, or one command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Edit {
    /// Removes these finalizers from the object.
    RemoveFinalizers {
        object: Arc<Object>,
        finalizers: Vec<Name>,
    },
    /// Changes owner references.
    References {
        object: Arc<Object>,
        /// Each current reference, with the change to make to it.
        changes: Vec<(OwnerReference, ReferenceChange)>,
    },
    /// Removes an entry from the namespace's `spec.finalizers`, using the `finalize` subresource (NS-11).
    Finalize {
        namespace: Arc<Object>,
        /// The entry to remove.
        token: Name,
    },
    /// Deletes the object.
    Delete {
        object: Arc<Object>,
        /// Deleting a terminating object again with `Background` removes the garbage collector's finalizers (API-16).
        policy: Policy,
        /// Whether to skip waiting for the kubelet (`--grace-period=0 --force`).
        force: bool,
    },
    /// Exports, deletes and recreates the object, which gives it a unique UID.
    Recreate(Arc<Object>),
    /// Repairs the APIService of a group version, or deletes it.
    RepairDiscovery(GroupFailure),
    /// Repairs the cause of a complete discovery failure.
    RepairWholeDiscovery,
}

/// How an owner reference changes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ReferenceChange {
    Remove,
    /// Sets `blockOwnerDeletion` to false.
    Unblock,
    /// Sets `controller` to false.
    Uncontrol,
    /// Replaces the reference with this one.
    Correct(OwnerReference),
}

impl Fix {
    /// Returns the actions that apply the fix to `world`. Edits of objects that no longer exist are skipped.
    pub fn actions(&self, world: &World) -> Vec<Action> {
        let mut actions = Vec::new();
        // Several edits can target one object, so each edit must see the result of the earlier ones.
        let mut edited_objects: Vec<(ObjectKey, Object)> = Vec::new();
        for edit in &self.edits {
            edit.append_actions(&mut actions, world, &mut edited_objects);
        }
        actions
    }
}

impl Edit {
    /// Returns the actions that apply the edit to `world`. There are none if the edit's object no longer exists.
    pub fn actions(&self, world: &World) -> Vec<Action> {
        let mut actions = Vec::new();
        self.append_actions(&mut actions, world, &mut Vec::new());
        actions
    }

    /// Returns the object that the edit changes, or `None` for a discovery repair.
    pub fn object(&self) -> Option<&Arc<Object>> {
        match self {
            Edit::RemoveFinalizers { object, .. }
            | Edit::References { object, .. }
            | Edit::Finalize {
                namespace: object, ..
            }
            | Edit::Delete { object, .. }
            | Edit::Recreate(object) => Some(object),
            Edit::RepairDiscovery(_) | Edit::RepairWholeDiscovery => None,
        }
    }

    fn append_actions(
        &self,
        actions: &mut Vec<Action>,
        world: &World,
        edited_objects: &mut Vec<(ObjectKey, Object)>,
    ) {
        let current = self.object().map(|object| {
            let edited_version = edited_objects.iter().find(|(key, _)| *key == object.key());
            edited_version.map_or_else(
                || live_object(world, object).map(|live| (**live).clone()),
                |(_, edited_version)| Some(edited_version.clone()),
            )
        });
        let mut current = match current {
            None => return self.append_discovery_action(actions, world),
            Some(None) => return,
            Some(Some(current)) => current,
        };
        let api_version = world.cluster().kinds.get(current.kind).preferred_api_version();
        let target = Target::object(current.key(), api_version);
        let mut send = |target, verb| actions.push(Action::Client(Box::new(Request { target, verb })));
        match self {
            Edit::RemoveFinalizers { finalizers, .. } => {
                let remaining = current.meta.finalizers.iter().copied();
                let remaining: List<Name> = remaining
                    .filter(|finalizer| !finalizers.contains(finalizer))
                    .collect();
                current.meta.finalizers = remaining.clone();
                send(
                    target,
                    patch_verb(Patch {
                        finalizers: Some(remaining),
                        ..Patch::default()
                    }),
                );
            }
            Edit::References { changes, .. } => {
                let references = current.meta.owner_references.iter();
                let references: List<OwnerReference> = references
                    .filter_map(|existing| {
                        match changes.iter().find(|(reference, _)| reference == existing) {
                            Some((_, change)) => change.apply(*existing),
                            None => Some(*existing),
                        }
                    })
                    .collect();
                current.meta.owner_references = references.clone();
                send(
                    target,
                    patch_verb(Patch {
                        owner_references: Some(OwnerPatch::Replace(references)),
                        ..Patch::default()
                    }),
                );
            }
            Edit::Finalize {
                token: spec_finalizer,
                ..
            } => {
                let Facts::Namespace(facts) = &current.facts else {
                    return;
                };
                let remaining = facts.spec_finalizers.iter().copied();
                let finalize = Finalize {
                    resource_version: current.meta.resource_version,
                    spec_finalizers: remaining
                        .filter(|finalizer| finalizer != spec_finalizer)
                        .collect(),
                };
                send(target, Verb::Finalize(Box::new(finalize)));
            }
            Edit::Delete { policy, force, .. } => send(
                target,
                Verb::Delete(DeleteOptions {
                    policy: Some(*policy),
                    grace_period_s: force.then_some(0),
                    ..DeleteOptions::default()
                }),
            ),
            Edit::Recreate(_) => {
                send(target, Verb::Delete(DeleteOptions::default()));
                let collection = Target {
                    name: Name::EMPTY,
                    ..target
                };
                send(collection, Verb::Create(Box::new(Create::new(current.clone()))));
            }
            Edit::RepairDiscovery(_) | Edit::RepairWholeDiscovery => {}
        }
        edited_objects.retain(|(key, _)| *key != current.key());
        edited_objects.push((current.key(), current));
    }

    fn append_discovery_action(&self, actions: &mut Vec<Action>, world: &World) {
        let remaining_failure = match (self, &world.cluster().discovery_failure) {
            (Edit::RepairDiscovery(repaired_group), Some(DiscoveryFailure::Groups(groups))) => {
                let previous_failure = actions.iter().rev().find_map(|action| match action {
                    Action::Fault(Fault::Discovery(failure)) => Some(failure.as_ref()),
                    _ => None,
                });
                let groups = match previous_failure {
                    Some(Some(DiscoveryFailure::Groups(remaining))) => remaining,
                    Some(None) => return,
                    _ => groups,
                };
                let remaining = groups.iter().copied();
                let remaining =
                    remaining.filter(|failure| failure.group_version != repaired_group.group_version);
                DiscoveryFailure::from_groups(&world.cluster().names, remaining)
            }
            _ => None,
        };
        actions.push(Action::Fault(Fault::Discovery(remaining_failure)));
    }
}

impl ReferenceChange {
    /// Returns the changed reference, or `None` if it is removed.
    pub fn apply(self, reference: OwnerReference) -> Option<OwnerReference> {
        match self {
            ReferenceChange::Remove => None,
            ReferenceChange::Unblock => Some(OwnerReference {
                block_owner_deletion: Some(false),
                ..reference
            }),
            ReferenceChange::Uncontrol => Some(OwnerReference {
                controller: Some(false),
                ..reference
            }),
            ReferenceChange::Correct(corrected) => Some(corrected),
        }
    }
}

fn patch_verb(patch: Patch) -> Verb {
    Verb::Patch(Box::new(patch))
}
