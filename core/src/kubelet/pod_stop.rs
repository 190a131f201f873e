//! The kubelet's part in graceful pod deletion.

use crate::controllers::interface::SendRequest;
use crate::model::{Cluster, Config, DeleteOptions, Request, Target, Verb};
use crate::object::{Duration, Facts, Name, Object, ObjectKey, Time};

/// Returns the time at which the kubelet finishes stopping a terminating pod, or `None` if the kubelet will not confirm
/// the deletion.
///
/// The kubelet uses the whole grace period, starting at `arrival_time`, when it receives the watch event. If
/// `is_initial` is set, the pod was already terminating in the initial state, and the grace period ends at its
/// `deletionTimestamp`. A pod that has been bound but not started has no containers to wait for.
pub(crate) fn stop_time(
    cluster: &Cluster,
    pod: &Object,
    config: &Config,
    arrival_time: Time,
    is_initial: bool,
) -> Option<Time> {
    let Facts::Pod(facts) = &pod.facts else {
        return None;
    };
    // If heartbeats are simulated, a node can fail or recover later, so the node is checked when the timer fires.
    // Otherwise, `silent_nodes` lists the nodes whose kubelets never respond.
    let is_unresponsive = !config.has_kubelets() && config.silent_nodes.contains(&facts.node);
    let is_unresponsive = is_unresponsive || config.unconfirmed_pods.contains(&pod.meta.uid);
    if facts.node == Name::EMPTY || is_unresponsive || pod.meta.grace_period_is_zero() {
        return None;
    }
    if is_initial {
        return Some(pod.meta.deletion_timestamp?.max(arrival_time));
    }
    if facts.is_starting(&cluster.names) {
        return Some(arrival_time);
    }
    Some(arrival_time + Duration::from_secs(pod.meta.deletion_grace_period_s?))
}

/// Sends the kubelet's final DELETE, with a grace period of 0 and a UID precondition.
pub(crate) fn confirm_deletion(cluster: &Cluster, key: ObjectKey, uid: Name, send: SendRequest<'_>) {
    let api_version = cluster.kinds.get(key.kind).preferred_api_version();
    let options = DeleteOptions {
        grace_period_s: Some(0),
        uid: Some(uid),
        ..DeleteOptions::default()
    };
    send(Request {
        target: Target::object(key, api_version),
        verb: Verb::Delete(options),
    });
}
