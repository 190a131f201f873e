//! The failure that Next starts in the user's own cluster, if nothing else would happen.

use super::{FaultKind, FaultTarget, NodesState};
use crate::state::Start;
use kubeloupe_core::object::{Facts, Time};
use kubeloupe_engine::document::UserAction;
use kubeloupe_engine::zone_table::Column;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Suggestion {
    /// The run of the table's row with this index.
    Watch(usize, Column),
    /// The failure of the first zone with a Pod.
    Fail {
        zone: usize,
        /// Whether the user's only action is taken back first, because it has left no Pod to lose.
        starts_over: bool,
    },
}

impl NodesState {
    /// There is none if the run has a step left, or if the user has done more than the other lenses suggest:
    /// to delete, scale or update workloads, and to delay a watch.
    pub fn suggestion(&self) -> Option<Suggestion> {
        let (document, report) = (self.document(), self.current_report(self.options().side)?);
        let (history, time) = (&report.history, self.cursor());
        if let Some((index, _, column)) = self.suggested_cell() {
            return Some(Suggestion::Watch(index, column));
        }
        let mut requests = document.actions.iter().flat_map(UserAction::requests);
        let is_idle = matches!(*document.scenario.start, Start::Applied(..))
            && requests.all(|request| {
                request["scale"].is_object()
                    || request["patch"]["spec"]["template"].is_object()
                    || request["fault"]["lagEvents"].is_object()
                    || !matches!(request["delete"]["kind"].as_str(), None | Some("Pod" | "Node"))
            })
            && time < self.until()
            && report.steps().iter().all(|step| step.time <= time)
            && history.peak_not_ready == 0
            && history.roster.zones.len() > 1;
        if !is_idle {
            return None;
        }
        let current = history.roster.zones.iter().position(|zone| {
            zone.nodes
                .clone()
                .any(|node| history.pods_at(node, history.end()).next().is_some())
        });
        let initial = self
            .loaded
            .as_ref()?
            .objects
            .iter()
            .filter_map(|object| match &object.facts {
                Facts::Pod(pod) => Some(history.roster.nodes[history.roster.node_index(pod.node)?].zone),
                _ => None,
            });
        let initial = initial
            .min()
            .filter(|_| current.is_none() && document.actions.len() == 1);
        Some(Suggestion::Fail {
            zone: current.or(initial).unwrap_or(0),
            starts_over: initial.is_some(),
        })
    }

    pub(super) fn follow_suggestion(&mut self, suggestion: Suggestion) {
        let (zone, starts_over) = match suggestion {
            Suggestion::Watch(index, column) => return self.watch(index, column),
            Suggestion::Fail { zone, starts_over } => (zone, starts_over),
        };
        if starts_over {
            self.change(|editor| editor.start_over());
            self.seek(Time::START);
        }
        self.inject(FaultKind::Down, FaultTarget::Zone(zone));
    }
}
