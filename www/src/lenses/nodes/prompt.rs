use super::StateProps;
use super::state::{RunRequest, ShownRun};
use crate::components::Prompt;
use crate::state::Lens;
use crate::store::use_stores;

use crate::ui::use_lang;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl::internal::Environment;
use kubeloupe_engine::kubectl::internal::Reply;
use kubeloupe_engine::kubectl::{self, Context};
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
            .map(kubectl::internal::default_namespace)
            .unwrap_or_default()
    });
    let Some(request) = request else {
        return Html::default();
    };
    let complete = {
        let (world, request, namespace) = (world.clone(), request.clone(), namespace.clone());
        move |line: String| match &*world.borrow() {
            Some(world) => kubectl::internal::complete(context(world, &request, &namespace, lang), &line),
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
            // This lens has not read the open cluster's budgets.
            if let Some((node, reply)) = store.partial().and_then(|_| as_forecast(&reply, lang)) {
                node.into_iter().for_each(|node| on_forecast.emit(node));
                return Some(reply);
            }
            if reply.has_effect() {
                store.update(|state| state.apply_reply(&mut reply, lang));
            }
            Some(reply)
        }
    };
    html! { <Prompt lens={Lens::Nodes} namespace={(*namespace).clone()} {run} {complete} /> }
}

/// For an input with a drain, the node to forecast and the reply to show instead. A forecast cannot include anything
/// else, so an input that does more is refused, and has no node.
fn as_forecast(reply: &Reply, lang: Lang) -> Option<(Option<String>, Reply)> {
    let mut nodes = reply
        .outcome
        .actions
        .iter()
        .filter_map(|action| action["drain"]["node"].as_str());
    let node = nodes.next()?;
    let is_alone = nodes.next().is_none() && reply.entries.len() == 1 && reply.requests.len() == 1;
    let note = if is_alone {
        tr!(lang, nodes_drain_is_forecast)
    } else {
        tr!(lang, nodes_drain_not_alone)
    };
    Some((
        is_alone.then(|| node.to_owned()),
        Reply::note(&reply.entries[0].command, note, !is_alone),
    ))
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

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_engine::kubectl::internal::{Input, Shell};
    use kubeloupe_formats::Source;
    use kubeloupe_formats::limits::Limits;
    use kubeloupe_formats::scenario::read_scenario;

    #[test]
    fn only_a_single_drain_becomes_a_forecast() {
        let bytes = br#"{"kubeloupe": "v1", "objects": [
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}},
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "b"}}]}"#;
        let scenario = read_scenario(
            Source { name: "", bytes },
            &mut |_| unreachable!(),
            Limits::default(),
        )
        .unwrap();
        let context = Context {
            world: &scenario.world(1),
            epoch: scenario.epoch,
            namespace: "default",
            lang: Lang::En,
        };
        for (input, expected) in [
            ("cordon a", None),
            ("drain a", Some((Some("a".into()), false))),
            ("drain a b", Some((None, true))),
            ("cordon b; drain a", Some((None, true))),
            ("drain a\nget nodes", Some((None, true))),
        ] {
            let reply = Shell::default().run(
                context,
                Environment::of_workbench::<()>(None),
                Input::Pasted(input),
            );
            let result = as_forecast(&reply, Lang::En).map(|(node, reply)| (node, reply.outcome.failed));
            assert_eq!(result, expected, "{input}: {reply:?}");
        }
    }
}
