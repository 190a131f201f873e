use super::catalog::Catalog;
use super::forest::Forest;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::job::{Pace, complete};
use kubeloupe_core::object::{Name, Object};
use kubeloupe_formats::dump::{Epoch, Note};
use kubeloupe_formats::versions::InferredVersion;
use std::sync::Arc;

/// Something that was opened: its objects, arranged for looking at.
#[derive(Clone, Debug)]
pub struct Source {
    /// What it is called: a file's name, a sample's.
    pub name: String,
    /// Its objects and their neighbours.
    pub catalog: Catalog,
    /// Its objects as trees.
    pub forest: Forest,
    /// What was assumed, made up or left out while it was read.
    pub notes: Vec<Note>,
    /// Strings and kinds, and the version that is simulated.
    pub cluster: Cluster,
    /// Which moment is time 0.
    pub epoch: Epoch,
    /// Nodes whose kubelets had stopped renewing their leases.
    pub silent_nodes: Vec<Name>,
    /// The controllers that run on it, if it is a snapshot of a cluster.
    pub controllers: Option<ControllerSet>,
    /// The evidence for the simulated version, if the user did not choose it.
    pub inferred_version: Option<InferredVersion>,
}

/// A cluster that comes with the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sample {
    /// What it is called in addresses and attributes.
    pub slug: &'static str,
    /// What it is called.
    pub name: &'static str,
    /// `kubectl get -o json` of it.
    pub json: &'static str,
    /// The kind, namespace and name of the object that is planned for deletion when the sample opens.
    pub target: (&'static str, &'static str, &'static str),
    /// The policy of that deletion.
    pub cascade: Cascade,
}

impl Sample {
    /// Two Deployments that share a ConfigMap.
    pub const BASIC: Sample = Sample {
        slug: "basic",
        name: "web-app",
        json: include_str!("../../samples/basic.json"),
        cascade: Cascade::Background,
        target: ("Deployment", "shop", "web"),
    };
    /// A healthy cluster with a few odd references in it.
    pub const SHOP: Sample = Sample {
        slug: "shop",
        name: "shop-cluster",
        json: include_str!("../../samples/shop.json"),
        cascade: Cascade::Foreground,
        target: ("Deployment", "shop", "web"),
    };
    /// The same cluster later, full of objects that will not go.
    pub const STUCK: Sample = Sample {
        slug: "stuck",
        name: "stuck-cluster",
        json: include_str!("../../samples/stuck.json"),
        cascade: Cascade::Foreground,
        target: ("Database", "data", "orders"),
    };
    /// The sample that a new tab opens.
    pub const DEFAULT: Sample = Sample::BASIC;
    /// All of them.
    pub const ALL: [Sample; 3] = [Sample::BASIC, Sample::SHOP, Sample::STUCK];

    /// The sample with this slug.
    pub fn of_slug(slug: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|sample| sample.slug == slug)
    }
}

impl Source {
    /// Arranges the objects of something that was read.
    pub fn new(name: String, objects: &[Arc<Object>], cluster: &Cluster, notes: Vec<Note>) -> Self {
        complete(Source::in_slices(
            name,
            objects,
            cluster,
            notes,
            &mut Pace::default(),
        ))
    }

    /// The same source with a catalog that extends its own.
    pub fn with_catalog(&self, catalog: Catalog) -> Self {
        let has_grown = catalog.entry_count() > self.catalog.entry_count();
        Source {
            name: self.name.clone(),
            forest: if has_grown {
                complete(Forest::new(&catalog, &mut Pace::default()))
            } else {
                self.forest.clone()
            },
            catalog,
            notes: self.notes.clone(),
            cluster: self.cluster.clone(),
            silent_nodes: self.silent_nodes.clone(),
            inferred_version: self.inferred_version.clone(),
            ..*self
        }
    }

    /// [`Source::new`] in slices.
    pub async fn in_slices(
        name: String,
        objects: &[Arc<Object>],
        cluster: &Cluster,
        notes: Vec<Note>,
        pace: &mut Pace,
    ) -> Self {
        let catalog = Catalog::new(objects, cluster.names.clone(), cluster.kinds.clone(), pace).await;
        let forest = Forest::new(&catalog, pace).await;
        Source {
            name,
            catalog,
            forest,
            notes,
            cluster: cluster.clone(),
            epoch: Epoch::default(),
            silent_nodes: Vec::new(),
            controllers: None,
            inferred_version: None,
        }
    }
}

impl PartialEq for Source {
    /// A source is opened once and never changes.
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}
