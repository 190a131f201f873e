//! Decides whether the table fails a pipeline.

use super::row::{Column, Outcome, Row};
use super::{TableError, ZoneTable};
use kubeloupe_core::Map;
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_tree;
use kubeloupe_formats::survival::Severity;
use kubeloupe_formats::text::Lang;
use serde_json::Value;

/// A message names at most this many workloads.
const MAX_NAMED: usize = 20;

/// A value of `--fail-on`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Condition {
    Outage,
    Interruption,
    Degraded,
    NotSimulated,
    Unsafe,
    Upgrade,
}

/// What a pipeline fails on, and what it lets pass.
#[derive(Clone, Debug, Default)]
pub struct Gate {
    conditions: Vec<Condition>,
    /// The values of `--accept`.
    accepted: Vec<String>,
    /// The `conditions` of each `ref` in an earlier report.
    baseline: Map<String, Vec<Value>>,
}

/// What the gate makes of a row that meets one of its conditions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Mark {
    Failed,
    Accepted,
    /// It met the same conditions in the baseline.
    Unchanged,
}

impl Mark {
    pub(super) fn id(self) -> &'static str {
        ["failed", "accepted", "unchanged"][self as usize]
    }
}

impl Condition {
    pub const ALL: [Self; 6] = [
        Self::Outage,
        Self::Interruption,
        Self::Degraded,
        Self::NotSimulated,
        Self::Unsafe,
        Self::Upgrade,
    ];

    pub fn id(self) -> &'static str {
        [
            "outage",
            "interruption",
            "degraded",
            "not-simulated",
            "unsafe",
            "upgrade",
        ][self as usize]
    }

    fn is_met_by(self, row: &Row) -> bool {
        let (zone, outcome) = (&row.zone, row.zone.outcome);
        let stays_short = zone
            .worst
            .as_ref()
            .is_some_and(|worst| worst.severity == Severity::Degraded);
        match self {
            Self::Upgrade => !row.is_auxiliary(Column::Upgrade) && row.upgrade.outcome != Outcome::Safe,
            _ if row.is_auxiliary(Column::Zone) => self == Self::Unsafe && outcome == Outcome::NeverStarted,
            Self::Outage => outcome == Outcome::Down,
            Self::Interruption => zone.loses_all_pods(),
            Self::Degraded => zone.loses_all_pods() || stays_short && outcome != Outcome::Unknown,
            Self::NotSimulated => outcome == Outcome::Unknown,
            Self::Unsafe if row.relies_on_assumed_nodes() => true,
            // A spread StatefulSet always lacks the Pods of the failed zone, and cannot do better.
            Self::Unsafe => !(matches!(outcome, Outcome::Safe | Outcome::Degraded) && row.is_protected()),
        }
    }

    pub(super) fn met_by(row: &Row) -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|condition| condition.is_met_by(row))
    }
}

impl Gate {
    pub fn new(conditions: Vec<Condition>, accepted: Vec<String>) -> Self {
        Gate {
            conditions,
            accepted,
            baseline: Map::default(),
        }
    }

    /// Takes an earlier JSON report.
    pub fn read_baseline(&mut self, source: Source<'_>) -> Result<(), TableError> {
        let report = read_tree(source, Limits::default()).unwrap_or_default();
        let entry = |row: &Value| {
            Some((
                row["ref"].as_str()?.to_owned(),
                row["conditions"].as_array()?.clone(),
            ))
        };
        let rows = report["workloads"]
            .as_array()
            .filter(|_| report["zones"].is_array());
        let baseline = rows.and_then(|rows| rows.iter().map(entry).collect());
        self.baseline = baseline.ok_or_else(|| TableError::NoBaseline(source.name.to_owned()))?;
        Ok(())
    }

    pub(super) fn mark(&self, row: &Row) -> Option<Mark> {
        Condition::met_by(row).find(|condition| self.conditions.contains(condition))?;
        let earlier = self.baseline.get(&row.object.to_string());
        let has_met =
            |earlier: &Vec<Value>| Condition::met_by(row).all(|one| earlier.iter().any(|id| id == one.id()));
        Some(if self.accepted.iter().any(|pattern| matches(pattern, row)) {
            Mark::Accepted
        } else if earlier.is_some_and(has_met) {
            Mark::Unchanged
        } else {
            Mark::Failed
        })
    }

    /// One message for each reason to fail. There is none if the pipeline passes.
    pub fn failures(&self, table: &ZoneTable, lang: Lang) -> Vec<String> {
        let failures = self.conditions.iter().filter_map(|condition| {
            let rows = table.rows.iter();
            let rows = rows.filter(|row| condition.is_met_by(row) && self.mark(row) == Some(Mark::Failed));
            let names = Vec::from_iter(rows.map(path));
            let (shown, more) = names.split_at(names.len().min(MAX_NAMED));
            let (condition, shown, more) = (condition.id(), shown.join(", "), more.len());
            (!names.is_empty()).then(|| {
                tr!(
                    lang,
                    zones_gate_failed,
                    condition = condition,
                    names = shown,
                    more = more
                )
            })
        });
        let is_unread = !self.conditions.is_empty() && !table.unread.is_empty();
        failures
            .chain(is_unread.then(|| tr!(lang, zones_gate_unread).to_owned()))
            .collect()
    }

    /// One message for each value of `--accept` that names no row.
    pub fn warnings(&self, table: &ZoneTable, lang: Lang) -> Vec<String> {
        let unused = self
            .accepted
            .iter()
            .filter(|pattern| !table.rows.iter().any(|row| matches(pattern, row)));
        unused
            .map(|value| tr!(lang, zones_gate_unused, value = value))
            .collect()
    }
}

/// A workload as `--accept` takes it.
fn path(row: &Row) -> String {
    row.object.to_string().replacen(
        &format!("{} ", row.object.kind),
        &format!("{}/", row.object.kind.to_lowercase()),
        1,
    )
}

/// A pattern can leave out the namespace, or both it and the kind. A final `*` matches any text.
fn matches(pattern: &str, row: &Row) -> bool {
    let (wanted, name) = (pattern.replacen(' ', "/", 1).to_lowercase(), &row.object.name);
    [path(row), format!("{}/{name}", row.object.kind), name.clone()]
        .iter()
        .any(|form| {
            let form = form.to_lowercase();
            wanted
                .strip_suffix('*')
                .map_or(form == wanted, |prefix| form.starts_with(prefix))
        })
}
