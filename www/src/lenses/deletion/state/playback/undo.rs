//! Takes back changes of the run. Each change first saves a copy of the run.

use super::PlaybackStore;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::{RunCopy, Workspace};
use crate::lenses::deletion::state::ForecastState;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::Schedule;
use std::rc::Rc;

/// The oldest copies are dropped while there are more than this, or while they have more steps in total.
const MAX_CHECKPOINTS: usize = 50;
const MAX_CHECKPOINT_STEPS: usize = 200_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunChange {
    Request,
    Schedule,
    StartOver,
}

/// The state before a change.
pub(super) struct Checkpoint {
    change: RunChange,
    run: Option<RunCopy>,
    position: usize,
    schedule: Schedule,
    has_acted: bool,
    /// The planned deletion, or `None` for the scenario.
    plan: Option<(Rc<Vec<ObjectId>>, Cascade)>,
}

impl PlaybackStore {
    /// Returns to the run and the step before the last change.
    pub fn undo(self: &Rc<Self>) {
        let Some(checkpoint) = self.checkpoints.borrow_mut().pop() else {
            return;
        };
        self.reset();
        self.publish_undo();
        self.state
            .update(|state| (state.schedule, state.has_acted) = (checkpoint.schedule, checkpoint.has_acted));
        if let Some((targets, cascade)) = checkpoint
            .plan
            .clone()
            .filter(|_| plan(&self.forecast.state()) != checkpoint.plan)
        {
            self.forecast.set_cascade(cascade);
            self.forecast.plan(targets.to_vec());
        }
        if let Some(run) = checkpoint.run {
            self.workspace.write(|workspace| workspace.restore_run(run));
            if checkpoint.plan.is_none() {
                self.publish_scenario();
            }
            self.simulate(Vec::new(), checkpoint.position, None);
        }
    }

    /// The copies belong to one workspace, and are useless once it is replaced.
    pub fn clear_checkpoints(&self) {
        self.checkpoints.take();
        self.publish_undo();
    }

    pub(super) fn add_checkpoint(&self, change: RunChange) {
        self.push_checkpoint(self.checkpoint(change));
    }

    pub(super) fn checkpoint(&self, change: RunChange) -> Checkpoint {
        let state = self.state();
        Checkpoint {
            change,
            run: self.workspace.read(Workspace::copy_run).flatten(),
            position: self.position(),
            schedule: state.schedule,
            has_acted: state.has_acted,
            plan: plan(&self.forecast.state()),
        }
    }

    pub(super) fn push_checkpoint(&self, checkpoint: Checkpoint) {
        let mut checkpoints = self.checkpoints.borrow_mut();
        checkpoints.push(checkpoint);
        let steps = |all: &[Checkpoint]| {
            all.iter()
                .flat_map(|one| &one.run)
                .map(RunCopy::length)
                .sum::<usize>()
        };
        while checkpoints.len() > MAX_CHECKPOINTS
            || checkpoints.len() > 1 && steps(&checkpoints) > MAX_CHECKPOINT_STEPS
        {
            checkpoints.remove(0);
        }
        drop(checkpoints);
        self.publish_undo();
    }

    fn publish_undo(&self) {
        let undo = self
            .checkpoints
            .borrow()
            .last()
            .map(|checkpoint| checkpoint.change);
        self.state.update(|state| state.undo = undo);
    }
}

fn plan(forecast: &ForecastState) -> Option<(Rc<Vec<ObjectId>>, Cascade)> {
    (!forecast.plays_scenario).then(|| (forecast.targets.clone(), forecast.cascade))
}
