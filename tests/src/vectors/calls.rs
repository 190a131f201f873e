//! Formats API calls in the notation of the [test vectors](super): `GET v1 pods ns1/p`, then any options or patch
//! content in parentheses, then the status code if the call failed.

use super::notation::ObjectTable;
use kubeloupe_core::apiserver::{
    Cluster, DeleteOptions, OwnerDirective, OwnerPatch, Patch, PatchForm, Policy, Verb,
};
use kubeloupe_core::object::{Name, OwnerReference};
use kubeloupe_core::sim::Call;

pub(super) fn format_call(table: &ObjectTable, cluster: &Cluster, call: &Call) -> String {
    let target = &call.request.target;
    let names = &cluster.names;
    let (verb, details) = match &call.request.verb {
        Verb::Get => ("GET", Vec::new()),
        Verb::List => ("LIST", Vec::new()),
        Verb::Create(_) => ("CREATE", Vec::new()),
        Verb::Patch(patch) => ("PATCH", format_patch(table, cluster, patch)),
        Verb::Update(_) => ("UPDATE", Vec::new()),
        Verb::UpdateStatus(_) | Verb::UpdateNamespaceStatus(_) => ("STATUS", Vec::new()),
        Verb::Finalize(_) => ("FINALIZE", Vec::new()),
        Verb::Evict => ("EVICT", Vec::new()),
        Verb::Delete(options) => ("DELETE", format_options(cluster, options)),
        Verb::DeleteCollection(options) => ("DELETECOLLECTION", format_options(cluster, options)),
    };
    let resource = names.text(cluster.kinds.get(target.kind).resource);
    let mut text = format!("{verb} {} {resource}", names.text(target.api_version));
    match (names.text(target.namespace), names.text(target.name)) {
        ("", "") => {}
        ("", name) => text.push_str(&format!(" {name}")),
        (namespace, "") => text.push_str(&format!(" {namespace}")),
        (namespace, name) => text.push_str(&format!(" {namespace}/{name}")),
    }
    if !details.is_empty() {
        text.push_str(&format!(" ({})", details.join(", ")));
    }
    if !call.response.is_success() {
        text.push_str(&format!(" {}", call.response.code));
    }
    text
}

fn format_options(cluster: &Cluster, options: &DeleteOptions) -> Vec<String> {
    let mut details: Vec<String> = Vec::new();
    if let Some(policy) = options.policy {
        details.push(match policy {
            Policy::Foreground => "Foreground".to_owned(),
            Policy::Background => "Background".to_owned(),
            Policy::Orphan => "Orphan".to_owned(),
            Policy::Unknown(policy) => cluster.names.text(policy).to_owned(),
        });
    }
    if options.uid.is_some() {
        details.push("uid".to_owned());
    }
    if options.resource_version.is_some() {
        details.push("resourceVersion".to_owned());
    }
    if let Some(grace_period_s) = options.grace_period_s {
        details.push(format!("grace {grace_period_s}"));
    }
    details
}

fn format_patch(table: &ObjectTable, cluster: &Cluster, patch: &Patch) -> Vec<String> {
    let names = &cluster.names;
    let patch_type = match patch.form {
        PatchForm::Merge => "merge",
        PatchForm::Strategic => "strategic",
    };
    let mut details = vec![patch_type.to_owned()];
    if patch.uid.is_some() {
        details.push("uid".to_owned());
    }
    if patch.resource_version.is_some() {
        details.push("resourceVersion".to_owned());
    }
    if let Some(finalizers) = &patch.finalizers {
        let finalizers: Vec<&str> = finalizers
            .iter()
            .map(|&finalizer: &Name| names.text(finalizer))
            .collect();
        details.push(format!("finalizers [{}]", finalizers.join(", ")));
    }
    let format_owner = |reference: &OwnerReference| table.format_reference(cluster, reference);
    match &patch.owner_references {
        None => {}
        Some(OwnerPatch::Replace(list)) => {
            let list: Vec<String> = list.iter().map(format_owner).collect();
            details.push(format!("owners [{}]", list.join(", ")));
        }
        Some(OwnerPatch::Merge(directives)) => {
            for directive in directives {
                details.push(match directive {
                    OwnerDirective::Delete(uid) => format!("remove {}", names.text(*uid)),
                    OwnerDirective::Set(reference) => format!("set {}", format_owner(reference)),
                });
            }
        }
    }
    details
}
