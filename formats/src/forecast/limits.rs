//! Reports the [limits](kubeloupe_core::controllers::LIMITS) that affect a deletion. A limit is a Kubernetes feature
//! that is not simulated but can change the outcome, such as a ResourceQuota.

use super::summary::abbreviated_list;
use crate::reference::key_display_name;
use crate::text::Lang;
use kubeloupe_core::analyse::Impact;
use serde::Serialize;

/// Something that can change the outcome of the deletion, but is not simulated.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastLimit"))]
pub(super) struct SimulationLimitReport {
    /// The id of the limit, such as `resource-quota`.
    limit: &'static str,
    /// The objects through which it affects the deletion.
    refs: Vec<String>,
}

pub(super) fn limit_reports(impact: &Impact) -> Vec<SimulationLimitReport> {
    let reports = impact
        .simulation_limits
        .iter()
        .map(|(limit, keys)| SimulationLimitReport {
            limit,
            refs: keys
                .iter()
                .map(|key| key_display_name(&impact.cluster, *key))
                .collect(),
        });
    reports.collect()
}

/// The label and value of the line that lists the limits at the top of a report. Returns `None` if no limit affects the
/// deletion.
#[doc(hidden)]
pub fn limit_headline(impact: &Impact, lang: Lang) -> Option<(&'static str, String)> {
    let names = impact
        .simulation_limits
        .iter()
        .map(|(limit, _)| tr!(lang, limit_name, limit = limit));
    let names: Vec<String> = names.collect();
    (!names.is_empty()).then(|| (tr!(lang, limit_headline), names.join(lang.comma())))
}

/// One warning for each limit that affects the deletion.
pub(super) fn limit_warnings(impact: &Impact, lang: Lang) -> impl Iterator<Item = String> {
    limit_reports(impact).into_iter().map(move |report| {
        let (objects, effect) = (
            abbreviated_list(&report.refs, lang),
            tr!(lang, limit_effect, limit = report.limit),
        );
        tr!(lang, common_labelled, label = objects, text = effect)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_core::Set;
    use kubeloupe_core::controllers::LIMITS;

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
    fn documented_limits_are_up_to_date() {
        const HEADER: &str =
            "| Limit | Kinds and fields | What the forecast says | Upstream |\n|---|---|---|---|\n";
        let page = include_str!("../../../docs/forecast.md");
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
        expect_test::expect_file!["../../../docs/forecast.md"].assert_eq(&page);
    }
}
