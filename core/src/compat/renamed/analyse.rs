//! Former names of items in [`crate::analyse`].

use crate::Set;
use crate::analyse::{
    ExplanationStep, ForecastLimits, ForecastQuery, ForecastRun, Impact, Observer, RejectedPatch, Verdict,
    assumed_owners,
};
use crate::model::Cluster;
use crate::object::{Name, Object};
use crate::sim::World;
use alloc::sync::Arc;
use alloc::vec::Vec;

#[doc(hidden)]
#[deprecated(note = "renamed to `ExplanationStep`")]
pub type Because = ExplanationStep;

#[doc(hidden)]
#[deprecated(note = "renamed to `assumed_owners`")]
pub fn owners_outside(cluster: &Cluster, objects: &[Arc<Object>]) -> Vec<Arc<Object>> {
    assumed_owners(cluster, objects)
}

impl ForecastRun {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `with_query`")]
    pub fn with_question(&self, query: ForecastQuery) -> Self {
        self.with_query(query)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_world`")]
    pub fn in_world(
        world: World,
        question: ForecastQuery,
        assumed_uids: Set<Name>,
        limits: ForecastLimits,
    ) -> Self {
        Self::from_world(world, question, assumed_uids, limits)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `initial_cluster`")]
    pub fn found(&self) -> Cluster {
        self.initial_cluster()
    }
}

impl Impact {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `relevant_verdicts`")]
    pub fn caused(&self) -> impl Iterator<Item = &Verdict> {
        self.relevant_verdicts()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_relevant`")]
    pub fn concerns(&self, verdict: &Verdict) -> bool {
        self.is_relevant(verdict)
    }
}

impl Observer {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `initial_objects`")]
    pub fn start(&self) -> &[Arc<Object>] {
        self.initial_objects()
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `ObjectOutcome`")]
pub use crate::analyse::ObjectOutcome as Fate;

#[doc(hidden)]
#[deprecated(note = "renamed to `RejectedPatch`")]
pub type Refusal = RejectedPatch;

#[doc(hidden)]
#[deprecated(note = "renamed to `ForecastQuery`")]
pub type Question = ForecastQuery;

pub(crate) mod diagnosis {
    use crate::analyse::diagnosis::{Finding, ReferenceChange};
    use crate::object::OwnerReference;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `FixGoal`")]
    pub use crate::analyse::diagnosis::FixGoal as Aim;

    impl Finding {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `is_confirmed`")]
        pub fn is_wrong(&self) -> bool {
            self.is_confirmed()
        }
    }

    impl ReferenceChange {
        #[doc(hidden)]
        #[deprecated(note = "renamed to `apply`")]
        pub fn of(self, reference: OwnerReference) -> Option<OwnerReference> {
            self.apply(reference)
        }
    }
}
