//! `--field-selector`.

use super::args::{Args, unsupported_error};
use super::client::Client;
use super::jsonpath::{find, plain_text};
use super::manifest::{is_whole, manifest};
use super::{Error, Result};
use kubeloupe_core::controllers::internal::kinds::{NAMESPACE, NODE, POD};
use kubeloupe_core::object::{Facts, KindId, Name, Object};
use serde_json::Value;

const COMMON_FIELDS: [&str; 2] = ["metadata.name", "metadata.namespace"];

/// The fields by which the simulation can select objects of a kind.
pub(super) fn selectable_fields(kind: (&str, &str)) -> impl Iterator<Item = &'static str> + use<> {
    let fields: &[&str] = match kind {
        ("" | "events.k8s.io", "Event") => &[
            "involvedObject.apiVersion",
            "involvedObject.fieldPath",
            "involvedObject.kind",
            "involvedObject.name",
            "involvedObject.namespace",
            "involvedObject.uid",
            "reason",
            "reportingComponent",
            "source",
            "type",
        ],
        POD => &["spec.nodeName", "status.phase"],
        NAMESPACE => &["status.phase"],
        NODE => &["spec.unschedulable"],
        _ => &[],
    };
    COMMON_FIELDS.iter().chain(fields).copied()
}

/// The path of a selectable field that only a whole manifest has, and its value if it is absent.
fn manifest_field<'f>(kind: (&str, &str), field: &'f str) -> Option<(&'f str, &'static str)> {
    match (kind.1, field) {
        ("Pod", "spec.restartPolicy" | "spec.schedulerName" | "spec.serviceAccountName")
        | ("Secret", "type")
        | ("Service", "spec.type") => Some((field, "")),
        ("Pod", "spec.hostNetwork") => Some((field, "false")),
        ("Job", "status.successful") => Some(("status.succeeded", "0")),
        _ => None,
    }
}

/// The fields that a real API server can select by, but whose values are not always kept.
fn is_unsimulated(kind: (&str, &str), field: &str) -> bool {
    matches!(
        (kind.1, field),
        (
            "Pod",
            "spec.restartPolicy" | "spec.schedulerName" | "spec.serviceAccountName" | "spec.hostNetwork"
        ) | (
            "Pod",
            "status.podIP" | "status.podIPs" | "status.nominatedNodeName"
        ) | ("Event", "involvedObject.resourceVersion")
            | ("Secret", "type")
            | ("Service", "spec.type" | "spec.clusterIP")
            | ("ReplicationController", "status.replicas")
            | ("Job", "status.successful")
            | ("CertificateSigningRequest", "spec.signerName")
    )
}

struct Requirement<'a> {
    field: &'a str,
    value: &'a str,
    is_negated: bool,
}

pub(super) struct FieldSelector<'a>(Vec<Requirement<'a>>);

impl<'a> FieldSelector<'a> {
    pub(super) fn parse(client: &Client<'_>, args: &'a Args, kind: KindId) -> Result<Self> {
        let (text, group_kind) = (
            args.string_flag("field-selector").unwrap_or_default(),
            client.group_kind(kind),
        );
        let are_whole = || {
            client
                .context
                .world
                .api()
                .of_kind(kind)
                .all(|object| is_whole(client, object))
        };
        let kind = client.cluster().kinds.get(kind);
        let reject = |cause: String| {
            let version = client.text(kind.preferred_api_version());
            Error::Kubectl(format!(
                "Error from server (BadRequest): Unable to find \"{}{version}, Resource={}\" that match label selector {:?}, field selector {text:?}: {cause}",
                if version.contains('/') { "" } else { "/" },
                client.text(kind.resource),
                args.string_flag("selector").unwrap_or_default(),
            ))
        };
        let requirements = text.split(',').filter(|term| !term.is_empty()).map(|term| {
            let (field, value) = (term.split_once('='))
                .ok_or_else(|| reject(format!("invalid selector: '{text}'; can't understand '{term}'")))?;
            let (field, value, is_negated) = match field.strip_suffix('!') {
                Some(field) => (field, value, true),
                None => (field, value.strip_prefix('=').unwrap_or(value), false),
            };
            if selectable_fields(group_kind).any(|known| known == field)
                || manifest_field(group_kind, field).is_some() && are_whole()
            {
                Ok(Requirement {
                    field,
                    value,
                    is_negated,
                })
            } else if kind.custom || is_unsimulated(group_kind, field) {
                Err(unsupported_error(
                    &format!("--field-selector {field}"),
                    client.context.lang,
                ))
            } else if selectable_fields(group_kind).count() > COMMON_FIELDS.len() {
                Err(reject(format!("field label not supported: {field}")))
            } else {
                Err(reject(format!(
                    r#"{field:?} is not a known field selector: only "metadata.name", "metadata.namespace""#
                )))
            }
        });
        requirements.collect::<Result<_>>().map(FieldSelector)
    }

    pub(super) fn matches(&self, client: &Client<'_>, object: &Object) -> bool {
        let text = |name: Name| client.text(name).to_owned();
        self.matches_values(&|field| match (field, &object.facts) {
            ("metadata.name", _) => text(object.meta.name),
            ("metadata.namespace", _) => text(object.meta.namespace),
            ("spec.nodeName", Facts::Pod(pod)) => text(pod.node),
            // The variants are named as in the API.
            ("status.phase", Facts::Pod(pod)) => format!("{:?}", pod.phase),
            ("status.phase", Facts::Namespace(namespace)) => format!("{:?}", namespace.phase),
            ("spec.unschedulable", Facts::Node(node)) => node.unschedulable.to_string(),
            ("spec.unschedulable", _) => {
                (client.context.world.fields(object)["spec"]["unschedulable"] == true).to_string()
            }
            _ => {
                let (path, absent) =
                    manifest_field(client.group_kind(object.kind), field).unwrap_or_default();
                let manifest = manifest(client, object);
                find(&manifest, &format!(".{path}"))
                    .pop()
                    .map_or(absent.to_owned(), plain_text)
            }
        })
    }

    pub(super) fn matches_event(&self, event: &Value) -> bool {
        self.matches_values(&|field| {
            let path = if field == "source" {
                "source.component"
            } else {
                field
            };
            let value = path.split('.').fold(event, |value, key| &value[key]);
            value.as_str().unwrap_or_default().to_owned()
        })
    }

    fn matches_values(&self, value_of: &dyn Fn(&str) -> String) -> bool {
        (self.0.iter())
            .all(|requirement| (value_of(requirement.field) == requirement.value) != requirement.is_negated)
    }
}
