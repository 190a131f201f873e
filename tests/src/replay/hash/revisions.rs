//! Replays recordings of ControllerRevision hashes and of name collisions.

use super::{as_i32, check_eq, template_from_json};
use crate::replay::hash::RECORDED_MINOR;
use kubeloupe_core::hash::internal::{
    DaemonSetCollision, DeploymentCollision, ExistingReplicaSet, Form, IntegerFormat, PreparedTemplate,
    StatefulSetCollision, controller_revision_name, daemon_set_collision, deployment_collision, prepare,
    revision_data, revision_hash, stateful_set_collision,
};
use kubeloupe_core::hash::replica_set_name;
use serde_json::Value;

fn prepared_template(recording: &Value) -> Result<PreparedTemplate, String> {
    let minor = match recording.get("kubernetes") {
        Some(_) => super::minor_of(recording)?,
        None => RECORDED_MINOR,
    };
    let template = template_from_json(&recording["rawTemplate"]).map_err(|error| format!("{error:?}"))?;
    prepare(&template, Form::Manifest, minor).map_err(|error| format!("{error:?}"))
}

fn string_field<'v>(recording: &'v Value, field: &str) -> &'v str {
    recording[field].as_str().unwrap_or_default()
}

/// Compares the `data` of a ControllerRevision byte for byte, and its hash and name for each collision count.
pub fn replay_revision(recording: &Value) -> Result<usize, String> {
    let recorded_data = string_field(recording, "data");
    let kind = string_field(recording, "kind");
    let template = match kind {
        "raw" => None,
        _ => Some(prepared_template(recording)?),
    };
    if let Some(template) = &template {
        // Integers in a StatefulSet's revisions pass through a `float64`, so large ones lose precision.
        let integer_format = if kind == "StatefulSet" {
            IntegerFormat::Float64
        } else {
            IntegerFormat::Exact
        };
        check_eq(
            "data",
            revision_data(template, integer_format).as_str(),
            recorded_data,
        )?;
    }
    let parent_name = string_field(recording, "parent");
    let revisions = recording["revisions"].as_array().ok_or("no revisions")?;
    for revision in revisions {
        let collision_count = as_i32(&revision["collisionCount"]);
        let (hash, name) = match (&template, kind) {
            (Some(template), "DaemonSet") => {
                let hash = template.hash(collision_count).encoded();
                let name = format!("{parent_name}-{hash}");
                (hash, name)
            }
            _ => {
                let hash = revision_hash(recorded_data, collision_count);
                let name = controller_revision_name(parent_name, &hash);
                (hash, name)
            }
        };
        check_eq(
            &format!("hash with {}", revision["collisionCount"]),
            hash.as_str(),
            string_field(revision, "hash"),
        )?;
        if let Some(recorded) = revision["name"].as_str() {
            check_eq("name", name.as_str(), recorded)?;
        }
    }
    Ok(1 + revisions.len())
}

/// Compares what a controller does when an object with the computed name already exists.
pub fn replay_collision(recording: &Value) -> Result<usize, String> {
    let template = prepared_template(recording)?;
    match string_field(recording, "kind") {
        "DeploymentCollision" => replay_deployment(recording, &template),
        "StatefulSetCollision" => replay_stateful_set(recording, &template),
        "DaemonSetCollision" => replay_daemon_set(recording, &template),
        other => Err(format!("unknown kind {other}")),
    }
}

fn replay_deployment(recording: &Value, template: &PreparedTemplate) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    // The existing ReplicaSets, by name. They accumulate from one step to the next.
    let mut existing_replica_sets: Vec<(String, ExistingReplicaSet)> = Vec::new();
    for (index, step) in steps.iter().enumerate() {
        let count_before = as_i32(&step["collisionCountBefore"]);
        let hash = template.hash(count_before).encoded();
        let name = replica_set_name(string_field(recording, "parent"), &hash, true);
        let occupant = match string_field(step, "occupied") {
            "free" => existing_replica_sets
                .iter()
                .find(|(occupied_name, _)| *occupied_name == name)
                .map(|(_, occupant)| *occupant),
            "ownedSame" => Some(ExistingReplicaSet::OwnAndEqual),
            "notCached" => Some(ExistingReplicaSet::NotCached),
            "foreign" | "ownedOther" => Some(ExistingReplicaSet::Other),
            other => return Err(format!("unknown occupant {other}")),
        };
        existing_replica_sets.extend(occupant.map(|occupant| (name.clone(), occupant)));
        let (count_after, error, used_name) =
            match occupant.map(|occupant| deployment_collision(count_before, occupant)) {
                None | Some(DeploymentCollision::Use) => (count_before, None, Some(name.clone())),
                Some(DeploymentCollision::NotFound) => (count_before, Some("NotFound"), None),
                // The controller writes a new `collisionCount`, so that the next sync computes another name.
                Some(DeploymentCollision::Count(collision_count)) => {
                    (Some(collision_count), Some("AlreadyExists"), None)
                }
            };
        let step_context = |field: &str| format!("step {index}, {field}");
        check_eq(
            &step_context("hash"),
            hash.as_str(),
            string_field(step, "triedHash"),
        )?;
        check_eq(
            &step_context("name"),
            name.as_str(),
            string_field(step, "triedName"),
        )?;
        check_eq(
            &step_context("count"),
            count_after,
            as_i32(&step["collisionCountAfter"]),
        )?;
        check_eq(&step_context("error"), error, step["error"].as_str())?;
        check_eq(
            &step_context("ReplicaSet"),
            used_name.as_deref(),
            step["replicaSet"].as_str(),
        )?;
        if occupant.is_none() {
            check_eq(
                &step_context("label"),
                hash.as_str(),
                string_field(step, "templateLabelHash"),
            )?;
        }
    }
    Ok(steps.len())
}

fn replay_stateful_set(recording: &Value, template: &PreparedTemplate) -> Result<usize, String> {
    let data = revision_data(template, IntegerFormat::Float64);
    let parent_name = string_field(recording, "parent");
    let mut collision_count = as_i32(&recording["collisionCountBefore"]).unwrap_or(0);
    let revision_name =
        |collision_count| controller_revision_name(parent_name, &revision_hash(&data, Some(collision_count)));
    let hash_label = revision_hash(&data, Some(collision_count));
    check_eq(
        "name before the create",
        revision_name(collision_count).as_str(),
        string_field(recording, "nameBeforeCreate"),
    )?;
    let mut is_reused = false;
    let occupants = recording["occupied"].as_array().ok_or("no occupied names")?;
    for (index, occupant) in occupants.iter().enumerate() {
        let tried_name = revision_name(collision_count);
        let recorded = recording["occupiedNames"][index].as_str().unwrap_or_default();
        check_eq(&format!("occupied name {index}"), tried_name.as_str(), recorded)?;
        match stateful_set_collision(collision_count, occupant == "same") {
            StatefulSetCollision::Use => {
                is_reused = true;
                break;
            }
            StatefulSetCollision::Again(next_count) => collision_count = next_count,
        }
    }
    check_eq(
        "count",
        Some(collision_count),
        as_i32(&recording["collisionCountAfter"]),
    )?;
    check_eq(
        "result",
        revision_name(collision_count).as_str(),
        string_field(recording, "result"),
    )?;
    if !is_reused {
        check_eq(
            "label",
            hash_label.as_str(),
            string_field(recording, "resultHashLabel"),
        )?;
    }
    Ok(occupants.len() + 1)
}

fn replay_daemon_set(recording: &Value, template: &PreparedTemplate) -> Result<usize, String> {
    let cached_count = as_i32(&recording["collisionCountCached"]);
    let live_count = as_i32(&recording["collisionCountLive"]);
    let name = format!(
        "{}-{}",
        string_field(recording, "parent"),
        template.hash(cached_count).encoded()
    );
    check_eq("name", name.as_str(), string_field(recording, "triedName"))?;
    let occupant = recording["occupied"][0].as_str();
    let outcome = occupant.map(|occupant| daemon_set_collision(cached_count, live_count, occupant == "same"));
    let (count_after, error, used_name) = match outcome {
        None | Some(DaemonSetCollision::Use) => (live_count, None, Some(name.as_str())),
        Some(DaemonSetCollision::Stale) => (live_count, Some("stale"), None),
        Some(DaemonSetCollision::Count(collision_count)) => {
            (Some(collision_count), Some("AlreadyExists"), None)
        }
    };
    check_eq("count", count_after, as_i32(&recording["collisionCountAfter"]))?;
    check_eq("error", error, recording["error"].as_str())?;
    check_eq("revision", used_name, recording["result"].as_str())?;
    Ok(1)
}
