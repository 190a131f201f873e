//! Converts between the open document and the cluster in a link.

use super::{LinkError, SharedCluster};
use crate::cluster::{ObjectId, Source};
use crate::state::document::MAX_SHARED_OBJECTS;
use crate::state::document::{ClusterDocument, Settings, Setup, Start, is_applied};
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
}

impl Default for SharedRun {
    fn default() -> Self {
        SharedRun {
            settings: Settings::default(),
            actions: Vec::new(),
            moment: RunMoment::START,
        }
    }
}

impl SharedCluster {
    pub fn of_document(document: &ClusterDocument, moment: RunMoment) -> Result<Self, LinkError> {
        let setup = &document.scenario;
        let mut shared = SharedCluster {
            positions: setup.positions.clone(),
            run: SharedRun {
                settings: setup.settings.clone(),
                actions: document.actions.clone(),
                moment,
            },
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
            Start::Applied(..) => shared.scenario = setup.applied_file().unwrap_or_default(),
            Start::File(_) => shared.scenario_file = setup.file(),
        }
        Ok(shared)
    }

    /// Adds the deletion that is previewed.
    pub fn set_preview(&mut self, source: &Source, targets: &[ObjectId], cascade: Cascade) {
        self.cascade = cascade;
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

    /// How the cluster starts, or `None` if its objects must be read as a dump.
    pub fn start(&self) -> Option<Start> {
        match (&self.scenario_file, self.sample()) {
            (Some(file), _) => Some(Start::File(file.clone())),
            (None, Some(sample)) => Start::of_sample(sample, self.minor()?),
            (None, None) => is_applied(&self.scenario).then(|| Start::of_applied_file(self.scenario.clone())),
        }
    }

    /// The document with this start. The error is the cause of a rejection, as a sentence.
    pub fn editor(&self, start: Start, lang: Lang) -> Result<Editor<Setup>, String> {
        let SharedRun {
            settings,
            actions,
            moment,
        } = self.run.clone();
        let has_invalid_time = actions.iter().any(|action| action.time() < Time::START);
        if let Some(name) = settings.invalid_field().or(has_invalid_time.then_some("actions")) {
            return Err(tr!(lang, share_invalid_option, name = name));
        }
        let scenario = Setup {
            positions: self.positions.clone(),
            settings,
            ..Setup::new(start)
        };
        let mut editor = Editor::new(Document { scenario, actions });
        editor.moment = moment;
        Ok(editor)
    }
}

/// The controllers of a snapshot. `None` if the scenario is no snapshot or the selection is invalid.
pub fn snapshot_controllers(scenario: &Value) -> Option<ControllerSet> {
    match &scenario["controllers"] {
        _ if scenario["snapshot"] != true => None,
        Value::Null => Some(ControllerSet::all()),
        names => ControllerSet::from_names(
            names
                .as_array()?
                .iter()
                .map(|name| name.as_str().unwrap_or_default()),
        )
        .ok(),
    }
}
