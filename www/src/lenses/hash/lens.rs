use super::caption::Answer;
use super::jobs::{use_is_opening, use_jobs};
use super::panels::HashPanel;
use super::picture::Picture;
use super::results::use_results;
use super::state::{Busy, CompareWith, Following, HashOptions, HashState, LoadRequest, Panel, SAMPLES};
use super::toolbar::Toolbar;
use crate::components::{EmptyLens, InputNotes, use_source_name};
use crate::hooks::{use_lens_keys, use_main_tag};
use crate::lenses::{LensProps, use_timeline};
use crate::state::{Inputs, Lens, LensSource, LensState, without_defaults};
use crate::store::{
    OpenDocument, Store, use_cluster, use_hash_request, use_open_document, use_store, use_stores,
};
use crate::ui::{Move, Progress, Timeline, use_lang};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::object::Time;
use std::rc::Rc;
use yew::prelude::*;

/// Shows how a pod template becomes a name, beside a panel with its manifest.
#[component]
pub fn HashLens(&LensProps { hidden }: &LensProps) -> Html {
    let (lang, main, cluster_minor) = (use_lang(), use_main_tag(), use_cluster().minor);
    let state = use_store(HashState::default);
    let store = state.clone();
    use_effect_with(cluster_minor, move |&minor| {
        store.update(|state| state.set_minor(minor))
    });
    use_opened_files(hidden, &state);
    use_links(&state, cluster_minor);
    use_open_cluster(hidden, &state);
    use_jobs(&state);
    use_panels_as_steps(&state);
    use_source_name(Lens::Hash, state.source_name(lang));
    let store = state.clone();
    use_lens_keys(
        hidden,
        Callback::from(move |event: KeyboardEvent| press(&store, &event.key()).is_some()),
    );
    let (results, lenses) = (use_results(&state), use_stores().lenses);
    let show_samples =
        move |_| lenses.request_hash(LensState::at_start(LensSource::Preset(SAMPLES.to_owned())));

    let progress = state.busy.map(|busy| match busy {
        Busy::Reading(done, total) => (
            tr!(lang, hash_reading, done = done >> 10, total = total >> 10),
            (done, total),
        ),
        Busy::Matching(done, total) => (
            tr!(lang, hash_matching, done = done, total = total),
            (done, total),
        ),
    });
    html! {
        <@{main}
            class="workspace hash-lens" data-main="" {hidden}
            data-panel={state.panel.id()}
            data-collision-count={state.count_override.map(|count| count.to_string())}
            data-compared-with={state.compare_with.map(CompareWith::key)}
        >
            <Toolbar state={state.clone()} {hidden} />
            <InputNotes notes={state.notes.clone()} />
            if state.workloads.is_empty() && state.load.is_none() {
                <div class="stage-area">
                    <EmptyLens
                        lens={Lens::Hash} text={state.absence.as_deref().unwrap_or(tr!(lang, hash_none_read)).to_owned()}
                        remedy={html! { <button type="button" class="primary" onclick={show_samples}>{tr!(lang, hash_show_samples)}</button> }}
                    />
                </div>
            } else {
                <Picture results={results.clone()} collision_count={state.collision_count()} on_open={state.callback(|state, panel| state.panel = panel)} />
                <HashPanel state={state.clone()} results={results.clone()} />
                <Answer state={state.clone()} {results} />
            }
            if let Some((label, fraction)) = progress {
                <Progress label={Some(label)} {fraction} on_cancel={state.callback(|state, _| state.cancel())} />
            }
        </@>
    }
}

/// While the lens is shown, it receives the files that the user opens, drops or pastes.
#[hook]
fn use_opened_files(hidden: bool, state: &Store<HashState>) {
    let (stores, state) = (use_stores(), state.clone());
    use_effect_with(hidden, move |&hidden| {
        let receive = move |inputs: Inputs| {
            state.update(|state| state.set_load(Some(Rc::new(LoadRequest::files(inputs)))))
        };
        stores
            .lenses
            .set_file_receiver((!hidden).then(|| Rc::new(receive) as _));
        move || stores.lenses.set_file_receiver(None)
    });
}

/// Saves and restores the state for links, reloads and scenario files.
#[hook]
fn use_links(state: &Store<HashState>, cluster_minor: u32) {
    let (lang, saved, exported, store) = (use_lang(), state.clone(), state.clone(), state.clone());
    let (lenses, shell) = (use_stores().lenses.clone(), use_stores().shell.clone());
    let open = move |LensState {
                         source,
                         position,
                         options,
                     }: LensState| {
        let options = serde_json::from_value::<Option<HashOptions>>(options)
            .map_err(|_| tr!(lang, share_invalid_options))?;
        let link = LensState {
            source,
            position,
            options: options.unwrap_or_default(),
        };
        if let Some(name) = link.options.invalid() {
            return Err(tr!(lang, share_invalid_option, name = name));
        }
        if link.source == LensSource::Cluster {
            let options = Some(link.options).filter(|options| options.cluster);
            store.update(|state| state.read_cluster(false, options));
            return Ok(());
        }
        let mut load = LoadRequest::from_source(link.source, lang)?;
        (load.is_from_cluster, load.options) = (link.options.cluster, Some(link.options));
        store.update(|state| state.set_minor(cluster_minor));
        store.update(|state| state.set_load(Some(Rc::new(load))));
        Ok(())
    };
    lenses.register_scenario(Lens::Hash, Rc::new(move || exported.scenario(cluster_minor)));
    lenses.register_hash_state(Rc::new(move || {
        let LensState {
            source,
            position,
            options,
        } = saved.saved(cluster_minor);
        LensState {
            source,
            position,
            options: without_defaults(&options),
        }
    }));
    let request = use_hash_request();
    use_effect_with(request, move |request| {
        if let Some(Err::<(), String>(cause)) = request.as_ref().map(|request| open(request.state.clone())) {
            shell.report(tr!(lang, share_rejected, cause = cause));
        }
    });
}

/// Keeps the lens on the open document, as [`Following`] describes.
#[hook]
fn use_open_cluster(hidden: bool, state: &Store<HashState>) {
    let (stores, store, following) = (use_stores(), state.clone(), use_mut_ref(Following::default));
    let (request, requested) = (use_hash_request(), following.clone());
    use_effect_with(request.clone(), move |request| {
        if request.is_some() {
            requested.replace(Following::after_request());
        }
    });
    let (open, is_opening) = (use_open_document(false), use_is_opening());
    use_effect_with(
        (open.filter(|_| !is_opening), request, hidden),
        move |(open, ..)| {
            let Some(OpenDocument { document, .. }) = open else {
                return;
            };
            if hidden {
                return following.borrow_mut().note(document);
            }
            // A user who starts in this lens has not seen the first sample, and an element has no other lenses to offer.
            let has_seen_cluster = stores.host().is_page()
                && stores
                    .shell
                    .state()
                    .visited
                    .iter()
                    .filter(|&&visited| visited)
                    .count()
                    > 1;
            let starts_with_samples = !has_seen_cluster
                && stores.cluster.sample().is_some()
                && document.actions.is_empty()
                && !stores.cluster.is_edited(&document.scenario);
            store.update(|state| following.borrow_mut().show(document, state, starts_with_samples));
        },
    );
}

/// This lens has no timeline, so `<kube-loupe>` steps through its panels.
#[hook]
fn use_panels_as_steps(state: &Store<HashState>) {
    let timeline = Timeline {
        position: state.panel.step(),
        length: Panel::LAST_STEP,
        complete: state.load.is_none(),
        time: Time::START,
    };
    let on_move = state.callback(|state, to| {
        if let Move::To(step) = to {
            state.panel = Panel::ALL[step.min(Panel::LAST_STEP)];
        }
    });
    use_timeline(Lens::Hash, Some(timeline), on_move);
}

/// Returns `None` if the key is not a shortcut.
fn press(store: &Store<HashState>, key: &str) -> Option<()> {
    match key {
        "ArrowLeft" if store.minor > OLDEST_MINOR => store.update(|state| state.set_minor(store.minor - 1)),
        "ArrowRight" if store.minor < NEWEST_MINOR => store.update(|state| state.set_minor(store.minor + 1)),
        _ => {
            let panel = *Panel::ALL.get(key.parse::<usize>().ok()?)?;
            store.update(|state| state.panel = panel);
        }
    }
    Some(())
}
