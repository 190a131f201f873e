use super::cluster_form::ClusterForm;
use super::fault_form::zone_select;
use super::state::{FaultPlan, Flag, Msg, Place, SIDES, Settings, What};
use super::{PanelProps, text};
use crate::text::{format_duration, format_time};
use crate::ui::{Segment, Segments, Select, use_lang};
use kubeloupe_core::object::{Duration, Time};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The durations that are offered, in seconds.
const DURATIONS: [i64; 7] = [300, 600, 900, 1800, 3600, 7200, 14_400];

/// The flags, the fault buttons and the cluster.
#[component]
pub fn SettingsPanel(props: &PanelProps) -> Html {
    let lang = use_lang();
    let PanelProps { state, act } = props;
    let (settings, base) = (state.settings(), state.base_settings());
    let slider = |flag: Flag| {
        let (value, stops) = (flag.get(&settings), flag.stops());
        let label = if flag.is_span() {
            format_duration(lang, Duration::from_millis((value * 1e3) as i64))
        } else {
            value.to_string()
        };
        let oninput = act.reform(move |event: InputEvent| {
            let stop = event
                .target_unchecked_into::<HtmlInputElement>()
                .value_as_number();
            Msg::Set(flag.set(settings, stops[stop as usize]))
        });
        html! {
            <label class={classes!("flag", (value != flag.get(&base)).then_some("changed"))} data-flag={flag.name()}>
                <span>{"--"}{flag.name()}</span>
                <output>{&label}</output>
                <input type="range" max={(stops.len() - 1).to_string()} ~value={flag.stop(&settings).to_string()} aria-label={format!("--{}", flag.name())} aria-valuetext={label.clone()} {oninput} />
            </label>
        }
    };
    let inject = |what: What| {
        let PanelProps { state, act } = props.clone();
        move |_| {
            for place in if what.is_of_nodes() {
                state.places()
            } else {
                vec![Place::All]
            } {
                act.emit(Msg::Add(FaultPlan {
                    at: state.cursor(),
                    what,
                    place,
                }));
            }
        }
    };
    let duration = DURATIONS
        .into_iter()
        .find(|seconds| Time::from_secs(*seconds) == state.until());
    html! {
        <aside class="knobs" aria-label={tr!(lang, nodes_settings)}>
            <div class="knobs-head">
                <h3>{"kube-controller-manager"}</h3>
                if state.options.compares {
                    <Segments label={tr!(lang, nodes_side_label)} choices={SIDES.map(Segment::word).to_vec()} chosen={state.options.side} on_choose={act.reform(Msg::Show)} />
                }
                <button type="button" class="link" disabled={settings == base} onclick={act.reform(move |_| Msg::Set(base))}>{tr!(lang, nodes_reset)}</button>
            </div>
            {for Flag::ALL.map(slider)}
            <label class="gate">
                <code>{"NodeControllerLeaseCircuitBreaker"}</code>
                <input type="checkbox" checked={settings.breaker} onchange={act.reform(move |_| Msg::Set(Settings { breaker: !settings.breaker, ..settings }))} />
            </label>
            <p class="note">{tr!(lang, nodes_breaker_about)}</p>
            <h3>{tr!(lang, nodes_inject)}</h3>
            <div class="to-whom">
                if !state.chosen.is_empty() {
                    {tr!(lang, nodes_selected, count = state.chosen.len())}
                    <button type="button" class="link" onclick={act.reform(|_| Msg::ChooseNone)}>{tr!(lang, nodes_clear_selection)}</button>
                } else if let Some(fleet) = &state.fleet {
                    {zone_select(lang, fleet, state.zone, &act.reform(Msg::Zone))}
                    <small>{tr!(lang, nodes_select_hint)}</small>
                }
            </div>
            <div class="fault-buttons">
                for what in What::ALL {
                    <button type="button" class="ghost" data-fault={what.slug()} onclick={inject(what)}>{text::what(lang, what)}</button>
                }
            </div>
            <h3>{tr!(lang, nodes_cluster)}</h3>
            <ClusterForm ..props.clone() />
            <label class="until">{tr!(lang, nodes_duration)}
                <Select value={duration.unwrap_or(0).to_string()} on_change={act.reform(|value: String| Msg::Until(value.parse().unwrap_or(DURATIONS[0])))}>
                    for seconds in DURATIONS { <option value={seconds.to_string()}>{format_time(lang, Time::from_secs(seconds))}</option> }
                    if duration.is_none() { <option value="0">{format_time(lang, state.until())}</option> }
                </Select>
            </label>
        </aside>
    }
}
