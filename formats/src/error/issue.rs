//! Problems and warnings that have no variant in [`Problem`] or `Note`, which are released and cannot grow.
//!
//! An issue is stored as a [`Problem::File`] whose name is the issue's id in angle brackets, and whose reason is its
//! detail. A warning is a `Note::FileSkipped` with that problem.

use super::Problem;
use crate::catalogue::Lang;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Issue {
    /// The output of `kubectl describe`.
    Description,
    /// A table, or a list of names.
    Table,
    /// Only an error message. The detail is its text.
    ErrorMessage,
    /// Only kubectl's message that it found nothing.
    NoResources,
    /// A list of errors in a support bundle.
    BundleErrors,
    /// An empty file in a folder or archive.
    EmptyFile,
    NoBreakSpace,
    /// Terminal escape sequences.
    Colours,
    /// A YAML list without the `kind` that kubectl prints last.
    ListCutOff,
    /// A repeated key in a scenario or lesson. The detail is the key.
    RepeatedKey,
    /// For this variant and the next, the detail is the limit in MiB.
    PieceTooLarge,
    ZipTooLarge,
    /// Warning: a repeated key in a dump. The detail is the key.
    DuplicateKey,
    /// Warning: an error message among the objects. The detail is its text.
    RequestFailed,
    /// Warning: pages of a list are missing. The detail is the number of missing objects, if it is known.
    PagesMissing,
    /// Warning: like [`Issue::ListCutOff`], in a file that a scenario lists.
    ListMayBeCutOff,
    /// Warning: a tar archive has no end marker.
    ArchiveNotEnded,
    /// Warning: the text ends in the logs of `kubectl cluster-info dump`.
    LogsNotEnded,
    /// Warning: watch events were replayed.
    WatchEvents,
}

const IDS: [(Issue, &str); 19] = [
    (Issue::Description, "<description>"),
    (Issue::Table, "<table>"),
    (Issue::ErrorMessage, "<error-message>"),
    (Issue::NoResources, "<no-resources>"),
    (Issue::BundleErrors, "<bundle-errors>"),
    (Issue::EmptyFile, "<empty-file>"),
    (Issue::NoBreakSpace, "<no-break-space>"),
    (Issue::Colours, "<colours>"),
    (Issue::ListCutOff, "<list-cut-off>"),
    (Issue::RepeatedKey, "<repeated-key>"),
    (Issue::PieceTooLarge, "<piece-too-large>"),
    (Issue::ZipTooLarge, "<zip-too-large>"),
    (Issue::DuplicateKey, "<duplicate-key>"),
    (Issue::RequestFailed, "<request-failed>"),
    (Issue::PagesMissing, "<pages-missing>"),
    (Issue::ListMayBeCutOff, "<list-may-be-cut-off>"),
    (Issue::ArchiveNotEnded, "<archive-not-ended>"),
    (Issue::LogsNotEnded, "<logs-not-ended>"),
    (Issue::WatchEvents, "<watch-events>"),
];

impl Issue {
    pub(crate) fn with(self, detail: impl ToString) -> Problem {
        Problem::File {
            name: IDS[self as usize].1.to_owned(),
            reason: detail.to_string(),
        }
    }

    /// The issue that `problem` stores, and its detail.
    pub(crate) fn of(problem: &Problem) -> Option<(Issue, &str)> {
        let Problem::File { name, reason } = problem else {
            return None;
        };
        let (issue, _) = IDS.iter().find(|(_, id)| id == name)?;
        Some((*issue, reason))
    }

    /// Whether the file was read nevertheless.
    pub(crate) fn is_warning(self) -> bool {
        self as usize >= Issue::DuplicateKey as usize
    }

    /// Whether the issue means that objects may be missing.
    pub(crate) fn is_missing_input(self) -> bool {
        use Issue::{Description, DuplicateKey, NoResources, Table, WatchEvents};
        !matches!(
            self,
            Description | Table | NoResources | DuplicateKey | WatchEvents
        )
    }

    pub(crate) fn describe(self, detail: &str, lang: Lang) -> String {
        let count: u64 = detail.parse().unwrap_or(0);
        match self {
            Issue::Description => tr!(lang, error_description).to_owned(),
            Issue::Table => tr!(lang, error_table).to_owned(),
            Issue::ErrorMessage => tr!(lang, error_only_error, message = detail),
            Issue::NoResources => tr!(lang, error_no_resources).to_owned(),
            Issue::BundleErrors => tr!(lang, error_bundle_errors).to_owned(),
            Issue::EmptyFile => tr!(lang, error_empty_file).to_owned(),
            Issue::NoBreakSpace => tr!(lang, error_no_break_space).to_owned(),
            Issue::Colours => tr!(lang, error_colours).to_owned(),
            Issue::ListCutOff | Issue::ListMayBeCutOff => tr!(lang, error_list_cut_off).to_owned(),
            Issue::RepeatedKey => tr!(lang, error_repeated_key, key = detail),
            Issue::PieceTooLarge => tr!(lang, error_piece_too_large, max = count),
            Issue::ZipTooLarge => tr!(lang, error_zip_too_large, max = count),
            Issue::DuplicateKey => tr!(lang, note_duplicate_key, key = detail),
            Issue::RequestFailed => tr!(lang, note_request_failed, message = detail),
            Issue::PagesMissing if count == 0 => tr!(lang, note_pages_missing).to_owned(),
            Issue::PagesMissing => tr!(lang, note_objects_missing, count = count),
            Issue::ArchiveNotEnded => tr!(lang, note_archive_not_ended).to_owned(),
            Issue::LogsNotEnded => tr!(lang, note_logs_not_ended).to_owned(),
            Issue::WatchEvents => tr!(lang, note_watch_events).to_owned(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_issue_round_trips() {
        for (issue, _) in IDS {
            assert_eq!(Issue::of(&issue.with("x")), Some((issue, "x")));
        }
    }
}
