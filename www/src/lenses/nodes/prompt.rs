use super::StateProps;
use super::state::{Msg, RunRequest};
use crate::ui::{Prompt, PromptEntry, use_lang};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl::{self, Context};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// The simulated kubectl. Runs keep no worlds, so a command simulates up to the shown time again.
#[component]
pub fn NodesPrompt(StateProps { state, send }: &StateProps) -> Html {
    let (lang, entries) = (use_lang(), use_state(Rc::<Vec<PromptEntry>>::default));
    let (request, time) = (state.request(state.options.side), state.cursor());
    // Completion uses the world of the last command, or the initial one.
    let world = use_mut_ref(|| {
        request
            .as_ref()
            .and_then(|request| request.world_at(Time::START, lang))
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
    let on_submit = {
        let (entries, namespace, send) = (entries.clone(), namespace.clone(), send.clone());
        move |command: String| {
            let Some(current) = request.world_at(time, lang) else {
                return;
            };
            let outcome = kubectl::run(context(&current, &request, &namespace, lang), &command);
            world.replace(Some(current));
            send.emit(Msg::Request(outcome.actions.clone()));
            entries.set(Rc::new(
                entries
                    .iter()
                    .cloned()
                    .chain([PromptEntry { command, outcome }])
                    .collect(),
            ));
        }
    };
    html! { <Prompt {lang} entries={(*entries).clone()} namespace={(*namespace).clone()} {on_submit} {complete} /> }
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
