use serde::Serialize;

const TOKENS: &str = include_str!("../../style/tokens.css");

macro_rules! inks {
    ($($ink:ident $name:tt $doc:literal)*) => {
        /// A colour, named after its CSS custom property.
        #[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
        #[cfg_attr(test, derive(ts_rs::TS))]
        pub enum Ink {
            $(#[doc = $doc] #[serde(rename = $name)] $ink,)*
        }

        impl Ink {
            /// All inks, in the order of their discriminants.
            pub const ALL: &[Ink] = &[$(Ink::$ink),*];

            /// The name of the custom property, such as `--accent`.
            pub fn token(self) -> &'static str {
                [$(concat!("--", $name)),*][self as usize]
            }

            /// The CSS value, such as `var(--accent)`.
            pub fn css(self) -> &'static str {
                [$(concat!("var(--", $name, ")")),*][self as usize]
            }
        }
    };
}

inks! {
    Bg "bg" "The page background."
    Panel "panel" "The background of boxes."
    Sunk "sunk" "The background of groups and queues."
    Line "line" "Faint borders."
    Border "line-strong" "Borders."
    Text "ink" "Text."
    Heading "ink-soft" "Secondary text."
    Kind "ink-faint" "Faint text and edges."
    Accent "accent" "Selection and highlights."
    AccentBg "accent-bg" "The background for `Accent`."
    OnAccent "on-accent" "Text on a strong colour."
    Deleted "deleted" "Red."
    DeletedBg "deleted-bg" "The background for `Deleted`."
    Stuck "stuck" "Amber."
    StuckBg "stuck-bg" "The background for `Stuck`."
    Waiting "waiting" "Blue."
    WaitingBg "waiting-bg" "The background for `Waiting`."
    Orphaned "orphaned" "Purple."
    OrphanedBg "orphaned-bg" "The background for `Orphaned`."
    Kept "kept" "Green."
    KeptBg "kept-bg" "The background for `Kept`."
    Virtual "virtual" "The border of a missing owner."
}

impl Ink {
    /// Returns the colour in the light and in the dark theme, as `style/tokens.css` defines them.
    pub fn colours(self) -> (&'static str, &'static str) {
        let colours = self.value_in_tokens("--").strip_prefix("light-dark(");
        (colours.and_then(|colours| colours.strip_suffix(')')?.split_once(", "))).unwrap_or_default()
    }

    /// The colour on an actor's panel, which is the same in both themes.
    pub(super) fn colour_on_actor(self) -> &'static str {
        self.value_in_tokens("--actor-")
    }

    fn value_in_tokens(self, prefix: &str) -> &'static str {
        let value = |line: &'static str| {
            line.trim()
                .strip_prefix(prefix)?
                .strip_prefix(self.token().trim_start_matches("--"))?
                .strip_prefix(": ")?
                .strip_suffix(';')
        };
        TOKENS.lines().find_map(value).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::Ink;

    #[test]
    fn the_style_sheet_defines_every_ink() {
        for ink in Ink::ALL {
            let (light, dark) = ink.colours();
            let colours = [light, dark, ink.colour_on_actor()];
            assert!(colours.iter().all(|colour| colour.starts_with('#')), "{ink:?}");
            // An image's dark theme replaces each light value, which must not also change an actor.
            assert!(
                Ink::ALL.iter().all(|other| other.colour_on_actor() != light),
                "{ink:?}"
            );
        }
    }

    /// The contrast ratio of WCAG 2.
    fn contrast(first: &str, second: &str) -> f64 {
        let luminance = |colour: &str| {
            let channel = |start: usize| {
                let value = f64::from(u8::from_str_radix(&colour[start..start + 2], 16).unwrap()) / 255.0;
                if value <= 0.04045 {
                    value / 12.92
                } else {
                    ((value + 0.055) / 1.055).powf(2.4)
                }
            };
            0.2126 * channel(1) + 0.7152 * channel(3) + 0.0722 * channel(5) + 0.05
        };
        let ratio = luminance(first) / luminance(second);
        ratio.max(1.0 / ratio)
    }

    #[test]
    fn text_is_readable_in_both_themes_and_on_actors() {
        use Ink::*;
        let tints = [
            (Accent, AccentBg),
            (Deleted, DeletedBg),
            (Stuck, StuckBg),
            (Waiting, WaitingBg),
            (Orphaned, OrphanedBg),
            (Kept, KeptBg),
            (Heading, Sunk),
        ];
        let palettes: [fn(Ink) -> &'static str; 3] =
            [|ink| ink.colours().0, |ink| ink.colours().1, Ink::colour_on_actor];
        for colour in palettes {
            for (ink, tint) in tints {
                let on_plain = [Bg, Panel, Sunk].map(|background| [(ink, background), (Kind, background)]);
                let on_tint = [(ink, tint), (Text, tint), (Kind, tint), (OnAccent, ink)];
                for &(text, background) in on_plain.as_flattened().iter().chain(&on_tint) {
                    let (text, background) = (colour(text), colour(background));
                    assert!(contrast(text, background) >= 4.5, "{text} on {background}");
                }
            }
        }
    }
}
