//! What the commands that change objects do to the simulation.

use super::{Shell, rollout_scenario};
use kubeloupe_engine::kubectl::internal::{Environment, reply};
use kubeloupe_engine::kubectl::internal::{ManifestFile, equivalent_command};
use kubeloupe_engine::kubectl::run;
use kubeloupe_formats::scenario::{RunOptions, run_scenario};
use serde_json::{Value, json};

#[test]
fn statefulsets_can_be_scaled() {
    for line in [
        "scale sts db --replicas=3",
        r#"patch sts db -p '{"spec":{"replicas":3}}'"#,
    ] {
        let mut shell = Shell::new();
        assert!(!shell.run(line).failed, "{line}");
        let pods = shell.run("get pods -l app=db -o name").output;
        assert_eq!(pods.trim(), "pod/db-0\npod/db-1\npod/db-2", "{line}");
        let stateful_set: Value = serde_json::from_str(&shell.run("get sts db -o json").output).unwrap();
        assert_eq!(stateful_set["spec"]["replicas"], 3, "{line}");
        shell.run("scale sts db --replicas=0");
        assert_eq!(shell.run("get pods -l app=db -o name").output.trim(), "");
    }
}

#[test]
fn a_retained_volume_outlives_its_claim() {
    for (policy, survives) in [("Retain", true), ("Delete", false)] {
        let mut shell = Shell::new();
        let volumes = shell.run("get pv -o name").output;
        let volume = volumes.lines().next().unwrap();
        shell.run(&format!(
            r#"patch {volume} -p '{{"spec":{{"persistentVolumeReclaimPolicy":"{policy}"}}}}'"#
        ));
        shell.run("delete pod/writer pvc/data");
        let output = shell.run(&format!("get {volume}")).output;
        assert!(
            output.contains(if survives { "Released" } else { "NotFound" }),
            "{output}"
        );
    }
}

#[test]
fn a_change_without_effect_is_shown_and_reported_once() {
    let mut shell = Shell::new();
    for (value, note_count) in [("1", 1), ("2", 0)] {
        let outcome = shell.run(&format!(r#"patch cm a -p '{{"data":{{"key":"{value}"}}}}'"#));
        assert_eq!(outcome.notes.len(), note_count, "{outcome:?}");
        assert_eq!(shell.run("get cm a -o jsonpath={.data.key}").output, value);
    }
}

#[test]
fn commands_round_trip_through_requests() {
    let mut shell = Shell::new();
    for command in [
        "kubectl delete deployment web -n shop --cascade=foreground",
        "kubectl delete pod held -n shop --cascade=background --force --grace-period=0",
        "kubectl delete pod held -n shop --cascade=orphan --grace-period=5",
        r#"kubectl patch pod held -n shop --type=merge -p '{"metadata":{"finalizers":null}}'"#,
        r#"kubectl patch pod held -n shop --type=json -p '[{"op":"add","path":"/metadata/annotations","value":{"a":"b"}}]'"#,
        r#"kubectl patch node spare --type=merge -p '{"spec":{"taints":[{"effect":"NoExecute","key":"k"}]}}'"#,
        r#"kubectl patch persistentvolume static-1 --type=merge -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'"#,
    ] {
        let outcome = run(shell.context(), command);
        let action = shell.parse_action(&outcome.actions[0]);
        assert_eq!(
            equivalent_command(&shell.world, &action).as_deref(),
            Some(command)
        );
    }
}

#[test]
fn a_restart_replaces_the_pods_of_a_dump_and_undo_returns_to_their_replica_set() {
    let mut shell = Shell::new();
    let pods = |shell: &mut Shell| shell.run("get pods -l app=web -o name").output;
    let (replica_set, old_pods) = (shell.run("get rs -l app=web -o name").output, pods(&mut shell));
    let prefix = replica_set.replace("replicaset.apps/", "pod/");
    assert!(shell.run("rollout restart deploy/web").notes[0].contains("another name"));
    let new_pods = pods(&mut shell);
    assert!(
        new_pods.lines().count() == 2 && !new_pods.contains(&prefix),
        "{new_pods}"
    );
    assert_eq!(
        shell.run("get pods -l app=web").output.matches(" 1/1 ").count(),
        2
    );
    shell.run("rollout undo deploy/web");
    let restored_pods = pods(&mut shell);
    assert!(
        restored_pods.matches(&prefix).count() == 2 && restored_pods != old_pods,
        "{restored_pods}"
    );
}

#[test]
fn a_second_restart_within_a_second_is_refused() {
    let mut shell = Shell::with_templates();
    assert!(!shell.send("rollout restart deploy/web").failed);
    let outcome = shell.send("rollout restart deploy/web");
    assert!(
        outcome.actions.is_empty() && outcome.output.contains("within the past second"),
        "{outcome:?}"
    );
}

#[test]
fn environment_values_reach_neither_output_nor_actions() {
    let mut shell = Shell::with_templates();
    for line in [
        "set image deploy/web web=web:v2",
        "rollout undo deploy/web",
        "get deploy,rs,pods -o json",
        "describe deploy,rs,pods",
    ] {
        let outcome = shell.run(line);
        assert!(
            !outcome.failed && !format!("{outcome:?}").contains("hunter2"),
            "{line}"
        );
    }
    assert!(!format!("{:?}", shell.world).contains("hunter2"));
}

#[test]
fn a_scenario_refuses_impossible_template_changes() {
    let action = |verb: &str, mut fields: Value| {
        json_patch::merge(
            &mut fields,
            &json!({ "kind": "Deployment", "namespace": "rollouts", "name": "web" }),
        );
        json!({ "at": "1m", verb: fields })
    };
    let patch = |template: Value| {
        action(
            "patch",
            json!({ "type": "strategic", "spec": { "template": template } }),
        )
    };
    for (action, is_refused) in [
        (action("rollback", json!({ "toRevision": 1 })), false),
        (action("rollback", json!({ "toRevision": 2 })), true),
        (action("rollback", json!({})), true),
        (patch(json!({ "metadata": { "labels": { "a": "b" } } })), false),
        (
            patch(json!({ "metadata": { "labels": { "app": "other" } } })),
            true,
        ),
        (
            patch(json!({ "spec": { "containers": [{ "name": "no-image" }] } })),
            true,
        ),
    ] {
        let result = run_scenario(
            &rollout_scenario(std::slice::from_ref(&action)),
            RunOptions::default(),
        );
        assert_eq!(!result.refused.is_empty(), is_refused, "{action}");
    }
}

#[test]
fn create_reads_the_files_that_it_is_given() {
    let shell = Shell::new();
    let create = |name: &str, line: &str| {
        let object = json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "namespace": "shop", "name": name } });
        let file =
            ManifestFile::of_command("kubectl create -f a.yaml", &[json!({ "create": object })]).unwrap();
        let outcome = reply(shell.context(), Environment::with_files(&[file]), line).outcome;
        (outcome.actions.len(), outcome.output + &outcome.notes.concat())
    };
    assert_eq!(
        create("new", "create -f ./a.yaml"),
        (1, "configmap/new created".into())
    );
    for (name, line, expected) in [
        (
            "a",
            "create -f a.yaml",
            r#"(AlreadyExists): error when creating "a.yaml": configmaps "a" already exists"#,
        ),
        (
            "new",
            "create -f a.yaml -n default",
            "does not match the namespace",
        ),
        ("new", "create -f b.yaml", "these files: a.yaml"),
    ] {
        let (action_count, text) = create(name, line);
        assert!(action_count == 0 && text.contains(expected), "{line}: {text}");
    }
}

#[test]
fn a_blocked_drain_continues_once_its_budget_is_relaxed() {
    let mut file: Value = include_str!("../../samples/nodes/blocked-drain.json")
        .parse()
        .unwrap();
    file["actions"] = json!([]);
    let start = Shell::open(&super::read(&file, &[]), "shop");
    let (drain, relax) = (
        "kubectl drain node-1 --ignore-daemonsets",
        r#"kubectl patch pdb web-budget -p '{"spec":{"minAvailable":1}}'"#,
    );
    for commands in [[drain, relax], [relax, drain]] {
        let mut shell = start.clone();
        for command in commands {
            assert!(shell.run("kubectl get pods").output.contains("web-a"));
            assert!(!shell.run(command).failed, "{command}");
        }
        assert!(
            !shell.run("kubectl get pods").output.contains("web-a"),
            "{commands:?}"
        );
    }
    for spec in [
        r#"{"maxUnavailable":1}"#,
        r#"{"minAvailable":-1}"#,
        r#"{"minAvailable":"101%"}"#,
    ] {
        assert!(
            start
                .clone()
                .run(&format!(r#"kubectl patch pdb web-budget -p '{{"spec":{spec}}}'"#))
                .failed,
            "{spec}"
        );
    }
}
