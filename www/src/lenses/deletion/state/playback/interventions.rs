//! Adds the user's actions to the document at the shown step.

use super::PlaybackStore;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::{SimulatedFix, Workspace};
use crate::state::Setup;
use crate::ui::Move;
use kubeloupe_core::object::Facts;
use kubeloupe_core::sim::{Action, Schedule, World};
use kubeloupe_engine::document::{ChangeName, Editor, Operation, RunMoment};
use std::rc::Rc;

impl PlaybackStore {
    /// Takes an action, and selects its target.
    pub fn perform(self: &Rc<Self>, operation: Operation) {
        let is_running = self.position() > 0;
        self.perform_with(&operation, |editor, moment| {
            let moment = if is_running {
                editor.moment_from(moment)
            } else {
                moment
            };
            editor.act_at(moment, operation.clone())
        });
    }

    /// Like [`Self::perform`], for a `change` that starts with the action `first`.
    pub fn perform_with(
        self: &Rc<Self>,
        first: &Operation,
        change: impl FnOnce(&mut Editor<Setup>, RunMoment),
    ) {
        self.act_with(first, change);
        let target = self.workspace.read(Workspace::last_written).flatten();
        self.workspace.select(target.or(self.workspace.selected()));
    }

    /// Shows a position. If there is no run yet, the previewed deletion is performed.
    pub fn start(self: &Rc<Self>, position: usize, stepped_from: Option<usize>) {
        let forecast = self.forecast.state();
        if self.run(|_| ()).is_some() {
            self.go(Move::To(position));
        } else if let Some(requests) = self
            .workspace
            .read(|workspace| workspace.deletions(&forecast.targets, forecast.cascade))
            && !requests.is_empty()
        {
            self.timeline.step(|| self.act(Operation::Requests(requests)));
            self.plays_preview.set(true);
            self.destination.set((Some(position), stepped_from));
        } else if self.has_timed_containers() {
            self.timeline.step(|| self.act(Operation::Wait));
            self.destination.set((Some(position), stepped_from));
        }
    }

    /// Whether the run has actions that an edit must keep. A deletion that was only played becomes a preview again, and so
    /// does the single deletion in a dump, whose forecast is its result.
    pub fn has_own_actions(&self) -> bool {
        let is_applied = self.run(|run| run.world().cluster().is_applied()) == Some(true);
        self.state().has_acted || is_applied && !self.plays_preview.get()
    }

    pub fn plays_only_preview(&self) -> bool {
        self.plays_preview.get() && self.document.get().actions.len() == 1
    }

    /// Whether a run is worth starting without an action, because a container can exit by itself.
    pub fn has_timed_containers(&self) -> bool {
        let has_any = |world: &World| {
            let mut pods = world
                .api()
                .objects()
                .filter(|object| matches!(object.facts, Facts::Pod(_)));
            pods.any(|pod| world.is_whole(pod) && world.fields(pod)["status"]["startedAt"].is_number())
        };
        self.workspace.with_initial_world(has_any).unwrap_or(false)
    }

    /// Performs the previewed deletion, as a click on it would.
    pub fn play_preview(self: &Rc<Self>) {
        let forecast = self.forecast.state();
        let deletions = |workspace: &Workspace| workspace.deletions(&forecast.targets, forecast.cascade);
        if let Some(requests) = self.workspace.read(deletions) {
            self.act(Operation::Requests(requests));
            self.plays_preview.set(true);
        }
    }

    /// Chooses the steps after the shown one with another schedule.
    pub fn set_schedule(self: &Rc<Self>, schedule: Schedule) {
        let operation = Operation::Schedule(schedule);
        let moment = self
            .workspace
            .write(|workspace| workspace.moment_for(&operation))
            .filter(|_| self.position() > 0);
        self.pause();
        self.document.change(|editor| {
            editor.edit(ChangeName::Schedule, 0, |document| {
                let later = document
                    .actions
                    .split_off(moment.map_or(0, |moment| moment.count_earlier(&document.actions)));
                document.actions.extend(
                    later
                        .into_iter()
                        .filter(|action| !matches!(action.operation, Operation::Schedule(_))),
                );
                match moment {
                    Some(moment) => _ = document.act(moment, operation),
                    None => document.scenario.settings.set_first_schedule(schedule),
                }
            })
        });
    }

    /// Takes one of the frame's choices as the next step.
    pub fn choose(self: &Rc<Self>, action: &Action) {
        if let Some(operation) = self
            .workspace
            .write(|workspace| workspace.choice(action))
            .flatten()
        {
            self.pause();
            self.act(operation);
        }
    }

    /// Lets the next worker take its item and stop before its first request. Otherwise takes one step.
    pub fn step_into(self: &Rc<Self>) {
        match self.run(|run| run.step_into()).flatten() {
            Some(take) => self.choose(&take),
            None => self.step_to(|run| run.position() + 1),
        }
    }

    /// Applies a fix, selects `focus` and plays the effects.
    pub fn apply_fix(self: &Rc<Self>, fix: &SimulatedFix, focus: Option<ObjectId>) {
        // Revised findings describe the end of the run, so their fixes apply there.
        if self.forecast.state().revised.is_some() {
            self.show(usize::MAX, None);
        }
        match self.workspace.write(|workspace| workspace.fix_requests(fix)) {
            Some(Ok(operation)) => {
                self.perform(operation);
                self.workspace.select(focus.or(self.workspace.selected()));
            }
            Some(Err(rejection)) => self.report(rejection),
            None => {}
        }
    }

    fn act(self: &Rc<Self>, operation: Operation) {
        self.act_with(&operation, |editor, moment| {
            editor.act_at(moment, operation.clone())
        });
    }

    /// Moves to the step after the action at once, so that the next one can follow before the rest is simulated.
    fn act_with(self: &Rc<Self>, first: &Operation, change: impl FnOnce(&mut Editor<Setup>, RunMoment)) {
        let before = self.position();
        let Some(moment) = self.workspace.write(|workspace| workspace.moment_for(first)) else {
            return;
        };
        self.document.change(|editor| change(editor, moment));
        if let Some(Err(error)) = self
            .workspace
            .write(|workspace| workspace.reach(self.document.moment()))
        {
            self.report(error);
        }
        // A change that takes time is shown at its end, without motion.
        self.destination.set((
            None,
            (self.document.moment().time == moment.time).then_some(before),
        ));
    }
}
