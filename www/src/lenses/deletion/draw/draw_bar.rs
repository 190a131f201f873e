use crate::hooks::{Saving, use_desk};
use crate::state::{Act, MOST_DEPTH, MOST_KEPT_BYTES, Traces};
use crate::ui::{Icon, Shape, use_lang};
use std::rc::Rc;
use yew::prelude::*;

/// What the bar shows.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What can be undone, and what was saved.
    pub traces: Rc<Traces>,
    /// A history is watched, so that changes are requests.
    pub watching: bool,
}

/// The tools of drawing, and what a change is at this moment: of the start, or a request.
#[component]
pub fn DrawBar(Props { traces, watching }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let on = |act: fn(&crate::hooks::Desk)| {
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
    let state = if traces.unsaved {
        tr!(lang, editor_unsaved)
    } else {
        tr!(lang, editor_saved)
    };
    let about = if traces.kept {
        tr!(lang, editor_kept)
    } else {
        tr!(lang, editor_not_kept)
    };
    let has_steps = traces.undo.is_some() || traces.redo.is_some();
    html! {
        <div class="draw-bar" role="toolbar" aria-label={tr!(lang, editor_tools)} data-watching={watching.to_string()}>
            <button type="button" class="primary add-object" onclick={on(|desk| desk.begin_to_add())}><Icon shape={Shape::Plus} />{tr!(lang, editor_add)}</button>
            <span class="steps">
                <button type="button" class="ghost square" disabled={traces.undo.is_none()} aria-label={undo.clone()} title={format!("{undo} (Ctrl+Z)")} onclick={on(crate::hooks::Desk::undo)}><Icon shape={Shape::Undo} /></button>
                <button type="button" class="ghost square" disabled={traces.redo.is_none()} aria-label={redo.clone()} title={format!("{redo} (Ctrl+Y)")} onclick={on(crate::hooks::Desk::redo)}><Icon shape={Shape::Redo} /></button>
            </span>
            <span class="saves">
                <span class="lead">{tr!(lang, editor_save)}</span>
                <button type="button" class="ghost" onclick={on(|desk| desk.save_drawing(Saving::Scenario))}>{tr!(lang, editor_save_scenario)}</button>
                <button type="button" class="ghost" onclick={on(|desk| desk.save_drawing(Saving::Manifest))}>{tr!(lang, editor_save_manifest)}</button>
            </span>
            if has_steps || traces.unsaved {
                <span class="save-state" data-unsaved={traces.unsaved.to_string()} title={format!("{about} {}", tr!(lang, editor_limits, count = MOST_DEPTH, kilobytes = MOST_KEPT_BYTES >> 10))}>{state}</span>
            }
            <p class="draw-mode" role="status">
                if *watching {
                    <span>{tr!(lang, editor_in_playback)}</span>
                    <button type="button" class="link" onclick={on(crate::hooks::Desk::leave)}>{tr!(lang, editor_to_start)}</button>
                } else {
                    <span>{tr!(lang, editor_at_start)}</span>
                    if traces.unsaved {
                        <small>{about}</small>
                    }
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
