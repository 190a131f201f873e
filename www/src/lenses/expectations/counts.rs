//! The number of Pods in each run, for a window in which only one of the stacked runs fits.

use super::state::Motion;
use crate::ui::{Playhead, use_lang, use_motion};
use kubeloupe_figures::picture::Clip;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub struct Props {
    pub motion: Rc<Motion>,
    pub clip: Option<Rc<Clip>>,
    pub playhead: Playhead,
    /// See [`omitted_safeguards`](kubeloupe_engine::lenses::expectations::omitted_safeguards).
    pub omitted: &'static str,
}

impl PartialEq for Props {
    /// Comparing clips would cost more than rendering this component.
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[component]
pub fn Counts(props: &Props) -> Html {
    let lang = use_lang();
    let scenes = props
        .motion
        .scenes_up_to(match use_motion(&props.playhead, &props.clip) {
            crate::ui::Motion::Pending => 0.0,
            crate::ui::Motion::Playing(progress) => progress.position,
            crate::ui::Motion::Ended => f64::INFINITY,
        });
    let labels = [
        tr!(lang, expectations_counts_with, omitted = props.omitted),
        tr!(lang, expectations_counts_without, omitted = props.omitted),
    ];
    let cells = labels.into_iter().zip(scenes).map(|(label, scene)| {
        let counts = || scene.replica_sets.iter().map(|set| set.counts);
        let stored: i64 = counts().map(|counts| counts.stored).sum();
        let surplus: i64 = counts().map(|counts| counts.surplus()).sum();
        html! {
            <div>
                <dt>{label}</dt>
                <dd>
                    {tr!(lang, expectations_counts_pods, count = stored)}
                    if surplus > 0 {
                        {" "}<b>{tr!(lang, expectations_counts_surplus, count = surplus)}</b>
                    }
                </dd>
            </div>
        }
    });
    html! { <dl class="ex-counts">{for cells}</dl> }
}
