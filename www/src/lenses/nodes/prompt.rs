use super::StateProps;
use super::state::RunRequest;
use crate::components::Prompt;

use crate::ui::use_lang;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl::{self, Context, Environment};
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
            let mut reply = kubectl::reply(
                context(&current, &request, &namespace, lang),
                Environment::default(),
                &command,
            );
            let outcome = &mut reply.outcome;
            // This lens has not read the open cluster's budgets.
            if store.partial().is_some() && outcome.actions.iter().any(|action| action["drain"].is_object()) {
                for action in std::mem::take(&mut outcome.actions) {
                    action["drain"]["node"]
                        .as_str()
                        .inspect(|node| on_forecast.emit((*node).to_owned()));
                }
                (outcome.output, outcome.failed) = (String::new(), false);
                outcome.notes = vec![tr!(lang, nodes_drain_is_forecast).to_owned()];
            }
            world.replace(Some(current));
            store.update(|state| state.add_requests(outcome.actions.clone()));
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
