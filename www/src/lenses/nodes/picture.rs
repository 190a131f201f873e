use super::acting::acting_groups;
use super::budget_menu::BudgetMenu;
use super::count_form::{Count, CountForm};
use super::fault_menu::FaultMenu;
use super::prompt::NodesPrompt;
use super::state::{FaultKind, FaultTarget, NodesState, Report};
use super::table::ZoneTableView;
use super::workload_menu::{Manifest, ManifestEditor, WorkloadMenu};
use super::{StateProps, text};
use crate::components::{Command, ControllerMenu, EmptyLens, FramingNote};
use crate::lenses::{Dock, use_playing};
use crate::state::{EditableStart, Lens, Start};
use crate::store::use_shell;
use crate::ui::{Activation, Move, PanelTab, Stage, Timeline, use_lang, use_playhead};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::internal::LineValue;
use kubeloupe_engine::document::ChangeName;
use kubeloupe_engine::lenses::code::TracedLine;
use kubeloupe_engine::lenses::nodes::PodFate;
use kubeloupe_figures::figure::{Viewport, ZoneControl, ZonePicture};
use kubeloupe_figures::picture::{Clip, Rect, Transition};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::describe_note;
use kubeloupe_formats::wire::reference::ObjectRef;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub nodes: StateProps,
    /// Opens the forecast of draining a node of the open cluster.
    pub on_forecast: Callback<String>,
    /// Reports the node whose menu the user opens, and `None` for a zone or a click beside them.
    pub on_select: Callback<Option<usize>>,
    /// Opens a tab of the panel.
    pub on_tab: Callback<PanelTab>,
    /// The panel.
    pub children: Html,
}

/// Everything that a drawing depends on.
#[derive(Clone, PartialEq)]
struct Shown {
    report: Report,
    time: Time,
    /// The line of code at which the user has stopped, with its exact time.
    line: Option<(Time, TracedLine)>,
    viewport: Viewport,
    lang: Lang,
    has_limiter: bool,
}

/// The stage with the menus of its nodes, zones and workloads, and the dock.
#[component]
pub fn Picture(props: &Props) -> Html {
    let (lang, StateProps { state }) = (use_lang(), &props.nodes);
    let (viewport, previous) = (use_state_eq(|| None::<Viewport>), use_mut_ref(|| None::<Shown>));
    let (time, report) = (state.cursor(), state.report(state.options().side).cloned());
    let file = match &*state.document().scenario.start {
        Start::File(file) => Some(file),
        _ => None,
    };
    let has_limiter = !use_shell().framing(file).hides_rate_limiter;
    let framing = file.and_then(|file| file.framing.as_ref());
    let hidden_parts = framing
        .filter(|framing| framing.hides_rate_limiter)
        .map(|_| tr!(lang, framing_rate_limiter).to_owned());
    let has_table = state.shows_table();
    let shown = report.zip(*viewport).map(|(report, viewport)| Shown {
        report,
        time,
        line: state.shown_line().map(|(time, line)| (time, line.clone())),
        viewport,
        lang,
        has_limiter,
    });
    // The picture stays while an edited cluster is loaded.
    let shown = shown.or_else(|| {
        previous.borrow().clone().filter(|_| {
            state.error.is_none() && matches!(*state.document().scenario.start, Start::Applied(..))
        })
    });
    let drawn = use_memo(shown, |shown| {
        let previous = previous.replace(shown.clone());
        Some(clip(state, shown.as_ref()?, previous))
    });
    let clip = Option::clone(&drawn);

    // A menu belongs to the cluster in which it was opened.
    let menu = use_state_eq(|| None::<(u32, String, Rect)>);
    let (generation, open) = (
        state.generation,
        (*menu).clone().filter(|menu| menu.0 == state.generation),
    );
    let count = use_state_eq(|| None::<(u32, Count, Rect)>);
    // A lane stays selected when its menu closes. It and the editor outlast edits, but not another cluster.
    let (lane, manifest) = (
        use_state_eq(|| None::<ObjectRef>),
        use_state_eq(|| None::<Manifest>),
    );
    let (select_lane, edit) = (lane.setter(), manifest.setter());
    use_effect_with(state.open.cluster.generation, move |_| {
        select_lane.set(None);
        edit.set(None);
    });
    let edit = manifest.setter();
    let on_edit = Callback::from(move |manifest| edit.set(manifest));
    // This lens reads too little of the open cluster to tell what a drain does to it.
    let (store, on_forecast) = (state.clone(), props.on_forecast.clone());
    let on_drain = Callback::from(move |node: usize| {
        match store.loaded.as_ref().filter(|_| store.observed().is_some()) {
            Some(loaded) => on_forecast.emit(loaded.roster.nodes[node].name.clone()),
            None => store.update(|state| state.toggle_drain(node)),
        }
    });
    let on_activate = {
        let (menu, store) = (menu.setter(), state.clone());
        let (count, on_select) = (count.setter(), props.on_select.clone());
        let (lane, on_tab) = (lane.setter(), props.on_tab.clone());
        move |Activation { control, anchor }| {
            lane.set(
                store
                    .lanes(lang)
                    .find(|lane| lane.1.control == control)
                    .map(|lane| lane.0),
            );
            count.set(None);
            store.update(|state| state.table.selected = None);
            on_select.emit(match menu_subject(&store, &control, lang).0 {
                Some(ZoneControl::Node(node)) => Some(node),
                _ => None,
            });
            // The picture can still be that of the cluster before an edit.
            if store.report(store.options().side).is_none() {
                return;
            }
            let inject = |kind, zone| {
                store.update(|state| state.inject(kind, FaultTarget::Zone(zone)));
                None
            };
            menu.set(match ZoneControl::parse(&control) {
                Some(ZoneControl::FailZone(zone)) => inject(FaultKind::Down, zone),
                Some(ZoneControl::RecoverZone(zone)) => inject(FaultKind::Recovers, zone),
                None if control == "workloads" => {
                    on_tab.emit(PanelTab::Outcome);
                    None
                }
                _ => Some((generation, control, anchor)),
            });
        }
    };
    let (setter, resize) = (menu.setter(), viewport.setter());
    let on_close = Callback::from(move |()| setter.set(None));
    let set_count = count.setter();
    let on_count = Callback::from(move |count| set_count.set(count));
    let (close_count, on_select) = (on_count.clone(), props.on_select.clone());
    let select_lane = lane.setter();
    let on_dismiss = on_close.reform(move |()| {
        select_lane.set(None);
        close_count.emit(None);
        on_select.emit(None);
    });
    let (playhead, report) = (use_playhead(), state.report(state.options().side).cloned());
    let timeline = Timeline {
        position: state.position_of(time),
        length: state.position_of(state.until()),
        complete: state.is_complete(state.options().side),
        time,
    };
    let key_times = state.key_times().into_iter();
    let marks = Vec::from_iter(key_times.map(|time| state.position_of(time)));
    let caption = report
        .as_ref()
        .filter(|report| time <= report.history.end() || report.is_complete);
    let caption = caption
        .map(|report| match state.shown_line() {
            Some((_, line)) => line.caption(&report.cluster, lang),
            None => text::caption(lang, state, report),
        })
        .unwrap_or_default();
    let selected = match lane
        .as_ref()
        .and_then(|workload| state.lanes(lang).find(|lane| lane.0 == *workload))
    {
        Some((_, lane)) => Vec::from_iter([lane.control].into_iter().chain(lane.pod_controls)),
        None if let Some((workload, report)) = state.table.selected.as_ref().zip(report.as_ref()) => {
            report.history.pod_controls(workload)
        }
        None => Vec::from_iter(open.clone().map(|menu| menu.1).or_else(|| control_of_line(state))),
    };
    let (store, on_tab) = (state.clone(), props.on_tab.clone());
    let on_select_row = Callback::from(move |(workload, column)| {
        store.update(|state| (state.table.selected, state.table.column) = (Some(workload), column));
        on_tab.emit(PanelTab::Object);
    });
    let is_playing = use_playing(Lens::Nodes);
    let on_move = state.callback(move |state, to| {
        // Playing the user's actions does not go on to add one.
        let has_played = is_playing
            && to == Move::Next
            && !state.document().actions.is_empty()
            && state.suggestion().is_some();
        state.go(if has_played { Move::End } else { to })
    });
    let opened_control = open.as_ref().map(|menu| (ZoneControl::parse(&menu.1), menu.2));
    let acting = report.as_ref().map(|report| acting_groups(report, time));
    html! {
        <>
        <FramingNote text={hidden_parts.unwrap_or_default()} />
        <div class={classes!("picture-and-table", has_table.then_some("has-table"))}>
        <Stage
            clip={clip.clone()}
            label={tr!(lang, nodes_picture)}
            position={state.position_of(time)}
            {time}
            acting={acting.unwrap_or_default()}
            {selected}
            playhead={playhead.clone()}
            on_resize={move |viewport| resize.set(Some(viewport))}
            {on_activate}
            {on_dismiss}
        >
            if let Some(text) = state.error.clone() {
                    {empty_lens(lang, &props.nodes, text)}
                } else if clip.is_none() {
                    <p class="nodes-placeholder" role="status">{tr!(lang, nodes_loading)}</p>
                }
            if let Some(((_, control, anchor), workload)) = open.clone().zip((*lane).clone()) {
                    <WorkloadMenu key={control} nodes={props.nodes.clone()} {workload} {anchor} {on_close} on_edit={on_edit.reform(Some)}
                        on_count={on_count.reform(move |count| Some((generation, count, anchor)))} />
                } else if let Some((Some(ZoneControl::Controller(_)), anchor)) = opened_control {
                    <ControllerMenu label={tr!(lang, controller_nodes)} {anchor} {on_close} on_restart={state.callback(|state, action| state.add_requests(vec![action]))} />
                } else if let Some((Some(ZoneControl::Budget(index)), anchor)) = opened_control {
                    <BudgetMenu key={index} nodes={props.nodes.clone()} {index} {anchor} {on_close} on_count={on_count.reform(move |count| Some((generation, count, anchor)))} />
                } else if let Some(((control, pod), id, anchor)) = open.map(|(_, id, anchor)| (menu_subject(state, &id, lang), id, anchor)) {
                <FaultMenu key={id} nodes={props.nodes.clone()} {control} {pod} {anchor} {on_drain} {on_close} on_details={props.on_tab.reform(|()| PanelTab::Object)} on_count={on_count.reform(move |count| Some((generation, count, anchor)))} />
            }
            if let Some((_, count, anchor)) = (*count).clone().filter(|count| count.0 == generation) {
                <CountForm {count} {anchor} on_close={on_count.reform(|()| None)} />
            }
        </Stage>
        if has_table { <ZoneTableView nodes={props.nodes.clone()} on_select={on_select_row} /> }
        </div>
            if let Some(manifest) = &*manifest {
                <ManifestEditor key={manifest.0.to_string()} nodes={props.nodes.clone()} manifest={manifest.clone()} on_close={on_edit.reform(|()| None)} />
            }
        {props.children.clone()}
        <Dock
            lens={Lens::Nodes} timeline={Some(timeline)} {on_move} clip={clip.clone()} {playhead} {marks} can_start={state.suggestion().is_some()}
            caption={html! { {caption} }} describe_wait={move |time| Some(report.as_ref()?.wait_caption(time, lang))}
        >
            if state.loaded.as_ref().is_some_and(|loaded| loaded.is_small()) {
                <NodesPrompt key={state.generation} nodes={props.nodes.clone()} on_forecast={&props.on_forecast} />
            }
        </Dock>
        </>
    }
}

/// The node or zone that the shown line of code is about.
fn control_of_line(state: &NodesState) -> Option<String> {
    let roster = &state.report(state.options().side)?.history.roster;
    let control = match *state.shown_line()?.1.subject() {
        LineValue::Name(node) => ZoneControl::Node(roster.node_index(node)?),
        LineValue::Zone(key) => ZoneControl::Zone(roster.zones.iter().position(|zone| zone.key == key)?),
        _ => return None,
    };
    Some(control.id())
}

/// Saves the kinds that decide where Pods can run.
const DUMP_WITH_NODES: &str = "kubectl get all,nodes,leases,pv,pvc,sc,pdb -A -o json > dump.json";

/// Says why the cluster cannot be shown, or offers zones for it.
fn empty_lens(lang: Lang, StateProps { state }: &StateProps, error: String) -> Html {
    if let Some(source) = state
        .open
        .cluster
        .source
        .as_ref()
        .filter(|_| error == tr!(lang, nodes_none))
        && source.is_snapshot()
    {
        let reason = source.notes.iter().find(|note| note.imported().is_some());
        return html! {
            <EmptyLens lens={Lens::Nodes} text={tr!(lang, nodes_none_in_dump).to_owned()}>
                <Command text={DUMP_WITH_NODES} />
                if let Some(note) = reason { <small>{describe_note(note, &source.cluster, lang)}</small> }
            </EmptyLens>
        };
    } else if !state.can_add_default_zones() {
        return html! { <EmptyLens lens={Lens::Nodes} text={error} /> };
    }
    let onclick = state.callback(move |state, _| {
        state.edit_start(
            ChangeName::Add(tr!(lang, nodes_zone_count, count = 3_usize)),
            EditableStart::add_default_zones,
        )
    });
    let remedy =
        html! { <button type="button" class="primary" {onclick}>{tr!(lang, nodes_add_zones)}</button> };
    html! { <EmptyLens lens={Lens::Nodes} text={tr!(lang, nodes_offer_zones).to_owned()} remedy={Some(remedy)} /> }
}

/// The node or zone whose menu a control opens. A Pod opens the menu of its node, which then starts with its fate.
fn menu_subject(state: &NodesState, control: &str, lang: Lang) -> (Option<ZoneControl>, Option<PodFate>) {
    if let Some(control) = ZoneControl::parse(control) {
        return (Some(control), None);
    }
    let report = state.report(state.options().side);
    let pod = report.and_then(|report| {
        report
            .history
            .pod_fates(state.cursor(), lang)
            .find(|pod| pod.control == control)
    });
    (pod.as_ref().and_then(|pod| pod.node).map(ZoneControl::Node), pod)
}

/// A step forward is animated. Any other change blends to the new drawing.
fn clip(state: &NodesState, shown: &Shown, previous: Option<Shown>) -> Rc<Clip> {
    let (history, time) = (&shown.report.history, shown.time);
    let picture = ZonePicture::with_limiter(history, shown.viewport, shown.lang, shown.has_limiter);
    let clip = match previous.filter(|previous| previous.viewport == shown.viewport) {
        None => Clip::from_drawing(picture.draw(time)),
        Some(previous) if previous.time < time && state.stepped_from == Some(previous.time) => {
            picture.animate(previous.time, time, &|time| state.position_of(time))
        }
        Some(_) => {
            let mut clip = Clip::default();
            clip.push(
                match &shown.line {
                    Some((time, line)) => picture.draw_at_line(*time, line),
                    None => picture.draw(time),
                },
                Transition::Change(120),
                state.position_of(time),
                time,
            );
            clip
        }
    };
    Rc::new(clip)
}
