//! Converts between the open document and the cluster in a link.

use super::{LinkError, SharedCluster, SharedPosition};
use crate::cluster::{ObjectId, Source};
use crate::state::document::MAX_SHARED_OBJECTS;
use crate::state::document::{ClusterDocument, Settings, Setup, Start, keep_released_names};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::initial::deletion;
use kubeloupe_engine::document::{Document, Editor, RunMoment, UserAction};
use kubeloupe_formats::text::Lang;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The settings and actions of a document, and the moment that is shown. This is part of the link format.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(default)]
pub struct SharedRun {
    pub settings: Settings,
    pub actions: Vec<UserAction>,
    pub moment: RunMoment,
    /// Whether the actions were taken in a cluster with stable names. Release 0.1.3 did not write this field.
    pub stable: bool,
}

impl Default for SharedRun {
    fn default() -> Self {
        SharedRun {
            settings: Settings::default(),
            actions: Vec::new(),
            moment: RunMoment::START,
            stable: false,
        }
    }
}

impl SharedCluster {
    pub fn of_document(document: &ClusterDocument, moment: RunMoment) -> Result<Self, LinkError> {
        let setup = &document.scenario;
        let mut shared = SharedCluster {
            positions: setup.positions.clone(),
            saved_position: SharedPosition::before_playback(Cascade::Background),
            run: Some(SharedRun {
                settings: setup.settings.clone(),
                actions: document.actions.clone(),
                moment,
                stable: !document.actions.is_empty(),
            }),
            ..SharedCluster::of_scenario(Value::Null)
        };
        match &*setup.start {
            Start::Observed(state) if state.objects.len() > MAX_SHARED_OBJECTS => {
                return Err(LinkError::TooLong);
            }
            Start::Observed(_) => {
                let state = setup.observed().ok_or(LinkError::Loading)?;
                (shared.scenario, shared.epoch) =
                    (state.to_scenario(&[], Cascade::Background), Some(state.epoch));
            }
            Start::Authored(..) => shared.scenario = setup.authored_file().unwrap_or_default(),
            Start::Built(plan) => {
                (shared.plan, shared.scenario) = (Some(plan.clone()), json!({ "title": setup.title }))
            }
            Start::File(_) => shared.scenario_file = setup.file(),
        }
        Ok(shared)
    }

    /// Adds the deletion that is previewed.
    pub fn set_preview(&mut self, source: &Source, targets: &[ObjectId], cascade: Cascade) {
        self.saved_position.cascade = cascade;
        let keys = targets
            .iter()
            .filter_map(|&id| Some(source.catalog.get(id).object.as_ref()?.key()));
        let deletions = keys
            .map(|key| json!({ "at": "0s", "delete": deletion(&source.current_cluster(), key, cascade) }));
        if self.scenario.is_object() {
            self.scenario["actions"] = deletions.collect();
        }
    }

    /// The objects whose deletion is previewed.
    pub fn targets(&self, source: &Source) -> Vec<ObjectId> {
        let deletions = self.scenario["actions"].as_array().into_iter().flatten();
        deletions
            .filter_map(|action| source.catalog.find_target(&action["delete"]))
            .collect()
    }

    /// Whether it shows a forecast or a run, or is a file. Other controllers would change those.
    pub fn has_result(&self) -> bool {
        let has_targets = self.scenario["actions"]
            .as_array()
            .is_some_and(|actions| !actions.is_empty());
        has_targets || self.saved_position.step.is_some() || self.run.is_some() || self.epoch.is_none()
    }

    /// How the cluster starts, or `None` if its objects must be read as a dump.
    pub fn start(&self) -> Option<Start> {
        let authored = || match self.sample() {
            _ if self.scenario["authored"] != true => None,
            Some(sample) => Start::of_sample(sample, self.minor()?, !self.scenario["zones"].is_null()),
            None => Some(Start::of_authored_file(self.scenario.clone())),
        };
        let file = self.scenario_file.clone().map(Start::File);
        file.or_else(|| self.plan.clone().map(Start::Built))
            .or_else(authored)
    }

    /// See [`keep_released_names`]. `editor` comes from [`Self::editor`].
    pub fn upgrade(&self, editor: &mut Editor<Setup>, lang: Lang) -> Option<String> {
        self.run.as_ref().filter(|run| !run.stable)?;
        keep_released_names(editor, &self.scenario["actions"], lang)
    }

    /// The document with this start. The error is the cause of a rejection, as a sentence.
    pub fn editor(&self, start: Start, lang: Lang) -> Result<Editor<Setup>, String> {
        let SharedRun {
            mut settings,
            actions,
            moment,
            stable,
        } = self.run.clone().unwrap_or_default();
        self.plan.as_ref().map_or(Ok(()), |plan| plan.check(lang))?;
        let has_invalid_time = actions.iter().any(|action| action.time() < Time::START);
        if let Some(name) = settings.invalid_field().or(has_invalid_time.then_some("actions")) {
            return Err(tr!(lang, share_invalid_option, name = name));
        }
        // With its Deployment, a ReplicaSet would not keep the size that the user gave it.
        let scales_set = actions
            .iter()
            .flat_map(UserAction::requests)
            .any(|entry| entry["scale"]["kind"] == "ReplicaSet");
        settings.is_partial |= !stable && scales_set && matches!(start, Start::Observed(_));
        let title = self.scenario["title"]
            .as_str()
            .filter(|_| self.plan.is_some())
            .map(str::to_owned);
        let scenario = Setup {
            title,
            positions: self.positions.clone(),
            settings,
            ..Setup::new(start)
        };
        let mut editor = Editor::new(Document { scenario, actions });
        editor.moment = moment;
        Ok(editor)
    }
}

/// The controllers of a snapshot that the app wrote. `None` if it is no snapshot or the selection is invalid.
pub fn snapshot_controllers(scenario: &Value) -> Option<ControllerSet> {
    let names = scenario["controllers"]
        .as_array()
        .filter(|_| scenario["snapshot"] == true)?;
    ControllerSet::from_names(names.iter().map(|name| name.as_str().unwrap_or_default())).ok()
}
