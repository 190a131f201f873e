use super::draw::{DeedPanel, ObjectEditor};
use super::metadata::Metadata;
use super::reference_list::ReferenceList;
use super::thing_history::ThingHistory;
use super::thing_name::ObjectName;
use super::verdict_box::VerdictBox;
use crate::cluster::{ObjectId, Outcomes, Source};
use crate::lenses::deletion::legacy::{Act, Scope, Stage, use_desk};
use crate::state::{Frame, IndexedFindings};
use crate::ui::{Icon, Shape, use_lang};
use std::rc::Rc;
use yew::prelude::*;

/// What the inspector shows.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// The chosen thing.
    pub thing: Option<ObjectId>,
    /// The forecasts were cancelled.
    pub stopped: bool,
    /// What is wrong with what is open.
    pub diagnosed: Option<Rc<IndexedFindings>>,
    /// The answer.
    pub answer: Option<Rc<Outcomes>>,
    /// The objects asked about.
    pub question: Rc<Vec<ObjectId>>,
    /// The present step, while something is watched.
    pub frame: Option<Rc<Frame>>,
    /// The panel is folded away.
    pub folded: bool,
    /// What is open can be changed.
    pub editing: bool,
}

/// The chosen thing: what becomes of it and why, its owners, and what it is.
#[component]
pub fn Inspector(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let revision = props.frame.as_ref().map_or(0, |frame| frame.revision);
    let close = {
        let desk = desk.clone();
        move |_| desk.act(Act::Sheet(None))
    };
    let close = html! {
        <button type="button" class="close-sheet" aria-label={tr!(lang, app_close)} onclick={close}><Icon shape={Shape::Cross} /></button>
    };
    let class = classes!("inspector", props.folded.then_some("folded"));
    let Some(thing) = props.thing else {
        return html! { <section {class} aria-label={tr!(lang, inspector_title)}>{close}<p class="nothing">{tr!(lang, inspector_empty)}</p></section> };
    };
    let asked = props.question.contains(&thing);
    let absent = props.source.catalog.is_absent(thing);
    let ask = {
        let desk = desk.clone();
        move |_| desk.plan_deletion(vec![thing])
    };
    let ask_too = {
        let (desk, question) = (desk.clone(), props.question.clone());
        move |_| desk.plan_deletion(question.iter().copied().chain([thing]).collect())
    };
    let around = {
        let desk = desk.clone();
        move |_| {
            desk.act(Act::Scope(Scope::Selected));
            desk.act(Act::Stage(Stage::Graph));
        }
    };
    let findings = props
        .diagnosed
        .as_ref()
        .map_or(&[][..], |diagnosed| diagnosed.of(thing));
    let to_finding = |number: usize| {
        let desk = desk.clone();
        let diagnosed = props.diagnosed.clone();
        move |_: MouseEvent| {
            desk.act(Act::Cause(
                diagnosed
                    .as_ref()
                    .and_then(|diagnosed| diagnosed.findings.cause_of(number)),
            ));
            desk.act(Act::Stage(Stage::Findings));
        }
    };
    let log = desk.with_player(|player| {
        let log = player.log();
        (log.of(thing).to_vec(), log.left_out(thing))
    });
    html! {
        <section {class} aria-label={tr!(lang, inspector_title)} tabindex="0">
            {close}
            <h2 class="title"><ObjectName source={props.source.clone()} {thing} /></h2>
            <VerdictBox source={props.source.clone()} {thing} answer={props.answer.clone()} stopped={props.stopped} live={(props.frame.is_some() && !absent).then(|| desk.live(thing))} />
            if !absent {
                <div class="deeds">
                    if !asked && !props.source.catalog.is_created(thing) {
                        <button type="button" class="ghost" onclick={ask}>{tr!(lang, inspector_preview)}</button>
                        if !props.question.is_empty() {
                            <button type="button" class="ghost" onclick={ask_too}>{tr!(lang, inspector_add_target)}</button>
                        }
                    }
                    <button type="button" class="ghost" onclick={around}>{tr!(lang, inspector_show_related)}</button>
                    if let Some(&number) = findings.first() {
                        <button type="button" class="ghost" onclick={to_finding(number)}>{tr!(lang, findings_related, count = findings.len())}</button>
                    }
                </div>
            }
            if props.editing && !props.source.catalog.is_implied(thing) {
                <ObjectEditor key={thing.0} source={props.source.clone()} {thing} watching={props.frame.is_some()} {revision} />
            }
            <ReferenceList source={props.source.clone()} {thing} {revision} edited={props.editing} />
            if !props.editing && !absent && props.frame.is_some() {
                <DeedPanel key={thing.0} source={props.source.clone()} {thing} {revision} />
            }
            if !absent {
                <Metadata source={props.source.clone()} {thing} {revision} />
                <ThingHistory
                    source={props.source.clone()}
                    log={log.map(Rc::new)}
                    position={props.frame.as_ref().map_or(0, |frame| frame.position)}
                />
            }
        </section>
    }
}
