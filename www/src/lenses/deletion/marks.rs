//! Translates a forecast into the painter's marks.

use crate::cluster::{Catalog, Mark, Outcomes};
use kubeloupe_core::analyse::internal::{ObjectOutcome, Verdict, WaitsFor};
use kubeloupe_core::object::{Facts, Name};
use kubeloupe_figures::figure::{DeletionPicture, Forecast};

/// The part of a run that the picture shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Phase {
    Start,
    Middle,
    End,
}

/// The mark of an object. At the start, that is its forecast. Later, it is only marked if it is stuck or never
/// collected by then.
pub fn mark_of(catalog: &Catalog, outcomes: &Outcomes, phase: Phase, uid: Name) -> Option<Forecast> {
    let verdict = outcomes.verdict(catalog.by_uid(uid)?)?;
    let is_shown = match (phase, verdict.fate) {
        (Phase::Start, _) | (Phase::End, ObjectOutcome::Stuck | ObjectOutcome::Uncollectable) => true,
        (Phase::Middle, ObjectOutcome::Stuck) => verdict.anyway && verdict.object.meta.is_deleting(),
        (Phase::Middle, ObjectOutcome::Uncollectable) => verdict.anyway,
        _ => false,
    };
    is_shown.then(|| forecast_of(catalog, outcomes, uid))?
}

fn forecast_of(catalog: &Catalog, outcomes: &Outcomes, uid: Name) -> Option<Forecast> {
    let id = catalog.by_uid(uid)?;
    let verdict = outcomes.verdict(id)?;
    let keeps_an_owner = catalog.get(id).owners.iter().any(|link| {
        !catalog.is_absent(link.owner)
            && !matches!(
                outcomes.mark(link.owner),
                Mark::Deleted | Mark::Stuck | Mark::Waiting
            )
    });
    Some(match verdict.fate {
        ObjectOutcome::Deleted if verdict.anyway => Forecast::DeletedRegardless,
        ObjectOutcome::Deleted => Forecast::Deleted,
        ObjectOutcome::Stuck => Forecast::Stuck {
            is_root_blocker: is_root_blocker(outcomes, verdict),
        },
        ObjectOutcome::Uncollectable => Forecast::NeverCollected,
        ObjectOutcome::Deleting => Forecast::Terminating,
        ObjectOutcome::Orphaned if keeps_an_owner => Forecast::LosesOwner,
        ObjectOutcome::Orphaned => Forecast::Orphaned,
        ObjectOutcome::Changed if outcomes.impact.is_relevant(verdict) => Forecast::Changed,
        ObjectOutcome::Kept | ObjectOutcome::Created | ObjectOutcome::Changed | ObjectOutcome::Untouched => {
            return None;
        }
    })
}

/// Whether a stuck object has a cause of its own, as opposed to only waiting for other objects or for API discovery.
fn is_root_blocker(outcomes: &Outcomes, verdict: &Verdict) -> bool {
    let is_object = |wait: &WaitsFor| matches!(wait, WaitsFor::Dependent(_) | WaitsFor::Instance(_));
    verdict.waits_for.iter().any(|wait| match wait {
        WaitsFor::Dependent(_) | WaitsFor::Instance(_) => false,
        // A volume keeps this one until its claim is gone.
        &WaitsFor::Finalizer(name)
            if outcomes.impact.cluster.names.text(name) == "kubernetes.io/pv-protection" =>
        {
            false
        }
        // Built-in controllers remove these once the objects are gone.
        &WaitsFor::Finalizer(name) => {
            let waits_for_objects = name == Name::CUSTOM_RESOURCE_CLEANUP
                || outcomes.impact.cluster.names.text(name) == "kubernetes.io/pvc-protection";
            !(waits_for_objects && verdict.waits_for.iter().any(is_object))
        }
        // The namespace controller removes its own finalizer once the content is gone and API discovery works.
        WaitsFor::NamespaceContent => matches!(&verdict.object.facts, Facts::Namespace(facts)
            if facts.spec_finalizers.iter().any(|&name| name != Name::KUBERNETES)),
        WaitsFor::Kubelet
        | WaitsFor::NoNode
        | WaitsFor::SilentNode(_)
        | WaitsFor::Refusal(_)
        | WaitsFor::UnmappedKind { .. } => true,
    })
}

/// The objects that the planned deletion removes, blocks, orphans or changes, each with the object that causes this, if that is
/// known. `None` if the outcomes include the user's later actions.
pub fn effects(catalog: &Catalog, outcomes: &Outcomes) -> Option<Vec<(Name, Option<Name>)>> {
    let verdicts = outcomes.impact.relevant_verdicts().filter(|verdict| {
        matches!(
            Mark::of(verdict.fate),
            Mark::Deleted | Mark::Stuck | Mark::Waiting | Mark::Orphaned | Mark::Changed
        ) && catalog.of_object(&verdict.object).is_some()
    });
    let effects = verdicts
        .take(2 * DeletionPicture::MAX_OBJECTS + 1)
        .map(|verdict| {
            let mut own_steps = verdict.why.iter().filter(|step| step.of.is_none());
            let cause = own_steps.find_map(|step| step.refs.last());
            (verdict.object.meta.uid, cause.map(|cause| cause.uid))
        });
    (!outcomes.impact.forecast.question.delete.is_empty()).then(|| effects.collect())
}

/// Whether a volume's data is destroyed, at once or after operators remove their finalizers.
pub fn destroys_data(catalog: &Catalog, outcomes: &Outcomes, uid: Name) -> bool {
    let verdicts = catalog
        .by_uid(uid)
        .map(|id| [outcomes.verdict(id), outcomes.finalized_verdict(id)]);
    verdicts
        .into_iter()
        .flatten()
        .flatten()
        .any(|verdict| outcomes.loses_data(verdict))
}

pub fn destroyed_volumes(outcomes: &Outcomes) -> usize {
    outcomes
        .impact
        .relevant_verdicts()
        .filter(|verdict| outcomes.loses_data(verdict))
        .count()
}
