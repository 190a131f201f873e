//! The picture in large and short stages.

use super::random::{LARGE, SHORT};
use super::{DESKTOP, PHONE, TestRun, boxes, config_map, object, owner_with_pods, texts};
use kubeloupe_figures::figure::Viewport;
use kubeloupe_figures::picture::{Point, Rect, Shape};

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
