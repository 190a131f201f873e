//! Parses the client requests in [test vectors](super).
//!
//! - `{"create": object}` creates an object. Later steps refer to it by its short name, such as `P1`.
//! - `{"delete": "P1"}` and `deletecollection` accept `policy`, `orphanDependents`, `grace`, `uid` and
//!   `resourceVersion`.
//! - `{"patch": "P1"}` accepts `finalizers`, `owners`, `label`, `form` (`merge` or `strategic`), `uid` and
//!   `resourceVersion`. A strategic patch also accepts `remove` (owner UIDs) and `set` (owner references).
//!
//! `"uid": true` means the object's own UID.

use super::notation::ObjectTable;
use super::strings;
use kubeloupe_core::apiserver::{
    Cluster, Create, DeleteOptions, OwnerDirective, OwnerPatch, Patch, PatchForm, Policy, Request, Target,
    Verb,
};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{Name, Names};
use serde_json::Value;
use std::sync::Arc;

pub(super) fn read(table: &ObjectTable, cluster: &mut Cluster, args: &Value) -> Result<Request, String> {
    let verb = ["delete", "deletecollection", "create", "patch"]
        .into_iter()
        .find(|verb| args.get(verb).is_some());
    let verb = verb.ok_or(format!("{args} is not a valid request"))?;
    if verb == "create" {
        let (_, object) = table.build_object(cluster, &args[verb])?;
        let api_version = cluster.kinds.get(object.kind).preferred_api_version();
        let target = Target {
            kind: object.kind,
            api_version,
            namespace: object.meta.namespace,
            name: Name::EMPTY,
        };
        return Ok(Request {
            target,
            verb: Verb::Create(Box::new(Create::new(object))),
        });
    }
    let identity = table.resolve_identity(
        cluster,
        args[verb].as_str().ok_or("a request must name an object")?,
    )?;
    let kind = cluster
        .kinds
        .find_by_api_version(identity.api_version, identity.kind)
        .ok_or("unknown kind")?;
    let name = if verb == "deletecollection" {
        Name::EMPTY
    } else {
        identity.name
    };
    let target = Target {
        kind,
        api_version: identity.api_version,
        namespace: identity.namespace,
        name,
    };
    let verb = match verb {
        "patch" => Verb::Patch(Box::new(read_patch(table, cluster, args, &identity)?)),
        "delete" => Verb::Delete(read_delete_options(
            Arc::make_mut(&mut cluster.names),
            args,
            &identity,
        )),
        _ => Verb::DeleteCollection(read_delete_options(
            Arc::make_mut(&mut cluster.names),
            args,
            &identity,
        )),
    };
    Ok(Request { target, verb })
}

fn uid_precondition(names: &mut Names, args: &Value, identity: &Identity) -> Option<Name> {
    match &args["uid"] {
        Value::Bool(true) => Some(identity.uid),
        Value::String(text) => Some(names.intern(text)),
        _ => None,
    }
}

fn read_delete_options(names: &mut Names, args: &Value, identity: &Identity) -> DeleteOptions {
    DeleteOptions {
        grace_period_s: args["grace"].as_i64(),
        orphan_dependents: args["orphanDependents"].as_bool(),
        policy: args["policy"].as_str().map(|policy| match policy {
            "Foreground" => Policy::Foreground,
            "Background" => Policy::Background,
            "Orphan" => Policy::Orphan,
            other => Policy::Unknown(names.intern(other)),
        }),
        uid: uid_precondition(names, args, identity),
        resource_version: args["resourceVersion"].as_u64(),
        ..DeleteOptions::default()
    }
}

fn read_patch(
    table: &ObjectTable,
    cluster: &mut Cluster,
    args: &Value,
    identity: &Identity,
) -> Result<Patch, String> {
    let is_strategic = args["form"].as_str() == Some("strategic");
    let mut directives = Vec::new();
    for uid in strings(&args["remove"])? {
        directives.push(OwnerDirective::Delete(
            Arc::make_mut(&mut cluster.names).intern(&uid),
        ));
    }
    for reference in table.parse_references(cluster, &args["set"])?.iter() {
        directives.push(OwnerDirective::Set(*reference));
    }
    let owner_references = match args.get("owners") {
        Some(list) => Some(OwnerPatch::Replace(table.parse_references(cluster, list)?)),
        None => (!directives.is_empty()).then_some(OwnerPatch::Merge(directives)),
    };
    let names = Arc::make_mut(&mut cluster.names);
    let finalizers = match args.get("finalizers") {
        Some(list) => Some(strings(list)?.iter().map(|text| names.intern(text)).collect()),
        None => None,
    };
    let label = args["label"]
        .as_str()
        .map(|value| (names.intern("label"), Some(names.intern(value))));
    Ok(Patch {
        form: if is_strategic {
            PatchForm::Strategic
        } else {
            PatchForm::Merge
        },
        uid: uid_precondition(names, args, identity),
        resource_version: args["resourceVersion"].as_u64(),
        finalizers,
        owner_references,
        labels: label.into_iter().collect(),
        ..Patch::default()
    })
}
