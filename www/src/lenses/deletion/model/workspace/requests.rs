//! Performs scenario actions during playback. Clicks, kubectl commands, fixes and links all take this route.

use super::Workspace;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::draw::{Rejection, RejectionReason, rejection_of};
use crate::lenses::deletion::model::fix::{with_actor, without_actor};
use crate::lenses::deletion::model::scenario_action::{fix_action, read_scenario_action};
use crate::lenses::deletion::model::{DeletionSession, SimulatedFix, UserAction};
use crate::state::SavedStep;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::object::{Names, Object};
use kubeloupe_core::sim::HistoryError;
use kubeloupe_core::sim::{Action, Effect, World};
use serde_json::Value;
use std::sync::Arc;

impl Workspace {
    /// A user action in the scenario format, for the shown step.
    pub fn scenario_action(&mut self, action: &UserAction) -> Result<Value, Rejection> {
        self.return_to_position();
        action.to_scenario_action(self.source(), self.world())
    }

    /// Performs actions in order, up to the first that is rejected.
    pub fn perform_all(&mut self, actions: &[Value]) -> Result<(), Rejection> {
        actions.iter().try_for_each(|action| self.perform(action))
    }

    /// Performs a scenario action at the shown step, in place of the later steps. Starts a run if there is none.
    ///
    /// A request that the API server refuses changes nothing.
    pub fn perform(&mut self, written: &Value) -> Result<(), Rejection> {
        self.update_source();
        let (had_run, epoch) = (self.run.is_some(), self.source().epoch);
        let world = self.ensure_run()?.world_mut()?;
        let result = read_scenario_action(world, epoch, &without_actor(written))
            .and_then(|action| dry_run(world, &action).map(|created| (action, created)));
        let (action, (created, names)) = result.inspect_err(|_| {
            self.run.take_if(|_| !had_run);
        })?;
        if !created.is_empty() {
            self.extend_source(self.source().catalog.with_created(&created, names));
        }
        Ok(self
            .ensure_run()?
            .replace_next_step(&action, Some(written.clone()))?)
    }

    /// Applies a fix at the shown step, as scenario actions.
    pub fn apply(&mut self, SimulatedFix { fix, actor }: &SimulatedFix) -> Result<(), Rejection> {
        self.return_to_position();
        let (world, epoch) = (self.world(), self.source.epoch);
        let actions = fix.actions(world);
        let actions: Option<Vec<_>> = actions
            .iter()
            .map(|action| Some(with_actor(fix_action(world, epoch, action)?, *actor)))
            .collect();
        self.perform_all(&actions.ok_or(RejectionReason::NotARequest)?)
    }

    /// Takes a step that a link records, at its position.
    pub fn replay(&mut self, position: usize, step: &SavedStep) -> Result<(), HistoryError> {
        let run = self.run.as_mut().ok_or(HistoryError::NoSuchStep)?;
        run.seek(position)?;
        if let SavedStep::Request(action) = step {
            return self.perform(action).map_err(|_| HistoryError::NoSuchStep);
        }
        let action = step
            .candidate(run, &self.v1_fixes)
            .ok_or(HistoryError::NoSuchStep)?;
        let is_fix = !run.choices().contains(&action);
        let written = fix_action(run.world(), self.source.epoch, &action).filter(|_| is_fix);
        run.replace_next_step(&action, written)
    }

    /// The first object that the step before the position wrote.
    pub fn last_written(&self) -> Option<ObjectId> {
        self.run()?.effects().iter().find_map(|effect| match effect {
            Effect::Written { after, .. } => self.source().catalog.of_object(after),
            _ => None,
        })
    }

    fn ensure_run(&mut self) -> Result<&mut DeletionSession, HistoryError> {
        let run = match self.run.take() {
            Some(run) => run,
            None => DeletionSession::new(self.initial_world().clone(), self.source(), &[])?,
        };
        Ok(self.run.insert(run))
    }
}

/// Applies an action to a copy of the world. Returns the objects that it creates, and the names that they use.
fn dry_run(world: &World, action: &Action) -> Result<(Vec<Arc<Object>>, Arc<Names>), Rejection> {
    let mut copy = world.clone();
    let step = copy.apply(action).map_err(|_| RejectionReason::Gone)?;
    let mut created = Vec::new();
    for effect in step.effects {
        match effect {
            Effect::Call(call) => rejection_of(&copy, &call.request, &call.response).map_or(Ok(()), Err)?,
            Effect::Written {
                change: Change::Added,
                after,
                ..
            } => created.push(after),
            _ => {}
        }
    }
    Ok((created, copy.cluster().names.clone()))
}
