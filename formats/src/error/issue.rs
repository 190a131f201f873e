//! Problems and warnings that have no variant in [`Problem`](super::Problem).

use crate::catalogue::Lang;

/// What a [`Problem`](super::Problem) means; see [`Problem::kind`](super::Problem::kind). `Problem` cannot gain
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
    /// The file is a support bundle's list of errors.
    BundleErrors,
    /// A file in a folder or archive is empty.
    EmptyFile,
    /// The text is indented with no-break spaces.
    NoBreakSpace,
    /// The text has terminal escape sequences.
    TerminalColours,
    /// A YAML list lacks the `kind` that kubectl prints last.
    ListCutOff,
    /// A scenario or lesson repeats this key.
    RepeatedKey(String),
    /// An object, line or document exceeds this many MiB.
    DocumentTooLarge(u64),
    /// A zip archive exceeds this many MiB.
    ZipTooLarge(u64),
    /// This switch (a behavior that differs between Kubernetes versions) is determined by the version and cannot be set.
    FixedSwitch(String),
    /// Warning: a dump repeats this key.
    DuplicateKey(String),
    /// Warning: this error message appears among the objects.
    RequestFailed(String),
    /// Warning: pages of a list are missing. Holds the number of missing objects, or 0 if that is unknown.
    PagesMissing(u64),
    /// Warning: like [`Issue::ListCutOff`], in a file that a scenario lists.
    ListMayBeCutOff,
    /// Warning: a tar archive has no end marker.
    ArchiveNotEnded,
    /// Warning: the output of `kubectl cluster-info dump` ends in the middle of a container's log.
    LogsNotEnded,
    /// Warning: watch events were replayed.
    WatchEvents,
    /// Warning: a scenario's action sets this field, but the simulation does not apply the new value.
    NotApplied(String),
}

impl Issue {
    /// Whether the file was read despite this issue.
    pub(crate) fn is_warning(&self) -> bool {
        use Issue::*;
        matches!(
            self,
            DuplicateKey(_)
                | RequestFailed(_)
                | PagesMissing(_)
                | ListMayBeCutOff
                | ArchiveNotEnded
                | LogsNotEnded
                | WatchEvents
                | NotApplied(_)
        )
    }

    /// Whether objects may be missing because of the issue.
    pub(crate) fn is_missing_input(&self) -> bool {
        use Issue::*;
        !matches!(
            self,
            DescribeOutput | Table | NoResources | DuplicateKey(_) | WatchEvents | NotApplied(_)
        )
    }

    pub(crate) fn describe(self, lang: Lang) -> String {
        match self {
            Issue::DescribeOutput => tr!(lang, error_describe_output).to_owned(),
            Issue::Table => tr!(lang, error_table).to_owned(),
            Issue::ErrorMessage(message) => tr!(lang, error_only_error, message = message),
            Issue::NoResources => tr!(lang, error_no_resources).to_owned(),
            Issue::BundleErrors => tr!(lang, error_bundle_errors).to_owned(),
            Issue::EmptyFile => tr!(lang, error_empty_file).to_owned(),
            Issue::NoBreakSpace => tr!(lang, error_no_break_space).to_owned(),
            Issue::TerminalColours => tr!(lang, error_colours).to_owned(),
            Issue::ListCutOff | Issue::ListMayBeCutOff => tr!(lang, error_list_cut_off).to_owned(),
            Issue::RepeatedKey(key) => tr!(lang, error_repeated_key, key = key),
            Issue::DocumentTooLarge(max) => tr!(lang, error_document_too_large, max = max),
            Issue::ZipTooLarge(max) => tr!(lang, error_zip_too_large, max = max),
            Issue::FixedSwitch(name) => tr!(lang, error_fixed_switch, name = name),
            Issue::DuplicateKey(key) => tr!(lang, note_duplicate_key, key = key),
            Issue::RequestFailed(message) => tr!(lang, note_request_failed, message = message),
            Issue::PagesMissing(0) => tr!(lang, note_pages_missing).to_owned(),
            Issue::PagesMissing(count) => tr!(lang, note_objects_missing, count = count),
            Issue::ArchiveNotEnded => tr!(lang, note_archive_not_ended).to_owned(),
            Issue::LogsNotEnded => tr!(lang, note_logs_not_ended).to_owned(),
            Issue::NotApplied(field) if field == "spec.replicas" => tr!(lang, note_not_scaled).to_owned(),
            Issue::NotApplied(field) => tr!(lang, note_not_applied, field = field),
            Issue::WatchEvents => tr!(lang, note_watch_events).to_owned(),
        }
    }
}
