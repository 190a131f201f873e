//! What every drawing must satisfy. Text is measured with the painter's estimate, and so without a font.

use kubeloupe_figures::picture::{Anchor, Drawing, Rect, Shape, text_width};
use std::collections::{BTreeMap, BTreeSet};

const STATES: [&str; 9] = [
    "Terminating",
    "Pending",
    "NotReady",
    "deleted",
    "Unavailable",
    "ImagePullBackOff",
    "CrashLoopBackOff",
    "FailedCreate",
    "Complete",
];

pub(crate) fn texts(drawing: &Drawing) -> Vec<(&str, f64)> {
    let shapes = drawing.groups.iter().flat_map(|group| &group.shapes);
    let texts = shapes.filter_map(|shape| match shape {
        Shape::Text { text, size, .. } => Some((text.as_str(), *size)),
        _ => None,
    });
    texts.collect()
}

/// The outline of each object, by UID.
pub(crate) fn boxes(drawing: &Drawing) -> BTreeMap<String, Rect> {
    let boxes = drawing.groups.iter().filter_map(|group| {
        let (uid, bounds) = (group.key.strip_prefix("object:")?, group.bounds()?);
        Some((
            uid.to_owned(),
            Rect::new(
                group.x + bounds.x,
                group.y + bounds.y,
                bounds.width,
                bounds.height,
            ),
        ))
    });
    boxes.collect()
}

/// The phrases from which more than a part of a name was cut.
pub(crate) fn cut_phrases(drawing: &Drawing) -> Vec<&str> {
    fn words(text: &str) -> impl Iterator<Item = &str> {
        let words = text.split(|c: char| c == ' ' || !c.is_ascii() && c != '…');
        words
            .map(|word| word.trim_matches(|c: char| c.is_ascii_punctuation()))
            .filter(|word| !word.is_empty())
    }
    let labels = drawing
        .groups
        .iter()
        .flat_map(|group| [&group.label, &group.subject])
        .flatten();
    let names = labels
        .flat_map(|label| words(label))
        .flat_map(|word| [word, word.rsplit('/').next().unwrap()]);
    let names = Vec::from_iter(
        names.filter(|word| word.chars().skip(1).any(char::is_uppercase) || word.contains(['-', '/', '.'])),
    );
    let is_cut = |word: &str| {
        word.split_once('…').is_some_and(|(head, tail)| {
            let is_whole = |name: &&str| name.starts_with(head) && name.ends_with(tail);
            word == "…" || !names.iter().any(is_whole)
        })
    };
    // A field's value, and the Go text that the hash view quotes, are not prose.
    let is_code = |text: &&str| text.contains(":(") || words(text).count() == 2 && text.contains(": ");
    let texts = texts(drawing)
        .into_iter()
        .map(|(text, _)| text)
        .filter(|text| !is_code(text));
    texts
        .filter(|text| {
            (words(text).count() > 1 || text.chars().any(|c| c > '\u{3000}')) && words(text).any(is_cut)
        })
        .collect()
}

pub(crate) fn assert_legible(drawing: &Drawing, min_font_size: f64) {
    let keys: BTreeSet<_> = drawing.groups.iter().map(|group| &group.key).collect();
    assert_eq!(keys.len(), drawing.groups.len(), "{keys:?}");
    for group in &drawing.groups {
        let drawing_bounds = Rect::new(-group.x, -group.y, drawing.width, drawing.height);
        assert!(
            group.bounds().is_none_or(|bounds| drawing_bounds.covers(&bounds)),
            "{group:?}"
        );
    }
    assert_eq!(cut_phrases(drawing), [""; 0], "a phrase is cut");
    for (text, size) in texts(drawing) {
        assert!(size >= min_font_size, "{text} is too small");
        let ends = text
            .split_once('…')
            .filter(|(head, tail)| !head.is_empty() && !tail.is_empty());
        let is_state = ends.is_some_and(|(head, tail)| {
            STATES
                .iter()
                .any(|state| state.starts_with(head) && state.ends_with(tail))
        });
        assert!(!is_state, "the state {text} is shortened");
    }
    let boxes = boxes(drawing);
    for (uid, rect) in &boxes {
        assert!(
            boxes
                .iter()
                .all(|(other, other_rect)| other == uid || !rect.intersects(other_rect)),
            "{uid} overlaps"
        );
    }
}

/// Asserts that no text leaves the drawing or its box, or touches other text or another object's box.
pub(crate) fn assert_text_is_clear(drawing: &Drawing, context: &str) {
    assert_legible(drawing, 13.0);
    let (boxes, mut earlier) = (boxes(drawing), Vec::<(Rect, &str)>::new());
    for group in &drawing.groups {
        for shape in &group.shapes {
            let Shape::Text {
                x,
                y,
                size,
                text,
                anchor,
                bold,
                mono,
                ..
            } = shape
            else {
                continue;
            };
            let width = match (mono, bold) {
                (true, _) => 0.6 * size * text.len() as f64,
                (_, true) => text_width(text, 1.1 * size),
                _ => text_width(text, *size),
            };
            let share = anchor.map_or(0.0, |anchor| if anchor == Anchor::Middle { 0.5 } else { 1.0 });
            let rect = Rect::new(
                group.x + x - share * width,
                group.y + y - 0.72 * size,
                width,
                0.9 * size,
            );
            let (rect, whole) = (
                rect.expanded(-0.6),
                Rect::new(0.0, 0.0, drawing.width, drawing.height),
            );
            assert!(whole.covers(&rect), "{context}: {text} is clipped");
            for (uid, outline) in &boxes {
                let is_placed = match group.key.strip_prefix("object:") == Some(uid) {
                    true => outline.covers(&rect),
                    // A request's pill lies on the border of its object.
                    false if group.key.starts_with("request:") => !outline.expanded(-5.0).intersects(&rect),
                    false => !outline.intersects(&rect),
                };
                assert!(
                    is_placed,
                    "{context}: {text} at {rect:?} crosses {uid} at {outline:?}"
                );
            }
            let overlapped = earlier.iter().find(|(other, _)| other.intersects(&rect));
            assert_eq!(overlapped, None, "{context}: {text} at {rect:?}");
            earlier.push((rect, text));
        }
    }
}
