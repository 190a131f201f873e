use super::*;
use kubeloupe_core::sim::World;
use kubeloupe_formats::Source as File;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::scenario::{RunOptions, ScenarioRun, read_scenario, with_actions};

/// Plays the last step of the cause whose title contains `title`.
fn fix(workspace: &mut Workspace, findings: &Findings, title: &str) -> RevisedForecast {
    let (number, cause) = findings
        .causes(Lang::En)
        .enumerate()
        .find(|(_, cause)| cause.what.contains(title))
        .expect(title);
    workspace
        .apply(&findings.fix(number, cause.steps.len() - 1).unwrap())
        .unwrap();
    play_to_end(workspace);
    let mut run = workspace.start_revision().unwrap();
    std::iter::repeat_with(|| run.advance(workspace, 64))
        .flatten()
        .next()
        .unwrap()
}

fn assert_exports_repeat(workspace: &Workspace) {
    let text = scenario(workspace.source(), &[], Cascade::Background).to_string();
    let text = with_actions(
        File {
            name: "export",
            bytes: text.as_bytes(),
        },
        workspace.user_actions(),
    )
    .unwrap()
    .to_string();
    let exported = read_scenario(
        File {
            name: "export",
            bytes: text.as_bytes(),
        },
        &mut |_| Err(String::new()),
        Default::default(),
    )
    .unwrap();
    let mut run = ScenarioRun::new(&exported, RunOptions::default());
    while !run.advance(1_000) {}
    let uids = |world: &World| {
        world
            .api()
            .objects()
            .map(|one| world.cluster().names.text(one.meta.uid).to_owned())
            .collect::<Vec<_>>()
    };
    assert_eq!(uids(run.world()), uids(workspace.world()));
    let link = workspace
        .shared(&[], Cascade::Background, Schedule::Fair)
        .unwrap();
    assert_eq!(uids(open_link(&link).world()), uids(workspace.world()));
}

#[test]
fn consecutive_fixes_are_recomputed_and_exported() {
    let mut workspace = open_sample(Sample::STUCK);
    assert!(workspace.start_revision().is_none());
    let mut indexed = workspace.findings().unwrap().clone();
    for (title, resolved) in [
        ("example.com/backup", 1),
        ("broken.example.com", 3),
        ("cycle", 5),
        ("node-3", 7),
        ("Ghost", 8),
    ] {
        let after = fix(&mut workspace, &indexed.findings, title);
        assert_eq!(
            (after.resolved, after.findings.list().len()),
            (resolved, 22 - resolved),
            "{title}"
        );
        indexed = after.findings;
    }
    assert_exports_repeat(&workspace);
}

#[test]
fn finalizing_a_namespace_is_exported() {
    let namespace =
        br#"{"apiVersion": "v1", "kind": "Namespace", "spec": {"finalizers": ["example.com/token"]},
        "metadata": {"name": "a", "uid": "a", "deletionTimestamp": "2026-01-01T00:00:00Z"}}"#;
    let mut workspace = open(Inputs::one("dump", &namespace[..]));
    let indexed = workspace.findings().unwrap().clone();
    let after = fix(&mut workspace, &indexed.findings, "example.com/token");
    assert_eq!((after.resolved, after.findings.list().len()), (1, 0));
    assert_exports_repeat(&workspace);
}

#[test]
fn every_fix_of_the_stuck_sample_is_accepted_and_replayed_by_a_link() {
    let mut workspace = open_sample(Sample::STUCK);
    let indexed = workspace.findings().unwrap().clone();
    let causes = indexed.findings.causes(Lang::En).enumerate();
    let steps = causes.flat_map(|(index, cause)| (0..cause.steps.len()).map(move |step| (index, step)));
    let fixes: Vec<_> = steps
        .filter_map(|(cause, step)| indexed.findings.fix(cause, step))
        .collect();
    assert!(fixes.len() >= 5);
    for fix in fixes {
        workspace.end_run();
        workspace.apply(&fix).unwrap();
        play_to_end(&mut workspace);
        let shared = workspace
            .shared(&[], Cascade::Background, Schedule::Fair)
            .unwrap();
        assert_eq!(digest(&open_link(&shared)), digest(&workspace), "{fix:?}");
    }
}
