//! Replays recordings of client-go's work queue (WQ-1 to WQ-4).

use super::check_eq;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::queue::{Added, QueueConfig, WorkQueue};
use serde_json::Value;

/// The queue under test. Its items are indexes into `items`, the sorted item names in the recording.
struct Replay {
    items: Vec<String>,
    queue: WorkQueue<usize>,
    now: Time,
}

/// Replays a work queue recording. Returns the number of steps, or the first difference.
pub fn replay_workqueue(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let mut items: Vec<String> = steps
        .iter()
        .filter_map(|step| step["do"]["item"].as_str())
        .map(str::to_owned)
        .collect();
    items.sort();
    items.dedup();
    let mut replay = Replay {
        items,
        queue: WorkQueue::new(QueueConfig::CONTROLLER),
        now: Time::START,
    };
    for (index, step) in steps.iter().enumerate() {
        replay
            .step(step)
            .map_err(|difference| format!("step {index}, {}: {difference}", step["do"]))?;
    }
    Ok(steps.len())
}

impl Replay {
    fn step(&mut self, step: &Value) -> Result<(), String> {
        let (input, recorded_output) = (&step["do"], &step["out"]);
        let item = || self.index_of(&input["item"]);
        let duration = Duration(input["ns"].as_i64().unwrap_or(0));
        let len_before = self.queue.len();
        match input["op"].as_str().unwrap_or_default() {
            "add" => {
                self.queue.add(item()?);
            }
            "addAfter" => {
                self.queue.add_after(item()?, duration, self.now);
            }
            "addRateLimited" => {
                let requeue = self.queue.add_rate_limited(item()?, self.now);
                check_eq(
                    "delayNs",
                    requeue.delay.0,
                    recorded_output["delayNs"].as_i64().unwrap_or(-1),
                )?;
                if let Added::At(due) = requeue.added
                    && due > self.now + requeue.delay
                {
                    return Err("the item is due later than its delay allows".to_owned());
                }
            }
            "get" => {
                let item_name = self.queue.take().map(|item| self.items[item].as_str());
                check_eq("got", item_name, recorded_output["got"].as_str())?;
            }
            "done" => {
                let item = item()?;
                self.queue.done(item);
            }
            "forget" => {
                let item = item()?;
                self.queue.forget(item);
            }
            "advance" => {
                self.now = self.now + duration;
                while self.queue.add_due(self.now).is_some() {}
                self.apply_recorded_tie_order(len_before, recorded_output)?;
            }
            "shutDown" => self.queue.shut_down(),
            other => return Err(format!("unknown operation {other}")),
        }
        if let Some(failures) = recorded_output["requeues"].as_u64() {
            check_eq(
                "requeues",
                u64::from(self.queue.failures(self.index_of(&input["item"])?)),
                failures,
            )?;
        }
        check_eq(
            "nowNs",
            self.now.0,
            recorded_output["nowNs"].as_i64().unwrap_or(-1),
        )?;
        check_eq(
            "len",
            self.queue.len() as u64,
            recorded_output["len"].as_u64().unwrap_or(u64::MAX),
        )?;
        check_eq(
            "list",
            self.item_names(self.queue.queued()),
            strings(&recorded_output["list"]),
        )?;
        let dirty = (0..self.items.len()).filter(|&item| self.queue.is_dirty(item));
        check_eq(
            "dirty",
            self.item_names(dirty),
            strings(&recorded_output["dirty"]),
        )?;
        let mut processing = self.queue.processing().to_vec();
        processing.sort_unstable();
        check_eq(
            "processing",
            self.item_names(processing),
            strings(&recorded_output["processing"]),
        )
    }

    /// Reorders items that became due at the same instant to match the recording, because their order is undefined.
    /// Fails if the queue differs from the recording in any other way.
    fn apply_recorded_tie_order(&mut self, len_before: usize, recorded_output: &Value) -> Result<(), String> {
        let Some(ties) = recorded_output["ties"].as_array() else {
            return Ok(());
        };
        let mut tie_groups = Vec::new();
        for tie in ties {
            tie_groups.push(strings(tie));
        }
        let recorded = strings(&recorded_output["list"]);
        let simulated = self.item_names(self.queue.queued());
        let label_ties = |list: &[String]| -> Vec<String> {
            let tie_group_of = |item: &String| tie_groups.iter().position(|group| group.contains(item));
            let label = |(index, item): (usize, &String)| match tie_group_of(item) {
                Some(group) if index >= len_before => format!("tie {group}"),
                _ => item.clone(),
            };
            list.iter().enumerate().map(label).collect()
        };
        check_eq("list with ties", label_ties(&simulated), label_ties(&recorded))?;
        let order: Result<Vec<usize>, String> = recorded
            .iter()
            .map(|item| self.index_of(&Value::from(item.as_str())))
            .collect();
        if self.queue.reorder(&order?) {
            Ok(())
        } else {
            Err("the queue contains different items".to_owned())
        }
    }

    fn index_of(&self, item: &Value) -> Result<usize, String> {
        let name = item.as_str().ok_or("no item")?;
        self.items
            .iter()
            .position(|other| other == name)
            .ok_or_else(|| format!("unknown item {name}"))
    }

    fn item_names(&self, items: impl IntoIterator<Item = usize>) -> Vec<String> {
        items.into_iter().map(|item| self.items[item].clone()).collect()
    }
}

fn strings(list: &Value) -> Vec<String> {
    list.as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_str)
        .map(str::to_owned)
        .collect()
}
