use crate::store::{use_document, use_stores};
use crate::ui::use_lang;
use kubeloupe_engine::document::SkippedAction;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Why the lens cannot perform some of the user's actions.
    #[prop_or_default]
    pub problem: Option<String>,
    pub skipped: Vec<SkippedAction>,
}

/// Says that later actions run again after the user has acted at an earlier step, or that an action is skipped, and
/// offers to remove them.
#[component]
pub fn ActionNotes(Props { problem, skipped }: &Props) -> Html {
    let (lang, stores, count) = (use_lang(), use_stores(), use_document().repeated_count);
    let remove = |index: usize| {
        let document = stores.document.clone();
        move |_| document.change(|editor| editor.remove_actions(index..=index))
    };
    // The list of steps has all of them.
    let first_skipped = skipped
        .first()
        .filter(|_| problem.is_none())
        .map(|action| (action.cause(lang), remove(action.index)));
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
            if let Some((cause, onclick)) = first_skipped {
                <p class="framing-note skipped-action" role="status">
                    <span>{tr!(lang, status_action_skipped, cause = cause)}</span>
                    <button type="button" class="ghost" {onclick}>{tr!(lang, status_remove_skipped)}</button>
                </p>
            }
            if let Some(problem) = problem {
                <p class="framing-note" role="status">{problem}</p>
            }
        </>
    }
}
