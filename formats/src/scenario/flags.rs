//! The kube-controller-manager flags that a scenario can set.

use super::derive::{Record, readers, wrong_type};
use super::fields::{OptionalBool, Scalar, Span, bounded, integer, unreadable};
use crate::error::{Expected, Vocabulary};
use crate::input::{Failed, Seed, Token};
use crate::json::parse_decimal;
use kubeloupe_core::nodes::Rate;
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
    #[serde(with = "Span")]
    node_monitor_grace_period: Option<Duration>,
    #[serde(with = "Period")]
    node_monitor_period: Option<Duration>,
    #[serde(with = "Span")]
    node_startup_grace_period: Option<Duration>,
    #[serde(with = "Float32")]
    secondary_node_eviction_rate: Option<Rate>,
    #[serde(with = "Float32")]
    unhealthy_zone_threshold: Option<Rate>,
}

impl Record for Flags {
    const KEYS: Option<Vocabulary> = Some(Vocabulary::Flag);
}

impl Flags {
    /// Overrides the defaults in `config`, whose version and controllers are already set.
    pub(super) fn apply(&self, config: &mut Config) {
        config.garbage_collector &= self.enable_garbage_collector != Some(false);
        set(&mut config.concurrent_gc_syncs, self.concurrent_gc_syncs);
        set(
            &mut config.concurrent_namespace_syncs,
            self.concurrent_namespace_syncs,
        );
        set(&mut config.kube_api_burst, self.kube_api_burst);
        set(&mut config.kube_api_qps_milli, self.kube_api_qps);
        set(
            &mut config.concurrent_daemon_set_syncs,
            self.concurrent_daemonset_syncs,
        );
        set(
            &mut config.concurrent_deployment_syncs,
            self.concurrent_deployment_syncs,
        );
        set(
            &mut config.concurrent_replica_set_syncs,
            self.concurrent_replicaset_syncs,
        );
        set(
            &mut config.concurrent_stateful_set_syncs,
            self.concurrent_statefulset_syncs,
        );
        let nodes = &mut config.nodes.flags;
        set(
            &mut nodes.large_cluster_size_threshold,
            self.large_cluster_size_threshold,
        );
        set(&mut nodes.eviction_rate, self.node_eviction_rate);
        set(&mut nodes.monitor_grace_period, self.node_monitor_grace_period);
        set(&mut nodes.monitor_period, self.node_monitor_period);
        set(&mut nodes.startup_grace_period, self.node_startup_grace_period);
        set(
            &mut nodes.secondary_eviction_rate,
            self.secondary_node_eviction_rate,
        );
        set(&mut nodes.unhealthy_zone_threshold, self.unhealthy_zone_threshold);
    }
}

/// Overwrites `setting` if a value is `given`.
pub(super) fn set<T>(setting: &mut T, given: Option<T>) {
    if let Some(value) = given {
        *setting = value;
    }
}

readers! {
    Workers(input) -> u32 {
        let count = bounded(input, 1, MAX_WORKERS)?;
        count.map(|count| count as u32).ok_or_else(|| wrong_type(Expected::Integer, Token::Null))
    }
    /// A duration above zero.
    Period(input) -> Duration {
        match Span::read(input)? {
            Duration::ZERO => Err(unreadable(Expected::Duration, &0)),
            period => Ok(period),
        }
    }
    Int32(input) -> i32 { integer(input, i64::MIN) }
    Float32(input) -> Rate { Scalar(&float32).read(input) }
    MilliQps(input) -> u32 { Scalar(&milli_qps).read(input) }
}

fn number(token: Token<'_>, expected: Expected) -> Result<f64, Failed> {
    match token {
        Token::Text(text) => parse_decimal(text).ok_or_else(|| unreadable(expected, &text)),
        Token::Unsigned(value) => Ok(value as f64),
        Token::Signed(value) => Ok(value as f64),
        Token::Float(value) => Ok(value),
        other => Err(wrong_type(expected, other)),
    }
}

fn float32(token: Token<'_>) -> Result<Rate, Failed> {
    match (number(token, Expected::Number)?, token) {
        (value, _) if value.abs() <= f64::from(f32::MAX) => Ok(Rate::new(value as f32)),
        (_, Token::Text(text)) => Err(unreadable(Expected::Number, &text)),
        (value, _) => Err(unreadable(Expected::Number, &value)),
    }
}

/// Thousandths of a request per second. A negative rate gives 0, which turns the limit off.
fn milli_qps(token: Token<'_>) -> Result<u32, Failed> {
    match number(token, Expected::Rate)? {
        rate @ 0.001..=MAX_QPS => Ok((rate * 1000.0).round() as u32),
        rate if rate < 0.0 => Ok(0),
        rate => Err(unreadable(Expected::Rate, &rate)),
    }
}
