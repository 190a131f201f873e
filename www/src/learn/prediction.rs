//! A prediction's choices and its feedback.

use super::rich_text::{label, prose};
use kubeloupe_engine::lesson::{Player, Prediction};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// The choices are toggle buttons, because radio buttons would take the arrow keys that turn the pages.
pub fn prediction(player: &Player, prediction: &Prediction, on_toggle: &Callback<usize>, lang: Lang) -> Html {
    let is_checked = !player.is_asking();
    let instruction = if prediction.multiple {
        tr!(lang, learn_select_all)
    } else {
        tr!(lang, learn_select_one)
    };
    let choices = prediction.choices.iter().enumerate().map(|(index, choice)| {
        let is_selected = player.is_selected(index);
        let mark = match (is_checked, choice.correct, is_selected) {
            (true, true, _) => Some(("right", tr!(lang, learn_right_choice))),
            (true, false, true) => Some(("wrong", tr!(lang, learn_wrong_choice))),
            _ => None,
        };
        html! {
            <button type="button" data-result={mark.map(|(result, _)| result)} aria-pressed={is_selected.to_string()} aria-disabled={is_checked.to_string()} onclick={on_toggle.reform(move |_| index)}>
                <span>{label(&choice.label, lang)}</span>
                if let Some((_, text)) = mark {
                    <small>{text}</small>
                }
            </button>
        }
    });
    let feedback = player.feedback(lang).map(|feedback| {
        let (result, heading) = match (feedback.correct, feedback.answered) {
            (true, _) => ("right", tr!(lang, learn_correct)),
            (false, true) => ("wrong", tr!(lang, learn_incorrect)),
            (false, false) => ("revealed", tr!(lang, learn_explanation)),
        };
        html! {
            <div class="lesson-feedback" data-result={result}>
                <b>{heading}</b>
                <p>{prose(&prediction.why, lang)}</p>
                if feedback.answered && !feedback.correct {
                    <p class="lesson-note">{feedback.reasons.join(" ")}</p>
                }
            </div>
        }
    });
    html! {
        <>
            <div class={classes!("lesson-choices", prediction.multiple.then_some("multiple"))} role="group" aria-label={instruction}>
                <p class="lesson-note" aria-hidden="true">{instruction}</p>
                {for choices}
            </div>
            <div role="status">{feedback}</div>
        </>
    }
}
