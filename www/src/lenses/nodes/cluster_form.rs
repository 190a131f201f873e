use super::PanelProps;
use super::fault_form::number;
use super::state::{Msg, Preset, check_topology};
use crate::state::LensSource;
use crate::ui::use_lang;
use kubeloupe_formats::scenario::Topology;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Generates a cluster, or switches to the open one.
#[component]
pub fn ClusterForm(PanelProps { state, act }: &PanelProps) -> Html {
    let lang = use_lang();
    let fields = use_memo((), |()| <[NodeRef; 4]>::default());
    let problem = use_state_eq(|| None);
    let preset = state.preset().unwrap_or(Preset::DEFAULT);
    // The inputs are set only when the cluster changes, so that playback does not overwrite what the user types.
    use_effect_with(
        (
            state.options.generate,
            preset.slug,
            fields.clone(),
            problem.setter(),
        ),
        move |(generate, _, fields, problem)| {
            let size = generate.unwrap_or_else(|| {
                serde_json::from_value(preset.document()["generate"].take()).unwrap_or_default()
            });
            let inputs = fields.iter().filter_map(NodeRef::cast::<HtmlInputElement>);
            for (input, value) in inputs.zip([
                size.zones,
                size.nodes_per_zone,
                size.pods_per_node,
                size.toleration_seconds,
            ]) {
                input.set_value(&value.to_string());
            }
            problem.set(None);
        },
    );
    let onsubmit = {
        let (fields, act, problem) = (fields.clone(), act.clone(), problem.setter());
        move |event: SubmitEvent| {
            event.prevent_default();
            let mut size = Topology::default();
            [
                size.zones,
                size.nodes_per_zone,
                size.pods_per_node,
                size.toleration_seconds,
            ] = fields.each_ref().map(|field| number(field).unwrap_or(0.0) as u32);
            problem.set(
                check_topology(lang, size)
                    .map(|()| act.emit(Msg::Generate(size)))
                    .err(),
            );
        }
    };
    let labels = [
        tr!(lang, nodes_zones),
        tr!(lang, nodes_per_zone),
        tr!(lang, nodes_pods_per_node),
        "tolerationSeconds",
    ];
    let replaces = state.options.replaces;
    html! {
        <form class="plan-form" {onsubmit}>
            <div class="numbers">
                for (index, label) in labels.into_iter().enumerate() {
                    <label>{label}<input ref={&fields[index]} type="number" required=true min={if index < 2 { "1" } else { "0" }} max="1000000000" /></label>
                }
            </div>
            <div class="plan-buttons">
                <button type="submit" class="ghost">{tr!(lang, nodes_generate)}</button>
                if state.cluster.is_some() {
                    <button type="button" class="ghost" aria-pressed={(state.source == LensSource::Cluster).to_string()} onclick={act.reform(|_| Msg::UseCluster)}>{tr!(lang, nodes_use_cluster)}</button>
                }
            </div>
            <p class="plan-size note" role="status">
                if let Some(problem) = problem.as_ref().or(state.error.as_ref()) {
                    <span class="wrong">{problem}</span>
                } else if let Some(fleet) = &state.fleet {
                    {tr!(lang, nodes_size, zones = fleet.zones.len(), nodes = fleet.nodes.len(), pods = fleet.pods)}
                }
            </p>
            if let Some(snapshot) = state.fleet.as_ref().and_then(|fleet| fleet.snapshot.as_ref()) {
                <ul class="dump-notes note">
                    <li>{tr!(lang, nodes_assumes_running)}</li>
                    if snapshot.assumes_ready { <li>{tr!(lang, nodes_assumes_ready)}</li> }
                    if snapshot.assumes_tolerations { <li>{tr!(lang, nodes_assumes_tolerations)}</li> }
                </ul>
            }
            if !matches!(state.source, LensSource::Scenario(_)) {
                <label class="replaces">{tr!(lang, nodes_replaces)}<input type="checkbox" checked={replaces} onchange={act.reform(move |_| Msg::Replaces(!replaces))} /></label>
            }
        </form>
    }
}
