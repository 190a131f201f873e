use super::allow_list::Filter;
use super::body::ObjectBody;
use super::document::PartialDocument;
use super::node_fields::NodeControllerFields;
use kubeloupe_core::object::{Name, Names, NamespaceCondition, ObjectMeta, PodFacts};

/// A parsed object whose kind is not resolved yet. Its times are in nanoseconds since 1970.
#[derive(Default)]
pub(crate) struct Draft {
    pub(crate) api_version: Name,
    pub(crate) kind: Name,
    pub(crate) meta: ObjectMeta,
    pub(crate) facts: DraftFacts,
    pub(crate) origin: Origin,
    /// The fields that the simulated controllers read, as selected by the kind's [allow-list](super::allow_list).
    pub(crate) fields_json: Option<DraftFields>,
    /// The JSON of a workload, revision or pod, if the workload controllers need it.
    pub(crate) full_json: Option<Box<serde_json::Value>>,
}

/// An apiVersion and a kind, each of which is empty if it is unknown.
#[derive(Clone, Copy, Default)]
pub(super) struct TypeMeta {
    pub(super) api_version: Name,
    pub(super) kind: Name,
}

impl TypeMeta {
    pub(super) fn is_complete(self) -> bool {
        self.api_version != Name::EMPTY && self.kind != Name::EMPTY
    }

    /// Takes what is unknown from `other`.
    pub(super) fn or(self, other: Self) -> Self {
        let or = |own, other| if own == Name::EMPTY { other } else { own };
        TypeMeta {
            api_version: or(self.api_version, other.api_version),
            kind: or(self.kind, other.kind),
        }
    }

    pub(super) fn or_if_kindless(self, other: Self) -> Self {
        if self.kind == Name::EMPTY {
            other.or(self)
        } else {
            self
        }
    }

    pub(super) fn group(self, names: &Names) -> &str {
        names.text(self.api_version).split_once('/').unwrap_or_default().0
    }

    pub(super) fn filter(self, names: &Names) -> Option<&'static Filter> {
        self.is_complete()
            .then(|| Filter::for_kind(self.group(names), names.text(self.kind)))
    }
}

/// The JSON of the fields that the [allow-list](super::allow_list) selects.
pub(crate) enum DraftFields {
    /// Filtered for the object's group and kind, and interned.
    Final(Name),
    /// Read before the group and kind were known, so it may include fields that are allowed only for other kinds.
    Provisional(Box<str>),
}

/// The position in the input at which a [`Draft`] was read. A [`Note`](super::Note) about the draft reports it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Origin {
    /// An index into `Accumulator::sources`.
    pub(crate) source: u32,
    pub(crate) document: u32,
    /// The position in the enclosing list, from 1; 0 for a top-level document.
    pub(crate) item_number: u32,
    /// The line number in the source, or 0 if no note will need it.
    pub(crate) line: u32,
}

impl Draft {
    /// Whether the draft lacks a kind or an apiVersion, and so may still be skipped.
    pub(super) fn is_incomplete(&self) -> bool {
        self.kind == Name::EMPTY || self.api_version == Name::EMPTY
    }
}

/// The kind-specific fields of a [`Draft`]. They become the object's [`Facts`](kubeloupe_core::object::Facts), which
/// are the `spec` and `status` fields that the controllers read.
#[derive(Default)]
pub(crate) enum DraftFacts {
    #[default]
    None,
    /// The object waits for the type of its list. The whole draft is replaced at the end of that list.
    Deferred(Box<PartialDocument>),
    /// Neither the object nor its list has a `kind`. A live cluster's discovery may supply it.
    KindUnknown(Box<ObjectBody>),
    /// A pod. The fields that the node controllers read are present only if those controllers are simulated.
    Pod(PodFacts, Option<Box<NodeControllerFields>>),
    Node(Box<NodeControllerFields>),
    Namespace(Box<DraftNamespace>),
    Crd(Box<DraftCrd>),
    IpAddress {
        namespace: Name,
        name: Name,
    },
    /// Labels of the pod template of a ReplicationController or Job, sorted.
    TemplateLabels(Vec<(Name, Name)>),
    Lease {
        /// `spec.renewTime`.
        renew_time: i64,
        /// Whether the node controllers run, in which case the Lease becomes a
        /// [`Facts::Lease`](kubeloupe_core::object::Facts::Lease).
        keep_facts: bool,
    },
    /// An APIService that is not available.
    UnavailableApiService {
        group: Name,
        version: Name,
        reason: Name,
    },
}

#[derive(Default)]
pub(crate) struct DraftNamespace {
    pub(crate) spec_finalizers: Vec<Name>,
    pub(crate) phase: Name,
    /// Times are in nanoseconds since 1970.
    pub(crate) conditions: Vec<NamespaceCondition>,
}

/// The parts of a CustomResourceDefinition's spec that describe its kind.
#[derive(Clone, Default)]
pub(crate) struct DraftCrd {
    pub(crate) group: Name,
    pub(crate) kind: Name,
    pub(crate) plural: Name,
    pub(crate) namespaced: bool,
    /// The name of each version, and whether it is served.
    pub(crate) versions: Vec<(Name, bool)>,
    pub(crate) short_names: Vec<Name>,
}
