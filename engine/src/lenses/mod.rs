//! The lenses, and what each of them records about a run.

pub mod code;
mod deletion;
pub mod events;
pub mod expectations;
pub mod nodes;
mod pod_symbol;

use self::Lens::{Deletion, Expectations, Hash, Nodes};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;
pub use pod_symbol::PodSymbol;

/// One of the app's views of a cluster. Each has its own route, such as `#/nodes`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Lens {
    /// The ownership graph and the effects of a deletion.
    #[default]
    Deletion,
    /// Nodes and zones during an outage.
    Nodes,
    /// The expectations of the ReplicaSet controller.
    Expectations,
    /// The hash of a pod template.
    Hash,
}

impl Lens {
    /// All lenses, in tab order.
    pub const ALL: [Lens; 4] = [Deletion, Nodes, Expectations, Hash];

    /// Returns the lens's name in URLs and in the `lens` attribute of the `<kube-loupe>` HTML element.
    pub fn slug(self) -> &'static str {
        match self {
            Deletion => "deletion",
            Nodes => "nodes",
            Expectations => "expectations",
            Hash => "hash",
        }
    }

    /// Parses a URL fragment such as `#/nodes`.
    pub fn from_fragment(fragment: &str) -> Option<Self> {
        Self::from_slug(fragment.strip_prefix("#/")?)
    }

    /// Returns the lens with this slug.
    pub fn from_slug(slug: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|lens| lens.slug() == slug)
    }

    /// Whether the lens has anything to show for a scenario.
    pub fn applies_to(self, scenario: &Scenario) -> bool {
        let requested_kinds = scenario
            .actions
            .iter()
            .filter_map(|timed_action| Some(timed_action.action.target()?.kind));
        let mut kinds = scenario
            .objects
            .iter()
            .map(|object| object.kind)
            .chain(requested_kinds);
        let cluster = &scenario.cluster;
        let mut has_any_kind = |names: &[&str]| {
            kinds.any(|kind| names.contains(&cluster.names.text(cluster.kinds.get(kind).kind)))
        };
        match self {
            Deletion => true,
            Nodes => scenario.config.runs(ControllerId::NodeLifecycle) && has_any_kind(&["Node"]),
            Expectations => {
                scenario.config.runs(ControllerId::ReplicaSet) && has_any_kind(&["ReplicaSet", "Deployment"])
            }
            Hash => has_any_kind(&[
                "Deployment",
                "ReplicaSet",
                "StatefulSet",
                "DaemonSet",
                "Job",
                "CronJob",
                "ReplicationController",
                "PodTemplate",
            ]),
        }
    }

    /// Returns the next lens in tab order, or the previous one if `forwards` is false. The order wraps around.
    #[must_use]
    pub fn adjacent(self, forwards: bool) -> Self {
        let count = Self::ALL.len();
        let step = if forwards { 1 } else { count - 1 };
        Self::ALL[(self as usize + step) % count]
    }

    /// Returns the localized name.
    pub fn label(self, lang: Lang) -> &'static str {
        match self {
            Lens::Deletion => tr!(lang, app_view_deletion),
            Lens::Nodes => tr!(lang, app_view_nodes),
            Lens::Expectations => tr!(lang, app_view_expectations),
            Lens::Hash => tr!(lang, app_view_hash),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fragments_and_tab_order_round_trip() {
        for lens in Lens::ALL {
            assert_eq!(Lens::from_fragment(&format!("#/{}", lens.slug())), Some(lens));
            assert_eq!(lens.adjacent(true).adjacent(false), lens);
        }
        assert_eq!(Lens::from_fragment("#/elsewhere"), None);
        assert_eq!(Lens::from_fragment("#picture"), None);
        assert_eq!(Lens::from_fragment(""), None);
    }
}
