use crate::store::{use_document, use_stores};
use crate::ui::use_lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Why the lens cannot perform some of the user's actions.
    pub problem: Option<String>,
}

/// Says that later actions run again after the user has acted at an earlier step, and offers to remove them.
#[component]
pub fn ActionNotes(Props { problem }: &Props) -> Html {
    let (lang, stores, count) = (use_lang(), use_stores(), use_document().repeated_count);
    let onclick = move |_| stores.document.change(|editor| editor.remove_repeated_actions());
    html! {
        <>
            // Yew 0.23 panics if a sibling is inserted before an empty component while the node after it is replaced.
            <div hidden=true></div>
            if count > 0 {
                <p class="framing-note repeated-actions" role="status">
                    <span>{tr!(lang, status_actions_repeated, count = count)}</span>
                    <button type="button" class="ghost" {onclick}>{tr!(lang, status_remove_repeated, count = count)}</button>
                </p>
            }
            if let Some(problem) = problem {
                <p class="framing-note" role="status">{problem}</p>
            }
        </>
    }
}
