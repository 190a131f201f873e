use serde::Serialize;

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
        let mut lines = include_str!("../../style/tokens.css").lines();
        let colours = lines.find_map(|line| {
            let value = line
                .trim()
                .strip_prefix(self.token())?
                .strip_prefix(": light-dark(")?;
            value.strip_suffix(");")?.split_once(", ")
        });
        colours.unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_style_sheet_defines_every_ink() {
        for ink in super::Ink::ALL {
            let (light, dark) = ink.colours();
            assert!(light.starts_with('#') && dark.starts_with('#'), "{ink:?}");
        }
    }
}
