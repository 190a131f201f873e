//! Clusters that a user writes: they start at rest, with all controllers running.

use crate::common::source;
use expect_test::expect;
use kubeloupe_engine::kubectl::{self, Context};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::Width;
use kubeloupe_figures::lesson::{Lesson, Script};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, read_scenario, run_scenario};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::describe_note;

/// A figure of a tree, whose lines are separated by `;`.
fn figure(tree: &str, commands: &[&str]) -> String {
    let steps = commands
        .iter()
        .map(|command| format!("  - kubectl: kubectl {command}\n"));
    format!(
        "tree: |\n  {}\nsteps:\n  - say: Start.\n{}",
        tree.replace(';', "\n  "),
        String::from_iter(steps)
    )
}

/// The output of a command at the end of a figure.
fn get(text: &str, line: &str) -> String {
    let lesson = Lesson::read(source(text)).unwrap_or_else(|error| panic!("{error}"));
    let story = &lesson.variants[0].story;
    let context = Context {
        world: story.world(),
        epoch: story.scenario().epoch,
        namespace: "default",
        lang: Lang::En,
    };
    Vec::from_iter(kubectl::run(context, line).output.lines()).join(" ")
}

/// The objects in the last picture, and its caption.
fn last_picture(text: &str) -> String {
    let lesson = Lesson::read(source(text)).unwrap_or_else(|error| panic!("{error}"));
    let story = &lesson.variants[0].story;
    let mut subjects = Vec::from_iter(
        story
            .draw(usize::MAX, Width::Wide, Lang::En)
            .groups
            .into_iter()
            .filter_map(|group| group.subject),
    );
    subjects.sort();
    subjects.dedup();
    format!(
        "{}. {}",
        subjects.join(", "),
        story.events().last().unwrap().caption(Lang::En)
    )
}

const LIVING_TREES: [(&str, &str); 7] = [
    (
        "Deployment/web;  ReplicaSet/web-1;    Pod/a;    Pod/b",
        "deploy web",
    ),
    (
        "Deployment/web;  ReplicaSet/old;  ReplicaSet/new claim=data;    Pod/a;    Pod/b;PersistentVolumeClaim/data",
        "deploy web",
    ),
    ("ReplicaSet/web;  Pod/a;  Pod/b", "rs web"),
    ("ReplicationController/web;  Pod/a;  Pod/b", ""),
    ("StatefulSet/db;  Pod/db-0;  Pod/db-1", "sts db"),
    ("Node/n1;Node/n2;DaemonSet/logs;  Pod/a;  Pod/b", ""),
    ("Job/report;  Pod/a;  Pod/b", ""),
];

#[test]
fn drawn_dependents_are_the_state_at_rest() {
    for (tree, _) in LIVING_TREES {
        let scenario = ScenarioFile::new("a.yaml", figure(tree, &[])).read().unwrap();
        let shown = scenario
            .objects
            .iter()
            .filter(|object| !scenario.cluster.is_bookkeeping(object));
        // The Namespace is added.
        assert_eq!(shown.count(), tree.split(';').count() + 1, "{tree}");
        let result = run_scenario(&scenario, RunOptions::default());
        assert_eq!((result.objects.len(), result.notes), (0, Vec::new()), "{tree}");
    }
}

#[test]
fn deleted_pod_comes_back_and_scaling_adds_one() {
    for (tree, workload) in LIVING_TREES {
        let (first, second) = if tree.contains("db-0") {
            ("db-0", "db-1")
        } else {
            ("a", "b")
        };
        let phases = |command: &str| {
            get(
                &figure(tree, &[command]),
                "get pods -o jsonpath={.items[*].status.phase}",
            )
        };
        assert_eq!(
            phases(&format!("delete pod {first}")),
            "Running Running",
            "{tree}"
        );
        if !workload.is_empty() {
            let text = figure(tree, &[&format!("scale {workload} --replicas=3")]);
            let pods = get(&text, "get pods -o name");
            assert_eq!(pods.split(' ').count(), 3, "{tree}");
            assert!(
                [first, second]
                    .iter()
                    .all(|name| pods.split(' ').any(|pod| pod == format!("pod/{name}"))),
                "{tree}: {pods}"
            );
        }
    }
}

#[test]
fn scale_down_keeps_a_drawn_pod_that_has_been_ready_for_longer() {
    for (tree, workload) in [
        ("ReplicaSet/web;  Pod/a", "rs web"),
        ("Deployment/web;  ReplicaSet/web-1;    Pod/a", "deploy web"),
    ] {
        // A write to the Pod keeps the time of its condition.
        let text = figure(
            tree,
            &["label pod a x=y", &format!("scale {workload} --replicas=2")],
        ) + &format!("  - {{ after: 5m, kubectl: kubectl scale {workload} --replicas=1 }}\n");
        assert_eq!(get(&text, "get pods -o name"), "pod/a", "{tree}");
    }
}

#[test]
fn drawn_pod_becomes_available_after_min_ready_seconds() {
    let text = figure(
        "ReplicaSet/web;  Pod/a",
        &[r#"patch rs web -p '{"spec":{"minReadySeconds":3}}'"#],
    );
    assert_eq!(
        get(&text, "get rs web -o jsonpath={.status.availableReplicas}"),
        "1"
    );
}

#[test]
fn workload_that_would_not_accept_its_dependents_is_idle_and_says_why() {
    let mut notes = String::new();
    for tree in [
        "Deployment/web;  Pod/a",
        "Deployment/web;  ReplicaSet/one;    Pod/a;  ReplicaSet/two;    Pod/b",
        "StatefulSet/db;  Pod/a",
        "DaemonSet/logs;  Pod/a",
        "ReplicaSet/web;  Pod/a app=other",
        "ReplicaSet/web spec.replicas=-1;  Pod/a",
    ] {
        let text = figure(tree, &[]);
        let scenario = ScenarioFile::new("a.yaml", &text).read().unwrap();
        notes.extend(
            scenario
                .notes
                .iter()
                .map(|note| describe_note(note, &scenario.cluster, Lang::En) + "\n"),
        );
        assert_eq!(
            get(&text, "get pods -o name").split(' ').count(),
            tree.matches("Pod/").count(),
            "{tree}"
        );
    }
    expect![[r#"
        Deployment default/web is idle, and neither replaces nor adds Pods. A Deployment does not own Pods directly, so put a ReplicaSet between it and its Pods.
        Deployment default/web is idle, and does not scale its ReplicaSets. At rest, only one ReplicaSet of a Deployment has Pods, so remove the Pods of the others.
        StatefulSet default/db is idle, and neither replaces nor adds Pods. Give its Pods its own name and consecutive numbers, as in db-0 and db-1.
        DaemonSet default/logs is idle, and neither replaces nor adds Pods. A DaemonSet runs one Pod on each Node, so add a Node for each of its Pods.
        ReplicaSet default/web is idle, and neither replaces nor adds Pods. One of its Pods has labels that it does not select, so give all of its Pods the same "app" label.
        An API server would refuse ReplicaSet default/web: spec.replicas: Invalid value: -1: must be greater than or equal to 0. It is kept as you wrote it, but creates nothing until you correct it.
    "#]].assert_eq(&notes);
}

#[test]
fn figure_warns_only_if_it_relies_on_an_idle_workload() {
    let warning_count = |command| {
        let script = Script::read(source(&figure("Deployment/web;  Pod/a", &[command])), None).unwrap();
        script.review(Lang::En).unwrap().warnings.len()
    };
    assert_eq!(
        [
            "delete deploy web",
            "delete pod a",
            "scale deploy web --replicas=2"
        ]
        .map(warning_count),
        [0, 1, 1]
    );
}

#[test]
fn cluster_has_its_usual_objects() {
    let text = figure("Node/n1;Namespace/shop;  Secret/a", &[]);
    expect!["namespace/default namespace/kube-node-lease namespace/kube-public namespace/kube-system namespace/shop serviceaccount/default serviceaccount/default serviceaccount/default serviceaccount/default serviceaccount/default configmap/kube-root-ca.crt configmap/kube-root-ca.crt configmap/kube-root-ca.crt configmap/kube-root-ca.crt configmap/kube-root-ca.crt storageclass.storage.k8s.io/standard"].assert_eq(&get(&text, "get ns,sa,cm,sc -A -o name"));
    expect![[r#"{"beta.kubernetes.io/arch":"amd64","beta.kubernetes.io/os":"linux","kubernetes.io/arch":"amd64","kubernetes.io/hostname":"n1","kubernetes.io/os":"linux"}"#]].assert_eq(&get(&text, "get node n1 -o jsonpath={.metadata.labels}"));
}

#[test]
fn bookkeeping_is_hidden_until_it_is_named() {
    let pictures = [
        figure("Namespace/shop;  StatefulSet/db replicas=1", &["delete ns shop"]),
        figure("Deployment/web;  Secret/a", &["delete deploy web"]),
        figure("Deployment/web", &["scale deploy web --replicas=1"]),
        figure("PersistentVolumeClaim/data", &["delete pvc data"]),
        figure("Secret/a", &["delete sa default"]),
    ];
    expect![[r#"
        Namespace shop, Pod shop/db-0, StatefulSet shop/db. Finished: 3 objects were deleted.
        Deployment default/web, Secret default/a. Finished: 2 objects were deleted.
        Deployment default/web, Pod default/web-57d9664db9-nkqc4, ReplicaSet default/web-57d9664db9. Finished: no object was deleted. 1 object was created.
        PersistentVolumeClaim default/data. Finished: 1 object was deleted. The data of 1 volume is lost.
        Secret default/a, ServiceAccount default/default. Finished: 1 object was deleted. 1 object was created.
    "#]].assert_eq(&String::from_iter(
        pictures.map(|text| last_picture(&text) + "\n"),
    ));
}

#[test]
fn spelling_of_a_command_does_not_choose_the_controllers() {
    for kind in ["deploy", "deployment"] {
        let text = figure(
            "ConfigMap/a",
            &[&format!("create {kind} web --image=nginx --replicas=2")],
        );
        assert_eq!(
            get(&text, "get pods -o jsonpath={.items[*].status.phase}"),
            "Running Running"
        );
    }
}

#[test]
fn listed_pod_starts_and_protects_its_claim() {
    let text = "objects:
  - { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: files }, spec: { accessModes: [ReadWriteOnce] } }
  - apiVersion: v1
    kind: Pod
    metadata: { name: user }
    spec: { containers: [{ name: main, image: nginx }], volumes: [{ name: files, persistentVolumeClaim: { claimName: files } }] }
steps:
  - kubectl: kubectl delete pvc files --wait=false";
    assert_eq!(
        get(text, "get pvc -o jsonpath={.items[*].metadata.finalizers[0]}"),
        "kubernetes.io/pvc-protection"
    );
}

#[test]
fn claim_of_a_removed_replica_is_deleted() {
    let text = "objects:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: db }
    spec:
      replicas: 2
      persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }
      selector: { matchLabels: { app: db } }
      template: { metadata: { labels: { app: db } }, spec: { containers: [{ name: db, image: redis }] } }
      volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]
steps:
  - kubectl: kubectl scale statefulset db --replicas=1";
    assert_eq!(get(text, "get pvc -o name"), "persistentvolumeclaim/data-db-0");
}

#[test]
fn controllers_only_selects_controllers() {
    let text = figure(
        "Deployment/web replicas=1",
        &[
            "expose deployment web --port=80",
            "create job report --image=busybox -- sleep 5",
        ],
    );
    let command = "get jobs,pods,endpointslices";
    assert_eq!(
        get(&format!("{text}controllers: ['*']"), command),
        get(&text, command)
    );
    let selected = format!("{text}controllers: [job, kubelet]");
    assert_eq!(
        get(&selected, "get pods -o jsonpath={.items[*].status.phase}"),
        "Succeeded"
    );
}

#[test]
fn listed_objects_can_have_generated_names() {
    let job = "{ apiVersion: batch/v1, kind: Job, metadata: { generateName: work- }, spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: a }] } } } }";
    let text = format!("objects: [{job}, {job}]\nsteps: [{{ at: end, say: Both end. }}]");
    assert_eq!(
        get(
            &text,
            "get jobs -l job-name -o jsonpath={.items[*].status.succeeded}"
        ),
        "1 1"
    );
}

#[test]
fn cluster_cannot_be_both_authored_and_a_snapshot() {
    let error = ScenarioFile::new("a.yaml", "{ kubeloupe: v1, authored: true, snapshot: true }")
        .read()
        .unwrap_err();
    assert_eq!(error.field, "authored");
}

#[test]
fn warning_about_a_tree_names_its_line() {
    let text = figure("Secret/a;Deployment/web;  Pod/a", &["delete pod a"]);
    let review = Script::read(source(&text), None)
        .unwrap()
        .review(Lang::En)
        .unwrap();
    assert_eq!((&*review.warnings[0].field, review.warnings[0].line), ("tree", 3));
}

#[test]
fn run_ends_when_nothing_is_left_to_happen() {
    let seconds = |action: &str| {
        let text = format!(
            "tree: |\n  Node/a\n  Node/b\n  Deployment/web replicas=2\nactions: [{{ at: 1s, {action} }}]"
        );
        let scenario = ScenarioFile::new("a.yaml", &text).read().unwrap();
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        while !run.advance(1_000) {}
        run.world().now().0 / 1_000_000_000
    };
    let web = "kind: Deployment, namespace: default, name: web";
    // By then, each kubelet has sent its first heartbeat.
    assert_eq!(seconds(&format!("scale: {{ {web}, replicas: 3 }}")), 10);
    // These wait for the progress deadline, and for the default toleration.
    assert!(
        seconds(&format!(
            "patch: {{ {web}, spec: {{ template: {{ spec: {{ nodeSelector: {{ a: b }} }} }} }} }}"
        )) > 600
    );
    assert!(seconds("fault: { nodeOutage: { node: a } }") > 340);
}

#[test]
fn marks_say_what_containers_do() {
    let statuses = |tree, command| {
        let text = figure(tree, &[command]);
        get(
            &text,
            "get pods -o jsonpath={.items[*].status.phase}{.items[*].status.containerStatuses[0].state.waiting.reason}{.items[*].status.containerStatuses[0].state.terminated.reason}{.items[*].status.containerStatuses[0].state.terminated.exitCode}",
        )
    };
    let label = "label namespace default a=b";
    assert_eq!(statuses("Job/a runs=20s", label), "SucceededCompleted0");
    assert_eq!(
        statuses("Job/a exit=3 spec.backoffLimit=0;  Pod/a-1", label),
        "FailedError3"
    );
    assert_eq!(statuses("Pod/a exit=1", label), "RunningCrashLoopBackOff");
    assert_eq!(
        statuses("Deployment/a replicas=1 image=missing", label),
        "PendingImagePullBackOff"
    );
    assert_eq!(
        statuses(
            "Deployment/a replicas=1 image=missing",
            "set image deploy/a a=a:2"
        ),
        "Running"
    );
    assert_eq!(
        statuses("Pod/a image=missing", "set image pod/a a=a:2"),
        "Running"
    );
    assert_eq!(statuses("Job/a;  Pod/a-1", "delete pod a-1"), "Running");
}

#[test]
fn figure_warns_about_each_manifest_at_its_line() {
    let text = "objects:
  - apiVersion: v1
    kind: Pod
    metadata: { name: a }
    spec:
      containers:
        - name: a
          image: a
          tolerations: []
  - { apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: a }, spec: { maxReplicas: 3 } }
steps:
  - kubectl: kubectl create cronjob b --image=b --schedule=@daily
  - kubectl: |
      kubectl apply -f - <<EOF
      { apiVersion: v1, kind: ConfigMap, metadata: { name: c }, spec: {} }
      EOF
";
    let review = Script::read(source(text), None)
        .unwrap()
        .review(Lang::En)
        .unwrap();
    let warnings = review
        .warnings
        .iter()
        .map(|warning| format!("{}: {}\n", warning.line, warning.message));
    expect![[r#"
        9: An API server would refuse Pod a: unknown field "spec.containers[0].tolerations". It is simulated anyway. Check the spelling and the indentation.
        14: An API server would refuse ConfigMap c: unknown field "spec". It is simulated anyway. Check the spelling and the indentation.
        2: An API server would refuse Pod default/a: unknown field "spec.containers[0].tolerations". It is kept as you wrote it, but creates nothing until you correct it.
    "#]].assert_eq(&String::from_iter(warnings));
}

#[test]
fn quota_holds_back_every_kind_of_workload_until_it_is_raised() {
    let quota = "create quota q --hard=pods=1";
    for (tree, command) in [
        ("StatefulSet/a replicas=1", "scale sts a --replicas=2"),
        ("Pod/a", "create job b --image=b -- sleep infinity"),
    ] {
        let count = |commands: &[&str]| {
            get(&figure(tree, commands), "get pods -o name")
                .matches("pod/")
                .count()
        };
        assert_eq!(
            [
                count(&[quota, command]),
                count(&[quota, command, "delete quota q"])
            ],
            [1, 2],
            "{tree}"
        );
    }
}

fn warnings(text: &str) -> String {
    let review = Script::read(source(text), None)
        .unwrap()
        .review(Lang::En)
        .unwrap();
    String::from_iter(
        review
            .warnings
            .iter()
            .map(|warning| format!("{}\n", warning.message)),
    )
}

#[test]
fn events_state_the_results_of_pods_jobs_and_quotas() {
    let cases: [(&str, &[&str]); 5] = [
        ("CronJob/c", &["create job j --from=cronjob/c"]),
        ("Job/a exit=1 spec.backoffLimit=0", &["create configmap a"]),
        ("StatefulSet/db replicas=1", &["set image sts/db db=db:missing"]),
        ("Pod/a", &["run b --image=b -- false"]),
        (
            "ReplicaSet/a replicas=1",
            &["create quota q --hard=pods=1", "scale rs a --replicas=2"],
        ),
    ];
    let results = cases.map(|(tree, commands)| {
        let lesson = Lesson::read(source(&figure(tree, commands))).unwrap();
        let events = lesson.variants[0]
            .story
            .events()
            .iter()
            .filter(|event| event.name == "status");
        let mut details = Vec::from_iter(events.map(|event| event.detail.as_str()));
        details.dedup();
        details.join(" ")
    });
    assert_eq!(
        results,
        [
            "Succeeded Complete",
            "Failed BackoffLimitExceeded",
            "ImagePullBackOff",
            "CrashLoopBackOff",
            "FailedCreate"
        ]
    );
    let text = figure("Pod/a", &["run b --image=b:missing", "run c --image=c -- false"]);
    let events = get(&text, "events");
    assert!(
        events.contains(r#"Back-off pulling image "b:missing""#),
        "{events}"
    );
    assert!(
        events.contains("Back-off restarting failed container c in pod c_default("),
        "{events}"
    );
}

#[test]
fn figure_warns_about_what_its_cluster_lacks() {
    let selector = r#"patch deploy a -p '{"spec":{"template":{"spec":{"nodeSelector":{"a":"b"}}}}}'"#;
    assert!(warnings(&figure("Deployment/a replicas=1", &[selector])).contains("nodeSelector"));
    assert!(!warnings(&figure("Node/n;Deployment/a replicas=1", &[selector])).contains("does not act"));
    assert!(
        warnings(&figure("Pod/a", &["run b --image=b -n absent"]))
            .contains(r#"namespaces "absent" not found"#)
    );
    assert!(!warnings(&figure("CronJob/c", &["create job j --from=cronjob/c"])).contains("refuse"));
}

#[test]
fn a_warning_names_the_controller_that_is_not_selected() {
    let text =
        figure("Deployment/web", &["create job j --image=a"]) + "controllers: [deployment, replicaset]\n";
    let warnings = format!(
        "{:?}",
        Script::read(source(&text), None)
            .unwrap()
            .review(Lang::En)
            .unwrap()
            .warnings
    );
    assert!(
        warnings.contains("Add job to the selected controllers."),
        "{warnings}"
    );
}

#[test]
fn set_env_appends_new_variables() {
    let commands = [
        "set env deploy/web B=1 C=1",
        "set env deploy/web B=2 A=1",
        "set env deploy/web A- D=1",
    ];
    let query = "kubectl get deploy web -o 'jsonpath={.spec.template.spec.containers[0].env[*].name}'";
    let names = [2, 3].map(|count| get(&figure("Deployment/web replicas=1", &commands[..count]), query));
    assert_eq!(names, ["B C A", "B C D"]);
}

#[test]
fn an_object_in_a_system_namespace_gets_no_note() {
    let text = "tree: Secret/a\nobjects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: kube-system}}]";
    let notes = ScenarioFile::new("a.yaml", text).read().unwrap().notes;
    assert!(notes.iter().all(|note| note.idle_object().is_none()), "{notes:?}");
}

#[test]
fn a_manifest_in_a_file_keeps_its_command() {
    let job = "apiVersion: batch/v1\nkind: Job\nmetadata: { name: a }\nspec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: a, command: [sleep, '7'] }] } } }";
    let text = source("kubeloupe: v1\nauthored: true\nfiles: [job.yaml]");
    let scenario = read_scenario(text, &mut |_| Ok(job.into()), Limits::default()).unwrap();
    let run = ScenarioRun::new(&scenario, RunOptions::default());
    let context = Context {
        world: run.world(),
        epoch: scenario.epoch,
        namespace: "default",
        lang: Lang::En,
    };
    let output = kubectl::run(context, "kubectl get job a -o yaml").output;
    assert!(output.contains("- sleep"), "{output}");
}
