//! What the panel lists beside the picture: steps with their causes, and queues with their reasons.

use super::{Example, KeySteps, Run, TestRun, config_map, object, owner_with_pods, run_to_end};
use expect_test::expect;
use kubeloupe_core::sim::Actor;
use kubeloupe_figures::figure::{Overlays, Playback};
use kubeloupe_formats::text::Lang;
use serde_json::json;

fn positions(run: &TestRun) -> Vec<usize> {
    (0..).map_while(|index| run.0.recorder.position(index)).collect()
}

fn step_list(mut run: TestRun) -> String {
    run.go_to(usize::MAX);
    let names = &run.0.world().cluster().names;
    let summaries = (positions(&run).into_iter())
        .filter_map(|position| run.0.recorder.summary(Actor::Client, position, names, Lang::En));
    String::from_iter(summaries.map(|(title, cause)| format!("{title}: {cause}\n")))
}

#[test]
fn each_step_follows_its_cause() {
    let mut objects = [config_map("web", &[]), config_map("a", &["web"])];
    expect![[r#"
        You delete ConfigMap web with the orphan policy: It is Terminating, held by the finalizer orphan.
        The collector is notified: The garbage collector receives a watch event for ConfigMap web and adds it to graphChanges.
        cm/web is queued: The graph builder sees the orphan finalizer, and adds ConfigMap web to attemptToOrphan.
        cm/a loses a reference: The owner reference to ConfigMap web is removed from ConfigMap a.
    "#]]
    .assert_eq(&step_list(TestRun::deleting_web(&objects, "Orphan")));
    objects[0]["metadata"]["finalizers"] = json!(["example.com/hold"]);
    expect![[r#"
        You delete ConfigMap web in the foreground: It is Terminating, held by the finalizers foregroundDeletion and example.com/hold.
        The collector is notified: The garbage collector receives a watch event for ConfigMap web and adds it to graphChanges.
        cm/a is queued: ConfigMap web waits, so the graph builder adds ConfigMap a to attemptToDelete.
        A worker deletes cm/a: ConfigMap a has a waiting reference: ConfigMap web is being deleted in the foreground.
        cm/web waits: ConfigMap web stays Terminating, because the collector's graph shows 1 blocking dependent. The graph is stale: ConfigMap a is already gone.
        cm/web is queued: The graph builder sees that ConfigMap a is gone, and adds ConfigMap web to attemptToDelete.
        cm/web loses a finalizer: The garbage collector finds no dependent that blocks ConfigMap web, and removes its foregroundDeletion finalizer.
    "#]].assert_eq(&step_list(TestRun::deleting_web(&objects, "Foreground")));
}

#[test]
fn a_virtual_node_changes_its_identity_in_a_step_of_its_own() {
    let scenario = Example::find("virtual-identity").unwrap().file().read().unwrap();
    let run = TestRun(run_to_end(Run::from_scenario(
        scenario.into(),
        KeySteps::default(),
    )));
    expect![[r#"
        You create Secret first and Secret second: 
        cm/old-name gets a virtual node: Secret first refers to an unknown owner, so the graph builder adds a virtual node for ConfigMap old-name.
        secret/second is queued: An owner reference does not match the graph, so the graph builder adds Secret second to attemptToDelete.
        cm/old-name is not found: A worker cannot find ConfigMap old-name with the expected UID, so it adds a virtual delete event to graphChanges.
        The virtual node becomes cm/new-name: The graph builder gives the virtual node the identity ConfigMap new-name, which another dependent refers to, and queues it again.
        A worker deletes secret/second: Secret second has a dangling reference: ConfigMap new-name was not found.
        A worker deletes secret/first: Secret first has a dangling reference: ConfigMap old-name is in the absent-owner cache.
        secret/second is queued: The graph builder sees that ConfigMap new-name is gone, and adds Secret second to attemptToDelete.
        cm/old-name leaves the graph: ConfigMap old-name was not found, so the graph builder removes its node and queues its dependents.
    "#]].assert_eq(&step_list(run));
}

#[test]
fn a_long_queue_lists_every_item_with_its_reason() {
    let mut run = TestRun::deleting_web(&owner_with_pods(40), "Background");
    let picture = run.picture(&[]).unwrap();
    run.go_to(positions(&run)[2]);
    let items = picture.queue_items(run.step(), "attemptToDelete", &Overlays::default(), Lang::En);
    assert_eq!(items.len(), 40);
    assert!(items.iter().all(|item| item.1 == items[0].1));
    expect!["Its owner is gone"].assert_eq(&items[0].1);
}

#[test]
fn an_ephemeral_volume_is_not_lost_data() {
    for (volume, is_lost) in [
        (
            json!({"name": "data", "ephemeral": {"volumeClaimTemplate": {}}}),
            false,
        ),
        (
            json!({"name": "data", "persistentVolumeClaim": {"claimName": "db-data"}}),
            true,
        ),
    ] {
        let mut objects = [
            config_map("web", &[]),
            object("Pod", "db", &["web"]),
            object("PersistentVolumeClaim", "db-data", &[]),
            json!({"apiVersion": "v1", "kind": "PersistentVolume", "status": {"phase": "Bound"},
                "metadata": {"name": "disk", "finalizers": ["kubernetes.io/pv-protection"]},
                "spec": {"persistentVolumeReclaimPolicy": "Delete", "claimRef": {"namespace": "x", "name": "db-data", "uid": "db-data"}}}),
        ];
        objects[1]["spec"]["volumes"] = json!([volume]);
        objects[2]["spec"] = json!({"volumeName": "disk"});
        objects[2]["metadata"]["ownerReferences"] =
            json!([{"apiVersion": "v1", "kind": "Pod", "name": "db", "uid": "db"}]);
        let run = TestRun::of(json!({"kubeloupe": "v1", "objects": objects,
            "controllers": ["garbagecollector", "kubelet", "pv-protection", "persistentvolume-binder"],
            "actions": [{"delete": {"kind": "ConfigMap", "namespace": "x", "name": "web"}}]}));
        assert_eq!(run.0.recorder.destroys_any_volume(), is_lost);
        assert!(step_list(run).contains("pv/disk"));
    }
}
