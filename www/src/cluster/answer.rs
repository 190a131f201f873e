use super::catalog::{Catalog, ObjectId};
use kubeloupe_core::Map;
use kubeloupe_core::analyse::{Fate, Impact, Verdict};
use kubeloupe_formats::text::Lang;

/// How a fate is marked: a shape, and a colour second.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Mark {
    /// It goes.
    Deleted,
    /// It lives on without its owner.
    Orphaned,
    /// It stays half deleted, or is never collected.
    Stuck,
    /// Its deletion is still under way.
    Waiting,
    /// It is created.
    Created,
    /// It is modified.
    Changed,
    /// It was looked at and stays.
    Kept,
    /// Nothing happens to it.
    Untouched,
}

impl Mark {
    /// The marks that are counted, in the order in which they are shown.
    pub const COUNTED: [Mark; 6] = [
        Mark::Deleted,
        Mark::Stuck,
        Mark::Orphaned,
        Mark::Waiting,
        Mark::Created,
        Mark::Changed,
    ];

    /// The mark of a fate.
    pub fn of(fate: Fate) -> Self {
        match fate {
            Fate::Deleted => Mark::Deleted,
            Fate::Orphaned => Mark::Orphaned,
            Fate::Stuck | Fate::Uncollectable => Mark::Stuck,
            Fate::Deleting => Mark::Waiting,
            Fate::Created => Mark::Created,
            Fate::Changed => Mark::Changed,
            Fate::Kept => Mark::Kept,
            Fate::Untouched => Mark::Untouched,
        }
    }

    /// The word for style sheets and for the filter, the same in every language.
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

    /// The text of the legend.
    pub fn label(self, lang: Lang) -> &'static str {
        match self {
            Mark::Deleted => tr!(lang, outcome_deleted),
            Mark::Orphaned => tr!(lang, outcome_orphaned),
            Mark::Stuck => tr!(lang, outcome_stuck_or_uncollectable),
            Mark::Waiting => tr!(lang, outcome_deleting),
            Mark::Created => tr!(lang, outcome_created),
            Mark::Changed => tr!(lang, outcome_changed),
            Mark::Kept => tr!(lang, outcome_kept),
            Mark::Untouched => tr!(lang, outcome_untouched),
        }
    }
}

/// How many things have which mark because of the question.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Counts {
    marks: [usize; 8],
    /// Things that go or change without the question being asked.
    pub anyway: usize,
}

impl Counts {
    /// How many things have this mark.
    pub fn of(&self, mark: Mark) -> usize {
        self.marks[mark as usize]
    }
}

/// A forecast, laid over the catalog.
#[derive(Clone, Debug)]
pub struct Outcomes {
    /// Both stages of the forecast. Resolve the names in its verdicts with its own cluster: the catalog lacks those of
    /// created objects.
    pub impact: Impact,
    /// What is counted in it.
    pub counts: Counts,
    by_thing: Vec<u32>,
    /// Indexes into [`Impact::if_finalized`].
    finalized: Map<ObjectId, usize>,
}

const NO_VERDICT: u32 = u32::MAX;

impl Outcomes {
    /// Lays a forecast over the things that it is about.
    pub fn new(catalog: &Catalog, impact: Impact) -> Self {
        let mut by_thing = vec![NO_VERDICT; catalog.entry_count()];
        let mut counts = Counts::default();
        for (number, verdict) in impact.forecast.verdicts.iter().enumerate() {
            let mark = Mark::of(verdict.fate);
            if !verdict.anyway {
                counts.marks[mark as usize] += 1;
            } else if !matches!(mark, Mark::Stuck | Mark::Kept | Mark::Untouched) {
                counts.anyway += 1;
            }
            if let Some(id) = catalog.of_object(&verdict.object) {
                by_thing[id.0 as usize] = u32::try_from(number).expect("fewer verdicts than objects");
            }
        }
        let finalized = impact
            .if_finalized
            .iter()
            .enumerate()
            .filter_map(|(index, verdict)| Some((catalog.of_object(&verdict.object)?, index)))
            .collect();
        Outcomes {
            impact,
            finalized,
            counts,
            by_thing,
        }
    }

    /// The verdict on a thing; `None` when nothing happens to it.
    pub fn verdict(&self, id: ObjectId) -> Option<&Verdict> {
        let number = *self.by_thing.get(id.0 as usize)?;
        (number != NO_VERDICT).then(|| &self.impact.forecast.verdicts[number as usize])
    }

    /// The verdict once operators have removed their finalizers, if it differs.
    pub fn finalized_verdict(&self, id: ObjectId) -> Option<&Verdict> {
        self.finalized
            .get(&id)
            .map(|&index| &self.impact.if_finalized[index])
    }

    /// The catalog entry of a verdict's object. An object that only the forecast creates has none.
    pub fn thing(&self, catalog: &Catalog, verdict: &Verdict) -> Option<ObjectId> {
        catalog
            .of_object(&verdict.object)
            .filter(|id| (id.0 as usize) < self.by_thing.len())
    }

    /// The mark of a thing.
    pub fn mark(&self, id: ObjectId) -> Mark {
        self.verdict(id)
            .map_or(Mark::Untouched, |verdict| Mark::of(verdict.fate))
    }

    /// Every thing that has a fate, with its mark.
    pub fn marks(&self) -> impl Iterator<Item = (ObjectId, Mark)> {
        let things = self.by_thing.iter().zip(0_u32..);
        things
            .filter(|(number, _)| **number != NO_VERDICT)
            .map(|(&number, thing)| {
                let verdict = &self.impact.forecast.verdicts[number as usize];
                (ObjectId(thing), Mark::of(verdict.fate))
            })
    }
}

impl PartialEq for Outcomes {
    /// An answer is made once and never changes. Every row of every list compares it when it is drawn anew, so what is
    /// in it cannot be looked at.
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}
