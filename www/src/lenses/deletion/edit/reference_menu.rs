use super::{Editor, object_title};
use crate::cluster::{ObjectId, Source};
use crate::lenses::deletion::model::{Change, MenuAction};
use crate::ui::{Menu, MenuItem, command_line, use_lang};
use kubeloupe_figures::picture::Rect;
use std::rc::Rc;
use yew::prelude::*;

/// An owner reference, which the picture draws as an arrow.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Reference {
    pub dependent: ObjectId,
    pub owner: ObjectId,
}

impl Reference {
    /// The objects of a run that has ended are no longer in the source.
    pub fn exists_in(self, source: &Source) -> bool {
        source.catalog.has_id(self.dependent) && source.catalog.has_id(self.owner)
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub editor: Editor,
    pub source: Rc<Source>,
    pub reference: Reference,
    pub anchor: Rect,
}

#[component]
pub fn ReferenceMenu(props: &Props) -> Html {
    let (lang, editor, reference) = (use_lang(), &props.editor, props.reference);
    let [dependent, owner] = [reference.dependent, reference.owner].map(|id| object_title(&props.source, id));
    let label = tr!(lang, menu_reference, object = dependent);
    let Some((index, stored)) = editor.find_reference(reference) else {
        return Html::default();
    };
    let item = |label: String, note: &str, checked: Option<bool>, change: Change| {
        let action = MenuAction::Change(reference.dependent, change);
        let detail = editor
            .stores
            .kubectl_for(&action)
            .as_deref()
            .map(command_line)
            .unwrap_or_default();
        html! { <MenuItem {label} note={Html::from(note)} {checked} is_checkbox=true {detail} on_select={editor.callback(move |editor, ()| editor.perform(&action))} /> }
    };
    let (is_controller, blocks) = (stored.controller == Some(true), stored.blocks_owner_deletion());
    html! {
        <div class="object-menu">
            <Menu label={label.clone()} anchor={props.anchor} avoids_controls=true on_close={editor.on_close()}>
                <p class="menu-heading" aria-hidden="true">{label}</p>
                {item("controller".to_owned(), "", Some(is_controller), Change::Controller(index, !is_controller))}
                {item("blockOwnerDeletion".to_owned(), tr!(lang, menu_thick_arrow), Some(blocks), Change::Blocks(index, !blocks))}
                <hr />
                {item(tr!(lang, menu_remove_owner, object = owner), "", None, Change::RemoveOwner(index))}
            </Menu>
        </div>
    }
}
