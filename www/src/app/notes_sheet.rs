use crate::components::SheetFrame;
use crate::store::use_cluster;
use crate::ui::use_lang;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::text::internal::describe_note;
use yew::prelude::*;

/// The length of each list. Further notes are only counted.
const MAX_NOTES: usize = 200;

/// What the reader skipped or assumed in the open cluster's input.
#[component]
pub fn NotesSheet() -> Html {
    let (lang, cluster) = (use_lang(), use_cluster());
    let Some(source) = &cluster.source else {
        return Html::default();
    };
    let (skipped, assumed): (Vec<&Note>, _) = source.notes.iter().partition(|note| is_skipped(note));
    let list = |title: &'static str, notes: &[&Note]| {
        html! {
            if !notes.is_empty() {
                <h3>{title}{" "}<small>{notes.len()}</small></h3>
                <ul class="sheet-list">
                    for note in notes.iter().take(MAX_NOTES) {
                        <li>{describe_note(note, &source.cluster, lang)}</li>
                    }
                    if notes.len() > MAX_NOTES {
                        <li>{tr!(lang, app_more, count = notes.len() - MAX_NOTES)}</li>
                    }
                </ul>
            }
        }
    };
    html! {
        <SheetFrame title={tr!(lang, notes_title)} class="notes">
            <p><b>{source.name.clone()}</b>{" "}{tr!(lang, app_objects, count = source.catalog.object_count())}</p>
            {list(tr!(lang, notes_skipped), &skipped)}
            {list(tr!(lang, notes_assumed), &assumed)}
        </SheetFrame>
    }
}

fn is_skipped(note: &Note) -> bool {
    note.is_missing_input()
        || matches!(
            note,
            Note::Skipped { .. }
                | Note::MoreSkipped(_)
                | Note::FileSkipped(_)
                | Note::Warning(_)
                | Note::FilesPassedOver { .. }
                | Note::StrayText { .. }
                | Note::TextPassedOver { .. }
                | Note::IncompleteDiscovery { .. }
                | Note::NotRead { .. }
                | Note::OneNamespaceRead { .. }
                | Note::EventsNotRead
                | Note::Duplicates(_)
                | Note::Recreated(_)
        )
}
