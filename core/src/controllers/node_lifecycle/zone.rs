use super::RateLimitedQueue;
use crate::model::{ZoneKey, ZoneState};
use crate::object::{Duration, Time};

/// The values of a zone's metrics (ME-1 to ME-4).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ZoneMetrics {
    /// The number of nodes that the last monitor pass (the periodic health check of all nodes) counted towards the
    /// zone's health (ZN-2).
    pub size: u32,
    /// The number of those nodes that are not ready.
    pub unhealthy: u32,
    /// Whether the zone's state was cleared because no node counted towards its health. Its health is then reported as
    /// 100%.
    pub absent: bool,
    /// The number of nodes tainted through the zone's queue.
    pub evictions: u64,
}

/// A zone that the node lifecycle controller has seen.
#[derive(Clone, Debug)]
pub struct Zone {
    pub key: ZoneKey,
    /// `None` if the zone has no entry in upstream's `zoneStates`.
    pub state: Option<ZoneState>,
    /// The queue of nodes to taint. `None` if the zone's nodes were counted before it was initialized (ZN-17).
    pub queue: Option<RateLimitedQueue>,
    pub metrics: ZoneMetrics,
}

impl Zone {
    /// Whether a node is queued and a token is available.
    pub(super) fn can_taint_node(&self, now: Time) -> bool {
        self.queue.as_ref().is_some_and(|queue| {
            queue.queue().head().is_some() && queue.limiter().next_token(now) == Some(Duration::ZERO)
        })
    }
}

impl ZoneMetrics {
    /// The percentage of healthy nodes (ME-1).
    pub fn health(&self) -> f64 {
        if self.size > 0 {
            100.0 * f64::from(self.size - self.unhealthy) / f64::from(self.size)
        } else if self.absent {
            100.0
        } else {
            0.0
        }
    }
}
