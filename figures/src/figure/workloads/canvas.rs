//! Drawing helpers for the picture of the ReplicaSet controller's expectations, which shows one run or compares two.

use super::layout::Layout;
use crate::picture::symbols::{
    Glyph, centred_line, draw_actor_title, draw_arrow, draw_menu_button, menu_button_width,
};
use crate::picture::{Drawing, Group, Ink, Pen, Point, Rect};
use kubeloupe_core::object::Duration;
use kubeloupe_engine::lenses::expectations::Scene;
use kubeloupe_formats::text::Lang;

pub(super) struct Canvas<'a> {
    pub drawing: &'a mut Drawing,
    /// The index of the run. It is the prefix of each group's key and each button's id.
    pub run_index: usize,
    pub scene: &'a Scene,
    pub layout: Layout,
    pub interactive: bool,
    pub lang: Lang,
}

impl Canvas<'_> {
    pub(super) fn key(&self, name: &str) -> String {
        format!("{}:{name}", self.run_index)
    }

    pub(super) fn group(&mut self, name: &str, x: f64, y: f64) -> &mut Group {
        let key = self.key(name);
        self.drawing.group(key, x, y)
    }

    /// Adds a group that, in an interactive picture, is a button with this `id`.
    pub(super) fn add_control(&mut self, name: &str, id: Option<&str>, x: f64, y: f64) -> &mut Group {
        let id = id.filter(|_| self.interactive).map(|id| self.key(id));
        let group = self.group(name, x, y);
        match id {
            Some(id) => group.make_button(id),
            None => group,
        }
    }

    /// Adds a group whose origin is the top left corner of `rect`.
    pub(super) fn group_at(&mut self, name: &str, rect: Rect) -> &mut Group {
        self.group(name, rect.x, rect.y)
    }

    /// The width that [`Self::draw_title`] takes.
    pub(super) fn title_width(&self, text: &str) -> f64 {
        menu_button_width(text, self.layout.font_size) - if self.interactive { 0.0 } else { 32.0 }
    }

    /// Draws a panel's title, centred on `y`. In an interactive picture, it is the button that opens the panel's
    /// menu.
    pub(super) fn draw_title(&mut self, id: &str, text: &str, x: f64, y: f64) {
        let (size, interactive) = (self.layout.font_size, self.interactive);
        let group = self.add_control(&format!("title:{id}"), Some(id), x, y);
        if interactive {
            draw_menu_button(group.describe("", text), text, size);
        } else if id == "controller" {
            draw_actor_title(group, Glyph::GEAR, text, Point::default(), size);
        } else {
            group.text(centred_line(text, 2.0, 0.0, size, Ink::Text).bold());
        }
    }

    /// Draws a horizontal or vertical arrow.
    pub(super) fn draw_arrow(&mut self, name: &str, from: Point, to: Point, ink: Ink) {
        draw_arrow(self.group(name, 0.0, 0.0), from, to, ink);
    }
}

/// Formats the time left in whole seconds, so that the number can be animated. A time below one second is formatted as
/// a fraction of a second or in milliseconds instead.
pub(super) fn format_countdown(lang: Lang, remaining: Duration) -> String {
    const SECOND: i64 = 1_000_000_000;
    if (1..SECOND).contains(&remaining.0) {
        return kubeloupe_engine::text::format_duration(lang, remaining);
    }
    tr!(
        lang,
        duration_seconds,
        value = remaining.0.max(0).saturating_add(SECOND / 2) / SECOND
    )
}
