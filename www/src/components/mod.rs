//! Components that the shell and several lenses use, and that depend on the state of the app.

mod action_notes;
mod article_link;
mod code_tab;
mod controller_menu;
mod copy_button;
mod empty_lens;
mod fate_mark;
mod framing_note;
mod import_notices;
mod input_notes;
mod lesson_link;
mod opener;
mod prompt;
mod rule_link;
mod sheet_frame;
mod source_name;
mod undo_buttons;

pub use action_notes::ActionNotes;
pub use article_link::ArticleLink;
pub use code_tab::CodeTab;
pub use controller_menu::ControllerMenu;
pub use copy_button::CopyButton;
pub use empty_lens::EmptyLens;
pub use fate_mark::FateMark;
pub use framing_note::FramingNote;
pub use import_notices::Command;
pub use input_notes::InputNotes;
pub use lesson_link::LessonLink;
pub use opener::use_opener;
pub use prompt::Prompt;
pub use rule_link::RuleLink;
pub use sheet_frame::SheetFrame;
pub use source_name::{SourceNameListener, use_source_name};
pub use undo_buttons::UndoButtons;
