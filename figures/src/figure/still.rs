//! Renders one frame as a standalone SVG file, a *still*.

use super::{FrameFile, Width};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Rect, escape_xml, svg_file, wrap};

const MARGIN: f64 = 12.0;
const CAPTION_SIZE: f64 = 14.0;
const LINE_HEIGHT: f64 = 20.0;

/// The colours of a still.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Theme {
    /// Follows `prefers-color-scheme`. Programs without CSS support show the light theme.
    #[default]
    Auto,
    /// Always light.
    Light,
    /// Always dark.
    Dark,
}

impl FrameFile {
    /// A frame and its caption as an SVG file, if the frame exists.
    pub fn still(&self, frame: usize, width: Width, theme: Theme) -> Option<String> {
        let mut drawing = self.drawing(frame, width)?;
        let caption = &self.frames.get(frame)?.caption;
        let mut bounds = Rect::new(0.0, 0.0, drawing.width, drawing.height + 6.0);
        let group = drawing.group("caption", 4.0, 0.0);
        for line in wrap(caption, CAPTION_SIZE, bounds.width - 8.0) {
            bounds.height += LINE_HEIGHT;
            group.text(Line::new(&line, 0.0, bounds.height - 4.0, Ink::Text).size(CAPTION_SIZE));
        }
        drawing.height = bounds.height;
        Some(themed_svg(drawing, caption, theme))
    }
}

/// A drawing on a background with a margin, as an SVG file.
pub(crate) fn themed_svg(mut drawing: Drawing, title: &str, theme: Theme) -> String {
    let bounds = Rect::new(0.0, 0.0, drawing.width, drawing.height).expanded(MARGIN);
    let mut background = Group::default();
    background.rect(bounds, 8.0, Some(Ink::Panel), None);
    drawing.groups.insert(0, background);

    let mut head = format!("<title>{}</title>", escape_xml(title));
    let mut colours = Vec::new();
    let mut dark_rules = String::new();
    for ink in Ink::ALL {
        let (light, dark) = ink.colours();
        // Write this colour differently from that of `Panel`, which is also white, because the dark theme's rules
        // select by attribute value.
        let light = if *ink == Ink::OnAccent { "white" } else { light };
        colours.push(if theme == Theme::Dark { dark } else { light });
        dark_rules += &format!("[fill='{light}']{{fill:{dark}}}[stroke='{light}']{{stroke:{dark}}}");
    }
    if theme == Theme::Auto {
        head += &format!("<style>@media (prefers-color-scheme:dark){{{dark_rules}}}</style>");
    }
    svg_file(&drawing.groups, bounds, &head, &|ink| colours[ink as usize])
}
