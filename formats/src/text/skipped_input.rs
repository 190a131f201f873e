//! Skipped input, as the JSON reports list it.

use crate::catalogue::Lang;
use crate::dump::{Note, Skipped};
use crate::error::imported::{Defect, ImportNote};
use crate::error::message::describe_error;
use crate::error::{Warning, WarningKind};
use crate::text::describe_note;
use crate::wire::json::to_json;
use kubeloupe_core::apiserver::Cluster;
use serde::Serialize;

/// A part of the input that was skipped.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "LeftOut"))]
pub struct SkippedInput {
    /// The file name. Empty if only a count is known.
    pub source: String,
    /// The document number, from 1.
    #[serde(default, skip_serializing_if = "is_zero_u32")]
    pub document: u32,
    /// The line, from 1.
    #[serde(default, skip_serializing_if = "is_zero_u64")]
    pub line: u64,
    /// The index in a list, from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub item: Option<u32>,
    /// For part of a file: `scalar`, `list`, `noKind`, `noApiVersion`, `noName`, `text` (non-data lines) or `message`
    /// (a kubectl message). For a whole file: `file`, or if it was not opened, `name`, `link`, `special` or
    /// `unreadable`. `more` counts the parts that are not listed individually. `duplicateKey` is an overridden YAML
    /// key, and `missing` is input that is forbidden, failed or cut off.
    pub reason: &'static str,
    /// The number of skipped parts that this entry covers.
    pub count: u64,
    /// A description for users.
    pub text: String,
}

fn is_zero_u32(number: &u32) -> bool {
    *number == 0
}

fn is_zero_u64(number: &u64) -> bool {
    *number == 0
}

impl SkippedInput {
    /// Returns an entry for each note that reports skipped input, in order.
    pub fn of_notes(notes: &[Note], cluster: &Cluster) -> Vec<SkippedInput> {
        notes
            .iter()
            .filter_map(|note| Self::from_note(note, cluster))
            .collect()
    }

    /// Serializes the entries as a JSON array.
    pub fn list_json(list: &[SkippedInput]) -> String {
        to_json(list)
    }

    pub(crate) fn from_note(note: &Note, cluster: &Cluster) -> Option<Self> {
        let entry_at = |place: &crate::Place, reason, count| SkippedInput {
            source: place.source.clone(),
            document: place.document,
            line: place.line,
            item: None,
            reason,
            count,
            text: String::new(),
        };
        let unknown_place = crate::Place::default();
        let entry = match note {
            Note::Skipped {
                place,
                item,
                why: reason,
            } => SkippedInput {
                item: *item,
                ..entry_at(place, reason.as_str(), 1)
            },
            Note::MoreSkipped(count) => entry_at(&unknown_place, "more", *count),
            Note::Warning(Warning { place, kind }) => match kind {
                WarningKind::DuplicateKey(_) => entry_at(place, "duplicateKey", 1),
                _ if kind.is_missing_input() => entry_at(place, "missing", 1),
                _ => return None,
            },
            Note::Import(note) => match &**note {
                ImportNote::Skipped {
                    place, field, cause, ..
                } => {
                    let reason = match (cause, field.as_str()) {
                        (Defect::Missing, "kind") => Skipped::NoKind.as_str(),
                        (Defect::Missing, "apiVersion") => Skipped::NoApiVersion.as_str(),
                        (Defect::Missing, _) => Skipped::NoName.as_str(),
                        _ => "missing",
                    };
                    SkippedInput {
                        source: place.file.clone(),
                        line: place.line,
                        ..entry_at(&unknown_place, reason, 1)
                    }
                }
                ImportNote::Unreadable { .. } => entry_at(&unknown_place, "missing", 1),
                _ => return None,
            },
            Note::NotRead { .. } => entry_at(&unknown_place, "missing", 1),
            Note::FileSkipped(error) => {
                let text = describe_error(error, Lang::En);
                return Some(SkippedInput {
                    text,
                    ..entry_at(&error.place, "file", 1)
                });
            }
            // Files that were not opened. `first` is the name of the first one.
            Note::FilesPassedOver {
                why: reason,
                first,
                count,
            } => SkippedInput {
                source: first.clone(),
                ..entry_at(&unknown_place, reason.as_str(), *count)
            },
            // Skipped lines: `StrayText` is unrecognized text, and `TextPassedOver` is kubectl messages or container logs.
            Note::StrayText { place, count } => entry_at(place, "text", *count),
            Note::TextPassedOver { place, count } => entry_at(place, "message", u64::from(*count)),
            _ => return None,
        };
        Some(SkippedInput {
            text: describe_note(note, cluster, Lang::En),
            ..entry
        })
    }
}
