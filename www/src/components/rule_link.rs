use crate::state::Sheet;
use crate::store::use_stores;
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
    let (lang, stores, rule) = (use_lang(), use_stores(), *rule);
    let onclick = move |_| stores.shell.set_sheet(Some(Sheet::Rule(rule)));
    html! { <button type="button" class="rule" aria-label={tr!(lang, rule_title, rule = rule)} {onclick}>{rule}</button> }
}
