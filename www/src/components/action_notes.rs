use super::InputNotes;
use super::import_notices::{ImportNotices, has_own_notice};
use crate::cluster::Source;
use crate::state::Start;
use crate::store::{use_cluster, use_document, use_stores};
use crate::ui::use_lang;
use kubeloupe_engine::document::SkippedAction;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::error::imported::ImportNote;
use kubeloupe_formats::survival::describe_unstarted;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Why the lens cannot perform some of the user's actions.
    #[prop_or_default]
    pub problem: Option<String>,
    pub skipped: Vec<SkippedAction>,
}

/// Says that later actions run again after the user has acted at an earlier step, or that an action is skipped, and
/// offers to remove them. The line of notes follows.
#[component]
pub fn ActionNotes(Props { problem, skipped }: &Props) -> Html {
    let (lang, stores, count) = (use_lang(), use_stores(), use_document().repeated_count);
    let cluster = use_cluster();
    let source = cluster.source.clone();
    let unstarted = use_memo((source.clone(), lang), |_| {
        let is_written = cluster
            .setup
            .as_ref()
            .is_some_and(|setup| matches!(*setup.start, Start::Applied(..)));
        let scenario = cluster.scenario.as_ref().filter(|_| is_written);
        scenario
            .map(|scenario| describe_unstarted(&scenario.world(scenario.seed), lang))
            .unwrap_or_default()
    });
    // The line appears only if a note affects the run. The source menu always lists them.
    let notes = use_memo((source.clone(), problem.is_some()), |(source, has_problem)| {
        let Some(source) = source else {
            return Rc::default();
        };
        let notes = source
            .notes
            .iter()
            .filter(|note| note.imported().is_none_or(|note| !has_own_notice(note)));
        let (urgent, others): (Vec<_>, Vec<_>) = notes.partition(|note| affects_run(note, source));
        let is_shown = *has_problem || !urgent.is_empty();
        Rc::<[Note]>::from_iter(urgent.into_iter().chain(others).filter(|_| is_shown).cloned())
    });
    let notes = Rc::clone(&*notes);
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
            <ImportNotices />
            <InputNotes {notes} {source} {unstarted} problem={problem.clone()} />
        </>
    }
}

fn affects_run(note: &Note, source: &Source) -> bool {
    let has = |kinds: &[&str]| {
        source
            .catalog
            .opened()
            .any(|id| kinds.contains(&source.catalog.kind_of(id)))
    };
    match note.imported() {
        // Workloads without any Pod suggest that the user meant to apply them.
        Some(ImportNote::ReadAsDump { .. }) => {
            !has(&["Pod", "ReplicaSet"]) && has(&["Deployment", "StatefulSet", "DaemonSet"])
        }
        Some(ImportNote::Duplicate { differs, .. }) => *differs,
        Some(_) => true,
        None => note.idle_object().is_some() || note.is_missing_input(),
    }
}
