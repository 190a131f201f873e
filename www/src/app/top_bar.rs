use super::menus::{preference_items, source_items, view_items};
use super::workbench::{Workbench, use_workbench};
use crate::lenses::deletion::state::use_drawing;
use crate::state::{LEARN_ROUTE, Lens, Sheet};
use crate::store::{use_cluster, use_shell};
use crate::ui::{Icon, MenuButton, Shape, use_lang};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// What the current lens shows, unless that is the open cluster.
    pub source_name: Option<String>,
}

/// The navigation and the menus. In an element, it is a single menu.
#[component]
pub fn TopBar(props: &Props) -> Html {
    let (lang, stores, shell) = (use_lang(), use_workbench(), use_shell());
    let (cluster, drawing) = (use_cluster(), use_drawing());
    let is_page = stores.host().is_page();
    let source_name = match (&props.source_name, &cluster.source) {
        (Some(name), _) => name.clone(),
        (None, _) if drawing.current.is_some() => tr!(lang, source_drawing).to_owned(),
        (None, Some(source)) => source.name.clone(),
        (None, None) => tr!(lang, open_title).to_owned(),
    };
    let more_menu = |items: Html| {
        html! {
            <MenuButton class="more-menu right" label={tr!(lang, app_more_options)} face={html! { <Icon shape={Shape::More} /> }}>
                {items}
                {preference_items(&stores, &shell)}
            </MenuButton>
        }
    };
    let on_click = |action: fn(&Workbench)| {
        let stores = stores.clone();
        Callback::from(move |_: MouseEvent| action(&stores))
    };
    let sources = source_items(&stores, &cluster, &drawing);
    let content = if is_page {
        html! {
            <>
                <div class="top-start">
                    <h1 class="brand" title={tr!(lang, app_tagline)}>
                        <a href="#/">{logo()}{"kubeloupe"}</a>
                    </h1>
                    <a href={LEARN_ROUTE}>{tr!(lang, app_learn)}</a>
                    <MenuButton class="source" label={source_name.clone()}>{sources}</MenuButton>
                </div>
                <nav class="lenses" aria-label={tr!(lang, app_views)}>
                    for lens in Lens::ALL {
                        {lens_tab(&stores, lens, lens == shell.lens)}
                    }
                </nav>
                <div class="top-end">
                    if shell.presenting {
                        <button type="button" class="ghost reveal-button" aria-pressed={shell.revealed.to_string()}
                            onclick={on_click(|stores| stores.shell.set_revealed(!stores.shell.state().revealed))}>{tr!(lang, present_reveal)}</button>
                        <button type="button" class="ghost" onclick={on_click(|stores| stores.shell.set_presenting(false))}>{tr!(lang, present_stop)}</button>
                    } else {
                        <button type="button" class="ghost" aria-haspopup="dialog" aria-expanded={(shell.sheet == Some(Sheet::Share)).to_string()}
                            onclick={on_click(|stores| stores.shell.toggle_sheet(Sheet::Share))}>{tr!(lang, share_title)}</button>
                        {more_menu(Html::default())}
                    }
                </div>
            </>
        }
    } else {
        more_menu(html! {
            <>
                {view_items(&stores, shell.lens)}
                <hr />
                <p class="menu-heading">{&source_name}</p>
                {sources}
                <hr />
            </>
        })
    };
    html! {
        <@{if is_page { "header" } else { "div" }}
            class="top"
            data-source={source_name}
            data-objects={cluster.source.as_ref().map(|source| source.catalog.object_count().to_string())}
            data-kubernetes={format!("1.{}", cluster.minor)}
        >{content}</@>
    }
}

fn lens_tab(stores: &Workbench, lens: Lens, is_current: bool) -> Html {
    let (label, stores) = (lens.label(stores.shell.language()), stores.clone());
    html! {
        <a href={format!("#/{}", lens.slug())} aria-current={is_current.then_some("page")} data-label={label} onclick={move |_| stores.shell.show_lens(lens)}>{label}</a>
    }
}

fn logo() -> Html {
    html! {
        <svg width="22" height="22" viewBox="0 0 22 22" fill="none" stroke="currentColor" stroke-width="1.8" stroke-linecap="round" aria-hidden="true">
            <path d="M9.5 3a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM14.4 14.4 20 20M9.5 6v3.5l2.7 1.7" />
        </svg>
    }
}
