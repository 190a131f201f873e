//! The items of the top bar's menus.

use super::workbench::Workbench;
use crate::cluster::Sample;
use crate::lenses::deletion::state::DrawingState;
use crate::state::{Lens, Sheet};
use crate::store::ClusterState;
use crate::ui::MenuItem;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// Opens other input, or the details of the open cluster.
pub(super) fn source_items(stores: &Workbench, cluster: &ClusterState, drawing: &DrawingState) -> Html {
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
    // Only the Deletion lens can show every cluster.
    let open = |action: Rc<dyn Fn(&Workbench)>| {
        on_select(
            stores,
            Rc::new(move |stores| {
                stores.shell.show_lens(Lens::Deletion);
                action(stores);
            }),
        )
    };
    html! {
        <>
            {sheet(tr!(lang, source_files), String::new(), Sheet::Open)}
            {sheet(tr!(lang, source_live_cluster), String::new(), Sheet::LiveCluster)}
            if is_page {
                <hr />
                if let Some(latest) = drawing.saved.first() {
                    <MenuItem label={tr!(lang, source_drawing)} note={tr!(lang, app_objects, count = latest.objects)} on_select={open(Rc::new(|stores| stores.drawing.resume()))} />
                }
            }
            <MenuItem label={tr!(lang, source_new_drawing)} on_select={open(Rc::new(|stores| stores.drawing.start_new()))} />
            if !drawing.saved.is_empty() {
                {sheet(tr!(lang, source_saved_drawings), drawing.saved.len().to_string(), Sheet::Drawings)}
            }
            if is_page {
                <hr />
                <p class="menu-heading">{tr!(lang, open_samples)}</p>
                for sample in Sample::ALL {
                    <MenuItem label={sample.name} detail={describe_sample(sample, lang)} on_select={open(Rc::new(move |stores| stores.open_sample(sample)))} />
                }
                {sheet(tr!(lang, source_scenarios), String::new(), Sheet::Scenarios)}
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
