//! Performs scenario actions during playback. Clicks, kubectl commands, fixes and links all take this route.

use super::Workspace;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::choices::candidates;
use crate::lenses::deletion::model::fix::{with_actor, without_actor};
use crate::lenses::deletion::model::scenario_action::{fix_action, read_scenario_action};
use crate::lenses::deletion::model::{DeletionSession, MenuAction, SimulatedFix};
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::object::{Duration, Names, Object};
use kubeloupe_core::sim::HistoryError;
use kubeloupe_core::sim::{Action, Effect, Schedule, World};
use kubeloupe_engine::document::initial::{Rejection, RejectionReason, needed_controllers, send};
use kubeloupe_engine::document::{Operation, UserAction};
use serde_json::Value;
use std::sync::Arc;

impl Workspace {
    /// A user action in the scenario format, for the shown step.
    pub fn scenario_action(&mut self, action: &MenuAction) -> Result<Value, Rejection> {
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
            .replace_next_step(&action, Operation::Requests(vec![written.clone()]))?)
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

    /// Takes one of the run's choices, or one action of a fix in a `#v1/` link, at the shown step.
    pub fn choose(&mut self, action: &Action) -> Result<(), HistoryError> {
        self.return_to_position();
        let run = self.run.as_mut().ok_or(HistoryError::NoSuchStep)?;
        let request =
            fix_action(run.world(), self.source.epoch, action).filter(|_| !run.choices().contains(action));
        let id = || candidates(run, &self.v1_fixes).find_map(|(id, other)| (other == *action).then_some(id));
        let operation = request.map(|request| Operation::Requests(vec![request]));
        let operation = operation.or_else(|| id().map(Operation::Choice));
        run.replace_next_step(action, operation.ok_or(HistoryError::NoSuchStep)?)
    }

    /// Takes an action of a document again, in a run that has been simulated up to its position.
    pub fn replay(&mut self, action: &UserAction) -> Result<(), Rejection> {
        let run = self.run.as_mut().ok_or(HistoryError::NoSuchStep)?;
        let position = run.position_of(action);
        run.seek(position)?;
        let chosen = match &action.operation {
            Operation::Requests(requests) => return self.perform_all(requests),
            &Operation::Schedule(schedule) => return Ok(run.change_schedule(schedule)?),
            Operation::Choice(wanted) => candidates(run, &self.v1_fixes).find(|(id, _)| id == wanted),
            &Operation::Candidate(index) => candidates(run, &self.v1_fixes).nth(index),
            Operation::Cancel(_) | Operation::Wait => None,
        };
        Ok(self.choose(&chosen.ok_or(HistoryError::NoSuchStep)?.1)?)
    }

    /// Whether a request before playback edits the initial state. It starts playback instead if there is something to
    /// watch: a deletion, the end of one, or a controller's reaction to more than an arrow or a finalizer.
    pub fn is_edit(&self, request: &Value) -> bool {
        let Some(fields) = request.get("patch").or(request.get("update")) else {
            return request.get("create").is_some();
        };
        let mut world = self.initial_world().clone();
        let Ok(action) = read_scenario_action(&mut world, self.source.epoch, request) else {
            return false;
        };
        let target = match &action {
            Action::Client(request) => world.api().get(&request.target.key()),
            _ => None,
        };
        if target.is_none_or(|object| object.meta.is_deleting()) || !needed_controllers(request).is_empty() {
            return false;
        }
        let mut metadata = fields["metadata"].as_object().into_iter().flatten();
        if fields["spec"].is_null()
            && metadata.any(|(field, _)| field == "ownerReferences" || field == "finalizers")
        {
            return true;
        }
        send(&mut world, &action).is_ok() && !controllers_react(world)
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
    let mut created = Vec::new();
    for effect in send(&mut copy, action)? {
        if let Effect::Written {
            change: Change::Added,
            after,
            ..
        } = effect
        {
            created.push(after);
        }
    }
    Ok((created, copy.cluster().names.clone()))
}

/// Whether a controller writes an object within a second.
fn controllers_react(mut world: World) -> bool {
    const MAX_STEPS: usize = 500;
    let end = world.now() + Duration::from_secs(1);
    let steps = std::iter::from_fn(|| world.apply(&world.next(Schedule::Fair)?).ok());
    let mut effects = steps
        .take(MAX_STEPS)
        .take_while(|step| step.time <= end)
        .flat_map(|step| step.effects);
    effects.any(|effect| matches!(effect, Effect::Written { .. }))
}
