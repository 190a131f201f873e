use super::cluster_form::ClusterForm;
use crate::cluster::Sample;
use crate::components::SheetFrame;
use crate::hooks::{behind_proxy, open_list, open_text};
use crate::state::{ExampleScenario, FILE_TYPES};
use crate::store::use_stores;
use crate::ui::use_lang;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Opening files, a folder, a sample, pasted text, or the cluster behind the page.
#[component]
pub fn OpenSheet() -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let on_blank = {
        let stores = stores.clone();
        move |_: MouseEvent| stores.drawing.start_new()
    };
    let text = use_node_ref();
    let on_files = {
        let stores = stores.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if let Some(files) = field.files() {
                open_list(&stores, files);
            }
        })
    };
    let on_pasted = {
        let (stores, text) = (stores.clone(), text.clone());
        move |_| {
            let pasted = text
                .cast::<HtmlTextAreaElement>()
                .map(|field| field.value())
                .unwrap_or_default();
            if !pasted.trim().is_empty() {
                open_text(&stores, tr!(lang, open_pasted_name), &pasted);
            }
        }
    };
    let sample = |sample: Sample, about: &'static str| {
        let stores = stores.clone();
        let onclick = move |_: MouseEvent| {
            stores.shell.enter_workbench();
            stores.open_sample(sample);
        };
        html! { <li><button type="button" class="ghost" {onclick}><b>{sample.name}</b><small>{about}</small></button></li> }
    };
    let lesson = |lesson: ExampleScenario| {
        let stores = stores.clone();
        move |_: MouseEvent| stores.open_example(lesson)
    };
    html! {
        <SheetFrame title={tr!(lang, open_title)} class="open">
            if behind_proxy() {
                <ClusterForm />
            }
            <p>{tr!(lang, open_lead)}</p>
            <p><code>{"kubectl get all,cm,secret,pvc -A -o json > dump.json"}</code></p>
            <p>
                <label class="file primary">{tr!(lang, open_file)}<input type="file" multiple=true accept={FILE_TYPES} onchange={on_files.clone()} /></label>
                {" "}
                <label class="file ghost">{tr!(lang, open_folder)}<input type="file" webkitdirectory=true onchange={on_files} /></label>
            </p>
            <ul class="samples drawing">
                <li><button type="button" class="ghost draw-blank" onclick={on_blank}><b>{tr!(lang, editor_draw)}</b><small>{tr!(lang, editor_draw_about)}</small></button></li>
            </ul>
            <h3>{tr!(lang, open_samples)}</h3>
            <ul class="samples">
                {sample(Sample::SHOP, tr!(lang, open_sample_shop))}
                {sample(Sample::STUCK, tr!(lang, open_sample_stuck))}
            </ul>
            <h3>{tr!(lang, scenario_examples)}</h3>
            <ul class="samples lessons">
                for one in ExampleScenario::ALL {
                    <li key={one.slug}><button type="button" class="ghost" data-lesson={one.slug} onclick={lesson(one)}><b>{one.title(lang)}</b><small>{one.about(lang)}</small></button></li>
                }
            </ul>
            <h3><label for="paste">{tr!(lang, open_paste)}</label></h3>
            <textarea id="paste" ref={text} rows="7" spellcheck="false" placeholder="apiVersion: v1" />
            <p><button type="button" class="primary" onclick={on_pasted}>{tr!(lang, open_pasted)}</button></p>
            <p class="note">{tr!(lang, open_private)}</p>
            if !behind_proxy() {
                <ClusterForm />
            }
        </SheetFrame>
    }
}
