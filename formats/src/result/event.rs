use crate::text::{event_message, workload_event, workload_key};
use crate::wire::json::to_json;
use crate::wire::reference::identity_display_name;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::workloads::{WorkloadEffect, WorkloadEffectKind, WorkloadEvent};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{EventReason, EventRecord};
use serde::Serialize;

/// An Event that a controller recorded.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EventResult {
    /// The virtual time.
    pub at: String,
    /// `Warning` or `Normal`.
    #[serde(rename = "type")]
    #[cfg_attr(test, ts(type = "'Normal' | 'Warning'"))]
    pub event_type: &'static str,
    /// The Event's reason.
    pub reason: &'static str,
    /// The involved object.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The Event's message.
    pub message: String,
}

impl EventResult {
    /// Describes an Event that was recorded at `at`.
    pub fn of(cluster: &Cluster, record: &EventRecord, at: Time) -> Self {
        let (event_type, reason) = match record.reason {
            EventReason::OwnerRefInvalidNamespace { .. } => ("Warning", "OwnerRefInvalidNamespace"),
            EventReason::RegisteredNode => ("Normal", "RegisteredNode"),
            EventReason::Scheduled { .. } => ("Normal", "Scheduled"),
            EventReason::SuccessfulCreate { .. } => ("Normal", "SuccessfulCreate"),
            EventReason::SuccessfulDelete { .. } => ("Normal", "SuccessfulDelete"),
            EventReason::RemovingNode => ("Normal", "RemovingNode"),
            EventReason::NodeNotReady => ("Normal", "NodeNotReady"),
            EventReason::PodNodeNotReady => ("Warning", "NodeNotReady"),
            EventReason::MarkingForDeletion | EventReason::CancellingDeletion => {
                ("Normal", "TaintManagerEviction")
            }
        };
        EventResult {
            at: at.to_string(),
            event_type,
            reason,
            reference: identity_display_name(cluster, &record.regarding),
            message: event_message(&cluster.names, record),
        }
    }

    /// Describes the Event that a workload controller recorded. Returns `None` if `effect` is not an Event.
    pub fn of_workload(cluster: &Cluster, effect: &WorkloadEffect, at: Time) -> Option<Self> {
        match &effect.what {
            WorkloadEffectKind::Event(event) => Some(Self::of_workload_event(cluster, effect, event, at)),
            _ => None,
        }
    }

    /// Describes `event`, which is the Event in `effect`.
    pub fn of_workload_event(
        cluster: &Cluster,
        effect: &WorkloadEffect,
        event: &WorkloadEvent,
        at: Time,
    ) -> Self {
        let name = cluster
            .names
            .text(effect.key)
            .rsplit('/')
            .next()
            .unwrap_or_default();
        let (event_type, reason, message) = workload_event(cluster.into(), name, event);
        EventResult {
            at: at.to_string(),
            event_type,
            reason,
            reference: workload_key(&cluster.names, effect.queue, effect.key),
            message,
        }
    }

    /// Serializes the result as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }
}
