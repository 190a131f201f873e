use crate::error::imported::ImportNote;
use crate::error::{LoadError, Place, Problem, Warning, WarningKind};
use crate::input::source::FileSkipReason;
use kubeloupe_core::object::{KindId, Name, ObjectKey};
use kubeloupe_core::versions::{Gate, Switch};

/// Something that the reader assumed, generated or skipped. Show the notes together with any result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Note {
    /// These objects appeared more than once with the same uid. The newest copy was kept.
    Duplicates(Vec<ObjectKey>),
    /// These names appeared more than once with different uids. The object created last was kept.
    Recreated(Vec<ObjectKey>),
    /// These different objects share a uid. Either an aggregated API reuses it, so that the garbage collector treats them
    /// as one, or it was overwritten when the dump was anonymized.
    SharedUid(Vec<ObjectKey>),
    /// These objects had no uid, so one was generated.
    UidMadeUp(Vec<ObjectKey>),
    /// These objects have an owner reference without a uid, and no object has its kind and name. A uid was generated.
    OwnerWithoutUid(Vec<ObjectKey>),
    /// These objects have an owner reference without a uid. It was given the uid of the object with its kind and name.
    OwnerGuessed(Vec<ObjectKey>),
    /// These objects had no uid, and were given the one in their dependents' owner references.
    UidFromReferences(Vec<ObjectKey>),
    /// These namespaced objects had no namespace, and were put in `default`.
    NamespaceAssumed(Vec<ObjectKey>),
    /// These cluster-scoped objects had a namespace, which was dropped.
    NamespaceDropped(Vec<ObjectKey>),
    /// This kind is known only from its objects. It is assumed to be served, and its plural and scope are guessed.
    KindAssumed(KindId),
    /// An object uses an apiVersion that the simulated Kubernetes version does not serve for its kind. It is assumed to
    /// be served.
    VersionAssumed { kind: KindId, api_version: Name },
    /// These objects had no apiVersion. Only one group has their kind, so that group was used.
    ApiVersionAssumed(Vec<ObjectKey>),
    /// A value that is not a Kubernetes object was skipped.
    Skipped {
        place: Place,
        /// The index in the enclosing list, from 0.
        item: Option<u32>,
        /// The reason why the value was skipped.
        why: Skipped,
    },
    /// This many further values were skipped without a note of their own.
    MoreSkipped(u64),
    /// A file in a folder or an archive was skipped, because it is invalid or has no Kubernetes objects. The error has
    /// the file's name and the position.
    FileSkipped(LoadError),
    /// The input was read despite this.
    Warning(Warning),
    /// Something was skipped or assumed when manifests were opened.
    Import(Box<ImportNote>),
    /// Files in a folder or an archive were skipped without being opened.
    FilesPassedOver {
        /// The reason why the files were skipped.
        why: FileSkipReason,
        /// The name of the first file.
        first: String,
        count: u64,
    },
    /// Lines that are neither objects nor kubectl messages were skipped.
    StrayText {
        /// The first of the lines.
        place: Place,
        count: u64,
    },
    /// kubectl messages or container logs were skipped.
    TextPassedOver {
        /// The first skipped line.
        place: Place,
        /// The number of message lines and log sections.
        count: u32,
    },
    /// Discovery of these group versions failed in kubectl. Their objects are missing, and namespace deletions cannot
    /// finish (NS-12).
    IncompleteDiscovery {
        /// The position of kubectl's message.
        place: Place,
        groups: Vec<String>,
    },
    /// An APIService is not available, so that discovery of its group fails (NS-12).
    ApiServiceUnavailable {
        name: Name,
        /// The `reason` of its `Available` condition.
        reason: Name,
    },
    /// A resource or a group version could not be read from a live cluster, so its objects are missing.
    NotRead {
        /// The resource or group version, for example `pods`, `databases.db.example.com` or `apps/v1`.
        what: String,
        /// The reason why it could not be read.
        why: NotListed,
    },
    /// Only one namespace of a live cluster was read.
    OneNamespaceRead {
        namespace: String,
        /// The number of cluster-scoped resources that were not requested.
        beyond: usize,
    },
    /// The Events of a live cluster were not requested, because the garbage collector ignores them (GC-70).
    EventsNotRead,
    /// Only the metadata of this many pods was read. They are assumed to be running, with a grace period of 30 s.
    PodsTakenAsRunning(usize),
    /// The simulated version differs from that of the live cluster.
    OtherVersion {
        /// The server's `gitVersion`.
        server: String,
        /// The minor version that is simulated instead.
        simulated: u32,
    },
    /// Lists in the result of a run exceed [`Limit::Recorded`](crate::limits::Limit::Recorded). Each field is the
    /// number of omitted entries.
    Omitted {
        /// API requests.
        calls: u64,
        /// Kubernetes Events.
        events: u64,
        /// Traced steps.
        steps: u64,
        /// Changes of nodes and zones.
        nodes: u64,
    },
    /// A condition of this namespace reports a discovery failure, and the dump has no APIServices to confirm it
    /// (NS-15).
    DiscoveryFailureTold(ObjectKey),
    /// The objects were derived from a dump of the garbage collector's graph, which has few of their fields (GC-62).
    FromGraph {
        place: Place,
        objects: usize,
        /// The number of virtual or missing vertices, which did not become objects.
        unobserved: usize,
        /// The number of edges that may point to the wrong owner. See `DotEdge::is_doubtful`.
        doubtful_edges: usize,
    },
    /// The scenario enables this controller, which manages revision history but creates no pods in the simulation.
    ControllerWithoutPods(&'static str),
    /// The scenario sets this flag, which has no effect in the simulation.
    FlagWithoutEffect(&'static str),
    /// This minor version is older than those that were compared with upstream, so only some of its behavior is known
    /// to be simulated correctly.
    OlderMinor(u32),
    /// This [`Switch`], a setting for behavior that differs between Kubernetes versions, affects nothing that is
    /// simulated.
    SwitchWithoutEffect(Switch),
    /// This feature gate affects nothing that is simulated.
    GateWithoutEffect(Gate),
}

impl Note {
    /// Whether this is a warning about a file that was read, for example one with a duplicate key.
    pub fn is_warning(&self) -> bool {
        matches!(self, Note::Warning(_) | Note::Import(_))
    }

    /// Whether objects may be missing because input is truncated, damaged, paged or forbidden, or lacks a `kind`.
    pub fn is_missing_input(&self) -> bool {
        match self {
            Note::FileSkipped(error) => !matches!(
                error.problem,
                Problem::NothingFound
                    | Problem::NoTemplate
                    | Problem::DescribeOutput
                    | Problem::Table
                    | Problem::NoResources
            ),
            Note::Warning(warning) => warning.kind.is_missing_input(),
            Note::Import(note) => note.is_missing_input(),
            Note::FilesPassedOver { why: reason, .. } => *reason == FileSkipReason::Unreadable,
            Note::NotRead { .. } | Note::IncompleteDiscovery { .. } => true,
            Note::Skipped { why: reason, .. } => *reason == Skipped::NoKind,
            _ => false,
        }
    }
}

#[doc(hidden)]
impl Note {
    /// The name of the file that was not read completely, or an empty string.
    pub(crate) fn file(&self) -> &str {
        match self {
            Note::FileSkipped(error) => &error.place.source,
            Note::Warning(Warning { place, .. })
            | Note::Skipped { place, .. }
            | Note::IncompleteDiscovery { place, .. } => &place.source,
            Note::FilesPassedOver { first, .. } => first,
            Note::Import(note) => match &**note {
                ImportNote::Skipped { place, .. }
                | ImportNote::Reference { place, .. }
                | ImportNote::Duplicate { ignored: place, .. } => &place.file,
                ImportNote::Unreadable { file, .. } => file,
                _ => "",
            },
            _ => "",
        }
    }

    /// The cause, if this is a [`Note::Warning`].
    pub fn warning(&self) -> Option<&WarningKind> {
        match self {
            Note::Warning(warning) => Some(&warning.kind),
            _ => None,
        }
    }

    /// What the note says about opened manifests, if it is about them.
    pub fn imported(&self) -> Option<&ImportNote> {
        match self {
            Note::Import(note) => Some(note),
            _ => None,
        }
    }

    /// If the note is about an object that no controller acts on, returns it as `Kind namespace/name`.
    pub fn idle_object(&self) -> Option<&str> {
        self.warning()?.idle_object()
    }

    /// Whether the note says which Pod is taken for a name from an earlier release.
    pub fn is_approximated_name(&self) -> bool {
        matches!(self.warning(), Some(WarningKind::ApproximatedName { .. }))
    }
}

/// Why a value is not a Kubernetes object.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Skipped {
    /// A string, number or boolean.
    Scalar,
    /// An array that contains no objects.
    List,
    /// No `kind`.
    NoKind,
    /// No `apiVersion`, and the kind is unknown or ambiguous without one.
    NoApiVersion,
    /// No `metadata.name`.
    NoName,
}

impl Skipped {
    /// The name used in JSON output.
    pub fn as_str(self) -> &'static str {
        match self {
            Skipped::Scalar => "scalar",
            Skipped::List => "list",
            Skipped::NoKind => "noKind",
            Skipped::NoApiVersion => "noApiVersion",
            Skipped::NoName => "noName",
        }
    }
}

/// Why the objects of a resource, or a whole group version, could not be read.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NotListed {
    /// 401: the client is not authenticated.
    Unauthorized,
    /// 403: the client may not list the resource.
    Forbidden,
    /// 404, although discovery lists the resource.
    NotFound,
    /// 406: only metadata was requested, and the server cannot return `PartialObjectMetadata`.
    WholeObjectsOnly,
    /// Repeated 410: the continue token kept expiring before all pages were read.
    ChangesTooFast,
    /// Another HTTP status.
    Status(u16),
    /// There was no response.
    Unreachable,
    /// The response could not be parsed.
    Unreadable,
}

impl NotListed {
    /// Classifies the HTTP status of a failed request.
    pub(crate) fn from_status(status: u16) -> Self {
        match status {
            401 => NotListed::Unauthorized,
            403 => NotListed::Forbidden,
            404 => NotListed::NotFound,
            406 => NotListed::WholeObjectsOnly,
            410 => NotListed::ChangesTooFast,
            _ => NotListed::Status(status),
        }
    }
}
