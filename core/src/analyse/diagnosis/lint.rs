//! Static checks of owner references and UIDs, and their fixes.

use super::index::ObjectIndex;
use super::reference::{corrected_reference, find_fault};
use super::remedy::extra_controller_references;
use super::{Coverage, Edit, Fix, FixGoal, Missing, Outcome, Problem, ReferenceChange, ReferenceFault};
use crate::Set;
use crate::model::{Identity, Policy};
use crate::object::{Kind, KindSource, Name, Object, OwnerReference};
use crate::sim::Rule;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The maximum number of other objects with the same UID that a finding lists.
const MAX_DUPLICATES: usize = 100;

/// A problem with an object's initial state, independent of its simulated outcome.
pub(super) struct Lint {
    pub(super) problem: Problem,
    pub(super) rule: Rule,
    /// The related objects; see [`Finding::others`](super::Finding::others).
    pub(super) related_objects: Vec<Identity>,
    /// The information needed to verify the problem, if any.
    pub(super) missing: Option<Missing>,
    /// Whether the reference prevents garbage collection of the object, regardless of its other owners (GC-38).
    pub(super) prevents_collection: bool,
    /// All references of the object that are invalid or whose owner is terminating.
    broken_references: Vec<OwnerReference>,
    /// The reference, changed to point to the owner that it probably means.
    corrected_reference: Option<OwnerReference>,
}

/// Checks the owner references and the UID of `object`.
pub(super) fn lint_object(index: &ObjectIndex<'_>, object: &Arc<Object>) -> Vec<Lint> {
    let mut lints = Vec::new();
    let references = &object.meta.owner_references;
    for (reference_index, reference) in references.iter().enumerate() {
        let Some((fault, intended_owner)) = find_fault(index, object, reference) else {
            continue;
        };
        let uid_appears_earlier = references[..reference_index]
            .iter()
            .any(|other| other.uid == reference.uid);
        let uid_appears_later = references[reference_index + 1..]
            .iter()
            .any(|other| other.uid == reference.uid);
        let has_duplicate_uid = reference.uid != Name::EMPTY && (uid_appears_earlier || uid_appears_later);
        lints.push(Lint {
            problem: if has_duplicate_uid {
                Problem::UidNamedTwice(*reference)
            } else {
                Problem::Reference {
                    reference: *reference,
                    fault,
                }
            },
            rule: if has_duplicate_uid {
                Rule("GC-41a")
            } else {
                rule_for_fault(fault)
            },
            related_objects: intended_owner
                .map(|owner| index.identity(owner))
                .into_iter()
                .collect(),
            missing: missing_information(index, reference, fault),
            broken_references: broken_references(index, object),
            prevents_collection: index.owner_key(reference, object.meta.namespace).is_none(),
            corrected_reference: intended_owner
                .and_then(|owner| corrected_reference(index, object, reference, owner)),
        });
    }
    if extra_controller_references(object).next().is_some() {
        lints.push(simple_lint(Problem::TwoControllers, Rule("API-1"), Vec::new()));
    }
    let mut duplicates: Vec<Identity> = Vec::new();
    for other in index
        .objects_with_uid(object.meta.uid)
        .filter(|other| other.key() != object.key())
        .take(MAX_DUPLICATES)
    {
        duplicates.push(index.identity(other));
    }
    if !duplicates.is_empty() {
        lints.push(simple_lint(Problem::SharedUid, Rule("GC-1"), duplicates));
    }
    lints
}

/// Returns the references that are invalid or whose owner is terminating. Excludes those that cannot be checked.
fn broken_references(index: &ObjectIndex<'_>, object: &Object) -> Vec<OwnerReference> {
    let references = object.meta.owner_references.iter().copied();
    let is_broken = |reference: &OwnerReference| match find_fault(index, object, reference) {
        Some((fault, _)) => fault != ReferenceFault::NotInDump,
        None => {
            let owner = index
                .owner_position(reference, object.meta.namespace)
                .map(|position| index.object_at(position));
            owner.is_some_and(|owner| owner.meta.is_deleting())
        }
    };
    references.filter(is_broken).collect()
}

/// Returns the lint for an ownership cycle. It applies to the first object in `cycle`.
pub(super) fn cycle_lint(index: &ObjectIndex<'_>, cycle: &[u32]) -> Lint {
    let cycle_positions: Set<u32> = cycle.iter().copied().collect();
    let is_blocking = cycle.iter().all(|&position| {
        let object = index.object_at(position);
        let references = object.meta.owner_references.iter();
        references
            .filter(|reference| {
                index
                    .owner_position(reference, object.meta.namespace)
                    .is_some_and(|owner| cycle_positions.contains(&owner))
            })
            .any(OwnerReference::blocks_owner_deletion)
    });
    let rule = if is_blocking { Rule("GC-42") } else { Rule("GC-41") };
    let related_objects = cycle[1..]
        .iter()
        .map(|&position| index.identity(index.object_at(position)));
    // An ownership cycle.
    simple_lint(
        Problem::Circle {
            blocking: is_blocking,
        },
        rule,
        related_objects.collect(),
    )
}

fn simple_lint(problem: Problem, rule: Rule, related_objects: Vec<Identity>) -> Lint {
    Lint {
        problem,
        rule,
        related_objects,
        missing: None,
        prevents_collection: false,
        broken_references: Vec::new(),
        corrected_reference: None,
    }
}

fn rule_for_fault(fault: ReferenceFault) -> Rule {
    match fault {
        ReferenceFault::WrongApiVersion | ReferenceFault::UnknownKind => Rule("GC-38"),
        ReferenceFault::NoUid => Rule("API-1"),
        _ => Rule("GC-39"),
    }
}

/// Returns the information that is needed to check the reference, if any.
fn missing_information(
    index: &ObjectIndex<'_>,
    reference: &OwnerReference,
    fault: ReferenceFault,
) -> Option<Missing> {
    let kinds = &index.cluster.kinds;
    let discovery_failure = index.cluster.discovery_failure.as_ref();
    match fault {
        ReferenceFault::NotInDump => kinds
            .find_served(reference.api_version, reference.kind)
            .map(Missing::Kind),
        // A served kind needs no further information. For any other custom kind, only the CRDs can say if it exists.
        _ if kinds.find_served(reference.api_version, reference.kind).is_some() => None,
        _ if discovery_failure.is_some_and(|failure| failure.affects(reference.api_version)) => {
            Some(Missing::GroupVersion(reference.api_version))
        }
        _ if index.coverage == Coverage::Dump && !is_built_in(index, reference) && !index.has_crds => {
            Some(Missing::Definitions)
        }
        _ => None,
    }
}

/// Whether the reference's group is built in, so that all of its kinds are known. A CRD's group must contain a dot.
fn is_built_in(index: &ObjectIndex<'_>, reference: &OwnerReference) -> bool {
    let (names, kinds) = (&index.cluster.names, &index.cluster.kinds);
    let group = names
        .text(reference.api_version)
        .split_once('/')
        .map_or("", |(group, _)| group);
    let is_built_in_kind =
        |kind: &Kind| kind.known_from == KindSource::BuiltIn && names.text(kind.group) == group;
    !group.contains('.') || kinds.ids().any(|id| is_built_in_kind(kinds.get(id)))
}

impl Lint {
    /// Returns the fixes that apply, given the object's simulated outcome.
    pub(super) fn fixes(&self, object: &Arc<Object>, outcome: Outcome) -> Vec<Fix> {
        match &self.problem {
            Problem::Reference { reference, fault } => {
                self.reference_fixes(object, reference, *fault, outcome)
            }
            Problem::UidNamedTwice(_) => self.protection_fix(object).into_iter().collect(),
            Problem::TwoControllers => {
                // Set `controller` to false on every controller reference but the first.
                let changes = extra_controller_references(object)
                    .map(|reference| (reference, ReferenceChange::Uncontrol));
                let edits = alloc::vec![Edit::References {
                    object: object.clone(),
                    changes: changes.collect(),
                }];
                alloc::vec![Fix {
                    aim: FixGoal::Repairs,
                    edits,
                }]
            }
            Problem::SharedUid => alloc::vec![Fix {
                aim: FixGoal::Repairs,
                edits: alloc::vec![Edit::Recreate(object.clone())],
            }],
            Problem::Circle { .. } => self.cycle_fixes(object, outcome),
            // `Follows` is a deletion in a cascade.
            Problem::Terminating | Problem::Follows(_) => Vec::new(),
        }
    }

    fn reference_fixes(
        &self,
        object: &Arc<Object>,
        reference: &OwnerReference,
        fault: ReferenceFault,
        outcome: Outcome,
    ) -> Vec<Fix> {
        if fault == ReferenceFault::NotInDump || object.meta.is_deleting() {
            return Vec::new();
        }
        let correction = self.corrected_reference.map(|corrected_reference| {
            let changes = alloc::vec![(*reference, ReferenceChange::Correct(corrected_reference))];
            references_fix(object, changes, FixGoal::Repairs)
        });
        let deletion = (outcome == Outcome::Uncollectable).then(|| delete_fix(object));
        correction
            .into_iter()
            .chain(deletion)
            .chain(self.protection_fix(object))
            .collect()
    }

    /// Returns the fix that protects the object from collection by removing all of its broken references.
    fn protection_fix(&self, object: &Arc<Object>) -> Option<Fix> {
        let changes = self
            .broken_references
            .iter()
            .map(|&reference| (reference, ReferenceChange::Remove));
        (!self.broken_references.is_empty())
            .then(|| references_fix(object, changes.collect(), FixGoal::Keeps))
    }

    fn cycle_fixes(&self, object: &Arc<Object>, outcome: Outcome) -> Vec<Fix> {
        let in_cycle = |reference: &&OwnerReference| {
            reference.uid == object.meta.uid
                || self
                    .related_objects
                    .iter()
                    .any(|other| other.uid == reference.uid)
        };
        let cycle_references = object.meta.owner_references.iter().filter(in_cycle);
        let changes = cycle_references
            .map(|&reference| (reference, ReferenceChange::Remove))
            .collect();
        let break_cycle = references_fix(object, changes, FixGoal::Repairs);
        let deletion = (outcome == Outcome::Uncollectable).then(|| delete_fix(object));
        deletion.into_iter().chain([break_cycle]).collect()
    }
}

fn references_fix(
    object: &Arc<Object>,
    changes: Vec<(OwnerReference, ReferenceChange)>,
    goal: FixGoal,
) -> Fix {
    Fix {
        aim: goal,
        edits: alloc::vec![Edit::References {
            object: object.clone(),
            changes,
        }],
    }
}

/// Returns the fix that deletes the object, after removing any finalizers that would block the deletion. Its goal,
/// `Frees`, is the object's removal.
fn delete_fix(object: &Arc<Object>) -> Fix {
    let gc_finalizers = [Name::FOREGROUND_DELETION, Name::ORPHAN];
    let finalizers = object.meta.finalizers.iter().copied();
    let finalizers: Vec<Name> = finalizers
        .filter(|finalizer| !gc_finalizers.contains(finalizer))
        .collect();
    let mut edits = Vec::new();
    if !finalizers.is_empty() {
        edits.push(Edit::RemoveFinalizers {
            object: object.clone(),
            finalizers,
        });
    }
    edits.push(Edit::Delete {
        object: object.clone(),
        policy: Policy::Background,
        force: false,
    });
    Fix {
        aim: FixGoal::Frees,
        edits,
    }
}
