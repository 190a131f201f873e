//! The captions that a figure gets if its steps have none, and the text in its pictures.

use crate::common::{sample, source};
use crate::pictures::legibility::{cut_phrases, texts};
use crate::upgrade::read_strictly;
use expect_test::expect;
use kubeloupe_engine::Run;
use kubeloupe_engine::lenses::nodes::{NodeRecorder, NodeReport, Roster};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::Width;
use kubeloupe_figures::lesson::Script;
use kubeloupe_formats::text::Lang;
use std::collections::BTreeSet;
use std::fs;

const CLOSED_GATE: &str = "zones: 3\ntree: Deployment/web replicas=12
steps: [{ fail: 3 of zone-a }, { fail: 1 of zone-a }]";
const SLOW_GATE: &str = "zones: { zone-a: 51, zone-b: 3 }\ntree: Deployment/web replicas=2
steps: [{ fail: 30 of zone-a }]";
const ALL_ZONES: &str = "zones: 3\ntree: Deployment/web replicas=3
steps: [{ fail: [zone-a, zone-b, zone-c] }, { after: 10m, recover: zone-b }]";
const FORCED: &str = "tree: |\n  Node/node-1\n  Node/node-2\n  StatefulSet/db replicas=1
  Deployment/storefront-gateway replicas=2
steps: [{ fail: node-1 }, { by: Storage operator, kubectl: kubectl delete pod db-0 --force }]";
const BLOCKED_DRAIN: &str =
    "tree: |\n  Node/old\n  Deployment/web replicas=1\n  PodDisruptionBudget/web minAvailable=1
steps: [{ create: Node/new }, { kubectl: kubectl drain old }]";
const FULL_NODE: &str = "lesson: { view: nodes }
tree: |\n  Node/a status.allocatable.pods=2\n  Deployment/web replicas=1\n  Deployment/spare replicas=1
steps: [{ kubectl: kubectl scale deployment web --replicas=2 }, { kubectl: kubectl delete pod spare@1 --force }]";

fn captions(figure: &str) -> String {
    let frames = read_strictly(figure).unwrap().frame_file("en").frames;
    Vec::from_iter(frames.into_iter().map(|frame| frame.caption)).join("\n")
}

fn notes(figure: &str) -> String {
    let notes = read_strictly(figure).unwrap().notes(Lang::En);
    Vec::from_iter(notes.into_iter().map(|note| note.message)).join("\n")
}

#[test]
fn captions_say_why_a_gate_closes_and_reopens() {
    expect![[r#"
        At first, Deployment web has 12 ready Pods.
        You fail 3 nodes of zone-a. The heartbeats stop. That leaves fewer Pods than desired for web.
        3 nodes are Unknown. No heartbeat was seen for 50 s.
        zone-a-01 is tainted. It wins a race: the controller queues failed nodes before it closes the gate, so one usually gets through. zone-a stops tainting. 3 of 4 nodes are not ready, which reaches the threshold of 55%. In a zone of at most 50 nodes, that closes the gate.
        web-57d9664db9-nkqc4 is evicted. Its toleration of the NoExecute taint ends.
        web stays at 10 of 12. The zone's gate is closed, so evictions stop.
        You fail zone-a-04. The heartbeats stop.
        zone-a-04 is Unknown. No heartbeat was seen for 50 s. zone-a speeds up to 1 node every 10 s. The whole zone is down while another is up, so the failure is taken as real.
        zone-a-02 is tainted. The gate for NoExecute taints admits 1 node every 10 s.
        zone-a-03 is tainted. The gate for NoExecute taints admits 1 node every 10 s.
        zone-a-04 is tainted. The gate for NoExecute taints admits 1 node every 10 s.
        web-57d9664db9-lh4w9 is evicted. Its toleration of the NoExecute taint ends.
        web-57d9664db9-jffkh is evicted. Its toleration of the NoExecute taint ends.
        2 more Pods are evicted from zone-a. Their toleration of the NoExecute taint ends.
        web recovers. The wait at the gate took 6 min 25 s."#]].assert_eq(&captions(CLOSED_GATE));
}

#[test]
fn every_change_of_a_rate_is_told_in_the_words_of_its_step() {
    for figure in [
        CLOSED_GATE,
        SLOW_GATE,
        &ALL_ZONES.replace(", { after: 10m, recover: zone-b }", ""),
    ] {
        let played = read_strictly(figure).unwrap().scenario_with_commands().unwrap();
        let scenario = ScenarioFile::new("", played).read().unwrap();
        let recorder = NodeRecorder::new(Roster::new(&scenario).into(), &scenario.config);
        let mut run = crate::common::run_to_end(Run::from_scenario(scenario.into(), recorder));
        let (report, captions) = (
            NodeReport::finish(&mut run).unwrap(),
            captions(figure).to_lowercase(),
        );
        let is_rate = |title: &str| {
            ["tainting", "slows", "speeds", "its rate"]
                .iter()
                .any(|word| title.contains(word))
        };
        let steps = Vec::from_iter(report.steps().iter().filter(|step| is_rate(step.title(Lang::En))));
        assert!(!steps.is_empty());
        for text in steps
            .iter()
            .flat_map(|step| [step.title(Lang::En), step.cause(Lang::En)])
        {
            assert!(captions.contains(&text.to_lowercase()), "{text}\n{captions}");
        }
    }
}

#[test]
fn a_new_owner_is_named_in_place_of_a_confirmation() {
    let figure = "objects:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: db }
    spec:
      replicas: 2
      persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }
      selector: { matchLabels: { app: db } }
      template: { metadata: { labels: { app: db } }, spec: { containers: [{ name: db, image: 'db:1' }] } }
      volumeClaimTemplates:
        - metadata: { name: data }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
steps:
  - kubectl: |
      kubectl scale statefulset db --replicas=1
      kubectl get pods
";
    expect![[r#"
        At first, StatefulSet db has 2 ready Pods.
        kubectl scale statefulset db --replicas=1; kubectl get pods · You scale db from 2 to 1.
        Pod db-1 becomes an owner of PersistentVolumeClaim data-db-1. StatefulSet db has too many Pods, and stops them in reverse order, one at a time. Its controller deletes Pod db-1. It is Terminating, with a grace period of 30 s.
        The kubelet confirms that Pod db-1 has stopped, and the API server removes it.
        The garbage collector deletes PersistentVolumeClaim data-db-1, because no owner is left. It is Terminating, held by the finalizer kubernetes.io/pvc-protection.
        No Pod uses PersistentVolumeClaim data-db-1, so the finalizer kubernetes.io/pvc-protection is removed. The PersistentVolumeClaim is gone. Once this has settled, StatefulSet db has 1 ready Pod. PersistentVolumeClaim data-db-1 is gone. PersistentVolumeClaim data-db-0 remains."#]].assert_eq(&captions(figure));
}

#[test]
fn a_caption_gives_the_cause_that_decided_its_moment() {
    let tolerations = "tree: |\n  Node/a\n    Pod/plain\n    Pod/patient tolerates=key:1h
steps: [{ kubectl: 'kubectl taint node a key=value:NoExecute' }]";
    let set = |policy: &str| {
        format!(
            "objects: [{{ apiVersion: apps/v1, kind: StatefulSet, metadata: {{ name: db }}, spec: {{
  replicas: 0, podManagementPolicy: {policy}, selector: {{ matchLabels: {{ a: b }} }},
  template: {{ metadata: {{ labels: {{ a: b }} }}, spec: {{ containers: [{{ name: db, image: db }}] }} }} }} }}]
steps:
  - kubectl: kubectl scale sts db --replicas=3
  - kubectl: kubectl scale sts db --replicas=1"
        )
    };
    let cycle = "tree: |\n  ConfigMap/a owner=ConfigMap/b\n  ConfigMap/b owner=ConfigMap/a
steps: [{ kubectl: kubectl delete cm a --cascade=foreground }]";
    let unzoned = "tree: |\n  Node/a\n  Node/b\n  Deployment/web replicas=6\nsteps: [{ fail: a }]";
    let bare = "tree: |\n  Zone/zone-a nodes=10 pods=1\n  Zone/zone-b nodes=10 pods=1\nsteps: [{ fail: 6 of zone-a }]";
    let definition = |kind: &str| {
        format!(
            "tree: |\n  CustomResourceDefinition/caches.example.org\n  {kind}/a\nsteps: [{{ kubectl: kubectl delete crd caches.example.org }}]"
        )
    };
    let retained = "tree: PersistentVolumeClaim/a volume=Retain\nsteps: [{ kubectl: kubectl delete pvc a }]";
    let partition = "tree: StatefulSet/db replicas=2 spec.updateStrategy.rollingUpdate.partition=1
steps: [{ kubectl: 'kubectl set image sts/db db=db:2' }]";
    let adopted = "tree: ReplicaSet/web replicas=1\nsteps: [{ create: \"Pod/a app=web\\nPod/b app=web\" }]";
    for (figure, told, untold) in [
        (&*definition("Cache"), "and Cache a are gone", "stuck"),
        (&definition("Cache.example.org"), "and Cache a are gone", "stuck"),
        (retained, "Retain, so its data is kept", "destroyed"),
        (partition, "below the partition 1 are not updated", "stops there"),
        (adopted, "deletes Pod a.", "You create Pod b."),
        (
            tolerations,
            "Pod plain, because it has no toleration",
            "plain, because its toleration",
        ),
        (
            tolerations,
            "Pod patient, because its toleration",
            "patient, because it has no",
        ),
        (
            &set("OrderedReady"),
            "starts its Pods in order",
            "no longer needs",
        ),
        (
            &set("OrderedReady"),
            "stops them in reverse order",
            "no longer needs",
        ),
        (&set("Parallel"), "no longer needs", "order"),
        (
            cycle,
            "waits for it in an ownership cycle.",
            "no finalizer holds it",
        ),
        (unzoned, "Pods are evicted.", "no zone"),
        (bare, "stay down", "stays down. zone-a"),
    ] {
        let captions = captions(figure);
        assert!(
            captions.contains(told) && !captions.contains(untold),
            "{told}:\n{captions}"
        );
    }
}

#[test]
fn every_view_reports_a_blocked_drain() {
    for view in ["deletion", "nodes", "expectations", "hash"] {
        let figure = format!("lesson: {{ view: {view} }}\n{BLOCKED_DRAIN}");
        let captions = captions(&figure);
        let last = captions.lines().last().unwrap();
        assert!(
            last.contains("Budget web still blocks the drain of old.")
                && last.contains("it needs 1 ready and has 1"),
            "{last}"
        );
        assert_eq!(
            notes(&figure).contains("does not finish"),
            ["expectations", "hash"].contains(&view)
        );
    }
}

#[test]
fn a_guessed_view_without_zones_gets_a_note() {
    let figure = "zones: 3\ntree: Deployment/web replicas=3
steps: [{ fail: zone-a }, { by: Autoscaler, create: \"Zone/zone-b\\n  Node/extra\" }]";
    assert!(notes(figure).contains("view: nodes") && notes(BLOCKED_DRAIN).contains("view: nodes"));
    assert!(!captions(figure).contains("no owner"));
    for view in ["deletion", "nodes"] {
        assert_eq!(notes(&format!("lesson: {{ view: {view} }}\n{figure}")), "");
    }
}

#[test]
fn new_pods_change_the_picture_and_healthy_zones_are_normal() {
    let figure = "zones: 3\nlesson: { view: nodes }\ntree: Deployment/web replicas=2
steps: [{ kubectl: kubectl scale deployment web --replicas=90 }]";
    let script = read_strictly(figure).unwrap();
    assert!(script.review(Lang::En).unwrap().warnings.is_empty());
    let start = script.frame_file("en").drawing(0, Width::Wide).unwrap();
    assert_eq!(texts(&start).iter().filter(|text| text.0 == "Normal").count(), 3);
}

#[test]
fn no_picture_cuts_a_phrase_or_has_small_text() {
    let folders = ["gallery", "lessons", "incidents"]
        .map(|name| format!("{}/../content/{name}", env!("CARGO_MANIFEST_DIR")));
    let files = folders.iter().flat_map(|folder| fs::read_dir(folder).unwrap());
    let paths = BTreeSet::from_iter(files.map(|file| file.unwrap().path()));
    let built_in = sample(paths, 9).map(|path| fs::read_to_string(path).unwrap());
    let mut faults = BTreeSet::new();
    for figure in built_in.chain([CLOSED_GATE, SLOW_GATE, ALL_ZONES, FORCED, BLOCKED_DRAIN].map(String::from))
    {
        let script = Script::read(source(&figure), None).unwrap();
        for file in ["en", "zh-Hans"].map(|lang| script.frame_file(lang)) {
            let frames = (0..file.frames.len()).flat_map(|frame| {
                [Width::Narrow, Width::Wide].map(|width| file.drawing(frame, width).unwrap())
            });
            for drawing in frames {
                let small = texts(&drawing)
                    .into_iter()
                    .filter(|text| text.1 < 12.0)
                    .map(|text| text.0);
                faults.extend(small.chain(cut_phrases(&drawing)).map(String::from));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn the_last_caption_of_a_command_says_why_it_ends_so() {
    let stateful_set = "tree: StatefulSet/web replicas=2\nsteps:
  - kubectl: kubectl set image statefulset/web web=web:missing
  - { kubectl: kubectl rollout undo statefulset/web, unchanged: true }";
    let deployment = "tree: Deployment/web replicas=10 maxSurge=3 maxUnavailable=2\nsteps:
  - kubectl: kubectl set image deployment/web web=web:missing
  - kubectl: kubectl scale deployment/web --replicas=15";
    let service = "tree: |\n  Pod/a app=db\n  Pod/b app=spare\n  Service/db\nsteps:
  - kubectl: kubectl label pod b app=db --overwrite";
    let link = "tree: |\n  Certificate/a manages=Secret/a\n  Secret/a\nsteps: [{ kubectl: kubectl delete certificate a }]";
    let cordon = "zones: { a: 1, b: 1 }\nlesson: { view: nodes }\ntree: Deployment/web replicas=2\nsteps:
  - { by: Shift, kubectl: kubectl cordon a-01 }
  - kubectl: kubectl scale deployment web --replicas=3";
    for (figure, sentence) in [
        (stateful_set, "updates the next Pod only when Pod web-1 is ready"),
        (
            stateful_set,
            "does not replace Pod web-1, although its template is outdated",
        ),
        (
            deployment,
            "maxUnavailable keeps 8 available, and maxSurge allows 13",
        ),
        (deployment, "in proportion to their sizes"),
        (service, "Service db now selects the Pods a and b."),
        (
            link,
            "Secret a remains, because it has no owner reference to Certificate a.",
        ),
        (cordon, "Shift cordons a-01. No new Pod is scheduled there"),
        (cordon, "The new Pod runs on b-01, and avoids the cordon on a-01."),
        (
            FULL_NODE,
            "6j48l cannot start. No suitable node has room for another Pod.",
        ),
    ] {
        let captions = captions(figure);
        assert_eq!(captions.matches(sentence).count(), 1, "{sentence}\n{captions}");
    }
    // A rollout that completes needs no reason.
    let complete = captions(&deployment.replace("missing", "2"));
    assert!(
        !complete.contains("maxSurge") && !complete.contains("proportion"),
        "{complete}"
    );
}

#[test]
fn a_pod_without_room_waits_outside_the_nodes_and_is_created_once() {
    let file = read_strictly(FULL_NODE).unwrap().frame_file("en");
    let frame = file
        .frames
        .iter()
        .position(|frame| frame.caption.contains("cannot start"));
    let drawing = file.drawing(frame.unwrap(), Width::Wide).unwrap();
    assert!(texts(&drawing).iter().any(|text| text.0 == "No node: 1 Pending"));
    assert_eq!(captions(FULL_NODE).matches("counts 1 of 2").count(), 1);
}

#[test]
fn an_actor_can_fail_and_recover_nodes() {
    let captions = captions(
        "zones: 2\ntree: Deployment/web replicas=2
steps: [{ by: Chaos, fail: zone-a }, { by: Repair operator, recover: zone-a }]",
    );
    let sentences = [
        "Chaos takes zone-a down. The heartbeats stop.",
        "The Repair operator recovers zone-a.",
    ];
    assert!(
        sentences.iter().all(|text| captions.contains(text)) && !captions.contains("You"),
        "{captions}"
    );
}

#[test]
fn the_effect_of_the_out_of_service_taint_is_told() {
    let captions = captions(
        "tree: |\n  Node/a\n  Node/b\n  StatefulSet/db replicas=1
steps: [{ fail: a }, { kubectl: kubectl taint node a node.kubernetes.io/out-of-service=off:NoExecute }]",
    );
    assert!(
        captions.contains("because Node a is out of service"),
        "{captions}"
    );
}

#[test]
fn a_skipped_deletion_and_an_awaited_removal_are_told() {
    let job =
        captions("tree: Namespace/default\nsteps: [{ create: Job/pi runs=20s ttlSecondsAfterFinished=100 }]");
    assert!(
        job.contains("because ttlSecondsAfterFinished has passed"),
        "{job}"
    );
    let set = captions(
        "tree: |\n  Node/a\n  Node/b\n  StatefulSet/db replicas=1\nsteps: [{ fail: a }, { recover: a }]",
    );
    assert!(set.contains("\ndb-0 is removed."), "{set}");
}

#[test]
fn a_drain_of_deleted_pods_says_why_it_continues() {
    let captions = captions(
        "lesson: { view: nodes }
tree: |\n  Node/old\n  Deployment/web replicas=2\n  PodDisruptionBudget/web minAvailable=2
steps:
  - { by: Upgrade, create: Node/new }
  - { by: Upgrade, kubectl: kubectl drain old }
  - { by: Upgrade, after: 15m, kubectl: kubectl delete pod web@1 web@2 }
  - { by: Upgrade, kubectl: kubectl delete node old }",
    );
    assert!(
        captions.contains("\nUpgrade deletes Pod") && captions.contains("No budget protects"),
        "{captions}"
    );
    assert!(
        captions.ends_with("In the end, Deployment web has 2 ready Pods."),
        "{captions}"
    );
}

#[test]
fn figure_with_endless_replacements_on_a_failed_node_ends() {
    let figure = "tree: |\n  Node/a\n  Node/b\n  Deployment/web replicas=1 node=a\nsteps: [{ fail: a }]";
    assert_eq!(read_strictly(figure).err(), None);
}
