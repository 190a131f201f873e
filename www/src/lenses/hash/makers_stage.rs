use super::jobs::use_send;
use super::state::{Entry, HashAct, Made, Makers, Subject, makers_of_label, minors_text};
use crate::ui::use_lang;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Whose makers.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Those of all ReplicaSets.
    pub makers: Option<Rc<Makers>>,
    /// What is looked at.
    pub subject: Rc<Subject>,
    /// The label that was typed.
    pub label: Rc<str>,
    /// Everything that is open.
    pub entries: Rc<Vec<Rc<Entry>>>,
    /// Which of it is looked at.
    pub chosen: usize,
}

/// More ReplicaSets than these are counted.
const SHOWN: usize = 200;

/// Which versions and collisionCounts explain the labels of ReplicaSets, and one that is typed.
#[component]
pub fn MakersStage(props: &Props) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let typed = use_memo(
        (props.subject.entry.clone(), props.label.clone()),
        |(entry, label)| {
            (!label.is_empty())
                .then(|| makers_of_label(entry, label).ok())
                .flatten()
        },
    );
    let oninput = send.reform(|event: InputEvent| {
        HashAct::Label(
            event
                .target_unchecked_into::<HtmlInputElement>()
                .value()
                .trim()
                .into(),
        )
    });
    let row = |made: &Made| {
        let place = props.entries.iter().position(|entry| *entry == made.entry);
        let onclick = {
            let send = send.clone();
            move |_: MouseEvent| {
                if let Some(place) = place {
                    send.emit(HashAct::Choose(place));
                }
            }
        };
        html! {
            <tr class={classes!((place == Some(props.chosen)).then_some("chosen"))}>
                <th scope="row"><button type="button" class="link" {onclick}>{made.entry.title()}</button></th>
                <td><code>{made.label.clone()}</code></td>
                {cells(lang, made)}
            </tr>
        }
    };
    let makers = props.makers.as_ref().filter(|makers| !makers.made.is_empty());
    html! {
        <div class="hash-scroll" tabindex="0" role="region" aria-label={tr!(lang, hash_matching_versions)}>
            if let Some(makers) = makers {
                <table class="hash-table hash-makers">
                    <thead><tr>
                        <th scope="col">{"ReplicaSet"}</th>
                        <th scope="col">{"pod-template-hash"}</th>
                        <th scope="col">{tr!(lang, hash_matching_versions)}</th>
                        <th scope="col">{"collisionCount"}</th>
                    </tr></thead>
                    <tbody>
                        for made in makers.made.iter().take(SHOWN) {
                            {row(made)}
                        }
                    </tbody>
                </table>
                if makers.made.len() > SHOWN {
                    <p class="more">{tr!(lang, hash_more, count = makers.made.len() - SHOWN)}</p>
                }
            }
            <form class="hash-form" onsubmit={|event: SubmitEvent| event.prevent_default()}>
                <label class="hash-pick"><span>{tr!(lang, hash_enter_label, workload = props.subject.entry.title())}</span>
                    <input type="text" spellcheck="false" autocomplete="off" maxlength="32" placeholder="6799fc88d8" value={props.label.to_string()} {oninput} aria-describedby="hash-label-answer" />
                </label>
                <p id="hash-label-answer" aria-live="polite">
                    if let Some(made) = &*typed {
                        if made.by_count.is_empty() {
                            {format!("{} {}", tr!(lang, hash_no_match, limit = made.most), tr!(lang, hash_label_format))}
                        } else {
                            for (count, minors) in &made.by_count {
                                <span class="maker"><b>{minors_text(minors.iter().copied())}</b>{" "}{format!("collisionCount: {}", count.map_or_else(|| tr!(lang, hash_count_unset).to_owned(), |count| count.to_string()))}</span>
                            }
                        }
                    }
                </p>
            </form>
        </div>
    }
}

fn cells(lang: Lang, made: &Made) -> Html {
    if made.by_count.is_empty() {
        return html! { <td colspan="2" class="nobody"><i class="mark stuck" aria-hidden="true"></i>{tr!(lang, hash_no_match, limit = made.most)}</td> };
    }
    let versions = made.by_count.iter().map(|(_, minors)| {
        html! { <div>{minors_text(minors.iter().copied())}</div> }
    });
    let counts = made.by_count.iter().map(|(count, _)| {
        html! { <div>{count.map_or_else(|| tr!(lang, hash_count_unset).to_owned(), |count| count.to_string())}</div> }
    });
    html! { <><td>{versions.collect::<Html>()}</td><td>{counts.collect::<Html>()}</td></> }
}
