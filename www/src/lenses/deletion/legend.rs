use crate::cluster::Mark;
use crate::components::FateMark;
use crate::ui::use_lang;
use yew::prelude::*;

/// What the shapes and lines of the picture mean.
#[component]
pub fn Legend() -> Html {
    let lang = use_lang();
    let marks = [
        Mark::Deleted,
        Mark::Waiting,
        Mark::Stuck,
        Mark::Orphaned,
        Mark::Kept,
    ];
    html! {
        <ul class="legend" aria-label={tr!(lang, graph_legend)}>
            for mark in marks {
                <li key={mark.word()}><FateMark {mark} />{mark.label(lang)}</li>
            }
            <li class="box-virtual">{tr!(lang, graph_virtual)}</li>
            <li class="line blocking">{tr!(lang, graph_blocking)}</li>
            <li class="line">{tr!(lang, graph_non_blocking)}</li>
        </ul>
    }
}
