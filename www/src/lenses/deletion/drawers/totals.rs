//! Counts the effects of a deletion.

use crate::cluster::{Mark, Outcomes};
use kubeloupe_core::analyse::{ObjectOutcome, Reason};
use kubeloupe_formats::text::Lang;

/// The outcomes of the targets and of the objects that the deletion affects, as `kubeloupe forecast` counts them.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Totals {
    marks: [usize; 8],
    /// Objects that are deleted only once operators remove their finalizers.
    pub deleted_later: usize,
    /// Volumes whose data is destroyed, at once or later.
    pub volumes: usize,
    /// Objects that are deleted, changed or stuck regardless of the deletion.
    pub unrelated: usize,
    /// Whether the API server rejects the request.
    pub rejected: bool,
}

impl Totals {
    pub fn of(outcomes: &Outcomes) -> Self {
        let impact = &outcomes.impact;
        let mut totals = Totals::default();
        for verdict in &impact.forecast.verdicts {
            if impact.is_relevant(verdict) {
                totals.marks[Mark::of(verdict.fate) as usize] += 1;
                totals.rejected |= verdict
                    .why
                    .first()
                    .is_some_and(|step| step.reason == Reason::Refused);
            } else if !matches!(verdict.fate, ObjectOutcome::Kept | ObjectOutcome::Untouched) {
                totals.unrelated += 1;
            }
        }
        let later = impact.if_finalized.iter();
        totals.deleted_later = later
            .filter(|verdict| verdict.fate == ObjectOutcome::Deleted && impact.is_relevant(verdict))
            .count();
        totals.volumes = impact
            .relevant_verdicts()
            .filter(|verdict| verdict.destroys_data())
            .count();
        totals
    }

    pub fn count(&self, mark: Mark) -> usize {
        self.marks[mark as usize]
    }

    /// Phrases such as "4 deleted". A count of 0 is omitted unless its mark is in `always`.
    pub fn phrases(&self, lang: Lang, always: &[Mark]) -> Vec<(Mark, String)> {
        let count = |mark| self.count(mark);
        let mut phrases = vec![
            (
                Mark::Deleted,
                tr!(lang, total_deleted, count = count(Mark::Deleted)),
            ),
            (
                Mark::Orphaned,
                tr!(lang, total_lose_owner, count = count(Mark::Orphaned)),
            ),
            (
                Mark::Created,
                tr!(lang, total_created, count = count(Mark::Created)),
            ),
            (
                Mark::Changed,
                tr!(lang, total_changed, count = count(Mark::Changed)),
            ),
            (
                Mark::Waiting,
                tr!(lang, total_terminating, count = count(Mark::Waiting)),
            ),
            (Mark::Stuck, tr!(lang, total_stuck, count = count(Mark::Stuck))),
        ];
        phrases.retain(|(mark, _)| count(*mark) > 0 || always.contains(mark));
        phrases
    }

    /// The [`phrases`](Self::phrases) on one line.
    pub fn line(&self, lang: Lang, always: &[Mark]) -> String {
        if self.rejected {
            return tr!(lang, policy_rejected).to_owned();
        }
        let phrases = self.phrases(lang, always).into_iter();
        phrases
            .map(|(_, phrase)| phrase)
            .reduce(|first, second| tr!(lang, total_list, first = first, second = second))
            .unwrap_or_default()
    }
}

/// The forecast of one policy in at most two counts, or its data loss: "4 deleted, 1 stuck".
pub fn outcome_note(lang: Lang, outcomes: &Outcomes) -> String {
    let mut totals = Totals::of(outcomes);
    if totals.volumes > 0 {
        return tr!(lang, policy_volumes_destroyed, count = totals.volumes);
    }
    let second = [Mark::Stuck, Mark::Orphaned]
        .into_iter()
        .find(|&mark| totals.count(mark) > 0);
    for mark in Mark::COUNTED {
        if mark != Mark::Deleted && Some(mark) != second {
            totals.marks[mark as usize] = 0;
        }
    }
    totals.line(lang, &[Mark::Deleted])
}
