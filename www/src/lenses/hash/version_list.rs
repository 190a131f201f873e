use super::jobs::use_send;
use super::state::{Group, HashAct, Hashes, minors_text, name_of_way, version};
use crate::ui::use_lang;
use kubeloupe_core::hash::analyse::Sides;
use std::rc::Rc;
use yew::prelude::*;

/// Whose hashes.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// All hashes of the chosen entry.
    pub hashes: Option<Rc<Hashes>>,
    /// They are those of the entry before, as the new ones are being computed.
    pub stale: bool,
    /// The minor that is looked at.
    pub minor: u32,
}

/// More changed fields than these are counted.
const SHOWN: usize = 12;

/// The hash in every version, versions that agree in one row, and between the rows what changed.
#[component]
pub fn VersionList(Props { hashes, stale, minor }: &Props) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let row = |group: &Group| {
        let newest = group.newest();
        let is_current = group.rows.iter().any(|row| row.minor == *minor);
        let onclick = {
            let (send, newest) = (send.clone(), newest.minor);
            move |_: MouseEvent| send.emit(HashAct::Minor(newest))
        };
        let versions = if newest.minor == group.oldest() {
            version(newest.minor)
        } else {
            format!("{} – {}", version(group.oldest()), version(newest.minor))
        };
        let unsure = minors_text(group.unsure());
        html! {
            <li>
                <button type="button" class="hash-row" aria-current={is_current.then_some("true")} {onclick}>
                    <span class="versions">{versions}</span>
                    <b>{newest.hash.clone()}</b>
                    if newest.label != newest.hash {
                        <small>{tr!(lang, hash_label_value, label = newest.label)}</small>
                    }
                    if !unsure.is_empty() {
                        <small class="unsure">{tr!(lang, hash_unverified_versions, versions = unsure)}</small>
                    }
                    if !newest.unknown.is_empty() {
                        <small>{tr!(lang, hash_unknown_fields, fields = newest.unknown.join(", "))}</small>
                    }
                    if !newest.gated.is_empty() {
                        <small>{tr!(lang, hash_dropped_fields, fields = newest.gated.join(", "))}</small>
                    }
                </button>
                if !group.changes.is_empty() {
                    <Changes group={group.clone()} />
                }
            </li>
        }
    };
    html! {
        <section class="hash-versions" aria-labelledby="hash-versions-title">
            <h2 id="hash-versions-title">{tr!(lang, hash_versions_title)}</h2>
            <p class="note">{tr!(lang, hash_versions_lead)}</p>
            if let Some(hashes) = hashes {
                <ol aria-busy={stale.to_string()}>
                    for group in &hashes.groups {
                        {row(group)}
                    }
                </ol>
            } else {
                <p class="nothing">{tr!(lang, hash_computing)}</p>
            }
        </section>
    }
}

#[derive(Properties, Clone, PartialEq)]
struct ChangesProps {
    group: Group,
}

/// What a version dumps that the one before it does not, or otherwise.
#[component]
fn Changes(ChangesProps { group }: &ChangesProps) -> Html {
    let lang = use_lang();
    html! {
        <details class="hash-changes">
            <summary>{tr!(lang, hash_fields_changed, count = group.changes.len())}</summary>
            <ul>
                for change in group.changes.iter().take(SHOWN) {
                    {{
                        let (sign, word) = match change.dumped {
                            Sides::First(_) => ("−", tr!(lang, hash_field_removed)),
                            Sides::Second(_) => ("+", tr!(lang, hash_field_added)),
                            Sides::Both(..) => ("≠", tr!(lang, hash_field_changed)),
                        };
                        html! { <li><i aria-hidden="true">{sign}</i><span class="unseen">{word}</span>{name_of_way(&change.field, &change.go).to_owned()}</li> }
                    }}
                }
                if group.changes.len() > SHOWN {
                    <li class="more">{tr!(lang, hash_more, count = group.changes.len() - SHOWN)}</li>
                }
            </ul>
        </details>
    }
}
