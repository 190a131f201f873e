//! Replays recordings of the order in which a ReplicaSet deletes pods (RS-20 to RS-22).

use super::check_eq;
use super::codec::Codec;
use kubeloupe_core::controllers::workloads::{RankedPod, Ranking, ranks, sort};
use kubeloupe_core::object::{Facts, Object, Time};
use serde_json::Value;
use std::cmp::Ordering;
use std::sync::Arc;

/// Compares the computed ranks, the ordering of every pair of pods, and the sorted order. Returns the number of pairs.
pub fn replay_ranking(recording: &Value) -> Result<usize, String> {
    let mut codec = Codec::new(recording);
    let pods = read_pods(&mut codec, recording, "pods")?;
    let related_pods = read_pods(&mut codec, recording, "related")?;
    let recorded_ranks: Vec<u32> = recording["ranks"]
        .as_array()
        .into_iter()
        .flatten()
        .map(|rank| rank.as_u64().and_then(|rank| rank.try_into().ok()).unwrap_or(0))
        .collect();
    if recording["ranksGiven"] != true {
        let computed_ranks = ranks(&pods, pods.iter().chain(&related_pods));
        check_eq("ranks", &Value::from(computed_ranks), &recording["ranks"])?;
    }
    let ready_condition_type = codec.intern("Ready");
    let ranking = Ranking {
        names: &codec.cluster.names,
        // `reference` is the time from which pod ages are measured.
        now: recording["reference"].is_string().then_some(Time::START),
        deletion_cost: recording["gates"]["PodDeletionCost"] != false,
        // Break ties by the restart counts of sidecars.
        sidecar_restarts: true,
        ready: ready_condition_type,
    };
    let to_ranked_pod = |(pod, &rank): (&Arc<Object>, &u32)| RankedPod {
        pod: pod.clone(),
        rank,
    };
    let mut ranked_pods: Vec<RankedPod> = pods.iter().zip(&recorded_ranks).map(to_ranked_pod).collect();
    let ordering_symbol = |left: &RankedPod, right: &RankedPod| match ranking.compare(left, right) {
        Ordering::Less => '<',
        Ordering::Greater => '>',
        Ordering::Equal => '=',
    };
    let comparison_row = |left: &RankedPod| {
        ranked_pods
            .iter()
            .map(|right| ordering_symbol(left, right))
            .collect::<String>()
    };
    let pairs: Vec<String> = ranked_pods.iter().map(comparison_row).collect();
    check_eq("pairs", &Value::from(pairs), &recording["pairs"])?;
    let pair_count = ranked_pods.len() * ranked_pods.len();
    // `order` lists groups of pods that tie. The order within a group is not compared.
    if let Some(groups) = recording["order"].as_array() {
        sort(&ranking, &mut ranked_pods);
        let mut sorted_names = ranked_pods
            .iter()
            .map(|ranked_pod| codec.text(ranked_pod.pod.meta.name).to_owned());
        for group in groups {
            let mut group = super::strings(group);
            let mut simulated: Vec<String> = sorted_names.by_ref().take(group.len()).collect();
            group.sort();
            simulated.sort();
            check_eq("order", &Value::from(simulated), &Value::from(group))?;
        }
    }
    Ok(pair_count)
}

fn read_pods(codec: &mut Codec, recording: &Value, field: &str) -> Result<Vec<Arc<Object>>, String> {
    let kind = codec.pod_kind;
    let mut pods = Vec::new();
    for (index, recorded) in recording[field].as_array().into_iter().flatten().enumerate() {
        let mut pod = Object::clone(&*codec.parse_object(kind, recorded)?);
        if field == "pods" {
            set_exact_ages(codec, &mut pod, &recording["ages"][index]);
        }
        pods.push(Arc::new(pod));
    }
    Ok(pods)
}

/// Sets a pod's times from the recorded ages in nanoseconds, because the recorded timestamps have only whole seconds.
fn set_exact_ages(codec: &mut Codec, pod: &mut Object, ages: &Value) {
    let time_from_age = |field: &str| ages[field].as_i64().map(|age| Time(-age));
    pod.meta.creation_timestamp = time_from_age("createdNs");
    let ready_condition_type = codec.intern("Ready");
    if let Facts::Pod(facts) = &mut pod.facts
        && let Some(detail) = &mut facts.detail
    {
        let detail = Arc::make_mut(detail);
        let mut is_first_match = true;
        detail.conditions = detail
            .conditions
            .iter()
            .map(|condition| {
                let mut condition = *condition;
                let is_true = condition.status == kubeloupe_core::object::ConditionStatus::True;
                if condition.kind == ready_condition_type && is_true && is_first_match {
                    condition.last_transition = time_from_age("readyNs");
                    is_first_match = false;
                }
                condition
            })
            .collect();
    }
}
