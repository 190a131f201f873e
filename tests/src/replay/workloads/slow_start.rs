//! Replays recordings of `slowStartBatch` (RS-18), called directly or through `manageReplicas` (RS-15).

use super::check_eq;
use super::faults::Fault;
use super::replica_set::Simulation;
use kubeloupe_core::controllers::workloads::SlowStart;
use serde_json::{Value, json};

/// Replays a slow start recording. Returns the number of calls, or the first difference.
pub fn replay_slow_start(recording: &Value) -> Result<usize, String> {
    if recording["fn"] == "slowStart" {
        replay_direct_call(recording)
    } else {
        replay_manage_replicas(recording)
    }
}

fn u32_field(recording: &Value, field: &str) -> u32 {
    recording[field]
        .as_u64()
        .and_then(|number| number.try_into().ok())
        .unwrap_or(0)
}

fn call_fails(fault: &Value, call_number: u64) -> bool {
    let is_listed = fault["failCalls"]
        .as_array()
        .into_iter()
        .flatten()
        .any(|number| number == call_number);
    is_listed || fault["failFrom"].as_u64().is_some_and(|from| call_number >= from)
}

fn replay_direct_call(recording: &Value) -> Result<usize, String> {
    let fault = &recording["fault"];
    let mut slow_start = SlowStart::new(u32_field(recording, "count"), u32_field(recording, "initial"));
    let (mut batch_sizes, mut call_count, mut failed) = (Vec::new(), 0_u64, false);
    while slow_start.batch() > 0 {
        let size = slow_start.batch();
        batch_sizes.push(size);
        let failures = (0..size).filter(|_| {
            call_count += 1;
            call_fails(fault, call_count)
        });
        let failures = u32::try_from(failures.count()).unwrap_or(u32::MAX);
        failed |= failures > 0;
        slow_start.batch_done(failures);
    }
    let simulated = json!({
        "batches": batch_sizes, "calls": call_count, "failed": failed, "successes": slow_start.successes(),
    });
    let recorded = json!({
        "batches": recording["batches"], "calls": recording["calls"], "failed": recording["failed"],
        "successes": recording["successes"],
    });
    check_eq("slow start", &simulated, &recorded)?;
    Ok(usize::try_from(call_count).unwrap_or(usize::MAX))
}

fn replay_manage_replicas(recording: &Value) -> Result<usize, String> {
    let replica_set = json!({
        "metadata": { "name": "web", "namespace": "ns", "uid": "uid-web", "resourceVersion": "10", "generation": 1 },
        "spec": {
            "replicas": recording["count"],
            "selector": { "matchLabels": { "app": "a" } },
            "template": { "metadata": { "labels": { "app": "a" } } },
        },
    });
    let fault = &recording["fault"];
    let error = fault["error"].as_str().unwrap_or_default();
    let mut faults = Vec::new();
    if let Some(from) = fault["failFrom"].as_u64() {
        faults.push(Fault::new("create", "pods", error, from, None));
    }
    let failing_calls: Vec<u64> = fault["failCalls"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_u64)
        .collect();
    if !failing_calls.is_empty() {
        faults.push(Fault::for_calls("create", "pods", error, failing_calls));
    }
    let setup = json!({ "cache": { "replicasets": [replica_set] }, "burst": 500 });
    let mut simulation = Simulation::new(&setup)?;
    simulation.api.faults = faults;
    let sync_error = simulation.sync("ns/web");
    let simulated = json!({
        "batches": simulation.batch_sizes,
        "calls": simulation.api.call_count("create", "pods"),
        "failed": sync_error.is_some(),
        "error": sync_error,
        "expectations": simulation.render_counters("ns/web"),
    });
    let recorded = json!({
        "batches": recording["batches"], "calls": recording["calls"], "failed": recording["failed"],
        "error": recording["error"], "expectations": recording["expectations"],
    });
    check_eq("manageReplicas", &simulated, &recorded)?;
    Ok(recording["calls"]
        .as_u64()
        .and_then(|calls| calls.try_into().ok())
        .unwrap_or(0))
}
