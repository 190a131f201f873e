use kubeloupe_figures::picture::{Group, Ink, Pen, Rect, svg_file};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// The page's current colours and font, for a canvas or a file, which cannot use CSS variables.
pub struct Palette {
    colours: Vec<String>,
    pub font: String,
}

impl Palette {
    pub fn read(host: &Element) -> Option<Self> {
        let window = web_sys::window()?;
        let probe: HtmlElement = window.document()?.create_element("span").ok()?.dyn_into().ok()?;
        // The tokens already hold any forced colours.
        probe
            .style()
            .set_css_text("forced-color-adjust: none; transition: none !important");
        host.append_child(&probe).ok()?;
        let style = window.get_computed_style(&probe).ok()??;
        let resolve = |ink: &Ink| {
            probe
                .style()
                .set_property("color", &format!("var({})", ink.token()))
                .ok()?;
            style.get_property_value("color").ok()
        };
        let colours: Option<_> = Ink::ALL.iter().map(resolve).collect();
        let font = style.get_property_value("font-family").ok();
        probe.remove();
        Some(Palette {
            colours: colours?,
            font: font?,
        })
    }

    pub fn colour(&self, ink: Ink) -> &str {
        &self.colours[ink as usize]
    }

    /// An SVG file of the area `bounds`, on the stage's background.
    pub fn export(&self, mut groups: Vec<Group>, bounds: Rect) -> String {
        let mut background = Group::default();
        background.rect(bounds, 0.0, Some(Ink::Panel), None);
        groups.insert(0, background);
        svg_file(&groups, bounds, "", &|ink| self.colour(ink))
    }
}
