//! Replays recordings of generated names.

use super::check_eq;
use kubeloupe_core::hash::internal::{controller_revision_name, pod_generate_name, safe_encode};
use kubeloupe_core::hash::replica_set_name;
use serde_json::Value;

/// Compares the names derived from a parent name and a hash, or the result of `SafeEncodeString`. Returns the number of
/// comparisons.
pub fn replay_names(recording: &Value) -> Result<usize, String> {
    let text = |field: &str| recording[field].as_str().ok_or_else(|| format!("no {field}"));
    if recording["op"] == "encode" {
        check_eq("encoded", safe_encode(text("in")?).as_str(), text("out")?)?;
        return Ok(1);
    }
    let (parent_name, hash) = (text("parent")?, text("hash")?);
    check_eq(
        "name of the ReplicaSet",
        replica_set_name(parent_name, hash, true).as_str(),
        text("replicaSet")?,
    )?;
    check_eq(
        "name of the revision",
        controller_revision_name(parent_name, hash).as_str(),
        text("controllerRevision")?,
    )?;
    check_eq(
        "generateName of the pods",
        pod_generate_name(parent_name).as_str(),
        text("podGenerateName")?,
    )?;
    Ok(3)
}
