//! The data that is at risk when an object is deleted. A deletion cannot be undone, so the data is at risk even if the
//! simulation leaves the object terminating.

use crate::reference::object_display_name;
use crate::snapshot::view::{FIELD_PARSING_COST, SnapshotView, array_items, str_or_empty};
use kubeloupe_core::controllers::kinds::{CLAIM, NAMESPACE, POD, VOLUME};
use kubeloupe_core::job::WorkBudget;
use kubeloupe_core::object::ObjectKey;
use kubeloupe_core::{Map, Set};

#[derive(Clone, Debug, Default)]
pub(super) struct DataAtRisk {
    /// Maps each claim to the volume that is destroyed if the claim is deleted. Omits claims whose volume's reclaim
    /// policy is Retain.
    pub(super) volumes: Map<ObjectKey, String>,
    /// Claims whose data may be lost, because the input does not show their volume's reclaim policy. Such a claim maps
    /// to itself. A pod in a terminating namespace maps to the claims that it mounts and that are not in the input.
    pub(super) claims: Map<ObjectKey, Vec<String>>,
}

impl DataAtRisk {
    pub(super) async fn new(view: &SnapshotView<'_>, work_budget: &mut WorkBudget) -> Self {
        let mut at_risk = DataAtRisk::default();
        for claim in view.list(CLAIM) {
            work_budget.record_work(2 * FIELD_PARSING_COST).await;
            let fields = view.fields(claim);
            let volume = view.get_by_name(VOLUME, "", str_or_empty(&fields["spec"]["volumeName"]));
            let volume_fields = volume.map(|volume| view.fields(volume)).unwrap_or_default();
            match volume.zip(volume_fields["spec"]["persistentVolumeReclaimPolicy"].as_str()) {
                Some((_, "Retain")) => {}
                Some((volume, _)) => drop(
                    at_risk
                        .volumes
                        .insert(claim.key(), object_display_name(view.cluster, volume)),
                ),
                None if fields["status"]["phase"] == "Pending" => {}
                None => drop(
                    at_risk
                        .claims
                        .insert(claim.key(), vec![object_display_name(view.cluster, claim)]),
                ),
            }
        }
        let terminating_namespaces: Set<_> = view
            .list(NAMESPACE)
            .filter(|namespace| namespace.meta.is_deleting())
            .map(|namespace| namespace.meta.name)
            .collect();
        for pod in view
            .list(POD)
            .filter(|pod| terminating_namespaces.contains(&pod.meta.namespace))
        {
            let (namespace, fields) = (view.text(pod.meta.namespace), view.fields(pod));
            let mounted_claims = array_items(&fields["spec"]["volumes"])
                .iter()
                .filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str());
            let missing_claims =
                mounted_claims.filter(|name| view.get_by_name(CLAIM, namespace, name).is_none());
            at_risk.claims.insert(
                pod.key(),
                missing_claims
                    .map(|name| format!("{} {namespace}/{name}", CLAIM.1))
                    .collect(),
            );
        }
        at_risk
    }
}
