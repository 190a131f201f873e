//! The document of the Deletion lens, and its forms as a link and as a scenario file.

use super::Workspace;
use crate::cluster::ObjectId;
use crate::lenses::deletion::model::fix::without_actor;
use crate::lenses::deletion::model::{DeletionSession, InitialState};
use crate::state::{LinkError, ScenarioSource, SharedCluster, SharedPosition};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::object::{ObjectKey, Time};
use kubeloupe_core::sim::Schedule;
use kubeloupe_engine::document::{Document, UserAction, start_after_sync};
use kubeloupe_formats::Source;
use kubeloupe_formats::scenario::with_actions;
use serde_json::Value;

/// More objects than this never fit into a link.
const MAX_SHARED_OBJECTS: usize = 5_000;

pub type DeletionDocument = Document<Setup>;

/// What the Deletion lens plays: a scenario file, or a deletion in an initial state.
#[derive(Clone, Debug)]
pub struct Setup {
    pub initial: InitialState,
    /// The scenario file that the objects come from, until they are edited.
    pub file: Option<ScenarioSource>,
    /// The objects whose deletion is planned.
    pub targets: Vec<ObjectKey>,
    pub cascade: Cascade,
    /// The schedule with which the run starts.
    pub schedule: Schedule,
    /// `None` before playback.
    pub start: Option<RunStart>,
    /// The world's time at which the run starts.
    pub origin: Time,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunStart {
    File,
    Deletion,
    /// A request or a fix of the user.
    Request,
}

impl Setup {
    /// An initial state without a planned deletion.
    pub fn new(initial: InitialState) -> Self {
        Setup {
            initial,
            file: None,
            targets: Vec::new(),
            cascade: Cascade::Background,
            schedule: Schedule::Fair,
            start: None,
            origin: Time::START,
        }
    }

    /// How to reach `step` in a run with these actions.
    pub fn position(&self, actions: &[UserAction], step: usize) -> SharedPosition {
        SharedPosition {
            deletes: matches!(self.start, None | Some(RunStart::Deletion)),
            cascade: self.cascade,
            schedule: self.schedule,
            step: self.start.map(|_| step),
            chosen: actions.to_vec(),
        }
    }

    /// The content of a link to `step` in a run with these actions.
    pub fn shared(&self, actions: &[UserAction], step: usize) -> Result<SharedCluster, LinkError> {
        let (initial, saved_position) = (&self.initial, self.position(actions, step));
        if !initial.listed.is_empty() {
            return Err(LinkError::LiveCluster);
        }
        if initial.objects.len() > MAX_SHARED_OBJECTS {
            return Err(LinkError::TooLong);
        }
        if let Some(file) = self.file.as_ref().filter(|_| self.start == Some(RunStart::File)) {
            file.to_json().ok_or(LinkError::Unsupported)?;
            return Ok(SharedCluster::of_scenario_file(file.clone(), saved_position));
        }
        Ok(SharedCluster {
            scenario_file: None,
            positions: initial.positions.clone(),
            scenario: initial.to_scenario(&self.targets, self.cascade),
            epoch: Some(initial.epoch),
            saved_position,
        })
    }
}

impl Workspace {
    /// The document with this planned deletion. `schedule` is the one that the run uses now.
    pub fn document(&self, targets: &[ObjectId], cascade: Cascade, schedule: Schedule) -> DeletionDocument {
        let run = self.run.as_ref();
        let start = |run: &DeletionSession| match run.starts_with_requests() {
            _ if run.is_scripted() => RunStart::File,
            true => RunStart::Deletion,
            false => RunStart::Request,
        };
        Document {
            scenario: Setup {
                initial: self.initial_state(),
                file: self.scenario_file().cloned(),
                targets: self.question(targets, cascade).delete,
                cascade,
                schedule: run.and_then(|run| run.first_schedule).unwrap_or(schedule),
                start: run.map(start),
                origin: run.map_or(Time::START, DeletionSession::origin),
            },
            actions: run.map_or(Vec::new(), |run| run.actions.clone()),
        }
    }

    /// The document of a stored drawing, from which this workspace was read.
    pub fn document_of(&self, stored: SharedCluster) -> DeletionDocument {
        let saved = &stored.saved_position;
        let mut document = self.document(&self.targets_of(&stored), saved.cascade, saved.schedule);
        match saved.step {
            Some(_) => {
                document.scenario.start = Some(if saved.deletes {
                    RunStart::Deletion
                } else {
                    RunStart::Request
                })
            }
            None => document.scenario = Setup::new(document.scenario.initial),
        }
        (document.actions, document.scenario.initial.positions) = (saved.chosen.clone(), stored.positions);
        document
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

    /// The user's requests as timed scenario actions.
    pub fn user_actions(&self) -> Vec<Value> {
        let actions = self.run.iter().flat_map(|run| &run.actions);
        actions
            .flat_map(UserAction::entries)
            .map(|entry| without_actor(&entry))
            .collect()
    }
}

/// The document as a scenario file.
pub fn scenario_text(document: &DeletionDocument) -> String {
    let setup = &document.scenario;
    let has_requests = document
        .actions
        .iter()
        .any(|action| !action.requests().is_empty());
    let mut file = match setup
        .file
        .as_ref()
        .filter(|_| setup.start == Some(RunStart::File))
    {
        Some(file) => {
            let text = file.written();
            let source = Source {
                name: &file.name,
                bytes: text.as_bytes(),
            };
            match has_requests.then(|| with_actions(source, Vec::new())).flatten() {
                Some(file) => file,
                None => return text,
            }
        }
        None => {
            // The planned deletions are the first steps, and a request at one of those replaces it.
            let mut requests = document
                .actions
                .iter()
                .filter(|action| !action.requests().is_empty());
            let first_step = requests.find_map(|action| action.step).unwrap_or(usize::MAX);
            let targets = &setup.targets[..setup.targets.len().min(first_step)];
            setup.initial.to_scenario(targets, setup.cascade)
        }
    };
    document.write_actions(&mut file);
    if has_requests && setup.start != Some(RunStart::File) {
        start_after_sync(&mut file, setup.origin);
    }
    for entry in file["actions"].as_array_mut().into_iter().flatten() {
        *entry = without_actor(entry);
    }
    format!("{file:#}")
}
