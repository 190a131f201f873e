//! Says above the picture that opened manifests must be rendered, and what was assumed for them.

use super::CopyButton;
use crate::state::EditableStart;
use crate::store::{Stores, use_cluster, use_stores};
use crate::ui::use_lang;
use kubeloupe_engine::document::ChangeName;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::error::imported::{ImportNote, Subject};
use yew::prelude::*;

/// The line has room for no more names than this.
const MAX_TITLES: usize = 8;

pub(super) fn has_own_notice(note: &ImportNote) -> bool {
    match note {
        // Objects that are left out need a note that is seen without opening the list.
        ImportNote::Assumed(one) => one.enabled || !matches!(one.subject, Subject::Namespace { .. }),
        _ => matches!(note, ImportNote::Unrendered { .. }),
    }
}

#[component]
pub fn ImportNotices() -> Html {
    let (lang, stores, cluster) = (use_lang(), use_stores(), use_cluster());
    let notes = use_memo(cluster.source.clone(), |source| {
        Vec::from_iter(
            source
                .iter()
                .flat_map(|source| &source.notes)
                .filter_map(Note::imported)
                .cloned(),
        )
    });
    let unrendered = notes.iter().filter_map(|note| match note {
        ImportNote::Unrendered {
            tool,
            commands,
            is_packed,
            ..
        } => Some(html! {
            <div class="unrendered" role="status">
                <p>{tool.advice(*is_packed, lang)}</p>
                for command in commands { <Command text={command.clone()} /> }
            </div>
        }),
        _ => None,
    });
    let assumptions = Vec::from_iter(notes.iter().filter_map(|note| match note {
        ImportNote::Assumed(assumption) => Some(assumption),
        _ => None,
    }));
    let mut titles = Vec::from_iter(
        assumptions
            .iter()
            .filter(|one| one.enabled)
            .map(|one| one.title(lang)),
    );
    let count = match (titles.len(), assumptions.len()) {
        (count, total) if count == total => tr!(lang, assumptions_count, count = count),
        (count, total) => tr!(lang, assumptions_count_of, count = count, total = total),
    };
    titles.dedup();
    if titles.len() > MAX_TITLES {
        titles.splice(MAX_TITLES.., ["…".to_owned()]);
    }
    let rows = assumptions.iter().enumerate().map(|(index, assumption)| {
        let stores = stores.clone();
        let onchange = move |event: Event| {
            set_assumption(
                &stores,
                index,
                event
                    .target_unchecked_into::<web_sys::HtmlInputElement>()
                    .checked(),
            );
        };
        html! {
            <li><label>
                <input type="checkbox" checked={assumption.enabled} {onchange} />
                <span>{assumption.statement(lang)}</span>{" "}<small>{assumption.reason(lang)}</small>
            </label></li>
        }
    });
    html! {
        <div class="import-notices" hidden={assumptions.is_empty() && !notes.iter().any(has_own_notice)}>
            {Html::from_iter(unrendered)}
            if !assumptions.is_empty() {
                <details class="assumptions">
                    <summary><b>{count}</b>{" "}<span>{titles.join(lang.comma())}</span></summary>
                    <ul>
                        <li>{tr!(lang, assumptions_lead)}</li>
                        {Html::from_iter(rows)}
                    </ul>
                </details>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct CommandProps {
    pub text: AttrValue,
}

/// A shell command with a button that copies it.
#[component]
pub fn Command(CommandProps { text }: &CommandProps) -> Html {
    let (lang, copied) = (use_lang(), text.clone());
    html! {
        <div class="shell-command">
            <code>{text}</code>
            <CopyButton label={tr!(lang, open_copy_command)} text={move |()| copied.to_string()} />
        </div>
    }
}

/// Edits the start of the document, so the user's actions run again, and Start over keeps the choice.
fn set_assumption(stores: &Stores, index: usize, enabled: bool) -> Option<()> {
    let cluster = stores.cluster.state();
    let source = cluster.source.as_ref()?;
    let mut start = EditableStart::new(&stores.document.get(), cluster.scenario.as_deref(), source)?;
    start.set_assumption(index, enabled);
    let (name, weight) = (
        ChangeName::Edit(source.name.clone()),
        source.catalog.object_count(),
    );
    stores
        .document
        .change(|editor| editor.edit(name, weight, |document| start.write_to(document)));
    Some(())
}
