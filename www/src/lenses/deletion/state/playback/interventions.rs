//! Changes the run at the shown step. The later steps are simulated again.

use super::PlaybackStore;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::{Rejection, SimulatedFix, Workspace};
use kubeloupe_core::sim::{Action, HistoryError, Schedule};
use kubeloupe_engine::document::ChangeName;
use serde_json::Value;
use std::rc::Rc;

impl PlaybackStore {
    /// Chooses the steps after the shown one with another schedule.
    pub fn set_schedule(self: &Rc<Self>, schedule: Schedule) {
        if self.position() > 0 {
            self.remember(ChangeName::Schedule);
        }
        self.use_schedule(schedule);
        self.continue_after(|workspace| workspace.play(|run| run.change_schedule(schedule)));
    }

    /// Takes one of the frame's choices as the next step.
    pub fn choose(self: &Rc<Self>, action: &Action) {
        self.remember(ChangeName::Action);
        self.state.update(|state| state.has_acted = true);
        self.continue_after(|workspace| Some(workspace.choose(action)));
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
        match self.act(focus, &|workspace| workspace.apply(fix)) {
            Ok(()) => self.autoplay(),
            Err(rejection) => self.shell.report(rejection.reason.message(self.shell.language())),
        }
    }

    /// Performs scenario actions at the shown step, and selects their target. A run that they start plays, and a
    /// paused one stays paused.
    pub fn perform(self: &Rc<Self>, actions: &[Value]) -> Result<(), Rejection> {
        self.act(None, &|workspace| workspace.perform_all(actions))
    }

    /// Changes the run at the shown step, and simulates the rest of it again.
    fn continue_after(
        self: &Rc<Self>,
        change: impl FnOnce(&mut Workspace) -> Option<Result<(), HistoryError>>,
    ) {
        let (before, later_count) = (self.position(), self.later_requests());
        self.set_playing(false);
        match self.workspace.write(change).flatten() {
            None => {}
            Some(Err(error)) => self.report(error),
            Some(Ok(())) => {
                self.report_discarded(later_count);
                self.simulate(Vec::new(), self.position(), Some(before));
            }
        }
    }

    /// The number of the user's requests that a change at the shown step discards.
    fn later_requests(&self) -> usize {
        self.run(|run| run.requests_from(run.position())).unwrap_or(0)
    }

    fn report_discarded(&self, count: usize) {
        if count > 0 {
            self.shell.report(tr!(
                self.shell.language(),
                status_requests_discarded,
                count = count
            ));
        }
    }

    fn act(
        self: &Rc<Self>,
        focus: Option<ObjectId>,
        act: &dyn Fn(&mut Workspace) -> Result<(), Rejection>,
    ) -> Result<(), Rejection> {
        let (before, starts_run, version) = (self.position(), self.state().is_editing(), self.document());
        let (later_count, result) = (self.later_requests(), self.workspace.write(act));
        // The actions before a rejected one have taken effect.
        if self.position() != before {
            let target = focus.or(self.workspace.read(Workspace::last_written).flatten());
            self.workspace.select(target.or(self.workspace.selected()));
            version
                .into_iter()
                .for_each(|version| self.push_version(ChangeName::Action, version));
            self.state.update(|state| state.has_acted = true);
            self.report_discarded(later_count);
            self.simulate(Vec::new(), self.position(), Some(before));
            if starts_run {
                self.autoplay();
            }
        }
        result.unwrap_or(Ok(()))
    }
}
