//! When CronJobs fire, and when a run that has one ends.

use crate::common::source;
use crate::pod_stages::paste;
use crate::scheduler::finish;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::lesson::Lesson;

fn cron_job(fields: &str, seconds: u32) -> String {
    let pod = format!(
        "{{restartPolicy: Never, containers: [{{name: c, image: busybox, command: [sleep, \"{seconds}\"]}}]}}"
    );
    format!(
        "{{apiVersion: batch/v1, kind: CronJob, metadata: {{name: a}}, spec: {{{fields}, jobTemplate: {{spec: {{template: {{spec: {pod}}}}}}}}}}}"
    )
}

/// The end of a run in seconds, and the number of Jobs then.
fn end_of(fields: &str) -> (i64, usize) {
    let scenario = ScenarioFile::new("a.yaml", format!("{{kubeloupe: v2, {fields}}}"))
        .read()
        .unwrap();
    let run = finish(&scenario);
    let world = run.world();
    let jobs = world
        .api()
        .objects()
        .filter(|object| world.cluster().is_kind(object.kind, ("batch", "Job")));
    (world.now().0 / 1_000_000_000, jobs.count())
}

const EACH_MINUTE: &str = "schedule: \"* * * * *\"";

#[test]
fn concurrency_suspension_and_history_decide_which_jobs_exist() {
    for (fields, seconds, expected) in [
        (
            "concurrencyPolicy: Allow",
            200,
            "Complete Running Running Running Running",
        ),
        ("concurrencyPolicy: Forbid", 200, "Complete Running"),
        ("concurrencyPolicy: Replace", 200, "Running"),
        ("suspend: true", 1, ""),
        ("successfulJobsHistoryLimit: 2", 1, "Complete Complete"),
    ] {
        let manifest = cron_job(&format!("{EACH_MINUTE}, {fields}"), seconds);
        let output = paste(&format!(
            "echo '{manifest}' | kubectl apply -f -; sleep 310; kubectl get jobs"
        ))
        .output;
        let rows = output.lines().filter(|line| line.starts_with("a-"));
        let statuses = Vec::from_iter(rows.map(|row| row.split_whitespace().nth(1).unwrap()));
        assert_eq!(statuses.join(" "), expected, "{fields}: {output}");
    }
}

#[test]
fn written_cron_job_fires_only_while_time_passes_for_another_reason() {
    let objects = format!("objects: [{}]", cron_job(EACH_MINUTE, 1));
    assert_eq!(end_of(&objects), (0, 0));
    assert_eq!(end_of(&format!("{objects}, until: 150s")), (150, 2));
}

#[test]
fn created_cron_job_extends_a_run_through_a_first_job_within_an_hour() {
    let created = |schedule| {
        end_of(&format!(
            "objects: [], actions: [{{create: {}}}]",
            cron_job(schedule, 10)
        ))
    };
    let (end, jobs) = created("schedule: \"*/5 * * * *\"");
    assert!(jobs == 1 && (310..320).contains(&end), "{end}, {jobs}");
    assert_eq!(created("schedule: \"0 3 * * *\""), (0, 0));
}

#[test]
fn jobs_that_overlap_do_not_keep_a_run_going() {
    let (end, _) = end_of(&format!(
        "objects: [], actions: [{{create: {}}}]",
        cron_job(EACH_MINUTE, 200)
    ));
    assert!(end < 600, "{end}");
}

#[test]
fn figure_that_waits_shows_the_jobs_of_that_time() {
    let figure = format!(
        "objects: [{}]\nsteps: [{{kubectl: kubectl get jobs, after: 150s}}]",
        cron_job(EACH_MINUTE, 1)
    );
    let lesson = Lesson::read(source(&figure)).unwrap_or_else(|error| panic!("{error}"));
    let world = lesson.variants[0].story.world();
    let jobs = world
        .api()
        .objects()
        .filter(|object| world.cluster().is_kind(object.kind, ("batch", "Job")));
    assert_eq!(jobs.count(), 2);
}
