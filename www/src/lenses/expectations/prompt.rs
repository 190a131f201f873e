//! The kubectl prompt. Commands run against the run with expectations, and their requests go to both runs.

use super::state::{Comparison, MenuAction};
use super::store::ExpectationsState;
use crate::components::Prompt;
use crate::store::Store;
use crate::ui::use_lang;
use kubeloupe_engine::kubectl::{self, Context, Environment};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

#[hook]
pub fn use_prompt(state: &Store<ExpectationsState>) -> Html {
    let (lang, comparison, store) = (use_lang(), state.comparison.clone(), state.clone());
    let complete = Callback::from(move |line: String| {
        let mut completions = Vec::new();
        if !line.is_empty() {
            with_context(&mut comparison.borrow_mut(), lang, &mut |context| {
                completions = kubectl::complete(context, &line)
            });
        }
        completions
    });
    let run = Callback::from(move |command: String| {
        let (mut comparison, mut reply) = (store.comparison.borrow_mut(), kubectl::Reply::default());
        with_context(&mut comparison, lang, &mut |context| {
            reply = kubectl::reply(context, Environment::default(), &command)
        });
        let action = MenuAction::from_requests(&reply.outcome.actions, &comparison.scenes()[0]);
        drop(comparison);
        if let Some(action) = action {
            store.update(|state| state.perform(action));
        }
        Some(reply)
    });
    let comparison = state.comparison.borrow();
    let equivalents = Vec::from_iter(comparison.last_command.clone());
    html! { <Prompt namespace={comparison.namespace()} {equivalents} {run} {complete} /> }
}

fn with_context(comparison: &mut Comparison, lang: Lang, read: &mut dyn FnMut(Context<'_>)) {
    let (epoch, namespace) = (comparison.scenario().epoch, &comparison.namespace());
    if let Ok(world) = comparison.world() {
        read(Context {
            world,
            epoch,
            namespace,
            lang,
        });
    }
}
