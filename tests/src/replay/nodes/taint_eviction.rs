//! Replays recordings of the taint eviction controller.
//!
//! A recording interleaves inputs with *runs*: node or pod work items, fired timers and batches of deletions.

use super::compare::{check_eq, parse_micros, render_optional_time, render_time, require_str};
use super::model_cluster::{ModelCluster, format_taint, parse_taint};
use kubeloupe_core::controllers::node_lifecycle::{NodeSwitches, PodId, TaintEviction, min_toleration_time};
use kubeloupe_core::object::{
    ConditionStatus, Facts, Name, NodeFacts, PodCondition, PodDetail, PodFacts, PodPhase, Taint, Time,
    Toleration, TolerationOperator,
};
use kubeloupe_core::sim::{Effect, EventReason};
use serde_json::{Map, Value, json};
use std::sync::Arc;

/// The message that the controller writes to the `DisruptionTarget` condition.
const DISRUPTION_MESSAGE: &str = "Taint manager: deleting due to NoExecute taint";

/// The only recording in which the controller processed a pod between two inputs that have the same timestamp.
const LATE_INPUT_RECORDING: &str = "taint-eviction/change/same-instant";

struct Replay<'r> {
    model: ModelCluster,
    controller: TaintEviction,
    /// The recorded runs that have not been compared yet.
    recorded_runs: std::iter::Peekable<std::vec::IntoIter<&'r Value>>,
    /// The rendered timers after the previous run. A run records them only if they changed.
    timers: Value,
    /// The rendered tainted nodes after the previous run, also recorded only if they changed.
    tainted_nodes: Value,
    /// Pod work items are processed before node work items.
    pods_first: bool,
    /// Deletions run after all queued work items, instead of after each one.
    deletions_last: bool,
    /// No work items are processed.
    work_items_paused: bool,
    deletions_paused: bool,
    /// The pod cache receives no updates.
    pod_cache_frozen: bool,
    compared_runs: usize,
}

/// Replays a taint eviction recording. Returns the number of runs compared, or the first difference.
pub fn replay_taint_eviction(recording: &Value) -> Result<usize, String> {
    // Some recordings only list the worker that each node name hashes to.
    if let Some(shards) = recording["shards"].as_object() {
        for (node, shard) in shards {
            check_eq(node, &json!(TaintEviction::worker_of(node)), shard)?;
        }
        return Ok(shards.len());
    }
    if !recording["cases"].is_null() {
        return replay_min_toleration_times(&recording["cases"]);
    }
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let recorded_runs: Vec<&Value> = steps.iter().filter(|step| step["run"].is_string()).collect();
    let mut replay = Replay {
        model: ModelCluster::new(),
        controller: TaintEviction::new(NodeSwitches::of_minor(37)),
        recorded_runs: recorded_runs.into_iter().peekable(),
        timers: json!({}),
        tainted_nodes: json!({}),
        pods_first: recording["order"] == "podsFirst",
        deletions_last: recording["deletions"] == "afterAll",
        work_items_paused: false,
        deletions_paused: false,
        pod_cache_frozen: false,
        compared_runs: 0,
    };
    let end_time = parse_micros(&recording["until"])?;
    for group in steps.chunk_by(|step, next| {
        step["run"].is_string() == next["run"].is_string()
            && (step["run"].is_string() || step["t"] == next["t"])
    }) {
        if group[0]["run"].is_string() {
            continue;
        }
        let time = parse_micros(&group[0]["t"])?;
        replay.fire_timers_until(time, false)?;
        replay.model.now = replay.model.now.max(time);
        for (index, input) in group.iter().enumerate() {
            if index + 1 == group.len() && recording["id"] == LATE_INPUT_RECORDING {
                // In this recording, the last input reached the caches only after the controller had processed the pod,
                // so process the earlier inputs first.
                replay.settle()?;
            }
            replay
                .apply_input(input)
                .map_err(|difference| format!("{input}: {difference}"))?;
        }
        replay.settle()?;
    }
    replay.fire_timers_until(end_time, true)?;
    if let Some(run) = replay.recorded_runs.next() {
        return Err(format!("recorded but not simulated: {run}"));
    }
    let pods = replay.model.stored_objects(replay.model.kinds.pod);
    let mut remaining_pods: Vec<String> = pods.iter().map(|pod| replay.format_pod(PodId::of(pod))).collect();
    remaining_pods.sort();
    check_eq("podsLeft", &json!(remaining_pods), &recording["podsLeft"])?;
    Ok(replay.compared_runs)
}

/// Compares `getMinTolerationTime` for lists of `tolerationSeconds`. Results are in nanoseconds; -1 means forever.
fn replay_min_toleration_times(cases: &Value) -> Result<usize, String> {
    let cases: Vec<(Value, Value)> = match cases {
        Value::Object(cases) => cases
            .iter()
            .map(|(seconds, nanos)| (serde_json::from_str(seconds).unwrap_or_default(), nanos.clone()))
            .collect(),
        cases => {
            let case_values = |case: &Value| match case {
                Value::Object(fields) => fields.values().cloned().collect(),
                case => case.as_array().cloned().unwrap_or_default(),
            };
            let cases = cases.as_array().into_iter().flatten().map(case_values);
            cases
                .map(|values: Vec<Value>| {
                    let seconds = values.iter().find(|value| value.is_array()).cloned();
                    let nanos = values.iter().find(|value| value.is_number()).cloned();
                    (seconds.unwrap_or_default(), nanos.unwrap_or_default())
                })
                .collect()
        }
    };
    for (seconds, recorded) in &cases {
        let toleration_seconds: Vec<Option<i64>> = seconds
            .as_array()
            .into_iter()
            .flatten()
            .map(Value::as_i64)
            .collect();
        let min_time_ns = min_toleration_time(&toleration_seconds).0;
        check_eq(&seconds.to_string(), &json!(min_time_ns), recorded)?;
    }
    Ok(cases.len())
}

impl Replay<'_> {
    /// Fires the eviction timers that are due before `until`, and also those due at `until` if `inclusive` is true.
    fn fire_timers_until(&mut self, until: Time, inclusive: bool) -> Result<(), String> {
        while let Some(due) = self.controller.next_due() {
            if due > until || due == until && !inclusive {
                break;
            }
            self.model.now = self.model.now.max(due);
            let start = self.model.now;
            let fired_timer = self.model.with_node_context(|cx| self.controller.fire_next(cx));
            if let Some((_, elapsed)) = fired_timer {
                self.model.now = start + elapsed;
            }
            self.compare_run(json!({ "run": "timer" }), start)?;
            self.settle()?;
        }
        Ok(())
    }

    /// Syncs the caches and processes the work queues until both queues are empty.
    fn settle(&mut self) -> Result<(), String> {
        loop {
            self.sync_caches();
            if self.work_items_paused {
                return Ok(());
            }
            self.controller.sort_items(&self.model.cluster.names);
            let (node_count, pod_count) = (
                self.controller.queued_nodes().len(),
                self.controller.queued_pods().len(),
            );
            if node_count + pod_count == 0 {
                return Ok(());
            }
            // `true` stands for the node queue, and `false` for the pod queue.
            let queue_order = if self.pods_first {
                [false, true]
            } else {
                [true, false]
            };
            for is_node_queue in queue_order {
                for _ in 0..if is_node_queue { node_count } else { pod_count } {
                    if is_node_queue {
                        self.process_node()?;
                    } else {
                        self.process_pod()?;
                    }
                }
            }
            if self.deletions_last && !self.deletions_paused {
                self.run_deletions()?;
            }
        }
    }

    fn process_node(&mut self) -> Result<(), String> {
        let start = self.model.now;
        let work_item = self
            .model
            .with_node_context(|cx| self.controller.work_on_next_node(cx));
        let Some(node) = work_item else { return Ok(()) };
        let run = json!({ "run": "node", "node": self.model.cluster.names.text(node) });
        self.finish_work_item(run, start)
    }

    fn process_pod(&mut self) -> Result<(), String> {
        let start = self.model.now;
        let work_item = self
            .model
            .with_node_context(|cx| self.controller.work_on_next_pod(cx));
        let Some((pod, node)) = work_item else {
            return Ok(());
        };
        let node = self.model.cluster.names.text(node);
        let run = json!({ "run": "pod", "pod": self.format_pod(pod), "node": node });
        self.finish_work_item(run, start)
    }

    fn finish_work_item(&mut self, run: Value, start: Time) -> Result<(), String> {
        if !self.deletions_last && !self.deletions_paused {
            self.run_started_deletions();
        }
        self.compare_run(run, start)
    }

    /// Sends the API calls of the pod deletions that work items have started. Returns the number of deletions.
    fn run_started_deletions(&mut self) -> usize {
        let mut count = 0;
        while let Some((_, elapsed)) = self
            .model
            .with_node_context(|cx| self.controller.run_started_deletion(cx))
        {
            self.model.now = self.model.now + elapsed;
            count += 1;
        }
        count
    }

    /// Runs the pod deletions that work items have started, and compares them as a run of their own.
    fn run_deletions(&mut self) -> Result<(), String> {
        let start = self.model.now;
        let count = self.run_started_deletions();
        if count == 0 {
            return Ok(());
        }
        self.compare_run(json!({ "run": "deletions", "count": count }), start)
    }

    fn sync_caches(&mut self) {
        let controller = &mut self.controller;
        self.model
            .sync_nodes(|_, change, old, node| controller.observe_node(change, old, node));
        if !self.pod_cache_frozen {
            self.model
                .sync_pods(|_, change, old, pod| controller.observe_pod(change, old, pod));
        }
    }

    fn apply_input(&mut self, input: &Value) -> Result<(), String> {
        let now = self.model.now;
        match require_str(&input["in"], "in")? {
            "node-add" | "node-taints" => {
                let name = require_str(&input["node"], "node")?;
                let time_added = match &input["timeAdded"] {
                    Value::Null => None,
                    time => Some(parse_micros(time)?),
                };
                let taints: Vec<Taint> = input["taints"]
                    .as_array()
                    .into_iter()
                    .flatten()
                    .filter_map(Value::as_str)
                    .map(|taint| parse_taint(&mut self.model, taint, time_added))
                    .collect();
                let (node, uid) = (self.model.intern(name), self.model.intern(&format!("uid-{name}")));
                let key = self.model.node_key(node);
                self.model.create_or_update(key, uid, now, |node| {
                    node.facts = Facts::Node(Arc::new(NodeFacts {
                        taints: taints.into(),
                        ..NodeFacts::default()
                    }));
                });
            }
            "node-touch" => {
                let key = self.node_key(input)?;
                self.touch(key);
            }
            "node-delete" => {
                let key = self.node_key(input)?;
                self.model.remove(key);
            }
            "pod-add" => self.add_pod(input)?,
            "pod-bind" => {
                let node = self.model.intern(require_str(&input["node"], "node")?);
                self.change_pod(input, |facts| facts.node = node)?;
            }
            "pod-tolerations" => {
                let tolerations = self.parse_tolerations(&input["tolerations"])?;
                self.change_pod(input, |facts| {
                    Arc::make_mut(facts.detail.get_or_insert_default()).tolerations = tolerations.into();
                })?;
            }
            "pod-touch" => {
                let key = self.pod_key(input)?;
                self.touch(key);
            }
            "pod-terminate" => {
                let key = self.pod_key(input)?;
                self.model.create_or_update(key, Name::EMPTY, now, |pod| {
                    pod.meta.deletion_timestamp = Some(now.truncate_to_seconds());
                    pod.meta.deletion_grace_period_s = Some(30);
                });
            }
            "pod-gone" => {
                let key = self.pod_key(input)?;
                self.model.remove(key);
            }
            "restart" => {
                self.controller = TaintEviction::new(NodeSwitches::of_minor(37));
                self.model.caches.nodes.clear();
                self.model.caches.pods.clear();
            }
            "fail" => self.model.add_fault(input)?,
            "hold-items" => self.work_items_paused = input["value"] == true,
            "freeze-pods" => self.pod_cache_frozen = input["value"] == true,
            "hold-deletions" => {
                self.deletions_paused = input["value"] == true;
                if !self.deletions_paused {
                    self.run_deletions()?;
                }
            }
            other => return Err(format!("unknown input {other}")),
        }
        Ok(())
    }

    fn add_pod(&mut self, input: &Value) -> Result<(), String> {
        let pod = self.model.parse_pod_id(require_str(&input["pod"], "pod")?);
        let pod_name = self.model.cluster.names.text(pod.name).to_owned();
        let uid = self.model.intern(&format!("uid-{pod_name}"));
        let tolerations = self.parse_tolerations(&input["tolerations"])?;
        let mut conditions = Vec::new();
        if let Some(status) = input["disruptionTarget"]
            .as_str()
            .filter(|status| !status.is_empty())
        {
            // By default, a true condition has the reason and message that the controller writes.
            let defaults = if status == "True" {
                ("DeletionByTaintManager", DISRUPTION_MESSAGE)
            } else {
                ("", "")
            };
            conditions.push(PodCondition {
                kind: Name::DISRUPTION_TARGET,
                status: ConditionStatus::parse(status),
                reason: self
                    .model
                    .intern(input["disruptionReason"].as_str().unwrap_or(defaults.0)),
                message: self
                    .model
                    .intern(input["disruptionMessage"].as_str().unwrap_or(defaults.1)),
                last_transition: Some(self.model.now.truncate_to_seconds()),
                observed_generation: 0,
            });
        }
        let facts = PodFacts {
            node: self.model.intern(require_str(&input["node"], "node")?),
            phase: match input["phase"].as_str() {
                Some("Succeeded") => PodPhase::Succeeded,
                Some("Failed") => PodPhase::Failed,
                Some("Running") => PodPhase::Running,
                _ => PodPhase::Pending,
            },
            termination_grace_period_s: if input["graceful"] == true { 30 } else { 0 },
            detail: Some(Arc::new(PodDetail {
                conditions: conditions.into(),
                tolerations: tolerations.into(),
                ..PodDetail::default()
            })),
        };
        let (key, now) = (self.model.pod_key(pod), self.model.now);
        self.model
            .create_or_update(key, uid, now, |pod| pod.facts = Facts::Pod(facts));
        Ok(())
    }

    fn change_pod(&mut self, input: &Value, change: impl FnOnce(&mut PodFacts)) -> Result<(), String> {
        let (key, now) = (self.pod_key(input)?, self.model.now);
        self.model.create_or_update(key, Name::EMPTY, now, |pod| {
            if let Facts::Pod(facts) = &mut pod.facts {
                change(facts);
            }
        });
        Ok(())
    }

    /// Updates an object by changing a field that the controller does not read.
    fn touch(&mut self, key: kubeloupe_core::object::ObjectKey) {
        let now = self.model.now;
        self.model
            .create_or_update(key, Name::EMPTY, now, |object| object.meta.generation += 1);
    }

    fn parse_tolerations(&mut self, list: &Value) -> Result<Vec<Toleration>, String> {
        let mut tolerations = Vec::new();
        for entry in list.as_array().into_iter().flatten() {
            let mut intern_field = |field: &str| self.model.intern(entry[field].as_str().unwrap_or_default());
            tolerations.push(Toleration {
                key: intern_field("key"),
                value: intern_field("value"),
                effect: intern_field("effect"),
                operator: TolerationOperator::parse(entry["operator"].as_str().unwrap_or_default()),
                seconds: entry["tolerationSeconds"].as_i64(),
            });
        }
        Ok(tolerations)
    }

    fn node_key(&mut self, input: &Value) -> Result<kubeloupe_core::object::ObjectKey, String> {
        let name = self.model.intern(require_str(&input["node"], "node")?);
        Ok(self.model.node_key(name))
    }

    fn pod_key(&mut self, input: &Value) -> Result<kubeloupe_core::object::ObjectKey, String> {
        let pod = self.model.parse_pod_id(require_str(&input["pod"], "pod")?);
        Ok(self.model.pod_key(pod))
    }

    /// Compares a run that began at `start` with the next recorded run.
    fn compare_run(&mut self, mut run: Value, start: Time) -> Result<(), String> {
        run["t"] = render_time(start);
        if self.model.now != start {
            run["end"] = render_time(self.model.now);
        }
        let calls = std::mem::take(&mut self.model.calls);
        if !calls.is_empty() {
            run["api"] = Value::from(calls);
        }
        let events = self.take_events();
        if !events.is_empty() {
            run["events"] = Value::from(events);
        }
        let (timers, tainted_nodes) = (self.render_timers(), self.render_tainted_nodes());
        if timers != self.timers {
            run["timers"] = timers.clone();
            self.timers = timers;
        }
        if tainted_nodes != self.tainted_nodes {
            run["tainted"] = tainted_nodes.clone();
            self.tainted_nodes = tainted_nodes;
        }
        let recorded = self.recorded_runs.next().unwrap_or(&Value::Null);
        self.compared_runs += 1;
        check_eq(&format!("run {}", self.compared_runs), &run, recorded)
    }

    fn take_events(&mut self) -> Vec<Value> {
        let mut events = Vec::new();
        for effect in self.model.effects.take() {
            let Effect::EventRecorded(record) = effect else {
                continue;
            };
            let pod = self.format_pod(PodId {
                namespace: record.regarding.namespace,
                name: record.regarding.name,
            });
            let message = match record.reason {
                EventReason::MarkingForDeletion => format!("Marking for deletion Pod {pod}"),
                EventReason::CancellingDeletion => format!("Cancelling deletion of Pod {pod}"),
                other => format!("{other:?}"),
            };
            events.push(json!([
                "Normal",
                "TaintManagerEviction",
                format!("Pod {pod}"),
                message
            ]));
        }
        events
    }

    fn render_timers(&self) -> Value {
        let timers = self.controller.timers().map(|timer| {
            let rendered = match timer.waiting {
                Some((created_at, fires_at)) => json!([render_time(created_at), render_time(fires_at)]),
                None => json!("running"),
            };
            (self.format_pod(timer.pod), rendered)
        });
        Value::Object(timers.collect::<Map<_, _>>())
    }

    fn render_tainted_nodes(&self) -> Value {
        let names = &self.model.cluster.names;
        let tainted_nodes = self.controller.tainted_nodes().map(|(node, taints)| {
            let taints: Vec<Value> = taints
                .iter()
                .map(|taint| json!([format_taint(names, taint), render_optional_time(taint.time_added)]))
                .collect();
            (names.text(node).to_owned(), Value::from(taints))
        });
        Value::Object(tainted_nodes.collect::<Map<_, _>>())
    }

    fn format_pod(&self, pod: PodId) -> String {
        let names = &self.model.cluster.names;
        format!("{}/{}", names.text(pod.namespace), names.text(pod.name))
    }
}
