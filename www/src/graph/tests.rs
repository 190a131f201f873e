use super::*;
use crate::cluster::{ObjectId, Source};
use crate::lenses::deletion::model::{Opened, read_state};
use crate::state::Inputs;
use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use kubeloupe_figures::picture;
use kubeloupe_figures::picture::{Rect, Shape};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::rc::Rc;

fn object(kind: &str, namespace: &str, name: &str, owners: &[(&str, &str)]) -> Value {
    let api_version = |kind| {
        if matches!(kind, "Deployment" | "ReplicaSet") {
            "apps/v1"
        } else {
            "v1"
        }
    };
    let reference = |&(kind, name): &(_, _)| json!({ "apiVersion": api_version(kind), "kind": kind, "name": name, "uid": format!("{namespace}/{name}"), "blockOwnerDeletion": true });
    let owners: Vec<Value> = owners.iter().map(reference).collect();
    let metadata = json!({ "name": name, "namespace": namespace, "uid": format!("{namespace}/{name}"), "ownerReferences": owners });
    json!({ "apiVersion": api_version(kind), "kind": kind, "metadata": metadata })
}

fn read(items: &[Value]) -> Rc<Source> {
    let list = json!({ "apiVersion": "v1", "kind": "List", "items": items });
    Opened::of_state(read_state(Inputs::one("cluster", list.to_string().into_bytes())))
        .source()
        .clone()
}

/// Each namespace has Deployments with a ReplicaSet and Pods.
fn cluster(namespaces: usize, deployments: usize, pods: usize) -> Rc<Source> {
    let mut items = Vec::new();
    for index in 0..namespaces * deployments {
        let (namespace, app) = (
            format!("team-{}", index / deployments),
            format!("app-{}", index % deployments),
        );
        let set = format!("{app}-5d");
        items.push(object("Deployment", &namespace, &app, &[]));
        items.push(object("ReplicaSet", &namespace, &set, &[("Deployment", &app)]));
        items.extend((0..pods).map(|pod| {
            object(
                "Pod",
                &namespace,
                &format!("{set}-{pod}"),
                &[("ReplicaSet", &set)],
            )
        }));
    }
    read(&items)
}

fn scene(source: &Source, focus: &[ObjectId], expansion: &Expansion) -> Scene {
    run_to_completion(Scene::new(
        Graph::new(source, focus, expansion, None),
        source,
        Lang::En,
        &mut WorkBudget::default(),
    ))
}

fn plain_styles(scene: &Scene) -> Styles {
    let plain = |_| style::BoxStyle::new(picture::NodeStyle::default(), crate::cluster::Mark::Untouched, 1);
    Styles {
        boxes: scene.rects.iter().map(plain).collect(),
        edges: vec![picture::EdgeStyle::default(); scene.lines.len()],
        ..Styles::default()
    }
}

fn object_count(graph: &Graph) -> usize {
    graph
        .boxes
        .iter()
        .filter(|item| !item.expanded)
        .map(|item| item.total)
        .sum()
}

fn assert_no_overlaps(scene: &Scene) {
    let contains = |outer, inner| scene.graph.with_frames(inner).any(|index| index == outer);
    for (index, rect) in scene.rects.iter().enumerate() {
        let frame = scene.graph.boxes[index].frame;
        assert!(
            frame.is_none_or(|frame| scene.rects[frame].covers(rect)),
            "box {index} leaves its frame"
        );
        for other in scene.box_index.query(&rect.expanded(-1.0)) {
            assert!(
                contains(index, other) || contains(other, index),
                "box {index} overlaps box {other}"
            );
        }
    }
}

#[test]
fn replicas_are_one_box_with_a_count() {
    let source = cluster(1, 2, 200);
    let deployment = source.catalog.find("Deployment", "team-0", "app-0").unwrap();
    let graph = Graph::new(&source, &[deployment], &Expansion::UpTo(160), None);
    assert_eq!(
        graph.boxes.iter().map(|item| item.count).collect::<Vec<_>>(),
        [1, 1, 200]
    );
    let edges: Vec<_> = graph
        .edges
        .iter()
        .map(|edge| (edge.count, edge.blocks, edge.covered))
        .collect();
    assert_eq!(edges, [(1, true, false), (200, true, false)]);
}

#[test]
fn a_focus_brings_dependents_owners_and_namespace_contents_but_no_siblings() {
    let source = cluster(2, 2, 3);
    for (kind, namespace, name, expected) in [
        ("ReplicaSet", "team-0", "app-1-5d", 5),
        ("Pod", "team-0", "app-1-5d-0", 3),
        ("Namespace", "", "team-1", 11),
    ] {
        let focus = source.catalog.find(kind, namespace, name).unwrap();
        assert_eq!(
            object_count(&Graph::new(&source, &[focus], &Expansion::UpTo(160), None)),
            expected,
            "{kind}"
        );
    }
}

#[test]
fn the_whole_cluster_has_every_object_once_and_no_overlaps() {
    let source = cluster(3, 20, 30);
    for (expansion, boxes) in [(Expansion::UpTo(160), 4..=160), (Expansion::All, 1_920..=2_000)] {
        let scene = scene(&source, &[], &expansion);
        assert!(boxes.contains(&scene.rects.len()), "{}", scene.rects.len());
        assert_eq!(object_count(&scene.graph), source.catalog.entry_count());
        assert_no_overlaps(&scene);
    }
}

#[test]
fn revealing_an_object_expands_only_its_own_page() {
    let source = cluster(2, 3, 900);
    let pod = source.catalog.find("Pod", "team-1", "app-2-5d-777").unwrap();
    let graph = Graph::new(&source, &[], &Expansion::Only([].into()), Some(pod));
    let frame = graph.boxes[graph.index_of(Node::Object(pod)).unwrap()]
        .frame
        .unwrap();
    assert!(matches!(
        graph.boxes[frame].node,
        Node::Group(Group { page: 2, .. })
    ));
    assert!(graph.boxes.len() < 450, "{}", graph.boxes.len());
}

#[test]
fn expanding_everything_stops_at_the_limit() {
    let graph = Graph::new(&cluster(4, 60, 100), &[], &Expansion::All, None);
    assert!(graph.truncated && (MAX_BOXES - 500..=MAX_BOXES).contains(&graph.boxes.len()));
}

#[test]
fn cycles_and_absent_owners_are_drawn() {
    let owned = |name, owners: &[&'static str]| {
        object(
            "ConfigMap",
            "n",
            name,
            &owners
                .iter()
                .map(|&owner| ("ConfigMap", owner))
                .collect::<Vec<_>>(),
        )
    };
    let source = read(&[
        owned("a", &["b"]),
        owned("b", &["a"]),
        owned("c", &["c", "absent"]),
    ]);
    let scene = scene(&source, &[], &Expansion::All);
    assert_eq!(object_count(&scene.graph), 5, "the implied Namespace counts too");
    assert_eq!(scene.lines.iter().filter(|line| line.len() >= 2).count(), 4);
    assert_no_overlaps(&scene);
}

#[test]
fn clicks_and_arrow_keys_find_boxes() {
    let source = cluster(1, 1, 3);
    let scene = scene(
        &source,
        &[source.catalog.find("Deployment", "team-0", "app-0").unwrap()],
        &Expansion::All,
    );
    let Rect { x, y, .. } = scene.rects[1];
    assert_eq!(
        [5.0, -5.0].map(|by| scene.hit(picture::Point::new(x + by, y + by))),
        [Some(1), None]
    );
    let first_pod = scene.neighbour(1, Direction::Down).unwrap();
    let second_pod = scene.neighbour(first_pod, Direction::Right).unwrap();
    assert_eq!(scene.neighbour(first_pod, Direction::Left), None);
    assert_eq!(scene.neighbour(second_pod, Direction::Up), Some(1));
    assert_eq!(scene.neighbour(0, Direction::Up), None);
}

#[test]
fn only_visible_and_readable_names_are_painted() {
    let source = cluster(2, 20, 6);
    let scene = scene(&source, &[], &Expansion::All);
    let names = |rect, scale| {
        let mut pen = picture::Group::default();
        paint(
            &scene,
            &plain_styles(&scene),
            None,
            Region { rect, scale },
            &mut pen,
        );
        let is_name = |shape: &&Shape| matches!(shape, Shape::Text { text, .. } if text == "app-7");
        pen.shapes.iter().filter(is_name).count()
    };
    let deployment = source.catalog.find("Deployment", "team-0", "app-7").unwrap();
    let own = scene.rects[scene.graph.box_of(deployment).unwrap()];
    assert_eq!(
        [
            names(scene.bounds, 1.0),
            names(own, 1.0),
            names(scene.bounds, 0.05)
        ],
        [2, 1, 0]
    );
}

#[test]
fn every_namespace_is_named_at_every_zoom_level() {
    let (source, screen) = (
        cluster(9, 6, 4),
        picture::Size {
            width: 880.0,
            height: 440.0,
        },
    );
    let question = |name| {
        let namespace = source.catalog.find("Namespace", "", name).unwrap();
        Expansion::Only(namespaces_of_question(&source.catalog, &[namespace], None).unwrap())
    };
    for expansion in [Expansion::Only([].into()), question("team-4"), Expansion::All] {
        let scene = scene(&source, &[], &expansion);
        let scales = std::iter::successors(Some(Camera::min_scale(scene.bounds, screen)), |scale| {
            Some(scale * 1.3)
        });
        for scale in scales.take_while(|&scale| scale < 3.0) {
            let (mut pen, rect) = (picture::Group::default(), scene.bounds);
            paint(
                &scene,
                &plain_styles(&scene),
                None,
                Region { rect, scale },
                &mut pen,
            );
            for name in (0..9).map(|index| format!("team-{index}")) {
                let is_name =
                    |shape: &Shape| matches!(shape, Shape::Text { text, .. } if text.contains(&name));
                assert!(
                    pen.shapes.iter().any(is_name),
                    "{name} at {scale} with {expansion:?}"
                );
            }
        }
    }
}

#[test]
fn the_whole_cluster_expands_only_the_namespace_of_the_question() {
    let source = cluster(3, 2, 2);
    for (kind, namespace, name) in [("Namespace", "", "team-1"), ("Deployment", "team-1", "app-0")] {
        let subject = source.catalog.find(kind, namespace, name).unwrap();
        let groups = namespaces_of_question(&source.catalog, &[subject], None).unwrap();
        let graph = Graph::new(&source, &[], &Expansion::Only(groups), None);
        let expanded = graph
            .expanded
            .iter()
            .map(|group| source.catalog.text(group.key.name()));
        assert_eq!(expanded.collect::<Vec<_>>(), ["team-1"]);
    }
    assert_eq!(namespaces_of_question(&source.catalog, &[], None), None);
}

#[test]
fn the_view_fits_an_opened_group_beside_the_controls() {
    let source = cluster(9, 6, 4);
    let namespace = source.catalog.find("Namespace", "", "team-4").unwrap();
    let groups = namespaces_of_question(&source.catalog, &[namespace], None).unwrap();
    let [closed, open] = [[].into(), groups].map(|groups| scene(&source, &[], &Expansion::Only(groups)));
    let index = open.graph.boxes.iter().position(|item| item.expanded).unwrap();
    let closed_index = closed.graph.index_of(open.graph.boxes[index].node).unwrap();
    for (width, height) in [(880.0, 440.0), (390.0, 200.0), (390.0, 600.0)] {
        let screen = picture::Size { width, height };
        let free = Rect::new(0.0, 0.0, width - camera::CONTROLS_WIDTH, height);
        let whole = Camera::fit(closed.bounds, screen);
        assert!(free.covers(&whole.to_screen(closed.bounds)));

        let before = whole.to_screen(closed.rects[closed_index]);
        let camera = whole.after_toggle(&open, index, Some(before), screen).unwrap();
        let shown = camera.to_screen(open.rects[index]);
        assert!(free.covers(&shown), "{shown:?} in {free:?}");
        let share = (shown.width / free.width).max(shown.height / free.height);
        assert!(share > 0.75, "the group fills {share} of {free:?}");
        assert_eq!(
            camera.after_toggle(&closed, closed_index, Some(shown), screen),
            None
        );
    }
}

#[test]
fn headings_are_painted_over_the_arrows_on_their_own_background() {
    let scene = scene(&cluster(2, 2, 8), &[], &Expansion::All);
    for scale in [0.5, 1.0, 2.0] {
        let (mut pen, rect) = (picture::Group::default(), scene.bounds);
        paint(
            &scene,
            &plain_styles(&scene),
            None,
            Region { rect, scale },
            &mut pen,
        );
        let last_arrow = pen
            .shapes
            .iter()
            .rposition(|shape| matches!(shape, Shape::Path { .. }));
        let mut count = 0;
        for pair in pen.shapes[last_arrow.unwrap()..].windows(2) {
            if let Shape::Text { x, y, size, text, .. } = &pair[1]
                && text.starts_with('−')
            {
                let heading = Rect::new(
                    *x,
                    y - 0.7 * size,
                    picture::text_width(text, 1.1 * size),
                    0.8 * size,
                );
                let Shape::Rect {
                    x,
                    y,
                    width,
                    height,
                    fill: Some(_),
                    ..
                } = pair[0]
                else {
                    panic!("{text} has no background at {scale}");
                };
                assert!(Rect { x, y, width, height }.covers(&heading), "{text} at {scale}");
                count += 1;
            }
        }
        assert!(count >= 2, "{count} headings at {scale}");
    }
}
