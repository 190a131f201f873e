//! The value of a line as text.

use super::{Tone, Visit};
use crate::lenses::events::{describe_queue_reason, http_method, request_detail};
use crate::text::{format_duration, short_kind};
use kubeloupe_core::apiserver::{Cluster, Verb};
use kubeloupe_core::object::{Duration, Name};
use kubeloupe_core::sim::internal::LineValue;
use kubeloupe_core::sim::{Effect, Item};
use kubeloupe_formats::text::Lang;

/// A line shows this many values, and counts the others.
const MAX_VALUES: usize = 6;

#[derive(Clone, Copy)]
pub(super) struct Values<'a> {
    pub cluster: &'a Cluster,
    pub lang: Lang,
}

impl Values<'_> {
    /// The values of all visits of one line. `is_pending` says that the last one still waits for a response.
    pub(super) fn of_visits(self, visits: &[&Visit], is_pending: bool) -> (String, Tone) {
        let Some(last) = visits.last() else {
            return (String::new(), Tone::Plain);
        };
        let effects = || visits.iter().flat_map(|visit| &visit.effects);
        let answers = Vec::from_iter(visits.iter().filter_map(|visit| visit.line.answer));
        let mut tone = match (last.line.id, answers.last()) {
            ("item-solid", _) | (_, Some(true)) => Tone::Yes,
            ("item-dangling", _) => Tone::Failure,
            (_, Some(false)) => Tone::No,
            _ => Tone::Plain,
        };
        let mut parts = Vec::from_iter(visits.iter().filter_map(|visit| {
            let answer = visit
                .line
                .answer
                .map(|answer| self.word(if answer { "yes" } else { "no" }));
            let value = Some(self.text(&visit.line.value)).filter(|text| !text.is_empty());
            let both = value.as_ref().zip(answer.as_ref());
            both.map(|(value, answer)| tr!(self.lang, code_answer, answer = answer, value = value))
                .or(answer)
                .or(value)
        }));
        if visits.iter().any(|visit| visit.line.value == LineValue::Requests) {
            let calls = Vec::from_iter(effects().filter_map(|effect| match effect {
                Effect::Call(call) => Some(call),
                _ => None,
            }));
            let method = |index: usize| http_method(&calls[index].request.verb);
            let has_several_methods = (1..calls.len()).any(|index| method(index) != method(0));
            let responses = Vec::from_iter(calls.iter().map(|call| {
                let prefix = match &call.request.verb {
                    verb if has_several_methods => http_method(verb),
                    verb @ Verb::Delete(_) => request_detail(verb),
                    _ => "",
                };
                format!("{prefix} {}", call.response.code).trim_start().to_owned()
            }));
            parts.extend(
                responses
                    .chunk_by(|one, next| one == next)
                    .map(|equal| match equal {
                        [single] => single.clone(),
                        _ => format!("{} ×{}", equal[0], equal.len()),
                    }),
            );
            if let Some(call) = calls.last() {
                tone = if call.response.is_success() {
                    Tone::Yes
                } else {
                    Tone::Failure
                };
            }
            if is_pending && last.line.answer != Some(false) {
                parts.push("…".to_owned());
            } else if parts.is_empty() {
                parts.push(self.word("no-request"));
            }
        } else if last.line.value == LineValue::Queued {
            parts.extend(effects().filter_map(|effect| match effect {
                Effect::Enqueued {
                    item: Item::Node { identity, .. },
                    ..
                } => Some(self.text(&(*identity).into())),
                _ => None,
            }));
            if parts.is_empty() {
                parts.push(self.word("nothing-new"));
            }
        }
        (self.list(&parts), tone)
    }

    /// Empty for a value that comes from the line's effects.
    pub(super) fn text(self, value: &LineValue) -> String {
        let (lang, names) = (self.lang, &self.cluster.names);
        match value {
            LineValue::None | LineValue::Requests | LineValue::Queued => String::new(),
            LineValue::Count(count) => count.to_string(),
            LineValue::Object { kind, name } => {
                format!("{}/{}", short_kind(names.text(*kind)), names.text(*name))
            }
            LineValue::Name(name) => names.text(*name).to_owned(),
            LineValue::List(values) if values.is_empty() => self.word("none"),
            LineValue::List(values) => {
                self.list(&Vec::from_iter(values.iter().map(|value| self.text(value))))
            }
            LineValue::Zone(key) => {
                let name = [key.zone, key.region]
                    .into_iter()
                    .find(|&name| name != Name::EMPTY);
                name.map_or(tr!(lang, nodes_no_zone), |name| names.text(name))
                    .to_owned()
            }
            LineValue::Word(word) => self.word(word),
            // It is rounded up, so that a silence does not seem to equal the grace period that it exceeds.
            LineValue::Duration(duration) => format_duration(
                lang,
                Duration::from_millis((duration.0 / 1_000_000 + 99) / 100 * 100),
            ),
            LineValue::Rate(rate) => tr!(lang, code_rate, rate = rate.get().to_string()),
            LineValue::Share(share) => format!("{}%", (1000.0 * share.get()).round() / 10.0),
            LineValue::Reason(reason) => describe_queue_reason(*reason, lang),
            LineValue::Outstanding { add, del } => tr!(lang, code_outstanding, add = add, del = del),
        }
    }

    pub(super) fn word(self, word: &str) -> String {
        tr!(self.lang, code_word, word = word)
    }

    fn list(self, values: &[String]) -> String {
        let shown = values[..values.len().min(MAX_VALUES)].join(self.lang.comma());
        match values.len().saturating_sub(MAX_VALUES) {
            0 => shown,
            count => tr!(self.lang, code_more, values = shown, count = count),
        }
    }
}
