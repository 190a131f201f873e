//! Puts the table into words, and groups its equal rows.

use super::ZoneTable;
use super::patch::{NoPatch, Patch};
use super::row::{Outcome, Row};
use crate::lenses::events::join_sentences;
use kubeloupe_core::controllers::internal::kinds::{DEPLOYMENT, STATEFUL_SET};
use kubeloupe_core::scheduler::ZoneSpread;
use kubeloupe_formats::survival::{
    Cause, Severity, UnknownReason, Wait, describe_kept_nodes, format_rounded_wait, format_wait,
};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;

/// A sentence names at most this many workloads.
const MAX_NAMES: usize = 5;

/// How a result is marked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    Bad,
    /// It is down for some time.
    Waiting,
    Warning,
    Neutral,
    Good,
}

/// The rows that are shown as one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Group {
    /// The index and the name of each.
    pub rows: Vec<(usize, String)>,
    /// Their kind and their number of Pods.
    pub subject: String,
    pub tone: Tone,
    pub result: String,
    pub cause: String,
    /// What the user can do. It is empty if nothing is needed.
    pub remedy: String,
}

fn join(sentences: impl IntoIterator<Item = String>, lang: Lang) -> String {
    sentences.into_iter().fold(String::new(), |first, second| {
        join_sentences(first, &second, lang)
    })
}

impl Row {
    pub fn tone(&self) -> Tone {
        match self.outcome {
            Outcome::NeverStarted => Tone::Bad,
            _ if self.is_auxiliary() => Tone::Neutral,
            Outcome::Down => Tone::Bad,
            Outcome::Interrupted => Tone::Waiting,
            Outcome::Unknown => Tone::Neutral,
            Outcome::Safe if !self.relies_on_assumed_nodes() => Tone::Good,
            Outcome::Degraded | Outcome::Unprotected | Outcome::Safe => Tone::Warning,
        }
    }

    /// Says what the result assumes about the Nodes.
    fn assumed_nodes(&self, count: usize, lang: Lang) -> Option<String> {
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
        self.worst
            .as_ref()
            .is_some_and(|worst| !lasts_anyway(&worst.cause))
    }

    /// A few words, such as "Down for about 6 minutes". `count` is the number of workloads that they are about.
    pub fn result(&self, count: usize, lang: Lang) -> String {
        let worst = self.worst.as_ref();
        let form = match (self.outcome, self.object.kind.as_str()) {
            (Outcome::NeverStarted, _) => "never-started",
            (_, "DaemonSet" | "Node") if worst.is_some() && self.is_auxiliary() => "daemon",
            (Outcome::Unknown, _) => "unknown",
            (_, "Job") if worst.is_some_and(|worst| worst.cause == Cause::JobFailed) => "job-fails",
            (_, "Job") => "job",
            (Outcome::Down, _) if self.needs_its_zone() => "down-until",
            (Outcome::Down, _) => "down",
            (Outcome::Interrupted, _) => "interrupted",
            (Outcome::Degraded, _) if self.is_protected() => "degraded",
            (Outcome::Degraded, _) => "degraded-here",
            (Outcome::Unprotected, _) => "unprotected",
            (Outcome::Safe, _) => "safe",
        };
        tr!(
            lang,
            zones_result,
            form = form,
            count = count,
            time = format_rounded_wait(lang, worst.map(|worst| worst.down_for).unwrap_or_default()),
            working = worst.map_or(0, |worst| worst.working),
            wanted = self.wanted
        )
    }

    /// The id of what the user can change.
    pub(super) fn risk(&self) -> &'static str {
        match (self.outcome, &self.unknown) {
            (Outcome::NeverStarted, _) => "never-started",
            (Outcome::Unknown, Some(reason)) => reason.id(),
            _ if self.object.kind == "Job" => "job",
            _ if self.is_auxiliary() => "daemon",
            (Outcome::Unknown, None) => "no-zone",
            (Outcome::Down | Outcome::Interrupted, _) if self.wanted == 1 => "only-pod",
            (Outcome::Down | Outcome::Interrupted, _) => "one-zone",
            _ if self.is_protected() => "required",
            _ if self.min_pods() < 2 => "autoscaler",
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
            ZoneSpread::Affinity => "affinity",
            _ => return None,
        })
    }

    /// What the user can change, and then what the Pods wait for.
    pub fn cause(&self, count: usize, lang: Lang) -> String {
        let unknown = self.unknown.as_ref().map(|reason| reason.describe(count, lang));
        let unstarted = self.unstarted.as_ref().map(|cause| match cause {
            Cause::NotCreated => tr!(lang, zones_not_created).to_owned(),
            Cause::Starting => Cause::Pending("unready", String::new()).describe(lang),
            cause => cause.describe(lang),
        });
        let risk = |risk: &str| tr!(lang, zones_risk, risk = risk, count = count);
        let assumed = self
            .assumed_nodes(count, lang)
            .filter(|_| self.outcome != Outcome::Down);
        let sentences = match (self.outcome, &self.worst) {
            (Outcome::NeverStarted, _) => vec![unstarted.or(Some(risk("never-started")))],
            _ if self.is_auxiliary() && self.worst.is_some() => vec![Some(risk(self.risk()))],
            (Outcome::Unknown, _) | (_, None) => vec![
                self.loses_all_pods().then(|| risk("loses-all")),
                unknown.or_else(|| Some(UnknownReason::NoZone.describe(count, lang))),
            ],
            (Outcome::Down, _) if self.is_tied_to_zone => {
                vec![Some(risk(if self.wanted == 1 {
                    "only-disk"
                } else {
                    "all-disks"
                }))]
            }
            (Outcome::Unprotected | Outcome::Safe, _) => vec![Some(risk(self.risk())), assumed],
            (outcome, Some(worst)) => vec![
                (self.risk() != "required").then(|| risk(self.risk())),
                self.spread_flaw().filter(|_| self.risk() == "one-zone").map(risk),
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
        join(sentences.into_iter().flatten(), lang)
    }

    /// What the user can do, in one sentence.
    pub fn remedy(&self, count: usize, lang: Lang) -> String {
        let cause = self.worst.as_ref().map(|worst| &worst.cause);
        let reason = cause.map_or("", |cause| match cause {
            Cause::Pending(reason, _) => reason,
            Cause::Waited(Wait::Quota, _) => "refused-quota",
            cause => cause.id(),
        });
        let goes_down = self.outcome <= Outcome::Interrupted;
        let remedy = match (self.outcome, &self.unknown) {
            (Outcome::Safe, _) => return String::new(),
            (Outcome::NeverStarted, _) => "start",
            _ if self.is_auxiliary() => return String::new(),
            (Outcome::Unknown, Some(UnknownReason::MissingVolume(_))) => "missing-claim",
            (Outcome::Unknown, Some(UnknownReason::Unreadable)) => "skipped",
            (Outcome::Unknown, _) => self.risk(),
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
                "attached" if self.outcome == Outcome::Down => "detach",
                _ if goes_down && self.wanted == 1 => match self.no_patch {
                    Some(NoPatch::StatefulSet) => "replicate",
                    Some(NoPatch::HostPath | NoPatch::Claim) => "shared-data",
                    Some(NoPatch::Recreate) => "recreate",
                    _ if self.autoscaler.is_some() => "autoscaler",
                    _ => "replica",
                },
                _ if self.min_pods() < 2 => "autoscaler",
                _ if let Some(flaw @ ("max-skew" | "rollout" | "affinity")) = self.spread_flaw() => flaw,
                _ if matches!(self.spread, ZoneSpread::Unmatched | ZoneSpread::Shared) => "selector",
                _ if !self.is_protected() => "spread",
                _ if goes_down => "restart",
                _ => "remaining",
            },
        };
        tr!(lang, zones_remedy, remedy = remedy, count = count)
    }

    /// The article that explains the result, as its address below `learn/`.
    pub fn article(&self) -> &'static str {
        let cause = self.worst.as_ref().map(|worst| &worst.cause);
        match (self.no_patch, cause.filter(|cause| cause.can_last())) {
            (Some(NoPatch::StatefulSet), _) => "zone-failure#case-stateful",
            (_, Some(cause)) if let Some(article) = cause.article() => article,
            _ => "zone-failure#fix-spread-replicas",
        }
    }

    /// The value of `result` in JSON.
    pub(super) fn result_id(&self) -> &'static str {
        match (self.outcome, &self.worst) {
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

impl ZoneTable {
    /// The name of a row, with its namespace if the table has several.
    pub fn name(&self, index: usize, lang: Lang) -> String {
        let ObjectRef { namespace, name, .. } = &self.rows[index].object;
        let mut namespaces = self.rows.iter().map(|row| &row.object.namespace);
        match name.as_str() {
            "" => tr!(lang, zones_unnamed).to_owned(),
            _ if !namespace.is_empty() && namespaces.any(|other| !other.is_empty() && other != namespace) => {
                format!("{namespace}/{name}")
            }
            _ => name.clone(),
        }
    }

    pub fn groups(&self, lang: Lang) -> Vec<Group> {
        let mut groups = Vec::<(_, Vec<usize>)>::new();
        for (index, row) in self.rows.iter().enumerate() {
            let key = (
                &row.object.kind,
                &row.group,
                [row.result(1, lang), row.cause(1, lang), row.remedy(1, lang)],
            );
            match groups.iter_mut().find(|group| group.0 == key) {
                Some(group) => group.1.push(index),
                None => groups.push((key, vec![index])),
            }
        }
        let groups = groups.into_iter().map(|((kind, group, _), indexes)| {
            let (first, count) = (&self.rows[indexes[0]], indexes.len());
            let sizes = || indexes.iter().map(|&index| self.rows[index].wanted);
            let (min, max) = (sizes().min().unwrap_or(0), sizes().max().unwrap_or(0));
            let form = match count {
                _ if !group.is_empty() => "custom",
                _ if max == 0 || kind == "Pod" => "kind",
                1 => "single",
                _ if min == max => "equal",
                _ => "range",
            };
            Group {
                subject: tr!(
                    lang,
                    zones_subject,
                    form = form,
                    kind = kind,
                    group = group,
                    min = min,
                    max = max
                ),
                tone: first.tone(),
                result: first.result(count, lang),
                cause: first.cause(count, lang),
                remedy: first.remedy(count, lang),
                rows: indexes
                    .iter()
                    .map(|&index| (index, self.name(index, lang)))
                    .collect(),
            }
        });
        groups.collect()
    }

    /// The answer, and the sentences that count the other rows which are not safe.
    pub fn headline(&self, lang: Lang) -> (String, String) {
        let rows = || {
            self.rows
                .iter()
                .filter(|row| !row.is_auxiliary() || row.outcome == Outcome::NeverStarted)
        };
        let id = |row: &Row| match row.outcome {
            Outcome::Down | Outcome::Interrupted => "down",
            Outcome::NeverStarted => "never-started",
            Outcome::Unknown => "unknown",
            _ if !row.is_protected() => "unprotected",
            Outcome::Degraded => "degraded",
            _ if row.relies_on_assumed_nodes() => "pool",
            _ => "safe",
        };
        let counts = [
            "down",
            "never-started",
            "unknown",
            "unprotected",
            "degraded",
            "pool",
        ]
        .map(|result| (result, rows().filter(|row| id(row) == result).count()));
        let (mut counts, total) = (counts.into_iter().filter(|count| count.1 > 0), rows().count());
        let (result, count) = counts
            .next()
            .unwrap_or((if total == 0 { "none" } else { "safe" }, total));
        let share = match (count, total) {
            (1, 1) => "only",
            (2, 2) => "both",
            _ if count == total => "all",
            _ => "some",
        };
        let subject = tr!(lang, zones_share, share = share, count = count, total = total);
        let others = counts.map(|(result, count)| tr!(lang, zones_count, result = result, count = count));
        let others = others.chain(self.is_changed.then(|| tr!(lang, zones_changed).to_owned()));
        (
            tr!(
                lang,
                zones_headline,
                result = result,
                subject = subject,
                count = count
            ),
            join(others, lang),
        )
    }

    /// What the results assume and leave out, apart from what was assumed for the manifests.
    pub fn assumptions(&self, lang: Lang) -> Vec<String> {
        let (config, cluster) = (self.world.config(), self.world.cluster());
        let mut sentences = vec![describe_kept_nodes(lang)];
        sentences.push(match config.is_snapshot() {
            true => tr!(lang, zones_real_placement).to_owned(),
            false => tr!(lang, zones_own_placement, count = self.zones.len()),
        });
        let has_disk = self.rows.iter().any(|row| row.has_zonal_disk);
        sentences.extend(has_disk.then(|| tr!(lang, zones_zonal_disks).to_owned()));
        sentences.push(tr!(lang, zones_scope).to_owned());

        let kinds = [DEPLOYMENT, STATEFUL_SET, ("batch", "CronJob")].into_iter();
        let workloads = kinds
            .filter_map(|kind| cluster.kind_named(kind))
            .flat_map(|kind| self.world.api().of_kind(kind));
        let idle = workloads.map(|object| ObjectRef::of(cluster, object));
        let idle = Vec::from_iter(idle.filter(|object| self.rows.iter().all(|row| row.object != *object)));
        let names = Vec::from_iter(idle.iter().take(MAX_NAMES).map(ObjectRef::to_string));
        let more = idle.len() - names.len();
        sentences.extend(
            (!idle.is_empty()).then(|| tr!(lang, zones_idle, names = names.join(lang.comma()), more = more)),
        );
        sentences
    }
}

impl NoPatch {
    /// `None` if the row has nothing that a patch could be expected to change.
    pub fn describe(self, lang: Lang) -> Option<String> {
        let reason = match self {
            NoPatch::NotNeeded => return None,
            NoPatch::OtherKind => "other-kind",
            NoPatch::StatefulSet => "stateful-set",
            NoPatch::Claim => "claim",
            NoPatch::HostPath => "host-path",
            NoPatch::Recreate => "recreate",
            NoPatch::Operator => "operator",
            NoPatch::MaxReplicas => "max-replicas",
            NoPatch::OldVersion => "old-version",
            NoPatch::NoImprovement => "no-improvement",
        };
        Some(tr!(lang, zones_no_patch, reason = reason))
    }
}

impl Patch {
    /// Introduces the change, with its condition.
    pub fn condition(&self, lang: Lang) -> String {
        tr!(
            lang,
            zones_patch_condition,
            adds_replica = self.adds_replica,
            name = &self.after.object.name
        )
    }

    pub fn cost(&self, lang: Lang) -> String {
        tr!(lang, zones_patch_cost, changes_template = self.changes_template)
    }

    /// What the simulation of the change has shown.
    pub fn result(&self, lang: Lang) -> String {
        let after = &self.after;
        join(
            [tr!(lang, zones_patch_result, result = after.result(1, lang))]
                .into_iter()
                .chain(after.assumed_nodes(1, lang)),
            lang,
        )
    }

    pub fn tone(&self) -> Tone {
        self.after.tone()
    }
}
