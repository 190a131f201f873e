use super::breakpoint_button::BreakpointButton;
use super::sheet_frame::SheetFrame;
use crate::hooks::use_words;
use crate::state::Touch;
use crate::text::{Language, rule_entry};
use yew::prelude::*;

/// Which rule.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Its id.
    pub rule: &'static str,
    /// The language.
    pub language: Language,
}

/// Shows a rule's title, explanation and upstream source.
#[component]
pub fn RuleSheet(Props { rule, language }: &Props) -> Html {
    let words = use_words();
    html! {
        <SheetFrame title={(words.rule)(rule)} class="rule-text">
            if let Some(entry) = rule_entry(rule, *language) {
                <h3>{entry.title}</h3>
                <p>{entry.explanation}</p>
                <p class="rule-source">
                    if let Some(source) = entry.upstream {
                        {(words.rule_upstream)(source.version)}
                        <code>{for source.file.split_inclusive('/').map(|part| html! { <>{part}<wbr /></> })}</code>
                        <code>{source.symbol}</code>
                    } else {
                        {words.rule_simulator}
                    }
                </p>
            }
            <p><BreakpointButton on={Touch::Rule(rule)} name={words.time_words.break_word} told={true} /></p>
        </SheetFrame>
    }
}
