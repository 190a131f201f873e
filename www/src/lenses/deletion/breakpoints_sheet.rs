use super::breakpoint_button::BreakpointButton;
use super::touch_name::touch_name;
use crate::cluster::{EffectKind, STOPPABLE_QUEUES, Source, ThingId, Touch};
use crate::components::SheetFrame;
use crate::hooks::use_desk;
use crate::state::{Act, Breakpoint, BreakpointAct, Breakpoints};
use crate::text::{queue_name, rule_id};
use crate::ui::{Icon, Shape, use_lang};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use web_sys::{HtmlInputElement, SubmitEvent};
use yew::prelude::*;

/// The breakpoints, and what may get one.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Option<Rc<Source>>,
    /// The chosen thing.
    pub selected: Option<ThingId>,
    /// The breakpoints.
    pub breakpoints: Rc<Breakpoints>,
}

/// All breakpoints in one list, and more to set.
#[component]
pub fn BreakpointsSheet(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let source = props.source.as_deref();
    let rule = use_node_ref();
    let list = props.breakpoints.list();
    let act = |act: BreakpointAct| {
        let desk = desk.clone();
        move |_: MouseEvent| desk.act(Act::Breakpoint(act))
    };
    let row = |&Breakpoint { on, enabled }: &Breakpoint| {
        let name = touch_name(lang, source, on);
        html! {
            <li class={classes!((!enabled).then_some("off"))}>
                <label>
                    <input type="checkbox" checked={enabled} aria-label={tr!(lang, breakpoint_enable, target = name)} onclick={act(BreakpointAct::Enable(on, !enabled))} />
                    <small>{sort(lang, on)}</small>
                    <span>{name.clone()}</span>
                </label>
                <button type="button" class="ghost square" aria-label={tr!(lang, breakpoint_remove, target = name)} title={tr!(lang, breakpoint_remove, target = name)} onclick={act(BreakpointAct::Toggle(on))}><Icon shape={Shape::Cross} /></button>
            </li>
        }
    };
    let on_rule = {
        let (desk, rule) = (desk.clone(), rule.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let Some(field) = rule.cast::<HtmlInputElement>() else {
                return;
            };
            let typed = field.value();
            match rule_id(&typed) {
                Some(known) => {
                    field.set_value("");
                    desk.act(Act::Problem(None));
                    if desk.view().breakpoints.on(Touch::Rule(known)).is_none() {
                        desk.toggle_breakpoint(Touch::Rule(known));
                    }
                }
                None => desk.act(Act::Problem(Some(
                    tr!(lang, breakpoint_unknown_rule, rule = typed.trim()).into(),
                ))),
            }
        }
    };
    html! {
        <SheetFrame title={tr!(lang, breakpoint_title)} class="breakpoints">
            <p class="about">{tr!(lang, breakpoint_about)}</p>
            if list.is_empty() {
                <p class="none">{tr!(lang, breakpoint_none)}</p>
            } else {
                <ul class="break-list" aria-label={tr!(lang, breakpoint_title)}>
                    for one in list { {row(one)} }
                </ul>
                <p class="deeds">
                    <button type="button" class="ghost" onclick={act(BreakpointAct::EnableAll(true))}>{tr!(lang, breakpoint_enable_all)}</button>
                    <button type="button" class="ghost" onclick={act(BreakpointAct::EnableAll(false))}>{tr!(lang, breakpoint_disable_all)}</button>
                    <button type="button" class="ghost" onclick={act(BreakpointAct::Clear)}>{tr!(lang, breakpoint_remove_all)}</button>
                </p>
            }
            if let Some(thing) = props.selected {
                <h3>{tr!(lang, breakpoint_object)}</h3>
                <div class="offers"><BreakpointButton on={Touch::Thing(thing)} name={touch_name(lang, source, Touch::Thing(thing))} told={true} /></div>
            }
            <h3>{tr!(lang, breakpoint_queue)}</h3>
            <div class="offers">
                for queue in STOPPABLE_QUEUES {
                    <BreakpointButton on={Touch::Queue(queue)} name={queue_name(queue)} told={true} />
                }
            </div>
            <h3>{tr!(lang, breakpoint_step_type)}</h3>
            <div class="offers">
                for kind in EffectKind::ALL {
                    <BreakpointButton on={Touch::Kind(kind)} name={kind.label(lang)} told={true} />
                }
            </div>
            <h3>{tr!(lang, breakpoint_rule)}</h3>
            <form class="add-rule" onsubmit={on_rule}>
                <input ref={rule} type="text" autocomplete="off" autocapitalize="characters" spellcheck="false" aria-label={tr!(lang, breakpoint_rule_id)} placeholder={tr!(lang, breakpoint_rule_id)} />
                <button type="submit" class="ghost">{tr!(lang, breakpoint_add)}</button>
            </form>
            <p class="note">{tr!(lang, breakpoint_rule_hint)}</p>
        </SheetFrame>
    }
}

/// What sort of thing a breakpoint is on.
fn sort(lang: Lang, touch: Touch) -> &'static str {
    match touch {
        Touch::Thing(_) | Touch::Decision(_) => tr!(lang, breakpoint_object),
        Touch::Rule(_) => tr!(lang, breakpoint_rule),
        Touch::Queue(_) => tr!(lang, breakpoint_queue),
        Touch::Kind(_) => tr!(lang, breakpoint_step_type),
    }
}
