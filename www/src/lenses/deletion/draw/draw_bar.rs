use crate::lenses::deletion::legacy::{Act, Desk, use_desk};
use crate::store::{DrawingFormat, DrawingState};
use crate::ui::{Icon, Shape, use_lang};
use std::rc::Rc;
use yew::prelude::*;

/// What the bar shows.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What can be undone, and what was saved.
    pub traces: Rc<DrawingState>,
    /// A history is watched, so that changes are requests.
    pub watching: bool,
}

/// The tools of drawing, and what a change is at this moment: of the start, or a request.
#[component]
pub fn DrawBar(Props { traces, watching }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let on = |act: fn(&Desk)| {
        let desk = desk.clone();
        move |_: MouseEvent| act(&desk)
    };
    let undo = match &traces.undo {
        Some(change) => tr!(lang, editor_undo_change, change = change.label(lang)),
        None => tr!(lang, editor_undo).to_owned(),
    };
    let redo = match &traces.redo {
        Some(change) => tr!(lang, editor_redo_change, change = change.label(lang)),
        None => tr!(lang, editor_redo).to_owned(),
    };
    html! {
        <div class="draw-bar" role="toolbar" aria-label={tr!(lang, editor_tools)} data-watching={watching.to_string()}>
            <button type="button" class="primary add-object" onclick={on(|desk| desk.begin_to_add())}><Icon shape={Shape::Plus} />{tr!(lang, editor_add)}</button>
            <span class="steps">
                <button type="button" class="ghost square" disabled={traces.undo.is_none()} aria-label={undo.clone()} title={format!("{undo} (Ctrl+Z)")} onclick={on(|desk| desk.drawing.undo())}><Icon shape={Shape::Undo} /></button>
                <button type="button" class="ghost square" disabled={traces.redo.is_none()} aria-label={redo.clone()} title={format!("{redo} (Ctrl+Y)")} onclick={on(|desk| desk.drawing.redo())}><Icon shape={Shape::Redo} /></button>
            </span>
            <span class="saves">
                <span class="lead">{tr!(lang, editor_save)}</span>
                <button type="button" class="ghost" onclick={on(|desk| desk.drawing.download(DrawingFormat::Scenario))}>{tr!(lang, editor_save_scenario)}</button>
                <button type="button" class="ghost" onclick={on(|desk| desk.drawing.download(DrawingFormat::Manifest))}>{tr!(lang, editor_save_manifest)}</button>
            </span>
            <p class="draw-mode" role="status">
                if *watching {
                    <span>{tr!(lang, editor_in_playback)}</span>
                    <button type="button" class="link" onclick={on(|desk| desk.playback.stop())}>{tr!(lang, editor_to_start)}</button>
                } else {
                    <span>{tr!(lang, editor_at_start)}</span>
                }
            </p>
        </div>
    }
}

/// Whether what is open can be changed.
#[derive(Properties, Clone, PartialEq)]
pub struct ToggleProps {
    /// It can.
    pub editing: bool,
}

/// Begins to edit, and ends it.
#[component]
pub fn EditToggle(ToggleProps { editing }: &ToggleProps) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let editing = *editing;
    let onclick = move |_: MouseEvent| desk.act(Act::Edit(!editing));
    html! {
        <button type="button" class="ghost edit-toggle" aria-pressed={editing.to_string()} title={format!("{} (E)", tr!(lang, editor_edit_about))} {onclick}><Icon shape={Shape::Pen} />{tr!(lang, editor_edit)}</button>
    }
}
