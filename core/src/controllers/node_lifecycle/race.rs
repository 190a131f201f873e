//! A race in the node lifecycle controller (ND-4). Its periodic health check (the *monitor pass*) can stop a zone's
//! evictions while the loop that adds NoExecute taints (the *taint loop*) runs concurrently.
//!
//! Upstream queues nodes and updates their pods before it sets the zone's rate to 0. The taint loop runs every 100 ms
//! meanwhile, and can use the one token of the zone's rate limiter.

use super::NodeLifecycle;
use super::lifecycle::eviction_rate_for;
use crate::model::{Effects, ZoneKey, ZoneState};
use crate::object::Time;

impl NodeLifecycle {
    /// A zone in which the taint loop could taint a node now, but whose evictions stop when the current pass ends.
    pub(super) fn racing_zone(&self, now: Time) -> Option<ZoneKey> {
        let zone_counts = &self.pass.as_ref()?.zone_counts;
        let state_of =
            |&(ready, not_ready): &(u32, u32)| ZoneState::from_counts(ready, not_ready, &self.flags);
        let all_disrupted = zone_counts
            .values()
            .all(|counts| state_of(counts) == ZoneState::FullDisruption);
        let racing_zone = self.zones().iter().find(|zone| {
            let stops_evictions = |counts: &(u32, u32)| {
                let state = state_of(counts);
                let rate = eviction_rate_for(&self.flags, state, counts.0 + counts.1, &mut Effects::off());
                all_disrupted || zone.state != Some(state) && rate.is_some_and(|rate| rate.get() <= 0.0)
            };
            zone.can_taint_node(now) && zone_counts.get(&zone.key).is_some_and(stops_evictions)
        });
        racing_zone.map(|zone| zone.key)
    }
}
