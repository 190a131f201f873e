//! The sheets that list built-in scenarios and saved drawings.

use super::workbench::use_workbench;
use crate::components::SheetFrame;
use crate::lenses::deletion::state::{MAX_TITLE_CHARS, SavedDrawing, use_drawing};
use crate::state::ExampleScenario;
use crate::ui::use_lang;
use js_sys::{Date, JSON};
use kubeloupe_formats::text::Lang;
use web_sys::{HtmlElement, HtmlInputElement};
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
    let (lang, drawing) = (use_lang(), use_drawing());
    html! {
        <SheetFrame title={tr!(lang, source_drawings_title)}>
            <ul class="sheet-choices">
                for saved in &drawing.saved {
                    <DrawingRow key={saved.id} saved={saved.clone()} is_open={drawing.current == Some(saved.id)} />
                }
            </ul>
            <p class="note">{tr!(lang, source_drawings_about)}</p>
        </SheetFrame>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    saved: SavedDrawing,
    is_open: bool,
}

#[component]
fn DrawingRow(RowProps { saved, is_open }: &RowProps) -> Html {
    let (lang, stores, id) = (use_lang(), use_workbench(), saved.id);
    // Deleting cannot be undone, so it takes a second click.
    let (is_confirming, is_renaming, field) =
        (use_state_eq(|| false), use_state_eq(|| false), use_node_ref());
    use_effect_with((*is_renaming, field.clone()), |(_, field)| {
        field
            .cast::<HtmlInputElement>()
            .inspect(|field| field.focus().map_or((), |()| field.select()));
    });
    let (opener, deleter, confirming) = (stores.clone(), stores.clone(), is_confirming.clone());
    let on_open = move |_| {
        opener.shell.set_sheet(None);
        opener.drawing.open(id);
    };
    let on_delete = move |_| match *confirming {
        true => deleter.drawing.delete(id),
        false => confirming.set(true),
    };
    let (renaming, input, button) = (is_renaming.clone(), field.clone(), use_node_ref());
    let focused = button.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        input
            .cast::<HtmlInputElement>()
            .inspect(|input| stores.drawing.rename(id, &input.value()));
        focused.cast::<HtmlElement>().map(|button| button.focus());
        renaming.set(!*renaming);
    };
    let mut about = tr!(lang, app_objects, count = saved.objects);
    if saved.updated > 0 {
        about = tr!(
            lang,
            drawings_edited,
            objects = about,
            date = format_date(saved.updated, lang)
        );
    }
    html! {
        <li>
            <form class="saved-drawing" {onsubmit}>
                if *is_renaming {
                    <input ref={field} type="text" required=true ~defaultValue={saved.title.clone()} maxlength={MAX_TITLE_CHARS.to_string()} aria-label={tr!(lang, drawings_name)} />
                } else {
                    <button type="button" aria-current={is_open.then_some("true")} onclick={on_open}><b>{&saved.title}</b><small>{about}</small></button>
                }
                <button ref={button} type="submit" class="ghost">{if *is_renaming { tr!(lang, drawings_save_name) } else { tr!(lang, drawings_rename) }}</button>
                <button type="button" class="ghost" onclick={on_delete}>
                    {if *is_confirming { tr!(lang, source_delete_confirm) } else { tr!(lang, source_delete) }}
                </button>
            </form>
        </li>
    }
}

/// A date and time in the browser's time zone.
fn format_date(millis: u64, lang: Lang) -> String {
    let options = JSON::parse(r#"{"dateStyle":"medium","timeStyle":"short"}"#).unwrap_or_default();
    Date::new(&(millis as f64).into())
        .to_locale_string(lang.tag(), &options)
        .into()
}
