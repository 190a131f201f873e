//! The Event objects that client-go's recorder makes of what the simulated controllers record (upstream:
//! `EventCorrelator` in `tools/record`).

use super::client::Client;
use super::columns::{Cell, age_since};
use super::manifest::{omit_empty, sort_by_fields};
use super::pending::back_off_message;
use super::storage;
use crate::lenses::events::workload_status;
use kubeloupe_core::Map;
use kubeloupe_core::controllers::internal::kinds::{CLAIM, POD};
use kubeloupe_core::object::{Duration, Facts, Name, Object, Time};
use kubeloupe_core::sim::{Effect, EventReason, QueueName};
use kubeloupe_formats::result::EventResult;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The API server's default `--event-ttl`.
const TIME_TO_LIVE: Duration = Duration::from_secs(3_600);
/// Events that differ only in their messages are combined from this many messages on, until there is a pause of
/// [`COMBINING_INTERVAL`].
const MAX_SIMILAR_EVENTS: usize = 10;
const COMBINING_INTERVAL: Duration = Duration::from_secs(600);
/// The rate limit for the Events about one object: a burst, and then one in each interval.
const BURST: i64 = 25;
const REFILL_INTERVAL: Duration = Duration::from_secs(300);

/// The Events in `namespace`, or in all namespaces, as API JSON. They are sorted by namespace and name.
pub(super) fn list(client: &mut Client<'_>, namespace: Option<&str>) -> Vec<Value> {
    let (world, mut correlator) = (client.context.world, Correlator::default());
    if world.dropped_event_count() > 0 {
        let count = world.dropped_event_count();
        client.add_note(&tr!(client.context.lang, kubectl_events_dropped, count = count));
    }
    for (time, effect) in world.recorded_events() {
        if let Some(event) = describe(client, effect, *time) {
            correlator.record(client, *time, event);
        }
    }
    let pods = client.pending_reports().iter().map(|report| {
        let [source, reason, message] = report.event.clone();
        (report.pod, ["Warning".into(), source, reason, message])
    });
    let claims = client.cluster().kind_named(CLAIM).into_iter();
    let claims = claims
        .flat_map(|kind| world.api().of_kind(kind))
        .filter_map(|claim| {
            let [event_type, reason, message] = storage::claim_event(client, &world.fields(claim))?;
            Some((
                &**claim,
                [event_type, "persistentvolume-controller".into(), reason, message],
            ))
        });
    let statuses = world
        .api()
        .objects()
        .filter_map(|object| Some((&**object, status_event(client, object)?)));
    let refusals = world.refused_workloads().into_iter();
    let refusals =
        refusals.filter_map(|(workload, cause)| Some((workload, refusal_event(client, workload, &cause)?)));
    for (stored @ Object { kind, meta, .. }, event) in pods.chain(claims).chain(statuses).chain(refusals) {
        let version = client.text(client.cluster().kinds.get(*kind).preferred_api_version());
        let [namespace, name, uid] = [meta.namespace, meta.name, meta.uid].map(|name| client.text(name));
        let object = json!({ "apiVersion": version, "kind": client.group_kind(*kind).1, "namespace": namespace, "name": name, "uid": uid });
        // The report is repeated for as long as the object waits.
        let scheduled = match &stored.facts {
            _ if event[2] == "FailedCreate" => Some(world.now()),
            Facts::Pod(pod) => pod
                .detail
                .as_ref()
                .and_then(|detail| detail.conditions.first()?.last_transition),
            _ => None,
        };
        let time = scheduled
            .max(meta.creation_timestamp)
            .unwrap_or(Time::START)
            .max(Time(world.now().0 - TIME_TO_LIVE.0 / 2));
        correlator.record(
            client,
            world.fields(stored)["status"]["endedAt"]
                .as_i64()
                .map_or(time, Time),
            new_event(&object, event.each_ref().map(String::as_str)),
        );
    }
    let is_listed = |(time, event): &(Time, Value)| {
        world.now() - *time < TIME_TO_LIVE
            && namespace.is_none_or(|namespace| event["metadata"]["namespace"] == namespace)
    };
    let events = correlator.stored.into_values().filter(is_listed);
    events.map(|(_, event)| event).collect()
}

/// The Event about a refused Pod. The ReplicaSet controller records its own.
fn refusal_event(client: &Client<'_>, workload: &Object, cause: &str) -> Option<[String; 4]> {
    let name = client.text(workload.meta.name);
    let kind = client.group_kind(workload.kind).1;
    let message = if kind == "StatefulSet" {
        let pod = format!("{name}-{}", client.controlled_by(workload, POD).len());
        format!("create Pod {pod} in StatefulSet {name} failed error: pods {pod:?} is forbidden: {cause}")
    } else {
        format!("Error creating: pods \"{name}-\" is forbidden: {cause}")
    };
    Some(["Warning", controller_name(kind)?, "FailedCreate", &message].map(String::from))
}

/// The source of the Events about a workload that is not a Deployment or a ReplicaSet.
fn controller_name(kind: &str) -> Option<&'static str> {
    Some(match kind {
        "CronJob" => "cronjob-controller",
        "DaemonSet" => "daemonset-controller",
        "Job" => "job-controller",
        "ReplicationController" => "replication-controller",
        "StatefulSet" => "statefulset-controller",
        _ => return None,
    })
}

/// The type, source, reason and message of the Event about a Job that has ended, a container that backs off, or a
/// probe that fails.
fn status_event(client: &Client<'_>, object: &Object) -> Option<[String; 4]> {
    let world = client.context.world;
    let Some(status) = workload_status(world, object) else {
        let fields = matches!(object.facts, Facts::Pod(_)).then(|| world.fields(object))?;
        let message = format!("{} probe failed:", fields["status"]["failingProbe"].as_str()?);
        return Some(["Warning", "kubelet", "Unhealthy", &message].map(String::from));
    };
    Some(match status {
        "Complete" => ["Normal", "job-controller", "Completed", "Job completed"].map(String::from),
        "DeadlineExceeded" => [
            "Warning",
            "job-controller",
            status,
            "Job was active longer than specified deadline",
        ]
        .map(String::from),
        "BackoffLimitExceeded" => [
            "Warning",
            "job-controller",
            status,
            "Job has reached the specified backoff limit",
        ]
        .map(String::from),
        "ImagePullBackOff" => [
            "Normal",
            "kubelet",
            "BackOff",
            &back_off_message(client, object, status)?,
        ]
        .map(String::from),
        "CrashLoopBackOff" => [
            "Warning",
            "kubelet",
            "BackOff",
            &back_off_message(client, object, status)?,
        ]
        .map(String::from),
        _ => return None,
    })
}

/// Like [`list`], but sorted by the time at which each Event was last seen.
pub(super) fn chronological(client: &mut Client<'_>, namespace: Option<&str>) -> Vec<Value> {
    let mut events = list(client, namespace);
    sort_by_fields(&mut events, &["lastTimestamp"]);
    events
}

/// The age of an Event, such as `5s` or `5s (x3 over 2m)`.
pub(super) fn interval(client: &Client<'_>, event: &Value) -> String {
    let [last, first] =
        ["lastTimestamp", "firstTimestamp"].map(|field| age_since(client, &event[field]).unwrap_or_default());
    match &event["count"] {
        count if count == 1 => first,
        count => format!("{last} (x{count} over {first})"),
    }
}

/// The cells of an Event's row (upstream: `printEvent`).
pub(super) fn cells(client: &Client<'_>, event: &Value, wide: bool) -> Vec<Cell<'static>> {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let object = &event["involvedObject"];
    let mut cells = vec![
        ("LAST SEEN", age_since(client, &event["lastTimestamp"])),
        ("TYPE", Some(text(&event["type"]))),
        ("REASON", Some(text(&event["reason"]))),
        (
            "OBJECT",
            Some(format!(
                "{}/{}",
                text(&object["kind"]).to_lowercase(),
                text(&object["name"])
            )),
        ),
        ("SUBOBJECT", wide.then(String::new)),
        ("SOURCE", wide.then(|| text(&event["source"]["component"]))),
        ("MESSAGE", Some(text(&event["message"]))),
    ];
    if wide {
        cells.extend([
            ("FIRST SEEN", age_since(client, &event["firstTimestamp"])),
            ("COUNT", Some(event["count"].to_string())),
            ("NAME", Some(text(&event["metadata"]["name"]))),
        ]);
    }
    cells
}

/// An Event without its metadata, times and count.
fn describe(client: &Client<'_>, effect: &Effect, time: Time) -> Option<Value> {
    let text = |name: Name| (name != Name::EMPTY).then(|| client.text(name));
    let (result, source, object) = match effect {
        Effect::EventRecorded(record) => {
            let source = match record.reason {
                EventReason::OwnerRefInvalidNamespace { .. } => "garbage-collector-controller",
                EventReason::MarkingForDeletion | EventReason::CancellingDeletion => {
                    "taint-eviction-controller"
                }
                EventReason::Scheduled { .. } => "default-scheduler",
                EventReason::SuccessfulCreate { .. } | EventReason::SuccessfulDelete { .. } => {
                    controller_name(client.text(record.regarding.kind))?
                }
                EventReason::RegisteredNode
                | EventReason::RemovingNode
                | EventReason::NodeNotReady
                | EventReason::PodNodeNotReady => "node-controller",
            };
            let object = &record.regarding;
            let object = json!({
                "apiVersion": text(object.api_version), "kind": text(object.kind),
                "namespace": text(object.namespace), "name": text(object.name), "uid": text(object.uid),
            });
            (EventResult::of(client.cluster(), record, time), source, object)
        }
        Effect::Workload(effect) => {
            let (source, kind) = match effect.queue {
                QueueName::Deployment => ("deployment-controller", "Deployment"),
                _ => ("replicaset-controller", "ReplicaSet"),
            };
            let (namespace, name) = client.text(effect.key).split_once('/')?;
            let stored = super::select::find(
                client.context.world,
                client.cluster().kind_named(("apps", kind))?,
                namespace,
                name,
            );
            let uid = stored.and_then(|object| text(object.meta.uid));
            let object = json!({ "apiVersion": "apps/v1", "kind": kind, "namespace": namespace, "name": name, "uid": uid });
            (
                EventResult::of_workload(client.cluster(), effect, time)?,
                source,
                object,
            )
        }
        _ => return None,
    };
    Some(new_event(
        &object,
        [result.event_type, source, result.reason, &result.message],
    ))
}

fn new_event(object: &Value, [event_type, source, reason, message]: [&str; 4]) -> Value {
    let mut event = json!({
        "apiVersion": "v1", "kind": "Event", "involvedObject": object, "type": event_type, "reason": reason,
        "message": message, "source": { "component": source }, "reportingComponent": source,
    });
    omit_empty(&mut event);
    event
}

#[derive(Default)]
struct Correlator {
    /// The time of the last Event of each group of similar ones, and their distinct messages.
    similar: Map<String, (Time, Vec<Value>)>,
    /// The name, first time and count of each Event.
    observed: Map<String, (String, Time, u64)>,
    /// The time at which each rate limiter will have its whole burst again.
    refilled_at: Map<String, Time>,
    /// The Events that reached the API server and the times of their last updates, by `namespace/name`.
    stored: BTreeMap<String, (Time, Value)>,
    /// The time in the newest name. Simultaneous Events get consecutive nanoseconds, so that their names differ.
    last_name_ns: i64,
}

impl Correlator {
    fn record(&mut self, client: &Client<'_>, time: Time, mut event: Value) {
        let epoch = client.context.epoch;
        let limiter_key = format!("{}{}{}", event["source"], event["involvedObject"], event["type"]);
        let mut key = format!("{limiter_key}{}", event["reason"]);
        if self.is_combined(&key, time, &event["message"]) {
            event["message"] = format!(
                "(combined from similar events): {}",
                event["message"].as_str().unwrap_or_default()
            )
            .into();
        } else {
            key += &event["message"].to_string();
        }
        let object = &event["involvedObject"];
        let (name, first_time, count) = self.observed.entry(key).or_insert_with(|| {
            let unix_ns = time.0.saturating_sub(epoch.time(0).0);
            self.last_name_ns = unix_ns.max(self.last_name_ns.saturating_add(1));
            (
                format!(
                    "{}.{:x}",
                    object["name"].as_str().unwrap_or_default(),
                    self.last_name_ns
                ),
                time,
                0,
            )
        });
        *count += 1;
        let refilled_at = self.refilled_at.entry(limiter_key).or_insert(time);
        if (*refilled_at - time).0 > (BURST - 1) * REFILL_INTERVAL.0 {
            return;
        }
        *refilled_at = time.max(*refilled_at) + REFILL_INTERVAL;
        // An Event about a cluster-scoped object is stored in `default`.
        let namespace = object["namespace"].as_str().unwrap_or("default").to_owned();
        let first_timestamp = epoch.timestamp(*first_time);
        event["metadata"] =
            json!({ "namespace": namespace, "name": name, "creationTimestamp": first_timestamp });
        event["firstTimestamp"] = first_timestamp.into();
        event["lastTimestamp"] = epoch.timestamp(time).into();
        event["count"] = (*count).into();
        self.stored.insert(format!("{namespace}/{name}"), (time, event));
    }

    fn is_combined(&mut self, key: &str, time: Time, message: &Value) -> bool {
        let (last_time, messages) = self.similar.entry(key.to_owned()).or_insert((time, Vec::new()));
        if time - std::mem::replace(last_time, time) > COMBINING_INTERVAL {
            messages.clear();
        }
        if !messages.contains(message) {
            messages.push(message.clone());
        }
        // Upstream forgets an arbitrary message.
        (messages.len() >= MAX_SIMILAR_EVENTS)
            .then(|| messages.remove(0))
            .is_some()
    }
}
