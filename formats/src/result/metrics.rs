use super::nodes::zone_text;
use crate::wire::json::to_json;
use kubeloupe_core::controllers::node_lifecycle::Nodes;
use kubeloupe_core::object::Names;
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::internal::{Metrics, QueueMetrics};
use serde::Serialize;

/// Controller metrics (GC-61). Keys in snake_case are the names of the real metrics.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Metrics"))]
pub struct MetricsResult {
    /// The number of times that discovery returned no resources or monitors failed to sync.
    #[serde(rename = "garbagecollector_controller_resources_sync_error_total")]
    pub resources_sync_errors: u64,
    /// One entry per work queue.
    pub workqueue: Vec<QueueResult>,
    /// The garbage collector's dependency graph.
    pub graph: GraphResult,
    /// The absent-owner cache.
    #[serde(rename = "absentOwnerCache")]
    pub absent_owner_cache: CacheResult,
    /// The number of resources that the garbage collector watches.
    pub monitors: u64,
    /// Delays caused by the rate limit of the garbage collector's client.
    pub client: ClientResult,
    /// One entry per zone. Present if the node lifecycle controller runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node_collector: Option<Vec<ZoneMetricsResult>>,
    /// The number of evicted Pods (ME-7). Present if the taint eviction controller runs.
    #[serde(
        rename = "taint_eviction_controller_pod_deletions_total",
        default,
        skip_serializing_if = "Option::is_none"
    )]
    pub pod_deletions: Option<u64>,
}

/// The `node_collector_*` metrics of one zone (ME-1 to ME-4).
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ZoneMetricsResult {
    /// The zone: `region::zone`, empty for nodes without labels.
    pub zone: String,
    /// The number of nodes that count towards zone health.
    pub zone_size: u32,
    /// The percentage of healthy nodes.
    pub zone_health: f64,
    /// The number of unhealthy nodes.
    pub unhealthy_nodes_in_zone: u32,
    /// The number of nodes tainted through the rate-limited queue.
    pub evictions_total: u64,
}

/// The `workqueue_*` metrics of one queue.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "QueueMetrics"))]
pub struct QueueResult {
    /// The `name` label.
    pub name: &'static str,
    /// `workqueue_depth`.
    pub depth: u64,
    /// The number of items requeued with a delay.
    pub delayed: u64,
    /// `workqueue_adds_total`.
    pub adds: u64,
    /// `workqueue_retries_total`.
    pub retries: u64,
    /// The number of items dequeued by workers.
    pub attempts: u64,
}

/// The size of the garbage collector's graph.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "GraphMetrics"))]
pub struct GraphResult {
    /// The number of nodes.
    pub nodes: u64,
    /// The number of nodes known only from owner references.
    #[serde(rename = "virtual")]
    pub virtual_nodes: u64,
}

/// Statistics of the absent-owner cache.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "CacheMetrics"))]
pub struct CacheResult {
    /// The number of cached owners.
    pub entries: u64,
    /// Look-ups that found the owner in the cache, and so showed it to be absent from the cluster.
    pub hits: u64,
    /// Look-ups that did not find the owner in the cache.
    pub misses: u64,
}

/// Delays caused by client-side rate limiting.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClientMetrics"))]
pub struct ClientResult {
    /// The number of throttled requests.
    pub delayed_calls: u64,
    /// The total delay.
    pub delay: String,
}

impl MetricsResult {
    /// The current metrics of a simulated cluster.
    pub fn of(world: &World) -> Self {
        let metrics = Self::without_node_metrics(world.metrics());
        let Some(nodes) = world.nodes() else {
            return metrics;
        };
        MetricsResult {
            node_collector: zone_metrics(nodes, &world.cluster().names),
            pod_deletions: nodes.eviction().map(|eviction| eviction.deletion_count()),
            ..metrics
        }
    }

    /// Serializes the metrics as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }

    fn without_node_metrics(metrics: Metrics) -> Self {
        MetricsResult {
            node_collector: None,
            pod_deletions: None,
            resources_sync_errors: metrics.resources_sync_errors,
            workqueue: metrics.queues.into_iter().map(QueueResult::from).collect(),
            graph: GraphResult {
                nodes: metrics.graph_nodes,
                virtual_nodes: metrics.virtual_nodes,
            },
            absent_owner_cache: CacheResult {
                entries: metrics.absent_owners,
                hits: metrics.absent_owner_hits,
                misses: metrics.absent_owner_misses,
            },
            monitors: metrics.monitors,
            client: ClientResult {
                delayed_calls: metrics.delayed_calls,
                delay: metrics.call_delay.to_string(),
            },
        }
    }
}

impl From<QueueMetrics> for QueueResult {
    fn from(metrics: QueueMetrics) -> Self {
        QueueResult {
            name: metrics.queue.metric_name(),
            depth: metrics.depth,
            delayed: metrics.delayed,
            adds: metrics.counts.adds,
            retries: metrics.counts.retries,
            // The number of items that workers dequeued.
            attempts: metrics.counts.taken,
        }
    }
}

fn zone_metrics(nodes: &Nodes, names: &Names) -> Option<Vec<ZoneMetricsResult>> {
    let zones = nodes.lifecycle()?.zones().iter();
    let results = zones.map(|zone| ZoneMetricsResult {
        zone: zone_text(zone.key, names),
        zone_size: zone.metrics.size,
        zone_health: zone.metrics.health(),
        unhealthy_nodes_in_zone: zone.metrics.unhealthy,
        evictions_total: zone.metrics.evictions,
    });
    Some(results.collect())
}
