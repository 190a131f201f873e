//! The unfinished states that a diagnosis and the result of a run share.

use super::DiagnosisOptions;
use super::grouping::UNEVICTED_POD_PROBLEM;
use super::run::analyse;
use crate::text::Lang;
use crate::wire::reference::{key_display_name, object_display_name};
use kubeloupe_core::analyse::diagnosis::{Coverage, Problem};
use kubeloupe_core::analyse::internal::ForecastRun;
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::unfinished::{self, RolloutBlocker};
use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use serde::Serialize;

/// Diagnoses a quiescent world. Returns the sentences about terminating objects, and those about pods on failed nodes
/// for whose names `is_described` is false.
pub(crate) fn describe_remaining_objects(
    world: &World,
    is_described: &dyn Fn(&str) -> bool,
    lang: Lang,
) -> [Vec<String>; 2] {
    let assumed_uids = world.gaps().map(|gaps| gaps.assumed.clone()).unwrap_or_default();
    let mut run = ForecastRun::from_now(world.clone(), assumed_uids);
    while !run.advance(u64::MAX) {}
    let options = DiagnosisOptions::new(Coverage::Cluster, None);
    let findings = run_to_completion(analyse(
        &run,
        options,
        Some(Vec::new()),
        &mut WorkBudget::default(),
    ));
    let (mut stuck, mut remaining) = (Vec::new(), Vec::new());
    for finding in &findings.diagnosis.findings {
        let object = object_display_name(&findings.cluster, &finding.object);
        if finding.problem == Problem::Terminating {
            stuck.push(tr!(
                lang,
                unfinished_stuck,
                object = object,
                description = findings.describe(finding, lang)
            ));
        } else if finding.problem == UNEVICTED_POD_PROBLEM && !is_described(&object) {
            remaining.push(tr!(
                lang,
                unfinished_pod_stays,
                object = object,
                description = findings.describe(finding, lang)
            ));
        }
    }
    [stuck, remaining]
}

/// A Deployment, StatefulSet or DaemonSet whose rollout has not finished.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct UnfinishedRollout {
    #[serde(rename = "ref")]
    pub(crate) reference: String,
    /// The number of pods that should have the current template. A StatefulSet's counts start at its partition.
    pub(crate) desired: usize,
    /// The number of pods with the current template.
    pub(crate) updated: usize,
    /// The number of pods with an earlier template.
    pub(crate) old: usize,
    /// The number of available pods, of any template.
    pub(crate) available: usize,
    /// Why the controller does not continue, unless it only waits for pods.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(as = "Option<String>"))]
    pub(crate) reason: Option<&'static str>,
    /// For `stale-desired-replicas`, the ReplicaSet with the stale annotation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) blocked_by: Option<String>,
}

impl UnfinishedRollout {
    pub(crate) fn of(world: &World, rollout: unfinished::UnfinishedRollout) -> Self {
        let name = |key| key_display_name(world.cluster(), key);
        let blocker = rollout.blocker.map(|blocker| match blocker {
            RolloutBlocker::Paused => ("paused", None),
            RolloutBlocker::StaleDesiredReplicas(replica_set) => {
                ("stale-desired-replicas", Some(replica_set))
            }
            RolloutBlocker::OnDelete => ("on-delete", None),
            RolloutBlocker::StrategyDisabled => ("strategy-disabled", None),
            RolloutBlocker::NoKubelet => ("no-kubelet", None),
        });
        UnfinishedRollout {
            reference: name(rollout.workload),
            desired: rollout.desired,
            updated: rollout.updated,
            old: rollout.old,
            available: rollout.available,
            reason: blocker.map(|(reason, _)| reason),
            blocked_by: blocker.and_then(|(_, object)| object).map(name),
        }
    }

    /// The counts of the pods, and why the controller does not continue.
    pub(crate) fn sentence(&self, lang: Lang) -> String {
        let sentence = tr!(
            lang,
            unfinished_rollout,
            object = self.reference,
            updated = self.updated.to_string(),
            desired = self.desired.to_string(),
            old = self.old.to_string(),
            available = self.available.to_string()
        );
        tr!(
            lang,
            unfinished_rollout_blocked,
            reason = self.reason.unwrap_or_default(),
            sentence = sentence,
            blocker = self.blocked_by.as_deref().unwrap_or_default()
        )
    }
}
