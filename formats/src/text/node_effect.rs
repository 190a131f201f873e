//! Describes the effects of the node lifecycle and taint eviction controllers.

use super::Lang;
use super::part::{Part, identifier, parts, text, time_part};
use kubeloupe_core::controllers::node_lifecycle::{NodeEffect, Rate, SkipReason, ZoneKey, ZoneState};
use kubeloupe_core::object::{Name, Names};

pub(super) fn node_effect_parts(effect: &NodeEffect, names: &Names, lang: Lang) -> Vec<Part> {
    let node_part = |name: &Name| [identifier(names.text(*name))];
    let zone_part = |key: &ZoneKey| [identifier(zone_name(*key, names))];
    let describe_state = |state: ZoneState| zone_state_text(state, lang);
    let number_part = |number: &dyn ToString| [text(number.to_string())];
    let pod_part = |namespace: &Name, name: &Name| {
        [identifier(format!(
            "{}/{}",
            names.text(*namespace),
            names.text(*name)
        ))]
    };
    match effect {
        // A monitor pass, the periodic health check of all nodes, ended.
        NodeEffect::Passed { nodes, skipped: 0 } => {
            parts!(lang, node_monitor_pass_finished, [], count = nodes)
        }
        NodeEffect::Passed { nodes, skipped } => {
            parts!(
                lang,
                node_monitor_pass_finished_with_skips,
                [],
                count = nodes,
                skipped = skipped
            )
        }
        // The node sent no heartbeat within the grace period.
        NodeEffect::Silent {
            node: name,
            since,
            grace,
        } => parts!(
            lang,
            node_no_heartbeat,
            [
                node = node_part(name),
                time = time_part(since.0),
                grace = time_part(grace.0)
            ]
        ),
        NodeEffect::Skipped {
            node: name,
            why: reason,
        } => parts!(
            lang,
            node_skipped,
            [node = node_part(name)],
            reason = skip_reason_text(*reason, lang)
        ),
        NodeEffect::LeaseRecorded { node: name, version } => {
            parts!(
                lang,
                node_lease_recorded,
                [node = node_part(name), version = number_part(version)]
            )
        }
        NodeEffect::Queued {
            node: name,
            zone: key,
        } => parts!(lang, node_queued, [node = node_part(name), zone = zone_part(key)]),
        NodeEffect::Unqueued {
            node: name,
            zone: key,
        } => parts!(
            lang,
            node_unqueued,
            [node = node_part(name), zone = zone_part(key)]
        ),
        // A token of the zone's rate limiter was spent on the node.
        NodeEffect::Token {
            zone: key,
            node: name,
            tainted,
        } => {
            if *tainted {
                parts!(
                    lang,
                    node_tainted,
                    [zone = zone_part(key), node = node_part(name)]
                )
            } else {
                parts!(
                    lang,
                    node_token_spent_without_taint,
                    [zone = zone_part(key), node = node_part(name)]
                )
            }
        }
        NodeEffect::ZoneAdded { zone: key, qps } => {
            parts!(
                lang,
                node_zone_added,
                [zone = zone_part(key), rate = number_part(&qps.get())]
            )
        }
        NodeEffect::ZoneForgotten { zone: key } => parts!(lang, node_zone_forgotten, [zone = zone_part(key)]),
        NodeEffect::ZoneChanged {
            zone: key,
            from,
            to,
            size,
            not_ready,
            qps,
            swapped: limiter_replaced,
        } => parts!(
            lang,
            node_zone_changed,
            [
                zone = zone_part(key),
                rate = [text(rate_text(*qps, *limiter_replaced, lang))]
            ],
            from = describe_state(*from),
            to = describe_state(*to),
            not_ready = not_ready,
            count = size
        ),
        NodeEffect::MasterDisruptionEntered => parts!(lang, node_master_disruption_entered, []),
        NodeEffect::MasterDisruptionLeft => parts!(lang, node_master_disruption_left, []),
        NodeEffect::ReadyWritten { node: name, .. } => {
            parts!(lang, node_ready_set_to_unknown, [node = node_part(name)])
        }
        NodeEffect::EvictionSet { namespace, name, at } => {
            parts!(
                lang,
                node_pod_eviction_scheduled,
                [pod = pod_part(namespace, name), time = time_part(at.0)]
            )
        }
        NodeEffect::EvictionCancelled { namespace, name } => {
            parts!(lang, node_eviction_cancelled, [pod = pod_part(namespace, name)])
        }
        NodeEffect::Heartbeats {
            leases: 0,
            statuses: 0,
        } => parts!(lang, node_no_heartbeats, []),
        NodeEffect::Heartbeats { leases, statuses } => {
            parts!(lang, node_heartbeats, [], leases = leases, statuses = statuses)
        }
        NodeEffect::KubeletSilent {
            node: node_name,
            namespace,
            name,
        } => parts!(
            lang,
            node_kubelet_unreachable,
            [node = node_part(node_name), pod = pod_part(namespace, name)]
        ),
        NodeEffect::WouldCrash { node: name } => {
            parts!(lang, node_controller_would_crash, [node = node_part(name)])
        }
    }
}

/// Formats a zone as `region/zone`, omitting an empty part. The zone of nodes without labels is `-`.
pub fn zone_name(zone: ZoneKey, names: &Names) -> String {
    match (names.text(zone.region), names.text(zone.zone)) {
        ("", "") => "-".to_owned(),
        ("", zone) => zone.to_owned(),
        (region, "") => region.to_owned(),
        (region, zone) => format!("{region}/{zone}"),
    }
}

fn zone_state_text(state: ZoneState, lang: Lang) -> &'static str {
    match state {
        ZoneState::Initial => tr!(lang, node_zone_initial),
        ZoneState::Normal => tr!(lang, node_zone_normal),
        ZoneState::PartialDisruption => tr!(lang, node_zone_partial_disruption),
        ZoneState::FullDisruption => tr!(lang, node_zone_full_disruption),
        ZoneState::Empty => tr!(lang, node_zone_state_unknown),
    }
}

fn rate_text(qps: Rate, limiter_replaced: bool, lang: Lang) -> String {
    match (qps.get() > 0.0, limiter_replaced) {
        (true, true) => tr!(lang, node_zone_rate, rate = qps.get().to_string()),
        (true, false) => tr!(lang, node_zone_rate_unchanged, rate = qps.get().to_string()),
        (false, _) => tr!(lang, node_zone_paused).to_owned(),
    }
}

fn skip_reason_text(reason: SkipReason, lang: Lang) -> &'static str {
    match reason {
        SkipReason::Stale => tr!(lang, node_skip_lease_cache_stale),
        SkipReason::Lookup => tr!(lang, node_skip_lease_lookup_failed),
        SkipReason::RetriesExhausted => tr!(lang, node_skip_retries_exhausted),
        SkipReason::Other => tr!(lang, node_skip_node_lookup_failed),
    }
}

/// The id of an effect's type in traces.
pub(crate) fn node_effect_id(effect: &NodeEffect) -> &'static str {
    match effect {
        NodeEffect::Passed { .. } => "nodesPassed",
        NodeEffect::Silent { .. } => "nodeSilent",
        NodeEffect::Skipped { .. } => "nodeSkipped",
        NodeEffect::LeaseRecorded { .. } => "leaseRecorded",
        NodeEffect::Queued { .. } => "nodeQueued",
        NodeEffect::Unqueued { .. } => "nodeUnqueued",
        NodeEffect::Token { .. } => "token",
        NodeEffect::ZoneAdded { .. } => "zoneAdded",
        NodeEffect::ZoneForgotten { .. } => "zoneForgotten",
        NodeEffect::ZoneChanged { .. } => "zoneChanged",
        NodeEffect::MasterDisruptionEntered => "masterDisruptionEntered",
        NodeEffect::MasterDisruptionLeft => "masterDisruptionLeft",
        NodeEffect::ReadyWritten { .. } => "readyWritten",
        NodeEffect::EvictionSet { .. } => "evictionSet",
        NodeEffect::EvictionCancelled { .. } => "evictionCancelled",
        NodeEffect::Heartbeats { .. } => "heartbeats",
        NodeEffect::KubeletSilent { .. } => "kubeletSilent",
        NodeEffect::WouldCrash { .. } => "wouldCrash",
    }
}
