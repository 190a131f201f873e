//! The `nodes` field.

use super::derive::{Record, readers};
use super::fields::{GoDuration, OptionalBool, invalid_value};
use super::flags::set_if_some;
use crate::error::Expected;
use crate::input::ReadError;
use kubeloupe_core::object::Duration;
use kubeloupe_core::sim::Config;
use serde::Deserialize;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct NodeSettings {
    #[serde(with = "Interval")]
    lease_renew_interval: Option<Duration>,
    #[serde(with = "Interval")]
    status_report_interval: Option<Duration>,
    /// Whether the node controllers continue from the state in a dump, instead of starting at time 0.
    #[serde(with = "OptionalBool")]
    from_dump: Option<bool>,
    /// Whether one node is still tainted when the periodic health check stops its zone's evictions. See
    /// `NodesConfig::taint_during_pass`.
    #[serde(with = "OptionalBool")]
    taint_during_pass: Option<bool>,
    /// Whether a provisioned ReadWriteOnce volume belongs to the zone of its first Pod.
    #[serde(with = "OptionalBool")]
    zonal_volumes: Option<bool>,
}

impl Record for NodeSettings {}

impl NodeSettings {
    pub(super) fn apply(self, config: &mut Config) {
        config.zonal_volumes = self.zonal_volumes;
        let node_config = &mut config.nodes;
        set_if_some(&mut node_config.taint_during_pass, self.taint_during_pass);
        set_if_some(&mut node_config.renew_interval, self.lease_renew_interval);
        set_if_some(&mut node_config.report_interval, self.status_report_interval);
        // `found_running`: the node controllers were already running when the dump was taken.
        set_if_some(&mut node_config.found_running, self.from_dump);
    }
}

readers! {
    Interval(input) -> Duration {
        let interval = GoDuration::read(input)?;
        (interval > Duration::ZERO).then_some(interval).ok_or_else(|| invalid_value(Expected::Duration, &interval))
    }
}
