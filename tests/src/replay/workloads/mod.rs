//! Replays recordings of the workload controllers: expectations, slow start, pod ranking, claiming and syncs.

mod claim;
mod codec;
mod deployment;
mod expectations;
mod faults;
mod memory_api;
mod normalize;
mod ranking;
mod replica_set;
mod request_bodies;
mod slow_start;

pub use claim::replay_claim;
pub use deployment::replay_deployments;
pub use expectations::replay_expectations;
pub use ranking::replay_ranking;
pub use replica_set::replay_replica_sets;
pub use slow_start::replay_slow_start;

use super::check_eq;
use serde_json::Value;

fn strings(list: &Value) -> Vec<String> {
    let items = list.as_array().into_iter().flatten().filter_map(Value::as_str);
    items.map(str::to_owned).collect()
}

fn op(step: &Value) -> &str {
    step["op"].as_str().unwrap_or_default()
}

/// Predicates that detect the format of a recording.
pub(super) mod detect {
    use super::{Value, op};

    pub(crate) fn expectations(recording: &Value) -> bool {
        recording["tracked"].is_boolean()
    }
    pub(crate) fn slow_start(recording: &Value) -> bool {
        recording["batches"].is_array()
    }
    pub(crate) fn ranking(recording: &Value) -> bool {
        recording["pairs"].is_array()
    }
    pub(crate) fn claim(recording: &Value) -> bool {
        recording["manager"].is_string()
    }
    pub(crate) fn deployments(recording: &Value) -> bool {
        let cache = &recording["cache"];
        cache["deployment"].is_object() || (cache["replicasets"].is_array() && !replica_sets(recording))
    }
    pub(crate) fn replica_sets(recording: &Value) -> bool {
        recording["burst"].is_u64() && !op(&recording["steps"][0]["in"]).is_empty()
    }
}
