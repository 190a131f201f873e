//! The drawers of the hash lens, one for each [`Panel`].

mod collision;
mod compare;
mod encoding;
mod identify;
mod input;
mod versions;

use super::results::Results;
use super::state::{CompareWith, HashState, Panel, version};
use crate::store::Store;
use crate::ui::Drawer;
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_formats::text::Lang;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Further rows of a table are only counted.
const MAX_ROWS: usize = 200;

/// The open drawer, if any.
pub fn drawer(state: &Store<HashState>, results: &Results, lang: Lang) -> Html {
    let (width, content) = match state.panel {
        Panel::Overview => return Html::default(),
        Panel::Input => (
            "wide",
            html! { <input::HashInput state={state.clone()} results={results.clone()} /> },
        ),
        Panel::Compare => ("wide", compare::compare(state, results, lang)),
        Panel::Identify => ("wide", html! { <identify::Identify state={state.clone()} /> }),
        Panel::Collision => ("", html! { <collision::CollisionTools state={state.clone()} /> }),
        Panel::Encoding => (
            "",
            html! { <encoding::Encoding sum={results.hashed.result.sum} /> },
        ),
        Panel::Versions => ("", versions::versions(state, lang)),
    };
    let on_close = state.callback(|state, ()| state.panel = Panel::Overview);
    html! { <Drawer key={state.panel.id()} title={title(state.panel, lang)} class={classes!("right", width)} {on_close}>{content}</Drawer> }
}

pub fn title(panel: Panel, lang: Lang) -> &'static str {
    match panel {
        Panel::Overview => tr!(lang, hash_picture),
        Panel::Input => tr!(lang, hash_input),
        Panel::Compare => tr!(lang, hash_compare),
        Panel::Identify => tr!(lang, hash_identify),
        Panel::Collision => tr!(lang, hash_collision_title),
        Panel::Encoding => tr!(lang, hash_encoding_title),
        Panel::Versions => tr!(lang, hash_versions),
    }
}

/// An `<option>` for each Kubernetes version, from the newest.
fn version_options(without: Option<u32>) -> Html {
    let minors = (OLDEST_MINOR..=NEWEST_MINOR)
        .rev()
        .filter(|&minor| Some(minor) != without);
    minors
        .map(|minor| html! { <option value={CompareWith::Version(minor).key()}>{version(minor)}</option> })
        .collect()
}

/// Counts the rows that exceed `limit`.
fn more_rows(count: usize, limit: usize, lang: Lang) -> Html {
    html! { if count > limit { <p class="note">{tr!(lang, hash_more, count = count - limit)}</p> } }
}

fn input_text(event: &InputEvent) -> String {
    event
        .target_unchecked_into::<HtmlInputElement>()
        .value()
        .trim()
        .to_owned()
}
