//! Invariants that all advice must satisfy.

use kubeloupe_core::analyse::diagnosis::{Edit, Outcome};
use kubeloupe_core::object::{KindSource, Object};
use kubeloupe_core::sim::{Schedule, World};
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::diagnosis::internal::StepReport;
use kubeloupe_formats::forecast::Forecaster;
use kubeloupe_formats::text::Lang;
use std::collections::BTreeSet;

pub(crate) fn check(dump: &Forecaster, findings: &Findings) {
    let (report, text) = (findings.full_report(Lang::En), findings.text(Lang::En));
    let all_findings = &findings.diagnosis().findings;
    assert!(!report.to_json().contains("replace --force"), "{text}");
    let grouped_findings: BTreeSet<_> = report.causes.iter().flat_map(|cause| &cause.findings).collect();
    assert_eq!(
        grouped_findings.len(),
        all_findings.len(),
        "a finding has no cause: {text}"
    );
    assert!(
        all_findings
            .iter()
            .all(|finding| finding.outcome != Outcome::CannotVerify || finding.fixes.is_empty()),
        "{text}"
    );
    let mut fixes = report.report.findings.iter().flat_map(|finding| &finding.fixes);
    // Every fix lists its risks and the read-only commands to run first.
    assert!(
        fixes.all(|fix| !fix.confirm.is_empty() && !fix.risks.is_empty()),
        "{text}"
    );
    let stuck_causes = report.causes.iter().filter(|cause| cause.outcome == "stuck");
    assert!(
        stuck_causes.rev().is_sorted_by_key(|cause| cause.findings.len()),
        "{text}"
    );

    // The baseline is the simulation of the dump without any fix.
    let baseline = dump.run_baseline();
    for (cause_index, cause) in report.causes.iter().enumerate() {
        // The possible values of a step's `step` field, in the order in which they must appear.
        let step_order = ["confirm", "fix", "force"];
        assert!(
            cause
                .steps
                .is_sorted_by_key(|step| step_order.iter().position(|name| *name == step.step)),
            "{text}"
        );
        let is_read_only = |command: &String| {
            ["get", "describe", "api-resources"].contains(&command.split(' ').nth(1).unwrap())
                && !command.contains('|')
        };
        assert!(
            cause.steps[0].step == "confirm"
                && !cause.steps[0].commands.is_empty()
                && cause.steps[0].commands.iter().all(is_read_only),
            "{text}"
        );
        for (step_index, step) in cause.steps.iter().enumerate().skip(1) {
            for command in &step.commands {
                assert!(
                    cause.outcome != "cannot verify" && step.risk.is_some() && step.effects.is_some(),
                    "{text}"
                );
                let protection_finalizers = [
                    "kubernetes.io/pvc-protection",
                    "kubernetes.io/pv-protection",
                    "resource.kubernetes.io/delete-protection",
                ];
                assert!(
                    !protection_finalizers.iter().any(|name| command.contains(name)),
                    "{command}"
                );
                assert!(
                    command.starts_with("kubectl delete ")
                        || command.contains(r#"-p '[{"op":"test","path":"/metadata/uid""#),
                    "{command}"
                );
                assert!(
                    step.step == "force" || !command.contains("--force") && !command.contains("/finalizers/"),
                    "{command}"
                );
            }
            let Some(fix) = findings.fix(cause_index, step_index) else {
                continue;
            };
            for object in fix
                .edits
                .iter()
                .filter_map(Edit::object)
                .filter(|_| !step.commands.is_empty())
            {
                let (kind, names) = (dump.cluster().kinds.get(object.kind), &dump.cluster().names);
                let has_finding = all_findings
                    .iter()
                    .any(|finding| finding.object.key() == object.key() && finding.is_confirmed());
                let may_change_healthy_object =
                    ["claim-in-use", "job-retry", "webhook", "api-unavailable"].contains(&cause.id);
                assert!(
                    has_finding || may_change_healthy_object,
                    "a healthy object is changed: {text}"
                );
                // If a kind was inferred from its objects, its plural is a guess, which commands must not use.
                let plural = format!(" {}.", names.text(kind.resource));
                assert!(
                    kind.known_from != KindSource::Objects || !step.commands.concat().contains(&plural),
                    "{text}"
                );
            }
            // Apply the fix to the cluster as it was dumped, because a user may run it right away. The report itself
            // simulates most fixes only after the controllers have settled.
            let mut world = dump.world().clone();
            for action in fix.actions(&world) {
                world
                    .apply_silently(&action)
                    .expect("a client request can always be applied");
            }
            assert!(world.run_silently(Schedule::Fair, None, 1_000_000), "{text}");
            check_effects(dump, baseline.world(), &world, step, &text);
        }
    }
}

/// Checks that the step's reported effects match the difference between the worlds without and with the fix.
fn check_effects(dump: &Forecaster, baseline: &World, fixed_world: &World, step: &StepReport, text: &str) {
    let (effects, cluster) = (
        step.effects.as_ref().expect("the fix was simulated"),
        dump.cluster(),
    );
    // The progress of an object's deletion: 0 is not deleted, 1 is terminating, and 2 is gone.
    let deletion_progress = |world: &World, object: &Object| {
        let stored = world
            .api()
            .get(&object.key())
            .filter(|current| current.meta.uid == object.meta.uid);
        stored.map_or(2, |current| u8::from(current.meta.is_deleting()))
    };
    for object in dump.objects() {
        let [kind, namespace, name] = [
            cluster.kinds.get(object.kind).kind,
            object.meta.namespace,
            object.meta.name,
        ]
        .map(|part| cluster.names.text(part));
        let name = format!("{kind} {namespace}/{name}").replace(" /", " ");
        // `frees` lists the stuck objects that the step removes, and `what` is the step's description.
        if effects.frees.contains(&name) {
            assert_eq!(
                deletion_progress(fixed_world, object),
                2,
                "{name} is not removed by `{}`: {text}",
                step.what
            );
        } else if deletion_progress(fixed_world, object) > deletion_progress(baseline, object) {
            assert!(
                effects.deletes.contains(&name),
                "{name} is missing from the reported deletions of `{}`: {text}",
                step.what
            );
        }
    }
}
