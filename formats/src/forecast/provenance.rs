//! What a report states about its input: an assumed cluster, an inferred version, and resources that were not read.

use crate::catalogue::Lang;
use crate::dump::inference::InferredVersion;
use crate::live::Access;
use crate::wire::json::to_json;
use serde::Serialize;

/// How the input of a report was obtained.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Provenance {
    /// Present when no version was given and the input indicates one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inferred_version: Option<InferredVersion>,
    /// Present when a live cluster was read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub access: Option<Access>,
    /// Present and true when part of a dump is damaged or truncated, when pages of a list are missing, or when listing a
    /// resource was forbidden.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub incomplete: bool,
    /// Present and true when the input has manifests in place of a dump, so that their cluster is assumed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub assumed_cluster: bool,
}

impl Provenance {
    /// Describes the assumed cluster, the inferred version and the resources that were not read, as sentences for the
    /// user.
    pub fn describe(&self, lang: Lang) -> Vec<String> {
        let version = self
            .inferred_version
            .iter()
            .map(|version| version.describe_with_override_hint(lang));
        let assumed = self
            .assumed_cluster
            .then(|| tr!(lang, note_assumed_cluster).to_owned());
        (assumed.into_iter().chain(version))
            .chain(self.access.iter().flat_map(|access| access.describe(lang)))
            .collect()
    }

    /// Adds the output of [`Self::describe`] to a text or Markdown report. If the input is incomplete, also puts a
    /// warning before the report.
    pub fn annotate_text(&self, report: String, lang: Lang) -> String {
        let append = |report: String, sentence| format!("{}\n\n{sentence}\n", report.trim_end());
        let report = self.describe(lang).into_iter().fold(report, append);
        if self.incomplete {
            return format!("{}\n\n{report}", tr!(lang, note_incomplete_input));
        }
        report
    }

    /// Adds the fields of `self` to a JSON report, which must be an object with at least one field.
    pub fn annotate_json(&self, mut report: String) -> String {
        let fields = to_json(self);
        if fields != "{}" {
            report.pop();
            report.push(',');
            report.push_str(&fields[1..]);
        }
        report
    }
}
