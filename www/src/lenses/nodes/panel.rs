//! The Steps, Code, Object and Outcome tabs of the panel.

use super::charts::ZoneCharts;
use super::state::NodesState;
use super::{StateProps, text};
use crate::components::{ArticleLink, CodeTab};
use crate::lenses::deletion::DrainForecast;
use crate::state::Lens;
use crate::ui::{OperationRow, StepList, StepRow, StepTarget};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::code::CodeView;
use kubeloupe_engine::lenses::nodes::{NodeHistory, NodeReport};
use kubeloupe_engine::text::{format_duration, format_time};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// Positions are nanoseconds plus one, because a step can be at time 0.
pub fn steps(lang: Lang, StateProps { state }: &StateProps) -> Html {
    let Some(report) = state.report(state.options().side) else {
        return Html::default();
    };
    let position = |time: Time| time.0 as u64 + 1;
    let row = |time: Time, title, cause| StepRow {
        position: position(time),
        time,
        title,
        cause,
        is_skipped: false,
    };
    let mut steps = Vec::from_iter(report.steps().iter().map(|step| {
        row(
            step.time,
            step.title(lang).to_owned(),
            step.cause(lang).to_owned(),
        )
    }));
    if let Some((time, cause)) = state.first_difference() {
        let index = steps.partition_point(|step| step.time <= *time);
        steps.insert(
            index,
            row(
                *time,
                tr!(lang, steps_first_difference).to_owned(),
                cause[lang as usize].clone(),
            ),
        );
    }
    for action in &state.skipped {
        StepRow::insert_skipped(
            &mut steps,
            action,
            position(action.moment.time),
            action.moment.time,
            lang,
        );
    }
    if report.is_complete && steps.is_empty() {
        let hint = if state.shows_table() {
            tr!(lang, table_hint)
        } else {
            tr!(lang, nodes_steps_empty)
        };
        return html! { <p class="hint">{hint}</p> };
    }
    if report.is_complete {
        steps.push(row(
            state.until(),
            tr!(lang, steps_end).to_owned(),
            text::end_caption(lang, state, report),
        ));
    }
    let has_started =
        state.cursor() > Time::START || steps.first().is_some_and(|first| first.time == Time::START);
    let shown = StepTarget::at(if has_started { position(state.cursor()) } else { 0 });
    let current = StepRow::current(&steps, shown.position)
        .and_then(|(index, _)| report.steps().iter().find(|step| step.time == steps[index].time));
    let parts = current.into_iter().flat_map(|step| step.parts(lang));
    let operations = Vec::from_iter(parts.map(|(time, text)| OperationRow {
        target: StepTarget::at(position(time)),
        text: text.to_owned(),
        detail: format_time(lang, time),
        code: None,
    }));
    let on_seek = state.callback(|state, target: StepTarget| state.jump_to(Time(target.position as i64 - 1)));
    html! { <StepList {steps} {shown} {operations} {on_seek} /> }
}

/// The code that the node lifecycle controller runs at the shown time.
pub fn code(lang: Lang, StateProps { state }: &StateProps) -> Html {
    let Some(report) = state.report(state.options().side) else {
        return Html::default();
    };
    let (view, waiting) = match state.shown_code() {
        Some((_, trace)) => {
            let index = state.shown_line().map(|(_, line)| line.index);
            (trace.view(index, &report.cluster, lang), None)
        }
        None => (
            CodeView::idle(Lens::Nodes, &report.cluster, report.switches, lang),
            Some(tr!(
                lang,
                code_nodes_idle,
                reason = report.wait_caption(state.cursor(), lang)
            )),
        ),
    };
    html! { <CodeTab {view} {waiting} on_move={state.callback(NodesState::move_line)} /> }
}

/// The selected node, or else the size of the cluster and what was assumed about it.
pub fn object(lang: Lang, state: &NodesState, node: Option<usize>) -> Html {
    let (Some(loaded), Some(report)) = (&state.loaded, state.report(state.options().side)) else {
        return Html::default();
    };
    let roster = &loaded.roster;
    html! {
        if let Some(node) = node.filter(|&node| node < roster.nodes.len()) {
            <h2>{&roster.nodes[node].name}</h2>
            <ul class="rows node-details">for line in details(lang, &report.history, node, state.cursor()) { <li>{line}</li> }</ul>
        } else {
            <p class="cluster-size">{tr!(lang, nodes_size, zones = roster.zones.len(), nodes = roster.nodes.len(), pods = roster.pod_count)}</p>
            if let Some(size) = state.is_editable().then(|| text::node_size(lang, loaded)).flatten() { <p class="hint">{size}</p> }
            <p class="hint">{tr!(lang, nodes_select_hint)}</p>
            if let Some(snapshot) = &loaded.snapshot {
                <p class="hint">{tr!(lang, nodes_assumes_running)}</p>
                if snapshot.assumes_ready { <p class="hint">{tr!(lang, nodes_assumes_ready)}</p> }
                if snapshot.assumes_tolerations { <p class="hint">{tr!(lang, nodes_assumes_tolerations)}</p> }
            }
        }
    }
}

fn details(lang: Lang, history: &NodeHistory, node: usize, time: Time) -> impl Iterator<Item = String> {
    let state = history
        .node_at(node, time)
        .describe(lang, tr!(lang, nodes_detail_state));
    let renewal = history.lease_renewal(node, time);
    let lease = renewal.map(|renewal| {
        tr!(
            lang,
            nodes_detail_lease,
            time = format_duration(lang, time - renewal)
        )
    });
    let taints = history
        .custom_taints_at(node, time)
        .iter()
        .map(move |taint| tr!(lang, nodes_detail_taint, taint = taint));
    let pods = history
        .pod_fates(time, lang)
        .filter(move |pod| pod.node == Some(node));
    let pods = pods.map(move |pod| {
        tr!(
            lang,
            nodes_labelled,
            label = format!("Pod {}", pod.name),
            value = pod.fate
        )
    });
    [state].into_iter().chain(lease).chain(taints).chain(pods)
}

/// The forecast of draining nodes of the open cluster, or else the outcome with its workloads and charts.
pub fn outcome(lang: Lang, props: &StateProps, drained: &[String], on_clear: Callback<MouseEvent>) -> Html {
    let report: Option<&NodeReport> = props
        .state
        .report(props.state.options().side)
        .map(|report| &**report);
    html! {
        if drained.is_empty() {
            <p class="spoiler">{report.map(|report| text::outcome(lang, &report.history))}</p>
            {report.map(|report| workloads(lang, &report.history))}
            <ZoneCharts ..props.clone() />
        } else {
            <header><h2>{tr!(lang, drain_forecast)}</h2><button type="button" class="link" onclick={on_clear}>{tr!(lang, app_close)}</button></header>
            <DrainForecast nodes={drained.to_vec()} />
        }
    }
}

/// The result of each workload, and what was assumed for it.
fn workloads(lang: Lang, history: &NodeHistory) -> Html {
    let results = history.workload_results(lang);
    let has_namespaces = results
        .iter()
        .any(|result| result.namespace != results[0].namespace);
    html! {
        <div class="workload-results spoiler">
            <ul>
                for result in &results {
                    <li>
                        <p><b>if has_namespaces { {&result.namespace}{"/"} }{&result.name}</b>{" "}<small>{&result.kind}</small></p>
                        <p class={classes!(result.is_affected.then_some("affected"))}>{&result.result}</p>
                        <p class="note">{&result.cause}{" "}<ArticleLink lesson={result.article} /></p>
                    </li>
                }
            </ul>
            for note in history.workload_notes(lang) { <p class="hint">{note}</p> }
        </div>
    }
}
