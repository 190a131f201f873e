use super::RateLimitedQueue;
use crate::model::{ZoneKey, ZoneState};
use crate::object::{Duration, Time};

/// What the metrics of a zone read (ME-1 to ME-4).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ZoneMetrics {
    /// Counted nodes.
    pub size: u32,
    /// Counted nodes that are not ready.
    pub unhealthy: u32,
    /// Whether the health reads 100 though no node was counted.
    pub absent: bool,
    /// Nodes tainted through the queue.
    pub evictions: u64,
}

/// One zone that the controller ever saw.
#[derive(Clone, Debug)]
pub struct Zone {
    /// Its key.
    pub key: ZoneKey,
    /// Its state; `None` while it has no entry.
    pub state: Option<ZoneState>,
    /// Its queue; `None` for a zone that was counted without ever having been ensured (ZN-17).
    pub queue: Option<RateLimitedQueue>,
    /// Its metrics.
    pub metrics: ZoneMetrics,
}

impl Zone {
    /// Whether a node waits, and there is a token for it.
    pub(super) fn can_be_served(&self, now: Time) -> bool {
        self.queue.as_ref().is_some_and(|queue| {
            queue.queue().head().is_some() && queue.limiter().next_token(now) == Some(Duration::ZERO)
        })
    }
}

impl ZoneMetrics {
    /// ME-1: the share of healthy nodes in percent.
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
