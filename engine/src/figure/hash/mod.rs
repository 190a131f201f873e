//! The hash figure: a Deployment's template, its hash and its ReplicaSets.

mod events;
mod pipeline;

pub use pipeline::HashPipeline;

use super::painter::{FinishedRun, Painter, clock};
use super::parts::{GOOD, card, field, title};
use super::{FigureError, Width};
use crate::events::KeyEvent;
use crate::lens::Lens;
use crate::picture::{Drawing, Ink};
use events::{Frame, HashEvents};
use kubeloupe_core::hash::{form_of, prepare};
use kubeloupe_formats::scenario::with_actions;
use kubeloupe_formats::template::read_templates;
use kubeloupe_formats::{Source, limits::Limits, text::Lang};

/// One frame for each event.
struct HashPainter(Vec<Frame>);

/// The objects that a scenario file lists, creates or updates, as a JSON list.
pub fn scenario_objects(source: Source<'_>) -> Option<String> {
    let scenario = with_actions(source, Vec::new())?;
    let list = |field| scenario[field].as_array().into_iter().flatten();
    let written = list("actions").filter_map(|action| action.get("create").or(action.get("update")));
    serde_json::to_string(&list("objects").chain(written).collect::<Vec<_>>()).ok()
}

pub(super) fn painter(mut finished: FinishedRun<'_>) -> Result<impl Painter + use<>, FigureError> {
    let (file, mut log) = (finished.file, HashEvents::default());
    let source = |text| Source {
        name: &file.name,
        bytes: String::as_bytes(text),
    };
    let own = scenario_objects(source(&file.text));
    let objects = own
        .iter()
        .chain(file.files.values())
        .flat_map(|text| read_templates(&[source(text)], Limits::default()));
    log.templates.extend(objects.flatten().filter_map(|object| {
        let template = object.template.ok()?.without_hash_label();
        let prepared = prepare(&template, form_of(&template), finished.scenario.config.minor).ok()?;
        Some((prepared.content_digest(), template, prepared))
    }));
    finished.run.seek(0)?;
    log.observe((0, finished.run.world()));
    finished.replay(|step| log.record(step))?;
    let (events, mut frames): (Vec<_>, Vec<_>) = log.events.into_iter().unzip();
    let first = frames.first().ok_or(FigureError::NothingToShow(Lens::Hash))?;
    frames.insert(0, first.clone());
    finished.replace_events(
        |lang| tr!(lang, hash_event_start).into(),
        events.into_iter(),
        |lang| tr!(lang, hash_event_end, count = log.frame.sets.len()),
    );
    frames.push(log.frame);
    Ok(HashPainter(frames))
}

impl Painter for HashPainter {
    fn draw(&self, index: usize, event: &KeyEvent, viewport: super::Viewport, lang: Lang) -> Drawing {
        let width = if viewport.is_narrow() {
            Width::Narrow
        } else {
            Width::Wide
        };
        let (frame, width) = (&self.0[index], width.pixels());
        let mut drawing = Drawing::new(width, 0.0);
        clock(&mut drawing, event.time, lang);
        title(
            drawing.group("title", 0.0, 0.0),
            &frame.deployment,
            0.0,
            13.0,
            width - 90.0,
        );
        let top = frame.pipeline.draw(&mut drawing, 22.0, frame.stage, lang);
        let rows = self.0.iter().map(|frame| frame.sets.len()).max().unwrap_or(0);
        drawing.height = top;
        if rows > 0 {
            drawing.height += 26.0 + rows as f64 * 27.0;
            let (pen, heading) = (drawing.group("sets", 0.0, top), tr!(lang, hash_figure_sets));
            field(pen, (8.0, 20.0), width - 16.0, heading, "replicas", Ink::Heading);
        }
        for (row, set) in frame.sets.iter().enumerate() {
            let pen = drawing.group(set.subject.clone(), 0.0, top + 26.0 + row as f64 * 27.0);
            pen.describe(
                set.subject.clone(),
                format!("ReplicaSet {}, {}", set.name, set.image),
            );
            card(
                pen,
                width,
                24.0,
                if set.is_current && event.name != "template" {
                    GOOD
                } else {
                    (Ink::Border, Ink::Panel)
                },
            );
            let x = (width * 0.55).min(210.0).round();
            title(pen, &set.name, 8.0, 16.0, x - 12.0);
            field(
                pen,
                (x, 16.0),
                width - x - 8.0,
                &set.image,
                &set.replicas.to_string(),
                Ink::Text,
            );
        }
        drawing
    }
}
