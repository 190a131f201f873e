//! Finds the autoscalers, which decide how few Pods a workload can have.

use super::TableError;
use super::disruption::own_action;
use super::patch::merge_request;
use crate::document::UserAction;
use kubeloupe_core::controllers::internal::kinds::{DEPLOYMENT, STATEFUL_SET};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::sim::World;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::manifest;
use kubeloupe_formats::survival::MAX_PODS;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::json;

/// The group and kind of an autoscaler, its resource for kubectl, the fields of its bounds, and its default minimum.
type AutoscalerKind<'a> = ((&'a str, &'a str), &'a str, [&'a str; 2], usize);

const KINDS: [AutoscalerKind<'static>; 2] = [
    (
        ("keda.sh", "ScaledObject"),
        "scaledobject.keda.sh",
        ["minReplicaCount", "maxReplicaCount"],
        0,
    ),
    (
        ("autoscaling", "HorizontalPodAutoscaler"),
        "hpa",
        ["minReplicas", "maxReplicas"],
        1,
    ),
];

/// KEDA's default. A HorizontalPodAutoscaler must state its maximum.
const DEFAULT_MAX: usize = 100;

/// This annotation holds a ScaledObject's workload at a number of replicas.
const PAUSED_REPLICAS: &str = "autoscaling.keda.sh/paused-replicas";

#[derive(Clone, Debug)]
pub(super) struct Autoscaler {
    pub(super) object: ObjectRef,
    pub(super) resource: &'static str,
    pub(super) min_field: &'static str,
    pub(super) min: usize,
    pub(super) max: usize,
    /// Whether an operator would undo a change to it.
    pub(super) is_controlled: bool,
    target: ObjectRef,
}

impl Autoscaler {
    pub(super) fn all(world: &World, epoch: Epoch) -> Vec<Self> {
        let (cluster, mut found) = (world.cluster(), Vec::new());
        for (kind, resource, [min_field, max_field], default_min) in KINDS {
            let objects = cluster
                .kind_named(kind)
                .into_iter()
                .flat_map(|kind| world.api().of_kind(kind));
            // A dump lacks the bounds of a custom resource, but has the HorizontalPodAutoscaler that it controls.
            for object in
                objects.filter(|object| !cluster.kinds.get(object.kind).custom || world.is_whole(object))
            {
                let manifest = manifest::current(world, epoch, object);
                let (spec, reference) = (&manifest["spec"], ObjectRef::of(cluster, object));
                let paused = manifest["metadata"]["annotations"][PAUSED_REPLICAS]
                    .as_str()
                    .and_then(|text| text.parse().ok());
                let bound = |field: &str| paused.or_else(|| usize::try_from(spec[field].as_u64()?).ok());
                found.push(Autoscaler {
                    target: ObjectRef {
                        kind: spec["scaleTargetRef"]["kind"]
                            .as_str()
                            .unwrap_or("Deployment")
                            .to_owned(),
                        name: spec["scaleTargetRef"]["name"]
                            .as_str()
                            .unwrap_or_default()
                            .to_owned(),
                        ..reference.clone()
                    },
                    object: reference,
                    resource,
                    min_field,
                    min: bound(min_field).unwrap_or(default_min),
                    max: bound(max_field).unwrap_or(DEFAULT_MAX),
                    is_controlled: controller_of(object).is_some(),
                });
            }
        }
        found
    }

    /// Without its CRD, a custom resource may have got no namespace.
    pub(super) fn scales(&self, workload: &ObjectRef) -> bool {
        let target = &self.target;
        (&target.kind, &target.name) == (&workload.kind, &workload.name)
            && (target.namespace.is_empty() || target.namespace == workload.namespace)
    }
}

/// The action that gives each autoscaled workload its minimum, or at least one Pod, if any has another number.
pub(super) fn scale_to_minimum(world: &World, epoch: Epoch) -> Result<Vec<UserAction>, TableError> {
    let (cluster, autoscalers) = (world.cluster(), Autoscaler::all(world, epoch));
    let (mut requests, mut total) = (Vec::new(), 0_usize);
    let kinds = [DEPLOYMENT, STATEFUL_SET]
        .into_iter()
        .filter_map(|kind| cluster.kind_named(kind));
    for object in kinds.flat_map(|kind| world.api().of_kind(kind)) {
        let target = ObjectRef::of(cluster, object);
        if let Some(autoscaler) = autoscalers.iter().find(|one| one.scales(&target))
            && let count = autoscaler.min.max(1)
            && let Some(replicas) = manifest::current(world, epoch, object)["spec"]["replicas"].as_u64()
            && ![0, count as u64].contains(&replicas)
        {
            total = total.saturating_add(count);
            requests.push(merge_request(&target, &json!({ "spec": { "replicas": count } })));
        }
    }
    if total > MAX_PODS {
        return Err(TableError::TooLarge);
    }
    Ok(Vec::from_iter(
        (!requests.is_empty()).then(|| own_action(world.now(), requests)),
    ))
}
