//! Puts the result of the upgrade into words.

use super::patch::NoPatch;
use super::row::{Column, Doubt, Outcome, Row};
use kubeloupe_core::controllers::eviction::Hold;
use kubeloupe_formats::survival::{Cause, UnknownReason};
use kubeloupe_formats::text::Lang;

impl Row {
    /// The value of `upgrade.result` in JSON.
    pub(super) fn upgrade_result_id(&self) -> &'static str {
        match self.upgrade.outcome {
            Outcome::Blocked => "blocked",
            _ if self.is_auxiliary(Column::Upgrade) && self.object.kind != "Job" && self.ready > 0 => {
                "stayed-up"
            }
            Outcome::Down => "down",
            Outcome::Interrupted => "interrupted",
            Outcome::Unknown => "unknown",
            _ => "stayed-up",
        }
    }

    /// The value of `upgrade.cause` in JSON.
    pub(super) fn upgrade_risk(&self) -> &'static str {
        let budget = self.budgets.first().map(|budget| budget.status);
        match (self.upgrade.outcome, &self.hold) {
            (Outcome::Blocked, Some(Hold::SeveralBudgets(_))) => "several-budgets",
            (Outcome::Blocked, Some(Hold::Budget(held))) if held.status.has_failed => "budget-without-scale",
            (Outcome::Blocked, Some(Hold::Budget(_))) if budget.is_some_and(|status| status.allowed > 0) => {
                "replacement"
            }
            (Outcome::Blocked, Some(Hold::Budget(_))) => "strict-budget",
            (Outcome::Blocked, _) => "terminating",
            _ if self.zone.outcome == Outcome::NeverStarted => "never-started",
            (Outcome::Unknown, _) if let Some(reason) = &self.unknown => reason.id(),
            (Outcome::Unknown, _) if self.upgrade.webhook.is_some() => "webhook",
            (Outcome::Unknown, _) if let Some(Doubt::CronJob(_)) = self.doubt => "budget-without-scale",
            (Outcome::Unknown, _) if self.doubt.is_some() => "assumed-volume",
            (Outcome::Unknown, _) => UnknownReason::NoZone.id(),
            _ if self.object.kind == "Job" => "job",
            _ if self.is_job_or_daemon() => "daemon",
            (Outcome::Down | Outcome::Degraded, _) => "not-replaced",
            (Outcome::Safe, _) => "budget",
            _ if self.wanted == 1 => "only-pod",
            _ if budget.is_some() => "weak-budget",
            _ => "no-budget",
        }
    }

    pub(super) fn upgrade_result(&self, count: usize, lang: Lang) -> String {
        let (form, worst) = (self.upgrade_risk(), self.upgrade.worst.as_ref());
        let form = match self.upgrade.outcome {
            Outcome::Blocked => "blocked",
            Outcome::Unknown => "unknown",
            _ if form == "job" => "job",
            _ if form == "daemon" => "with-nodes",
            Outcome::Down => "down",
            Outcome::Interrupted if self.wanted == 1 => "restart",
            Outcome::Interrupted => "restart-all",
            Outcome::Degraded => "degraded",
            Outcome::Safe => "safe",
            _ => "unprotected",
        };
        let working = worst.map_or(0, |worst| worst.working);
        tr!(
            lang,
            zones_result,
            form = form,
            count = count,
            time = "",
            working = working,
            wanted = self.wanted
        )
    }

    /// The sentences of the cause.
    pub(super) fn upgrade_cause(&self, count: usize, lang: Lang) -> Vec<String> {
        let risk = self.upgrade_risk();
        if self.upgrade.outcome == Outcome::Unknown && risk != "never-started" {
            let doubt = self.doubt.as_ref().map(|doubt| match doubt {
                Doubt::CronJob(name) => tr!(lang, upgrade_cron_job, name = name),
                Doubt::AssumedVolume => tr!(lang, upgrade_assumed_volume).to_owned(),
            });
            let unknown = self.describe_unknown(Column::Upgrade, count, lang).or(doubt);
            return vec![unknown.unwrap_or_else(|| UnknownReason::NoZone.describe(count, lang))];
        }
        let mut sentences = vec![tr!(
            lang,
            upgrade_risk,
            risk = risk,
            count = count,
            kept = self.kept()
        )];
        let names =
            Vec::from_iter(self.budgets.iter().map(|budget| budget.object.name.as_str())).join(lang.comma());
        match &self.hold {
            Some(Hold::Budget(held)) if !held.status.has_failed && held.status.desired_healthy > 0 => {
                sentences.push(tr!(
                    lang,
                    upgrade_numbers,
                    name = names,
                    needed = held.status.desired_healthy,
                    ready = held.status.healthy
                ))
            }
            Some(Hold::Budget(_) | Hold::SeveralBudgets(_)) => {
                sentences.push(tr!(
                    lang,
                    upgrade_budgets,
                    count = self.budgets.len(),
                    names = names
                ));
            }
            _ => {}
        }
        let cause = self
            .upgrade
            .worst
            .as_ref()
            .map(|worst| &worst.cause)
            .or(self.unstarted.as_ref());
        sentences.extend(
            cause
                .filter(|cause| cause.can_last())
                .map(|cause| cause.describe(lang)),
        );
        if self.has_zonal_disk && self.upgrade.outcome == Outcome::Safe {
            sentences.push(tr!(lang, upgrade_assumed_disk).to_owned());
        }
        sentences
    }

    pub(super) fn upgrade_remedy(&self, count: usize, lang: Lang) -> String {
        let is_unmanaged = self
            .upgrade
            .worst
            .as_ref()
            .is_some_and(|worst| worst.cause == Cause::NoController);
        let remedy = match self.upgrade_risk() {
            _ if is_unmanaged => {
                return tr!(
                    lang,
                    zones_remedy,
                    remedy = "controller",
                    count = count,
                    enough = 0_usize
                );
            }
            "strict-budget" if self.unstarted.is_some() => "not-replaced",
            "only-pod" if self.no_replica == Some(NoPatch::StatefulSet) => "replicate",
            "only-pod" if self.no_replica.is_some() => "plan",
            "only-pod" if self.autoscaler.is_some() => "autoscaler",
            "replacement" => "not-replaced",
            "webhook" if self.zone.webhook.is_none() => "webhook",
            risk @ ("budget-without-scale" | "assumed-volume") => risk,
            "budget" | "job" | "daemon" => return String::new(),
            _ if self.upgrade.outcome == Outcome::Unknown => return String::new(),
            risk => risk,
        };
        tr!(lang, upgrade_remedy, remedy = remedy)
    }
}
