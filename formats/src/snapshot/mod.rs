//! Prepares the objects of a dump for simulation: adds the kinds, Namespaces and owners that they imply, and records
//! which information is missing.

mod implied;
pub(crate) mod nodes;
pub(crate) mod obstacles;
pub(crate) mod policies;
pub(crate) mod simulated_graph;
mod stalled;
pub(crate) mod view;
mod webhooks;
mod workloads;

pub use nodes::{NodeSnapshot, assume_recent_heartbeats, read_nodes};

use crate::manifest::new_world;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::internal::assumed_owners;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::apiserver::internal::FailingRequest;
use kubeloupe_core::controllers::internal::kinds::NODE;
use kubeloupe_core::object::{KindId, Name, Object};
use kubeloupe_core::sim::internal::Gaps;
use kubeloupe_core::sim::{Config, Knowledge, World};
use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use std::sync::Arc;

/// An empty world and the objects to load into it.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The world. Its names and kinds extend those that were passed in.
    pub world: World,
    /// The given objects in their order, followed by the assumed ones.
    pub objects: Vec<Arc<Object>>,
    /// UIDs of the owners and Namespaces that are not in the dump but are assumed to exist.
    pub assumed: Set<Name>,
}

impl Snapshot {
    /// Prepares `objects` for simulation. `listed_kinds` has the kinds that were listed completely, so that an object
    /// of such a kind does not exist unless it is in `objects`.
    ///
    /// Unless [`Config::is_snapshot`] is true, this only adds placeholders for owners whose kinds were not dumped.
    pub fn new(
        cluster: Cluster,
        objects: Vec<Arc<Object>>,
        listed_kinds: &Set<KindId>,
        config: Config,
        seed: u64,
    ) -> Self {
        run_to_completion(Self::in_slices(
            cluster,
            objects,
            listed_kinds,
            config,
            seed,
            &mut WorkBudget::default(),
        ))
    }

    /// Like [`Snapshot::new`], but pauses regularly so that it can run as a [`Job`](kubeloupe_core::slices::Job). `work_budget`
    /// counts the work done and decides when to pause.
    pub async fn in_slices(
        mut cluster: Cluster,
        mut objects: Vec<Arc<Object>>,
        listed_kinds: &Set<KindId>,
        mut config: Config,
        seed: u64,
        work_budget: &mut WorkBudget,
    ) -> Self {
        let is_snapshot = config.is_snapshot();
        let listed_kinds = &mut listed_kinds.clone();
        if is_snapshot && listed_kinds.is_empty() {
            implied::assume_owner_kinds_are_served(&mut cluster, &objects);
            for &(api_version, kind) in &cluster.contents.empty_lists {
                listed_kinds.extend(cluster.kinds.find_by_api_version(api_version, kind));
            }
            // The list of another namespace can have objects, and need not be the only other one.
            listed_kinds.retain(|kind| objects.iter().all(|object| object.kind != *kind));
        }
        work_budget.record_work(objects.len()).await;
        // Causes outside the simulation that block deletions, such as an unreachable webhook.
        let mut obstacles = Vec::new();
        if is_snapshot {
            let view = view::SnapshotView::new(&cluster, objects.iter(), listed_kinds);
            work_budget.record_work(objects.len()).await;
            obstacles = obstacles::find_obstacles(&view);
            work_budget.record_work(objects.len()).await;
            for node in view.list(NODE) {
                if view.ready_condition(node)["status"] == "Unknown" {
                    // The node's kubelet is unresponsive.
                    config.silent_nodes.insert(node.meta.name);
                }
                work_budget.record_work(view::FIELD_PARSING_COST).await;
            }
            // If a webhook rejects the final DELETE of a pod, do not also treat its kubelet as unresponsive.
            for (pod, _) in obstacles
                .iter()
                .flat_map(|obstacle| &obstacle.blocked_requests)
                .filter(|(_, request)| *request == FailingRequest::Delete)
            {
                config.unconfirmed_pods.swap_remove(&pod.meta.uid);
            }
        }
        let mut placeholders = assumed_owners(&cluster, &objects);
        work_budget.record_work(objects.len()).await;
        if is_snapshot {
            implied::link_replica_sets(&cluster, &objects, &mut placeholders);
            implied::add_namespaces(&mut cluster, &objects, &mut placeholders);
        }
        placeholders.retain(|object| !listed_kinds.contains(&object.kind));
        let assumed_uids: Set<Name> = placeholders.iter().map(|object| object.meta.uid).collect();
        objects.append(&mut placeholders);
        work_budget.record_work(objects.len()).await;
        // What the snapshot lacks. The controllers skip work that depends on it.
        let mut gaps = Gaps::default();
        if is_snapshot && (config.manages_replica_sets() || config.runs_reconcilers()) {
            gaps = workloads::prepare_workloads(&mut cluster, &mut objects, listed_kinds, work_budget).await;
            gaps.stalled_pods_by_controller = stalled::stalled_pods(&cluster, &objects);
            work_budget.record_work(objects.len()).await;
        }
        if is_snapshot {
            gaps.assumed.clone_from(&assumed_uids);
            gaps.listed.clone_from(listed_kinds);
            config.knowledge = Knowledge::Partial(Arc::new(gaps));
        }
        let mut world = new_world(config, cluster, seed);
        for obstacle in &obstacles {
            for (object, request) in &obstacle.blocked_requests {
                world.inject_failure(
                    object.key(),
                    *request,
                    obstacle.source().map(|source| source.key()),
                );
            }
        }
        Snapshot {
            world,
            objects,
            assumed: assumed_uids,
        }
    }
}
