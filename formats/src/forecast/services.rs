//! Reports the Services that are down, interrupted or removed, with their hosts.

use super::drains::display_names;
use super::tree::format_rounded_time;
use crate::text::Lang;
use crate::wire::reference::key_display_name;
use kubeloupe_core::analyse::internal::{Impact, ServiceImpact, ServiceState};
use kubeloupe_core::object::{Duration, Time};
use serde::Serialize;

/// What happens to a Service that has a ready pod at the start.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastService"))]
pub(super) struct ServiceReport {
    #[serde(rename = "ref")]
    reference: String,
    /// `down`, `possibly-down`, `interrupted`, `deleted` (while its pods run), `removed-with-pods` or `unrouted`. Later
    /// releases may add values.
    state: &'static str,
    /// For `interrupted`, how long it has no ready pod in the simulation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    time: Option<String>,
    /// The Ingresses and routes that fail with it. For `unrouted`, those that are deleted.
    routes: Vec<String>,
    /// The hosts of `routes`, and of the routes that are removed with the Service.
    hosts: Vec<String>,
}

fn state_id(state: ServiceState) -> &'static str {
    match state {
        ServiceState::Down => "down",
        ServiceState::PossiblyDown => "possibly-down",
        ServiceState::Interrupted(_) => "interrupted",
        ServiceState::Deleted => "deleted",
        ServiceState::RemovedWithPods => "removed-with-pods",
        ServiceState::Unrouted => "unrouted",
    }
}

fn interruption(service: &ServiceImpact) -> Option<Duration> {
    match service.state {
        ServiceState::Interrupted(duration) => Some(duration),
        _ => None,
    }
}

pub(super) fn service_reports(impact: &Impact) -> Vec<ServiceReport> {
    let reports = impact.services.iter().map(|service| ServiceReport {
        reference: key_display_name(&impact.cluster, service.service),
        state: state_id(service.state),
        time: interruption(service).map(|duration| duration.to_string()),
        routes: display_names(impact, &service.routes),
        hosts: service.hosts.clone(),
    });
    reports.collect()
}

pub(super) fn has_interruption(impact: &Impact) -> bool {
    impact
        .services
        .iter()
        .any(|service| interruption(service).is_some())
}

pub(super) fn longest_interruption(impact: &Impact) -> Option<String> {
    let longest = impact.services.iter().filter_map(interruption).max()?;
    Some(format_rounded_time(Time::START + longest))
}

/// The part of a report in which a Service appears.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Section {
    Outages,
    Interruptions,
    Warnings,
    Removals,
}

pub(super) fn section(service: &ServiceImpact) -> Section {
    match service.state {
        ServiceState::Interrupted(_) => Section::Interruptions,
        ServiceState::PossiblyDown => Section::Warnings,
        ServiceState::RemovedWithPods if service.routes.is_empty() => Section::Removals,
        _ => Section::Outages,
    }
}

/// One description for each Service of a section.
pub(super) fn describe_services(impact: &Impact, wanted: Section, lang: Lang) -> Vec<String> {
    let mut descriptions = Vec::new();
    for service in impact
        .services
        .iter()
        .filter(|service| section(service) == wanted)
    {
        let (state, routes) = (
            state_id(service.state),
            display_names(impact, &service.routes).join(lang.comma()),
        );
        let sentence = tr!(
            lang,
            service_state,
            state = state,
            service = key_display_name(&impact.cluster, service.service),
            routes = routes,
            duration = format_rounded_time(Time::START + interruption(service).unwrap_or_default())
        );
        descriptions.push(match (&service.routes[..], service.hosts.join(lang.comma())) {
            ([], _) => sentence,
            (_, hosts) if hosts.is_empty() => tr!(
                lang,
                service_with_routes,
                sentence = sentence,
                state = state,
                routes = routes
            ),
            (_, hosts) => tr!(
                lang,
                service_with_hosts,
                sentence = sentence,
                state = state,
                hosts = hosts,
                routes = routes
            ),
        });
    }
    descriptions
}
