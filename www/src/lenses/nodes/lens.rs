use super::picture::Picture;
use super::row_details::row_details;
use super::settings::SettingsForm;
use super::state::{NodesState, ScriptedAction, load, scenario_file, simulate};
use super::toolbar::Toolbar;
use super::{StateProps, panel};
use crate::components::ActionNotes;
use crate::hooks::use_main_tag;
use crate::lenses::{LensProps, describe_other_kinds};
use crate::state::Lens;
use crate::store::{OpenDocument, Store, use_open_document, use_panel, use_store, use_stores};
use crate::ui::{PanelState, PanelTab, SidePanel, use_job, use_lang};
use kubeloupe_core::slices::WorkBudget;
use std::rc::Rc;
use yew::prelude::*;

/// The kinds that the lens simulates for an observed cluster.
const OBSERVED_KINDS: [&str; 5] = ["Node", "Lease", "Pod", "ReplicaSet", "PodDisruptionBudget"];

/// Shows when nodes are tainted and Pods are evicted after a failure.
#[component]
pub fn NodesLens(&LensProps { hidden }: &LensProps) -> Html {
    let main = use_main_tag();
    match use_open_document(hidden) {
        Some(open) => html! { <Zones {hidden} {open} /> },
        None => html! { <@{main} data-main="" class="workspace nodes-lens" {hidden}></@> },
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    hidden: bool,
    open: OpenDocument,
}

#[component]
fn Zones(&Props { hidden, ref open }: &Props) -> Html {
    let (lang, main, props) = (use_lang(), use_main_tag(), use_nodes_state(hidden, open));
    let state = &props.state;
    let ((panel, on_panel), selected) = (use_panel(hidden), use_state_eq(|| None::<usize>));
    // Each node that is chosen while the forecast is open is drained after the earlier ones.
    let drained_nodes = use_store(Vec::<String>::new);
    let store = drained_nodes.clone();
    let on_forecast = on_panel.reform(move |node: String| {
        store.update(|nodes| nodes.extend((!nodes.contains(&node)).then_some(node)));
        PanelState::open(PanelTab::Outcome)
    });
    let (store, select) = (drained_nodes.clone(), selected.setter());
    use_effect_with(state.generation, move |_| {
        store.update(Vec::clear);
        select.set(None);
    });
    let store = state.clone();
    use_effect_with(panel.shown_tab(), move |_| {
        if store.line.is_some() {
            store.update(|state| state.line = None);
        }
    });
    // The details of a row go with the table, and the steps say what happens instead.
    let (has_details, open) = (
        panel.shown_tab() == Some(PanelTab::Object) && state.table.selected.is_some(),
        on_panel.clone(),
    );
    use_effect_with(state.shows_table(), move |&shows_table| {
        if has_details && !shows_table {
            open.emit(PanelState::open(PanelTab::Steps));
        }
    });
    let content = match panel.shown_tab() {
        None => Html::default(),
        Some(PanelTab::Steps) => panel::steps(lang, &props),
        Some(PanelTab::Code) => panel::code(lang, &props),
        Some(PanelTab::Object) => {
            row_details(lang, &props).unwrap_or_else(|| panel::object(lang, state, *selected))
        }
        Some(PanelTab::Outcome) => panel::outcome(
            lang,
            &props,
            &drained_nodes,
            drained_nodes.callback(|nodes, _| nodes.clear()),
        ),
        Some(PanelTab::Settings) => html! { <SettingsForm ..props.clone() /> },
    };
    let select = selected.setter();
    let requests = state
        .own_actions()
        .filter(|(action, _)| matches!(action, ScriptedAction::Other(_)));
    let faults = requests.count() + state.fault_times().count();
    let other_kinds = state
        .partial()
        .and_then(|_| describe_other_kinds(state.document(), &OBSERVED_KINDS, lang));
    let table_problem = state.table_problem(lang);
    html! {
        <@{main} data-main="" class="workspace nodes-lens" {hidden} lang={lang.tag()} data-until={state.until().0.to_string()} data-faults={faults.to_string()}>
            <h2 class="unseen">{Lens::Nodes.label(lang)}</h2>
            <Toolbar {hidden} nodes={props.clone()}  />
            <div class="notices">
                <ActionNotes problem={other_kinds.filter(|_| state.error.is_none())} skipped={state.skipped.clone()} />
                <p class="framing-note" role="status" hidden={table_problem.is_none()}>{table_problem}</p>
            </div>
            <Picture nodes={props.clone()} {on_forecast} on_select={move |node| select.set(node)} on_tab={on_panel.reform(PanelState::open)}>
                <SidePanel state={panel} on_change={&on_panel}>{content}</SidePanel>
            </Picture>
        </@>
    }
}

/// The state, connected to the document and to the jobs that load and simulate it.
#[hook]
fn use_nodes_state(hidden: bool, open: &OpenDocument) -> StateProps {
    let (lang, stores) = (use_lang(), use_stores());
    let state = use_store(|| NodesState::new(stores.document.clone(), open.clone()));
    let controller = stores.lenses.timeline.clone();
    use_effect_with(state.jumps, move |_| controller.pause(Lens::Nodes));
    let store = state.clone();
    use_effect_with((open.clone(), hidden), move |(open, hidden)| {
        if !hidden {
            store.update(|state| state.follow(open.clone()));
        }
    });
    let store = state.clone();
    use_effect_with(stores.shell.has_chinese_results.get(), move |_| {
        store.update(NodesState::restart)
    });
    let exported = state.clone();
    stores
        .lenses
        .register_scenario(Lens::Nodes, Rc::new(move || scenario_file(&exported)));

    let store = state.clone();
    use_job(state.generation, async move |generation, mut job| {
        let loaded = load(&store, lang, &mut job).await;
        job.checkpoint().await?;
        store.update(|state| state.set_loaded(generation, loaded.map(Rc::new)));
        Some(())
    });
    let store = state.clone();
    use_job(
        (state.restarts, [0, 1].map(|side| state.request(side))),
        async move |_, mut job| {
            let unfinished = (0..2).filter(|side| !store.is_complete(*side));
            let requests: Vec<_> = unfinished
                .filter_map(|side| Some((side, store.request(side)?)))
                .collect();
            simulate(&requests, &store.shown_run, &mut job, |change| {
                store.update(change)
            })
            .await
        },
    );
    use_table_jobs(&state);
    StateProps { state }
}

/// Computes the table of zones, and then the change for its selected cell.
#[hook]
fn use_table_jobs(state: &Store<NodesState>) {
    let store = state.clone();
    use_job(state.table_request(), async move |request, mut job| {
        let request = request.filter(|request| !store.has_table_for(request))?;
        let progress = |done| store.update(|state| state.table.progress = done);
        let result = job.run(request.compute(&progress)).await?;
        store.update(|state| state.set_table(request, result));
        Some(())
    });
    let store = state.clone();
    use_job(state.offer_request(), async move |request, mut job| {
        let (table, index, column) = request.filter(|_| store.offer().is_none())?;
        let offer = job
            .run(table.offer(index, column, &mut WorkBudget::default()))
            .await?;
        store.update(|state| state.set_offer((table, index, column), offer));
        Some(())
    });
}
