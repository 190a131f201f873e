use super::options::check_size;
use super::{FaultPlan, RunEvent, fault};
use crate::ui::TimeSlicer;
use kubeloupe_core::Map;
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::nodes::{NodeKinds, ZoneKey};
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::sim::Action;
use kubeloupe_core::sorted::sort_by;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::snapshot::NodeSnapshot;
use kubeloupe_formats::text::Lang;
use std::ops::Range;
use std::sync::Arc;

/// How many objects are handled between two checks of the time slice.
pub(super) const BATCH: usize = 500;

/// A scenario, with its nodes indexed by zone.
pub struct Fleet {
    /// The scenario without its objects, so that each run can copy it cheaply.
    pub scenario: Scenario,
    pub objects: Vec<Arc<Object>>,
    pub kinds: NodeKinds,
    pub zones: Vec<FleetZone>,
    /// Ordered by zone and name. Includes the nodes that actions create.
    pub nodes: Vec<Name>,
    /// The indexes of each node and of its zone.
    pub indexes: Map<Name, (usize, usize)>,
    pub pods: usize,
    /// The actions of `scenario`, for display.
    pub scripted: Vec<RunEvent>,
    /// The actions of a preset, which are moved out of `scenario` so that the user can edit them.
    pub preset_faults: Vec<FaultPlan>,
    /// Set for the open cluster.
    pub snapshot: Option<NodeSnapshot>,
}

pub struct FleetZone {
    pub key: ZoneKey,
    pub nodes: Range<usize>,
}

impl Fleet {
    pub(super) fn new(lang: Lang, mut scenario: Scenario) -> Result<Self, String> {
        let kinds = NodeKinds::of(&scenario.cluster).ok_or(tr!(lang, nodes_none))?;
        let objects = std::mem::take(&mut scenario.objects);
        let created = scenario.actions.iter().filter_map(|timed| match &timed.action {
            Action::Client(request) => match &request.verb {
                Verb::Create(create) => Some(&create.object),
                _ => None,
            },
            _ => None,
        });
        let all = created.chain(objects.iter().map(|object| &**object));
        let nodes: Map<_, _> = all
            .filter(|object| object.kind == kinds.node)
            .map(|node| (node.meta.name, ZoneKey::of(node)))
            .collect();
        let mut nodes: Vec<_> = nodes.iter().map(|(name, zone)| (*name, *zone)).collect();
        let pods = objects.iter().filter(|object| object.kind == kinds.pod).count();
        check_size(lang, nodes.len(), pods)?;
        let names = &scenario.cluster.names;
        sort_by(&mut nodes, |left, right| {
            left.1
                .compare(right.1, names)
                .then_with(|| names.compare(left.0, right.0))
        });
        let (mut zones, mut indexes) = (Vec::new(), Map::default());
        for zone in nodes.chunk_by(|left, right| left.1 == right.1) {
            let start = indexes.len();
            for (name, _) in zone {
                indexes.insert(*name, (indexes.len(), zones.len()));
            }
            zones.push(FleetZone {
                key: zone[0].1,
                nodes: start..indexes.len(),
            });
        }
        let mut fleet = Fleet {
            nodes: nodes.iter().map(|node| node.0).collect(),
            scenario,
            objects,
            kinds,
            zones,
            indexes,
            pods,
            scripted: Vec::new(),
            preset_faults: Vec::new(),
            snapshot: None,
        };
        fleet.scripted = fault::scripted_events(&fleet);
        Ok(fleet)
    }

    pub fn text(&self, name: Name) -> &str {
        self.scenario.cluster.names.text(name)
    }

    pub fn node_name(&self, node: usize) -> &str {
        self.nodes.get(node).map_or("", |name| self.text(*name))
    }
}

impl PartialEq for Fleet {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Drop for Fleet {
    /// Frees a large fleet in slices, to keep the page responsive.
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
