use super::state::{FaultPlan, Fleet, MAX_SECONDS, Msg, Place, What};
use super::text;
use crate::text::format_time;
use crate::ui::{Select, use_lang};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub fleet: Rc<Fleet>,
    /// The time of the fault if the user enters none.
    pub cursor: Time,
    pub act: Callback<Msg>,
    pub on_close: Callback<()>,
}

/// Adds a fault, and optionally the recovery from it. The browser validates the fields.
#[component]
pub fn FaultForm(props: &Props) -> Html {
    let lang = use_lang();
    let fields = use_memo((), |()| <[NodeRef; 4]>::default());
    let zone = use_state_eq(|| None::<usize>);
    let max = zone
        .and_then(|zone| props.fleet.zones.get(zone))
        .map(|zone| zone.nodes.len());
    let onsubmit = {
        let (
            Props {
                cursor,
                act,
                on_close,
                ..
            },
            fields,
            zone,
        ) = (props.clone(), fields.clone(), *zone);
        move |event: SubmitEvent| {
            event.prevent_default();
            let [what, count, at, duration] = &*fields;
            let what = what
                .cast::<HtmlSelectElement>()
                .map_or(What::Down, |select| What::ALL[select.selected_index() as usize]);
            let place = match (zone.filter(|_| what.is_of_nodes()), number(count)) {
                (None, _) => Place::All,
                (Some(zone), None) => Place::Zone(zone),
                (Some(zone), Some(count)) => Place::First {
                    zone,
                    count: count as usize,
                },
            };
            let seconds =
                |field| number(field).map(|value| Duration::from_millis((value * 1000.0).round() as i64));
            let at = seconds(at).map_or(cursor, |after| Time::START + after);
            act.emit(Msg::Add(FaultPlan { at, what, place }));
            if let Some(duration) = seconds(duration).filter(|duration| *duration > Duration::ZERO) {
                let what = if what == What::CacheStalls {
                    What::CacheResumes
                } else {
                    What::Recovers
                };
                act.emit(Msg::Add(FaultPlan {
                    at: at + duration,
                    what,
                    place,
                }));
            }
            on_close.emit(());
        }
    };
    let on_close = props.on_close.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            event.stop_propagation();
            on_close.emit(());
        }
    };
    let [what, count, at, duration] = &*fields;
    use_effect_with(what.clone(), |what| {
        drop(what.cast::<web_sys::HtmlElement>().map(|field| field.focus()))
    });
    let set_zone = zone.setter();
    html! {
        <form class="fault-form" {onsubmit} {onkeydown}>
            <label>{tr!(lang, nodes_form_fault)}
                <select ref={what}>for what in What::ALL { <option selected={what == What::Down}>{text::what(lang, what)}</option> }</select>
            </label>
            {zone_select(lang, &props.fleet, *zone, &Callback::from(move |zone| set_zone.set(zone)))}
            <label>
                {max.map_or_else(|| tr!(lang, nodes_form_nodes).to_owned(), |max| tr!(lang, nodes_form_nodes_up_to, max = max))}
                <input ref={count} type="number" min="1" max={max.map(|max| max.to_string())} placeholder={tr!(lang, nodes_form_all)} disabled={max.is_none()} />
            </label>
            <label>{tr!(lang, nodes_form_start)}<input ref={at} type="number" min="0" max={MAX_SECONDS.to_string()} step="any" /></label>
            <label>{tr!(lang, nodes_form_duration)}<input ref={duration} type="number" min="0" max={MAX_SECONDS.to_string()} step="any" placeholder={tr!(lang, nodes_form_never)} /></label>
            <button type="submit" class="primary">{tr!(lang, nodes_add_fault)}</button>
            <button type="button" class="ghost" onclick={props.on_close.reform(|_| ())}>{tr!(lang, nodes_form_cancel)}</button>
            <p class="hint">{tr!(lang, nodes_form_hint, time = format_time(lang, props.cursor))}</p>
        </form>
    }
}

/// Selects one zone, or all zones as `None`.
pub fn zone_select(
    lang: Lang,
    fleet: &Fleet,
    zone: Option<usize>,
    on_change: &Callback<Option<usize>>,
) -> Html {
    html! {
        <label>{tr!(lang, nodes_form_zone)}
            <Select value={zone.map_or_else(|| "all".to_owned(), |zone| zone.to_string())} on_change={on_change.reform(|value: String| value.parse().ok())}>
                <option value="all">{tr!(lang, nodes_all_zones)}</option>
                for zone in 0..fleet.zones.len() { <option value={zone.to_string()}>{text::zone_name(lang, fleet, zone)}</option> }
            </Select>
        </label>
    }
}

/// The value of a number input, unless it is empty.
pub fn number(field: &NodeRef) -> Option<f64> {
    field.cast::<HtmlInputElement>()?.value().parse().ok()
}
