//! What is known about the objects of common add-ons. Their operators are not simulated.

use super::{Changes, dependents};
use crate::controllers::operators::is_operator_finalizer;
use crate::controllers::reconcile::{
    GroupKind, ReconcileContext, json_array, json_str,
    kinds::{POD, SERVICE},
    values_at_path,
};
use crate::controllers::reconcile::{pods, references};
use crate::controllers::services::routes;
use crate::controllers::workloads::controller_of;
use crate::object::{KindId, Name, Object, ObjectKey};
use alloc::vec::Vec;

const SECRET: GroupKind = ("", "Secret");
const CERTIFICATE: GroupKind = ("cert-manager.io", "Certificate");
const EXTERNAL_SECRET: GroupKind = ("external-secrets.io", "ExternalSecret");
const CONDITION_FIELDS: &[&str] = &["status.conditions.type", "status.conditions.status"];

pub(super) const READS: &[(GroupKind, &[&str])] = &[
    (CERTIFICATE, CONDITION_FIELDS),
    (CERTIFICATE, &["spec.isCA"]),
    ((CERTIFICATE.0, "Issuer"), CONDITION_FIELDS),
    ((CERTIFICATE.0, "ClusterIssuer"), CONDITION_FIELDS),
    (EXTERNAL_SECRET, CONDITION_FIELDS),
    (
        EXTERNAL_SECRET,
        &[
            "spec.target.name",
            "spec.target.template.templateFrom.configMap.name",
            "spec.target.template.templateFrom.secret.name",
        ],
    ),
    ((EXTERNAL_SECRET.0, "SecretStore"), CONDITION_FIELDS),
    ((EXTERNAL_SECRET.0, "ClusterSecretStore"), CONDITION_FIELDS),
];

/// Custom kinds whose deletion destroys no data. Their owner references and the references to them are checked like any
/// others.
#[derive(Debug)]
pub struct AddOnKinds {
    pub group: &'static str,
    /// Separated by spaces.
    pub kinds: &'static str,
    /// Identifies the effect of a deletion in messages.
    pub effect: &'static str,
    /// A repository on GitHub, and a path in it.
    pub source: &'static str,
}

const RECORD: &str = "record";

pub static ADD_ON_KINDS: &[AddOnKinds] = &[
    AddOnKinds {
        group: "monitoring.coreos.com",
        kinds: "ServiceMonitor PodMonitor Probe ScrapeConfig",
        effect: "scraping",
        source: "prometheus-operator/prometheus-operator: Documentation/getting-started/design.md",
    },
    AddOnKinds {
        group: "monitoring.coreos.com",
        kinds: "PrometheusRule AlertmanagerConfig",
        effect: "alerting",
        source: "prometheus-operator/prometheus-operator: Documentation/getting-started/design.md",
    },
    AddOnKinds {
        group: CERTIFICATE.0,
        kinds: "Certificate Issuer ClusterIssuer",
        effect: "renewal",
        source: "cert-manager/cert-manager: internal/controller/certificates/policies",
    },
    AddOnKinds {
        group: CERTIFICATE.0,
        kinds: "CertificateRequest",
        effect: RECORD,
        source: "cert-manager/cert-manager: pkg/controller/certificates/revisionmanager",
    },
    AddOnKinds {
        group: "acme.cert-manager.io",
        kinds: "Order Challenge",
        effect: RECORD,
        source: "cert-manager/cert-manager: pkg/controller/acmechallenges",
    },
    AddOnKinds {
        group: EXTERNAL_SECRET.0,
        kinds: "ExternalSecret SecretStore ClusterSecretStore",
        effect: "refresh",
        source: "external-secrets/external-secrets: pkg/controllers/externalsecret",
    },
];

/// The webhooks whose `ValidateDelete` admits every request (external-secrets/external-secrets: apis/externalsecrets).
pub(super) const WEBHOOKS_ADMITTING_DELETES: [&str; 3] = [
    "validate.externalsecret.external-secrets.io",
    "validate.secretstore.external-secrets.io",
    "validate.clustersecretstore.external-secrets.io",
];

pub(super) fn entry(cx: &ReconcileContext<'_>, kind: KindId) -> Option<&'static AddOnKinds> {
    let kind = cx.cluster.kinds.get(kind);
    let (group, name) = (cx.text(kind.group), cx.text(kind.kind));
    let mut entries = ADD_ON_KINDS.iter();
    entries.find(|entry| entry.group == group && entry.kinds.split(' ').any(|listed| listed == name))
}

/// Whether the object only records an earlier request for a certificate.
pub(super) fn is_record(cx: &ReconcileContext<'_>, object: &Object) -> bool {
    entry(cx, object.kind).is_some_and(|entry| entry.effect == RECORD)
}

/// Whether the object stores an earlier revision of a Helm release: one that is superseded, or that failed before the
/// deployed one (helm/helm: `Status` in pkg/release).
pub(super) fn is_old_helm_revision(cx: &ReconcileContext<'_>, object: &Object) -> bool {
    let version = |object: &Object| cx.label(object, "version")?.parse::<u64>().ok();
    let is_later_and_deployed = |other: &Object| {
        ["owner", "name"]
            .iter()
            .all(|key| cx.label(other, key) == cx.label(object, key))
            && cx.label(other, "status") == Some("deployed")
            && version(object)
                .zip(version(other))
                .is_some_and(|(own, other)| own < other)
    };
    cx.label(object, "owner") == Some("helm")
        && match cx.label(object, "status") {
            Some("superseded") => true,
            Some("failed") => cx
                .list_kind(Some(object.kind), Some(object.meta.namespace))
                .any(is_later_and_deployed),
            _ => false,
        }
}

/// Whether the object stores a revision of a Helm release whose workloads are deleted with it, and of which nothing
/// else remains. Charts put the release's name into the label `app.kubernetes.io/instance`.
pub(super) fn is_of_uninstalled_release(
    cx: &ReconcileContext<'_>,
    changes: &Changes<'_>,
    object: &Object,
) -> bool {
    let (namespace, release) = (object.meta.namespace, cx.label(object, "name"));
    let is_in_release = |other: &Object| {
        other.meta.namespace == namespace && cx.label(other, "app.kubernetes.io/instance") == release
    };
    let is_workload = |other: &Object| {
        references::WORKLOAD_KINDS
            .iter()
            .any(|kind| cx.is_kind(other.kind, *kind))
    };
    let mut kinds = references::WORKLOAD_KINDS.into_iter().chain([
        POD,
        SERVICE,
        SECRET,
        ("", "ConfigMap"),
        routes::INGRESS,
    ]);
    cx.label(object, "owner") == Some("helm")
        && release.is_some()
        && changes
            .permanently_deleted
            .iter()
            .any(|other| is_in_release(other) && is_workload(other))
        && kinds.all(|kind| !cx.list(kind, Some(namespace)).any(is_in_release))
}

/// The kind of the objects that can depend on this one.
pub(super) fn dependent_kind(cx: &ReconcileContext<'_>, object: &Object) -> Option<GroupKind> {
    match entry(cx, object.kind)?.effect {
        _ if cx.is_kind(object.kind, EXTERNAL_SECRET) || cx.is_kind(object.kind, CERTIFICATE) => Some(SECRET),
        "renewal" => Some(CERTIFICATE),
        "refresh" => Some(EXTERNAL_SECRET),
        _ => None,
    }
}

/// Whether the labels of a ready pod say that it runs the operator of `kind`.
fn has_ready_operator(cx: &ReconcileContext<'_>, kind: KindId) -> bool {
    let project = cx.text(cx.cluster.kinds.get(kind).group).trim_end_matches(".io");
    cx.list(POD, None).any(|pod| {
        cx.label(pod, "app.kubernetes.io/name").or(cx.label(pod, "app")) == Some(project)
            && pods::is_healthy(pod)
    })
}

/// The effect of deleting the object, if it is known and harmless. `object` is its initial state.
pub(crate) fn known_effect(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<&'static str> {
    if is_old_helm_revision(cx, object) {
        return Some("rollback");
    }
    let entry = entry(cx, object.kind)?;
    let domain = entry.group.trim_start_matches("acme.");
    let mut finalizers = object.meta.finalizers.iter().map(|name| cx.text(*name));
    // An object that is already terminating may be waiting for an operator that does not work.
    let is_known = !object.meta.is_deleting()
        && finalizers.all(|name| !is_operator_finalizer(name) || name.contains(domain))
        && !leaves_secret_in_use(cx, object);
    let is_recreated = cx.is_kind(object.kind, CERTIFICATE) && cx.controller(object).is_some();
    is_known.then_some(if is_recreated { "reissue" } else { entry.effect })
}

/// Whether the Secret of a deleted Certificate or ExternalSecret may stay in use without being renewed.
fn leaves_secret_in_use(cx: &mut ReconcileContext<'_>, source: &Object) -> bool {
    let (namespace, fields) = (source.meta.namespace, cx.fields(source));
    let name = if cx.is_kind(source.kind, EXTERNAL_SECRET) {
        alloc::string::String::from(
            fields["spec"]["target"]["name"]
                .as_str()
                .unwrap_or(cx.text(source.meta.name)),
        )
    // cert-manager creates the Certificate of an annotated Ingress or Gateway again.
    } else if cx.is_kind(source.kind, CERTIFICATE) && cx.controller(source).is_none() {
        json_str(&fields["spec"]["secretName"]).into()
    } else {
        return false;
    };
    let key = cx.key_named(SECRET, namespace, &name);
    let remains = |key: &ObjectKey| !cx.is_terminating(namespace) && cx.known_absent_since(*key).is_none();
    let Some(secret) = key.filter(remains) else {
        return false;
    };
    let targets = crate::Map::from_iter([(name, alloc::vec![secret])]);
    let mut kinds = references::WORKLOAD_KINDS
        .into_iter()
        .chain([POD, routes::INGRESS]);
    !cx.knows_kind(routes::INGRESS)
        || kinds.any(|kind| {
            cx.list(kind, Some(namespace)).any(|user| {
                routes::certificates(cx, user).contains(&secret)
                    || references::required_objects(cx, user, None)
                        .iter()
                        .any(|(key, _)| *key == secret)
            })
        })
        || dependents::custom_objects(cx).into_iter().any(|user| {
            let fields = cx.fields(user);
            user.key() != source.key()
                && !is_record(cx, user)
                && routes::refers_to(cx, user, &fields["spec"], &targets)
        })
}

/// Whether the condition Ready is true, or `None` if the object does not have it.
fn is_ready(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<bool> {
    let fields = cx.fields(object);
    let mut conditions = json_array(&fields["status"]["conditions"]).iter();
    Some(conditions.find(|condition| condition["type"] == "Ready")?["status"] == "True")
}

/// For each issuer or store of a Certificate or ExternalSecret, whether it is ready, or `None` if the input does not say.
fn provider_states(cx: &mut ReconcileContext<'_>, source: &Object) -> Vec<Option<bool>> {
    let (group, default_kind) = match cx.is_kind(source.kind, CERTIFICATE) {
        true => (CERTIFICATE.0, "Issuer"),
        false => (EXTERNAL_SECRET.0, "SecretStore"),
    };
    let fields = cx.fields(source);
    let paths = [
        "issuerRef",
        "secretStoreRef",
        "data.sourceRef.storeRef",
        "dataFrom.sourceRef.storeRef",
    ];
    let references = paths
        .into_iter()
        .flat_map(|path| values_at_path(&fields["spec"], path));
    let states = references.map(|reference| {
        let kind = reference["kind"].as_str().unwrap_or(default_kind);
        let namespace = if kind == default_kind {
            source.meta.namespace
        } else {
            Name::EMPTY
        };
        let key = cx.key_named((group, kind), namespace, json_str(&reference["name"]))?;
        match cx.get_active(key) {
            Some(provider) => is_ready(cx, provider),
            None => cx.last_known(key).map(|_| false),
        }
    });
    states.collect()
}

/// Whether the Secret that `source` creates again has another content that its users depend on: a generated value, or
/// the key of a certificate authority.
pub(super) fn generates_content(cx: &mut ReconcileContext<'_>, source: ObjectKey) -> bool {
    let fields = cx.get(source).map(|source| cx.fields(source)).unwrap_or_default();
    let paths = [
        "spec.data.sourceRef.generatorRef",
        "spec.dataFrom.sourceRef.generatorRef",
    ];
    fields["spec"]["isCA"] == true || paths.iter().any(|path| !values_at_path(&fields, path).is_empty())
}

/// Whether the input shows that `source` gets its Secret back: its operator runs, and its issuer or stores are ready.
pub(crate) fn is_known_to_restore(cx: &mut ReconcileContext<'_>, source: ObjectKey) -> bool {
    let states = cx
        .get(source)
        .map(|source| provider_states(cx, source))
        .unwrap_or_default();
    !states.is_empty()
        && states.iter().all(|state| *state == Some(true))
        && !generates_content(cx, source)
        && has_ready_operator(cx, source.kind)
}

/// Each deleted Secret that an operator creates again, with the object that makes it do so. External Secrets watches
/// the Secrets that it owns, and cert-manager issues a Certificate again if its Secret does not exist.
pub(crate) fn restored_secrets(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
) -> Vec<(ObjectKey, ObjectKey)> {
    let mut restored = Vec::new();
    for secret in &changes.permanently_deleted {
        if !cx.is_kind(secret.kind, SECRET) || cx.is_terminating(secret.meta.namespace) {
            continue;
        }
        for kind in [EXTERNAL_SECRET, CERTIFICATE] {
            for source in cx.list(kind, Some(secret.meta.namespace)) {
                let fields = cx.fields(source);
                let writes_secret = match kind {
                    CERTIFICATE => fields["spec"]["secretName"] == cx.text(secret.meta.name),
                    _ => controller_of(secret).is_some_and(|owner| owner.uid == source.meta.uid),
                };
                if writes_secret
                    && !source.meta.is_deleting()
                    && is_ready(cx, source) != Some(false)
                    && !provider_states(cx, source).contains(&Some(false))
                {
                    restored.push((secret.key(), source.key()));
                }
            }
        }
    }
    restored
}
