//! The `Status` object that the API server returns for a failed request.

use super::name::Name;
use alloc::vec::Vec;

/// A `metav1.Status`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Status {
    /// HTTP status code.
    pub code: u16,
    /// `None` for a success, and for a URL path that does not exist.
    pub reason: Option<Reason>,
    /// `details.causes`, in order (API-8).
    pub causes: Vec<Cause>,
    /// `details.uid`, or empty.
    pub uid: Name,
    /// The message, if it says more than the reason and causes do, such as a quota's limits or a webhook's text.
    /// Otherwise empty.
    pub message: Name,
}

/// `status.reason`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// 404.
    NotFound,
    /// 409: an object with this name exists.
    AlreadyExists,
    /// 409: a precondition failed, or the resource version is outdated.
    Conflict,
    /// 422.
    Invalid,
    /// 403.
    Forbidden,
    /// 400.
    BadRequest,
    /// 415: a strategic merge patch was sent for a custom resource.
    UnsupportedMediaType,
    /// 405: the resource does not support the verb.
    MethodNotAllowed,
    /// 429.
    TooManyRequests,
    /// 500.
    InternalError,
    /// 504.
    Timeout,
}

impl Reason {
    /// Returns the HTTP status code for this reason.
    pub fn code(self) -> u16 {
        match self {
            Reason::BadRequest => 400,
            Reason::Forbidden => 403,
            Reason::NotFound => 404,
            Reason::MethodNotAllowed => 405,
            Reason::AlreadyExists | Reason::Conflict => 409,
            Reason::UnsupportedMediaType => 415,
            Reason::Invalid => 422,
            Reason::TooManyRequests => 429,
            Reason::InternalError => 500,
            Reason::Timeout => 504,
        }
    }
}

/// One entry of `details.causes`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cause {
    pub reason: CauseReason,
    pub field: Field,
}

/// `reason` of a cause.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CauseReason {
    /// A required field is missing.
    FieldValueRequired,
    /// A field has an invalid value.
    FieldValueInvalid,
    /// A field's value is not one of the supported values.
    FieldValueNotSupported,
    /// The change to a field is not allowed.
    FieldValueForbidden,
    /// The namespace is being deleted (NS-4).
    NamespaceTerminating,
}

/// The field that a [`Cause`] refers to. A `u32` is a list index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Field {
    /// `metadata.name`.
    Name,
    /// `metadata.name`, when the name is too long.
    NameLength,
    /// This key of `metadata.labels`.
    LabelKey(Name),
    /// This value of `metadata.labels`.
    LabelValue(Name),
    /// `metadata.namespace`.
    Namespace,
    /// `metadata.uid`.
    Uid,
    /// `metadata.deletionTimestamp`.
    DeletionTimestamp,
    /// `metadata.finalizers`.
    Finalizers,
    /// `metadata.finalizers[i]`.
    Finalizer(u32),
    /// `metadata.ownerReferences`.
    OwnerReferences,
    /// `metadata.ownerReferences[i]`.
    OwnerReference(u32),
    /// `metadata.ownerReferences[i].apiVersion`.
    OwnerApiVersion(u32),
    /// `metadata.ownerReferences[i].kind`.
    OwnerKind(u32),
    /// `metadata.ownerReferences[i].name`.
    OwnerName(u32),
    /// `metadata.ownerReferences[i].uid`.
    OwnerUid(u32),
    /// `metadata.ownerReferences.apiVersion`. Versions before 1.37 omit the index.
    AnyOwnerApiVersion,
    /// `metadata.ownerReferences.kind`.
    AnyOwnerKind,
    /// `metadata.ownerReferences.name`.
    AnyOwnerName,
    /// `metadata.ownerReferences.uid`.
    AnyOwnerUid,
    /// The request option `propagationPolicy`.
    PropagationPolicy,
    /// The request option `dryRun`.
    DryRun,
}
