//! A forecast, indexed by object.

use super::catalog::{Catalog, ObjectId};
use kubeloupe_core::analyse::internal::{ExplanationStep, Impact, ObjectOutcome, Verdict};
use kubeloupe_core::{Map, Set};
use kubeloupe_formats::text::Lang;

/// The categories of outcomes that have their own symbol and colour.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Mark {
    Deleted,
    Orphaned,
    /// It remains for good; [`StuckState`] says in which way.
    Stuck,
    /// Its deletion is in progress.
    Waiting,
    Created,
    Changed,
    /// The garbage collector checked it and kept it.
    Kept,
    Untouched,
}

impl Mark {
    pub fn of(fate: ObjectOutcome) -> Self {
        match fate {
            ObjectOutcome::Deleted => Mark::Deleted,
            ObjectOutcome::Orphaned => Mark::Orphaned,
            ObjectOutcome::Stuck | ObjectOutcome::Uncollectable => Mark::Stuck,
            ObjectOutcome::Deleting => Mark::Waiting,
            ObjectOutcome::Created => Mark::Created,
            ObjectOutcome::Changed => Mark::Changed,
            ObjectOutcome::Kept => Mark::Kept,
            ObjectOutcome::Untouched => Mark::Untouched,
        }
    }

    /// The name in style sheets and tests.
    pub fn word(self) -> &'static str {
        match self {
            Mark::Deleted => "deleted",
            Mark::Orphaned => "orphaned",
            Mark::Stuck => "stuck",
            Mark::Waiting => "waiting",
            Mark::Created => "created",
            Mark::Changed => "changed",
            Mark::Kept => "kept",
            Mark::Untouched => "untouched",
        }
    }

    pub fn label(self, lang: Lang) -> &'static str {
        match self {
            Mark::Deleted => tr!(lang, outcome_deleted),
            Mark::Orphaned => tr!(lang, outcome_orphaned),
            Mark::Stuck => tr!(lang, outcome_stuck),
            Mark::Waiting => tr!(lang, outcome_deleting),
            Mark::Created => tr!(lang, outcome_created),
            Mark::Changed => tr!(lang, outcome_changed),
            Mark::Kept => tr!(lang, outcome_kept),
            Mark::Untouched => tr!(lang, outcome_untouched),
        }
    }
}

/// The ways in which an object is not removed, as of one step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StuckState {
    /// It is Terminating, and nothing will remove it.
    Stuck,
    /// It is not Terminating yet.
    WillBeStuck,
    /// Nothing is deleting it, and the garbage collector never will.
    NeverCollected,
}

impl StuckState {
    pub const ALL: [StuckState; 3] = [
        StuckState::Stuck,
        StuckState::WillBeStuck,
        StuckState::NeverCollected,
    ];

    pub fn of(fate: ObjectOutcome, is_terminating: bool) -> Option<Self> {
        match fate {
            ObjectOutcome::Stuck if is_terminating => Some(StuckState::Stuck),
            ObjectOutcome::Stuck => Some(StuckState::WillBeStuck),
            ObjectOutcome::Uncollectable => Some(StuckState::NeverCollected),
            _ => None,
        }
    }

    /// The name in style sheets and tests.
    pub fn word(self) -> &'static str {
        match self {
            StuckState::Stuck => "stuck",
            StuckState::WillBeStuck => "will-be-stuck",
            StuckState::NeverCollected => "never-collected",
        }
    }

    pub fn label(self, lang: Lang) -> &'static str {
        match self {
            StuckState::Stuck => tr!(lang, outcome_stuck),
            StuckState::WillBeStuck => tr!(lang, outcome_will_be_stuck),
            StuckState::NeverCollected => tr!(lang, outcome_uncollectable),
        }
    }
}

/// The number of objects with each mark, counting only what the deletion causes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Counts {
    marks: [usize; 8],
    /// The objects that are deleted or changed even without it.
    pub anyway: usize,
}

impl Counts {
    pub fn of(&self, mark: Mark) -> usize {
        self.marks[mark as usize]
    }
}

#[derive(Clone, Debug)]
pub struct Outcomes {
    /// Both stages of the forecast. Resolve the names in its verdicts with its own cluster: the catalog lacks those of
    /// created objects.
    pub impact: Impact,
    pub counts: Counts,
    /// The objects that a run creates, and then deletes or orphans. Their verdicts say only the latter.
    pub also_created_count: usize,
    by_id: Vec<u32>,
    /// Indexes into [`Impact::if_finalized`].
    finalized: Map<ObjectId, usize>,
}

const NO_VERDICT: u32 = u32::MAX;

impl Outcomes {
    /// Whether the verdict of a volume is data loss. That of a generic ephemeral volume is not.
    pub fn loses_data(&self, verdict: &Verdict) -> bool {
        verdict.destroys_data() && !kubeloupe_formats::forecast::internal::is_ephemeral(&self.impact, verdict)
    }

    pub fn new(catalog: &Catalog, mut impact: Impact) -> Self {
        let is_shown =
            |verdict: &Verdict| verdict.destroys_data() || !impact.cluster.is_bookkeeping(&verdict.object);
        impact.forecast.verdicts.retain(is_shown);
        impact.if_finalized.retain(is_shown);

        let mut by_id = vec![NO_VERDICT; catalog.entry_count()];
        let mut counts = Counts::default();
        for (number, verdict) in impact.forecast.verdicts.iter().enumerate() {
            let mark = Mark::of(verdict.fate);
            if !verdict.anyway {
                counts.marks[mark as usize] += 1;
            } else if !matches!(mark, Mark::Stuck | Mark::Kept | Mark::Untouched) {
                counts.anyway += 1;
            }
            if let Some(id) = catalog.of_object(&verdict.object) {
                by_id[id.0 as usize] = u32::try_from(number).expect("fewer verdicts than objects");
            }
        }
        let finalized = impact
            .if_finalized
            .iter()
            .enumerate()
            .filter_map(|(index, verdict)| Some((catalog.of_object(&verdict.object)?, index)))
            .collect();
        Outcomes {
            also_created_count: 0,
            impact,
            finalized,
            counts,
            by_id,
        }
    }

    /// `None` if nothing happens to the object.
    pub fn verdict(&self, id: ObjectId) -> Option<&Verdict> {
        let number = *self.by_id.get(id.0 as usize)?;
        (number != NO_VERDICT).then(|| &self.impact.forecast.verdicts[number as usize])
    }

    /// The verdict once operators have removed their finalizers, if it differs.
    pub fn finalized_verdict(&self, id: ObjectId) -> Option<&Verdict> {
        self.finalized
            .get(&id)
            .map(|&index| &self.impact.if_finalized[index])
    }

    pub fn mark(&self, id: ObjectId) -> Mark {
        self.verdict(id)
            .map_or(Mark::Untouched, |verdict| Mark::of(verdict.fate))
    }

    /// Whether an object that is never collected is one of its own owners, as opposed to a dependent of a cycle.
    pub fn is_in_cycle(&self, catalog: &Catalog, id: ObjectId) -> bool {
        let is_uncollectable = |id: &ObjectId| {
            (self.verdict(*id)).is_some_and(|verdict| verdict.fate == ObjectOutcome::Uncollectable)
        };
        let (mut pending, mut seen) = (vec![id], Set::default());
        while let Some(next) = pending.pop() {
            let owners = catalog.get(next).owners.iter().map(|link| link.owner);
            pending.extend(
                owners
                    .filter(is_uncollectable)
                    .filter(|&owner| seen.insert(owner)),
            );
        }
        seen.contains(&id)
    }

    /// Every object that has a verdict, with its mark.
    pub fn marks(&self) -> impl Iterator<Item = (ObjectId, Mark)> {
        let ids = self.by_id.iter().zip(0_u32..);
        ids.filter(|(number, _)| **number != NO_VERDICT)
            .map(|(&number, id)| {
                let verdict = &self.impact.forecast.verdicts[number as usize];
                (ObjectId(id), Mark::of(verdict.fate))
            })
    }
}

impl PartialEq for Outcomes {
    /// Outcomes are immutable and large, so only their addresses are compared.
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

/// The reason to show where only one fits: the reclaim policy that destroys a volume, otherwise the first.
pub fn main_reason(verdict: &Verdict) -> Option<&ExplanationStep> {
    let reclaims = |one: &&ExplanationStep| one.of.is_none() && matches!(one.rule.0, "CTL-15" | "CTL-16");
    verdict.why.iter().find(reclaims).or(verdict.why.first())
}
