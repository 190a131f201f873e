use super::prompt::NodesPrompt;
use super::state::Msg;
use super::{StateProps, text};
use crate::hooks::use_remote;
use crate::state::Lens;
use crate::store::Timeline;
use crate::ui::{Dock, Playhead, use_lang};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub nodes: StateProps,
    pub playhead: Playhead,
}

#[component]
pub fn NodesDock(props: &Props) -> Html {
    let (lang, StateProps { state, send }) = (use_lang(), &props.nodes);
    let (side, time) = (state.options.side, state.cursor());
    let (position, length, complete) = (
        state.position_of(time),
        state.position_of(state.until()),
        state.is_complete(side),
    );
    let on_command = send.reform(Msg::Step);
    let timeline = Timeline {
        position,
        length,
        complete,
        time,
    };
    use_remote(Lens::Nodes, timeline, on_command.clone());
    let report = state.report(side);
    let marks: Vec<usize> = report
        .iter()
        .flat_map(|report| report.key_times())
        .map(|time| state.position_of(time))
        .collect();
    let caption = match report {
        Some(report) if time <= report.history.end() || report.is_complete => {
            text::caption(lang, state, report)
        }
        _ => String::new(),
    };
    html! {
        <Dock {position} {length} {complete} playing={state.playing} {time} caption={html! { {caption} }} {marks} {on_command} playhead={props.playhead.clone()}>
            if state.loaded.as_ref().is_some_and(|loaded| loaded.is_small()) {
                <NodesPrompt key={state.generation} ..props.nodes.clone() />
            }
        </Dock>
    }
}
