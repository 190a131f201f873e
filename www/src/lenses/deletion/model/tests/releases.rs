//! Replays the links and stored states of each release.

use super::*;
use kubeloupe_core::versions::DEFAULT_MINOR;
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
fn counts(workspace: &Workspace, targets: &[ObjectId]) -> Map<String, Value> {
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
    assert_released_states(Lens::Deletion, |saved| {
        let shared = saved.cluster.unwrap();
        let position = &shared.saved_position;
        let (mut workspace, policy, counts) = match shared.scenario_file.clone() {
            Some(file) => (open_scenario(file), None, Map::new()),
            None => {
                let minor = shared.minor().unwrap_or(DEFAULT_MINOR);
                let parsed = read_for(Inputs::of_shared(&shared), minor).unwrap();
                let mut workspace = prepare(parsed.into_workspace_now());
                let targets = workspace.targets_of(&shared);
                let counts = counts(&workspace, &targets);
                if position.step.is_some() {
                    let deleted = if position.deletes { &targets[..] } else { &[] };
                    workspace.start_deletion(deleted, position.cascade).unwrap();
                }
                (workspace, Some(policy_name(position.cascade)), counts)
            }
        };
        let shown = position.step.map(|_| {
            let frame = replay_to(&mut workspace, position);
            json!({
                "step": frame.position.to_string(),
                "steps": frame.length.to_string(),
                "time": frame.time.0.to_string(),
                "digest": format!("{:032x}", digest(&workspace)),
            })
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
