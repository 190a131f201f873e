//! The sheets that list built-in scenarios and saved drawings.

use super::workbench::use_workbench;
use crate::components::SheetFrame;
use crate::lenses::deletion::state::{MAX_TITLE_CHARS, use_drawing};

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
                for example in ExampleScenario::all() {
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
    let (lang, drawing, stores) = (use_lang(), use_drawing(), use_workbench());

    use_effect_with(stores.clone(), |stores| {
        stores.drawing.read_storage();
    });
    let drawings = drawing.saved.iter().map(|saved| {
        let (stores, id) = (stores.clone(), saved.id);
        let on_command = move |command| match command {
            RowCommand::Open => stores.show_drawing(id),
            RowCommand::Rename(title) => stores.drawing.rename(id, &title),
            RowCommand::Delete => stores.drawing.delete(id),
        };
        html! { <Row key={id} title={saved.title.clone()} size={tr!(lang, app_objects, count = saved.objects)} updated={saved.updated} is_open={drawing.current == Some(id)} {on_command} /> }
    });
    html! {
        <SheetFrame title={tr!(lang, source_drawings_title)}>
            <ul class="sheet-choices">
                {for drawings}
            </ul>
            <p class="note">{tr!(lang, source_drawings_about)}</p>
        </SheetFrame>
    }
}

enum RowCommand {
    Open,
    Rename(String),
    Delete,
}

#[derive(Properties, PartialEq)]
struct RowProps {
    title: String,
    /// The number of objects, with that word.
    size: String,
    /// In milliseconds since 1970, or 0 if it is unknown.
    updated: u64,
    is_open: bool,
    on_command: Callback<RowCommand>,
}

#[component]
fn Row(saved: &RowProps) -> Html {
    let (lang, on_command) = (use_lang(), saved.on_command.clone());
    // Deleting cannot be undone, so it takes a second click.
    let (is_confirming, is_renaming, field) =
        (use_state_eq(|| false), use_state_eq(|| false), use_node_ref());
    use_effect_with((*is_renaming, field.clone()), |(_, field)| {
        field
            .cast::<HtmlInputElement>()
            .inspect(|field| field.focus().map_or((), |()| field.select()));
    });
    let (deleter, confirming) = (on_command.clone(), is_confirming.clone());
    let on_open = on_command.reform(|_| RowCommand::Open);
    let on_delete = move |_| match *confirming {
        true => deleter.emit(RowCommand::Delete),
        false => confirming.set(true),
    };
    let (renaming, input, button) = (is_renaming.clone(), field.clone(), use_node_ref());
    let focused = button.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        input
            .cast::<HtmlInputElement>()
            .inspect(|input| on_command.emit(RowCommand::Rename(input.value())));
        focused.cast::<HtmlElement>().map(|button| button.focus());
        renaming.set(!*renaming);
    };
    let mut about = saved.size.clone();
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
                    <button type="button" aria-current={saved.is_open.then_some("true")} onclick={on_open}><b>{&saved.title}</b><small>{about}</small></button>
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
