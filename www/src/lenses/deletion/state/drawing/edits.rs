//! Edits the open document, and keeps its drawing up to date. An edit is stored at once, and shown when it has been
//! loaded.

use super::DrawingStore;
use super::entry::Drawing;
use crate::lenses::deletion::model::{Edit, Rejection, RejectionReason, StoredDrawing, edited};
use crate::state::is_private;
use crate::state::{SavedState, SharedCluster, Start};
use kubeloupe_engine::document::{ChangeName, RunMoment};
use kubeloupe_engine::figure::Positions;

impl DrawingStore {
    /// Edits the initial state of the open cluster. The user's actions run again, except a deletion that was only played.
    pub fn edit(&self, edit: Edit) -> Result<(), Rejection> {
        let loader = &self.loader;
        let source = loader.cluster.source().ok_or(RejectionReason::Gone)?;
        let edited = edited(&loader.document.get().scenario, &source, edit)?;
        let keeps_actions = loader.playback.has_own_actions() && !loader.forecast.state().plays_scenario;
        loader.focus.replace(edited.focus);
        loader.shell.clear_problem();
        loader.document.change(|editor| {
            editor.edit(edited.name, edited.weight, |document| {
                document.scenario = edited.setup;
                document.actions.retain(|_| keeps_actions);
            });
            editor.moment = RunMoment::START;
        });
        Ok(())
    }

    /// Changes the positions of the boxes.
    pub fn arrange(&self, name: ChangeName, positions: Positions) {
        self.ensure_drawing();
        self.loader
            .document
            .change(|editor| editor.edit(name, 0, |document| document.scenario.positions = positions));
    }

    /// Stores and loads the open document after the user has changed it.
    pub(in super::super) fn follow_document(&self) {
        if self
            .loader
            .cluster
            .is_edited(&self.loader.document.get().scenario)
        {
            self.ensure_drawing();
        }
        self.save();
        self.loader.sync();
    }

    /// Makes the open document a drawing, unless it is one.
    pub(super) fn ensure_drawing(&self) {
        if self.current.get().is_some() {
            return;
        }
        let (loader, lang) = (&self.loader, self.loader.shell.language());
        let start = loader.document.get().scenario.start.clone();
        let title = match (&*start, start.preset()) {
            (Start::Built(_), _) => tr!(lang, source_drawing).to_owned(),
            (_, Some(preset)) => preset.title(lang),
            _ => loader
                .cluster
                .source()
                .map(|source| source.name.clone())
                .unwrap_or_default(),
        };
        let drawing = Drawing::new(
            self.new_id(),
            self.unused_title(&title),
            !loader.cluster.is_built_in(),
        );
        self.current.set(Some(drawing.id));
        self.drawings.borrow_mut().push(drawing);
    }

    /// Writes the open drawing to the browser's storage, if there is one.
    pub fn save(&self) -> Option<()> {
        let (edit_time, before) = (self.new_id(), self.current.get());
        let spare_title = self.unused_title(&self.with_current(|drawing| drawing.title.clone())?);
        let (id, title) = self.with_current(|drawing| {
            (drawing.updated, drawing.is_modified, drawing.is_downloaded) = (edit_time, true, false);
            // Both versions are kept if another tab has changed the stored one.
            if self.is_page() && drawing.is_changed_elsewhere() {
                (drawing.id, drawing.title) = (edit_time, spare_title);
            }
            (drawing.id, drawing.title.clone())
        })?;
        self.current.set(Some(id));
        self.apply_title();

        let (loader, document) = (&self.loader, self.loader.document.get());
        let saved = SavedState {
            minor: Some(loader.cluster.state().minor),
            cluster: SharedCluster::of_document(&document, loader.document.moment()).ok(),
            shown_lens: Some(loader.shell.state().lens),
            ..SavedState::default()
        };
        let mut stored = StoredDrawing::new(saved, title.clone(), edit_time);
        if stored
            .saved
            .cluster
            .as_ref()
            .is_none_or(|cluster| cluster.scenario_file.is_some())
        {
            stored.object_count = loader.cluster.source()?.catalog.opened().len();
        }
        // Even with consent, private values are stored only for the duration of a reload.
        let may_store = self.is_page() && stored.saved.cluster.is_some() && !is_private(&document);
        self.with_current(|drawing| {
            (drawing.objects, drawing.lens) = (stored.object_count, stored.saved.lens());
            if self.is_page() {
                drawing.save(may_store.then(|| stored.text()).flatten());
            }
        });
        self.set_current(Some(id));
        if before != Some(id) {
            self.read_storage();
            loader
                .shell
                .report(tr!(loader.shell.language(), status_drawing_forked, title = title));
        }
        Some(())
    }

    /// Gives the open document the title of its drawing.
    pub(super) fn apply_title(&self) {
        let (document, title) = (
            &self.loader.document,
            self.with_current(|drawing| drawing.title.clone()),
        );
        if title.is_some() && title != document.get().scenario.title {
            document
                .change_silently(|editor| editor.edit_all_versions(|setup| setup.title.clone_from(&title)));
        }
    }
}
