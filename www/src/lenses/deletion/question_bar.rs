use super::policy_choice::PolicyChoice;
use super::thing_name::ObjectName;
use crate::cluster::{ObjectId, Source};
use crate::components::ObjectPicker;
use crate::lenses::deletion::legacy::use_desk;
use crate::store::PolicyForecasts;
use crate::ui::{Icon, Shape, use_lang};
use kubeloupe_core::analyse::Cascade;
use std::rc::Rc;
use yew::prelude::*;

/// The question and its answers.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Option<Rc<Source>>,
    /// The objects asked about.
    pub question: Rc<Vec<ObjectId>>,
    /// The policy chosen.
    pub cascade: Cascade,
    /// What would happen under each.
    pub answers: PolicyForecasts,
    /// The forecasts were cancelled.
    pub stopped: bool,
    /// It is being watched.
    pub watching: bool,
    /// What is open is a scenario, which can be played.
    pub has_script: bool,
}

/// "If I delete these with this policy", and what would happen under each policy.
#[component]
pub fn QuestionBar(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let picking = use_state_eq(|| false);
    let Some(source) = &props.source else {
        return html! { <section class="question" aria-label={tr!(lang, deletion_targets)}><span class="lead">{tr!(lang, progress_computing)}</span></section> };
    };
    let on_watch = {
        let desk = desk.clone();
        move |_| desk.watch()
    };
    let on_script = {
        let desk = desk.clone();
        move |_| desk.playback.play_scenario()
    };
    let on_leave_watching = {
        let desk = desk.clone();
        move |_| desk.playback.stop()
    };
    let picked = {
        let (desk, picking, question) = (desk.clone(), picking.setter(), props.question.clone());
        Callback::from(move |thing: ObjectId| {
            picking.set(false);
            let mut question = (*question).clone();
            if !question.contains(&thing) {
                question.push(thing);
                desk.plan_deletion(question);
            }
        })
    };
    let without = |thing: ObjectId| {
        let (desk, question) = (desk.clone(), props.question.clone());
        move |_| desk.plan_deletion(question.iter().copied().filter(|&one| one != thing).collect())
    };
    let left = {
        let picking = picking.setter();
        Callback::from(move |()| picking.set(false))
    };
    let start_picking = {
        let picking = picking.setter();
        move |_| picking.set(true)
    };
    html! {
        <section class="question" aria-label={tr!(lang, deletion_targets)}>
            <div class="subjects">
                <h2 class="lead">{tr!(lang, deletion_lead)}</h2>
                <span class="pills">
                for &thing in props.question.iter() {
                    <span class="pill" key={thing.0}>
                        <ObjectName source={source.clone()} {thing} />
                        <button type="button" aria-label={tr!(lang, deletion_deselect, object = source.catalog.name_of(thing))} title={tr!(lang, deletion_deselect, object = source.catalog.name_of(thing))} onclick={without(thing)}><Icon shape={Shape::Cross} /></button>
                    </span>
                }
                </span>
                if *picking || props.question.is_empty() {
                    <ObjectPicker id="pick" source={source.clone()} label={tr!(lang, deletion_select)} placeholder={tr!(lang, deletion_select)} eager={*picking} on_pick={picked} on_leave={left} />
                } else {
                    <button type="button" class="add" aria-label={format!("+ {}", tr!(lang, deletion_another))} onclick={start_picking}>{"+ "}<span>{tr!(lang, deletion_another)}</span></button>
                }
            </div>
            <PolicyChoice cascade={props.cascade} answers={props.answers.clone()} asked={!props.question.is_empty()} stopped={props.stopped} />
            <div class="grow"></div>
            <div class="go">
                if props.has_script {
                    <button type="button" class="ghost" onclick={on_script}>{tr!(lang, scenario_back)}</button>
                }
                if props.watching {
                    <button type="button" class="ghost" onclick={on_leave_watching}>{tr!(lang, deletion_exit_playback)}</button>
                }
                <button type="button" class="primary watch" disabled={props.question.is_empty()} onclick={on_watch}>
                    {if props.watching { tr!(lang, deletion_replay) } else { tr!(lang, deletion_play) }}
                </button>
            </div>
        </section>
    }
}
