use crate::state::Sheet;
use crate::store::use_stores;
use crate::ui::use_lang;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// An id such as `GC-41`.
    pub rule: &'static str,
}

/// A rule's id, which opens its explanation.
#[component]
pub fn RuleLink(&Props { rule }: &Props) -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let onclick = move |_| stores.shell.set_sheet(Some(Sheet::Rule(rule)));
    html! { <button type="button" class="rule" aria-label={tr!(lang, rule_title, rule = rule)} {onclick}>{rule}</button> }
}
