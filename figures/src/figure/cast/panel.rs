//! Draws the panel of a named actor: its latest requests, the message of a refusal, and the finalizer that it holds.

use super::{Cast, SentRequest};
use crate::figure::Viewport;
use crate::figure::addition::Footer;
use crate::picture::symbols::{
    BOLD_WIDTH_FACTOR, Check, Glyph, Mark, centred_line, darken, draw_actor, draw_actor_title, draw_well,
};
use crate::picture::{Drawing, Ink, Pen, Point, Rect, fit, text_width, wrap};
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;

/// The lines for the latest requests.
const MAX_REQUEST_LINES: usize = 6;
/// A request that is wider at a font size of 1 gets further lines.
const REQUEST_WIDTH_EM: f64 = 17.0;
/// The width beside a request's text, for its mark, its status code and the margins, at a font size of 1.
const RESERVED_WIDTH_EM: f64 = 5.1;
const MAX_MESSAGE_LINES: usize = 3;
/// The number of characters that a line of a message is assumed to hold.
const MESSAGE_LINE_LENGTH: usize = 30;

#[derive(Clone, Copy)]
pub(in crate::figure) struct PanelMetrics {
    pub font_size: f64,
    pub line_height: f64,
    pub padding: f64,
}

impl Cast {
    /// The number of lines in an actor's panel, with its title. The panel grows to this size as the run goes on.
    pub(in crate::figure) fn line_count(&self, actor: usize) -> usize {
        let holds = self.releases_after(actor, 0).next().is_some();
        1 + self.request_line_count(actor) + self.message_line_count(actor) + usize::from(holds)
    }

    /// The width inside an actor's panel that its longest request needs, at a font size of 1.
    pub(in crate::figure) fn width_em(&self, actor: usize) -> f64 {
        let lines = self
            .requests_of(actor)
            .flat_map(|sent| wrap(&sent.line(&self.actors[actor], Lang::En), 1.0, REQUEST_WIDTH_EM));
        lines.map(|line| text_width(&line, 1.0)).fold(0.0, f64::max) + RESERVED_WIDTH_EM
    }

    fn request_line_count(&self, actor: usize) -> usize {
        let counts = self.requests_of(actor).flat_map(|sent| {
            Lang::ALL
                .map(|lang| wrap(&sent.line(&self.actors[actor], lang), 1.0, REQUEST_WIDTH_EM).len())
                .into_iter()
                .max()
        });
        counts.sum::<usize>().min(MAX_REQUEST_LINES)
    }

    fn message_line_count(&self, actor: usize) -> usize {
        let messages = self
            .requests_of(actor)
            .filter_map(|sent| sent.refusal_by(&self.actors[actor]));
        let longest = messages.flatten().map(String::len).max().unwrap_or(0);
        longest.div_ceil(MESSAGE_LINE_LENGTH).min(MAX_MESSAGE_LINES)
    }

    /// `moment` has the position, and whether its request is still on its way. `held` is the finalizer that the actor
    /// holds now.
    pub(in crate::figure) fn draw_panel(
        &self,
        (actor, held): (usize, Option<&str>),
        (position, is_in_flight): (usize, bool),
        (panel, metrics): (Rect, PanelMetrics),
        lang: Lang,
        drawing: &mut Drawing,
    ) {
        let PanelMetrics {
            font_size,
            line_height,
            padding,
        } = metrics;
        let (key, name, first) = (
            format!("operator:named:{actor}"),
            &self.actors[actor],
            drawing.groups.len(),
        );
        let width = panel.width - 2.0 * padding;
        let is_answered = |sent: &SentRequest| !is_in_flight || sent.position < position;
        let sent = Vec::from_iter(self.requests_of(actor).filter(|sent| sent.position <= position));
        // The room is the same with and without the status code, so that the text does not change.
        let (room, text_room) = (
            self.request_line_count(actor),
            width - RESERVED_WIDTH_EM * font_size,
        );
        let (mut shown, mut used) = (Vec::new(), 0);
        for (number, sent) in sent.iter().enumerate().rev() {
            let lines = wrap_within(&sent.line(name, lang), font_size, text_room, room);
            if used + lines.len() > room {
                break;
            }
            used += lines.len();
            shown.insert(0, (number, sent, lines));
        }
        let latest = sent.last().filter(|sent| is_answered(sent));
        let message = latest.and_then(|sent| Some(&sent.refusal_by(name)?[lang as usize]));
        let message_lines = message
            .map(|text| wrap_within(text, font_size, width - 16.0, self.message_line_count(actor)))
            .unwrap_or_default();
        let line_count = used + message_lines.len() + usize::from(held.is_some());
        let height = (1 + line_count) as f64 * line_height + if line_count > 0 { 1.5 } else { 0.5 } * padding;
        let group = drawing.group(&key, panel.x, panel.y);
        draw_actor(group, Rect::new(0.0, 0.0, panel.width, height.min(panel.height)));
        group.describe("", &name[lang as usize]);
        let title = fit(
            &name[lang as usize],
            font_size * BOLD_WIDTH_FACTOR,
            width - font_size - 12.0,
        );
        draw_actor_title(
            group,
            Glyph::GEAR,
            &title,
            Point::new(padding + 2.0, line_height / 2.0 + padding / 4.0),
            font_size,
        );

        let (x, top) = (panel.x + padding, panel.y + line_height + padding / 2.0);
        if line_count > 0 {
            let well = Rect::new(0.0, 0.0, width, line_count as f64 * line_height);
            draw_well(drawing.group(format!("{key}:well"), x, top), well, false);
        }
        let (middle_of, mut line) = (|line: usize| top + (line as f64 + 0.5) * line_height, 0);
        for (number, sent, lines) in &shown {
            let mark = match sent.code {
                300.. if is_answered(sent) => Mark::Failed,
                _ if sent.is_latest_at(position) => Mark::Current,
                _ => Mark::Passed,
            };
            let code = if is_answered(sent) && mark != Mark::Passed {
                sent.code.to_string()
            } else {
                String::new()
            };
            let group = drawing.group(format!("{key}:{number}"), x + 8.0, middle_of(line));
            Check::new(mark, &lines[0], &code).draw(group, width - 16.0, font_size);
            group.describe("", format!("{} {code}", sent.line(name, lang)).trim_end());
            for (row, text) in lines.iter().enumerate().skip(1) {
                group.text(centred_line(
                    text,
                    font_size + 6.0,
                    row as f64 * 0.8 * line_height,
                    font_size,
                    Ink::Text,
                ));
            }
            line += lines.len();
        }
        if let Some(message) = message {
            let group = drawing.group(format!("{key}:message"), x + 8.0, middle_of(line));
            group.describe("", message);
            // The reason of an earlier refusal may no longer hold.
            let ink = if latest.is_some_and(|sent| sent.is_latest_at(position)) {
                Ink::Deleted
            } else {
                Ink::Kind
            };
            for (line, text) in message_lines.iter().enumerate() {
                group.text(centred_line(text, 0.0, line as f64 * line_height, font_size, ink));
            }
        }
        if let Some(finalizer) = held {
            let text = tr!(lang, cast_holds, finalizer = finalizer);
            let group = drawing.group(format!("{key}:holds"), x + 8.0, middle_of(line_count - 1));
            group.describe("", &text);
            group.text(centred_line(
                &fit(&text, font_size, width - 16.0),
                0.0,
                0.0,
                font_size,
                Ink::Stuck,
            ));
        }
        darken(&mut drawing.groups[first..]);
    }
}

/// Wraps text into at most `max_lines`, of which the last is shortened if necessary.
fn wrap_within(text: &str, size: f64, width: f64, max_lines: usize) -> Vec<String> {
    let mut lines = wrap(text, size, width);
    if lines.len() > max_lines {
        let rest = lines.split_off(max_lines.max(1) - 1).join(" ");
        lines.push(fit(&rest, size, width));
    }
    lines
}

/// The panels of all actors, below a picture that has no place for them.
pub(in crate::figure) struct Panels(pub Cast);

impl Panels {
    const METRICS: PanelMetrics = PanelMetrics {
        font_size: 12.0,
        line_height: 21.0,
        padding: 6.0,
    };

    fn panel_height(&self, actor: usize) -> f64 {
        self.0.line_count(actor) as f64 * Self::METRICS.line_height + 1.5 * Self::METRICS.padding
    }
}

impl Footer for Panels {
    fn height(&self, _: Viewport) -> f64 {
        (0..self.0.actors.len())
            .map(|actor| self.panel_height(actor) + Self::METRICS.padding)
            .sum()
    }

    fn draw(&self, drawing: &mut Drawing, area: Rect, (position, _): (usize, Time), _: Viewport, lang: Lang) {
        let mut y = area.y;
        for actor in 0..self.0.actors.len() {
            let panel = Rect::new(
                area.x + 2.0,
                y + Self::METRICS.padding,
                area.width - 4.0,
                self.panel_height(actor),
            );
            let held = self
                .0
                .releases_after(actor, position)
                .next()
                .map(|request| request.finalizer.as_str());
            self.0.draw_panel(
                (actor, held),
                (position, false),
                (panel, Self::METRICS),
                lang,
                drawing,
            );
            y = panel.bottom();
        }
    }
}
