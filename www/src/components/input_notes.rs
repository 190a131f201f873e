use crate::cluster::Source;
use crate::ui::use_lang;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::text::describe_notes;
use std::rc::Rc;
use yew::prelude::*;

const MAX_SENTENCES: usize = 50;

#[derive(Properties, Clone, PartialEq)]
pub struct NotesProps {
    pub notes: Rc<[Note]>,
    /// The cluster whose names they use, if any.
    #[prop_or_default]
    pub source: Option<Rc<Source>>,
    /// A note about the run, which comes first.
    #[prop_or_default]
    pub problem: Option<String>,
    /// Why some workloads lack ready Pods from the start.
    #[prop_or_default]
    pub unstarted: Rc<Vec<String>>,
}

/// One line that counts the notes, and opens them. It is a warning if objects are missing.
#[component]
pub fn InputNotes(
    NotesProps {
        notes,
        source,
        problem,
        unstarted,
    }: &NotesProps,
) -> Html {
    let lang = use_lang();
    if notes.is_empty() && problem.is_none() && unstarted.is_empty() {
        // Yew 0.23 panics if a sibling is inserted before an empty component while the node after it is replaced.
        return html! { <div hidden=true></div> };
    }
    let cluster = source.as_ref().map(|source| source.cluster.clone());
    let sentences = Vec::from_iter(problem.iter().chain(&**unstarted).cloned().chain(describe_notes(
        notes,
        &cluster.unwrap_or_default(),
        lang,
    )));
    let is_incomplete = notes.iter().any(Note::is_missing_input);
    // A note about opened manifests says what to correct, so it is shown whole.
    let is_about_import = problem.is_none()
        && (!unstarted.is_empty() || notes.first().is_some_and(|note| note.imported().is_some()));
    html! {
        <details class={classes!("input-notes", (is_incomplete || !unstarted.is_empty()).then_some("incomplete"), is_about_import.then_some("whole"))}>
            <summary>
                <b>{tr!(lang, notes_count, count = sentences.len())}</b>{" "}
                if is_incomplete && !is_about_import {
                    {tr!(lang, notes_incomplete)}{" "}{tr!(lang, notes_incomplete_about)}
                } else {
                    <span>{sentences.first().cloned()}</span>
                }
            </summary>
            <ul tabindex="0">
                for sentence in sentences.iter().take(MAX_SENTENCES) { <li>{sentence.clone()}</li> }
                if sentences.len() > MAX_SENTENCES { <li>{tr!(lang, app_more, count = sentences.len() - MAX_SENTENCES)}</li> }
            </ul>
        </details>
    }
}
