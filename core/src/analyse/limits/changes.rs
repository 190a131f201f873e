//! Indexes what a deletion did, so that the checks for behaviour that is not simulated ([`LIMITS`](super::LIMITS))
//! examine only the affected objects.

use super::{ReadinessChange, ServiceImpact};
use crate::controllers::reconcile::pods::workload_of;
use crate::controllers::reconcile::{ReconcileContext, kinds::*, pods};
use crate::object::{Facts, Name, Object, ObjectKey};
use crate::{Map, Set};
use alloc::vec::Vec;

/// The objects that a deletion affected.
#[derive(Default)]
pub(crate) struct Changes<'a> {
    /// The objects whose deletion was requested.
    pub(crate) targets: &'a [ObjectKey],
    /// The initial state of each object that is deleted or terminating.
    pub(crate) deleted: Vec<&'a Object>,
    /// The objects in `deleted` that are not re-created under the same name.
    pub(crate) permanently_deleted: Vec<&'a Object>,
    /// The initial state of each object that remains, but is changed or orphaned.
    pub(crate) changed: Vec<&'a Object>,
    /// The new pods, as they were created.
    pub(crate) created_pods: Vec<&'a Object>,
    /// The deleted objects whose dependents the snapshot may lack.
    pub(crate) with_unseen_dependents: Vec<ObjectKey>,
    /// The APIServices that lose their backend.
    pub(crate) broken_apis: Vec<ObjectKey>,
    /// The Services that lose their pods or routes, or are deleted.
    pub(crate) services: Vec<ServiceImpact>,
    /// The Services and routes that may stop working, although the input does not show that they do.
    pub(crate) possible_outages: Vec<ObjectKey>,
    /// When pods become ready and unready.
    pub(crate) timeline: &'a [ReadinessChange],
    /// Each deleted Secret that a known operator is expected to create again, with the object that makes it do so.
    pub(crate) recreated_secrets: Vec<(ObjectKey, ObjectKey)>,
    /// Those of `recreated_secrets` that the input shows to return with the same content.
    pub(crate) restored_secrets: Vec<(ObjectKey, ObjectKey)>,
    /// The workloads that remain, although one of their pods is deleted.
    pub(crate) disrupted_workloads: Map<ObjectKey, DisruptedWorkload<'a>>,
}

/// A workload that remains, although some of its pods are deleted.
pub(crate) struct DisruptedWorkload<'a> {
    pub(crate) object: &'a Object,
    /// The oldest of the deleted pods.
    pub(crate) oldest_pod: &'a Object,
    /// One of the deleted pods whose Node is removed or cordoned, so that its replacement needs another.
    pub(crate) displaced_pod: Option<&'a Object>,
    /// One of the new pods, preferably one that does not become ready.
    pub(crate) replacement: Option<&'a Object>,
    pub(crate) loses_ready_pod: bool,
    /// Whether the snapshot lacks what is needed to simulate the workload's controller.
    pub(crate) is_incomplete: bool,
}

impl<'a> Changes<'a> {
    /// Indexes the objects that the deletion of `targets` deletes and creates. `cx` has the final state.
    pub(crate) fn new<'s: 'a>(
        cx: &ReconcileContext<'s>,
        targets: &'a [ObjectKey],
        deleted: &mut dyn Iterator<Item = &'a Object>,
        created: &mut dyn Iterator<Item = &'a Object>,
    ) -> Self {
        let mut changes = Changes {
            targets,
            ..Changes::default()
        };
        let mut seen = Set::default();
        for object in deleted.filter(|object| seen.insert(object.meta.uid)) {
            changes.deleted.push(object);
            changes
                .permanently_deleted
                .extend(cx.get_active(object.key()).is_none().then_some(object));
            changes.add_deleted_pod(cx, object);
        }
        for pod in created.filter(|object| matches!(object.facts, Facts::Pod(_))) {
            changes.created_pods.push(pod);
            if let Some(workload) =
                workload_of(cx, pod).and_then(|key| changes.disrupted_workloads.get_mut(&key))
                && workload
                    .replacement
                    .and_then(|earlier| cx.get_active(earlier.key()))
                    .is_none_or(pods::is_healthy)
            {
                workload.replacement = Some(pod);
            }
        }
        changes
    }

    pub(super) fn is_restored(&self, key: ObjectKey) -> bool {
        self.restored_secrets.iter().any(|(secret, _)| *secret == key)
    }

    /// The workloads of a namespace that get a new pod, or would if they were simulated.
    pub(super) fn workloads_replacing_pods(
        &self,
        namespace: Name,
    ) -> impl Iterator<Item = &DisruptedWorkload<'a>> {
        self.disrupted_workloads.values().filter(move |workload| {
            workload.object.meta.namespace == namespace
                && (workload.replacement.is_some() || workload.is_incomplete)
        })
    }

    fn add_deleted_pod<'s: 'a>(&mut self, cx: &ReconcileContext<'s>, pod: &'a Object) -> Option<()> {
        let key = workload_of(cx, pod).filter(|_| !pods::phase(pod).is_finished())?;
        // A Job that fails can be deleted as a result, by its TTL or its CronJob.
        let object = if cx.is_kind(key.kind, JOB) {
            cx.last_known(key)
        } else {
            cx.get_active(key)
        };
        let object = object.filter(|_| !cx.is_terminating(key.namespace))?;
        let workload = self.disrupted_workloads.entry(key).or_insert(DisruptedWorkload {
            object,
            oldest_pod: pod,
            displaced_pod: None,
            replacement: None,
            loses_ready_pod: false,
            is_incomplete: !object.meta.is_deleting()
                && cx.get(key).is_some()
                && cx.snapshot_gaps?.incomplete.contains(&object.meta.uid),
        });
        if pod.meta.creation_timestamp < workload.oldest_pod.meta.creation_timestamp {
            workload.oldest_pod = pod;
        }
        workload.loses_ready_pod |= pods::is_healthy(pod);
        let node = cx.key(NODE, Name::EMPTY, pods::node_name(pod))?;
        let is_cordoned =
            matches!(cx.get(node).map(|node| &node.facts), Some(Facts::Node(facts)) if facts.unschedulable);
        if is_cordoned || cx.known_absent_since(node).is_some() {
            workload.displaced_pod = Some(pod);
        }
        Some(())
    }
}

impl DisruptedWorkload<'_> {
    /// Whether a deleted pod was created before `policy`, and so was never checked against it.
    pub(super) fn has_pod_older_than(&self, policy: &Object) -> bool {
        let created_at = self.oldest_pod.meta.creation_timestamp;
        created_at.is_some() && created_at < policy.meta.creation_timestamp
    }
}
