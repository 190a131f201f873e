use super::tests::{followed, open, opened};
use super::workspace::Workspace;
use super::{Inputs, RevisedForecast, scenario};
use crate::cluster::Sample;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::{Schedule, World};
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::scenario::{RunOptions, ScenarioRun, read_scenario, with_actions};
use kubeloupe_formats::text::Lang;

/// Plays the last step of the cause whose title contains `title`.
fn fix(session: &mut Workspace, findings: &Findings, title: &str) -> RevisedForecast {
    let (number, cause) = findings
        .causes(Lang::En)
        .enumerate()
        .find(|(_, cause)| cause.what.contains(title))
        .expect(title);
    session
        .apply(&findings.fix(number, cause.steps.len() - 1).unwrap())
        .unwrap();
    session.play(|player| {
        while !player.run_ahead(Schedule::Fair, 64).unwrap() {}
        player.seek(usize::MAX).unwrap();
    });
    let mut run = session.aftermath().unwrap();
    std::iter::repeat_with(|| run.advance(session, 64))
        .flatten()
        .next()
        .unwrap()
}

fn assert_exports_repeat(session: &Workspace) {
    let text = scenario(session.source(), &[], Cascade::Background).to_string();
    let text = with_actions(
        Source {
            name: "export",
            bytes: text.as_bytes(),
        },
        session.applied(),
    )
    .unwrap()
    .to_string();
    let exported = read_scenario(
        Source {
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
    assert_eq!(uids(run.world()), uids(session.world()));
    let link = session.shared(&[], Cascade::Background, Schedule::Fair).unwrap();
    assert_eq!(uids(followed(&link).world()), uids(session.world()));
}

#[test]
fn consecutive_fixes_are_recomputed_and_exported() {
    let mut session = opened(Sample::STUCK);
    assert!(session.aftermath().is_none());
    let mut diagnosed = session.diagnosed().unwrap().clone();
    for (title, resolved) in [
        ("example.com/backup", 1),
        ("broken.example.com", 3),
        ("cycle", 5),
        ("node-3", 7),
        ("Ghost", 8),
    ] {
        let after = fix(&mut session, &diagnosed.findings, title);
        assert_eq!(
            (after.resolved, after.diagnosed.list().len()),
            (resolved, 22 - resolved),
            "{title}"
        );
        diagnosed = after.diagnosed;
    }
    assert_exports_repeat(&session);
}

#[test]
fn finalizing_a_namespace_is_exported() {
    let namespace =
        br#"{"apiVersion": "v1", "kind": "Namespace", "spec": {"finalizers": ["example.com/token"]},
        "metadata": {"name": "a", "uid": "a", "deletionTimestamp": "2026-01-01T00:00:00Z"}}"#;
    let mut session = open(Inputs::one("dump", &namespace[..]));
    let diagnosed = session.diagnosed().unwrap().clone();
    let after = fix(&mut session, &diagnosed.findings, "example.com/token");
    assert_eq!((after.resolved, after.diagnosed.list().len()), (1, 0));
    assert_exports_repeat(&session);
}

#[test]
fn no_view_calls_a_recent_deletion_stuck() {
    use kubeloupe_core::analyse::{Fate, ImpactRun};
    let dump = include_bytes!("../../../tests/dumps/stuck-states/mid-deletion-8s.json.gz");
    let session = open(Inputs::one("dump", &dump[..]));
    let mut run = ImpactRun::new(session.forecast(&[], Cascade::Background));
    let answer = std::iter::repeat_with(|| session.advance(&mut run, 64))
        .flatten()
        .next()
        .unwrap();
    let fates: Vec<Fate> = answer
        .impact
        .forecast
        .verdicts
        .iter()
        .map(|verdict| verdict.fate)
        .collect();
    assert!(fates.contains(&Fate::Deleting) && !fates.contains(&Fate::Stuck));
}
