//! The choice of scenario and its settings.

use super::lens::View;
use super::state::{Command, Comparison, Options};
use crate::state::LensSource;
use crate::ui::Select;
use kubeloupe_core::versions::Switch;
use kubeloupe_engine::{Lens, examples::Example};
use std::collections::BTreeSet;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub fn source_bar(
    comparison: &Comparison,
    view: &View,
    cluster_sets: &BTreeSet<String>,
    send: &Callback<Command>,
) -> Html {
    let Comparison { source, options, .. } = comparison;
    let (lang, config) = (view.language, &comparison.scenario().config);
    let recording = &comparison.session.primary().recorder;
    let (current, summary) = match source {
        LensSource::Preset(slug) => (slug.clone(), tr!(lang, ex_preset_summary, slug = slug)),
        LensSource::Cluster => (
            format!("cluster:{}", recording.focus),
            tr!(lang, ex_cluster_summary).into(),
        ),
        LensSource::Scenario(_) => (
            format!("file:{}", recording.focus),
            tr!(lang, ex_file_summary).into(),
        ),
    };
    let open = {
        let source = source.clone();
        send.reform(move |value: String| match value.split_once(':') {
            Some(("cluster", key)) => Command::Open(LensSource::Cluster, key.to_owned()),
            Some((_, key)) => Command::Open(source.clone(), key.to_owned()),
            None => Command::Open(LensSource::Preset(value), String::new()),
        })
    };
    let option = |value: String, label: &str| html! { <option key={value.clone()} value={value.clone()}>{label}</option> };
    let group = |prefix: &str, name: &str, keys: &BTreeSet<String>| {
        html! {
            if !keys.is_empty() {
                <optgroup label={tr!(lang, ex_open_cluster, name = name)}>
                    {for keys.iter().map(|key| option(format!("{prefix}:{key}"), key))}
                </optgroup>
            }
        }
    };
    let checkbox = |label: &str, title: &'static str, checked: bool, set: fn(&mut Options, bool)| {
        let options = options.clone();
        let onchange = send.reform(move |event: Event| {
            let mut options = options.clone();
            set(
                &mut options,
                event.target_unchecked_into::<HtmlInputElement>().checked(),
            );
            Command::Configure(options)
        });
        html! { <label class="ex-switch" {title}><input type="checkbox" {checked} {onchange} />{label}</label> }
    };
    let reset = current.clone();
    html! {
        <section class="ex-source" aria-label={tr!(lang, ex_scenario)}>
            <div class="ex-pick">
                <label class="lead" for="ex-source">{tr!(lang, ex_scenario)}</label>
                <Select id="ex-source" value={current} on_change={open.clone()}>
                    if let LensSource::Scenario(file) = source {
                        {group("file", &file.name, &recording.replica_sets)}
                    }
                    <optgroup label={tr!(lang, ex_presets)}>
                        {for Example::of(Lens::Expectations).map(|Example { name: slug, .. }| option(slug.to_owned(), &tr!(lang, ex_preset_title, slug = slug)))}
                    </optgroup>
                    if let Some(cluster) = &view.source {
                        {group("cluster", &cluster.name, cluster_sets)}
                    }
                </Select>
                <button type="button" class="ghost" title={tr!(lang, ex_reset_help)} onclick={open.reform(move |_| reset.clone())}>{tr!(lang, ex_reset)}</button>
            </div>
            <p class="ex-lead">{summary}</p>
            <div class="ex-switches">
                {checkbox(tr!(lang, ex_compare), tr!(lang, ex_compare_help), !options.single, |options, on| options.single = !on)}
                {checkbox(tr!(lang, ex_by_request), tr!(lang, ex_by_request_help), config.steps_by_request(), |options, on| options.step_by_request = Some(on))}
                if Switch::RsConsistencyStore.is_on_in(config.minor) {
                    {checkbox(tr!(lang, ex_consistency), tr!(lang, ex_consistency_help), config.switches().has(Switch::RsConsistencyStore), |options, on| options.consistency = Some(on))}
                }
            </div>
        </section>
    }
}
