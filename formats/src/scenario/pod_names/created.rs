//! Numbers the Pods whose names a run has generated.

use kubeloupe_core::Map;
use kubeloupe_core::sim::World;

#[derive(Clone, Debug)]
pub struct CreatedPod {
    pub namespace: String,
    /// Whether a command without a namespace finds it.
    pub is_in_default_namespace: bool,
    /// Its workload and its number, such as `web@2`.
    pub reference: String,
    /// The name that it has in the run.
    pub shown_name: String,
    /// The generated name, which `generatedNames` may have replaced.
    pub(in crate::scenario) name: String,
    pub(in crate::scenario) resource_version: u64,
    pub(in crate::scenario) newer_writes: u64,
}

impl CreatedPod {
    /// Those that have been created so far, in that order.
    pub fn all_in(world: &World) -> Vec<Self> {
        let (generated, mut counts) = (world.api().generated_names(), Map::<_, usize>::default());
        let text = |name| world.cluster().names.text(name).to_owned();
        let pods = generated.pods.iter().map(|pod| {
            let count = counts.entry((pod.namespace, pod.workload)).or_default();
            *count += 1;
            CreatedPod {
                namespace: text(pod.namespace),
                is_in_default_namespace: text(pod.namespace) == "default",
                reference: format!("{}@{count}", text(pod.workload)),
                shown_name: text(*generated.replacements.get(&pod.name).unwrap_or(&pod.name)),
                name: text(pod.name),
                resource_version: pod.resource_version,
                newer_writes: pod.newer_writes,
            }
        });
        pods.collect()
    }
}
