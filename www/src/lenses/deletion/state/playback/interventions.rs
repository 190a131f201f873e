//! Changes the run at the shown step. The later steps are simulated again.

use super::PlaybackStore;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::{DeletionSession, Rejection, Workspace};
use kubeloupe_core::analyse::diagnosis::Fix;
use kubeloupe_core::sim::{Action, Schedule};
use serde_json::Value;
use std::rc::Rc;

impl PlaybackStore {
    /// Takes back the user's last action in the run, and shows the step before it.
    pub fn undo_action(self: &Rc<Self>) {
        let position = self.action_positions.borrow().last().copied();
        match position {
            None => {}
            Some(0) => self.restart(),
            Some(position) => {
                self.run(|run| run.seek(position));
                self.set_schedule(self.state().schedule);
            }
        }
    }

    /// Chooses the steps after the shown one with another schedule.
    pub fn set_schedule(self: &Rc<Self>, schedule: Schedule) {
        self.use_schedule(schedule);
        self.replace_actions(self.position(), false);
        self.continue_after(DeletionSession::truncate_later_steps);
    }

    /// Takes one of the frame's choices as the next step.
    pub fn choose(self: &Rc<Self>, action: &Action) {
        self.replace_actions(self.position(), true);
        self.continue_after(|run| run.replace_next_step(action, None));
    }

    /// Lets the next worker take its item and stop before its first request. Otherwise takes one step.
    pub fn step_into(self: &Rc<Self>) {
        match self.run(|run| run.step_into()).flatten() {
            Some(take) => self.choose(&take),
            None => self.step_to(|run| run.position() + 1),
        }
    }

    /// Applies a fix, selects `focus` and plays the effects.
    pub fn apply_fix(self: &Rc<Self>, fix: &Fix, focus: Option<ObjectId>) {
        // Revised findings describe the end of the run, so their fixes apply there.
        if self.forecast.state().revised.is_some() {
            self.show(usize::MAX, None);
        }
        if let Err(rejection) = self.play_effects(focus, &|workspace| workspace.apply(fix)) {
            self.shell.report(rejection.reason.message(self.shell.language()));
        }
    }

    /// Performs scenario actions at the shown step, selects their target and plays the effects.
    pub fn perform(self: &Rc<Self>, actions: &[Value]) -> Result<(), Rejection> {
        self.play_effects(None, &|workspace| workspace.perform_all(actions))
    }

    fn play_effects(
        self: &Rc<Self>,
        focus: Option<ObjectId>,
        act: &dyn Fn(&mut Workspace) -> Result<(), Rejection>,
    ) -> Result<(), Rejection> {
        let before = self.position();
        let result = self.workspace.write(act);
        // The actions before a rejected one have taken effect.
        if self.position() != before {
            let target = focus.or(self.workspace.read(Workspace::last_written).flatten());
            self.workspace.select(target.or(self.workspace.selected()));
            self.replace_actions(before, true);
            self.simulate(Vec::new(), self.position(), Some(before));
            self.autoplay();
        }
        result.unwrap_or(Ok(()))
    }

    /// Forgets the user's actions from `position` on, and records whether there is a new one there.
    pub(super) fn replace_actions(&self, position: usize, has_acted: bool) {
        let mut positions = self.action_positions.borrow_mut();
        positions.retain(|&earlier| earlier < position);
        positions.extend(has_acted.then_some(position));
        self.state
            .update(|state| state.can_undo_action = !positions.is_empty());
    }
}
