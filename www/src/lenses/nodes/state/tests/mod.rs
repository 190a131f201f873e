mod building;
mod captions;
mod dumps;
mod editing;
mod releases;
mod runs;

use super::load::script;
use super::*;
use crate::state::{LensSource, LensState};
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::Document;
use kubeloupe_formats::scenario::Topology;
use kubeloupe_formats::text::Lang;
use serde_json::{from_value, json};
use std::rc::Rc;
use std::task::{Context, Waker};

const MINOR: u32 = 37;

impl Checkpoint for () {
    async fn checkpoint(&mut self) -> Option<bool> {
        Some(false)
    }
}

impl NodesState {
    fn after(&self, change: impl FnOnce(&mut Self)) -> Self {
        let mut state = self.clone();
        change(&mut state);
        state
    }

    /// Makes a change and runs the jobs that it starts.
    fn then(&self, change: impl FnOnce(&mut Self)) -> Self {
        let mut state = self.after(change);
        let jobs = async {
            if state.loaded.is_none() {
                let loaded = load(&state, Lang::En, &mut ()).await;
                state = state.after(|state| state.set_loaded(state.generation, loaded.map(Rc::new)));
            }
            let requests: Vec<_> = (0..2)
                .filter_map(|side| Some((side, state.request(side)?)))
                .collect();
            simulate(&requests, Lang::En, &mut (), |change| change(&mut state)).await;
        };
        assert!(
            Box::pin(jobs)
                .as_mut()
                .poll(&mut Context::from_waker(Waker::noop()))
                .is_ready()
        );
        state
    }

    /// Resizes the cluster as the link of an earlier release does.
    fn generate(&mut self, topology: Topology) {
        self.set("generate", |options| options.generate = Some(topology));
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

    fn zone_at(&self, zone: usize, seconds: i64) -> &kubeloupe_engine::nodes::ZoneSample {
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

fn preset(slug: &str) -> NodesState {
    NodesState::new(MINOR).then(|state| state.open_preset(Preset::find(slug).unwrap()))
}

fn file(text: &str) -> NodesState {
    let saved = LensState {
        source: LensSource::Scenario(script(text)),
        position: 0,
        options: Document::default(),
    };
    NodesState::new(MINOR).then(|state| state.restore(saved))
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
