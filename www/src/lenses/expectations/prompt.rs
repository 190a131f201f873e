//! The kubectl prompt. Commands run against the run with expectations, and their requests go to both runs.

use super::handle::Handle;
use super::state::{Comparison, UserAction};
use crate::ui::{Prompt, PromptEntry, use_lang};
use kubeloupe_engine::kubectl::{self, Context};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

const MAX_ENTRIES: usize = 50;

#[hook]
pub fn use_prompt(handle: &Handle) -> Html {
    let (lang, entries) = (use_lang(), use_state(Rc::<Vec<PromptEntry>>::default));
    let (state, sender, log) = (handle.state.clone(), handle.clone(), entries.clone());
    let complete = Callback::from(move |line: String| {
        let mut completions = Vec::new();
        if !line.is_empty() {
            with_context(&mut state.comparison.borrow_mut(), lang, &mut |context| {
                completions = kubectl::complete(context, &line)
            });
        }
        completions
    });
    let on_submit = Callback::from(move |command: String| {
        let (mut comparison, mut outcome) =
            (sender.state.comparison.borrow_mut(), kubectl::Outcome::default());
        with_context(&mut comparison, lang, &mut |context| {
            outcome = kubectl::run(context, &command)
        });
        let action = UserAction::from_requests(&outcome.actions, &comparison.scenes()[0]);
        drop(comparison);
        let earlier = log[log.len().saturating_sub(MAX_ENTRIES - 1)..].iter().cloned();
        log.set(Rc::new(
            earlier.chain([PromptEntry { command, outcome }]).collect(),
        ));
        if let Some(action) = action {
            sender.perform(action);
        }
    });
    let comparison = handle.state.comparison.borrow();
    let equivalents = Vec::from_iter(comparison.last_command.clone());
    html! { <Prompt {lang} entries={(*entries).clone()} namespace={comparison.namespace()} {equivalents} {on_submit} {complete} /> }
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
