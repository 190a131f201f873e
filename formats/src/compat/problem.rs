//! Encodes and decodes the problems and notes that have no variant in [`Problem`] or [`Note`].
//!
//! | Kind | Encoding |
//! |---|---|
//! | [`ProblemKind::Issue`] | [`Problem::File`] with the issue's id as its name and the issue's value as its reason |
//! | [`ProblemKind::NotScalable`] | [`Problem::UnknownWord`] whose allowed values are kinds |
//! | [`NoteKind::Warning`] | [`Note::FileSkipped`] with an issue that is a warning |
//!
//! Add no other encoding. A new problem or warning is a new variant of [`Issue`], with an id in the table below.

use crate::dump::{Note, NoteKind};
use crate::error::{Issue, LoadError, Place, Problem, ProblemKind, Vocabulary};
use crate::imported::ImportNote;

macro_rules! issue_ids {
    ($($id:literal => $variant:ident $(($value:ident))?,)+) => {
        impl From<Issue> for Problem {
            fn from(issue: Issue) -> Self {
                let (id, values): (&str, &[String]) = match issue {
                    $(Issue::$variant $(($value))? => ($id, &[$($value.to_string())?]),)+
                };
                Problem::File { name: id.to_owned(), reason: values.concat() }
            }
        }

        fn decode_issue(id: &str, reason: &str) -> Option<Issue> {
            Some(match id {
                $($id => Issue::$variant $(({ let $value = reason; $value.parse().ok()? }))?,)+
                _ => return None,
            })
        }
    };
}

issue_ids! {
    "<description>" => DescribeOutput,
    "<table>" => Table,
    "<error-message>" => ErrorMessage(text),
    "<no-resources>" => NoResources,
    "<bundle-errors>" => SupportBundleErrors,
    "<empty-file>" => EmptyFile,
    "<no-break-space>" => NoBreakSpace,
    "<colours>" => TerminalColours,
    "<list-cut-off>" => ListTruncated,
    "<repeated-key>" => RepeatedKey(key),
    "<piece-too-large>" => DocumentTooLarge(limit),
    "<zip-too-large>" => ZipTooLarge(limit),
    "<too-many-layers>" => TooManyLayers(limit),
    "<unexpected-archive>" => UnexpectedArchive,
    "<fixed-switch>" => FixedSwitch(name),
    "<duplicate-key>" => DuplicateKey(key),
    "<request-failed>" => RequestFailed(text),
    "<pages-missing>" => PagesMissing(count),
    "<list-may-be-cut-off>" => ListMayBeTruncated,
    "<archive-not-ended>" => ArchiveEndMissing,
    "<logs-not-ended>" => LogsEndMissing,
    "<not-applied>" => FieldNotApplied(field),
    "<watch-events>" => WatchEvents,
    "<count-without-zone>" => CountWithoutZone,
    "<patch-body>" => PatchBody,
    "<tree-not-text>" => TreeNotText,
    "<tree-line>" => TreeLine(word),
    "<tree-indentation>" => TreeIndentation,
    "<tree-mark>" => TreeMark(mark),
    "<tree-kind>" => TreeKind(kind),
    "<tree-unknown-object>" => TreeUnknownObject(object),
    "<tree-repeated>" => TreeRepeated(object),
    "<tree-too-large>" => TreeTooLarge,
    "<tree-custom-kind>" => TreeCustomKind(kind),
    "<tree-finalizer-times>" => TreeFinalizerTimes(name),
    "<tree-existing-object>" => TreeExistingObject(object),
    "<tree-nothing-new>" => TreeNothingNew,
    "<removed-api-version>" => RemovedApiVersion(text),
    "<invalid-zones>" => InvalidZones,
    "<invalid-zone>" => InvalidZone(name),
    "<zones-not-authored>" => ZonesNotAuthored,
    "<authored-snapshot>" => AuthoredSnapshot,
    "<object-refused>" => ObjectRefused(text),
    "<invalid-fields>" => InvalidFields(text),
    "<uncovered-fields>" => UncoveredFields(text),
    "<idle-deployment-with-pods>" => IdleDeploymentWithPods(object),
    "<idle-several-replica-sets>" => IdleSeveralReplicaSets(object),
    "<idle-pod-names>" => IdlePodNames(object),
    "<idle-daemon-set>" => IdleDaemonSet(object),
    "<idle-pod-labels>" => IdlePodLabels(object),
    "<approximated-name>" => ApproximatedName(text),
    "<unselected-controller>" => UnselectedController(text),
    "<long-form-fields>" => LongFormFields(text),
    "<long-form-recovery>" => LongFormRecovery,
    "<snake-case-keys>" => SnakeCaseKeys,
    "<manifests>" => Manifests,
    "<manifests-too-large>" => ManifestsTooLarge,
    "<assume-not-authored>" => AssumeNotAuthored,
    "<invalid-imported>" => InvalidImported,
    "<imported>" => Imported(json),
    "<import-failed>" => ImportFailed(json),
}

impl Problem {
    /// Decodes the problem. Call this before matching on the problem itself, because some problems have no variant of
    /// their own.
    pub fn kind(&self) -> ProblemKind<'_> {
        match self {
            Problem::File { name, reason } => {
                decode_issue(name, reason).map_or(ProblemKind::Basic, ProblemKind::Issue)
            }
            Problem::UnknownWord {
                word, known: allowed, ..
            } if allowed.contains(&"ReplicaSet") => ProblemKind::NotScalable {
                kind: word,
                scalable: allowed,
            },
            _ => ProblemKind::Basic,
        }
    }
}

impl Vocabulary {
    /// The `vocabulary` of the [`Problem::UnknownWord`] that encodes [`ProblemKind::NotScalable`]. Decoding ignores it.
    pub(crate) const SCALABLE_KIND: Self = Self::Subresource;
}

impl Note {
    /// If the note is about an object that no controller acts on, returns it as `Kind namespace/name`.
    #[doc(hidden)]
    pub fn idle_object(&self) -> Option<String> {
        match self.kind() {
            NoteKind::Warning(issue) => issue.idle_object().map(String::from),
            NoteKind::Basic => None,
        }
    }

    /// What the note says about opened manifests, if it is about them.
    #[doc(hidden)]
    pub fn imported(&self) -> Option<ImportNote> {
        match self.kind() {
            NoteKind::Warning(issue) => issue.import_note(),
            NoteKind::Basic => None,
        }
    }

    pub(crate) fn of_import(note: &ImportNote) -> Self {
        Note::FileSkipped(LoadError::for_document(
            Place::default(),
            Issue::of_import(note).into(),
        ))
    }

    /// Whether the note recommends `authored: true`.
    #[doc(hidden)]
    pub fn is_about_long_form(&self) -> bool {
        matches!(
            self.kind(),
            NoteKind::Warning(Issue::LongFormFields(_) | Issue::LongFormRecovery)
        )
    }

    /// Whether the note says which Pod is taken for a name from an earlier release.
    #[doc(hidden)]
    pub fn is_approximated_name(&self) -> bool {
        matches!(self.kind(), NoteKind::Warning(Issue::ApproximatedName(_)))
    }

    pub(crate) fn kind(&self) -> NoteKind {
        match self {
            Note::FileSkipped(error) => match error.problem.kind() {
                ProblemKind::Issue(issue) if issue.is_warning() => NoteKind::Warning(issue),
                _ => NoteKind::Basic,
            },
            _ => NoteKind::Basic,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file_problem(name: &str, reason: &str) -> Problem {
        Problem::File {
            name: name.into(),
            reason: reason.into(),
        }
    }

    #[test]
    fn issues_keep_their_released_encoding() {
        for (issue, encoded) in [
            (Issue::Table, file_problem("<table>", "")),
            (
                Issue::RepeatedKey("name".into()),
                file_problem("<repeated-key>", "name"),
            ),
            (
                Issue::DocumentTooLarge(128),
                file_problem("<piece-too-large>", "128"),
            ),
            (Issue::PagesMissing(0), file_problem("<pages-missing>", "0")),
        ] {
            assert_eq!(Problem::from(issue.clone()), encoded);
            assert_eq!(encoded.kind(), ProblemKind::Issue(issue));
        }
    }

    #[test]
    fn unreadable_file_is_not_an_issue() {
        assert_eq!(file_problem("table", "not found").kind(), ProblemKind::Basic);
    }

    #[test]
    fn unscalable_kind_is_decoded() {
        let scalable = &["Deployment", "ReplicaSet"];
        let (vocabulary, word) = (Vocabulary::SCALABLE_KIND, "Job".into());
        let problem = Problem::UnknownWord {
            vocabulary,
            word,
            nearest: None,
            known: scalable,
        };
        assert_eq!(
            problem.kind(),
            ProblemKind::NotScalable {
                kind: "Job",
                scalable
            }
        );
    }
}
