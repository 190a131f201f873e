//! Draws the sheet of symbols that opens `docs/pictures.md`.

use super::*;
use crate::figure::{Theme, themed_svg};
use crate::picture::{Drawing, EdgeStyle, Group, Pen, Point, Rect, Tone};
use kubeloupe_engine::lenses::PodSymbol;

const METRICS: BoxMetrics = BoxMetrics::new(12.0, 14.0, false);

fn section<'d>(drawing: &'d mut Drawing, title: &str, x: f64, y: f64) -> &'d mut Group {
    let group = drawing.group(title, x, y);
    group.text(centred_line(title, 0.0, -14.0, 13.0, Ink::Heading).bold());
    group
}

fn label(group: &mut Group, text: &str, x: f64, y: f64) {
    group.text(centred_line(text, x, y, 12.0, Ink::Heading).centred());
}

fn draw_pods(group: &mut Group) {
    use PodSymbol::{Failed, NotReady, Pending, Ready, Removed, Succeeded, Terminating};
    for (index, pod) in (0..).zip([Pending, NotReady, Ready, Terminating, Succeeded, Failed, Removed]) {
        let centre = Point::new(28.0 + 74.0 * f64::from(index), 18.0);
        match pod {
            Terminating => pod.draw_with_timer(group, centre, 17.0, 0.7),
            _ => pod.draw(group, centre, 17.0),
        }
        label(
            group,
            &format!("{pod:?}").replace("NotReady", "Not ready"),
            centre.x,
            50.0,
        );
    }
    let mut symbol = ObjectSymbol::new("Pod", "web-a", Tone::Plain);
    symbol.pod = Some(Ready);
    symbol.draw(
        group,
        Rect::new(520.0, 0.0, 110.0, METRICS.box_height(0)),
        METRICS,
    );
    for index in 0..12 {
        let centre = Point::new(
            652.0 + 15.0 * f64::from(index % 4),
            8.0 + 15.0 * f64::from(index / 4),
        );
        if index == 6 { Terminating } else { Ready }.draw(group, centre, 6.0);
    }
}

fn draw_kinds(group: &mut Group) {
    let kinds = "Deployment ReplicaSet StatefulSet DaemonSet Job CronJob ConfigMap Secret Service Ingress \
                 PersistentVolumeClaim PersistentVolume PodDisruptionBudget APIService ServiceAccount Other";
    for (index, kind) in (0..).zip(kinds.split(' ')) {
        let (x, y) = (180.0 * f64::from(index % 4), 16.0 + 38.0 * f64::from(index / 4));
        ObjectSymbol::new(kind, "", Tone::Plain).draw_icon(group, Point::new(x + 15.0, y), 30.0);
        group.text(centred_line(
            &kind.replace("Other", "Any other kind"),
            x + 37.0,
            y,
            12.0,
            Ink::Text,
        ));
    }
}

fn draw_states(group: &mut Group) {
    let rect = Rect::new(0.0, 0.0, 210.0, METRICS.box_height(1));
    let mut symbol = ObjectSymbol::new("Database", "orders", Tone::Stuck);
    symbol.state = Some(StateLabel::new("Terminating", Ink::Stuck, None));
    symbol.draw(group, rect, METRICS);
    draw_finalizer(group, METRICS.row(rect, 0), "example.com/backup", 12.0);
    label(group, "A finalizer is a lock", 105.0, 82.0);
    let mut symbol = ObjectSymbol::new("ReplicaSet", "web-1", Tone::Gone);
    symbol.state = Some(StateLabel::new("deleted", Ink::Virtual, None));
    symbol.draw(
        group,
        Rect::new(226.0, 0.0, 190.0, METRICS.box_height(0)),
        METRICS,
    );
    for (x, text) in [(480.0, "owner"), (570.0, "blocking owner"), (660.0, "uses")] {
        let line = [Point::new(x, 2.0), Point::new(x, 64.0)];
        let style = EdgeStyle {
            blocks: text == "blocking owner",
            dotted: text == "uses",
            ..EdgeStyle::default()
        };
        style.draw(&line, false, 1.0, group);
        label(group, text, x, 82.0);
    }
}

fn draw_places(group: &mut Group) {
    draw_zone(group, Rect::new(0.0, 0.0, 430.0, 134.0), None);
    group.text(centred_line("zone-a", 12.0, 17.0, 14.0, Ink::Text).bold());
    let nodes = [
        (None, "Ready"),
        (Some(WARNING), "Unknown"),
        (Some(BAD), "NoExecute taint"),
    ];
    for (index, (colours, text)) in (1..).zip(nodes) {
        let rect = Rect::new(140.0 * f64::from(index) - 130.0, 34.0, 130.0, 72.0);
        let node = NodeSymbol {
            colours,
            is_dashed: false,
            header_height: Some(26.0),
        };
        node.draw(group, rect);
        group.text(centred_line(&format!("node-{index}"), rect.x + 9.0, 47.0, 12.0, Ink::Text).bold());
        draw_heartbeat(group, Point::new(rect.right() - 18.0, 47.0), colours.is_none());
        for centre in [-18.0, 18.0].map(|x| Point::new(rect.centre().x + x, 83.0)) {
            match colours {
                None => PodSymbol::Ready.draw(group, centre, 13.0),
                Some(WARNING) => PodSymbol::NotReady.draw(group, centre, 13.0),
                Some(_) => PodSymbol::NotReady.draw_with_timer(group, centre, 13.0, 0.6),
            }
        }
        label(group, text, rect.centre().x, 120.0);
    }
    draw_namespace(group, Rect::new(460.0, 12.0, 240.0, 122.0), Tone::Plain);
    let tab = Rect::new(470.0, 0.0, tab_width("shop", 12.0), TAB_HEIGHT);
    draw_tab(
        group,
        tab,
        &ObjectSymbol::new("Namespace", "shop", Tone::Plain),
        12.0,
    );
    let rect = Rect::new(510.0, 52.0, 140.0, METRICS.box_height(0));
    ObjectSymbol::new("Secret", "tls", Tone::Plain).draw(group, rect, METRICS);
}

fn draw_actors(drawing: &mut Drawing, y: f64) {
    let group = section(drawing, "Actors and messages", 0.0, y);
    let messages = [
        ("DELETE", REQUEST, "request"),
        ("429", REFUSAL, "refusal"),
        ("ADDED", WATCH_EVENT, "watch event"),
    ];
    for (index, (text, colours, meaning)) in (0..).zip(messages) {
        let y = 18.0 + 36.0 * f64::from(index);
        Pill::new(text, 12.0, colours).draw(group, Point::new(500.0, y));
        group.text(centred_line(meaning, 548.0, y, 12.0, Ink::Heading));
    }
    let first = drawing.groups.len();
    let group = drawing.group("actor", 0.0, y);
    draw_actor(group, Rect::new(0.0, 0.0, 430.0, 108.0));
    draw_actor_title(group, Glyph::GEAR, "A controller", Point::new(12.0, 19.0), 13.0);
    draw_well(group, Rect::new(10.0, 38.0, 410.0, 60.0), false);
    Check::new(Mark::Passed, "What it has done", "").draw(drawing.group("done", 20.0, y + 55.0), 390.0, 12.0);
    Check::new(Mark::Current, "What it does now", "").draw(drawing.group("now", 20.0, y + 81.0), 390.0, 12.0);
    darken(&mut drawing.groups[first..]);
}

#[test]
fn the_manual_shows_the_current_symbols() {
    let mut drawing = Drawing::new(704.0, 714.0);
    draw_pods(section(&mut drawing, "A Pod, in each state and size", 0.0, 24.0));
    draw_kinds(section(&mut drawing, "Other kinds", 0.0, 124.0));
    draw_states(section(&mut drawing, "States and references", 0.0, 310.0));
    draw_places(section(
        &mut drawing,
        "A zone, node or namespace contains what is in it",
        0.0,
        436.0,
    ));
    draw_actors(&mut drawing, 606.0);
    let svg = themed_svg(drawing, "The symbols of all pictures", Theme::Auto);
    expect_test::expect_file!["../../../../docs/figures/symbols.svg"].assert_eq(&svg);
}
