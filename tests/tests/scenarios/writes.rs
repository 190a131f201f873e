//! `create`, `update` and `patch` either apply each field that a controller reads, or report that they do not.

use super::{read, read_error, run, try_read};
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::kept_fields::{annotations_read, fields_read};
use kubeloupe_core::object::internal::merge_fields;
use kubeloupe_core::object::{Facts, Names, builtin_kinds};
use kubeloupe_core::sim::Effect;
use kubeloupe_formats::scenario::Scenario;
use serde_json::{Value, json};

/// The controllers that read an object's typed fields ([`Facts`]) instead of its JSON fields.
const TYPED_FIELD_CONTROLLERS: &[&str] = &["nodelifecycle", "tainteviction", "replicaset", "deployment"];

/// The test case for one field: two object bodies that differ only in that field.
struct Case {
    api_version: String,
    kind: &'static str,
    namespaced: bool,
    bodies: [Value; 2],
    /// Whether controllers read the field from [`Facts`] instead of from the JSON fields that [`fields_read`] lists.
    is_typed: bool,
}

/// What an action does with a field.
#[derive(PartialEq, Debug)]
enum Outcome {
    Applied,
    /// The field is not applied, but an error or a note says so.
    Reported,
    /// The field is silently ignored.
    Dropped,
}

impl Case {
    fn new((group, kind): (&str, &'static str), bodies: [Value; 2], is_typed: bool) -> Self {
        let names = &mut Names::default();
        let kinds = builtin_kinds(names, 37);
        let builtin = kinds
            .find_by_group(names.intern(group), names.intern(kind))
            .map(|id| kinds.get(id));
        Case {
            api_version: builtin.map_or(format!("{group}/v1"), |builtin| {
                names.text(builtin.preferred_api_version()).to_owned()
            }),
            kind,
            namespaced: builtin.is_none_or(|builtin| builtin.is_namespaced()),
            bodies,
            is_typed,
        }
    }

    /// The object `name` with the first or second body.
    fn object(&self, name: &str, body_index: usize) -> Value {
        let mut object =
            json!({ "apiVersion": self.api_version, "kind": self.kind, "metadata": { "name": name } });
        if self.namespaced {
            object["metadata"]["namespace"] = "default".into();
        }
        if self.api_version == "apps/v1" && self.kind != "ControllerRevision" {
            let (labels, containers) = (json!({ "a": "b" }), json!([{ "name": "c", "image": "a" }]));
            let template = json!({ "metadata": { "labels": labels }, "spec": { "containers": containers } });
            object["spec"] = json!({ "selector": { "matchLabels": labels }, "template": template });
        }
        merge_fields(&mut object, &self.bodies[body_index]);
        object
    }

    fn patch(&self, name: &str, body_index: usize, subresource: Option<&str>) -> Value {
        let mut patch = self.bodies[body_index].clone();
        merge_fields(
            &mut patch,
            &json!({ "apiVersion": self.api_version, "kind": self.kind, "name": name }),
        );
        if self.namespaced {
            patch["namespace"] = "default".into();
        }
        if let Some(subresource) = subresource {
            patch["subresource"] = subresource.into();
        }
        patch
    }

    fn scenario(&self, objects: Vec<Value>, actions: Vec<Value>) -> Option<Scenario> {
        let uses_controller_revisions =
            ["StatefulSet", "DaemonSet", "ControllerRevision"].contains(&self.kind);
        let controllers = if self.is_typed && !uses_controller_revisions {
            TYPED_FIELD_CONTROLLERS.to_vec()
        } else {
            // Omit `nodelifecycle` and `tainteviction`. When they run, conditions are stored only as `Facts`, not as JSON.
            let names = ControllerSet::all().names();
            names
                .filter(|name| !TYPED_FIELD_CONTROLLERS[..2].contains(name))
                .collect()
        };
        let scenario_json =
            json!({ "kubeloupe": "v1", "controllers": controllers, "objects": objects, "actions": actions });
        try_read(&scenario_json.to_string()).ok()
    }

    /// Applies the scenario's actions without running any controller. Returns whether the objects `a` and `b` then
    /// differ, or `None` if the API server rejects an action or a note says that it has no effect.
    fn objects_differ(&self, scenario: &Scenario) -> Option<bool> {
        let mut world = scenario.world(1);
        for timed_action in &scenario.actions {
            let is_rejection =
                |effect: &Effect| matches!(effect, Effect::Call(call) if call.response.as_object().is_none());
            if world
                .apply(&timed_action.action)
                .unwrap()
                .effects
                .iter()
                .any(is_rejection)
            {
                return None;
            }
        }
        let state_of = |name: &str| -> (Facts, Value) {
            let mut objects = world.api().objects();
            let object = objects
                .find(|object| world.cluster().names.text(object.meta.name) == name)
                .unwrap();
            match self.is_typed {
                true => (object.facts.clone(), Value::Null),
                false => (Facts::None, world.fields(object)),
            }
        };
        Some(state_of("a") != state_of("b")).filter(|differ| *differ || world.run_notes().is_empty())
    }

    /// Whether the simulation can tell the two bodies apart when it loads them.
    fn is_field_read(&self) -> bool {
        let scenario = self.scenario(vec![self.object("a", 0), self.object("b", 1)], Vec::new());
        scenario.is_some_and(|scenario| self.objects_differ(&scenario) == Some(true))
    }

    /// Writes the first body to the object `a` and the second to `b`, and returns what the write does with the field.
    fn write_outcome(&self, verb: &str, subresource: Option<&str>) -> Outcome {
        let initial = [self.object("a", 0), self.object("b", 0)];
        let objects = if verb == "create" {
            Vec::new()
        } else {
            initial.to_vec()
        };
        let actions = [("a", 0), ("b", 1)].map(|(name, body_index)| match verb {
            "patch" => json!({ verb: self.patch(name, body_index, subresource) }),
            _ => json!({ verb: self.object(name, body_index) }),
        });
        let scenario = self.scenario(objects, actions.to_vec());
        match scenario.and_then(|scenario| self.objects_differ(&scenario)) {
            Some(true) => Outcome::Applied,
            Some(false) => Outcome::Dropped,
            None => Outcome::Reported,
        }
    }

    /// The actions that ignore the field without an error or a note.
    fn silently_ignored_writes(&self) -> Vec<String> {
        let writes = [
            ("create", None),
            ("update", None),
            ("patch", None),
            ("patch", Some("status")),
        ];
        let ignored_writes = writes
            .into_iter()
            .filter(|&(verb, subresource)| self.write_outcome(verb, subresource) == Outcome::Dropped);
        ignored_writes
            .map(|write| format!("{write:?} of {} {}", self.kind, self.bodies[1]))
            .collect()
    }
}

/// Builds nested JSON objects that have `value` at the path `keys`. If bit `i` of `list_mask` is set, the value of
/// `keys[i]` is wrapped in a list.
fn nest_value(keys: &[&str], list_mask: u32, value: Value) -> Value {
    keys.iter()
        .enumerate()
        .rev()
        .fold(value, |value, (index, key)| match list_mask >> index & 1 {
            1 => json!({ *key: [value] }),
            _ => json!({ *key: value }),
        })
}

/// Builds the case for a field that [`fields_read`] or [`annotations_read`] lists. They do not give the field's type,
/// so this tries values of several types until two of them load as different objects.
fn case_for_declared_field(group_kind: (&str, &'static str), keys: &[&str]) -> Option<Case> {
    let value_pairs = [
        [json!("Delete"), json!("Retain")],
        [json!(1), json!(2)],
        [json!(false), json!(true)],
        [json!("2026-01-01T00:00:00Z"), json!("2026-01-02T00:00:00Z")],
        [Value::Null, json!({ "a": "b" })],
        [
            json!({ "type": "Recreate" }),
            json!({ "matchLabels": { "a": "b" } }),
        ],
        [Value::Null, json!([{ "key": "a", "name": "a" }])],
        [Value::Null, json!(["a"])],
        [Value::Null, json!("1")],
    ];
    // The loader keeps a volume's `name` only if the volume has another field that controllers read, so add one.
    let with_volume_source = |body: Value| match keys {
        [parents @ .., "volumes", "name"] if body.to_string().contains("[{") => {
            let name = body
                .pointer(&format!("/{}/volumes/0/name", parents.join("/")))
                .cloned();
            let volumes =
                json!({ "volumes": [{ "name": name, "persistentVolumeClaim": { "claimName": "c" } }] });
            nest_value(parents, 0, volumes)
        }
        _ => body,
    };
    let may_be_list = |index: &usize| !["spec", "status"].contains(&keys[*index]);
    let single_list_masks = (0..keys.len() - 1).filter(may_be_list).map(|index| 1 << index);
    let is_plural = |index: &usize| keys[*index].ends_with('s') || keys[*index].starts_with("env");
    let plural_keys_mask = (0..keys.len() - 1)
        .filter(may_be_list)
        .filter(is_plural)
        .map(|index| 1 << index)
        .sum();
    let candidates = [plural_keys_mask, 0]
        .into_iter()
        .chain(single_list_masks)
        .flat_map(|list_mask| {
            let bodies = value_pairs.iter().map(move |pair| {
                pair.clone()
                    .map(|value| with_volume_source(nest_value(keys, list_mask, value)))
            });
            bodies.map(|bodies| Case::new(group_kind, bodies, false))
        });
    candidates.into_iter().find(Case::is_field_read)
}

#[test]
fn fields_declared_by_controllers_are_applied_or_reported_as_ignored() {
    let mut fields: Vec<_> = fields_read()
        .map(|(group_kind, path)| {
            (
                group_kind,
                path.trim_end_matches(['!', '?']).split('.').collect::<Vec<_>>(),
            )
        })
        .collect();
    fields.extend(annotations_read().map(|key| (("", "ConfigMap"), vec!["metadata", "annotations", key])));
    fields.sort();
    fields.dedup();
    let mut failures = Vec::new();
    for (group_kind, keys) in fields {
        match case_for_declared_field(group_kind, &keys) {
            Some(case) => failures.extend(case.silently_ignored_writes()),
            // Scenarios keep a node's conditions only as `Facts`, which `TYPED_FIELDS` covers.
            None if group_kind.1 == "Node" && keys.starts_with(&["status", "conditions"]) => {}
            None => failures.push(format!("no values were found for {keys:?} of {group_kind:?}")),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// The fields of [`Facts`], each as its group, kinds, path and two different values.
#[rustfmt::skip]
const TYPED_FIELDS: &[(&str, &str, &str, &str)] = &[
    ("", "Pod", "spec.nodeName", r#"["n1", "n2"]"#),
    ("", "Pod", "spec.terminationGracePeriodSeconds", "[10, 20]"),
    ("", "Pod", "spec.tolerations", r#"[[{"key": "k", "tolerationSeconds": 1}], [{"key": "k"}]]"#),
    ("", "Pod", "spec.tolerations", r#"[[{"key": "k"}], [{"key": "other"}]]"#),
    ("", "Pod", "metadata.annotations", r#"[{}, {"controller.kubernetes.io/pod-deletion-cost": "5"}]"#),
    ("", "Pod", "status.phase", r#"["Running", "Failed"]"#),
    ("", "Pod", "status.conditions", r#"[[], [{"type": "Ready", "status": "True"}]]"#),
    ("", "Pod", "status.containerStatuses", r#"[[], [{"name": "c", "restartCount": 2}]]"#),
    ("", "Node", "spec.taints", r#"[[], [{"key": "k", "effect": "NoExecute"}]]"#),
    ("", "Node", "spec.unschedulable", "[true, null]"),
    ("", "Node", "status.conditions", r#"[[], [{"type": "Ready", "status": "False"}]]"#),
    ("", "Namespace", "spec.finalizers", r#"[["kubernetes"], ["kubernetes", "example.com/a"]]"#),
    ("", "Namespace", "status.phase", r#"["Active", "Terminating"]"#),
    ("", "Namespace", "status.conditions", r#"[[], [{"type": "NamespaceContentRemaining", "status": "True"}]]"#),
    ("coordination.k8s.io", "Lease", "spec.renewTime", r#"["2026-01-01T00:00:00Z", "2026-01-01T00:00:09Z"]"#),
    ("networking.k8s.io", "IPAddress", "spec.parentRef", r#"[{"resource": "services", "namespace": "n", "name": "x"}, {"resource": "services", "namespace": "n", "name": "y"}]"#),
    ("apps", "ReplicaSet Deployment", "spec.replicas", "[1, 2]"),
    ("apps", "ReplicaSet Deployment", "spec.minReadySeconds", "[1, 2]"),
    ("apps", "ReplicaSet Deployment StatefulSet DaemonSet", "spec.selector.matchLabels.a", r#"["b", "c"]"#),
    ("apps", "ReplicaSet Deployment StatefulSet DaemonSet", "spec.template.spec.containers", r#"[[{"name": "c", "image": "a"}], [{"name": "c", "image": "b"}]]"#),
    ("apps", "ReplicaSet Deployment StatefulSet DaemonSet", "status.observedGeneration", "[1, 2]"),
    ("apps", "ReplicaSet Deployment", "metadata.annotations", r#"[{}, {"deployment.kubernetes.io/max-replicas": "5"}]"#),
    ("apps", "ReplicaSet Deployment", "status.availableReplicas", "[1, 2]"),
    ("apps", "ReplicaSet Deployment", "status.conditions", r#"[[], [{"type": "ReplicaFailure", "status": "True"}]]"#),
    ("apps", "Deployment", "spec.strategy.type", r#"["RollingUpdate", "Recreate"]"#),
    ("apps", "Deployment", "spec.strategy.rollingUpdate.maxSurge", "[1, 2]"),
    ("apps", "Deployment", "spec.strategy.rollingUpdate.maxUnavailable", "[1, 2]"),
    ("apps", "Deployment", "spec.paused", "[false, true]"),
    ("apps", "Deployment", "spec.progressDeadlineSeconds", "[1, 2]"),
    ("apps", "Deployment StatefulSet DaemonSet", "spec.revisionHistoryLimit", "[1, 2]"),
    ("apps", "Deployment StatefulSet DaemonSet", "status.collisionCount", "[1, 2]"),
    ("apps", "StatefulSet", "status.currentRevision", r#"["a", "b"]"#),
    ("apps", "ControllerRevision", "revision", "[1, 2]"),
    ("apps", "ControllerRevision", "data.spec.template.spec.hostname", r#"["a", "b"]"#),
];

#[test]
fn typed_fields_are_applied_or_reported_as_ignored() {
    let mut failures = Vec::new();
    for &(group, kinds, path, values) in TYPED_FIELDS {
        let keys: Vec<_> = path.split('.').collect();
        let values: [Value; 2] = serde_json::from_str(values).unwrap();
        for kind in kinds.split(' ') {
            let case = Case::new(
                (group, kind),
                values.clone().map(|value| nest_value(&keys, 0, value)),
                true,
            );
            if !case.is_field_read() {
                failures.push(format!("{path} of {kind} is not read"));
            }
            failures.extend(case.silently_ignored_writes());
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn pod_update_may_only_add_tolerations_or_change_their_seconds() {
    let pod = |spec: &str| {
        format!(
            "{{apiVersion: v1, kind: Pod, metadata: {{name: p, namespace: d, uid: p}}, spec: {{{spec}}}}}"
        )
    };
    let stored = pod("nodeName: n1, tolerations: [{key: a, effect: NoExecute, tolerationSeconds: 5}]");
    for (spec, is_rejected) in [
        ("", false),
        ("tolerations: [{key: a, effect: NoExecute}, {key: b}]", false),
        (
            "nodeName: n1, tolerations: [{key: a, effect: NoExecute, tolerationSeconds: 9}]",
            false,
        ),
        ("nodeName: n1", true),
        ("tolerations: []", true),
        ("tolerations: [{key: a, effect: NoSchedule}]", true),
        ("nodeName: n2, tolerations: [{key: a, effect: NoExecute}]", true),
    ] {
        let update = pod(spec);
        let result = run(&format!(
            "kubeloupe: v1\ncontrollers: [tainteviction]\nobjects: [{stored}]\nactions: [{{update: {update}}}]"
        ));
        let rejections: Vec<_> = result
            .refused
            .iter()
            .map(|rejection| (rejection.code, rejection.message.contains("spec.tolerations")))
            .collect();
        assert_eq!(
            rejections,
            Vec::from_iter(is_rejected.then_some((422, true))),
            "{spec}"
        );
    }
}

#[test]
fn update_keeps_the_status_and_removes_omitted_annotations() {
    let scenario = read(
        "kubeloupe: v1
controllers: [job]
objects:
- apiVersion: batch/v1
  kind: Job
  metadata: {name: j, namespace: d, annotations: {deployment.kubernetes.io/revision: '1'}}
  spec: {parallelism: 1}
  status: {succeeded: 1}
actions:
- update: {apiVersion: batch/v1, kind: Job, metadata: {name: j, namespace: d}, spec: {parallelism: 2}}
- patch: {kind: Job, namespace: d, name: j, subresource: status, status: {failed: 3}}",
    );
    let mut world = scenario.world(1);
    for timed_action in &scenario.actions {
        world.apply(&timed_action.action).unwrap();
    }
    let fields = world.fields(world.api().objects().next().unwrap());
    assert_eq!(
        fields,
        json!({ "spec": { "parallelism": 2 }, "status": { "succeeded": 1, "failed": 3 } })
    );
}

#[test]
fn deleting_an_unavailable_api_service_lets_a_namespace_finish_terminating() {
    for settings in ["", "controllers: ['*']", "controllers: ['*']\nsnapshot: true"] {
        for (api_service, outcome) in [
            ("v1beta1.metrics.k8s.io", "deleted"),
            ("v1.other.example.com", "stuck"),
        ] {
            let result = run(&format!(
                "kubeloupe: v1
{settings}
objects:
- {{apiVersion: v1, kind: Namespace, metadata: {{name: shop}}, spec: {{finalizers: [kubernetes]}}}}
- {{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {{name: v1.other.example.com}}}}
- apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {{name: v1beta1.metrics.k8s.io}}
  spec: {{group: metrics.k8s.io, version: v1beta1, service: {{namespace: kube-system, name: metrics}}}}
  status: {{conditions: [{{type: Available, status: 'False', reason: ServiceNotFound}}]}}
actions:
- delete: {{kind: Namespace, name: shop}}
- {{at: 60s, delete: {{kind: APIService, name: {api_service}}}}}
expect:
  objects: [{{ref: Namespace shop, fate: {outcome}{}}}]",
                if outcome == "deleted" {
                    ", at: '>= 60s'"
                } else {
                    ""
                }
            ));
            assert!(
                result.is_ok(),
                "{settings} {api_service}: {:?}",
                result.expectations
            );
        }
    }
}

#[test]
fn deployment_fields_of_the_wrong_type_are_rejected() {
    let error = read_error(
        "kubeloupe: v1
controllers: [deployment]
objects: [{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: d}, spec: {paused: [1], template: {spec: {containers: [{name: c}]}}}}]",
    );
    assert!(error.to_string().contains("spec.paused"), "{error}");
}

#[test]
fn scaling_a_stateful_set_needs_its_controller() {
    let notes_with_controller = |controller: &str| {
        let scenario = format!(
            "kubeloupe: v1
controllers: [{controller}]
objects:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {{name: db, namespace: d, uid: s}}
  spec:
    selector: {{matchLabels: {{a: b}}}}
    template: {{metadata: {{labels: {{a: b}}}}, spec: {{containers: [{{name: c, image: a}}]}}}}
actions: [{{scale: {{kind: StatefulSet, namespace: d, name: db, replicas: 3}}}}]"
        );
        run(&scenario).notes.concat()
    };
    let notes = notes_with_controller("garbagecollector");
    assert!(notes.contains("spec.replicas in a StatefulSet"), "{notes}");
    assert_eq!(notes_with_controller("statefulset"), "");
}

#[test]
fn update_may_omit_the_default_tolerations_only_if_admission_restores_them() {
    let text = String::from_utf8(crate::support::read_data("tests/fixtures/toleration-update.yaml")).unwrap();
    let refused_codes = |text: &str| {
        run(text)
            .refused
            .iter()
            .map(|refusal| refusal.code)
            .collect::<Vec<_>>()
    };
    assert_eq!(refused_codes(&text), [422]);
    assert!(refused_codes(&text.replace("[daemonset]", "[tainteviction]")).is_empty());
}
