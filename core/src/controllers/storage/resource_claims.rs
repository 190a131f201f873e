//! The ResourceClaim controller (upstream: `syncPod` and `syncClaim` in `resourceclaim`). Devices are not allocated: a
//! claim is reserved for a new pod as soon as that pod has a node.

use crate::controllers::reconcile::kinds::*;
use crate::controllers::reconcile::{ReconcileContext, Reconciler, json_array, json_str, placement, pods};
use crate::controllers::workloads::{controller_of, controller_reference};
use crate::model::{ControllerId, Rule};
use crate::object::{Facts, List, Name, Object, ObjectKey, PodPhase};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::{Value, json};

pub(crate) const DEVICE_FINALIZER: &str = "resource.kubernetes.io/delete-protection";

const GROUP: &str = RESOURCE_CLAIM.0;
const CLAIM_TEMPLATE: GroupKind = (GROUP, "ResourceClaimTemplate");

/// On a generated claim, the name of its entry in the pod's `spec.resourceClaims`.
const POD_CLAIM_ANNOTATION: &str = "resource.kubernetes.io/pod-claim-name";

/// The longest `generateName` of a claim (`maxBaseLen`).
const MAX_BASE_LENGTH: usize = 57;

const TEMPLATE_FIELDS: &[&str] = &[
    "spec.template.spec.resourceClaims.name",
    "spec.template.spec.resourceClaims.resourceClaimName",
    "spec.template.spec.resourceClaims.resourceClaimTemplateName",
];

pub(crate) const RESOURCE_CLAIMS: Reconciler = Reconciler {
    id: ControllerId::ResourceClaim,
    reads: &[
        (
            POD,
            &[
                "spec.resourceClaims.name",
                "spec.resourceClaims.resourceClaimName",
                "spec.resourceClaims.resourceClaimTemplateName",
            ],
        ),
        (RESOURCE_CLAIM, &["spec.devices!", "status.reservedFor"]),
        (CLAIM_TEMPLATE, &["spec.metadata.labels"]),
        (DEPLOYMENT, TEMPLATE_FIELDS),
        (REPLICA_SET, TEMPLATE_FIELDS),
        (STATEFUL_SET, TEMPLATE_FIELDS),
        (DAEMON_SET, TEMPLATE_FIELDS),
        (REPLICATION_CONTROLLER, TEMPLATE_FIELDS),
        (JOB, TEMPLATE_FIELDS),
    ],
    annotations: &[POD_CLAIM_ANNOTATION],
    finalizers: &[DEVICE_FINALIZER],
    // A claim is also indexed under the pods that own or reserve it.
    index_keys: |cx, object| {
        if matches!(object.facts, Facts::Pod(_)) {
            return Vec::from_iter(uses_devices(&cx.fields(object)["spec"]).then(|| object.key()));
        }
        if !cx.is_kind(object.kind, RESOURCE_CLAIM) {
            return Vec::new();
        }
        let mut keys = reserving_pods(cx, object);
        keys.extend(
            cx.own_or_controller_key(object, POD)
                .filter(|owner| !keys.contains(owner)),
        );
        keys.push(object.key());
        keys
    },
    related_keys: |cx, object| match object.facts {
        Facts::Pod(_) => {
            let indexed = cx.objects_indexed_under(object.key()).map(Object::key);
            indexed.filter(|key| *key != object.key()).collect()
        }
        _ => Vec::new(),
    },
    sync: |cx, key| {
        if cx.is_kind(key.kind, POD) {
            sync_pod(cx, key)
        } else {
            sync_claim(cx, key)
        }
    },
    ..Reconciler::DEFAULT
};

/// The pods for which the claim is reserved, whether or not they exist.
pub(crate) fn reserving_pods(cx: &mut ReconcileContext<'_>, claim: &Object) -> Vec<ObjectKey> {
    let reservations = reservations(cx, claim).unwrap_or_default();
    reservations
        .iter()
        .filter_map(|reservation| reserving_pod(cx, claim, reservation))
        .collect()
}

/// Whether the replacement of `deleted_pod`, which has the pod spec `spec`, may find no device. It is certain to find one
/// only if it can take over the devices that `deleted_pod` frees.
pub(crate) fn may_lack_device(cx: &mut ReconcileContext<'_>, spec: &Value, deleted_pod: &Object) -> bool {
    if !uses_devices(spec) {
        return false;
    }
    let node = cx
        .key(NODE, Name::EMPTY, pods::node_name(deleted_pod))
        .and_then(|key| cx.get_active(key));
    let can_reuse_node = node.is_some_and(|node| {
        cx.fields(node)["spec"]["unschedulable"] != true
            && placement::pod_fits_node(cx, spec, node, &[Name::NO_SCHEDULE, Name::NO_EXECUTE])
    });
    let frees_devices = uses_devices(&cx.initial_fields(deleted_pod)["spec"])
        && cx
            .get(deleted_pod.key())
            .is_none_or(|pod| pod.meta.uid != deleted_pod.meta.uid);
    let loses_source = ["DeviceClass", "ResourceSlice"].into_iter().any(|kind| {
        cx.list_including_deleted((GROUP, kind), None)
            .any(|object| cx.get_active(object.key()).is_none())
    });
    let lacks_claim = json_array(&spec["resourceClaims"]).iter().any(|entry| {
        let (kind, name) = match entry["resourceClaimName"].as_str() {
            Some(name) => (RESOURCE_CLAIM, name),
            None => (CLAIM_TEMPLATE, json_str(&entry["resourceClaimTemplateName"])),
        };
        cx.key_named(kind, deleted_pod.meta.namespace, name)
            .and_then(|key| cx.get_active(key))
            .is_none()
    });
    // A pod that was already waiting may get the freed device first.
    let has_competitor = cx.list(POD, None).any(|pod| {
        cx.is_from_snapshot(pod)
            && pods::phase(pod) == PodPhase::Pending
            && uses_devices(&cx.fields(pod)["spec"])
    });
    !can_reuse_node || !frees_devices || loses_source || lacks_claim || has_competitor
}

fn uses_devices(pod_spec: &Value) -> bool {
    pod_spec["resourceClaims"][0].is_object()
}

/// The claim's `status.reservedFor`. If a snapshot has only its metadata, a generated claim is assumed to be reserved
/// for its pod, and the result for any other claim is `None`.
fn reservations(cx: &mut ReconcileContext<'_>, claim: &Object) -> Option<Vec<Value>> {
    let fields = cx.fields(claim);
    if fields["spec"].is_null() && fields["status"].is_null() && cx.is_from_snapshot(claim) {
        let owner = controller_of(claim).filter(|owner| owner.kind == Name::POD)?;
        return Some(alloc::vec![pod_reservation(cx, owner.name, owner.uid)]);
    }
    Some(json_array(&fields["status"]["reservedFor"]).to_vec())
}

fn pod_reservation(cx: &ReconcileContext<'_>, name: Name, uid: Name) -> Value {
    json!({"resource": "pods", "name": cx.text(name), "uid": cx.text(uid)})
}

/// The pod that a reservation names; `None` for another kind of consumer.
fn reserving_pod(cx: &mut ReconcileContext<'_>, claim: &Object, reservation: &Value) -> Option<ObjectKey> {
    (reservation["resource"] == "pods" && json_str(&reservation["apiGroup"]).is_empty()).then_some(())?;
    cx.key_named(POD, claim.meta.namespace, reservation["name"].as_str()?)
}

/// Whether none of the pod's containers runs or will run (`isPodDone`).
fn is_pod_done(pod: &Object) -> bool {
    pods::has_stopped(pod) || pod.meta.is_deleting() && pods::node_name(pod) == Name::EMPTY
}

/// Creates the pod's missing claims from their templates, and reserves its claims once it has a node.
fn sync_pod(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let pod = cx.get_active(key).filter(|pod| !is_pod_done(pod))?;
    let fields = cx.fields(pod);
    for entry in json_array(&fields["spec"]["resourceClaims"]) {
        let claim = if let Some(name) = entry["resourceClaimName"].as_str() {
            cx.key_named(RESOURCE_CLAIM, key.namespace, name)
                .and_then(|key| cx.get(key))
        } else {
            let generated = cx.objects_indexed_under_including_deleted(key).filter(|claim| {
                pods::is_controlled_by(claim, pod)
                    && cx.fields(claim)["metadata"]["annotations"][POD_CLAIM_ANNOTATION] == entry["name"]
            });
            let generated: Vec<&Object> = generated.collect();
            let existing = generated.iter().find_map(|claim| cx.get(claim.key()));
            // A snapshot may omit the claims of its pods.
            if existing.is_none() && (!generated.is_empty() || !cx.is_from_snapshot(pod)) {
                create_claim(cx, pod, entry);
            }
            existing
        };
        if let Some(claim) = claim.filter(|_| pods::node_name(pod) != Name::EMPTY) {
            reserve(cx, claim, pod);
        }
    }
    Some(())
}

/// Creates the claim for one entry of the pod's `spec.resourceClaims` (`handleClaim`).
fn create_claim(cx: &mut ReconcileContext<'_>, pod: &Object, entry: &Value) -> Option<()> {
    let template_key = cx.key_named(
        CLAIM_TEMPLATE,
        pod.meta.namespace,
        entry["resourceClaimTemplateName"].as_str()?,
    )?;
    let name = generate_name(cx.text(pod.meta.name), json_str(&entry["name"]));
    let key = cx.key_named(RESOURCE_CLAIM, pod.meta.namespace, &name)?;
    // If a snapshot has claims but omits the template, the template is assumed to exist.
    let template_fields = match cx.get(template_key) {
        Some(template) => cx.fields(template),
        None if cx.is_absent(template_key) || !cx.has_seen_kind(key.kind) => return None,
        None => Default::default(),
    };
    let mut claim = cx.new_object(key, &template_fields["spec"]);
    claim.meta.owner_references = List::from_iter([controller_reference(cx.cluster, pod)]);
    let fields =
        json!({"metadata": {"annotations": {POD_CLAIM_ANNOTATION: entry["name"]}}, "spec": {"devices": {}}});
    cx.create(Rule("CTL-40"), claim, &fields);
    Some(())
}

/// The prefix of a generated claim's name. Long names are shortened in proportion. Unlike upstream's, the shortened
/// prefix ends with a dash, which [`ReconcileContext::create`] requires.
fn generate_name(pod_name: &str, entry_name: &str) -> String {
    let length = (pod_name.len() + entry_name.len() + 2).max(MAX_BASE_LENGTH);
    let shorten =
        |name: &str| -> String { name.chars().take(name.len() * MAX_BASE_LENGTH / length).collect() };
    format!("{}-{}-", shorten(pod_name), shorten(entry_name))
}

/// Does what the scheduler does before it binds the pod. It never reserves a terminating claim.
fn reserve(cx: &mut ReconcileContext<'_>, claim: &Object, pod: &Object) -> Option<()> {
    let mut reservations = reservations(cx, claim)?;
    if claim.meta.is_deleting()
        || cx.is_from_snapshot(pod) && cx.is_from_snapshot(claim)
        || reservations
            .iter()
            .any(|reservation| reservation["uid"] == cx.text(pod.meta.uid))
    {
        return None;
    }
    reservations.push(pod_reservation(cx, pod.meta.name, pod.meta.uid));
    cx.add_finalizer(Rule("CTL-41"), claim, DEVICE_FINALIZER);
    cx.update_fields(
        Some(Rule("CTL-41")),
        claim,
        &json!({"status": {"reservedFor": reservations}}),
    );
    Some(())
}

/// Drops the reservations of pods that are gone or done. Without any, the claim loses its finalizer, and is deleted if it
/// was generated for a pod that is done.
fn sync_claim(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let claim = cx.get(key)?;
    let mut reservations = reservations(cx, claim)?;
    let previous_count = reservations.len();
    reservations.retain(|reservation| {
        reserving_pod(cx, claim, reservation).is_none_or(|pod_key| match cx.get(pod_key) {
            Some(pod) => reservation["uid"] == cx.text(pod.meta.uid) && !is_pod_done(pod),
            None => {
                cx.known_absent_since(pod_key).is_none()
                    && !cx
                        .snapshot_gaps
                        .is_some_and(|gaps| gaps.listed.contains(&pod_key.kind))
            }
        })
    });
    let (is_released, is_unused) = (reservations.len() < previous_count, reservations.is_empty());
    if is_released {
        cx.update_fields(
            Some(Rule("CTL-42")),
            claim,
            &json!({"status": {"reservedFor": reservations}}),
        );
    }
    is_unused.then_some(())?;
    if is_released || claim.meta.is_deleting() {
        cx.remove_finalizers(Rule("CTL-42"), claim, |finalizer| finalizer == DEVICE_FINALIZER);
    }
    let owner = cx.own_or_controller_key(claim, POD).and_then(|key| cx.get(key))?;
    (is_pod_done(owner) || !pods::is_controlled_by(claim, owner)).then(|| cx.delete(Rule("CTL-43"), claim))
}
