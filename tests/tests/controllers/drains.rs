//! Forecasts of drains, and the room and the volumes that replacements need.

use super::*;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, read_scenario};
use kubeloupe_formats::text::Lang;

const ATTACHED_VOLUME: &str = "158-replacement-waits-for-an-attached-volume";

/// Each drain's end and number of evictions, then the number of Pending pods, the verdict and its limits.
fn drain(dump: &Forecaster, nodes: &str) -> String {
    let report: Value = serde_json::from_str(&analyse_drain(dump, nodes).json()).expect("JSON");
    let summary = &report["forecasts"][0]["summary"];
    let list = |key: &str| summary[key].as_array().into_iter().flatten();
    let drains =
        list("drains").map(|drain| format!("{} {}", text(&drain["end"]), json_list(&drain["evicted"]).len()));
    let totals = [
        format!("{} pending", list("pending").count()),
        text(&summary["verdict"]).to_owned(),
    ];
    let limits = list("notSimulated").map(|limit| text(&limit["limit"]).to_owned());
    Vec::from_iter(drains.chain(totals).chain(limits)).join("; ")
}

/// Nodes `n0`, `n1` and so on with four CPUs each, and a ReplicaSet with a pod on each node of `pods`. A pod that is
/// written `!n0` is not ready. `budget` is the spec of a budget that selects them, if it is not `null`.
fn cluster(node_count: usize, pods: &str, pod_spec: &Value, budget: Value) -> Vec<Value> {
    let (labels, mut objects) = (json!({ "app": "web" }), Vec::new());
    for name in (0..node_count).map(|index| format!("n{index}")) {
        objects.push(json!({
            "apiVersion": "v1", "kind": "Node", "metadata": { "name": name, "labels": { "host": name } },
            "status": { "allocatable": { "cpu": "4", "pods": "110" }, "conditions": [{ "type": "Ready", "status": "True" }] },
        }));
    }
    // A pod of a second namespace shows that the dump is not limited to one.
    objects.push(json!({ "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "done", "namespace": "ops" }, "status": { "phase": "Succeeded" } }));
    let mut spec = json!({ "containers": [{ "name": "web", "image": "web" }] });
    kubeloupe_core::object::internal::merge_fields(&mut spec, pod_spec);
    let count = pods.split(' ').count();
    objects.push(json!({
        "apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": { "name": "web", "namespace": "shop", "uid": "web" },
        "spec": { "replicas": count, "selector": { "matchLabels": labels }, "template": { "metadata": { "labels": labels }, "spec": spec } },
        "status": { "replicas": count },
    }));
    for (index, node) in pods.split(' ').enumerate() {
        spec["nodeName"] = node.trim_start_matches('!').into();
        let owner = json!({ "apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "web", "controller": true });
        let is_ready = if node.starts_with('!') { "False" } else { "True" };
        objects.push(json!({
            "apiVersion": "v1", "kind": "Pod", "spec": spec,
            "metadata": { "name": format!("web-{index}"), "namespace": "shop", "labels": labels, "ownerReferences": [owner] },
            "status": { "phase": "Running", "conditions": [{ "type": "Ready", "status": is_ready }] },
        }));
    }
    let mut budget_object = json!({
        "apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": { "name": "web", "namespace": "shop" }, "spec": budget,
    });
    // A budget that selects nothing shows that the dump includes budgets.
    budget_object["spec"]["selector"] =
        json!({ "matchLabels": { "app": if budget.is_null() { "other" } else { "web" } } });
    objects.push(budget_object);
    objects
}

fn dump_of(objects: &[Value]) -> Forecaster {
    load_dump(json!({ "kind": "List", "items": objects }).to_string().as_bytes())
}

fn cpu(quantity: &str) -> Value {
    json!({ "containers": [{ "name": "web", "image": "web", "resources": { "requests": { "cpu": quantity } } }] })
}

#[test]
fn an_unready_replica_blocks_a_drain() {
    let dump = load_case("160-a-drain-cannot-be-forecast");
    assert_eq!(
        drain(&dump, "w1"),
        "blocked 0; 0 pending; harmful; partial-cluster"
    );
    let analysis = analyse_drain(&dump, "node/w1");
    assert!(analysis.leaves_stuck());
    let report = analysis.text(Lang::En);
    for sentence in [
        "never ends",
        "PodDisruptionBudget infra/resolver-budget needs 1 ready and has 1",
        "Not ready: Pod infra/resolver-",
    ] {
        assert!(report.contains(sentence), "{report}");
    }
}

#[test]
fn budgets_decide_how_a_drain_ends() {
    let (drained, blocked) = (
        "drained 1; 0 pending; no-harm-found",
        "blocked 0; 0 pending; harmful",
    );
    for (pods, budget, expected) in [
        ("n0 n1", Value::Null, drained),
        ("n0 n1", json!({ "minAvailable": 1 }), drained),
        ("n0 n1", json!({ "minAvailable": 2 }), blocked),
        ("n0 n1", json!({ "maxUnavailable": 0 }), blocked),
        // Both kinds of percentage are rounded up.
        ("n0 n1", json!({ "minAvailable": "51%" }), blocked),
        ("n0 n1", json!({ "maxUnavailable": "1%" }), drained),
        // The second eviction waits for the first replacement.
        (
            "n0 n0 n1",
            json!({ "maxUnavailable": 1 }),
            "drained 2; 0 pending; no-harm-found",
        ),
        ("!n0 n1", json!({ "minAvailable": 1 }), drained),
        ("!n0 n1", json!({ "minAvailable": 2 }), blocked),
        (
            "!n0 n1",
            json!({ "minAvailable": 2, "unhealthyPodEvictionPolicy": "AlwaysAllow" }),
            drained,
        ),
    ] {
        let dump = dump_of(&cluster(2, pods, &json!({}), budget.clone()));
        assert_eq!(drain(&dump, "n0"), expected, "{pods} {budget}");
    }
}

#[test]
fn two_budgets_fail_the_drain() {
    let mut objects = cluster(2, "n0 n1", &json!({}), json!({ "minAvailable": 0 }));
    objects.push(objects[objects.len() - 1].clone());
    objects.last_mut().expect("a budget")["metadata"]["name"] = "second".into();
    assert_eq!(drain(&dump_of(&objects), "n0"), "failed 0; 0 pending; harmful");
}

#[test]
fn a_dump_without_budgets_cannot_tell() {
    let mut objects = cluster(2, "n0 n1", &json!({}), Value::Null);
    objects.pop();
    assert_eq!(
        drain(&dump_of(&objects), "n0"),
        "drained 1; 0 pending; cannot-tell; unseen-budgets"
    );
}

#[test]
fn replacements_need_room() {
    let apart = json!({ "affinity": { "podAntiAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": [
        { "topologyKey": "host", "labelSelector": { "matchLabels": { "app": "web" } } },
    ] } } });
    let budget = json!({ "maxUnavailable": 1 });
    for (node_count, spec, nodes, expected) in [
        (2, cpu("2"), "n0", "drained 1; 0 pending"),
        (2, cpu("2001m"), "n0", "drained 1; 1 pending"),
        (2, apart.clone(), "n0", "drained 1; 1 pending"),
        (3, apart.clone(), "n0", "drained 1; 0 pending"),
        // The Pending replacement of the first drain uses up the budget.
        (3, apart, "n0 n2 n1", "drained 1; drained 1; blocked 0; 1 pending"),
    ] {
        let outcome = drain(
            &dump_of(&cluster(node_count, "n0 n1", &spec, budget.clone())),
            nodes,
        );
        assert!(outcome.starts_with(expected), "{spec} {nodes}: {outcome}");
        assert_eq!(
            outcome.ends_with("no-harm-found"),
            expected.ends_with("0 pending"),
            "{outcome}"
        );
    }
}

#[test]
fn the_choice_of_node_can_leave_the_drain_open() {
    // Two CPUs are free on `n1` and one on `n2`, so both replacements fit only if the small one goes to `n2`.
    let mut objects = cluster(3, "n0 n1", &cpu("2"), Value::Null);
    let small = json!(cluster(0, "n0 n2 n2 n2", &cpu("1"), Value::Null)[1..]).to_string();
    objects.extend(serde_json::from_str::<Vec<Value>>(&small.replace("web", "small")).expect("JSON"));
    let outcome = drain(&dump_of(&objects), "n0");
    assert!(outcome.contains("cannot-tell; node-capacity"), "{outcome}");
}

#[test]
fn a_budget_whose_status_disagrees_leaves_the_drain_open() {
    let mut objects = cluster(2, "n0 n1", &json!({}), json!({ "minAvailable": 2 }));
    objects.last_mut().expect("a budget")["status"] = json!({ "currentHealthy": 3, "desiredHealthy": 2 });
    assert_eq!(
        drain(&dump_of(&objects), "n0"),
        "unknown 0; 0 pending; cannot-tell; budget-status; unfinished-drain"
    );
}

#[test]
fn what_may_keep_a_pod_from_moving_leaves_the_drain_open() {
    let mount = json!({ "volumes": [{ "name": "data", "persistentVolumeClaim": { "claimName": "data" } }] });
    let claim = json!({
        "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": { "name": "data", "namespace": "shop" },
        "spec": { "volumeName": "data" }, "status": { "phase": "Bound" },
    });
    let storage = |patch: Value| {
        let mut volume = json!({
            "apiVersion": "v1", "kind": "PersistentVolume", "metadata": { "name": "data" },
            "spec": { "accessModes": ["ReadWriteOnce"], "claimRef": { "namespace": "shop", "name": "data" } },
        });
        kubeloupe_core::object::internal::merge_fields(&mut volume, &patch);
        vec![claim.clone(), volume]
    };
    let webhook = |resource: &str| {
        vec![json!({
            "apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration", "metadata": { "name": "guard" },
            "webhooks": [{ "rules": [{ "apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": [resource] }] }],
        })]
    };
    let zone = json!({ "metadata": { "labels": { "topology.kubernetes.io/zone": "a" } } });
    let (host_path, many) = (
        json!({ "spec": { "hostPath": { "path": "/d" } } }),
        json!({ "spec": { "accessModes": ["ReadWriteMany"] } }),
    );
    for (pods, spec, others, expected) in [
        ("n0", &mount, storage(json!({})), "no-harm-found"),
        ("n0", &mount, vec![], "volume-placement"),
        ("n0", &mount, vec![claim.clone()], "volume-placement"),
        ("n0", &mount, storage(zone), "volume-placement"),
        ("n0", &mount, storage(host_path), "volume-placement"),
        ("n0 n0", &mount, storage(json!({})), "volume-placement"),
        ("n0 n0", &mount, storage(many), "no-harm-found"),
        ("n0", &json!({}), webhook("pods/eviction"), "eviction-admission"),
        ("n0", &json!({}), webhook("pods/exec"), "no-harm-found"),
        ("n0", &json!({ "hostNetwork": true }), vec![], "pod-placement"),
        (
            "n0",
            &json!({ "runtimeClassName": "gvisor" }),
            vec![],
            "pod-placement",
        ),
        ("n0", &json!({ "nodeName": "n0" }), vec![], "returning-pod"),
        (
            "n0",
            &json!({ "tolerations": [{ "operator": "Exists" }] }),
            vec![],
            "returning-pod",
        ),
    ] {
        let outcome = drain(
            &dump_of(&[cluster(2, pods, spec, Value::Null), others].concat()),
            "n0",
        );
        assert!(outcome.ends_with(expected), "{spec} {expected}: {outcome}");
    }
    let mut objects = cluster(2, "n0", &json!({}), Value::Null);
    objects[1]["status"]["conditions"][0]["status"] = "False".into();
    assert!(drain(&dump_of(&objects), "n0").ends_with("cannot-tell; node-capacity"));
    let invalid_budget = cluster(2, "n0", &json!({}), json!({ "minAvailable": "1" }));
    assert!(drain(&dump_of(&invalid_budget), "n0").ends_with("cannot-tell; budget-status"));
}

#[test]
fn requests_are_read_from_block_yaml() {
    let yaml = read_data("forecasts/188-replacement-preempts-another-workload.yaml");
    let dump = load_dump(&yaml);
    let pods = dump
        .world()
        .api()
        .objects()
        .filter(|object| matches!(object.facts, kubeloupe_core::object::Facts::Pod(_)));
    let requests =
        Vec::from_iter(pods.map(|pod| {
            dump.world().fields(pod)["spec"]["containers"][0]["resources"]["requests"]["cpu"].take()
        }));
    assert_eq!(requests, ["6", "6"]);
}

#[test]
fn a_replacement_that_may_preempt_leaves_the_drain_open() {
    let outcome = drain(&load_case("188-replacement-preempts-another-workload"), "spot-1");
    assert!(
        outcome.contains("cannot-tell") && outcome.contains("preemption"),
        "{outcome}"
    );
}

#[test]
fn a_volume_on_a_dead_node_holds_the_replacement_in_a_forecast() {
    let dump = load_case(ATTACHED_VOLUME);
    let pods = dump
        .world()
        .api()
        .objects()
        .filter(|object| matches!(object.facts, kubeloupe_core::object::Facts::Pod(_)));
    let targets =
        Vec::from_iter(pods.map(|pod| format!("pod/wiki/{}", dump.cluster().names.text(pod.meta.name))));
    let summary = &forecast(&dump, &targets.join(" "))["summary"];
    assert_eq!(summary["outages"][0]["ref"], "Deployment wiki/wiki", "{summary}");
}

#[test]
fn a_volume_on_a_dead_node_holds_the_replacement_in_a_scenario() {
    let original =
        String::from_utf8(read_data(&format!("forecasts/{ATTACHED_VOLUME}.scenario.yaml"))).expect("UTF-8");
    let taint = "patch: {kind: Node, name: w1, spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}}";
    let deletion = "delete: {kind: Node, name: w1}";
    for (action, until, waits) in [
        ("", "30m", true),
        (taint, "11m", false),
        (deletion, "16m", true),
        (deletion, "18m", false),
    ] {
        let action = if action.is_empty() {
            String::new()
        } else {
            format!("- {{at: 10m, {action}}}\n")
        };
        let yaml = original.replace("until: 30m", &format!("{action}until: {until}"));
        let source = Source {
            name: "scenario",
            bytes: yaml.as_bytes(),
        };
        let scenario = read_scenario(source, &mut |path| Ok(read_data(path)), Limits::default())
            .expect("a valid scenario");
        let mut run = ScenarioRun::owned(scenario, RunOptions::default());
        run.advance(u64::MAX);
        let result: Value = serde_json::from_str(&run.report().to_json()).expect("JSON");
        let expected = if waits {
            json!("volume-attached")
        } else {
            Value::Null
        };
        assert_eq!(result["pendingPods"][0]["reason"], expected, "{action} {until}");
    }
}

#[test]
fn a_spread_constraint_is_a_limit_only_if_the_choice_of_nodes_matters() {
    for (node_count, pods, topology_key, pending_count, is_limit) in [
        (4, "n0 n1", "zone", 0, false),
        // `n0` is the only node of its zone, and a second pod in the other zone exceeds the skew.
        (2, "n0 n1", "zone", 1, false),
        (3, "n0 n1", "host", 0, false),
        (3, "n0 n1 n2", "host", 1, false),
        // One of two replacements gets a node.
        (3, "n0 n0 n1", "host", 1, true),
    ] {
        let constraint = json!({
            "topologyKey": topology_key, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule",
            "labelSelector": { "matchLabels": { "app": "web" } },
        });
        let mut objects = cluster(
            node_count,
            pods,
            &json!({ "topologySpreadConstraints": [constraint] }),
            Value::Null,
        );
        for (index, node) in objects.iter_mut().take(node_count).enumerate() {
            node["metadata"]["labels"]["zone"] = ["a", "b"][index % 2].into();
        }
        let result = drain(&dump_of(&objects), "n0");
        assert_eq!(
            (
                result.contains(&format!("; {pending_count} pending")),
                result.contains("pod-placement")
            ),
            (true, is_limit),
            "{node_count} {pods} {topology_key}: {result}"
        );
    }
}

#[test]
fn a_pod_that_waits_for_room_competes_with_a_replacement() {
    let mut objects = cluster(1, "n0", &cpu("3"), Value::Null);
    let limits =
        |objects: &[Value]| forecast(&dump_of(objects), "pod/web-0")["summary"]["notSimulated"].to_string();
    assert!(!limits(&objects).contains("node-capacity"));
    objects.push(json!({
        "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "waiting", "namespace": "ops" },
        "spec": cpu("3"), "status": { "phase": "Pending" },
    }));
    assert!(limits(&objects).contains("node-capacity"), "{}", limits(&objects));
}
