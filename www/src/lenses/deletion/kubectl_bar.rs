use super::time_panel::Props;
use crate::lenses::deletion::legacy::use_desk;
use crate::ui::{Prompt, PromptEntry, use_lang};
use std::rc::Rc;
use yew::prelude::*;

/// The kubectl prompt below the graph. Commands apply to the step that is shown.
#[component]
pub fn KubectlBar(Props { view }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let entries = use_state(Rc::<Vec<PromptEntry>>::default);
    // The equivalents of a typed command would only repeat it.
    let typed = use_state_eq(Vec::new);
    use_effect_with(
        (view.forecast.cascade, view.question.clone(), typed.setter()),
        |(.., typed)| typed.set(Vec::new()),
    );
    let size = view.source.as_ref().map(|source| source.catalog.opened().len());
    let namespace = use_memo(size, |_| desk.default_namespace());
    let complete = use_callback(
        (desk.clone(), namespace.clone()),
        |line: String, (desk, namespace)| desk.complete_kubectl(namespace, &line),
    );
    let on_submit = use_callback(
        (desk.clone(), namespace.clone(), entries.clone(), typed.setter()),
        |command: String, (desk, namespace, entries, typed)| {
            let Some(outcome) = desk.run_kubectl(namespace, &command) else {
                return;
            };
            typed.set(desk.equivalent_commands());
            entries.set(Rc::new(
                [&entries[..], &[PromptEntry { command, outcome }]].concat(),
            ));
        },
    );
    let equivalents = Some(desk.equivalent_commands())
        .filter(|commands| *commands != *typed)
        .unwrap_or_default();
    html! {
        <div class="kubectl-bar">
            <Prompt {lang} entries={(*entries).clone()} namespace={(*namespace).clone()} {equivalents} {on_submit} {complete} />
        </div>
    }
}
