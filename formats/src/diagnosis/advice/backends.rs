//! Admission webhooks and aggregated APIs whose backends do not respond.

use super::{Context, delete};
use crate::diagnosis::cause::{Message, Remedy, RootCause, message};
use crate::diagnosis::command::{api_service, shell_word};
use crate::snapshot::obstacles::{Backend, Obstacle, Webhook};
use kubeloupe_core::analyse::diagnosis::Edit;
use kubeloupe_core::apiserver::HeldRequest;
use kubeloupe_core::controllers::is_operator_finalizer;
use kubeloupe_core::controllers::kinds::API_SERVICE;
use kubeloupe_core::object::{GroupFailure, Name, Object};
use std::sync::Arc;

/// Explains deletions that a failing admission webhook blocks. `roots` are the blocked objects, and `obstacle` lists
/// the requests that the webhook makes fail.
pub(in crate::diagnosis) fn webhook(
    cx: &Context<'_>,
    obstacle: &Obstacle,
    webhook: &Webhook,
    roots: &[Arc<Object>],
) -> RootCause {
    let keys: kubeloupe_core::Set<_> = roots.iter().map(|root| root.key()).collect();
    let namespaces: kubeloupe_core::Set<_> = roots
        .iter()
        .filter(|root| root.meta.namespace == Name::EMPTY)
        .map(|root| root.meta.name)
        .collect();
    let holds = obstacle
        .holds
        .iter()
        .filter(|(object, _)| keys.contains(&object.key()) || namespaces.contains(&object.meta.namespace));
    let conditions = holds
        .clone()
        .map(|(object, _)| cx.conditions(object))
        .find(|messages| !messages.is_empty());
    let title = message!(advice_cause_webhook, webhook = webhook.name);
    let list = "kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o 'custom-columns=KIND:.kind,NAME:.metadata.name,WEBHOOKS:.webhooks[*].name'";
    let mut cause = RootCause::stuck("webhook", title, message!(advice_confirm_backend), Vec::new())
        .with_evidence(conditions.unwrap_or_default());
    let Some(configuration) = &webhook.configuration else {
        (cause.confirm, cause.checks) = (message!(advice_confirm_find_webhook), vec![list.to_owned()]);
        return cause.then(Remedy::manual(message!(advice_fix_webhook), Vec::new()));
    };
    cause.checks = cx.check("get", [configuration], "");
    cause
        .evidence
        .push(message!(advice_evidence_webhook, object = cx.name(configuration)));
    if let Some((namespace, name)) = &webhook.service {
        cause.checks.push(endpoints(namespace, name));
        cause.evidence.extend(backend(webhook.backend, namespace, name));
    }
    let removals = holds
        .filter(|(_, held)| *held == HeldRequest::Update)
        .filter_map(|(object, _)| {
            let finalizers = object
                .meta
                .finalizers
                .iter()
                .copied()
                .filter(|finalizer| is_operator_finalizer(cx.view.text(*finalizer)));
            let finalizers: Vec<Name> = finalizers.collect();
            cause.finalizers.extend(&finalizers);
            (!finalizers.is_empty()).then(|| Edit::RemoveFinalizers {
                object: object.clone(),
                finalizers,
            })
        });
    let removals = Remedy::force(
        message!(advice_force_after_webhook),
        message!(advice_risk_finalizer),
        removals.collect(),
    );
    // Simulate a repaired webhook by deleting its configuration.
    let repaired = |remedy| Remedy {
        assumed: vec![delete(configuration, false)],
        simulated_only_deletion: Some(configuration.key()),
        ..remedy
    };
    cause
        .then(repaired(Remedy::manual(message!(advice_fix_webhook), Vec::new())))
        .then(Remedy::force(
            message!(advice_force_webhook),
            message!(advice_risk_webhook),
            vec![delete(configuration, false)],
        ))
        .then(removals.map(repaired))
}

/// Explains `namespaces` whose deletion is blocked because discovery fails for one group version.
pub(in crate::diagnosis) fn api(
    cx: &Context<'_>,
    failure: GroupFailure,
    namespaces: &[Arc<Object>],
) -> RootCause {
    let group_version = cx.view.text(failure.group_version);
    let name = api_service(group_version);
    let checks = vec![format!(
        "kubectl get {}",
        shell_word(&format!("apiservice/{name}"))
    )];
    let mut cause = RootCause::stuck(
        "api-unavailable",
        message!(advice_cause_api, group = group_version),
        message!(advice_confirm_backend),
        checks,
    );
    let repair = vec![Edit::RepairDiscovery(failure)];
    let mut force = Remedy::force(
        message!(advice_force_api),
        message!(advice_risk_api),
        repair.clone(),
    );
    if let Some(object) = cx.view.named(API_SERVICE, "", &name) {
        let service = &cx.view.fields(object)["spec"]["service"];
        let failed = cx
            .view
            .cluster
            .discovery_failure
            .as_ref()
            .is_some_and(|current| current.affects(failure.group_version));
        cause.evidence.push(if failed {
            message!(advice_evidence_api, name = name)
        } else {
            message!(advice_evidence_api_loses, name = name)
        });
        if let Some((namespace, name)) = service["namespace"].as_str().zip(service["name"].as_str()) {
            cause.checks.push(endpoints(namespace, name));
            cause
                .evidence
                .extend(backend(Backend::of(&cx.view, namespace, name), namespace, name));
        }
        force = force.filter(|_| failed).map(|force| Remedy {
            assumed: vec![delete(object, false)],
            ..force
        });
    } else if let Some(namespace) = cx.view.get(namespaces[0].key()) {
        cause.evidence.extend(cx.conditions(namespace));
    }
    cause
        .then(Remedy::manual(message!(advice_fix_api), repair))
        .then(force.filter(|_| group_version.contains('/')))
}

/// Explains namespace deletions that are blocked because discovery as a whole fails with `error`.
pub(in crate::diagnosis) fn discovery(cx: &Context<'_>, error: Name) -> RootCause {
    let title = message!(advice_cause_discovery, error = cx.view.text(error));
    RootCause::stuck(
        "api-unavailable",
        title,
        message!(advice_confirm_state),
        vec!["kubectl get apiservices".to_owned()],
    )
    .then(Remedy::manual(
        message!(advice_fix_discovery),
        vec![Edit::RepairWholeDiscovery],
    ))
}

/// The command that lists a Service's EndpointSlices.
fn endpoints(namespace: &str, service: &str) -> String {
    format!(
        "kubectl get endpointslices -n {} -l {}",
        shell_word(namespace),
        shell_word(&format!("kubernetes.io/service-name={service}"))
    )
}

/// The evidence that the Service `namespace/name` is missing or has no ready pod.
fn backend(state: Option<Backend>, namespace: &str, name: &str) -> Option<Message> {
    Some(match state? {
        Backend::NoService => message!(advice_evidence_no_service, namespace = namespace, name = name),
        Backend::NoReadyPod => message!(advice_evidence_no_ready_pod, namespace = namespace, name = name),
    })
}
