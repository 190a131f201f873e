//! Admission webhooks and aggregated APIs whose backends do not respond.

use super::{Context, delete_edit};
use crate::diagnosis::cause::{Message, Remedy, RootCause, message};
use crate::diagnosis::command::api_service_name;
use crate::escape::shell_word;
use crate::snapshot::obstacles::{BackendFailure, Obstacle, ObstacleKind, Webhook};
use kubeloupe_core::analyse::diagnosis::Edit;
use kubeloupe_core::apiserver::internal::FailingRequest;
use kubeloupe_core::controllers::internal::is_operator_finalizer;
use kubeloupe_core::controllers::internal::kinds::API_SERVICE;
use kubeloupe_core::object::{GroupFailure, Name, Object, ObjectKey};
use kubeloupe_core::{Map, Set};
use std::sync::Arc;

/// The active obstacles that are webhooks behind the same Service as the obstacle at `index`, including that one.
pub(in crate::diagnosis) fn webhooks_with_same_service<'a>(
    cx: &'a Context<'_>,
    index: usize,
) -> impl Iterator<Item = (usize, &'a Obstacle, &'a Webhook)> {
    let service = match &cx.obstacles[index].kind {
        ObstacleKind::Webhook(webhook) => webhook.service.as_ref(),
        _ => None,
    };
    // Only a webhook with a Service needs a search.
    let candidates = service.map(|_| cx.active_obstacles()).into_iter().flatten();
    let candidates = candidates.chain(service.is_none().then(|| (index, &cx.obstacles[index])));
    candidates.filter_map(move |(other_index, obstacle)| match &obstacle.kind {
        ObstacleKind::Webhook(webhook) if webhook.service.as_ref() == service => {
            Some((other_index, obstacle, webhook))
        }
        _ => None,
    })
}

/// Explains why `webhook`, the obstacle at `index`, and the other webhooks behind its Service block the deletion of
/// `blocked_objects`.
pub(in crate::diagnosis) fn webhook_cause(
    cx: &Context<'_>,
    index: usize,
    webhook: &Webhook,
    blocked_objects: &[Arc<Object>],
) -> RootCause {
    let blocked_keys: Set<_> = blocked_objects.iter().map(|object| object.key()).collect();
    let blocked_namespaces: Set<_> = blocked_objects
        .iter()
        .filter(|object| object.meta.namespace == Name::EMPTY)
        .map(|object| object.meta.name)
        .collect();
    let (mut blocked_requests, mut names, mut seen) = (Vec::new(), Vec::new(), Set::default());
    let mut configurations: Map<ObjectKey, (&Arc<Object>, Vec<&str>)> = Map::default();
    for (_, obstacle, webhook) in webhooks_with_same_service(cx, index) {
        let requests = Vec::from_iter(obstacle.blocked_requests.iter().filter(|(object, _)| {
            blocked_keys.contains(&object.key()) || blocked_namespaces.contains(&object.meta.namespace)
        }));
        if requests.is_empty() {
            continue;
        }
        names.push(webhook.name.as_str());
        if let Some(configuration) = &webhook.configuration {
            let entry = configurations
                .entry(configuration.key())
                .or_insert((configuration, Vec::new()));
            entry.1.push(&webhook.name);
        }
        let is_new =
            |(object, request): &&(Arc<Object>, FailingRequest)| seen.insert((object.key(), *request as u8));
        blocked_requests.extend(requests.into_iter().filter(is_new));
    }
    let condition_evidence = blocked_requests
        .iter()
        .map(|(object, _)| cx.condition_evidence(object))
        .find(|messages| !messages.is_empty());
    let title = match (&names[..], &webhook.service) {
        ([_, _, ..], Some((namespace, name))) => {
            message!(
                advice_cause_webhooks,
                count = names.len().to_string(),
                namespace = namespace,
                name = name
            )
        }
        _ => message!(
            advice_cause_webhook,
            webhook = names.first().copied().unwrap_or(&webhook.name)
        ),
    };
    let list_command = "kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o 'custom-columns=KIND:.kind,NAME:.metadata.name,WEBHOOKS:.webhooks[*].name'";
    let mut cause = RootCause::stuck("webhook", title, message!(advice_confirm_backend), Vec::new())
        .with_evidence(condition_evidence.unwrap_or_default());
    if configurations.is_empty() {
        (cause.confirm_instruction, cause.confirm_commands) = (
            message!(advice_confirm_find_webhook),
            vec![list_command.to_owned()],
        );
        return cause.with_remedy(Remedy::manual(message!(advice_fix_webhook), Vec::new()));
    }
    let objects = Vec::from_iter(configurations.values().map(|(object, _)| *object));
    cause.confirm_commands = cx.read_only_commands("get", objects.iter().copied(), "");
    cause
        .evidence
        .extend(configurations.values().map(|(object, names)| {
            message!(
                advice_evidence_webhook,
                object = cx.display_name(object),
                webhooks = names.join(", ")
            )
        }));
    let deletions = Vec::from_iter(objects.iter().map(|object| delete_edit(object, false)));
    if let Some((namespace, name)) = &webhook.service {
        cause
            .confirm_commands
            .push(endpoint_slices_command(namespace, name));
        cause
            .evidence
            .extend(backend_evidence(webhook.backend_failure, namespace, name));
    }
    let finalizer_removals = blocked_requests
        .into_iter()
        .filter(|(_, request)| *request == FailingRequest::Update)
        .filter_map(|(object, _)| {
            let finalizers = object
                .meta
                .finalizers
                .iter()
                .copied()
                .filter(|finalizer| is_operator_finalizer(cx.input.text(*finalizer)));
            let finalizers: Vec<Name> = finalizers.collect();
            cause.finalizers.extend(&finalizers);
            (!finalizers.is_empty()).then(|| Edit::RemoveFinalizers {
                object: object.clone(),
                finalizers,
            })
        });
    let removal_remedy = Remedy::forced(
        message!(advice_force_after_webhook),
        message!(advice_risk_finalizer),
        finalizer_removals.collect(),
    );
    // Simulate a repaired webhook by deleting its configuration.
    let assume_repaired = |remedy| Remedy {
        assumed_edits: deletions.clone(),
        simulated_only_deletions: configurations.keys().copied().collect(),
        ..remedy
    };
    cause
        .with_remedy(assume_repaired(Remedy::manual(
            message!(advice_fix_webhook),
            Vec::new(),
        )))
        .with_remedy(Remedy::forced(
            message!(advice_force_webhook),
            message!(advice_risk_webhook),
            deletions.clone(),
        ))
        .with_remedy(removal_remedy.map(assume_repaired))
}

/// Explains `namespaces` whose deletion is blocked because discovery fails for one group version.
pub(in crate::diagnosis) fn unavailable_api_cause(
    cx: &Context<'_>,
    failure: GroupFailure,
    namespaces: &[Arc<Object>],
) -> RootCause {
    let group_version = cx.input.text(failure.group_version);
    let name = api_service_name(group_version);
    let checks = vec![format!(
        "kubectl get {}",
        shell_word(&format!("apiservice/{name}"))
    )];
    let mut cause = RootCause::stuck(
        "api-unavailable",
        message!(advice_cause_api_unavailable, group_version = group_version),
        message!(advice_confirm_backend),
        checks,
    );
    let repair_edits = vec![Edit::RepairDiscovery(failure)];
    let mut forced_remedy = Remedy::forced(
        message!(advice_force_api),
        message!(advice_risk_api),
        repair_edits.clone(),
    );
    if let Some(object) = cx.input.get_by_name(API_SERVICE, "", &name) {
        let service = &cx.input.fields(object)["spec"]["service"];
        let is_failing = cx
            .input
            .cluster
            .discovery_failure
            .as_ref()
            .is_some_and(|current_failure| current_failure.affects(failure.group_version));
        cause.evidence.push(if is_failing {
            message!(advice_evidence_api_unavailable, name = name)
        } else {
            message!(advice_evidence_api_backend_deleted, name = name)
        });
        if let Some((namespace, name)) = service["namespace"].as_str().zip(service["name"].as_str()) {
            cause
                .confirm_commands
                .push(endpoint_slices_command(namespace, name));
            cause.evidence.extend(backend_evidence(
                BackendFailure::detect(&cx.input, namespace, name),
                namespace,
                name,
            ));
        }
        forced_remedy = forced_remedy.filter(|_| is_failing).map(|remedy| Remedy {
            assumed_edits: vec![delete_edit(object, false)],
            ..remedy
        });
    } else if let Some(namespace) = cx.input.get(namespaces[0].key()) {
        cause.evidence.extend(cx.condition_evidence(namespace));
    }
    cause
        .with_remedy(Remedy::manual(message!(advice_fix_api), repair_edits))
        .with_remedy(forced_remedy.filter(|_| group_version.contains('/')))
}

/// Explains namespace deletions that are blocked because discovery as a whole fails with `error`.
pub(in crate::diagnosis) fn discovery_cause(cx: &Context<'_>, error: Name) -> RootCause {
    let title = message!(advice_cause_discovery, error = cx.input.text(error));
    RootCause::stuck(
        "api-unavailable",
        title,
        message!(advice_confirm_state),
        vec!["kubectl get apiservices".to_owned()],
    )
    .with_remedy(Remedy::manual(
        message!(advice_fix_discovery),
        vec![Edit::RepairWholeDiscovery],
    ))
}

/// The command that lists a Service's EndpointSlices.
pub(super) fn endpoint_slices_command(namespace: &str, service: &str) -> String {
    format!(
        "kubectl get endpointslices -n {} -l {}",
        shell_word(namespace),
        shell_word(&format!("kubernetes.io/service-name={service}"))
    )
}

/// The evidence that the Service `namespace/name` is missing or has no ready pod.
fn backend_evidence(failure: Option<BackendFailure>, namespace: &str, name: &str) -> Option<Message> {
    Some(match failure? {
        BackendFailure::NoService => message!(advice_evidence_no_service, namespace = namespace, name = name),
        BackendFailure::NoReadyPod => {
            message!(advice_evidence_no_ready_pod, namespace = namespace, name = name)
        }
    })
}
