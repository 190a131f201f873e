/// The language of messages.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Lang {
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
}

impl Lang {
    /// Returns the language for a tag such as `en-GB` or `zh-CN`. Unsupported tags give English.
    pub fn of_tag(tag: &str) -> Lang {
        let tag = tag.to_ascii_lowercase();
        if tag == "zh" || tag.starts_with("zh-") || tag.starts_with("zh_") {
            Lang::Zh
        } else {
            Lang::En
        }
    }

    /// The BCP 47 tag.
    pub fn tag(self) -> &'static str {
        match self {
            Lang::En => "en",
            Lang::Zh => "zh-Hans",
        }
    }
}

#[doc(hidden)]
impl Lang {
    pub const ALL: [Lang; 2] = [Lang::En, Lang::Zh];

    /// The separator between the items of a list.
    pub fn comma(self) -> &'static str {
        [", ", "、"][self as usize]
    }

    /// The separator between clauses.
    pub fn semicolon(self) -> &'static str {
        ["; ", "；"][self as usize]
    }
}
