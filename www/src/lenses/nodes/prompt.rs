use super::StateProps;
use super::state::{RunRequest, ShownRun};
use crate::components::Prompt;
use crate::state::Lens;
use crate::store::use_stores;

use crate::ui::use_lang;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl::{self, Context, Environment, Reply};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub nodes: StateProps,
    /// Opens the forecast of draining a node of the open cluster.
    pub on_forecast: Callback<String>,
}

/// The simulated kubectl. Runs keep no worlds, so a command continues the run of the previous one up to the shown time.
#[component]
pub fn NodesPrompt(props: &Props) -> Html {
    let (lang, StateProps { state }) = (use_lang(), &props.nodes);
    let stores = use_stores();
    let (request, time) = (state.request(state.options().side), state.cursor());
    // Completion uses the world of the last command, or the initial one.
    let world = use_mut_ref(|| {
        let without_actions = RunRequest {
            actions: Vec::new(),
            ..request.clone()?
        };
        without_actions.world_at(Time::START, &mut None)
    });
    let namespace = use_memo((), |()| {
        world
            .borrow()
            .as_ref()
            .map(kubectl::default_namespace)
            .unwrap_or_default()
    });
    let Some(request) = request else {
        return Html::default();
    };
    let complete = {
        let (world, request, namespace) = (world.clone(), request.clone(), namespace.clone());
        move |line: String| match &*world.borrow() {
            Some(world) => kubectl::complete(context(world, &request, &namespace, lang), &line),
            None => Vec::new(),
        }
    };
    let run = {
        let (namespace, store, on_forecast) = (namespace.clone(), state.clone(), props.on_forecast.clone());
        move |command: String| {
            let current = request.world_at(time, &mut store.shown_run.borrow_mut())?;
            let mut reply = stores.document.run_input(
                context(&current, &request, &namespace, lang),
                Environment::of_workbench(store.shown_run.borrow().as_ref().map(ShownRun::run)),
                &command,
            );
            world.replace(Some(current));
            let mut drained = reply
                .outcome
                .actions
                .iter()
                .filter_map(|action| action["drain"]["node"].as_str());
            // This lens has not read the open cluster's budgets.
            if let Some(node) = store.partial().and(drained.next_back()) {
                on_forecast.emit(node.to_owned());
                return Some(Reply::note(
                    &reply.entries[0].command,
                    tr!(lang, nodes_drain_is_forecast),
                    false,
                ));
            }
            if reply.has_effect() {
                store.update(|state| state.apply_reply(&mut reply, lang));
            }
            if reply.plays {
                stores.lenses.timeline.set_playing(Lens::Nodes, true);
            }
            Some(reply)
        }
    };
    html! { <Prompt namespace={(*namespace).clone()} {run} {complete} /> }
}

fn context<'a>(world: &'a World, request: &RunRequest, namespace: &'a str, lang: Lang) -> Context<'a> {
    let epoch = request.loaded.scenario.epoch;
    Context {
        world,
        epoch,
        namespace,
        lang,
    }
}
