use crate::cluster::Source;
use crate::ui::use_lang;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::text::{describe_note, describe_notes};
use std::rc::Rc;
use yew::prelude::*;

const MAX_SENTENCES: usize = 50;
/// The source menu lists all notes.
const MAX_IDLE_NOTES: usize = 3;

#[derive(Properties, Clone, PartialEq)]
pub struct NotesProps {
    pub notes: Rc<[Note]>,
    /// The cluster whose names they use, if any.
    #[prop_or_default]
    pub source: Option<Rc<Source>>,
}

/// Shows notes about the input next to a result. It is a warning if objects are missing.
#[component]
pub fn InputNotes(NotesProps { notes, source }: &NotesProps) -> Html {
    let lang = use_lang();
    if notes.is_empty() {
        // Yew 0.23 panics if a sibling is inserted before an empty component while the node after it is replaced.
        return html! { <div hidden=true></div> };
    }
    let cluster = source.as_ref().map(|source| source.cluster.clone());
    let sentences = describe_notes(notes, &cluster.unwrap_or_default(), lang);
    let is_incomplete = notes.iter().any(Note::is_missing_input);
    html! {
        <details class={classes!("input-notes", is_incomplete.then_some("incomplete"))}>
            <summary>
                if is_incomplete {
                    <b>{tr!(lang, notes_incomplete)}</b>{" "}{tr!(lang, notes_incomplete_about)}
                } else {
                    <b>{tr!(lang, notes_title)}</b>{" "}{tr!(lang, notes_count, count = sentences.len())}
                }
            </summary>
            <ul tabindex="0">
                for sentence in sentences.iter().take(MAX_SENTENCES) { <li>{sentence.clone()}</li> }
                if sentences.len() > MAX_SENTENCES { <li>{tr!(lang, app_more, count = sentences.len() - MAX_SENTENCES)}</li> }
            </ul>
        </details>
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct SourceProps {
    pub source: Option<Rc<Source>>,
}

/// Warns if objects of the open cluster are missing from its input, and says why a workload is idle.
#[component]
pub fn MissingInput(SourceProps { source }: &SourceProps) -> Html {
    let all = source.iter().flat_map(|source| &source.notes);
    let (lang, (idle, others)): (_, (Vec<_>, Vec<_>)) =
        (use_lang(), all.partition(|note| note.idle_object().is_some()));
    let notes: Rc<[Note]> = others
        .into_iter()
        .filter(|note| note.is_missing_input())
        .cloned()
        .collect();
    let sentence = |note| {
        source
            .as_ref()
            .map(|source| describe_note(note, &source.cluster, lang))
    };
    html! {
        <>
            <InputNotes {notes} source={source.clone()} />
            for note in idle.into_iter().take(MAX_IDLE_NOTES) {
                <p class="framing-note idle-note" role="status">{sentence(note)}</p>
            }
        </>
    }
}
