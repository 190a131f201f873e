//! The prompt in a challenge: its editor, the commands that take time, and what it shows of the cluster.

use crate::challenge_routes::start_built_in;
use crate::lesson_challenges::play;
use crate::lesson_scenes::{array_items, plain_text};
use kubeloupe_figures::lesson::Exercise;
use serde_json::Value;

fn output(exercise: &mut Exercise, input: &str) -> String {
    let output = &play(exercise, &[input])["output"];
    let notes = array_items(&output["notes"]).filter_map(Value::as_str);
    Vec::from_iter(output["text"].as_str().into_iter().chain(notes)).join("\n")
}

#[test]
fn an_invalid_edit_keeps_its_text_and_names_the_line() {
    let mut exercise = start_built_in("incidents/checkout");
    let opened = play(&mut exercise, &["kubectl edit deploy checkout"]);
    let text = opened["output"]["editor"]["text"].as_str().unwrap();
    let line = text.lines().position(|line| line == "  replicas: 3").unwrap() + 1;
    for invalid in ["replicas: -3", "replicas: many", "replicas: 3: 4"] {
        let edited = text.replacen("replicas: 3", invalid, 1);
        let turn = play(
            &mut exercise,
            &[&format!("kubectl edit deploy checkout\n{edited}")],
        );
        let output = &turn["output"];
        assert_eq!(
            (&output["editor"]["text"], &output["editor"]["line"]),
            (&edited.into(), &line.into()),
            "{output}"
        );
        assert!(
            output["notes"].to_string().contains(&format!("line {line}")) && turn["canUndo"] == false,
            "{output}"
        );
    }
    let edited = text.replace("      tolerations:\n      - operator: Exists\n", "");
    assert_eq!(
        output(&mut exercise, &format!("kubectl edit deploy checkout\n{edited}")),
        "deployment.apps/checkout edited"
    );
    let status = output(&mut exercise, "kubectl rollout status deploy/checkout");
    assert!(
        status.starts_with("Waiting for") && status.ends_with("successfully rolled out"),
        "{status}"
    );
    assert_eq!(play(&mut exercise, &["wait"])["solved"], true);
}

#[test]
fn pasted_documents_keep_their_line_numbers_but_no_secret_values() {
    let mut exercise = start_built_in("incidents/wiki");
    let text = "apiVersion: v1\nkind: Secret\nmetadata: { name: a }\nstringData: { key: hunter2 }\n---\n\
        apiVersion: apps/v1\nkind: ReplicaSet\nmetadata: { name: b }\nspec:\n  replicas: -1\n";
    let result = output(
        &mut exercise,
        &format!("cat <<'EOF' | kubectl apply -f -\n{text}EOF\n"),
    );
    assert!(
        result.starts_with("secret/a created\nThe ReplicaSet \"b\" is invalid")
            && result.ends_with("on line 10."),
        "{result}"
    );
    assert!(exercise.scenario().contains("\"stringData\"") && !exercise.scenario().contains("hunter2"));
}

#[test]
fn delete_waits_unless_the_object_never_goes() {
    let mut exercise = start_built_in("incidents/archive");
    let mut seconds_after = |input: &str| {
        exercise.reset();
        let turn = play(&mut exercise, &[input]);
        (
            turn["seconds"].as_f64().unwrap() - 300.0,
            turn["output"]["notes"].to_string().contains("would wait forever"),
        )
    };
    assert_eq!(seconds_after("kubectl delete pod toolbox"), (6.0, false));
    assert_eq!(
        seconds_after("kubectl delete pod toolbox --wait=false"),
        (1.0, false)
    );
    assert_eq!(seconds_after("kubectl delete pvc small"), (1.0, true));
    assert_eq!(
        seconds_after("kubectl delete pvc small --timeout=20s"),
        (21.0, false)
    );
    assert_eq!(
        seconds_after("kubectl delete pod toolbox --dry-run=server"),
        (0.0, false)
    );
}

#[test]
fn a_watch_sees_the_later_actions_of_the_scenario() {
    let mut exercise = start_built_in("incidents/import");
    play(&mut exercise, &["wait"]);
    let turn = play(&mut exercise, &["kubectl get pods -w --no-headers"]);
    let rows = turn["output"]["text"]
        .as_str()
        .unwrap()
        .lines()
        .map(|row| Vec::from_iter(row.split_whitespace()));
    let statuses = Vec::from_iter(rows.filter(|row| row[0] == "import-2").map(|row| row[2]));
    assert_eq!(
        (statuses, &turn["seconds"]),
        (vec!["Running", "Terminating", "Terminating"], &250.0.into())
    );
}

#[test]
fn leases_of_working_nodes_are_current() {
    let mut exercise = start_built_in("incidents/mail");
    let renewal = |exercise: &mut Exercise, node: &str| {
        output(
            exercise,
            &format!("kubectl get lease {node} -n kube-node-lease -o jsonpath={{.spec.renewTime}}"),
        )
    };
    assert!(
        renewal(&mut exercise, "node-4").contains("T00:12:00")
            && renewal(&mut exercise, "node-3").contains("T00:01:5")
    );
    play(&mut exercise, &["wait 1h"]);
    assert!(renewal(&mut exercise, "node-4").contains("T01:12:00"));
}

#[test]
fn pods_that_cannot_start_say_why() {
    let pending = output(
        &mut start_built_in("incidents/kernel"),
        "kubectl describe pods | grep FailedScheduling",
    );
    assert!(
        pending.contains(
            "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) had untolerated taint(s)."
        ),
        "{pending}"
    );

    let mut exercise = start_built_in("incidents/certificate");
    play(&mut exercise, &["wait 3m"]);
    assert!(output(&mut exercise, "kubectl get pod gateway").contains("0/1     ContainerCreating"));
    let events = output(&mut exercise, "kubectl events --for pod/gateway");
    assert!(
        events.ends_with(r#"MountVolume.SetUp failed for volume "tls" : secret "tls" not found"#),
        "{events}"
    );
    play(&mut exercise, &["kubectl create secret generic tls"]);
    assert!(output(&mut exercise, "kubectl get pod gateway").contains("1/1     Running"));
}

#[test]
fn a_box_of_an_incident_offers_the_commands_that_show_it() {
    let mut exercise = start_built_in("incidents/certificate");
    let turn: Value = exercise.view(None).parse().unwrap();
    let moves =
        Vec::from_iter(array_items(&turn["moves"]).filter(|offered| offered["on"] == "Secret shop/tls"));
    assert_eq!(
        Vec::from_iter(moves.iter().map(|offered| plain_text(&offered["label"]))),
        ["describe", "get -o yaml"]
    );
    assert!(output(&mut exercise, moves[1]["id"].as_str().unwrap()).contains("uid: e90b"));
    assert_eq!(
        plain_text(&play(&mut exercise, &["wait"])["message"]["text"]),
        "Removed: Secret shop/tls."
    );
}

#[test]
fn an_invalid_toleration_is_refused() {
    let tolerations = r#"{"tolerations":[{"operator":"Exists","tolerationSeconds":60}]}"#;
    let command =
        format!(r#"kubectl patch deploy checkout -p '{{"spec":{{"template":{{"spec":{tolerations}}}}}}}'"#);
    let refusal = output(&mut start_built_in("incidents/checkout"), &command);
    assert!(
        refusal.contains(r#"tolerations[0].effect: Invalid value: "": effect must be 'NoExecute'"#),
        "{refusal}"
    );
}

#[test]
fn any_change_to_an_object_is_reported_as_an_update() {
    let template = |fields: &str| format!(r#"-p '{{"spec":{{"template":{{"metadata":{fields}}}}}}}'"#);
    let pause = "kubectl rollout pause deployment chat";
    for (incident, earlier, target, patch) in [
        (
            "chat",
            pause,
            "deployment chat",
            template(r#"{"labels":{"team":null,"cost-center":null}}"#),
        ),
        (
            "chat",
            pause,
            "deployment chat",
            r#"-p '{"metadata":{"annotations":{"note":"a"}}}'"#.to_owned(),
        ),
        (
            "chat",
            pause,
            "deployment chat",
            r#"-p '{"spec":{"revisionHistoryLimit":7}}'"#.to_owned(),
        ),
        (
            "import",
            "kubectl get pods",
            "rs web",
            template(r#"{"labels":{"tier":"front"}}"#),
        ),
    ] {
        let mut exercise = start_built_in(&format!("incidents/{incident}"));
        play(&mut exercise, &[earlier]);
        let command = format!("kubectl patch {target} {patch}");
        let message = plain_text(&play(&mut exercise, &[&command])["message"]["text"]);
        let subject = if incident == "chat" {
            "Deployment shop/chat"
        } else {
            "ReplicaSet shop/web"
        };
        assert!(
            message.starts_with(&format!("Updated: {subject}")),
            "{command}: {message}"
        );
        assert!(
            ["Pod", "Node", "ConfigMap"]
                .iter()
                .all(|kind| !message.contains(kind)),
            "{command}: {message}"
        );
    }
}
