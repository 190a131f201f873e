//! Two controllers inside the API server. One registers an APIService for each CRD version (upstream:
//! `handleVersionUpdate` in `pkg/controlplane/controller/crdregistration`). The other tracks whether an APIService is
//! available, like kube-aggregator's controller of the `Available` condition.

use crate::controllers::reconcile::{ReconcileContext, Reconciler, kinds::*, placement, pods};
use crate::model::{Actor, ControllerId, Rule};
use crate::object::{CrdFacts, Facts, Name, Object, ObjectKey};
use alloc::format;
use alloc::vec::Vec;
use serde_json::json;

pub(crate) const CRD_REGISTRATION: Reconciler = Reconciler {
    id: ControllerId::CrdRegistration,
    part_of: Some(Actor::ApiServer),
    index_keys: |cx, object| {
        let Facts::Crd(CrdFacts { defines: Some(kind) }) = object.facts else {
            return Vec::from_iter(cx.is_kind(object.kind, API_SERVICE).then(|| object.key()));
        };
        let versions = cx.cluster.kinds.get(kind).versions.clone();
        let keys = versions.iter().filter_map(|version| {
            let (group, version) = cx.text(version.api_version).split_once('/')?;
            cx.key_named(API_SERVICE, Name::EMPTY, &format!("{version}.{group}"))
        });
        keys.collect()
    },
    sync: |cx, key| {
        let api_service = cx.last_known(key).filter(|api_service| {
            cx.label(api_service, "kube-aggregator.kubernetes.io/automanaged") == Some("true")
        })?;
        // Stop unless a CRD defines or defined this group version.
        cx.objects_indexed_under_including_deleted(key).next()?;
        match (cx.objects_indexed_under(key).next(), cx.known_absent_since(key)) {
            (None, None) => cx.delete(Rule("CTL-22"), api_service),
            (Some(_), Some(_)) => cx.recreate(Rule("CTL-22"), api_service),
            _ => {}
        }
        Some(())
    },
    ..Reconciler::DEFAULT
};

pub(crate) const AVAILABILITY: Reconciler = Reconciler {
    id: ControllerId::ApiServiceAvailability,
    part_of: Some(Actor::ApiServer),
    reads: &[
        (API_SERVICE, &["spec.service.name", "spec.service.namespace"]),
        (SERVICE, &["spec.selector"]),
    ],
    // An APIService is indexed under its Service's namespace, by a Service key with an empty name.
    index_keys: |cx, object| {
        if !cx.is_kind(object.kind, API_SERVICE) {
            return Vec::new();
        }
        let namespace_key = backend_service(cx, object).map(|service| ObjectKey {
            name: Name::EMPTY,
            ..service
        });
        namespace_key.into_iter().chain([object.key()]).collect()
    },
    related_keys: |cx, object| {
        let is_watched = cx.is_kind(object.kind, POD) || cx.is_kind(object.kind, SERVICE);
        let namespace_key = cx
            .key(SERVICE, object.meta.namespace, Name::EMPTY)
            .filter(|_| is_watched);
        namespace_key
            .into_iter()
            .flat_map(|key| cx.objects_indexed_under(key))
            .map(Object::key)
            .collect()
    },
    sync: sync_availability,
    ..Reconciler::DEFAULT
};

/// The key of the Service that serves an APIService.
fn backend_service(cx: &mut ReconcileContext<'_>, api_service: &Object) -> Option<ObjectKey> {
    let fields = cx.fields(api_service);
    cx.referenced_key(SERVICE, &fields["spec"]["service"])
}

fn sync_availability(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let (version, group) = cx.text(key.name).split_once('.')?;
    let group_version = cx.intern(&format!("{group}/{version}"));
    let is_discovery_failing = cx
        .cluster
        .discovery_failure
        .as_ref()
        .is_some_and(|failure| failure.affects(group_version));
    let Some(api_service) = cx.get(key) else {
        cx.plan.discovery_change = is_discovery_failing.then_some((group_version, false));
        return None;
    };
    let service = backend_service(cx, api_service)?;
    let is_backend_down = cx.known_absent_since(service).is_some()
        || cx
            .get(service)
            .map_or(cx.is_terminating(service.namespace), |service| {
                has_lost_all_pods(cx, service)
            });
    // Make the APIService available again only if this controller marked it as down, as recorded in the simulation-only
    // field `status.lostBackend`. If the APIService was unavailable from the start, the cause is unknown.
    if is_backend_down != is_discovery_failing
        && (is_backend_down || cx.fields(api_service)["status"]["lostBackend"] == true)
    {
        cx.plan.discovery_change = Some((group_version, is_backend_down));
        let rule = if is_backend_down {
            Rule("CTL-23")
        } else {
            Rule("CTL-24")
        };
        cx.update_fields(
            Some(rule),
            api_service,
            &json!({ "status": { "lostBackend": is_backend_down } }),
        );
    }
    Some(())
}

/// Whether a pod of the Service was deleted and no healthy one is left.
fn has_lost_all_pods(cx: &mut ReconcileContext<'_>, service: &Object) -> bool {
    let Some(selector) = placement::spec_selector(cx, service) else {
        return false;
    };
    let selected_pods = || {
        cx.list_including_deleted(POD, Some(service.meta.namespace))
            .filter(|pod| selector.matches(&pod.meta.labels))
    };
    !selected_pods()
        .filter_map(|pod| cx.get(pod.key()))
        .any(pods::is_healthy)
        && selected_pods().any(|pod| cx.get_active(pod.key()).is_none())
}
