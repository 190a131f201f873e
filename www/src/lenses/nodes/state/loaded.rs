use super::options::check_size;
use super::{FaultPlan, ScriptedAction, scripted};
use crate::ui::TimeSlicer;
use kubeloupe_core::nodes::NodeKinds;
use kubeloupe_core::object::Object;
use kubeloupe_engine::nodes::Roster;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::snapshot::NodeSnapshot;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use std::sync::Arc;

/// How many objects are handled between two checks of the time slice.
pub(super) const BATCH: usize = 500;

/// A scenario that is ready to be simulated with any faults and settings.
pub struct LoadedScenario {
    /// The scenario without its objects, so that each run can copy it cheaply.
    pub scenario: Scenario,
    pub objects: Vec<Arc<Object>>,
    pub roster: Rc<Roster>,
    /// Whether every node of the roster exists at the start.
    pub has_all_nodes: bool,
    /// The actions of `scenario`, for display.
    pub scripted: Vec<ScriptedAction>,
    /// The actions of a preset, which are moved out of `scenario` so that the user can edit them.
    pub preset_faults: Vec<FaultPlan>,
    /// Set for the open cluster.
    pub snapshot: Option<NodeSnapshot>,
}

impl LoadedScenario {
    pub(super) fn new(lang: Lang, mut scenario: Scenario) -> Result<Self, String> {
        let kinds = NodeKinds::of(&scenario.cluster).ok_or(tr!(lang, nodes_none))?;
        let roster = Roster::new(&scenario);
        check_size(lang, roster.nodes.len(), roster.pod_count)?;
        let initial_nodes = scenario.objects.iter().filter(|object| object.kind == kinds.node);
        Ok(LoadedScenario {
            has_all_nodes: initial_nodes.count() == roster.nodes.len(),
            objects: std::mem::take(&mut scenario.objects),
            scripted: scripted::recognize_all(&scenario.actions, &roster, kinds),
            scenario,
            roster: roster.into(),
            preset_faults: Vec::new(),
            snapshot: None,
        })
    }

    /// Whether a run is quick enough to be repeated for a kubectl command.
    pub fn is_small(&self) -> bool {
        self.objects.len() <= 3 * BATCH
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
