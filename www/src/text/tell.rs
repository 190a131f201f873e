//! The sentences and rules of effects.

use kubeloupe_core::object::{Kinds, Names};
use kubeloupe_core::sim::Effect;
use kubeloupe_formats::text;
use kubeloupe_formats::text::Lang;

pub fn tell(effect: &Effect, names: &Names, kinds: &Kinds, language: Lang) -> String {
    text::sentence(effect, names, kinds, language)
}

pub fn rule_id(id: &str) -> Option<&'static str> {
    let rules = text::RULES.iter().map(|(known, _)| *known);
    rules
        .into_iter()
        .find(|known| known.eq_ignore_ascii_case(id.trim()))
}

pub fn rule_entry(rule: &str, language: Lang) -> Option<text::RuleEntry> {
    text::rule_entry(rule, language)
}

/// The id of the rule that caused an effect.
pub fn rule_of(effect: &Effect) -> Option<&'static str> {
    match effect {
        Effect::Written { rule, .. }
        | Effect::Enqueued { rule, .. }
        | Effect::Forgotten { rule, .. }
        | Effect::NodeAdded { rule, .. }
        | Effect::VirtualAdded { rule, .. }
        | Effect::NodeObserved { rule, .. }
        | Effect::NodeReidentified { rule, .. }
        | Effect::NodeUpdated { rule, .. }
        | Effect::NodeRemoved { rule, .. }
        | Effect::CacheAdded { rule, .. }
        | Effect::CacheHit { rule, .. }
        | Effect::Classified { rule, .. }
        | Effect::Nodes { rule, .. }
        | Effect::Decided { rule, .. }
        | Effect::DiscoveryRound { rule, .. }
        | Effect::MapperReset { rule }
        | Effect::MonitorStarted { rule, .. }
        | Effect::MonitorsStarted { rule, .. }
        | Effect::MonitorStopped { rule, .. }
        | Effect::WorkersStarted { rule, .. }
        | Effect::Throttled { rule, .. }
        | Effect::Waits { rule, .. } => Some(rule.0),
        _ => None,
    }
}
