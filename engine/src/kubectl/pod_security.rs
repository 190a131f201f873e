//! The warnings of Pod Security admission.

use super::client::Client;
use super::select;
use kubeloupe_core::controllers::internal::kinds::{NAMESPACE, POD};
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::admission::Compliance;
use kubeloupe_formats::manifest::current;
use serde_json::Value;
use std::collections::BTreeMap;

const ENFORCE: &str = "pod-security.kubernetes.io/enforce";
const WARN: &str = "pod-security.kubernetes.io/warn";

/// Prints the warnings for a write. `before` is `null` for a new object.
pub(super) fn warn(client: &mut Client<'_>, before: &Value, after: &Value) {
    let is_namespace = after["kind"] == "Namespace";
    let name = after["metadata"][if is_namespace { "name" } else { "namespace" }].as_str();
    let found = client.cluster().kind_named(NAMESPACE).zip(name);
    let Some(namespace) = found.and_then(|(kind, name)| select::find(&client.updated_world, kind, "", name))
    else {
        return;
    };
    let warnings = if is_namespace {
        let keys = [ENFORCE.to_owned(), format!("{ENFORCE}-version")];
        let is_changed = keys
            .iter()
            .any(|key| before["metadata"]["labels"][key] != after["metadata"]["labels"][key]);
        if is_changed {
            of_existing_pods(client, namespace)
        } else {
            Vec::new()
        }
    } else {
        Vec::from_iter(of_new_spec(client, namespace, before, after))
    };
    for warning in warnings {
        client.warn(format!("Warning: {warning}"));
    }
}

/// Upstream: `ValidatePod` and `ValidatePodController`.
fn of_new_spec(client: &Client<'_>, namespace: &Object, before: &Value, after: &Value) -> Option<String> {
    let world = &*client.updated_world;
    let has_label = |key| {
        namespace
            .meta
            .labels
            .iter()
            .any(|label| world.cluster().names.text(label.0) == key)
    };
    // Without a level of their own, warnings are about the enforced one.
    let mode = if has_label(WARN) {
        "warn"
    } else {
        has_label(ENFORCE).then_some("enforce")?
    };
    let pointers = ["/spec/template/spec", "/spec/jobTemplate/spec/template/spec"];
    let spec = match pointers.iter().find_map(|pointer| after.pointer(pointer)) {
        Some(spec) => spec,
        None => (after["kind"] == "Pod" && before.is_null()).then_some(&after["spec"])?,
    };
    // `scale` goes through a subresource.
    (before.is_null()
        || before["spec"]["replicas"] == after["spec"]["replicas"]
        || before["spec"]["template"] != after["spec"]["template"])
        .then_some(())?;
    match world.pod_security(namespace, mode, &[spec]).pop()? {
        Compliance::Violating(violations) => Some(format!("would violate {violations}")),
        _ => None,
    }
}

/// Upstream: `EvaluatePodsInNamespace`.
fn of_existing_pods(client: &Client<'_>, namespace: &Object) -> Vec<String> {
    let world = &*client.updated_world;
    let name = world.cluster().names.text(namespace.meta.name);
    let pods = client
        .cluster()
        .kind_named(POD)
        .map_or(Vec::new(), |kind| select::list(world, kind, Some(name)));
    let pods = Vec::from_iter(
        pods.into_iter()
            .map(|pod| current(world, client.context.epoch, pod)),
    );
    let results = world.pod_security(
        namespace,
        "enforce",
        &Vec::from_iter(pods.iter().map(|pod| &pod["spec"])),
    );
    let (mut groups, mut heading) = (BTreeMap::<String, Vec<&str>>::new(), None);
    for (pod, result) in pods.iter().zip(results) {
        if let Compliance::Violating(violations) = result {
            let reasons = Vec::from_iter(violations.checks.iter().map(|check| check.0)).join(", ");
            groups
                .entry(reasons)
                .or_default()
                .extend(pod["metadata"]["name"].as_str());
            heading = Some(format!(
                "existing pods in namespace {name:?} violate the new PodSecurity enforce level {:?}",
                violations.level
            ));
        }
    }
    let lines = groups.iter().map(|(reasons, names)| match names.len() - 1 {
        0 => format!("{}: {reasons}", names[0]),
        1 => format!("{} (and 1 other pod): {reasons}", names[0]),
        others => format!("{} (and {others} other pods): {reasons}", names[0]),
    });
    heading
        .into_iter()
        .chain(std::collections::BTreeSet::from_iter(lines))
        .collect()
}
