//! The toolbar's counts and the captions agree with the world at every step of random runs.

use super::*;
use kubeloupe_core::analyse::internal::ObjectOutcome;
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::internal::Random;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const FINALIZER: &str = "example.com/hold";
const POLICIES: [Cascade; 3] = [Cascade::Background, Cascade::Foreground, Cascade::Orphan];

/// The objects are named `o0`, `o1` and so on. Owners are random, and so can form cycles.
fn random_drawing(random: &mut Random) -> (Opened, Vec<ObjectId>) {
    let kinds: Vec<&str> = (0..3 + random.below(7))
        .map(|_| ["ConfigMap", "Pod"][random.below(2)])
        .collect();
    let mut object = |index: usize| {
        let owners: BTreeSet<usize> = (0..[0, 1, 1, 1, 1, 2][random.below(6)])
            .map(|_| [0, random.below(kinds.len())][random.below(2)])
            .filter(|&owner| owner != index)
            .collect();
        let reference = |owner: usize| {
            let (name, blocks) = (format!("o{owner}"), random.below(4) > 0);
            json!({ "apiVersion": "v1", "kind": kinds[owner], "name": name, "uid": name, "blockOwnerDeletion": blocks })
        };
        let (name, references) = (
            format!("o{index}"),
            owners.into_iter().map(reference).collect::<Value>(),
        );
        let finalizers = Vec::from_iter((random.below(5) == 0).then_some(FINALIZER));
        let metadata = json!({ "name": name, "namespace": "n", "uid": name, "ownerReferences": references, "finalizers": finalizers });
        let mut object = json!({ "apiVersion": "v1", "kind": kinds[index], "metadata": metadata });
        if kinds[index] == "Pod" {
            object["spec"] =
                json!({ "nodeName": "node", "terminationGracePeriodSeconds": 30 + 30 * random.below(2) });
            object["status"] = json!({ "phase": "Running" });
        }
        object
    };
    let items: Vec<Value> = (0..kinds.len()).map(&mut object).collect();
    let list = json!({ "apiVersion": "v1", "kind": "List", "items": items });
    let workspace = open(Inputs::one("drawing", list.to_string().into_bytes()));
    let find = |(index, kind)| {
        workspace
            .source()
            .catalog
            .find(kind, "n", &format!("o{index}"))
            .unwrap()
    };
    let ids = kinds.iter().copied().enumerate().map(find).collect();
    (workspace, ids)
}

/// Plays a deletion with up to three actions midway, and returns the outcomes that the toolbar counts.
fn random_run(random: &mut Random, workspace: &mut Opened, ids: &[ObjectId]) -> Rc<Outcomes> {
    let (target, cascade) = (
        ids[[0, random.below(ids.len())][random.below(2)]],
        POLICIES[random.below(3)],
    );
    let planned = forecast(workspace, target, cascade);
    workspace.start_deletion(&[target], cascade);
    for _ in 0..random.below(4) {
        let length = simulate(workspace, 0).length;
        seek(workspace, 1 + random.below(length));
        let [id, other] = [(); 2].map(|()| ids[random.below(ids.len())]);
        let action = match random.below(4) {
            0 => MenuAction::Delete(id, POLICIES[random.below(3)]),
            1 => MenuAction::Change(id, Change::AddFinalizer(FINALIZER.to_owned())),
            2 => MenuAction::Change(id, Change::RemoveFinalizer(FINALIZER.to_owned())),
            _ => MenuAction::Change(id, Change::AddOwner(owner_of(workspace.source(), other))),
        };
        // A rejected action changes nothing.
        let _ = perform(workspace, &action);
    }
    play_to_end(workspace);
    revise(workspace).map_or(Rc::new(planned), |revised| revised.outcomes)
}

/// The names of the drawn objects that exist, and of those that are Terminating.
fn names_in(world: &World) -> [BTreeSet<String>; 2] {
    [false, true].map(|only_terminating| {
        let objects = world.api().objects();
        let objects = objects.filter(|object| object.meta.is_deleting() || !only_terminating);
        let names = objects.map(|object| world.cluster().names.text(object.meta.name).to_owned());
        names.filter(|name| is_drawn(name)).collect()
    })
}

fn is_drawn(name: &str) -> bool {
    matches!(name.as_bytes(), [b'o', b'0'..=b'9'])
}

/// The first object that a caption names.
fn subject(caption: &str) -> &str {
    let mut words = caption.split([' ', ',', '.', ':']);
    words.find(|word| is_drawn(word)).expect(caption)
}

/// The number before `suffix`, or 0 if the text lacks it.
fn number_before(text: &str, suffix: &str) -> usize {
    let numbers = text
        .match_indices(suffix)
        .map(|(at, _)| text[..at].rsplit(' ').next());
    numbers.filter_map(|word| word?.parse::<usize>().ok()).sum()
}

#[test]
fn counts_and_captions_agree_with_the_world_at_every_step() {
    // What was checked at least once.
    let mut checked = BTreeSet::new();
    for seed in 0..150 {
        let random = &mut Random::new(seed);
        let (mut workspace, ids) = random_drawing(random);
        let outcomes = random_run(random, &mut workspace, &ids);
        let (totals, [remaining, stuck]) = (Totals::of(&outcomes), names_in(workspace.world()));
        let mut confirmed_pods = 0;
        for position in 0..=workspace.run().unwrap().length() {
            let frame = seek(&mut workspace, position);
            let [existing, terminating] = names_in(workspace.world());
            let (line, caption) = (
                totals.at(workspace.world()).line(Lang::En),
                narrate(&frame, Lang::En, false).text,
            );
            let place = format!("seed {seed}, step {position}: {line} / {caption}");
            let stuck_now = stuck.intersection(&terminating).count();
            assert_eq!(
                [" deleted", " stuck", " will be stuck"].map(|suffix| number_before(&line, suffix)),
                [ids.len() - remaining.len(), stuck_now, stuck.len() - stuck_now],
                "{place}"
            );
            assert_eq!(line.contains("stuck"), !stuck.is_empty(), "{place}");
            let mut check = |claim: &'static str, holds: &dyn Fn() -> bool| {
                if caption.contains(claim) {
                    assert!(holds(), "{place}");
                    checked.insert(claim);
                }
            };
            let is_gone = || !existing.contains(subject(&caption));
            let is_terminating = || terminating.contains(subject(&caption));
            check("The ConfigMap is gone.", &is_gone);
            check("the API server removes it", &is_gone);
            check("It is Terminating", &is_terminating);
            check("stays Terminating", &is_terminating);
            let blocking = || {
                let (world, owner) = (workspace.world(), subject(&caption));
                let references = world
                    .api()
                    .objects()
                    .flat_map(|object| &object.meta.owner_references);
                let blocking = references.filter(|reference| reference.blocks_owner_deletion());
                blocking
                    .filter(|reference| world.cluster().names.text(reference.uid) == owner)
                    .count()
            };
            check("with blockOwnerDeletion still", &|| {
                number_before(&caption, " dependent") <= blocking()
            });
            check("The graph is stale", &|| {
                number_before(&caption, " blocking dependent") > blocking()
            });
            check("A worker deletes", &|| is_gone() || is_terminating());
            check("removes it. The same has", &|| {
                number_before(&caption, " other Pods") == confirmed_pods
            });
            confirmed_pods += usize::from(caption.starts_with("The kubelet confirms"));
            let closing = caption.rsplit_once(" is stuck in Terminating");
            check("is stuck in Terminating", &|| {
                closing.is_some_and(|(before, _)| stuck.contains(before.rsplit(' ').next().unwrap()))
            });
            check("Finished", &|| {
                let deleted = number_before(&caption, " object was deleted")
                    + number_before(&caption, " objects were deleted");
                terminating.is_empty() && deleted == ids.len() - existing.len()
            });
            assert_eq!(
                closing.is_some() || caption.contains("Finished"),
                frame.is_end(),
                "{place}"
            );
            if assert_wait_is_true(&workspace, &frame, &place) {
                checked.insert("grace period");
            }
        }
    }
    assert_eq!(checked.len(), 11, "{checked:?}");
}

/// Checks the caption of the time between a step and the next. Returns whether it is about a grace period.
fn assert_wait_is_true(workspace: &Opened, frame: &Frame, place: &str) -> bool {
    let run = workspace.run().unwrap();
    let next = run
        .times()
        .get(frame.position + 1)
        .map(|&time| run.since_start(time));
    let [start, end] = [frame.time, next.unwrap_or(frame.time)].map(|time| time.0 as f64 / 1e9);
    if end - start < 1.0 {
        return false;
    }
    let caption = frame
        .wait_caption(Lang::En, f64::midpoint(start, end))
        .expect(place);
    if !caption.contains("grace period") {
        return false;
    }
    let world = workspace.world();
    let pods = world
        .api()
        .objects()
        .filter(|pod| pod.meta.is_deleting() && !pod.meta.grace_period_is_zero());
    let pods: Vec<&str> = pods
        .map(|pod| world.cluster().names.text(pod.meta.name))
        .collect();
    assert!(pods.contains(&subject(&caption)), "{place}: {caption}");
    assert_eq!(
        number_before(&caption, " other Pod") + 1,
        pods.len(),
        "{place}: {caption}"
    );
    true
}

#[test]
fn only_an_object_that_owns_itself_is_part_of_a_cycle() {
    let mut counts = [0, 0];
    for seed in 0..60 {
        let (workspace, ids) = random_drawing(&mut Random::new(seed));
        let mut run = ImpactRun::new(workspace.forecast(&[], Cascade::Background));
        let outcomes = std::iter::repeat_with(|| workspace.advance(&mut run, 64))
            .flatten()
            .next()
            .unwrap();
        let catalog = &workspace.source().catalog;
        for &id in &ids {
            let Some(verdict) = outcomes.verdict(id) else {
                continue;
            };
            assert_eq!(verdict.fate, ObjectOutcome::Uncollectable, "seed {seed}");
            // The owners that are 1, 2, ... references away.
            let owners_of = |level: &BTreeSet<ObjectId>| {
                Some(
                    level
                        .iter()
                        .flat_map(|&id| &catalog.get(id).owners)
                        .map(|link| link.owner)
                        .collect(),
                )
            };
            let mut levels = std::iter::successors(Some(BTreeSet::from([id])), owners_of)
                .skip(1)
                .take(ids.len());
            let owns_itself = levels.any(|level| level.contains(&id));
            assert_eq!(outcomes.is_in_cycle(catalog, id), owns_itself, "seed {seed}");
            counts[usize::from(owns_itself)] += 1;
        }
    }
    assert!(counts[0] > 0 && counts[1] > 0, "{counts:?}");
}
