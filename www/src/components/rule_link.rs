use crate::hooks::use_desk;
use crate::state::{Act, Sheet};
use crate::ui::use_lang;
use yew::prelude::*;

/// Which rule.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Its id, such as `GC-41`.
    pub rule: &'static str,
}

/// The id of a rule, which opens what the rule says.
#[component]
pub fn RuleLink(Props { rule }: &Props) -> Html {
    let (lang, desk, rule) = (use_lang(), use_desk(), *rule);
    let onclick = move |_| desk.act(Act::Sheet(Some(Sheet::Rule(rule))));
    html! { <button type="button" class="rule" aria-label={tr!(lang, rule_title, rule = rule)} {onclick}>{rule}</button> }
}
