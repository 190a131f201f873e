//! The `Status` object with which the API server refuses a request.

use super::name::Name;
use alloc::vec::Vec;

/// The API's `Status`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Status {
    /// HTTP status code.
    pub code: u16,
    /// `reason`; `None` for success, and for a path that does not exist.
    pub reason: Option<Reason>,
    /// `details.causes`, in order (API-8).
    pub causes: Vec<Cause>,
    /// `details.uid`, or empty.
    pub uid: Name,
    /// `message`, where it says more than reason and causes do (a quota's limits, a webhook's words); else empty.
    pub message: Name,
}

/// `status.reason`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// 404.
    NotFound,
    /// 409: the name is taken.
    AlreadyExists,
    /// 409: a precondition or a version does not hold.
    Conflict,
    /// 422.
    Invalid,
    /// 403.
    Forbidden,
    /// 400.
    BadRequest,
    /// 415: strategic merge of a custom resource.
    UnsupportedMediaType,
    /// 405: the resource has no such verb.
    MethodNotAllowed,
    /// 429.
    TooManyRequests,
    /// 500.
    InternalError,
    /// 504.
    Timeout,
}

impl Reason {
    /// The HTTP code that goes with the reason.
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
    /// `reason`.
    pub reason: CauseReason,
    /// `field`.
    pub field: Field,
}

/// `reason` of a cause.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CauseReason {
    /// A member is missing.
    FieldValueRequired,
    /// A member has a value that it may not have.
    FieldValueInvalid,
    /// A member is none of the words allowed.
    FieldValueNotSupported,
    /// A member may not be changed so.
    FieldValueForbidden,
    /// The namespace is being deleted (NS-4).
    NamespaceTerminating,
}

/// `field` of a cause; numbers are indices into the list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Field {
    /// `metadata.name`.
    Name,
    /// `metadata.name`, as far as its length goes.
    NameLength,
    /// `metadata.labels`: this key.
    LabelKey(Name),
    /// `metadata.labels`: this value.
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
    /// `metadata.ownerReferences.apiVersion`, as minors before 1.37 say without naming the entry.
    AnyOwnerApiVersion,
    /// `metadata.ownerReferences.kind`.
    AnyOwnerKind,
    /// `metadata.ownerReferences.name`.
    AnyOwnerName,
    /// `metadata.ownerReferences.uid`.
    AnyOwnerUid,
    /// `propagationPolicy` of the options.
    PropagationPolicy,
    /// `dryRun` of the options.
    DryRun,
}
