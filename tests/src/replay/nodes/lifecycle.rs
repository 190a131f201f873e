//! Replays recordings of the node lifecycle controller.
//!
//! A recording interleaves inputs with *runs*: monitor passes (`monitorNodeHealth`), taint ticks
//! (`doNoExecuteTaintingPass`), and node or pod work items.

use super::compare::{check_eq, parse_micros, render_time};
use super::lifecycle_outputs::ExpectedOutputs;
use super::model_cluster::ModelCluster;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::node_lifecycle::{
    NodeFlags, NodeLifecycle, NodeSwitches, Rate, SkipReason, ZoneOrder,
};
use kubeloupe_core::object::{Duration, Name, Object, Time};
use serde_json::{Value, json};
use std::collections::VecDeque;
use std::sync::Arc;

/// The node lifecycle controller under test, with its cluster and the progress of the replay.
pub(super) struct Replay<'r> {
    pub(super) model: ModelCluster,
    pub(super) controller: NodeLifecycle,
    pub(super) config: Config,
    /// The recorded runs that have not been compared yet.
    recorded_runs: std::iter::Peekable<std::vec::IntoIter<&'r Value>>,
    pub(super) expected: ExpectedOutputs,
    pub(super) frozen_caches: FrozenCaches,
    /// The lease watch events that have not reached the cache yet.
    pub(super) lease_events: VecDeque<(Change, Arc<Object>)>,
    /// The lease cache was cleared, and is relisted at its next sync.
    pub(super) leases_need_relist: bool,
    /// The resourceVersion of the latest lease event.
    pub(super) last_lease_version: String,
    /// Makes the lease informer's last synced resourceVersion read as empty.
    pub(super) last_sync_reads_empty: bool,
    /// The index of the current or next monitor pass.
    pass_index: usize,
    compared_runs: usize,
    /// Set for test vectors: written test cases that have no recorded runs. Only their `expect` steps are compared.
    expect_steps_only: bool,
}

/// The `config` field of a recording.
pub(super) struct Config {
    flags: NodeFlags,
    /// The behaviors that depend on the Kubernetes version or on a feature gate.
    switches: NodeSwitches,
    zone_order: ZoneOrder,
    /// The order in which a pass evaluates nodes: `name`, `reverse` or `shuffle`.
    node_order: String,
    /// How far the clock advances after a pass evaluates one node.
    time_per_node: Duration,
    /// Taint ticks that interrupt a pass, each as the index of the pass and the index of the node that the tick
    /// follows.
    ticks_in_pass: Vec<(usize, usize)>,
    /// Whether the recording includes the controller's node health map.
    pub(super) health_recorded: bool,
    /// How API calls were recorded: `full`, `noBodies` or `counts`.
    pub(super) call_format: String,
}

/// For each informer cache, `true` while it receives no updates.
#[derive(Default)]
pub(super) struct FrozenCaches {
    pub(super) nodes: bool,
    pub(super) leases: bool,
    pub(super) pods: bool,
}

/// An entry of the schedule. Entries with the same time run in the order of the variants.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum ScheduleEntry {
    /// The start and end index of the input steps that share one time.
    Inputs(usize, usize),
    TaintTick,
    MonitorPass,
}

/// Replays a node lifecycle recording. Returns the number of runs compared, or the first difference.
pub fn replay_node_lifecycle(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let config = Config::read(&recording["config"])?;
    let recorded_runs: Vec<&Value> = steps.iter().filter(|step| step["run"].is_string()).collect();
    let mut replay = Replay {
        model: ModelCluster::new(),
        controller: config.new_controller(),
        expected: ExpectedOutputs::default(),
        config,
        recorded_runs: recorded_runs.into_iter().peekable(),
        frozen_caches: FrozenCaches::default(),
        lease_events: VecDeque::new(),
        leases_need_relist: false,
        last_lease_version: String::new(),
        last_sync_reads_empty: false,
        pass_index: 0,
        compared_runs: 0,
        expect_steps_only: steps.iter().any(|step| step["in"] == "expect"),
    };
    for (time, entry) in schedule(recording, steps)? {
        replay.model.now = replay.model.now.max(time);
        match entry {
            ScheduleEntry::Inputs(from, to) => {
                for input in &steps[from..to] {
                    if input["in"].is_string() {
                        replay
                            .apply_input(input)
                            .map_err(|difference| format!("{input}: {difference}"))?;
                    }
                }
                replay.settle()?;
            }
            ScheduleEntry::TaintTick => {
                let version_before = replay.model.api.last_version();
                replay.run_taint_tick()?;
                if replay.model.api.last_version() != version_before {
                    replay.settle()?;
                }
            }
            ScheduleEntry::MonitorPass => replay.run_monitor_pass()?,
        }
        if replay.controller.crash().is_some() {
            break;
        }
    }
    match replay.recorded_runs.next() {
        Some(run) => Err(format!("recorded but not simulated: {run}")),
        None => Ok(replay.compared_runs),
    }
}

/// Returns the inputs, taint ticks and monitor passes in chronological order.
fn schedule(recording: &Value, steps: &[Value]) -> Result<Vec<(Time, ScheduleEntry)>, String> {
    let end_time = parse_micros(&recording["until"])?;
    let mut schedule = Vec::new();
    let mut from = 0;
    while from < steps.len() {
        let time = &steps[from]["t"];
        let is_simultaneous_input = |step: &Value| step["in"].is_string() && step["t"] == *time;
        let mut to = from + 1;
        if steps[from]["in"].is_string() {
            while to < steps.len() && is_simultaneous_input(&steps[to]) {
                to += 1;
            }
            schedule.push((parse_micros(time)?, ScheduleEntry::Inputs(from, to)));
        }
        from = to;
    }
    let read_times =
        |list_field: &str, first_field: &str, interval_field: &str| -> Result<Vec<Time>, String> {
            if let Some(times) = recording[list_field].as_array() {
                return times.iter().map(parse_micros).collect();
            }
            let (first, interval) = (
                parse_micros(&recording["config"][first_field])?,
                parse_micros(&recording["config"][interval_field])?,
            );
            if interval <= Time::START {
                return Ok(Vec::new());
            }
            let times = (0..).map(|index| Time(first.0 + index * interval.0));
            Ok(times.take_while(|time| *time <= end_time).collect())
        };
    let ticks = read_times("tickTimes", "tickFirst", "tickEvery")?;
    schedule.extend(ticks.into_iter().map(|time| (time, ScheduleEntry::TaintTick)));
    let passes = read_times("passTimes", "passFirst", "passEvery")?;
    schedule.extend(passes.into_iter().map(|time| (time, ScheduleEntry::MonitorPass)));
    schedule.sort();
    Ok(schedule)
}

impl Config {
    fn read(config: &Value) -> Result<Self, String> {
        let duration_field =
            |field: &str| -> Result<Duration, String> { Ok(parse_micros(&config[field])? - Time::START) };
        let rate_field = |field: &str| Rate::new(config[field].as_f64().unwrap_or(f64::NAN) as f32);
        let threshold = config["largeClusterSizeThreshold"]
            .as_i64()
            .ok_or("no threshold")?;
        let ticks = config["tickInPass"].as_array().into_iter().flatten();
        let to_index = |value: &Value| usize::try_from(value.as_u64().unwrap_or(0)).unwrap_or(0);
        Ok(Config {
            flags: NodeFlags {
                monitor_period: Duration::from_secs(5),
                monitor_grace_period: duration_field("nodeMonitorGracePeriod")?,
                startup_grace_period: duration_field("nodeStartupGracePeriod")?,
                eviction_rate: rate_field("nodeEvictionRate"),
                secondary_eviction_rate: rate_field("secondaryNodeEvictionRate"),
                large_cluster_size_threshold: i32::try_from(threshold)
                    .map_err(|_| "the threshold does not fit in an i32")?,
                unhealthy_zone_threshold: rate_field("unhealthyZoneThreshold"),
            },
            switches: NodeSwitches {
                lease_circuit_breaker: config["breaker"] == true,
                ..NodeSwitches::of_minor(37)
            },
            zone_order: match config["zoneOrder"].as_str() {
                Some("absentLast") => ZoneOrder::AbsentLast,
                Some("sorted") => ZoneOrder::Sorted,
                Some("reverse") => ZoneOrder::Reverse,
                _ => ZoneOrder::AbsentFirst,
            },
            node_order: config["nodeOrder"].as_str().unwrap_or("name").to_owned(),
            time_per_node: duration_field("evalStep")?,
            ticks_in_pass: ticks
                .map(|tick| (to_index(&tick[0]), to_index(&tick[1])))
                .collect(),
            health_recorded: config["healthRecorded"] == true,
            call_format: config["callsRecorded"].as_str().unwrap_or("full").to_owned(),
        })
    }

    pub(super) fn new_controller(&self) -> NodeLifecycle {
        NodeLifecycle::new(self.flags, self.switches, self.zone_order).halt_on_crash()
    }
}

impl Replay<'_> {
    /// Syncs the caches and processes the work queues until both queues are empty.
    fn settle(&mut self) -> Result<(), String> {
        loop {
            self.sync_caches();
            self.controller.sort_node_queue(&self.model.cluster.names);
            let (node_count, pod_count) = (
                self.controller.node_queue().len(),
                self.controller.pod_queue_len(),
            );
            if node_count + pod_count == 0 {
                return Ok(());
            }
            for _ in 0..node_count {
                self.process_node()?;
            }
            for _ in 0..pod_count {
                self.process_pod()?;
            }
        }
    }

    pub(super) fn sync_caches(&mut self) {
        let controller = &mut self.controller;
        if !self.frozen_caches.nodes {
            self.model
                .sync_nodes(|cluster, change, _, node| controller.observe_node(cluster, change, node));
        }
        if !self.frozen_caches.pods {
            self.model
                .sync_pods(|_, change, old, pod| controller.observe_pod(change, old, pod));
        }
        if !self.frozen_caches.leases {
            self.sync_leases(usize::MAX);
        }
    }

    fn process_node(&mut self) -> Result<(), String> {
        let start = self.model.now;
        let Some((node, succeeded)) = self
            .model
            .with_node_context(|cx| self.controller.work_on_next_node(cx))
        else {
            return Ok(());
        };
        let mut run = json!({ "run": "node", "node": self.model.cluster.names.text(node) });
        if !succeeded {
            run["error"] = json!(true);
        }
        let is_recorded = !self.model.calls.is_empty() || !succeeded;
        self.compare_run(run, start, is_recorded)
    }

    fn process_pod(&mut self) -> Result<(), String> {
        let start = self.model.now;
        let Some(pod) = self
            .model
            .with_node_context(|cx| self.controller.work_on_next_pod(cx))
        else {
            return Ok(());
        };
        let names = &self.model.cluster.names;
        let pod_key = format!("{}/{}", names.text(pod.namespace), names.text(pod.name));
        let mut run = json!({ "run": "pod", "pod": pod_key });
        let failures = self.controller.pod_failures(pod);
        if failures > 0 {
            run["requeues"] = json!(failures);
        }
        self.compare_run(run, start, true)
    }

    fn run_taint_tick(&mut self) -> Result<(), String> {
        let start = self.model.now;
        self.model.with_node_context(|cx| self.controller.taint_tick(cx));
        // Only ticks with an effect are recorded. The comparison fails if an unrecorded tick had one.
        let is_recorded = self
            .recorded_runs
            .peek()
            .is_some_and(|run| run["run"] == "tick" && run["t"] == render_time(start));
        self.compare_run(json!({ "run": "tick" }), start, is_recorded)
    }

    fn run_monitor_pass(&mut self) -> Result<(), String> {
        let start = self.model.now;
        let order = self.next_pass_order();
        self.model
            .with_node_context(|cx| self.controller.begin_pass(cx, order.as_deref()));
        let mut node_index = 0;
        while !self.crashed()
            && self
                .model
                .with_node_context(|cx| self.controller.evaluate_next(cx))
        {
            if self.crashed() {
                break;
            }
            self.model.now = self.model.now + self.config.time_per_node;
            if self.config.ticks_in_pass.contains(&(self.pass_index, node_index)) {
                let controller = &mut self.controller;
                self.model
                    .sync_nodes(|cluster, change, _, node| controller.observe_node(cluster, change, node));
                self.model.with_node_context(|cx| self.controller.taint_tick(cx));
            }
            node_index += 1;
        }
        let mut run = json!({ "run": "pass" });
        if !self.crashed() {
            self.model.with_node_context(|cx| self.controller.end_pass(cx));
        }
        self.pass_index += 1;
        if self.crashed() {
            let recorded_panic = self
                .recorded_runs
                .peek()
                .map_or(Value::Null, |run| run["panic"].clone());
            if recorded_panic.is_null() {
                return Err(format!("pass at {start}: {:?}", self.controller.crash()));
            }
            run["panic"] = recorded_panic;
        }
        let skipped_nodes = self.controller.skipped();
        if !skipped_nodes.is_empty() {
            let names = &self.model.cluster.names;
            let rendered = skipped_nodes.iter().map(|&(node, reason)| {
                let reason = match reason {
                    SkipReason::Stale => "stale",
                    SkipReason::Lookup => "lookup",
                    SkipReason::RetriesExhausted => "retriesExhausted",
                    SkipReason::Other => "other",
                };
                format!("{} {reason}", names.text(node))
            });
            run["skipped"] = json!(rendered.collect::<Vec<_>>());
        }
        run["end"] = render_time(self.model.now);
        self.compare_run(run, start, true)?;
        if self.crashed() { Ok(()) } else { self.settle() }
    }

    fn crashed(&self) -> bool {
        self.controller.crash().is_some()
    }

    /// Returns the order in which the pass lists the nodes, or `None` for name order.
    fn next_pass_order(&mut self) -> Option<Vec<Name>> {
        match self.config.node_order.as_str() {
            "reverse" => Some(self.controller.node_names().iter().rev().copied().collect()),
            "shuffle" => {
                let run = self.recorded_runs.peek()?;
                let order = run["order"].as_array()?;
                let names = &self.model.cluster.names;
                Some(
                    order
                        .iter()
                        .filter_map(|name| names.find(name.as_str()?))
                        .collect(),
                )
            }
            _ => None,
        }
    }

    /// Compares a run that began at `start` with the next recorded run. If `is_recorded` is false, the recording
    /// omits this run, and the only check is that the run had no visible effect.
    fn compare_run(&mut self, mut run: Value, start: Time, is_recorded: bool) -> Result<(), String> {
        if self.expect_steps_only {
            return Ok(());
        }
        run["t"] = render_time(start);
        let context = format!("{} at {start}", run["run"]);
        let recorded = if is_recorded {
            self.compared_runs += 1;
            let recorded = self.recorded_runs.next();
            recorded.ok_or_else(|| format!("{context}: the recording has no more runs"))?
        } else {
            &Value::Null
        };
        let with_context = |difference: String| format!("{context}: {difference}");
        for field in [
            "run", "t", "end", "node", "pod", "error", "requeues", "skipped", "panic",
        ] {
            if recorded.is_null() {
                break;
            }
            check_eq(field, &run[field], &recorded[field]).map_err(with_context)?;
        }
        self.compare_outputs(recorded).map_err(with_context)
    }
}
