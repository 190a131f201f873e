use super::caption::caption;
use super::jobs::use_jobs;
use super::panels::HashPanel;
use super::picture::Picture;
use super::results::use_results;
use super::state::{Busy, CompareWith, HashOptions, HashState, LoadRequest, Panel};
use super::toolbar::Toolbar;
use crate::components::{InputNotes, use_source_name};
use crate::hooks::{use_lens_keys, use_main_tag};
use crate::lenses::{LensProps, use_timeline};
use crate::state::{Inputs, Lens, LensSource, LensState, Start, without_defaults};
use crate::store::{Store, Stores, use_cluster, use_hash_request, use_open_document, use_store, use_stores};
use crate::ui::{Move, Progress, Timeline, use_lang};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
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
    use_cluster_workloads(hidden, &state);
    use_jobs(&state);
    use_panels_as_steps(&state);
    use_source_name(Lens::Hash, state.source_name(lang));
    let store = state.clone();
    use_lens_keys(
        hidden,
        Callback::from(move |event: KeyboardEvent| press(&store, &event.key()).is_some()),
    );
    let results = use_results(&state);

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
            <Toolbar state={state.clone()} />
            <InputNotes notes={state.notes.clone()} />
            <Picture results={results.clone()} collision_count={state.collision_count()} on_open={state.callback(|state, panel| state.panel = panel)} />
            <HashPanel state={state.clone()} results={results.clone()} />
            {caption(&state, results.as_ref(), lang)}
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
    let (stores, lenses, shell) = (
        use_stores(),
        use_stores().lenses.clone(),
        use_stores().shell.clone(),
    );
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
            spawn_local(async move {
                match cluster_request(&stores, lang).await {
                    Ok(load) => store.update(|state| state.set_load(Some(Rc::new(load)))),
                    Err(problem) => stores.shell.report(problem),
                }
            });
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

/// Shows the workloads of a cluster that the user has written, unless the lens has other templates of theirs.
#[hook]
fn use_cluster_workloads(hidden: bool, state: &Store<HashState>) {
    let (stores, store, is_requested) = (use_stores(), state.clone(), use_hash_request().is_some());
    let (shows_authored, was_hidden) = (use_mut_ref(|| false), use_mut_ref(|| false));
    *was_hidden.borrow_mut() |= hidden;
    let inputs = use_open_document(hidden).map(|open| {
        (
            open.cluster.scenario.as_ref().map(std::sync::Arc::as_ptr),
            open.document.actions.clone(),
        )
    });
    use_effect_with(inputs, move |inputs| {
        let document = stores.document.get();
        let is_own = matches!(*document.scenario.start, Start::Authored(..))
            && (stores.cluster.sample().is_none() || !document.actions.is_empty());
        // A link keeps its templates and options until the user has been to another lens.
        let is_unused = match is_requested {
            true => store.is_from_cluster && *was_hidden.borrow(),
            false => store.is_from_cluster || store.has_only_samples(),
        };
        if inputs.is_none() || !is_unused || store.workloads.iter().any(|workload| workload.is_edited) {
            return;
        }
        let load = is_own.then(|| authored_request(&stores)).flatten();
        // The workloads of the previous cluster give way to the samples.
        let is_stale = shows_authored.replace(load.is_some()) && store.load.is_none();
        if let Some(load) = load.or_else(|| is_stale.then(LoadRequest::samples)) {
            store.update(|state| state.set_load(Some(Rc::new(load))));
        }
    });
}

fn authored_request(stores: &Stores) -> Option<LoadRequest> {
    let (cluster, document) = (stores.cluster.state(), stores.document.get());
    LoadRequest::of_authored(
        cluster.scenario.as_ref()?,
        &document,
        &cluster.source.as_ref()?.name,
    )
}

/// An observed cluster keeps no templates, so they are read again from its files.
async fn cluster_request(stores: &Stores, lang: Lang) -> Result<LoadRequest, String> {
    let (cluster, setup) = (&stores.cluster, stores.document.get().scenario.clone());
    if let Some(load) = authored_request(stores) {
        return Ok(load);
    } else if let Some(file) = setup.file() {
        return LoadRequest::from_source(LensSource::Scenario(file), lang);
    }
    let inputs = cluster.read_again().await.filter(|_| cluster.has_templates());
    let mut load = LoadRequest::files(inputs.ok_or(tr!(lang, hash_no_cluster_templates))?);
    (load.cluster, load.is_from_cluster) = (cluster.source(), true);
    let sample = cluster.sample().filter(|_| !cluster.is_edited(&setup));
    load.source = sample.map(|sample| LensSource::Preset(sample.slug.to_owned()));
    Ok(load)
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
