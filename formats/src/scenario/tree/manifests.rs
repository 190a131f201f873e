//! Turns the lines of `tree` into manifests.

use super::lines::{Line, LineError, OBJECT_MARKS, split_object};
use super::{Expansion, push, set_default};
use crate::error::{MAX_TREE_OBJECTS, Problem};
use crate::scenario::parse_duration;
use crate::snapshot::nodes::default_tolerations;
use kubeloupe_core::kubelet::program::{EXIT_CODE_ANNOTATION, MISSING_IMAGE_ANNOTATION, RUN_TIME_ANNOTATION};
use serde_json::{Value, json};

pub(super) const ZONE: &str = "Zone";
const WORKLOADS: [&str; 5] = ["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job"];

/// What a line passes on to the lines that are indented below it.
#[derive(Clone, Default)]
struct Scope {
    namespace: String,
    zone: String,
    node: String,
    /// The value of the label `app`, by which workloads, Services and budgets select Pods.
    app: String,
    /// The index of the owner in the objects.
    owner: Option<usize>,
}

impl Expansion {
    pub(super) fn add_lines(&mut self, lines: &[Line<'_>]) -> Result<(), LineError> {
        let has_nodes = lines
            .iter()
            .any(|line| matches!(line.kind.as_str(), "Node" | ZONE));
        self.has_nodes |= has_nodes;
        let (mut scopes, mut indexes) = (Vec::<Scope>::new(), Vec::new());
        for line in lines {
            let mut scope = line
                .parent
                .map_or_else(Scope::default, |parent| scopes[parent].clone());
            let index = self
                .add_line(line, &mut scope)
                .map_err(|problem| (line.number, problem))?;
            if index.is_some() && indexes.contains(&index) {
                return Err((
                    line.number,
                    Problem::TreeRepeated(format!("{}/{}", line.kind, line.name)),
                ));
            }
            self.record_line(line);
            scopes.push(scope);
            indexes.push(index);
        }
        // A mark can name an object on a later line.
        for ((line, scope), index) in lines.iter().zip(&scopes).zip(indexes) {
            for &(key, value) in &line.marks {
                let result = self.apply_mark(line, index, scope, key, value);
                result.map_err(|problem| (line.number, problem))?;
            }
            self.record_line(line);
        }
        if self.is_applied && !self.is_requested {
            self.give_default_replicas(lines);
        }
        Ok(())
    }

    /// Attributes the newest objects to `line`.
    fn record_line(&mut self, line: &Line<'_>) {
        self.object_lines
            .resize(self.objects.len() - self.listed_count, line.number);
    }

    /// If one workload of a kind creates its own Pods, those of that kind without dependents have one Pod each.
    fn give_default_replicas(&mut self, lines: &[Line<'_>]) {
        for kind in &WORKLOADS[..3] {
            let has_mark =
                |line: &Line<'_>| line.kind == *kind && line.marks.iter().any(|mark| mark.0 == "replicas");
            if !lines.iter().any(has_mark)
                && self.objects[..self.listed_count]
                    .iter()
                    .all(|object| object["kind"] != *kind)
            {
                continue;
            }
            for index in self.listed_count..self.objects.len() {
                let metadata = &self.objects[index]["metadata"];
                let is_below = |other: &Value| {
                    matches!(other["kind"].as_str(), Some("Pod" | "ReplicaSet"))
                        && other["metadata"]["ownerReferences"][0]["uid"] == metadata["uid"]
                };
                if self.objects[index]["kind"] == *kind
                    && metadata["ownerReferences"][0]["kind"] != "Deployment"
                    && !self.objects.iter().any(is_below)
                {
                    set_default(&mut self.objects[index]["spec"], "replicas", json!(1));
                }
            }
        }
    }

    /// Returns the index of the line's object, and makes `scope` that of its dependents. A zone has no object.
    fn add_line(&mut self, line: &Line<'_>, scope: &mut Scope) -> Result<Option<usize>, Problem> {
        let (kind, name) = (line.kind.as_str(), line.name);
        if kind == ZONE {
            (scope.zone, self.has_zones) = (name.into(), true);
            return Ok(None);
        }
        if let Some((_, app)) = line.marks.iter().find(|mark| mark.0 == "app") {
            scope.app = (*app).into();
        } else if scope.app.is_empty() && WORKLOADS.contains(&kind) {
            scope.app = name.into();
        }
        let index = match self.find(kind, name, &scope.namespace) {
            Some(listed) => listed,
            None => self.add_object(kind, name, scope)?,
        };
        // A Pod below a Node runs there, but does not belong to it.
        if let Some(owner) = scope
            .owner
            .filter(|&owner| kind != "Pod" || self.objects[owner]["kind"] != "Node")
            .filter(|_| !self.exists_already(index))
        {
            let is_blocking = line.marks.iter().all(|mark| mark.0 != "nonblocking");
            self.add_owner(index, owner, true, is_blocking);
            if !self.is_applied || self.is_requested {
                self.count_replica(index);
            }
        }
        let namespace = self.objects[index]["metadata"]["namespace"].as_str();
        scope.namespace = namespace
            .unwrap_or(if kind == "Namespace" {
                name
            } else {
                &scope.namespace
            })
            .into();
        scope.owner = (kind != "Namespace").then_some(index);
        if kind == "Node" {
            scope.node = name.into();
        }
        Ok(Some(index))
    }

    /// Whether a line of a step's `create` only places the lines below it.
    fn exists_already(&self, index: usize) -> bool {
        self.is_requested && index < self.listed_count
    }

    /// An empty `namespace` matches an object in `default`, or one that the file lists under `objects`.
    fn find(&self, kind: &str, name: &str, namespace: &str) -> Option<usize> {
        self.objects.iter().enumerate().position(|(index, object)| {
            let own = &object["metadata"]["namespace"];
            let is_there = match namespace {
                "" => own == "default" || index < self.listed_count,
                _ => own == namespace,
            };
            object["kind"] == kind && object["metadata"]["name"] == name && (own.is_null() || is_there)
        })
    }

    fn add_object(&mut self, kind: &str, name: &str, scope: &Scope) -> Result<usize, Problem> {
        if self.objects.len() >= self.listed_count + MAX_TREE_OBJECTS {
            return Err(Problem::TreeTooLarge);
        }
        let (api_version, is_namespaced) = self.kind(kind)?;
        let app = if scope.app.is_empty() { name } else { &scope.app };
        let labels = json!({ "app": app });
        let container = if self.is_applied {
            app.replace('.', "-")
        } else {
            app.to_owned()
        };
        let mut pod = json!({ "containers": [{ "name": container, "image": format!("{app}:1") }] });
        let ready = json!([{ "type": "Ready", "status": "True" }]);
        let mut object = json!({ "apiVersion": api_version, "kind": kind, "metadata": { "name": name } });
        if is_namespaced {
            object["metadata"]["namespace"] = json!(if scope.namespace.is_empty() {
                &self.default_namespace
            } else {
                &scope.namespace
            });
        }
        match kind {
            "Pod" => {
                if self.has_nodes {
                    pod["tolerations"] = default_tolerations(300);
                }
                // Without a node, a Pod would have no grace period.
                let node = self.objects.iter().find(|object| object["kind"] == "Node");
                let is_daemon = self.is_applied
                    && node.is_some()
                    && scope
                        .owner
                        .is_some_and(|owner| self.objects[owner]["kind"] == "DaemonSet");
                pod["nodeName"] = match scope.node.as_str() {
                    "" if is_daemon || self.is_requested => Value::Null,
                    "" => node.map_or(json!("node-1"), |node| node["metadata"]["name"].clone()),
                    node => json!(node),
                };
                (object["spec"], object["status"]) =
                    (pod, json!({ "phase": "Running", "conditions": ready }));
            }
            "Node" => {
                object["status"] = json!({ "conditions": ready });
                if !scope.zone.is_empty() {
                    object["metadata"]["labels"] = json!({ "topology.kubernetes.io/zone": scope.zone });
                }
            }
            "Namespace" => object["spec"] = json!({ "finalizers": ["kubernetes"] }),
            "Service" => object["spec"] = json!({ "selector": labels, "ports": [{ "port": 80 }] }),
            "PodDisruptionBudget" => object["spec"] = json!({ "selector": { "matchLabels": labels } }),
            "PersistentVolumeClaim" if self.is_requested => {
                object["spec"] = json!({ "accessModes": ["ReadWriteOnce"], "resources": { "requests": { "storage": "1Gi" } } });
            }
            "PersistentVolumeClaim" => {
                object["metadata"]["finalizers"] = json!(["kubernetes.io/pvc-protection"])
            }
            "PersistentVolume" => object["metadata"]["finalizers"] = json!(["kubernetes.io/pv-protection"]),
            _ if WORKLOADS.contains(&kind) => {
                if kind == "Job" {
                    (pod["restartPolicy"], object["spec"]["manualSelector"]) = (json!("Never"), json!(true));
                }
                if self.is_applied && !self.is_requested {
                    pod.as_object_mut().and_then(|fields| fields.remove("containers"));
                }
                object["spec"]["selector"] = json!({ "matchLabels": labels });
                object["spec"]["template"] = json!({ "metadata": { "labels": labels }, "spec": pod });
            }
            _ => {}
        }
        if !scope.app.is_empty() && (kind == "Pod" || WORKLOADS.contains(&kind)) {
            object["metadata"]["labels"] = labels;
        }
        if self.is_requested {
            object["metadata"]["uid"] = json!(format!("provisional-{}", self.objects.len()));
            if let Some(fields) = object.as_object_mut().filter(|_| kind == "Pod") {
                fields.remove("status");
            }
        }
        self.objects.push(object);
        self.uid(self.objects.len() - 1);
        Ok(self.objects.len() - 1)
    }

    fn uid(&mut self, index: usize) -> Value {
        let uid = &mut self.objects[index]["metadata"]["uid"];
        if uid.is_null() {
            *uid = json!(format!("{:04x}", 0xa1f3 + 0x1d7 * index));
        }
        uid.clone()
    }

    fn add_owner(&mut self, index: usize, owner: usize, is_controller: bool, is_blocking: bool) {
        let (uid, owner) = (self.uid(owner), &self.objects[owner]);
        let mut reference = json!({ "apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": owner["metadata"]["name"], "uid": uid });
        for (field, is_set) in [("controller", is_controller), ("blockOwnerDeletion", is_blocking)] {
            if is_set {
                reference[field] = json!(true);
            }
        }
        push(&mut self.objects[index]["metadata"]["ownerReferences"], reference);
    }

    /// Makes the workloads above a Pod want that Pod, so that their controllers leave the tree as it is written.
    fn count_replica(&mut self, pod: usize) {
        let mut index = Some(pod).filter(|&pod| self.objects[pod]["kind"] == "Pod");
        while let Some(dependent) = index {
            let uid = &self.objects[dependent]["metadata"]["ownerReferences"][0]["uid"];
            let is_owner = |owner: &usize| !uid.is_null() && self.objects[*owner]["metadata"]["uid"] == *uid;
            index = (self.listed_count..dependent).find(is_owner);
            let workload = index.map(|owner| &mut self.objects[owner]);
            let Some(workload) =
                workload.filter(|owner| WORKLOADS[..3].iter().any(|kind| owner["kind"] == *kind))
            else {
                return;
            };
            workload["spec"]["replicas"] = json!(workload["spec"]["replicas"].as_u64().unwrap_or(0) + 1);
        }
    }

    fn apply_mark(
        &mut self,
        line: &Line<'_>,
        index: Option<usize>,
        scope: &Scope,
        key: &str,
        text: &str,
    ) -> Result<(), Problem> {
        let invalid = || Problem::TreeMark([key, text].join("=").trim_end_matches('=').into());
        let count = || text.parse::<usize>().map_err(|_| invalid());
        let pod_count = line
            .marks
            .iter()
            .find(|mark| mark.0 == "pods")
            .and_then(|mark| mark.1.parse().ok());
        let Some(index) = index else {
            for number in 1..=match key {
                "nodes" => count()?,
                "pods" if line.marks.iter().any(|mark| mark.0 == "nodes") => count().map(|_| 0)?,
                _ => return Err(invalid()),
            } {
                let node = format!("{}-{number:02}", line.name);
                self.add_object("Node", &node, scope)?;
                self.add_pods(
                    Scope {
                        node,
                        ..scope.clone()
                    },
                    pod_count.unwrap_or(0),
                )?;
            }
            return Ok(());
        };
        if self.exists_already(index) && !OBJECT_MARKS.contains(&key) {
            return Err(Problem::TreeExistingObject(format!(
                "{}/{}",
                line.kind, line.name
            )));
        }
        let other = match split_object(text).filter(|_| OBJECT_MARKS.contains(&key)) {
            Some((kind, name)) => Some((self.resolve_kind(kind)?, name)),
            None => None,
        };
        let find = |kind: &str, name: &str| {
            let found = self.find(kind, name, &scope.namespace).or_else(|| {
                self.objects
                    .iter()
                    .position(|object| object["kind"] == kind && object["metadata"]["name"] == name)
            });
            found.ok_or_else(|| Problem::TreeUnknownObject(format!("{kind}/{name}")))
        };
        // The optional duration of a finalizer or a toleration.
        let (name, duration) = text
            .split_once(':')
            .map_or((text, None), |(name, time)| (name, Some(time)));
        let seconds = || {
            duration
                .map(|time| {
                    parse_duration(time)
                        .filter(|time| time.0 >= 0)
                        .ok_or_else(invalid)
                })
                .transpose()
        };
        let pod_spec = match line.kind.as_str() {
            "Pod" => Some("spec"),
            kind => WORKLOADS.contains(&kind).then_some("spec.template.spec"),
        };
        let parsed = || serde_json::from_str(text).unwrap_or_else(|_| json!(text));
        let (path, value, is_item) = match (key, line.kind.as_str(), pod_spec) {
            ("nonblocking", ..) if text.is_empty() && line.parent.is_some() => return Ok(()),
            // Without `|`, YAML joins the lines.
            _ if split_object(key).is_some() => return Err(Problem::TreeNotText),
            _ if text.is_empty() => return Err(invalid()),
            ("app", "Service" | "PodDisruptionBudget", _) | ("app", _, Some(_)) => return Ok(()),
            ("pods", "Node", _) => return self.add_pods(scope.clone(), count()?),
            ("owner", ..) => {
                let (kind, name) = other.ok_or_else(invalid)?;
                self.add_owner(index, find(&kind, name)?, false, false);
                return Ok(());
            }
            ("uses" | "manages", ..) => {
                let (kind, name) = other.ok_or_else(invalid)?;
                let [from, to] = [index, find(&kind, name)?].map(|index| subject_of(&self.objects[index]));
                self.links
                    .push(json!({ "from": from, "to": to, "relation": key }));
                return Ok(());
            }
            ("volume", "PersistentVolumeClaim", _) if matches!(text, "Delete" | "Retain") => {
                return self.add_volume(index, line.name, text);
            }
            ("finalizer", ..) => {
                if let Some(time) = seconds()?.and(duration) {
                    self.timed_finalizers
                        .push((name.into(), json!({ "after": time })));
                }
                ("metadata.finalizers".into(), json!(name), true)
            }
            ("runs" | "exit" | "image", _, Some(_)) if self.is_applied => {
                let mark = match (key, text) {
                    ("runs", "forever") => Some((RUN_TIME_ANNOTATION, text.to_owned())),
                    ("runs", _) => parse_duration(text)
                        .filter(|time| time.0 >= 0)
                        .map(|time| (RUN_TIME_ANNOTATION, (time.0 / 1_000_000_000).to_string())),
                    ("exit", _) => text
                        .parse::<u8>()
                        .ok()
                        .map(|code| (EXIT_CODE_ANNOTATION, code.to_string())),
                    _ => (text == "missing").then(|| {
                        (
                            MISSING_IMAGE_ANNOTATION,
                            format!(
                                "{}:1",
                                if scope.app.is_empty() {
                                    line.name
                                } else {
                                    &scope.app
                                }
                            ),
                        )
                    }),
                };
                return mark
                    .and_then(|(key, value)| self.annotate_pods(index, key, &value))
                    .ok_or_else(invalid);
            }
            ("node", _, Some(spec)) => (
                format!("{spec}.nodeName"),
                find("Node", text).map(|_| json!(text))?,
                false,
            ),
            ("claim", _, Some(spec)) => {
                find("PersistentVolumeClaim", text)?;
                (
                    format!("{spec}.volumes"),
                    json!({ "name": text, "persistentVolumeClaim": { "claimName": text } }),
                    true,
                )
            }
            ("tolerates", _, Some(spec)) => {
                let mut toleration = json!({ "operator": "Exists" });
                if name != "*" {
                    toleration["key"] = json!(name);
                }
                if let Some(time) = seconds()? {
                    (toleration["effect"], toleration["tolerationSeconds"]) =
                        (json!("NoExecute"), json!(time.0 / 1_000_000_000));
                }
                // The first toleration that matches applies, so it must precede the defaults.
                let tolerations =
                    field(&mut self.objects[index], &format!("{spec}.tolerations")).ok_or_else(invalid)?;
                push(tolerations, toleration);
                tolerations
                    .as_array_mut()
                    .into_iter()
                    .for_each(|list| list.rotate_right(1));
                return Ok(());
            }
            ("maxSurge" | "maxUnavailable", "Deployment", _) => {
                (format!("spec.strategy.rollingUpdate.{key}"), parsed(), false)
            }
            ("maxUnavailable" | "minAvailable", "PodDisruptionBudget", _) => {
                (format!("spec.{key}"), parsed(), false)
            }
            ("replicas", ..) if count()? > MAX_TREE_OBJECTS => return Err(Problem::TreeTooLarge),
            ("replicas", "Deployment" | "ReplicaSet" | "StatefulSet", _)
            | ("ttlSecondsAfterFinished", "Job", _) => (format!("spec.{key}"), json!(count()?), false),
            _ if key.starts_with("spec.") || key.starts_with("status.") => (key.to_owned(), parsed(), false),
            _ => return Err(invalid()),
        };
        if line.kind == "PersistentVolumeClaim" && path.starts_with("spec.resources") {
            set_default(
                &mut self.objects[index]["spec"],
                "accessModes",
                json!(["ReadWriteOnce"]),
            );
        }
        // The placeholder container mounts the ConfigMaps and Secrets that a mark gives to its Pod.
        if let Some(spec) = key
            .strip_suffix(".volumes")
            .filter(|_| self.is_applied && index >= self.listed_count)
            && let Some(container @ Value::Object(_)) =
                field(&mut self.objects[index], spec).and_then(|spec| spec.pointer_mut("/containers/0"))
        {
            for (number, volume) in value.as_array().into_iter().flatten().enumerate() {
                if ["configMap", "projected", "secret"]
                    .iter()
                    .any(|source| volume[source].is_object())
                {
                    let mount = json!({ "name": volume["name"], "mountPath": format!("/mnt/{number}") });
                    push(&mut container["volumeMounts"], mount);
                }
            }
        }
        let target = field(&mut self.objects[index], &path).ok_or_else(invalid)?;
        if is_item {
            push(target, value);
        } else {
            *target = value;
        }
        Ok(())
    }

    /// Annotates a Pod, or a workload's template and the Pods that are drawn below it.
    fn annotate_pods(&mut self, index: usize, key: &str, value: &str) -> Option<()> {
        let object = &mut self.objects[index];
        let (is_pod, uid) = (object["kind"] == "Pod", object["metadata"]["uid"].clone());
        let pod = if is_pod {
            object
        } else {
            field(object, "spec.template")?
        };
        let listed_image = pod["spec"]["containers"][0]
            .get("image")
            .filter(|_| key == MISSING_IMAGE_ANNOTATION)
            .cloned();
        *field(pod, &format!("metadata.annotations.{key}"))? = listed_image.unwrap_or(value.into());
        if is_pod && key == MISSING_IMAGE_ANNOTATION {
            pod["status"] = json!({ "phase": "Pending" });
        }
        for other in index + 1..self.objects.len() {
            let dependent = &self.objects[other];
            if matches!(dependent["kind"].as_str(), Some("Pod" | "ReplicaSet"))
                && !uid.is_null()
                && dependent["metadata"]["ownerReferences"][0]["uid"] == uid
            {
                self.annotate_pods(other, key, value)?;
            }
        }
        Some(())
    }

    fn add_pods(&mut self, scope: Scope, count: usize) -> Result<(), Problem> {
        (1..=count).try_for_each(|number| {
            self.add_object("Pod", &format!("{}-pod-{number}", scope.node), &scope)
                .map(drop)
        })
    }

    /// Binds a claim to a new volume.
    fn add_volume(&mut self, claim: usize, claim_name: &str, reclaim_policy: &str) -> Result<(), Problem> {
        let (name, uid) = (format!("pv-{claim_name}"), self.uid(claim));
        let volume = self.add_object("PersistentVolume", &name, &Scope::default())?;
        let reference = json!({ "namespace": self.objects[claim]["metadata"]["namespace"], "name": claim_name, "uid": uid });
        self.objects[volume]["spec"] =
            json!({ "persistentVolumeReclaimPolicy": reclaim_policy, "claimRef": reference });
        *field(&mut self.objects[claim], "spec.volumeName").ok_or(Problem::TreeMark("volume".into()))? =
            json!(name);
        for index in [claim, volume] {
            self.objects[index]["status"] = json!({ "phase": "Bound" });
        }
        Ok(())
    }
}

/// `Kind namespace/name` or `Kind name`.
fn subject_of(object: &Value) -> String {
    let [kind, namespace, name] = [
        &object["kind"],
        &object["metadata"]["namespace"],
        &object["metadata"]["name"],
    ]
    .map(|text| text.as_str().unwrap_or_default());
    match namespace {
        "" => format!("{kind} {name}"),
        _ => format!("{kind} {namespace}/{name}"),
    }
}

/// The field at a path such as `spec.replicas`, which is created unless a field on the way is not a mapping.
fn field<'v>(object: &'v mut Value, path: &str) -> Option<&'v mut Value> {
    let keys = path.split('.');
    (keys.clone().count() <= crate::error::MAX_TREE_DEPTH).then_some(())?;
    keys.into_iter().try_fold(object, |value, key| {
        (value.is_null() || value.is_object()).then(|| &mut value[key])
    })
}
