//! The drawings and animations of the view that shows a ReplicaSet controller's expectations. A [`Story`] is a finished
//! run of a scenario, and its key frames are the events that a figure shows.

use crate::common::example_story;
use crate::pictures::legibility::assert_legible;
use kubeloupe_engine::examples::Example;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_figures::figure::{Drawing, Story, Viewport, Width};
use kubeloupe_figures::picture::{Clip, Group, Shape};
use kubeloupe_formats::text::Lang;

fn key_frame_index(story: &Story, event_name: &str) -> usize {
    let mut events = story.events().iter();
    events
        .position(|event| event.name == event_name && event.important)
        .unwrap()
}

fn draw_key_frame(story: &Story, event_name: &str) -> Drawing {
    story.draw(key_frame_index(story, event_name), Width::Wide, Lang::En)
}

/// The groups of shapes of the first run whose keys have this prefix. Each key starts with the index of its run.
fn groups<'d>(drawing: &'d Drawing, prefix: &str) -> Vec<&'d Group> {
    let prefix = format!("0:{prefix}");
    drawing
        .groups
        .iter()
        .filter(|group| group.key.starts_with(&prefix))
        .collect()
}

/// The texts of the groups whose keys have this prefix, joined by `|`.
fn group_texts(drawing: &Drawing, prefix: &str) -> String {
    let shapes = groups(drawing, prefix)
        .into_iter()
        .flat_map(|group| &group.shapes);
    let texts = shapes.filter_map(|shape| match shape {
        Shape::Text { text, .. } => Some(text.as_str()),
        _ => None,
    });
    texts.collect::<Vec<_>>().join("|")
}

/// The successive texts of the groups with these key prefixes, during the animation between two key frames.
fn animation_states(story: &Story, from_event: &str, to_event: &str, prefixes: &[&str]) -> Vec<String> {
    let mut clip = Clip::default();
    story.animate(
        &mut clip,
        key_frame_index(story, from_event),
        key_frame_index(story, to_event),
        Width::Wide.into(),
        Lang::En,
    );
    let state =
        |drawing| Vec::from_iter(prefixes.iter().map(|prefix| group_texts(&drawing, prefix))).join(", ");
    let mut states: Vec<_> = clip.drawings().map(state).collect();
    states.dedup();
    states
}

#[test]
fn a_sync_waits_while_events_are_in_flight() {
    let story = example_story("behind");
    let prefixes = ["stored-count", "cached-count", "counter:0", "decision", "event:"];
    let state = |event_name| {
        prefixes
            .map(|prefix| group_texts(&draw_key_frame(&story, event_name), prefix))
            .join(", ")
    };
    assert_eq!(
        state("expectsCreations"),
        "0 Pods, 0 Pods, 3|creations, Create 3, "
    );
    assert_eq!(
        state("syncWaits"),
        "3 Pods, 0 Pods, 3|creations, Wait, ADD|ADD|ADD"
    );
    assert!(state("fulfilled").starts_with("3 Pods, 3 Pods, 0|creations"));
}

#[test]
fn batches_double_one_at_a_time_until_the_quota_rejects_requests() {
    let story = example_story("quota");
    let states = animation_states(
        &story,
        "fault",
        "batchFailed",
        &["request:", "stored-count", "rejected"],
    );
    let expected = [
        "POST, 0 Pods, ",
        "POST, 1 Pod, ",
        "POST ×3, 1 Pod, ",
        "POST ×3, 3 Pods, ",
        "POST ×7, 3 Pods, ",
        "POST ×7, 7 Pods, ",
        "POST ×15, 7 Pods, ",
        "POST ×15, 10 Pods, 5 rejected",
    ];
    assert_eq!(states[1..], expected);
    let drawing = draw_key_frame(&story, "batchFailed");
    assert_eq!(group_texts(&drawing, "batch:"), "1|2|4|8");
    assert_eq!(
        group_texts(&drawing, "totals"),
        "10 created, 5 rejected, 85 not sent"
    );
}

#[test]
fn an_event_reaches_the_cache_before_it_lowers_the_counter() {
    let story = example_story("behind");
    let states = animation_states(
        &story,
        "syncWaits",
        "fulfilled",
        &["cached-count", "observed", "counter:0"],
    );
    let expected = [
        "0 Pods, , 3|creations",
        "3 Pods, , 3|creations",
        "3 Pods, −3, 3|creations",
        "3 Pods, , 0|creations",
    ];
    assert_eq!(states, expected);
}

#[test]
fn a_lost_event_stays_visible_and_leads_to_an_extra_pod() {
    let story = example_story("lost-add");
    assert!(group_texts(&draw_key_frame(&story, "eventLost"), "event:").starts_with("lost|"));
    let expired_drawing = draw_key_frame(&story, "expired");
    assert_eq!(group_texts(&expired_drawing, "stored-count"), "4 Pods|1 too many");
    assert_eq!(group_texts(&expired_drawing, "check"), "Expectations expired");
    assert_eq!(
        group_texts(&draw_key_frame(&story, "terminating"), "request:"),
        "DELETE"
    );
    assert_eq!(group_texts(&draw_key_frame(&story, "end"), "event:"), "");
}

#[test]
fn hundreds_of_pods_are_aggregated() {
    let drawing = draw_key_frame(&example_story("burst"), "syncWaits");
    assert!(drawing.groups.len() < 50, "{}", drawing.groups.len());
    assert_eq!(group_texts(&drawing, "stored-count"), "500 Pods");
    assert_eq!(group_texts(&drawing, "batch:"), "1|2|4|8|16|32|64|128|245");
}

#[test]
fn every_clip_fits_its_viewport_and_ends_with_its_frame() {
    for example in Example::for_lens(Lens::Expectations) {
        let story = example_story(example.name);
        assert!(story.draw(0, Width::Narrow, Lang::En).height <= 480.0);
        for (width, height, interactive) in
            [(1280.0, 490.0, true), (390.0, 560.0, true), (400.0, 600.0, false)]
        {
            let viewport = Viewport {
                width,
                height: Some(height),
                interactive,
            };
            for frame_pair in story.key_frames().windows(2) {
                let mut clip = Clip::default();
                story.animate(&mut clip, frame_pair[0], frame_pair[1], viewport, Lang::En);
                assert!(clip.duration_millis() <= 5_500);
                assert_eq!(
                    clip.drawings().next_back(),
                    Some(story.draw_in_viewport(frame_pair[1], viewport, Lang::En))
                );
                for drawing in clip.drawings() {
                    assert!(drawing.height <= height, "{}: {}", example.name, drawing.height);
                    assert_legible(&drawing, 13.0);
                }
            }
        }
    }
}
