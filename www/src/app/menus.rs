//! The items of the top bar's menus.

use super::workbench::Workbench;
use crate::cluster::Sample;
use crate::lenses::HASH_SAMPLES;
use crate::lenses::deletion::state::DrawingState;
use crate::state::{Lens, LensSource, LensState, Preset, Sheet};
use crate::store::ClusterState;
use crate::ui::MenuItem;

use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// Opens other input, an example of the current lens, or the details of the open cluster. `shown` names the current source.
pub(super) fn source_items(
    stores: &Workbench,
    cluster: &ClusterState,
    drawing: &DrawingState,
    shown: &str,
) -> Html {
    let (lang, is_page) = (stores.shell.language(), stores.host().is_page());
    let notes = cluster.source.as_ref().map_or(0, |source| source.notes.len());
    let mut version = format!("1.{}", cluster.minor);
    if cluster
        .source
        .as_ref()
        .is_some_and(|source| source.inferred_version.is_some())
    {
        version = format!("{version} · {}", tr!(lang, version_inferred));
    }
    let sheet = |label, note: String, sheet| sheet_item(stores, label, note, sheet);
    let lens = stores.shell.state().lens;
    let saved_count = drawing.saved.len();
    let item = |label: String, open: Rc<dyn Fn(&Workbench)>| html! { <MenuItem checked={label == shown} {label} on_select={on_select(stores, open)} /> };
    let show_templates = |source: LensSource| -> Rc<dyn Fn(&Workbench)> {
        Rc::new(move |stores| {
            stores.shell.clear_problem();
            stores.lenses.request_hash(LensState::at_start(source.clone()));
        })
    };
    let examples = match lens {
        Lens::Deletion => html! {
            if is_page {
                for sample in Sample::LISTED {
                    <MenuItem label={sample.name} detail={describe_sample(sample, lang)} on_select={on_select(stores, Rc::new(move |stores| stores.open_sample(sample)))} />
                }
                {sheet(tr!(lang, source_scenarios), String::new(), Sheet::Scenarios)}
            }
        },
        Lens::Nodes | Lens::Expectations => Preset::of_lens(lens)
            .map(|preset| {
                item(
                    preset.title(lang),
                    Rc::new(move |stores| stores.open_preset(preset)),
                )
            })
            .collect(),
        Lens::Hash => item(
            tr!(lang, hash_samples).to_owned(),
            show_templates(LensSource::Preset(HASH_SAMPLES.to_owned())),
        ),
    };
    let open_cluster = cluster.source.as_ref().filter(|_| lens == Lens::Hash);
    html! {
        <>
            {sheet(tr!(lang, source_files), String::new(), Sheet::Open)}
            {sheet(tr!(lang, source_live_cluster), String::new(), Sheet::LiveCluster)}
            if let Some(source) = open_cluster {
                <MenuItem label={tr!(lang, source_open_cluster)} note={source.name.clone()} on_select={on_select(stores, show_templates(LensSource::Cluster))} />
            }
            <hr />
            <MenuItem label={tr!(lang, source_new_drawing)} on_select={on_select(stores, Rc::new(move |stores| stores.open_new_drawing(lens)))} />
            if saved_count > 0 || !drawing.deleted.is_empty() {
                {sheet(tr!(lang, source_saved_drawings), saved_count.to_string(), Sheet::Drawings)}
            }
            if is_page || lens != Lens::Deletion {
                <hr />
                <p class="menu-heading">{tr!(lang, source_examples)}</p>
                {examples}
                <hr />
            }
            if notes > 0 {
                {sheet(tr!(lang, notes_title), notes.to_string(), Sheet::Notes)}
            }
            {sheet(tr!(lang, source_version), version, Sheet::Version)}
        </>
    }
}

/// The lenses, for an element, which has no tabs.
pub(super) fn view_items(stores: &Workbench, current: Lens) -> Html {
    let lang = stores.shell.language();
    html! {
        for lens in Lens::ALL {
            <MenuItem label={lens.label(lang)} checked={lens == current} on_select={on_select(stores, Rc::new(move |stores| stores.shell.show_lens(lens)))} />
        }
    }
}

fn sheet_item(stores: &Workbench, label: &'static str, note: String, sheet: Sheet) -> Html {
    html! { <MenuItem {label} {note} on_select={on_select(stores, Rc::new(move |stores| stores.shell.set_sheet(Some(sheet))))} /> }
}

fn on_select(stores: &Workbench, action: Rc<dyn Fn(&Workbench)>) -> Callback<()> {
    let stores = stores.clone();
    Callback::from(move |()| action(&stores))
}

fn describe_sample(sample: Sample, lang: Lang) -> &'static str {
    match sample.slug {
        "shop" => tr!(lang, open_sample_shop),
        "stuck" => tr!(lang, open_sample_stuck),
        _ => tr!(lang, source_sample_small),
    }
}
