use super::compare_stage::SHOWN;
use crate::ui::use_lang;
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
    let lang = use_lang();
    let changes = revisions.changes.as_deref().unwrap_or_default();
    let cell = |value: &Option<String>| match value {
        Some(value) => html! { <td><code>{value.clone()}</code></td> },
        None => html! { <td class="nothing">{tr!(lang, hash_absent)}</td> },
    };
    html! {
        <div class="hash-scroll" tabindex="0" role="region" aria-label={tr!(lang, hash_fields_title)}>
            if changes.is_empty() {
                <p class="nothing">{revisions.summary(lang)}</p>
            } else {
                <table class="hash-table hash-differences">
                    <thead>
                        <tr>
                            <th scope="col">{tr!(lang, hash_field)}</th>
                            <th scope="col">{revisions.from.title(lang)}</th>
                            <th scope="col">{revisions.to.title(lang)}</th>
                        </tr>
                    </thead>
                    <tbody>
                        for change in changes.iter().take(SHOWN) {
                            <tr>
                                <th scope="row">{change.title()}<br /><small>{change.label(lang)}</small></th>
                                {cell(&change.before)}
                                {cell(&change.after)}
                            </tr>
                        }
                    </tbody>
                </table>
            }
            if changes.len() > SHOWN {
                <p class="more">{tr!(lang, hash_more, count = changes.len() - SHOWN)}</p>
            }
        </div>
    }
}
