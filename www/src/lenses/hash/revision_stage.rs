use super::compare_stage::SHOWN;
use super::lab::use_hash_words;
use kubeloupe_formats::template::RevisionComparison;
use std::rc::Rc;
use yew::prelude::*;

/// The properties of [`RevisionStage`].
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The selected template's revision and the previous one.
    pub revisions: Rc<RevisionComparison>,
}

/// The fields that changed since the previous revision.
#[component]
pub fn RevisionStage(Props { revisions }: &Props) -> Html {
    let words = use_hash_words();
    let changes = revisions.changes.as_deref().unwrap_or_default();
    let cell = |value: &Option<String>| match value {
        Some(value) => html! { <td><code>{value.clone()}</code></td> },
        None => html! { <td class="nothing">{words.only_here}</td> },
    };
    html! {
        <div class="hash-scroll" tabindex="0" role="region" aria-label={words.fields_title}>
            if changes.is_empty() {
                <p class="nothing">{revisions.summary(words.lang)}</p>
            } else {
                <table class="hash-table hash-differences">
                    <thead>
                        <tr>
                            <th scope="col">{words.field}</th>
                            <th scope="col">{revisions.from.title(words.lang)}</th>
                            <th scope="col">{revisions.to.title(words.lang)}</th>
                        </tr>
                    </thead>
                    <tbody>
                        for change in changes.iter().take(SHOWN) {
                            <tr>
                                <th scope="row">{change.title()}<br /><small>{change.label(words.lang)}</small></th>
                                {cell(&change.before)}
                                {cell(&change.after)}
                            </tr>
                        }
                    </tbody>
                </table>
            }
            if changes.len() > SHOWN {
                <p class="more">{(words.fields_more)(changes.len() - SHOWN)}</p>
            }
        </div>
    }
}
