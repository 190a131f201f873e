use super::fault_form::FaultForm;
use super::state::{Fleet, Msg, RunEvent};
use super::{PanelProps, text};
use crate::text::format_time;
use crate::ui::{Icon, Shape, use_lang};
use yew::prelude::*;

/// How many actions of a scenario file are listed here. The event list has all of them.
const MAX_SCRIPTED: usize = 50;

/// The faults with their times.
#[component]
pub fn FaultBar(PanelProps { state, act }: &PanelProps) -> Html {
    let lang = use_lang();
    let (form, opener) = (use_state_eq(|| false), use_node_ref());
    let (is_open, compares, faults) = (*form, state.options.compares, state.faults());
    let set_open = {
        let opener = opener.clone();
        Callback::from(move |open| {
            if let Some(opener) = opener.cast::<web_sys::HtmlElement>() {
                let _ = opener.focus();
            }
            form.set(open);
        })
    };
    let item = |fleet: &Fleet, RunEvent { at, what }, removable: Option<usize>| {
        let label = text::event(lang, fleet, &what);
        let remove = tr!(
            lang,
            nodes_remove_fault,
            fault = label,
            time = format_time(lang, at)
        );
        html! {
            <li class="fault">
                <button type="button" class="thing" onclick={act.reform(move |_| Msg::Seek(at))}><b>{format_time(lang, at)}</b>{" "}{label}</button>
                if let Some(index) = removable {
                    <button type="button" class="remove" aria-label={remove.clone()} title={remove} onclick={act.reform(move |_| Msg::Remove(index))}><Icon shape={Shape::Cross} /></button>
                }
            </li>
        }
    };
    html! {
        <section class="nodes-question" aria-label={tr!(lang, nodes_faults)}>
            <span class="lead">{tr!(lang, nodes_faults)}</span>
            if let Some(fleet) = state.fleet.as_ref().filter(|fleet| fleet.scripted.len() + faults.len() > 0) {
                <ul class="faults">
                    {for fleet.scripted.iter().take(MAX_SCRIPTED).map(|event| item(fleet, *event, None))}
                    {for faults.iter().enumerate().map(|(index, fault)| item(fleet, fault.event(), Some(index)))}
                </ul>
            } else {
                <span class="none">{tr!(lang, nodes_no_faults)}</span>
            }
            <button ref={opener} type="button" class="link add" aria-expanded={is_open.to_string()} onclick={set_open.reform(move |_| !is_open)}>{"+ "}{tr!(lang, nodes_add_fault)}</button>
            <button type="button" class="ghost compare" aria-pressed={compares.to_string()} onclick={act.reform(move |_| Msg::Compare(!compares))}>{tr!(lang, nodes_compare)}</button>
            if let Some(fleet) = state.fleet.clone().filter(|_| is_open) {
                <FaultForm {fleet} cursor={state.cursor()} {act} on_close={set_open.reform(|()| false)} />
            }
        </section>
    }
}
