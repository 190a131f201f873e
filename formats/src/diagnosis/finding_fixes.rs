//! Derives the `fixes` of each finding from the vetted remedies of its causes.

use super::cause::RootCause;
use kubeloupe_core::analyse::diagnosis::{Edit, Finding, Fix, FixGoal};
use kubeloupe_core::object::Name;
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_core::{Map, Set};

/// The indexes of the causes and remedies that one fix is made of.
pub(super) type Origins = Vec<(usize, usize)>;

/// Replaces the fixes of every finding, and returns their origins.
pub(super) fn assign(findings: &mut [Finding], causes: &[RootCause]) -> Vec<Vec<Origins>> {
    // Edits of an object that is in no chain of blockers, such as an APIService, are keyed by the empty UID.
    let mut edits: Map<((usize, usize), Name), Vec<&Edit>> = Map::default();
    let mut causes_of = vec![Vec::new(); findings.len()];
    for (cause_index, cause) in causes.iter().enumerate() {
        for (step, remedy) in cause.remedies.iter().enumerate() {
            for edit in &remedy.edits {
                let uid = edit
                    .object()
                    .filter(|_| cause.id != "webhook")
                    .map(|object| object.meta.uid);
                edits
                    .entry(((cause_index, step), uid.unwrap_or_default()))
                    .or_default()
                    .push(edit);
            }
        }
        for &index in &cause.findings {
            causes_of[index].push(cause_index);
        }
    }
    let origins = findings.iter_mut().zip(causes_of).map(|(finding, own)| {
        let (key, uid) = (finding.object.key(), finding.object.meta.uid);
        let targets = finding
            .chain
            .iter()
            .filter_map(|link| Some(link.blocker.target()?.uid));
        let involved: Set<Name> = [Name::EMPTY, uid].into_iter().chain(targets).collect();
        let mut fixes: Vec<(Fix, Origins)> = Vec::new();
        let mut freeing = (
            Fix {
                aim: FixGoal::Frees,
                edits: Vec::new(),
            },
            Origins::new(),
        );
        let mut frees = finding.more_links == 0;
        for cause_index in own {
            let mut remedies = causes[cause_index].remedies.iter().enumerate();
            if ["invalid-reference", "ownership-cycle", "owner-absent"].contains(&causes[cause_index].id) {
                fixes.extend(remedies.filter_map(|(step, remedy)| {
                    let edits = edits
                        .get(&((cause_index, step), uid))?
                        .iter()
                        .map(|&edit| edit.clone())
                        .collect();
                    Some((
                        Fix {
                            aim: remedy.aim,
                            edits,
                        },
                        vec![(cause_index, step)],
                    ))
                }));
                continue;
            }
            let chosen = remedies.find_map(|(step, remedy)| {
                let trial = remedy.trial.as_ref()?;
                let own: Vec<_> = involved
                    .iter()
                    .filter_map(|uid| edits.get(&((cause_index, step), *uid)))
                    .flatten()
                    .collect();
                (!own.is_empty() && (trial.removed.contains_key(&key) || trial.later.contains_key(&key)))
                    .then_some((step, own))
            });
            frees &= chosen.is_some();
            if let Some((step, own)) = chosen {
                own.into_iter()
                    .for_each(|edit| merge_edit(&mut freeing.0.edits, edit));
                freeing.1.push((cause_index, step));
            }
        }
        if frees && !freeing.1.is_empty() {
            // A deletion changes the finalizers that a patch of the same object tests.
            let patched: Set<_> = freeing
                .0
                .edits
                .iter()
                .filter(|edit| !matches!(edit, Edit::Delete { .. }))
                .filter_map(Edit::object)
                .map(|object| object.key())
                .collect();
            sort_by_key(
                &mut freeing.0.edits,
                |edit| matches!(edit, Edit::Delete { object, .. } if patched.contains(&object.key())),
            );
            fixes.insert(0, freeing);
        }
        let origins;
        (finding.fixes, origins) = fixes.into_iter().unzip();
        origins
    });
    origins.collect()
}

/// Appends `edit`, merging finalizer removals of the same object, because a patch addresses finalizers by index.
fn merge_edit(edits: &mut Vec<Edit>, edit: &Edit) {
    for existing in edits.iter_mut() {
        if let (
            Edit::RemoveFinalizers { object, finalizers },
            Edit::RemoveFinalizers {
                object: other,
                finalizers: more,
            },
        ) = (existing, edit)
            && object.key() == other.key()
        {
            return finalizers.extend(more);
        }
    }
    edits.push(edit.clone());
}
