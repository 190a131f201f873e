//! The table of zones.

use super::zones::{WEB, manifests, sample};
use super::*;
use kubeloupe_engine::zone_table::{Column, Outcome, ReportOptions};
use kubeloupe_formats::survival::Severity;
use kubeloupe_formats::survival::format_rounded_wait;

fn single_replica() -> NodesState {
    with_table(&WEB.replace("replicas: 3", "replicas: 1"))
}

fn with_table(manifests: &str) -> NodesState {
    opened_setup(Setup::opened(Start::of_manifests(manifests, true).unwrap(), true))
}

/// A Deployment with one replica, and with further fields of its Pod and its container.
fn deployment(name: &str, pod: &str, container: &str) -> String {
    format!(
        "---\n{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: {name}}}, spec: {{selector: {{matchLabels: {{app: {name}}}}},
        template: {{metadata: {{labels: {{app: {name}}}}}, spec: {{containers: [{{name: a, image: a, {container}}}], {pod}}}}}}}}}\n"
    )
}

fn tolerates(seconds: u32) -> String {
    format!(
        "tolerations: [{{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: {seconds}}}]"
    )
}

fn starts_in(seconds: u32) -> String {
    format!("readinessProbe: {{httpGet: {{path: /, port: 80}}, initialDelaySeconds: {seconds}}}")
}

fn outcome(state: &NodesState) -> Option<Outcome> {
    Some(state.current_table()?.rows[0].outcome(Column::Zone))
}

#[test]
fn only_new_files_open_with_the_table_and_others_can_ask_for_it() {
    assert_eq!(outcome(&single_replica()), Some(Outcome::Interrupted));
    for state in [manifests(WEB), sample()] {
        assert!(state.offers_table() && !state.shows_table());
        assert!(outcome(&state.then(|state| state.set_shows_table(true))).is_some());
    }
}

#[test]
fn watch_fails_the_worst_zone_and_there_is_a_way_back() {
    let watched = single_replica().then(|state| state.watch(0, Column::Zone));
    assert!(!watched.shows_table());
    assert_eq!(watched.totals(), [4, 4, 1]);
    let back = watched.then(|state| state.set_shows_table(true));
    assert_eq!(
        (outcome(&back), back.totals()),
        (Some(Outcome::Interrupted), [0; 3])
    );
}

#[test]
fn tried_patch_changes_the_table_and_can_be_undone() {
    let state = single_replica();
    let web = state.current_table().unwrap().rows[0].object.clone();
    let tried = state
        .then(|state| state.table.selected = Some(web))
        .then(NodesState::try_patch);
    assert_eq!(outcome(&tried), Some(Outcome::Safe));
    assert!(
        tried
            .current_table()
            .unwrap()
            .markdown(&ReportOptions::default(), Lang::En)
            .contains("your changes")
    );
    assert_eq!(outcome(&tried.then(NodesState::undo)), Some(Outcome::Interrupted));
}

#[test]
fn watch_agrees_with_every_row_of_the_table() {
    let in_one_zone = "nodeSelector: {topology.kubernetes.io/zone: zone-a}";
    let beside = |seconds| format!("{}, {in_one_zone}", tolerates(seconds));
    let applications = [
        (
            deployment("login", "", &starts_in(300)) + "---" + WEB,
            "Down for about 11 minutes",
        ),
        (
            deployment("slow", &tolerates(900), &starts_in(480)),
            "Down for about 24 minutes",
        ),
        (
            deployment("patient", &tolerates(10_800), ""),
            "Down for about 181 minutes",
        ),
        // A toleration that outlasts every run does not hide the others.
        (
            deployment("late", &beside(200_000), "") + &deployment("early", &tolerates(1_800), ""),
            "Down for about 31 minutes",
        ),
        (
            include_str!("../../../../../../docs/examples/shop.yaml").to_owned(),
            "Down for about 6 minutes",
        ),
    ];
    for (manifests, expected) in applications {
        let state = with_table(&manifests);
        let table = state.current_table().expect(&manifests);
        let results = Vec::from_iter(
            table
                .rows
                .iter()
                .map(|row| row.cell(Column::Zone, 1, Lang::En).result),
        );
        assert!(results.iter().any(|result| result == expected), "{results:?}");
        for (index, row) in table
            .rows
            .iter()
            .enumerate()
            .filter(|(_, row)| row.zone().is_some())
        {
            let watched = state.then(|state| state.watch(index, Column::Zone));
            let verdict = watched.shown().history.verdict_of(&row.object).unwrap();
            let outcome = match verdict.severity {
                Severity::Down => Outcome::Down,
                Severity::Interrupted => Outcome::Interrupted,
                Severity::Degraded => Outcome::Degraded,
                _ => Outcome::Safe,
            };
            let sentence = verdict.sentence(Lang::En);
            match row.outcome(Column::Zone) {
                Outcome::Unprotected => assert_eq!(outcome, Outcome::Safe, "{sentence}"),
                other => assert_eq!(outcome, other, "{sentence}"),
            }
            if outcome == Outcome::Interrupted {
                let time = format_rounded_wait(Lang::En, verdict.down_for());
                assert!(results[index].ends_with(&time), "{sentence}");
            }
        }
    }
}

#[test]
fn the_way_back_keeps_every_action_but_the_disruptions() {
    let scale =
        json!({ "scale": { "kind": "Deployment", "namespace": "default", "name": "web", "replicas": 3 } });
    let patch_node =
        |field: &str, value| json!({ "patch": { "kind": "Node", "name": "zone-b-01", field: value } });
    let label = patch_node("metadata", json!({ "labels": { "disk": "fast" } }));
    let cordon = patch_node("spec", json!({ "unschedulable": true }));
    let changed = single_replica()
        .then(|state| state.toggle_drain(0))
        .then(|state| {
            state.jump_to(at(60));
            state.add_requests(vec![label.clone()]);
        })
        .then(|state| state.add_requests(vec![cordon, scale.clone()]));
    let back = changed.then(|state| state.set_shows_table(true));
    let kept = back
        .document()
        .actions
        .iter()
        .flat_map(|action| action.requests());
    assert_eq!(Vec::from_iter(kept), [&label, &scale]);
    let table = back.current_table().unwrap();
    assert_eq!((table.rows[0].wanted, back.cursor()), (3, table.time()));
    assert_eq!(
        back.after(NodesState::undo).document().actions,
        changed.document().actions
    );
}

#[test]
fn replicas_can_be_changed_after_a_patch() {
    let state = single_replica();
    let web = state.current_table().unwrap().rows[0].object.clone();
    let tried = state
        .then(|state| state.table.selected = Some(web.clone()))
        .then(NodesState::try_patch);
    assert_eq!(tried.written_workload(&web).unwrap().replicas, Some(2));
    let scaled = tried.then(|state| state.set_replicas(&web, 5));
    assert_eq!(scaled.current_table().unwrap().rows[0].wanted, 5);
}

#[test]
fn watch_plays_the_upgrade_with_the_results_of_the_table() {
    const BUDGET: &str = "---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: held}, spec: {minAvailable: 1, selector: {matchLabels: {app: held}}}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a},
  spec: {minReplicas: 1, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
";
    let state =
        with_table(&(deployment("held", "", "") + &deployment("cart", "", "") + BUDGET + "---" + WEB));
    let table = state.current_table().unwrap();
    let watched = state.then(|state| state.watch(0, Column::Upgrade));
    assert!(!watched.shows_table() && watched.skipped.is_empty());
    let headline = crate::lenses::nodes::text::headline(Lang::En, &watched.shown().history);
    assert!(
        headline.starts_with("Outcome: 1 node not drained, "),
        "{headline}"
    );
    let results = table.rows.iter().map(|row| {
        let verdict = watched.shown().history.verdict_of(&row.object).unwrap();
        (
            row.object.name.as_str(),
            row.outcome(Column::Upgrade),
            verdict.severity,
        )
    });
    assert_eq!(
        Vec::from_iter(results),
        [
            ("cart", Outcome::Interrupted, Severity::Interrupted),
            ("web", Outcome::Interrupted, Severity::Interrupted),
            ("held", Outcome::Blocked, Severity::Unaffected),
        ]
    );
    for back in [
        watched.then(|state| state.set_shows_table(true)),
        watched.then(NodesState::undo),
    ] {
        assert!(back.document().actions.is_empty() && back.current_table().is_some());
    }
}
