//! Reproduces the API server's error messages.

use super::validation_message::{
    label_error, label_key_errors, label_value_errors, subdomain_error, too_long_error,
};
use crate::wire;
use crate::wire::json::to_json;
use kubeloupe_core::apiserver::internal::NameForm;
use kubeloupe_core::apiserver::{
    Cause, CauseReason, Cluster, DeleteOptions, Field, OwnerPatch, Reason, Request, Status, Verb,
};
use kubeloupe_core::object::{Kind, Name, OwnerReference};
use kubeloupe_core::versions::Switch;

/// The API server's message for a failed request. Where the real message quotes a value of the stored object, such as its
/// UID, that part is omitted.
pub fn status_message(cluster: &Cluster, request: &Request, status: &Status) -> String {
    if status.message != Name::EMPTY {
        return cluster.names.text(status.message).to_owned();
    }
    let formatter = StatusFormatter {
        cluster,
        request,
        kind: cluster.kinds.get(request.target.kind),
    };
    match status.reason {
        None if status.code < 400 => String::new(),
        None => "the server could not find the requested resource".to_owned(),
        Some(reason) => formatter.failure_message(reason, status),
    }
}

struct StatusFormatter<'a> {
    cluster: &'a Cluster,
    request: &'a Request,
    kind: &'a Kind,
}

impl StatusFormatter<'_> {
    fn failure_message(&self, reason: Reason, status: &Status) -> String {
        let object = self.object_description();
        match reason {
            // A create request can fail with NotFound only if its namespace is missing.
            Reason::NotFound if matches!(self.request.verb, Verb::Create(_)) => {
                let namespace = self.text(self.request.target.namespace);
                format!("namespaces \"{namespace}\" not found")
            }
            Reason::NotFound => format!("{object} not found"),
            Reason::AlreadyExists => format!("{object} already exists"),
            Reason::Conflict => match &self.request.verb {
                Verb::Delete(options) => {
                    format!(
                        "Operation cannot be fulfilled on {object}: {}",
                        self.precondition_message(options)
                    )
                }
                _ => format!(
                    "Operation cannot be fulfilled on {object}: the object has been modified; please apply your changes \
                     to the latest version and try again"
                ),
            },
            Reason::Invalid => self.invalid_message(status),
            Reason::Forbidden
                if status
                    .causes
                    .iter()
                    .any(|cause| cause.reason == CauseReason::NamespaceTerminating) =>
            {
                let namespace = self.text(self.request.target.namespace);
                format!(
                    "{object} is forbidden: unable to create new content in namespace {namespace} because it is being \
                     terminated"
                )
            }
            Reason::Forbidden => format!("{object} is forbidden: this namespace may not be deleted"),
            Reason::BadRequest => self.bad_request_message(),
            Reason::UnsupportedMediaType => {
                "the body of the request was in an unknown format - accepted media types include: \
                 application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml"
                    .to_owned()
            }
            Reason::MethodNotAllowed => {
                "the server does not allow this method on the requested resource".to_owned()
            }
            Reason::TooManyRequests => {
                "the server has received too many requests and has asked us to try again later".to_owned()
            }
            Reason::InternalError => "Internal error occurred".to_owned(),
            Reason::Timeout => "Timeout: request did not complete within the allotted timeout".to_owned(),
        }
    }

    fn bad_request_message(&self) -> String {
        let target = &self.request.target;
        match &self.request.verb {
            Verb::Patch(patch) => match (patch.name, patch.namespace) {
                (Some(Name::EMPTY), _) => format!(
                    "the name of the object ({} based on URL) was undeterminable: name must be provided",
                    self.text(target.name)
                ),
                (Some(name), _) if name != target.name => format!(
                    "the name of the object ({}) does not match the name on the URL ({})",
                    self.text(name),
                    self.text(target.name)
                ),
                (_, namespace) => format!(
                    "the namespace of the object ({}) does not match the namespace on the request ({})",
                    self.text(namespace.unwrap_or_default()),
                    self.text(target.namespace)
                ),
            },
            Verb::Create(_) => {
                "the namespace of the provided object does not match the namespace sent on the request"
                    .to_owned()
            }
            _ => "the server rejected our request for an unknown reason".to_owned(),
        }
    }

    /// For example, `widgets.example.com "x"`.
    fn object_description(&self) -> String {
        let resource = self.qualify_with_group(self.kind.resource);
        format!("{resource} \"{}\"", self.text(self.object_name()))
    }

    fn object_name(&self) -> Name {
        match &self.request.verb {
            Verb::Create(create) => create.object.meta.name,
            _ => self.request.target.name,
        }
    }

    fn qualify_with_group(&self, name: Name) -> String {
        match self.text(self.kind.group) {
            "" => self.text(name).to_owned(),
            group => format!("{}.{group}", self.text(name)),
        }
    }

    fn precondition_message(&self, options: &DeleteOptions) -> String {
        match (options.uid, options.resource_version) {
            (Some(uid), None) => format!("Precondition failed: UID in precondition: {}", self.text(uid)),
            (None, Some(version)) => {
                format!("Precondition failed: ResourceVersion in precondition: {version}")
            }
            _ => "Precondition failed".to_owned(),
        }
    }

    fn invalid_message(&self, status: &Status) -> String {
        let subject = match &self.request.verb {
            Verb::Delete(_) | Verb::DeleteCollection(_) => "DeleteOptions.meta.k8s.io \"\"".to_owned(),
            _ => format!(
                "{} \"{}\"",
                self.qualify_with_group(self.kind.kind),
                self.text(self.object_name())
            ),
        };
        let mut messages: Vec<String> = Vec::new();
        for cause in &status.causes {
            // A repeated cause (API-8) is listed once.
            for error in self.cause_messages(cause) {
                let message = format!("{}: {error}", wire::field_path(cause.field));
                if !messages.contains(&message) {
                    messages.push(message);
                }
            }
        }
        match messages.as_slice() {
            // An invalid pod update without causes is a forbidden change to the spec, which `Field` cannot name. Only pods
            // have `graceful` deletion.
            [] if self.kind.graceful && matches!(self.request.verb, Verb::Update(_)) => format!(
                "{subject} is invalid: spec: Forbidden: pod updates may not change spec.nodeName or \
                 spec.terminationGracePeriodSeconds, and may only add to spec.tolerations or change tolerationSeconds"
            ),
            [message] => format!("{subject} is invalid: {message}"),
            messages => format!("{subject} is invalid: [{}]", messages.join(", ")),
        }
    }

    /// The messages for a cause. An invalid label can have several.
    fn cause_messages(&self, cause: &Cause) -> Vec<String> {
        let (label, errors) = match cause.field {
            Field::LabelKey(key) => (key, label_key_errors(self.text(key))),
            Field::LabelValue(value) => (value, label_value_errors(self.text(value))),
            _ => return vec![self.cause_message(cause)],
        };
        let label = self.quoted(label);
        errors
            .into_iter()
            .map(|error| format!("Invalid value: {label}: {error}"))
            .collect()
    }

    fn cause_message(&self, status_cause: &Cause) -> String {
        match (status_cause.reason, status_cause.field) {
            (CauseReason::FieldValueRequired, Field::Name) => {
                "Required value: name or generateName is required".to_owned()
            }
            (CauseReason::FieldValueRequired, _) => "Required value: must not be empty".to_owned(),
            (CauseReason::FieldValueForbidden, Field::Finalizers) => {
                "Forbidden: no new finalizers can be added if the object is being deleted".to_owned()
            }
            (CauseReason::FieldValueForbidden, _) => "Forbidden: field is immutable".to_owned(),
            (CauseReason::FieldValueNotSupported, Field::DryRun) => {
                let dry_run_values = match &self.request.verb {
                    Verb::Delete(options) | Verb::DeleteCollection(options) => {
                        self.json_array(&options.dry_run)
                    }
                    _ => String::new(),
                };
                format!("Unsupported value: {dry_run_values}: supported values: \"All\"")
            }
            (CauseReason::FieldValueNotSupported, _) => format!(
                "Unsupported value: {}: supported values: \"Foreground\", \"Background\", \"Orphan\", \"nil\"",
                self.policy_json()
            ),
            (CauseReason::NamespaceTerminating, _) => {
                format!(
                    "namespace {} is being terminated",
                    self.text(self.request.target.namespace)
                )
            }
            (CauseReason::FieldValueInvalid, field) => self.invalid_value_message(field),
        }
    }

    fn invalid_value_message(&self, field: Field) -> String {
        let owners = self.owners();
        let owner = |index: u32| owners.get(index as usize);
        let (value, detail) = match field {
            Field::Finalizer(index) => (
                self.finalizers()
                    .get(index as usize)
                    .map(|&name| self.quoted(name)),
                "name is neither a standard finalizer name nor is it fully qualified".to_owned(),
            ),
            Field::Finalizers => (
                Some(self.json_array(self.finalizers())),
                "finalizer orphan and foregroundDeletion cannot be both set".to_owned(),
            ),
            Field::OwnerApiVersion(index) => (
                owner(index).map(|owner| self.quoted(owner.api_version)),
                "must be <group>/<version> or <version>".to_owned(),
            ),
            Field::OwnerReference(index) => (
                owner(index).map(|owner| self.owner_json(owner)),
                owner(index).map_or_else(String::new, |owner| {
                    let version = self.text(owner.api_version);
                    let slash = if version.contains('/') { "" } else { "/" };
                    format!(
                        "{slash}{version}, Kind={} is disallowed from being an owner",
                        self.text(owner.kind)
                    )
                }),
            ),
            Field::OwnerReferences => {
                let references: Vec<String> = owners.iter().map(|owner| self.owner_json(owner)).collect();
                (
                    Some(format!("[{}]", references.join(","))),
                    self.multiple_controllers_error(&owners),
                )
            }
            Field::AnyOwnerApiVersion => (Some("\"\"".to_owned()), "version must not be empty".to_owned()),
            Field::AnyOwnerKind => (Some("\"\"".to_owned()), self.empty_field_error("kind")),
            Field::AnyOwnerName => (Some("\"\"".to_owned()), self.empty_field_error("name")),
            Field::AnyOwnerUid => (Some("\"\"".to_owned()), self.empty_field_error("uid")),
            Field::PropagationPolicy => (
                Some(self.policy_json()),
                "orphanDependents and deletionPropagation cannot be both set".to_owned(),
            ),
            Field::Uid => (self.patched_uid(), "field is immutable".to_owned()),
            Field::Name | Field::NameLength => {
                (Some(self.quoted(self.object_name())), self.name_error(field))
            }
            Field::LabelKey(label) | Field::LabelValue(label) => (Some(self.quoted(label)), String::new()),
            Field::Namespace
            | Field::DeletionTimestamp
            | Field::OwnerKind(_)
            | Field::OwnerName(_)
            | Field::OwnerUid(_)
            | Field::DryRun => (None, "field is immutable".to_owned()),
        };
        match value {
            Some(value) => format!("Invalid value: {value}: {detail}"),
            None => format!("Invalid value: {detail}"),
        }
    }

    fn name_error(&self, field: Field) -> String {
        let form = NameForm::for_kind(&self.cluster.names, self.kind);
        let name = self.text(self.object_name());
        match form {
            NameForm::Label if field == Field::NameLength => too_long_error(63, "characters"),
            _ if field == Field::NameLength => too_long_error(253, "characters"),
            NameForm::Label => label_error(name),
            NameForm::PathSegment | NameForm::Unchecked => match name {
                "." | ".." => format!("may not be '{name}'"),
                _ if name.contains('/') => "may not contain '/'".to_owned(),
                _ => "may not contain '%'".to_owned(),
            },
            NameForm::Subdomain => subdomain_error(),
        }
    }

    /// Versions before 1.34 repeat the field name in the message.
    fn empty_field_error(&self, field: &str) -> String {
        if self.cluster.has(Switch::ApiOwnerReferencePlainTexts) {
            "must not be empty".to_owned()
        } else {
            format!("{field} must not be empty")
        }
    }

    fn multiple_controllers_error(&self, owners: &[OwnerReference]) -> String {
        let mut controllers = owners
            .iter()
            .filter(|owner| owner.controller == Some(true))
            .map(|owner| format!("{}/{}", self.text(owner.kind), self.text(owner.name)));
        let (first, second) = (
            controllers.next().unwrap_or_default(),
            controllers.next().unwrap_or_default(),
        );
        format!(
            "Only one reference can have Controller set to true. Found \"true\" in references for {first} and {second}"
        )
    }

    /// The owner references in the request, without the duplicates that the API server drops (API-2).
    fn owners(&self) -> Vec<OwnerReference> {
        let references: &[OwnerReference] = match &self.request.verb {
            Verb::Create(create) => &create.object.meta.owner_references,
            Verb::Patch(patch) => match &patch.owner_references {
                Some(OwnerPatch::Replace(owners)) => owners,
                _ => &[],
            },
            _ => &[],
        };
        let mut owners: Vec<OwnerReference> = Vec::new();
        for owner in references {
            let keeps_duplicates = !self.cluster.has(Switch::ApiDuplicateOwnersDropped);
            if keeps_duplicates || !owners.contains(owner) {
                owners.push(*owner);
            }
        }
        owners
    }

    fn finalizers(&self) -> &[Name] {
        match &self.request.verb {
            Verb::Create(create) => &create.object.meta.finalizers,
            Verb::Patch(patch) => patch.finalizers.as_deref().unwrap_or_default(),
            _ => &[],
        }
    }

    fn patched_uid(&self) -> Option<String> {
        match &self.request.verb {
            Verb::Patch(patch) => patch.uid.map(|uid| self.quoted(uid)),
            _ => None,
        }
    }

    fn policy_json(&self) -> String {
        match &self.request.verb {
            Verb::Delete(options) | Verb::DeleteCollection(options) => {
                options.policy.map_or_else(String::new, |policy| {
                    to_json(&wire::policy(&self.cluster.names, policy))
                })
            }
            _ => String::new(),
        }
    }

    fn owner_json(&self, reference: &OwnerReference) -> String {
        let flag_field = |name: &str, flag: Option<bool>| {
            flag.map_or_else(String::new, |flag| format!(",\"{name}\":{flag}"))
        };
        let quoted = |name: Name| self.quoted(name);
        // Formatted manually to keep the API server's field order.
        format!(
            "{{\"apiVersion\":{},\"kind\":{},\"name\":{},\"uid\":{}{}{}}}",
            quoted(reference.api_version),
            quoted(reference.kind),
            quoted(reference.name),
            quoted(reference.uid),
            flag_field("controller", reference.controller),
            flag_field("blockOwnerDeletion", reference.block_owner_deletion),
        )
    }

    /// Formats names as a JSON array of strings.
    fn json_array(&self, list: &[Name]) -> String {
        let texts: Vec<&str> = list.iter().map(|&name| self.text(name)).collect();
        to_json(&texts)
    }

    fn quoted(&self, name: Name) -> String {
        to_json(self.text(name))
    }

    fn text(&self, name: Name) -> &str {
        self.cluster.names.text(name)
    }
}
