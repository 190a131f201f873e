//! Translates a forecast into the painter's marks.

use crate::cluster::{Catalog, Mark, Outcomes};
use kubeloupe_core::analyse::{ObjectOutcome, Verdict};
use kubeloupe_core::object::Name;
use kubeloupe_engine::figure::Forecast;

pub fn forecast_of(catalog: &Catalog, outcomes: &Outcomes, uid: Name) -> Option<Forecast> {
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
        ObjectOutcome::Stuck | ObjectOutcome::Uncollectable | ObjectOutcome::Deleting => Forecast::Stuck,
        ObjectOutcome::Orphaned if keeps_an_owner => Forecast::LosesOwner,
        ObjectOutcome::Orphaned => Forecast::Orphaned,
        ObjectOutcome::Kept | ObjectOutcome::Created | ObjectOutcome::Changed | ObjectOutcome::Untouched => {
            return None;
        }
    })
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
        .any(Verdict::destroys_data)
}

pub fn destroyed_volumes(outcomes: &Outcomes) -> usize {
    outcomes
        .impact
        .relevant_verdicts()
        .filter(|verdict| verdict.destroys_data())
        .count()
}
