use crate::forecast::fate_id;
use crate::scenario::Expectation;
use crate::text::{Lang, waits_for};
use kubeloupe_core::analyse::{Fate, Observer, Verdict};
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

/// Checks an expectation against the simulated outcomes. If several objects have the name, because one was deleted and
/// re-created, it is enough that one of them matches.
pub(super) fn check_expectation(
    cluster: &Cluster,
    observer: &Observer,
    verdicts: &[Verdict],
    expectation: &Expectation,
) -> ExpectationResult {
    let named: Vec<&Verdict> = verdicts
        .iter()
        .filter(|verdict| expectation.object.matches(cluster, &verdict.object))
        .collect();
    let untouched = || {
        observer
            .start()
            .iter()
            .any(|object| expectation.object.matches(cluster, object))
    };
    // For a created object, the expected time may also match its last write instead of its creation. Existing `v1`
    // scenario files rely on this.
    let by_last_write = || {
        let mut created = named.iter().filter(|verdict| verdict.fate == Fate::Created);
        created.find_map(|verdict| {
            let at = observer.last_write(&verdict.object)?;
            let actual = || format!("{}, last changed at {at}", describe(cluster, verdict));
            holds(cluster, verdict, Some(at), expectation).then(actual)
        })
    };
    let matching = named
        .iter()
        .find(|verdict| holds(cluster, verdict, verdict.at, expectation));
    let (ok, actual) = match matching
        .map(|verdict| describe(cluster, verdict))
        .or_else(by_last_write)
    {
        Some(actual) => (true, actual),
        None if !named.is_empty() => {
            let all: Vec<String> = named.iter().map(|verdict| describe(cluster, verdict)).collect();
            (false, all.join("; "))
        }
        None if untouched() => {
            let ok = matches!(expectation.fate, None | Some(Fate::Untouched))
                && expectation.at.is_none()
                && expectation.waits_for.is_empty();
            (ok, fate_id(Fate::Untouched).to_owned())
        }
        None => (false, "no such object".to_owned()),
    };
    ExpectationResult {
        ok,
        reference: expectation.object.to_string(),
        expected: expected(expectation),
        actual,
    }
}

fn holds(cluster: &Cluster, verdict: &Verdict, at: Option<Time>, expectation: &Expectation) -> bool {
    let fate = expectation.fate.is_none_or(|fate| fate == verdict.fate);
    let at = expectation
        .at
        .is_none_or(|expected| at.is_some_and(|at| expected.holds(at)));
    let waits = expectation.waits_for.iter().all(|expected| {
        verdict
            .waits_for
            .iter()
            .any(|waits| expected.matches(waits, &cluster.names))
    });
    fate && at && waits
}

fn expected(expectation: &Expectation) -> String {
    let mut parts: Vec<String> = Vec::new();
    parts.extend(expectation.fate.map(|fate| fate_id(fate).to_owned()));
    parts.extend(expectation.at.map(|at| format!("at {at}")));
    parts.extend(
        expectation
            .waits_for
            .iter()
            .map(|waits| format!("waits for {waits}")),
    );
    parts.join(", ")
}

fn describe(cluster: &Cluster, verdict: &Verdict) -> String {
    let mut parts = vec![fate_id(verdict.fate).to_owned()];
    parts.extend(verdict.at.map(|at| format!("at {at}")));
    let waits = verdict.waits_for.iter();
    parts.extend(waits.map(|waits| format!("waits for {}", waits_for(waits, &cluster.names, Lang::En))));
    parts.join(", ")
}
