//! Draws and animates the events of a scenario in the hash view.

use super::events::Frame;
use super::layout::Layout;
use super::replica_sets::draw_replica_sets;
use super::steps::{NAME_KEY, Progress, draw_steps};
use crate::figure::Viewport;
use crate::figure::painter::Painter;
use crate::picture::symbols::{ObjectSymbol, Pill, REQUEST, centred_line};
use crate::picture::{Clip, Drawing, Ink, Pen, Point, Rect, Tone, Transition, fit, text_width};
use kubeloupe_engine::lenses::events::KeyEvent;
use kubeloupe_engine::text::format_time;
use kubeloupe_formats::text::Lang;

/// The duration of the transition to one drawing, and the maximum duration of a whole animation, in milliseconds of
/// real time.
const TRANSITION_MS: u32 = 650;
const MAX_CLIP_MS: u32 = 4500;
/// If an animation spans more events than this, only the last ones are shown.
const MAX_ANIMATED_EVENTS: usize = 12;

pub(super) struct HashPainter {
    /// One frame for each event.
    pub frames: Vec<Frame>,
}

impl HashPainter {
    fn layout(&self, viewport: Viewport) -> Layout {
        Layout::new(
            viewport,
            self.frames.iter().map(|frame| frame.replica_sets.len()).max(),
        )
    }

    /// Draws the state before the event `index`, with a POST over the ReplicaSet that has the computed name.
    fn draw_request(
        &self,
        index: usize,
        events: &[KeyEvent],
        viewport: Viewport,
        lang: Lang,
    ) -> Option<Drawing> {
        let (frame, layout) = (&self.frames[index], self.layout(viewport));
        let target = frame
            .replica_sets
            .iter()
            .position(|replica_set| replica_set.name == frame.pipeline.name)?;
        let mut drawing = self.draw(index - 1, &events[index - 1], viewport, lang);
        let centre = layout.replica_sets[target].centre();
        let group = drawing.group("request", centre.x, centre.y).enter_from(NAME_KEY);
        Pill::new("POST", layout.font_size, REQUEST).draw(group, Point::default());
        Some(drawing)
    }
}

impl Painter for HashPainter {
    fn draw(&self, index: usize, event: &KeyEvent, viewport: Viewport, lang: Lang) -> Drawing {
        let (frame, layout) = (&self.frames[index], self.layout(viewport));
        let mut drawing = Drawing::new(layout.width, layout.height);
        let (panel, size, middle) = (layout.panel, layout.font_size + 1.0, layout.line_height / 2.0);
        let title = fit(&frame.deployment, size * 1.14, panel.width - 9.0 * size);
        let group = drawing.group("title", panel.x, 0.0);
        group.describe(&frame.deployment, &frame.deployment);
        group.rect(
            Rect::new(
                0.0,
                0.0,
                text_width(&title, size * 1.14) + 24.0,
                layout.line_height,
            ),
            0.0,
            None,
            None,
        );
        ObjectSymbol::new("Deployment", "", Tone::Plain).draw_icon(
            group,
            Point::new(10.0, middle),
            size + 2.0,
        );
        group.text(centred_line(&title, 24.0, middle, size, Ink::Text).bold());
        let time = format_time(lang, event.time);
        drawing
            .group("clock", panel.x + panel.width - 2.0, 0.0)
            .describe("", tr!(lang, figure_time, time = time))
            .text(
                centred_line(&time, 0.0, middle, layout.font_size, Ink::Heading)
                    .bold()
                    .right(),
            );
        draw_steps(&mut drawing, &frame.pipeline, frame.progress, &layout, lang);
        if self
            .frames
            .iter()
            .all(|frame| frame.pipeline.collision_count.is_none())
        {
            drawing.groups.retain(|group| !group.key.starts_with("collision"));
        }
        if let Some(template) = drawing.groups.iter_mut().find(|group| group.key == "template") {
            template.subject = Some(frame.deployment.clone());
        }
        draw_replica_sets(&mut drawing, frame, event.name == "template", &layout, lang);
        drawing
    }

    fn animate(
        &self,
        clip: &mut Clip,
        events: &[KeyEvent],
        (from, to): (usize, usize),
        viewport: Viewport,
        lang: Lang,
    ) {
        let first = (from + 1).max(to.saturating_sub(MAX_ANIMATED_EVENTS)).min(to);
        let mut keyframes = Vec::new();
        for (index, event) in events.iter().enumerate().take(to + 1).skip(first) {
            let is_request = event.name == "created" || self.frames[index].progress == Progress::Collided;
            if is_request && index > from {
                keyframes.extend(
                    self.draw_request(index, events, viewport, lang)
                        .map(|drawing| (drawing, event, false)),
                );
            }
            keyframes.push((
                self.draw(index, event, viewport, lang),
                event,
                index > from && event.name != "end",
            ));
        }
        let transition = Transition::Change(TRANSITION_MS.min(MAX_CLIP_MS / keyframes.len() as u32));
        for (drawing, event, is_stop) in keyframes {
            clip.push(drawing, transition, event.position, event.time);
            if let Some(keyframe) = clip.keyframes_mut().last_mut().filter(|_| is_stop) {
                keyframe.event = Some(event.title(lang));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::figure::{Story, Viewport};
    use crate::picture::{Clip, Rect, Shape};
    use kubeloupe_engine::examples::Example;
    use kubeloupe_engine::lenses::Lens;
    use kubeloupe_formats::text::Lang;

    fn collision_story() -> Story {
        let example = Example::find("collision").unwrap();
        Story::open(example.file(), Lens::Hash.into()).unwrap()
    }

    fn viewport(width: f64, height: f64) -> Viewport {
        Viewport {
            width,
            height: Some(height),
            interactive: false,
        }
    }

    #[test]
    fn drawing_fills_its_viewport_with_legible_text() {
        let story = collision_story();
        for (width, height) in [(360.0, 560.0), (560.0, 480.0), (860.0, 600.0), (1900.0, 1000.0)] {
            for event in 0..story.events().len() {
                let drawing = story.draw_in_viewport(event, viewport(width, height), Lang::En);
                assert_eq!((drawing.width, drawing.height), (width, height));
                for group in &drawing.groups {
                    let viewport_rect = Rect::new(-group.x, -group.y, width, height);
                    assert!(
                        group.bounds().is_none_or(|bounds| viewport_rect.covers(&bounds)),
                        "{group:?}"
                    );
                    let is_small = |shape: &Shape| matches!(shape, Shape::Text { size, .. } if *size < 13.0);
                    assert!(!group.shapes.iter().any(is_small), "{group:?}");
                }
            }
        }
    }

    #[test]
    fn collision_animation_shows_the_create_request_and_then_the_collision() {
        let (story, viewport, mut clip) = (collision_story(), viewport(860.0, 600.0), Clip::default());
        let collision = story
            .events()
            .iter()
            .position(|event| event.name == "collision")
            .unwrap();
        story.animate(&mut clip, collision - 1, collision, viewport, Lang::En);
        let has_request: Vec<_> = clip
            .drawings()
            .map(|drawing| drawing.groups.iter().any(|group| group.key == "request"))
            .collect();
        assert_eq!(has_request, [true, false]);
        assert_eq!(
            clip.drawings().next_back(),
            Some(story.draw_in_viewport(collision, viewport, Lang::En))
        );
    }
}
