//! A workload of a recorded dump can be deleted and created again.

use super::*;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::Object;
use kubeloupe_formats::scenario::internal::read_trees;
use kubeloupe_formats::scenario::read_scenario;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The dumps in `tests/dumps`, with the minor version of their cluster.
const DUMPS: [(&str, u32); 16] = [
    ("company-cluster/everything.json.gz", 34),
    ("full-cluster/everything.json.gz", 34),
    ("full-cluster/readme-command.json.gz", 34),
    ("shop-cluster/all-cm-secret.yaml", 37),
    ("shop-cluster/apps.json", 37),
    ("shop-cluster/everything.json", 37),
    ("shop-cluster/shop.yaml", 37),
    ("stuck-cluster/everything.json", 37),
    ("stuck-cluster/short.yaml", 37),
    ("stuck-states/api-unavailable.json.gz", 34),
    ("stuck-states/healthy.json.gz", 34),
    ("stuck-states/mid-deletion-1s.json.gz", 34),
    ("stuck-states/mid-deletion-33s.json.gz", 34),
    ("stuck-states/mid-deletion-8s.json.gz", 34),
    ("stuck-states/stuck.json.gz", 34),
    ("version-1.31.yaml", 31),
];
const WORKLOAD_KINDS: [&str; 7] = [
    "CronJob",
    "DaemonSet",
    "Deployment",
    "Job",
    "ReplicaSet",
    "ReplicationController",
    "StatefulSet",
];
const POLICIES: [&str; 3] = ["Background", "Foreground", "Orphan"];
const MAX_STEPS: usize = 20_000;
/// Without `KUBELOUPE_EXHAUSTIVE`, one case in this many runs.
const SAMPLE_STRIDE: u64 = 97;

struct Dump {
    name: &'static str,
    minor: u32,
    bytes: Vec<u8>,
    workloads: Vec<Value>,
}

impl Dump {
    fn read((name, minor): (&'static str, u32)) -> Self {
        let bytes = std::fs::read(format!("{SCRIPTS}/../dumps/{name}")).unwrap();
        let mut list = read_trees(Source { name, bytes: &bytes }, Default::default()).unwrap();
        let mut workloads: Vec<Value> = serde_json::from_value(list[0]["items"].take()).unwrap();
        workloads.retain(|object| WORKLOAD_KINDS.iter().any(|kind| object["kind"] == *kind));
        Dump {
            name,
            minor,
            bytes,
            workloads,
        }
    }

    fn workload(&self, kind: &str, name: &str) -> &Value {
        let is_wanted = |object: &&Value| object["kind"] == kind && object["metadata"]["name"] == name;
        self.workloads.iter().find(is_wanted).unwrap()
    }

    fn open(&self) -> View {
        let start = Start::Observed(read_state(Inputs::one(self.name, self.bytes.clone())).into());
        let setup = Setup {
            minor: Some(self.minor),
            ..Setup::new(start)
        };
        View::new(Lens::Deletion, Editor::new(Document::new(setup)))
    }

    /// Runs the actions on the resumed dump. Returns the cluster at the start and at the end.
    fn resume(&self, actions: Value) -> Result<[World; 2], String> {
        let file = json!({
            "kubeloupe": "v1",
            "kubernetes": format!("1.{}", self.minor),
            "snapshot": true,
            "resume": true,
            "controllers": ["*"],
            "files": [self.name],
            "actions": actions,
        });
        run_to_end(&file.to_string(), &self.bytes)
    }
}

fn run_to_end(scenario: &str, listed_file: &[u8]) -> Result<[World; 2], String> {
    let source = Source {
        name: "scenario.yaml",
        bytes: scenario.as_bytes(),
    };
    let scenario = read_scenario(source, &mut |_| Ok(listed_file.to_vec()), Default::default()).unwrap();
    let mut run = ScenarioRun::owned(scenario, RunOptions::default());
    let start = run.world().clone();
    if !run.advance(MAX_STEPS as u64) {
        return Err(format!("the run has not ended at {}", run.world().now()));
    }
    Ok([start, run.world().clone()])
}

/// Shows the end of the run, and returns its position.
fn finish(view: &mut View) -> Result<usize, String> {
    let View::Deletion(lens) = view else {
        unreachable!("a dump is opened in the Deletion lens");
    };
    let length = lens.play(|run| {
        while run.length() < MAX_STEPS && !run.run_ahead(64).unwrap() {}
        run.length()
    });
    if length >= Some(MAX_STEPS) {
        return Err("the run has not ended".to_owned());
    }
    view.seek(usize::MAX);
    Ok(length.unwrap())
}

/// The manifest from which the user created a workload.
fn manifest(workload: &Value) -> Value {
    let (metadata, mut spec) = (&workload["metadata"], workload["spec"].clone());
    if workload["kind"] == "Job" {
        spec.as_object_mut().unwrap().remove("selector");
        spec["template"]["metadata"]["labels"] = json!({});
    }
    json!({
        "apiVersion": workload["apiVersion"],
        "kind": workload["kind"],
        "metadata": { "name": metadata["name"], "namespace": metadata["namespace"] },
        "spec": spec,
    })
}

fn delete_command(workload: &Value, policy: &str) -> String {
    let text = |path| workload.pointer(path).unwrap().as_str().unwrap().to_lowercase();
    format!(
        "kubectl delete {} {} -n {} --cascade={} --wait=false",
        text("/kind"),
        text("/metadata/name"),
        text("/metadata/namespace"),
        policy.to_lowercase()
    )
}

fn apply_command(manifest: &Value) -> String {
    format!("kubectl apply -f - <<'EOF'\n{manifest}\nEOF")
}

/// The UID of the object that has the kind, namespace and name of `workload`, unless it is terminating.
fn current_uid(world: &World, workload: &Value) -> Option<String> {
    let cluster = world.cluster();
    let text = |name| cluster.names.text(name);
    let found = world.api().objects().find(|object| {
        workload["kind"] == text(cluster.kinds.get(object.kind).kind)
            && workload["metadata"]["namespace"] == text(object.meta.namespace)
            && workload["metadata"]["name"] == text(object.meta.name)
    })?;
    (!found.meta.is_deleting()).then(|| text(found.meta.uid).to_owned())
}

/// The `Kind name` of each object that the current `workload` controls and that is not terminating, by its UID.
fn dependents(world: &World, workload: &Value) -> BTreeMap<String, String> {
    let cluster = world.cluster();
    let text = |name| cluster.names.text(name);
    let uid = current_uid(world, workload);
    let controlled = world.api().objects().filter(|object| {
        !object.meta.is_deleting()
            && controller_of(object).is_some_and(|owner| Some(text(owner.uid)) == uid.as_deref())
    });
    let describe = |object: &Arc<Object>| {
        let kind = text(cluster.kinds.get(object.kind).kind);
        (
            text(object.meta.uid).to_owned(),
            format!("{kind} {}", text(object.meta.name)),
        )
    };
    controlled.map(describe).collect()
}

/// Checks that the new workload has adopted what the old one left, and has as many Pods.
fn check_end(workload: &Value, policy: &str, [start, end]: &[World; 2]) -> Result<(), String> {
    let is_held = current_uid(end, workload).is_none();
    let is_managed = workload["metadata"]["ownerReferences"].is_array();
    // A Job has a new selector, and a CronJob adopts nothing.
    if is_held || is_managed || workload["kind"] == "Job" || workload["kind"] == "CronJob" {
        return Ok(());
    }
    if current_uid(end, workload) == current_uid(start, workload) {
        return Err("the workload was not replaced".to_owned());
    }
    let [old, new] = [start, end].map(|world| dependents(world, workload));
    let count_pods = |all: &BTreeMap<_, String>| all.values().filter(|name| name.starts_with("Pod ")).count();
    let names = &end.cluster().names;
    let is_abandoned = |uid: &String| {
        let mut objects = end.api().objects();
        !new.contains_key(uid)
            && objects.any(|object| names.text(object.meta.uid) == uid && !object.meta.is_deleting())
    };
    if policy == "Orphan" && old.keys().any(is_abandoned) || count_pods(&new) < count_pods(&old) {
        return Err(format!("it had {:?}, and has {:?}", old.values(), new.values()));
    }
    Ok(())
}

/// Calls `run` for each sampled case, with a seed of its own. `prepare` is called once for each dump that has a case.
fn check_each_case<T>(
    prepare: impl Fn(&Dump) -> T,
    run: impl Fn(&Dump, &mut T, &Value, &str, Random) -> Result<[World; 2], String>,
) {
    let is_exhaustive = std::env::var_os("KUBELOUPE_EXHAUSTIVE").is_some();
    let mut seeds = 0_u64..;
    let mut count = 0;
    let mut failures = Vec::new();
    for dump in DUMPS.map(Dump::read) {
        let mut prepared = None;
        let cases = dump
            .workloads
            .iter()
            .flat_map(|workload| POLICIES.map(|policy| (workload, policy)));
        for ((workload, policy), seed) in cases.zip(&mut seeds) {
            if !is_exhaustive && !seed.is_multiple_of(SAMPLE_STRIDE) {
                continue;
            }
            let case = format!("{}: {}", dump.name, delete_command(workload, policy));
            // A test's output is only shown if it fails. This names the case of a panic.
            println!("{case}");
            let prepared = prepared.get_or_insert_with(|| prepare(&dump));
            let worlds = run(&dump, prepared, workload, policy, Random::new(seed));
            if let Err(error) = worlds.and_then(|worlds| check_end(workload, policy, &worlds)) {
                failures.push(format!("{case}: {error}"));
            }
            count += 1;
        }
    }
    println!("{count} cases");
    assert!(count > 0 && failures.is_empty(), "{}", failures.join("\n"));
}

/// The first creation can meet the deletion in progress. If it is refused, the second one succeeds.
#[test]
fn recreating_a_workload_of_a_resumed_dump_ends() {
    check_each_case(
        |_| (),
        |dump, (), workload, policy, mut random| {
            let metadata = &workload["metadata"];
            let target = json!({ "kind": workload["kind"], "namespace": metadata["namespace"], "name": metadata["name"], "propagationPolicy": policy });
            let pause = ["0s", "15ms", "1s", "45s"][random.below(4)];
            dump.resume(json!([
                { "at": "0s", "delete": target },
                { "at": pause, "create": manifest(workload) },
                { "at": "3m", "create": manifest(workload) },
            ]))
        },
    );
}

#[test]
fn recreating_a_workload_of_an_opened_dump_ends() {
    check_each_case(Dump::open, |_, view, workload, policy, mut random| {
        if let View::Deletion(lens) = view {
            lens.start_over();
        }
        let start = view.world();
        let apply = apply_command(&manifest(workload));
        if !view.kubectl(&delete_command(workload, policy)) {
            return Err("the deletion was refused".to_owned());
        }
        let length = finish(view)?;
        view.seek(random.below(length + 1));
        for _ in 0..2 {
            view.kubectl(&apply);
            finish(view)?;
        }
        Ok([start, view.world()])
    });
}

/// Orphans a set of `full-cluster`, and applies its changed manifest. Returns its dependents before and after that, and
/// the notes of the command.
fn orphan_and_apply(
    kind: &str,
    name: &str,
    change: impl Fn(&mut Value),
) -> ([BTreeMap<String, String>; 2], String) {
    let dump = Dump::read(DUMPS[1]);
    let workload = dump.workload(kind, name);
    let mut view = dump.open();
    let before = dependents(&view.world(), workload);
    assert!(view.kubectl(&delete_command(workload, "Orphan")));
    finish(&mut view).unwrap();
    let mut changed = manifest(workload);
    change(&mut changed["spec"]["template"]);
    let reply = view.enter(&DocumentStore::default(), &apply_command(&changed));
    finish(&mut view).unwrap();
    (
        [before, dependents(&view.world(), workload)],
        reply.outcome.notes.concat(),
    )
}

#[test]
fn a_stateful_set_with_the_same_template_keeps_the_pods_and_the_revision_of_a_dump() {
    let ([before, after], notes) = orphan_and_apply("StatefulSet", "redis", |_| {});
    assert!(before.len() > 1, "{before:?}");
    assert_eq!(after, before);
    assert!(notes.contains("assumed to contain that template"), "{notes}");
}

#[test]
fn a_stateful_set_with_another_template_adopts_the_revision_of_a_dump_and_replaces_its_pods() {
    let set_image = |template: &mut Value| template["spec"]["containers"][0]["image"] = "other:2".into();
    let ([before, after], notes) = orphan_and_apply("StatefulSet", "redis", set_image);
    for (uid, name) in &before {
        assert_eq!(after.contains_key(uid), !name.starts_with("Pod "), "{name}");
        assert!(after.values().any(|other| other == name), "{name}");
    }
    assert_eq!(after.len(), before.len() + 1, "{after:?}");
    assert!(notes.contains("gets a new revision"), "{notes}");
}

#[test]
fn a_set_adopts_a_revision_without_data_whose_name_it_needs() {
    for (kind, hash) in [("StatefulSet", "8898b9c84"), ("DaemonSet", "7b486fbb97")] {
        let template = json!({ "metadata": { "labels": { "app": "db" } }, "spec": { "containers": [{ "name": "db", "image": "db:v1" }] } });
        let spec = json!({ "selector": { "matchLabels": { "app": "db" } }, "template": template });
        let set = json!({ "apiVersion": "apps/v1", "kind": kind, "metadata": { "name": "db", "namespace": "shop", "uid": "set" }, "spec": spec });
        let owner =
            json!({ "apiVersion": "apps/v1", "kind": kind, "name": "db", "uid": "set", "controller": true });
        let metadata = json!({ "name": format!("db-{hash}"), "namespace": "shop", "uid": "revision", "labels": { "app": "db" }, "ownerReferences": [owner] });
        let revision = json!({ "apiVersion": "apps/v1", "kind": "ControllerRevision", "metadata": metadata, "revision": 1 });
        let actions = json!([
            { "at": "0s", "delete": { "kind": kind, "namespace": "shop", "name": "db", "propagationPolicy": "Orphan" } },
            { "at": "5s", "create": manifest(&set) },
        ]);
        let file = json!({ "kubeloupe": "v1", "snapshot": true, "controllers": ["*"], "objects": [set, revision], "actions": actions });
        let [_, end] = run_to_end(&file.to_string(), &[]).unwrap();
        assert_ne!(current_uid(&end, &set).unwrap(), "set");
        let mut revisions = dependents(&end, &set);
        revisions.retain(|_, name| name.starts_with("ControllerRevision "));
        assert!(revisions.keys().eq(["revision"]), "{revisions:?}");
    }
}

#[test]
fn heartbeats_do_not_keep_the_retries_of_stuck_namespaces_going() {
    let dump = Dump::read(DUMPS[14]);
    let target = json!({ "kind": "Deployment", "namespace": "operator-missing", "name": "books" });
    let actions = json!([{ "delete": target }, { "at": "1s", "create": manifest(dump.workload("Deployment", "books")) }]);
    assert_eq!(dump.resume(actions).err(), None);
}

#[test]
fn a_cron_job_does_not_keep_the_retries_of_a_stuck_namespace_going() {
    let dump = Dump::read(DUMPS[8]);
    let target = json!({ "kind": "CronJob", "namespace": "shop", "name": "report" });
    let actions =
        json!([{ "delete": target }, { "at": "3m", "create": manifest(dump.workload("CronJob", "report")) }]);
    assert_eq!(dump.resume(actions).err(), None);
}
