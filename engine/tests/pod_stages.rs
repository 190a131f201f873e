//! The stages through which a new Pod goes, as the prompt and the picture show them.

use crate::common::source;
use expect_test::expect;
use kubeloupe_core::object::{Facts, Name};
use kubeloupe_core::sim::World;
use kubeloupe_engine::Run;
use kubeloupe_engine::kubectl::internal::{Environment, reply};
use kubeloupe_engine::kubectl::{Context, Outcome};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::Width;
use kubeloupe_figures::lesson::{Lesson, Script};
use kubeloupe_formats::text::Lang;

/// Runs a block in a new cluster with two zones, as the workbench does.
pub(crate) fn paste(block: &str) -> Outcome {
    let scenario = ScenarioFile::new("a.yaml", "{kubeloupe: v2, zones: {a: 1, b: 1}, objects: []}")
        .read()
        .unwrap();
    let world: World = scenario.world(scenario.seed);
    let context = Context {
        world: &world,
        epoch: scenario.epoch,
        namespace: "default",
        lang: Lang::En,
    };
    reply(context, Environment::of_workbench::<()>(None), block).outcome
}

fn pod(spec: &str) -> String {
    format!(
        "echo '{{apiVersion: v1, kind: Pod, metadata: {{name: a}}, spec: {{{spec}}}}}' | kubectl apply -f -"
    )
}

#[test]
fn watch_shows_each_stage() {
    let init = |name| format!("{{name: {name}, image: busybox}}");
    let with_init = pod(&format!(
        "initContainers: [{}, {}], containers: [{{name: c, image: nginx}}]",
        init("first"),
        init("second")
    ));
    let statuses = [with_init, pod("containers: [{name: c, image: nginx}]")].map(|create| {
        let output = paste(&format!("kubectl get pods -w\n{create}\nsleep 10")).output;
        let rows = output.lines().filter(|line| line.starts_with("a "));
        Vec::from_iter(rows.map(|row| row.split_whitespace().nth(2).unwrap())).join(" ")
    });
    assert_eq!(
        statuses,
        [
            "Pending Init:0/2 Init:1/2 PodInitializing Running",
            "Pending ContainerCreating Running"
        ]
    );
}

#[test]
fn description_has_the_state_the_resources_and_the_events() {
    let container = r#"{name: c, image: nginx, resources: {requests: {cpu: 100m}}, readinessProbe: {exec: {command: ["false"]}}}"#;
    let output = paste(&format!(
        "{}\nkubectl describe pod a",
        pod(&format!("containers: [{container}]"))
    ))
    .output;
    expect![[r#"
        pod/a created
        Name:             a
        Namespace:        default
        Priority:         0
        Service Account:  default
        Node:             a-01/
        Labels:           <none>
        Status:           Running
        IP:               10.244.143.44
        Containers:
          c:
            Image:          nginx
            State:          Running
            Ready:          False
            Restart Count:  0
            Requests:
              cpu:      100m
            Readiness:  exec [false] delay=0s timeout=1s period=10s #success=1 #failure=3
        Conditions:
          Type                        Status
          PodReadyToStartContainers   True
          Initialized                 True
          Ready                       False
          ContainersReady             False
          PodScheduled                True
        QoS Class:                    Burstable
        Tolerations:                  node.kubernetes.io/not-ready:NoExecute op=Exists for 300s
                                      node.kubernetes.io/unreachable:NoExecute op=Exists for 300s
        Events:
          Type     Reason     Age   From               Message
          ----     ------     ----  ----               -------
          Normal   Scheduled  7s    default-scheduler  Successfully assigned default/a to a-01
          Warning  Unhealthy  7s    kubelet            Readiness probe failed:"#]]
    .assert_eq(&output);
}

#[test]
fn disk_in_use_blocks_a_rolling_update_but_not_a_recreation() {
    let manifests = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: regional, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: regional}, provisioner: disk.csi.azure.com, parameters: {skuName: Premium_ZRS}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers: [{name: db, image: postgres, volumeMounts: [{name: data, mountPath: /data}]}]}}}}";
    let start = format!(
        "cordon b-01\napply -f - <<EOF\n{manifests}\nEOF\nsleep 30\ncordon a-01\nuncordon b-01\nset image deploy/db db=postgres:17\nsleep 120"
    );
    let output = paste(&format!("{start}\nget pods\nget events")).output;
    assert!(
        output.contains("ContainerCreating") && output.contains("Multi-Attach error for volume \"pvc-"),
        "{output}"
    );
    let recreate = r#"patch deploy db -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'"#;
    let output = paste(&format!("{start}\n{recreate}\nrollout status deploy/db")).output;
    assert!(output.ends_with("successfully rolled out"), "{output}");
}

#[test]
fn sample_output_between_commands_is_skipped() {
    let outcome = paste(
        "kubectl create deploy a --image=a\ndeployment.apps/a created\nkubectl get deploy\nNAME   READY\na      1/1\n\nkubectl scale deploy a --replicas=2",
    );
    assert_eq!((outcome.failed, outcome.actions.len()), (false, 2), "{outcome:?}");
}

#[test]
fn deleted_service_of_the_api_server_comes_back() {
    let output = paste("delete svc kubernetes\nget svc -o name").output;
    assert_eq!(
        output,
        "service \"kubernetes\" deleted from default namespace\nservice/kubernetes"
    );
}

#[test]
fn secret_from_a_file_keeps_only_its_key() {
    let outcome = paste("echo hunter2 > password\ncreate secret generic a --from-file=password");
    let action = outcome.actions[0].to_string();
    assert!(
        action.contains("password") && !action.contains("hunter2") && !action.contains("aHVudGVyMg"),
        "{action}"
    );
}

#[test]
fn pod_is_drawn_outside_the_nodes_until_it_is_bound() {
    let figure = "tree: |\n  Node/n1\n  Deployment/web replicas=1\nsteps:\n  - kubectl: kubectl cordon n1\n  - kubectl: kubectl scale deploy web --replicas=2\n  - kubectl: kubectl uncordon n1\n    after: 1m";
    let lesson = Lesson::read(source(figure)).unwrap_or_else(|error| panic!("{error}"));
    let story = &lesson.variants[0].story;
    let mut run = Run::without_history(story.scenario().world(story.scenario().seed), ())
        .with_scenario(story.scenario().clone());
    let (mut seen, mut position) = ([false; 2], 0);
    for (index, event) in story.events().iter().enumerate() {
        run.advance((event.position - std::mem::replace(&mut position, event.position)) as u32)
            .unwrap();
        let groups = story.draw(index, Width::Wide, Lang::En).groups;
        let node_top = groups.iter().find(|group| group.key == "place:n1").unwrap().y;
        for object in run.world().api().objects() {
            let Facts::Pod(pod) = &object.facts else { continue };
            let subject = format!(
                "Pod default/{}",
                run.world().cluster().names.text(object.meta.name)
            );
            let Some(group) = groups
                .iter()
                .find(|group| group.subject.as_ref() == Some(&subject))
            else {
                continue;
            };
            let is_bound = pod.node != Name::EMPTY;
            assert_eq!(group.y >= node_top, is_bound, "{subject} at {}", event.position);
            seen[usize::from(is_bound)] = true;
        }
    }
    assert_eq!(seen, [true; 2]);
}

#[test]
fn figure_that_reaches_an_unsimulated_field_fails_its_checks() {
    let patch = r#"kubectl patch deploy web -p '{"spec":{"template":{"spec":{"schedulerName":"other"}}}}'"#;
    let figure = format!("tree: Deployment/web replicas=1\nsteps:\n  - kubectl: |\n      {patch}");
    let failures = Script::read(source(&figure), None)
        .unwrap()
        .contradictions(Lang::En)
        .unwrap();
    assert!(
        failures[0].message.contains("Another scheduler"),
        "{}",
        failures[0].message
    );
}

#[test]
fn hook_delays_or_kills_its_container() {
    let status = |command: &str| {
        let container =
            format!("{{name: c, image: nginx, lifecycle: {{postStart: {{exec: {{command: {command}}}}}}}}}");
        let output = paste(&format!(
            "{}; sleep 60; kubectl get pod a",
            pod(&format!("containers: [{container}]"))
        ))
        .output;
        Vec::from_iter(output.lines().last().unwrap().split_whitespace().skip(1).take(2)).join(" ")
    };
    let commands = [r#"[sleep, "5"]"#, r#"[sleep, "120"]"#, r#"["false"]"#];
    assert_eq!(
        commands.map(status),
        ["1/1 Running", "0/1 Running", "0/1 CrashLoopBackOff"]
    );
}

#[test]
fn file_that_echo_writes_becomes_the_entries_of_a_config_map() {
    let output = paste("echo -e '# note\\na=1\\nb=2' > a.env\ncreate cm a --from-env-file=a.env\nget cm a -o jsonpath={.data}").output;
    assert!(output.ends_with(r#"{"a":"1","b":"2"}"#), "{output}");
}

#[test]
fn pasted_folder_keeps_its_other_objects_when_a_file_is_written() {
    let map = |name, value| {
        format!("{{apiVersion: v1, kind: ConfigMap, metadata: {{name: {name}}}, data: {{key: {value}}}}}")
    };
    let output = paste(&format!(
        "cat > app <<EOF\n{}\n---\n{}\nEOF\necho '{}' > app/b.yaml\napply -f app\nget cm a b -o jsonpath={{..key}}",
        map("a", "old"),
        map("b", "old"),
        map("b", "new")
    ))
    .output;
    assert_eq!(output, "configmap/a created\nconfigmap/b created\nold new");
}

#[test]
fn script_that_removes_the_file_of_its_probe_gets_a_note() {
    let notes = |script: &str| {
        let probe = "livenessProbe: {exec: {command: [cat, /tmp/up]}}";
        paste(&pod(&format!(
            r#"containers: [{{name: c, image: busybox, args: [sh, -c, "{script}"], {probe}}}]"#
        )))
        .notes
    };
    let removed = notes("touch /tmp/up; sleep 30; rm -f /tmp/up; sleep 600");
    assert!(removed.concat().contains("containers[0]."), "{removed:?}");
    assert!(notes("touch /tmp/up; sleep 600").is_empty());
}

#[test]
fn watch_of_a_cron_job_goes_on_during_a_sleep() {
    let outcome =
        paste("create cronjob c --image=busybox --schedule='* * * * *'\nget cronjobs -w\nsleep 600");
    let last_age = outcome.output.split_whitespace().last().unwrap();
    assert!(
        last_age.trim_end_matches('m').parse::<u32>().unwrap() >= 10,
        "{}",
        outcome.output
    );
}

#[test]
fn custom_column_finds_a_field_at_any_depth() {
    let output =
        paste("run a --image=nginx\nget pod a -o custom-columns=I:..restartPolicy --no-headers").output;
    assert_eq!(output, "pod/a created\nAlways");
}

#[test]
fn last_step_says_why_a_new_pod_cannot_start() {
    let figure = "tree: |\n  Node/n1\n  Deployment/web replicas=1\nsteps:\n  - kubectl: kubectl cordon n1\n  - kubectl: kubectl scale deploy web --replicas=2";
    let lesson = Lesson::read(source(figure)).unwrap_or_else(|error| panic!("{error}"));
    let end = lesson.variants[0].story.events().last().unwrap();
    expect!["Finished: no object was deleted. 1 object was created. web-57d9664db9-6j48l cannot start. Every node for it is cordoned or tainted."].assert_eq(end.caption(Lang::En));
}
