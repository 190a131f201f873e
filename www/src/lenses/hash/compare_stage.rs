use super::jobs::use_send;
use super::state::{Comparison, HashAct, Other, Stage, name_of_way, version};
use crate::ui::use_lang;
use kubeloupe_core::hash::analyse::{Difference, Sides};
use std::rc::Rc;
use yew::prelude::*;

/// What is compared.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Both sides.
    pub comparison: Option<Rc<Comparison>>,
}

/// More differences than these are counted.
pub(super) const SHOWN: usize = 200;

/// The fields that make what is hashed differ, side by side.
#[component]
pub fn CompareStage(Props { comparison }: &Props) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let Some(compared) = comparison else {
        return html! { <p class="nothing">{tr!(lang, hash_computing)}</p> };
    };
    let heading = |title: String, minor: u32, hash: &str| {
        html! { <th scope="col"><span>{title}</span>{" "}<small>{version(minor)}</small><b>{hash.to_owned()}</b></th> }
    };
    let (first, second) = (&compared.first, &compared.second);
    let side = |text: Option<&str>| match text {
        Some(text) => html! { <td><code>{text.to_owned()}</code></td> },
        None => html! { <td class="nothing">{tr!(lang, hash_absent)}</td> },
    };
    let row = |difference: &Difference| {
        let (ours, theirs) = match &difference.dumped {
            Sides::First(text) => (Some(text.as_str()), None),
            Sides::Second(text) => (None, Some(text.as_str())),
            Sides::Both(ours, theirs) => (Some(ours.as_str()), Some(theirs.as_str())),
        };
        let name = name_of_way(&difference.field, &difference.go).to_owned();
        let place = first
            .explained
            .parts
            .iter()
            .position(|part| part.go == difference.go);
        let onclick = {
            let (send, other) = (send.clone(), compared.clone());
            move |_: MouseEvent| {
                // Both sides are marked in the text, also those that nobody has chosen to compare.
                if other.first.minor != other.second.minor {
                    send.emit(HashAct::Other(Some(Other::Minor(other.second.minor))));
                }
                send.emit(HashAct::Part(place));
                send.emit(HashAct::Stage(Stage::Dump));
            }
        };
        html! {
            <tr>
                <th scope="row">
                    if place.is_some() {
                        <button type="button" class="link" title={tr!(lang, hash_show_in_text, field = name)} {onclick}>{name.clone()}</button>
                    } else {
                        {name}
                    }
                </th>
                {side(ours)}
                {side(theirs)}
            </tr>
        }
    };
    html! {
        <div class="hash-scroll" tabindex="0" role="region" aria-label={tr!(lang, hash_fields_title)}>
            <table class="hash-table hash-differences">
                <thead>
                    <tr>
                        <th scope="col">{tr!(lang, hash_field)}</th>
                        {heading(first.entry.label(lang), first.minor, &first.row.hash)}
                        {heading(second.entry.label(lang), second.minor, &second.row.hash)}
                    </tr>
                </thead>
                <tbody>
                    for difference in compared.differences.iter().take(SHOWN) {
                        {row(difference)}
                    }
                </tbody>
            </table>
            if compared.differences.is_empty() {
                <p class="nothing">{tr!(lang, hash_no_difference)}</p>
            }
            if compared.differences.len() > SHOWN {
                <p class="more">{tr!(lang, hash_more, count = compared.differences.len() - SHOWN)}</p>
            }
        </div>
    }
}
