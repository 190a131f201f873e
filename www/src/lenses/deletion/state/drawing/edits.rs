//! Edits the open drawing, with undo and redo. An edit is stored at once, and shown when it has been loaded.

use super::DrawingStore;
use super::entry::Drawing;
use crate::lenses::deletion::model::{
    Applied, Document, Edit, EditHistory, EditName, Rejection, RejectionReason, Workspace, apply,
};
use crate::lenses::deletion::state::Replacement;
use crate::state::Busy;
use kubeloupe_core::object::ObjectKey;
use kubeloupe_engine::figure::Positions;
use std::rc::Rc;

impl DrawingStore {
    /// Edits the initial state of the open cluster. This ends playback.
    pub fn edit(self: &Rc<Self>, edit: &Edit) -> Result<(), Rejection> {
        let before = self.document().ok_or(RejectionReason::Gone)?;
        let Applied {
            document,
            name,
            focus,
        } = apply(&before, edit)?;
        self.ensure_drawing(&document.title);
        self.change_history(|history| history.push(name, before, &document.cluster.names));
        self.show(document, focus);
        Ok(())
    }

    /// Changes the positions of the boxes. Unlike other edits, this keeps the run.
    pub fn arrange(&self, name: EditName, positions: Positions) {
        let Some(before) = self.document() else { return };
        let document = Document {
            positions,
            ..before.clone()
        };
        self.ensure_drawing(&document.title);
        self.with_current(|drawing| drawing.history.push(name, before, &document.cluster.names));
        self.recent_moves.update(|count| count + 1);
        self.record(document);
    }

    /// Makes Undo take back a new change of the run before the moves so far.
    pub fn note_run_change(&self) {
        self.recent_moves.set(0);
        self.publish();
    }

    pub fn undo(self: &Rc<Self>) {
        if let Some(edit) = &self.state.get().undo {
            self.recent_moves.update(|count| count.saturating_sub(1));
            self.travel(edit, EditHistory::undo);
        }
    }

    pub fn redo(self: &Rc<Self>) {
        if let Some(edit) = &self.state.get().redo {
            self.recent_moves.update(|count| count + 1);
            self.travel(edit, EditHistory::redo);
        }
    }

    /// Reverts the edits whose loading was cancelled.
    pub fn discard_pending_edits(&self) {
        if let Some(history) = self.history_before_pending.take() {
            self.with_current(|drawing| drawing.history = history);
            self.document().inspect(|document| self.record(document.clone()));
        }
    }

    /// The open cluster, including edits that are still being loaded.
    pub(super) fn document(&self) -> Option<Document> {
        let is_pending = self.history_before_pending.borrow().is_some();
        let pending = self.with_current(|drawing| drawing.document.clone().filter(|_| is_pending));
        let document = pending
            .flatten()
            .or_else(|| self.loader.workspace.read(Workspace::document))?;
        Some(Document {
            positions: self.loader.workspace.positions(),
            ..document
        })
    }

    /// Makes the open cluster a drawing, unless it is one.
    fn ensure_drawing(&self, title: &str) {
        if self.current.get().is_none() {
            let drawing = Drawing::new(
                self.new_id(),
                self.unused_title(title),
                !self.loader.workspace.is_built_in(),
            );
            self.current.set(Some(drawing.id));
            self.drawings.borrow_mut().push(drawing);
        }
    }

    fn travel(self: &Rc<Self>, edit: &EditName, step: fn(&mut EditHistory, Document) -> Option<Document>) {
        let Some(current) = self.document() else { return };
        if edit.is_layout() {
            if let Some(Some(other)) =
                self.with_current(|drawing| step(&mut drawing.history, current.clone()))
            {
                self.record(Document {
                    positions: other.positions,
                    ..current
                });
            }
        } else if let Some(Some(document)) = self.change_history(|history| step(history, current)) {
            self.show(document.in_minor(self.loader.cluster.state().minor), None);
        }
    }

    fn change_history<T>(&self, change: impl FnOnce(&mut EditHistory) -> T) -> Option<T> {
        self.with_current(|drawing| {
            self.history_before_pending
                .borrow_mut()
                .get_or_insert_with(|| drawing.history.clone());
            change(&mut drawing.history)
        })
    }

    /// Stores an edited document, loads it and selects `focus`.
    fn show(self: &Rc<Self>, mut document: Document, focus: Option<ObjectKey>) {
        self.with_current(|drawing| document.title.clone_from(&drawing.title));
        self.recent_moves.set(0);
        self.record(document.clone());
        self.loader.shell.clear_problem();
        let store = self.clone();
        self.loader.start(Busy::WarmingUp, async move |loader, job| {
            let workspace = loader.prepare(job, Workspace::from_document(document)).await?;
            let focus = focus.and_then(|key| workspace.source().catalog.by_key(&key));
            store.history_before_pending.take();
            loader
                .forecast
                .plan(loader.install(workspace, Replacement::Edited));
            loader.workspace.select(focus.or(loader.workspace.selected()));
            Some(())
        });
    }

    fn record(&self, document: Document) {
        self.loader.workspace.set_positions(document.positions.clone());
        let edit_time = self.new_id();
        let spare_title = self
            .with_current(|drawing| self.unused_title(&drawing.title))
            .unwrap_or_default();
        let id = self.with_current(|drawing| {
            drawing.set_document(document);
            (drawing.updated, drawing.is_modified, drawing.is_downloaded) = (edit_time, true, false);
            if self.is_page() {
                drawing.save(edit_time, spare_title);
            }
            drawing.id
        });
        self.set_current(id);
    }
}
