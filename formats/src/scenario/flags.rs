//! The kube-controller-manager flags that a scenario can set.

use super::derive::{Record, readers, wrong_type};
use super::fields::{GoDuration, OptionalBool, Scalar, invalid_value, read_bounded_integer, read_integer};
use crate::error::{Expected, Vocabulary};
use crate::input::{ReadError, Seed, Token};
use crate::wire::json::parse_decimal;
use kubeloupe_core::controllers::node_lifecycle::Rate;
use kubeloupe_core::object::Duration;
use kubeloupe_core::sim::Config;
use serde::Deserialize;

const MAX_WORKERS: u64 = 10_000;
const MAX_QPS: f64 = 1e6;

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub(super) struct Flags {
    #[serde(with = "Workers")]
    concurrent_gc_syncs: Option<u32>,
    #[serde(with = "Workers")]
    concurrent_namespace_syncs: Option<u32>,
    #[serde(with = "OptionalBool")]
    enable_garbage_collector: Option<bool>,
    #[serde(with = "Workers")]
    kube_api_burst: Option<u32>,
    #[serde(with = "MilliQps")]
    kube_api_qps: Option<u32>,
    #[serde(with = "Workers")]
    concurrent_daemonset_syncs: Option<u32>,
    #[serde(with = "Workers")]
    concurrent_deployment_syncs: Option<u32>,
    #[serde(with = "Workers")]
    concurrent_replicaset_syncs: Option<u32>,
    #[serde(with = "Workers")]
    concurrent_statefulset_syncs: Option<u32>,
    #[serde(with = "Int32")]
    large_cluster_size_threshold: Option<i32>,
    #[serde(with = "Float32")]
    node_eviction_rate: Option<Rate>,
    #[serde(with = "GoDuration")]
    node_monitor_grace_period: Option<Duration>,
    #[serde(with = "Period")]
    node_monitor_period: Option<Duration>,
    #[serde(with = "GoDuration")]
    node_startup_grace_period: Option<Duration>,
    #[serde(with = "Float32")]
    secondary_node_eviction_rate: Option<Rate>,
    #[serde(with = "Float32")]
    unhealthy_zone_threshold: Option<Rate>,
}

impl Record for Flags {
    const KEY_VOCABULARY: Option<Vocabulary> = Some(Vocabulary::Flag);
}

impl Flags {
    /// Overrides the defaults in `config`, whose version and controllers are already set.
    pub(super) fn apply(&self, config: &mut Config) {
        set_if_some(
            &mut config.flags.enable_garbage_collector,
            self.enable_garbage_collector,
        );
        set_if_some(&mut config.flags.concurrent_gc_syncs, self.concurrent_gc_syncs);
        set_if_some(
            &mut config.flags.concurrent_namespace_syncs,
            self.concurrent_namespace_syncs,
        );
        set_if_some(&mut config.flags.kube_api_burst, self.kube_api_burst);
        set_if_some(&mut config.flags.kube_api_qps_milli, self.kube_api_qps);
        set_if_some(
            &mut config.flags.concurrent_daemon_set_syncs,
            self.concurrent_daemonset_syncs,
        );
        set_if_some(
            &mut config.flags.concurrent_deployment_syncs,
            self.concurrent_deployment_syncs,
        );
        set_if_some(
            &mut config.flags.concurrent_replica_set_syncs,
            self.concurrent_replicaset_syncs,
        );
        set_if_some(
            &mut config.flags.concurrent_stateful_set_syncs,
            self.concurrent_statefulset_syncs,
        );
        let node_flags = &mut config.nodes.flags;
        set_if_some(
            &mut node_flags.large_cluster_size_threshold,
            self.large_cluster_size_threshold,
        );
        set_if_some(&mut node_flags.eviction_rate, self.node_eviction_rate);
        set_if_some(
            &mut node_flags.monitor_grace_period,
            self.node_monitor_grace_period,
        );
        set_if_some(&mut node_flags.monitor_period, self.node_monitor_period);
        set_if_some(
            &mut node_flags.startup_grace_period,
            self.node_startup_grace_period,
        );
        set_if_some(
            &mut node_flags.secondary_eviction_rate,
            self.secondary_node_eviction_rate,
        );
        set_if_some(
            &mut node_flags.unhealthy_zone_threshold,
            self.unhealthy_zone_threshold,
        );
    }
}

pub(super) fn set_if_some<T>(setting: &mut T, new_value: Option<T>) {
    if let Some(value) = new_value {
        *setting = value;
    }
}

readers! {
    /// A number of workers or a burst size, from 1 to `MAX_WORKERS`.
    Workers(input) -> u32 {
        let count = read_bounded_integer(input, 1, MAX_WORKERS)?;
        count.map(|count| count as u32).ok_or_else(|| wrong_type(Expected::Integer, Token::Null))
    }
    /// A duration above zero.
    Period(input) -> Duration {
        match GoDuration::read(input)? {
            Duration::ZERO => Err(invalid_value(Expected::Duration, &0)),
            period => Ok(period),
        }
    }
    Int32(input) -> i32 { read_integer(input, i64::MIN) }
    Float32(input) -> Rate { Scalar(&parse_float32).read(input) }
    MilliQps(input) -> u32 { Scalar(&parse_milli_qps).read(input) }
}

fn parse_number(token: Token<'_>, expected: Expected) -> Result<f64, ReadError> {
    match token {
        Token::Text(text) => parse_decimal(text).ok_or_else(|| invalid_value(expected, &text)),
        Token::Unsigned(value) => Ok(value as f64),
        Token::Signed(value) => Ok(value as f64),
        Token::Float(value) => Ok(value),
        other => Err(wrong_type(expected, other)),
    }
}

fn parse_float32(token: Token<'_>) -> Result<Rate, ReadError> {
    match (parse_number(token, Expected::Number)?, token) {
        (value, _) if value.abs() <= f64::from(f32::MAX) => Ok(Rate::new(value as f32)),
        (_, Token::Text(text)) => Err(invalid_value(Expected::Number, &text)),
        (value, _) => Err(invalid_value(Expected::Number, &value)),
    }
}

/// Thousandths of a request per second. A negative rate gives 0, which turns the limit off.
fn parse_milli_qps(token: Token<'_>) -> Result<u32, ReadError> {
    match parse_number(token, Expected::Rate)? {
        rate @ 0.001..=MAX_QPS => Ok((rate * 1000.0).round() as u32),
        rate if rate < 0.0 => Ok(0),
        rate => Err(invalid_value(Expected::Rate, &rate)),
    }
}
