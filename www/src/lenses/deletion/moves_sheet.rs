use crate::cluster::ThingId;
use crate::components::SheetFrame;
use crate::hooks::{Desk, use_desk};
use crate::state::{Breakpoints, Frame};
use crate::text::{format_clock, timer_event};
use crate::ui::use_lang;
use std::rc::Rc;
use yew::prelude::*;

/// Where one stands.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The present step.
    pub frame: Option<Rc<Frame>>,
    /// The chosen thing.
    pub selected: Option<ThingId>,
    /// The breakpoints.
    pub breakpoints: Rc<Breakpoints>,
}

/// Every way through time, with what it does and its key.
#[component]
pub fn MovesSheet(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let Some(frame) = &props.frame else {
        return html! { <SheetFrame title={tr!(lang, jump_title)} class="moves"><p>{tr!(lang, caption_not_started)}</p></SheetFrame> };
    };
    let (at_start, at_end) = (frame.position == 0, frame.position >= frame.length);
    let row = |name: String, about: String, key: &str, disabled: bool, deed: fn(&Desk)| {
        let desk = desk.clone();
        let onclick = move |_: MouseEvent| deed(&desk);
        html! {
            <li><button type="button" {disabled} {onclick}><b>{name}</b><small>{about}</small><kbd>{key}</kbd></button></li>
        }
    };
    let chosen = props.selected.map(|thing| desk.called(thing));
    let decision = |forwards: bool| {
        let named = |object: &str| {
            if forwards {
                tr!(lang, jump_next_decision, object = object)
            } else {
                tr!(lang, jump_previous_decision, object = object)
            }
        };
        chosen
            .as_deref()
            .map_or_else(|| tr!(lang, jump_decision_unselected).to_owned(), named)
    };
    let due = frame.due.map_or_else(
        || tr!(lang, jump_no_timer).to_owned(),
        |(due, reason)| {
            tr!(
                lang,
                jump_timer_about,
                time = format_clock(lang, due),
                event = timer_event(lang, reason)
            )
        },
    );
    let stops = props.breakpoints.stops().len();
    let none = chosen.is_none();
    html! {
        <SheetFrame title={tr!(lang, jump_title)} class="moves">
            <ul class="ways">
                {row(tr!(lang, jump_next).into(), String::new(), "→", at_end, |desk| desk.step(1))}
                {row(tr!(lang, jump_into).into(), tr!(lang, jump_into_about).into(), "I", at_end || !frame.attempt_next, Desk::step_into)}
                {row(tr!(lang, jump_over).into(), tr!(lang, jump_over_about).into(), "V", at_end, Desk::step_over)}
                {row(tr!(lang, jump_timer).into(), due, "N", at_end, Desk::next_due)}
                {row(decision(true), tr!(lang, jump_decision_about).into(), "J", at_end || none, |desk| desk.to_decision(true))}
                {row(tr!(lang, jump_continue).into(), tr!(lang, jump_continue_about, count = stops), "End", at_end, |desk| desk.run(true))}
            </ul>
            <ul class="ways">
                {row(tr!(lang, jump_previous).into(), String::new(), "←", at_start, |desk| desk.step(-1))}
                {row(decision(false), String::new(), "Shift J", at_start || none, |desk| desk.to_decision(false))}
                {row(tr!(lang, jump_reverse).into(), tr!(lang, jump_reverse_about).into(), "Home", at_start, |desk| desk.run(false))}
            </ul>
        </SheetFrame>
    }
}
