//! The messages that appear over the top of the stage.

use super::workbench::use_workbench;
use crate::store::{use_busy, use_shell};
use crate::ui::{Icon, Progress, Shape, use_lang};
use yew::prelude::*;

#[component]
pub fn BusyNotice() -> Html {
    let (lang, stores, shell) = (use_lang(), use_workbench(), use_shell());
    let busy = use_busy().filter(|_| !shell.covered);
    html! {
        <Progress label={busy.map(|busy| busy.label(lang))} fraction={busy.and_then(|busy| busy.share())} on_cancel={move |_| stores.cancel()} />
    }
}

/// The last error. Its live region always exists, so that screen readers announce it.
#[component]
pub fn ProblemNotice() -> Html {
    let (lang, stores, shell) = (use_lang(), use_workbench(), use_shell());
    html! {
        <div class="problem-place" role="alert">
            if let Some(problem) = &shell.problem {
                <div class="problem">
                    <p>{problem.to_string()}</p>
                    <button type="button" class="square" aria-label={tr!(lang, app_dismiss)} onclick={move |_| stores.shell.clear_problem()}><Icon shape={Shape::Cross} /></button>
                </div>
            }
        </div>
    }
}
