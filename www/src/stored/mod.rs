//! Opens the links and the browser storage of every release as today's document. No other module knows earlier formats.
//!
//! [`content`] rewrites the JSON. What only a simulation can tell, such as the time of a numbered step, is converted
//! when the document is opened.

mod content;
mod deletion;
mod expectations;
mod nodes;
mod pod_names;
mod storage;
#[cfg(test)]
pub mod tests;

pub use storage::{migrate_drawings, migrate_record, read_drawing};

use crate::lenses::deletion::model::Workspace;
use crate::state::{
    Lens, LinkError, NodeOptions, SavedState, ScenarioPreview, Setup, SharedCluster, Start, link_content,
};
use crate::store::{ClusterState, OpenDocument};
use content::Migration;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_engine::document::{Document, Editor, UserAction};
use kubeloupe_formats::text::Lang;
use serde_json::Value;
use std::sync::Arc;

const BATCH_STEPS: u32 = 64;
/// The places of steps and the names of Pods depend on each other. They are converted in turn at most this often.
const MAX_ROUNDS: usize = 4;

/// The content of a link or of the browser's storage.
#[derive(Clone, Debug, Default)]
pub struct StoredState {
    pub saved: SavedState,
    /// `None` if it has today's format.
    migration: Option<Migration>,
}

impl From<SavedState> for StoredState {
    fn from(saved: SavedState) -> Self {
        StoredState {
            saved,
            migration: None,
        }
    }
}

impl StoredState {
    /// Parses a URL fragment. Returns `None` if it is not a link.
    pub fn of_link(fragment: &str) -> Option<Result<Self, LinkError>> {
        Some(link_content(fragment)?.and_then(|content| Self::of_json(content).ok_or(LinkError::Broken)))
    }

    pub fn of_text(text: &str) -> Option<Self> {
        Self::of_json(text.parse().ok()?)
    }

    pub fn of_json(content: Value) -> Option<Self> {
        let (saved, migration) = content::read(content)?;
        Some(StoredState { saved, migration })
    }

    /// The document of its cluster, and notes for the user about what could not be converted. A scenario file in YAML
    /// needs the parser to be loaded. The error is the cause of a rejection, as a sentence.
    pub async fn editor(
        &self,
        start: Start,
        lang: Lang,
        budget: &mut WorkBudget,
    ) -> Result<(Editor<Setup>, Vec<String>), String> {
        let shared = self.saved.cluster.as_ref().ok_or(tr!(lang, link_broken))?;
        let minor = self.saved.minor.filter(|_| start.preset().is_some());
        let mut editor = shared.editor(start, lang)?;
        editor.edit_all_versions(|setup| setup.minor = minor);
        match &self.migration {
            // These futures hold whole workspaces. Unless they are boxed, the quick build overflows its stack.
            Some(migration) => Box::pin(migration.apply(shared, editor, lang, budget)).await,
            None => Ok((editor, Vec::new())),
        }
    }
}

impl Migration {
    async fn apply(
        &self,
        shared: &SharedCluster,
        mut opened: Editor<Setup>,
        lang: Lang,
        budget: &mut WorkBudget,
    ) -> Result<(Editor<Setup>, Vec<String>), String> {
        let setup = &opened.document().scenario;
        let has_final_names =
            self.has_stable_names && setup.is_applied() || !setup.settings.generated_names.is_empty();
        let mut round = 0;
        loop {
            round += 1;
            let (mut editor, dropped) =
                Box::pin(self.place_actions(shared, opened.clone(), lang, budget)).await?;
            self.keep_scaled_replica_sets(&mut editor);
            keep_taint_race(shared, &mut editor);
            let mut notes =
                Vec::from_iter((dropped > 0).then(|| tr!(lang, share_dropped_steps, count = dropped)));

            let previewed = &shared.scenario["actions"];
            let names = (!has_final_names).then(|| pod_names::bind(self, editor.document(), previewed, lang));
            let Some((names, note)) = names.flatten() else {
                return Ok((editor, notes));
            };
            let is_stable = names == editor.document().scenario.settings.generated_names;
            for editor in [&mut editor, &mut opened] {
                editor.edit_all_versions(|setup| setup.settings.generated_names.clone_from(&names));
            }
            if is_stable || self.place.is_none() && self.lens.is_none() || round == MAX_ROUNDS {
                notes.extend(note);
                return Ok((editor, notes));
            }
        }
    }

    /// Returns the document with its actions and its moment, and the number of steps that had to be left out.
    async fn place_actions(
        &self,
        shared: &SharedCluster,
        editor: Editor<Setup>,
        lang: Lang,
        budget: &mut WorkBudget,
    ) -> Result<(Editor<Setup>, usize), String> {
        let setup = editor.document().scenario.clone();
        let placed = match (&self.lens, &self.place) {
            (Some((Lens::Nodes, state)), _) => {
                return Ok((Box::pin(nodes::editor(setup, state, lang, budget)).await?, 0));
            }
            (Some((_, state)), _) => {
                return Ok((
                    Box::pin(expectations::editor(setup, state, lang, budget)).await?,
                    0,
                ));
            }
            (None, Some(place)) => place.play(&mut load(setup.clone(), lang, budget).await?.0, setup, shared),
            (None, None) if deletion::has_choices(&editor) => {
                deletion::keep_possible_choices(&mut load(setup, lang, budget).await?.0, editor)
            }
            (None, None) => return Ok((editor, 0)),
        };
        placed.map_err(|_| tr!(lang, link_broken).to_owned())
    }

    /// The Expectations lens ran a dump's ReplicaSet without its Deployment, which would undo the user's scaling.
    fn keep_scaled_replica_sets(&self, editor: &mut Editor<Setup>) {
        let mut requests = editor.document().actions.iter().flat_map(UserAction::requests);
        if self.ran_part_of_dump
            && requests.any(|request| request["scale"]["kind"] == "ReplicaSet")
            && let Some(state) = editor.document().scenario.observed()
        {
            let others = state
                .config
                .controllers
                .names()
                .filter(|&name| name != "deployment");
            let others = Vec::from_iter(others.map(str::to_owned));
            editor.edit_all_versions(|setup| setup.settings.controllers = Some(others.clone()));
        }
    }
}

/// No taint was added during a pass, unless the user said so. The migration of a scenario writes that into the scenario.
/// This covers files without a version, and the examples that the user has changed.
fn keep_taint_race(shared: &SharedCluster, editor: &mut Editor<Setup>) {
    let Document { scenario, actions } = editor.document();
    let options = &scenario.settings.nodes;
    let is_changed = !actions.is_empty() || options.changes != NodeOptions::default().changes;
    let was_implied = match scenario.file() {
        Some(file) if file.is_example() => is_changed,
        Some(file) => (file.expanded())
            .is_some_and(|file| file["nodes"]["taintDuringPass"].is_null() && file["schedule"] != "random"),
        None => is_changed && shared.sample().is_some(),
    };
    if was_implied {
        editor.edit_all_versions(|setup| {
            let options = &mut setup.settings.nodes;
            for changes in &mut options.changes[..=usize::from(options.compares)] {
                changes.taint_during_pass.get_or_insert(false);
            }
        });
    }
}

/// Loads a cluster as the lenses get it, without actions.
pub async fn load(
    setup: Setup,
    lang: Lang,
    budget: &mut WorkBudget,
) -> Result<(Box<Workspace>, OpenDocument), String> {
    let scenario = setup.read(lang)?.map(Arc::new);
    let mut workspace = match &scenario {
        None => Box::pin(Workspace::in_slices(setup.observed().ok_or("")?, budget)).await,
        Some(read) => {
            let configured = setup.settings.configure(read);
            let mut preview = setup
                .file()
                .map(|file| ScenarioPreview::new(file, configured.clone()));
            while preview
                .as_mut()
                .is_some_and(|run| !run.advance(BATCH_STEPS.into()))
            {
                budget.record_work(BATCH_STEPS as usize).await;
            }
            let previewed = preview.map(ScenarioPreview::finish);
            Box::pin(Workspace::of_scenario(
                read.title.clone(),
                &configured,
                previewed,
                budget,
            ))
            .await
        }
    };
    while !workspace.warm_up(BATCH_STEPS) {
        budget.record_work(BATCH_STEPS as usize).await;
    }
    let cluster = ClusterState {
        minor: workspace.source().cluster.minor,
        setup: Some(setup.clone()),
        scenario,
        source: Some(workspace.source().clone()),
        ..ClusterState::default()
    };
    let open = OpenDocument {
        cluster: cluster.into(),
        document: Document::new(setup).into(),
    };
    Ok((workspace.into(), open))
}
