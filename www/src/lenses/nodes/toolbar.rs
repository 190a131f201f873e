use super::state::{NodesState, Preset, SIDES, has_nodes};
use super::{StateProps, text};
use crate::components::UndoButtons;
use crate::state::LensSource;
use crate::ui::{DrawerButton, MenuButton, MenuItem, Segment, Segments, use_lang};
use kubeloupe_engine::nodes::ZoneSample;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DrawerKind {
    Settings,
    Charts,
    /// The forecast of a drain in the open cluster.
    Drain,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub hidden: bool,
    pub nodes: StateProps,
    pub open: Option<DrawerKind>,
    pub on_open: Callback<Option<DrawerKind>>,
}

#[component]
pub fn Toolbar(props: &Props) -> Html {
    let (lang, StateProps { state }) = (use_lang(), &props.nodes);
    let cluster = use_memo(state.cluster.clone(), |cluster| {
        cluster
            .as_ref()
            .filter(|cluster| has_nodes(cluster))
            .map(|cluster| cluster.name.clone())
    });
    let drawer_button = |kind: DrawerKind, label: &'static str| {
        let on_toggle = props.on_open.reform(move |open: bool| open.then_some(kind));
        html! { <DrawerButton open={props.open == Some(kind)} {on_toggle}>{label}</DrawerButton> }
    };
    let (options, slug) = (state.options(), state.preset().map(|preset| preset.slug));
    html! {
        <div class="toolbar">
            <MenuButton label={tr!(lang, nodes_examples)}>
                for preset in Preset::ALL {
                    <MenuItem label={(preset.label)(lang)} checked={slug == Some(preset.slug)} on_select={state.callback(move |state, ()| state.open_preset(preset))} />
                }
                if let Some(name) = &*cluster {
                    <hr />
                    <MenuItem label={tr!(lang, nodes_use_cluster)} detail={html! { {name} }} checked={state.source == LensSource::Cluster} on_select={state.callback(|state, ()| state.use_cluster())} />
                }
            </MenuButton>
            {drawer_button(DrawerKind::Settings, tr!(lang, nodes_settings))}
            {drawer_button(DrawerKind::Charts, tr!(lang, nodes_charts))}
            if slug.is_some() {
                <span class="nodes-sample" title={tr!(lang, nodes_sample_about)}>{tr!(lang, nodes_sample)}</span>
            }
            if options.compares {
                <Segments label={tr!(lang, nodes_side_label)} choices={side_labels(lang, state)} chosen={options.side} on_choose={state.callback(|state, side| state.document.scenario.side = side)} />
            }
            <UndoButtons
                hidden={props.hidden} can_start_over={options.faults.is_some() || !state.document.actions.is_empty()}
                undo={state.history.next_undo().cloned()} redo={state.history.next_redo().cloned()} on_command={state.callback(NodesState::run)}
            />
            <p class="outcome spoiler">{for (0..=usize::from(options.compares)).map(|side| outcome(lang, state, side))}</p>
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
            {text::progress(lang, state, side).or_else(|| history.map(|history| text::outcome(lang, history)))}
        </span>
    }
}
