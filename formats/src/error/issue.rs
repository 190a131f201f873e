//! Problems and warnings that have no variant in [`Problem`](super::Problem).

use crate::catalogue::Lang;
use crate::imported::{ImportNote, MAX_MANIFEST_BYTES};

// The limits that `Issue::TreeTooLarge` reports.
pub(crate) const MAX_TREE_LINES: usize = 200;
pub(crate) const MAX_TREE_DEPTH: usize = 12;
pub(crate) const MAX_TREE_OBJECTS: usize = 2_000;

/// How to interpret a [`Problem`](super::Problem); see [`Problem::kind`](super::Problem::kind). `Problem` cannot gain
/// variants without breaking callers, so some problems are encoded in a variant that has another purpose.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ProblemKind<'a> {
    /// The problem means what its variant says. Match on the variant directly.
    Basic,
    Issue(Issue),
    /// A scenario's `scale` action names a kind that the action cannot scale.
    #[non_exhaustive]
    NotScalable {
        kind: &'a str,
        scalable: &'static [&'static str],
    },
}

/// Something wrong with an input file. Convert it to a [`Problem`](super::Problem) with `into`.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Issue {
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
    /// A YAML list lacks the `kind` that kubectl prints last.
    ListTruncated,
    /// A node fault has `count`, but does not select the nodes of a zone.
    CountWithoutZone,
    /// The `body` of a `patch` action does not fit its `type`.
    PatchBody,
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
    /// This switch (a behavior that differs between Kubernetes versions) is determined by the version and cannot be set.
    FixedSwitch(String),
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
    /// A scenario has both `authored` and `snapshot`.
    AuthoredSnapshot,
    /// Warning: the API server would refuse an object. Holds the object and the cause.
    ObjectRefused(String),
    /// Warning: the API server would refuse fields of an object that is simulated anyway. Holds the object and the causes.
    InvalidFields(String),
    /// Warning: fields of an object are not simulated. Holds the object and their paths.
    UncoveredFields(String),
    /// Warning: this drawn Deployment is idle, because it owns Pods directly.
    IdleDeploymentWithPods(String),
    /// Warning: this drawn Deployment is idle, because several of its ReplicaSets have Pods.
    IdleSeveralReplicaSets(String),
    /// Warning: this drawn StatefulSet is idle, because its Pods lack its name or consecutive ordinals.
    IdlePodNames(String),
    /// Warning: this drawn DaemonSet is idle, because its Pods are not on different Nodes.
    IdleDaemonSet(String),
    /// Warning: this drawn workload is idle, because one of its Pods has other labels.
    IdlePodLabels(String),
    /// Warning: a dump repeats this key.
    DuplicateKey(String),
    /// Warning: this error message appears among the objects.
    RequestFailed(String),
    /// Warning: pages of a list are missing. Holds the number of missing objects, or 0 if that is unknown.
    PagesMissing(u64),
    /// Warning: like [`Issue::ListTruncated`], in a file that a scenario lists.
    ListMayBeTruncated,
    /// Warning: a tar archive has no end marker.
    ArchiveEndMissing,
    /// Warning: the output of `kubectl cluster-info dump` ends in the middle of a container's log.
    LogsEndMissing,
    /// Warning: watch events were replayed.
    WatchEvents,
    /// No longer reported: an action's effect is known only when it runs.
    FieldNotApplied(String),
    /// A line of `tree` has this kind, which is neither known nor written like a custom kind.
    TreeCustomKind(String),
    /// The lines of `tree` give this finalizer two durations.
    TreeFinalizerTimes(String),
    /// A line of a step's `create` has a mark for this object, which exists already.
    TreeExistingObject(String),
    /// Every object of a step's `create` exists already.
    TreeNothingNew,
    /// `zones` is neither a number nor a mapping, or is too large.
    InvalidZones,
    /// This zone has an invalid name or size.
    InvalidZone(String),
    /// A scenario that is not authored has `zones`.
    ZonesNotAuthored,
    /// Warning: a workload has an API version that Kubernetes 1.16 removed. Holds the object and the version.
    RemovedApiVersion(String),
    /// Warning: the Pod that an earlier release gave a name cannot be determined. Holds that name and the Pod that is taken.
    ApproximatedName(String),
    /// Warning: fields of an object have no effect without `authored`. Holds the object and their paths.
    LongFormFields(String),
    /// Warning: without `authored`, the Pods of a node that recovers stay unready.
    LongFormRecovery,
    /// Warning: the controller of a workload does not run. Holds the object and the name of that controller.
    UnselectedController(String),
    /// An object has keys such as `api_version`.
    SnakeCaseKeys,
    /// A file of manifests was given in place of a scenario.
    Manifests,
    /// Manifests exceed their size limit.
    ManifestsTooLarge,
    /// A scenario that is not authored has `assume`.
    AssumeNotAuthored,
    /// A scenario's `imported` is invalid.
    InvalidImported,
    /// Warning: something was skipped or assumed in manifests. Holds the JSON of an entry of `imported`.
    Imported(String),
    /// Like [`Issue::Imported`], if it keeps the manifests from opening.
    ImportFailed(String),
}

impl Issue {
    pub(crate) fn of_import(note: &ImportNote) -> Self {
        Issue::Imported(serde_json::json!(note).to_string())
    }

    pub(crate) fn import_note(&self) -> Option<ImportNote> {
        match self {
            Issue::Imported(json) | Issue::ImportFailed(json) => serde_json::from_str(json).ok(),
            _ => None,
        }
    }

    /// If this is about an object that the controllers ignore, wholly or in part, returns its kind and name.
    pub(crate) fn idle_object(&self) -> Option<&str> {
        use Issue::*;
        match self {
            ObjectRefused(text)
            | InvalidFields(text)
            | UncoveredFields(text)
            | UnselectedController(text)
            | RemovedApiVersion(text) => text.split(": ").next(),
            IdleDeploymentWithPods(object)
            | IdleSeveralReplicaSets(object)
            | IdlePodNames(object)
            | IdleDaemonSet(object)
            | IdlePodLabels(object) => Some(object),
            _ => None,
        }
    }

    /// Whether the file was read despite this issue.
    pub(crate) fn is_warning(&self) -> bool {
        use Issue::*;
        matches!(
            self,
            DuplicateKey(_)
                | RequestFailed(_)
                | PagesMissing(_)
                | ListMayBeTruncated
                | ArchiveEndMissing
                | LogsEndMissing
                | WatchEvents
                | FieldNotApplied(_)
                | ApproximatedName(_)
                | LongFormFields(_)
                | LongFormRecovery
                | Imported(_)
        ) || self.idle_object().is_some()
    }

    /// Whether objects may be missing because of the issue.
    pub(crate) fn is_missing_input(&self) -> bool {
        use Issue::*;
        !matches!(
            self,
            ApproximatedName(_)
                | LongFormFields(_)
                | LongFormRecovery
                | DescribeOutput
                | Table
                | NoResources
                | DuplicateKey(_)
                | WatchEvents
                | FieldNotApplied(_)
        ) && self.idle_object().is_none()
            && self.import_note().is_none_or(|note| note.is_missing_input())
    }

    pub(crate) fn describe(self, lang: Lang) -> String {
        match self {
            Issue::DescribeOutput => tr!(lang, error_describe_output).to_owned(),
            Issue::SnakeCaseKeys => tr!(lang, error_snake_case_keys).to_owned(),
            Issue::Manifests => tr!(lang, error_manifests, advice = tr!(lang, note_manifests_advice)),
            Issue::ManifestsTooLarge => tr!(lang, import_too_large, max = MAX_MANIFEST_BYTES >> 20),
            Issue::AssumeNotAuthored => tr!(lang, import_not_authored).to_owned(),
            Issue::InvalidImported => tr!(lang, import_invalid_record).to_owned(),
            Issue::Imported(_) | Issue::ImportFailed(_) => {
                let note = self.import_note();
                note.map(|note| note.describe(!self.is_warning(), lang))
                    .unwrap_or_default()
            }
            Issue::Table => tr!(lang, error_table).to_owned(),
            Issue::ErrorMessage(message) => tr!(lang, error_file_is_error_message, message = message),
            Issue::NoResources => tr!(lang, error_no_resources).to_owned(),
            Issue::SupportBundleErrors => tr!(lang, error_support_bundle_errors).to_owned(),
            Issue::EmptyFile => tr!(lang, error_empty_file).to_owned(),
            Issue::NoBreakSpace => tr!(lang, error_no_break_space).to_owned(),
            Issue::TerminalColours => tr!(lang, error_terminal_colours).to_owned(),
            Issue::ListTruncated | Issue::ListMayBeTruncated => tr!(lang, error_list_truncated).to_owned(),
            Issue::RepeatedKey(key) => tr!(lang, error_repeated_key, key = key),
            Issue::DocumentTooLarge(max_mib) => tr!(lang, error_document_too_large, max = max_mib),
            Issue::ZipTooLarge(max_mib) => tr!(lang, error_zip_too_large, max = max_mib),
            Issue::TooManyLayers(max) => tr!(lang, error_too_many_layers, max = max),
            Issue::UnexpectedArchive => tr!(lang, error_unexpected_archive).to_owned(),
            Issue::FixedSwitch(name) => tr!(lang, error_fixed_switch, name = name),
            Issue::CountWithoutZone => tr!(lang, error_count_without_zone).to_owned(),
            Issue::TreeNotText => tr!(lang, error_tree_not_text).to_owned(),
            Issue::TreeLine(word) => tr!(lang, error_tree_line, word = word),
            Issue::TreeIndentation => tr!(lang, error_tree_indentation).to_owned(),
            Issue::TreeMark(mark) => tr!(lang, error_tree_mark, mark = mark),
            Issue::TreeKind(kind) => tr!(lang, error_tree_kind, kind = kind),
            Issue::TreeUnknownObject(object) => tr!(lang, error_tree_unknown_object, object = object),
            Issue::TreeRepeated(object) => tr!(lang, error_tree_repeated, object = object),
            Issue::TreeCustomKind(kind) => tr!(lang, error_tree_custom_kind, kind = kind),
            Issue::TreeFinalizerTimes(name) => tr!(lang, error_tree_finalizer_times, name = name),
            Issue::TreeExistingObject(object) => tr!(lang, error_tree_existing_object, object = object),
            Issue::TreeNothingNew => tr!(lang, error_tree_nothing_new).to_owned(),
            Issue::TreeTooLarge => tr!(
                lang,
                error_tree_too_large,
                lines = MAX_TREE_LINES,
                levels = MAX_TREE_DEPTH,
                objects = MAX_TREE_OBJECTS
            ),
            Issue::RemovedApiVersion(text) => {
                let (object, version) = text.split_once(": ").unwrap_or_default();
                tr!(lang, note_removed_api_version, object = object, version = version)
            }
            Issue::InvalidZones => tr!(lang, error_invalid_zones).to_owned(),
            Issue::InvalidZone(name) => tr!(lang, error_invalid_zone, name = name),
            Issue::ZonesNotAuthored => tr!(lang, error_zones_not_authored).to_owned(),
            Issue::AuthoredSnapshot => tr!(lang, error_authored_snapshot).to_owned(),
            Issue::ObjectRefused(text) => {
                let (object, cause) = text.split_once(": ").unwrap_or_default();
                tr!(lang, note_object_refused, object = object, cause = cause)
            }
            Issue::InvalidFields(text) => {
                let (object, cause) = text.split_once(": ").unwrap_or_default();
                tr!(lang, note_invalid_fields, object = object, cause = cause)
            }
            Issue::LongFormRecovery => tr!(lang, note_long_form_recovery).to_owned(),
            Issue::LongFormFields(text) => {
                let (object, fields) = text.split_once(": ").unwrap_or_default();
                tr!(lang, note_long_form_fields, object = object, fields = fields)
            }
            Issue::UnselectedController(text) => {
                let (object, controller) = text.split_once(": ").unwrap_or_default();
                tr!(
                    lang,
                    note_unselected_controller,
                    object = object,
                    controller = controller
                )
            }
            Issue::UncoveredFields(text) => {
                let (object, fields) = text.split_once(": ").unwrap_or_default();
                tr!(lang, note_uncovered_fields, object = object, fields = fields)
            }
            Issue::IdleDeploymentWithPods(object) => {
                tr!(lang, note_idle_deployment_with_pods, object = object)
            }
            Issue::IdleSeveralReplicaSets(object) => {
                tr!(lang, note_idle_several_replica_sets, object = object)
            }
            Issue::ApproximatedName(text) => {
                let (name, reference) = text.split_once(' ').unwrap_or_default();
                tr!(lang, note_approximated_name, name = name, reference = reference)
            }
            Issue::IdlePodNames(object) => tr!(lang, note_idle_pod_names, object = object),
            Issue::IdleDaemonSet(object) => tr!(lang, note_idle_daemon_set, object = object),
            Issue::IdlePodLabels(object) => tr!(lang, note_idle_pod_labels, object = object),
            Issue::DuplicateKey(key) => tr!(lang, note_duplicate_key, key = key),
            Issue::RequestFailed(message) => tr!(lang, note_request_failed, message = message),
            Issue::PagesMissing(0) => tr!(lang, note_pages_missing).to_owned(),
            Issue::PagesMissing(count) => tr!(lang, note_objects_missing, count = count),
            Issue::ArchiveEndMissing => tr!(lang, note_archive_end_missing).to_owned(),
            Issue::LogsEndMissing => tr!(lang, note_logs_end_missing).to_owned(),
            Issue::PatchBody => tr!(lang, error_patch_body).to_owned(),
            Issue::FieldNotApplied(field) => tr!(lang, note_field_not_applied, field = field),
            Issue::WatchEvents => tr!(lang, note_watch_events).to_owned(),
        }
    }
}
