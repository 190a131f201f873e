//! Acting on the picture: the object menu, new objects and owner references.

mod buttons;
mod defaults;
mod editor;
mod finalizer_form;
mod forms;
mod object_menu;
mod popups;
mod reference_menu;

pub use buttons::{EditButtons, Invitation};
pub use editor::{Editor, Popup, use_editor};
pub use forms::short_message;
pub use popups::{Popups, form};
pub use reference_menu::Reference;

use crate::cluster::{ObjectId, Source};

/// For example, `Deployment web`.
pub fn object_title(source: &Source, id: ObjectId) -> String {
    format!("{} {}", source.catalog.kind_of(id), source.catalog.name_of(id))
}
