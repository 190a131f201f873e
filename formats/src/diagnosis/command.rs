use crate::forecast::harmless;
use crate::json::to_json;
use crate::reference::{qualified, resource};
use kubeloupe_core::analyse::diagnosis::{Edit, Finding, Missing, ReferenceChange};
use kubeloupe_core::apiserver::{Cluster, Policy};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey, OwnerReference};
use serde_json::{Value, json};

/// The command that makes an edit; `None` if there is none. A patch tests the object's uid and what it changes, so it
/// fails if the object was replaced or modified. `kubectl delete` has no such precondition.
pub(super) fn command(cluster: &Cluster, edit: &Edit) -> Option<String> {
    Some(match edit {
        Edit::RemoveFinalizers { object, finalizers } => {
            patch(cluster, object, &without_finalizers(cluster, object, finalizers))
        }
        Edit::References { object, changes } => {
            patch(cluster, object, &changed_references(cluster, object, changes))
        }
        Edit::Finalize { namespace, token } => {
            let Facts::Namespace(facts) = &namespace.facts else {
                return None;
            };
            let path = format!(
                "/spec/finalizers/{}",
                facts.spec_finalizers.iter().position(|one| one == token)?
            );
            let removal = [
                json!({"op": "test", "path": path, "value": text(cluster, *token)}),
                json!({"op": "remove", "path": path}),
            ];
            // The finalize subresource accepts only PUT.
            format!(
                "kubectl get {} -o json | kubectl patch --local -f - {} -o json | kubectl replace --raw {} -f -",
                place(cluster, namespace.key()),
                patch_flags(cluster, namespace, &removal),
                quoted(&format!(
                    "/api/v1/namespaces/{}/finalize",
                    text(cluster, namespace.meta.name)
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
                place(cluster, object.key())
            )
        }
        Edit::RepairDiscovery(failure) => {
            format!(
                "kubectl delete {}",
                word(&format!(
                    "apiservice/{}",
                    api_service(cluster.names.text(failure.group_version))
                ))
            )
        }
        // Re-creating an object deletes everything that depends on it.
        Edit::Recreate(_) | Edit::RepairWholeDiscovery => return None,
    })
}

/// The read-only command that gets what a finding lacks.
pub(super) fn missing_command(cluster: &Cluster, finding: &Finding) -> Option<String> {
    let arguments = match finding.missing.as_ref()? {
        Missing::Kind(kind) => format!("{} -A", word(&resource(cluster, *kind))),
        Missing::Definitions => "crd,apiservice".to_owned(),
        Missing::GroupVersion(version) => word(&format!(
            "apiservice/{}",
            api_service(cluster.names.text(*version))
        )),
        Missing::Content(resources) => {
            let resources: Vec<String> = resources
                .iter()
                .map(|&(group, name)| qualified(cluster, name, group))
                .collect();
            format!(
                "{} -n {}",
                word(&resources.join(",")),
                word(cluster.names.text(finding.object.meta.name))
            )
        }
        Missing::Later => place(cluster, finding.object.key()),
    };
    Some(format!("kubectl get {arguments}"))
}

fn patch(cluster: &Cluster, object: &Object, operations: &[Value]) -> String {
    format!(
        "kubectl patch {} {}",
        place(cluster, object.key()),
        patch_flags(cluster, object, operations)
    )
}

fn patch_flags(cluster: &Cluster, object: &Object, operations: &[Value]) -> String {
    let test = json!({"op": "test", "path": "/metadata/uid", "value": text(cluster, object.meta.uid)});
    format!(
        "--type=json -p {}",
        quoted(&to_json(&[&[test], operations].concat()))
    )
}

/// The name of the APIService of a group version.
pub(super) fn api_service(group_version: &str) -> String {
    let (group, version) = group_version.split_once('/').unwrap_or(("", group_version));
    format!("{version}.{group}")
}

/// `RESOURCE.GROUP/NAME -n NAMESPACE`.
pub(super) fn place(cluster: &Cluster, key: ObjectKey) -> String {
    let what = word(&format!(
        "{}/{}",
        resource(cluster, key.kind),
        text(cluster, key.name)
    ));
    match key.namespace {
        Name::EMPTY => what,
        namespace => format!("{what} -n {}", word(cluster.names.text(namespace))),
    }
}

/// From the last to the first, so that the places of those before stay the same.
fn without_finalizers(cluster: &Cluster, object: &Object, finalizers: &[Name]) -> Vec<Value> {
    let mut operations = Vec::new();
    for (place, finalizer) in object.meta.finalizers.iter().enumerate().rev() {
        if finalizers.contains(finalizer) {
            let path = format!("/metadata/finalizers/{place}");
            operations.push(json!({"op": "test", "path": path, "value": text(cluster, *finalizer)}));
            operations.push(json!({"op": "remove", "path": path}));
        }
    }
    operations
}

fn changed_references(
    cluster: &Cluster,
    object: &Object,
    changes: &[(OwnerReference, ReferenceChange)],
) -> Vec<Value> {
    let mut operations = Vec::new();
    for (place, reference) in object.meta.owner_references.iter().enumerate().rev() {
        let Some((_, change)) = changes.iter().find(|(changed, _)| changed == reference) else {
            continue;
        };
        let path = format!("/metadata/ownerReferences/{place}");
        let (member, value) = match reference.uid {
            Name::EMPTY => ("name", reference.name),
            uid => ("uid", uid),
        };
        operations
            .push(json!({"op": "test", "path": format!("{path}/{member}"), "value": text(cluster, value)}));
        operations.push(match change {
            ReferenceChange::Remove => json!({"op": "remove", "path": path}),
            ReferenceChange::Unblock => {
                json!({"op": "replace", "path": format!("{path}/blockOwnerDeletion"), "value": false})
            }
            ReferenceChange::Uncontrol => {
                json!({"op": "replace", "path": format!("{path}/controller"), "value": false})
            }
            ReferenceChange::Correct(right) => {
                json!({"op": "replace", "path": path, "value": written(cluster, right)})
            }
        });
    }
    operations
}

fn written(cluster: &Cluster, reference: &OwnerReference) -> Value {
    let mut members = json!({
        "apiVersion": text(cluster, reference.api_version),
        "kind": text(cluster, reference.kind),
        "name": text(cluster, reference.name),
        "uid": text(cluster, reference.uid),
    });
    for (member, value) in [
        ("controller", reference.controller),
        ("blockOwnerDeletion", reference.block_owner_deletion),
    ] {
        if let Some(value) = value {
            members[member] = Value::from(value);
        }
    }
    members
}

fn text(cluster: &Cluster, name: Name) -> String {
    harmless(cluster.names.text(name))
}

/// Text from the input as one argument. No valid name starts with a hyphen, which kubectl would read as a flag.
pub fn word(text: &str) -> String {
    quoted(&harmless(
        &text
            .strip_prefix('-')
            .map_or_else(|| text.to_owned(), |rest| format!("\u{fffd}{rest}")),
    ))
}

/// A text as one word of a shell: names in a dump may hold anything.
fn quoted(text: &str) -> String {
    let plain = |one: char| one.is_ascii_alphanumeric() || "-_./:@%+=,".contains(one);
    if !text.is_empty() && !text.starts_with('-') && text.chars().all(plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', "'\\''"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_cannot_leave_its_word() {
        assert_eq!(quoted("pods/web-1"), "pods/web-1");
        assert_eq!(quoted("a b"), "'a b'");
        assert_eq!(quoted("x';rm -rf ~;'"), "'x'\\'';rm -rf ~;'\\'''");
        assert_eq!(quoted("$(id)"), "'$(id)'");
        assert_eq!(quoted("--all"), "'--all'");
        assert_eq!(quoted(""), "''");
    }
}
