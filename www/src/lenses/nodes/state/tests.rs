use super::load::script;
use super::*;
use crate::lenses::nodes::charts::chart_data;
use crate::state::{Inputs, LensSource, LensState, Reading};
use crate::ui::StepCommand;
use kubeloupe_core::nodes::ZoneState;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_formats::scenario::{RunOptions, Topology, run_scenario};
use kubeloupe_formats::text::Lang;
use serde_json::{from_value, json};
use std::rc::Rc;
use std::task::{Context, Waker};

const MINOR: u32 = 37;

impl Checkpoint for () {
    async fn checkpoint(&mut self) -> Option<bool> {
        Some(false)
    }
}

impl NodesState {
    /// Applies a message and runs the jobs that it starts.
    fn then(&self, msg: Msg) -> Self {
        let mut state = self.after(msg);
        let jobs = async {
            if state.fleet.is_none() {
                state = state.after(Msg::Loaded(
                    state.generation,
                    load(&state, Lang::En, &mut ()).await.map(Rc::new),
                ));
            }
            let requests: Vec<_> = (0..2)
                .filter_map(|side| Some((side, state.request(side)?)))
                .collect();
            simulate(&requests, &mut (), |msg| state = state.after(msg)).await;
        };
        assert!(
            Box::pin(jobs)
                .as_mut()
                .poll(&mut Context::from_waker(Waker::noop()))
                .is_ready()
        );
        state
    }

    fn samples(&self) -> Rc<TimeSeries> {
        self.current(self.options.side)
            .unwrap_or_else(|| panic!("{:?}", self.error))
            .clone()
    }
}

fn preset(slug: &str) -> NodesState {
    NodesState::new(MINOR).then(Msg::Preset(Preset::find(slug).unwrap()))
}

fn file(text: &str) -> NodesState {
    let state = LensState {
        source: LensSource::Scenario(script(text)),
        position: 0,
        options: Options::default(),
    };
    NodesState::new(MINOR).then(Msg::Open(state.into()))
}

fn topology(zones: u32, nodes: u32, pods: u32) -> Topology {
    from_value(json!({ "zones": zones, "nodesPerZone": nodes, "podsPerNode": pods })).unwrap()
}

fn add(seconds: i64, what: What, place: Place) -> Msg {
    Msg::Add(FaultPlan {
        at: at(seconds),
        what,
        place,
    })
}

fn at(seconds: i64) -> Time {
    Time::from_secs(seconds)
}

fn seen(slug: &str, seconds: i64) -> Situation {
    let state = preset(slug);
    situation(&state.samples(), &state.settings(), &[], at(seconds)).unwrap()
}

#[test]
fn a_generated_cluster_has_the_requested_size_within_the_limits() {
    let fleet = preset("one-node").fleet.unwrap();
    assert_eq!((fleet.zones.len(), fleet.nodes.len(), fleet.pods), (3, 60, 600));
    assert_eq!(
        [0, 59].map(|node| fleet.node_name(node)),
        ["zone-a-01", "zone-c-20"]
    );
    assert_eq!(fleet.zones[1].nodes, 20..40);
    assert_eq!(check_topology(Lang::En, topology(3, 1667, 30)), Ok(()));
    for (size, error) in [
        (topology(0, 1, 1), "no Nodes"),
        (topology(10, 1, 1), "9 zones"),
        (topology(2, 6_000, 1), "6,000 nodes"),
        (topology(1, 6_000, 31), "180,000 pods"),
        (topology(9, u32::MAX, u32::MAX), "6,000 nodes"),
    ] {
        assert!(check_topology(Lang::En, size).unwrap_err().contains(error));
    }
}

#[test]
fn sliders_stop_at_the_defaults_and_keep_what_they_are_given() {
    let settings = Settings::of(MINOR);
    for flag in Flag::ALL {
        let value = flag.get(&settings);
        assert!(
            (flag.stops()[flag.stop(&settings)] - value).abs() < 1e-6,
            "{}",
            flag.name()
        );
        for &stop in flag.stops() {
            assert!(
                (flag.get(&flag.set(settings, stop)) - stop).abs() < 1e-6,
                "{} {stop}",
                flag.name()
            );
        }
    }
    assert!(settings.breaker && !Settings::of(36).breaker);
    assert!((Flag::GracePeriod.get(&Settings::of(31)) - 40.0).abs() < 1e-6);
}

#[test]
fn more_than_half_of_a_small_zone_is_not_evicted() {
    let series = preset("half-zone").samples();
    let row = series.row(at(78)).expect("a row");
    let zone = &row.zones[1];
    assert_eq!(zone.state, Some(ZoneState::PartialDisruption));
    assert_eq!((zone.not_ready, zone.size), (12, 20));
    assert_eq!(zone.limiter.map(|limiter| limiter.qps), Some(None));
    assert_eq!(
        zone.swap.map(|swap| swap.cause),
        Some(SwapCause::State(ZoneState::PartialDisruption))
    );
    assert_eq!(row.zones[0].count(Mark::Ready), 20);
    let Situation::Partial {
        zone: 1,
        not_ready: 12,
        size: 20,
        rate,
        ..
    } = seen("half-zone", 78)
    else {
        panic!("{:?}", seen("half-zone", 78));
    };
    assert!(rate.abs() < f32::EPSILON);
}

#[test]
fn each_preset_comes_to_what_it_is_about() {
    let outcome = |slug| preset(slug).samples().outcome();
    let one = outcome("one-node");
    assert_eq!(
        (one.tainted, one.evicted, one.worst),
        (1, 10, Some(ZoneState::Normal))
    );
    let zone = outcome("one-zone");
    assert_eq!(zone.worst, Some(ZoneState::FullDisruption));
    assert!(zone.tainted >= 20 && zone.evicted > 0 && !zone.master, "{zone:?}");
    let all = outcome("all-zones");
    assert!(all.master && all.unknown == 60, "{all:?}");
    let held = outcome("stale-breaker");
    assert_eq!((held.unknown, held.tainted), (0, 0));
    let deceived = outcome("stale-no-breaker");
    // Each kubelet soon says that it is ready, so that not all are Unknown at once; some are tainted all the same.
    assert!(deceived.unknown > 30 && deceived.tainted > 0, "{deceived:?}");
    let large = outcome("half-large-zone");
    assert_eq!(large.worst, Some(ZoneState::PartialDisruption));
    assert!(large.tainted > 1, "{large:?}");
    assert!(matches!(
        seen("one-node", 66),
        Situation::Normal {
            zone: 1,
            not_ready: 1,
            ..
        }
    ));
    assert!(matches!(
        seen("one-node", 30),
        Situation::Silent {
            nodes: 1,
            zone: Some(1),
            ..
        }
    ));
    assert!(matches!(seen("one-node", 2), Situation::Calm { nodes: 60, .. }));
    assert!(matches!(
        seen("one-node", 890),
        Situation::Recovered {
            tainted: 1,
            evicted: 10,
            still: 0
        }
    ));
    assert!(matches!(
        seen("one-zone", 130),
        Situation::Full {
            zone: 1,
            size: 20,
            ..
        }
    ));
    assert!(matches!(
        seen("all-zones", 90),
        Situation::Master { nodes: 60, .. }
    ));
    assert!(matches!(
        seen("stale-breaker", 100),
        Situation::Held { alive: 60, .. }
    ));
    assert!(matches!(seen("stale-no-breaker", 77), Situation::Deceived { .. }));
}

#[test]
fn presets_meet_their_expectations_and_match_the_command_line() {
    for one in Preset::ALL {
        assert!(one.document()["expect"]["objects"][0].is_object());
        assert_matches_run(&preset(one.slug), one.file());
    }
}

#[test]
fn an_exported_file_reproduces_every_kind_of_change() {
    let mut state = preset("half-zone")
        .after(Msg::Replaces(true))
        .then(Msg::Generate(topology(3, 14, 1)));
    let places = [Place::Node(1), Place::Zone(2), Place::First { zone: 0, count: 3 }];
    for (index, what) in What::ALL.into_iter().enumerate() {
        state = state.after(add(20 * index as i64, what, places[(index + 1) % 3]));
    }
    let settings = Flag::ALL.into_iter().fold(Settings::of(36), |settings, flag| {
        flag.set(settings, flag.stops()[5])
    });
    let state = state
        .after(Msg::Compare(true))
        .after(Msg::Until(900))
        .then(Msg::Set(settings));
    assert!(state.samples().outcome().evicted > 0);
    assert_matches_run(&state, &scenario_file(&state));
    let reopened = file(&scenario_file(&state));
    assert_eq!(
        (reopened.settings(), reopened.samples().outcome()),
        (settings, state.samples().outcome())
    );
    let changed = reopened.then(add(400, What::Recovers, Place::All));
    assert_matches_run(&changed, &scenario_file(&changed));
}

#[test]
fn a_file_can_create_and_delete_nodes_and_run_until_quiescent() {
    let text = "kubeloupe: v1
controllers: [kubelet, nodelifecycle, tainteviction]
generate: {nodesPerZone: 3, podsPerNode: 1}
actions:
- {at: 10s, delete: {kind: Node, name: zone-a-03}}
- {at: 20s, create: {apiVersion: v1, kind: Node, metadata: {name: zz, labels: {topology.kubernetes.io/zone: zone-a}}}}
- {at: 30s, fault: {nodeOutage: {node: zone-a-01}}}";
    let state = file(text);
    let series = state.samples();
    assert_eq!(
        [5, 15, 25].map(|time| series.row(at(time)).unwrap().zones[0].nodes()),
        [3, 2, 3]
    );
    assert!(state.until() > series.outcome().first_eviction.unwrap());
    assert_matches_run(&state, text);
}

#[test]
fn invalid_options_of_a_link_are_rejected() {
    for options in [
        json!({ "side": 1 }),
        json!({ "until": -1 }),
        json!({ "generate": { "nodesPerZone": 7000 } }),
        json!({ "changes": [{ "flags": { "node-monitor-period": 0 } }, {}] }),
        json!({ "faults": [{ "at": -1, "what": "down", "place": "all" }] }),
    ] {
        assert!(from_value::<Options>(options).unwrap().check(Lang::En).is_err());
    }
}

/// Compares the samples with the result of `kubeloupe run` for `text`.
fn assert_matches_run(state: &NodesState, text: &str) {
    let (fleet, series, one) = (state.fleet.as_ref().unwrap(), state.samples(), &state.source);
    let result = run_scenario(&script(text).read(Lang::En).unwrap(), RunOptions::default());
    assert!(
        result.expectations.iter().all(|one| one.ok),
        "{one:?} {:?}",
        result.expectations
    );
    let mut tainted = Vec::new();
    let changes = || {
        result.nodes.iter().filter(|node| {
            node.taint
                .as_ref()
                .is_some_and(|taint| taint.ends_with("NoExecute"))
        })
    };
    for added in changes().filter(|node| node.change == "taint") {
        // Swapping `not-ready` and `unreachable` leaves the node tainted.
        if !changes()
            .any(|other| other.change == "untaint" && (&other.at, &other.node) == (&added.at, &added.node))
        {
            tainted.push((added.at.clone(), added.node.clone()));
        }
    }
    let mut ours = Vec::new();
    let mut before: Option<Rc<[NodeStateFlags]>> = None;
    for (index, row) in series.rows.iter().enumerate() {
        let bits = series.bits(index);
        for (node, bits) in bits.iter().enumerate() {
            let was = before
                .as_ref()
                .is_some_and(|before| before[node].has(NodeStateFlags::TAINTED));
            if bits.has(NodeStateFlags::TAINTED) && !was {
                ours.push((row.at.to_string(), fleet.node_name(node).to_owned()));
            }
        }
        before = Some(bits);
    }
    assert_eq!(ours, tainted, "{one:?}");
    let evictions = result
        .events
        .iter()
        .filter(|event| event.reason == "TaintManagerEviction");
    let evictions = evictions
        .filter(|event| event.message.starts_with("Marking"))
        .count();
    assert_eq!(series.outcome().evicted as usize, evictions, "{one:?}");
    for (number, zone) in fleet.zones.iter().enumerate() {
        let key = fleet.text(zone.key.zone);
        let theirs = result.zones.iter().filter(|change| change.zone.ends_with(key));
        let theirs: Vec<Option<&str>> = theirs.map(|change| change.state).collect();
        let mut ours: Vec<Option<ZoneState>> = Vec::new();
        for row in &series.rows {
            let state = row.zones[number].state;
            if ours.last() != Some(&state) {
                ours.push(state);
            }
        }
        // What changes twice within a pass shows its end only.
        let ours: Vec<Option<&str>> = ours.into_iter().map(|state| state.map(ZoneState::text)).collect();
        let mut rest = theirs.iter();
        for state in &ours {
            assert!(
                rest.any(|other| other == state),
                "{one:?} {key}: {ours:?} in {theirs:?}"
            );
        }
        assert_eq!(ours.last(), theirs.last(), "{one:?} {key}");
    }
}

#[test]
fn a_moment_is_the_same_whichever_way_it_is_reached() {
    let series = preset("all-zones").samples();
    assert!(series.rows.len() > 100);
    let mut bits: Vec<NodeStateFlags> = series.bits(0).to_vec();
    for index in 1..series.rows.len() {
        let new = series.bits(index);
        let counted = |mark: Mark| new.iter().filter(|bits| bits.mark() == mark).count();
        for mark in Mark::ALL {
            let told: u32 = series.rows[index].zones.iter().map(|zone| zone.count(mark)).sum();
            assert_eq!(told as usize, counted(mark), "row {index}, {mark:?}");
        }
        assert!(series.rows[index - 1].at <= series.rows[index].at);
        bits = new.to_vec();
    }
    assert_eq!(bits.len(), 60);
    assert_eq!(series.index(Time(-1)), None);
    assert_eq!(
        series.row(at(100_000)).map(|row| row.at),
        series.rows.last().map(|row| row.at)
    );
}

#[test]
fn charts_plot_the_samples() {
    let data = chart_data(Lang::En, &preset("one-zone"));
    let reaches = |plot: usize, value| {
        [0, 1, 2].map(|zone| {
            data.plots[plot].series[zone]
                .points
                .iter()
                .any(|point| point.1 == value)
        })
    };
    // Only zone-b has no ready nodes, a full disruption and 20 taints.
    for (plot, value) in [(0, 0.0), (1, 4.0), (4, 20.0)] {
        assert_eq!(reaches(plot, value), [false, true, false]);
    }
    assert_eq!((data.plots.len(), data.end), (6, 1.0));
    assert_eq!(data.ticks[5..], [(1.0, "15 min".to_owned())]);
}

#[test]
fn a_bucket_fills_between_two_moments() {
    let limiter = LimiterRow {
        qps: Some(0.1),
        tokens: 0.25,
        next_token: None,
    };
    assert!((limiter.tokens_at(Duration::from_secs(5)) - 0.75).abs() < 1e-6);
    assert!((limiter.tokens_at(Duration::from_secs(60)) - 1.0).abs() < 1e-6);
    let never = LimiterRow {
        qps: None,
        tokens: 0.0,
        next_token: None,
    };
    assert!(never.tokens_at(Duration::from_secs(60)).abs() < 1e-9);
}

#[test]
fn edits_keep_what_still_applies() {
    let state = preset("half-zone");
    let more = state.after(add(3, What::Down, Place::Zone(2)));
    assert_eq!(
        (more.is_complete(0), more.faults()[0].place),
        (false, Place::Zone(2))
    );
    assert_eq!(more.after(Msg::Remove(0)).faults(), state.faults());
    assert_eq!(more.after(Msg::Remove(99)).faults().len(), 3);
    let small = more.then(Msg::Generate(topology(1, 3, 0)));
    assert!(small.faults().is_empty() && small.zone.is_none());
    assert_eq!(state.then(Msg::Shell(31, None)).settings(), Settings::of(31));
    let faster = state.after(Msg::Set(Flag::EvictionRate.set(state.settings(), 1.0)));
    assert_eq!(
        faster.then(Msg::Shell(31, None)).settings(),
        Flag::EvictionRate.set(Settings::of(31), 1.0)
    );
    let compared = faster.after(Msg::Compare(true));
    assert_eq!(
        (compared.options.side, compared.settings()),
        (1, faster.settings())
    );
}

#[test]
fn playback_stays_within_the_simulated_time() {
    let state = preset("one-node");
    let tick = |state: &NodesState, count| state.after(Msg::Step(StepCommand::Tick(count)));
    assert_eq!(
        [0, 100, 1_000_000].map(|count| tick(&state, count).cursor()),
        [66, 76, 900].map(at)
    );
    assert_eq!(tick(&state.after(Msg::Remove(0)), 100).cursor(), at(66));
    let ended = state.after(Msg::Seek(at(1_000_000)));
    assert_eq!(ended.cursor(), at(900));
    assert_eq!(
        ended.after(Msg::Step(StepCommand::Play(true))).cursor(),
        Time::START
    );
}

#[test]
fn with_a_rate_of_one_a_zone_that_was_stopped_stays_stopped() {
    // RQ-6: a stopped limiter reports a rate of 1.
    let series = preset("half-zone")
        .after(Msg::Set(Flag::EvictionRate.set(Settings::of(MINOR), 1.0)))
        .after(Msg::Remove(1))
        .then(add(200, What::Recovers, Place::First { zone: 1, count: 4 }))
        .samples();
    let zone = &series.row(at(390)).expect("a row").zones[1];
    assert_eq!(zone.state, Some(ZoneState::Normal));
    assert_eq!(zone.limiter.map(|limiter| limiter.qps), Some(None));
    // Those that were tainted before the zone was stopped stay tainted; the others wait for ever.
    assert!(zone.queue > 0);
    assert_eq!(zone.queue + zone.tainted_now(), 8);
}

/// A dump of five nodes: `dead` was found dead long ago, `mute` has just stopped renewing.
const DUMP: &str = r#"
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: dead, uid: n1, labels: {topology.kubernetes.io/zone: west}}
  spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: "2026-01-31T09:58:00Z"}, {key: node.kubernetes.io/unreachable, effect: NoSchedule}]}
  status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown, lastHeartbeatTime: "2026-01-31T09:55:00Z", lastTransitionTime: "2026-01-31T09:57:55Z"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: mute, uid: n2, labels: {topology.kubernetes.io/zone: west}}
  status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-31T09:58:00Z", lastTransitionTime: "2026-01-30T09:58:00Z"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: well, uid: n3, labels: {topology.kubernetes.io/zone: west}}
  status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-31T09:59:00Z", lastTransitionTime: "2026-01-30T09:58:00Z"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: also, uid: n4, labels: {topology.kubernetes.io/zone: west}}
  status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-31T09:59:00Z", lastTransitionTime: "2026-01-30T09:58:00Z"}]}
- apiVersion: v1
  kind: Node
  metadata: {name: apart, uid: n5, labels: {failure-domain.beta.kubernetes.io/zone: east, node.kubernetes.io/exclude-disruption: ""}}
  status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-01-31T09:59:00Z", lastTransitionTime: "2026-01-30T09:58:00Z"}]}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: dead, namespace: kube-node-lease, uid: l1}, spec: {renewTime: "2026-01-31T09:57:00.000000Z"}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: mute, namespace: kube-node-lease, uid: l2}, spec: {renewTime: "2026-01-31T09:59:00.000000Z"}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: well, namespace: kube-node-lease, uid: l3}, spec: {renewTime: "2026-01-31T10:00:00.000000Z"}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: also, namespace: kube-node-lease, uid: l4}, spec: {renewTime: "2026-01-31T09:59:58.000000Z"}}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: apart, namespace: kube-node-lease, uid: l5}, spec: {renewTime: "2026-01-31T09:59:55.000000Z"}}
- apiVersion: v1
  kind: Pod
  metadata: {name: brief, namespace: shop, uid: p1}
  spec: {nodeName: dead, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 150}]}
  status: {phase: Running, conditions: [{type: Ready, status: "False"}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: daemon, namespace: shop, uid: p2, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: d, uid: d, controller: true}]}
  spec: {nodeName: dead, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}, {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: Pod
  metadata: {name: usual, namespace: shop, uid: p3}
  spec: {nodeName: mute, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
"#;

fn opened(text: &str, replaces: bool) -> NodesState {
    let mut reading = Reading::new(
        Inputs::one("dump.yaml", text.as_bytes().to_vec()),
        MINOR,
        Lang::En,
    );
    while !reading.advance(1 << 20).unwrap().done {}
    let source = reading.finish().unwrap().into_session().source().clone();
    NodesState::new(MINOR)
        .after(Msg::Shell(MINOR, Some(source)))
        .after(Msg::Replaces(replaces))
        .then(Msg::UseCluster)
}

#[test]
fn a_dump_goes_on_from_where_it_was_taken() {
    let state = opened(DUMP, false);
    let fleet = state.fleet.as_ref().unwrap();
    let snapshot = fleet.snapshot.as_ref().unwrap();
    assert!(!snapshot.assumes_ready && !snapshot.assumes_tolerations);
    assert_eq!(state.samples().rows[0].zones[1].silent, 2);
    let mut exported: serde_json::Value = scenario_file(&state).parse().unwrap();
    let cascade = kubeloupe_core::analyse::Cascade::ApiDefault;
    exported["objects"] =
        crate::state::scenario(state.cluster.as_ref().unwrap(), &[], cascade)["objects"].take();
    assert_eq!(
        file(&exported.to_string()).samples().outcome(),
        state.samples().outcome()
    );
    let zones: Vec<_> = fleet.zones.iter().map(|zone| fleet.text(zone.key.zone)).collect();
    assert_eq!((zones, fleet.pods), (vec!["east", "west"], 3));
    let number = |name: &str| {
        (0..fleet.nodes.len())
            .find(|&node| fleet.node_name(node) == name)
            .expect("a node")
    };
    let (dead, mute, well, apart) = (number("dead"), number("mute"), number("well"), number("apart"));
    let series = state.samples();
    // At the start all is as the dump has it.
    let start = series.bits(series.index(at(0)).expect("a row"));
    let marks = [dead, mute, well, apart].map(|node| start[node].mark());
    // The lease of one is older than the grace, which the first pass finds out.
    assert_eq!(marks, [Mark::Tainted, Mark::Unknown, Mark::Ready, Mark::Excluded]);
    assert_eq!(series.rows[0].tainted, 0, "the taint was there");
    // The taint is two minutes old, and the pod tolerates it for half a minute more; the daemon's pod stays.
    let evicted = |seconds: i64| series.row(at(seconds)).expect("a row").evicted;
    assert_eq!((evicted(29), evicted(31)), (0, 1));
    assert_eq!(series.row(at(1)).expect("a row").tainted, 1);
    assert_eq!((evicted(299), evicted(302)), (1, 2));
    assert_eq!(series.bits(series.rows.len() - 1)[well].mark(), Mark::Ready);
}

#[test]
fn a_dump_without_statuses_is_taken_as_well_and_says_so() {
    let text = "
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: a, uid: a}}
- {apiVersion: v1, kind: Node, metadata: {name: b, uid: b}}
- {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: d, uid: p}, spec: {nodeName: a}, status: {phase: Running}}
";
    let state = opened(text, false).then(add(5, What::Down, Place::Node(0)));
    let snapshot = state.fleet.as_ref().unwrap().snapshot.as_ref().unwrap();
    assert!(snapshot.assumes_ready && snapshot.assumes_tolerations);
    let series = state.samples();
    let row = |seconds: i64| series.row(at(seconds)).expect("a row");
    assert_eq!(row(4).zones[0].ready, 2);
    assert_eq!((row(300).evicted, row(499).evicted), (0, 1));
    let none = "{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: d}}]}";
    assert!(opened(none, false).error.unwrap().contains("no Nodes"));
}

#[test]
fn evicted_pods_of_replica_sets_are_replaced_where_that_is_asked_for() {
    let state = preset("one-node").after(Msg::Generate(topology(2, 11, 2)));
    let run = |replaces| state.then(Msg::Replaces(replaces)).samples().outcome();
    let (without, with) = (run(false), run(true));
    assert_eq!((without.evicted, without.replaced), (2, 0));
    assert_eq!((with.evicted, with.replaced), (2, 2));
    // A dump's ReplicaSets do the same.
    let text = r#"
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: a, uid: a}, status: {conditions: [{type: Ready, status: "True"}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b, uid: b}, status: {conditions: [{type: Ready, status: "True"}]}}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: web, namespace: shop, uid: rs}
  spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: web-1, namespace: shop, uid: p, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: rs, controller: true}]}
  spec: {nodeName: a, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}], containers: [{name: c, image: i}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
"#;
    let outcome = opened(text, true)
        .then(add(5, What::Down, Place::Node(0)))
        .samples()
        .outcome();
    assert_eq!((outcome.evicted, outcome.replaced), (1, 1));
}

#[test]
fn a_cache_that_makes_all_states_forgotten_is_no_normal_course() {
    let series = preset("stale-breaker").samples();
    let outcome = series.outcome();
    assert!(outcome.forgotten && !outcome.master && outcome.worst == Some(ZoneState::Normal));
    assert!(!preset("one-node").samples().outcome().forgotten);
}

#[test]
fn stepping_skips_the_middle_of_a_repeated_change() {
    let series = preset("one-zone").samples();
    let next = |at: &Time| (*at < series.end).then(|| series.next_event(*at));
    let stops: Vec<_> = std::iter::successors(Some(Time::START), next).collect();
    assert!(stops.len() <= 20, "{stops:?}");
    assert!(stops.contains(&series.outcome().first_eviction.unwrap()));
    assert!(
        stops
            .windows(2)
            .all(|pair| series.previous_event(pair[1]) == pair[0])
    );
}
