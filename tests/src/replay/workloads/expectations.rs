//! Replays recordings of `ControllerExpectations` and `UIDTrackingControllerExpectations` (EX-1 to EX-12).

use super::{check_eq, operation_name, strings};
use kubeloupe_core::controllers::workloads::{Expectations, PodKey, TrackingExpectations};
use kubeloupe_core::object::{Duration, Name, Names, Time};
use serde_json::{Map, Value, json};

/// Replays an expectations recording. Returns the number of operations, or the first difference.
pub fn replay_expectations(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let mut replay = Replay {
        names: Names::default(),
        store: if recording["tracked"] == true {
            Store::Tracking(TrackingExpectations::default())
        } else {
            Store::Counters(Expectations::default())
        },
        controller_keys: strings(&recording["controllers"]),
        now: Time::START,
    };
    for (index, step) in steps.iter().enumerate() {
        let with_context = |difference| format!("step {index}, {}: {difference}", step["do"]);
        replay.step(step).map_err(with_context)?;
    }
    Ok(steps.len())
}

/// The expectations under test: plain counters, or counters that also track the pods whose deletion is expected.
enum Store {
    Counters(Expectations),
    Tracking(TrackingExpectations),
}

struct Replay {
    names: Names,
    store: Store,
    controller_keys: Vec<String>,
    now: Time,
}

impl Replay {
    fn step(&mut self, step: &Value) -> Result<(), String> {
        let input = &step["do"];
        let integer_field = |field: &str| input[field].as_i64().unwrap_or(0);
        let key = self.names.intern(input["key"].as_str().unwrap_or_default());
        let mut parse_pod_key = |text: &str| {
            let (namespace, name) = text.split_once('/').unwrap_or(("", text));
            PodKey {
                namespace: self.names.intern(namespace),
                name: self.names.intern(name),
            }
        };
        let now = self.now;
        let counters = match &mut self.store {
            Store::Counters(counters) => counters,
            Store::Tracking(tracking) => match operation_name(input) {
                "expectDeletions" => {
                    let pods: Vec<PodKey> = strings(&input["keys"])
                        .iter()
                        .map(|key| parse_pod_key(key))
                        .collect();
                    tracking.expect_deletions(key, pods, now);
                    return self.compare(step);
                }
                "deletionObserved" => {
                    tracking.deletion_observed(key, parse_pod_key(input["pod"].as_str().unwrap_or_default()));
                    return self.compare(step);
                }
                "delete" => {
                    tracking.delete(key);
                    return self.compare(step);
                }
                _ => tracking.counters_mut(),
            },
        };
        match operation_name(input) {
            "expectCreations" => counters.expect_creations(key, integer_field("n"), now),
            "expectDeletions" => counters.expect_deletions(key, integer_field("n"), now),
            "set" => counters.set(key, integer_field("add"), integer_field("del"), now),
            "raise" => drop(counters.raise(key, integer_field("add"), integer_field("del"))),
            "lower" => drop(counters.lower(key, integer_field("add"), integer_field("del"))),
            "creationObserved" => drop(counters.creation_observed(key)),
            "deletionObserved" => drop(counters.deletion_observed(key)),
            "delete" => drop(counters.delete(key)),
            "advance" => self.now = now + Duration(integer_field("ns")),
            other => return Err(format!("unknown operation {other}")),
        }
        self.compare(step)
    }

    /// Compares the state of the step's key, or of all keys after `advance`.
    fn compare(&mut self, step: &Value) -> Result<(), String> {
        let keys = if operation_name(&step["do"]) == "advance" {
            self.controller_keys.clone()
        } else {
            vec![step["do"]["key"].as_str().unwrap_or_default().to_owned()]
        };
        let states: Map<String, Value> = keys
            .into_iter()
            .map(|key| (key.clone(), self.render_state(&key)))
            .collect();
        check_eq("after", &Value::Object(states), &step["after"])
    }

    fn render_state(&mut self, key: &str) -> Value {
        let key = self.names.intern(key);
        let (counters, tracked_pods) = match &self.store {
            Store::Counters(counters) => (counters, None),
            Store::Tracking(tracking) => (tracking.counters(), Some(tracking.tracked(key))),
        };
        let record = counters.get(key).map(
            |record| json!({ "add": record.add, "del": record.del, "ageNs": (self.now - record.set_at).0 }),
        );
        let mut state =
            json!({ "record": record, "satisfied": counters.verdict(key, self.now).is_satisfied() });
        if let Some(tracked_pods) = tracked_pods {
            state["keys"] = tracked_pods.map_or(Value::Null, |tracked_pods| {
                render_pod_keys(&self.names, tracked_pods.iter().copied())
            });
        }
        state
    }
}

/// Renders pod keys as a sorted list of `namespace/name`.
pub(super) fn render_pod_keys(names: &Names, keys: impl Iterator<Item = PodKey>) -> Value {
    let text = |name: Name| names.text(name);
    let mut formatted_keys: Vec<String> = keys
        .map(|key| format!("{}/{}", text(key.namespace), text(key.name)))
        .collect();
    formatted_keys.sort();
    formatted_keys.into()
}
