//! The picture in large and short stages, and as a list.

use super::random::{LARGE, SHORT, assert_text_is_clear};
use super::{DESKTOP, PHONE, TestRun, boxes, config_map, object, owner_with_pods, texts};
use kubeloupe_engine::figure::{Overlays, Playback, Viewport};
use kubeloupe_engine::picture::{Point, Rect, Shape};
use kubeloupe_formats::text::Lang;
use serde_json::json;

#[test]
fn boxes_and_the_collector_grow_with_a_large_stage() {
    let run = TestRun::deleting_web(&owner_with_pods(2), "Background");
    let picture = run.picture(&[]).unwrap();
    let [small, large] = [DESKTOP, LARGE].map(|viewport| {
        let drawing = run.draw(&picture, viewport);
        let scale = viewport.width / drawing.width;
        assert!((0.0..2.0).contains(&(viewport.height.unwrap() - scale * drawing.height)));
        let collector = drawing.groups.iter().find(|group| group.key == "collector");
        [
            boxes(&drawing)["web"].width,
            collector.unwrap().bounds().unwrap().width,
        ]
        .map(|width| scale * width)
    });
    assert_eq!(large, small.map(|width| 1.5 * width));
}

#[test]
fn a_short_stage_shows_seven_names_and_the_collector_without_scrolling() {
    let mut objects = vec![config_map("web", &[]), config_map("api", &[])];
    objects.extend([
        config_map("shared", &["web", "api"]),
        config_map("web-1", &["web"]),
    ]);
    objects.extend(
        [("a", "web-1"), ("b", "web-1"), ("token", "api")].map(|(name, owner)| object("Pod", name, &[owner])),
    );
    let run = TestRun::deleting_web(&objects, "Background");
    let drawing = run.draw(&run.picture(&[]).unwrap(), SHORT);
    assert_eq!(Some(drawing.height), SHORT.height);
    let texts = texts(&drawing);
    for name in [
        "web",
        "api",
        "shared",
        "web-1",
        "a",
        "b",
        "token",
        "attemptToDelete",
        "Worker",
    ] {
        assert!(texts.iter().any(|(text, _)| *text == name), "{name}");
    }
}

#[test]
fn a_list_names_namespaces_and_keeps_edges_out_of_its_tiles() {
    let objects = Vec::from_iter((0..48).map(|number| {
        let owner = format!("object-{}", number % 3);
        let owners = if number < 3 { &[][..] } else { &[owner.as_str()] };
        let kind = ["ConfigMap", "Secret", "Service", "Pod"][number / 12];
        let mut object = object(kind, &format!("object-{number}"), owners);
        object["metadata"]["namespace"] = ["shop", "blog", "data"][number % 3].into();
        object
    }));
    let run = TestRun::new(&objects, json!([]));
    let picture = run.picture(&[]).unwrap();
    for number in 0..objects.len() {
        let overlays = Overlays {
            selected: Some(run.uid(&format!("object-{number}"))),
            ..Overlays::default()
        };
        let drawing = picture.draw(run.step(), &overlays, DESKTOP, Lang::En);
        assert_text_is_clear(&drawing, "list");
        assert!(texts(&drawing).iter().any(|(text, _)| *text == "Pod ×4 · shop"));
        let edges = drawing
            .groups
            .iter()
            .filter(|group| group.key.starts_with("edge:"));
        let mut point_count = 0;
        for shape in edges.flat_map(|group| &group.shapes) {
            let Shape::Path { d, fill: None, .. } = shape else {
                continue;
            };
            let numbers = Vec::from_iter(
                d.split(['M', 'C', ' '])
                    .filter_map(|text| text.parse::<f64>().ok()),
            );
            for pair in numbers.windows(4).step_by(2) {
                for t in (0..=20).map(|step| f64::from(step) / 20.0) {
                    let point = Point::new(
                        pair[0] + t * (pair[2] - pair[0]),
                        pair[1] + t * (pair[3] - pair[1]),
                    );
                    let mut tiles = drawing
                        .groups
                        .iter()
                        .filter(|group| group.key.starts_with("object:"));
                    let crossed = tiles.find(|tile| {
                        let inside = tile.bounds().unwrap().expanded(-1.0);
                        inside.contains(Point::new(point.x - tile.x, point.y - tile.y))
                    });
                    assert_eq!(crossed, None);
                    point_count += 1;
                }
            }
        }
        assert!(point_count > 0);
    }
}

#[test]
fn no_label_covers_an_arrowhead_or_the_middle_of_a_short_arrow() {
    let mut objects = vec![
        config_map("web", &[]),
        config_map("api", &[]),
        config_map("web-1", &["web"]),
    ];
    objects.extend([
        config_map("shared", &["web", "api"]),
        config_map("token", &["api"]),
    ]);
    objects.extend(["web-1-a", "web-1-b"].map(|name| object("Pod", name, &["web-1"])));
    let points = |d: &str| {
        let numbers = d.split(|c: char| c.is_alphabetic() || " ,".contains(c));
        let numbers = Vec::from_iter(numbers.filter_map(|number| number.parse::<f64>().ok()));
        Vec::from_iter(numbers.chunks(2).map(|pair| Point::new(pair[0], pair[1])))
    };
    let mut label_count = 0;
    for height in [300.0, 360.0, 480.0] {
        let viewport = Viewport {
            height: Some(height),
            ..PHONE
        };
        let clips = TestRun::deleting_web(&objects, "Foreground").clips(viewport);
        for drawing in clips.iter().filter_map(|clip| clip.drawings().last()) {
            let groups = |prefix: &'static str| {
                drawing
                    .groups
                    .iter()
                    .filter(move |group| group.key.starts_with(prefix))
            };
            for label in groups("label:") {
                label_count += 1;
                let rect = Rect {
                    x: label.x,
                    y: label.y,
                    ..label.bounds().unwrap()
                };
                for shape in groups("edge:").flat_map(|edge| &edge.shapes) {
                    let Shape::Path { d, fill, .. } = shape else {
                        continue;
                    };
                    let points = points(d);
                    let (first, last) = (points[0], points[points.len() - 1]);
                    let middle = Point::new(first.x.midpoint(last.x), first.y.midpoint(last.y));
                    let is_short = (first.x - last.x).hypot(first.y - last.y) < 2.0 * rect.height;
                    let is_hidden = match fill {
                        Some(_) => points.iter().any(|&point| rect.expanded(-2.0).contains(point)),
                        None => is_short && rect.contains(middle),
                    };
                    assert!(!is_hidden, "{} covers {d} at a height of {height}", label.key);
                }
            }
        }
    }
    assert!(label_count > 10, "{label_count} labels");
}
