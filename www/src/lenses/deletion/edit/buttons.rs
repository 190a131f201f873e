use super::defaults::COMMON_KINDS;
use super::{Editor, Popup};
use crate::cluster::ObjectId;
use crate::lenses::deletion::state::{RunChange, use_drawing, use_playback};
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
    let (lang, drawing, playback) = (use_lang(), use_drawing(), use_playback());
    let has_started = playback.has_acted || playback.frame.as_ref().is_some_and(|frame| frame.position > 0);
    let undo = drawing
        .undo
        .as_ref()
        .filter(|_| playback.is_editing() || drawing.undoes_layout);
    let redo = drawing
        .redo
        .as_ref()
        .filter(|edit| playback.is_editing() || edit.is_layout());
    let [undo, redo] = [undo, redo].map(|edit| edit.map(|edit| edit.label(lang)));
    let run_change = playback
        .undo
        .filter(|_| !drawing.undoes_layout)
        .map(|change| match change {
            RunChange::Request => tr!(lang, editor_last_request),
            RunChange::Schedule => tr!(lang, editor_schedule_change),
            RunChange::StartOver => tr!(lang, dock_start_over),
        });
    let undo = run_change.map(str::to_owned).or(undo);
    let button = |label: String, shape, text: &str, action: fn(&Editor)| {
        let onclick = editor.callback(move |editor, _: MouseEvent| action(editor));
        html! { <button type="button" class="ghost with-icon" aria-label={label.clone()} title={label} {onclick}><Icon {shape} /><span class="wide-only">{text}</span></button> }
    };
    html! {
        <>
            <MenuButton label={tr!(lang, editor_add)} face={html! { <><Icon shape={Shape::Plus} /><span class="wide-only">{tr!(lang, editor_submit)}</span></> }}>
                if !playback.is_editing() {
                    <p class="menu-heading">{tr!(lang, editor_adds_to_run)}</p>
                }
                {kind_items(lang, editor, None)}
            </MenuButton>
            if has_started {
                {button(tr!(lang, dock_start_over).to_owned(), Shape::Rewind, tr!(lang, dock_start_over), |editor| editor.stores.start_over())}
            }
            if let Some(change) = undo {
                {button(tr!(lang, editor_undo_change, change = change), Shape::Undo, tr!(lang, editor_undo), Editor::undo)}
            }
            if let Some(change) = redo {
                {button(tr!(lang, editor_redo_change, change = change), Shape::Redo, tr!(lang, editor_redo), Editor::redo)}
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
