//! Reports what stops working after a deletion.

use super::services::{Section, describe_services, section};
use crate::text::Lang;
use crate::wire::reference::key_display_name;
use kubeloupe_core::analyse::internal::{Impact, Outage};
use kubeloupe_core::object::ObjectKey;
use kubeloupe_core::{Map, Set};
use serde::Serialize;

/// An object that still exists after the deletion, but no longer works.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastOutage"))]
pub(super) struct OutageReport {
    /// The workload, or the claim that refers to a StorageClass.
    #[serde(rename = "ref")]
    reference: String,
    /// What fails.
    #[cfg_attr(
        test,
        ts(
            type = r#""no-ready-pod" | "job-fails" | "pods-refused" | "pods-unschedulable" | "pods-cannot-start" | "image-pull" | "no-provisioning" | "no-dns""#
        )
    )]
    reason: &'static str,
    /// The missing object that the workload or claim still refers to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    missing: Option<String>,
}

/// A Service, a route, or a pod without a workload, that stops working.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastBrokenReference"))]
pub(super) struct BrokenReferenceReport {
    #[serde(rename = "ref")]
    reference: String,
    /// What fails, such as `no-backend`. Later releases may add values.
    reason: &'static str,
    /// The deleted object. Absent if a Service remains, but without a ready pod.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    missing: Option<String>,
}

/// The outages, in two lists, because the released type of [`OutageReport::reason`] cannot have more values.
pub(super) fn outage_reports(impact: &Impact) -> (Vec<OutageReport>, Vec<BrokenReferenceReport>) {
    let report = |outage: &Outage| OutageReport {
        reference: key_display_name(&impact.cluster, outage.object),
        reason: outage.reason,
        missing: outage.missing.map(|key| key_display_name(&impact.cluster, key)),
    };
    let is_released = |report: &OutageReport| {
        ![
            "pod-cannot-restart",
            "no-identity",
            "no-backend",
            "no-certificate",
            "no-endpoints",
            "service-deleted",
            "route-deleted",
        ]
        .contains(&report.reason)
    };
    let (outages, others): (Vec<_>, Vec<_>) = impact.outages.iter().map(report).partition(is_released);
    let others = others.into_iter().map(
        |OutageReport {
             reference,
             reason,
             missing,
         }| BrokenReferenceReport {
            reference,
            reason,
            missing,
        },
    );
    (outages, others.collect())
}

/// The objects that stop working, each as `Kind namespace/name`.
pub fn objects_with_outage(impact: &Impact) -> Vec<String> {
    let keys: Set<ObjectKey> = impact.outages.iter().map(|outage| outage.object).collect();
    keys.iter()
        .map(|key| key_display_name(&impact.cluster, *key))
        .collect()
}

/// The label and value of the line that counts the outages at the top of a report. Returns `None` if there are none.
pub fn outage_headline(impact: &Impact, lang: Lang) -> Option<(&'static str, String)> {
    let objects = Some(objects_with_outage(impact)).filter(|objects| !objects.is_empty())?;
    let (count, names) = (objects.len().to_string(), objects.join(lang.comma()));
    Some((
        tr!(lang, outage_headline),
        tr!(lang, forecast_count_with_names, count = count, names = names),
    ))
}

/// The title of the section about outages.
pub fn outage_title(lang: Lang) -> &'static str {
    tr!(lang, outage_title)
}

/// Describes what stops working, in sentences. Objects that refer to the same missing object share one sentence.
pub fn describe_outages(impact: &Impact, lang: Lang) -> Vec<String> {
    let mut outages = impact.outages.clone();
    for service in impact
        .services
        .iter()
        .filter(|service| section(service) == Section::Outages)
    {
        outages.retain(|outage| {
            let is_route = service.routes.contains(&outage.object)
                && outage.missing.is_none_or(|missing| missing == service.service);
            !is_route && outage.object != service.service
        });
    }
    [
        describe_services(impact, Section::Outages, lang),
        describe(impact, &outages, lang),
    ]
    .concat()
}

/// Describes the outages that end once a known operator has created a Secret again.
pub(super) fn describe_conditional_outages(impact: &Impact, lang: Lang) -> Vec<String> {
    let mut sentences = Vec::new();
    for &(secret, source) in &impact.restored_secrets {
        let mut outages = impact.conditional_outages.clone();
        outages.retain(|outage| outage.missing == Some(secret));
        let [secret, source] = [secret, source].map(|key| key_display_name(&impact.cluster, key));
        for outage in describe(impact, &outages, lang) {
            sentences.push(tr!(
                lang,
                outage_conditional,
                source = source,
                secret = secret,
                outage = outage
            ));
        }
    }
    sentences
}

fn describe(impact: &Impact, outages: &[Outage], lang: Lang) -> Vec<String> {
    let mut sentences = Vec::new();
    // Group the affected objects by the missing object, the reason, and whether this deletion removes the missing
    // object.
    let mut referrers_by_cause: Map<(String, &str, bool), Vec<String>> = Map::default();
    let mut refused_by_cause: Map<_, Vec<String>> = Map::default();
    for outage in outages {
        let object = key_display_name(&impact.cluster, outage.object);
        match outage.missing {
            _ if outage.check.is_some() => {
                let missing = outage.missing.map(|key| key_display_name(&impact.cluster, key));
                refused_by_cause
                    .entry((outage.check, missing))
                    .or_default()
                    .push(object);
            }
            Some(missing_key) => {
                let key = (
                    key_display_name(&impact.cluster, missing_key),
                    outage.reason,
                    outage.is_deleted,
                );
                referrers_by_cause.entry(key).or_default().push(object);
            }
            None => sentences.push(tr!(
                lang,
                outage_workload_fails,
                reason = outage.reason,
                object = object
            )),
        }
    }
    sentences.extend(refused_by_cause.iter().map(|((check, missing), objects)| {
        let check = match (check.unwrap_or_default(), missing) {
            ("quota", Some(_)) => "limit-range",
            (check, _) => check,
        };
        tr!(
            lang,
            outage_refused,
            objects = objects.join(lang.comma()),
            check = check,
            missing_object = missing.as_deref().unwrap_or_default()
        )
    }));
    sentences.extend(
        referrers_by_cause
            .iter()
            .map(|((missing_object, reason, is_deleted), objects)| {
                tr!(
                    lang,
                    outage_missing_reference,
                    objects = objects.join(lang.comma()),
                    count = objects.len(),
                    missing_object = missing_object,
                    is_deleted = is_deleted,
                    reason = reason
                )
            }),
    );
    sentences
}
