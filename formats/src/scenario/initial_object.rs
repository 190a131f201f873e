//! Reads one initial object into a cluster that exists already.

use super::resolve::{drop_node_facts, trim_full_json};
use crate::error::LoadError;
use crate::manifest;
use crate::wire::epoch::Epoch;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::Config;
use serde_json::Value;

/// Reads a manifest as a scenario with this configuration would. Only the fields that controllers read are kept.
pub fn read_initial_object(
    cluster: &mut Cluster,
    config: &Config,
    epoch: Epoch,
    json: &Value,
) -> Result<Object, LoadError> {
    let is_whole_cluster = !config.is_snapshot();
    let (mut object, fields) = manifest::read_with(
        cluster,
        epoch,
        json,
        (is_whole_cluster, is_whole_cluster),
        &|draft, names| {
            trim_full_json(draft, config, names);
        },
    )?;
    if !config.runs_node_controllers() {
        drop_node_facts(&mut object, config.runs_reconcilers());
    }
    if let Some(fields) = fields {
        cluster.contents_mut().set_fields(object.meta.uid, fields);
    }
    Ok(object)
}
