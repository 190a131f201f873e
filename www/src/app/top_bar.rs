use super::find_box::FindBox;
use crate::cluster::Source;
use crate::state::{LEARN_ROUTE, Lens, Screen, Sheet, Theme};
use crate::store::use_stores;
use crate::ui::{Icon, Shape, use_lang};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// What the top shows.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The screen below the bar.
    pub screen: Screen,
    /// What is open.
    pub source: Option<Rc<Source>>,
    /// What the cluster is looked at through.
    pub lens: Lens,
    /// The theme chosen.
    pub theme: Theme,
    /// The minor that is simulated.
    pub minor: u32,
    /// What is laid over the page.
    pub sheet: Option<Sheet>,
    /// Whether presentation mode is on.
    pub presenting: bool,
    /// Whether outcomes are revealed in it.
    pub revealed: bool,
}

/// The brand, what is open, the lenses, finding, and the settings.
#[component]
pub fn TopBar(
    Props {
        screen,
        source,
        lens,
        theme,
        minor,
        sheet,
        presenting,
        revealed,
    }: &Props,
) -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let toggle = |sheet| {
        let stores = stores.clone();
        move |_| stores.shell.toggle_sheet(sheet)
    };
    let is_open = |one: Sheet| (*sheet == Some(one)).to_string();
    let (next_theme, theme_word) = match theme {
        Theme::System => (Theme::Light, tr!(lang, app_theme_system)),
        Theme::Light => (Theme::Dark, tr!(lang, app_theme_light)),
        Theme::Dark => (Theme::System, tr!(lang, app_theme_dark)),
    };
    let (revealed, presenting_now) = (*revealed, *presenting);
    let [reveal, present_on, speak, paint] = [(); 4].map(|()| stores.shell.clone());
    let other = if lang == Lang::En { Lang::Zh } else { Lang::En };
    let present = if *presenting {
        tr!(lang, present_stop)
    } else {
        tr!(lang, present_start)
    };
    let theme_title = tr!(lang, app_theme, theme = theme_word);
    let (is_page, is_workbench) = (stores.host().is_page(), *screen == Screen::Workbench);
    if !is_page && !is_workbench {
        return Html::default();
    }
    let workbench_controls = html! {
        <>
            <button type="button" class="source" title={tr!(lang, app_open_other)} aria-expanded={is_open(Sheet::Open)} onclick={toggle(Sheet::Open)}>
                if let Some(source) = source {
                    <b>{source.name.clone()}</b>
                    <span>{tr!(lang, app_objects, count = source.catalog.object_count())}</span>
                } else {
                    <b>{tr!(lang, open_title)}</b>
                }
                <i class="caret" aria-hidden="true"></i>
            </button>
            if let Some(source) = source.as_ref().filter(|source| !source.notes.is_empty()) {
                <button type="button" class="ghost notes-button" title={tr!(lang, notes_title)} aria-expanded={is_open(Sheet::Notes)} aria-label={tr!(lang, notes_count, count = source.notes.len())} onclick={toggle(Sheet::Notes)}><span class="long">{tr!(lang, notes_count, count = source.notes.len())}</span><span class="short">{source.notes.len()}</span></button>
            }
            <button type="button" class="version-button" title={tr!(lang, version_title)} aria-expanded={is_open(Sheet::Version)} onclick={toggle(Sheet::Version)}>
                <span class="long">{"Kubernetes "}</span><b>{format!("1.{minor}")}</b>
                if source.as_ref().is_some_and(|source| source.inferred_version.is_some()) {
                    <small>{tr!(lang, version_inferred)}</small>
                }
                <i class="caret" aria-hidden="true"></i>
            </button>
            <nav class="lenses" aria-label={tr!(lang, app_views)}>
                for one in Lens::ALL {
                    {{
                        let stores = stores.clone();
                        let onclick = move |_: MouseEvent| stores.shell.show_lens(one);
                        html! { <a href={format!("#/{}", one.slug())} aria-current={(one == *lens).then_some("page")} {onclick}>{one.label(lang)}</a> }
                    }}
                }
            </nav>
            <div class="grow"></div>
            if let Some(source) = source.as_ref().filter(|_| *lens == Lens::Deletion) {
                <FindBox source={source.clone()} />
            }
            if source.is_some() || *lens != Lens::Deletion {
                <button type="button" class="ghost share-button" aria-expanded={is_open(Sheet::Share)} onclick={toggle(Sheet::Share)}>{tr!(lang, share_title)}</button>
            }
        </>
    };
    html! {
        <header class="top">
            <@{if is_workbench { "h1" } else { "p" }} class="brand" title={tr!(lang, app_tagline)}>
                <a href={is_page.then_some("#/")}><BrandMark />{"kubeloupe"}</a>
            </@>
            if is_page && *screen != Screen::Home {
                <a class="top-link" href={LEARN_ROUTE}>{tr!(lang, learn_title)}</a>
            }
            if !is_workbench {
                <a class="top-link" href={format!("#/{}", lens.slug())}>{tr!(lang, learn_workbench)}</a>
            }
            if is_workbench {
                {workbench_controls}
            } else {
                <div class="grow"></div>
            }
            if *presenting {
                <button type="button" class="ghost reveal-button" aria-pressed={revealed.to_string()} onclick={move |_| reveal.set_revealed(!revealed)}>{tr!(lang, present_reveal)}</button>
            }
            if is_page && (*presenting || is_workbench || *screen == Screen::Lesson) {
                <button type="button" class="ghost square present-button" title={present} aria-label={present} onclick={move |_| present_on.set_presenting(!presenting_now)}>
                    if *presenting { {present} } else { <Icon shape={Shape::Present} /> }
                </button>
            }
            <button type="button" class="ghost language" lang={other.tag()} onclick={move |_| speak.set_language(other)}>{tr!(lang, app_other_language)}</button>
            <button type="button" class="ghost square" title={theme_title.clone()} aria-label={theme_title} onclick={move |_| paint.set_theme(next_theme)}><Icon shape={Shape::Theme} /></button>
            if is_workbench {
                <button type="button" class="ghost square" title={tr!(lang, help_title)} aria-label={tr!(lang, help_title)} onclick={toggle(Sheet::Help)}>{"?"}</button>
            }
        </header>
    }
}

#[component]
fn BrandMark() -> Html {
    html! {
        <svg width="22" height="22" viewBox="0 0 22 22" aria-hidden="true">
            <circle cx="9.5" cy="9.5" r="6.5" fill="none" stroke="currentColor" stroke-width="1.8" />
            <path d="M14.4 14.4 20 20" stroke="currentColor" stroke-width="2.4" stroke-linecap="round" />
            <path d="M9.5 5.8v3.7l2.9 1.8" fill="none" stroke="currentColor" stroke-width="1.5" stroke-linecap="round" />
        </svg>
    }
}
