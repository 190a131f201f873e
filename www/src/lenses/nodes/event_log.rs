use super::StateProps;
use crate::ui::use_lang;
use kubeloupe_engine::text::format_time;
use yew::prelude::*;

/// The number of events that are listed before and after the shown time.
const CONTEXT: usize = 30;

/// The events around the shown time. A click goes to an event.
#[component]
pub fn EventLog(StateProps { state }: &StateProps) -> Html {
    let lang = use_lang();
    let log = state
        .report(state.options().side)
        .map_or(&[][..], |report| &report.key_events);
    let past = log.partition_point(|event| event.time <= state.cursor());
    let listed = log
        .iter()
        .enumerate()
        .take(past + CONTEXT)
        .skip(past.saturating_sub(CONTEXT));
    html! {
        <section class="event-log">
            <h3>{tr!(lang, nodes_events, count = log.len())}</h3>
            <ol>
                for (index, event) in listed {
                    <li key={index} class={classes!((index >= past).then_some("future"))} aria-current={(index + 1 == past).then_some("step")}>
                        <button type="button" onclick={{ let time = event.time; state.callback(move |state, _| state.jump_to(time)) }}>
                            <b>{format_time(lang, event.time)}</b>{" "}<span>{event.caption(lang)}</span>
                        </button>
                    </li>
                }
            </ol>
        </section>
    }
}
