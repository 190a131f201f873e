//! The JSON report of a diagnosis.

use super::command::{edit_command, missing_input_command};
use super::ids::{blocker_id, edit_id, fix_goal_id, outcome_id, problem_id};
use super::{CauseReport, Findings};
use crate::forecast::finalizer::{KnownFinalizer, known_finalizer};
use crate::forecast::{ExplanationStepReport, explanation_step_report};
use crate::text::skipped_input::SkippedInput;
use crate::text::{Lang, assumption, edit_without_command, link_text};
use crate::wire::json::{serialize_sorted_map, to_json};
use crate::wire::reference::{identity_display_name, object_display_name, qualified_name};
use kubeloupe_core::analyse::diagnosis::{Blocker, Diagnosis, Edit, Finding, Fix, Link, Problem};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Object, OwnerReference};
use serde::Serialize;
use std::collections::BTreeMap;

/// The findings of a diagnosis. Later releases may add keys.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "DiagnosisFindings", concrete(F = AdvisedFix)))]
pub struct Report<F = FixReport> {
    /// Version of the format.
    pub kubeloupe: &'static str,
    /// Minor version whose behaviour is simulated, such as `1.37`.
    pub kubernetes: String,
    /// The number of objects checked.
    pub objects: usize,
    /// The number of terminating objects.
    pub deleting: usize,
    /// The number of owner references checked.
    pub references: usize,
    /// Whether the cluster reaches a steady state without intervention.
    pub quiescent: bool,
    /// The time from the snapshot to the end of the simulation.
    pub time: String,
    /// Resources that cannot be listed and so prevent garbage collection from starting (GC-73).
    #[serde(rename = "collectorWaitsFor", default, skip_serializing_if = "Vec::is_empty")]
    pub collector_waits_for: Vec<String>,
    /// The number of findings per outcome.
    #[serde(serialize_with = "serialize_sorted_map")]
    #[cfg_attr(test, ts(type = "Readonly<Record<string, number>>"))]
    pub counts: BTreeMap<&'static str, usize>,
    /// The findings, the most severe first.
    pub findings: Vec<FindingReport<F>>,
    /// Descriptions of the finalizers in the findings.
    #[serde(serialize_with = "serialize_sorted_map")]
    #[cfg_attr(test, ts(type = "Readonly<Record<string, KnownFinalizer>>"))]
    pub finalizers: BTreeMap<String, FinalizerReport>,
}

/// A problem with one object.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Finding", concrete(F = AdvisedFix)))]
pub struct FindingReport<F = FixReport> {
    /// The type of problem, such as `terminating` or `owner-absent`.
    pub id: &'static str,
    /// `stuck`, `will be deleted`, `slow`, `uncollectable`, `loses reference`, `stays` or `cannot verify`.
    pub outcome: &'static str,
    /// The object, `Kind namespace/name`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The object's UID.
    pub uid: String,
    /// The rule id, for `kubeloupe explain`.
    pub rule: &'static str,
    /// A description of the problem.
    pub what: String,
    /// How long the object has been terminating, or `null` if it is not.
    pub deleted_for: Option<String>,
    /// The time from the snapshot to the outcome, or `null` if never or unknown.
    pub at: Option<String>,
    /// Related objects. An object that resembles the missing owner comes first.
    pub others: Vec<String>,
    /// The owner reference that has the problem.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owner_reference: Option<OwnerReport>,
    /// The tree of blockers, in depth-first order.
    pub waits_for: Vec<LinkReport>,
    /// The number of blockers that are not listed.
    pub waits_for_more: usize,
    /// The chain of causes, from the object up through its owners.
    #[cfg_attr(test, ts(type = "Array<ReasonGiven>"))]
    pub why: Vec<ExplanationStepReport>,
    /// Commands for this object, taken from the steps of its causes. Try the manual repairs in those steps first.
    pub fixes: Vec<F>,
    /// The assumptions behind the finding.
    pub assumes: Vec<String>,
    /// What to add to the dump to verify the finding.
    pub missing: Option<String>,
}

/// The identifying fields of an owner reference.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "OwnerCoordinates"))]
pub struct OwnerReport {
    pub api_version: String,
    pub kind: String,
    pub name: String,
    pub uid: String,
}

/// Something that blocks the deletion of an object.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Waiting"))]
pub struct LinkReport {
    /// The blocked object.
    pub of: String,
    /// The depth in the tree of blockers, from 0.
    pub depth: u32,
    /// The type of blocker, such as `finalizer` or `dependent`.
    pub blocker: &'static str,
    /// The blocking object.
    #[serde(rename = "ref", default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The blocking finalizer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub finalizer: Option<String>,
    /// A description for users.
    pub what: String,
    /// Whether this is a root cause.
    pub cause: bool,
    /// The time from the snapshot until the blocker clears, or `null` if it never does.
    pub at: Option<String>,
}

/// A fix for a finding.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Fix"))]
pub struct FixReport {
    /// `frees` lets the deletion finish, `keeps` prevents it, and `repairs` corrects the object.
    pub aim: &'static str,
    /// The edits to apply, in order. All are required.
    pub edits: Vec<EditReport>,
}

/// One edit of a fix.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Edit"))]
pub struct EditReport {
    /// The type of edit, such as `remove-finalizers`, `change-references` or `delete`.
    pub edit: &'static str,
    /// The object that is edited.
    #[serde(rename = "ref", default, skip_serializing_if = "Option::is_none")]
    pub reference: Option<String>,
    /// The command to run, or instructions if there is none.
    pub command: String,
}

/// A description of a well-known finalizer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "KnownFinalizer"))]
pub struct FinalizerReport {
    /// The project that defines the finalizer.
    pub owner: String,
    /// The controller that removes it.
    pub by: String,
    /// The condition for its removal.
    pub when: String,
    /// The usual reason why it is not removed.
    pub obstacle: String,
    /// The source of this information.
    pub source: String,
}

/// A fix, together with the checks to make before running it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AdvisedFix {
    /// Read-only commands to run first.
    pub confirm: Vec<String>,
    /// The risks of the edits, and the data loss warnings of the steps that the edits come from.
    pub risks: Vec<String>,
    /// Indexes into `causes`, whose steps list what else is deleted.
    pub causes: Vec<usize>,
    #[serde(flatten)]
    pub fix: FixReport,
}

/// A diagnosis with its root causes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Diagnosis"))]
pub struct FullReport {
    #[serde(flatten)]
    pub report: Report<AdvisedFix>,
    /// The time of the snapshot, in RFC 3339 format.
    pub now: Option<String>,
    /// The overall result, and the warnings that apply to all findings.
    pub summary: Vec<String>,
    /// The root causes, the most urgent first.
    pub causes: Vec<CauseReport>,
    /// The parts of the input that were skipped.
    #[serde(rename = "leftOut")]
    pub left_out: Vec<SkippedInput>,
}

impl FullReport {
    /// Serializes the report as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }
}

#[doc(hidden)]
impl Findings {
    /// The findings without their root causes.
    pub fn report(&self, lang: Lang) -> Report {
        build_report(self, lang, |fix, _| fix)
    }

    /// The findings and their root causes. The list of skipped input, [`FullReport::left_out`], is empty; the caller fills
    /// it in.
    pub fn full_report(&self, lang: Lang) -> FullReport {
        let causes: Vec<CauseReport> = self.causes(lang).collect();
        let report = build_report(self, lang, |fix, origins| {
            // Step 0 of a cause is its confirmation, and one step for each remedy follows.
            let steps = origins
                .iter()
                .map(|&(cause_index, remedy_index)| &causes[cause_index].steps[remedy_index + 1]);
            let risks: kubeloupe_core::Set<_> = steps
                .flat_map(|step| step.risk.iter().chain(&step.warnings))
                .collect();
            AdvisedFix {
                confirm: origins
                    .iter()
                    .map(|&(cause_index, _)| causes[cause_index].steps[0].commands[0].clone())
                    .collect(),
                risks: risks.into_iter().cloned().collect(),
                causes: origins.iter().map(|origin| origin.0).collect(),
                fix,
            }
        });
        FullReport {
            report,
            now: self.snapshot_timestamp(),
            summary: self.summary(lang),
            causes,
            left_out: Vec::new(),
        }
    }
}

/// The resources that the garbage collector is waiting to list.
pub(super) fn awaited_resources(cluster: &Cluster, diagnosis: &Diagnosis) -> Vec<String> {
    let kinds = diagnosis
        .waits_for_monitors
        .iter()
        .map(|kind| cluster.kinds.get(*kind));
    kinds
        .map(|kind| qualified_name(cluster, kind.resource, kind.group))
        .collect()
}

impl Report {
    /// Serializes the report as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }
}

/// Builds the report. `wrap_fix` receives each fix with the indexes of the causes and remedies that it comes from.
fn build_report<F>(
    findings: &Findings,
    lang: Lang,
    wrap_fix: impl Fn(FixReport, &[(usize, usize)]) -> F,
) -> Report<F> {
    let (cluster, diagnosis) = (&findings.cluster, &findings.diagnosis);
    let mut counts = BTreeMap::new();
    for finding in &diagnosis.findings {
        *counts.entry(outcome_id(finding.outcome)).or_default() += 1;
    }
    let reports = diagnosis
        .findings
        .iter()
        .zip(&findings.fix_origins)
        .map(|(finding, origins)| {
            let fixes = finding
                .fixes
                .iter()
                .zip(origins)
                .map(|(fix, origins)| wrap_fix(fix_report(cluster, fix, lang), origins));
            finding_report(findings, finding, fixes.collect(), lang)
        });
    Report {
        kubeloupe: "v1",
        kubernetes: format!("1.{}", cluster.minor),
        objects: diagnosis.objects,
        deleting: diagnosis.deleting,
        references: diagnosis.references,
        quiescent: diagnosis.quiescent,
        time: diagnosis.end.to_string(),
        collector_waits_for: awaited_resources(cluster, diagnosis),
        counts,
        findings: reports.collect(),
        finalizers: mentioned_finalizers(findings)
            .map(|(finalizer, entry)| (finalizer.to_owned(), finalizer_report(entry, lang)))
            .collect(),
    }
}

/// The well-known finalizers that the findings mention.
fn mentioned_finalizers(findings: &Findings) -> impl Iterator<Item = (&str, &'static KnownFinalizer)> {
    let links = findings
        .diagnosis
        .findings
        .iter()
        .flat_map(|finding| &finding.chain);
    let blocking_finalizers = links.filter_map(|link| match &link.blocker {
        Blocker::Finalizer(finalizer) => Some(finalizer),
        _ => None,
    });
    let distinct_finalizers: kubeloupe_core::Set<_> = blocking_finalizers
        .chain(
            findings
                .grouping
                .causes
                .iter()
                .flat_map(|cause| &cause.finalizers),
        )
        .collect();
    let finalizer_names = distinct_finalizers
        .into_iter()
        .map(|finalizer| findings.cluster.names.text(*finalizer));
    finalizer_names.filter_map(|finalizer| Some((finalizer, known_finalizer(finalizer)?)))
}

fn finalizer_report(entry: &KnownFinalizer, lang: Lang) -> FinalizerReport {
    FinalizerReport {
        owner: entry.owner.clone(),
        by: entry.removed_by(lang).to_owned(),
        when: entry.removal_condition(lang).to_owned(),
        obstacle: entry.obstacle(lang).to_owned(),
        source: entry.source.clone(),
    }
}

fn finding_report<F>(findings: &Findings, finding: &Finding, fixes: Vec<F>, lang: Lang) -> FindingReport<F> {
    let cluster = &findings.cluster;
    let names = &cluster.names;
    FindingReport {
        id: problem_id(&finding.problem),
        outcome: outcome_id(finding.outcome),
        reference: object_display_name(cluster, &finding.object),
        uid: names.text(finding.object.meta.uid).to_owned(),
        rule: finding.rule.0,
        what: findings.describe(finding, lang),
        deleted_for: seconds_since_deletion(&finding.object).map(|seconds| format!("{seconds}s")),
        at: finding.at.map(|time| time.to_string()),
        others: finding
            .others
            .iter()
            .map(|identity| identity_display_name(cluster, identity))
            .collect(),
        owner_reference: match &finding.problem {
            Problem::Reference { reference, .. } | Problem::UidNamedTwice(reference) => {
                Some(owner_report(cluster, reference))
            }
            _ => None,
        },
        waits_for: finding
            .chain
            .iter()
            .map(|link| link_report(cluster, link, lang))
            .collect(),
        waits_for_more: finding.more_links,
        why: finding
            .why
            .iter()
            .map(|explanation| explanation_step_report(cluster, explanation, lang))
            .collect(),
        fixes,
        assumes: finding
            .assumes
            .iter()
            .map(|item| assumption(item, names, &cluster.kinds, lang))
            .collect(),
        missing: missing_input_command(cluster, finding)
            .map(|command| tr!(lang, finding_missing_command, command = command)),
    }
}

/// Seconds since the object's deletion was requested. A pod's deletionTimestamp is the end of its grace period.
pub(super) fn seconds_since_deletion(object: &Object) -> Option<i64> {
    let deletion_timestamp = object.meta.deletion_timestamp?;
    let grace_seconds = object.meta.deletion_grace_period_s.unwrap_or(0);
    let elapsed_seconds = deletion_timestamp.0.saturating_neg() / 1_000_000_000;
    Some(elapsed_seconds.saturating_add(grace_seconds).max(0))
}

fn owner_report(cluster: &Cluster, reference: &OwnerReference) -> OwnerReport {
    let text = |name| cluster.names.text(name).to_owned();
    OwnerReport {
        api_version: text(reference.api_version),
        kind: text(reference.kind),
        name: text(reference.name),
        uid: text(reference.uid),
    }
}

fn link_report(cluster: &Cluster, link: &Link, lang: Lang) -> LinkReport {
    let blocking_object = link.blocker.target();
    let finalizer = match &link.blocker {
        Blocker::Finalizer(finalizer)
        | Blocker::Controller(finalizer)
        | Blocker::SpecFinalizer(finalizer) => Some(cluster.names.text(*finalizer).to_owned()),
        _ => None,
    };
    LinkReport {
        of: identity_display_name(cluster, &link.of),
        depth: link.depth,
        blocker: blocker_id(&link.blocker),
        reference: blocking_object.map(|object| identity_display_name(cluster, object)),
        finalizer,
        what: link_text(link, cluster, lang),
        cause: link.is_cause,
        at: link.at.map(|time| time.to_string()),
    }
}

fn fix_report(cluster: &Cluster, fix: &Fix, lang: Lang) -> FixReport {
    FixReport {
        aim: fix_goal_id(fix.aim),
        edits: fix
            .edits
            .iter()
            .map(|edit| edit_report(cluster, edit, lang))
            .collect(),
    }
}

fn edit_report(cluster: &Cluster, edit: &Edit, lang: Lang) -> EditReport {
    EditReport {
        edit: edit_id(edit),
        reference: edit.object().map(|object| object_display_name(cluster, object)),
        command: command_or_instructions(cluster, edit, lang),
    }
}

/// The command that applies an edit, or instructions if there is no such command.
pub(super) fn command_or_instructions(cluster: &Cluster, edit: &Edit, lang: Lang) -> String {
    edit_command(cluster, edit)
        .unwrap_or_else(|| edit_without_command(edit, lang).unwrap_or_default().to_owned())
}
