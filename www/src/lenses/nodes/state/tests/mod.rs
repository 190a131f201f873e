mod building;
mod captions;
mod code;
mod dumps;
mod editing;
mod releases;
mod runs;
mod table;
mod workloads;
mod zones;

use super::*;
use crate::cluster::Source;
use crate::lenses::deletion::model::Opened;
use crate::state::*;
use crate::store::{ClusterState, DocumentStore, OpenDocument};
use crate::stored::StoredState;
use crate::stored::tests::{assert_released_states, restored, try_restore};
use kubeloupe_core::object::Time;
use kubeloupe_core::slices::run_to_completion;
use kubeloupe_engine::document::{Document, Editor};
use kubeloupe_formats::scenario::internal::Topology;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, from_value, json};
use std::rc::Rc;
use std::sync::Arc;

const MINOR: u32 = 37;

/// Does what the loader does while this lens is shown.
pub fn loaded(editor: &Editor<Setup>) -> OpenDocument {
    let setup = editor.document().scenario.clone();
    let Some(scenario) = setup.read(Lang::En).unwrap() else {
        return Opened::of_editor(editor.clone()).open_document();
    };
    let source = run_to_completion(Source::of_scenario(
        String::new(),
        &scenario,
        &scenario.cluster,
        &mut Default::default(),
    ));
    let cluster = ClusterState {
        minor: scenario.cluster.minor,
        setup: Some(setup),
        scenario: Some(Arc::new(scenario)),
        source: Some(source.into()),
        ..ClusterState::default()
    };
    OpenDocument {
        cluster: cluster.into(),
        document: editor.document().clone().into(),
    }
}

fn store_of(editor: Editor<Setup>) -> Rc<DocumentStore> {
    let store = DocumentStore::default();
    store.replace(editor);
    store.into()
}

impl NodesState {
    pub fn of_editor(editor: Editor<Setup>) -> Self {
        let open = loaded(&editor);
        NodesState::new(store_of(editor), open).then(|_| ())
    }

    pub fn editor(&self) -> Editor<Setup> {
        self.store.editor()
    }

    /// A changed copy with a document of its own.
    fn after(&self, change: impl FnOnce(&mut Self)) -> Self {
        let mut state = NodesState {
            store: store_of(self.editor()),
            ..self.clone()
        };
        change(&mut state);
        let open = match state.open.cluster.is_loaded_from(&state.store.get().scenario) {
            true => OpenDocument {
                document: state.store.get(),
                ..state.open.clone()
            },
            false => loaded(&state.editor()),
        };
        state.follow(open);
        state
    }

    /// Makes a change and runs the jobs that it starts.
    pub fn then(&self, change: impl FnOnce(&mut Self)) -> Self {
        let mut state = self.after(change);
        if state.loaded.is_none() {
            let loaded = run_to_completion(load(&state, Lang::En, &mut ()));
            state.set_loaded(state.generation, loaded.map(Rc::new));
        }
        let requests: Vec<_> = (0..2)
            .filter_map(|side| Some((side, state.request(side)?)))
            .collect();
        run_to_completion(simulate(&requests, &state.shown_run.clone(), &mut (), |change| {
            change(&mut state)
        }));
        if let Some(request) = state
            .table_request()
            .filter(|request| !state.has_table_for(request))
        {
            let result = run_to_completion(request.compute(&|_| ()));
            state.set_table(request, result);
        }
        if let Some((table, index, column)) = state.offer_request() {
            let offer = run_to_completion(table.offer(index, column, &mut Default::default()));
            state.set_offer((table, index, column), offer);
        }
        state
    }

    fn undo(&mut self) {
        self.store.change(|editor| editor.undo());
    }

    fn start_over(&mut self) {
        self.store.change(|editor| editor.start_over());
    }

    fn shown(&self) -> &Report {
        self.current_report(self.options().side)
            .unwrap_or_else(|| panic!("{:?}", self.error))
    }

    /// The most nodes that were not ready, the taints and the evictions.
    fn totals(&self) -> [usize; 3] {
        let history = &self.shown().history;
        let (taints, evictions) = history
            .last_zone_samples()
            .map(|zone| (zone.tainted_count, zone.evicted_count))
            .unzip::<_, _, Vec<_>, Vec<_>>();
        [
            history.peak_not_ready,
            taints.iter().sum(),
            evictions.iter().sum(),
        ]
    }

    fn zone_at(&self, zone: usize, seconds: i64) -> &kubeloupe_engine::lenses::nodes::ZoneSample {
        let samples = self.shown().history.zone_samples(zone);
        samples
            .take_while(|sample| sample.0 <= at(seconds))
            .last()
            .unwrap()
            .1
    }

    fn count_events(&self, name: &str) -> usize {
        self.shown()
            .key_events
            .iter()
            .filter(|event| event.name == name)
            .count()
    }
}

fn opened_setup(setup: Setup) -> NodesState {
    NodesState::of_editor(Editor::new(Document::new(setup)))
}

fn preset(slug: &str) -> NodesState {
    opened_setup(Setup::of_preset(Preset::find(slug).unwrap()))
}

/// Opens the state that an earlier release saved.
fn earlier_preset(slug: &str, options: Value) -> Result<NodesState, String> {
    let stored = StoredState::of_json(json!({ "nodes": { "preset": slug, "at": 0, "options": options } }));
    try_restore(&stored.unwrap()).map(|(editor, _)| NodesState::of_editor(editor))
}

fn built(plan: Plan) -> NodesState {
    let mut file = json!({ "kubeloupe": "v2" });
    plan.write_to(&mut file);
    opened_setup(Setup::new(Start::of_applied_file(file)))
}

fn script(text: &str) -> ScenarioSource {
    ScenarioSource::new("nodes.json", text)
}

fn file(text: &str) -> NodesState {
    opened_setup(Setup::new(Start::File(script(text))))
}

fn topology(zones: u32, nodes: u32, pods: u32) -> Topology {
    from_value(json!({ "zones": zones, "nodesPerZone": nodes, "podsPerNode": pods })).unwrap()
}

fn add(seconds: i64, kind: FaultKind, target: FaultTarget) -> impl FnOnce(&mut NodesState) {
    let at = at(seconds);
    move |state| state.add_faults(&[FaultPlan { at, kind, target }])
}

fn at(seconds: i64) -> Time {
    Time::from_secs(seconds)
}
