//! Builds shell-safe kubectl commands that apply an [`Edit`] or inspect an object.

use crate::escape::{sanitize, shell_quote, shell_word};
use crate::wire::json::to_json;
use crate::wire::reference::{kubectl_resource_name, qualified_name};
use kubeloupe_core::analyse::diagnosis::{Edit, Finding, Missing, ReferenceChange};
use kubeloupe_core::apiserver::{Cluster, Policy};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey, OwnerReference};
use serde_json::{Value, json};

/// Returns the command that applies an edit, if there is one. A patch tests the object's UID and the values that it
/// changes, so it fails if the object was replaced or modified. `kubectl delete` has no such precondition.
pub(super) fn edit_command(cluster: &Cluster, edit: &Edit) -> Option<String> {
    Some(match edit {
        Edit::RemoveFinalizers { object, finalizers } => patch_command(
            cluster,
            object,
            &remove_finalizer_operations(cluster, object, finalizers),
        ),
        Edit::References { object, changes } => patch_command(
            cluster,
            object,
            &change_reference_operations(cluster, object, changes),
        ),
        Edit::Finalize {
            namespace,
            token: removed_finalizer,
        } => {
            let Facts::Namespace(facts) = &namespace.facts else {
                return None;
            };
            let path = format!(
                "/spec/finalizers/{}",
                facts
                    .spec_finalizers
                    .iter()
                    .position(|finalizer| finalizer == removed_finalizer)?
            );
            let removal = [
                json!({"op": "test", "path": path, "value": sanitized_name(cluster, *removed_finalizer)}),
                json!({"op": "remove", "path": path}),
            ];
            // The finalize subresource accepts only PUT.
            format!(
                "kubectl get {} -o json | kubectl patch --local -f - {} -o json | kubectl replace --raw {} -f -",
                object_args(cluster, namespace.key()),
                patch_flags(cluster, namespace, &removal),
                shell_quote(&format!(
                    "/api/v1/namespaces/{}/finalize",
                    sanitized_name(cluster, namespace.meta.name)
                ))
            )
        }
        Edit::Delete {
            object,
            policy,
            force,
        } => {
            let cascade = match policy {
                Policy::Foreground => "foreground",
                Policy::Orphan => "orphan",
                Policy::Background | Policy::Unknown(_) => "background",
            };
            let force = if *force { " --grace-period=0 --force" } else { "" };
            format!(
                "kubectl delete {} --cascade={cascade}{force} --wait=false",
                object_args(cluster, object.key())
            )
        }
        Edit::RepairDiscovery(failure) => {
            format!(
                "kubectl delete {}",
                shell_word(&format!(
                    "apiservice/{}",
                    api_service_name(cluster.names.text(failure.group_version))
                ))
            )
        }
        // No command is offered for these. In particular, re-creating an object deletes all its dependents.
        Edit::Recreate(_) | Edit::RepairWholeDiscovery => return None,
    })
}

/// Returns the read-only command that fetches the input needed to verify a finding.
pub(super) fn missing_input_command(cluster: &Cluster, finding: &Finding) -> Option<String> {
    let arguments = match finding.missing.as_ref()? {
        Missing::Kind(kind) => format!("{} -A", shell_word(&kubectl_resource_name(cluster, *kind))),
        Missing::Definitions => "crd,apiservice".to_owned(),
        Missing::GroupVersion(group_version) => shell_word(&format!(
            "apiservice/{}",
            api_service_name(cluster.names.text(*group_version))
        )),
        Missing::Content(resources) => {
            let resources: Vec<String> = resources
                .iter()
                .map(|&(group, resource)| qualified_name(cluster, resource, group))
                .collect();
            format!(
                "{} -n {}",
                shell_word(&resources.join(",")),
                shell_word(cluster.names.text(finding.object.meta.name))
            )
        }
        // The simulation stopped before the outcome was known, so check the object again.
        Missing::Later => object_args(cluster, finding.object.key()),
    };
    Some(format!("kubectl get {arguments} -o json"))
}

fn patch_command(cluster: &Cluster, object: &Object, operations: &[Value]) -> String {
    format!(
        "kubectl patch {} {}",
        object_args(cluster, object.key()),
        patch_flags(cluster, object, operations)
    )
}

fn patch_flags(cluster: &Cluster, object: &Object, operations: &[Value]) -> String {
    let uid_test =
        json!({"op": "test", "path": "/metadata/uid", "value": sanitized_name(cluster, object.meta.uid)});
    format!(
        "--type=json -p {}",
        shell_quote(&to_json(&[&[uid_test], operations].concat()))
    )
}

/// The name of the APIService of a group version.
pub(super) fn api_service_name(group_version: &str) -> String {
    let (group, version) = group_version.split_once('/').unwrap_or(("", group_version));
    format!("{version}.{group}")
}

/// The kubectl arguments that address an object: `RESOURCE.GROUP/NAME -n NAMESPACE`.
pub(super) fn object_args(cluster: &Cluster, key: ObjectKey) -> String {
    let target = shell_word(&format!(
        "{}/{}",
        kubectl_resource_name(cluster, key.kind),
        sanitized_name(cluster, key.name)
    ));
    match key.namespace {
        Name::EMPTY => target,
        namespace => format!("{target} -n {}", shell_word(cluster.names.text(namespace))),
    }
}

/// JSON patch operations that remove `finalizers`, starting with the highest index, so that the remaining indexes stay
/// valid.
fn remove_finalizer_operations(cluster: &Cluster, object: &Object, finalizers: &[Name]) -> Vec<Value> {
    let mut operations = Vec::new();
    for (index, finalizer) in object.meta.finalizers.iter().enumerate().rev() {
        if finalizers.contains(finalizer) {
            let path = format!("/metadata/finalizers/{index}");
            operations
                .push(json!({"op": "test", "path": path, "value": sanitized_name(cluster, *finalizer)}));
            operations.push(json!({"op": "remove", "path": path}));
        }
    }
    operations
}

fn change_reference_operations(
    cluster: &Cluster,
    object: &Object,
    changes: &[(OwnerReference, ReferenceChange)],
) -> Vec<Value> {
    let mut operations = Vec::new();
    for (index, reference) in object.meta.owner_references.iter().enumerate().rev() {
        let Some((_, change)) = changes
            .iter()
            .find(|(changed_reference, _)| changed_reference == reference)
        else {
            continue;
        };
        let path = format!("/metadata/ownerReferences/{index}");
        let (field, value) = match reference.uid {
            Name::EMPTY => ("name", reference.name),
            uid => ("uid", uid),
        };
        operations.push(
            json!({"op": "test", "path": format!("{path}/{field}"), "value": sanitized_name(cluster, value)}),
        );
        operations.push(match change {
            ReferenceChange::Remove => json!({"op": "remove", "path": path}),
            ReferenceChange::Unblock => {
                json!({"op": "replace", "path": format!("{path}/blockOwnerDeletion"), "value": false})
            }
            ReferenceChange::Uncontrol => {
                json!({"op": "replace", "path": format!("{path}/controller"), "value": false})
            }
            ReferenceChange::Correct(corrected) => {
                json!({"op": "replace", "path": path, "value": owner_reference_json(cluster, corrected)})
            }
        });
    }
    operations
}

fn owner_reference_json(cluster: &Cluster, reference: &OwnerReference) -> Value {
    let mut fields = json!({
        "apiVersion": sanitized_name(cluster, reference.api_version),
        "kind": sanitized_name(cluster, reference.kind),
        "name": sanitized_name(cluster, reference.name),
        "uid": sanitized_name(cluster, reference.uid),
    });
    for (field, value) in [
        ("controller", reference.controller),
        ("blockOwnerDeletion", reference.block_owner_deletion),
    ] {
        if let Some(value) = value {
            fields[field] = Value::from(value);
        }
    }
    fields
}

/// The text of `name`, with control and invisible characters replaced.
fn sanitized_name(cluster: &Cluster, name: Name) -> String {
    sanitize(cluster.names.text(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shell_metacharacters_are_quoted() {
        assert_eq!(shell_quote("pods/web-1"), "pods/web-1");
        assert_eq!(shell_quote("a b"), "'a b'");
        assert_eq!(shell_quote("x';rm -rf ~;'"), "\"x';rm -rf ~;'\"");
        assert_eq!(shell_quote("$(id)"), "'$(id)'");
        assert_eq!(shell_quote(""), "''");
    }
}
