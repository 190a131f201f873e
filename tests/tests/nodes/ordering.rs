//! Nondeterminism in the node controllers. For each source of nondeterminism (ND-1 to ND-8), `World::enabled` offers
//! two orders of steps with different results. A test's name starts with the id of its rule in `docs/rules`. A variable
//! named `fair` follows the default order, [`Schedule::Fair`].
//!
//! A pass is one check of all nodes. The taint loop runs every 100 ms, and takes a token from a zone's rate limiter
//! for each node that it taints.

use kubeloupe_core::apiserver::{Reason, Verb};
use kubeloupe_core::controllers::node_lifecycle::{
    NodeAction, NodeChoice, NodeFault, NodeLifecycle, PodId, RefusedCalls, RefusedVerb, ZoneKey, ZoneOrder,
    ZoneState,
};
use kubeloupe_core::object::{ConditionStatus, Duration, Facts, Name, ObjectKey, Time};
use kubeloupe_core::sim::{Action, Actor, Effect, Fault, InformerId, Schedule, Step, Watcher, World};
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, read_scenario};

/// Steps through a world one action at a time.
#[derive(Clone)]
struct Driver(World);

/// A cluster of ready nodes, each written `name zone [label]`. Each has two pods that tolerate node failure for 60 s.
fn cluster(nodes: &[&str]) -> Driver {
    cluster_with("", nodes)
}

fn cluster_with(extra_yaml: &str, nodes: &[&str]) -> Driver {
    let mut text = format!(
        "kubeloupe: v1\ncontrollers: [kubelet, nodelifecycle, tainteviction]\n{extra_yaml}\nuntil: 1h\nobjects:\n"
    );
    for node in nodes {
        let (node, rest) = node.split_once(' ').unwrap_or((node, ""));
        let (zone, label) = rest.split_once(' ').unwrap_or((rest, ""));
        let label = if label.is_empty() {
            String::new()
        } else {
            format!(", {label}: \"\"")
        };
        text.push_str(&format!(
            "- {{apiVersion: v1, kind: Node, metadata: {{name: {node}, uid: u-{node}, labels: {{topology.kubernetes.io/zone: \"{zone}\"{label}}}}}, status: {{conditions: [{{type: Ready, status: \"True\"}}]}}}}\n"
        ));
        for pod in ["p", "q"] {
            text.push_str(&format!(
                "- {{apiVersion: v1, kind: Pod, metadata: {{name: {pod}-{node}, namespace: d, uid: {pod}-{node}}}, spec: {{nodeName: {node}, tolerations: [{{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60}}, {{key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 60}}]}}, status: {{phase: Running, conditions: [{{type: Ready, status: \"True\"}}]}}}}\n"
            ));
        }
    }
    let source = Source {
        name: "scenario",
        bytes: text.as_bytes(),
    };
    let result = read_scenario(source, &mut |name| Err(name.to_owned()), Limits::default());
    let scenario = result.unwrap_or_else(|error| panic!("{error}"));
    Driver(ScenarioRun::new(&scenario, RunOptions::default()).world().clone())
}

impl Driver {
    fn name(&self, text: &str) -> Name {
        self.0
            .cluster()
            .names
            .find(text)
            .unwrap_or_else(|| panic!("{text} is not interned"))
    }

    fn zone(&self, zone: &str) -> ZoneKey {
        ZoneKey {
            region: Name::EMPTY,
            zone: self.name(zone),
        }
    }

    fn lifecycle(&self) -> &NodeLifecycle {
        self.0
            .nodes()
            .and_then(|nodes| nodes.lifecycle())
            .expect("the node lifecycle controller runs")
    }

    fn informer(&self, get_kind: fn(&Self) -> kubeloupe_core::object::KindId) -> InformerId {
        InformerId {
            watcher: Watcher::NodeLifecycle,
            kind: get_kind(self),
        }
    }

    fn kinds(&self) -> kubeloupe_core::controllers::node_lifecycle::NodeKinds {
        self.0.nodes().expect("nodes are simulated").kinds()
    }

    fn key(&self, node: &str) -> ObjectKey {
        ObjectKey {
            kind: self.kinds().node,
            namespace: Name::EMPTY,
            name: self.name(node),
        }
    }

    fn pod(&self, pod: &str) -> PodId {
        PodId {
            namespace: self.name("d"),
            name: self.name(pod),
        }
    }

    fn ready_status(&self, node: &str) -> Option<ConditionStatus> {
        match &self.0.api().get(&self.key(node))?.facts {
            Facts::Node(facts) => Some(facts.condition(Name::READY)?.status),
            _ => None,
        }
    }

    /// Whether the node has the `unreachable:NoExecute` taint.
    fn is_tainted(&self, node: &str) -> bool {
        match &self.0.api().get(&self.key(node)).expect("the node exists").facts {
            Facts::Node(facts) => facts.has_taint(Name::TAINT_UNREACHABLE, Name::NO_EXECUTE),
            _ => false,
        }
    }

    fn is_deleting(&self, pod: &str) -> bool {
        let pod = self.pod(pod);
        let object = self.0.api().get(&ObjectKey {
            kind: self.kinds().pod,
            namespace: pod.namespace,
            name: pod.name,
        });
        object.is_none_or(|object| object.meta.is_deleting())
    }

    fn fail_nodes(&mut self, nodes: &[&str]) {
        for node in nodes {
            let node = self.name(node);
            self.apply(Action::Fault(Fault::Nodes(NodeFault::Node { node, down: true })));
        }
    }

    fn apply(&mut self, action: Action) -> Step {
        let step = self.0.apply(&action);
        step.unwrap_or_else(|rejected| panic!("{action:?} is rejected: {rejected:?}"))
    }

    /// Applies an action that must be enabled.
    fn apply_enabled(&mut self, action: Action) -> Step {
        let enabled = self.0.enabled();
        assert!(enabled.contains(&action), "{action:?} is not among {enabled:?}");
        self.apply(action)
    }

    /// Runs a single step of the node controllers, instead of the next step in their default order.
    fn choose(&mut self, choice: NodeChoice) -> Step {
        self.apply_enabled(Action::Nodes(NodeAction::One(choice)))
    }

    fn next_action(&self) -> Action {
        // Advance the clock when the cluster is quiescent, because monitor passes continue even then.
        self.0.next(Schedule::Fair).unwrap_or(Action::Advance)
    }

    /// Follows the fair schedule until `stop` holds for the state and the next action.
    fn run_until(&mut self, stop: impl Fn(&Driver, &Action) -> bool) {
        for _ in 0..100_000 {
            let next = self.next_action();
            if stop(self, &next) {
                return;
            }
            self.apply(next);
        }
        panic!("the condition never holds");
    }

    fn run_until_time(&mut self, at: Time) {
        self.run_until(|driver, next| {
            *next == Action::Advance && driver.0.next_due().is_none_or(|due| due > at)
        });
    }

    /// Runs until just before the monitor pass after which, under the fair schedule, `condition` first holds.
    fn run_until_pass(&mut self, condition: impl Fn(&Driver) -> bool) {
        let mut lookahead = self.clone();
        lookahead.run_until(|driver, _| condition(driver));
        let at = lookahead.0.now();
        self.run_until(|driver, next| driver.0.now() == at && *next == MONITOR_PASS);
    }

    /// Runs the remainder of the current monitor pass.
    fn finish_pass(&mut self) {
        self.apply_enabled(MONITOR_PASS);
    }
}

const MONITOR_PASS: Action = Action::Nodes(NodeAction::Pass);
/// One iteration of the taint loop.
const TAINT_TICK: Action = Action::Nodes(NodeAction::TaintTick);

fn seconds(seconds: i64) -> Time {
    Time::from_secs(seconds)
}

const SEVEN_NODES: [&str; 7] = ["a z", "b z", "c z", "d z", "e z", "f z", "g z"];

#[test]
fn nd_1_node_evaluated_first_is_tainted_first() {
    let mut driver = cluster(&SEVEN_NODES);
    driver.fail_nodes(&["a", "b"]);
    driver.run_until_pass(|driver| driver.ready_status("a") == Some(ConditionStatus::Unknown));
    let mut fair = driver.clone();
    driver.choose(NodeChoice::BeginPass);
    driver.choose(NodeChoice::Evaluate(driver.name("b")));
    assert_eq!(
        (driver.ready_status("a"), driver.ready_status("b")),
        (Some(ConditionStatus::True), Some(ConditionStatus::Unknown))
    );
    driver.finish_pass();
    let deadline = driver.0.now() + Duration::from_secs(5);
    for (driver, first, second) in [(&mut fair, "a", "b"), (&mut driver, "b", "a")] {
        driver.run_until_time(deadline);
        assert_eq!(
            (driver.is_tainted(first), driver.is_tainted(second)),
            (true, false)
        );
        // RQ-7: the next token comes ten seconds after the first.
        driver.run_until_time(deadline + Duration::from_secs(10));
        assert!(driver.is_tainted(second));
    }
}

#[test]
fn nd_2_later_pass_can_reorder_the_taint_queue() {
    let mut driver = cluster(&SEVEN_NODES);
    driver.fail_nodes(&["a", "b", "c"]);
    // The first node takes the zone's token. The others wait ten seconds, during which a pass requeues them (NT-7).
    driver.run_until(|driver, _| driver.is_tainted("a"));
    let queued_nodes = |driver: &Driver| {
        let zone = driver
            .lifecycle()
            .zone(driver.zone("z"))
            .expect("the zone is known");
        let queue = zone.queue.as_ref().expect("the zone has a queue");
        queue
            .queue()
            .in_order()
            .iter()
            .map(|entry| entry.value)
            .collect::<Vec<_>>()
    };
    let (b, c) = (driver.name("b"), driver.name("c"));
    assert_eq!(queued_nodes(&driver), [b, c]);
    let next_token_at = driver.0.now() + Duration::from_secs(10);
    driver.run_until(|driver, next| {
        *next == MONITOR_PASS && driver.0.now() + Duration::from_secs(5) > next_token_at
    });
    let mut fair = driver.clone();
    driver.choose(NodeChoice::BeginPass);
    driver.choose(NodeChoice::Evaluate(c));
    driver.finish_pass();
    assert_eq!(queued_nodes(&driver), [c, b]);
    fair.apply_enabled(MONITOR_PASS);
    assert_eq!(queued_nodes(&fair), [b, c]);
    for (driver, first, second) in [(&mut fair, "b", "c"), (&mut driver, "c", "b")] {
        driver.run_until_time(next_token_at);
        assert_eq!(
            (driver.is_tainted(first), driver.is_tainted(second)),
            (true, false)
        );
    }
}

#[test]
fn nd_3_zone_order_decides_which_node_gets_an_api_error() {
    let mut driver = cluster(&["a y", "b y", "c z", "d z"]);
    driver.fail_nodes(&["a", "c"]);
    driver.run_until(|_, next| *next == TAINT_TICK);
    let kind = driver.kinds().node;
    // Make the controller's next patch of any Node fail.
    driver.apply(Action::Fault(Fault::Nodes(NodeFault::Refuse(RefusedCalls {
        verb: RefusedVerb::Patch,
        kind,
        name: Name::EMPTY,
        times: 1,
        reason: Reason::InternalError,
    }))));
    let mut fair = driver.clone();
    fair.apply_enabled(TAINT_TICK);
    assert_eq!((fair.is_tainted("a"), fair.is_tainted("c")), (false, true));
    driver.choose(NodeChoice::Zone(driver.zone("z")));
    assert_eq!((driver.is_tainted("a"), driver.is_tainted("c")), (false, false));
    // The rest of this iteration of the taint loop processes the other zone. It does not process zone `z` again.
    let enabled = driver.0.enabled();
    assert!(!enabled.contains(&Action::Nodes(NodeAction::One(NodeChoice::Zone(
        driver.zone("z")
    )))));
    driver.apply_enabled(TAINT_TICK);
    assert_eq!((driver.is_tainted("a"), driver.is_tainted("c")), (true, false));
}

#[test]
fn nd_3_zone_order_decides_whether_a_zone_with_only_excluded_nodes_is_removed() {
    // ZN-12, ZN-13: the only node of zone `y` has the exclude-disruption label, so it does not count towards the zone's
    // state.
    let excluded = "a y node.kubernetes.io/exclude-disruption";
    let mut driver = cluster(&[excluded, "b z"]);
    driver.run_until(|driver, next| *next == MONITOR_PASS && driver.0.now() > seconds(1));
    driver.choose(NodeChoice::BeginPass);
    for node in ["b", "a"] {
        driver.choose(NodeChoice::Evaluate(driver.name(node)));
    }
    let state = |driver: &Driver, zone: &str| {
        driver
            .lifecycle()
            .zone(driver.zone(zone))
            .and_then(|zone| zone.state)
    };
    let mut orders: Vec<ZoneOrder> = Vec::new();
    for action in driver.0.enabled() {
        if let Action::Nodes(NodeAction::One(NodeChoice::EndPass(order))) = action {
            orders.push(order);
        }
    }
    // The bit mask selects the zones that the pass visits last.
    assert_eq!(orders, [ZoneOrder::Late(0), ZoneOrder::Late(1)]);
    let mut other = driver.clone();
    driver.choose(NodeChoice::EndPass(orders[0]));
    other.choose(NodeChoice::EndPass(orders[1]));
    assert_eq!(state(&driver, "y"), None);
    assert_eq!(state(&other, "y"), Some(ZoneState::Empty));
    assert_eq!(state(&driver, "z"), state(&other, "z"));
}

#[test]
fn nd_4_taint_loop_can_run_before_or_after_a_simultaneous_pass() {
    // A pass takes a millisecond, so with this period passes start just when the taint loop runs.
    let mut driver = cluster_with("flags: {node-monitor-period: 4.999s}", &SEVEN_NODES);
    driver.fail_nodes(&["a"]);
    driver.run_until_pass(|driver| driver.ready_status("a") == Some(ConditionStatus::Unknown));
    let at = driver.0.now();
    assert!(!driver.0.enabled().contains(&TAINT_TICK), "no node is queued yet");
    driver.apply_enabled(MONITOR_PASS);
    // Loop before pass: the node waits for the next iteration, 100 ms later.
    let mut fair = driver.clone();
    fair.run_until(|driver, _| driver.is_tainted("a"));
    assert_eq!(fair.0.now(), at + Duration::from_millis(100));
    // Loop after pass: the node is queued but still Ready in the cache, which receives the change 20 ms later.
    // The token is spent (RQ-4), and a later pass has to queue the node again.
    driver.apply_enabled(TAINT_TICK);
    assert!(
        !driver.0.enabled().contains(&TAINT_TICK),
        "the loop runs once per instant"
    );
    driver.run_until(|driver, _| driver.is_tainted("a"));
    assert_eq!(driver.0.now(), at + Duration::from_secs(10));
}

#[test]
fn nd_4_taint_added_during_the_pass_survives_master_disruption() {
    // ZN-8: a zone fails and one of its nodes waits for a token. Then the last node in another zone fails. With no
    // ready node in any zone, the controller enters what upstream calls master disruption mode, and removes its
    // NoExecute taints.
    let found = ["c", "d", "e", "f", "g", "h"].into_iter().find_map(|last_node| {
        let mut driver = cluster(&["a y", "b y", &format!("{last_node} z")]);
        driver.fail_nodes(&["a", "b"]);
        driver.run_until_time(Time(6_500_000_000));
        // `last_node` must have renewed its Lease once by now. The time of a node's renewal depends on its name, so the test
        // tries several names.
        driver.fail_nodes(&[last_node]);
        driver.run_until_pass(|driver| driver.lifecycle().is_in_master_disruption());
        (driver.is_tainted("a") && !driver.is_tainted("b")).then_some(driver)
    });
    let mut driver = found.expect("one of the nodes renews its Lease at the right time");
    let mut fair = driver.clone();
    fair.apply_enabled(MONITOR_PASS);
    fair.run_until_time(driver.0.now() + Duration::from_secs(30));
    assert_eq!((fair.is_tainted("a"), fair.is_tainted("b")), (false, false));
    // In the other order, the pass is still running when the next token becomes available.
    driver.choose(NodeChoice::BeginPass);
    while !driver.0.enabled().contains(&TAINT_TICK) {
        driver.apply_enabled(Action::Advance);
    }
    driver.apply_enabled(TAINT_TICK);
    assert!(driver.is_tainted("b"));
    driver.finish_pass();
    assert!(driver.lifecycle().is_in_master_disruption());
    driver.run_until_time(driver.0.now() + Duration::from_secs(30));
    assert_eq!((driver.is_tainted("a"), driver.is_tainted("b")), (false, true));
}

#[test]
fn nd_5_seventh_update_attempt_can_succeed() {
    let mut driver = cluster(&SEVEN_NODES);
    driver.fail_nodes(&["a"]);
    driver.run_until_pass(|driver| driver.ready_status("a") == Some(ConditionStatus::Unknown));
    let kind = driver.kinds().node;
    driver.apply(Action::Fault(Fault::Nodes(NodeFault::Refuse(RefusedCalls {
        verb: RefusedVerb::Update,
        kind,
        name: driver.name("a"),
        times: 6,
        reason: Reason::InternalError,
    }))));
    let mut fair = driver.clone();
    fair.apply_enabled(MONITOR_PASS);
    assert_eq!(fair.ready_status("a"), Some(ConditionStatus::Unknown));
    assert_eq!(fair.lifecycle().skipped().len(), 0);
    driver.choose(NodeChoice::BeginPass);
    // Evaluate the node with six attempts to update its status instead of seven.
    driver.choose(NodeChoice::EvaluateBriefly(driver.name("a")));
    driver.finish_pass();
    assert_eq!(driver.ready_status("a"), Some(ConditionStatus::True));
    assert_eq!(driver.lifecycle().skipped().len(), 1);
    // The injected errors are used up, so the next pass updates the node.
    driver.run_until(|_, next| *next == MONITOR_PASS);
    driver.apply_enabled(MONITOR_PASS);
    assert_eq!(driver.ready_status("a"), Some(ConditionStatus::Unknown));
}

/// Returns a cluster of twenty nodes, and the names of two nodes that renew their Leases in the same second.
fn cluster_with_simultaneous_renewals(extra_yaml: &str) -> (Driver, [String; 2]) {
    let nodes: Vec<String> = (0..20).map(|number| format!("n{number:02} z")).collect();
    let mut driver = cluster_with(extra_yaml, &nodes.iter().map(String::as_str).collect::<Vec<_>>());
    driver.run_until_time(seconds(12));
    let kubelets = driver
        .0
        .nodes()
        .and_then(|nodes| nodes.kubelets())
        .expect("nodes are simulated");
    let mut renewal_times: Vec<(Time, String)> = kubelets
        .iter()
        .map(|(name, kubelet)| (kubelet.next, driver.0.cluster().names.text(name).to_owned()))
        .collect();
    renewal_times.sort();
    let pair = renewal_times
        .windows(2)
        .find(|pair| pair[0].0 == pair[1].0)
        .expect("twenty nodes share ten offsets");
    let (at, pair) = (pair[0].0, [pair[0].1.clone(), pair[1].1.clone()]);
    driver.run_until(|driver, next| driver.0.now() == at && *next == Action::Nodes(NodeAction::Heartbeats));
    (driver, pair)
}

/// When the controller last observed a heartbeat of the node (upstream: `probeTimestamp`).
fn probe_timestamp(driver: &Driver, node: &str) -> Time {
    let health = driver.lifecycle().health(driver.name(node)).flatten();
    health.expect("the node has a health entry").probe
}

/// Advances only the clock until a pass can start.
fn wait_for_pass(driver: &mut Driver) -> Time {
    while !driver.0.enabled().contains(&MONITOR_PASS) {
        driver.apply_enabled(Action::Advance);
    }
    driver.0.now()
}

#[test]
fn nd_6_lease_renewals_can_be_observed_a_pass_later() {
    let (mut driver, [first, second]) = cluster_with_simultaneous_renewals("");
    let mut fair = driver.clone();
    fair.run_until(|_, next| *next == MONITOR_PASS);
    let now = fair.0.now();
    fair.apply_enabled(MONITOR_PASS);
    assert!(probe_timestamp(&fair, &first) >= now && probe_timestamp(&fair, &second) >= now);
    driver.apply_enabled(Action::Nodes(NodeAction::Heartbeats));
    assert_eq!(wait_for_pass(&mut driver), now);
    driver.apply_enabled(MONITOR_PASS);
    assert!(probe_timestamp(&driver, &first) < now && probe_timestamp(&driver, &second) < now);
}

#[test]
fn nd_6_one_of_two_renewals_may_be_seen_a_pass_earlier() {
    // Use a version before 1.35, whose informers add one event at a time to the store instead of a whole batch.
    let (mut driver, [first, second]) = cluster_with_simultaneous_renewals("kubernetes: \"1.30\"");
    // The first node's kubelet sends its heartbeat before the others that are due.
    driver.choose(NodeChoice::Beat(driver.name(&first)));
    driver.apply_enabled(Action::Nodes(NodeAction::Heartbeats));
    let informer = driver.informer(|driver| driver.kinds().lease);
    driver.run_until(|_, next| *next == Action::Nodes(NodeAction::Deliver(informer)));
    driver.apply_enabled(Action::Deliver(informer));
    let now = wait_for_pass(&mut driver);
    driver.apply_enabled(MONITOR_PASS);
    assert!(probe_timestamp(&driver, &first) >= now);
    assert!(probe_timestamp(&driver, &second) < now);
    driver.run_until(|driver, next| *next == MONITOR_PASS && driver.0.now() > now);
    driver.apply_enabled(MONITOR_PASS);
    assert!(probe_timestamp(&driver, &second) >= driver.0.now());
}

#[test]
fn nd_7_simultaneous_renewals_can_be_reordered_or_delayed() {
    let (driver, [first, second]) = cluster_with_simultaneous_renewals("");
    let lease_version = |driver: &Driver, node: &str| {
        let lease = driver.0.api().get(&ObjectKey {
            kind: driver.kinds().lease,
            namespace: Name::NODE_LEASE_NAMESPACE,
            name: driver.name(node),
        });
        lease.expect("the Lease exists").meta.resource_version
    };
    let next_renewal = |driver: &Driver, node: &str| {
        let kubelets = driver
            .0
            .nodes()
            .and_then(|nodes| nodes.kubelets())
            .expect("nodes are simulated");
        kubelets.get(driver.name(node)).expect("the kubelet exists").next
    };
    let mut fair = driver.clone();
    fair.apply_enabled(Action::Nodes(NodeAction::Heartbeats));
    let mut other = driver.clone();
    let (earlier, later) = if lease_version(&fair, &first) < lease_version(&fair, &second) {
        (&first, &second)
    } else {
        (&second, &first)
    };
    other.choose(NodeChoice::Beat(other.name(later)));
    other.apply_enabled(Action::Nodes(NodeAction::Heartbeats));
    assert!(lease_version(&other, later) < lease_version(&other, earlier));
    assert_eq!(next_renewal(&other, earlier), next_renewal(&fair, earlier));
    // Jitter: the clock advances before the kubelet renews, which shifts all its later renewals.
    let mut delayed = driver;
    let due = delayed.0.now();
    delayed.apply_enabled(Action::Advance);
    let delay = delayed.0.now() - due;
    assert!(delay > Duration::ZERO);
    delayed.apply_enabled(Action::Nodes(NodeAction::Heartbeats));
    assert_eq!(
        next_renewal(&delayed, &first),
        next_renewal(&fair, &first) + delay
    );
}

#[test]
fn nd_8_up_to_eight_workers_read_a_lease_before_the_breaker_opens() {
    let nodes: Vec<String> = (0..20).map(|number| format!("n{number:02} z")).collect();
    let mut driver = cluster(&nodes.iter().map(String::as_str).collect::<Vec<_>>());
    let kind = driver.kinds().lease;
    driver.run_until_time(seconds(30));
    driver.apply(Action::Fault(Fault::Nodes(NodeFault::Cache {
        kind,
        stalls: true,
    })));
    let count_reads = |step: &Step| {
        let reads = step.effects.iter().filter(|effect| match effect {
            Effect::Call(call) => {
                call.by == Actor::NodeLifecycle
                    && matches!(call.request.verb, Verb::Get)
                    && call.request.target.key().kind == kind
            }
            _ => false,
        });
        reads.count()
    };
    // Under the fair schedule a pass uses one worker, so the first pass that reads a Lease reads only one (CB-9).
    let mut first_read_at = Time::START;
    let mut lookahead = driver.clone();
    while first_read_at == Time::START {
        let next = lookahead.next_action();
        let now = lookahead.0.now();
        if count_reads(&lookahead.apply(next)) > 0 {
            first_read_at = now;
        }
    }
    driver.run_until(|driver, next| driver.0.now() == first_read_at && *next == MONITOR_PASS);
    let mut fair = driver.clone();
    assert_eq!(count_reads(&fair.apply_enabled(MONITOR_PASS)), 1);
    driver.choose(NodeChoice::BeginPass);
    let mut busy_workers = 0;
    let next_worker_start = |driver: &Driver| {
        driver
            .0
            .enabled()
            .into_iter()
            .find(|action| matches!(action, Action::Nodes(NodeAction::One(NodeChoice::TakeUp(_)))))
    };
    while let Some(action) = next_worker_start(&driver) {
        driver.apply_enabled(action);
        busy_workers += 1;
    }
    assert_eq!(
        busy_workers, 7,
        "the eighth worker is left to evaluate the next node"
    );
    let overdue_node = driver.lifecycle().unclaimed_nodes().iter().find(|node| {
        let health = driver.lifecycle().health(node.meta.name).flatten();
        health.is_some_and(|health| driver.0.now() > health.probe + Duration::from_secs(50))
    });
    let mut total_reads = 0;
    if let Some(name) = overdue_node.map(|node| node.meta.name) {
        total_reads += count_reads(&driver.choose(NodeChoice::Evaluate(name)));
    }
    total_reads += count_reads(&driver.apply_enabled(MONITOR_PASS));
    assert_eq!(total_reads, 8);
    assert_eq!(driver.lifecycle().skipped().len(), 20);
}

#[test]
fn te_7_timers_that_are_due_together_fire_in_any_order() {
    let mut driver = cluster(&SEVEN_NODES);
    driver.fail_nodes(&["a"]);
    driver.run_until(|_, next| *next == Action::Nodes(NodeAction::EvictionTimers));
    assert_eq!(
        (driver.is_deleting("p-a"), driver.is_deleting("q-a")),
        (false, false)
    );
    let mut other = driver.clone();
    driver.choose(NodeChoice::Timer(driver.pod("p-a")));
    assert_eq!(
        (driver.is_deleting("p-a"), driver.is_deleting("q-a")),
        (true, false)
    );
    other.choose(NodeChoice::Timer(other.pod("q-a")));
    assert_eq!(
        (other.is_deleting("p-a"), other.is_deleting("q-a")),
        (false, true)
    );
    // The node may recover between the two timers.
    let node = other.name("a");
    other.apply(Action::Fault(Fault::Nodes(NodeFault::Node { node, down: false })));
    other.apply_enabled(Action::Nodes(NodeAction::EvictionTimers));
    assert!(other.is_deleting("p-a"));
}

#[test]
fn number_of_items_per_step_does_not_change_the_state() {
    let run = |slice_size: u32| {
        let mut driver = cluster(&["a y", "b y", "c y", "d y", "e z", "f z", "g z", "h z"]);
        let mut config = driver.0.config().clone();
        // The maximum number of nodes, pods or events that one step processes.
        config.nodes.most_at_once = slice_size;
        let (objects, cluster) = (
            driver.0.api().objects().cloned().collect::<Vec<_>>(),
            driver.0.cluster().clone(),
        );
        let mut world = World::new(config, cluster, 1);
        world.load(objects);
        driver.0 = world;
        let mut digests = Vec::new();
        for (at, nodes) in [
            (7, &["a", "b", "c"][..]),
            (40, &["d"]),
            (90, &["e", "f", "g", "h"]),
        ] {
            driver.run_until_time(seconds(at));
            digests.push(driver.0.digest());
            driver.fail_nodes(nodes);
        }
        for at in [91, 120, 150, 160, 200, 300] {
            driver.run_until_time(seconds(at));
            digests.push(driver.0.digest());
        }
        let zone = driver.zone("y");
        let recovery = NodeFault::Zone { zone, down: false };
        driver.apply(Action::Fault(Fault::Nodes(recovery)));
        driver.run_until_time(seconds(500));
        digests.push(driver.0.digest());
        (digests, driver.0.steps())
    };
    let (unsliced_digests, steps) = run(u32::MAX);
    for slice_size in [1, 2, 3, 5] {
        let (sliced_digests, sliced_steps) = run(slice_size);
        assert_eq!(unsliced_digests, sliced_digests, "slices of {slice_size}");
        assert!(
            sliced_steps > steps,
            "{sliced_steps} steps in slices of {slice_size}, {steps} without slicing"
        );
    }
}
