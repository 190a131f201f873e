//! Changes the run at the shown step. The later steps are simulated again.

use super::{PlaybackStore, RunChange};
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::{DeletionSession, Rejection, SimulatedFix, Workspace};
use kubeloupe_core::sim::{Action, Schedule};
use serde_json::Value;
use std::rc::Rc;

impl PlaybackStore {
    /// Chooses the steps after the shown one with another schedule.
    pub fn set_schedule(self: &Rc<Self>, schedule: Schedule) {
        if self.state().has_acted {
            self.add_checkpoint(RunChange::Schedule);
        }
        self.use_schedule(schedule);
        self.report_discarded(|| self.continue_after(DeletionSession::truncate_later_steps));
    }

    /// Takes one of the frame's choices as the next step.
    pub fn choose(self: &Rc<Self>, action: &Action) {
        self.add_checkpoint(RunChange::Request);
        self.state.update(|state| state.has_acted = true);
        self.report_discarded(|| self.continue_after(|run| run.replace_next_step(action, None)));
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

    /// Makes a change at the shown step, and reports the user's later requests that it discards.
    fn report_discarded<T>(&self, change: impl FnOnce() -> T) -> T {
        let position = self.position();
        let requests = || self.run(|run| run.requests_from(position)).unwrap_or_default();
        let before = requests();
        let result = change();
        let after = requests();
        let count = before.iter().filter(|request| !after.contains(request)).count();
        if count > 0 {
            self.shell.report(tr!(
                self.shell.language(),
                status_requests_discarded,
                count = count
            ));
        }
        result
    }

    fn act(
        self: &Rc<Self>,
        focus: Option<ObjectId>,
        act: &dyn Fn(&mut Workspace) -> Result<(), Rejection>,
    ) -> Result<(), Rejection> {
        let (before, starts_run, checkpoint) = (
            self.position(),
            self.state().is_editing(),
            self.checkpoint(RunChange::Request),
        );
        let result = self.report_discarded(|| self.workspace.write(act));
        // The actions before a rejected one have taken effect.
        if self.position() != before {
            let target = focus.or(self.workspace.read(Workspace::last_written).flatten());
            self.workspace.select(target.or(self.workspace.selected()));
            self.push_checkpoint(checkpoint);
            self.state.update(|state| state.has_acted = true);
            self.simulate(Vec::new(), self.position(), Some(before));
            if starts_run {
                self.autoplay();
            }
        }
        result.unwrap_or(Ok(()))
    }
}
