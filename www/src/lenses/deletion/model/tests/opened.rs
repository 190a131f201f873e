//! A workspace with its document, driven as the lens's stores drive it.

use super::*;
use crate::store::{ClusterState, OpenDocument};
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_engine::document::{Document, Editor};
use serde_json::Value;
use std::ops::{Deref, DerefMut};

pub struct Opened {
    workspace: Workspace,
    pub editor: Editor<Setup>,
    cluster: ClusterState,
}

impl Deref for Opened {
    type Target = Workspace;

    fn deref(&self) -> &Workspace {
        &self.workspace
    }
}

impl DerefMut for Opened {
    fn deref_mut(&mut self) -> &mut Workspace {
        &mut self.workspace
    }
}

impl Opened {
    pub fn new(start: Start) -> Self {
        Self::of_editor(Editor::new(Document::new(Setup::new(start))))
    }

    /// Does what the loader does, and shows the editor's moment.
    pub fn of_editor(editor: Editor<Setup>) -> Self {
        let (setup, budget) = (editor.document().scenario.clone(), &mut Default::default());
        let (workspace, open) = run_to_completion(crate::stored::load(setup, Lang::En, budget)).unwrap();
        let mut workspace = *workspace;
        let mut run = workspace.forecast(&[], Cascade::Background);
        while !run.advance(64) {}
        run_to_completion(workspace.set_baseline(&run, budget));
        let findings = workspace.diagnose(run).finish();
        workspace.set_findings(findings);

        let cluster = ClusterState {
            source: Some(workspace.source().clone()),
            ..ClusterState::clone(&open.cluster)
        };
        let mut opened = Opened {
            workspace,
            editor,
            cluster,
        };
        opened.sync();
        opened
    }

    pub fn of_state(state: InitialState) -> Self {
        Self::new(Start::Observed(state.into()))
    }

    /// Opens the cluster of a link at its step.
    pub fn of_shared(shared: &SharedCluster) -> Self {
        Self::of_editor(shared.editor(start_of(shared), Lang::En).unwrap())
    }

    /// What the other lenses get.
    pub fn open_document(&self) -> OpenDocument {
        OpenDocument {
            cluster: self.cluster.clone().into(),
            document: self.editor.document().clone().into(),
        }
    }

    /// Makes the run follow the document, and shows its moment.
    pub fn sync(&mut self) {
        self.workspace.follow(self.editor.document()).unwrap();
        self.workspace.reach(self.editor.moment).unwrap();
    }

    pub fn act(&mut self, operation: Operation) {
        let moment = self.moment_for(&operation);
        self.editor.act_at(moment, operation);
        self.sync();
    }

    pub fn start_over(&mut self) {
        self.editor.start_over();
        self.sync();
    }

    pub fn start_deletion(&mut self, targets: &[ObjectId], cascade: Cascade) {
        self.start_over();
        self.act(Operation::Requests(self.deletions(targets, cascade)));
        seek(self, 0);
    }

    pub fn apply(&mut self, fix: &SimulatedFix) {
        let operation = self.fix_requests(fix).unwrap();
        self.act(operation);
    }

    pub fn choose(&mut self, action: &Action) {
        let operation = self.choice(action).unwrap();
        self.act(operation);
    }

    pub fn initial_state(&self) -> InitialState {
        self.source().initial_state()
    }

    pub fn with_controllers(&self, controllers: ControllerSet) -> Self {
        let mut setup = self.editor.document().scenario.clone();
        setup.settings.controllers = Some(controllers.names().map(str::to_owned).collect());
        Self::of_editor(Editor::new(Document::new(setup)))
    }

    /// The content of a link to the shown step.
    pub fn shared(&mut self) -> SharedCluster {
        self.return_to_position();
        let moment = self.run().map_or(self.editor.moment, DeletionSession::moment);
        SharedCluster::of_document(self.editor.document(), moment).unwrap()
    }

    /// The exported scenario.
    pub fn export(&self) -> String {
        let until = kubeloupe_formats::scenario::Until::Quiescent;
        scenario_text(
            self.editor.document(),
            self.cluster.scenario.as_deref(),
            until,
            None,
        )
    }

    /// The user's operations, as a link writes them.
    pub fn operations(&self) -> Value {
        self.editor
            .document()
            .actions
            .iter()
            .map(|action| Value::from(action.operation.clone()))
            .collect()
    }
}
