use self::Lens::{Deletion, Expectations, Hash, Nodes};
use kubeloupe_core::sim::Action;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;

/// A way of looking at a cluster. Each has a place of its own in the page's address, so that it can be linked to.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Lens {
    /// Owners and dependents: what goes with a deletion.
    #[default]
    Deletion,
    /// Nodes and zones: what an outage does.
    Nodes,
    /// ReplicaSets that wait for their own writes.
    Expectations,
    /// The hash of a pod template.
    Hash,
}

impl Lens {
    /// All of them, in the order of the page.
    pub const ALL: [Lens; 4] = [Deletion, Nodes, Expectations, Hash];

    /// What the page's address calls it.
    pub fn slug(self) -> &'static str {
        match self {
            Deletion => "deletion",
            Nodes => "nodes",
            Expectations => "expectations",
            Hash => "hash",
        }
    }

    /// The lens that a page's address names, as in `#/nodes`.
    pub fn from_fragment(fragment: &str) -> Option<Self> {
        Self::of_slug(fragment.strip_prefix("#/")?)
    }

    /// The lens with this slug.
    pub fn of_slug(slug: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|lens| lens.slug() == slug)
    }

    /// Whether the lens has anything to show for a scenario.
    pub fn plays(self, scenario: &Scenario) -> bool {
        let created = scenario.actions.iter().filter_map(|timed| match &timed.action {
            Action::Client(request) => Some(request.target.kind),
            _ => None,
        });
        let mut kinds = scenario.objects.iter().map(|object| object.kind).chain(created);
        let cluster = &scenario.cluster;
        let mut has = |wanted: &[&str]| {
            kinds.any(|kind| wanted.contains(&cluster.names.text(cluster.kinds.get(kind).kind)))
        };
        match self {
            Deletion => true,
            Nodes => scenario.config.nodes.lifecycle && has(&["Node"]),
            Expectations => scenario.config.replica_set_controller && has(&["ReplicaSet", "Deployment"]),
            Hash => has(&[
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

    /// The lens that follows in the page, or the one before it.
    #[must_use]
    pub fn beside(self, forwards: bool) -> Self {
        let count = Self::ALL.len();
        let step = if forwards { 1 } else { count - 1 };
        Self::ALL[(self as usize + step) % count]
    }

    /// The name of the view.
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
    fn an_address_names_its_lens() {
        for lens in Lens::ALL {
            assert_eq!(Lens::from_fragment(&format!("#/{}", lens.slug())), Some(lens));
            assert_eq!(lens.beside(true).beside(false), lens);
        }
        assert_eq!(Lens::from_fragment("#/elsewhere"), None);
        assert_eq!(Lens::from_fragment("#picture"), None);
        assert_eq!(Lens::from_fragment(""), None);
    }
}
