//! The open document with its undo history. Every lens changes it here, and then shows the result.

use super::Observable;
use crate::state::{ClusterDocument, Settings, Setup, Start};
use kubeloupe_engine::document::{ChangeName, Document, Editor, RunMoment};
use kubeloupe_engine::kubectl::{Context, Environment, Input, Reply, Shell};
use kubeloupe_formats::input::decode_text;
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
    /// The shell that the prompts of all lenses share.
    shell: RefCell<Shell>,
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
            shell: RefCell::default(),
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

    /// Makes another document the open one. The prompt keeps only the files that the user has opened.
    pub fn replace(&self, editor: Editor<Setup>) {
        let mut files = self.shell.take().files;
        files.set_manifests(&editor.document().scenario.settings.files);
        self.shell.borrow_mut().files = files;
        self.change_silently(|current| *current = editor);
    }

    /// Lets the prompt read these files, until the page is closed.
    pub fn add_opened_files(&self, files: &[(String, Vec<u8>)]) {
        for (name, bytes) in files {
            decode_text(bytes).inspect(|text| self.shell.borrow_mut().files.add_opened(name, text));
        }
    }

    /// The namespace that the user has chosen at the prompt.
    pub fn prompt_namespace(&self) -> Option<String> {
        self.shell.borrow().namespace().map(str::to_owned)
    }

    /// Runs an input of the prompt. The caller applies the reply, and then calls [`DocumentStore::store_files`].
    pub fn run_input(&self, context: Context<'_>, environment: Environment<'_>, input: &str) -> Reply {
        self.shell
            .borrow_mut()
            .run(context, environment, Input::decode(input))
    }

    /// Makes the prompt's manifests part of the document. This is not a change that can be undone.
    pub fn store_files(&self) {
        let files = self.shell.borrow_mut().files.changed_manifests();
        if let Some(files) = files {
            self.change(|editor| editor.edit_all_versions(|setup| setup.settings.files.clone_from(&files)));
        }
    }

    /// Drops the document, and the listener, which refers to the stores.
    pub fn clear(&self) {
        *self.on_change.borrow_mut() = Box::new(|| ());
        self.shell.take();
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
