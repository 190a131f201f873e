//! Chooses the messages for faults and outcomes.

use super::state::{
    FaultKind, FaultPlan, FaultTarget, LoadedScenario, NodesState, ScriptedAction, Suggestion,
};
use kubeloupe_engine::zone_table::Column;
use kubeloupe_formats::text::internal::{describe_command, describe_request};

use kubeloupe_core::object::Time;
use kubeloupe_core::sim::Action;
use kubeloupe_engine::document::UserAction;
use kubeloupe_engine::lenses::nodes::{NodeHistory, NodeReport, Roster};
use kubeloupe_engine::text::{format_duration, format_time};
use kubeloupe_formats::text::Lang;

/// An outcome counts more zones than this instead of naming them.
const MAX_NAMED_ZONES: usize = 2;

pub fn fault_kind(lang: Lang, kind: FaultKind) -> String {
    match kind {
        FaultKind::Down => tr!(lang, nodes_fault_down),
        FaultKind::LeaseStops => tr!(lang, nodes_fault_lease),
        FaultKind::StatusStops => tr!(lang, nodes_fault_status),
        FaultKind::NotReady => tr!(lang, nodes_fault_not_ready),
        FaultKind::ClockBack(by) => return tr!(lang, nodes_fault_clock, time = format_duration(lang, by)),
        FaultKind::Recovers => tr!(lang, nodes_fault_recovers),
        FaultKind::CacheStalls => tr!(lang, nodes_fault_cache_stalls),
        FaultKind::CacheResumes => tr!(lang, nodes_fault_cache_resumes),
        FaultKind::LeaseReadsFail(count) => return tr!(lang, nodes_fault_reads, count = count),
        FaultKind::Restart => tr!(lang, nodes_fault_restart),
    }
    .to_owned()
}

pub fn target(lang: Lang, roster: &Roster, target: FaultTarget) -> String {
    match target {
        FaultTarget::All => tr!(lang, nodes_all_zones).to_owned(),
        FaultTarget::Zone(zone) => roster.zones[zone].name(lang).to_owned(),
        FaultTarget::First { zone, .. } => {
            tr!(
                lang,
                nodes_in_zone,
                count = target.nodes(roster).len(),
                zone = roster.zones[zone].name(lang)
            )
        }
        FaultTarget::Node(node) => roster.nodes[node].name.clone(),
    }
}

pub fn fault(lang: Lang, roster: &Roster, fault: FaultPlan) -> String {
    let kind = fault_kind(lang, fault.kind);
    match fault.kind.affects_nodes() {
        true => tr!(
            lang,
            nodes_labelled,
            label = target(lang, roster, fault.target),
            value = kind
        ),
        false => kind,
    }
}

/// A fault as the menus name it, or else the verb, kind and name of each request.
pub fn action(lang: Lang, loaded: &LoadedScenario, action: &UserAction) -> String {
    if let Some(plan) = FaultPlan::of_action(action, loaded) {
        return fault(lang, &loaded.roster, plan);
    }
    let entries = action
        .requests()
        .iter()
        .filter_map(|entry| entry.as_object())
        .flatten();
    let requests = entries.map(|(verb, target)| {
        let name = target["name"].as_str().or(target["node"].as_str());
        Vec::from_iter(
            [Some(verb.as_str()), target["kind"].as_str(), name]
                .into_iter()
                .flatten(),
        )
        .join(" ")
    });
    Vec::from_iter(requests).join(lang.comma())
}

pub fn scripted(lang: Lang, loaded: &LoadedScenario, action: ScriptedAction) -> String {
    let cluster = &loaded.scenario.cluster;
    match action {
        ScriptedAction::Fault(plan) => fault(lang, &loaded.roster, plan),
        ScriptedAction::Other(index) => match &loaded.scenario.actions[index].action {
            Action::Client(request) => describe_request(&cluster.names, &cluster.kinds, request),
            &Action::Command { target, command } => {
                describe_command(&cluster.names, &cluster.kinds, target, command)
            }
            _ => tr!(lang, nodes_fault_other).to_owned(),
        },
    }
}

/// The caption of the shown time.
pub fn caption(lang: Lang, state: &NodesState, report: &NodeReport) -> String {
    if let Some((_, row, column)) = state.suggested_cell() {
        return match row.zone().filter(|_| column == Column::Zone) {
            Some(zone) => tr!(lang, table_suggestion, zone = zone, name = &row.object.name),
            None => tr!(lang, table_upgrade_suggestion, name = &row.object.name),
        };
    }
    if let Some((loaded, Suggestion::Fail { zone, starts_over })) =
        state.loaded.as_ref().zip(state.suggestion())
    {
        let (time, roster) = (state.cursor(), &loaded.roster);
        let first = match report.steps_at(time).is_empty() {
            true => node_size(lang, loaded).unwrap_or_default(),
            false => report.caption(time, lang),
        };
        let text = tr!(
            lang,
            nodes_suggestion,
            first = first,
            zone = roster.zones[zone].name(lang),
            pods = match (starts_over, roster.pod_count) {
                (true, _) => "removed",
                (false, 0) => "none",
                (false, _) => "some",
            }
        );
        return text.trim_start().to_owned();
    }
    let time = state.cursor();
    match state.first_difference() {
        Some((at, text)) if *at == time && report.steps_at(time).is_empty() => text[lang as usize].clone(),
        _ if report.is_complete && time >= state.until() && !report.steps().is_empty() => {
            end_caption(lang, state, report)
        }
        _ => report.caption(time, lang),
    }
}

/// States the size of the nodes, if all have the same.
pub fn node_size(lang: Lang, loaded: &LoadedScenario) -> Option<String> {
    let (cpu, memory) = (loaded.node_size(None, "cpu")?, loaded.node_size(None, "memory")?);
    Some(tr!(
        lang,
        nodes_node_size,
        is_one = cpu == "1",
        cpu = cpu,
        memory = memory
    ))
}

/// Summarizes the run. For a part of a dump, it says why evicted Pods are not replaced.
pub fn end_caption(lang: Lang, state: &NodesState, report: &NodeReport) -> String {
    let count: usize = report
        .history
        .last_zone_samples()
        .map(|zone| zone.evicted_count)
        .sum();
    match count > 0 && state.partial().is_some() {
        true => tr!(
            lang,
            nodes_dump_end,
            count = count,
            replaces = state.replaces_pods()
        ),
        false => report.end_caption(lang),
    }
}

/// What became of the workloads, or else of the zones.
pub fn headline(lang: Lang, history: &NodeHistory) -> String {
    history.workload_counts(lang).map_or_else(
        || outcome(lang, history),
        |summary| {
            tr!(
                lang,
                nodes_outcome_workloads,
                summary = summary,
                undrained = history.undrained_count()
            )
        },
    )
}

/// Which zones lost Pods, and which had nodes that were not ready but lost none.
pub fn outcome(lang: Lang, history: &NodeHistory) -> String {
    let (mut evicted, mut spared, mut count) = (Vec::new(), Vec::new(), 0);
    for ((index, zone), total) in history
        .roster
        .zones
        .iter()
        .enumerate()
        .zip(history.last_zone_samples())
    {
        count += total.evicted_count;
        if total.evicted_count > 0 {
            evicted.push(zone.name(lang));
        } else if history
            .zone_samples(index)
            .any(|(_, zone)| zone.counts.ready < zone.counts.total)
        {
            spared.push(zone.name(lang));
        }
    }
    let list = |zones: &[&str]| match zones {
        [zone] => (*zone).to_owned(),
        _ if zones.len() > MAX_NAMED_ZONES => tr!(lang, nodes_zone_count, count = zones.len()),
        _ => tr!(lang, nodes_two_zones, first = zones[0], second = zones[1]),
    };
    if let Some(outcome) = history.eviction_outcome(lang).filter(|_| count == 0) {
        return outcome.to_owned();
    }
    let outcome = match (evicted.is_empty(), spared.is_empty()) {
        (true, _) => tr!(lang, nodes_outcome_none, count = history.peak_not_ready),
        (false, true) => tr!(lang, nodes_outcome_evicted, count = count, zones = list(&evicted)),
        (false, false) => tr!(
            lang,
            nodes_outcome_mixed,
            count = count,
            zones = list(&evicted),
            others = list(&spared)
        ),
    };
    let mut pods = (0..history.roster.nodes.len()).flat_map(|node| history.pods_at(node, history.end()));
    match pods.any(|(_, eviction)| eviction.is_some()) {
        true => tr!(lang, nodes_outcome_pending, outcome = outcome),
        false => outcome,
    }
}

/// `None` once the run has reached its end.
pub fn progress(lang: Lang, state: &NodesState, side: usize) -> Option<String> {
    let end = state
        .current_report(side)
        .map_or(Time::START, |report| report.history.end());
    let time = format_time(lang, end);
    match state.is_complete(side) {
        true if Some(end) < state.planned_end() => Some(tr!(lang, nodes_step_limit, time = time)),
        false if state.error.is_none() => Some(tr!(lang, nodes_simulating, time = time)),
        _ => None,
    }
}
