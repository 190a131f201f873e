//! Lookups in the table of rules, the documented behaviours with ids such as `GC-12`. The build script compiles the table
//! from `rules.json`.

use super::Lang;

type Table<T> = &'static [(&'static str, T)];

/// Every rule id with its explanation in English and Simplified Chinese.
pub const RULES: &[(&str, [&str; 2])] = include!(concat!(env!("OUT_DIR"), "/rule_explanations.rs"));
/// Each rule's title in both languages, and its location in the Kubernetes source.
static DETAILS: Table<([&str; 2], Option<UpstreamSource>)> =
    include!(concat!(env!("OUT_DIR"), "/rule_details.rs"));
/// For some rules, the reason that a forecast prints for a change made under that rule, in both languages.
static FORECAST_REASONS: Table<[&str; 2]> = include!(concat!(env!("OUT_DIR"), "/rule_reasons.rs"));

/// A rule's entry in one language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleEntry {
    /// A short heading.
    pub title: &'static str,
    /// The behavior, in a few sentences.
    pub explanation: &'static str,
    /// Where Kubernetes implements the rule, or `None` if the simulator defines it.
    pub upstream: Option<UpstreamSource>,
}

/// A declaration in the Kubernetes repository.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct UpstreamSource {
    /// The Kubernetes release, such as `1.37.2`.
    pub version: &'static str,
    /// The path from the repository root.
    pub file: &'static str,
    /// The name of the function, type or constant.
    pub symbol: &'static str,
}

/// Returns a rule's explanation, or `None` if the id is unknown.
pub fn rule(id: &str, lang: Lang) -> Option<&'static str> {
    Some(select_language(find(RULES, id)?, lang))
}

/// Returns a rule's entry, or `None` if the id is unknown.
pub fn rule_entry(id: &str, lang: Lang) -> Option<RuleEntry> {
    let (title, upstream) = find(DETAILS, id)?;
    Some(RuleEntry {
        title: select_language(title, lang),
        explanation: rule(id, lang)?,
        upstream,
    })
}

/// Returns the reason that a forecast prints for a change made under this rule, or `None` if the rule has no specific
/// text for it.
pub(super) fn forecast_reason(id: &str, lang: Lang) -> Option<&'static str> {
    Some(select_language(find(FORECAST_REASONS, id)?, lang))
}

fn find<T: Copy>(table: Table<T>, id: &str) -> Option<T> {
    table
        .iter()
        .find(|(rule_id, _)| *rule_id == id)
        .map(|&(_, value)| value)
}

fn select_language([en, zh]: [&'static str; 2], lang: Lang) -> &'static str {
    match lang {
        Lang::En => en,
        Lang::Zh => zh,
    }
}
