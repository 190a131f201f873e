//! Reports the [limits](kubeloupe_core::analyse::internal::LIMITS) that affect a deletion. A limit is a Kubernetes feature
//! that is not simulated but can change the outcome, such as a ResourceQuota.

use super::acceptance::{acceptance, is_accepted};
use super::summary::abbreviated_list;
use crate::forecast::cleanup::{Cleanup, cleanup_of};
use crate::text::Lang;
use crate::versions::version_choice::older_minor_note;
use crate::wire::reference::key_display_name;
use kubeloupe_core::analyse::drains::DrainResult;
use kubeloupe_core::analyse::internal::{AdmissionRisk, Impact, ObjectOutcome};
use kubeloupe_core::controllers::internal::is_operator_finalizer;
use kubeloupe_core::object::{Object, ObjectKey};
use kubeloupe_core::{Map, Set};
use serde::Serialize;

/// Something that can change the outcome of the deletion, but is not simulated.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastLimit"))]
pub(super) struct SimulationLimitReport {
    /// The id of the limit, such as `resource-quota`.
    limit: &'static str,
    /// The objects through which it affects the deletion.
    refs: Vec<String>,
    /// For each of `refs`, the value of `--accept` that accepts the limit.
    accept: Vec<String>,
}

/// [`all_limits`], without those that the user has accepted.
pub(super) fn open_limits(impact: &Impact) -> Vec<(&'static str, Vec<ObjectKey>)> {
    let mut limits = all_limits(impact);
    for (limit, keys) in &mut limits {
        keys.retain(|key| !is_accepted(impact, limit, *key));
    }
    limits.retain(|(_, keys)| !keys.is_empty());
    limits
}

/// The kinds that could show harm, but of which the input has no object.
pub(super) fn unread_kinds(impact: &Impact) -> Vec<String> {
    let mut limits = open_limits(impact).into_iter();
    limits
        .find(|(limit, _)| *limit == "unread-kind")
        .map_or_else(Vec::new, |(_, keys)| display_names(impact, &keys))
}

/// The limits that affect the deletion, without the objects whose cleanup is known or that the user has vouched for.
pub(super) fn all_limits(impact: &Impact) -> Vec<(&'static str, Vec<ObjectKey>)> {
    let mut limits = impact.simulation_limits.clone();
    for (_, keys) in limits.iter_mut().filter(|(limit, _)| *limit == "custom-resource") {
        let known = Set::from_iter(cleanups(impact).map(|(object, _)| object.key()));
        let vouched = vouched_objects(impact);
        keys.retain(|key| !known.contains(key) && !vouched.contains(key));
    }
    if !impact.forecast.quiescent {
        limits.push(("unfinished-simulation", impact.targets()));
    }
    if !impact.is_assessed {
        limits.push(("not-assessed", impact.targets()));
    }
    if is_approximated(impact) {
        limits.push(("approximated-version", impact.targets()));
    }
    let unknown_drains = impact
        .drains
        .iter()
        .filter(|drain| drain.result == DrainResult::Unknown);
    limits.push((
        "unfinished-drain",
        unknown_drains.map(|drain| drain.node).collect(),
    ));
    limits.extend(impact.guessed_harm());
    // Several checks can report the same limit.
    let mut merged: Vec<(&'static str, Vec<ObjectKey>)> = Vec::new();
    for (limit, keys) in limits {
        match merged.iter_mut().find(|(earlier, _)| *earlier == limit) {
            Some((_, earlier_keys)) => earlier_keys.extend(keys),
            None => merged.push((limit, keys)),
        }
    }
    for (_, keys) in &mut merged {
        let mut seen = Set::default();
        keys.retain(|key| seen.insert(*key));
    }
    merged
}

/// Whether the cluster's version is older than any that is simulated.
pub(super) fn is_approximated(impact: &Impact) -> bool {
    older_minor_note(impact.cluster.minor).is_some()
}

/// The custom resources that the user has vouched for. That does not cover known data loss, or an object that was
/// already waiting for its operator.
pub(super) fn vouched_objects(impact: &Impact) -> Set<ObjectKey> {
    let verdicts = impact.relevant_verdicts().filter(|verdict| {
        impact.harmless_kinds.contains(&verdict.object.kind)
            && !verdict.object.meta.is_deleting()
            && cleanup_of(&impact.cluster, &verdict.object) != Cleanup::Destroys
    });
    verdicts.map(|verdict| verdict.object.key()).collect()
}

/// The deleted custom resources whose cleanup is known, and whether it destroys data.
pub(super) fn cleanups(impact: &Impact) -> impl Iterator<Item = (&Object, bool)> {
    let deleted = impact.relevant_verdicts().filter(|verdict| {
        matches!(
            verdict.fate,
            ObjectOutcome::Deleted | ObjectOutcome::Deleting | ObjectOutcome::Stuck
        ) && !verdict.object.meta.finalizers.is_empty()
            // The core reports snapshots.
            && !impact.cluster.is_kind(verdict.object.kind, ("snapshot.storage.k8s.io", "VolumeSnapshotContent"))
    });
    deleted.filter_map(|verdict| match cleanup_of(&impact.cluster, &verdict.object) {
        Cleanup::Destroys => Some((&*verdict.object, true)),
        Cleanup::Keeps => Some((&*verdict.object, false)),
        Cleanup::Unknown => None,
    })
}

pub(super) fn limit_reports(impact: &Impact) -> Vec<SimulationLimitReport> {
    let reports = open_limits(impact)
        .into_iter()
        .map(|(limit, keys)| SimulationLimitReport {
            limit,
            refs: display_names(impact, &keys),
            accept: keys.iter().map(|key| acceptance(impact, limit, *key)).collect(),
        });
    reports.collect()
}

fn display_names<'k>(impact: &Impact, keys: impl IntoIterator<Item = &'k ObjectKey>) -> Vec<String> {
    keys.into_iter()
        .map(|key| key_display_name(&impact.cluster, *key).trim_end().to_owned())
        .collect()
}

/// The label and value of the line that lists the limits at the top of a report. Returns `None` if no limit affects the
/// deletion.
pub(crate) fn limit_headline(impact: &Impact, lang: Lang) -> Option<(&'static str, String)> {
    limit_names(&open_limits(impact), lang).map(|names| (tr!(lang, limit_headline), names))
}

pub(super) fn limit_names(limits: &[(&'static str, Vec<ObjectKey>)], lang: Lang) -> Option<String> {
    let names = Vec::from_iter(
        limits
            .iter()
            .map(|(limit, _)| tr!(lang, limit_name, limit = limit)),
    );
    (!names.is_empty()).then(|| names.join(lang.comma()))
}

/// One warning for each limit that affects the deletion.
pub(super) fn limit_warnings(impact: &Impact, lang: Lang) -> Vec<String> {
    let mut warnings = admission_warnings(impact, lang);
    for (limit, keys) in open_limits(impact) {
        let keys = Set::from_iter(keys);
        let effect = match limit {
            "admission-policy" | "admission-webhook" | "operator-removed" => continue,
            // The verdict or the drain's own line says all there is to say.
            "approximated-version" | "not-assessed" | "unfinished-drain" => continue,
            "unknown-finalizer" => {
                let finalizers = abbreviated_list(&operator_finalizers(impact, &keys), lang);
                tr!(lang, limit_finalizers, finalizers = finalizers)
            }
            _ => tr!(lang, limit_effect, limit = limit),
        };
        let names = display_names(impact, keys.iter());
        // The user needs all of these to complete the dump.
        let objects = if limit == "unseen-dependents" {
            names.join(lang.comma())
        } else {
            abbreviated_list(&names, lang)
        };
        warnings.push(tr!(lang, common_labelled, label = objects, text = effect));
    }
    warnings
}

fn operator_finalizers(impact: &Impact, keys: &Set<ObjectKey>) -> Vec<String> {
    let verdicts = impact
        .relevant_verdicts()
        .filter(|verdict| keys.contains(&verdict.object.key()));
    let names = verdicts
        .flat_map(|verdict| &verdict.object.meta.finalizers)
        .map(|name| impact.cluster.names.text(*name));
    Set::from_iter(
        names
            .filter(|name| is_operator_finalizer(name))
            .map(str::to_owned),
    )
    .into_iter()
    .collect()
}

/// One warning for each webhook configuration or binding, and each operation that it may refuse.
fn admission_warnings(impact: &Impact, lang: Lang) -> Vec<String> {
    let mut objects_by_request: Map<_, Set<ObjectKey>> = Map::default();
    let is_open = |risk: &&AdmissionRisk| {
        !["admission-policy", "admission-webhook"]
            .iter()
            .any(|limit| is_accepted(impact, limit, risk.control))
    };
    for risk in impact.admission_risks.iter().filter(is_open) {
        objects_by_request
            .entry((risk.control, risk.policy, risk.operation))
            .or_default()
            .insert(risk.object);
    }
    let warnings = objects_by_request
        .iter()
        .map(|(&(control, policy, operation), objects)| {
            let control = match (
                key_display_name(&impact.cluster, control),
                impact.cluster.names.text(policy),
            ) {
                (webhook, "") => webhook,
                (binding, policy) => tr!(lang, limit_bound_policy, policy = policy, binding = binding),
            };
            let objects = abbreviated_list(&display_names(impact, objects.iter()), lang);
            tr!(
                lang,
                limit_admission_risk,
                control = control,
                operation = operation,
                objects = objects
            )
        });
    warnings.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_core::analyse::internal::LIMITS;

    #[test]
    fn every_limit_has_its_own_messages() {
        for lang in Lang::ALL {
            let texts = LIMITS.iter().flat_map(|limit| {
                [
                    tr!(lang, limit_name, limit = limit.id),
                    tr!(lang, limit_effect, limit = limit.id),
                ]
            });
            assert_eq!(texts.collect::<Set<String>>().len(), 2 * LIMITS.len());
        }
    }

    #[test]
    fn documented_add_ons_are_up_to_date() {
        let rows = kubeloupe_core::analyse::internal::ADD_ON_KINDS.iter();
        let rows = rows.map(|entry| format!("| {} | {} |\n", entry.kinds.replace(' ', ", "), entry.source));
        let table = rows.collect::<String>();
        assert!(
            include_str!("../../../docs/forecast.md").contains(&table),
            "{table}"
        );
    }

    #[test]
    fn documented_limits_are_up_to_date() {
        const HEADER: &str =
            "| Limit | Kinds and fields | What the forecast says | Upstream |\n|---|---|---|---|\n";
        let page = include_str!("../../../docs/simulated.md");
        let (before, rest) = page.split_once(HEADER).expect("the table of limits");
        let after = rest
            .split_inclusive('\n')
            .skip_while(|line| line.starts_with('|'));
        let rows = LIMITS.iter().map(|limit| {
            let effect = tr!(Lang::En, limit_effect, limit = limit.id);
            format!(
                "| `{}` | {} | {effect} | {} |\n",
                limit.id, limit.checked_inputs, limit.upstream_path
            )
        });
        let page = [
            before,
            HEADER,
            &rows.collect::<String>(),
            &after.collect::<String>(),
        ]
        .concat();
        expect_test::expect_file!["../../../docs/simulated.md"].assert_eq(&page);
    }
}
