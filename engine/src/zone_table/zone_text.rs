//! Puts the result of the zone failures into words.

use super::patch::NoPatch;
use super::row::{Column, Outcome, Row};
use super::summary::join;
use kubeloupe_core::scheduler::ZoneSpread;
use kubeloupe_formats::survival::{Cause, Severity, UnknownReason, Wait, format_rounded_wait, format_wait};
use kubeloupe_formats::text::Lang;

impl Row {
    /// The number of Pods that the budget of a spread StatefulSet needs, if no failure leaves it fewer.
    pub(super) fn met_budget(&self) -> Option<usize> {
        let is_met =
            self.object.kind == "StatefulSet" && self.is_protected() && self.kept() <= self.zone.lowest;
        Some(self.kept()).filter(|&kept| is_met && kept > 0)
    }

    /// Says what the result assumes about the Nodes.
    pub(super) fn assumed_nodes(&self, count: usize, lang: Lang) -> Option<String> {
        let pool = self.relies_on_pool.then(|| tr!(lang, zones_pool, count = count));
        let label = self
            .assumed_label
            .as_ref()
            .map(|key| tr!(lang, zones_label, key = key));
        self.relies_on_assumed_nodes()
            .then(|| join(pool.into_iter().chain(label), lang))
    }

    /// Whether only the return of its nodes can help.
    fn needs_its_zone(&self) -> bool {
        let lasts_anyway = |cause: &Cause| {
            matches!(
                cause,
                Cause::NoController | Cause::JobFailed | Cause::Toleration(_)
            )
        };
        self.zone
            .worst
            .as_ref()
            .is_some_and(|worst| !lasts_anyway(&worst.cause))
    }

    /// A few words, such as "Down for about 6 minutes". `count` is the number of workloads that they are about.
    pub(super) fn zone_result(&self, count: usize, lang: Lang) -> String {
        let worst = self.zone.worst.as_ref();
        let form = match (self.zone.outcome, self.object.kind.as_str()) {
            (Outcome::NeverStarted, _) => "never-started",
            (_, "DaemonSet" | "Node") if worst.is_some() && self.is_auxiliary(Column::Zone) => "daemon",
            (Outcome::Unknown, _) => "unknown",
            (_, "Job") if worst.is_some_and(|worst| worst.cause == Cause::JobFailed) => "job-fails",
            (_, "Job") => "job",
            (Outcome::Down, _) if self.needs_its_zone() => "down-until",
            (Outcome::Down, _) => "down",
            (Outcome::Interrupted, _) => "interrupted",
            (Outcome::BelowBudget, _) => "below-budget",
            (Outcome::Degraded, _) if self.is_protected() => "degraded",
            (Outcome::Degraded, _) => "degraded-here",
            (Outcome::Unprotected, _) => "unprotected",
            (Outcome::Safe | Outcome::Blocked, _) => "safe",
        };
        let is_lowest = self.zone.outcome == Outcome::BelowBudget;
        tr!(
            lang,
            zones_result,
            form = form,
            count = count,
            time = format_rounded_wait(lang, worst.map(|worst| worst.down_for).unwrap_or_default()),
            working = worst.map_or(0, |worst| if is_lowest { worst.lowest } else { worst.working }),
            wanted = self.wanted
        )
    }

    /// The id of what the user can change.
    pub(super) fn zone_risk(&self) -> &'static str {
        match (self.zone.outcome, &self.unknown) {
            (Outcome::NeverStarted, _) => "never-started",
            (Outcome::Unknown, Some(reason)) => reason.id(),
            _ if self.object.kind == "Job" => "job",
            _ if self.is_auxiliary(Column::Zone) => "daemon",
            (Outcome::Unknown, None) if self.zone.webhook.is_some() => "webhook",
            (Outcome::Unknown, None) => "no-zone",
            (Outcome::BelowBudget, _) => "below-budget",
            _ if self.wanted == 1 && self.autoscaler.as_ref().is_some_and(|one| one.max > 1) => "autoscaler",
            (Outcome::Down | Outcome::Interrupted, _) if self.wanted == 1 => "only-pod",
            (Outcome::Down | Outcome::Interrupted, _) => "one-zone",
            _ if self.is_protected() => "required",
            _ => self.spread_flaw().unwrap_or("no-rule"),
        }
    }

    /// The id of the reason why its rules about placement do not require a spread.
    fn spread_flaw(&self) -> Option<&'static str> {
        Some(match self.spread {
            ZoneSpread::Preferred => "preferred",
            ZoneSpread::OtherKey => "other-key",
            ZoneSpread::Skew => "max-skew",
            ZoneSpread::Unmatched => "selector-unmatched",
            ZoneSpread::Shared => "selector-shared",
            ZoneSpread::Rollout => "rollout",
            ZoneSpread::ScaleDown(_) => "scale-down",
            ZoneSpread::Affinity => "affinity",
            _ => return None,
        })
    }

    /// What the user can change, and then what the Pods wait for.
    pub(super) fn zone_cause(&self, count: usize, lang: Lang) -> Vec<String> {
        let unknown = self.describe_unknown(Column::Zone, count, lang);
        let unstarted = self.unstarted.as_ref().map(|cause| match cause {
            Cause::NotCreated => tr!(lang, zones_not_created).to_owned(),
            Cause::Starting => Cause::Pending("unready", String::new()).describe(lang),
            cause => cause.describe(lang),
        });
        let risk = |risk: &str| tr!(lang, zones_risk, risk = risk, count = count);
        let assumed = self
            .assumed_nodes(count, lang)
            .filter(|_| self.zone.outcome != Outcome::Down);
        let sentences = match (self.zone.outcome, &self.zone.worst) {
            (Outcome::NeverStarted, _) => vec![unstarted.or(Some(risk("never-started")))],
            _ if self.is_auxiliary(Column::Zone) && self.zone.worst.is_some() && unknown.is_none() => {
                vec![Some(risk(self.zone_risk()))]
            }
            _ if self.is_auxiliary(Column::Zone) => vec![unknown],
            (Outcome::Unknown, _) | (_, None) => vec![
                unknown.or_else(|| Some(UnknownReason::NoZone.describe(count, lang))),
                self.zone.loses_all_pods().then(|| risk("loses-all")),
            ],
            (Outcome::Down, Some(worst)) if self.is_tied_to_zone => vec![
                Some(risk(if self.wanted == 1 {
                    "only-disk"
                } else {
                    "all-disks"
                })),
                (self.has_zonal_disk && matches!(worst.cause, Cause::Pending("volume", _)))
                    .then(|| tr!(lang, zones_assumed_disk).to_owned()),
            ],
            (Outcome::BelowBudget, _) => {
                let budgets = self.budgets.iter().map(|budget| budget.status.desired_healthy);
                vec![
                    Some(tr!(
                        lang,
                        zones_budget_needs,
                        count = count,
                        needed = budgets.max().unwrap_or(0)
                    )),
                    (!self.is_protected()).then(|| risk(self.spread_flaw().unwrap_or("no-rule"))),
                ]
            }
            (Outcome::Unprotected | Outcome::Safe, _) => vec![Some(risk(self.zone_risk())), assumed],
            (outcome, Some(worst)) => vec![
                (self.zone_risk() != "required").then(|| risk(self.zone_risk())),
                (self.met_budget().filter(|_| outcome == Outcome::Degraded))
                    .map(|needed| tr!(lang, zones_budget_needs, count = count, needed = needed)),
                self.spread_flaw()
                    .filter(|_| self.zone_risk() == "one-zone")
                    .map(risk),
                match unstarted {
                    Some(cause) => Some(tr!(
                        lang,
                        zones_partly_started,
                        ready = self.ready,
                        wanted = self.wanted,
                        cause = cause
                    )),
                    None => describe_obstacle(&worst.cause, lang),
                },
                unknown.filter(|_| outcome != Outcome::Down),
                assumed,
            ],
        };
        sentences.into_iter().flatten().collect()
    }

    /// What the user can do, in one sentence.
    pub(super) fn zone_remedy(&self, count: usize, lang: Lang) -> String {
        let cause = self.zone.worst.as_ref().map(|worst| &worst.cause);
        let reason = cause.map_or("", |cause| match cause {
            Cause::Pending(reason, _) => reason,
            Cause::Waited(Wait::Quota, _) => "refused-quota",
            cause => cause.id(),
        });
        let goes_down = self.zone.outcome <= Outcome::Interrupted;
        let remedy = match (self.zone.outcome, &self.unknown) {
            (Outcome::Safe, _) => return String::new(),
            (Outcome::Degraded, _) if self.met_budget().is_some() => return String::new(),
            (Outcome::BelowBudget, _) if self.is_protected() => "below-budget",
            (Outcome::BelowBudget, _) => "spread",
            (Outcome::Unknown, Some(UnknownReason::Duplicate(_))) => return String::new(),
            (Outcome::NeverStarted, _) => "start",
            _ if self.is_auxiliary(Column::Zone) => return String::new(),
            (Outcome::Unknown, Some(UnknownReason::MissingVolume(_))) => "missing-claim",
            (Outcome::Unknown, Some(UnknownReason::Refused)) => "skipped",
            (Outcome::Unknown, _) => self.zone_risk(),
            _ if goes_down && self.is_tied_to_zone => "disk",
            _ if self.unstarted.is_some() => "start",
            _ => match reason {
                "no-controller" => "controller",
                "room" | "port" => "room",
                "spread-failed" => "honor",
                "spread-domains" => "min-domains",
                "not-created" | "refused-quota" => "quota",
                "selector" | "daemon" | "missing-label" | "pinned" | "affinity" | "taints" => "relax",
                "never-evicted" | "toleration" => "toleration",
                "all-zones-down" => "zones",
                "volume" if goes_down => "disk",
                "attached" if self.zone.outcome == Outcome::Down => "detach",
                _ if goes_down && self.wanted == 1 => match self.no_replica {
                    Some(NoPatch::StatefulSet) => "replicate",
                    Some(NoPatch::HostPath | NoPatch::Claim) => "shared-data",
                    Some(NoPatch::Recreate) => "recreate",
                    _ if self.autoscaler.is_some() => "autoscaler",
                    _ => "replica",
                },
                _ if let ZoneSpread::ScaleDown(_) = self.spread => "minimum",
                _ if self.autoscaler.is_some() && self.wanted < self.enough => "spread-minimum",
                _ if let Some(flaw @ ("max-skew" | "rollout" | "affinity")) = self.spread_flaw() => flaw,
                _ if matches!(self.spread, ZoneSpread::Unmatched | ZoneSpread::Shared) => "selector",
                _ if !self.is_protected() => "spread",
                _ if goes_down => "restart",
                _ => "remaining",
            },
        };
        tr!(
            lang,
            zones_remedy,
            remedy = remedy,
            count = count,
            enough = self.enough
        )
    }

    /// The article that explains the result, as its address below `learn/`.
    pub fn article(&self, column: Column) -> &'static str {
        let cause = self.zone.worst.as_ref().map(|worst| &worst.cause);
        match (self.no_replica, cause.filter(|cause| cause.can_last())) {
            _ if column == Column::Upgrade => "drain",
            (Some(NoPatch::StatefulSet), _) => "zone-failure#case-stateful",
            (_, Some(cause)) if let Some(article) = cause.article() => article,
            _ => "zone-failure#fix-spread-replicas",
        }
    }

    /// The value of `result` in JSON.
    pub(super) fn zone_result_id(&self) -> &'static str {
        match (self.zone.outcome, &self.zone.worst) {
            (Outcome::NeverStarted, _) => Severity::Unready.id(),
            (Outcome::Interrupted, _) => Severity::Interrupted.id(),
            (Outcome::Unknown, _) | (_, None) => "unknown",
            (_, Some(worst)) => worst.severity.id(),
        }
    }
}

/// What keeps the lost Pods from being replaced at once, without the names that would tell equal rows apart.
fn describe_obstacle(cause: &Cause, lang: Lang) -> Option<String> {
    let (obstacle, time) = match cause {
        &Cause::ReplacedAfter(length) => ("toleration", format_wait(lang, length)),
        &Cause::Waited(Wait::Gate, length) => ("gate", format_rounded_wait(lang, length)),
        &Cause::Waited(Wait::Start, length) => ("start", format_rounded_wait(lang, length)),
        &Cause::Waited(Wait::Quota, length) => ("quota", format_rounded_wait(lang, length)),
        Cause::SlowStart(cause, length) => {
            let causes = [cause, &Cause::Waited(Wait::Start, *length)];
            return Some(join(
                causes
                    .into_iter()
                    .filter_map(|cause| describe_obstacle(cause, lang)),
                lang,
            ));
        }
        Cause::Waited(Wait::Noticing, _) | Cause::Replaced => ("noticing", String::new()),
        Cause::Terminating(_) => ("terminating", String::new()),
        Cause::Pending("spread-failed", _) => ("spread", String::new()),
        Cause::Pending("refused-quota", _) => ("refused", String::new()),
        Cause::AllZonesDown => ("one-zone", String::new()),
        cause if cause.can_last() || cause.is_wait() => return Some(cause.describe(lang)),
        _ => return None,
    };
    Some(tr!(lang, zones_obstacle, obstacle = obstacle, time = time))
}
