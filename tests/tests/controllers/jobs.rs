//! Failure policies of Jobs, and the removal of finished Jobs. The dumps were recorded on a real cluster, and some
//! tests edit them.

use super::*;

const FAILURE_POLICY_CASE: &str = "145-job-ignores-a-disruption";
const TTL_CASE: &str = "146-failed-job-is-removed-by-its-ttl";
const CRON_JOB_HISTORY_CASE: &str = "147-failed-job-pushes-out-cronjob-history";
const INDEXED_JOB_CASE: &str = "150-backoff-limit-per-index";

const DISRUPTION_TARGET_RULE: &str =
    "onPodConditions:\n        - status: 'True'\n          type: DisruptionTarget";

#[test]
fn a_job_that_ignores_disruptions_replaces_the_pod_of_a_deleted_node() {
    assert_eq!(
        deletion_outcomes(&load_case(FAILURE_POLICY_CASE), "node/w3"),
        ["created Pod", "deleted train-8v2lz", "deleted w3"]
    );
}

#[test]
fn deleting_a_pod_is_not_a_disruption() {
    assert_eq!(
        deletion_outcomes(&load_case(FAILURE_POLICY_CASE), "pod/shop/train-8v2lz"),
        ["deleted train-8v2lz"]
    );
}

#[test]
fn on_exit_codes_rule_matches_a_deleted_pod_but_not_the_pod_of_a_deleted_node() {
    for (exit_code_rule, is_replaced) in [
        ("In, values: [137]", true),
        ("In, values: [1]", false),
        ("NotIn, values: [1]", true),
    ] {
        let dump = load_case_with(
            FAILURE_POLICY_CASE,
            &[(
                DISRUPTION_TARGET_RULE,
                &format!("onExitCodes: {{ operator: {exit_code_rule} }}"),
            )],
        );
        assert_eq!(
            deletion_outcomes(&dump, "pod/shop/train-8v2lz")[0] == "created Pod",
            is_replaced,
            "{exit_code_rule}"
        );
        assert_eq!(
            deletion_outcomes(&dump, "node/w3"),
            ["deleted train-8v2lz", "deleted w3"],
            "{exit_code_rule}"
        );
    }
}

#[test]
fn fail_job_action_overrides_the_backoff_limit() {
    for (action, is_replaced) in [("action: FailJob", false), ("action: Count", true)] {
        let dump = load_case_with(
            FAILURE_POLICY_CASE,
            &[("action: Ignore", action), ("backoffLimit: 0", "backoffLimit: 6")],
        );
        assert_eq!(
            deletion_outcomes(&dump, "node/w3")[0] == "created Pod",
            is_replaced,
            "{action}"
        );
    }
}

#[test]
fn a_failed_job_is_deleted_by_its_ttl() {
    assert_eq!(
        deletion_outcomes(&load_case(TTL_CASE), "pod/shop/import-ttckt"),
        ["deleted import", "deleted import-ttckt"]
    );
}

#[test]
fn the_ttl_starts_when_the_last_pod_has_stopped() {
    let dump = load_case_with(TTL_CASE, &[("Finished: 0", "Finished: 604800")]);
    let forecast = forecast(&dump, "pod/shop/import-ttckt");
    assert_eq!(
        seconds_until_outcome(object_with_outcome(&forecast, "deleted", "Job")),
        604_830
    );
}

#[test]
fn a_job_stays_if_it_retries_or_its_ttl_outlasts_the_forecast() {
    let retry_dump = load_case_with(TTL_CASE, &[("backoffLimit: 0", "backoffLimit: 1")]);
    assert_eq!(
        deletion_outcomes(&retry_dump, "pod/shop/import-ttckt"),
        ["created Pod", "deleted import-ttckt"]
    );
    let long_ttl_dump = load_case_with(TTL_CASE, &[("Finished: 0", "Finished: 2147483647")]);
    assert_eq!(
        deletion_outcomes(&long_ttl_dump, "pod/shop/import-ttckt"),
        ["deleted import-ttckt"]
    );
}

#[test]
fn a_work_queue_job_completes_when_its_last_pod_is_deleted() {
    let edits = [
        ("backoffLimit: 0", "backoffLimit: 6"),
        ("    completions: 1\n", ""),
        ("active: 1", "active: 1\n    succeeded: 1"),
    ];
    assert_eq!(
        deletion_outcomes(&load_case_with(TTL_CASE, &edits), "pod/shop/import-ttckt"),
        ["deleted import", "deleted import-ttckt"]
    );
}

#[test]
fn ttl_expiry_of_an_already_finished_job_is_not_an_effect_of_the_deletion() {
    let dump = load_case_with(
        CRON_JOB_HISTORY_CASE,
        &[("    manualSelector: false", "    ttlSecondsAfterFinished: 3600")],
    );
    assert_eq!(
        deletion_outcomes(&dump, "pod/shop/sync-1-t2qcp"),
        ["deleted sync-1-t2qcp"]
    );
}

#[test]
fn the_oldest_failed_job_is_deleted_when_the_history_limit_is_exceeded() {
    let target = "pod/shop/sync-2-hgq8q";
    assert_eq!(
        deletion_outcomes(&load_case(CRON_JOB_HISTORY_CASE), target),
        ["deleted sync-1", "deleted sync-1-t2qcp", "deleted sync-2-hgq8q"]
    );
    let higher_limit_dump = load_case_with(
        CRON_JOB_HISTORY_CASE,
        &[("failedJobsHistoryLimit: 1", "failedJobsHistoryLimit: 2")],
    );
    assert_eq!(
        deletion_outcomes(&higher_limit_dump, target),
        ["deleted sync-2-hgq8q"]
    );
    let earlier_start_dump = load_case_with(
        CRON_JOB_HISTORY_CASE,
        &[(
            "startTime: '2026-12-25T22:01:14Z'",
            "startTime: '2026-12-25T22:01:00Z'",
        )],
    );
    assert_eq!(
        deletion_outcomes(&earlier_start_dump, target),
        ["deleted sync-2", "deleted sync-2-hgq8q"]
    );
}

#[test]
fn a_failed_index_is_not_replaced() {
    assert_eq!(
        deletion_outcomes(&load_case(INDEXED_JOB_CASE), "pod/shop/render-0-gsv4f"),
        ["deleted render-0-gsv4f"]
    );
}

#[test]
fn an_index_is_retried_until_its_limit() {
    let allow_two_retries = ("backoffLimitPerIndex: 0", "backoffLimitPerIndex: 2");
    let dump_with_failures = |count| {
        load_case_with(
            INDEXED_JOB_CASE,
            &[
                allow_two_retries,
                ("failure-count: '0'", &format!("failure-count: '{count}'")),
            ],
        )
    };
    let forecast = forecast(&dump_with_failures(1), "pod/shop/render-0-gsv4f");
    assert_eq!(
        seconds_until_outcome(object_with_outcome(&forecast, "created", "Pod shop/render-0-")),
        20
    );
    assert_eq!(
        seconds_until_outcome(object_with_outcome(&forecast, "deleted", "Pod")),
        30
    );
    assert_eq!(
        deletion_outcomes(&dump_with_failures(2), "pod/shop/render-0-gsv4f"),
        ["deleted render-0-gsv4f"]
    );
}

#[test]
fn the_next_pending_index_starts_without_a_back_off() {
    let edits = [
        ("completions: 2", "completions: 9"),
        ("active: 2", "active: 2\n    completedIndexes: 2-4,6"),
    ];
    let forecast = forecast(
        &load_case_with(INDEXED_JOB_CASE, &edits),
        "pod/shop/render-0-gsv4f",
    );
    assert_eq!(
        seconds_until_outcome(object_with_outcome(&forecast, "created", "Pod shop/render-5-")),
        0
    );
}

#[test]
fn too_many_failed_indexes_fail_the_job() {
    let dump = load_case_with(
        INDEXED_JOB_CASE,
        &[("completions: 2", "completions: 2\n    maxFailedIndexes: 0")],
    );
    assert_eq!(
        deletion_outcomes(&dump, "pod/shop/render-0-gsv4f"),
        ["deleted render-0-gsv4f", "deleted render-1-m46cz"]
    );
}

/// Recorded on Kubernetes 1.34.3. The Job controller keeps its finalizer on the pods until it has replaced them, but it
/// cannot create pods in a terminating namespace. The namespace controller waits for the pods before it deletes the
/// Job.
#[test]
fn an_index_with_retries_left_blocks_the_deletion_of_its_namespace() {
    let allow_retry = ("backoffLimitPerIndex: 0", "backoffLimitPerIndex: 1");
    assert_eq!(
        deletion_outcomes(
            &load_case_with(INDEXED_JOB_CASE, &[allow_retry]),
            "namespace/shop"
        ),
        ["stuck render-0-gsv4f", "stuck render-1-m46cz", "stuck shop"]
    );
    let all_deleted = [
        "deleted render",
        "deleted render-0-gsv4f",
        "deleted render-1-m46cz",
        "deleted shop",
    ];
    assert_eq!(
        deletion_outcomes(&load_case(INDEXED_JOB_CASE), "namespace/shop"),
        all_deleted
    );
    assert_eq!(
        deletion_outcomes(
            &load_case_with(INDEXED_JOB_CASE, &[allow_retry]),
            "job/shop/render namespace/shop"
        ),
        all_deleted
    );
}

#[test]
fn a_job_fails_and_is_deleted_by_its_ttl_while_another_pod_blocks_the_namespace_deletion() {
    let blocking_pod = "\nitems:\n- { apiVersion: v1, kind: Pod, metadata: { name: held, namespace: shop, uid: held, finalizers: [example.com/hold] } }\n";
    assert_eq!(
        deletion_outcomes(
            &load_case_with(TTL_CASE, &[("\nitems:\n", blocking_pod)]),
            "namespace/shop"
        ),
        [
            "deleted import",
            "deleted import-ttckt",
            "stuck held",
            "stuck shop"
        ]
    );
}
