//! The document that is played, and its undo history.

use super::PlaybackStore;
use crate::lenses::deletion::model::{DeletionDocument, RunStart, Workspace};
use kubeloupe_engine::document::{ChangeName, UndoHistory};
use std::rc::Rc;

pub type History = UndoHistory<DeletionDocument>;

impl PlaybackStore {
    /// The document, and the step that is shown. While it is being replayed, that is the one that will be shown.
    pub fn document(&self) -> Option<(DeletionDocument, usize)> {
        let mut document = self.played_document()?;
        let Some((actions, position)) = self.replaying.borrow().clone() else {
            return Some((document, self.position()));
        };
        document.actions = actions;
        Some((document, position))
    }

    /// The document with the actions that the run has taken so far.
    pub(super) fn played_document(&self) -> Option<DeletionDocument> {
        let (forecast, schedule) = (self.forecast.state(), self.state().schedule);
        let read = |workspace: &Workspace| workspace.document(&forecast.targets, forecast.cascade, schedule);
        let mut document = self.workspace.read(read)?;
        document.scenario.initial.positions = self.workspace.positions();
        Some(document)
    }

    /// Plays a document whose initial state is the open one, and shows a step.
    pub fn show_document(self: &Rc<Self>, document: &DeletionDocument, position: usize) {
        let (setup, forecast) = (&document.scenario, self.forecast.state());
        let saved = setup.position(&document.actions, position);
        if setup.start == Some(RunStart::File) {
            return self.play_scenario_at(Some(saved));
        }
        self.reset();
        let source = self.workspace.cluster.source();
        let targets = setup
            .targets
            .iter()
            .map(|key| source.as_ref()?.catalog.by_key(key));
        // A target that was renamed has been followed already.
        let targets: Vec<_> = targets
            .collect::<Option<_>>()
            .unwrap_or_else(|| forecast.targets.to_vec());
        if forecast.plays_scenario || (&*forecast.targets, forecast.cascade) != (&targets, setup.cascade) {
            self.forecast.set_cascade(setup.cascade);
            self.forecast.plan(targets);
        }
        self.restore(saved);
    }

    /// Saves the current document before a change.
    pub(super) fn remember(&self, change: ChangeName) {
        if let Some(before) = self.document() {
            self.push_version(change, before);
        }
    }

    pub fn push_version(&self, change: ChangeName, (document, position): (DeletionDocument, usize)) {
        let initial = &document.scenario.initial;
        // An edit copies the table of names.
        let names = usize::from(change.edits_initial_state()) * initial.cluster.names.len();
        let weight = initial.objects.len() + names;
        self.change_history(|history| history.push_weighted(change, document, position as u64, weight));
    }

    pub fn change_history<T>(&self, change: impl FnOnce(&mut History) -> T) -> T {
        let mut history = self.history.borrow_mut();
        let result = change(&mut history);
        let names = [history.next_undo(), history.next_redo()].map(Option::<&_>::cloned);
        self.state.update(|state| [state.undo, state.redo] = names);
        result
    }
}
