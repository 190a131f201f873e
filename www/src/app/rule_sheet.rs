use crate::components::SheetFrame;
use crate::text::rule_entry;
use crate::ui::use_lang;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// An id such as `GC-41`.
    pub rule: &'static str,
}

/// Shows a rule's title, explanation and upstream source.
#[component]
pub fn RuleSheet(Props { rule }: &Props) -> Html {
    let lang = use_lang();
    html! {
        <SheetFrame title={tr!(lang, rule_title, rule = rule)} class="rule-text right">
            if let Some(entry) = rule_entry(rule, lang) {
                <h3>{entry.title}</h3>
                <p>{entry.explanation}</p>
                <p class="note rule-source">
                    if let Some(source) = entry.upstream {
                        {tr!(lang, rule_upstream, version = source.version)}
                        <code>{for source.file.split_inclusive('/').map(|part| html! { <>{part}<wbr /></> })}</code>
                        <code>{source.symbol}</code>
                    } else {
                        {tr!(lang, rule_simulator)}
                    }
                </p>
            }
        </SheetFrame>
    }
}
