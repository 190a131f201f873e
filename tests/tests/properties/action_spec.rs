//! Random actions on a [`WorldSpec`].

use super::world_spec::{ReferenceSpec, WorldSpec, finalizers_from_bits, reference_spec};
use kubeloupe_core::apiserver::{DeleteOptions, OwnerPatch, Patch, Policy, Reason, Request, Target, Verb};
use kubeloupe_core::object::{Object, OwnerReference};
use kubeloupe_core::sim::{Action, Fault, InjectedError, World};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use std::sync::Arc;

/// An action described by indices, which are resolved against the world that it is applied to. An `object` field is an
/// index into the stored objects, modulo their number.
#[derive(Clone, Debug)]
pub(crate) enum ActionSpec {
    /// One of the enabled steps.
    Step(usize),
    /// A worker's next call, if there is one, gets an injected conflict.
    Conflict(usize),
    /// A watch event is lost.
    Drop(usize),
    /// The controllers restart.
    Restart,
    Delete {
        object: usize,
        /// An index into the propagation policies: background, foreground and orphan.
        policy: Option<u8>,
        grace_is_zero: bool,
    },
    /// A client replaces an object's finalizers.
    ReplaceFinalizers {
        object: usize,
        /// The new finalizers, as a bit mask for [`finalizers_from_bits`].
        bits: u8,
    },
    /// A client replaces an object's owner references.
    ReplaceOwners {
        object: usize,
        owners: Vec<ReferenceSpec>,
    },
    /// A client patches an unrelated field.
    PatchUnrelatedField { object: usize },
}

pub(crate) fn action_specs() -> impl Strategy<Value = Vec<ActionSpec>> {
    vec(action_spec(), 0..60)
}

fn action_spec() -> impl Strategy<Value = ActionSpec> {
    prop_oneof![
        20 => any::<usize>().prop_map(ActionSpec::Step),
        1 => any::<usize>().prop_map(ActionSpec::Conflict),
        1 => any::<usize>().prop_map(ActionSpec::Drop),
        1 => Just(ActionSpec::Restart),
        3 => (0_usize..8, option::of(0_u8..3), any::<bool>())
            .prop_map(|(object, policy, grace_is_zero)| ActionSpec::Delete { object, policy, grace_is_zero }),
        1 => (0_usize..8, 0_u8..8).prop_map(|(object, bits)| ActionSpec::ReplaceFinalizers { object, bits }),
        2 => (0_usize..8, vec(reference_spec(), 0..3)).prop_map(|(object, owners)| ActionSpec::ReplaceOwners { object, owners }),
        1 => (0_usize..8).prop_map(|object| ActionSpec::PatchUnrelatedField { object }),
    ]
}

impl ActionSpec {
    /// Resolves the action in `world`. Returns `None` if it does not apply there.
    pub(crate) fn resolve(&self, spec: &WorldSpec, world: &mut World) -> Option<Action> {
        match self {
            ActionSpec::Step(choice) => pick(world.enabled(), *choice),
            ActionSpec::Conflict(choice) => {
                let calls = world.enabled().into_iter().filter_map(|action| match action {
                    Action::Call { worker, .. } => Some(Action::Call {
                        worker,
                        answer: Some(InjectedError {
                            reason: Reason::Conflict,
                        }),
                    }),
                    _ => None,
                });
                pick(calls.collect(), *choice)
            }
            ActionSpec::Drop(choice) => {
                let events = world.enabled().into_iter().filter_map(|action| match action {
                    Action::Deliver(informer) => Some(Action::Drop(informer)),
                    _ => None,
                });
                pick(events.collect(), *choice)
            }
            ActionSpec::Restart => Some(Action::Fault(Fault::RestartControllers)),
            ActionSpec::Delete {
                object,
                policy,
                grace_is_zero,
            } => {
                let policies = [Policy::Background, Policy::Foreground, Policy::Orphan];
                let options = DeleteOptions {
                    policy: policy.map(|policy| policies[usize::from(policy)]),
                    grace_period_s: grace_is_zero.then_some(0),
                    ..DeleteOptions::default()
                };
                request(world, *object, Verb::Delete(options))
            }
            ActionSpec::ReplaceFinalizers { object, bits } => {
                let names = Arc::make_mut(&mut world.cluster_mut().names);
                let finalizers = Some(finalizers_from_bits(names, *bits).into());
                patch(
                    world,
                    *object,
                    Patch {
                        finalizers,
                        ..Patch::default()
                    },
                )
            }
            ActionSpec::ReplaceOwners { object, owners } => {
                let owners: Vec<OwnerReference> = owners
                    .iter()
                    .map(|reference| spec.reference(world.cluster_mut(), reference))
                    .collect();
                let owner_references = Some(OwnerPatch::Replace(owners.into()));
                patch(
                    world,
                    *object,
                    Patch {
                        owner_references,
                        ..Patch::default()
                    },
                )
            }
            ActionSpec::PatchUnrelatedField { object } => patch(
                world,
                *object,
                Patch {
                    touches: true,
                    ..Patch::default()
                },
            ),
        }
    }
}

fn pick(mut actions: Vec<Action>, choice: usize) -> Option<Action> {
    if actions.is_empty() {
        return None;
    }
    let choice = choice % actions.len();
    Some(actions.swap_remove(choice))
}

fn request(world: &World, object_index: usize, verb: Verb) -> Option<Action> {
    let objects: Vec<&Arc<Object>> = world.api().objects().collect();
    let object = objects.get(object_index % objects.len().max(1))?;
    let target = Target::object(
        object.key(),
        world.cluster().kinds.get(object.kind).preferred_api_version(),
    );
    Some(Action::Client(Box::new(Request { target, verb })))
}

fn patch(world: &World, object_index: usize, patch: Patch) -> Option<Action> {
    request(world, object_index, Verb::Patch(Box::new(patch)))
}
