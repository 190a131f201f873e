use super::PanelProps;
use super::charts::ZoneCharts;
use super::event_list::EventList;
use super::fault_bar::FaultBar;
use super::settings_panel::SettingsPanel;
use super::state::{Msg, NodesState, Options, Preset, load, scenario_file, simulate};
use super::summary::Summary;
use super::time_panel::TimePanel;
use super::values::Values;
use super::zones::Zones;
use crate::components::MissingInput;
use crate::hooks::{use_lens_keys, use_main_tag};
use crate::lenses::{LensProps, use_lens_state};
use crate::state::{Lens, LensSource, LensState};
use crate::store::use_cluster;
use crate::ui::{StepCommand, use_job, use_lang};
use std::rc::Rc;
use yew::prelude::*;

struct Store(Rc<NodesState>);

impl Reducible for Store {
    type Action = Msg;

    fn reduce(self: Rc<Self>, msg: Msg) -> Rc<Self> {
        Rc::new(Store(Rc::new(self.0.after(msg))))
    }
}

/// Shows when nodes are tainted and pods are evicted after a failure.
#[component]
pub fn NodesLens(LensProps { hidden }: &LensProps) -> Html {
    let (lang, view) = (use_lang(), use_cluster());
    let store = use_reducer(|| Store(Rc::new(NodesState::new(view.minor))));
    let act = use_callback(store.dispatcher(), |msg, store| store.dispatch(msg));
    let panel = PanelProps {
        state: store.0.clone(),
        act,
    };
    let send = panel.act.clone();
    use_effect_with((view.minor, view.source.clone()), move |(minor, source)| {
        send.emit(Msg::Shell(*minor, source.clone()))
    });
    let send = panel.act.clone();
    use_effect_with(*hidden, move |_| send.emit(Msg::Step(StepCommand::Play(false))));
    let (PanelProps { state, act }, exported) = (panel.clone(), panel.state.clone());
    let open = move |opened: LensState<Options>, _| {
        if let LensSource::Preset(slug) = &opened.source
            && Preset::find(slug).is_none()
        {
            return Err(tr!(lang, share_unknown_preset, name = slug));
        }
        opened
            .options
            .check(lang)
            .map(|()| act.emit(Msg::Open(opened.into())))
    };
    use_lens_state(
        Lens::Nodes,
        move || state.saved(),
        move || scenario_file(&exported),
        open,
    );
    let PanelProps { state, act } = panel.clone();
    use_job(state.generation, async move |generation, mut job| {
        let fleet = load(&state, lang, &mut job).await;
        job.checkpoint()
            .await
            .map(|_| act.emit(Msg::Loaded(generation, fleet.map(Rc::new))))
    });
    let PanelProps { state, act } = panel.clone();
    use_job([0, 1].map(|side| state.request(side)), async move |_, mut job| {
        let unfinished = (0..2).filter(|side| !state.is_complete(*side));
        let requests: Vec<_> = unfinished
            .filter_map(|side| Some((side, state.request(side)?)))
            .collect();
        simulate(&requests, &mut job, |msg| act.emit(msg)).await
    });
    let PanelProps { state, act } = panel.clone();
    let on_key = move |event: KeyboardEvent| {
        key_message(&state, &event.key())
            .map(|msg| act.emit(msg))
            .is_some()
    };
    use_lens_keys(*hidden, on_key.into());
    let PanelProps { state, act } = panel.clone();
    let series = state.series(state.options.side).cloned();
    let main = use_main_tag();
    html! {
        <@{main} data-main="" class="lens nodes-lens" hidden={*hidden} lang={lang.tag()}>
            <h2 class="unseen">{Lens::Nodes.label(lang)}</h2>
            <FaultBar ..panel.clone() />
            <Summary ..panel.clone() />
            <MissingInput source={state.cluster.clone().filter(|_| state.source == LensSource::Cluster)} />
            <div class="nodes-deck">
                <div class="nodes-stage">
                    <Zones ..panel.clone() />
                    <ZoneCharts ..panel.clone() />
                    <EventList fleet={state.fleet.clone()} series={series.clone()} cursor={state.cursor()} {act} />
                    <Values fleet={state.fleet.clone()} {series} />
                </div>
                <SettingsPanel ..panel.clone() />
            </div>
            <TimePanel ..panel />
        </@>
    }
}

fn key_message(state: &NodesState, key: &str) -> Option<Msg> {
    Some(Msg::Step(match key {
        " " => StepCommand::Play(!state.playing),
        "Home" => StepCommand::Start,
        "End" => StepCommand::End,
        "ArrowRight" => StepCommand::Next,
        "ArrowLeft" => StepCommand::Back,
        "n" | "N" => return Some(Msg::NextZoneEvent),
        _ => return None,
    }))
}
