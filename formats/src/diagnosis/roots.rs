//! Finds the root causes of stuck deletions by classifying the leaves and cycles of the [`WaitGraph`].

use super::advice::eviction::UnevictedPod;
use super::advice::storage::{CLAIM_FINALIZER, DEVICE_FINALIZER, VOLUME_FINALIZER};
use super::advice::{
    Context, backends, finalizers, jobs, namespaces, nodes, operators, policies, references, storage,
};
use super::cause::RootCause;
use super::graph::{WaitGraph, terminating_blocker};
use crate::snapshot::obstacles::{
    JOB_TRACKING_FINALIZER, ObstacleKind, STUCK_THRESHOLD, deletion_age, retrying_job, true_conditions,
};
use kubeloupe_core::analyse::diagnosis::{Blocker, Wait};
use kubeloupe_core::apiserver::internal::FailingRequest;
use kubeloupe_core::controllers::internal::is_operator_finalizer;
use kubeloupe_core::controllers::internal::kinds::{CLAIM, NODE, POD, RESOURCE_CLAIM, VOLUME};
use kubeloupe_core::object::{GroupFailure, KindSource, Name, ObjectKey};
use kubeloupe_core::{Map, Set};

/// The end of a chain of [`Wait`]s, each of which is a terminating object and one of its direct blockers. Waits with
/// the same root share one [`RootCause`].
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Root {
    /// A blocker that no simulated controller models, such as a failing webhook, by its index in `Context::obstacles`.
    Obstacle(usize),
    /// No controller removes this finalizer.
    Finalizer(Name),
    /// The deletion is recent, so this finalizer's controller is assumed to be working.
    Finalizing(Name),
    /// The snapshot controller keeps this finalizer for a VolumeSnapshot that is not ready.
    SnapshotNotReady(Name),
    /// Argo CD keeps its finalizer on this object for a reason that the input shows.
    ArgoCdBlocked(Name, ObjectKey),
    /// No controller removes this entry from a Namespace's `spec.finalizers`.
    SpecFinalizer(Name),
    /// This node has failed, or its kubelet does not finish terminating pods.
    Node(Name),
    /// Budgets block a drain, given by its index in `Context::blocked_drains`.
    Drain(usize),
    /// This Job keeps its finalizer on a failed pod until it has retried the pod's completion index.
    JobRetry(ObjectKey),
    /// This pod uses a terminating PersistentVolumeClaim or ResourceClaim. If several pods use the claim, this is the
    /// first of them that is not terminating.
    ClaimInUse(ObjectKey),
    /// A claim keeps its protection finalizer although no pod in the input uses it.
    ClaimUsersUnknown { is_overdue: bool },
    /// A ResourceClaim keeps its finalizer although no pod in the input reserves it.
    DeviceUsersUnknown,
    /// A terminating PersistentVolume is still bound to a claim.
    VolumeBound,
    /// Discovery of one group version fails.
    ApiUnavailable(GroupFailure),
    /// Discovery as a whole fails with this error.
    DiscoveryFailed(Name),
    /// Objects wait for each other. The number only distinguishes cycles.
    Cycle(usize),
    /// This owner waits for dependents that the garbage collector cannot process.
    InvalidDependent(ObjectKey),
    /// Only another DELETE request removes the object.
    Interrupted,
    /// Nothing in the input explains why the object remains.
    Unexplained,
}

/// The causes of `waits` and of the pods that remain on failed nodes (`unevicted_by_node`). Each cause comes with the
/// objects that it blocks.
pub(super) fn find_causes(
    cx: &Context<'_>,
    waits: &[Wait],
    unevicted_by_node: &Map<Name, Vec<UnevictedPod>>,
) -> Vec<(RootCause, Set<ObjectKey>)> {
    let graph = WaitGraph::new(waits);
    let mut blocked_requests: Map<ObjectKey, Vec<(usize, FailingRequest)>> = Map::default();
    for (index, obstacle) in cx.active_obstacles() {
        // Do not treat a stalled controller's missing updates as a cause. The finalizer that the controller leaves in
        // place is reported as the cause instead.
        for (object, request) in obstacle
            .blocked_requests
            .iter()
            .filter(|(_, request)| *request != FailingRequest::ControllerUpdate)
        {
            blocked_requests
                .entry(object.key())
                .or_default()
                .push((index, *request));
        }
    }
    let is_policy = |index: usize| matches!(cx.obstacles[index].kind, ObstacleKind::Policy(_));
    let mut waits_by_root: Map<Root, Vec<&Wait>> = Map::default();
    for object_waits in waits.chunk_by(|wait, next| wait.object.key() == next.object.key()) {
        let failing_requests = blocked_requests
            .get(&object_waits[0].object.key())
            .map_or(&[][..], Vec::as_slice);
        for (index, _) in failing_requests.iter().filter(|(index, _)| !is_policy(*index)) {
            // The webhooks behind one Service fail together, so the first of them stands for all.
            let first = backends::webhooks_with_same_service(cx, *index).next();
            waits_by_root
                .entry(Root::Obstacle(first.map_or(*index, |(index, ..)| index)))
                .or_default()
                .push(&object_waits[0]);
        }
        for wait in object_waits.iter().filter(|wait| {
            terminating_blocker(wait).is_none()
                && !failing_requests
                    .iter()
                    .any(|(_, request)| request_explains_wait(*request, wait))
        }) {
            // A dependent that is not terminating has no waits, so the refusal of its DELETE explains its owner's wait.
            let target_requests = wait
                .target
                .as_ref()
                .and_then(|target| blocked_requests.get(&target.key()));
            let refusals = target_requests.into_iter().flatten().map(|(index, _)| *index);
            let refusals: Vec<usize> = refusals.filter(|index| is_policy(*index)).collect();
            for index in &refusals {
                waits_by_root
                    .entry(Root::Obstacle(*index))
                    .or_default()
                    .push(wait);
            }
            if refusals.is_empty()
                && let Some(root) = find_root(cx, wait, object_waits)
            {
                waits_by_root.entry(root).or_default().push(wait);
            }
        }
    }
    waits_by_root.extend(
        graph
            .cycles()
            .into_iter()
            .enumerate()
            .map(|(index, wait)| (Root::Cycle(index), vec![wait])),
    );
    for node in unevicted_by_node.keys() {
        waits_by_root.entry(Root::Node(*node)).or_default();
    }
    for index in 0..cx.blocked_drains.len() {
        waits_by_root.entry(Root::Drain(index)).or_default();
    }
    let causes = waits_by_root.into_iter().map(|(root, waits)| {
        let unevicted_pods = match root {
            Root::Node(node) => unevicted_by_node.get(&node).map_or(&[][..], Vec::as_slice),
            _ => &[],
        };
        let mut blocked_objects = graph.transitive_waiters(waits.iter().map(|wait| wait.object.key()));
        blocked_objects.extend(unevicted_pods.iter().map(|unevicted_pod| unevicted_pod.pod.key()));
        if let Root::Drain(index) = root {
            blocked_objects.extend(cx.blocked_drains[index].holds.iter().map(|(pod, _)| *pod));
        }
        (build_cause(cx, root, &waits, unevicted_pods), blocked_objects)
    });
    causes.collect()
}

/// Whether `wait` is only a symptom of the failure of `request`.
fn request_explains_wait(request: FailingRequest, wait: &Wait) -> bool {
    match wait.blocker {
        Blocker::Finalizer(_) => request == FailingRequest::Update,
        Blocker::Grace { .. } => request == FailingRequest::Delete,
        Blocker::Controller(_) | Blocker::Condition(_) => true,
        _ => false,
    }
}

/// Finds the root of `wait`. `object_waits` has all waits of the same object. Returns `None` for a wait that has no
/// root of its own, because it ends as soon as another wait ends.
fn find_root(cx: &Context<'_>, wait: &Wait, object_waits: &[Wait]) -> Option<Root> {
    let object = &wait.object;
    let mut pods = object_waits
        .iter()
        .filter_map(|wait| wait.target.as_ref())
        .filter(|target| cx.input.is_kind(target, POD));
    let has_volume_finalizer = || {
        object
            .meta
            .finalizers
            .iter()
            .any(|finalizer| cx.input.text(*finalizer) == VOLUME_FINALIZER)
    };
    let drain_index = cx
        .blocked_drains
        .iter()
        .position(|drain| drain.machine == Some(object.key()));
    Some(match wait.blocker {
        Blocker::Finalizer(finalizer)
            if let Some(index) = drain_index
                && (cx.input.is_kind(object, NODE)
                    || cx.input.text(finalizer).contains("cluster.x-k8s.io")) =>
        {
            Root::Drain(index)
        }
        Blocker::Finalizer(finalizer) => match cx.input.text(finalizer) {
            CLAIM_FINALIZER | DEVICE_FINALIZER if pods.next().is_some() => return None,
            DEVICE_FINALIZER => Root::DeviceUsersUnknown,
            CLAIM_FINALIZER => Root::ClaimUsersUnknown {
                is_overdue: deletion_age(object) >= STUCK_THRESHOLD,
            },
            VOLUME_FINALIZER if object_waits.iter().any(|wait| wait.target.is_some()) => return None,
            VOLUME_FINALIZER
                if cx.input.fields(object)["status"]["phase"]
                    .as_str()
                    .is_some_and(|phase| phase != "Bound") =>
            {
                Root::Unexplained
            }
            VOLUME_FINALIZER => Root::VolumeBound,
            name if !is_operator_finalizer(name)
                && (has_volume_finalizer() || !object.meta.grace_period_is_zero()) =>
            {
                return None;
            }
            JOB_TRACKING_FINALIZER if retrying_job(&cx.input, object).is_some() => {
                Root::JobRetry(retrying_job(&cx.input, object)?.key())
            }
            _ if operators::argo_cd_blocker(cx, finalizer, object).is_some() => {
                Root::ArgoCdBlocked(finalizer, object.key())
            }
            _ if cx.is_finalizing(object) => Root::Finalizing(finalizer),
            _ if !operators::unready_snapshots(cx, finalizer, object).is_empty() => {
                Root::SnapshotNotReady(finalizer)
            }
            _ => Root::Finalizer(finalizer),
        },
        Blocker::SpecFinalizer(finalizer) if cx.is_finalizing(object) => Root::Finalizing(finalizer),
        Blocker::SpecFinalizer(finalizer) => Root::SpecFinalizer(finalizer),
        Blocker::Dependent(_)
            if cx.input.is_kind(object, CLAIM) || cx.input.is_kind(object, RESOURCE_CLAIM) =>
        {
            Root::ClaimInUse(pods.find(|pod| !pod.meta.is_deleting())?.key())
        }
        Blocker::Dependent(_) if cx.input.is_kind(object, VOLUME) => Root::VolumeBound,
        // The kubelet is unresponsive, or has not confirmed the pod's termination long after its grace period.
        Blocker::SilentNode(node) | Blocker::Unconfirmed(node) => Root::Node(node),
        Blocker::Discovery(failure) => Root::ApiUnavailable(failure),
        Blocker::WholeDiscovery(error) => Root::DiscoveryFailed(error),
        Blocker::UnmappedKind { .. } | Blocker::ScopeMismatch(_) | Blocker::Refusal { .. } => {
            Root::InvalidDependent(object.key())
        }
        // `Nothing` means that the object has no finalizers and no grace period. An aggregated API can still have finalizers
        // outside `metadata`, as an OpenShift Project does.
        Blocker::Nothing
            if !matches!(
                cx.input.cluster.kinds.get(object.kind).known_from,
                KindSource::BuiltIn | KindSource::Crd
            ) =>
        {
            Root::Unexplained
        }
        // The conditions of this Namespace show that it still waits, whatever its finalizers say.
        Blocker::Nothing
            if cx.active_obstacles().any(|(_, obstacle)| {
                let mut blocked = obstacle.blocked_requests.iter();
                blocked
                    .any(|(input, _)| input.key() == object.key() && true_conditions(input).next().is_some())
            }) =>
        {
            return None;
        }
        Blocker::Nothing | Blocker::NoNode => Root::Interrupted,
        Blocker::Content { .. } | Blocker::Grace { .. } | Blocker::Deadlock(_) => return None,
        Blocker::Dependent(_)
        | Blocker::Instance(_)
        | Blocker::Condition(_)
        | Blocker::Controller(_)
        | Blocker::NoKubelet => Root::Unexplained,
    })
}

fn build_cause(cx: &Context<'_>, root: Root, waits: &[&Wait], unevicted_pods: &[UnevictedPod]) -> RootCause {
    let mut objects: Vec<_> = waits.iter().map(|wait| wait.object.clone()).collect();
    objects.dedup_by_key(|object| object.key());
    match root {
        Root::Obstacle(index) => {
            let obstacle = &cx.obstacles[index];
            let input_object = || &obstacle.blocked_requests[0].0;
            match &obstacle.kind {
                ObstacleKind::Webhook(webhook) => backends::webhook_cause(cx, index, webhook, &objects),
                ObstacleKind::Policy(binding) => policies::policy_cause(cx, binding, waits),
                ObstacleKind::ContentError => namespaces::content_error_cause(cx, input_object()),
                ObstacleKind::ContentNotInDump(resources) => {
                    namespaces::missing_content_cause(cx, input_object(), resources)
                }
                ObstacleKind::StalledController => finalizers::unexplained_deletion_cause(cx, &objects),
            }
        }
        Root::Finalizer(finalizer) => finalizers::abandoned_finalizer_cause(cx, finalizer, &objects),
        Root::Finalizing(finalizer) => finalizers::pending_finalizer_cause(cx, finalizer, &objects),
        Root::SnapshotNotReady(finalizer) => operators::snapshot_not_ready_cause(cx, finalizer, &objects),
        Root::ArgoCdBlocked(finalizer, _) => operators::argo_cd_blocker_cause(cx, finalizer, &objects),
        Root::SpecFinalizer(finalizer) => namespaces::spec_finalizer_cause(cx, finalizer, &objects),
        Root::Node(node) => nodes::failed_node_cause(cx, node, &objects, unevicted_pods),
        Root::Drain(index) => {
            super::advice::drains::blocked_drain_cause(cx, &cx.blocked_drains[index], waits)
        }
        Root::JobRetry(job) => {
            jobs::job_retry_cause(cx, cx.input.get(job).expect("the Job is in the input"), &objects)
        }
        Root::ClaimInUse(pod) => storage::claim_in_use_cause(
            cx,
            cx.baseline
                .world()
                .api()
                .get(&pod)
                .expect("a wait's target is stored"),
            waits,
        ),
        Root::ClaimUsersUnknown { .. } => storage::claim_users_unknown_cause(cx, &objects),
        Root::DeviceUsersUnknown => storage::device_users_unknown_cause(cx, &objects),
        Root::VolumeBound => storage::volume_bound_cause(cx, &objects),
        Root::ApiUnavailable(failure) => backends::unavailable_api_cause(cx, failure, &objects),
        Root::DiscoveryFailed(error) => backends::discovery_cause(cx, error),
        Root::Cycle(_) => references::deadlock_cause(cx, waits[0]),
        Root::InvalidDependent(_) => references::invalid_dependent_cause(cx, waits),
        Root::Interrupted => finalizers::interrupted_deletion_cause(cx, &objects),
        Root::Unexplained => finalizers::unexplained_deletion_cause(cx, &objects),
    }
}
