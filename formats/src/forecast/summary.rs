//! The headline of a forecast, and its warnings and assumptions.

use super::report::{identity_reference, key_reference, reference};
use crate::text::{Lang, Phrase, assumption, fill_text};
use kubeloupe_core::Set;
use kubeloupe_core::analyse::{Assumption, Caveat, Concern, Fate, Impact, Verdict};
use serde::Serialize;

/// How many names a line lists before it only counts.
const NAMED: usize = 3;

/// What one stage of a forecast causes. Unrelated verdicts are not counted.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastTotals"))]
pub struct Totals {
    /// PersistentVolumes whose data is destroyed.
    pub volumes_destroyed: Vec<String>,
    /// PersistentVolumes that lose their claim and keep their data.
    pub volumes_released: Vec<String>,
    /// The number of deleted objects.
    pub deleted: usize,
    /// The number of objects that controllers create.
    pub created: usize,
    /// The number of objects that lose an owner.
    pub orphaned: usize,
    /// The number of objects that stay terminating.
    pub stuck: usize,
}

impl Totals {
    fn of(impact: &Impact, verdicts: &[Verdict]) -> Self {
        let caused = || verdicts.iter().filter(|verdict| impact.concerns(verdict));
        let count = |fate| caused().filter(|verdict| verdict.fate == fate).count();
        let volumes = |test: fn(&Verdict) -> bool| {
            caused()
                .filter(|one| test(one))
                .map(|one| reference(&impact.cluster, &one.object))
                .collect()
        };
        Totals {
            volumes_destroyed: volumes(Verdict::destroys_data),
            volumes_released: volumes(Verdict::releases_volume),
            deleted: count(Fate::Deleted),
            created: count(Fate::Created),
            orphaned: count(Fate::Orphaned),
            stuck: count(Fate::Stuck),
        }
    }

    pub(super) fn counts(&self) -> [(Phrase, usize); 6] {
        [
            (Phrase::VolumesDestroyed, self.volumes_destroyed.len()),
            (Phrase::VolumesReleased, self.volumes_released.len()),
            (Phrase::ObjectsDeleted, self.deleted),
            (Phrase::ObjectsCreated, self.created),
            (Phrase::ObjectsOrphaned, self.orphaned),
            (Phrase::ObjectsStuck, self.stuck),
        ]
    }
}

/// The headline of a forecast.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastSummary"))]
pub struct Summary {
    /// What the built-in controllers do.
    #[serde(flatten)]
    pub built_in: Totals,
    /// What follows once operators remove their finalizers.
    pub if_finalized: Totals,
    /// Claims whose data may be lost later, or whose volume the dump does not show.
    pub claims_at_risk: Vec<String>,
}

impl Summary {
    /// Summarises both stages.
    pub fn of(impact: &Impact) -> Self {
        let claims = impact.caveats.iter().filter_map(Caveat::claim_at_risk);
        Summary {
            built_in: Totals::of(impact, &impact.forecast.verdicts),
            if_finalized: Totals::of(impact, &impact.if_finalized),
            claims_at_risk: claims.map(|key| key_reference(&impact.cluster, key)).collect(),
        }
    }

    /// Whether data is destroyed in either stage, or may be.
    pub fn loses_data(&self) -> bool {
        [
            &self.built_in.volumes_destroyed,
            &self.if_finalized.volumes_destroyed,
            &self.claims_at_risk,
        ]
        .iter()
        .any(|list| !list.is_empty())
    }
}

/// The headline as labels and values, data loss first.
pub fn headline(impact: &Impact, lang: Lang) -> Vec<(&'static str, String)> {
    let summary = Summary::of(impact);
    let place = |reference: &String| reference.split_once(' ').unwrap_or_default().1.to_owned();
    // People know a volume by its claim.
    let claims = |test: fn(&Verdict) -> bool| -> Vec<String> {
        let claims = impact.caused().filter(|one| test(one)).filter_map(|one| {
            one.why
                .iter()
                .find(|why| why.rule.is_of_reconciler())?
                .refs
                .first()
        });
        claims
            .map(|claim| place(&identity_reference(&impact.cluster, claim)))
            .collect()
    };
    let naming = |count: String, names: Vec<String>| {
        if names.is_empty() {
            count
        } else {
            fill_text(Phrase::CountWithNames, lang, &[&count, &some_of(&names, lang)])
        }
    };
    let mut lines = Vec::new();
    for ((label, now), (_, later)) in summary
        .built_in
        .counts()
        .into_iter()
        .zip(summary.if_finalized.counts())
    {
        let count = match later {
            0 if now == 0 && matches!(label, Phrase::VolumesReleased | Phrase::ObjectsOrphaned) => continue,
            _ if label == Phrase::ObjectsStuck && !impact.if_finalized.is_empty() => fill_text(
                Phrase::CountStuckLater,
                lang,
                &[&now.to_string(), &finally_stuck(impact).to_string()],
            ),
            0 => now.to_string(),
            _ => fill_text(Phrase::CountLater, lang, &[&now.to_string(), &later.to_string()]),
        };
        let names = match label {
            Phrase::VolumesDestroyed => claims(Verdict::destroys_data),
            Phrase::VolumesReleased => claims(Verdict::releases_volume),
            _ => Vec::new(),
        };
        lines.push((label.text(lang), naming(count, names)));
    }
    let at_risk: Vec<String> = summary.claims_at_risk.iter().map(place).collect();
    if !at_risk.is_empty() {
        lines.insert(
            1,
            (
                Phrase::VolumesAtRisk.text(lang),
                naming(at_risk.len().to_string(), at_risk),
            ),
        );
    }
    lines
}

/// The number of objects that are stuck after the second stage.
pub(super) fn finally_stuck(impact: &Impact) -> usize {
    let fates: kubeloupe_core::Map<_, _> = impact
        .caused()
        .map(|one| (one.object.meta.uid, one.fate))
        .collect();
    fates.values().filter(|fate| **fate == Fate::Stuck).count()
}

/// The warnings, a sentence each.
pub fn warnings(impact: &Impact, lang: Lang) -> Vec<String> {
    impact
        .caveats
        .iter()
        .filter(|one| one.is_warning())
        .filter_map(|one| describe(impact, one, lang))
        .collect()
}

/// The assumptions behind what the deletion causes, a sentence each.
pub fn assumptions(impact: &Impact, lang: Lang) -> Vec<String> {
    let cluster = &impact.cluster;
    let finalized: Set<_> = impact
        .if_finalized
        .iter()
        .map(|one| one.object.meta.uid)
        .collect();
    let first_stage = impact
        .forecast
        .verdicts
        .iter()
        .filter(|one| impact.concerns(one) && !finalized.contains(&one.object.meta.uid));
    let assumed: Set<&Assumption> = first_stage
        .chain(&impact.if_finalized)
        .flat_map(|one| &one.assumes)
        .filter(|one| **one != Assumption::PodUsesGrace(0))
        .collect();
    let caveats = impact
        .caveats
        .iter()
        .filter(|one| !one.is_warning())
        .filter_map(|one| describe(impact, one, lang));
    caveats
        .chain(
            assumed
                .iter()
                .map(|one| assumption(one, &cluster.names, &cluster.kinds, lang)),
        )
        .collect()
}

fn describe(impact: &Impact, caveat: &Caveat, lang: Lang) -> Option<String> {
    let cluster = &impact.cluster;
    Some(match caveat {
        Caveat::OperatorRemoved {
            operator,
            object,
            finalizer,
        } => fill_text(
            Phrase::OperatorRemoved,
            lang,
            &[
                &reference(cluster, operator),
                cluster.names.text(*finalizer),
                &reference(cluster, object),
            ],
        ),
        Caveat::NodeControllersIgnored => Phrase::NodeControllersIgnored.text(lang).to_owned(),
        Caveat::About(concern, key) => {
            let phrase = match concern {
                Concern::DiscoveryBroken => Phrase::DiscoveryBroken,
                Concern::DataLossDeferred => Phrase::DataLossDeferred,
                Concern::NamespaceAssumed => Phrase::NamespaceImplied,
                Concern::WorkloadIncomplete => Phrase::WorkloadIncomplete,
                Concern::ClaimUsersUnknown => Phrase::ClaimUsersUnknown,
                Concern::DependentsMissing => Phrase::DependentsMissing,
                Concern::ClaimsNotDumped => Phrase::ClaimsNotDumped,
                Concern::VolumeNotReclaimed => Phrase::VolumeNotReclaimed,
                Concern::Unschedulable => Phrase::Unschedulable,
                Concern::VolumeUnknown => Phrase::VolumeUnknown,
                Concern::InventoryIncomplete => Phrase::InventoryIncomplete,
                _ => return None,
            };
            fill_text(phrase, lang, &[&key_reference(cluster, *key)])
        }
        _ => return None,
    })
}

/// The first few names, and the number of the others.
pub(super) fn some_of(names: &[String], lang: Lang) -> String {
    if names.len() <= NAMED {
        return names.join(lang.comma());
    }
    fill_text(
        Phrase::NamesAndMore,
        lang,
        &[
            &names[..NAMED].join(lang.comma()),
            &(names.len() - NAMED).to_string(),
        ],
    )
}
