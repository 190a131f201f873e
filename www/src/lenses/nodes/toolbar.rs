use super::build::BuildMenus;
use super::state::{NodesState, SIDES};
use super::table::TableToggle;
use super::{StateProps, text};
use crate::components::UndoButtons;
use crate::lenses::deletion::SaveStatus;
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_engine::lenses::nodes::ZoneSample;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub hidden: bool,
    pub nodes: StateProps,
}

#[component]
pub fn Toolbar(props: &Props) -> Html {
    let (lang, StateProps { state }) = (use_lang(), &props.nodes);
    let options = state.options();
    html! {
        <div class="toolbar">
            <TableToggle ..props.nodes.clone() />
            <BuildMenus ..props.nodes.clone() />
            if options.compares {
                <Segments label={tr!(lang, nodes_side_label)} choices={side_labels(lang, state)} chosen={options.side} on_choose={state.callback(NodesState::show_side)} />
            }
            <UndoButtons hidden={props.hidden} />
            <SaveStatus />
            <p class="outcome spoiler" hidden={state.shows_table()}>{for (0..=usize::from(options.compares)).map(|side| outcome(lang, state, side))}</p>
        </div>
    }
}

fn side_labels(lang: Lang, state: &NodesState) -> Vec<Segment> {
    let breakers = [0, 1].map(|side| state.settings_of(side).breaker);
    let label = |side: usize| match breakers[0] == breakers[1] {
        true => tr!(lang, nodes_side, side = SIDES[side]),
        false => tr!(
            lang,
            nodes_side_breaker,
            side = SIDES[side],
            enabled = breakers[side]
        ),
    };
    (0..2).map(|side| Segment::word(label(side))).collect()
}

fn outcome(lang: Lang, state: &NodesState, side: usize) -> Html {
    let history = state.report(side).map(|report| &report.history);
    let total = |count: fn(&ZoneSample) -> usize| {
        history.map(|history| history.last_zone_samples().map(count).sum::<usize>().to_string())
    };
    html! {
        <span
            hidden={side != state.options().side}
            data-side={SIDES[side]}
            data-complete={state.is_complete(side).to_string()}
            data-not-ready={history.map(|history| history.peak_not_ready.to_string())}
            data-tainted={total(|zone| zone.tainted_count)}
            data-evicted={total(|zone| zone.evicted_count)}
        >
            {text::progress(lang, state, side).or_else(|| history.map(|history| text::headline(lang, history)))}
        </span>
    }
}
