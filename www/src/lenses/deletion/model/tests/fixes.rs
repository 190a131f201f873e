use super::*;
use kubeloupe_core::sim::World;
use kubeloupe_formats::Source as File;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::diagnosis::internal::StepReport;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, read_scenario};

/// Plays the last step of the cause whose title contains `title`.
pub(super) fn fix(workspace: &mut Opened, findings: &Findings, title: &str) -> RevisedForecast {
    let (number, cause) = findings
        .causes(Lang::En)
        .enumerate()
        .find(|(_, cause)| cause.what.contains(title))
        .expect(title);
    let last_step = SimulatedFix::of(findings, number, &cause, cause.steps.len() - 1);
    workspace.apply(&last_step.unwrap());
    play_to_end(workspace);
    revise(workspace).unwrap()
}

/// Every step that can be simulated, with the title of its cause.
fn all_fixes(findings: &Findings) -> Vec<(String, StepReport, SimulatedFix)> {
    let mut fixes = Vec::new();
    for (index, cause) in findings.causes(Lang::En).enumerate() {
        for (step_index, step) in cause.steps.iter().enumerate() {
            let fix = SimulatedFix::of(findings, index, &cause, step_index);
            fixes.extend(fix.map(|fix| (cause.what.clone(), step.clone(), fix)));
        }
    }
    fixes
}

fn open_stuck_dump() -> Opened {
    let dump = include_bytes!("../../../../../../tests/dumps/stuck-cluster/everything.json");
    open(Inputs::one("everything.json", &dump[..]))
}

fn assert_exports_repeat(workspace: &mut Opened) {
    let text = workspace.export();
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
    let link = workspace.shared();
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
            (after.resolved, after.findings.as_ref().unwrap().list().len()),
            (resolved, 27 - resolved),
            "{title}"
        );
        indexed = after.findings.unwrap();
    }
    assert_exports_repeat(&mut workspace);
}

#[test]
fn finalizing_a_namespace_is_exported() {
    let namespace =
        br#"{"apiVersion": "v1", "kind": "Namespace", "spec": {"finalizers": ["example.com/token"]},
        "metadata": {"name": "a", "uid": "a", "deletionTimestamp": "2026-01-01T00:00:00Z"}}"#;
    let mut workspace = open(Inputs::one("dump", &namespace[..]));
    let indexed = workspace.findings().unwrap().clone();
    let after = fix(&mut workspace, &indexed.findings, "example.com/token");
    assert_eq!(
        (after.resolved, after.findings.as_ref().unwrap().list().len()),
        (1, 0)
    );
    assert_exports_repeat(&mut workspace);
}

#[test]
fn every_fix_shows_its_actor_and_what_remains_stuck_also_from_a_link() {
    let mut workspace = open_sample(Sample::STUCK);
    let fixes = all_fixes(&workspace.findings().unwrap().findings);
    let mut actors = std::collections::BTreeSet::new();
    for (title, step, fix) in fixes {
        workspace.start_over();
        workspace.apply(&fix);
        let position = workspace.run().unwrap().position();
        play_to_end(&mut workspace);
        let line = Totals::of(&revise(&workspace).unwrap().outcomes).line(Lang::En);
        assert!(
            line.contains("stuck") && !line.contains(" 0 stuck"),
            "{title}: {line}"
        );
        let shared = workspace.shared();
        let mut linked = open_link(&shared);
        assert_eq!(digest(&linked), digest(&workspace), "{fix:?}");
        for workspace in [&mut workspace, &mut linked] {
            let caption = narrate(&seek(workspace, position), Lang::En, false).text;
            let commands = workspace.equivalent_commands(&[], Cascade::Background);
            assert_eq!(
                commands.is_empty(),
                step.commands.is_empty(),
                "{title}: {commands:?}"
            );
            if step.commands.is_empty() {
                assert!(
                    !caption.contains("You ") || caption.starts_with("You repair API discovery"),
                    "{title}: {caption}"
                );
            }
            let restored = ["controller", "kubelet"]
                .into_iter()
                .find(|actor| step.what.starts_with("Restore") && step.what.contains(actor));
            assert_eq!(
                caption
                    .strip_prefix("The restored ")
                    .and_then(|rest| rest.split(' ').next()),
                restored,
                "{title}"
            );
            actors.insert(restored);
            let closing = narrate(&seek(workspace, usize::MAX), Lang::En, false).text;
            assert!(closing.contains("Terminating"), "{title}: {closing}");
            assert_eq!(
                closing.contains("Finished"),
                line.contains("elsewhere"),
                "{title}: {line} / {closing}"
            );
        }
        assert!(!workspace.export().contains("\"by\""));
    }
    assert_eq!(actors.len(), 3);
}

#[test]
fn a_fix_for_one_of_two_blockers_names_the_other() {
    let mut workspace = open_stuck_dump();
    let indexed = workspace.findings().unwrap().clone();
    let namespace = workspace
        .source()
        .catalog
        .find("Namespace", "", "team-x")
        .unwrap();
    let cause_index = indexed.findings.cause_of(indexed.of(namespace)[0]).unwrap();
    let cause = indexed.findings.causes(Lang::En).nth(cause_index).unwrap();
    workspace.apply(&SimulatedFix::of(&indexed.findings, cause_index, &cause, 1).unwrap());
    let closing = narrate(&simulate(&mut workspace, usize::MAX), Lang::En, false).text;
    assert!(
        closing.contains("Namespace team-x is stuck in Terminating. API discovery fails for "),
        "{closing}"
    );
    let totals = Totals::of(&revise(&workspace).unwrap().outcomes);
    assert_eq!(totals.line(Lang::En), "1 deleted, 1 stuck");
}
