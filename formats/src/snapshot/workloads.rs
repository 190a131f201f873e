//! Converts the fields that were kept from a dump ([`Cluster::fields`]) into the data that the ReplicaSet and Deployment
//! controllers read. Workloads whose spec, ReplicaSets or pods are missing are marked as incomplete instead.
//!
//! Pod templates are not kept, because they contain environment values. A Deployment is given the template of its
//! current ReplicaSet, and the hasher's state is recovered from that ReplicaSet's `pod-template-hash`.

use super::view::{FIELD_PARSING_COST, array_items, manifest_fields};
use crate::wire::epoch::Epoch;
use crate::wire::{
    HashedTemplate, TemplateHasher, WorkloadReader, is_workload_annotation, read_deployment, read_pod,
    read_replica_set, with_deployment_defaults,
};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::hash::internal::{Fnv1a, safe_decode};
use kubeloupe_core::kept_fields::fields_read;
use kubeloupe_core::object::{
    Facts, KindId, List, Name, Names, NodeFacts, Object, PodDetail, PodTemplate, ReplicaSetFacts, Taint,
};
use kubeloupe_core::sim::internal::Gaps;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_core::{Map, Set};
use serde_json::Value;
use std::sync::Arc;

/// Sets the typed `spec` and `status` fields ([`Facts`]) of the Nodes, pods, ReplicaSets and Deployments. Returns what
/// the dump lacks.
pub(super) async fn prepare_workloads(
    cluster: &mut Cluster,
    objects: &mut [Arc<Object>],
    listed_kinds: &Set<KindId>,
    work_budget: &mut WorkBudget,
) -> Gaps {
    let [pod_kind, replica_set_kind, deployment_kind, stateful_set_kind] = [
        ("", "Pod"),
        ("apps", "ReplicaSet"),
        ("apps", "Deployment"),
        ("apps", "StatefulSet"),
    ]
    .map(|kind| cluster.kind_named(kind));
    let template_fields = fields_read().filter(|(_, path)| path.starts_with("spec.template"));
    let pod_owner_kinds: Set<KindId> = template_fields
        .filter_map(|(kind, _)| cluster.kind_named(kind))
        .filter(|kind| Some(*kind) != deployment_kind)
        .collect();
    let quota_kind = cluster.kind_named(("", "ResourceQuota"));
    let quotas = objects.iter().filter(|object| Some(object.kind) == quota_kind);
    let namespaces_with_quota: Set<Name> = quotas.map(|quota| quota.meta.namespace).collect();
    let node_kind = cluster.kind_named(("", "Node"));
    for node in objects.iter_mut().filter(|object| Some(object.kind) == node_kind) {
        Arc::make_mut(node).facts = node_facts(cluster, node);
        work_budget.record_work(FIELD_PARSING_COST).await;
    }
    let mut gaps = Gaps::default();

    let pod_counts = prepare_pods(cluster, objects, work_budget).await;
    if pod_counts.is_empty() && !pod_kind.is_some_and(|kind| listed_kinds.contains(&kind)) {
        // Record the namespaces in which the dump may lack pods that use PersistentVolumeClaims.
        gaps.missing_pods = objects.iter().map(|object| object.meta.namespace).collect();
    }
    // The ReplicaSets of each Deployment, keyed by its UID. An incomplete ReplicaSet is `None`.
    let mut replica_sets: Map<Name, Vec<Option<Arc<ReplicaSetFacts>>>> = Map::default();
    for object in objects
        .iter_mut()
        .filter(|object| pod_owner_kinds.contains(&object.kind))
    {
        work_budget.record_work(2 * FIELD_PARSING_COST).await;
        let (uid, fields) = (object.meta.uid, manifest_fields(cluster, object));
        let (spec, status) = (&fields["spec"], &fields["status"]);
        let dumped_pod_count = pod_counts.get(&uid).copied().unwrap_or(0);
        let status_pod_count = ["replicas", "currentNumberScheduled", "active"]
            .iter()
            .find_map(|field| status[field].as_u64());
        let desired_pod_count = spec["replicas"].as_u64();
        // If neither the status nor the spec has a count, expect one pod, unless the status has conditions.
        let pods_are_missing = dumped_pod_count
            < status_pod_count
                .or(desired_pod_count)
                .unwrap_or(u64::from(status["conditions"].is_null()));
        // A ReplicaSet with fewer pods than replicas is assumed to be blocked by something that is not simulated.
        let is_blocked =
            Some(object.kind) != stateful_set_kind && dumped_pod_count < desired_pod_count.unwrap_or(0);
        // If the namespace has a quota, that is taken to be the cause, and the ReplicaSet keeps its number of pods.
        let is_held = is_blocked
            && Some(object.kind) == replica_set_kind
            && namespaces_with_quota.contains(&object.meta.namespace);
        gaps.held_pod_counts
            .extend(is_held.then_some((uid, dumped_pod_count)));
        let mut is_complete = !pods_are_missing && (is_held || !is_blocked) && spec["template"].is_object();
        let mut volumes = array_items(&spec["template"]["spec"]["volumes"]).iter();
        let is_claim =
            |volume: &Value| volume["persistentVolumeClaim"].is_object() || volume["ephemeral"].is_object();
        if pods_are_missing && (volumes.any(is_claim) || spec["volumeClaimTemplates"][0].is_object()) {
            gaps.missing_pods.insert(object.meta.namespace);
        }
        if Some(object.kind) == replica_set_kind {
            let facts = is_complete
                .then(|| {
                    read_replica_set(
                        &mut workload_reader(Arc::make_mut(&mut cluster.names), uid),
                        &fields,
                    )
                    .ok()
                })
                .flatten();
            let facts = facts
                .filter(|facts| {
                    facts
                        .spec
                        .selector
                        .as_ref()
                        .is_some_and(|selector| selector.matches(&facts.spec.template.labels))
                })
                .map(Arc::new);
            is_complete = facts.is_some();
            if let Some(owner) = controller_of(object) {
                replica_sets.entry(owner.uid).or_default().push(facts.clone());
            }
            Arc::make_mut(object).facts = facts.map_or(Facts::None, Facts::ReplicaSet);
        }
        gaps.incomplete.extend((!is_complete).then_some(uid));
    }
    for object in objects
        .iter_mut()
        .filter(|object| Some(object.kind) == deployment_kind)
    {
        work_budget.record_work(2 * FIELD_PARSING_COST).await;
        let owned_replica_sets: Option<Vec<_>> = replica_sets
            .swap_remove(&object.meta.uid)
            .and_then(|sets| sets.into_iter().collect());
        let facts = owned_replica_sets.and_then(|sets| deployment_facts(cluster, object, &sets));
        gaps.incomplete.extend(facts.is_none().then_some(object.meta.uid));
        Arc::make_mut(object).facts = facts.unwrap_or_default();
    }
    gaps
}

/// A reader that derives a template's content digest from `uid`, so that it differs between objects.
pub(super) fn workload_reader(
    names: &mut Names,
    uid: Name,
) -> WorkloadReader<'_, impl TemplateHasher + use<>> {
    let hashes = HashedTemplate {
        state: 0,
        content: names.hash_of(uid).into(),
    };
    WorkloadReader {
        names,
        epoch: Epoch::DEFAULT,
        template: FixedHashes(hashes),
        keep_annotation: is_workload_annotation,
    }
}

/// Gives every template the same hashes, without reading or copying it.
struct FixedHashes(HashedTemplate);

impl TemplateHasher for FixedHashes {
    fn hash(&mut self, _: &Value) -> Option<HashedTemplate> {
        Some(self.0)
    }

    fn hash_ignoring_label(&mut self, _: &Value) -> Option<HashedTemplate> {
        Some(self.0)
    }
}

/// Sets each pod's `Ready` condition. Returns the number of pods of each controller, keyed by its UID.
async fn prepare_pods(
    cluster: &mut Cluster,
    objects: &mut [Arc<Object>],
    work_budget: &mut WorkBudget,
) -> Map<Name, u64> {
    let mut counts: Map<Name, u64> = Map::default();
    let mut details: Map<Option<Name>, Option<Arc<PodDetail>>> = Map::default();
    for pod in objects
        .iter_mut()
        .filter(|object| matches!(object.facts, Facts::Pod(_)))
    {
        let controller_uid = controller_of(pod).map_or(Name::EMPTY, |owner| owner.uid);
        let count = counts.entry(controller_uid).or_default();
        *count += 1;
        if *count == 1 {
            cluster
                .contents_mut()
                .set_sample_pod(controller_uid, pod.meta.uid);
        }
        let cached_count = details.len();
        let detail = details
            .entry(cluster.contents.fields_json(pod.meta.uid))
            .or_insert_with(|| {
                let fields = manifest_fields(cluster, pod);
                let detail = read_pod(
                    &mut workload_reader(Arc::make_mut(&mut cluster.names), Name::EMPTY),
                    &fields,
                )
                .ok()?
                .detail?;
                Some(Arc::new(PodDetail {
                    conditions: List::from_iter(detail.condition(Name::READY).copied()),
                    ..PodDetail::clone(&detail)
                }))
            });
        if let Facts::Pod(facts) = &mut Arc::make_mut(pod).facts {
            facts.detail.clone_from(detail);
        }
        work_budget
            .record_work(2 + FIELD_PARSING_COST * (details.len() - cached_count))
            .await;
    }
    counts
}

/// The fields of a Node that the scheduler reads.
fn node_facts(cluster: &mut Cluster, node: &Object) -> Facts {
    let spec = &manifest_fields(cluster, node)["spec"];
    let names = Arc::make_mut(&mut cluster.names);
    let taints = spec["taints"].as_array().into_iter().flatten().map(|taint| {
        let [key, value, effect] =
            ["key", "value", "effect"].map(|field| names.intern(taint[field].as_str().unwrap_or_default()));
        Taint {
            key,
            value,
            effect,
            time_added: None,
        }
    });
    Facts::Node(Arc::new(NodeFacts {
        taints: taints.collect(),
        unschedulable: spec["unschedulable"] == true,
        ..NodeFacts::default()
    }))
}

fn deployment_facts(
    cluster: &mut Cluster,
    object: &Object,
    replica_sets: &[Arc<ReplicaSetFacts>],
) -> Option<Facts> {
    let mut fields =
        Some(manifest_fields(cluster, object)).filter(|fields| fields["spec"]["template"].is_object())?;
    // Only a diagnosis reads these. The simulated controller works out its own.
    if let Some(status) = fields["status"].as_object_mut() {
        status.retain(|key, _| !["conditions", "observedGeneration"].contains(&key.as_str()));
    }
    let names = Arc::make_mut(&mut cluster.names);
    let facts = read_deployment(&mut workload_reader(names, Name::EMPTY), &fields).ok()?;
    let mut facts = with_deployment_defaults(names, facts);
    let lookup = |pairs: &[(Name, Name)], key: &str| {
        pairs
            .iter()
            .find(|pair| names.text(pair.0) == key)
            .map(|pair| names.text(pair.1))
    };
    let revision = |annotations: &[(Name, Name)]| {
        lookup(annotations, "deployment.kubernetes.io/revision")?
            .parse::<u64>()
            .ok()
    };
    let current_replica_set = replica_sets
        .iter()
        .max_by_key(|set| (revision(&set.annotations), set.spec.replicas))?;
    if revision(&current_replica_set.annotations) < revision(&facts.annotations)
        || !facts
            .spec
            .selector
            .matches(&current_replica_set.spec.template.labels)
    {
        return None;
    }
    let labels = &current_replica_set.spec.template.labels;
    let mut hasher = Fnv1a(
        lookup(labels, "pod-template-hash")
            .and_then(safe_decode)
            .unwrap_or_default(),
    );
    // The label also hashes the collisionCount, so undo that step to get the state after the template alone.
    if let Some(count) = facts.status.collision_count {
        hasher.unwrite(&u64::from(count.cast_unsigned()).to_le_bytes());
    }
    facts.spec.template = Arc::new(PodTemplate {
        labels: labels
            .iter()
            .copied()
            .filter(|pair| names.text(pair.0) != "pod-template-hash")
            .collect(),
        hash_state: hasher.0,
        ..PodTemplate::clone(&current_replica_set.spec.template)
    });
    // Remove the progress deadline. Exceeding it changes only a condition, but its timer would keep the run going for
    // ten minutes.
    facts.spec.progress_deadline_seconds = None;
    Some(Facts::Deployment(Arc::new(facts)))
}
