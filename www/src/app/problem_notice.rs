use crate::store::use_stores;
use crate::ui::{Icon, Shape, use_lang};
use std::rc::Rc;
use yew::prelude::*;

/// What could not be done.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The problem.
    pub problem: Option<Rc<str>>,
}

/// Says what could not be done. What was open before is still there.
#[component]
pub fn ProblemNotice(Props { problem }: &Props) -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let dismiss = move |_| stores.shell.clear_problem();
    html! {
        <div class="problem-place" role="alert">
            if let Some(problem) = problem {
                <div class="problem"><p>{problem.to_string()}</p><button type="button" class="ghost square" aria-label={tr!(lang, app_dismiss)} title={tr!(lang, app_dismiss)} onclick={dismiss}><Icon shape={Shape::Cross} /></button></div>
            }
        </div>
    }
}
