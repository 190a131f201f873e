//! Counts the workloads by their results, for one line above a picture.

use super::{Cause, Severity, Survival, UnknownReason, Verdict};
use crate::text::Lang;
use kubeloupe_core::object::{Duration, Time};

/// Rounds a wait to what a real cluster would also take: tens of seconds, or else minutes.
pub fn round_wait(duration: Duration) -> Duration {
    let seconds = duration.0 / Duration::from_secs(1).0;
    // The gate adds up to 30 seconds to the six minutes of a small zone, which must not tell equal workloads apart.
    let (unit, margin) = if seconds < 100 { (10, 5) } else { (60, 20) };
    Duration::from_secs(((seconds + margin) / unit).max(1) * unit)
}

/// Formats the result of [`round_wait`], as in "about 6 minutes".
pub fn format_rounded_wait(lang: Lang, duration: Duration) -> String {
    let seconds = round_wait(duration).0 / Duration::from_secs(1).0;
    let (unit, count) = if seconds < 120 {
        ("seconds", seconds)
    } else {
        ("minutes", seconds / 60)
    };
    tr!(lang, survival_about, unit = unit, count = count)
}

impl Survival {
    /// How many workloads have each result, unless none is affected, lucky or unknown.
    pub fn counts(&self, end: Time, lang: Lang) -> Option<String> {
        let mut verdicts = self.verdicts(usize::MAX, end);
        let unknowns = self.unknowns(&verdicts);
        let is_unknown = |verdict: &Verdict<'_>| {
            verdict.form() == "unknown"
                || unknowns
                    .iter()
                    .any(|unknown| verdict.workload.is(&unknown.object))
        };
        let unlisted = unknowns.iter().filter(|unknown| {
            unknown.reason != UnknownReason::Unreadable
                && verdicts
                    .iter()
                    .all(|verdict| !verdict.workload.is(&unknown.object))
        });
        let unknown_count = unlisted.count() + verdicts.iter().filter(|verdict| is_unknown(verdict)).count();
        // A DaemonSet needs no Pod for a node that is down.
        verdicts.retain(|verdict| {
            !is_unknown(verdict)
                && (verdict.state.cause != Cause::Daemon || verdict.severity == Severity::Down)
        });
        // The workloads that stayed up are worth counting only if none did worse.
        if verdicts
            .first()
            .is_some_and(|worst| worst.severity < Severity::StayedUp)
        {
            verdicts.retain(|verdict| verdict.severity != Severity::StayedUp);
        }
        let groups = verdicts.chunk_by(|one, next| one.severity == next.severity);
        let groups = groups
            .filter(|group| group[0].severity != Severity::Unaffected)
            .map(|group| {
                let [longest, shortest] =
                    [group[0], group[group.len() - 1]].map(|verdict| round_wait(verdict.down_for()));
                let result = match group[0].severity {
                    Severity::Interrupted if longest != shortest => "up-to",
                    severity => severity.id(),
                };
                (result, group.len(), longest)
            });
        let unknown = (unknown_count > 0).then_some(("unknown", unknown_count, Duration::ZERO));
        let clauses = groups
            .chain(unknown)
            .enumerate()
            .map(|(index, (result, count, time))| {
                let subject = match index {
                    0 => tr!(lang, survival_workloads, count = count),
                    _ => tr!(lang, survival_others, count = count),
                };
                let time = format_rounded_wait(lang, time);
                tr!(
                    lang,
                    survival_count,
                    result = result,
                    subject = subject,
                    time = time
                )
            });
        clauses.reduce(|first, second| {
            tr!(
                lang,
                survival_clauses,
                last = false,
                first = first,
                second = second
            )
        })
    }
}
