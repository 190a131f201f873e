use crate::cluster::Mark;
use crate::components::{FateMark, SheetFrame};
use crate::state::Lens;
use crate::ui::{Glossary, use_lang};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// Whose keys are listed.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The lens that is looked through.
    pub lens: Lens,
}

/// The keys and the shapes.
#[component]
pub fn HelpSheet(Props { lens }: &Props) -> Html {
    let lang = use_lang();
    let marks = [
        Mark::Deleted,
        Mark::Waiting,
        Mark::Stuck,
        Mark::Orphaned,
        Mark::Created,
        Mark::Changed,
        Mark::Kept,
        Mark::Untouched,
    ];
    html! {
        <SheetFrame title={tr!(lang, help_title)} class="help">
            <Glossary {lang} />
            <dl class="keys">
                for (keys, about) in shortcuts(lang, *lens) {
                    <dt>{keys.split(' ').map(|key| html! { <kbd>{key}</kbd> }).collect::<Html>()}</dt>
                    <dd>{about}</dd>
                }
            </dl>
            if *lens == Lens::Deletion {
                <h3>{tr!(lang, help_symbols)}</h3>
                <ul class="shapes">
                    for mark in marks {
                        <li><FateMark {mark} />{mark.label(lang)}</li>
                    }
                </ul>
            }
        </SheetFrame>
    }
}

fn shortcuts(lang: Lang, lens: Lens) -> Vec<(&'static str, &'static str)> {
    let mut keys = match lens {
        Lens::Deletion => vec![
            ("Space", tr!(lang, help_play)),
            ("← →", tr!(lang, help_step)),
            ("K", tr!(lang, playback_all_steps_about)),
            ("Home End", tr!(lang, help_run)),
            ("N", tr!(lang, jump_timer)),
            ("W", tr!(lang, deletion_play)),
            ("1 2 3 4", tr!(lang, help_policy)),
            ("G T L D", tr!(lang, help_tabs)),
            ("E A", tr!(lang, help_edit)),
            ("Ctrl+Z Ctrl+Y", tr!(lang, help_undo)),
            ("/", tr!(lang, app_find)),
            ("F", tr!(lang, objects_filter_label)),
            ("↑ ↓ ← →", tr!(lang, help_list)),
            ("↑ ↓ ← →", tr!(lang, help_graph)),
            ("Enter", tr!(lang, help_group)),
            ("+ − 0", tr!(lang, help_zoom)),
            ("I", tr!(lang, jump_into_about)),
            ("V", tr!(lang, jump_over_about)),
            ("J Shift+J", tr!(lang, help_decision)),
            ("M", tr!(lang, help_jump)),
            ("R", tr!(lang, help_schedule)),
            ("C", tr!(lang, metrics_title)),
            ("Q", tr!(lang, help_queues)),
            ("Tab", tr!(lang, help_focus)),
        ],
        Lens::Hash => vec![
            ("← →", tr!(lang, help_version)),
            ("0 1 2 3 4 5", tr!(lang, help_hash_tabs)),
            ("↑ ↓", tr!(lang, help_field)),
        ],
        Lens::Expectations => vec![
            ("Space", tr!(lang, help_play)),
            ("← →", tr!(lang, help_step)),
            ("Home End", tr!(lang, help_ends)),
        ],
        Lens::Nodes => vec![
            ("Space", tr!(lang, help_play)),
            ("← →", tr!(lang, help_change)),
            ("N", tr!(lang, help_zone_event)),
            ("Home End", tr!(lang, help_ends)),
            ("↑ ↓ ← →", tr!(lang, help_nodes)),
        ],
    };
    keys.extend([
        ("[ ]", tr!(lang, help_views)),
        ("P", tr!(lang, present_start)),
        ("S", tr!(lang, help_share)),
        ("O", tr!(lang, help_open)),
        ("Esc", tr!(lang, help_close)),
        ("?", tr!(lang, help_show)),
    ]);
    keys
}
