//! Runs [test vectors](super) for a standalone work queue (WQ-1 to WQ-4).
//!
//! The step `{"failAll": N}` requeues N items at once with rate limiting. An `assert` step checks `due`, the number of
//! delayed items that are due at each time.

use super::{check_eq, for_each_step, parse_duration_ns};
use kubeloupe_core::object::Time;
use kubeloupe_core::queue::{QueueConfig, WorkQueue};
use serde_json::Value;
use std::collections::BTreeMap;

pub(super) fn run(vector: &Value) -> Result<(), String> {
    let mut queue: WorkQueue<u64> = WorkQueue::new(QueueConfig::CONTROLLER);
    for_each_step(vector, |verb, args| match verb {
        "failAll" => {
            for item in 0..args.as_u64().ok_or("failAll must be a number")? {
                queue.add_rate_limited(item, Time::START);
            }
            Ok(())
        }
        "assert" => {
            let mut actual: BTreeMap<i64, u64> = BTreeMap::new();
            for delayed in queue.delayed() {
                *actual.entry(delayed.due.0).or_default() += 1;
            }
            let mut expected = BTreeMap::new();
            for (time, count) in args["due"].as_object().ok_or("due must be an object")? {
                expected.insert(
                    parse_duration_ns(&Value::from(time.as_str()))?,
                    count.as_u64().unwrap_or(0),
                );
            }
            check_eq("due", &actual, &expected)
        }
        other => Err(format!("unknown step {other}")),
    })
}
