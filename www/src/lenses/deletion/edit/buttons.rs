use super::defaults::COMMON_KINDS;
use super::{Editor, Popup};
use crate::cluster::ObjectId;
use crate::store::{use_drawing, use_playback};
use crate::ui::{Icon, MenuButton, MenuItem, Shape, use_lang};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub editor: Editor,
}

/// Add, and either Undo and Redo or the way back from playback.
#[component]
pub fn EditButtons(Props { editor }: &Props) -> Html {
    let (lang, drawing, playback) = (use_lang(), use_drawing(), use_playback());
    let history_button = |label: String, shape, text: &str, action: fn(&Editor)| {
        html! { <button type="button" class="ghost with-icon" aria-label={label.clone()} title={label} onclick={editor.callback(move |editor, _: MouseEvent| action(editor))}><Icon {shape} /><span>{text}</span></button> }
    };
    html! {
        <>
            <MenuButton label={tr!(lang, editor_add)} face={html! { <><Icon shape={Shape::Plus} />{tr!(lang, editor_submit)}</> }}>
                {kind_items(lang, editor, None)}
            </MenuButton>
            if !playback.is_editing() {
                <button type="button" class="ghost" title={tr!(lang, editor_reset_about)} onclick={editor.callback(|editor, _: MouseEvent| editor.stores.playback.stop())}>{tr!(lang, editor_reset)}</button>
            } else {
                if let Some(edit) = &drawing.undo {
                    {history_button(tr!(lang, editor_undo_change, change = edit.label(lang)), Shape::Undo, tr!(lang, editor_undo), |editor| editor.stores.drawing.undo())}
                }
                if let Some(edit) = &drawing.redo {
                    {history_button(tr!(lang, editor_redo_change, change = edit.label(lang)), Shape::Redo, tr!(lang, editor_redo), |editor| editor.stores.drawing.redo())}
                }
            }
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
    html! {
        <div class="invitation">
            <h2>{tr!(lang, editor_first)}</h2>
            <div>
                for kind in ["Deployment", "StatefulSet", "Pod", "ConfigMap"] {
                    <button type="button" onclick={editor.callback(move |editor, _: MouseEvent| editor.add(kind, None))}><Icon shape={Shape::Plus} />{kind}</button>
                }
            </div>
            <button type="button" class="link" onclick={editor.callback(|editor, _: MouseEvent| editor.open(Popup::NewObject(None)))}>{tr!(lang, editor_other_kind)}</button>
        </div>
    }
}
