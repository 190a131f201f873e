//! The suggested action makes the runs differ in any application, and the texts name what differs.

use super::*;
use crate::cluster::Sample;
use crate::lenses::deletion::model::read_state;
use kubeloupe_engine::document::Operation;
use kubeloupe_engine::lenses::code::LineMove;
use kubeloupe_engine::lenses::expectations::{comparison_steps, outcome};
use kubeloupe_figures::figure::{ExpectationsPicture, Viewport};
use serde_json::{Value, json};

fn first_sample(minor: u32) -> Editor<Setup> {
    Editor::new(Document::new(Setup::new(
        Start::of_sample(Sample::BASIC, minor).unwrap(),
    )))
}

/// Follows the suggestion, and checks that only the second run has too many Pods at the step that is then shown.
fn suggest(lens: &mut Compared) {
    let Compared {
        comparison, editor, ..
    } = lens;
    assert!(comparison.suggestion.is_some());
    comparison.act_on_suggestion(editor, En);
    comparison
        .follow(&editor.document().actions, editor.moment)
        .unwrap();
    comparison.show_surplus().unwrap();
    finish(comparison);
    let [with, without] = [0, 1].map(|run| comparison.scenes()[run].replica_sets[0].counts);
    assert!(
        with.stored == with.desired && without.stored > with.stored,
        "{with:?} {without:?}"
    );
    assert_eq!(comparison.suggestion, None);
}

fn picture_text(lens: &Compared) -> String {
    let picture = ExpectationsPicture {
        viewport: Viewport {
            width: 960.0,
            height: Some(520.0),
            interactive: true,
        },
        lang: En,
        min_replica_sets: 1,
    };
    serde_json::to_string(&picture.draw(lens.scenes())).unwrap()
}

#[test]
fn next_makes_the_runs_of_the_first_sample_differ_and_both_end() {
    let mut lens = Compared::new(first_sample(37));
    assert!(lens.next_suggests());
    suggest(&mut lens);
    assert_export_matches(&mut lens);
    assert_eq!(stored(&lens), [5, 5]);
    undo(&mut lens);
    assert!(lens.editor.document().actions.is_empty());
}

#[test]
fn suggestion_works_after_those_of_the_other_lenses() {
    let web = |mut fields: Value| {
        (fields["kind"], fields["namespace"], fields["name"]) =
            ("Deployment".into(), "shop".into(), "web".into());
        fields
    };
    let containers = json!([{ "name": "web", "image": "web:next" }]);
    let image = json!({ "patch": web(json!({ "type": "strategic", "spec": { "template": { "spec": { "containers": containers } } } })) });
    let (failure, deletion) = (
        json!({ "fault": { "zoneOutage": { "zone": "zone-a" } } }),
        json!({ "delete": web(json!({})) }),
    );
    for requests in [
        vec![&deletion],
        vec![&failure],
        vec![&image],
        vec![&failure, &image],
        vec![&image, &failure],
        vec![&deletion, &failure],
    ] {
        let mut editor = first_sample(37);
        for (second, &request) in (0..).zip(&requests) {
            editor.act_at(
                RunMoment::after(Time::from_secs(second)),
                Operation::Requests(vec![request.clone()]),
            );
        }
        let mut lens = Compared::new(editor);
        assert!(
            lens.session.first_error().is_none(),
            "{:?}",
            lens.session.first_error()
        );
        assert!(
            lens.suggestion.is_some(),
            "{requests:?}: {}",
            conclusion(&lens.session, En)
        );
        suggest(&mut lens);
    }
}

#[test]
fn suggestion_works_in_a_whole_and_in_a_partial_dump() {
    for is_partial in [false, true] {
        let mut inputs = Inputs::of_sample(Sample::SHOP);
        inputs.controllers.take_if(|_| is_partial);
        let setup = Setup::new(Start::Observed(read_state(inputs).into()));
        assert_eq!(setup.is_partial(), is_partial);
        suggest(&mut Compared::new(Editor::new(Document::new(setup))));
    }
}

#[test]
fn suggestion_avoids_a_workload_whose_quota_is_used_up() {
    let application = |limit: u32| {
        let deployment = |namespace: &str| {
            let template = json!({ "metadata": { "labels": { "app": "a" } }, "spec": { "containers": [{ "name": "a", "image": "a:1" }] } });
            json!({
                "apiVersion": "apps/v1", "kind": "Deployment", "metadata": { "namespace": namespace, "name": namespace },
                "spec": { "replicas": 2, "selector": { "matchLabels": { "app": "a" } }, "template": template },
            })
        };
        let quota = json!({
            "apiVersion": "v1", "kind": "ResourceQuota", "metadata": { "namespace": "first", "name": "pods" },
            "spec": { "hard": { "pods": limit.to_string() } },
        });
        let list = json!({ "apiVersion": "v1", "kind": "List", "items": [deployment("first"), quota, deployment("second")] });
        Compared::new(Editor::new(Document::new(Setup::new(
            Start::of_manifests(&list.to_string(), true).unwrap(),
        ))))
    };
    for (limit, expected) in [(9, "first to 5"), (4, "first to 3"), (2, "second to 5")] {
        let mut lens = application(limit);
        let text = lens.suggestion.as_ref().unwrap().describe("next", En);
        assert!(text.contains(expected), "{limit}: {text}");
        suggest(&mut lens);
    }
}

#[test]
fn texts_name_the_stale_cache_check_whenever_the_runs_differ_in_it() {
    for (minor, consistency, note) in [
        (37, None, "and the stale cache check of Kubernetes 1.37"),
        (37, Some(false), "Kubernetes 1.37, stale cache check off"),
        (35, None, "Kubernetes 1.35"),
    ] {
        let mut editor = first_sample(minor);
        editor.edit_all_versions(|setup| setup.settings.expectations.consistency = consistency);
        let mut lens = Compared::new(editor);
        suggest(&mut lens);
        assert!(picture_text(&lens).contains(note), "{note}");
        let (session, differs) = (&lens.session, minor == 37 && consistency.is_none());
        assert_eq!(
            conclusion(session, En).contains("stale cache check of Kubernetes 1.37"),
            differs
        );
        assert_eq!(outcome(session, En).contains("with expectations"), !differs);
        assert_eq!(
            comparison_steps(session)[0]
                .title(En)
                .contains("Without expectations"),
            !differs
        );
    }
}

#[test]
fn plus_changes_the_number_before_the_deployment_controller_runs() {
    let mut lens = authored("tree: Deployment/web replicas=41");
    let set = lens.scenes()[0].replica_sets[0].name.clone();
    assert!(!picture_text(&lens).contains("\"42\""));
    let more = lens.scale(&set, |count| count + 1).unwrap();
    act(&mut lens, more);
    assert_eq!(lens.scenes()[0].replica_sets[0].counts.desired, 41);
    assert!(picture_text(&lens).contains("\"42\""));
}

#[test]
fn plus_on_an_old_replica_set_adds_to_the_replicas_of_its_deployment() {
    let mut lens = Compared::new(first_sample(37));
    run_command(&mut lens, "kubectl set image deployment/web web=web:2");
    lens.seek(usize::MAX, false).unwrap();
    assert_eq!(
        lens.scale("web-1", |count| count + 1),
        Some(MenuAction::ScaleDeployment("web".into(), 3))
    );
}

#[test]
fn lines_lead_from_the_creations_to_the_sync_that_waits() {
    let mut lens = Compared::new(first_sample(35));
    suggest(&mut lens);
    lens.seek(0, false).unwrap();
    let mut lines = Vec::new();
    while lens.move_line(LineMove::Forward).unwrap() {
        lines.push(lens.motion.line.as_ref().unwrap().0.visit().line.id);
    }
    let last = |id| lines.iter().rposition(|&line| line == id).unwrap();
    assert!(
        [
            "manage-expect-add",
            "manage-create",
            "sync-waiting",
            "sync-fulfilled"
        ]
        .map(last)
        .is_sorted()
    );
    let mut back_count = 0;
    while lens.move_line(LineMove::Back).unwrap() {
        back_count += 1;
    }
    assert_eq!(back_count + 1, lines.len());
}
