//! Finds admission webhooks that cannot be called, and the deletions in progress that they block. Matching follows
//! the field descriptions in `pkg/apis/admissionregistration/types.go`.

use super::obstacles::{Obstacle, ObstacleKind, content_error};
use super::view::{SnapshotView, array_items, str_or_empty};
use crate::wire::selector_matches;
use kubeloupe_core::apiserver::internal::FailingRequest;
use kubeloupe_core::controllers::internal::kinds::{NAMESPACE, POD, SERVICE};
use kubeloupe_core::controllers::internal::{GroupKind, rule_matches};
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::{Map, Set};
use serde_json::{Value, json};
use std::sync::Arc;

pub(super) const ADMISSION_GROUP: &str = "admissionregistration.k8s.io";

#[derive(Clone, Debug, Default)]
pub(crate) struct Webhook {
    pub(crate) name: String,
    /// `None` if only a namespace's condition names the webhook.
    pub(crate) configuration: Option<Arc<Object>>,
    /// The namespace and name of the Service that serves the webhook.
    pub(crate) service: Option<(String, String)>,
    /// Why that Service cannot respond, if the snapshot shows a reason.
    pub(crate) backend_failure: Option<BackendFailure>,
}

/// Why a Service cannot respond.
#[derive(Clone, Copy, Debug)]
pub(crate) enum BackendFailure {
    NoService,
    NoReadyPod,
}

impl BackendFailure {
    /// Returns why a Service cannot respond, or `None` if the snapshot shows no such reason.
    pub(crate) fn detect(view: &SnapshotView<'_>, namespace: &str, name: &str) -> Option<Self> {
        let Some(service) = view.get_by_name(SERVICE, namespace, name) else {
            return has_all_objects(view, SERVICE, namespace).then_some(BackendFailure::NoService);
        };
        (!has_ready_pod(view, service)? && has_all_objects(view, POD, namespace))
            .then_some(BackendFailure::NoReadyPod)
    }
}

/// Whether the Service selects a ready pod of the snapshot. Returns `None` if it has no selector.
fn has_ready_pod(view: &SnapshotView<'_>, service: &Object) -> Option<bool> {
    let selector = json!({ "matchLabels": view.fields(service)["spec"]["selector"].as_object()? });
    let mut pods = view
        .list(POD)
        .filter(|pod| pod.meta.namespace == service.meta.namespace);
    Some(pods.any(|pod| {
        selector_matches(&view.cluster.names, &selector, &pod.meta.labels)
            && view.ready_condition(pod)["status"] != "False"
    }))
}

fn configurations<'a>(view: &SnapshotView<'a>) -> impl Iterator<Item = &'a Arc<Object>> {
    view.list((ADMISSION_GROUP, "MutatingWebhookConfiguration"))
        .chain(view.list((ADMISSION_GROUP, "ValidatingWebhookConfiguration")))
}

/// A webhook with the failurePolicy `Fail` whose backend the snapshot does not show to be ready.
pub(crate) struct UnverifiedWebhook<'a> {
    pub(crate) configuration: &'a Arc<Object>,
    /// The namespace and name of its Service. `None` if it is called by URL.
    pub(crate) service: Option<(String, String)>,
    pub(crate) is_service_in_input: bool,
    fields: Value,
}

impl UnverifiedWebhook<'_> {
    pub(crate) fn name(&self) -> &str {
        str_or_empty(&self.fields["name"])
    }

    /// Whether the API server calls the webhook, unless its `matchConditions` prevent that.
    pub(crate) fn can_intercept(&self, view: &SnapshotView<'_>, operation: &str, object: &Object) -> bool {
        matches_request(view, &self.fields, operation, object)
    }
}

pub(crate) fn find_unverified_webhooks<'a>(view: &SnapshotView<'a>) -> Vec<UnverifiedWebhook<'a>> {
    let mut unverified = Vec::new();
    for configuration in configurations(view) {
        for webhook in array_items(&view.fields(configuration)["webhooks"]) {
            let service = &webhook["clientConfig"]["service"];
            let service = service["namespace"].as_str().zip(service["name"].as_str());
            let stored_service =
                service.and_then(|(namespace, name)| view.get_by_name(SERVICE, namespace, name));
            if webhook["failurePolicy"] != "Ignore"
                && stored_service.and_then(|service| has_ready_pod(view, service)) != Some(true)
            {
                unverified.push(UnverifiedWebhook {
                    configuration,
                    service: service.map(|(namespace, name)| (namespace.to_owned(), name.to_owned())),
                    is_service_in_input: stored_service.is_some(),
                    fields: webhook.clone(),
                });
            }
        }
    }
    unverified
}

/// Whether the snapshot appears to have all objects of `kind` in `namespace`. It must have at least one object of that
/// kind, either in `namespace` or, if it appears to have been taken with `--all-namespaces`, in any namespace.
fn has_all_objects(view: &SnapshotView<'_>, kind: GroupKind, namespace: &str) -> bool {
    let mut namespaces = view.objects().map(|object| view.text(object.meta.namespace));
    let covers_all_namespaces = view.get_by_name(SERVICE, "default", "kubernetes").is_some()
        && namespaces.any(|other| !["", "default"].contains(&other));
    view.list(kind)
        .any(|object| covers_all_namespaces || view.text(object.meta.namespace) == namespace)
}

/// The webhooks that an error message reports as unreachable.
pub(super) fn webhook_names_in_error(error: &str) -> impl Iterator<Item = &str> {
    error
        .split("failed calling webhook \"")
        .skip(1)
        .filter_map(|rest| rest.split('"').next())
}

pub(super) fn find_webhook_obstacles(view: &SnapshotView<'_>) -> Vec<Obstacle> {
    let terminating_namespaces = view.list(NAMESPACE).filter(|object| object.meta.is_deleting());
    let terminating_namespaces: Map<Name, _> = terminating_namespaces
        .map(|object| (object.meta.name, object))
        .collect();
    let affected_objects: Vec<_> = view
        .objects()
        .filter(|object| {
            object.meta.is_deleting() || terminating_namespaces.contains_key(&object.meta.namespace)
        })
        .collect();
    if affected_objects.is_empty() {
        return Vec::new();
    }
    let mut namespaces_by_webhook: Map<&str, Set<Name>> = Map::default();
    for namespace in terminating_namespaces.values() {
        for name in content_error(view, namespace)
            .into_iter()
            .flat_map(webhook_names_in_error)
        {
            namespaces_by_webhook
                .entry(name)
                .or_default()
                .insert(namespace.meta.name);
        }
    }
    let blocked_content_deletions = |namespaces: Set<Name>| {
        namespaces.into_iter().map(|name| {
            (
                Arc::clone(terminating_namespaces[&name]),
                FailingRequest::ContentDeletion,
            )
        })
    };
    let mut obstacles = Vec::new();
    for configuration in configurations(view) {
        for webhook in array_items(&view.fields(configuration)["webhooks"]) {
            let (name, service) = (
                str_or_empty(&webhook["name"]),
                &webhook["clientConfig"]["service"],
            );
            let service = service["namespace"].as_str().zip(service["name"].as_str());
            let backend_failure =
                service.and_then(|(namespace, name)| BackendFailure::detect(view, namespace, name));
            let mut blocked_namespaces = namespaces_by_webhook.swap_remove(name).unwrap_or_default();
            if webhook["failurePolicy"] == "Ignore"
                || backend_failure.is_none() && blocked_namespaces.is_empty()
            {
                continue;
            }
            let mut blocked_requests = Vec::new();
            for &object in &affected_objects {
                if !object.meta.finalizers.is_empty() && intercepts(view, webhook, "UPDATE", object) {
                    blocked_requests.push((object.clone(), FailingRequest::Update));
                }
                if intercepts(view, webhook, "DELETE", object) {
                    if !object.meta.is_deleting() {
                        blocked_namespaces.insert(object.meta.namespace);
                    } else if !object.meta.grace_period_is_zero() {
                        blocked_requests.push((object.clone(), FailingRequest::Delete));
                    }
                }
            }
            blocked_requests.extend(blocked_content_deletions(blocked_namespaces));
            let webhook = Webhook {
                name: name.to_owned(),
                configuration: Some(configuration.clone()),
                service: service.map(|(namespace, name)| (namespace.to_owned(), name.to_owned())),
                backend_failure,
            };
            obstacles.push(Obstacle {
                kind: ObstacleKind::Webhook(webhook),
                blocked_requests,
            });
        }
    }
    obstacles.extend(
        namespaces_by_webhook
            .into_iter()
            .map(|(name, namespaces)| Obstacle {
                kind: ObstacleKind::Webhook(Webhook {
                    name: name.to_owned(),
                    ..Webhook::default()
                }),
                blocked_requests: blocked_content_deletions(namespaces).collect(),
            }),
    );
    obstacles
}

/// Whether the API server is certain to call the webhook. CEL is not evaluated, so this is `false` for a webhook with
/// `matchConditions`.
fn intercepts(view: &SnapshotView<'_>, webhook: &Value, operation: &str, object: &Object) -> bool {
    array_items(&webhook["matchConditions"]).is_empty() && matches_request(view, webhook, operation, object)
}

fn matches_request(view: &SnapshotView<'_>, webhook: &Value, operation: &str, object: &Object) -> bool {
    let matches_rule = |rule: &Value| rule_matches(view.cluster, rule, operation, object.kind);
    array_items(&webhook["rules"]).iter().any(matches_rule) && selectors_match(view, webhook, object)
}

/// Whether the snapshot shows that `object` matches the `namespaceSelector` and `objectSelector` of `matcher`.
pub(super) fn selectors_match(view: &SnapshotView<'_>, matcher: &Value, object: &Object) -> bool {
    let names = &view.cluster.names;
    let selects_namespace = |selector: &Value| {
        let namespace = if view.is_kind(object, NAMESPACE) {
            object.meta.name
        } else {
            object.meta.namespace
        };
        namespace == Name::EMPTY
            || selector.as_object().is_none_or(serde_json::Map::is_empty)
            || view
                .get_by_name(NAMESPACE, "", view.text(namespace))
                .is_some_and(|namespace| selector_matches(names, selector, &namespace.meta.labels))
    };
    selects_namespace(&matcher["namespaceSelector"])
        && selector_matches(names, &matcher["objectSelector"], &object.meta.labels)
}
