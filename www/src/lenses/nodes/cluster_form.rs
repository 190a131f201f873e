use super::StateProps;
use super::fault_form::number;
use super::state::{Preset, check_topology};
use crate::ui::use_lang;
use kubeloupe_formats::scenario::Topology;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The size of the cluster, what was assumed about a dump, and a form that generates another cluster.
#[component]
pub fn ClusterForm(StateProps { state }: &StateProps) -> Html {
    let lang = use_lang();
    let (fields, problem) = (
        use_memo((), |()| <[NodeRef; 4]>::default()),
        use_state_eq(|| None),
    );
    let (preset, inputs, set_problem) = (
        state
            .preset()
            .filter(|preset| preset.is_generated())
            .unwrap_or(Preset::DEFAULT),
        fields.clone(),
        problem.setter(),
    );
    // The inputs are set only when the cluster changes, so that playback does not overwrite what the user types.
    use_effect_with((state.options().generate, preset.slug), move |(generate, _)| {
        let size = generate.unwrap_or_else(|| preset.topology());
        let values = [
            size.zones,
            size.nodes_per_zone,
            size.pods_per_node,
            size.toleration_seconds,
        ];
        for (input, value) in inputs
            .iter()
            .filter_map(NodeRef::cast::<HtmlInputElement>)
            .zip(values)
        {
            input.set_value(&value.to_string());
        }
        set_problem.set(None);
    });
    let onsubmit = {
        let (fields, store, problem) = (fields.clone(), state.clone(), problem.setter());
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
                    .map(|()| store.update(|state| state.generate(size)))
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
    let replaces = state.replaces_pods();
    html! {
        <>
            <p class="cluster-size note" role="status">
                if let Some(problem) = problem.as_ref().or(state.error.as_ref()) {
                    <span class="invalid">{problem}</span>
                } else if let Some(roster) = state.loaded.as_ref().map(|loaded| &loaded.roster) {
                    {tr!(lang, nodes_size, zones = roster.zones.len(), nodes = roster.nodes.len(), pods = roster.pod_count)}
                }
            </p>
            if let Some(snapshot) = state.loaded.as_ref().and_then(|loaded| loaded.snapshot.as_ref()) {
                <p class="note">{tr!(lang, nodes_assumes_running)}</p>
                if snapshot.assumes_ready { <p class="note">{tr!(lang, nodes_assumes_ready)}</p> }
                if snapshot.assumes_tolerations { <p class="note">{tr!(lang, nodes_assumes_tolerations)}</p> }
            }
            <form class="field-grid" {onsubmit}>
                for (index, label) in labels.into_iter().enumerate() {
                    <label>{label}<input ref={&fields[index]} type="number" required=true min={if index < 2 { "1" } else { "0" }} max="1000000000" /></label>
                }
                <button type="submit" class="ghost">{tr!(lang, nodes_generate)}</button>
            </form>
            if state.script().is_none() {
                <label class="check"><input type="checkbox" checked={replaces} onchange={state.callback(move |state, _| state.set("replaces", |options| options.replaces = Some(!replaces)))} />{tr!(lang, nodes_replaces)}</label>
            }
        </>
    }
}
