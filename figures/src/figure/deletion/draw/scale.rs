//! Draws a workload's number of replicas between the buttons that change it.

use super::Scene;
use super::objects::ObjectBox;
use crate::figure::deletion::model::Entity;
use crate::picture::symbols::centred_line;
use crate::picture::{Drawing, Ink, Pen, Rect};

const BUTTON_WIDTH: f64 = 26.0;
/// The width of both buttons and the number, with a margin.
pub(super) const SCALE_WIDTH: f64 = 3.0 * BUTTON_WIDTH + 10.0;

impl Scene<'_> {
    pub(super) fn draw_scale_buttons(&self, entity: &Entity, object: &ObjectBox, drawing: &mut Drawing) {
        let Some(replicas) = object.replicas else { return };
        let rect = object.rect;
        let row = match object.is_tile {
            true => Rect::new(
                rect.right() - SCALE_WIDTH,
                rect.centre().y - 8.0,
                SCALE_WIDTH,
                16.0,
            ),
            false => self.layout.graph.metrics.row(rect, object.visible_rows.len()),
        };
        let (centre, size) = (row.centre(), self.font_size() + 1.0);
        for (change, text, name) in [
            (-1, "−", "fewer"),
            (0, &replicas.to_string(), "replicas"),
            (1, "+", "more"),
        ] {
            let key = format!("{name}:{}", entity.id);
            let group = drawing.group(&key, centre.x + change as f64 * (BUTTON_WIDTH + 3.0), centre.y);
            if change != 0 {
                let label = tr!(
                    self.lang,
                    deletion_scale,
                    name = entity.object_ref.name,
                    count = (replicas + change).max(0)
                );
                group.make_button(key).describe("", label);
                // The target is higher than the row.
                group.rect(
                    Rect::new(-BUTTON_WIDTH / 2.0, -12.0, BUTTON_WIDTH, 24.0),
                    0.0,
                    None,
                    None,
                );
                group.rect(
                    Rect::new(-BUTTON_WIDTH / 2.0, -row.height / 2.0, BUTTON_WIDTH, row.height),
                    6.0,
                    Some(Ink::AccentBg),
                    None,
                );
            }
            let ink = match change {
                0 => Ink::Text,
                _ if replicas + change < 0 => Ink::Border,
                _ => Ink::Accent,
            };
            group.text(centred_line(text, 0.0, 0.0, size, ink).bold().centred());
        }
    }
}
