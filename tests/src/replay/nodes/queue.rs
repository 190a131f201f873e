//! Replays recordings of `RateLimitedTimedQueue` and `UniqueQueue` (RQ-1 to RQ-6).

use super::compare::{check_eq, check_limiter, require_str};
use kubeloupe_core::controllers::node_lifecycle::{
    Limiter, QueueEntry, RateLimitedQueue, TryOutcome, UniqueQueue,
};
use kubeloupe_core::object::{Duration, Name, Names, Time};
use serde_json::{Value, json};

struct Replay {
    names: Names,
    queue: RateLimitedQueue,
    now: Time,
    /// How far the clock advances each time the queue reads it.
    clock_step_per_read: Duration,
}

/// Replays a node queue recording. Returns the number of steps, or the first difference.
pub fn replay_node_queue(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    if recording["group"] == "unique" {
        return replay_unique_queue(steps);
    }
    // `limiter0` is the initial rate limiter.
    let limiter = match recording["limiter0"]["kind"].as_str() {
        Some("always") => Limiter::Always,
        Some("never") => Limiter::Never,
        Some("bucket") => Limiter::bucket(recording["limiter0"]["qps"].as_f64().ok_or("no qps")? as f32),
        other => return Err(format!("unknown limiter {other:?}")),
    };
    let mut replay = Replay {
        names: Names::default(),
        queue: RateLimitedQueue::new(limiter),
        // In the recording `queue/v30`, the clock starts at one millisecond instead of zero.
        now: Time(if recording["id"] == "queue/v30" {
            1_000_000
        } else {
            0
        }),
        clock_step_per_read: Duration(recording["clockStepPerRead"].as_i64().ok_or("no clock step")?),
    };
    for (index, step) in steps.iter().enumerate() {
        replay
            .step(step)
            .map_err(|difference| format!("step {index}, {}: {difference}", step["op"]))?;
    }
    Ok(steps.len())
}

impl Replay {
    fn step(&mut self, step: &Value) -> Result<(), String> {
        match require_str(&step["op"], "op")? {
            "advance" => self.now = self.now + Duration(step["ns"].as_i64().ok_or("no ns")?),
            "add" => {
                let value = self.intern(&step["value"])?;
                let added = self.add(value);
                check_eq("result", &json!(added), &step["result"])?;
            }
            "remove" => {
                let value = self.intern(&step["value"])?;
                let removed = self.queue.remove(value);
                check_eq("result", &json!(removed), &step["result"])?;
            }
            "clear" => self.queue.clear(),
            "swapLimiter" => {
                let qps = step["qps"].as_f64().ok_or("no qps")? as f32;
                self.queue.swap_limiter(qps, self.now);
                let recorded_qps = step["reads"].as_f64().ok_or("no reads")? as f32;
                if recorded_qps != self.queue.limiter().qps() {
                    return Err(format!(
                        "reads: simulated {}, recorded {recorded_qps}",
                        self.queue.limiter().qps()
                    ));
                }
            }
            "try" => self.replay_try(step)?,
            other => return Err(format!("unknown operation {other}")),
        }
        check_eq("clock", &json!(self.now.0), &step["clock"])?;
        check_limiter(self.queue.limiter(), &step["limiter"], |last| {
            last.as_i64().map(Time).ok_or_else(|| "no time".to_owned())
        })?;
        check_queue(&self.names, self.queue.queue(), step)
    }

    fn add(&mut self, value: Name) -> bool {
        let added = self.queue.add(value, self.now);
        self.now = self.now + self.clock_step_per_read;
        added
    }

    /// Replays one call of `Try`. The step's `calls` are the invocations of its callback. Long recordings omit the `Try`
    /// calls that did nothing, and give the time of each remaining one in `tick`.
    fn replay_try(&mut self, step: &Value) -> Result<(), String> {
        if let Some(tick) = step["tick"].as_i64() {
            self.now = Time(tick);
        }
        let mut calls = step["calls"].as_array().into_iter().flatten();
        loop {
            let now = self.now;
            let outcome = self.queue.try_next(now);
            if matches!(outcome, TryOutcome::NotDue | TryOutcome::Due(_)) {
                self.now = self.now + self.clock_step_per_read;
            }
            let TryOutcome::Due(entry) = outcome else { break };
            let Some(call) = calls.next() else {
                return Err(format!("unrecorded call for {}", self.names.text(entry.value)));
            };
            check_eq("value", &json!(self.names.text(entry.value)), &call["value"])?;
            check_eq("at", &json!(self.now.0), &call["at"])?;
            // `do` lists the actions that the callback performed.
            for action in call["do"].as_array().into_iter().flatten() {
                match require_str(&action[0], "do")? {
                    "remove" => {
                        let value = self.intern(&action[1])?;
                        self.queue.remove(value);
                    }
                    "add" => {
                        let value = self.intern(&action[1])?;
                        self.add(value);
                    }
                    "advance" => self.now = self.now + Duration(action[1].as_i64().ok_or("no ns")?),
                    other => return Err(format!("unknown action {other}")),
                }
            }
            if call["ok"] == true {
                self.queue.succeeded(entry);
            } else {
                self.queue
                    .failed(entry, Duration(call["wait"].as_i64().ok_or("no wait")?), now);
            }
        }
        match calls.next() {
            None => Ok(()),
            Some(call) => Err(format!("missing call for {}", call["value"])),
        }
    }

    fn intern(&mut self, value: &Value) -> Result<Name, String> {
        Ok(self.names.intern(require_str(value, "value")?))
    }
}

fn replay_unique_queue(steps: &[Value]) -> Result<usize, String> {
    let mut names = Names::default();
    let mut queue = UniqueQueue::default();
    for (index, step) in steps.iter().enumerate() {
        let value = names.intern(step["value"].as_str().unwrap_or_default());
        let entry = QueueEntry {
            value,
            added_at: Time(step["addedAt"].as_i64().unwrap_or(0)),
            process_at: Time(step["processAt"].as_i64().unwrap_or(0)),
        };
        let render_entry = |entry: Option<QueueEntry>| match entry {
            None => json!({ "addedAt": 0, "processAt": 0, "result": false, "value": "" }),
            Some(entry) => json!({
                "addedAt": entry.added_at.0,
                "processAt": entry.process_at.0,
                "result": true,
                "value": names.text(entry.value),
            }),
        };
        let (field, result) = match require_str(&step["op"], "op")? {
            "add" => ("result", json!(queue.add(entry))),
            "replace" => ("result", json!(queue.replace(entry))),
            "remove" => ("result", json!(queue.remove(value))),
            "removeFromQueue" => ("result", json!(queue.remove_from_queue(value))),
            "get" => ("got", render_entry(queue.get())),
            "head" => ("got", render_entry(queue.head())),
            "clear" => {
                queue.clear();
                ("result", Value::Null)
            }
            other => return Err(format!("unknown operation {other}")),
        };
        let comparison = if field == "got" && result["result"] == false {
            check_eq("result", &json!(false), &step["got"]["result"])
        } else {
            check_eq(field, &result, &step[field])
        };
        comparison
            .and_then(|()| check_queue(&names, &queue, step))
            .map_err(|difference| format!("step {index}, {}: {difference}", step["op"]))?;
    }
    Ok(steps.len())
}

fn check_queue(names: &Names, queue: &UniqueQueue, step: &Value) -> Result<(), String> {
    let heap: Vec<Value> = queue
        .heap()
        .iter()
        .map(|entry| json!([names.text(entry.value), entry.process_at.0, entry.added_at.0]))
        .collect();
    check_eq("heap", &Value::from(heap), &step["heap"])?;
    let mut processed_names: Vec<&str> = queue.processed_values().map(|value| names.text(value)).collect();
    processed_names.sort_unstable();
    // `setOnly` lists the values that are still in the queue's set, but no longer in its heap.
    check_eq("setOnly", &json!(processed_names), &step["setOnly"])
}
