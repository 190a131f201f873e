//! A forecast and a run of the same dump agree, and no result depends on when the controllers start.

use super::recorded::outcome_lines;
use super::*;
use crate::support::sample;
use kubeloupe_formats::forecast::internal::parse_cascade;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, Scenario, read_scenario};
use kubeloupe_formats::text::Lang;

fn scenario_of(dump: &[u8], deletion: Value) -> Scenario {
    let file = json!({
        "kubeloupe": "v2", "kubernetes": "1.34", "snapshot": true, "files": ["dump"], "actions": [{ "delete": deletion }],
    });
    let text = file.to_string();
    let source = Source {
        name: "scenario.json",
        bytes: text.as_bytes(),
    };
    read_scenario(source, &mut |_| Ok(dump.to_vec()), Limits::default()).expect("a valid scenario")
}

fn result_of(scenario: &Scenario) -> Value {
    let mut run = ScenarioRun::new(scenario, RunOptions::default());
    run.advance(u64::MAX);
    serde_json::from_str(&run.report().to_json()).expect("JSON")
}

#[test]
fn a_replacement_for_a_cordoned_zone_is_unschedulable_in_both() {
    let (dump, name) = (read_data("forecasts/cordoned-zone.json"), "web-5d8f7c9b64-p2");
    let result = result_of(&scenario_of(
        &dump,
        json!({ "kind": "Pod", "namespace": "shop", "name": name }),
    ));
    let [pending] = json_list(&result["pendingPods"]) else {
        panic!("{result}")
    };
    assert_eq!(pending["reason"], "unschedulable");

    let report =
        analyse_deletion(&load_dump(&dump), &format!("pod/{name}"), &[Cascade::Background]).text(Lang::En);
    let sentence = format!(
        "The new {} stays Pending: it would break its topology spread",
        text(&pending["ref"])
    );
    assert!(report.contains(&sentence), "{report}");
    assert!(!report.contains("constraints between pods"), "{report}");
}

#[test]
fn a_run_has_the_outcome_of_its_forecast_whenever_the_controllers_start() {
    let (forecaster, objects) = (full_cluster(), read_full_cluster_file("everything"));
    let (dump, recording) = (objects.to_string(), read_full_cluster_file("outcomes"));
    for deletion in sample(json_list(&recording["deletions"]), 8) {
        let (target, policy) = (text(&deletion["delete"]), text(&deletion["cascade"]));
        let forecast = forecast_with(
            &forecaster,
            target,
            parse_cascade(Some(policy)).expect("a policy")[0],
        );
        let expected = outcome_lines(&forecast["objects"], &Value::Null);

        let key = forecaster.resolve_target(target, None).expect(target);
        let uid = forecaster
            .cluster()
            .names
            .text(forecaster.world().api().get(&key).expect(target).meta.uid);
        let object = json_list(&objects["items"])
            .iter()
            .find(|object| object["metadata"]["uid"] == uid)
            .expect(target);
        let mut scenario = scenario_of(
            dump.as_bytes(),
            json!({
                "apiVersion": object["apiVersion"], "kind": object["kind"],
                "namespace": object["metadata"]["namespace"], "name": object["metadata"]["name"],
                "propagationPolicy": policy[..1].to_uppercase() + &policy[1..],
            }),
        );
        for starts_at_once in [false, true] {
            scenario.config.nodes.found_running = starts_at_once;
            scenario.config.has_started_revisions = starts_at_once;
            let mut lines = outcome_lines(&result_of(&scenario)["objects"], &Value::Null);
            // A run also lists what the collector has examined and left alone.
            lines.retain(|line| !line.starts_with("kept"));
            let [extra, missing] = [(&lines, &expected), (&expected, &lines)]
                .map(|(own, others)| Vec::from_iter(own.iter().filter(|line| !others.contains(line))));
            assert!(
                lines == expected,
                "{target} {policy} {starts_at_once}: {extra:?} instead of {missing:?}"
            );
        }
    }
}

#[test]
fn an_outage_in_a_dump_continues_whenever_the_controllers_start() {
    let node = |name, status, taints| {
        json!({
            "apiVersion": "v1", "kind": "Node", "metadata": { "name": name, "uid": name }, "spec": { "taints": taints },
            "status": { "conditions": [{ "type": "Ready", "status": status, "lastHeartbeatTime": "2026-03-09T14:00:00Z" }] },
        })
    };
    let taint = json!({ "key": "node.kubernetes.io/unreachable", "effect": "NoExecute", "timeAdded": "2026-03-09T14:00:00Z" });
    let pod = json!({
        "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "a", "namespace": "shop", "uid": "a" },
        "spec": { "nodeName": "down" }, "status": { "phase": "Running" },
    });
    let dump = json!({ "kind": "List", "items": [node("up", "True", json!([])), node("down", "Unknown", json!([taint])), pod] });
    let mut scenario = scenario_of(
        dump.to_string().as_bytes(),
        json!({ "kind": "Node", "name": "absent" }),
    );
    scenario.until = kubeloupe_formats::scenario::Until::Time(kubeloupe_core::object::Time::from_secs(600));
    for starts_at_once in [false, true] {
        scenario.config.nodes.found_running = starts_at_once;
        let result = result_of(&scenario);
        let pod = json_list(&result["objects"])
            .iter()
            .find(|object| object["ref"] == "Pod shop/a");
        assert_eq!(
            pod.map(|pod| text(&pod["fate"])),
            Some("stuck"),
            "{starts_at_once}: {result}"
        );
    }
}
