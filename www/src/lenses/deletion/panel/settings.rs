use super::metrics::CollectorMetrics;
use super::parts::run;
use crate::lenses::deletion::state::{use_deletion, use_playback};
use crate::state::CollectorFlag;
use crate::store::{use_cluster, use_document};
use crate::ui::{FlagSlider, Segment, Segments, use_lang};
use kubeloupe_core::sim::Schedule;
use kubeloupe_engine::text::format_duration;
use yew::prelude::*;

const SCHEDULES: [Schedule; 3] = [Schedule::Fair, Schedule::Random, Schedule::Manual];

/// The garbage collector's flags, where playback stops, the order of the steps, and the collector's metrics.
#[component]
pub fn Settings() -> Html {
    let (lang, stores, playback) = (use_lang(), use_deletion(), use_playback());
    let all_steps = {
        let (stores, all_steps) = (stores.clone(), playback.all_steps);
        run(move || stores.playback.set_all_steps(!all_steps))
    };
    let schedules = vec![
        Segment::explained(tr!(lang, schedule_fair), tr!(lang, schedule_fair_about)),
        Segment::explained(tr!(lang, schedule_random), tr!(lang, schedule_random_about)),
        Segment::explained(tr!(lang, schedule_manual), tr!(lang, schedule_manual_about)),
    ];
    let chosen = SCHEDULES
        .iter()
        .position(|&schedule| schedule == playback.schedule)
        .unwrap_or(0);
    let was_reordered = use_memo((), |()| chosen > 0);
    let about = schedules[chosen].about.clone();
    let on_choose = {
        let stores = stores.clone();
        Callback::from(move |index: usize| stores.playback.set_schedule(SCHEDULES[index]))
    };
    html! {
        <>
            <CollectorSettings />
            <h3>{tr!(lang, dock_label)}</h3>
            <label class="option">
                <input type="checkbox" checked={playback.shows_all_steps()} disabled={playback.schedule == Schedule::Manual} onclick={all_steps} />
                <span>{tr!(lang, playback_all_steps)}<small>{tr!(lang, playback_all_steps_about)}</small></span>
            </label>
            <details class="rare-settings" open={*was_reordered}>
                <summary>{tr!(lang, schedule_title)}</summary>
                <Segments class="page-tabs" label={tr!(lang, schedule_title)} choices={schedules} {chosen} {on_choose} />
                <p class="hint">{about}</p>
            </details>
            <details class="collector-tools">
                <summary>{tr!(lang, advanced_collector)}</summary>
                <CollectorMetrics />
            </details>
        </>
    }
}

#[component]
fn CollectorSettings() -> Html {
    let (lang, stores, cluster, state) = (use_lang(), use_deletion(), use_cluster(), use_document());
    let backlog = use_playback().frame.as_ref().and_then(|_| {
        stores
            .workspace
            .read(|workspace| workspace.run()?.peak_backlog())?
    });
    let backlog = backlog.map(|(count, time)| {
        tr!(
            lang,
            collector_backlog,
            count = count,
            time = format_duration(lang, time)
        )
    });
    let (changed, Some(source)) = (&state.document.scenario.settings.collector, &cluster.source) else {
        return Html::default();
    };
    let slider = |flag: CollectorFlag| {
        let (name, stops, document) = (flag.name(), flag.stops(), stores.document.clone());
        let value = changed
            .get(name)
            .map_or(flag.get(&source.config), |&value| value.into());
        let label = match value.is_finite() {
            true => value.to_string(),
            false => tr!(lang, collector_no_limit).to_owned(),
        };
        let stop = stops
            .partition_point(|&stop| f64::from(stop) < value)
            .min(stops.len() - 1);
        let on_stop = move |stop: usize| {
            document.configure(name, |settings| {
                _ = settings.collector.insert(name.to_owned(), stops[stop])
            })
        };
        html! { <FlagSlider {name} {label} {stop} stop_count={stops.len()} is_changed={changed.contains_key(name)} {on_stop} /> }
    };
    let document = stores.document.clone();
    let reset = run(move || document.configure("reset", |settings| settings.collector.clear()));
    html! {
        <div class="flag-settings">
            <h3>{"kube-controller-manager"}<button type="button" class="link" disabled={changed.is_empty()} onclick={reset}>{tr!(lang, nodes_reset)}</button></h3>
            {for CollectorFlag::ALL.map(slider)}
            <p class="backlog spoiler" role="status">{backlog}</p>
            <p class="note">{tr!(lang, collector_flags_about)}</p>
        </div>
    }
}
