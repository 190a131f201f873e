use super::defaults::COMMON_KINDS;
use super::{Editor, Popup};
use crate::cluster::ObjectId;
use crate::components::UndoButtons;
use crate::lenses::deletion::state::use_playback;
use crate::state::Lens;
use crate::store::use_shell;
use crate::ui::{Icon, MenuButton, MenuItem, Shape, use_lang};

use kubeloupe_formats::text::Lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub editor: Editor,
}

/// Add, Undo, Redo, and the way back from playback.
#[component]
pub fn EditButtons(Props { editor }: &Props) -> Html {
    let (lang, playback, hidden) = (use_lang(), use_playback(), !use_shell().shows(Lens::Deletion));
    let has_started = playback.frame.as_ref().is_some_and(|frame| frame.position > 0);
    html! {
        <>
            <MenuButton label={tr!(lang, editor_add)} face={html! { <><Icon shape={Shape::Plus} /><span class="wide-only">{tr!(lang, editor_submit)}</span></> }}>
                if !playback.is_editing() {
                    <p class="menu-heading">{tr!(lang, editor_adds_to_run)}</p>
                }
                {kind_items(lang, editor, None)}
            </MenuButton>
            <UndoButtons {hidden} {has_started} />
        </>
    }
}

/// Menu items that add an object of a common kind, or open the form for any other.
pub(super) fn kind_items(lang: Lang, editor: &Editor, owner: Option<ObjectId>) -> Html {
    html! {
        <>
            for kind in COMMON_KINDS {
                <MenuItem label={kind} on_select={editor.callback(move |editor, ()| editor.add(kind, owner))} />
            }
            <hr />
            <MenuItem label={tr!(lang, editor_other_kind)} on_select={editor.callback(move |editor, ()| editor.open(Popup::NewObject(owner)))} />
        </>
    }
}

/// Offers the first object of an empty drawing.
#[component]
pub fn Invitation(Props { editor }: &Props) -> Html {
    let lang = use_lang();
    // The buttons stay until the new object is drawn, so they can receive both clicks of a double click.
    let add = |kind: &'static str| {
        editor.callback(move |editor, event: MouseEvent| {
            if event.detail() <= 1 {
                editor.add(kind, None);
            }
        })
    };
    html! {
        <div class="invitation">
            <h2>{tr!(lang, editor_first)}</h2>
            <div>
                for kind in ["Deployment", "StatefulSet", "Pod", "ConfigMap"] {
                    <button type="button" onclick={add(kind)}><Icon shape={Shape::Plus} />{kind}</button>
                }
            </div>
            <button type="button" class="link" onclick={editor.callback(|editor, _: MouseEvent| editor.open(Popup::NewObject(None)))}>{tr!(lang, editor_other_kind)}</button>
        </div>
    }
}
