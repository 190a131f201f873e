//! Writes the state of a workspace as a link or as a scenario file.

use super::Workspace;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::DeletionSession;
use crate::lenses::deletion::model::fix::without_actor;
use crate::state::{LinkError, SharedCluster, SharedPosition, scenario};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::Schedule;
use serde_json::Value;

/// More objects than this never fit into a link.
const MAX_SHARED_OBJECTS: usize = 5_000;

impl Workspace {
    /// The content of a link to the shown step.
    pub fn shared(
        &self,
        targets: &[ObjectId],
        cascade: Cascade,
        schedule: Schedule,
    ) -> Result<SharedCluster, LinkError> {
        if !self.listed.is_empty() {
            return Err(LinkError::LiveCluster);
        }
        if self.source.catalog.object_count() > MAX_SHARED_OBJECTS {
            return Err(LinkError::TooLong);
        }
        let run = self.run.as_ref();
        let saved_position = SharedPosition::of(
            cascade,
            schedule,
            run.map(|run| &**run),
            run.map_or(&[], |run| &run.performed),
            &self.v1_fixes,
        );
        if let Some(scenario_file) = self
            .scenario_file()
            .filter(|_| run.is_some_and(DeletionSession::is_scripted))
        {
            scenario_file.to_json().ok_or(LinkError::Unsupported)?;
            return Ok(SharedCluster::of_scenario_file(
                scenario_file.clone(),
                saved_position.ok_or(LinkError::Unsupported)?,
            ));
        }
        Ok(SharedCluster {
            scenario_file: None,
            positions: Default::default(),
            scenario: scenario(&self.source, targets, cascade),
            epoch: Some(self.source.epoch),
            saved_position: saved_position.ok_or(LinkError::Unsupported)?,
        })
    }

    /// The objects whose deletion a link plans.
    pub fn targets_of(&self, shared: &SharedCluster) -> Vec<ObjectId> {
        let catalog = &self.source.catalog;
        let actions = shared.scenario["actions"].as_array();
        let targets = actions.into_iter().flatten().filter_map(|action| {
            let word = |key: &str| action["delete"][key].as_str().unwrap_or_default();
            catalog.objects().find(|&id| {
                let identity = &catalog.get(id).identity;
                catalog.text(identity.api_version) == word("apiVersion")
                    && catalog.text(identity.kind) == word("kind")
                    && catalog.text(identity.namespace) == word("namespace")
                    && catalog.text(identity.name) == word("name")
            })
        });
        targets.collect()
    }

    /// The played scenario or the planned deletion as a scenario file, with the user's actions.
    pub fn scenario_text(&self, plays_scenario: bool, targets: &[ObjectId], cascade: Cascade) -> String {
        let applied = self.user_actions();
        if let Some(file) = self.scenario_file().filter(|_| plays_scenario) {
            return file.with_actions(applied);
        }
        let mut scenario = scenario(&self.source, targets, cascade);
        if !applied.is_empty() {
            scenario["actions"] = applied.into();
        }
        format!("{scenario:#}")
    }

    /// The requests of the run as timed scenario actions. Empty if the user has not acted in it.
    pub fn user_actions(&self) -> Vec<Value> {
        let Some(run) = self.run().filter(|run| run.has_user_actions()) else {
            return Vec::new();
        };
        let timed = run.performed.iter().map(|(position, action)| {
            let mut action = without_actor(action);
            action["at"] = run.since_start(run.times()[*position]).to_string().into();
            action
        });
        timed.collect()
    }
}
