//! Replays the links and stored states of each release.

use super::*;

use crate::stored::tests::{assert_released_states, of_link, restored};
use serde_json::{Map, Value, json};

fn policy_name(cascade: Cascade) -> &'static str {
    match cascade {
        Cascade::Background => "background",
        Cascade::Foreground => "foreground",
        Cascade::Orphan => "orphan",
        Cascade::ApiDefault => "default",
    }
}

/// The number of objects with each fate under each policy.
fn counts(workspace: &Opened, targets: &[ObjectId]) -> Map<String, Value> {
    let mut counts = Map::new();
    for cascade in Cascade::ALL {
        let outcomes = forecast_all(workspace, targets, cascade);
        for mark in [Mark::Deleted, Mark::Orphaned, Mark::Stuck] {
            let count = outcomes.counts.of(mark);
            if count > 0 {
                counts.insert(format!("{} {}", policy_name(cascade), mark.word()), count.into());
            }
        }
    }
    counts
}

#[test]
fn released_links_and_stored_states_open_in_the_same_state() {
    assert_released_states(Lens::Deletion, |stored| {
        let mut workspace = Opened::of_editor(restored(&stored));
        let shared = stored.saved.cluster.unwrap();
        let (policy, counts) = match shared.scenario_file {
            Some(_) => (None, Map::new()),
            None => (
                Some(policy_name(shared.cascade)),
                counts(&workspace, &shared.targets(workspace.source())),
            ),
        };
        let shown = workspace.run().map(|run| run.position()).map(|position| {
            let frame = simulate(&mut workspace, position);
            json!({ "time": frame.time.0.to_string() })
        });
        json!({
            "kubernetes": format!("1.{}", workspace.source().cluster.minor),
            "objects": workspace.source().catalog.object_count(),
            "policy": policy,
            "position": shown,
            "counts": counts,
        })
    });
}

#[test]
fn a_link_with_two_fixes_opens_at_its_end() {
    let link = include_str!("../../../../../../tests/compat/inputs/link-at-its-end.txt");
    let mut workspace = Opened::of_editor(restored(&of_link(link)));
    let position = workspace.run().unwrap().position();
    let frame = simulate(&mut workspace, position);
    assert_eq!(frame.position, frame.length);
    assert_eq!(frame.time.to_string(), "40.955s");
}
