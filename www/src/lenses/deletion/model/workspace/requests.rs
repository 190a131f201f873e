//! Turns what the user does into scenario actions, and finds their place in the run.

use super::Workspace;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::fix::with_actor;
use crate::lenses::deletion::model::scenario_action::{fix_action, read_scenario_action};
use crate::lenses::deletion::model::session::RunStart;
use crate::lenses::deletion::model::{MenuAction, SimulatedFix};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::{Action, Effect, HistoryError, Schedule};
use kubeloupe_engine::document::initial::{Rejection, RejectionReason, deletion, send};
use kubeloupe_engine::document::{Operation, RunMoment};
use serde_json::{Value, json};

impl Workspace {
    /// The request of a menu action at the shown step. It is an error if the API server would refuse it.
    pub fn menu_request(&mut self, action: &MenuAction) -> Result<Operation, Rejection> {
        self.return_to_position();
        let request = action.to_scenario_action(self.source(), self.world())?;
        self.check(std::slice::from_ref(&request))?;
        Ok(Operation::Requests(vec![request]))
    }

    /// The requests of a fix at the shown step.
    pub fn fix_requests(
        &mut self,
        SimulatedFix { fix, actor }: &SimulatedFix,
    ) -> Result<Operation, Rejection> {
        self.return_to_position();
        let (world, epoch) = (self.world(), self.source.epoch);
        let requests: Option<Vec<_>> = fix
            .actions(world)
            .iter()
            .map(|action| fix_action(world, epoch, action))
            .collect();
        let requests = requests.ok_or(RejectionReason::NotARequest)?;
        self.check(&requests)?;
        Ok(Operation::Requests(
            requests
                .into_iter()
                .map(|request| with_actor(request, *actor))
                .collect(),
        ))
    }

    /// Sends requests to a copy of the world.
    fn check(&self, requests: &[Value]) -> Result<(), Rejection> {
        let mut world = self.world().clone();
        requests.iter().try_for_each(|request| {
            let action = read_scenario_action(&mut world, self.source.epoch, request)?;
            send(&mut world, &action).map(drop)
        })
    }

    /// The operation that takes one of the run's choices at the shown step.
    pub fn choice(&mut self, action: &Action) -> Option<Operation> {
        self.return_to_position();
        let run = self.run.as_ref()?;
        run.identify(run.choices())
            .find_map(|(id, other)| (other == *action).then_some(Operation::Choice(id)))
    }

    /// The requests that delete `targets`.
    pub fn deletions(&self, targets: &[ObjectId], cascade: Cascade) -> Vec<Value> {
        let (cluster, keys) = (
            self.source.current_cluster(),
            self.question(targets, cascade).delete,
        );
        keys.into_iter()
            .map(|key| json!({ "delete": deletion(&cluster, key, cascade) }))
            .collect()
    }

    /// The reverse of [`Workspace::deletions`], for objects of the initial state.
    pub(super) fn as_deletion(&self, requests: &[Value]) -> Option<(Vec<ObjectId>, Cascade)> {
        let catalog = &self.source.catalog;
        let target = |request: &Value| {
            catalog
                .find_target(request.get("delete")?)
                .filter(|&id| !catalog.is_created(id))
        };
        let targets: Vec<_> = requests.iter().map(target).collect::<Option<_>>()?;
        let cascade = Cascade::ALL
            .into_iter()
            .find(|&cascade| self.deletions(&targets, cascade) == requests)?;
        (!targets.is_empty()).then_some((targets, cascade))
    }

    /// The moment at which the user takes an action at the shown step.
    pub fn moment_for(&mut self, operation: &Operation) -> RunMoment {
        self.return_to_position();
        let is_deletion =
            matches!(operation, Operation::Requests(requests) if self.as_deletion(requests).is_some());
        match &self.run {
            Some(run) => run.moment(),
            None => self
                .new_run(
                    if is_deletion {
                        RunStart::Deletion
                    } else {
                        RunStart::Rest
                    },
                    Schedule::Fair,
                )
                .moment(),
        }
    }

    /// Simulates up to a moment, and moves there.
    pub fn reach(&mut self, moment: RunMoment) -> Result<(), HistoryError> {
        self.play(|run| run.reach(|run| run.position_of(moment)))
            .transpose()?;
        self.update_source();
        Ok(())
    }

    /// The first object that the step before the position wrote.
    pub fn last_written(&self) -> Option<ObjectId> {
        self.run()?.effects().iter().find_map(|effect| match effect {
            Effect::Written { after, .. } => self.source().catalog.of_object(after),
            _ => None,
        })
    }
}
