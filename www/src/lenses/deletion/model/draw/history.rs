//! Undo and redo.

use super::Document;
use super::limits::{MAX_UNDO_OBJECTS, MAX_UNDO_STEPS};
use kubeloupe_core::object::Names;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use std::sync::Arc;

/// The type of an edit, with the name of its object.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EditName {
    Add(String),
    Duplicate(String),
    Remove(String),
    Name(String),
    Namespace(String),
    Uid(String),
    Finalizers(String),
    Labels(String),
    AddOwner(String),
    WriteOwner(String),
    Controller(String),
    Blocks(String),
    RemoveOwner(String),
    Move(String),
    Tidy,
}

impl EditName {
    /// Describes the change, for the Undo and Redo buttons.
    pub fn label(&self, lang: Lang) -> String {
        match self {
            EditName::Add(name) => tr!(lang, undo_add, name = name),
            EditName::Duplicate(name) => tr!(lang, undo_duplicate, name = name),
            EditName::Remove(name) => tr!(lang, undo_remove, name = name),
            EditName::Name(name) => tr!(lang, undo_name, name = name),
            EditName::Namespace(name) => tr!(lang, undo_namespace, name = name),
            EditName::Uid(name) => tr!(lang, undo_uid, name = name),
            EditName::Finalizers(name) => tr!(lang, undo_finalizers, name = name),
            EditName::Labels(name) => tr!(lang, undo_labels, name = name),
            EditName::AddOwner(name) => tr!(lang, undo_add_owner, name = name),
            EditName::WriteOwner(name) => tr!(lang, undo_write_owner, name = name),
            EditName::Controller(name) => tr!(lang, undo_controller, name = name),
            EditName::Blocks(name) => tr!(lang, undo_blocks, name = name),
            EditName::RemoveOwner(name) => tr!(lang, undo_remove_owner, name = name),
            EditName::Move(name) => tr!(lang, undo_move, name = name),
            EditName::Tidy => tr!(lang, undo_tidy).to_owned(),
        }
    }

    /// Whether the edit changes only the positions of boxes.
    pub fn is_layout(&self) -> bool {
        matches!(self, EditName::Move(_) | EditName::Tidy)
    }
}

#[derive(Clone, Debug)]
struct Step {
    name: EditName,
    /// The document that undoing or redoing the edit leads to.
    document: Rc<Document>,
}

/// The edits that can be undone and redone.
#[derive(Clone, Debug, Default)]
pub struct EditHistory {
    done: Vec<Step>,
    undone: Vec<Step>,
}

impl EditHistory {
    /// Records an edit of `before`. `names` are those of the edited document.
    pub fn push(&mut self, name: EditName, before: Document, names: &Arc<Names>) {
        self.undone.clear();
        let document = Rc::new(before);
        self.done.push(Step { name, document });
        // Names are only ever added, so all documents can share the newest table.
        for step in &mut self.done {
            Rc::make_mut(&mut step.document).cluster.names = names.clone();
        }
        let objects = |steps: &[Step]| {
            steps
                .iter()
                .map(|step| step.document.objects.len())
                .sum::<usize>()
        };
        while self.done.len() > MAX_UNDO_STEPS
            || self.done.len() > 1 && objects(&self.done) > MAX_UNDO_OBJECTS
        {
            self.done.remove(0);
        }
    }

    /// Returns the document before the last edit.
    pub fn undo(&mut self, current: Document) -> Option<Document> {
        transfer(&mut self.done, &mut self.undone, current)
    }

    /// Returns the document after the edit that was last undone.
    pub fn redo(&mut self, current: Document) -> Option<Document> {
        transfer(&mut self.undone, &mut self.done, current)
    }

    pub fn next_undo(&self) -> Option<EditName> {
        Some(self.done.last()?.name.clone())
    }

    pub fn next_redo(&self) -> Option<EditName> {
        Some(self.undone.last()?.name.clone())
    }
}

fn transfer(from: &mut Vec<Step>, to: &mut Vec<Step>, current: Document) -> Option<Document> {
    let Step { name, document } = from.pop()?;
    let mut restored = Rc::unwrap_or_clone(document);
    if current.cluster.names.len() > restored.cluster.names.len() {
        restored.cluster.names = current.cluster.names.clone();
    }
    let document = Rc::new(current);
    to.push(Step { name, document });
    Some(restored)
}
