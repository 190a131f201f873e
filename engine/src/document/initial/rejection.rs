//! Why an edit or request fails.

use super::Limit;
use kubeloupe_core::apiserver::Field;
use kubeloupe_core::sim::HistoryError;
use kubeloupe_formats::text::Lang;

/// A failed edit or request. It has changed nothing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Rejection {
    pub reason: RejectionReason,
    /// The invalid field, if there is one.
    pub field: Option<ObjectField>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RejectionReason {
    /// The status code and message of the API server's response.
    Api {
        code: u16,
        message: String,
    },
    /// This Namespace does not exist.
    NoNamespace(String),
    Limit(Limit),
    /// The object does not exist.
    Gone,
    /// The object already references this owner.
    OwnedAlready,
    /// The UID is empty or contains white space.
    NoUid,
    /// The named object has this UID.
    UidTaken(String),
    /// The apiVersion of a custom kind is not `group/version`.
    NotApiVersion(String),
    NotKind(String),
    NotResource(String),
    /// The group already has this kind or resource.
    KindKnown(String),
    /// Only the initial state can be changed in this way, and playback has started.
    NotARequest,
    /// A controller has created the object, so it is not part of the drawing.
    NotDrawn,
    /// The run cannot take another step.
    History(HistoryError),
}

impl RejectionReason {
    /// The error message. Messages from the API server are not translated.
    pub fn message(&self, lang: Lang) -> String {
        match self {
            RejectionReason::Api { message, .. } => message.clone(),
            RejectionReason::NoNamespace(namespace) => format!("namespaces \"{namespace}\" not found"),
            RejectionReason::Limit(limit @ Limit::Objects) => {
                tr!(lang, invalid_object_count, limit = limit.max())
            }
            RejectionReason::Limit(limit @ Limit::Text) => tr!(lang, invalid_length, limit = limit.max()),
            RejectionReason::Limit(limit @ Limit::Labels) => {
                tr!(lang, invalid_label_count, limit = limit.max())
            }
            RejectionReason::Limit(limit @ Limit::Finalizers) => {
                tr!(lang, invalid_finalizer_count, limit = limit.max())
            }
            RejectionReason::Limit(limit @ Limit::Owners) => {
                tr!(lang, invalid_owner_count, limit = limit.max())
            }
            RejectionReason::Gone => tr!(lang, invalid_object).to_owned(),
            RejectionReason::OwnedAlready => tr!(lang, invalid_duplicate_owner).to_owned(),
            RejectionReason::NoUid => tr!(lang, invalid_uid).to_owned(),
            RejectionReason::UidTaken(object) => tr!(lang, invalid_duplicate_uid, object = object),
            RejectionReason::NotApiVersion(_) => tr!(lang, invalid_api_version).to_owned(),
            RejectionReason::NotKind(_) => tr!(lang, invalid_kind).to_owned(),
            RejectionReason::NotResource(_) => tr!(lang, invalid_resource).to_owned(),
            RejectionReason::KindKnown(kind) => tr!(lang, invalid_duplicate_kind, kind = kind),
            RejectionReason::NotDrawn => tr!(lang, invalid_not_drawn).to_owned(),
            RejectionReason::NotARequest => tr!(lang, invalid_during_playback).to_owned(),
            RejectionReason::History(HistoryError::TooManySteps | HistoryError::TooManyBranches) => {
                tr!(lang, history_step_limit).to_owned()
            }
            RejectionReason::History(HistoryError::NoSuchStep) => tr!(lang, history_no_such_step).to_owned(),
            RejectionReason::History(HistoryError::Rejected(_)) => {
                tr!(lang, history_action_rejected).to_owned()
            }
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ObjectField {
    Kind,
    Resource,
    ApiVersion,
    Name,
    Namespace,
    Uid,
    Labels,
    Finalizers,
    /// The owner references, or the one at an index.
    Owners(Option<usize>),
}

impl Rejection {
    pub fn at(field: ObjectField, reason: RejectionReason) -> Self {
        Rejection {
            reason,
            field: Some(field),
        }
    }
}

impl From<HistoryError> for Rejection {
    fn from(error: HistoryError) -> Self {
        RejectionReason::History(error).into()
    }
}

impl From<RejectionReason> for Rejection {
    fn from(reason: RejectionReason) -> Self {
        Rejection { reason, field: None }
    }
}

pub(super) fn object_field(field: Field) -> Option<ObjectField> {
    let owner = |number: u32| Some(ObjectField::Owners(usize::try_from(number).ok()));
    match field {
        Field::Name | Field::NameLength => Some(ObjectField::Name),
        Field::LabelKey(_) | Field::LabelValue(_) => Some(ObjectField::Labels),
        Field::Namespace => Some(ObjectField::Namespace),
        Field::Uid => Some(ObjectField::Uid),
        Field::Finalizers | Field::Finalizer(_) => Some(ObjectField::Finalizers),
        Field::OwnerReferences
        | Field::AnyOwnerApiVersion
        | Field::AnyOwnerKind
        | Field::AnyOwnerName
        | Field::AnyOwnerUid => Some(ObjectField::Owners(None)),
        Field::OwnerReference(number)
        | Field::OwnerApiVersion(number)
        | Field::OwnerKind(number)
        | Field::OwnerName(number)
        | Field::OwnerUid(number) => owner(number),
        Field::DeletionTimestamp | Field::PropagationPolicy | Field::DryRun => None,
    }
}
