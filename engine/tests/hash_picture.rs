//! The events and drawings of the figure that shows how a `pod-template-hash` is computed. A [`Story`] is a finished run
//! of a scenario.

use crate::common::example_story;
use kubeloupe_figures::figure::{Story, Width};
use kubeloupe_figures::picture::Shape;
use kubeloupe_formats::text::Lang;

/// The number of events with this name, and how many of them are important, and so get a frame of their own.
fn event_counts(story: &Story, name: &str) -> (usize, usize) {
    let events = || story.events().iter().filter(|event| event.name == name);
    (events().count(), events().filter(|event| event.important).count())
}

/// Asserts that the first frame with this name shows these texts. `|` separates adjacent texts.
fn assert_shows(story: &Story, name: &str, expected: &[&str]) {
    let index = story
        .events()
        .iter()
        .position(|event| event.name == name && event.important);
    let mut drawn_text = String::new();
    for group in story.draw(index.unwrap(), Width::Wide, Lang::En).groups {
        for shape in group.shapes {
            if let Shape::Text { text, .. } = shape {
                drawn_text += &format!("{text}|");
            }
        }
    }
    assert!(
        expected.iter().all(|text| drawn_text.contains(text)),
        "{name}: {drawn_text}"
    );
}

#[test]
fn the_figure_computes_the_replica_set_names_that_the_controller_uses() {
    let story = example_story("collision");
    let events_named = |name| story.events().iter().filter(move |event| event.name == name);
    let computed_subjects: Vec<_> = events_named("named")
        .map(|event| format!("ReplicaSet shop/{}", event.detail))
        .collect();
    let created_subjects: Vec<_> = events_named("created")
        .map(|event| event.subject.as_str())
        .collect();
    assert_eq!(
        computed_subjects,
        [created_subjects[0], created_subjects[0], created_subjects[1]]
    );
    assert_shows(
        &story,
        "collision",
        &[
            "image: web:v3",
            "Image:(string)web:v3",
            "collisionCount: 1",
            "web-|5669f7dd7f|already taken",
            "rs|AlreadyExists|web-5669f7dd7f",
        ],
    );

    let rollback_story = example_story("template-hash");
    assert_eq!(
        ["named", "reused"].map(|name| event_counts(&rollback_story, name).0),
        [2, 1]
    );
}
