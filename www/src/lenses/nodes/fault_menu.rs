use super::state::{FaultKind, FaultTarget};
use super::{StateProps, text};
use crate::state::LensSource;
use crate::ui::{Menu, MenuItem, command_line, use_lang};
use kubeloupe_core::object::Time;
use kubeloupe_engine::figure::ZoneControl;
use kubeloupe_engine::nodes::{NodeHistory, NodeStateFlags};
use kubeloupe_engine::picture::Rect;
use kubeloupe_engine::text::{format_duration, format_time};
use kubeloupe_formats::diagnosis::shell_word;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

const MAX_LISTED_PODS: usize = 4;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub nodes: StateProps,
    /// A node, or the name of a zone.
    pub control: ZoneControl,
    pub anchor: Rect,
    pub on_drain: Callback<usize>,
    pub on_close: Callback<()>,
}

/// The faults that can start on a node or in a zone at the shown time, and a node's details.
#[component]
pub fn FaultMenu(props: &Props) -> Html {
    let (lang, StateProps { state }) = (use_lang(), &props.nodes);
    let Some(report) = state.report(state.options().side) else {
        return Html::default();
    };
    let (history, time) = (&report.history, state.cursor());
    let target = match props.control {
        ZoneControl::Node(node) => FaultTarget::Node(node),
        ZoneControl::Zone(zone) | ZoneControl::FailZone(zone) | ZoneControl::RecoverZone(zone) => {
            FaultTarget::Zone(zone)
        }
    };
    let name = text::target(lang, &history.roster, target);
    let nodes = || {
        target
            .nodes(&history.roster)
            .map(|node| history.node_at(node, time))
    };
    let item = |kind: FaultKind, label: String| {
        let disabled = kind == FaultKind::Recovers && !nodes().any(NodeStateFlags::is_faulty);
        html! { <MenuItem {label} {disabled} on_select={state.callback(move |state, ()| state.inject(kind, target))} /> }
    };
    let main = [FaultKind::Down, FaultKind::Recovers];
    let others = FaultKind::ALL
        .into_iter()
        .filter(|kind| kind.affects_nodes() && !main.contains(kind));
    html! {
        <Menu label={name.clone()} anchor={props.anchor} on_close={&props.on_close}>
            <p class="menu-heading">{tr!(lang, nodes_menu_heading, name = name, time = format_time(lang, time))}</p>
            {item(FaultKind::Down, tr!(lang, nodes_menu_fail).into())}
            {item(FaultKind::Recovers, tr!(lang, nodes_menu_recover).into())}
            if let FaultTarget::Node(node) = target {
                <hr />
                {drain_items(lang, props, history, node)}
            }
            <hr />
            {for others.map(|kind| item(kind, text::fault_kind(lang, kind)))}
            if let FaultTarget::Node(node) = target {
                <hr />
                for line in details(lang, history, node, time) {
                    <p class="menu-heading node-detail">{line}</p>
                }
            }
        </Menu>
    }
}

fn drain_items(lang: Lang, props: &Props, history: &NodeHistory, node: usize) -> Html {
    let state = &props.nodes.state;
    let drain_label = match history.is_draining(node, state.cursor()) {
        _ if state.source == LensSource::Cluster => tr!(lang, drain_forecast),
        true => tr!(lang, nodes_menu_stop_drain),
        false => tr!(lang, nodes_menu_drain),
    };
    let (verb, cordon_label) = match history
        .node_at(node, state.cursor())
        .has(NodeStateFlags::CORDONED)
    {
        true => ("uncordon", tr!(lang, nodes_menu_uncordon)),
        false => ("cordon", tr!(lang, nodes_menu_cordon)),
    };
    let name = &history.roster.nodes[node].name;
    let action = serde_json::json!({ verb: { "node": name } });
    let command =
        |verb: &str, flags: &str| command_line(&format!("kubectl {verb} {}{flags}", shell_word(name)));
    let starts_drain = !history.is_draining(node, state.cursor());
    let drain = starts_drain.then(|| command("drain", " --ignore-daemonsets --delete-emptydir-data --force"));
    html! {
        <>
            <MenuItem label={drain_label} detail={drain.unwrap_or_default()} on_select={props.on_drain.reform(move |()| node)} />
            <MenuItem label={cordon_label} detail={command(verb, "")} on_select={state.callback(move |state, ()| state.add_requests(vec![action.clone()]))} />
        </>
    }
}

fn details(lang: Lang, history: &NodeHistory, node: usize, time: Time) -> Vec<String> {
    let mut lines = vec![
        history
            .node_at(node, time)
            .describe(lang, tr!(lang, nodes_detail_state)),
    ];
    if let Some(renewal) = history.lease_renewal(node, time) {
        lines.push(tr!(
            lang,
            nodes_detail_lease,
            time = format_duration(lang, time - renewal)
        ));
    }
    let mut pods = history.pods_at(node, time);
    lines.extend(
        pods.by_ref()
            .take(MAX_LISTED_PODS)
            .map(|(name, eviction)| match eviction {
                Some(at) => tr!(
                    lang,
                    nodes_detail_eviction,
                    name = name,
                    time = format_time(lang, at)
                ),
                None => format!("Pod {name}"),
            }),
    );
    let more = pods.count();
    lines.extend((more > 0).then(|| tr!(lang, nodes_detail_more_pods, count = more)));
    lines
}
