//! The picture of a small cluster with budgets, a drain or memory pressure: a card of Pods for each node, a gate for
//! each budget, and a panel for whatever evicts.

mod budgets;
mod cards;
mod panel;

use crate::figure::Viewport;
use crate::nodes::NodeHistory;
use crate::nodes::evictions::EvictionSample;
use crate::nodes::history::Moment;
use crate::picture::symbols::{Colours, Pill};
use crate::picture::{Clip, Drawing, Ink, Line, Rect, Size, Transition};
use kubeloupe_core::object::{Duration, ObjectKey, Time};
use kubeloupe_formats::text::Lang;

const GAP: f64 = 10.0;
/// The panel stands beside the nodes in a picture of at least this width.
const TWO_COLUMN_WIDTH: f64 = 900.0;
/// An animation shows at most this many changes, and at most this many real milliseconds.
const MAX_CHANGES: usize = 10;
const MAX_MILLIS: u32 = 6_000;

/// The layout, which is the same for every moment of a run.
pub(super) struct EvictionPicture<'a> {
    history: &'a NodeHistory,
    lang: Lang,
    size: Size,
    is_interactive: bool,
    font_size: f64,
    cards: cards::Layout,
    budgets: Rect,
    panel: Option<panel::Layout>,
}

/// What one drawing shows.
struct Scene<'a> {
    picture: &'a EvictionPicture<'a>,
    sample: &'a EvictionSample,
    moment: Moment,
    lang: Lang,
}

impl<'a> EvictionPicture<'a> {
    pub(super) fn new(history: &'a NodeHistory, viewport: Viewport, lang: Lang) -> Self {
        let samples = || history.evictions.iter().map(|(_, sample)| sample);
        let has_panel =
            viewport.interactive || samples().any(|sample| sample.drain.is_some() || sample.memory.is_some());
        let margin = if viewport.width < 320.0 { 2.0 } else { GAP };
        let (top, full_width) = (
            if viewport.interactive { 4.0 } else { 24.0 },
            viewport.width - 2.0 * margin,
        );
        let panel_width = if has_panel && viewport.width >= TWO_COLUMN_WIDTH {
            (full_width * 0.34).round().min(480.0)
        } else {
            0.0
        };
        let width = full_width
            - if panel_width > 0.0 {
                panel_width + 2.0 * GAP
            } else {
                0.0
            };
        let font_size = if viewport.width >= TWO_COLUMN_WIDTH {
            14.0
        } else if viewport.height.is_some() {
            13.0
        } else {
            12.0
        };

        let budget_count = samples().map(|sample| sample.budgets.len()).max().unwrap_or(0);
        let budget_height = budgets::height(budget_count, width, font_size);
        let spare_height = viewport
            .height
            .filter(|_| panel_width > 0.0)
            .map(|height| height - top - budget_height - 2.0 * GAP);
        let cards = cards::Layout::new(
            history,
            Rect::new(margin, top, width, spare_height.unwrap_or(0.0)),
            font_size,
        );
        let budgets = Rect::new(margin, cards.bottom() + GAP, width, budget_height);
        let bottom = budgets.bottom() - if budget_count == 0 { GAP } else { 0.0 };
        let panel = has_panel.then(|| {
            let area = match panel_width > 0.0 {
                true => Rect::new(
                    viewport.width - margin - panel_width,
                    top,
                    panel_width,
                    bottom - top,
                ),
                false => Rect::new(margin, bottom + GAP, width, 0.0),
            };
            panel::Layout::new(history, area, font_size)
        });
        let height = panel
            .as_ref()
            .map_or(bottom, |panel| panel.area.bottom().max(bottom))
            + 4.0;
        EvictionPicture {
            history,
            lang,
            size: Size {
                width: viewport.width,
                height: height.max(viewport.height.unwrap_or(0.0)),
            },
            is_interactive: viewport.interactive,
            font_size,
            cards,
            budgets,
            panel,
        }
    }

    pub(super) fn draw(&self, moment: Moment) -> Drawing {
        let mut drawing = Drawing::new(self.size.width, self.size.height);
        let Some(sample) = self.history.evictions_at(moment) else {
            return drawing;
        };
        let scene = Scene {
            picture: self,
            sample,
            moment,
            lang: self.lang,
        };
        if !self.is_interactive {
            super::header::draw_clock(
                &mut drawing,
                self.size.width - 4.0,
                self.font_size,
                moment.time,
                self.lang,
            );
        }
        cards::draw_nodes(&scene, &mut drawing);
        budgets::draw(&scene, &mut drawing);
        if let Some(layout) = &self.panel {
            panel::draw(&scene, layout, &mut drawing);
        }
        // Draw the Pods last, because they move across the other parts.
        cards::draw_pods(&scene, &mut drawing);
        drawing
    }

    /// Appends the animation from `from` to `to`, with one keyframe for each change.
    pub(super) fn animate(
        &self,
        clip: &mut Clip,
        [from, to]: [Moment; 2],
        position: &dyn Fn(Moment) -> usize,
    ) {
        let mut changes: Vec<(Moment, Drawing)> = Vec::new();
        let moments = self.history.moments.iter();
        let moments = Vec::from_iter(
            moments.filter(|moment| from.position < moment.position && moment.position <= to.position),
        );
        let mut previous = from;
        for &moment in &moments[moments.len().saturating_sub(8 * MAX_CHANGES)..] {
            let drawing = self.draw(*moment);
            if drawing
                != self.draw(Moment {
                    time: moment.time,
                    ..previous
                })
            {
                changes.push((*moment, drawing));
            }
            previous = *moment;
        }
        changes.drain(..changes.len().saturating_sub(MAX_CHANGES));
        changes.push((to, self.draw(to)));
        let (mut previous, share) = (from, MAX_MILLIS / (2 * changes.len() as u32));
        for (moment, drawing) in changes {
            let elapsed = moment.time - previous.time;
            if elapsed >= Duration::from_millis(300) {
                let (before, Transition::Change(millis) | Transition::Elapse(millis)) = (
                    Moment {
                        time: moment.time,
                        ..previous
                    },
                    Transition::for_idle_period(elapsed),
                );
                clip.push(
                    self.draw(before),
                    Transition::Elapse(millis.min(share)),
                    position(before),
                    moment.time,
                );
            }
            let millis = if drawing
                == self.draw(Moment {
                    time: moment.time,
                    ..previous
                }) {
                0
            } else {
                650.min(2 * share)
            };
            clip.push(drawing, Transition::Change(millis), position(moment), moment.time);
            previous = moment;
        }
    }
}

impl Scene<'_> {
    fn line<'t>(&self, text: &'t str, x: f64, y: f64, ink: Ink) -> Line<'t> {
        Line::new(text, x, y, ink).size(self.picture.font_size)
    }

    fn fit(&self, text: &str, width: f64) -> String {
        crate::picture::fit(text, self.picture.font_size, width)
    }

    fn pill<'t>(&self, text: &'t str, colours: Colours) -> Pill<'t> {
        Pill::new(text, self.picture.font_size, colours)
    }

    /// The index in the history, and the name, of the latest Pod with this key.
    fn pod(&self, key: ObjectKey) -> (usize, &str) {
        let mut pods = self.picture.history.pods.iter().enumerate();
        let found = pods.rfind(|(_, pod)| pod.key == key && pod.samples.at(self.moment.position).is_some());
        found.map_or((usize::MAX, ""), |(index, pod)| (index, &pod.name))
    }

    /// The whole seconds until `time`, so that the number can be animated.
    fn countdown(&self, time: Time) -> String {
        let seconds = crate::nodes::round_to_seconds(time - self.moment.time).to_string();
        tr!(self.lang, node_seconds, seconds = seconds)
    }
}
