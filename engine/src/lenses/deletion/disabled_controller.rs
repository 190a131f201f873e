//! Finds the built-in controller that a Terminating object waits for, if that controller is disabled in the simulation.

use super::caption::PVC_PROTECTION_FINALIZER;
use super::extract::finalizers;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::World;

/// Returns the controller's name as it is written in a scenario's `controllers`.
pub fn awaited_disabled_controller(world: &World, object: &Object) -> Option<&'static str> {
    let (config, names) = (world.config(), &world.cluster().names);
    if !object.meta.is_deleting() {
        return None;
    }
    if matches!(object.facts, Facts::Pod(_))
        && !object.meta.grace_period_is_zero()
        && !config.runs(ControllerId::Kubelet)
    {
        return Some("kubelet");
    }
    let has_custom_controller = |finalizer: Name| {
        config
            .finalizer_controllers
            .iter()
            .any(|controller| controller.0 == finalizer)
    };
    finalizers(object)
        .filter(|&finalizer| !has_custom_controller(finalizer))
        .find_map(|finalizer| {
            let controller = match names.text(finalizer) {
                "foregroundDeletion" | "orphan" => ControllerId::GarbageCollector,
                "kubernetes" => ControllerId::Namespace,
                PVC_PROTECTION_FINALIZER => ControllerId::PvcProtection,
                "kubernetes.io/pv-protection" => ControllerId::PvProtection,
                "batch.kubernetes.io/job-tracking" => ControllerId::Job,
                _ => return None,
            };
            (!config.runs(controller)).then_some(controller.name())
        })
}
