//! Lets the user accept a limit for an object, as `LIMIT:KIND/NAMESPACE/NAME`. A final `*` matches any text.

use super::limits::{all_limits, open_limits};
use crate::escape::shell_word;
use crate::text::Lang;
use kubeloupe_core::analyse::internal::Impact;
use kubeloupe_core::object::{Name, ObjectKey};
use kubeloupe_core::{Map, Set};

/// Above this number of objects of one kind and namespace, the suggested flag uses `*`.
const MAX_LISTED: usize = 4;

/// The text that accepts a limit for exactly this object.
pub(super) fn acceptance(impact: &Impact, limit: &str, key: ObjectKey) -> String {
    let (names, kind) = (&impact.cluster.names, impact.cluster.kinds.get(key.kind).kind);
    let mut text = format!("{limit}:{}", names.text(kind).to_ascii_lowercase());
    for part in [key.namespace, key.name]
        .into_iter()
        .filter(|part| *part != Name::EMPTY)
    {
        text = format!("{text}/{}", names.text(part));
    }
    text
}

fn matches(pattern: &str, acceptance: &str) -> bool {
    pattern
        .strip_suffix('*')
        .map_or(pattern == acceptance, |prefix| acceptance.starts_with(prefix))
}

pub(super) fn is_accepted(impact: &Impact, limit: &str, key: ObjectKey) -> bool {
    let mut patterns = impact.accepted_limits.iter();
    patterns.any(|pattern| matches(pattern, &acceptance(impact, limit, key)))
}

/// The flag that accepts every open limit.
pub(super) fn accept_flag(impact: &Impact) -> Option<String> {
    let mut groups: Map<(&str, ObjectKey), Set<String>> = Map::default();
    for (limit, keys) in open_limits(impact) {
        for key in keys {
            let group = groups.entry((
                limit,
                ObjectKey {
                    name: Name::EMPTY,
                    ..key
                },
            ));
            group.or_default().insert(acceptance(impact, limit, key));
        }
    }
    let mut patterns = Vec::new();
    for (&(limit, key), acceptances) in &groups {
        match acceptances.len() > MAX_LISTED {
            true => patterns.push(acceptance(impact, limit, key) + "/*"),
            false => patterns.extend(acceptances.iter().cloned()),
        }
    }
    (!patterns.is_empty()).then(|| format!("--accept {}", shell_word(&patterns.join(","))))
}

/// The user's patterns that accept a limit, and those that do not.
pub(super) fn used_and_unused_patterns(impact: &Impact) -> (Vec<String>, Vec<String>) {
    let limits = all_limits(impact);
    impact.accepted_limits.iter().cloned().partition(|pattern| {
        limits.iter().any(|(limit, keys)| {
            keys.iter()
                .any(|key| matches(pattern, &acceptance(impact, limit, *key)))
        })
    })
}

/// Names the user's patterns that accept no limit, if there are any.
pub(super) fn describe_unused_patterns(impact: &Impact, lang: Lang) -> Option<String> {
    let (_, unused) = used_and_unused_patterns(impact);
    (!unused.is_empty()).then(|| tr!(lang, limit_accept_unused, patterns = unused.join(lang.comma())))
}

/// Says which of the user's patterns accept a limit, and which do not.
pub(super) fn describe_acceptances(impact: &Impact, lang: Lang) -> Vec<String> {
    let (used, _) = used_and_unused_patterns(impact);
    let accepted = (!used.is_empty()).then(|| tr!(lang, limit_accepted, limits = used.join(lang.comma())));
    accepted
        .into_iter()
        .chain(describe_unused_patterns(impact, lang))
        .collect()
}
