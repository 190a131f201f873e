//! The causes of errors.

use super::WarningKind;
use crate::error::imported::ImportNote;
use crate::limits::Limit;
use kubeloupe_core::versions::{Gate, GateError};

// The limits that `Problem::TreeTooLarge` reports.
pub(crate) const MAX_TREE_LINES: usize = 200;
pub(crate) const MAX_TREE_DEPTH: usize = 12;
pub(crate) const MAX_TREE_OBJECTS: usize = 2_000;

/// The cause of a [`LoadError`](super::LoadError).
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Problem {
    /// A scenario injects a node fault, but runs no node controller. `fault` is the name of the fault.
    NodesNotSimulated { fault: &'static str },
    /// A fault names a node that the scenario neither lists nor creates.
    NoSuchNode { name: String },
    /// A fault names a zone in which the scenario neither lists nor creates a node.
    NoSuchZone { name: String },
    /// The input is neither JSON nor YAML. Holds the parser's message.
    Syntax(String),
    /// The input ends in the middle of a document.
    Truncated,
    /// A field has the wrong type.
    WrongType { expected: Expected, found: Found },
    /// A string does not have the expected format.
    Unreadable {
        expected: Expected,
        /// The string, truncated if it is long.
        text: String,
    },
    /// A limit is exceeded.
    Limit {
        limit: Limit,
        /// The value of the limit.
        value: u64,
    },
    /// A field name is not recognised.
    UnknownField {
        name: String,
        /// The most similar valid name, if there is one.
        nearest: Option<&'static str>,
        /// All valid names.
        known: &'static [&'static str],
    },
    /// A value is not one of the allowed values.
    UnknownWord {
        /// The set of values that are allowed here.
        vocabulary: Vocabulary,
        /// The invalid value.
        word: String,
        /// The most similar allowed value, if there is one.
        nearest: Option<&'static str>,
        /// All allowed values.
        known: &'static [&'static str],
    },
    /// A required field is missing.
    MissingField(&'static str),
    /// A scenario action has no verb, such as `create` or `delete`, or more than one.
    OneVerb,
    /// The API server could not parse this patch. Holds the reason.
    Patch(String),
    /// The input has several documents where only one is allowed.
    SecondDocument,
    /// A kind appears neither in discovery nor among the objects.
    UnknownKind {
        /// Empty if none was given.
        api_version: String,
        kind: String,
    },
    /// Several API groups have this kind, and no apiVersion was given.
    AmbiguousKind {
        kind: String,
        /// The apiVersions that have the kind.
        candidates: Vec<String>,
    },
    /// An object of a namespaced kind is named without a namespace.
    NamespaceMissing { kind: String },
    /// An object of a cluster-scoped kind is named with a namespace.
    NamespaceNotAllowed { kind: String },
    /// An object has no kind or no name.
    NotAnObject,
    /// A file that a scenario lists cannot be read.
    File { name: String, reason: String },
    /// The input is neither UTF-8 nor UTF-16 with a byte order mark.
    NotText,
    /// The input uses an unsupported compression format, such as xz, or is an encrypted zip archive.
    Compressed,
    /// A gzip file or an archive is corrupt or truncated.
    Damaged,
    /// An integer is out of range.
    OutOfRange {
        /// The minimum.
        least: u64,
        /// The maximum.
        most: u64,
        found: String,
    },
    /// The input has text that is neither a document nor a known kubectl message.
    StrayText,
    /// The input is YAML, but this build has no YAML parser.
    YamlNotBuiltIn,
    /// The input is well-formed, but contains no Kubernetes object or list.
    NothingFound,
    /// The input is well-formed, but contains no pod template.
    NoTemplate,
    /// The Kubernetes version is not supported.
    MinorNotKnown {
        /// For example, 38 for 1.38.
        minor: u32,
        /// The nearest supported minor version.
        nearest: u32,
    },
    /// A feature gate cannot be set to the requested value.
    Gate {
        gate: Gate,
        /// The simulated minor version.
        minor: u32,
        /// The reason why the gate cannot be set.
        why: GateError,
    },

    // Input that is not what kubectl prints as JSON or YAML.
    /// The file is the output of `kubectl describe`.
    DescribeOutput,
    /// The file is a table, or a list of names.
    Table,
    /// The file has only this error message.
    ErrorMessage(String),
    /// The file has only kubectl's message that it found no resources.
    NoResources,
    /// The file is the list of failed requests in a troubleshoot.sh support bundle.
    SupportBundleErrors,
    /// A file in a folder or archive is empty.
    EmptyFile,
    /// The text is indented with no-break spaces.
    NoBreakSpace,
    /// The text has terminal escape sequences.
    TerminalColours,
    /// An object has keys such as `api_version`.
    SnakeCaseKeys,
    /// A YAML list lacks the `kind` that kubectl prints last.
    ListTruncated,
    /// A scenario or lesson repeats this key.
    RepeatedKey(String),
    /// An object, line or document exceeds this many MiB.
    DocumentTooLarge(u64),
    /// A zip archive exceeds this many MiB.
    ZipTooLarge(u64),
    /// A file is in more than this many layers of gzip, tar and zip.
    TooManyLayers(usize),
    /// An archive was given where one file is needed.
    UnexpectedArchive,
    /// No object was found, and this warning may be the reason.
    Incomplete(Box<WarningKind>),

    // The `tree` of a scenario.
    /// A scenario's `tree` is not text.
    TreeNotText,
    /// A line of `tree` starts with this word, which is not `Kind/name`.
    TreeLine(String),
    /// A line of `tree` lines up with no earlier line.
    TreeIndentation,
    /// A line of `tree` has this mark, which is unknown, invalid or not for its kind.
    TreeMark(String),
    /// A kind in `tree` looks like a misspelling of this one.
    TreeKind(String),
    /// A mark in `tree` names this object, which does not exist.
    TreeUnknownObject(String),
    /// This object is on two lines of `tree`.
    TreeRepeated(String),
    /// `tree` has too many lines, levels or objects.
    TreeTooLarge,
    /// A line of `tree` has this kind, which is neither known nor written like a custom kind.
    TreeCustomKind(String),
    /// The lines of `tree` give this finalizer two durations.
    TreeFinalizerTimes(String),
    /// A line of a step's `create` has a mark for this object, which exists already.
    TreeExistingObject(String),
    /// Every object of a step's `create` exists already.
    TreeNothingNew,

    // Its other fields.
    /// A node fault has `count`, but does not select the nodes of a zone.
    CountWithoutZone,
    /// The `body` of a `patch` action does not fit its `type`.
    PatchBody,
    /// This switch (a behavior that differs between Kubernetes versions) is determined by the version and cannot be set.
    FixedSwitch(String),
    /// `zones` is neither a number nor a mapping, or is too large.
    InvalidZones,
    /// This zone has an invalid name or size.
    InvalidZone(String),
    /// A scenario whose cluster is not applied has this field.
    NotApplied(&'static str),
    /// A scenario has `snapshot`, and this field, which chooses another start.
    StartOfSnapshot(&'static str),
    /// A scenario has this field of an earlier version of the format.
    RemovedField(&'static str),

    // Manifests.
    /// A file of manifests was given in place of a scenario.
    Manifests,
    /// Manifests exceed their size limit.
    ManifestsTooLarge,
    /// Manifests ask for more Pods than are simulated for them.
    TooManyPods,
    /// A scenario's `imported` is invalid.
    InvalidImported,
    /// This keeps the manifests from opening.
    ImportFailed(Box<ImportNote>),
}

/// The type or format that a field must have.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Expected {
    /// A string.
    Text,
    Bool,
    Integer,
    List,
    Mapping,
    /// A timestamp such as `2026-01-31T12:00:00Z`.
    Timestamp,
    /// A number of requests per second.
    Rate,
    /// A duration such as `30s`, `5ms` or `1m`.
    Duration,
    /// An object reference: `Kind namespace/name`.
    Reference,
    /// A comparison with a time: `<= 40s`.
    Comparison,
    /// `finalizer NAME`, `kubelet`, or an object reference.
    WaitsFor,
    /// A minor version of Kubernetes: `1.37`.
    Version,
    /// The version of the scenario file's format: `v1`.
    FormatVersion,
    Number,
    /// A switch (a setting for behaviour that differs between Kubernetes versions) with its value: `NAME=on`.
    Setting,
}

/// The type that a field actually has.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Found {
    Null,
    Bool,
    Number,
    /// A string.
    Text,
    List,
    Mapping,
}

/// The set of allowed values in a [`Problem::UnknownWord`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Vocabulary {
    Controller,
    /// Flags of kube-controller-manager.
    Flag,
    /// Outcomes of an object, such as `deleted` or `stuck`.
    Fate,
    Schedule,
    /// The ways in which a cluster can start.
    Start,
    /// Deletion propagation policies.
    Policy,
    Fault,
    PatchType,
    Subresource,
    /// The kinds that the action `scale` accepts.
    ScalableKind,
    /// Switches for behaviour that differs between Kubernetes versions.
    Switch,
    /// Feature gates.
    Gate,
}
