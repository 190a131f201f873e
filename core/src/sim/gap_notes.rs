//! Notes where a snapshot cannot decide what follows from a client's write.

use super::World;
use super::client::Unsimulated;
use crate::controllers::admission::refusal::counts_only_pods;
use crate::controllers::admission::{LIMIT_RANGE, QUOTA};
use crate::controllers::kinds::{CLAIM, JOB, NODE, POD, REPLICA_SET, REVISION};
use crate::controllers::reconcile::pods;
use crate::controllers::reconcile::references::{Purpose, WORKLOAD_KINDS, pod_template, required_objects};
use crate::controllers::storage::volume_matching::STORAGE_CLASS;
use crate::controllers::storage::volumes;
use crate::controllers::workloads::controller_of;
use crate::controllers::{GroupKind, ReconcileContext};
use crate::object::{Facts, KindId, Name, Object, PodPhase};
use alloc::string::String;
use alloc::vec::Vec;

const ADMISSION_GROUP: &str = "admissionregistration.k8s.io";
/// The kinds that can refuse or change a workload's pods, and that are not simulated in full.
const POLICY_KINDS: [GroupKind; 4] = [
    QUOTA,
    (ADMISSION_GROUP, "MutatingWebhookConfiguration"),
    (ADMISSION_GROUP, "ValidatingAdmissionPolicyBinding"),
    (ADMISSION_GROUP, "ValidatingWebhookConfiguration"),
];

/// The name of a gap, and the kind that it concerns.
type Gap = (&'static str, KindId);

impl World {
    pub(super) fn note_gaps(&mut self, written: &Object) {
        if !self.config.is_snapshot() {
            return;
        }
        let gaps = self.with_reconcile_context(|cx| {
            if written.meta.is_deleting() {
                return Vec::from_iter(deletion_gap(cx, written));
            }
            match cx.is_kind(written.kind, POD)
                || WORKLOAD_KINDS.iter().any(|&kind| cx.is_kind(written.kind, kind))
            {
                true => [policies(cx, written), workload_gaps(cx, written)].concat(),
                false => dependency_gaps(cx, written),
            }
        });
        for (gap, kind) in gaps {
            self.add_note(kind, Unsimulated::Gap(gap));
        }
    }
}

fn is_incomplete(cx: &ReconcileContext<'_>, workload: &Object) -> bool {
    cx.snapshot_gaps
        .is_some_and(|gaps| gaps.incomplete.contains(&workload.meta.uid))
}

fn unknown_kind(cx: &ReconcileContext<'_>, kind: GroupKind) -> Option<Gap> {
    Some((
        "absent",
        cx.cluster.kind_named(kind).filter(|_| !cx.knows_kind(kind))?,
    ))
}

fn policies(cx: &mut ReconcileContext<'_>, workload: &Object) -> Vec<Gap> {
    let (namespace, mut gaps) = (workload.meta.namespace, Vec::new());
    for kind in POLICY_KINDS {
        let found = cx
            .list(kind, (kind.0 != ADMISSION_GROUP).then_some(namespace))
            .find(|policy| {
                let fields = cx.fields(policy);
                // A quota can count pods that the snapshot lacks.
                let used = fields["status"]["used"]["pods"]
                    .as_str()
                    .and_then(|count| count.parse().ok());
                let is_enforced = counts_only_pods(&fields)
                    && used <= Some(cx.list_including_deleted(POD, Some(namespace)).count());
                cx.is_from_snapshot(policy) && !is_enforced
            });
        gaps.extend(found.map(|policy| ("policy", policy.kind)));
    }
    gaps
}

fn workload_gaps(cx: &mut ReconcileContext<'_>, workload: &Object) -> Vec<Gap> {
    let mut gaps = Vec::from_iter(unknown_kind(cx, NODE));
    if cx.fields(workload)["spec"]["volumeClaimTemplates"][0].is_object() {
        gaps.extend(unknown_kind(cx, STORAGE_CLASS));
    }
    if !cx.is_whole(workload) {
        gaps.extend(is_incomplete(cx, workload).then_some(("incomplete", workload.kind)));
        gaps.extend(
            cx.is_kind(workload.kind, JOB)
                .then_some(("command", workload.kind)),
        );
        return gaps;
    }
    for purpose in [Purpose::Scheduling, Purpose::Startup] {
        let required = required_objects(cx, workload, Some(purpose)).into_iter();
        let unknown = required.filter(|&(key, _)| cx.get(key).is_none() && !cx.is_missing(key));
        gaps.extend(unknown.map(|(key, _)| ("absent", key.kind)));
    }
    if cx.list(QUOTA, Some(workload.meta.namespace)).next().is_some() {
        // A LimitRange could supply the requests that the quota needs.
        gaps.extend(unknown_kind(cx, LIMIT_RANGE));
    }
    let fields = cx.fields(workload);
    let node = pod_template(&fields).unwrap_or(&fields)["spec"]["nodeName"].as_str();
    let node = node
        .or(Some(cx.text(pods::node_name(workload))))
        .filter(|name| !name.is_empty())
        .map(String::from);
    let node = node.and_then(|name| cx.key_named(NODE, Name::EMPTY, &name));
    gaps.extend(
        node.filter(|&key| cx.get(key).is_none())
            .map(|key| ("absent", key.kind)),
    );
    gaps.extend(revision_gap(cx, workload));
    gaps
}

/// The snapshot lacks the templates of the revisions that a new set adopts. One of them may have been recognised.
fn revision_gap(cx: &ReconcileContext<'_>, set: &Object) -> Option<Gap> {
    let Facts::RevisedSet(facts) = &set.facts else {
        return None;
    };
    let adopted = cx.list(REVISION, Some(set.meta.namespace)).filter(|revision| {
        cx.is_from_snapshot(revision)
            && facts.spec.selector.matches(&revision.meta.labels)
            && controller_of(revision).is_none_or(|owner| owner.uid == set.meta.uid)
    });
    let mut gap = None;
    for revision in adopted {
        match &revision.facts {
            Facts::Revision(known) if known.data == facts.spec.data => return Some(("hash", set.kind)),
            Facts::Revision(_) => {}
            _ => gap = Some(("revision", set.kind)),
        }
    }
    gap
}

/// An object that is not a workload can be what one has been waiting for.
fn dependency_gaps(cx: &mut ReconcileContext<'_>, object: &Object) -> Vec<Gap> {
    let namespace = Some(object.meta.namespace).filter(|name| *name != Name::EMPTY);
    let pod = cx
        .list(POD, namespace)
        .find(|pod| pods::phase(pod) == PodPhase::Pending && cx.is_from_snapshot(pod));
    let set = cx.list(REPLICA_SET, namespace).find(|set| is_incomplete(cx, set));
    let gaps = [
        pod.map(|pod| ("pending", pod.kind)),
        set.map(|set| ("incomplete", set.kind)),
        unknown_kind(cx, STORAGE_CLASS).filter(|_| cx.is_kind(object.kind, CLAIM)),
    ];
    gaps.into_iter().flatten().collect()
}

fn deletion_gap(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<Gap> {
    let is_held = cx.is_kind(object.kind, CLAIM) && volumes::may_have_unseen_user(cx, object.key());
    is_held.then_some(("users", object.kind))
}
