//! The sheets that list built-in scenarios and saved drawings.

use super::workbench::use_workbench;
use crate::components::SheetFrame;
use crate::lenses::deletion::state::{SavedDrawing, use_drawing};
use crate::state::{ExampleScenario, Lens};
use crate::ui::use_lang;
use yew::prelude::*;

#[component]
pub fn ScenariosSheet() -> Html {
    let (lang, stores) = (use_lang(), use_workbench());
    let open = Callback::from(move |example| stores.open_example(example));
    html! {
        <SheetFrame title={tr!(lang, scenario_examples)}>
            <ul class="sheet-choices">
                for example in ExampleScenario::ALL {
                    <li>
                        <button type="button" data-scenario={example.slug} onclick={open.reform(move |_| example)}>
                            <b>{example.title(lang)}</b><small>{example.about(lang)}</small>
                        </button>
                    </li>
                }
            </ul>
        </SheetFrame>
    }
}

#[component]
pub fn DrawingsSheet() -> Html {
    let (lang, stores, drawing) = (use_lang(), use_workbench(), use_drawing());
    // Deleting cannot be undone, so it takes a second click.
    let to_confirm = use_state_eq(|| None);
    let row = |&SavedDrawing {
                   id,
                   ref title,
                   objects,
               }: &SavedDrawing| {
        let (opener, deleter, to_confirm) = (stores.clone(), stores.clone(), to_confirm.clone());
        let is_confirming = *to_confirm == Some(id);
        let on_open = move |_| {
            opener.shell.set_sheet(None);
            opener.shell.show_lens(Lens::Deletion);
            opener.drawing.open(id);
        };
        let on_delete = move |_| {
            to_confirm.set((!is_confirming).then_some(id));
            if is_confirming {
                deleter.drawing.delete(id);
            }
        };
        html! {
            <li key={id}>
                <button type="button" aria-current={(drawing.current == Some(id)).then_some("true")} onclick={on_open}>
                    <b>{title}</b><small>{tr!(lang, app_objects, count = objects)}</small>
                </button>
                <button type="button" class="ghost" onclick={on_delete}>
                    {if is_confirming { tr!(lang, source_delete_confirm) } else { tr!(lang, source_delete) }}
                </button>
            </li>
        }
    };
    html! {
        <SheetFrame title={tr!(lang, source_drawings_title)}>
            <ul class="sheet-choices">{drawing.saved.iter().map(row).collect::<Html>()}</ul>
            <p class="note">{tr!(lang, source_drawings_about)}</p>
        </SheetFrame>
    }
}
