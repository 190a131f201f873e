//! What the picture shows for a preview, and how it marks objects.

use super::*;
use crate::lenses::deletion::marks::{Phase, effects, mark_of};
use crate::lenses::deletion::panel::short_reason;
use kubeloupe_core::sim::World;
use kubeloupe_figures::figure::{DeletionPicture, Drawing, Overlays, Playback, Scope, Step, Viewport};
use kubeloupe_figures::picture::{Group, Shape};
use serde_json::json;
use std::collections::BTreeSet;

const DESKTOP: Viewport = Viewport {
    width: 1280.0,
    height: Some(460.0),
    interactive: true,
};

fn open_dump(path: &str) -> Opened {
    let mut bytes = std::fs::read(format!("{}/../tests/dumps/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    if path.ends_with("gz") {
        bytes = std::io::read_to_string(flate2::read::GzDecoder::new(&bytes[..]))
            .unwrap()
            .into_bytes();
    }
    open(Inputs::one("dump.json", bytes))
}

fn outcomes_of(workspace: &Opened, targets: &[ObjectId], cascade: Cascade) -> Outcomes {
    let mut run = ImpactRun::new(workspace.forecast(targets, cascade));
    std::iter::repeat_with(|| workspace.advance(&mut run, 64))
        .flatten()
        .next()
        .unwrap()
}

/// Draws a scope as the presenter does.
fn draw(
    source: &Source,
    outcomes: &Outcomes,
    scope: Scope<'_>,
    step: Step<'_>,
    phase: Phase,
    start: &World,
) -> Drawing {
    let mut picture = DeletionPicture::default();
    picture.select(start, scope).unwrap();
    let overlays = Overlays {
        forecast: Some(&|uid| mark_of(&source.catalog, outcomes, phase, uid)),
        ..Overlays::default()
    };
    picture.draw(step, &overlays, DESKTOP, Lang::En)
}

/// The picture of an object before playback, with its deletion planned if `is_deleted`.
fn picture_of(
    workspace: &Opened,
    (kind, namespace, name): (&str, &str, &str),
    is_deleted: bool,
) -> (Drawing, Outcomes) {
    let (source, world) = (workspace.source(), workspace.initial_world());
    let id = source.catalog.find(kind, namespace, name).unwrap();
    let outcomes = outcomes_of(
        workspace,
        is_deleted.then_some(id).as_slice(),
        Cascade::Background,
    );
    let uid = source.catalog.get(id).identity.uid;
    let scope = Scope {
        roots: &[uid],
        target: is_deleted.then_some(uid),
        effects: &effects(&source.catalog, &outcomes).unwrap_or_default(),
        ..Scope::default()
    };
    (
        draw(
            source,
            &outcomes,
            scope,
            Step::before_playback(world),
            Phase::Start,
            world,
        ),
        outcomes,
    )
}

fn objects(drawing: &Drawing) -> impl Iterator<Item = &Group> {
    drawing
        .groups
        .iter()
        .filter(|group| group.key.starts_with("object:"))
}

/// The badge of each object that is or will be stuck, or is never collected.
fn stuck_marks(drawing: &Drawing) -> BTreeSet<String> {
    let marks = objects(drawing).filter_map(|group| {
        let mut parts = group.label.as_deref()?.split(", ").skip(1);
        let mark = parts.find(|part| part.contains("stuck") || part.contains("never"))?;
        Some(format!(
            "{}: {mark}",
            group.subject.as_deref()?.rsplit([' ', '/']).next()?
        ))
    });
    marks.collect()
}

#[test]
fn a_preview_is_a_named_tree_of_the_target_and_what_it_affects() {
    let workspace = open_dump("full-cluster/everything.json.gz");
    let catalog = &workspace.source().catalog;
    for (target, min_count) in [
        (("CustomResourceDefinition", "", "caches.cache.example.com"), 13),
        (("Node", "", "worker-1"), 10),
        (("StatefulSet", "db", "redis"), 8),
        (("Service", "db", "postgres"), 3),
    ] {
        let (drawing, outcomes) = picture_of(&workspace, target, true);
        let drawn = BTreeSet::from_iter(objects(&drawing).map(|group| &group.key["object:".len()..]));
        let deleted = outcomes.marks().filter(|&(id, mark)| {
            matches!(mark, Mark::Deleted | Mark::Changed) && !outcomes.verdict(id).unwrap().anyway
        });
        let deleted = BTreeSet::from_iter(deleted.map(|(id, _)| catalog.text(catalog.get(id).identity.uid)));
        assert!(deleted.len() >= min_count, "{target:?}: {}", deleted.len());
        assert_eq!(drawn, deleted, "{target:?}");
        assert_eq!(Some(drawing.height), DESKTOP.height, "{target:?}");

        for group in objects(&drawing) {
            let (subject, uid) = (group.subject.as_deref().unwrap(), &group.key["object:".len()..]);
            let first = objects(&drawing).next().unwrap();
            assert!(
                first.subject.as_ref().unwrap().starts_with(target.0)
                    && first.subject.as_ref().unwrap().ends_with(target.2)
            );
            let is_edge_to_it =
                |edge: &Group| edge.key.starts_with("edge:") && edge.key.split(':').nth(2) == Some(uid);
            assert!(
                group == first || first.y < group.y && drawing.groups.iter().any(is_edge_to_it),
                "{subject}"
            );
            let texts = group.shapes.iter().filter_map(|shape| match shape {
                Shape::Text { text, .. } => Some(text.as_str()),
                _ => None,
            });
            let text = Vec::from_iter(texts).join(" ");
            assert!(text.contains(&subject[subject.len() - 3..]), "{subject}: {text}");
            if let Some((namespace, _)) = subject.split_once(' ').unwrap().1.split_once('/') {
                assert!(
                    !target.1.is_empty() || text.contains(namespace),
                    "{subject}: {text}"
                );
            }
        }
    }
}

#[test]
fn objects_that_are_already_stuck_say_so_and_root_blockers_are_marked() {
    let workspace = open_dump("stuck-cluster/everything.json");
    let catalog = &workspace.source().catalog;
    let orders = catalog
        .objects()
        .find(|&id| (catalog.kind_of(id), catalog.name_of(id)) == ("Database", "orders"));
    let (drawing, _) = picture_of(
        &workspace,
        ("Database", catalog.namespace_of(orders.unwrap()), "orders"),
        false,
    );
    let expected = [
        "data-pg-0: stuck",
        "data-pg-1: stuck",
        "data-pg-2: stuck",
        "orders-admin: never collected",
        "orders-lock: stuck: root blocker",
        "orders: stuck: root blocker",
        "pg-0: stuck: root blocker",
        "pg-1: stuck: root blocker",
        "pg-2: stuck: root blocker",
        "pg: stuck",
    ];
    assert_eq!(Vec::from_iter(stuck_marks(&drawing)), expected);
}

fn labels(drawing: &Drawing) -> Vec<&str> {
    objects(drawing)
        .filter_map(|group| group.label.as_deref())
        .collect()
}

#[test]
fn an_unavailable_api_is_a_cause_of_a_stuck_namespace() {
    let mut workspace = open_sample(Sample::STUCK);
    let source = workspace.source().clone();
    let namespace = source.catalog.find("Namespace", "", "team-x").unwrap();
    let reason = |outcomes: &Outcomes| {
        let verdict = outcomes.verdict(namespace).unwrap();
        short_reason(
            Lang::En,
            &source.catalog,
            outcomes,
            verdict,
            ObjectStatus::Deleted,
        )
    };
    let (content, api) = (
        "the remaining objects",
        "the unavailable API broken.example.com/v1beta1",
    );
    let (drawing, outcomes) = picture_of(&workspace, ("Namespace", "", "team-x"), false);
    assert!(
        labels(&drawing).contains(&"APIService v1beta1.broken.example.com, Unavailable"),
        "{:?}",
        labels(&drawing)
    );
    assert_eq!(
        Vec::from_iter(stuck_marks(&drawing)),
        ["held: stuck: root blocker", "team-x: stuck"]
    );
    assert!(reason(&outcomes).contains(content) && reason(&outcomes).contains(api));

    // Either fix alone leaves the Namespace waiting for the other cause.
    let findings = workspace.findings().unwrap().clone();
    for (title, remaining, fixed) in [
        ("example.com/backup", api, content),
        ("broken.example.com", content, api),
    ] {
        workspace = open_sample(Sample::STUCK);
        let outcomes = fixes::fix(&mut workspace, &findings.findings, title).outcomes;
        let uid = source.catalog.get(namespace).identity.uid;
        assert_eq!(
            mark_of(&source.catalog, &outcomes, Phase::End, uid),
            Some(kubeloupe_figures::figure::Forecast::Stuck {
                is_root_blocker: false
            })
        );
        let reason = reason(&outcomes);
        assert!(
            reason.contains(remaining) && !reason.contains(fixed),
            "{title}: {reason}"
        );
    }
}

#[test]
fn every_object_that_a_preview_counts_as_changed_is_marked() {
    let workspace = open_full_dump();
    for target in [("StatefulSet", "db", "queue"), ("Namespace", "", "db")] {
        let (drawing, outcomes) = picture_of(&workspace, target, true);
        let marked = labels(&drawing)
            .into_iter()
            .filter(|label| label.contains("will change"));
        let (phrase, line) = (
            format!(" {} changed", marked.count()),
            Vec::from_iter(
                Totals::of(&outcomes)
                    .phrases(Lang::En)
                    .into_iter()
                    .map(|phrase| phrase.1),
            )
            .join(", "),
        );
        assert!(line.contains(&phrase), "{target:?}: {line}, but{phrase}");
    }
}

#[test]
fn only_a_volume_that_the_verdict_counts_is_marked_as_lost() {
    let workspace = open_full_dump();
    for (target, is_lost) in [
        (("Node", "", "worker-1"), false),
        (("StatefulSet", "db", "redis"), true),
    ] {
        let (_, outcomes) = picture_of(&workspace, target, true);
        let mut verdicts = outcomes.impact.forecast.verdicts.iter();
        assert!(verdicts.clone().any(|verdict| verdict.destroys_data()));
        assert_eq!(verdicts.any(|verdict| outcomes.loses_data(verdict)), is_lost);
    }
}

#[test]
fn marks_of_random_drawings_agree_with_the_end_of_the_run() {
    let mut state = 7_u64;
    let mut below = |limit: usize| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % limit
    };
    let mut seen_marks = BTreeSet::new();
    for round in 0..40 {
        let count = 2 + below(6);
        let items = Vec::from_iter((0..count).map(|index| {
            let owners = BTreeSet::from_iter((0..below(3)).map(|_| format!("o{}", below(count))));
            let reference = |name| json!({"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": name, "blockOwnerDeletion": true});
            let (name, finalizers) = (format!("o{index}"), &["example.com/hold"][..below(3) / 2]);
            json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"namespace": "x", "name": name, "uid": name,
                "finalizers": finalizers, "ownerReferences": Vec::from_iter(owners.iter().map(reference))}})
        }));
        let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
        let mut workspace = open(Inputs::one("drawing.json", list.to_string().into_bytes()));
        let (source, start) = (workspace.source().clone(), workspace.initial_world().clone());
        let marks = |outcomes: &Outcomes, step: Step<'_>, phase| {
            stuck_marks(&draw(&source, outcomes, Scope::default(), step, phase, &start))
        };
        let idle = marks(
            &outcomes_of(&workspace, &[], Cascade::Background),
            Step::before_playback(&start),
            Phase::Start,
        );
        assert!(
            idle.iter().all(|mark| mark.ends_with(": never collected")),
            "round {round}: {idle:?}"
        );

        let (target, cascade) = (
            source.catalog.find("ConfigMap", "x", "o0").unwrap(),
            Cascade::ALL[round % 3],
        );
        let outcomes = outcomes_of(&workspace, &[target], cascade);
        let before = marks(&outcomes, Step::before_playback(&start), Phase::Start);
        workspace.start_deletion(&[target], cascade);
        play_to_end(&mut workspace);
        let after = workspace
            .play(|run| marks(&outcomes, Playback::step(run), Phase::End))
            .unwrap();
        assert!(
            before.iter().all(|mark| !mark.contains(": stuck")),
            "round {round}: {before:?}"
        );
        assert_eq!(
            after,
            before.iter().map(|mark| mark.replace("will be ", "")).collect(),
            "round {round}"
        );

        let world = workspace.world();
        let terminating = world.api().objects().filter(|object| object.meta.is_deleting());
        let expected = terminating.map(|object| {
            let names = &world.cluster().names;
            let is_held = object
                .meta
                .finalizers
                .iter()
                .any(|&name| names.text(name) == "example.com/hold");
            format!(
                "{}: stuck{}",
                names.text(object.meta.name),
                if is_held { ": root blocker" } else { "" }
            )
        });
        let stuck = after.iter().filter(|mark| mark.contains("stuck")).cloned();
        assert_eq!(BTreeSet::from_iter(stuck), expected.collect(), "round {round}");
        seen_marks.extend(after.iter().map(|mark| mark[4..].to_owned()));
    }
    assert_eq!(
        Vec::from_iter(seen_marks),
        ["never collected", "stuck", "stuck: root blocker"]
    );
}

#[test]
fn positions_are_kept_in_links_and_in_stored_drawings() {
    let mut workspace = open_sample(Sample::SHOP);
    let positions = json!([["uid-1", 2500, 400], ["uid-2", 7000, 12000]]);
    let mut shared = workspace.shared();
    let content = |shared: &SharedCluster| {
        let saved = SavedState {
            minor: Some(37),
            cluster: Some(shared.clone()),
            ..SavedState::default()
        };
        saved.to_json().unwrap()
    };
    let read = |content: &serde_json::Value| Some(SavedState::from_json(content)?.cluster?.positions);
    assert_eq!(content(&shared).get("positions"), None);
    assert!(read(&content(&shared)).unwrap().is_empty());
    shared.positions = serde_json::from_value(positions.clone()).unwrap();
    assert_eq!(json!(read(&content(&shared))), positions);
    shared.scenario["sample"] = Sample::SHOP.slug.into();
    assert_eq!(json!(read(&content(&shared))), positions);
    for invalid in [
        json!(7),
        json!([["uid-1", -1, 0]]),
        json!(vec![("uid-1", 0, 0); 201]),
    ] {
        let mut content = content(&shared);
        content["positions"] = invalid;
        assert_eq!(read(&content), None);
    }

    let text = StoredDrawing::new(
        SavedState {
            minor: Some(37),
            cluster: Some(shared),
            ..SavedState::default()
        },
        String::new(),
        1,
    )
    .text();
    let stored = crate::stored::read_drawing(&text.unwrap()).unwrap().0;
    assert_eq!(json!(stored.saved.cluster.unwrap().positions), positions);
}
