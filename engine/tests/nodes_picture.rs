//! The events, drawings and animations of the view that shows node failures and evictions. A [`Story`] is a finished run
//! of a scenario, and a `Clip` is one animation.

use crate::common::example_story;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::{Story, Viewport, Width};
use kubeloupe_figures::picture::{Clip, Drawing, Group, Shape};
use kubeloupe_formats::text::Lang;
use serde_json::json;

const DESKTOP: Viewport = Viewport {
    width: 1280.0,
    height: Some(500.0),
    interactive: true,
};

/// The number of events with this name, and how many of them are important, and so get a frame of their own.
fn event_counts(story: &Story, name: &str) -> (usize, usize) {
    let events = || story.events().iter().filter(|event| event.name == name);
    (events().count(), events().filter(|event| event.important).count())
}

/// The index of the `nth` event with this name, from 0.
fn event_index(story: &Story, name: &str, nth: usize) -> usize {
    let mut indexes = (0..story.events().len()).filter(|index| story.events()[*index].name == name);
    indexes.nth(nth).unwrap()
}

fn groups<'a>(drawing: &'a Drawing, prefix: &'a str) -> impl Iterator<Item = &'a Group> {
    drawing
        .groups
        .iter()
        .filter(move |group| group.key.starts_with(prefix))
}

/// The texts of the groups whose keys start with `prefix`.
pub(crate) fn texts(drawing: &Drawing, prefix: &str) -> String {
    let shapes = groups(drawing, prefix).flat_map(|group| &group.shapes);
    let texts = shapes.filter_map(|shape| match shape {
        Shape::Text { text, .. } => Some(text.as_str()),
        _ => None,
    });
    texts.collect::<Vec<_>>().join("|")
}

fn outage_story(zones: u32, nodes_per_zone: u32, pods_per_node: u32) -> Story {
    let scenario = json!({
        "kubeloupe": "v1",
        "controllers": ["kubelet", "nodelifecycle", "tainteviction"],
        "generate": {"zones": zones, "nodesPerZone": nodes_per_zone, "podsPerNode": pods_per_node},
        "actions": [{"fault": {"zoneOutage": {"zone": "zone-a"}}}],
        "until": "70s",
    });
    Story::open(
        ScenarioFile::new("outage.json", scenario.to_string()),
        Lens::Nodes.into(),
    )
    .unwrap()
}

#[test]
fn repeated_events_are_all_listed_but_only_the_first_and_last_are_frames() {
    let story = example_story("one-zone");
    assert_eq!(event_counts(&story, "nodeDown"), (20, 1));
    assert_eq!(event_counts(&story, "tainted"), (20, 2));
    assert_eq!(event_counts(&story, "evicted"), (200, 2));
    assert_eq!(event_counts(&story, "evictionCancelled"), (0, 0));
    let final_drawing = story.draw(usize::MAX, Width::Wide, Lang::En);
    assert_eq!(texts(&final_drawing, "evicted:"), "200 evicted");
}

#[test]
fn each_zone_shows_its_state_queue_and_rate() {
    let story = example_story("two-outages");
    let drawing = story.draw_in_viewport(event_index(&story, "tainted", 2), DESKTOP, Lang::En);
    assert_eq!(
        texts(&drawing, "state:"),
        "Normal|Full disruption|Partial disruption"
    );
    assert_eq!(texts(&drawing, "token:"), "Open|Next in 10 s|Closed");
    assert_eq!(texts(&drawing, "button:"), "Fail zone|Recover|Recover");
    assert_eq!(
        texts(&drawing, "rate:2"),
        "Stopped|A small zone with 55% or more not ready."
    );
    assert_eq!(groups(&drawing, "queued:").count(), 3 + 4);
    assert_eq!(texts(&drawing, "label:").matches("NoExecute").count(), 3);
}

#[test]
fn a_node_passes_the_rate_limiter_before_its_box_shows_the_taint() {
    let (story, mut clip) = (example_story("two-outages"), Clip::default());
    let (from, to) = (
        event_index(&story, "tainted", 2),
        event_index(&story, "tainted", 3),
    );
    story.animate(&mut clip, from, to, DESKTOP, Lang::En);
    let stage = |drawing: Drawing| {
        let limiter_x = groups(&drawing, "gate:1").next().unwrap().x;
        let is_in_limiter =
            groups(&drawing, "queued:").any(|node| (limiter_x..limiter_x + 60.0).contains(&node.x));
        (
            is_in_limiter,
            groups(&drawing, "queued:").count(),
            texts(&drawing, "label:").matches("NoExecute").count(),
        )
    };
    let mut stages: Vec<_> = clip.drawings().map(stage).collect();
    stages.dedup();
    assert_eq!(
        stages,
        [(false, 7, 3), (true, 7, 3), (false, 6, 3), (false, 6, 4)]
    );
}

#[test]
fn replacement_pods_are_drawn_as_soon_as_they_are_created() {
    let story = example_story("two-outages");
    let pod_count_at = |index| groups(&story.draw(index, Width::Wide, Lang::En), "pod:").count();
    assert_eq!(
        [0, event_index(&story, "created", 17)].map(pod_count_at),
        [54, 72]
    );
}

#[test]
fn a_stalled_cache_ages_while_the_live_leases_are_renewed() {
    let story = example_story("stale-breaker");
    let counts = ["cacheBehind", "breakerOpened", "breakerClosed", "nodeNotReady"]
        .map(|name| event_counts(&story, name).0);
    assert_eq!(counts, [1, 1, 1, 0]);
    let stale_drawing = story.draw_in_viewport(event_index(&story, "cacheBehind", 0), DESKTOP, Lang::En);
    assert_eq!(groups(&stale_drawing, "lease:").count(), 60);
    for lease in groups(&stale_drawing, "lease:") {
        let [
            _,
            Shape::Rect {
                width: live_width, ..
            },
            _,
            Shape::Rect {
                width: cached_width, ..
            },
        ] = lease.shapes[..]
        else {
            panic!("{lease:?}");
        };
        assert!(cached_width > 2.0 * live_width, "{lease:?}");
    }
    let breaker_drawing = story.draw(event_index(&story, "breakerOpened", 0), Width::Wide, Lang::En);
    assert_eq!(
        texts(&breaker_drawing, "breaker"),
        "Circuit breaker: health checks paused"
    );
}

#[test]
fn clips_are_short_and_end_with_the_drawing_of_their_event() {
    for name in ["two-outages", "stale-no-breaker"] {
        let story = example_story(name);
        for frame_pair in story.key_frames().windows(2) {
            let mut clip = Clip::default();
            story.animate(&mut clip, frame_pair[0], frame_pair[1], DESKTOP, Lang::En);
            assert!(
                clip.drawings().last() == Some(story.draw_in_viewport(frame_pair[1], DESKTOP, Lang::En)),
                "{name} {frame_pair:?}"
            );
            assert!(clip.duration_millis() <= 6_000, "{name} {frame_pair:?}");
        }
    }
}

#[test]
fn any_cluster_fits_the_width_of_its_viewport() {
    let phone = Viewport {
        width: 390.0,
        ..DESKTOP
    };
    for (zones, nodes_per_zone, pods_per_node) in [
        (1, 1, 0),
        (1, 3, 5),
        (2, 13, 40),
        (3, 100, 0),
        (9, 2, 1),
        (2, 101, 1),
    ] {
        let story = outage_story(zones, nodes_per_zone, pods_per_node);
        for viewport in [DESKTOP, phone, Width::Narrow.into(), Width::Wide.into()] {
            let drawing = story.draw_in_viewport(usize::MAX, viewport, Lang::En);
            assert_eq!(
                groups(&drawing, "Node ").count() as u32,
                if nodes_per_zone > 100 {
                    0
                } else {
                    zones * nodes_per_zone
                }
            );
            for (group, bounds) in drawing
                .groups
                .iter()
                .filter_map(|group| Some((group, group.bounds()?)))
            {
                let (right, bottom) = (
                    group.x + bounds.x + bounds.width,
                    group.y + bounds.y + bounds.height,
                );
                assert!(
                    right <= drawing.width && bottom <= drawing.height,
                    "{zones} {nodes_per_zone} {viewport:?} {}",
                    group.key
                );
            }
        }
    }
}

#[test]
fn a_refused_request_reaches_the_gate_of_its_budget_and_returns() {
    let (story, mut clip) = (example_story("blocked-drain"), Clip::default());
    story.animate(
        &mut clip,
        0,
        event_index(&story, "evictionRefused", 0),
        DESKTOP,
        Lang::En,
    );
    let sending = clip
        .drawings()
        .rfind(|drawing| groups(drawing, "request:").count() == 1)
        .unwrap();
    let [request, gate] = ["request:", "budget-gate:0"].map(|key| groups(&sending, key).next().unwrap().y);
    assert_eq!(request, gate);
    let refused = clip.drawings().next_back().unwrap();
    assert!(texts(&refused, "budget:0").starts_with("0 allowed: refuses web-a|Budget|web-budget"));
    assert!(texts(&refused, "pod:").contains("web-a|Blocks the drain"));
    assert_eq!(
        texts(&refused, "retry:"),
        "It is blocked, and tries again in 5 s."
    );
    assert_eq!(groups(&refused, "limiter:").count(), 0, "no node fails");
}

#[test]
fn zones_budgets_taints_and_a_drain_share_one_picture_at_every_size() {
    for nodes_per_zone in [1, 6, 60, 210] {
        let budget = json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "all", "namespace": "default"},
            "spec": {"minAvailable": 2 * nodes_per_zone, "selector": {}}});
        let taint = json!({"kind": "Node", "name": "extra", "type": "merge", "spec": {"taints": [{"key": "gpu", "effect": "NoSchedule"}]}});
        let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "extra", "labels": {"topology.kubernetes.io/zone": "zone-b"}},
            "status": {"conditions": [{"type": "Ready", "status": "True"}]}});
        let drained = if nodes_per_zone < 100 {
            "zone-a-01"
        } else {
            "zone-a-001"
        };
        let scenario = json!({
            "kubeloupe": "v1", "controllers": ["kubelet", "nodelifecycle", "tainteviction"], "objects": [budget, node],
            "generate": {"zones": 2, "nodesPerZone": nodes_per_zone, "podsPerNode": 1},
            "actions": [{"patch": taint}, {"drain": {"node": drained, "force": true}}], "until": "2s",
        });
        let story = Story::open(
            ScenarioFile::new("all.json", scenario.to_string()),
            Lens::Nodes.into(),
        )
        .unwrap();
        for viewport in [
            DESKTOP,
            Viewport {
                width: 390.0,
                ..DESKTOP
            },
            Width::Narrow.into(),
            Width::Wide.into(),
        ] {
            let drawing = story.draw_in_viewport(usize::MAX, viewport, Lang::En);
            crate::pictures::legibility::assert_legible(&drawing, 12.0);
            assert_eq!(texts(&drawing, "name:"), "zone-a|zone-b");
            assert!(texts(&drawing, "budget:").starts_with("0 allowed"));
            assert_eq!(
                texts(&drawing, "eviction:"),
                format!("{drained}-pod-1|refused (429)")
            );
            assert!(
                groups(&drawing, "Node extra")
                    .all(|node| node.label.as_deref() == Some("extra: Ready, gpu:NoSchedule"))
            );
        }
    }
}
