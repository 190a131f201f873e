//! Every count in a caption agrees with the nodes at that time, whatever faults the user adds.

use super::*;
use kubeloupe_core::sim::internal::Random;
use kubeloupe_engine::lenses::nodes::{Mark, NodeStateFlags};

/// The number that follows `prefix` in a caption, if `suffix` follows it.
fn count_between(caption: &str, prefix: &str, suffix: &str) -> Option<usize> {
    let before = caption
        .split_once(suffix)?
        .0
        .strip_suffix(' ')
        .unwrap_or_default();
    let (rest, number) = before.rsplit_once(' ').unwrap_or(("", before));
    rest.ends_with(prefix).then(|| number.parse().ok())?
}

/// Returns how many counts the caption has.
fn check(state: &NodesState, time: Time) -> usize {
    let report = state.shown();
    let (history, caption) = (&report.history, report.caption(time, Lang::En));
    let count = |applies: &dyn Fn(NodeStateFlags) -> bool| {
        (0..history.roster.nodes.len())
            .filter(|&node| applies(history.node_at(node, time)))
            .count()
    };
    let evicted = (0..history.roster.zones.len()).map(|zone| {
        let samples = history.zone_samples(zone).take_while(|sample| sample.0 <= time);
        samples.last().map_or(0, |sample| sample.1.evicted_count)
    });
    // The two lowest bits are the Ready condition.
    let status = |node: NodeStateFlags| NodeStateFlags(node.0 & 3).mark();
    let claims = [
        (
            "which",
            "nodes now have",
            count(&|node| node.has(NodeStateFlags::TAINTED)),
        ),
        (
            "marked",
            "nodes Unknown",
            count(&|node| status(node) == Mark::Unknown),
        ),
        (
            "",
            "nodes send no heartbeats",
            count(&|node| node.has(NodeStateFlags::SILENT) && status(node) == Mark::Ready),
        ),
        ("", "Pods have now been evicted", evicted.sum()),
    ];
    let stated = claims
        .iter()
        .filter_map(|&(prefix, suffix, actual)| Some((count_between(&caption, prefix, suffix)?, actual)));
    stated
        .inspect(|(stated, actual)| assert_eq!(stated, actual, "{time}: {caption}"))
        .count()
}

#[test]
fn counts_are_those_of_the_shown_time_after_random_faults() {
    let mut checked = 0;
    for seed in 0..6 {
        let (mut random, mut state) = (Random::new(seed), preset("two-outages"));
        for _ in 0..4 {
            let kind = [FaultKind::Down, FaultKind::Down, FaultKind::Recovers][random.below(3)];
            let target = [
                FaultTarget::Zone(random.below(3)),
                FaultTarget::Node(random.below(18)),
            ][random.below(2)];
            state = state.after(add(random.below(400) as i64, kind, target));
        }
        let state = state.then(|_| ());
        let times = state.shown().key_times().chain((0..480).step_by(7).map(at));
        checked += times.map(|time| check(&state, time)).sum::<usize>();
    }
    assert!(checked > 50, "{checked}");
}

#[test]
fn an_outcome_says_that_the_run_ends_before_its_evictions() {
    let outcome = |state: &NodesState| crate::lenses::nodes::text::outcome(Lang::En, &state.shown().history);
    let whole = preset("two-outages");
    let cut_short = whole.then(|state| state.set("until", |options| options.until = Some(365)));
    assert!(outcome(&cut_short).ends_with("More evictions are due after the end of the run."));
    assert!(!outcome(&whole).contains("More"));
}

#[test]
fn a_run_lasts_until_the_slowed_zone_has_lost_its_pods() {
    let mut plan = Plan::default();
    plan.resize_zone('a', 60);
    let state = built(plan).then(|state| {
        for (zone, count) in [(0, 40), (1, 4)] {
            state.inject(FaultKind::Down, FaultTarget::First { zone, count });
        }
    });
    let caption = state.shown().caption(state.key_times()[2], Lang::En);
    assert!(
        caption.contains("zone-a slows to 1 node every 100 s") && caption.contains("zone-b stops"),
        "{caption}"
    );
    assert_eq!((state.totals(), state.until()), ([44, 41, 82], at(72 * 60)));
    let fate = |name| {
        state
            .shown()
            .history
            .pod_fates(at(0), Lang::En)
            .find(|pod| pod.name == name)
            .unwrap()
            .fate
    };
    assert!(fate("default/zone-a-01-pod-1").starts_with("It is evicted at 5 min 50"));
    assert!(fate("default/zone-b-02-pod-1").starts_with("It is not evicted"));
    // Going there needs no new run, and an action there keeps its time.
    let late = state.after(|state| state.jump_to(at(3_000)));
    assert!(late.is_complete(0));
    assert_eq!(
        late.after(|state| state.toggle_drain(50)).document().actions[2].time(),
        at(3_000)
    );
}

#[test]
fn pods_are_ready_again_after_a_short_outage() {
    let failed = built(Plan::default()).then(add(5, FaultKind::Down, FaultTarget::Node(0)));
    assert!(
        failed
            .shown()
            .end_caption(Lang::En)
            .ends_with("2 Pods stay Terminating, because no kubelet confirms that they have stopped.")
    );
    let recovered = failed.then(add(100, FaultKind::Recovers, FaultTarget::Node(0)));
    for pod in recovered.shown().history.pod_fates(at(0), Lang::En) {
        assert_eq!(
            pod.fate, "It is not evicted, and is ready when the run ends.",
            "{}",
            pod.name
        );
    }
}
