use crate::components::CodeTab;
use crate::lenses::deletion::state::{use_deletion, use_playback};
use crate::store::use_cluster;
use crate::ui::use_lang;
use kubeloupe_engine::lenses::code::idle_collector;
use yew::prelude::*;

/// The code of the API server and the garbage collector at the shown step.
#[component]
pub fn Code() -> Html {
    let (lang, stores, playback, cluster) = (use_lang(), use_deletion(), use_playback(), use_cluster());
    let store = stores.playback.clone();
    use_effect_with((), move |()| move || store.set_line(None));
    let index = playback.line.as_ref().map(|line| line.index);
    let moment = (
        playback.frame.clone(),
        index,
        playback.request_count,
        stores.playback.is_simulating(),
    );
    let content = use_memo((moment, cluster.generation, cluster.minor, lang), |_| {
        if let Some(((trace, index), frame)) = stores.playback.shown_code().zip(playback.frame.as_ref()) {
            return Some((trace.view(index, &frame.cluster, lang), None));
        }
        stores.workspace.with_world(|world| {
            let (view, waiting) = idle_collector(world, lang);
            (view, Some(waiting))
        })
    });
    // While a run is simulated, its world cannot be read.
    let latest = use_mut_ref(|| None);
    if content.is_some() {
        latest.replace(Option::clone(&content));
    }
    html! {
        if let Some((view, waiting)) = latest.borrow().clone() {
            <CodeTab {view} {waiting} on_move={move |to| stores.playback.move_line(to)} />
        }
    }
}
