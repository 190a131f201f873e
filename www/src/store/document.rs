//! The open document with its undo history. Every lens changes it here, and then shows the result.

use super::Observable;
use crate::state::{ClusterDocument, Settings, Setup, Start};
use kubeloupe_engine::document::{ChangeName, Document, Editor, RunMoment};
use std::cell::RefCell;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct DocumentState {
    pub document: Rc<ClusterDocument>,
    /// The changes that Undo takes back and that Redo makes again.
    pub undo: Option<ChangeName>,
    pub redo: Option<ChangeName>,
    /// See [`Editor::repeated_actions`].
    pub repeated_count: usize,
}

pub struct DocumentStore {
    pub state: Observable<DocumentState>,
    editor: RefCell<Editor<Setup>>,
    /// Runs after each change that the user makes.
    pub on_change: RefCell<Box<dyn Fn()>>,
}

impl DocumentState {
    fn of(editor: &Editor<Setup>) -> Self {
        DocumentState {
            document: Rc::new(editor.document().clone()),
            undo: editor.history().next_undo().cloned(),
            redo: editor.history().next_redo().cloned(),
            repeated_count: editor.repeated_actions().len(),
        }
    }
}

impl Default for DocumentStore {
    fn default() -> Self {
        let editor = Editor::new(Document::new(Setup::new(Start::Authored(
            Default::default(),
            Vec::new(),
        ))));
        DocumentStore {
            state: Observable::new(DocumentState::of(&editor)),
            editor: editor.into(),
            on_change: RefCell::new(Box::new(|| ())),
        }
    }
}

impl DocumentStore {
    pub fn get(&self) -> Rc<ClusterDocument> {
        self.state.get().document.clone()
    }

    pub fn editor(&self) -> Editor<Setup> {
        self.editor.borrow().clone()
    }

    /// The moment that the lenses show.
    pub fn moment(&self) -> RunMoment {
        self.editor.borrow().moment
    }

    /// Records where the user has moved in the lens that is shown.
    pub fn set_moment(&self, moment: RunMoment) {
        self.editor.borrow_mut().moment = moment;
    }

    pub fn change<T>(&self, change: impl FnOnce(&mut Editor<Setup>) -> T) -> T {
        let result = self.change_silently(change);
        self.on_change.borrow()();
        result
    }

    /// Like [`DocumentStore::change`], but the caller loads and stores the result.
    pub fn change_silently<T>(&self, change: impl FnOnce(&mut Editor<Setup>) -> T) -> T {
        let result = change(&mut self.editor.borrow_mut());
        let state = DocumentState::of(&self.editor.borrow());
        self.state.update(|current| *current = state);
        result
    }

    /// Makes another document the open one.
    pub fn replace(&self, editor: Editor<Setup>) {
        self.change_silently(|current| *current = editor);
    }

    /// Drops the document, and the listener, which refers to the stores.
    pub fn clear(&self) {
        *self.on_change.borrow_mut() = Box::new(|| ());
        self.replace(Self::default().editor());
    }

    /// Changes a setting. `key` tells it from the others.
    pub fn configure(&self, key: &'static str, change: impl FnOnce(&mut Settings)) {
        self.change(|editor| {
            editor.edit(ChangeName::Setting(key), 0, |document| {
                change(&mut document.scenario.settings)
            })
        });
    }
}
