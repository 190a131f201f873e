//! What objects take of a ResourceQuota (upstream: `pkg/quota/v1/evaluator/core`, and `CheckRequest` in the
//! ResourceQuota admission plugin). Amounts are in thousandths.

use super::pod_security::PodSpec;
use crate::controllers::reconcile::resources::{self, format_amount, milli_value};
use crate::controllers::reconcile::{ReconcileContext, json_str, kinds::*, pods};
use crate::object::{Duration, KindId, Name, Object, Time};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::{Map, Value};

/// How often the quota controller counts everything again (`--resource-quota-sync-period`).
const RESYNC_PERIOD: Duration = Duration::from_secs(300);
/// The resources of the core group that a quota counts without the prefix `count/`.
const COUNTED_RESOURCES: [&str; 6] = [
    "configmaps",
    "persistentvolumeclaims",
    "replicationcontrollers",
    "resourcequotas",
    "secrets",
    "services",
];

/// What a key of a quota's `hard` limits.
#[derive(Clone, Copy, PartialEq)]
enum Measure<'k> {
    /// The pods that have not ended.
    Pods,
    Requests(&'k str),
    Limits(&'k str),
    Storage,
    /// The objects of a resource, such as `deployments.apps`.
    Count(&'k str),
}

impl<'k> Measure<'k> {
    fn of(key: &'k str) -> Option<Self> {
        Some(match key {
            "pods" => Measure::Pods,
            "requests.storage" => Measure::Storage,
            "cpu" | "memory" | "ephemeral-storage" => Measure::Requests(key),
            _ if key.starts_with("hugepages-") => Measure::Requests(key),
            _ if COUNTED_RESOURCES.contains(&key) => Measure::Count(key),
            _ if let Some(resource) = key.strip_prefix("count/") => Measure::Count(resource),
            _ if let Some(resource) = key.strip_prefix("requests.") => Measure::Requests(resource),
            _ => Measure::Limits(key.strip_prefix("limits.")?),
        })
    }

    /// The kind whose objects it measures.
    fn kind(self, cx: &ReconcileContext<'_>) -> Option<KindId> {
        let kind = match self {
            Measure::Pods | Measure::Requests(_) | Measure::Limits(_) => POD,
            Measure::Storage => CLAIM,
            Measure::Count(name) => {
                let (resource, group) = name.split_once('.').unwrap_or((name, ""));
                return cx.cluster.kinds.ids().find(|&id| {
                    let kind = cx.cluster.kinds.get(id);
                    cx.text(kind.resource) == resource && cx.text(kind.group) == group
                });
            }
        };
        cx.cluster.kind_named(kind)
    }
}

/// Whether a key of a quota's `hard` is simulated.
pub fn is_counted(key: &str) -> bool {
    Measure::of(key).is_some()
}

/// The `hard` limits of a quota, unless it has scopes.
pub(crate) fn enforced_limits(cx: &mut ReconcileContext<'_>, quota: &Object) -> Option<Map<String, Value>> {
    let json = cx.all_known_fields(quota);
    let spec = &json["spec"];
    // A dump keeps only the presence of scopes.
    let has_scopes = spec["scopes"]
        .as_array()
        .map_or(!spec["scopes"].is_null(), |scopes| {
            !scopes.is_empty() || !cx.is_whole(quota)
        });
    let hard = spec.get("hard").unwrap_or(&json["status"]["hard"]).as_object();
    (!has_scopes && spec["scopeSelector"].is_null()).then(|| hard.cloned().unwrap_or_default())
}

/// How much of a key of `hard` the objects of a namespace use, unless that key is not simulated.
pub(crate) fn usage(cx: &mut ReconcileContext<'_>, namespace: Name, key: &str) -> Option<i64> {
    let measure = Measure::of(key)?;
    let mut total: i64 = 0;
    for object in cx.list_kind(measure.kind(cx), Some(namespace)) {
        let amount = match measure {
            _ if cx.is_missing(object.key()) => 0,
            Measure::Count(_) => 1_000,
            Measure::Storage => storage_of(&cx.fields(object)["spec"]),
            _ if pods::phase(object).is_finished()
                || release_time(object).is_some_and(|time| time <= cx.now) =>
            {
                0
            }
            Measure::Pods => 1_000,
            Measure::Requests(resource) => {
                let requests = resources::requests(cx, object);
                amount_of(cx, &requests, resource)
            }
            Measure::Limits(resource) => {
                let limits = resources::limits(cx, object);
                amount_of(cx, &limits, resource)
            }
        };
        total = total.saturating_add(amount);
    }
    Some(total)
}

/// When a quota stops charging a deleted pod that stays. Upstream's `QuotaV1Pod` ends the charge one grace period after
/// the `deletionTimestamp`. No event says so, and the next resync is assumed to be a whole period away (CTL-55).
pub(crate) fn release_time(pod: &Object) -> Option<Time> {
    let grace_period = Duration::from_secs(pod.meta.deletion_grace_period_s?);
    Some(pod.meta.deletion_timestamp? + grace_period + RESYNC_PERIOD)
}

/// The API server's words for the containers that omit a request or a limit which `hard` has for CPU or memory
/// (upstream: `Constraints`).
pub(super) fn unspecified(hard: &Map<String, Value>, spec: &Value) -> Option<String> {
    let pod =
        Some(PodSpec::new(spec)).filter(|pod| pod.has_all_containers() && spec.get("resources").is_none())?;
    let parts = Vec::from_iter(hard.keys().filter_map(|key| {
        // A limit also serves as the request.
        let (resource, fields): (_, &[_]) = match Measure::of(key)? {
            Measure::Requests(resource @ ("cpu" | "memory")) => (resource, &["requests", "limits"]),
            Measure::Limits(resource @ ("cpu" | "memory")) => (resource, &["limits"]),
            _ => return None,
        };
        let omitting = pod.containers.iter().filter(|container| {
            fields
                .iter()
                .all(|field| container["resources"][field].get(resource).is_none())
        });
        let names =
            alloc::collections::BTreeSet::from_iter(omitting.map(|container| json_str(&container["name"])));
        (!names.is_empty()).then(|| format!("{key} for: {}", Vec::from_iter(names).join(",")))
    }));
    (!parts.is_empty()).then(|| format!("must specify {}", parts.join("; ")))
}

/// The API server's words for the limits in `hard` that a new object with this spec would exceed.
pub(super) fn exceeded(
    cx: &mut ReconcileContext<'_>,
    hard: &Map<String, Value>,
    object: &Object,
    spec: &Value,
) -> Option<String> {
    let mut lists = [Vec::new(), Vec::new(), Vec::new()];
    for (key, limit) in hard {
        let Some(measure) = Measure::of(key).filter(|measure| measure.kind(cx) == Some(object.kind)) else {
            continue;
        };
        let mut total = |fields: &[&str], resource| {
            let amounts = resources::spec_amounts(cx, spec, fields, &[]);
            amount_of(cx, &amounts.0, resource)
        };
        let requested = match measure {
            Measure::Pods | Measure::Count(_) => 1_000,
            Measure::Storage => storage_of(spec),
            Measure::Requests(resource) => total(resources::REQUESTS, resource),
            Measure::Limits(resource) => total(&["limits"], resource),
        };
        if requested > 0
            && let Some((used, limit)) = usage(cx, object.meta.namespace, key).zip(milli_value(limit))
            && used.saturating_add(requested) > limit
        {
            for (list, amount) in lists.iter_mut().zip([requested, used, limit]) {
                list.push(format!("{key}={}", format_amount(key, amount)));
            }
        }
    }
    let [requested, used, limited] = lists.map(|list| list.join(","));
    (!requested.is_empty()).then(|| format!("requested: {requested}, used: {used}, limited: {limited}"))
}

fn storage_of(claim_spec: &Value) -> i64 {
    milli_value(&claim_spec["resources"]["requests"]["storage"]).unwrap_or(0)
}

fn amount_of(cx: &ReconcileContext<'_>, amounts: &[(Name, i64)], resource: &str) -> i64 {
    amounts
        .iter()
        .find(|amount| cx.text(amount.0) == resource)
        .map_or(0, |amount| amount.1)
}
