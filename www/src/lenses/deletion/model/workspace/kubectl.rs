//! Connects the simulated kubectl to the open cluster.

use super::Workspace;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::scenario_action::read_scenario_action;
use crate::lenses::deletion::model::{MenuAction, TAINT_KEY};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::delete_request;
use kubeloupe_core::sim::{Action, Actor, Fault};
use kubeloupe_engine::kubectl::Context;
use kubeloupe_engine::kubectl::internal::equivalent_command;
use kubeloupe_formats::diagnosis::internal::shell_word;
use kubeloupe_formats::text::Lang;

impl Workspace {
    /// The context of a command at the step that is shown.
    pub fn kubectl<'a>(&'a self, namespace: &'a str, lang: Lang) -> Context<'a> {
        Context {
            world: self.world(),
            epoch: self.source().epoch,
            namespace,
            lang,
        }
    }

    /// The command that is equivalent to a user action at the shown step.
    pub fn kubectl_for(&self, action: &MenuAction) -> Option<String> {
        let source = self.source();
        if let &MenuAction::Delete(id, cascade) = action {
            MenuAction::key(source, id).ok()?;
            return self.delete_commands(&[id], cascade).pop();
        }
        if let &MenuAction::Taint(id, adds) = action {
            let (node, suffix) = (
                shell_word(source.catalog.name_of(id)),
                if adds { "" } else { "-" },
            );
            return Some(format!("kubectl taint node {node} {TAINT_KEY}:NoExecute{suffix}"));
        }
        let value = action.to_scenario_action(source, self.world()).ok()?;
        let mut world = self.world().clone();
        let request = read_scenario_action(&mut world, source.epoch, &value).ok()?;
        equivalent_command(&world, &request)
    }

    /// The command for the last request up to the step that is shown; before that, those that delete `targets`. The
    /// work of a restored controller has no command.
    pub fn equivalent_commands(&self, targets: &[ObjectId], cascade: Cascade) -> Vec<String> {
        if let Some(run) = self.run() {
            let is_request = |position| run.action(position).and_then(Action::target).is_some();
            let is_repair =
                |position| matches!(run.action(position), Some(Action::Fault(Fault::Discovery(_))));
            // A repair that directly follows a request is its effect, as when an APIService is deleted.
            let last = (0..run.position()).rfind(|&at| {
                is_request(at)
                    || matches!(run.action(at), Some(Action::Fault(Fault::Nodes(_))))
                    || is_repair(at) && !(at > 0 && is_request(at - 1))
            });
            if let Some(position) = last {
                let action = run
                    .action(position)
                    .filter(|_| run.requester(position + 1) == Actor::Client);
                return Vec::from_iter(action.and_then(|action| equivalent_command(self.world(), action)));
            }
        }
        self.delete_commands(targets, cascade)
    }

    fn delete_commands(&self, targets: &[ObjectId], cascade: Cascade) -> Vec<String> {
        let (world, question) = (self.world(), self.question(targets, cascade));
        let requests = question
            .delete
            .iter()
            .map(|&key| delete_request(world, key, &question));
        requests
            .filter_map(|request| equivalent_command(world, &Action::Client(Box::new(request))))
            .collect()
    }
}
