use super::StateProps;
use super::charts::ZoneCharts;
use super::dock::NodesDock;
use super::event_log::EventLog;
use super::picture::Picture;
use super::settings::SettingsForm;
use super::state::{Msg, NodesState, Options, Preset, load, scenario_file, simulate};
use super::toolbar::{DrawerKind, Toolbar};
use crate::components::{MissingInput, use_source_name};
use crate::hooks::{use_lens_keys, use_main_tag};
use crate::lenses::{LensProps, use_lens_state};
use crate::state::{Lens, LensSource, LensState};
use crate::store::{use_cluster, use_stores};
use crate::ui::{Drawer, StepCommand, use_job, use_lang, use_playhead};
use std::rc::Rc;
use yew::prelude::*;

impl Reducible for NodesState {
    type Action = Msg;

    fn reduce(self: Rc<Self>, msg: Msg) -> Rc<Self> {
        Rc::new(self.after(msg))
    }
}

/// Shows when nodes are tainted and Pods are evicted after a failure.
#[component]
pub fn NodesLens(&LensProps { hidden }: &LensProps) -> Html {
    let (lang, main, playhead) = (use_lang(), use_main_tag(), use_playhead());
    let props = use_nodes_state();
    let send = props.send.clone();
    use_effect_with(hidden, move |_| send.emit(Msg::Step(StepCommand::Play(false))));
    let StateProps { state, send } = props.clone();
    let on_key = move |event: KeyboardEvent| {
        let command = key_command(&event.key(), state.playing);
        command.map(|command| send.emit(Msg::Step(command))).is_some()
    };
    use_lens_keys(hidden, on_key.into());
    let state = &props.state;
    let name = match &state.source {
        LensSource::Scenario(file) => Some(file.name.to_string()),
        _ => state.preset().map(|preset| (preset.label)(lang).to_owned()),
    };
    use_source_name(Lens::Nodes, name);

    let drawer = use_state_eq(|| None::<DrawerKind>);
    let setter = drawer.setter();
    let on_open = Callback::from(move |kind| setter.set(kind));
    let on_close = on_open.reform(|()| None);
    let faults = state.loaded.as_ref().map_or(0, |loaded| loaded.scripted.len()) + state.faults().len();
    html! {
        <@{main} data-main="" class="workspace nodes-lens" {hidden} lang={lang.tag()} data-until={state.until().0.to_string()} data-faults={faults.to_string()}>
            <h2 class="unseen">{Lens::Nodes.label(lang)}</h2>
            <Toolbar nodes={props.clone()} open={*drawer} {on_open} />
            <MissingInput source={state.cluster.clone().filter(|_| state.source == LensSource::Cluster)} />
            <Picture nodes={props.clone()} playhead={playhead.clone()}>
                if *drawer == Some(DrawerKind::Settings) {
                    <Drawer title={tr!(lang, nodes_settings)} on_close={on_close.clone()}><SettingsForm ..props.clone() /></Drawer>
                }
                if *drawer == Some(DrawerKind::Charts) {
                    <Drawer title={tr!(lang, nodes_charts)} class="right wide" {on_close}>
                        <ZoneCharts ..props.clone() />
                        <EventLog ..props.clone() />
                    </Drawer>
                }
            </Picture>
            <NodesDock nodes={props.clone()} {playhead} />
        </@>
    }
}

/// The state, connected to the shell and to the jobs that load and simulate it.
#[hook]
fn use_nodes_state() -> StateProps {
    let (lang, stores, cluster) = (use_lang(), use_stores(), use_cluster());
    let store = use_reducer(|| NodesState::new(cluster.minor));
    let props = StateProps {
        state: Rc::new((*store).clone()),
        send: use_callback(store.dispatcher(), |msg, store| store.dispatch(msg)),
    };
    let send = props.send.clone();
    use_effect_with((cluster.minor, cluster.source.clone()), move |(minor, source)| {
        send.emit(Msg::ClusterChanged {
            minor: *minor,
            source: source.clone(),
            is_sample: stores.cluster.unedited_sample().is_some(),
        });
    });

    let (StateProps { state, send }, exported) = (props.clone(), props.state.clone());
    let open = move |opened: LensState<Options>, _| {
        if let LensSource::Preset(slug) = &opened.source
            && Preset::find(slug).is_none()
        {
            return Err(tr!(lang, share_unknown_preset, name = slug));
        }
        opened
            .options
            .check(lang)
            .map(|()| send.emit(Msg::Open(opened.into())))
    };
    use_lens_state(
        Lens::Nodes,
        move || state.saved(),
        move || scenario_file(&exported),
        open,
    );

    let StateProps { state, send } = props.clone();
    use_job(state.generation, async move |generation, mut job| {
        let loaded = load(&state, lang, &mut job).await;
        job.checkpoint().await?;
        send.emit(Msg::Loaded(generation, loaded.map(Rc::new)));
        Some(())
    });
    let StateProps { state, send } = props.clone();
    use_job(
        (state.openings, [0, 1].map(|side| state.request(side))),
        async move |_, mut job| {
            let unfinished = (0..2).filter(|side| !state.is_complete(*side));
            let requests: Vec<_> = unfinished
                .filter_map(|side| Some((side, state.request(side)?)))
                .collect();
            simulate(&requests, lang, &mut job, |msg| send.emit(msg)).await
        },
    );
    props
}

fn key_command(key: &str, playing: bool) -> Option<StepCommand> {
    Some(match key {
        " " => StepCommand::Play(!playing),
        "Home" => StepCommand::Start,
        "End" => StepCommand::End,
        "ArrowRight" => StepCommand::Next,
        "ArrowLeft" => StepCommand::Back,
        _ => return None,
    })
}
