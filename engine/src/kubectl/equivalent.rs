//! Builds the kubectl command that corresponds to an API request.

use super::select;
use kubeloupe_core::apiserver::{Cluster, PatchForm, Policy, Request, Verb};
use kubeloupe_core::object::{DefaultPolicy, Name, Names, Object, ObjectKey};
use kubeloupe_core::sim::{Action, World};
use kubeloupe_formats::diagnosis::internal::shell_word;
use kubeloupe_formats::manifest::taints_json;
use kubeloupe_formats::wire;
use serde_json::{Value, json};

/// The command that deletes an object. kubectl always sends a policy, so a `policy` of `None` becomes the kind's
/// default propagation policy.
pub fn delete_command(cluster: &Cluster, key: ObjectKey, policy: Option<Policy>) -> String {
    let orphans_by_default = cluster.kinds.get(key.kind).default_policy == DefaultPolicy::OrphanDependents;
    let mut command = format!("kubectl delete {}", target_args(cluster, key));
    if let Some(policy) = policy.or(orphans_by_default.then_some(Policy::Orphan)) {
        command += &format!(
            " --cascade={}",
            shell_word(&wire::policy(&cluster.names, policy).to_lowercase())
        );
    }
    command
}

/// The command that removes one finalizer and keeps the others.
pub fn remove_finalizer_command(cluster: &Cluster, object: &Object, finalizer: Name) -> String {
    let remaining_finalizers = object.meta.finalizers.iter().filter(|name| **name != finalizer);
    let remaining_finalizers: Value = remaining_finalizers
        .map(|name| cluster.names.text(*name))
        .collect();
    patch_command(
        cluster,
        object.key(),
        "merge",
        &json!({ "metadata": { "finalizers": remaining_finalizers } }),
    )
}

/// The command for a client's deletion or patch, if there is one.
pub fn equivalent_command(world: &World, action: &Action) -> Option<String> {
    let Action::Client(request) = action else {
        return None;
    };
    let (cluster, key) = (world.cluster(), request.target.key());
    match &request.verb {
        Verb::Delete(options) if options.dry_run.is_empty() && !options.malformed => {
            let legacy_policy = options.orphan_dependents.map(|orphan_dependents| {
                if orphan_dependents {
                    Policy::Orphan
                } else {
                    Policy::Background
                }
            });
            let command = delete_command(cluster, key, options.policy.or(legacy_policy));
            Some(match options.grace_period_s {
                None => command,
                Some(0) => format!("{command} --force --grace-period=0"),
                Some(seconds) => format!("{command} --grace-period={}", seconds.max(1)),
            })
        }
        Verb::Patch(patch) if !patch.status && !patch.dry_run => {
            let body = patch_body(&cluster.names, request)?;
            // `touches` is set if the patch also changes fields that `Patch` cannot represent.
            if patch.touches && patch.json.is_none() && !body["spec"].is_object() {
                return None;
            }
            let patch_type = match patch.form {
                _ if body.is_array() => "json",
                PatchForm::Merge => "merge",
                PatchForm::Strategic => "strategic",
            };
            Some(patch_command(cluster, key, patch_type, &body))
        }
        _ => None,
    }
}

/// The body of a client's patch, including the fields of `spec` that it applies.
pub fn patch_body(names: &Names, request: &Request) -> Option<Value> {
    let Verb::Patch(patch) = &request.verb else {
        return None;
    };
    if let Some(json) = &patch.json {
        return serde_json::from_str(&json.text).ok();
    }
    let mut body = wire::body(names, &request.verb)?;
    if let Some(taints) = &patch.taints {
        body["spec"]["taints"] = taints_json(names, taints);
    }
    if let Some(unschedulable) = patch.unschedulable {
        body["spec"]["unschedulable"] = unschedulable.into();
    }
    Some(body)
}

pub fn patch_command(cluster: &Cluster, key: ObjectKey, patch_type: &str, body: &Value) -> String {
    format!(
        "kubectl patch {} --type={patch_type} -p {}",
        target_args(cluster, key),
        shell_word(&body.to_string())
    )
}

pub fn target_args(cluster: &Cluster, key: ObjectKey) -> String {
    let quote = |name| shell_word(cluster.names.text(name));
    let target = format!(
        "{} {}",
        shell_word(&select::short_type_name(cluster, key.kind)),
        quote(key.name)
    );
    match key.namespace {
        Name::EMPTY => target,
        namespace => format!("{target} -n {}", quote(namespace)),
    }
}
