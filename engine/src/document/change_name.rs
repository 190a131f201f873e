use kubeloupe_formats::text::Lang;

/// What a change of a document did. Most edits of the initial state have the name of their object.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ChangeName {
    /// A request, a fault or a chosen step.
    Action,
    RemoveAction,
    Schedule,
    StartOver,
    /// A setting, by a key that tells it from the others.
    Setting(&'static str),
    Add(String),
    Duplicate(String),
    Remove(String),
    Rename(String),
    Edit(String),

    Move(String),
    Tidy,
}

impl ChangeName {
    /// Describes the change, for the Undo and Redo buttons.
    pub fn label(&self, lang: Lang) -> String {
        match self {
            Self::Action => tr!(lang, undo_action).to_owned(),
            Self::RemoveAction => tr!(lang, undo_remove_action).to_owned(),
            Self::Schedule => tr!(lang, undo_schedule).to_owned(),
            Self::StartOver => tr!(lang, undo_start_over).to_owned(),
            Self::Setting(_) => tr!(lang, undo_setting).to_owned(),
            Self::Add(name) => tr!(lang, undo_add, name = name),
            Self::Duplicate(name) => tr!(lang, undo_duplicate, name = name),
            Self::Remove(name) => tr!(lang, undo_remove, name = name),
            Self::Rename(name) => tr!(lang, undo_name, name = name),
            Self::Edit(name) => tr!(lang, undo_edit, name = name),

            Self::Move(name) => tr!(lang, undo_move, name = name),
            Self::Tidy => tr!(lang, undo_tidy).to_owned(),
        }
    }
}
