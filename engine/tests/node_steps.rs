//! The steps of the nodes view contain every turning point of a run.

use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::node_lifecycle::Limiter;
use kubeloupe_core::object::{Duration, Facts, Name, Object, Time};
use kubeloupe_core::sim::internal::Random;
use kubeloupe_core::sim::{Actor, Effect};
use kubeloupe_engine::lenses::nodes::{NodeRecorder, NodeReport, Roster};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_engine::text::format_time;
use kubeloupe_engine::{RecordedStep, Recorder, Run};
use kubeloupe_figures::figure::{Viewport, ZonePicture};
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;

fn scenario(zones: usize, nodes: usize, actions: &[Value], flags: Value) -> Arc<Scenario> {
    let file = json!({
        "kubeloupe": "v1", "controllers": ["kubelet", "nodelifecycle", "tainteviction"], "flags": flags,
        "generate": {"zones": zones, "nodesPerZone": nodes, "podsPerNode": 2, "tolerationSeconds": 60},
        "actions": actions, "until": "9m",
    });
    ScenarioFile::new("nodes.json", file.to_string())
        .read()
        .unwrap()
        .into()
}

pub(crate) fn report(scenario: &Arc<Scenario>) -> NodeReport {
    let mut recorder = NodeRecorder::new(Roster::new(scenario).into(), &scenario.config);
    // As in a figure, generated Pods are not workloads.
    recorder.follows_workloads = scenario.cluster.is_applied();
    let mut run = Run::from_scenario(scenario.clone(), recorder);
    while !run.advance(1_000).unwrap() {}
    NodeReport::finish(&mut run).unwrap()
}

fn outage(at: usize, zone: &str, count: usize) -> Value {
    json!({"at": at, "fault": {"zoneOutage": {"zone": zone, "count": count}}})
}

/// Reads the turning points from the world itself. Each has its time and a word that the title of its step must have.
#[derive(Default)]
struct Witness {
    points: Vec<(Time, &'static str)>,
    rates: BTreeMap<usize, f32>,
    time: Time,
}

impl Recorder for Witness {
    fn record(&mut self, step: &RecordedStep<'_>) {
        let now = step.world.now();
        let zones = step
            .world
            .nodes()
            .and_then(|nodes| nodes.lifecycle())
            .map(|lifecycle| lifecycle.zones());
        for (index, zone) in zones
            .into_iter()
            .flatten()
            .enumerate()
            .filter(|_| now != self.time)
        {
            let Some(limiter) = zone.queue.as_ref().map(|queue| queue.limiter()) else {
                continue;
            };
            let rate = if *limiter == Limiter::Never {
                0.0
            } else {
                limiter.qps()
            };
            match self.rates.insert(index, rate).unwrap_or(rate) {
                old if rate > old => self.points.push((self.time, "speeds up")),
                old if rate < old => self
                    .points
                    .push((self.time, if rate > 0.0 { "slows" } else { "stops" })),
                _ => {}
            }
        }
        self.time = now;
        for effect in step.effects {
            let Effect::Written {
                change,
                before: Some(before),
                after,
                by,
                ..
            } = effect
            else {
                continue;
            };
            let has_taint = |node: &Object, is_own: bool| {
                matches!(&node.facts, Facts::Node(node) if node.taints.iter().any(|taint| {
                    taint.effect == Name::NO_EXECUTE && (step.world.cluster().names.text(taint.key) == "own") == is_own
                }))
            };
            for (is_own, words) in [(false, [" lose", "tainted"]), (true, ["You remove", "You taint"])] {
                if has_taint(before, is_own) != has_taint(after, is_own) {
                    self.points
                        .push((now, words[usize::from(has_taint(after, is_own))]));
                }
            }
            match (&after.facts, before.meta.is_deleting()) {
                (Facts::Pod(_), true) if *change == Change::Deleted => self.points.push((now, "removed")),
                (Facts::Pod(_), false) if after.meta.is_deleting() => {
                    self.points.push((
                        now,
                        if *by == Actor::TaintEviction {
                            "evicted"
                        } else {
                            "drain evicts"
                        },
                    ));
                }
                _ => {}
            }
        }
    }
}

#[test]
fn every_change_of_a_rate_a_taint_or_a_fate_has_a_step() {
    let mut totals = BTreeMap::<&str, usize>::new();
    for seed in 0..60 {
        let mut random = Random::new(seed);
        let (zones, nodes) = (1 + random.below(3), 3 + random.below(5));
        let actions = Vec::from_iter((0..5).map(|index| {
            let (at, zone) = (40 * index + random.below(40), ["zone-a", "zone-b", "zone-c"][random.below(zones)]);
            let node = format!("{zone}-0{}", 1 + random.below(2));
            let taints = |taints| json!({"at": at, "patch": {"kind": "Node", "name": node, "type": "merge", "spec": {"taints": taints}}});
            match random.below(7) {
                0 => json!({"at": at, "drain": {"node": node, "force": true}}),
                1 => taints(json!([{"key": "own", "effect": "NoExecute"}])),
                2 => taints(json!([])),
                3 => json!({"at": at, "fault": {"zoneRecovers": {"zone": zone}}}),
                _ => outage(at, zone, nodes - random.below(3)),
            }
        }));
        let scenario = scenario(zones, nodes, &actions, json!({"large-cluster-size-threshold": 5}));
        let (report, mut run) = (
            report(&scenario),
            Run::from_scenario(scenario, Witness::default()),
        );
        while !run.advance(1_000).unwrap() {}
        let points = &run.recorder.points;
        for &(time, word) in points {
            let steps = report.steps().iter().filter(|step| step.title(En).contains(word));
            let is_covered = steps
                .clone()
                .any(|step| step.since - time <= Duration::from_secs(1) && time <= step.time);
            assert!(is_covered, "seed {seed}: no step has {word:?} at {time}");
            if !["speeds up", "slows", "stops"].contains(&word) {
                let count = points.iter().filter(|point| point.1 == word).count();
                assert_eq!(
                    steps.map(|step| step.count).sum::<usize>(),
                    count,
                    "seed {seed}: {word}"
                );
            }
            *totals.entry(word).or_default() += 1;
        }
        let evicted_count = points.iter().filter(|point| point.1 == "evicted").count();
        assert_eq!(
            report
                .history
                .last_zone_samples()
                .map(|zone| zone.evicted_count)
                .sum::<usize>(),
            evicted_count
        );
        assert!(
            evicted_count == 0
                || report
                    .end_caption(En)
                    .starts_with(&format!("{evicted_count} Pod")),
            "seed {seed}"
        );
    }
    assert_eq!(totals.len(), 10, "{totals:?}");
}

#[test]
fn a_series_is_folded_and_ends_when_its_queue_says() {
    for rate in [0.1, 0.3, 2.0] {
        let report = report(&scenario(
            2,
            40,
            &[outage(0, "zone-a", 20)],
            json!({"node-eviction-rate": rate}),
        ));
        let taints = Vec::from_iter(
            report
                .steps()
                .iter()
                .filter(|step| step.title(En).contains("tainted")),
        );
        assert_eq!(
            Vec::from_iter(taints.iter().map(|step| (step.count, step.parts(En).count()))),
            [(1, 0), (1, 0), (18, 18)]
        );
        let viewport = Viewport {
            width: 1280.0,
            height: Some(500.0),
            interactive: true,
        };
        let drawing = ZonePicture::new(&report.history, viewport, En).draw(taints[1].time);
        let due = format_time(
            En,
            Time::from_secs((taints[2].time.0 as f64 / 1e9).round() as i64),
        );
        assert_eq!(
            crate::nodes_picture::texts(&drawing, "queue:0"),
            format!("18 wait. The last taint is due at {due}."),
            "{rate}"
        );
    }
}

#[test]
fn the_last_zone_to_fail_removes_the_taints() {
    let report = report(&scenario(
        2,
        2,
        &[outage(0, "zone-a", 2), outage(30, "zone-b", 2)],
        json!({}),
    ));
    let caption = report.caption(report.key_times().next_back().unwrap(), En);
    assert!(
        caption.starts_with("Every zone stops tainting.") && caption.ends_with("nodes lose their taints."),
        "{caption}"
    );
}

#[test]
fn compared_runs_name_their_first_difference() {
    let [slow, fast] = [0.1, 0.2].map(|rate| {
        report(&scenario(
            2,
            4,
            &[outage(0, "zone-a", 4)],
            json!({"node-eviction-rate": rate}),
        ))
    });
    assert_eq!(slow.first_difference(&slow), None);
    let second_taint = fast
        .steps()
        .iter()
        .filter(|step| step.title(En).contains("tainted"))
        .nth(1)
        .unwrap();
    let (time, [text, _]) = slow.first_difference(&fast).unwrap();
    assert_eq!(
        (time, text),
        (
            second_taint.time,
            format!(
                "Only the other run has this change now: {}.",
                second_taint.title(En)
            )
        )
    );
}

#[test]
fn a_drain_that_still_runs_is_the_outcome() {
    let drain = |node| json!({"at": 1, "drain": {"node": node, "force": true}});
    let report = report(&scenario(
        2,
        3,
        &[outage(0, "zone-a", 1), drain("zone-a-01"), drain("zone-b-01")],
        json!({}),
    ));
    assert!(
        report
            .steps()
            .iter()
            .any(|step| step.title(En) == "zone-b-01 is drained")
    );
    assert!(
        report
            .history
            .eviction_outcome(En)
            .unwrap()
            .starts_with("The drain of zone-a-01 is still waiting")
    );
}
