//! Connects the simulated kubectl to the open cluster.

use super::deletion_session::PlayerError;
use super::share::Chosen;
use super::workspace::Workspace;
use crate::cluster::ThingId;
use kubeloupe_core::analyse::{Cascade, delete_request};
use kubeloupe_core::sim::{Action, Effect};
use kubeloupe_engine::kubectl::{Context, equivalent};
use kubeloupe_formats::text::Lang;
use serde_json::Value;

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

    /// Performs scenario actions as a link replays them. Returns the position after them, and the last one's target.
    pub fn perform(&mut self, actions: &[Value]) -> Result<(usize, Option<ThingId>), PlayerError> {
        for action in actions {
            self.choose(&Chosen::Request(action.clone()))?;
        }
        let player = self.player().ok_or(PlayerError::NoSuchStep)?;
        let target = player.effects().iter().find_map(|effect| match effect {
            Effect::Written { after, .. } => self.source().catalog.of_object(after),
            _ => None,
        });
        Ok((player.position(), target))
    }

    /// The command for the last request up to the step that is shown; before that, those that delete `targets`.
    pub fn equivalent_commands(&self, targets: &[ThingId], cascade: Cascade) -> Vec<String> {
        let world = self.world();
        let played = self.player().and_then(|player| {
            let mut actions = (0..player.position()).filter_map(|position| player.action(position));
            actions.rfind(|action| matches!(action, Action::Client(_)))
        });
        if let Some(action) = played {
            return Vec::from_iter(equivalent(world, action));
        }
        let question = self.question(targets, cascade);
        let requests = question
            .delete
            .iter()
            .map(|&key| delete_request(world, key, &question));
        requests
            .filter_map(|request| equivalent(world, &Action::Client(Box::new(request))))
            .collect()
    }
}
