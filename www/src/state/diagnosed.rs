use crate::cluster::{Catalog, Mark, ObjectId};
use kubeloupe_core::Map;
use kubeloupe_core::analyse::diagnosis::{Finding, Outcome};
use kubeloupe_core::analyse::{Assumption, Fate, Impact};
use kubeloupe_formats::diagnosis::Findings;

/// What is wrong with what was opened, laid over the catalog.
#[derive(Clone, Debug)]
pub struct IndexedFindings {
    /// The findings, with the words for them.
    pub findings: Findings,
    by_thing: Map<ObjectId, Vec<usize>>,
}

impl IndexedFindings {
    /// Indexes the findings by object.
    pub fn new(catalog: &Catalog, findings: Findings) -> Self {
        let mut by_thing: Map<ObjectId, Vec<usize>> = Map::default();
        for (number, finding) in findings.diagnosis().findings.iter().enumerate() {
            if let Some(thing) = catalog.by_key(&finding.object.key()) {
                by_thing.entry(thing).or_default().push(number);
            }
        }
        IndexedFindings { findings, by_thing }
    }

    /// All findings, the gravest first.
    pub fn list(&self) -> &[Finding] {
        &self.findings.diagnosis().findings
    }

    /// The numbers of the findings about a thing.
    pub fn of(&self, thing: ObjectId) -> &[usize] {
        self.by_thing.get(&thing).map_or(&[], Vec::as_slice)
    }

    /// A forecast calls every object stuck that waits for an operator. This marks those whose deletion is only recent.
    pub fn mark_progress(&self, catalog: &Catalog, impact: &mut Impact) {
        for verdict in impact
            .forecast
            .verdicts
            .iter_mut()
            .filter(|one| one.anyway && one.fate == Fate::Stuck)
        {
            let findings = catalog
                .by_key(&verdict.object.key())
                .map_or(&[][..], |thing| self.of(thing));
            if findings
                .first()
                .is_some_and(|&index| self.list()[index].outcome == Outcome::Slow)
            {
                verdict.fate = Fate::Deleting;
                verdict
                    .assumes
                    .retain(|one| !matches!(one, Assumption::FinalizerStays(_)));
            }
        }
    }

    /// Something is half deleted and stays so: that is what people come for.
    pub fn is_anything_stuck(&self) -> bool {
        self.list()
            .first()
            .is_some_and(|finding| finding.outcome == Outcome::Stuck)
    }
}

impl PartialEq for IndexedFindings {
    /// A diagnosis is made once and never changes.
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

/// The shape of an outcome.
pub fn mark_of(outcome: Outcome) -> Mark {
    match outcome {
        Outcome::Stuck | Outcome::Uncollectable => Mark::Stuck,
        Outcome::WillBeDeleted => Mark::Deleted,
        Outcome::Slow => Mark::Waiting,
        Outcome::LosesReference => Mark::Orphaned,
        Outcome::Stays => Mark::Kept,
        Outcome::CannotVerify => Mark::Untouched,
    }
}
