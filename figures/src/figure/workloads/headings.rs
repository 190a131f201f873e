//! The headings of compared runs, which name everything that differs between them.

use super::canvas::Canvas;
use crate::picture::symbols::centred_line;
use crate::picture::{Ink, Pen, text_width};
use kubeloupe_core::versions::Switch;
use kubeloupe_engine::lenses::expectations::Scene;
use kubeloupe_formats::text::Lang;

const TITLE_SIZE: f64 = 16.0;
const NOTE_SIZE: f64 = 13.0;
/// How much wider bold text is.
const BOLD_FACTOR: f64 = 1.12;

pub(super) struct Headings {
    /// The title and the note of each run.
    texts: [(&'static str, String); 2],
    /// Whether the notes need a line of their own.
    is_wrapped: bool,
}

impl Headings {
    /// `scenes` has both runs, each of which is `width` wide.
    pub(super) fn new(scenes: &[Scene], width: f64, lang: Lang) -> Self {
        let first = scenes[0].safeguards;
        let (omitted, minor) = (first.omitted_in(scenes[1].safeguards), first.minor);
        let check = match first.checks_staleness {
            true if omitted == "both" => "on",
            false if Switch::RsConsistencyStore.is_on_in(minor) => "off",
            _ => "equal",
        };
        let texts = [
            (
                tr!(lang, expectations_figure_with_expectations),
                tr!(lang, expectations_figure_version, check = check, minor = minor),
            ),
            (
                tr!(lang, expectations_figure_without_expectations),
                tr!(lang, expectations_figure_hypothetical, omitted = omitted),
            ),
        ];
        let is_wrapped = texts.iter().any(|(title, note)| {
            BOLD_FACTOR * text_width(title, TITLE_SIZE) + text_width(note, NOTE_SIZE) + 16.0 > width
        });
        Headings { texts, is_wrapped }
    }

    pub(super) fn height(&self) -> f64 {
        if self.is_wrapped { 42.0 } else { 26.0 }
    }

    pub(super) fn draw(&self, canvas: &mut Canvas<'_>, top: f64) {
        let (area, (title, note)) = (canvas.layout.api_server, &self.texts[canvas.run_index.min(1)]);
        let group = canvas
            .group("run", area.x, top + 13.0)
            .describe("", format!("{title} {note}"));
        group.text(centred_line(title, 2.0, 0.0, TITLE_SIZE, Ink::Text).bold());
        group.text(match self.is_wrapped {
            true => centred_line(note, 2.0, 17.0, NOTE_SIZE, Ink::Kind),
            false => centred_line(note, area.width - 2.0, 1.0, NOTE_SIZE, Ink::Kind).right(),
        });
    }
}
