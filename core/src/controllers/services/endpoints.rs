//! The Endpoints and EndpointSlice controllers (upstream: `syncService` in `endpoint` and `endpointslice`). Only the
//! existence of the Endpoints and EndpointSlice objects is simulated, not the addresses in them.

use crate::controllers::reconcile::{ReconcileContext, Reconciler, kinds::*};
use crate::model::{ControllerId, Rule};
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::{Value, json};

const ENDPOINTS_KIND: GroupKind = ("", "Endpoints");
const SLICE: GroupKind = ("discovery.k8s.io", "EndpointSlice");

pub(crate) const ENDPOINTS: Reconciler = Reconciler {
    id: ControllerId::Endpoints,
    reads: &[(SERVICE, &["spec.selector", "spec.type"])],
    index_keys: |cx, object| {
        let is_watched = cx.is_kind(object.kind, SERVICE) || cx.is_kind(object.kind, ENDPOINTS_KIND);
        Vec::from_iter(
            is_watched
                .then(|| cx.key(SERVICE, object.meta.namespace, object.meta.name))
                .flatten(),
        )
    },
    sync: |cx, key| {
        let endpoints_key = cx.key(ENDPOINTS_KIND, key.namespace, key.name)?;
        if cx.known_absent_since(key).is_some() {
            cx.delete(Rule("CTL-18"), cx.get(endpoints_key)?);
        } else if cx.is_missing_for(endpoints_key, cx.get(key)?) {
            let mut object = cx.new_object(endpoints_key, &Value::Null);
            object.meta.labels = service_with_selector(cx, key)?.meta.labels.clone();
            cx.create(Rule("CTL-19"), object, &Value::Null);
        }
        Some(())
    },
    ..Reconciler::DEFAULT
};

pub(crate) const ENDPOINT_SLICES: Reconciler = Reconciler {
    id: ControllerId::EndpointSlice,
    index_keys: |cx, object| {
        let is_watched =
            cx.is_kind(object.kind, SLICE) || cx.is_whole(object) && cx.is_kind(object.kind, SERVICE);
        Vec::from_iter(cx.own_or_controller_key(object, SERVICE).filter(|_| is_watched))
    },
    sync: |cx, key| {
        let service = service_with_selector(cx, key).filter(|service| !service.meta.is_deleting())?;
        let slices = cx.objects_indexed_under_including_deleted(key);
        let slices = Vec::from_iter(
            slices.filter(|slice| crate::controllers::reconcile::pods::is_controlled_by(slice, service)),
        );
        if slices.is_empty() && cx.is_whole(service) {
            return create_slice(cx, service);
        }
        for slice in slices {
            if cx.known_absent_since(slice.key()).is_some() {
                cx.recreate(Rule("CTL-19"), slice);
            }
        }
        Some(())
    },
    ..Reconciler::DEFAULT
};

fn create_slice(cx: &mut ReconcileContext<'_>, service: &Object) -> Option<()> {
    let name = cx.text(service.meta.name);
    let mut labels = json!({ "endpointslice.kubernetes.io/managed-by": "endpointslice-controller.k8s.io", "kubernetes.io/service-name": name });
    for &(key, value) in service.meta.labels.iter() {
        labels[cx.text(key)] = cx.text(value).into();
    }
    let key = cx.key_named(SLICE, service.meta.namespace, &alloc::format!("{name}-"))?;
    let mut slice = cx.new_object(key, &json!({ "metadata": { "labels": labels } }));
    slice.meta.owner_references = [crate::controllers::workloads::controller_reference(
        cx.cluster, service,
    )]
    .into_iter()
    .collect();
    cx.create(Rule("CTL-19"), slice, &Value::Null);
    Some(())
}

/// The Service, if its endpoints come from a selector.
fn service_with_selector<'a>(cx: &mut ReconcileContext<'a>, key: ObjectKey) -> Option<&'a Object> {
    let service = cx.get(key)?;
    let spec = &cx.fields(service)["spec"];
    (spec["selector"].is_object() && spec["type"] != "ExternalName").then_some(service)
}
