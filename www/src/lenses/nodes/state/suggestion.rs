//! The failure that Next starts in the user's own cluster, if nothing else would happen.

use super::{FaultKind, FaultTarget, NodesState};
use crate::state::Start;
use kubeloupe_core::object::{Facts, Time};
use kubeloupe_engine::document::UserAction;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Suggestion {
    /// The worst zone of the table's suggested row, or else the first zone with a Pod.
    pub zone: usize,
    /// Whether the user's only action is taken back first, because it has left no Pod to lose.
    pub starts_over: bool,
}

impl NodesState {
    /// There is none if the run has a step left, or if the user has done more than the other lenses suggest:
    /// to delete, scale or update workloads, and to delay a watch.
    pub fn suggestion(&self) -> Option<Suggestion> {
        let (document, report) = (self.document(), self.current_report(self.options().side)?);
        let (history, time) = (&report.history, self.cursor());
        if let Some(zone) = self.suggested_row().and_then(|row| self.worst_zone(row)) {
            return Some(Suggestion {
                zone,
                starts_over: false,
            });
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
        Some(Suggestion {
            zone: current.or(initial).unwrap_or(0),
            starts_over: initial.is_some(),
        })
    }

    pub(super) fn follow_suggestion(&mut self, Suggestion { zone, starts_over }: Suggestion) {
        if starts_over {
            self.change(|editor| editor.start_over());
            self.seek(Time::START);
        }
        if let Some(time) = self.current_table().map(|table| table.time()) {
            self.go_to(time.max(self.cursor()));
        }
        self.inject(FaultKind::Down, FaultTarget::Zone(zone));
    }
}
