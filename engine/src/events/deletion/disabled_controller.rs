//! Finds the built-in controller that a Terminating object waits for, if that controller is disabled in the simulation.

use super::caption::PVC_PROTECTION_FINALIZER;
use super::extract::finalizers;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::World;

/// Returns the controller's name as it is written in a scenario's `controllers`.
pub(crate) fn awaited_disabled_controller(world: &World, object: &Object) -> Option<&'static str> {
    let (config, names) = (world.config(), &world.cluster().names);
    if !object.meta.is_deleting() {
        return None;
    }
    if matches!(object.facts, Facts::Pod(_)) && !object.meta.grace_period_is_zero() && !config.kubelet {
        return Some("kubelet");
    }
    let is_disabled = |name| {
        !config
            .selected()
            .is_some_and(|enabled_controllers| enabled_controllers.contains(name))
    };
    let has_custom_controller = |finalizer: Name| {
        config
            .finalizer_controllers
            .iter()
            .any(|controller| controller.0 == finalizer)
    };
    finalizers(object)
        .filter(|&finalizer| !has_custom_controller(finalizer))
        .find_map(|finalizer| {
            let (controller, is_controller_disabled) = match names.text(finalizer) {
                "foregroundDeletion" | "orphan" => ("garbagecollector", !config.garbage_collector),
                "kubernetes" => ("namespace", !config.namespace_controller),
                PVC_PROTECTION_FINALIZER => ("pvc-protection", is_disabled("pvc-protection")),
                "kubernetes.io/pv-protection" => ("pv-protection", is_disabled("pv-protection")),
                "batch.kubernetes.io/job-tracking" => ("job", is_disabled("job")),
                _ => return None,
            };
            is_controller_disabled.then_some(controller)
        })
}
