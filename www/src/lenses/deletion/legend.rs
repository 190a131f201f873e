use crate::cluster::Mark;
use crate::components::FateMark;
use crate::ui::use_lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// During playback, the graph has no forecast marks.
    pub playing: bool,
}

/// What the shapes and lines of the picture mean.
#[component]
pub fn Legend(props: &Props) -> Html {
    let lang = use_lang();
    let marks = [
        Mark::Deleted,
        Mark::Stuck,
        Mark::Orphaned,
        Mark::Changed,
        Mark::Kept,
    ];
    html! {
        <ul class="legend" aria-label={tr!(lang, graph_legend)}>
            <li class="line blocking">{tr!(lang, graph_blocking)}</li>
            if props.playing {
                <li class="line">{tr!(lang, graph_non_blocking)}</li>
                <li class="line removed">{tr!(lang, graph_removed)}</li>
            }
            <li class="finalizer-badge">{"finalizer"}</li>
            <li class="box-virtual">{tr!(lang, graph_virtual)}</li>
            if !props.playing {
                for mark in marks {
                    <li key={mark.word()}><FateMark {mark} />{if mark == Mark::Stuck { tr!(lang, outcome_stuck) } else { mark.label(lang) }}</li>
                }
            }
        </ul>
    }
}
