use super::Limit;
use crate::text::history_error;
use kubeloupe_core::apiserver::Field;
use kubeloupe_core::sim::HistoryError;
use kubeloupe_formats::text::Lang;

/// Why a change is not made. Nothing of it is made then.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Rejection {
    /// Why.
    pub reason: RejectionReason,
    /// What of the object it is about, where it is about one thing.
    pub field: Option<ObjectField>,
}

/// The reason of a [`Refusal`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RejectionReason {
    /// The API server refuses it.
    Api {
        /// The code of its answer.
        code: u16,
        /// Its message.
        message: String,
    },
    /// The API server refuses it because this namespace is not there. It could be made as well.
    NoNamespace(String),
    /// There would be more of something than there may be.
    Limit(Limit),
    /// There is no such object any more.
    Gone,
    /// The object has such a reference already.
    OwnedAlready,
    /// A line of labels has no `=`.
    NotLabel(String),
    /// Objects have a uid, and one without spaces.
    NoUid,
    /// Another object has the uid: the API server never gives one twice.
    UidTaken(String),
    /// An apiVersion of a custom kind is `group/version`.
    NotApiVersion(String),
    /// A kind is a word in capitals like `Database`.
    NotKind(String),
    /// A resource is a word in small letters like `databases`.
    NotResource(String),
    /// The group has a kind of this name already, or the kind is built in.
    KindKnown(String),
    /// Only the initial state can be changed in this way, and playback has started.
    NotARequest,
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
                tr!(lang, invalid_object_count, limit = limit.most())
            }
            RejectionReason::Limit(limit @ Limit::Text) => tr!(lang, invalid_length, limit = limit.most()),
            RejectionReason::Limit(limit @ Limit::Labels) => {
                tr!(lang, invalid_label_count, limit = limit.most())
            }
            RejectionReason::Limit(limit @ Limit::Finalizers) => {
                tr!(lang, invalid_finalizer_count, limit = limit.most())
            }
            RejectionReason::Limit(limit @ Limit::Owners) => {
                tr!(lang, invalid_owner_count, limit = limit.most())
            }
            RejectionReason::Gone => tr!(lang, invalid_object).to_owned(),
            RejectionReason::OwnedAlready => tr!(lang, invalid_duplicate_owner).to_owned(),
            RejectionReason::NotLabel(line) => tr!(lang, invalid_label, line = line),
            RejectionReason::NoUid => tr!(lang, invalid_uid).to_owned(),
            RejectionReason::UidTaken(object) => tr!(lang, invalid_duplicate_uid, object = object),
            RejectionReason::NotApiVersion(_) => tr!(lang, invalid_api_version).to_owned(),
            RejectionReason::NotKind(_) => tr!(lang, invalid_kind).to_owned(),
            RejectionReason::NotResource(_) => tr!(lang, invalid_resource).to_owned(),
            RejectionReason::KindKnown(kind) => tr!(lang, invalid_duplicate_kind, kind = kind),
            RejectionReason::NotARequest => tr!(lang, invalid_during_playback).to_owned(),
            RejectionReason::History(error) => history_error(lang, *error),
        }
    }
}

/// What of an object a refusal is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ObjectField {
    /// Its kind.
    Kind,
    /// The resource of its kind.
    Resource,
    /// The apiVersion of its kind.
    ApiVersion,
    /// Its name.
    Name,
    /// Its namespace.
    Namespace,
    /// Its uid.
    Uid,
    /// Its labels.
    Labels,
    /// Its finalizers.
    Finalizers,
    /// Its owner references, or this one of them.
    Owners(Option<usize>),
}

impl Rejection {
    /// A refusal about this of the object.
    pub fn at(place: ObjectField, reason: RejectionReason) -> Self {
        Rejection {
            reason,
            field: Some(place),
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

/// What of an object a cause of the API server is about.
pub(super) fn place(field: Field) -> Option<ObjectField> {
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
