use super::advanced_bar::AdvancedBar;
use super::queue_cards::QueueCards;
use super::step_sentence::StepSentence;
use super::transport::Transport;
use crate::lenses::deletion::legacy::{Stage, View};
use crate::ui::use_lang;
use std::rc::Rc;
use yew::prelude::*;

/// What the bottom shows.
#[derive(Properties, Clone)]
pub struct Props {
    /// The view.
    pub view: Rc<View>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.view, &other.view)
    }
}

/// Time: where in the history one is, what happens now, and the queues behind it.
#[component]
pub fn TimePanel(Props { view }: &Props) -> Html {
    let lang = use_lang();
    // The findings need the space while nothing is played.
    if view.stage == Stage::Findings && view.frame.is_none() {
        return Html::default();
    }
    let summary = view.forecast.revised.as_ref().map(|after| after.summary(lang));
    html! {
        <section class={"time"} aria-label={tr!(lang, playback_title)}>
            <Transport view={view.clone()} />
            if view.advanced {
                <AdvancedBar view={view.clone()} />
            }
            <StepSentence detailed={view.all_steps} {summary} asked={!view.question.is_empty()} frame={view.frame.clone()} playing={view.playing} />
            <QueueCards source={view.source.clone()} frame={view.frame.clone()} selected={view.selected} />
        </section>
    }
}
