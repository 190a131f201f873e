//! Counts the effects of a deletion.

use super::outcomes::{Mark, Outcomes};
use kubeloupe_core::analyse::internal::{ObjectOutcome, Reason};
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::World;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use std::sync::Arc;

/// The outcomes of the targets and of the objects that the deletion affects, as `kubeloupe forecast` counts them.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    marks: [usize; 8],
    /// The objects that end up stuck, and how many of them are already Terminating.
    stuck: (Rc<[Arc<Object>]>, usize),
    /// The unrelated objects that end up stuck, in the same form.
    stuck_elsewhere: (Rc<[Arc<Object>]>, usize),
    /// Objects that are deleted only once operators remove their finalizers.
    pub deleted_later: usize,
    /// Volumes whose data is destroyed, at once or later, except for generic ephemeral volumes.
    pub volumes: usize,
    /// Objects that are deleted, changed or stuck regardless of the deletion.
    pub unrelated: usize,
    /// Whether the API server rejects the request.
    pub rejected: bool,
}

impl Totals {
    /// The totals as of the start of the forecast.
    pub fn of(outcomes: &Outcomes) -> Self {
        let impact = &outcomes.impact;
        let mut totals = Totals::default();
        totals.marks[Mark::Created as usize] = outcomes.also_created_count;
        let mut stuck = [Vec::new(), Vec::new()];
        for verdict in &impact.forecast.verdicts {
            let is_relevant = impact.is_relevant(verdict);
            if verdict.fate == ObjectOutcome::Stuck {
                stuck[usize::from(is_relevant)].push(verdict.object.clone());
            }
            if is_relevant {
                totals.marks[Mark::of(verdict.fate) as usize] += 1;
                totals.rejected |= verdict
                    .why
                    .first()
                    .is_some_and(|step| step.reason == Reason::Refused);
            } else if !matches!(verdict.fate, ObjectOutcome::Kept | ObjectOutcome::Untouched) {
                totals.unrelated += 1;
            }
        }
        [totals.stuck_elsewhere, totals.stuck] = stuck.map(|objects| {
            let terminating = objects.iter().filter(|object| object.meta.is_deleting()).count();
            (objects.into(), terminating)
        });
        let later = impact.if_finalized.iter();
        totals.deleted_later = later
            .filter(|verdict| verdict.fate == ObjectOutcome::Deleted && impact.is_relevant(verdict))
            .count();
        totals.volumes = impact
            .relevant_verdicts()
            .filter(|verdict| outcomes.loses_data(verdict))
            .count();
        totals
    }

    /// The same totals as of a step of the run.
    pub fn at(&self, world: &World) -> Self {
        let is_terminating = |object: &&Arc<Object>| {
            let stored = world.api().get(&object.key());
            stored.is_some_and(|stored| stored.meta.uid == object.meta.uid && stored.meta.is_deleting())
        };
        let mut totals = self.clone();
        for (objects, terminating) in [&mut totals.stuck, &mut totals.stuck_elsewhere] {
            *terminating = objects.iter().filter(is_terminating).count();
        }
        totals
    }

    /// Phrases such as "4 deleted". Only that one is given with a count of 0.
    pub fn phrases(&self, lang: Lang) -> Vec<(Mark, String)> {
        let count = |mark: Mark| self.marks[mark as usize];
        let (stuck, will_be_stuck) = (self.stuck.1, self.stuck.0.len() - self.stuck.1);
        let never_collected = count(Mark::Stuck) - self.stuck.0.len();
        let mut phrases = vec![(
            Mark::Deleted,
            tr!(lang, total_deleted, count = count(Mark::Deleted)),
        )];
        let mut add = |mark, count, phrase: &dyn Fn(usize) -> String| {
            phrases.extend((count > 0).then(|| (mark, phrase(count))));
        };
        add(Mark::Orphaned, count(Mark::Orphaned), &|count| {
            tr!(lang, total_lose_owner, count = count)
        });
        add(Mark::Created, count(Mark::Created), &|count| {
            tr!(lang, total_created, count = count)
        });
        add(Mark::Changed, count(Mark::Changed), &|count| {
            tr!(lang, total_changed, count = count)
        });
        add(Mark::Waiting, count(Mark::Waiting), &|count| {
            tr!(lang, total_terminating, count = count)
        });
        add(Mark::Stuck, stuck, &|count| tr!(lang, total_stuck, count = count));
        add(Mark::Stuck, will_be_stuck, &|count| {
            tr!(lang, total_will_be_stuck, count = count)
        });
        add(Mark::Stuck, never_collected, &|count| {
            tr!(lang, total_never_collected, count = count)
        });
        phrases
    }

    /// The [`phrases`](Self::phrases) on one line, without the objects that only change.
    pub fn line(&self, lang: Lang) -> String {
        let count = self.stuck_elsewhere.1;
        let last =
            (self.stuck.0.is_empty() && count > 0).then(|| tr!(lang, total_stuck_elsewhere, count = count));
        let phrases = self
            .phrases(lang)
            .into_iter()
            .filter_map(|(mark, phrase)| (mark != Mark::Changed).then_some(phrase));
        self.join(lang, phrases.chain(last).collect())
    }

    fn join(&self, lang: Lang, phrases: Vec<String>) -> String {
        if self.rejected {
            return tr!(lang, policy_rejected).to_owned();
        }
        let phrases = phrases.into_iter();
        phrases
            .reduce(|first, second| tr!(lang, total_list, first = first, second = second))
            .unwrap_or_default()
    }
}

/// The forecast of one policy in brief, or its data loss: "4 deleted, 1 will be stuck".
pub fn outcome_note(lang: Lang, outcomes: &Outcomes) -> String {
    let totals = Totals::of(outcomes);
    if totals.volumes > 0 {
        return tr!(lang, policy_volumes_destroyed, count = totals.volumes);
    }
    let second = if totals.marks[Mark::Stuck as usize] > 0 {
        Mark::Stuck
    } else {
        Mark::Orphaned
    };
    let phrases = totals.phrases(lang).into_iter();
    let phrases =
        phrases.filter_map(|(mark, phrase)| [Mark::Deleted, second].contains(&mark).then_some(phrase));
    totals.join(lang, phrases.collect())
}
