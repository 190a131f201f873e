use super::jobs::use_send;
use super::sentence::emphasized;
use super::state::{HashAct, Round, Search, minors_text};
use crate::ui::use_lang;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// How far the search is.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The search.
    pub search: Search,
    /// The image of the template that is to collide.
    pub image: String,
}

/// Looks for a template with the same hash, and tells what a Deployment makes of the two.
#[component]
pub fn CollideStage(Props { search, image }: &Props) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let oninput = send.reform(|event: InputEvent| {
        HashAct::Image(event.target_unchecked_into::<HtmlInputElement>().value().into())
    });
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        HashAct::Search(Search::On(0, 0))
    });
    let on_cancel = send.reform(|_| HashAct::Search(Search::Idle));
    let found = match search {
        Search::Met(meeting) => Some(meeting.clone()),
        _ => None,
    };
    let round = |round: &Round| {
        emphasized(match round {
            Round::First(name) => tr_parts!(lang, hash_sync_first, [name = name]),
            Round::Taken(name, count) => tr_parts!(lang, hash_sync_conflict, [name = name], count = count),
            Round::Again(name, count) => tr_parts!(lang, hash_sync_retry, [name = name], count = count),
            Round::Back(name) => tr_parts!(lang, hash_sync_rollback, [name = name]),
        })
    };
    let class = |round: &Round| match round {
        Round::First(_) | Round::Again(..) => "kept",
        Round::Taken(..) => "stuck",
        Round::Back(_) => "untouched",
    };
    html! {
        <div class="hash-scroll" tabindex="0" role="region" aria-label={tr!(lang, hash_image_label)}>
            <form class="hash-form" {onsubmit}>
                <label class="hash-pick"><span>{tr!(lang, hash_image_label)}</span>
                    <input type="text" spellcheck="false" autocomplete="off" maxlength="512" value={image.clone()} {oninput} />
                </label>
                <button type="submit" class="primary" disabled={matches!(search, Search::On(..))}>{if found.is_some() { tr!(lang, hash_find_again) } else { tr!(lang, hash_find) }}</button>
                if let Search::On(tried, expected) = search {
                    <progress max={(*expected).max(1).to_string()} value={tried.to_string()} aria-label={tr!(lang, hash_searching)}></progress>
                    <span class="tabular">{tr!(lang, hash_tried, tried = tried, expected = expected)}</span>
                    <button type="button" class="ghost" onclick={on_cancel}>{tr!(lang, app_cancel)}</button>
                }
            </form>
            if let Some(meeting) = found {
                <div class="hash-met">
                    <p>{emphasized(tr_parts!(lang, hash_colliding_template, [annotation = format!("kubeloupe/collides: {}", meeting.value)]))}</p>
                    <ol class="hash-rounds">
                        for one in &meeting.rounds {
                            <li><i class={classes!("mark", class(one))} aria-hidden="true"></i><span>{round(one)}</span></li>
                        }
                    </ol>
                    <p class="note">{tr!(lang, hash_collides_in, versions = minors_text(meeting.minors.iter().copied()))}</p>
                    <button type="button" class="ghost" onclick={send.reform(move |_| HashAct::Adopt(meeting.clone()))}>{tr!(lang, hash_compare_both)}</button>
                </div>
            }
            <p class="note">{tr!(lang, hash_search_method)}</p>
        </div>
    }
}
