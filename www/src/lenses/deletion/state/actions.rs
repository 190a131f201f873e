//! What the user does to the open cluster, by click or by kubectl.

use super::DeletionStores;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::{Edit, Rejection, RejectionReason, UserAction, Workspace};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_engine::kubectl::{self, Completion, Outcome};

impl DeletionStores {
    /// Forecasts the deletion of `targets` without playing it. This ends playback.
    pub fn plan_deletion(&self, targets: Vec<ObjectId>) {
        self.playback.abandon();
        self.workspace
            .select(targets.last().copied().or(self.workspace.selected()));
        self.forecast.plan(targets);
    }

    /// Selects the policy of the planned deletion. A change ends playback. A scenario has its own policies.
    pub fn set_cascade(&self, cascade: Cascade) {
        let forecast = self.forecast.state();
        if forecast.plays_scenario {
            return;
        }
        if forecast.cascade != cascade {
            self.playback.abandon();
            self.forecast.set_cascade(cascade);
        }
        if forecast.cancelled {
            self.forecast.resume();
        }
    }

    /// Performs an action at the shown step.
    ///
    /// While [`is_editing`](super::PlaybackState::is_editing), a deletion starts the run instead, and any other action
    /// is an undoable edit of the initial state.
    pub fn perform(&self, action: &UserAction) -> Result<(), Rejection> {
        let source = self.cluster.source().ok_or(RejectionReason::Gone)?;
        let (state, is_at_start) = (self.playback.state(), self.playback.position() == 0);
        let is_edit = is_at_start && (state.is_editing() || !action.is_request() && !state.has_acted);
        match action {
            &UserAction::Delete(id, cascade) if is_edit => {
                UserAction::key(&source, id)?;
                self.set_cascade(cascade);
                if **self.forecast.state().targets != [id] {
                    self.plan_deletion(vec![id]);
                }
                self.playback.start_and_play();
                Ok(())
            }
            _ if is_edit => self.drawing.edit(&action.to_edit(&source)?),
            _ => {
                self.drawing.note_run_change();
                let request = self
                    .workspace
                    .write(|workspace| workspace.scenario_action(action));
                self.playback.perform(&[request.ok_or(RejectionReason::Gone)??])
            }
        }
    }

    /// Returns to the initial state. Undo restores the run.
    pub fn start_over(&self) {
        self.drawing.note_run_change();
        self.playback.start_over();
    }

    /// Adds the objects that the user created during the run to the drawing. This ends playback.
    pub fn keep_added_objects(&self) -> Result<(), Rejection> {
        let objects = self.workspace.read_shown(Workspace::added_objects);
        let drops_changes = self.workspace.read(Workspace::has_changed_initial_objects) == Some(true);
        self.drawing
            .edit(&Edit::Keep(objects.ok_or(RejectionReason::Gone)?))?;
        if drops_changes {
            self.shell
                .report(tr!(self.shell.language(), status_changes_not_kept));
        }
        Ok(())
    }

    /// The kubectl command that is equivalent to an action at the shown step.
    pub fn kubectl_for(&self, action: &UserAction) -> Option<String> {
        self.workspace
            .read_shown(|workspace| workspace.kubectl_for(action))?
    }

    /// Runs a command at the shown step.
    pub fn run_kubectl(&self, namespace: &str, line: &str) -> Option<Outcome> {
        let lang = self.shell.language();
        let outcome = self.workspace.write(|workspace| {
            workspace.return_to_position();
            kubectl::run(workspace.kubectl(namespace, lang), line)
        })?;
        if !outcome.actions.is_empty() {
            self.drawing.note_run_change();
        }
        if let Err(rejection) = self.playback.perform(&outcome.actions) {
            self.shell.report(rejection.reason.message(lang));
        }
        Some(outcome)
    }

    pub fn complete_kubectl(&self, namespace: &str, line: &str) -> Vec<Completion> {
        let lang = self.shell.language();
        let complete = |workspace: &Workspace| kubectl::complete(workspace.kubectl(namespace, lang), line);
        self.workspace.read(complete).unwrap_or_default()
    }

    /// The namespace of commands without `-n`.
    pub fn default_namespace(&self) -> String {
        let namespace = |workspace: &Workspace| kubectl::default_namespace(workspace.initial_world());
        self.workspace.read(namespace).unwrap_or_default()
    }

    /// The command for the last request up to the shown step, or else the commands for the planned deletion.
    pub fn equivalent_commands(&self) -> Vec<String> {
        let forecast = self.forecast.state();
        self.workspace
            .read(|workspace| workspace.equivalent_commands(&forecast.targets, forecast.cascade))
            .unwrap_or_default()
    }
}
