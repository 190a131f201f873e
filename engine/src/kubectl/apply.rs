//! `kubectl apply -f`, `create -f` and `replace -f`.

use super::args::{Args, Verb, unsupported_error};
use super::client::{Client, MAX_REPLICAS, type_name};
use super::manifest::{array_items, manifest};
use super::rollout::CHANGE_CAUSE;
use super::{Context, Error, Result, documents, get, review, select, usage_error};
use kubeloupe_core::apiserver::PatchForm;
use kubeloupe_core::controllers::internal::kinds::DEPLOYMENT;
use kubeloupe_core::object::{KindId, Object};
use kubeloupe_formats::manifest::{
    check_job_selector, check_new_spec, current, redact_secret, three_way_patch,
};
use kubeloupe_formats::wire::reference::qualified_name;
use serde_json::{Value, json};

pub(super) const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    if let Some(word) = args.positionals.first() {
        return Err(unsupported_error(
            &format!("{} {word}", args.verb.name()),
            client.context.lang,
        ));
    }
    for document in documents::read(client, args)? {
        let result = match args.string_flag("raw") {
            Some(path) => finalize(client, path, &document.manifest),
            None => submit(client, args, &document.source, document.manifest.clone()),
        };
        document.record_result(client, result);
    }
    Ok(())
}

/// Finds the kind of a manifest, and gives the manifest its namespace.
pub(super) fn resolve(
    client: &Client<'_>,
    args: &Args,
    source: &str,
    manifest: &mut Value,
) -> Result<KindId> {
    let missing_keys = ["apiVersion", "kind", "metadata"]
        .into_iter()
        .filter(|&key| match key {
            "metadata" => !manifest[key].is_object(),
            _ => !manifest[key].is_string(),
        });
    if let Some(causes) = missing_keys
        .map(|key| format!("{key} not set"))
        .reduce(|all, next| format!("{all}, {next}"))
    {
        return usage_error(&format!(
            "error validating {source:?}: error validating data: {causes}; if you choose to ignore these errors, turn validation off with --validate=false"
        ));
    }
    let (cluster, metadata) = (client.cluster(), &manifest["metadata"]);
    let [version, kind, name, own] = [
        &manifest["apiVersion"],
        &manifest["kind"],
        &metadata["name"],
        &metadata["namespace"],
    ]
    .map(|value| value.as_str().unwrap_or_default());
    let names = cluster.names.find(version).zip(cluster.names.find(kind));
    let Some(id) = names.and_then(|(version, kind)| cluster.kinds.find_served(version, kind)) else {
        return usage_error(&format!(
            "resource mapping not found for name: {name:?} namespace: {own:?} from {source:?}: no matches for kind {kind:?} in version {version:?}\nensure CRDs are installed first"
        ));
    };
    match args.string_flag("namespace") {
        _ if !cluster.kinds.get(id).is_namespaced() => {}
        given if own.is_empty() => {
            manifest["metadata"]["namespace"] = given.unwrap_or(client.context.namespace).into()
        }
        Some(given) if own != given => {
            return usage_error(&format!(
                "the namespace from the provided object {own:?} does not match the namespace {given:?}. You must pass '--namespace={own}' to perform this operation."
            ));
        }
        _ => {}
    }
    Ok(id)
}

/// The stored object that a manifest names, after the requests so far.
pub(super) fn stored(client: &Client<'_>, kind: KindId, manifest: &Value) -> Option<Object> {
    let is_namespaced = client.cluster().kinds.get(kind).is_namespaced();
    let namespace = manifest["metadata"]["namespace"]
        .as_str()
        .filter(|_| is_namespaced);
    let name = manifest["metadata"]["name"].as_str()?;
    select::find(&client.updated_world, kind, namespace.unwrap_or_default(), name).cloned()
}

fn submit(client: &mut Client<'_>, args: &Args, source: &str, mut manifest: Value) -> Result {
    let kind = resolve(client, args, source, &mut manifest)?;
    let in_source = |verb: &'static str| {
        move |error| match error {
            Error::Kubectl(message) if message.starts_with("Error from server") => {
                Error::Kubectl(message.replacen("): ", &format!("): error when {verb} {source:?}: "), 1))
            }
            other => other,
        }
    };
    client.record_cause(&mut manifest);
    if let (Verb::Apply, Value::Null, Value::String(prefix)) = (
        args.verb,
        &manifest["metadata"]["name"],
        &manifest["metadata"]["generateName"],
    ) {
        return usage_error(&format!("from {prefix}: cannot use generate name with apply"));
    }
    if args.verb == Verb::Apply || args.is_enabled("save-config") {
        let annotations = &mut manifest["metadata"]["annotations"];
        *annotations = Value::Object(annotations.as_object().cloned().unwrap_or_default());
        annotations
            .as_object_mut()
            .map(|annotations| annotations.remove(LAST_APPLIED));
        manifest["metadata"]["annotations"][LAST_APPLIED] = format!("{manifest}\n").into();
    }
    let operation = match (args.verb, stored(client, kind, &manifest)) {
        (Verb::Apply, Some(object)) => apply(client, &object, &manifest)?,
        (Verb::Replace, _) => {
            write(client, "update", kind, &manifest).map_err(in_source("replacing"))?;
            "replaced"
        }
        _ => {
            create(client, kind, &manifest).map_err(in_source("creating"))?;
            if manifest["metadata"]["name"].is_null() && args.string_flag("dry-run") != Some("client") {
                manifest["metadata"]["name"] = client
                    .updated_world
                    .cluster()
                    .names
                    .text(client.last_written_name)
                    .into();
            }
            "created"
        }
    };
    report(client, args, kind, &manifest, operation)
}

/// A new Deployment gets the annotation of `--record` in a patch, because its controller reads it only from a change.
fn create(client: &mut Client<'_>, kind: KindId, manifest: &Value) -> Result {
    let mut manifest = manifest.clone();
    let is_patched = client.change_cause.is_some() && client.group_kind(kind) == DEPLOYMENT;
    if is_patched && let Value::Object(annotations) = &mut manifest["metadata"]["annotations"] {
        annotations.remove(CHANGE_CAUSE);
    }
    write(client, "create", kind, &manifest)?;
    match stored(client, kind, &manifest).filter(|_| is_patched) {
        Some(object) => client.patch(&object, "merge", json!({})).map(drop),
        None => Ok(()),
    }
}

/// Checks the fields of a whole manifest for the scenario action `verb`.
pub(super) fn validate(client: &mut Client<'_>, verb: &str, manifest: &Value) -> Result {
    // The manifest of an object from a dump or a lesson can lack required fields, and may be sent back as it is.
    let is_own =
        client.cluster().is_applied() || manifest["metadata"]["uid"].is_null() && !client.has_file_input;
    review::validate(client, manifest, verb == "create" && is_own)
}

/// Sends a whole manifest with the scenario action `verb`.
pub(super) fn write(client: &mut Client<'_>, verb: &str, kind: KindId, manifest: &Value) -> Result {
    validate(client, verb, manifest)?;
    if client.cluster().kinds.get(kind).is_namespaced() {
        review::require_namespace(client, manifest)?;
    }
    let before = stored(client, kind, manifest)
        .map(|object| current(&client.updated_world, client.context.epoch, &object));
    let (mut manifest, (group, kind_name)) = (manifest.clone(), client.group_kind(kind));
    if ["replicas", "parallelism"]
        .iter()
        .any(|key| manifest["spec"][key].as_i64() > Some(MAX_REPLICAS))
    {
        return Err(Error::Simulator(tr!(
            client.context.lang,
            kubectl_max_replicas,
            limit = MAX_REPLICAS
        )));
    } else if (group, kind_name) == ("", "Secret") {
        // Actions are saved and shared.
        redact_secret(&mut manifest, "");
    } else if !client.cluster().kinds.get(kind).custom
        && let Err(cause) = check_new_spec(&manifest).and_then(|()| match (verb, group, kind_name) {
            ("create", "batch", "Job") => check_job_selector(&manifest),
            _ => Ok(()),
        })
    {
        return Err(Error::Kubectl(format!(
            "The {kind_name} {} is invalid: {cause}",
            manifest["metadata"]["name"]
        )));
    }
    if verb == "create"
        && let Value::Object(fields) = &mut manifest
    {
        // A scenario can create a pod that has a status, but a client cannot.
        fields.remove("status");
    }
    client.send_action(json!({ verb: manifest }), &[])?;
    review::note_uncovered(client, &before.unwrap_or_default(), &manifest);
    Ok(())
}

/// Prints what has happened to an object, or the object in the format of `-o`.
pub(super) fn report(
    client: &mut Client<'_>,
    args: &Args,
    kind: KindId,
    sent: &Value,
    operation: &str,
) -> Result {
    let name = sent["metadata"]["name"]
        .as_str()
        .or(sent["metadata"]["generateName"].as_str());
    let name = format!(
        "{}/{}",
        type_name(client.cluster(), kind),
        name.unwrap_or_default()
    );
    match (args.string_flag("output"), stored(client, kind, sent)) {
        (None, _) => client.print(format!("{name} {operation}")),
        (Some("name"), _) => client.print(name),
        (Some(format), Some(object)) if args.string_flag("dry-run") != Some("client") => {
            let document = current(&client.updated_world, client.context.epoch, &object);
            get::print_document(client, format, &document)?;
        }
        (Some(format), _) => get::print_document(client, format, sent)?,
    }
    Ok(())
}

fn apply(client: &mut Client<'_>, object: &Object, applied: &Value) -> Result<&'static str> {
    // An earlier document of the same file can have written the object.
    let updated = Client::new(Context {
        world: &client.updated_world,
        ..client.context
    });
    let (live, kind) = (
        manifest(&updated, object),
        client.cluster().kinds.get(object.kind),
    );
    let last_applied = live["metadata"]["annotations"][LAST_APPLIED].as_str();
    if last_applied.is_none() {
        if !client.updated_world.is_whole(object) {
            client.add_note(tr!(client.context.lang, kubectl_last_applied_not_kept));
        }
        let (resource, name) = (
            client.text(kind.resource),
            applied["metadata"]["name"].as_str().unwrap_or_default(),
        );
        client.warn(format!(
            "Warning: resource {resource}/{name} is missing the {LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically."
        ));
    }
    let last_applied = last_applied
        .and_then(|text| text.parse().ok())
        .unwrap_or_default();
    let form = if kind.custom {
        PatchForm::Merge
    } else {
        PatchForm::Strategic
    };
    let patch = three_way_patch(&live, &last_applied, applied, form).map_err(|(_, cause)| {
        let resource = qualified_name(client.cluster(), kind.resource, kind.group);
        Error::Kubectl(format!("error: error when applying patch to {resource}: {cause}"))
    })?;
    if object.meta.is_deleting() {
        let name = applied["metadata"]["name"].as_str().unwrap_or_default();
        client.warn(format!(
            "Warning: Detected changes to resource {name} which is currently being deleted."
        ));
    }
    Ok(if client.patch(object, "merge", patch)? {
        "configured"
    } else {
        "unchanged"
    })
}

/// `replace --raw` for a Namespace's `finalize` subresource.
fn finalize(client: &mut Client<'_>, path: &str, namespace: &Value) -> Result {
    let Some(name) = path
        .strip_prefix("/api/v1/namespaces/")
        .and_then(|rest| rest.strip_suffix("/finalize"))
    else {
        return Err(unsupported_error(&format!("--raw {path}"), client.context.lang));
    };
    let words = ["namespace", name].map(str::to_owned);
    for object in select::select(client, &Args::without_flags(Verb::Replace), &words)?.objects {
        let (finalizers, mut response) = (
            array_items(&namespace["spec"]["finalizers"]),
            manifest(client, object),
        );
        client.send_action(
            json!({ "finalize": { "name": name, "finalizers": finalizers } }),
            &[],
        )?;
        response["spec"] = if finalizers.is_empty() {
            json!({})
        } else {
            json!({ "finalizers": finalizers })
        };
        client.print(response.to_string());
    }
    Ok(())
}
