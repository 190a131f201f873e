//! Deletions recorded on a real control plane with its default controllers.

use super::*;
use kubeloupe_formats::forecast::internal::parse_cascade;
use kubeloupe_formats::wire::object_json;

/// Sorted lines that say what happened to each object: `deleted UID`, `created KIND NAMESPACE` and so on. A recording
/// lists its new objects separately, in `created`.
pub(super) fn outcome_lines(objects: &Value, created: &Value) -> Vec<String> {
    let outcomes = json_list(objects)
        .iter()
        .map(|object| match text(&object["fate"]) {
            "created" => {
                let (kind, namespaced_name) = text(&object["ref"]).split_once(' ').expect("a reference");
                format!(
                    "created {kind} {}",
                    namespaced_name.split_once('/').unwrap_or_default().0
                )
            }
            "adopted" | "released" => format!("changed {}", object["uid"]),
            outcome => format!("{outcome} {}", object["uid"]),
        });
    let created = json_list(created)
        .iter()
        .map(|object| format!("created {} {}", text(&object["kind"]), text(&object["namespace"])));
    let mut lines: Vec<String> = outcomes.chain(created).collect();
    lines.sort();
    lines
}

fn assert_forecasts_match_recording(dump: &Forecaster) {
    let recording = read_full_cluster_file("outcomes");
    assert_eq!(json_list(&recording["deletions"]).len(), 49);
    let mismatches = json_list(&recording["deletions"]).iter().filter_map(|deletion| {
        let cascade = parse_cascade(deletion["cascade"].as_str()).expect("a policy")[0];
        let target = text(&deletion["delete"]);
        let forecast_lines = outcome_lines(&forecast_with(dump, target, cascade)["objects"], &Value::Null);
        // A deletion can have several recorded outcomes, and the forecast must match one of them.
        let matches_recording = json_list(&deletion["outcomes"])
            .iter()
            .any(|recorded| outcome_lines(&recorded["objects"], &recorded["created"]) == forecast_lines);
        (!matches_recording).then(|| format!("{target} {cascade:?}"))
    });
    assert_eq!(mismatches.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn forecasts_match_all_49_recorded_deletions() {
    assert_forecasts_match_recording(&full_cluster());
}

#[test]
fn an_export_gives_the_same_forecasts_and_contains_no_container() {
    let dump = full_cluster();
    let objects: Value = dump
        .objects()
        .map(|object| object_json(dump.cluster(), dump.epoch(), &[], object))
        .collect();
    let export = objects.to_string();
    for field in ["\"image\"", "\"env\"", "\"data\":", "last-applied"] {
        assert!(!export.contains(field), "{field}");
    }
    assert_forecasts_match_recording(&load_dump(export.as_bytes()));
}

#[test]
fn the_order_of_fields_does_not_matter() {
    let reverse_fields = |object: &Value| {
        let fields = object.as_object().expect("an object").iter().rev();
        format!(
            "{{{}}}\n",
            fields
                .map(|(key, value)| format!("{key:?}:{value}"))
                .collect::<Vec<_>>()
                .join(",")
        )
    };
    let stream: String = json_list(&read_full_cluster_file("everything")["items"])
        .iter()
        .map(reverse_fields)
        .collect();
    assert_forecasts_match_recording(&load_dump(stream.as_bytes()));
}

#[test]
fn controllers_write_nothing_to_a_healthy_dump() {
    for name in ["everything", "readme-command"] {
        let dump = load_dump(read_full_cluster_file(name).to_string().as_bytes());
        // A baseline run requests no deletion. Any write would raise the API server's latest resourceVersion.
        assert_eq!(
            dump.run_baseline().world().api().last_version(),
            dump.world().api().last_version(),
            "{name}"
        );
    }
}

#[test]
fn a_deleted_replica_set_is_created_again_with_the_same_name() {
    let forecast = forecast_with(&full_cluster(), "rs/store/web-67cd7f8d8f", Cascade::Orphan);
    assert_eq!(
        refs_with_outcome(&forecast["objects"], "created"),
        ["ReplicaSet store/web-67cd7f8d8f"]
    );
}

#[test]
fn deleting_a_claim_and_its_pod_gives_a_stateful_set_an_empty_volume() {
    let forecast = forecast(&full_cluster(), "pvc/db/data-redis-0 pod/db/redis-0");
    assert_eq!(json_list(&forecast["summary"]["volumesDestroyed"]).len(), 1);
    assert_eq!(forecast["summary"]["stuck"], 0);
    assert_eq!(
        refs_with_outcome(&forecast["objects"], "created")[1..],
        ["PersistentVolumeClaim db/data-redis-0", "Pod db/redis-0"]
    );
}

#[test]
fn a_job_past_its_backoff_limit_deletes_its_other_pods() {
    let dump = edited_full_cluster(|object| {
        if object["kind"] == "Job" {
            object["spec"]["backoffLimit"] = json!(0);
        }
        true
    });
    assert_eq!(
        forecast(&dump, "pod/batch/reindex-kt42k")["counts"],
        json!({ "deleted": 2 })
    );
}

#[test]
fn a_stateful_set_restores_its_revision_only_when_a_pod_changes() {
    let revision = "redis-8479cd788c";
    assert_eq!(
        forecast(&full_cluster(), &format!("controllerrevision/{revision}"))["counts"],
        json!({ "deleted": 1 })
    );
    let without_revision = forecast(
        &edited_full_cluster(|object| object["metadata"]["name"] != revision),
        "pod/redis-0",
    );
    assert_eq!(
        refs_with_outcome(&without_revision["objects"], "created"),
        ["ControllerRevision db/redis-8479cd788c", "Pod db/redis-0"]
    );
}

#[test]
fn a_stateful_set_does_not_re_create_the_deleted_claim_of_a_pending_pod() {
    let dump = edited_full_cluster(|object| {
        if object["metadata"]["name"] == "redis-0" {
            object["spec"]["nodeName"].take();
            object["status"] = json!({ "phase": "Pending" });
        }
        true
    });
    assert_eq!(
        forecast(&dump, "pvc/data-redis-0")["counts"],
        json!({ "deleted": 2 })
    );
}

#[test]
fn a_terminating_stateful_set_restores_its_revision() {
    let dump = edited_full_cluster(|object| {
        if object["metadata"]["name"] == "redis" {
            object["metadata"]["finalizers"] = json!(["example.com/hold"]);
        }
        true
    });
    let forecast = forecast_with(&dump, "sts/redis", Cascade::Foreground);
    assert_eq!(
        refs_with_outcome(&forecast["objects"], "created"),
        ["ControllerRevision db/redis-8479cd788c"]
    );
}
