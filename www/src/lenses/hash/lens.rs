use super::caption::caption;
use super::drawers::drawer;
use super::editor::Editor;
use super::jobs::use_jobs;
use super::picture::Picture;
use super::results::use_results;
use super::state::{Busy, CompareWith, HashAction, HashOptions, HashState, LoadRequest, Panel};
use super::toolbar::Toolbar;
use crate::components::{InputNotes, use_source_name};
use crate::hooks::{use_lens_keys, use_main_tag, use_remote};
use crate::lenses::{LensProps, use_lens_state};
use crate::state::{Inputs, Lens, LensState};
use crate::store::{Timeline, use_cluster, use_stores};
use crate::ui::{Progress, StepCommand, use_lang};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::object::Time;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Default)]
struct Store(Rc<HashState>);

impl Reducible for Store {
    type Action = HashAction;

    fn reduce(self: Rc<Self>, action: HashAction) -> Rc<Self> {
        Rc::new(Store(Rc::new(self.0.after(action))))
    }
}

/// Shows how a pod template becomes a name, beside an editor for its manifest.
#[component]
pub fn HashLens(&LensProps { hidden }: &LensProps) -> Html {
    let (lang, main, cluster_minor) = (use_lang(), use_main_tag(), use_cluster().minor);
    let store = use_reducer(Store::default);
    let state = store.0.clone();
    let send = use_callback(store.dispatcher(), |action, store| store.dispatch(action));
    use_effect_with((cluster_minor, send.clone()), |(minor, send)| {
        send.emit(HashAction::SetMinor(*minor))
    });
    let on_load = use_load(hidden, &send);
    use_links(&state, cluster_minor, &send);
    use_jobs(&state, &send);
    use_panels_as_steps(&state, &send);
    use_source_name(Lens::Hash, state.source_name(lang));
    let (key_state, key_send) = (state.clone(), send.clone());
    let on_key = move |event: KeyboardEvent| {
        key_action(&key_state, &event.key())
            .map(|action| key_send.emit(action))
            .is_some()
    };
    use_lens_keys(hidden, on_key.into());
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
            <Toolbar state={&state} send={&send} {on_load} />
            <InputNotes notes={state.notes.clone()} />
            <div class="hash-body">
                <Editor state={&state} send={&send} />
                <Picture results={results.clone()} collision_count={state.collision_count()} send={&send} />
                <div class="hash-drawer">{results.as_ref().map(|results| drawer(&state, results, &send, lang)).unwrap_or_default()}</div>
            </div>
            {caption(&state, results.as_ref(), lang)}
            if let Some((label, fraction)) = progress {
                <Progress label={Some(label)} {fraction} on_cancel={send.reform(|_| HashAction::Cancel)} />
            }
        </@>
    }
}

/// Returns a callback that opens templates. While the lens is shown, it also receives dropped and pasted files.
#[hook]
fn use_load(hidden: bool, send: &Callback<HashAction>) -> Callback<LoadRequest> {
    let stores = use_stores();
    let on_load = use_callback(
        (send.clone(), stores.clone()),
        |load: LoadRequest, (send, stores)| {
            stores.shell.clear_problem();
            send.emit(HashAction::Load(Some(Rc::new(load))));
        },
    );
    use_effect_with((hidden, on_load.clone()), move |(hidden, on_load)| {
        let on_load = on_load.clone();
        if !hidden {
            stores
                .lenses
                .set_drop_receiver(Some(Rc::new(move |inputs: Inputs| {
                    if !inputs.files.is_empty() {
                        on_load.emit(LoadRequest::files(inputs));
                    }
                })));
        }
        move || stores.lenses.set_drop_receiver(None)
    });
    on_load
}

/// Saves and restores the state for links, reloads and scenario files.
#[hook]
fn use_links(state: &Rc<HashState>, cluster_minor: u32, send: &Callback<HashAction>) {
    let (lang, saved, exported, send) = (use_lang(), state.clone(), state.clone(), send.clone());
    let open = move |link: LensState<HashOptions>, _| {
        if let Some(name) = link.options.invalid() {
            return Err(tr!(lang, share_invalid_option, name = name));
        }
        let mut load = LoadRequest::from_source(link.source, lang)?;
        load.options = Some(link.options);
        send.emit(HashAction::SetMinor(cluster_minor));
        send.emit(HashAction::Load(Some(Rc::new(load))));
        Ok(())
    };
    use_lens_state(
        Lens::Hash,
        move || saved.saved(cluster_minor),
        move || exported.scenario(cluster_minor),
        open,
    );
}

/// This lens has no timeline, so `<kube-loupe>` steps through its panels.
#[hook]
fn use_panels_as_steps(state: &HashState, send: &Callback<HashAction>) {
    let timeline = Timeline {
        position: state.panel.step(),
        length: Panel::LAST_STEP,
        complete: state.load.is_none(),
        time: Time::START,
    };
    let send = send.clone();
    let on_command = Callback::from(move |command| {
        if let StepCommand::Seek(step) = command {
            send.emit(HashAction::ShowPanel(Panel::ALL[step.min(Panel::LAST_STEP)]));
        }
    });
    use_remote(Lens::Hash, timeline, on_command);
}

fn key_action(state: &HashState, key: &str) -> Option<HashAction> {
    Some(match key {
        "ArrowLeft" if state.minor > OLDEST_MINOR => HashAction::SetMinor(state.minor - 1),
        "ArrowRight" if state.minor < NEWEST_MINOR => HashAction::SetMinor(state.minor + 1),
        _ => HashAction::ShowPanel(*Panel::ALL.get(key.parse::<usize>().ok()?)?),
    })
}
