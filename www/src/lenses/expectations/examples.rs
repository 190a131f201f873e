//! The menu of presets, and of the ReplicaSets in the open cluster or scenario file.

use super::state::{Comparison, replica_sets};
use super::store::ExpectationsState;
use crate::cluster::Source;
use crate::state::LensSource;
use crate::store::Store;
use crate::ui::{MenuButton, MenuItem};
use kubeloupe_engine::{Lens, examples::Example};
use kubeloupe_formats::text::Lang;
use std::collections::BTreeSet;
use yew::prelude::*;

/// The settings list all ReplicaSets.
const MAX_LISTED: usize = 12;

/// The ReplicaSets of one source.
#[derive(Clone)]
pub struct SetList {
    pub source: LensSource,
    pub name: String,
    /// The `namespace/name` of each.
    pub keys: BTreeSet<String>,
}

pub fn cluster_sets(source: Option<&Source>) -> SetList {
    SetList {
        source: LensSource::Cluster,
        name: source.map(|source| source.name.to_string()).unwrap_or_default(),
        keys: source
            .into_iter()
            .flat_map(replica_sets)
            .map(|(key, _)| key)
            .collect(),
    }
}

/// The ReplicaSets that the played scenario file has or creates.
pub fn file_sets(comparison: &Comparison) -> Option<SetList> {
    matches!(comparison.source, LensSource::Scenario(_)).then(|| SetList {
        source: comparison.source.clone(),
        name: comparison.file.name.to_string(),
        keys: comparison.session.primary().recorder.replica_sets.clone(),
    })
}

pub fn examples_menu(
    state: &Store<ExpectationsState>,
    cluster: &SetList,
    on_more: Callback<()>,
    lang: Lang,
) -> Html {
    let (comparison, open) = (state.comparison.borrow(), state.callback(ExpectationsState::open));
    let focus = &comparison.session.primary().recorder.focus;
    let item = |label: String, source: LensSource, key: String| {
        let checked = source == comparison.source && (key.is_empty() || key == *focus);
        html! { <MenuItem {label} {checked} on_select={open.reform(move |()| (source.clone(), key.clone()))} /> }
    };
    let list = |list: &SetList| {
        html! {
            if !list.keys.is_empty() {
                <hr />
                <p class="menu-heading">{tr!(lang, expectations_sets_in, name = list.name)}</p>
                {for list.keys.iter().take(MAX_LISTED).map(|key| item(key.clone(), list.source.clone(), key.clone()))}
                if list.keys.len() > MAX_LISTED {
                    <MenuItem label={tr!(lang, expectations_more, count = list.keys.len() - MAX_LISTED)} on_select={&on_more} />
                }
            }
        }
    };
    let presets = Example::for_lens(Lens::Expectations).map(|Example { name: slug, .. }| {
        item(
            tr!(lang, expectations_preset_title, slug = slug),
            LensSource::Preset(slug.to_owned()),
            String::new(),
        )
    });
    html! {
        <MenuButton label={tr!(lang, expectations_presets)}>
            {for presets}
            {file_sets(&comparison).as_ref().map(list)}
            {list(cluster)}
        </MenuButton>
    }
}
