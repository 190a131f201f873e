use super::derive_verdicts::derive_verdicts;
use super::object_id::ObjectId;
use super::run::RunView;
use super::run_log::RunLog;
use super::{Baseline, Verdict};
use crate::Set;
use crate::object::{Name, Object, Time};
use crate::sim::{Effect, World};
use crate::slices::{WorkBudget, run_to_completion};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Records the steps of a [`World`] that the caller drives, and derives a [`Verdict`] for each object.
#[derive(Clone, Debug)]
pub struct Observer {
    initial_objects: Vec<Arc<Object>>,
    log: RunLog,
    assumed_uids: Set<Name>,
}

impl Observer {
    /// Starts observing from the objects that are currently stored in `world`.
    pub fn new(world: &World) -> Self {
        Observer {
            initial_objects: world.api().objects().cloned().collect(),
            log: RunLog::default(),
            // The UIDs of the placeholders for owners and Namespaces that the snapshot lacks.
            assumed_uids: world.gaps().map(|gaps| gaps.assumed.clone()).unwrap_or_default(),
        }
    }

    /// Records the effects of one step. Call this for every step of `world`.
    pub fn record(&mut self, world: &World, effects: &[Effect]) {
        self.log.record(&world.cluster().kinds, effects, world.now());
    }

    /// Returns the verdicts for all initial and created objects, except untouched ones. `quiescent` means that nothing
    /// will change any more.
    pub fn verdicts(&self, world: &World, quiescent: bool, baseline: Option<&Baseline>) -> Vec<Verdict> {
        let run = RunView {
            initial_objects: &self.initial_objects,
            initial_cluster: world.cluster(),
            assumed_uids: &self.assumed_uids,
            world,
            log: &self.log,
            started_at: Time::START,
            quiescent,
        };
        run_to_completion(derive_verdicts(
            &run,
            Time::START,
            baseline,
            &mut WorkBudget::default(),
        ))
    }

    /// When the object was last written during the run.
    pub fn last_write(&self, object: &Object) -> Option<Time> {
        self.log.get(ObjectId::from_object(object))?.written_at
    }

    /// Returns the objects that were stored when observation started.
    pub fn initial_objects(&self) -> &[Arc<Object>] {
        &self.initial_objects
    }
}
