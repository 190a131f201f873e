use super::state::{FaultKind, FaultPlan, FaultTarget};
use super::{StateProps, text};
use crate::state::MAX_SECONDS;
use crate::ui::{Select, use_lang};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::text::format_time;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Adds a fault at any time, and optionally the recovery from it. The browser validates the fields.
#[component]
pub fn FaultForm(StateProps { state }: &StateProps) -> Html {
    let (lang, cursor) = (use_lang(), state.cursor());
    let (fields, chosen) = (
        use_memo((), |()| <[NodeRef; 4]>::default()),
        use_state_eq(|| Some(0)),
    );
    let zones = state
        .loaded
        .as_ref()
        .map_or(&[][..], |loaded| &loaded.roster.zones);
    let zone = chosen.filter(|zone| *zone < zones.len());
    let max = zone.map(|zone| zones[zone].nodes.len());
    let onsubmit = {
        let (fields, store) = (fields.clone(), state.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let [kind, count, at, duration] = &*fields;
            let kind = FaultKind::ALL[kind
                .cast::<HtmlSelectElement>()
                .map_or(0, |select| select.selected_index() as usize)];
            let target = match (zone.filter(|_| kind.affects_nodes()), number(count)) {
                (None, _) => FaultTarget::All,
                (Some(zone), None) => FaultTarget::Zone(zone),
                (Some(zone), Some(count)) => FaultTarget::First {
                    zone,
                    count: count as usize,
                },
            };
            let seconds =
                |field| number(field).map(|value| Duration::from_millis((value * 1000.0).round() as i64));
            let at = seconds(at).map_or(cursor, |after| Time::START + after);
            let recovery = seconds(duration)
                .filter(|duration| *duration > Duration::ZERO)
                .map(|duration| FaultPlan {
                    at: at + duration,
                    kind: if kind == FaultKind::CacheStalls {
                        FaultKind::CacheResumes
                    } else {
                        FaultKind::Recovers
                    },
                    target,
                });
            let faults = Vec::from_iter([FaultPlan { at, kind, target }].into_iter().chain(recovery));
            store.update(|state| state.add_faults(&faults));
        }
    };
    let ([kind, count, at, duration], choose) = (&*fields, chosen.setter());
    html! {
        <details class="fault-form">
            <summary>{tr!(lang, nodes_new_fault)}</summary>
            <form class="field-grid" {onsubmit}>
                <label class="wide">{tr!(lang, nodes_form_fault)}
                    <select ref={kind}>for kind in FaultKind::ALL { <option selected={kind == FaultKind::Down}>{text::fault_kind(lang, kind)}</option> }</select>
                </label>
                <label>{tr!(lang, nodes_form_zone)}
                    <Select value={zone.map_or_else(|| "all".to_owned(), |zone| zone.to_string())} on_change={move |value: String| choose.set(value.parse().ok())}>
                        <option value="all">{tr!(lang, nodes_all_zones)}</option>
                        for (index, zone) in zones.iter().enumerate() { <option value={index.to_string()}>{zone.name(lang)}</option> }
                    </Select>
                </label>
                <label>{tr!(lang, nodes_form_nodes)}
                    <input ref={count} type="number" min="1" max={max.map(|max| max.to_string())} placeholder={tr!(lang, nodes_form_all)} disabled={max.is_none()} />
                </label>
                <label>{tr!(lang, nodes_form_start)}<input ref={at} type="number" min="0" max={MAX_SECONDS.to_string()} step="any" placeholder={format_time(lang, cursor)} /></label>
                <label>{tr!(lang, nodes_form_duration)}<input ref={duration} type="number" min="0" max={MAX_SECONDS.to_string()} step="any" placeholder={tr!(lang, nodes_form_never)} /></label>
                <button type="submit" class="ghost">{tr!(lang, nodes_add_fault)}</button>
            </form>
        </details>
    }
}

/// The value of a number input, unless it is empty.
pub fn number(field: &NodeRef) -> Option<f64> {
    field.cast::<HtmlInputElement>()?.value().parse().ok()
}
