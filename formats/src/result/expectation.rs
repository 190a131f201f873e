use crate::forecast::outcome_id;
use crate::scenario::Expectation;
use crate::text::{Lang, blocker_text};
use kubeloupe_core::analyse::internal::{ObjectOutcome, Observer, Verdict};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Time;
use serde::Serialize;

/// The result of one check under a scenario's `expect`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExpectationResult {
    /// Whether the check passed.
    pub ok: bool,
    /// The object.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The expected outcome.
    pub expected: String,
    /// The simulated outcome.
    pub actual: String,
}

/// Checks an expectation against `verdicts`, the simulated outcome of each object. If several objects have the same
/// name, because one was deleted and re-created, it is enough that one of them matches.
pub(super) fn check_expectation(
    cluster: &Cluster,
    observer: &Observer,
    verdicts: &[Verdict],
    expectation: &Expectation,
) -> ExpectationResult {
    let candidates: Vec<&Verdict> = verdicts
        .iter()
        .filter(|verdict| expectation.object.matches(cluster, &verdict.object))
        .collect();
    let existed_at_start = || {
        observer
            .initial_objects()
            .iter()
            .any(|object| expectation.object.matches(cluster, object))
    };
    // For a created object, the expected time may also match its last write instead of its creation. `v1` scenario
    // files rely on this.
    let match_last_write = || {
        let mut created = candidates
            .iter()
            .filter(|verdict| verdict.fate == ObjectOutcome::Created);
        created.find_map(|verdict| {
            let at = observer.last_write(&verdict.object)?;
            let actual = || format!("{}, last changed at {at}", describe_verdict(cluster, verdict));
            meets_expectation(cluster, verdict, Some(at), expectation).then(actual)
        })
    };
    let matching = candidates
        .iter()
        .find(|verdict| meets_expectation(cluster, verdict, verdict.at, expectation));
    let (ok, actual) = match matching
        .map(|verdict| describe_verdict(cluster, verdict))
        .or_else(match_last_write)
    {
        Some(actual) => (true, actual),
        None if !candidates.is_empty() => {
            let descriptions: Vec<String> = candidates
                .iter()
                .map(|verdict| describe_verdict(cluster, verdict))
                .collect();
            (false, descriptions.join("; "))
        }
        None if existed_at_start() => {
            let ok = matches!(expectation.fate, None | Some(ObjectOutcome::Untouched))
                && expectation.at.is_none()
                && expectation.waits_for.is_empty();
            (ok, outcome_id(ObjectOutcome::Untouched).to_owned())
        }
        None => (false, "no such object".to_owned()),
    };
    ExpectationResult {
        ok,
        reference: expectation.object.to_string(),
        expected: describe_expectation(expectation),
        actual,
    }
}

fn meets_expectation(
    cluster: &Cluster,
    verdict: &Verdict,
    at: Option<Time>,
    expectation: &Expectation,
) -> bool {
    let outcome_matches = expectation.fate.is_none_or(|expected| expected == verdict.fate);
    let time_matches = expectation
        .at
        .is_none_or(|expected| at.is_some_and(|at| expected.holds(at)));
    let blockers_match = expectation.waits_for.iter().all(|expected| {
        verdict
            .waits_for
            .iter()
            .any(|blocker| expected.matches(blocker, &cluster.names))
    });
    outcome_matches && time_matches && blockers_match
}

fn describe_expectation(expectation: &Expectation) -> String {
    let mut parts: Vec<String> = Vec::new();
    parts.extend(expectation.fate.map(|outcome| outcome_id(outcome).to_owned()));
    parts.extend(expectation.at.map(|at| format!("at {at}")));
    parts.extend(
        expectation
            .waits_for
            .iter()
            .map(|blocker| format!("waits for {blocker}")),
    );
    parts.join(", ")
}

fn describe_verdict(cluster: &Cluster, verdict: &Verdict) -> String {
    let mut parts = vec![outcome_id(verdict.fate).to_owned()];
    parts.extend(verdict.at.map(|at| format!("at {at}")));
    let blockers = verdict.waits_for.iter();
    parts.extend(
        blockers.map(|blocker| format!("waits for {}", blocker_text(blocker, &cluster.names, Lang::En))),
    );
    parts.join(", ")
}
