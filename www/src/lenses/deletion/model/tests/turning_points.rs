//! In generated runs, each change of an object's fate has a row, and the header agrees with the closing caption.

use super::*;
use kubeloupe_core::apiserver::Change as Write;
use kubeloupe_core::sim::internal::Random;
use kubeloupe_core::sim::{Actor, Effect};
use kubeloupe_engine::kubectl;
use serde_json::json;

const COMMANDS: [&str; 10] = [
    "delete deploy web",
    "delete deploy web --cascade=orphan",
    "delete deploy web --cascade=foreground",
    "delete sts db",
    "delete sts db --cascade=orphan",
    "delete ns team",
    "delete pod db-0",
    "scale deploy web --replicas=5",
    "scale sts db --replicas=1",
    "set image deploy/web app=app:2",
];

fn cluster(random: &mut Random) -> Opened {
    let mut workload = |kind: &str, name: &str| {
        let template = json!({"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "app", "image": "app:1"}]}});
        json!({"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name, "namespace": "team"},
            "spec": {"replicas": 2 + random.below(3), "selector": {"matchLabels": {"app": name}}, "template": template}})
    };
    let items = [
        json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}}),
        json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings", "namespace": "team"}}),
        workload("Deployment", "web"),
        workload("StatefulSet", "db"),
    ];
    let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
    Opened::new(Start::of_manifests(&list.to_string(), false).unwrap())
}

/// The number before the first of `words` in `text`, or 0.
fn count_before(text: &str, words: &[&str]) -> usize {
    let counts = words.iter().filter_map(|word| {
        text.split_once(word)?
            .0
            .split_whitespace()
            .next_back()?
            .parse::<usize>()
            .ok()
    });
    counts.sum()
}

#[test]
fn every_change_of_fate_has_a_row_and_is_counted_alike() {
    for seed in 0..30 {
        let mut random = Random::new(seed);
        let mut workspace = cluster(&mut random);
        let commands = [COMMANDS[seed as usize % 10], COMMANDS[random.below(10)]];
        for command in commands {
            let wait = if command.starts_with("delete") {
                "--wait=false"
            } else {
                ""
            };
            let actions = kubectl::run(
                workspace.kubectl("team", Lang::En),
                &format!("kubectl {command} {wait}"),
            )
            .actions;
            if !actions.is_empty() {
                workspace.act(Operation::Requests(actions));
                play_to_end(&mut workspace);
            }
        }
        // After a single deletion, the header would be that of its forecast.
        workspace.act(Operation::Wait);
        play_to_end(&mut workspace);
        let header = Totals::of(&revise(&workspace).unwrap().outcomes).line(Lang::En);
        let run = workspace.run().unwrap();
        let (steps, length, cluster) = (
            run.key_steps().clone(),
            run.length(),
            run.world().cluster().clone(),
        );
        let end = steps.end_event(run.world(), length);
        for word in ["deleted", "created"] {
            let stated = count_before(
                end.caption(Lang::En),
                &[&format!("object was {word}"), &format!("objects were {word}")],
            );
            assert_eq!(
                count_before(&header, &[word]),
                stated,
                "{commands:?}: {header}; {}",
                end.caption(Lang::En)
            );
        }

        let rows = |position, words: &[&str]| -> usize {
            let titles = steps
                .summaries(Actor::Client, position, &cluster.names, Lang::En)
                .into_iter()
                .map(|row| row.0);
            titles
                .filter(|title| words.iter().any(|word| title.contains(word)))
                .map(|title| 1 + count_before(&title, &["other"]))
                .sum()
        };
        for position in 1..=length {
            let effects = seek(&mut workspace, position).effects;
            let changes = Vec::from_iter(effects.iter().filter_map(|effect| -> Option<&[&str]> {
                let Effect::Written {
                    change,
                    before,
                    after,
                    ..
                } = effect
                else {
                    return None;
                };
                Some(match (change, before) {
                    _ if cluster.is_bookkeeping(after) || cluster.is_implied(after) => return None,
                    (Write::Deleted, _) => &["removed", "deletes", "You delete"],
                    (_, None) => &["created", "You create"],
                    (_, Some(old))
                        if !old.meta.is_deleting()
                            && after.meta.is_deleting()
                            && !(after.meta.grace_period_is_zero() && after.meta.finalizers.is_empty()) =>
                    {
                        &["Terminating", "deletes", "You delete"]
                    }
                    (_, Some(old)) if old.meta.owner_references.len() > after.meta.owner_references.len() => {
                        &["reference"]
                    }
                    _ => return None,
                })
            }));
            for words in &changes {
                assert_eq!(
                    rows(position, words),
                    changes.iter().filter(|other| *other == words).count(),
                    "{commands:?} {position} {words:?}"
                );
                // Playback stops there, or at a later step that repeats it.
                let mut stops = (0..).map_while(|index| steps.position(index));
                assert!(
                    stops.any(|stop| stop >= position && rows(stop, words) > 0),
                    "{commands:?} {position} {words:?}"
                );
            }
        }
    }
}
