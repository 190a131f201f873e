//! Workloads whose pods have not become ready within the progress deadline.

use super::{Context, MAX_EXAMPLES};
use crate::diagnosis::cause::{Message, Remedy, RootCause, message, short_duration};
use crate::diagnosis::unfinished::UnfinishedRollout;
use crate::snapshot::view::{FIELD_PARSING_COST, array_items, str_or_empty};
use crate::text::Lang;
use kubeloupe_core::Map;
use kubeloupe_core::analyse::diagnosis::Outcome;
use kubeloupe_core::controllers::internal::is_healthy;
use kubeloupe_core::controllers::internal::kinds::{
    DAEMON_SET, DEPLOYMENT, NODE, POD, REPLICA_SET, STATEFUL_SET,
};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Duration, Facts, Name, Object, Time};
use kubeloupe_core::slices::WorkBudget;
use std::sync::{Arc, LazyLock};

/// The default of `progressDeadlineSeconds`. It also serves for the kinds that have no deadline.
const DEFAULT_DEADLINE: Duration = Duration::from_secs(600);

pub(in crate::diagnosis) struct StalledRollout {
    pub(in crate::diagnosis) workload: Arc<Object>,
    /// The counts of its pods, as a sentence.
    pub(in crate::diagnosis) description: Message,
    pub(in crate::diagnosis) cause: RootCause,
}

/// Why a workload could not be checked.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::diagnosis) struct UncheckedRollouts {
    /// A pod is unready, and may be older than it appears.
    pub(in crate::diagnosis) lacks_time: bool,
    /// The input lacks a workload's spec, ReplicaSets or pods, or an unready pod's workload or creation time.
    pub(in crate::diagnosis) lacks_objects: bool,
}

struct UnreadyPod<'a> {
    pod: &'a Arc<Object>,
    /// The time since its creation, or 0 if that is unknown. A dump does not keep the time at which a pod became unready.
    age: Duration,
    is_unscheduled: bool,
}

/// Finds the stalled rollouts of a snapshot, from their pods or else from the conditions of their Deployments.
pub(in crate::diagnosis) async fn find_stalled_rollouts(
    cx: &Context<'_>,
    work_budget: &mut WorkBudget,
) -> (Vec<StalledRollout>, UncheckedRollouts) {
    let (mut stalled, mut unchecked) = (Vec::new(), UncheckedRollouts::default());
    if !cx.is_snapshot() {
        return (stalled, unchecked);
    }
    let world = cx.baseline.world();
    let is_selected = |object: &Object| {
        cx.options
            .namespace
            .as_ref()
            .is_none_or(|namespace| namespace == cx.input.text(object.meta.namespace))
    };
    let mut unready_pods = unready_pods_by_workload(cx, work_budget).await;
    let rollouts = LazyLock::new(|| {
        Map::from_iter(
            world
                .unfinished_rollouts()
                .into_iter()
                .map(|rollout| (rollout.workload, rollout)),
        )
    });
    let kinds = [DEPLOYMENT, STATEFUL_SET, DAEMON_SET];
    let workloads = Vec::from_iter(kinds.into_iter().flat_map(|kind| cx.input.list(kind)));
    for workload in workloads {
        work_budget.record_work(FIELD_PARSING_COST).await;
        let pods = unready_pods.swap_remove(&workload.meta.uid).unwrap_or_default();
        let fields = cx.input.fields(workload);
        // A paused Deployment has no deadline.
        if fields["spec"]["paused"] == true || workload.meta.is_deleting() {
            continue;
        }
        let deadline = fields["spec"]["progressDeadlineSeconds"]
            .as_i64()
            .map_or(DEFAULT_DEADLINE, |seconds| {
                Duration::from_secs(seconds.clamp(0, i32::MAX.into()))
            });
        let (overdue, recent): (Vec<_>, Vec<_>) = pods.into_iter().partition(|pod| pod.age >= deadline);
        if !overdue.is_empty() {
            let rollout = rollouts.get(&workload.key());
            stalled.push(StalledRollout {
                workload: workload.clone(),
                description: match rollout.map(|rollout| UnfinishedRollout::of(world, *rollout)) {
                    Some(counts) => Message(Lang::ALL.map(|lang| counts.sentence(lang).into())),
                    None => message!(advice_unready_pod_count, count = overdue.len() + recent.len()),
                },
                cause: stalled_rollout_cause(
                    cx,
                    workload,
                    rollout.is_some_and(|rollout| rollout.old > 0),
                    &overdue,
                ),
            });
        } else if let Some(rollout) = rollout_past_deadline(cx, workload, &fields["status"]) {
            stalled.push(rollout);
        } else if is_selected(workload) {
            unchecked.lacks_time |= !recent.is_empty() && !cx.options.time_is_known;
            unchecked.lacks_objects |= recent
                .iter()
                .any(|unready| unready.pod.meta.creation_timestamp.is_none())
                || world
                    .gaps()
                    .is_some_and(|gaps| gaps.incomplete.contains(&workload.meta.uid));
        }
    }
    unchecked.lacks_objects |= unready_pods
        .values()
        .flatten()
        .any(|unready| is_selected(unready.pod));
    (stalled, unchecked)
}

/// Reports a Deployment whose current status says that its rollout has passed the deadline.
fn rollout_past_deadline(
    cx: &Context<'_>,
    deployment: &Arc<Object>,
    status: &serde_json::Value,
) -> Option<StalledRollout> {
    let has_condition = |wanted: [&str; 3]| {
        let mut conditions = array_items(&status["conditions"]).iter();
        conditions
            .any(|condition| ["type", "status", "reason"].map(|key| str_or_empty(&condition[key])) == wanted)
    };
    if !has_condition(["Progressing", "False", "ProgressDeadlineExceeded"])
        || status["observedGeneration"]
            .as_i64()
            .is_some_and(|observed| observed < deployment.meta.generation)
    {
        return None;
    }
    let cannot_create = has_condition(["ReplicaFailure", "True", "FailedCreate"]);
    let cause = RootCause {
        outcome: Outcome::Stays,
        ..RootCause::stuck(
            "rollout-stalled",
            message!(
                advice_cause_rollout_past_deadline,
                object = cx.display_name(deployment)
            ),
            message!(advice_confirm_deployment),
            cx.read_only_commands("describe", [deployment], ""),
        )
    };
    Some(StalledRollout {
        workload: deployment.clone(),
        description: message!(advice_rollout_status),
        cause: cause
            .with_evidence(cannot_create.then(|| message!(advice_evidence_failed_create)))
            .with_remedy(Remedy::manual(message!(advice_fix_rollout), Vec::new())),
    })
}

/// The pods that are unready both in the input and at the end of the simulation, by the UID of their workload. The pods
/// of a failed node are left to the cause of that node.
async fn unready_pods_by_workload<'a>(
    cx: &Context<'a>,
    work_budget: &mut WorkBudget,
) -> Map<Name, Vec<UnreadyPod<'a>>> {
    let (world, mut pods) = (cx.baseline.world(), Map::<Name, Vec<_>>::default());
    for pod in cx.input.list(POD) {
        work_budget.record_work(1).await;
        let (Facts::Pod(facts), Some(owner)) = (&pod.facts, controller_of(pod)) else {
            continue;
        };
        let stays_unready = |stored: &Arc<Object>| {
            stored.meta.uid == pod.meta.uid && !stored.meta.is_deleting() && !is_healthy(stored)
        };
        if is_healthy(pod)
            || facts.phase.is_finished()
            || !world.api().get(&pod.key()).is_some_and(stays_unready)
        {
            continue;
        }
        work_budget.record_work(FIELD_PARSING_COST).await;
        let node = cx.input.get_by_name(NODE, "", cx.input.text(facts.node));
        if world.is_kubelet_down(facts.node) || node.is_some_and(|node| super::eviction::is_failed(cx, node))
        {
            continue;
        }
        let fields = cx.input.fields(pod);
        let has_false_condition = |kind: &str| {
            let mut conditions = array_items(&fields["status"]["conditions"]).iter();
            conditions.any(|condition| condition["type"] == kind && condition["status"] == "False")
        };
        let is_unscheduled = has_false_condition("PodScheduled");
        if !is_unscheduled && !has_false_condition("Ready") {
            continue;
        }
        let replica_set = cx.input.get_by_name(
            REPLICA_SET,
            cx.input.text(pod.meta.namespace),
            cx.input.text(owner.name),
        );
        let workload = replica_set
            .filter(|set| set.meta.uid == owner.uid)
            .map_or(Some(owner), |set| controller_of(set));
        let Some(workload) =
            workload.filter(|workload| cx.input.text(workload.api_version).starts_with("apps/"))
        else {
            continue;
        };
        pods.entry(workload.uid).or_default().push(UnreadyPod {
            pod,
            age: Time::START - pod.meta.creation_timestamp.unwrap_or(Time::START),
            is_unscheduled,
        });
    }
    pods
}

fn stalled_rollout_cause(
    cx: &Context<'_>,
    workload: &Object,
    has_old_pods: bool,
    pods: &[UnreadyPod<'_>],
) -> RootCause {
    let title = if has_old_pods {
        message!(advice_cause_rollout_stalled, object = cx.display_name(workload))
    } else {
        message!(advice_cause_pods_unready, object = cx.display_name(workload))
    };
    let evidence = pods.iter().take(MAX_EXAMPLES).map(|unready| {
        let (pod, duration) = (cx.display_name(unready.pod), short_duration(unready.age));
        let fields = cx.input.fields(unready.pod);
        let mut containers = array_items(&fields["status"]["containerStatuses"]).iter();
        if unready.is_unscheduled {
            message!(advice_evidence_pod_unscheduled, pod = pod, duration = duration)
        } else if let Some(reason) =
            containers.find_map(|status| status["state"]["waiting"]["reason"].as_str())
        {
            message!(
                advice_evidence_pod_waiting,
                pod = pod,
                duration = duration,
                reason = reason
            )
        } else {
            message!(advice_evidence_pod_unready, pod = pod, duration = duration)
        }
    });
    let checks = cx.read_only_commands("describe", [pods[0].pod], "");
    RootCause {
        outcome: Outcome::Stays,
        ..RootCause::stuck(
            "rollout-stalled",
            title,
            message!(advice_confirm_unready_pod),
            checks,
        )
    }
    .with_evidence(evidence)
    .with_remedy(Remedy::manual(message!(advice_fix_rollout), Vec::new()))
}
