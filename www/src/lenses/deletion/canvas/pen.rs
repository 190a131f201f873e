use crate::lenses::deletion::palette::Palette;
use js_sys::Array;
use kubeloupe_figures::picture::{Anchor, Ink, Line, PathSegment, Pen, Rect, Stroke};
use wasm_bindgen::JsValue;
use web_sys::CanvasRenderingContext2d;

/// Paints on a canvas. Setting a style costs more than a rectangle, so the current styles are remembered. The calls
/// whose results are ignored fail only for negative radii and numbers that are not finite.
pub struct CanvasPen<'a> {
    context: &'a CanvasRenderingContext2d,
    palette: &'a Palette,
    fill: Option<Ink>,
    stroke: Option<Stroke>,
    font: (f64, bool),
    opacity: f64,
}

impl<'a> CanvasPen<'a> {
    pub fn new(context: &'a CanvasRenderingContext2d, palette: &'a Palette) -> Self {
        context.set_line_join("round");
        CanvasPen {
            context,
            palette,
            fill: None,
            stroke: None,
            font: (0.0, false),
            opacity: 1.0,
        }
    }

    fn set_fill(&mut self, ink: Ink) {
        if self.fill.replace(ink) != Some(ink) {
            self.context.set_fill_style_str(self.palette.colour(ink));
        }
    }

    fn set_stroke(&mut self, stroke: Stroke) {
        let before = self.stroke.replace(stroke);
        if before.is_none_or(|before| before.ink != stroke.ink) {
            self.context.set_stroke_style_str(self.palette.colour(stroke.ink));
        }
        if before.is_none_or(|before| before.width != stroke.width) {
            self.context.set_line_width(stroke.width);
        }
        if before.is_none_or(|before| before.dash != stroke.dash) {
            let dashes: Array = (stroke.dash > 0.0)
                .then(|| JsValue::from_f64(stroke.dash))
                .into_iter()
                .collect();
            let _ = self.context.set_line_dash(&dashes);
            self.context
                .set_line_cap(if stroke.dash > 0.0 { "butt" } else { "round" });
        }
    }

    fn finish_path(&mut self, fill: Option<Ink>, stroke: Option<Stroke>) {
        if let Some(ink) = fill {
            self.set_fill(ink);
            self.context.fill();
        }
        if let Some(stroke) = stroke {
            self.set_stroke(stroke);
            self.context.stroke();
        }
    }
}

impl Pen for CanvasPen<'_> {
    fn rect(
        &mut self,
        Rect { x, y, width, height }: Rect,
        radius: f64,
        fill: Option<Ink>,
        stroke: Option<Stroke>,
    ) {
        if let (Some(ink), None, true) = (fill, stroke, radius <= 0.0) {
            self.set_fill(ink);
            return self.context.fill_rect(x, y, width, height);
        }
        self.context.begin_path();
        let _ = self.context.round_rect_with_f64(x, y, width, height, radius);
        self.finish_path(fill, stroke);
    }

    fn path(&mut self, segments: &[PathSegment], fill: Option<Ink>, stroke: Option<Stroke>) {
        let context = self.context;
        context.begin_path();
        for segment in segments {
            match segment {
                PathSegment::Move(to) => context.move_to(to.x, to.y),
                PathSegment::Line(to) => context.line_to(to.x, to.y),
                PathSegment::Curve(one, two, to) => {
                    context.bezier_curve_to(one.x, one.y, two.x, two.y, to.x, to.y)
                }
                PathSegment::Close => context.close_path(),
            }
        }
        self.finish_path(fill, stroke);
    }

    fn text(&mut self, line: Line<'_>) {
        let context = self.context;
        if std::mem::replace(&mut self.font, (line.size, line.bold)) != self.font {
            let weight = if line.bold { 600 } else { 400 };
            context.set_font(&format!("{weight} {:.1}px {}", line.size, self.palette.font));
        }
        self.set_fill(line.ink);
        context.set_text_align(match line.anchor {
            None => "left",
            Some(Anchor::Middle) => "center",
            Some(Anchor::End) => "right",
        });
        let _ = context.fill_text(line.text, line.at.x, line.at.y);
        if line.struck {
            let width = context
                .measure_text(line.text)
                .map_or(0.0, |metrics| metrics.width());
            context.fill_rect(line.at.x, line.at.y - line.size * 0.32, width, line.size / 13.0);
        }
    }

    fn opacity(&mut self, opacity: f64) {
        if std::mem::replace(&mut self.opacity, opacity) != opacity {
            self.context.set_global_alpha(opacity);
        }
    }
}
