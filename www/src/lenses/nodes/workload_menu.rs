//! The menu of a workload's lane, and its manifest editor.

use super::StateProps;
use super::count_form::Count;
use crate::browser::load_yaml;
use crate::components::ArticleLink;
use crate::state::{WrittenWorkload, new_budget};
use crate::ui::{Drawer, Menu, MenuItem, use_lang};
use kubeloupe_engine::document::ChangeName;
use kubeloupe_figures::picture::Rect;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

const MAX_REPLICAS: u32 = 1_000;

/// A workload, and its manifest as YAML.
pub type Manifest = (ObjectRef, String);

#[derive(Properties, PartialEq)]
pub struct Props {
    pub nodes: StateProps,
    pub workload: ObjectRef,
    pub anchor: Rect,
    pub on_count: Callback<Count>,
    pub on_edit: Callback<Manifest>,
    pub on_close: Callback<()>,
}

#[component]
pub fn WorkloadMenu(props: &Props) -> Html {
    let (lang, StateProps { state }) = (use_lang(), &props.nodes);
    let written = use_memo(props.workload.clone(), |workload| {
        state.written_workload(workload)
    });
    let Some((workload, lane)) = state.lanes(lang).find(|lane| lane.0 == props.workload) else {
        return Html::default();
    };
    let title = format!("{} {}", lane.kind, lane.name);
    let counts = Option::as_ref(&written)
        .map(|written| count_items(lang, &props.nodes, &workload, written, &props.on_count));
    let manifest = Option::as_ref(&written).map(|written| (workload, written.yaml.clone()));
    // The menu covers the lane's result, which it repeats, and leaves its bars in view.
    let anchor = Rect::new(
        props.anchor.x + props.anchor.width,
        props.anchor.y,
        0.0,
        props.anchor.height,
    );
    html! {
        <Menu label={title.clone()} {anchor} on_close={&props.on_close}>
            <p class="menu-pod"><b>{tr!(lang, nodes_labelled, label = title, value = lane.result)}</b>{" "}{&lane.cause}</p>
            {counts}
            if let Some(manifest) = manifest {
                <MenuItem label={tr!(lang, nodes_edit_manifest)} on_select={props.on_edit.reform(move |()| manifest.clone())} />
            } else {
                <MenuItem label={tr!(lang, app_close)} on_select={&props.on_close} />
            }
            <ArticleLink lesson={lane.article} in_menu=true />
        </Menu>
    }
}

/// The items that ask for a workload's replicas, and for the `maxUnavailable` of its budget.
pub fn count_items(
    lang: Lang,
    StateProps { state }: &StateProps,
    workload: &ObjectRef,
    written: &WrittenWorkload,
    on_count: &Callback<Count>,
) -> Html {
    let scaled = workload.clone();
    let replicas = written.replicas.map(|value| Count {
        label: tr!(lang, nodes_replicas).to_owned(),
        value,
        range: 1..=MAX_REPLICAS,
        on_submit: state.callback(move |state, count| state.set_replicas(&scaled, count)),
    });
    let (manifest, spec) = (
        written.manifest.clone(),
        written.budget.clone().unwrap_or_default(),
    );
    let name = ChangeName::Edit(format!("PodDisruptionBudget {}", workload.name));
    let budget = new_budget(&manifest, 1).map(|_| Count {
        label: "maxUnavailable".to_owned(),
        value: spec["maxUnavailable"].as_u64().map_or(1, |count| count as u32),
        range: 0..=MAX_REPLICAS,
        on_submit: state.callback(move |state, count| {
            state.edit_start(name.clone(), |start| start.set_budget(&manifest, count))
        }),
    });
    let limit = ["maxUnavailable", "minAvailable"]
        .into_iter()
        .find_map(|field| Some(format!("{field}: {}", spec.get(field)?).replace('"', "")));
    let label = tr!(lang, nodes_workload_budget, exists = written.budget.is_some());
    html! {
        <>
            if let Some(count) = replicas { {count.menu_item(count.value.to_string(), on_count)} }
            if let Some(count) = budget {
                <MenuItem {label} note={limit.unwrap_or_default()} on_select={on_count.reform(move |()| count.clone())} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct EditorProps {
    pub nodes: StateProps,
    pub manifest: Manifest,
    pub on_close: Callback<()>,
}

/// It stays open with its text until that is valid.
#[component]
pub fn ManifestEditor(props: &EditorProps) -> Html {
    let (lang, field, error) = (use_lang(), use_node_ref(), use_state_eq(|| None::<String>));
    let (workload, text) = &props.manifest;
    let apply = {
        let (workload, error, on_close) = (workload.clone(), error.setter(), props.on_close.clone());
        props.nodes.state.callback(move |state, text: String| {
            match state.set_manifest(&workload, &text, lang) {
                Ok(()) => on_close.emit(()),
                Err(cause) => error.set(Some(cause)),
            }
        })
    };
    let (input, report) = (field.clone(), error.setter());
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let text = input.cast::<HtmlTextAreaElement>().map(|input| input.value());
        let (apply, report) = (apply.clone(), report.clone());
        spawn_local(async move {
            match load_yaml().await {
                true => apply.emit(text.unwrap_or_default()),
                false => report.set(Some(tr!(lang, open_yaml_unavailable).to_owned())),
            }
        });
    };
    html! {
        <Drawer title={workload.to_string()} class="sheet right manifest-editor" on_close={&props.on_close}>
            <form {onsubmit}>
                <textarea ref={field} data-autofocus="" aria-label={tr!(lang, hash_manifest)} aria-invalid={error.is_some().to_string()}
                    spellcheck="false" autocomplete="off" autocapitalize="off" ~defaultValue={text.clone()} />
                if let Some(error) = &*error { <p class="form-error" role="alert">{error}</p> }
                <p class="note">{tr!(lang, nodes_manifest_about)}</p>
                <button type="submit" class="primary">{tr!(lang, nodes_apply)}</button>
            </form>
        </Drawer>
    }
}
