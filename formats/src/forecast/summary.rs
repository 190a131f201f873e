//! A forecast's headline (the list of totals at its top), warnings and assumptions.
//!
//! A forecast has two stages. In the first, only the built-in controllers act. In the second, operators are assumed to
//! remove their finalizers, and the simulation continues.

use super::acceptance::describe_acceptances;
use super::drains::{DrainReport, display_names, drain_reports};
use super::limits::{
    SimulationLimitReport, cleanups, limit_headline, limit_reports, limit_warnings, vouched_objects,
};
use super::operators::removed_operators;
use super::outages::{
    BrokenReferenceReport, OutageReport, describe_conditional_outages, outage_headline, outage_reports,
};
use super::services::{Section, ServiceReport, describe_services, has_interruption, service_reports};
use super::verdict::HarmVerdict;
use crate::forecast::cleanup::{Cleanup, finalizer_cleanups};
use crate::text::surprise::describe_abandoned_storage;
use crate::text::{Lang, assumption};
use crate::wire::reference::{identity_display_name, key_display_name, object_display_name};
use kubeloupe_core::analyse::internal::{Assumption, Caveat, Concern, Impact, ObjectOutcome, Verdict};
use kubeloupe_core::controllers::internal::kinds::CLAIM;
use kubeloupe_core::object::ObjectKey;
use kubeloupe_core::sim::Identity;
use kubeloupe_core::{Map, Set};
use serde::Serialize;

/// The number of names that a line lists; the rest are counted.
const MAX_LISTED_NAMES: usize = 3;

/// The effects of a deletion, either before or after operators remove their finalizers. Excludes objects whose outcome
/// is unrelated to the deletion.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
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
    /// How many of the objects counted in `orphaned` keep another owner.
    #[serde(skip)]
    keeping_an_owner: usize,
    /// The number of objects that stay terminating.
    pub stuck: usize,
}

/// What a line of the headline counts.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum TotalKind {
    VolumesDestroyed,
    VolumesReleased,
    ObjectsDeleted,
    ObjectsCreated,
    ObjectsOrphaned,
    ObjectsKeepingAnOwner,
    ObjectsStuck,
}

impl TotalKind {
    pub(super) fn label(self, lang: Lang) -> &'static str {
        match self {
            TotalKind::VolumesDestroyed => tr!(lang, forecast_volumes_destroyed),
            TotalKind::VolumesReleased => tr!(lang, forecast_volumes_released),
            TotalKind::ObjectsDeleted => tr!(lang, forecast_objects_deleted),
            TotalKind::ObjectsCreated => tr!(lang, forecast_objects_created),
            TotalKind::ObjectsOrphaned => tr!(lang, forecast_objects_orphaned),
            TotalKind::ObjectsKeepingAnOwner => tr!(lang, forecast_objects_keeping_another_owner),
            TotalKind::ObjectsStuck => tr!(lang, forecast_objects_stuck),
        }
    }
}

impl Totals {
    fn new(impact: &Impact, verdicts: &[Verdict]) -> Self {
        let relevant_verdicts = || verdicts.iter().filter(|verdict| impact.is_relevant(verdict));
        let count = |outcome| {
            relevant_verdicts()
                .filter(|verdict| verdict.fate == outcome)
                .count()
        };
        let volume_names = |predicate: fn(&Verdict) -> bool| {
            relevant_verdicts()
                .filter(|verdict| predicate(verdict))
                .map(|verdict| object_display_name(&impact.cluster, &verdict.object))
                .collect()
        };
        Totals {
            volumes_destroyed: volume_names(Verdict::destroys_data),
            volumes_released: volume_names(Verdict::releases_volume),
            deleted: count(ObjectOutcome::Deleted),
            created: count(ObjectOutcome::Created),
            orphaned: count(ObjectOutcome::Orphaned),
            keeping_an_owner: relevant_verdicts()
                .filter(|verdict| verdict.keeps_an_owner())
                .count(),
            stuck: count(ObjectOutcome::Stuck),
        }
    }

    pub(super) fn counts(&self) -> [(TotalKind, usize); 7] {
        [
            (TotalKind::VolumesDestroyed, self.volumes_destroyed.len()),
            (TotalKind::VolumesReleased, self.volumes_released.len()),
            (TotalKind::ObjectsDeleted, self.deleted),
            (TotalKind::ObjectsCreated, self.created),
            (
                TotalKind::ObjectsOrphaned,
                self.orphaned.saturating_sub(self.keeping_an_owner),
            ),
            (TotalKind::ObjectsKeepingAnOwner, self.keeping_an_owner),
            (TotalKind::ObjectsStuck, self.stuck),
        ]
    }
}

/// The totals at the top of a forecast.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastSummary"))]
pub struct Summary {
    /// Whether the deletion does harm.
    pub(super) verdict: HarmVerdict,
    /// What the built-in controllers do.
    #[serde(flatten)]
    pub built_in: Totals,
    /// The further effects once operators remove their finalizers.
    pub if_finalized: Totals,
    /// Claims whose data may be lost later, or whose volume the dump does not show.
    pub claims_at_risk: Vec<String>,
    /// The destroyed volumes that are generic ephemeral volumes. They do not count as data loss.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    ephemeral_volumes: Vec<String>,
    /// The snapshots and custom resources whose data outside the cluster is destroyed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    external_data_destroyed: Vec<String>,
    /// The objects whose deletion is assumed to be harmless because of their kind.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    assumed_harmless: Vec<String>,
    /// The new pods that do not become ready.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    not_ready: Vec<String>,
    /// The new pods that get no node.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pending: Vec<String>,
    /// The drains, in order. Absent for a deletion.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    drains: Vec<DrainReport>,
    /// What stops working.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    outages: Vec<OutageReport>,
    /// The Services, the routes, and the pods without a workload, that stop working.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    broken_references: Vec<BrokenReferenceReport>,
    /// The Services that are down, interrupted or removed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    services: Vec<ServiceReport>,
    /// What can change the outcome, but is not simulated.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    not_simulated: Vec<SimulationLimitReport>,
}

impl Summary {
    /// Summarises the effects before and after operators remove their finalizers.
    pub fn of(impact: &Impact) -> Self {
        let object_names = |key_of: fn(&Caveat) -> Option<ObjectKey>| {
            let keys: Set<ObjectKey> = impact.caveats.iter().filter_map(key_of).collect();
            keys.iter()
                .map(|key| key_display_name(&impact.cluster, *key))
                .collect()
        };
        let ephemeral_volumes = impact
            .relevant_verdicts()
            .filter(|verdict| verdict.destroys_data() && is_ephemeral(impact, verdict));
        let (outages, broken_references) = outage_reports(impact);
        let summary = Summary {
            verdict: HarmVerdict::Harmful,
            ephemeral_volumes: ephemeral_volumes
                .map(|verdict| object_display_name(&impact.cluster, &verdict.object))
                .collect(),
            external_data_destroyed: destroyed_external_data(impact),
            assumed_harmless: assumed_harmless(impact),
            built_in: Totals::new(impact, &impact.forecast.verdicts),
            if_finalized: Totals::new(impact, &impact.if_finalized),
            claims_at_risk: object_names(Caveat::claim_at_risk),
            not_ready: object_names(Caveat::unready_pod),
            pending: display_names(impact, &impact.unscheduled_pods),
            drains: drain_reports(impact),
            outages,
            broken_references,
            services: service_reports(impact),
            not_simulated: limit_reports(impact),
        };
        Summary {
            verdict: HarmVerdict::new(impact, &summary),
            ..summary
        }
    }

    /// Whether data is destroyed in either stage, or may be. Generic ephemeral volumes do not count.
    pub fn loses_data(&self) -> bool {
        self.destroys_data() || !self.claims_at_risk.is_empty()
    }

    /// Whether data is destroyed in either stage of the simulation.
    pub(super) fn destroys_data(&self) -> bool {
        self.built_in.volumes_destroyed.len() + self.if_finalized.volumes_destroyed.len()
            > self.ephemeral_volumes.len()
            || !self.external_data_destroyed.is_empty()
    }
}

/// The claim of a volume. In the volume's chain of causes, the first step that cites a reconciler's rule refers to it.
fn claim_of(verdict: &Verdict) -> Option<&Identity> {
    verdict
        .why
        .iter()
        .find(|step| step.rule.is_reconciler_rule())?
        .refs
        .first()
}

/// Whether a volume belongs to a generic ephemeral volume of a deleted pod.
pub fn is_ephemeral(impact: &Impact, volume: &Verdict) -> bool {
    let kind = impact.cluster.kind_named(CLAIM);
    claim_of(volume).zip(kind).is_some_and(|(claim, kind)| {
        impact.ephemeral_claims.contains(&ObjectKey {
            kind,
            namespace: claim.namespace,
            name: claim.name,
        })
    })
}

fn destroyed_external_data(impact: &Impact) -> Vec<String> {
    let snapshots = impact.caveats.iter().filter_map(|caveat| match caveat {
        Caveat::About(Concern::SnapshotDestroyed, key) => Some(*key),
        _ => None,
    });
    let resources = cleanups(impact)
        .filter(|(_, destroys)| *destroys)
        .map(|(object, _)| object.key());
    let keys = Set::from_iter(resources.chain(snapshots));
    keys.iter()
        .map(|key| key_display_name(&impact.cluster, *key))
        .collect()
}

/// The label and value of the line about data outside the cluster, if any is destroyed.
pub fn external_data_headline(impact: &Impact, lang: Lang) -> Option<(&'static str, String)> {
    let objects = Some(destroyed_external_data(impact)).filter(|objects| !objects.is_empty())?;
    let (count, names) = (objects.len().to_string(), objects.join(lang.comma()));
    Some((
        tr!(lang, harm_external_data),
        tr!(lang, forecast_count_with_names, count = count, names = names),
    ))
}

fn assumed_harmless(impact: &Impact) -> Vec<String> {
    vouched_objects(impact)
        .iter()
        .map(|key| key_display_name(&impact.cluster, *key))
        .collect()
}

/// The headline as labels and values, data loss first.
pub fn headline(impact: &Impact, lang: Lang) -> Vec<(&'static str, String)> {
    let summary = Summary::of(impact);
    let without_kind = |reference: &String| reference.trim_start_matches("PersistentVolumeClaim ").to_owned();
    // List the claims instead of the volumes, because users know a volume by the name of its claim.
    let claim_names = |predicate: fn(&Verdict) -> bool| -> Vec<String> {
        let volumes = impact.relevant_verdicts().filter(|verdict| predicate(verdict));
        let names = volumes.filter_map(|verdict| {
            let name = without_kind(&identity_display_name(&impact.cluster, claim_of(verdict)?));
            Some(match is_ephemeral(impact, verdict) {
                true => tr!(lang, harm_ephemeral, name = name),
                false => name,
            })
        });
        names.collect()
    };
    let with_names = |count: String, names: Vec<String>| {
        if names.is_empty() {
            count
        } else {
            tr!(
                lang,
                forecast_count_with_names,
                count = count,
                names = names.join(lang.comma())
            )
        }
    };
    let mut lines = Vec::new();
    for ((total_kind, built_in_count), (_, if_finalized_count)) in summary
        .built_in
        .counts()
        .into_iter()
        .zip(summary.if_finalized.counts())
    {
        let count = match if_finalized_count {
            0 if built_in_count == 0
                && matches!(
                    total_kind,
                    TotalKind::VolumesReleased
                        | TotalKind::ObjectsOrphaned
                        | TotalKind::ObjectsKeepingAnOwner
                ) =>
            {
                continue;
            }
            _ if total_kind == TotalKind::ObjectsStuck
                && built_in_count > final_stuck_count(impact)
                && !removed_operators(impact).is_empty() =>
            {
                tr!(
                    lang,
                    forecast_stuck_without_operator,
                    count = built_in_count.to_string()
                )
            }
            _ if total_kind == TotalKind::ObjectsStuck && !impact.if_finalized.is_empty() => tr!(
                lang,
                forecast_stuck_count_by_stage,
                initial_count = built_in_count.to_string(),
                final_count = final_stuck_count(impact).to_string()
            ),
            0 => built_in_count.to_string(),
            _ => tr!(
                lang,
                forecast_count_by_stage,
                initial_count = built_in_count.to_string(),
                additional_count = if_finalized_count.to_string()
            ),
        };
        let count = match summary.not_ready.len() {
            unready_count @ 1.. if total_kind == TotalKind::ObjectsCreated => {
                tr!(
                    lang,
                    outage_created_count_with_unready,
                    count = count,
                    unready_count = unready_count
                )
            }
            _ => count,
        };
        let names = match total_kind {
            TotalKind::VolumesDestroyed => claim_names(Verdict::destroys_data),
            TotalKind::VolumesReleased => claim_names(Verdict::releases_volume),
            _ => Vec::new(),
        };
        lines.push((total_kind.label(lang), with_names(count, names)));
    }
    let claims_at_risk: Vec<String> = summary.claims_at_risk.iter().map(without_kind).collect();
    if !claims_at_risk.is_empty() {
        lines.insert(
            1,
            (
                tr!(lang, forecast_volumes_at_risk),
                with_names(claims_at_risk.len().to_string(), claims_at_risk),
            ),
        );
    }
    if !summary.pending.is_empty() && !impact.drains.is_empty() {
        lines.push((
            tr!(lang, drain_unscheduled),
            with_names(summary.pending.len().to_string(), summary.pending),
        ));
    }
    lines.extend(external_data_headline(impact, lang));
    lines.extend(outage_headline(impact, lang));
    let interruptions = describe_services(impact, Section::Interruptions, lang).into_iter();
    lines.splice(
        0..0,
        interruptions.map(|text| (tr!(lang, service_interrupted), text)),
    );
    let removed = impact
        .services
        .iter()
        .filter(|service| super::services::section(service) == Section::Removals);
    let removed = Vec::from_iter(removed.map(|service| {
        with_names(
            key_display_name(&impact.cluster, service.service),
            service.hosts.clone(),
        )
    }));
    lines.extend((!removed.is_empty()).then(|| (tr!(lang, service_removed), removed.join(lang.comma()))));
    lines.extend(limit_headline(impact, lang));
    lines
}

/// The number of objects that are still stuck after operators remove their finalizers.
fn final_stuck_count(impact: &Impact) -> usize {
    let outcomes: Map<_, _> = impact
        .relevant_verdicts()
        .map(|verdict| (verdict.object.meta.uid, verdict.fate))
        .collect();
    outcomes
        .values()
        .filter(|outcome| **outcome == ObjectOutcome::Stuck)
        .count()
}

/// The warnings, one sentence each.
pub fn warnings(impact: &Impact, lang: Lang) -> Vec<String> {
    impact
        .caveats
        .iter()
        .filter(|caveat| caveat.is_warning())
        .filter_map(|caveat| describe_caveat(impact, caveat, lang))
        .chain(describe_cleanups(impact, true, lang))
        .chain(describe_services(impact, Section::Warnings, lang))
        .chain(describe_conditional_outages(impact, lang))
        .chain(describe_known_effects(impact, lang))
        .chain(limit_warnings(impact, lang))
        .collect::<Set<String>>()
        .into_iter()
        .collect()
}

/// For each operator, a sentence about the custom resources whose cleanup destroys data, or else about those whose
/// cleanup keeps it.
fn describe_cleanups(impact: &Impact, destroys: bool, lang: Lang) -> Vec<String> {
    let mut objects_by_advice: Map<&str, Set<String>> = Map::default();
    for (object, _) in cleanups(impact).filter(|(_, known)| *known == destroys) {
        let mut finalizers = finalizer_cleanups(&impact.cluster, object);
        let entry = finalizers.find_map(|(_, entry, cleanup)| entry.filter(|_| cleanup == Cleanup::Destroys));
        let objects = objects_by_advice
            .entry(entry.map_or("", |entry| entry.how_to_keep_data(lang)))
            .or_default();
        objects.insert(object_display_name(&impact.cluster, object));
    }
    let sentences = objects_by_advice.into_iter().map(|(advice, objects)| {
        let objects = Vec::from_iter(objects).join(lang.comma());
        tr!(
            lang,
            harm_cleanup,
            destroys = destroys,
            objects = objects,
            advice = advice
        )
        .trim_end()
        .to_owned()
    });
    sentences.collect()
}

/// The assumptions behind the effects of the deletion, one sentence each.
pub fn assumptions(impact: &Impact, lang: Lang) -> Vec<String> {
    let cluster = &impact.cluster;
    let finalized_uids: Set<_> = impact
        .if_finalized
        .iter()
        .map(|verdict| verdict.object.meta.uid)
        .collect();
    let first_stage_verdicts =
        impact.forecast.verdicts.iter().filter(|verdict| {
            impact.is_relevant(verdict) && !finalized_uids.contains(&verdict.object.meta.uid)
        });
    let distinct_assumptions: Set<&Assumption> = first_stage_verdicts
        .chain(&impact.if_finalized)
        .flat_map(|verdict| &verdict.assumes)
        .filter(|entry| **entry != Assumption::PodUsesGrace(0))
        .collect();
    let caveats = impact
        .caveats
        .iter()
        .filter(|caveat| !caveat.is_warning())
        .filter_map(|caveat| describe_caveat(impact, caveat, lang));
    let harmless = Some(assumed_harmless(impact)).filter(|objects| !objects.is_empty());
    caveats
        .collect::<Set<String>>()
        .into_iter()
        .chain(harmless.map(|objects| {
            tr!(
                lang,
                harm_assumed_harmless,
                objects = abbreviated_list(&objects, lang)
            )
        }))
        .chain(
            impact
                .unknown_harmless_kinds
                .iter()
                .map(|kind| tr!(lang, harm_unknown_kind, kind = kind)),
        )
        .chain(
            impact
                .drains
                .first()
                .map(|_| tr!(lang, drain_assumption).to_owned()),
        )
        .chain(has_interruption(impact).then(|| tr!(lang, service_assumption).to_owned()))
        .chain(describe_acceptances(impact, lang))
        .chain(describe_cleanups(impact, false, lang))
        .chain(
            distinct_assumptions
                .iter()
                .map(|entry| assumption(entry, &cluster.names, &cluster.kinds, lang)),
        )
        .collect()
}

/// One sentence for each harmless effect of deleting objects of known add-ons.
fn describe_known_effects(impact: &Impact, lang: Lang) -> Vec<String> {
    let mut objects_by_effect: Map<&str, Set<String>> = Map::default();
    for &(effect, key) in &impact.known_effects {
        objects_by_effect
            .entry(effect)
            .or_default()
            .insert(key_display_name(&impact.cluster, key));
    }
    let sentences = objects_by_effect.into_iter().map(|(effect, objects)| {
        let objects = abbreviated_list(&Vec::from_iter(objects), lang);
        tr!(lang, harm_add_on_effect, effect = effect, objects = objects)
    });
    sentences.collect()
}

fn describe_caveat(impact: &Impact, caveat: &Caveat, lang: Lang) -> Option<String> {
    let cluster = &impact.cluster;
    if let Caveat::About(Concern::HelmKeeps, key) = *caveat
        && impact.relevant_verdicts().any(|verdict| {
            verdict.object.key() == key
                && matches!(
                    verdict.fate,
                    ObjectOutcome::Deleted | ObjectOutcome::Deleting | ObjectOutcome::Stuck
                )
        })
    {
        return Some(tr!(
            lang,
            gitops_helm_policy_bypassed,
            object = key_display_name(cluster, key)
        ));
    }
    if let Some(sentence) = super::gitops::describe_caveat(cluster, caveat, lang) {
        return Some(sentence);
    }
    Some(match caveat {
        Caveat::OperatorRemoved {
            operator,
            object,
            finalizer,
        } => tr!(
            lang,
            forecast_operator_removed,
            operator = object_display_name(cluster, operator),
            finalizer = cluster.names.text(*finalizer),
            object = object_display_name(cluster, object)
        ),
        Caveat::NodeControllersIgnored => tr!(lang, forecast_node_controllers_ignored).to_owned(),
        Caveat::About(concern, key) => {
            let object = key_display_name(cluster, *key);
            match concern {
                Concern::DiscoveryBroken => tr!(lang, forecast_discovery_broken, object = object),
                Concern::DataLossDeferred => tr!(lang, forecast_data_loss_deferred, object = object),
                Concern::NamespaceAssumed => tr!(lang, forecast_namespace_implied, object = object),
                Concern::WorkloadIncomplete => tr!(lang, forecast_workload_incomplete, object = object),
                Concern::ClaimUsersUnknown => tr!(lang, forecast_claim_users_unknown, object = object),
                Concern::RetainedClaimUsersUnknown => {
                    tr!(lang, forecast_retained_claim_users_unknown, object = object)
                }
                Concern::DependentsMissing => tr!(lang, forecast_dependents_missing, object = object),
                Concern::ClaimsNotDumped => tr!(lang, forecast_claims_not_in_input, object = object),
                Concern::VolumeNotReclaimed => tr!(lang, forecast_volume_not_reclaimed, object = object),
                Concern::Unschedulable => tr!(lang, forecast_unschedulable, object = object),
                Concern::ClaimUnavailable => tr!(lang, outage_claim_unavailable, object = object),
                Concern::OnlyNodeCordoned => tr!(lang, outage_only_node_cordoned).to_owned(),
                Concern::AllNodesCordoned => tr!(lang, outage_all_nodes_cordoned).to_owned(),
                Concern::NoRoom => tr!(lang, outage_no_room, object = object),
                Concern::AntiAffinity => tr!(lang, outage_anti_affinity, object = object),
                Concern::Spread => tr!(lang, outage_spread, object = object),
                Concern::PodRules => tr!(lang, outage_pod_rules, object = object),
                Concern::VolumeAttached => tr!(lang, outage_volume_attached, object = object),
                Concern::NodeUnresponsive => tr!(lang, outage_node_unresponsive, object = object),
                Concern::VolumeUnreachable => tr!(lang, outage_volume_unreachable, object = object),
                Concern::ConfigurationMissing => tr!(lang, outage_configuration_missing, object = object),
                Concern::TemplateUnready => tr!(lang, outage_template_unready, object = object),
                Concern::VolumeMayBeLocal => tr!(lang, outage_volume_may_be_local, object = object),
                Concern::ClaimInStuckNamespace => {
                    tr!(lang, forecast_claim_in_stuck_namespace, object = object)
                }
                Concern::VolumeOnDeletedNode => tr!(lang, outage_volume_on_deleted_node, object = object),
                Concern::OperatorMayDeleteClaim => {
                    tr!(lang, outage_operator_may_delete_claim, object = object)
                }
                Concern::VolumeUnknown => tr!(lang, forecast_volume_unknown, object = object),
                Concern::ConfigurationAssumed => tr!(lang, outage_configuration_assumed, object = object),
                Concern::NamespaceUnknown => tr!(lang, forecast_namespace_unknown, object = object),
                Concern::VolumeForbidden => tr!(lang, forecast_volume_forbidden).to_owned(),
                Concern::InventoryIncomplete => tr!(lang, forecast_inventory_incomplete, object = object),
                Concern::SnapshotDestroyed => tr!(lang, harm_snapshot_destroyed, object = object),
                Concern::BudgetBypassed => tr!(lang, harm_budget_bypassed, object = object),
                Concern::StorageLeftBehind => describe_abandoned_storage(&object, lang),
                Concern::SnapshotKept => tr!(lang, harm_snapshot_kept, object = object),
                _ => return None,
            }
        }
        _ => return None,
    })
}

/// Lists the first few names and counts the rest.
pub(super) fn abbreviated_list(names: &[String], lang: Lang) -> String {
    if names.len() <= MAX_LISTED_NAMES {
        return names.join(lang.comma());
    }
    tr!(
        lang,
        common_and_more,
        names = names[..MAX_LISTED_NAMES].join(lang.comma()),
        count = (names.len() - MAX_LISTED_NAMES).to_string()
    )
}
