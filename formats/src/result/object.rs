use crate::forecast::{ExplanationStepReport, ObjectReport};
use serde::Serialize;

/// The outcome for one object, with its causes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ObjectResult {
    /// `Kind namespace/name`, followed by `#uid` if several objects have that kind, namespace and name.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The object's UID.
    pub uid: String,
    /// The outcome.
    #[cfg_attr(test, ts(type = "Fate"))]
    pub fate: &'static str,
    /// The time until the outcome, or `null` if the object does not change.
    pub at: Option<String>,
    /// The chain of causes, from the object up through its owners.
    pub why: Vec<ReasonResult>,
    /// What still blocks the deletion at the end.
    pub waits_for: Vec<String>,
    /// The assumptions behind the outcome.
    pub assumes: Vec<String>,
}

/// One entry in a chain of causes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ReasonGiven"))]
pub struct ReasonResult {
    /// The owner that this entry describes. Absent for the object itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub of: Option<String>,
    /// The rule id, for `kubeloupe explain`.
    pub rule: &'static str,
    /// A description of the cause.
    pub because: &'static str,
    /// Related objects.
    pub refs: Vec<String>,
    /// The virtual time.
    pub at: String,
}

impl From<ObjectReport> for ObjectResult {
    fn from(report: ObjectReport) -> Self {
        let ObjectReport {
            reference,
            uid,
            fate: outcome,
            at,
            why: causes,
            waits_for,
            assumes,
            ..
        } = report;
        let causes = causes.into_iter().map(ReasonResult::from).collect();
        ObjectResult {
            reference,
            uid,
            fate: outcome,
            at,
            why: causes,
            waits_for,
            assumes,
        }
    }
}

impl From<ExplanationStepReport> for ReasonResult {
    fn from(report: ExplanationStepReport) -> Self {
        let ExplanationStepReport {
            of: owner,
            rule,
            because: description,
            refs,
            at,
        } = report;
        ReasonResult {
            of: owner,
            rule,
            because: description,
            refs,
            at,
        }
    }
}
