//! The references of Ingresses, routes and other custom resources.

use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, values_at_path};
use crate::object::{KindId, Object, ObjectKey};
use alloc::string::String;
use alloc::vec::Vec;
use serde_json::Value;

pub(crate) const INGRESS: GroupKind = ("networking.k8s.io", "Ingress");
const GATEWAY_GROUP: &str = "gateway.networking.k8s.io";
/// The kinds that send requests to Services.
pub const ROUTE_KINDS: [GroupKind; 7] = [
    INGRESS,
    (GATEWAY_GROUP, "HTTPRoute"),
    (GATEWAY_GROUP, "GRPCRoute"),
    (GATEWAY_GROUP, "TCPRoute"),
    (GATEWAY_GROUP, "TLSRoute"),
    (GATEWAY_GROUP, "UDPRoute"),
    ("route.openshift.io", "Route"),
];

const ADDRESS_FIELDS: &[&str] = &[
    "status.loadBalancer.ingress.ip",
    "status.loadBalancer.ingress.hostname",
];

pub(crate) const READS: &[(GroupKind, &[&str])] = &[
    (
        INGRESS,
        &[
            "spec.defaultBackend.service.name",
            "spec.rules.host",
            "spec.rules.http.paths.backend.service.name",
            "spec.tls.secretName",
        ],
    ),
    (INGRESS, ADDRESS_FIELDS),
    (SERVICE, ADDRESS_FIELDS),
    (ROUTE_KINDS[1], &["spec.hostnames"]),
    (ROUTE_KINDS[2], &["spec.hostnames"]),
    (ROUTE_KINDS[4], &["spec.hostnames"]),
    (
        ROUTE_KINDS[6],
        &[
            "spec.host",
            "spec.to.name",
            "spec.to.weight",
            "spec.alternateBackends.name",
            "spec.alternateBackends.weight",
        ],
    ),
];

/// The built-in kinds that the name of a field can imply.
const IMPLIED_KINDS: [&str; 8] = [
    "Secret",
    "ConfigMap",
    "ServiceAccount",
    "Service",
    "Claim",
    "PriorityClass",
    "RuntimeClass",
    "StorageClass",
];

/// The Services to which an Ingress or a route sends requests. A backend with the weight 0 gets none.
pub(crate) fn backends(cx: &mut ReconcileContext<'_>, route: &Object) -> Vec<ObjectKey> {
    let fields = cx.fields(route);
    let paths = [
        "defaultBackend.service",
        "rules.http.paths.backend.service",
        "rules.backendRefs",
        "to",
        "alternateBackends",
    ];
    let references = paths
        .iter()
        .flat_map(|path| values_at_path(&fields["spec"], path))
        .flat_map(elements);
    let services = references.filter(|reference| {
        matches!(json_str(&reference["kind"]), "" | "Service") && reference["weight"] != 0
    });
    let keys = services.filter_map(|reference| {
        let namespace = reference["namespace"]
            .as_str()
            .map_or(route.meta.namespace, |name| cx.intern(name));
        cx.key_named(SERVICE, namespace, reference["name"].as_str()?)
    });
    keys.collect()
}

/// The Secrets with an Ingress's certificates.
pub(crate) fn certificates(cx: &mut ReconcileContext<'_>, route: &Object) -> Vec<ObjectKey> {
    let fields = cx.fields(route);
    let names = values_at_path(&fields, "spec.tls.secretName")
        .into_iter()
        .map(json_str);
    names
        .filter_map(|name| cx.key_named(("", "Secret"), route.meta.namespace, name))
        .collect()
}

/// The addresses of the load balancer that a Service has, or through which an Ingress is reached.
pub(crate) fn addresses(cx: &mut ReconcileContext<'_>, object: &Object) -> Vec<String> {
    texts_at(&cx.fields(object), ADDRESS_FIELDS)
}

/// The hosts for which a route sends requests to `service`. If no rule names the Service, all of its hosts.
pub(crate) fn hosts(cx: &mut ReconcileContext<'_>, route: &Object, service: ObjectKey) -> Vec<String> {
    let (fields, mut hosts) = (cx.fields(route), Vec::new());
    for rule in json_array(&fields["spec"]["rules"]) {
        let mut backends = values_at_path(rule, "http.paths.backend.service.name").into_iter();
        if route.meta.namespace == service.namespace && backends.any(|name| name == cx.text(service.name)) {
            hosts.append(&mut texts_at(rule, &["host"]));
        }
    }
    match hosts.is_empty() {
        true => texts_at(&fields["spec"], &["rules.host", "hostnames", "host"]),
        false => hosts,
    }
}

fn texts_at(fields: &Value, paths: &[&str]) -> Vec<String> {
    let mut texts = Vec::new();
    for path in paths {
        for value in values_at_path(fields, path) {
            texts.extend(elements(value).iter().filter_map(Value::as_str).map(String::from));
        }
    }
    texts
}

/// Whether a field of a custom resource has the shape of a reference: a name such as `secretName`, or an object such as
/// `issuerRef` that has a `name`.
pub fn is_reference_field(key: &str) -> bool {
    let key = key.strip_suffix('s').unwrap_or(key);
    let stem = key.strip_suffix("Name").unwrap_or(key);
    key.ends_with("Ref")
        || key == "credentialName"
        || IMPLIED_KINDS.iter().any(|kind| ends_with_word(stem, kind))
}

/// Whether the last word of a camel-case name is `word`.
fn ends_with_word(name: &str, word: &str) -> bool {
    name.ends_with(word) || name.eq_ignore_ascii_case(word)
}

/// Whether `value`, a part of the spec of `referrer`, appears to refer to one of `targets`.
pub(crate) fn refers_to(
    cx: &ReconcileContext<'_>,
    referrer: &Object,
    value: &Value,
    targets: &crate::Map<String, Vec<ObjectKey>>,
) -> bool {
    let is_target = |key: &str, reference: &Value| {
        let candidates = targets.get(reference.as_str().unwrap_or(json_str(&reference["name"])));
        candidates.into_iter().flatten().any(|target| {
            let namespace = reference["namespace"]
                .as_str()
                .unwrap_or(cx.text(referrer.meta.namespace));
            let target_namespace = cx.text(target.namespace);
            (namespace.is_empty() || target_namespace.is_empty() || namespace == target_namespace)
                && may_have_kind(cx, key, reference, target.kind)
                && reference["weight"] != 0
        })
    };
    let mut fields = elements(value).iter().filter_map(Value::as_object).flatten();
    fields.any(|(key, value)| {
        is_reference_field(key) && elements(value).iter().any(|reference| is_target(key, reference))
            || refers_to(cx, referrer, value, targets)
    })
}

/// Whether a reference in the field `key` can be to an object of this kind.
fn may_have_kind(cx: &ReconcileContext<'_>, key: &str, reference: &Value, kind: KindId) -> bool {
    let (kind, key) = (cx.cluster.kinds.get(kind), key.to_ascii_lowercase());
    let name = cx.text(kind.kind);
    let implied = IMPLIED_KINDS
        .iter()
        .find(|implied| key.contains(&implied.to_ascii_lowercase()));
    match (reference["kind"].as_str(), implied) {
        (Some(named), _) => named == name,
        (None, Some(implied)) => name.ends_with(implied) || kind.custom && name.contains(implied),
        (None, None) => kind.custom || IMPLIED_KINDS.iter().any(|implied| name.ends_with(implied)),
    }
}

/// The elements of a list, or else the value itself.
fn elements(value: &Value) -> &[Value] {
    match value.is_array() {
        true => json_array(value),
        false => core::slice::from_ref(value),
    }
}
