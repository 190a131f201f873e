//! The strings that the API uses for enum values.

use kubeloupe_core::apiserver::{CauseReason, Field, Policy, Reason, Verb};
use kubeloupe_core::object::Names;
use std::borrow::Cow;

/// The string in the `reason` field of a `Status`.
pub fn reason(reason: Reason) -> &'static str {
    match reason {
        Reason::NotFound => "NotFound",
        Reason::AlreadyExists => "AlreadyExists",
        Reason::Conflict => "Conflict",
        Reason::Invalid => "Invalid",
        Reason::Forbidden => "Forbidden",
        Reason::BadRequest => "BadRequest",
        Reason::UnsupportedMediaType => "UnsupportedMediaType",
        Reason::MethodNotAllowed => "MethodNotAllowed",
        Reason::TooManyRequests => "TooManyRequests",
        Reason::InternalError => "InternalError",
        Reason::Timeout => "Timeout",
    }
}

/// The string in the `reason` field of a `StatusCause`.
pub fn cause_reason(reason: CauseReason) -> &'static str {
    match reason {
        CauseReason::FieldValueRequired => "FieldValueRequired",
        CauseReason::FieldValueInvalid => "FieldValueInvalid",
        CauseReason::FieldValueNotSupported => "FieldValueNotSupported",
        CauseReason::FieldValueForbidden => "FieldValueForbidden",
        CauseReason::NamespaceTerminating => "NamespaceTerminating",
    }
}

/// The field path in a `StatusCause`, such as `metadata.name`.
pub fn field_path(field: Field) -> Cow<'static, str> {
    let owner_path = |index: u32, suffix: &str| format!("metadata.ownerReferences[{index}]{suffix}").into();
    match field {
        Field::Name | Field::NameLength => "metadata.name".into(),
        Field::LabelKey(_) | Field::LabelValue(_) => "metadata.labels".into(),
        Field::Namespace => "metadata.namespace".into(),
        Field::Uid => "metadata.uid".into(),
        Field::DeletionTimestamp => "metadata.deletionTimestamp".into(),
        Field::Finalizers => "metadata.finalizers".into(),
        Field::Finalizer(index) => format!("metadata.finalizers[{index}]").into(),
        Field::OwnerReferences => "metadata.ownerReferences".into(),
        Field::OwnerReference(index) => owner_path(index, ""),
        Field::OwnerApiVersion(index) => owner_path(index, ".apiVersion"),
        Field::OwnerKind(index) => owner_path(index, ".kind"),
        Field::OwnerName(index) => owner_path(index, ".name"),
        Field::OwnerUid(index) => owner_path(index, ".uid"),
        // The `AnyOwner*` fields are the same paths without the list index.
        Field::AnyOwnerApiVersion => "metadata.ownerReferences.apiVersion".into(),
        Field::AnyOwnerKind => "metadata.ownerReferences.kind".into(),
        Field::AnyOwnerName => "metadata.ownerReferences.name".into(),
        Field::AnyOwnerUid => "metadata.ownerReferences.uid".into(),
        Field::PropagationPolicy => "propagationPolicy".into(),
        Field::DryRun => "dryRun".into(),
    }
}

/// The value of `propagationPolicy`, which may be invalid.
pub fn policy(names: &Names, policy: Policy) -> &str {
    match policy {
        Policy::Foreground => "Foreground",
        Policy::Background => "Background",
        Policy::Orphan => "Orphan",
        Policy::Unknown(name) => names.text(name),
    }
}

/// The name of a verb in the traffic recorded from real clusters (see `docs/recordings.md`).
pub fn verb(verb: &Verb) -> &'static str {
    match verb {
        Verb::Get => "get",
        Verb::List => "list",
        Verb::Create(_) | Verb::Evict => "create",
        Verb::Patch(_) => "patch",
        Verb::Update(_) | Verb::UpdateStatus(_) | Verb::UpdateNamespaceStatus(_) | Verb::Finalize(_) => "put",
        Verb::Delete(_) => "delete",
        Verb::DeleteCollection(_) => "deletecollection",
    }
}
