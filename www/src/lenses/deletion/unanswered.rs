use crate::lenses::deletion::legacy::use_desk;
use crate::ui::use_lang;
use yew::prelude::*;

/// What is said in place of an answer.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// No answer comes in any more, because that was cancelled.
    pub stopped: bool,
}

/// Says that an answer is on its way, or offers to go on where that was cancelled.
#[component]
pub fn Unanswered(Props { stopped }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let on_resume = move |_| desk.forecast.resume();
    html! {
        <div class="verdicts">
            if *stopped {
                <p class="nothing">{tr!(lang, progress_cancelled)}{" "}<button type="button" class="link" onclick={on_resume}>{tr!(lang, progress_resume)}</button></p>
            } else {
                <p class="nothing">{tr!(lang, progress_computing)}</p>
            }
        </div>
    }
}
