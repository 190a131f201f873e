//! Draws how the decimal digits of the 32-bit FNV sum become the characters of the pod template hash (upstream:
//! `SafeEncodeString`).

use super::layout::{Layout, MAX_SUM_DIGITS};
use super::shapes::{Style, add_card};
use super::steps::{PipelineScene, Progress, RADIUS};
use crate::picture::symbols::centred_line;
use crate::picture::{Drawing, Ink, Pen, Rect};
use kubeloupe_core::hash::internal::safe_encode;

const ALL_DIGITS: &str = "0123456789";

impl PipelineScene<'_> {
    /// Draws the digits of the sum and, below them, the characters of the hash. Each is in a small box (a tile). A
    /// tile's key includes its text, so that a changed tile is animated as a new one.
    pub(super) fn draw_tiles(&self, drawing: &mut Drawing) {
        let (layout, lang) = (self.layout, self.lang);
        let sum = self.pipeline.sum.to_string();
        let hash = safe_encode(&sum);
        let rows = [
            (
                "sum",
                layout.sum,
                &sum,
                Progress::Hashed,
                tr!(lang, hash_figure_sum),
            ),
            (
                "hash",
                layout.hash,
                &hash,
                Progress::Named,
                tr!(lang, hash_figure_hash),
            ),
        ];
        for (key, row, text, stage, heading) in rows {
            let group = drawing.group(key, 0.0, 0.0);
            if self.progress < stage {
                for index in 0..MAX_SUM_DIGITS {
                    group.rect(Layout::tile(row, index), 6.0, None, Some(Style::EMPTY.border));
                }
                continue;
            }
            group.describe("", format!("{heading}: {text}"));
            // Add an invisible rectangle, because the row's accessible description needs a shape to attach to.
            group.rect(row, 0.0, None, None);
            for index in 0..text.len() {
                let (rect, character) = (Layout::tile(row, index), &text[index..=index]);
                let (style, animation_source) = match stage {
                    Progress::Hashed => (self.style(stage), "text".to_owned()),
                    _ => (Style::ACCENT, format!("sum {index} {}", &sum[index..=index])),
                };
                let tile = add_card(drawing, &format!("{key} {index} {character}"), rect, 6.0, style);
                let line = centred_line(
                    character,
                    rect.width / 2.0,
                    rect.height / 2.0,
                    layout.large_font_size,
                    style.ink,
                );
                tile.enter_from(animation_source)
                    .text(line.mono().bold().centred());
            }
        }
    }

    /// Draws the table that maps each digit to its character, if it fits.
    pub(super) fn draw_digit_table(&self, drawing: &mut Drawing) {
        let (layout, font_size) = (self.layout, self.layout.font_size);
        let right = layout.text.x + layout.text.width;
        let width = (right - layout.sum.x - layout.sum.width - 16.0).min(font_size * 17.0);
        if width < font_size * 12.5 {
            return;
        }
        let height = layout.hash.y + layout.hash.height - layout.sum.y;
        let rect = Rect::new(right - width, layout.sum.y, width, height);
        let (heading, characters) = (tr!(self.lang, hash_figure_mapping), safe_encode(ALL_DIGITS));
        let group = add_card(drawing, "mapping", rect, RADIUS, Style::PLAIN);
        group.describe("", format!("{heading}: {ALL_DIGITS} → {characters}"));
        let row_y = |index: f64| height / 2.0 + index * (height / 4.0).max(layout.line_height);
        group.text(centred_line(heading, width / 2.0, row_y(-1.0), font_size, Ink::Kind).centred());
        for index in 0..ALL_DIGITS.len() {
            let x = width * (index as f64 + 1.0) / 11.0;
            group.text(
                centred_line(&ALL_DIGITS[index..=index], x, row_y(0.1), font_size, Ink::Text)
                    .mono()
                    .centred(),
            );
            group.text(
                centred_line(&characters[index..=index], x, row_y(1.0), font_size, Ink::Accent)
                    .mono()
                    .bold()
                    .centred(),
            );
        }
        self.add_card_control(drawing, "encoding", rect, heading);
    }
}
