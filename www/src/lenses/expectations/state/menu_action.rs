//! The actions that the menus offer, and the scenario actions that they become.

use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::World;
use kubeloupe_engine::lenses::expectations::Scene;
use kubeloupe_formats::diagnosis::internal::shell_word;
use kubeloupe_formats::wire::selector;
use serde::Serialize;
use serde_json::{Map, Value, json};

/// The most replicas that the user can ask for.
pub const MAX_REPLICAS: i32 = 1_000;

/// The name of the ResourceQuota that the menu manages.
const QUOTA_NAME: &str = "pods";

/// A change to both runs. A Pod is given by its index among the active ones, because each run generates its own names.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MenuAction {
    LoseAdd,
    LoseDeletion,
    /// Delays watch events by this many milliseconds.
    Lag(WatchedKind, u32),
    Relist,
    Restart,
    /// Creates, changes or deletes the ResourceQuota [`QUOTA_NAME`].
    Quota(Option<u32>),
    /// The name of a ReplicaSet, and its replicas.
    Scale(String, i32),
    /// The name of a Deployment, and its replicas.
    ScaleDeployment(String, i32),
    Annotate,
    CopyReplicaSet,
    CreatePod,
    DeletePod(usize),
    DeleteAllPods,
    RecreatePod(usize),
    RemoveLabels(usize),
    /// Advances the clock past the timeout of expectations.
    Wait,
    /// Removes the upcoming action with this index.
    Cancel(usize),
    /// Drops the next Pod watch event of any type.
    LoseNext,
    /// The requests of a kubectl command, as entries of a scenario's `actions`.
    Requests(Vec<Map<String, Value>>),
}

/// The kinds that the ReplicaSet controller watches.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub enum WatchedKind {
    Pod,
    ReplicaSet,
}

impl MenuAction {
    /// Wraps the requests of a kubectl command, if it has any. Active Pods of the shown ReplicaSet are given by index.
    pub fn from_requests(requests: &[Value], scene: &Scene) -> Option<Self> {
        let mut deleted = Vec::new();
        let mut entries: Vec<_> = requests.iter().filter_map(Value::as_object).cloned().collect();
        for (verb, fields) in entries.iter_mut().flatten() {
            let pod = scene
                .pods
                .iter()
                .find(|pod| pod.index.is_some() && fields["name"] == pod.name.as_str());
            let Some(index) = pod.and_then(|pod| pod.index).filter(|_| fields["kind"] == "Pod") else {
                continue;
            };
            // Each deletion renumbers the younger Pods.
            let earlier = deleted.iter().filter(|&&other| other < index).count();
            fields["name"] = format!(
                "replicaset/{}/{}",
                scene.replica_sets.first()?.name,
                index - earlier
            )
            .into();
            deleted.extend((verb == "delete").then_some(index));
        }
        (!entries.is_empty()).then_some(Self::Requests(entries))
    }

    /// The index of the Pod that the action changes.
    pub(super) fn pod(&self) -> Option<usize> {
        match *self {
            Self::DeletePod(index) | Self::RecreatePod(index) | Self::RemoveLabels(index) => Some(index),
            _ => None,
        }
    }

    /// The equivalent kubectl command, if there is one.
    pub(super) fn command(&self, world: &World, set: &Object, pod: &str, serial: usize) -> Option<String> {
        let (Facts::ReplicaSet(facts), pod) = (&set.facts, shell_word(pod)) else {
            return None;
        };
        let names = &world.cluster().names;
        let word = |name| shell_word(names.text(name));
        let command = match self {
            Self::Scale(name, count) => format!("scale rs {} --replicas={count}", shell_word(name)),
            Self::ScaleDeployment(name, count) => {
                format!("scale deployment {} --replicas={count}", shell_word(name))
            }
            Self::DeletePod(_) => format!("delete pod {pod} --force --grace-period=0"),
            Self::RemoveLabels(_) => {
                let labels = facts.spec.template.labels.iter();
                labels.fold(format!("label pod {pod}"), |command, label| {
                    format!("{command} {}-", word(label.0))
                })
            }
            Self::Annotate => format!(
                "annotate rs {} example.com/sync={serial} --overwrite",
                word(set.meta.name)
            ),
            Self::Quota(pods) => match (pods, has_quota(world, set.meta.namespace)) {
                (Some(pods), false) => format!("create quota {QUOTA_NAME} --hard=pods={pods}"),
                (Some(pods), true) => format!(
                    "patch quota {QUOTA_NAME} -p '{}'",
                    json!({ "spec": quota_spec(*pods) })
                ),
                (None, true) => format!("delete quota {QUOTA_NAME}"),
                (None, false) => return None,
            },
            _ => return None,
        };
        Some(format!("kubectl {command} -n {}", word(set.meta.namespace)))
    }

    /// The entries of a scenario's `actions`, without times. `set` has up to `pods` active Pods, and `serial` makes new
    /// names unique.
    pub(super) fn entries(&self, world: &World, set: &Object, pods: usize, serial: usize) -> Vec<Value> {
        let Facts::ReplicaSet(facts) = &set.facts else {
            return Vec::new();
        };
        let names = &world.cluster().names;
        let (namespace, name) = (names.text(set.meta.namespace), names.text(set.meta.name));
        let template = &facts.spec.template;
        let label = |&(key, value): &(Name, Name)| (names.text(key).to_owned(), names.text(value).into());
        let mut labels: Map<String, Value> = template.labels.iter().map(label).collect();
        let pod_spec = json!({ "terminationGracePeriodSeconds": template.pod.termination_grace_period_s });
        let request = |verb: &str, kind: &str, name: &str, field: &str, value: Value| json!({ verb: { "kind": kind, "namespace": namespace, "name": name, field: value } });
        let create = |version: &str, kind: &str, name: String, spec: &Value| {
            let metadata = json!({ "namespace": namespace, "name": name, "labels": labels });
            json!({ "create": { "apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec } })
        };
        let pod = |index: usize| format!("replicaset/{name}/{index}");
        let delete = |index| request("delete", "Pod", &pod(index), "gracePeriodSeconds", 0.into());
        let fault = |name: &str, fields: Value| json!({ "fault": { name: fields } });
        vec![match self {
            Self::LoseNext => fault("loseEvents", json!({ "kind": "Pod" })),
            Self::LoseAdd => fault("loseNextAdd", json!({ "kind": "Pod" })),
            Self::LoseDeletion => fault("loseNextDeletion", json!({ "kind": "Pod" })),
            Self::Lag(kind, ms) => fault("lagEvents", json!({ "kind": kind, "by": format!("{ms}ms") })),
            Self::Relist => fault("relist", json!({ "kind": "Pod" })),
            Self::Restart => fault("restartControllers", json!({})),
            Self::Quota(pods) => {
                let kind = "ResourceQuota";
                let change = match (pods.map(quota_spec), has_quota(world, set.meta.namespace)) {
                    (Some(spec), false) => {
                        let metadata = json!({ "namespace": namespace, "name": QUOTA_NAME });
                        Some(
                            json!({ "create": { "apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec } }),
                        )
                    }
                    (Some(spec), true) => Some(request("patch", kind, QUOTA_NAME, "spec", spec)),
                    (None, true) => Some(
                        json!({ "delete": { "kind": kind, "namespace": namespace, "name": QUOTA_NAME } }),
                    ),
                    (None, false) => None,
                };
                // The user's choice replaces a limit that the scenario has set with a fault.
                let has_fault = world.api().quotas().any(|quota| quota.0 == set.meta.namespace);
                let recovery = has_fault.then(|| fault("quota", json!({ "namespace": namespace })));
                return recovery.into_iter().chain(change).collect();
            }
            Self::Scale(name, count) => request(
                "scale",
                "ReplicaSet",
                name,
                "replicas",
                json!(count.clamp(&0, &MAX_REPLICAS)),
            ),
            Self::ScaleDeployment(name, count) => request(
                "scale",
                "Deployment",
                name,
                "replicas",
                json!(count.clamp(&0, &MAX_REPLICAS)),
            ),
            Self::Annotate => {
                let metadata = json!({ "annotations": { "example.com/sync": serial.to_string() } });
                request("patch", "ReplicaSet", name, "metadata", metadata)
            }
            Self::CopyReplicaSet => {
                let spec = json!({
                    "replicas": facts.spec.replicas,
                    "selector": facts.spec.selector.as_ref().map(|one| selector(names, one)),
                    "template": { "metadata": { "labels": labels }, "spec": pod_spec },
                });
                create("apps/v1", "ReplicaSet", format!("{name}-2"), &spec)
            }
            Self::CreatePod => create("v1", "Pod", format!("{name}-bare{serial}"), &pod_spec),
            Self::DeletePod(index) => delete(*index),
            Self::DeleteAllPods => return vec![delete(0); pods],
            Self::RecreatePod(index) => {
                return vec![
                    delete(*index),
                    create("v1", "Pod", format!("replicaset/{name}/deleted"), &pod_spec),
                ];
            }
            Self::RemoveLabels(index) => {
                labels.values_mut().for_each(|value| *value = Value::Null);
                request(
                    "patch",
                    "Pod",
                    &pod(*index),
                    "metadata",
                    json!({ "labels": labels }),
                )
            }
            Self::Wait | Self::Cancel(_) | Self::Requests(_) => return Vec::new(),
        }]
    }
}

fn quota_spec(pods: u32) -> Value {
    json!({ "hard": { "pods": pods.to_string() } })
}

/// Whether the namespace has the ResourceQuota that the menu manages.
fn has_quota(world: &World, namespace: Name) -> bool {
    let cluster = world.cluster();
    let kind = cluster.kind_named(("", "ResourceQuota"));
    let mut quotas = kind.into_iter().flat_map(|kind| world.api().of_kind(kind));
    quotas.any(|quota| quota.meta.namespace == namespace && cluster.names.text(quota.meta.name) == QUOTA_NAME)
}
