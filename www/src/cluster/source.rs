//! An open cluster, and the built-in samples.

use super::catalog::Catalog;
use super::forest::Forest;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::apiserver::Cluster;

use kubeloupe_core::controllers::internal::kinds::NODE;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::Config;
use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use kubeloupe_engine::document::initial::InitialState;
use kubeloupe_formats::dump::{Epoch, Note};
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::versions::InferredVersion;
use std::sync::Arc;

/// The objects of an open cluster, indexed for display.
#[derive(Clone, Debug)]
pub struct Source {
    /// The name of the file, sample or drawing.
    pub name: String,
    pub catalog: Catalog,
    pub forest: Forest,
    /// What was skipped or assumed while reading the input.
    pub notes: Vec<Note>,
    /// The names, the kinds and the simulated version.
    pub cluster: Cluster,
    /// The time that is virtual time 0.
    pub epoch: Epoch,
    /// Nodes whose kubelets had stopped renewing their leases.
    pub silent_nodes: Vec<Name>,

    /// Whether the cluster has Nodes that the catalog omits, because `zones` provides them.
    pub has_hidden_nodes: bool,
    /// The settings of its simulation.
    pub config: Arc<Config>,
    /// The evidence for the simulated version, if the user did not choose it.
    pub inferred_version: Option<InferredVersion>,
}

/// A built-in cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sample {
    /// Its name in links and in the element's `sample` attribute.
    pub slug: &'static str,
    pub name: &'static str,
    /// The output of `kubectl get -o json`, or `None` if it is loaded on demand as `SLUG.json`.
    pub json: Option<&'static str>,
    /// The kind, namespace and name of the object that is planned for deletion when the sample opens.
    pub target: (&'static str, &'static str, &'static str),
    /// The policy of that deletion.
    pub cascade: Cascade,
}

const fn in_tests(json: &str) -> Option<&str> {
    if cfg!(test) { Some(json) } else { None }
}

impl Sample {
    /// Two Deployments that share a ConfigMap, with a Pod for each node.
    pub const WEB_APP: Sample = Sample {
        slug: "web-app",
        json: Some(include_str!("../../samples/web-app.json")),
        ..Sample::BASIC
    };
    /// The same Deployments with only two Pods. No menu lists it, but links and stored clusters name it.
    pub const BASIC: Sample = Sample {
        slug: "basic",
        name: "web-app",
        json: Some(include_str!("../../samples/basic.json")),
        cascade: Cascade::Background,
        target: ("Deployment", "shop", "web"),
    };
    /// A healthy cluster with a few unusual owner references.
    pub const SHOP: Sample = Sample {
        slug: "shop",
        name: "shop-cluster",
        json: in_tests(include_str!("../../samples/shop.json")),
        cascade: Cascade::Foreground,
        target: ("Deployment", "shop", "web"),
    };
    /// The same cluster with many blocked deletions.
    pub const STUCK: Sample = Sample {
        slug: "stuck",
        name: "stuck-cluster",
        json: in_tests(include_str!("../../samples/stuck.json")),
        cascade: Cascade::Foreground,
        target: ("Database", "data", "orders"),
    };
    /// The sample that a new tab opens.
    pub const DEFAULT: Sample = Sample::WEB_APP;
    pub const LISTED: [Sample; 3] = [Sample::WEB_APP, Sample::SHOP, Sample::STUCK];
    pub const ALL: [Sample; 4] = [Sample::WEB_APP, Sample::BASIC, Sample::SHOP, Sample::STUCK];

    pub fn of_slug(slug: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|sample| sample.slug == slug)
    }
}

impl Source {
    /// The objects of a scenario, without those that pictures omit. `cluster` can have further names.
    pub async fn of_scenario(
        name: String,
        scenario: &Scenario,
        cluster: &Cluster,
        work_budget: &mut WorkBudget,
    ) -> Self {
        let is_added_namespace = |object: &Arc<Object>| {
            let (key, authorship) = (
                (Name::NAMESPACE, object.meta.name),
                cluster.contents.authorship.as_ref(),
            );
            matches!(object.facts, Facts::Namespace(_))
                && authorship.is_some_and(|user| !user.named.contains(&key))
        };
        let objects = scenario
            .objects
            .iter()
            .filter(|object| !cluster.is_bookkeeping(object));
        let (namespaces, objects): (Vec<_>, Vec<_>) = objects.cloned().partition(is_added_namespace);
        let mut source = Source {
            epoch: scenario.epoch,
            has_hidden_nodes: scenario
                .objects
                .iter()
                .any(|object| cluster.is_kind(object.kind, NODE) && cluster.is_implied(object)),
            config: scenario.config.clone().into(),
            ..Source::in_slices(name, &objects, cluster, scenario.notes.clone(), work_budget).await
        };
        if !namespaces.is_empty() {
            namespaces
                .iter()
                .for_each(|namespace| source.catalog.add_implied(namespace));
            source.forest = Forest::new(&source.catalog, work_budget).await;
        }
        source
    }

    /// The cluster with the names and kinds that playback has added.
    pub fn current_cluster(&self) -> Cluster {
        Cluster {
            names: self.catalog.names().clone(),
            contents: self.catalog.contents().clone(),
            kinds: self.catalog.kinds().clone(),
            ..self.cluster.clone()
        }
    }

    /// Whether it is a dump or a live cluster.
    pub fn is_snapshot(&self) -> bool {
        self.config.is_snapshot()
    }

    /// The node of a Pod that the user draws: a Node in the picture, or else none, so that the scheduler chooses. Without
    /// Nodes, it is a made-up name, because a Pod without a node has no grace period.
    pub fn node_for_drawn_pod(&self) -> &str {
        match self
            .catalog
            .opened()
            .find(|&id| self.catalog.kind_of(id) == "Node")
        {
            Some(id) => self.catalog.name_of(id),
            None if self.has_hidden_nodes => "",
            None => "node-1",
        }
    }

    /// The objects as they were opened, for editing and for export.
    pub fn initial_state(&self) -> InitialState {
        let catalog = &self.catalog;
        InitialState {
            title: self.name.clone(),
            cluster: Cluster {
                names: catalog.names().clone(),
                contents: catalog.contents().clone(),
                ..self.cluster.clone()
            },
            objects: catalog
                .opened()
                .filter_map(|id| catalog.get(id).object.clone())
                .collect(),
            listed: Default::default(),
            config: Config::clone(&self.config),
            notes: self.notes.clone(),
            inferred_version: self.inferred_version.clone(),
            epoch: self.epoch,
            silent_nodes: self.silent_nodes.clone(),
            positions: Default::default(),
        }
    }

    /// The same source with a catalog that extends its own.
    pub fn with_catalog(&self, catalog: Catalog) -> Self {
        let has_grown = catalog.entry_count() > self.catalog.entry_count();
        Source {
            name: self.name.clone(),
            forest: if has_grown {
                run_to_completion(Forest::new(&catalog, &mut WorkBudget::default()))
            } else {
                self.forest.clone()
            },
            catalog,
            notes: self.notes.clone(),
            cluster: self.cluster.clone(),
            silent_nodes: self.silent_nodes.clone(),
            inferred_version: self.inferred_version.clone(),
            config: self.config.clone(),
            ..*self
        }
    }

    pub async fn in_slices(
        name: String,
        objects: &[Arc<Object>],
        cluster: &Cluster,
        notes: Vec<Note>,
        work_budget: &mut WorkBudget,
    ) -> Self {
        let catalog = Catalog::new(objects, cluster, work_budget).await;
        let forest = Forest::new(&catalog, work_budget).await;
        Source {
            name,
            catalog,
            forest,
            notes,
            cluster: cluster.clone(),
            epoch: Epoch::default(),
            silent_nodes: Vec::new(),

            config: Arc::default(),
            has_hidden_nodes: false,
            inferred_version: None,
        }
    }
}

impl PartialEq for Source {
    /// A source is immutable, so comparing addresses suffices.
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}
