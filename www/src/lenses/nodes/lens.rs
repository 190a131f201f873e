use super::StateProps;
use super::charts::ZoneCharts;
use super::event_log::EventLog;
use super::picture::Picture;
use super::settings::SettingsForm;
use super::state::{NodesState, Options, Preset, load, scenario_file, simulate};
use super::toolbar::{DrawerKind, Toolbar};
use crate::components::{MissingInput, use_source_name};
use crate::hooks::use_main_tag;
use crate::lenses::deletion::DrainForecast;
use crate::lenses::{LensProps, use_lens_state};
use crate::state::{Lens, LensSource, LensState};
use crate::store::{use_cluster, use_store, use_stores};
use crate::ui::{Drawer, use_job, use_lang};
use kubeloupe_engine::document::Document;
use std::rc::Rc;
use yew::prelude::*;

/// Shows when nodes are tainted and Pods are evicted after a failure.
#[component]
pub fn NodesLens(&LensProps { hidden }: &LensProps) -> Html {
    let (lang, main, props) = (use_lang(), use_main_tag(), use_nodes_state());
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
    // Each node that is chosen while the forecast is open is drained after the earlier ones.
    let drained_nodes = use_store(Vec::<String>::new);
    let (store, open) = (drained_nodes.clone(), on_open.clone());
    let on_forecast = move |node: String| {
        store.update(|nodes| nodes.extend((!nodes.contains(&node)).then_some(node)));
        open.emit(Some(DrawerKind::Drain));
    };
    let store = drained_nodes.clone();
    use_effect_with(
        (*drawer == Some(DrawerKind::Drain), state.generation),
        move |&(is_open, _)| move || store.update(|nodes| nodes.retain(|_| !is_open)),
    );
    let faults =
        state.loaded.as_ref().map_or(0, |loaded| loaded.scripted.len()) + state.fault_times().count();
    html! {
        <@{main} data-main="" class="workspace nodes-lens" {hidden} lang={lang.tag()} data-until={state.until().0.to_string()} data-faults={faults.to_string()}>
            <h2 class="unseen">{Lens::Nodes.label(lang)}</h2>
            <Toolbar {hidden} nodes={props.clone()} open={*drawer} {on_open} />
            <MissingInput source={state.cluster.clone().filter(|_| state.source == LensSource::Cluster)} />
            <Picture nodes={props.clone()} {on_forecast}>
                if *drawer == Some(DrawerKind::Drain) && !drained_nodes.is_empty() {
                    <div class="deletion-drawer">
                        <Drawer title={tr!(lang, drain_forecast)} on_close={on_close.clone()}><DrainForecast nodes={(*drained_nodes).clone()} /></Drawer>
                    </div>
                }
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
        </@>
    }
}

/// The state, connected to the shell and to the jobs that load and simulate it.
#[hook]
fn use_nodes_state() -> StateProps {
    let (lang, stores, cluster) = (use_lang(), use_stores(), use_cluster());
    let state = use_store(|| NodesState::new(cluster.minor));
    let controller = stores.lenses.timeline.clone();
    use_effect_with(state.jumps, move |_| controller.set_playing(Lens::Nodes, false));
    let store = state.clone();
    use_effect_with((cluster.minor, cluster.source.clone()), move |(minor, source)| {
        let is_sample = stores.cluster.unedited_sample().is_some();
        store.update(|state| state.follow(*minor, source.clone(), is_sample));
    });

    let (store, saved, exported) = (state.clone(), state.clone(), state.clone());
    let open = move |opened: LensState<Document<Options>>, _| {
        if let LensSource::Preset(slug) = &opened.source
            && Preset::find(slug).is_none()
        {
            return Err(tr!(lang, share_unknown_preset, name = slug));
        }
        opened.options.scenario.check(&opened.options.actions, lang)?;
        store.update(|state| state.restore(opened));
        Ok(())
    };
    use_lens_state(
        Lens::Nodes,
        move || saved.saved(),
        move || scenario_file(&exported),
        open,
    );

    let store = state.clone();
    use_job(state.generation, async move |generation, mut job| {
        let loaded = load(&store, lang, &mut job).await;
        job.checkpoint().await?;
        store.update(|state| state.set_loaded(generation, loaded.map(Rc::new)));
        Some(())
    });
    let store = state.clone();
    use_job(
        (state.openings, [0, 1].map(|side| state.request(side))),
        async move |_, mut job| {
            let unfinished = (0..2).filter(|side| !store.is_complete(*side));
            let requests: Vec<_> = unfinished
                .filter_map(|side| Some((side, store.request(side)?)))
                .collect();
            simulate(&requests, lang, &mut job, |change| store.update(change)).await
        },
    );
    StateProps { state }
}
