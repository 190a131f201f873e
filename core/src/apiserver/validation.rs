//! Validation of metadata and `DeleteOptions`. Each function reports its errors as `Status` causes.

use crate::model::{Cluster, DeleteOptions, Policy};
use crate::object::{Cause, CauseReason, Field, KindId, Name, Names, Object, ObjectMeta, OwnerReference};
use crate::versions::Switch;
use alloc::vec::Vec;

/// Validates `DeleteOptions` (API-5, API-8).
pub(super) fn validate_delete_options(names: &Names, options: &DeleteOptions) -> Vec<Cause> {
    let mut causes = Vec::new();
    if options.orphan_dependents.is_some() && options.policy.is_some() {
        causes.push(invalid(Field::PropagationPolicy));
    }
    if matches!(options.policy, Some(Policy::Unknown(_))) {
        causes.push(cause(
            CauseReason::FieldValueNotSupported,
            Field::PropagationPolicy,
        ));
    }
    if options.dry_run.iter().any(|&value| names.text(value) != "All") {
        causes.push(cause(CauseReason::FieldValueNotSupported, Field::DryRun));
    }
    causes
}

/// Validates a new object (API-8).
pub(super) fn validate_create(cluster: &Cluster, object: &Object) -> Vec<Cause> {
    let mut causes = Vec::new();
    if object.meta.name == Name::EMPTY {
        causes.push(cause(CauseReason::FieldValueRequired, Field::Name));
    } else {
        validate_name(cluster, object.kind, object.meta.name, &mut causes);
    }
    validate_labels(&cluster.names, &object.meta.labels, &[], &mut causes);
    validate_metadata(cluster, object.kind, &object.meta, &mut causes);
    causes
}

/// Validates an update from `old` to `new` (API-4, API-8).
pub(super) fn validate_update(cluster: &Cluster, old: &Object, new: &Object) -> Vec<Cause> {
    let mut causes = Vec::new();
    validate_labels(&cluster.names, &new.meta.labels, &old.meta.labels, &mut causes);
    validate_metadata(cluster, new.kind, &new.meta, &mut causes);
    if cluster.kinds.get(new.kind).custom {
        // Upstream validates the metadata of a custom resource three times, so repeat these checks to report the same
        // causes. Upstream checks finalizer names only once.
        for _ in 0..2 {
            validate_owner_references(cluster, &new.meta.owner_references, &mut causes);
            validate_immutable_fields(&old.meta, &new.meta, &mut causes);
        }
    } else {
        validate_immutable_fields(&old.meta, &new.meta, &mut causes);
    }
    causes
}

fn validate_metadata(cluster: &Cluster, kind: KindId, meta: &ObjectMeta, causes: &mut Vec<Cause>) {
    validate_owner_references(cluster, &meta.owner_references, causes);
    validate_finalizers(cluster, kind, &meta.finalizers, causes);
}

/// The format required of a kind's object names (upstream: the `ValidateNameFunc` passed to `ValidateObjectMeta`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NameForm {
    /// A DNS subdomain. Almost all kinds use this.
    Subdomain,
    /// A DNS label. Namespaces use this.
    Label,
    /// Any valid URL path segment. The RBAC kinds use this.
    PathSegment,
    /// Not validated, because the format depends on the Kubernetes version or on fields that are not simulated.
    Unchecked,
}

impl NameForm {
    pub fn for_kind(names: &Names, kind: &crate::object::Kind) -> Self {
        match (names.text(kind.group), names.text(kind.kind)) {
            ("", "Namespace") => NameForm::Label,
            ("", "Service") | ("networking.k8s.io", "IPAddress") => NameForm::Unchecked,
            ("rbac.authorization.k8s.io", _) => NameForm::PathSegment,
            _ => NameForm::Subdomain,
        }
    }

    pub fn has_valid_length(self, name: &str) -> bool {
        match self {
            NameForm::Subdomain => name.len() <= 253,
            NameForm::Label => name.len() <= 63,
            NameForm::PathSegment | NameForm::Unchecked => true,
        }
    }

    /// Returns whether the name's characters are valid, ignoring its length.
    pub fn has_valid_syntax(self, name: &str) -> bool {
        match self {
            NameForm::Subdomain => has_subdomain_syntax(name),
            NameForm::Label => has_dns_label_syntax(name),
            NameForm::PathSegment => !matches!(name, "." | "..") && !name.contains(['/', '%']),
            NameForm::Unchecked => true,
        }
    }
}

/// Validates a name's length and syntax.
fn validate_name(cluster: &Cluster, kind: KindId, name: Name, causes: &mut Vec<Cause>) {
    let (names, text) = (&cluster.names, cluster.names.text(name));
    let form = NameForm::for_kind(names, cluster.kinds.get(kind));
    if !form.has_valid_length(text) {
        causes.push(invalid(Field::NameLength));
    }
    if !form.has_valid_syntax(text) {
        causes.push(invalid(Field::Name));
    }
}

/// Validates the labels that are not already stored. Each error in a key or value gets its own cause.
fn validate_labels(names: &Names, labels: &[(Name, Name)], stored: &[(Name, Name)], causes: &mut Vec<Cause>) {
    for label in labels.iter().filter(|label| !stored.contains(label)) {
        let (key, value) = (names.text(label.0), names.text(label.1));
        let value_errors =
            usize::from(value.len() > 63) + usize::from(!value.is_empty() && !has_name_syntax(value));
        causes.extend((0..count_key_errors(key)).map(|_| invalid(Field::LabelKey(label.0))));
        causes.extend((0..value_errors).map(|_| invalid(Field::LabelValue(label.1))));
    }
}

/// Counts the errors in a label key. The length and syntax of the prefix and of the name count separately. More than
/// one slash counts as a single error.
fn count_key_errors(key: &str) -> usize {
    let name_errors =
        |name: &str| usize::from(name.is_empty() || name.len() > 63) + usize::from(!has_name_syntax(name));
    match key.split_once('/') {
        None => name_errors(key),
        Some((_, rest)) if rest.contains('/') => 1,
        Some(("", name)) => 1 + name_errors(name),
        Some((prefix, name)) => {
            usize::from(prefix.len() > 253) + usize::from(!has_subdomain_syntax(prefix)) + name_errors(name)
        }
    }
}

/// Validates owner references (API-1), reporting causes entry by entry (API-8).
fn validate_owner_references(cluster: &Cluster, references: &[OwnerReference], causes: &mut Vec<Cause>) {
    use CauseReason::{FieldValueInvalid, FieldValueRequired};
    let names = &cluster.names;
    let paths_have_index = cluster.has(Switch::ApiOwnerReferenceIndexedCauses);
    let missing_field_reason = if paths_have_index {
        FieldValueRequired
    } else {
        FieldValueInvalid
    };
    let field_path =
        |index: usize, indexed_field: fn(u32) -> Field, unindexed_field: Field| match u32::try_from(index) {
            Ok(index) if paths_have_index => indexed_field(index),
            _ => unindexed_field,
        };
    let mut has_controller = false;
    for (index, reference) in references.iter().enumerate() {
        // The `AnyOwner*` fields are the same paths without the list index.
        let api_version_field = field_path(index, Field::OwnerApiVersion, Field::AnyOwnerApiVersion);
        if reference.api_version == Name::EMPTY {
            causes.push(cause(missing_field_reason, api_version_field));
        } else if !is_api_version(names.text(reference.api_version)) {
            causes.push(invalid(api_version_field));
        }
        for (value, field) in [
            (
                reference.kind,
                field_path(index, Field::OwnerKind, Field::AnyOwnerKind),
            ),
            (
                reference.name,
                field_path(index, Field::OwnerName, Field::AnyOwnerName),
            ),
            (
                reference.uid,
                field_path(index, Field::OwnerUid, Field::AnyOwnerUid),
            ),
        ] {
            if value == Name::EMPTY {
                causes.push(cause(missing_field_reason, field));
            }
        }
        if reference.api_version == Name::V1 && reference.kind == Name::EVENT {
            causes.push(invalid(field_path(
                index,
                Field::OwnerReference,
                Field::OwnerReferences,
            )));
        }
        if reference.controller == Some(true) {
            if has_controller {
                causes.push(invalid(Field::OwnerReferences));
            }
            has_controller = true;
        }
    }
}

/// Validates finalizer names, and rejects `orphan` together with `foregroundDeletion` (API-3).
fn validate_finalizers(cluster: &Cluster, kind: KindId, finalizers: &[Name], causes: &mut Vec<Cause>) {
    let is_custom_resource = cluster.kinds.get(kind).custom;
    for (index, &finalizer) in (0..).zip(finalizers) {
        let text = cluster.names.text(finalizer);
        let is_standard = [Name::ORPHAN, Name::FOREGROUND_DELETION, Name::KUBERNETES].contains(&finalizer);
        if !is_qualified_name(text) || !(is_custom_resource || is_standard || text.contains('/')) {
            causes.push(invalid(Field::Finalizer(index)));
        }
    }
    if finalizers.contains(&Name::ORPHAN) && finalizers.contains(&Name::FOREGROUND_DELETION) {
        causes.push(invalid(Field::Finalizers));
    }
}

/// Rejects changes to immutable fields, and new finalizers on a terminating object (API-4, API-18).
fn validate_immutable_fields(old: &ObjectMeta, new: &ObjectMeta, causes: &mut Vec<Cause>) {
    if old.is_deleting()
        && new
            .finalizers
            .iter()
            .any(|&finalizer| !old.has_finalizer(finalizer))
    {
        causes.push(cause(CauseReason::FieldValueForbidden, Field::Finalizers));
    }
    if new.uid != old.uid {
        causes.push(invalid(Field::Uid));
    }
    if new.deletion_timestamp != old.deletion_timestamp {
        causes.push(invalid(Field::DeletionTimestamp));
    }
}

/// Accepts `version`, or `group/version` with both parts non-empty.
fn is_api_version(text: &str) -> bool {
    match text.split_once('/') {
        None => !text.is_empty(),
        Some((group, version)) => !group.is_empty() && !version.is_empty() && !version.contains('/'),
    }
}

/// Accepts a name of at most 63 letters, digits, `-`, `_` and `.`, optionally prefixed by a DNS subdomain and a slash.
fn is_qualified_name(text: &str) -> bool {
    match text.split_once('/') {
        None => is_name_part(text),
        Some((prefix, name)) => is_subdomain(prefix) && is_name_part(name),
    }
}

fn is_name_part(text: &str) -> bool {
    text.len() <= 63 && has_name_syntax(text)
}

fn has_name_syntax(text: &str) -> bool {
    matches_pattern(text, u8::is_ascii_alphanumeric, |byte| {
        matches!(byte, b'-' | b'_' | b'.')
    })
}

fn is_subdomain(text: &str) -> bool {
    text.len() <= 253 && has_subdomain_syntax(text)
}

fn has_subdomain_syntax(text: &str) -> bool {
    text.split('.').all(has_dns_label_syntax)
}

fn has_dns_label_syntax(text: &str) -> bool {
    let is_lowercase_alphanumeric = |byte: &u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    matches_pattern(text, is_lowercase_alphanumeric, |byte| byte == b'-')
}

/// Accepts a non-empty string whose first and last bytes satisfy `is_edge_byte`, and whose other bytes satisfy either
/// predicate.
fn matches_pattern(
    text: &str,
    is_edge_byte: impl Fn(&u8) -> bool,
    is_inner_byte: impl Fn(u8) -> bool,
) -> bool {
    let bytes = text.as_bytes();
    bytes.first().is_some_and(&is_edge_byte)
        && bytes.last().is_some_and(&is_edge_byte)
        && bytes
            .iter()
            .all(|byte| is_edge_byte(byte) || is_inner_byte(*byte))
}

fn cause(reason: CauseReason, field: Field) -> Cause {
    Cause { reason, field }
}

fn invalid(field: Field) -> Cause {
    cause(CauseReason::FieldValueInvalid, field)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn api_version_syntax_is_validated() {
        for good in ["v1", "apps/v1", "example.com/v1beta1"] {
            assert!(is_api_version(good), "{good}");
        }
        for bad in ["", "apps/", "/v1", "a/b/c", "/"] {
            assert!(!is_api_version(bad), "{bad}");
        }
    }

    #[test]
    fn name_syntax_and_length_are_validated() {
        use NameForm::{Label, PathSegment, Subdomain, Unchecked};
        for (form, good, bad) in [
            (Subdomain, "a.b-c.9", "A"),
            (Subdomain, "0", "a..b"),
            (Subdomain, "x", "-x"),
            (Label, "a-b", "a.b"),
            (PathSegment, "system:node", "a/b"),
            (PathSegment, "...", ".."),
        ] {
            assert!(
                form.has_valid_syntax(good) && form.has_valid_length(good),
                "{good}"
            );
            assert!(!form.has_valid_syntax(bad), "{bad}");
        }
        assert!(Unchecked.has_valid_syntax("A/b"));
        let long = "a".repeat(254);
        assert_eq!(
            [
                Subdomain.has_valid_length(&long[..253]),
                Subdomain.has_valid_length(&long)
            ],
            [true, false]
        );
        assert_eq!(
            [
                Label.has_valid_length(&long[..63]),
                Label.has_valid_length(&long[..64])
            ],
            [true, false]
        );
        assert_eq!(
            ["app", "x.y/z", "", "/", "a/b/c"].map(count_key_errors),
            [0, 0, 2, 3, 1]
        );
    }

    #[test]
    fn qualified_name_syntax_is_validated() {
        for good in [
            "orphan",
            "cleanup",
            "a",
            "example.com/x",
            "a-b.c/d_e.F-9",
            "x.y.z/9",
        ] {
            assert!(is_qualified_name(good), "{good}");
        }
        for bad in [
            "",
            "/",
            "a/",
            "/a",
            "a/b/c",
            "-a",
            "a-",
            "a b",
            "Example.com/x",
            "a..b/c",
            "-a.b/c",
            "ä",
        ] {
            assert!(!is_qualified_name(bad), "{bad}");
        }
        let long = "a".repeat(64);
        assert!(!is_qualified_name(&long));
        assert!(is_qualified_name(&long[..63]));
    }
}
