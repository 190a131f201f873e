//! Builds the workload controllers from the configuration and the cluster's Kubernetes version.

use super::Workloads;
use super::deployment::{DeploymentConfig, DeploymentController};
use super::history::{HistoryConfig, HistoryController};
use super::manager::Kinds;
use super::replica_set::{ReplicaSetConfig, ReplicaSetController};
use crate::model::{Cluster, Config, ControllerId};
use crate::object::{KindId, Name};
use crate::queue::QueueConfig;
use crate::versions::Switch;
use alloc::sync::Arc;

/// The maximum number of pods that one sync creates or deletes (`BurstReplicas`, RS-14).
const BURST_REPLICAS: u32 = 500;

impl Workloads {
    /// Creates the controllers that `config` enables.
    pub fn new(config: &Config, cluster: &mut Cluster) -> Self {
        if !config.runs_workloads() {
            return Workloads::default();
        }
        let find_kind = |group: &str, kind: &str| {
            let names = &cluster.names;
            cluster.kinds.find_by_group(names.find(group)?, names.find(kind)?)
        };
        let kind_ids = find_kind("", "Pod")
            .zip(find_kind("apps", "ReplicaSet"))
            .zip(find_kind("apps", "Deployment"))
            .zip(find_kind("apps", "StatefulSet").zip(find_kind("apps", "DaemonSet")))
            .zip(find_kind("apps", "ControllerRevision"));
        let Some(((((pods, replica_sets), deployments), (stateful_sets, daemon_sets)), revisions)) = kind_ids
        else {
            return Workloads::default();
        };
        let queue_config = QueueConfig::CONTROLLER;
        // A `Switch` is a behaviour that differs between Kubernetes versions.
        let is_on = |switch| cluster.has(switch);
        let terminating_replicas = is_on(Switch::RsTerminatingReplicas);
        let replica_set_config = ReplicaSetConfig {
            pods,
            replica_sets,
            ready: Name::EMPTY,
            burst: BURST_REPLICAS,
            expectations: config.expectations,
            consistency: is_on(Switch::RsConsistencyStore),
            terminating_replicas,
            deletion_cost: true,
            sidecar_restarts: is_on(Switch::RankingSidecarRestarts),
            exact_availability: is_on(Switch::RsExactAvailabilityRequeue),
            available_at_boundary: is_on(Switch::PodAvailableAtBoundary),
            owner_index: is_on(Switch::RsPodsByOwnerIndex),
        };
        let deployment_config = DeploymentConfig {
            deployments,
            replica_sets,
            pods,
            // Whether long ReplicaSet names are truncated.
            cut_names: is_on(Switch::DeploymentNameCut),
            terminating_replicas,
            pod_deletion_enqueues: is_on(Switch::DeploymentRecreateAlwaysEnqueues),
        };
        let compares_with_defaults = is_on(Switch::StatefulsetSemanticRevisionComparison);
        let history_controller = |is_enabled: bool, parent_kind: KindId, is_daemon_set: bool| {
            let config = HistoryConfig {
                sets: parent_kind,
                revisions,
                pods,
                is_daemon: is_daemon_set,
                by_meaning: compares_with_defaults,
            };
            is_enabled.then(|| HistoryController::new(config, queue_config))
        };
        let history_controllers = [
            history_controller(
                config.keeps_revisions(ControllerId::StatefulSet),
                stateful_sets,
                false,
            ),
            history_controller(config.keeps_revisions(ControllerId::DaemonSet), daemon_sets, true),
        ];
        let replica_set_config = ReplicaSetConfig {
            ready: super::key::intern(cluster, "Ready"),
            ..replica_set_config
        };
        Workloads {
            cache: Arc::default(),
            kinds: Some(Kinds {
                pods,
                replica_sets,
                deployments,
                stateful_sets,
                daemon_sets,
                revisions,
            }),
            history_controllers,
            replica_sets: config.runs(ControllerId::ReplicaSet).then(|| {
                let mut controller = ReplicaSetController::new(replica_set_config, queue_config);
                // A snapshot is a dump of a running cluster.
                controller.lists_pods_while_terminating = !config.is_snapshot();
                controller
            }),
            deployments: config
                .runs(ControllerId::Deployment)
                .then(|| DeploymentController::new(deployment_config, queue_config)),
        }
    }

    /// Adds the controllers that `config` enables now, and keeps the state of the others.
    pub(crate) fn reconfigure(&mut self, config: &Config, cluster: &mut Cluster) {
        let new = Workloads::new(config, cluster);
        self.kinds = new.kinds;
        for (own, added) in self.history_controllers.iter_mut().zip(new.history_controllers) {
            *own = own.take().or(added);
        }
    }

    /// The kinds that the enabled controllers watch.
    pub fn watched(&self) -> impl Iterator<Item = KindId> + use<> {
        let runs_replica_sets_or_deployments = self.replica_sets.is_some() || self.deployments.is_some();
        let is_history_controller_enabled =
            [0, 1].map(|index: usize| self.history_controllers[index].is_some());
        let kinds = self.kinds.map(|kinds| {
            [
                (true, kinds.pods),
                (runs_replica_sets_or_deployments, kinds.replica_sets),
                (runs_replica_sets_or_deployments, kinds.deployments),
                (is_history_controller_enabled[0], kinds.stateful_sets),
                (is_history_controller_enabled[1], kinds.daemon_sets),
                (
                    is_history_controller_enabled[0] || is_history_controller_enabled[1],
                    kinds.revisions,
                ),
            ]
        });
        let watched = kinds.into_iter().flatten();
        watched
            .filter(|(is_enabled, _)| *is_enabled)
            .map(|(_, kind)| kind)
    }
}
