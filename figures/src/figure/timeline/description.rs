//! Tells a lane's states and their times to a screen reader.

use super::draw::Canvas;
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::events::join_sentences;
use kubeloupe_engine::text::format_time;

/// If a lane has more states than this, only the latest ones are described.
const MAX_STATES: usize = 12;

impl Canvas {
    /// Writes one sentence for each state. If several start in the same second, only the last one is described.
    pub(super) fn describe_states(&self, name: &str, states: impl Iterator<Item = (Time, String)>) -> String {
        let mut told: Vec<(Time, String)> = Vec::new();
        for (time, state) in states {
            let time = Time::from_secs(time.0 / Time::from_secs(1).0);
            told.pop_if(|last| last.0 == time);
            if !state.is_empty() && told.last().is_none_or(|last| last.1 != state) {
                told.push((time, state));
            }
        }
        let (lang, omitted) = (self.lang, told.len().saturating_sub(MAX_STATES));
        told[omitted..].iter().fold(
            tr!(lang, timeline_history, name = name, omitted = omitted),
            |text, (time, state)| {
                join_sentences(
                    text,
                    &tr!(
                        lang,
                        timeline_state_since,
                        time = format_time(lang, *time),
                        state = state
                    ),
                    lang,
                )
            },
        )
    }
}
