use super::drawers::title;
use super::state::{CompareWith, HashState, LoadRequest, Panel, Workload};
use crate::browser::gather_list;
use crate::state::{FILE_TYPES, LensSource};
use crate::store::{Store, Stores, use_stores};
use crate::ui::{DrawerButton, MenuButton, MenuItem, Select, use_lang};
use kubeloupe_core::Set;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub state: Store<HashState>,
    pub on_load: Callback<LoadRequest>,
}

#[component]
pub fn Toolbar(Props { state, on_load }: &Props) -> Html {
    let (lang, stores, file_input) = (use_lang(), use_stores(), use_node_ref());
    let store = state.clone();
    let on_change = move |key: String| {
        if let Some(CompareWith::Workload(index)) = CompareWith::from_key(&key) {
            store.update(|state| state.select(index));
        }
    };
    let input = file_input.clone();
    let on_browse = move |()| {
        input
            .cast::<HtmlInputElement>()
            .iter()
            .for_each(|input| input.click())
    };
    let load_files = on_load.reform(LoadRequest::files);
    let on_files = move |event: Event| {
        let files = event.target_unchecked_into::<HtmlInputElement>().files();
        if let Some(files) = files.filter(|files| files.length() > 0) {
            let load_files = load_files.clone();
            gather_list(files, move |inputs| load_files.emit(inputs));
        }
    };
    let load_cluster = on_load.clone();
    let on_cluster = move |()| {
        let (on_load, stores) = (load_cluster.clone(), stores.clone());
        spawn_local(async move {
            match cluster_request(&stores, lang).await {
                Ok(load) => on_load.emit(load),
                Err(problem) => stores.shell.report(problem),
            }
        });
    };
    let tools = [
        (Panel::Input, tr!(lang, hash_input_about)),
        (Panel::Identify, tr!(lang, hash_identify_about)),
        (Panel::Collision, tr!(lang, hash_collision_about)),
        (Panel::Encoding, tr!(lang, hash_encoding_about)),
    ];
    let outcome = state.versions.as_ref().map(|table| {
        let hashes: Set<&str> = table.ranges.iter().map(|range| &*range.newest().hash).collect();
        tr!(
            lang,
            hash_distinct,
            count = hashes.len(),
            newest = kubeloupe_core::hash::schema::NEWEST_MINOR
        )
    });
    html! {
        <div class="toolbar">
            <label class="hash-workload">
                <span class="unseen">{tr!(lang, hash_workload)}</span>
                <Select value={CompareWith::Workload(state.selected).key()} {on_change}>
                    <WorkloadOptions workloads={&state.workloads} />
                </Select>
            </label>
            <MenuButton label={tr!(lang, hash_open)}>
                <MenuItem label={tr!(lang, hash_open_files)} detail={html! { {tr!(lang, hash_open_files_about)} }} on_select={on_browse} />
                <MenuItem label={tr!(lang, hash_from_cluster)} on_select={on_cluster} />
                <MenuItem label={tr!(lang, hash_samples)} on_select={on_load.reform(|()| LoadRequest::samples())} />
            </MenuButton>
            for panel in [Panel::Versions, Panel::Compare] {
                <DrawerButton open={state.panel == panel} on_toggle={state.callback(move |state, open| state.panel = if open { panel } else { Panel::Overview })}>
                    {title(panel, lang)}
                </DrawerButton>
            }
            <MenuButton label={tr!(lang, hash_tools)}>
                for (panel, about) in tools {
                    <MenuItem label={title(panel, lang)} detail={html! { {about} }} on_select={state.callback(move |state, ()| state.panel = panel)} />
                }
            </MenuButton>
            <p class="outcome" aria-busy={state.current_versions().is_none().to_string()}>{outcome.unwrap_or_default()}</p>
            <input ref={file_input} type="file" hidden=true multiple=true accept={FILE_TYPES} onchange={on_files} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct OptionsProps {
    pub workloads: Rc<Vec<Rc<Workload>>>,
    /// The index of a workload to omit.
    #[prop_or_default]
    pub without: Option<usize>,
}

/// An `<option>` for each workload. There can be thousands, so they render only when the list changes.
#[component]
pub fn WorkloadOptions(OptionsProps { workloads, without }: &OptionsProps) -> Html {
    let lang = use_lang();
    let listed = workloads
        .iter()
        .enumerate()
        .filter(|(index, _)| Some(*index) != *without);
    let option = |(index, workload): (usize, &Rc<Workload>)| {
        html! { <option value={CompareWith::Workload(index).key()}>{workload.label(lang)}</option> }
    };
    listed.map(option).collect()
}

/// The cluster keeps no templates, so they are read again from its scenario or its files.
async fn cluster_request(stores: &Stores, lang: Lang) -> Result<LoadRequest, String> {
    if let Some(file) = stores.cluster.scenario_file() {
        return LoadRequest::from_source(LensSource::Scenario(file), lang);
    }
    let cluster = &stores.cluster;
    let inputs = cluster.read_again().await.filter(|_| cluster.has_templates());
    let mut load = LoadRequest::files(inputs.ok_or(tr!(lang, hash_no_cluster_templates))?);
    load.cluster = cluster.source();
    load.source = cluster
        .unedited_sample()
        .map(|sample| LensSource::Preset(sample.slug.to_owned()));
    Ok(load)
}
