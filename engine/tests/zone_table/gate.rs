//! What fails a pipeline.

use super::*;
use crate::scheduler::{ZONE, workload};
use kubeloupe_engine::zone_table::{Condition, Gate};
use serde_json::json;

fn gate(conditions: &[Condition], accepted: &[&str], baseline: &Value) -> Gate {
    let mut gate = Gate::new(
        conditions.to_vec(),
        Vec::from_iter(accepted.iter().map(|&name| name.into())),
    );
    let (name, text) = ("baseline.json", baseline.to_string());
    gate.read_baseline(Source {
        name,
        bytes: text.as_bytes(),
    })
    .unwrap();
    gate
}

#[test]
fn baseline_lets_pass_only_rows_that_meet_no_new_condition() {
    let single = |name| workload("Deployment", name, 1, "");
    let baseline = report(&table(&["same", "better", "worse", "excused"].map(single)), false);
    let pinned = |name| {
        workload(
            "Deployment",
            name,
            1,
            &format!("nodeSelector: {{{ZONE}: zone-a}}"),
        )
    };
    let better = workload("Deployment", "better", 3, "");
    let table = table(&[
        single("same"),
        better,
        pinned("worse"),
        pinned("excused"),
        single("new"),
    ]);
    let options = ReportOptions {
        gate: gate(&[Condition::Unsafe], &["deployment/exc*", "absent"], &baseline),
        ..ReportOptions::default()
    };
    let report = serde_json::to_value(table.report(&options, En)).unwrap();
    assert_eq!(
        json!(["same", "better", "worse", "excused", "new"].map(|name| &entry(&report, name)["gate"])),
        json!(["unchanged", "unchanged", "failed", "accepted", "failed"])
    );
    let [failure] = &options.gate.failures(&table, En)[..] else {
        panic!()
    };
    assert!(
        failure.contains("met by deployment/default/worse, deployment/default/new."),
        "{failure}"
    );
    assert_eq!(
        options.gate.warnings(&table, En),
        ["--accept absent matches no workload."]
    );
    for printed in [table.text(&options, En), table.markdown(&options, En)] {
        assert!(
            ["[accepted]", "[unchanged]", "[fails]"]
                .iter()
                .all(|mark| printed.contains(mark)),
            "{printed}"
        );
    }
}

#[test]
fn unread_input_always_fails_and_is_no_workload() {
    let safe = workload("Deployment", "web", 3, &spread("web", HONORED));
    let table = table_of_text(&format!("{safe}\n---\nkind: Deployment\n  spec: [\n")).unwrap();
    let report = report(&table, false);
    assert_eq!(
        (table.rows.len(), report["unread"].as_array().unwrap().len()),
        (1, 1)
    );
    assert_eq!(
        gate(&[Condition::Outage], &["*"], &report)
            .failures(&table, En)
            .len(),
        1
    );
    assert!(Gate::default().failures(&table, En).is_empty());
}

#[test]
fn other_json_is_no_baseline() {
    for text in [
        "{}",
        r#"{"zones": [], "workloads": [{"ref": "Deployment default/web"}]}"#,
    ] {
        let error = Gate::default().read_baseline(Source {
            name: "old.json",
            bytes: text.as_bytes(),
        });
        assert_eq!(error, Err(TableError::NoBaseline("old.json".into())));
    }
}

#[test]
fn report_has_sources_and_diffs_and_counts_its_assumptions() {
    let table = table_of_text(&format!(
        "# Source: shop/templates/web.yaml\n{}",
        kubeloupe_engine::yaml::to_yaml(&workload("Deployment", "web", 1, ""))
    ))
    .unwrap();
    let offer = |column| run_to_completion(table.offer(0, column, &mut WorkBudget::default()));
    let options = ReportOptions {
        offers: vec![Column::ALL.map(offer)],
        ..ReportOptions::default()
    };
    expect_test::expect![[r#"
        The only workload can go down when a zone fails
        1 goes down during an upgrade.

        web: Deployment, 1 Pod
          shop/templates/web.yaml
          A zone fails: Down for about 6 minutes
            Its only Pod is in one zone. Kubernetes tolerates a failed node for 5 min.
            If it can run twice, add a replica in another zone.
            Simulated result: Stays up. A further Pod needs room. The change starts a rollout. A strict spread can leave Pods Pending when a zone is full. If web can run twice, change this:
              - replicas: 1
              + replicas: 2
              + topologySpreadConstraints:
              + - maxSkew: 1
              +   topologyKey: topology.kubernetes.io/zone
              +   whenUnsatisfiable: DoNotSchedule
              +   nodeTaintsPolicy: Honor
              +   matchLabelKeys:
              +   - pod-template-hash
              +   labelSelector:
              +     matchLabels:
              +       app: web
              kubectl patch deployment web -n default --type merge -p '{"spec":{"replicas":2,"template":{"spec":{"topologySpreadConstraints":[{"labelSelector":{"matchLabels":{"app":"web"}},"matchLabelKeys":["pod-template-hash"],"maxSkew":1,"nodeTaintsPolicy":"Honor","topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule"}]}}}}'
          Nodes are upgraded: Down while its Pod restarts
            It has only one Pod.
            If two copies can run at once, add a replica and a budget.
            Simulated upgrade: Stays up. A further Pod needs room. During an upgrade, one Pod at a time is missing, and each drain waits for its replacement. If web can run twice, change this:
              - replicas: 1
              + replicas: 2
              + ---
              + apiVersion: policy/v1
              + kind: PodDisruptionBudget
              + metadata:
              +   name: web
              +   namespace: default
              + spec:
              +   maxUnavailable: 1
              +   selector:
              +     matchLabels:
              +       app: web
              kubectl patch deployment web -n default --type merge -p '{"spec":{"replicas":2}}'
              kubectl create pdb web -n default --selector app=web --max-unavailable 1

        The results rest on 4 assumptions. To list them, add `--assumptions`."#]].assert_eq(&table.text(&options, En));
}

#[test]
fn budget_or_autoscaler_that_a_cluster_refuses_fails() {
    for refused in [
        budget("web", "minAvailable: 1, maxUnavailable: 1"),
        autoscaler("web", 5, 3),
    ] {
        let table = table(&[workload("Deployment", "web", 3, &spread("web", HONORED)), refused]);
        assert_eq!(
            Gate::new(vec![Condition::Outage], Vec::new())
                .failures(&table, En)
                .len(),
            1
        );
    }
}
