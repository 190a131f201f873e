//! Finds admission webhooks that cannot be called, and the deletions in progress that they block. Matching follows
//! the field descriptions in `pkg/apis/admissionregistration/types.go`.

use super::obstacles::{Obstacle, ObstacleKind, content_error};
use super::view::{View, items, string};
use crate::wire::selects;
use kubeloupe_core::apiserver::HeldRequest;
use kubeloupe_core::controllers::kinds::{NAMESPACE, POD, SERVICE};
use kubeloupe_core::controllers::{GroupKind, rule_matches};
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::{Map, Set};
use serde_json::{Value, json};
use std::sync::Arc;

const GROUP: &str = "admissionregistration.k8s.io";

#[derive(Clone, Debug, Default)]
pub(crate) struct Webhook {
    pub(crate) name: String,
    /// `None` if only a namespace's condition names the webhook.
    pub(crate) configuration: Option<Arc<Object>>,
    /// The namespace and name of the Service that serves the webhook.
    pub(crate) service: Option<(String, String)>,
    /// Why that Service cannot respond, if the snapshot shows a reason.
    pub(crate) backend: Option<Backend>,
}

/// Why a Service cannot respond.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Backend {
    NoService,
    NoReadyPod,
}

impl Backend {
    /// Returns why a Service cannot respond, or `None` if the snapshot shows no such reason.
    pub(crate) fn of(view: &View<'_>, namespace: &str, name: &str) -> Option<Self> {
        let Some(service) = view.named(SERVICE, namespace, name) else {
            return covers(view, SERVICE, namespace).then_some(Backend::NoService);
        };
        let selector = json!({ "matchLabels": view.fields(service)["spec"]["selector"].as_object()? });
        let mut pods = view
            .list(POD)
            .filter(|pod| pod.meta.namespace == service.meta.namespace);
        let served = pods.any(|pod| {
            selects(&view.cluster.names, &selector, &pod.meta.labels) && view.ready(pod)["status"] != "False"
        });
        (!served && covers(view, POD, namespace)).then_some(Backend::NoReadyPod)
    }
}

/// Whether the snapshot appears to have all objects of `kind` in `namespace`. It must have at least one object of that
/// kind, either in `namespace` or, if it appears to have been taken with `--all-namespaces`, in any namespace.
fn covers(view: &View<'_>, kind: GroupKind, namespace: &str) -> bool {
    let mut others = view.objects().map(|object| view.text(object.meta.namespace));
    let all_namespaces = view.named(SERVICE, "default", "kubernetes").is_some()
        && others.any(|other| !["", "default"].contains(&other));
    view.list(kind)
        .any(|object| all_namespaces || view.text(object.meta.namespace) == namespace)
}

/// The webhooks that an error message reports as unreachable.
pub(super) fn named_in(error: &str) -> impl Iterator<Item = &str> {
    error
        .split("failed calling webhook \"")
        .skip(1)
        .filter_map(|rest| rest.split('"').next())
}

pub(super) fn find(view: &View<'_>) -> Vec<Obstacle> {
    let terminating = view.list(NAMESPACE).filter(|object| object.meta.is_deleting());
    let terminating: Map<Name, _> = terminating.map(|object| (object.meta.name, object)).collect();
    let affected: Vec<_> = view
        .objects()
        .filter(|object| object.meta.is_deleting() || terminating.contains_key(&object.meta.namespace))
        .collect();
    if affected.is_empty() {
        return Vec::new();
    }
    let mut reported: Map<&str, Set<Name>> = Map::default();
    for namespace in terminating.values() {
        for name in content_error(view, namespace).into_iter().flat_map(named_in) {
            reported.entry(name).or_default().insert(namespace.meta.name);
        }
    }
    let content_holds = |namespaces: Set<Name>| {
        namespaces
            .into_iter()
            .map(|name| (Arc::clone(terminating[&name]), HeldRequest::ContentDeletion))
    };
    let mut found = Vec::new();
    for configuration in view
        .list((GROUP, "MutatingWebhookConfiguration"))
        .chain(view.list((GROUP, "ValidatingWebhookConfiguration")))
    {
        for webhook in items(&view.fields(configuration)["webhooks"]) {
            let (name, service) = (string(&webhook["name"]), &webhook["clientConfig"]["service"]);
            let service = service["namespace"].as_str().zip(service["name"].as_str());
            let backend = service.and_then(|(namespace, name)| Backend::of(view, namespace, name));
            let mut namespaces = reported.remove(name).unwrap_or_default();
            if webhook["failurePolicy"] == "Ignore" || backend.is_none() && namespaces.is_empty() {
                continue;
            }
            let mut holds = Vec::new();
            for &object in &affected {
                if !object.meta.finalizers.is_empty() && intercepts(view, webhook, "UPDATE", object) {
                    holds.push((object.clone(), HeldRequest::Update));
                }
                if intercepts(view, webhook, "DELETE", object) {
                    if !object.meta.is_deleting() {
                        namespaces.insert(object.meta.namespace);
                    } else if !object.meta.grace_period_is_zero() {
                        holds.push((object.clone(), HeldRequest::Delete));
                    }
                }
            }
            holds.extend(content_holds(namespaces));
            let webhook = Webhook {
                name: name.to_owned(),
                configuration: Some(configuration.clone()),
                service: service.map(|(namespace, name)| (namespace.to_owned(), name.to_owned())),
                backend,
            };
            found.push(Obstacle {
                kind: ObstacleKind::Webhook(webhook),
                holds,
            });
        }
    }
    found.extend(reported.into_iter().map(|(name, namespaces)| Obstacle {
        kind: ObstacleKind::Webhook(Webhook {
            name: name.to_owned(),
            ..Webhook::default()
        }),
        holds: content_holds(namespaces).collect(),
    }));
    found
}

/// Whether the API server is certain to call the webhook. CEL is not evaluated, so this is `false` for a webhook with
/// `matchConditions`.
fn intercepts(view: &View<'_>, webhook: &Value, operation: &str, object: &Object) -> bool {
    let names = &view.cluster.names;
    let matches = |rule: &Value| rule_matches(view.cluster, rule, operation, object.kind);
    let selects_namespace = |selector: &Value| {
        let namespace = if view.is(object, NAMESPACE) {
            object.meta.name
        } else {
            object.meta.namespace
        };
        namespace == Name::EMPTY
            || selector.as_object().is_none_or(serde_json::Map::is_empty)
            || view
                .named(NAMESPACE, "", view.text(namespace))
                .is_some_and(|namespace| selects(names, selector, &namespace.meta.labels))
    };
    items(&webhook["matchConditions"]).is_empty()
        && items(&webhook["rules"]).iter().any(matches)
        && selects_namespace(&webhook["namespaceSelector"])
        && selects(names, &webhook["objectSelector"], &object.meta.labels)
}
