use super::{ScriptedAction, scripted};
use crate::ui::TimeSlicer;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::node_lifecycle::{NodeKinds, ZoneKey};
use kubeloupe_core::object::Object;
use kubeloupe_engine::lenses::nodes::Roster;
use kubeloupe_formats::scenario::{Scenario, TimedAction};
use kubeloupe_formats::snapshot::NodeSnapshot;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::object_json;
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// How many objects are handled between two checks of the time slice.
pub(super) const BATCH: usize = 500;
const MAX_NODES: usize = 6_000;
const MAX_PODS: usize = 180_000;

/// A scenario that is ready to be simulated with any faults and settings.
pub struct LoadedScenario {
    /// The scenario with only its Nodes, so that each run can copy it cheaply.
    pub scenario: Scenario,
    pub objects: Vec<Arc<Object>>,
    pub roster: Rc<Roster>,
    /// Whether every node of the roster exists at the start.
    pub has_all_nodes: bool,
    /// The actions of `scenario` for display, each with the indexes that it stands for.
    pub scripted: Vec<(ScriptedAction, Range<usize>)>,
    /// Set for an observed cluster.
    pub snapshot: Option<NodeSnapshot>,
}

/// A zone that has Nodes at the start.
pub struct InitialZone {
    /// Its index in the roster.
    pub index: usize,
    /// The value of its label, which can be empty.
    pub name: String,
    pub node_count: u32,
}

impl LoadedScenario {
    /// `created` are the user's actions that create Nodes. The error says what the cluster lacks.
    pub(super) fn new(lang: Lang, mut scenario: Scenario, created: Vec<TimedAction>) -> Result<Self, String> {
        let kinds = NodeKinds::of(&scenario.cluster).ok_or(tr!(lang, nodes_none))?;
        let own_count = scenario.actions.len();
        scenario.actions.extend(created);
        let roster = Roster::new(&scenario);
        scenario.actions.truncate(own_count);
        check_size(lang, roster.nodes.len(), roster.pod_count)?;
        if !scenario.config.runs(ControllerId::NodeLifecycle) {
            return Err(tr!(lang, lens_controller_off, controller = "nodelifecycle"));
        }
        let nodes = Vec::from_iter(
            scenario
                .objects
                .iter()
                .filter(|object| object.kind == kinds.node)
                .cloned(),
        );
        Ok(LoadedScenario {
            has_all_nodes: nodes.len() == roster.nodes.len(),
            objects: std::mem::replace(&mut scenario.objects, nodes),
            scripted: scripted::recognize_all(&scenario.actions, &roster, kinds),
            scenario,
            roster: roster.into(),
            snapshot: None,
        })
    }

    pub(super) fn with_snapshot(mut self, snapshot: Option<NodeSnapshot>) -> Self {
        self.snapshot = snapshot;
        self
    }

    pub fn initial_zones(&self) -> Vec<InitialZone> {
        let zones = self
            .roster
            .zones
            .iter()
            .enumerate()
            .map(|(index, zone)| InitialZone {
                index,
                name: self.scenario.cluster.names.text(zone.key.zone).to_owned(),
                node_count: self.initial_nodes(Some(index)).count() as u32,
            });
        zones.filter(|zone| zone.node_count > 0).collect()
    }

    /// The allocatable amount of a resource, if all Nodes of a zone or of the cluster state the same.
    pub fn node_size(&self, zone: Option<usize>, resource: &str) -> Option<String> {
        let mut amounts = self.initial_nodes(zone).map(|node| {
            let node = object_json(&self.scenario.cluster, self.scenario.epoch, &[], node);
            let amount = node["status"]["allocatable"].get(resource)?;
            Some(amount.as_str().map_or_else(|| amount.to_string(), str::to_owned))
        });
        let first = amounts.next()??;
        amounts
            .all(|amount| amount.as_ref() == Some(&first))
            .then_some(first)
    }

    fn initial_nodes(&self, zone: Option<usize>) -> impl Iterator<Item = &Arc<Object>> {
        let nodes = self.scenario.objects.iter();
        nodes.filter(move |node| zone.is_none_or(|zone| ZoneKey::of(node) == self.roster.zones[zone].key))
    }

    /// Whether a run is quick enough to be repeated for a kubectl command.
    pub fn is_small(&self) -> bool {
        self.objects.len() <= 3 * BATCH
    }
}

pub fn check_size(lang: Lang, nodes: usize, pods: usize) -> Result<(), String> {
    match (nodes, pods) {
        (0, _) => Err(tr!(lang, nodes_none).to_owned()),
        (..=MAX_NODES, ..=MAX_PODS) => Ok(()),
        _ => Err(tr!(lang, nodes_too_large, nodes = MAX_NODES, pods = MAX_PODS)),
    }
}

impl PartialEq for LoadedScenario {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Drop for LoadedScenario {
    /// Frees a large cluster in slices, to keep the page responsive.
    fn drop(&mut self) {
        if cfg!(target_family = "wasm") && self.objects.len() > 10 * BATCH {
            let mut objects = std::mem::take(&mut self.objects);
            wasm_bindgen_futures::spawn_local(async move {
                let mut slicer = TimeSlicer::new();
                while !objects.is_empty() {
                    objects.truncate(objects.len().saturating_sub(BATCH));
                    slicer.take().await;
                }
            });
        }
    }
}
