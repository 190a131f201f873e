//! Runs kubectl commands in the Deletion lens.

use super::Desk;
use crate::state::{Act, Scope, Stage};
use kubeloupe_engine::kubectl::{Completion, Outcome, complete, default_namespace, run};

impl Desk {
    /// Runs a command at the step that is shown, and plays its effects. Also returns the
    /// [equivalent commands](Desk::equivalent_commands) after it.
    pub fn run_kubectl(&self, namespace: &str, line: &str) -> Option<(Outcome, Vec<String>)> {
        let view = self.view();
        let mut session = self.0.session.borrow_mut();
        let workspace = session.as_mut()?;
        // While a run is being computed, its world is ahead of the position.
        workspace.play(|player| player.world_mut().is_ok());
        let outcome = run(workspace.kubectl(namespace, view.language), line);
        let performed = (!outcome.actions.is_empty()).then(|| workspace.perform(&outcome.actions));
        let equivalents = workspace.equivalent_commands(&view.question, view.cascade);
        drop(session);
        self.show_source();
        match performed {
            None => {}
            Some(Err(error)) => self.fail(error),
            Some(Ok((position, target))) => {
                if let Some(target) = target {
                    self.choose_seen(target);
                    if view.scope == Scope::Question && !view.question.contains(&target) {
                        self.act(Act::Scope(Scope::Selected));
                    }
                }
                self.act(Act::Stage(Stage::Graph));
                self.run_ahead(view.schedule, position, true);
            }
        }
        Some((outcome, equivalents))
    }

    /// The completions of a command line.
    pub fn complete_kubectl(&self, namespace: &str, line: &str) -> Vec<Completion> {
        self.with_session(|workspace| complete(workspace.kubectl(namespace, self.view().language), line))
            .unwrap_or_default()
    }

    /// The namespace of commands without `-n`.
    pub fn default_namespace(&self) -> String {
        let session = self.0.session.borrow();
        session
            .as_ref()
            .map(|workspace| default_namespace(workspace.initial_world()))
            .unwrap_or_default()
    }

    /// The commands for the last request that was played, or else for the deletion that is forecast.
    pub fn equivalent_commands(&self) -> Vec<String> {
        let view = self.view();
        self.with_session(|workspace| workspace.equivalent_commands(&view.question, view.cascade))
            .unwrap_or_default()
    }
}
