//! Finds the deletions that a snapshot shows to be blocked by something that is not simulated. The simulated
//! controllers would complete these deletions, so the simulated API server is set to fail the requests that would
//! complete them.

use super::policies::{DenyBinding, find_policy_obstacles};
use super::view::{SnapshotView, array_items, str_or_empty};
pub(crate) use super::webhooks::{BackendFailure, Webhook, find_unverified_webhooks};
use kubeloupe_core::Set;
use kubeloupe_core::apiserver::internal::FailingRequest;
use kubeloupe_core::controllers::internal::kinds::{JOB, NAMESPACE, POD, VOLUME, VOLUME_ATTACHMENT};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::internal::{ConditionMessage, ResourceCount};
use kubeloupe_core::object::{Duration, Facts, KindId, KindSource, Name, NamespaceCondition, Object, Time};
use std::sync::Arc;

/// How long a deletion can wait for a built-in controller or a storage driver before it counts as stuck.
pub(crate) const STUCK_THRESHOLD: Duration = Duration::from_secs(300);

pub(crate) const JOB_TRACKING_FINALIZER: &str = "batch.kubernetes.io/job-tracking";

/// Something outside the simulation that blocks deletions.
#[derive(Clone, Debug)]
pub(crate) struct Obstacle {
    pub(crate) kind: ObstacleKind,
    /// The affected objects, each with the type of request that fails for it.
    pub(crate) blocked_requests: Vec<(Arc<Object>, FailingRequest)>,
}

#[derive(Clone, Debug)]
pub(crate) enum ObstacleKind {
    Webhook(Webhook),
    /// An admission policy matches a DELETE that the garbage collector should have completed.
    Policy(DenyBinding),
    /// A namespace's conditions report that deleting its content failed, for a reason other than a failed webhook call.
    ContentError,
    /// A namespace's conditions report remaining objects of these resources, which were not dumped.
    ContentNotInDump(Vec<ResourceCount>),
    /// A released volume, a VolumeAttachment or a stopped pod still has a finalizer that a simulated controller would remove.
    StalledController,
}

impl Obstacle {
    /// The webhook configuration or policy binding that causes the obstacle, if any. Deleting it removes the obstacle.
    pub(crate) fn source(&self) -> Option<&Arc<Object>> {
        match &self.kind {
            ObstacleKind::Webhook(webhook) => webhook.configuration.as_ref(),
            ObstacleKind::Policy(binding) => Some(&binding.binding),
            _ => None,
        }
    }
}

pub(crate) fn find_obstacles(view: &SnapshotView<'_>) -> Vec<Obstacle> {
    let mut obstacles = super::webhooks::find_webhook_obstacles(view);
    obstacles.extend(find_policy_obstacles(view));
    let mut add = |kind, object: &Arc<Object>, request| {
        obstacles.push(Obstacle {
            kind,
            blocked_requests: vec![(object.clone(), request)],
        })
    };
    // Map a kind to its group and resource. Without a CRD the resource name is a guess, so use `None`, which stands for
    // any resource of the group.
    let group_resource = |kind: KindId| {
        let kind = view.cluster.kinds.get(kind);
        (
            kind.group,
            (kind.known_from != KindSource::Objects).then_some(kind.resource),
        )
    };
    let listed_resources: Set<_> = view
        .listed_kinds
        .iter()
        .map(|kind| group_resource(*kind))
        .collect();
    let terminating_namespaces = view.list(NAMESPACE).filter(|object| object.meta.is_deleting());
    let terminating_namespaces: Set<Name> = terminating_namespaces.map(|object| object.meta.name).collect();
    let dumped_resources: Set<_> = view
        .objects()
        .filter(|object| {
            !terminating_namespaces.is_empty() && terminating_namespaces.contains(&object.meta.namespace)
        })
        .map(|object| (object.meta.namespace, group_resource(object.kind)))
        .collect();
    let dumped_finalizers: Set<_> = view
        .objects()
        .filter(|object| object.meta.is_deleting())
        .flat_map(|object| {
            object
                .meta
                .finalizers
                .iter()
                .map(|finalizer| (object.meta.namespace, *finalizer))
        })
        .collect();
    for namespace in view.list(NAMESPACE).filter(|object| object.meta.is_deleting()) {
        if content_error(view, namespace)
            .is_some_and(|error| super::webhooks::webhook_names_in_error(error).next().is_none())
        {
            add(
                ObstacleKind::ContentError,
                namespace,
                FailingRequest::ContentDeletion,
            );
        }
        let all_finalizers_dumped = remaining_finalizers(namespace)
            .all(|finalizer| dumped_finalizers.contains(&(namespace.meta.name, finalizer)));
        let has_resource = |resource| {
            listed_resources.contains(&resource)
                || dumped_resources.contains(&(namespace.meta.name, resource))
        };
        let is_dumped = |resource_count: &&ResourceCount| {
            has_resource((resource_count.group, Some(resource_count.resource)))
                || all_finalizers_dumped && has_resource((resource_count.group, None))
        };
        let undumped_resources: Vec<_> = remaining_resources(namespace)
            .filter(|resource_count| !is_dumped(resource_count))
            .copied()
            .collect();
        if !undumped_resources.is_empty() {
            add(
                ObstacleKind::ContentNotInDump(undumped_resources),
                namespace,
                FailingRequest::Finalize,
            );
        }
    }
    for volume in view
        .list(VOLUME)
        .filter(|object| deletion_age(object) >= STUCK_THRESHOLD)
    {
        if matches!(
            view.fields(volume)["status"]["phase"].as_str(),
            Some("Released" | "Failed")
        ) {
            add(
                ObstacleKind::StalledController,
                volume,
                FailingRequest::ControllerUpdate,
            );
        }
    }
    let stopped_pods = view
        .list(POD)
        .filter(|pod| pod.meta.grace_period_is_zero() && retrying_job(view, pod).is_none());
    for object in stopped_pods
        .chain(view.list(VOLUME_ATTACHMENT))
        .filter(|object| deletion_age(object) >= STUCK_THRESHOLD)
    {
        add(
            ObstacleKind::StalledController,
            object,
            FailingRequest::ControllerUpdate,
        );
    }
    obstacles
}

/// Returns the pod's Job if the namespace is terminating and the Job is waiting to retry the pod's completion index.
/// The Job keeps its finalizer on the pod until a replacement exists, but the namespace rejects new pods (CTL-28).
pub(crate) fn retrying_job<'a>(view: &SnapshotView<'a>, pod: &Object) -> Option<&'a Arc<Object>> {
    let (owner, namespace) = (controller_of(pod)?, view.text(pod.meta.namespace));
    view.get_by_name(NAMESPACE, "", namespace)
        .filter(|namespace| namespace.meta.is_deleting())?;
    let job = view.get_by_name(JOB, namespace, view.text(owner.name))?;
    let (job_fields, pod_fields) = (view.fields(job), view.fields(pod));
    let failure_count =
        str_or_empty(&pod_fields["metadata"]["annotations"]["batch.kubernetes.io/job-index-failure-count"]);
    let has_retries =
        failure_count.parse().unwrap_or(0) < job_fields["spec"]["backoffLimitPerIndex"].as_u64()?;
    let is_running = array_items(&job_fields["status"]["conditions"])
        .iter()
        .all(|condition| condition["status"] != "True" || condition["type"] == "Suspended");
    (job.meta.uid == owner.uid && !job.meta.is_deleting() && has_retries && is_running).then_some(job)
}

/// The time from the object's `deletionTimestamp` to the snapshot. It is negative if that timestamp is still in the
/// future, and zero if the object has none.
pub(crate) fn deletion_age(object: &Object) -> Duration {
    object
        .meta
        .deletion_timestamp
        .map_or(Duration::ZERO, |timestamp| Time::START - timestamp)
}

/// The conditions of a Namespace that are true.
pub(crate) fn true_conditions(namespace: &Object) -> impl Iterator<Item = &NamespaceCondition> {
    let conditions = match &namespace.facts {
        Facts::Namespace(facts) => &facts.conditions[..],
        _ => &[],
    };
    conditions
        .iter()
        .filter(|condition| condition.status == Name::TRUE)
}

fn remaining_resources(namespace: &Object) -> impl Iterator<Item = &ResourceCount> {
    true_conditions(namespace).flat_map(|condition| match &condition.message {
        ConditionMessage::Remaining(counts) => &counts[..],
        _ => &[],
    })
}

/// The finalizers that, according to a Namespace's conditions, remain on the objects in it.
pub(crate) fn remaining_finalizers(namespace: &Object) -> impl Iterator<Item = Name> {
    let counts = true_conditions(namespace).flat_map(|condition| match &condition.message {
        ConditionMessage::Finalizers(counts) => &counts[..],
        _ => &[],
    });
    counts.map(|count| count.finalizer)
}

/// The error with which the API server rejected the deletion of a namespace's content. Messages about remaining content
/// are parsed into other variants, so they do not match.
pub(super) fn content_error<'a>(view: &SnapshotView<'a>, namespace: &Object) -> Option<&'a str> {
    true_conditions(namespace).find_map(|condition| match condition.message {
        ConditionMessage::Text(text) if condition.kind == Name::NAMESPACE_DELETION_CONTENT_FAILURE => {
            Some(view.text(text))
        }
        _ => None,
    })
}
