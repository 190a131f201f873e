use super::json_field::JsonField;
use super::metadata::read_interned_strings;
use super::{WireError, WireProblem, read_create, read_patch};
use kubeloupe_core::apiserver::{Cluster, DeleteOptions, PatchForm, Policy, Request, Target, Verb};
use kubeloupe_core::object::{KindId, Name, Names};
use serde_json::Value;
use std::sync::Arc;

/// Reads a request in the format of the traffic recorded from real clusters (see `docs/recordings.md`). Its fields are
/// `verb`, `kind` or `resource`, `apiVersion` (optional), `namespace`, `name`, `subresource`, `patchType` and `body`.
pub fn read_request(cluster: &mut Cluster, request: &Value) -> Result<Request, WireError> {
    let request = JsonField::new(request, "");
    let body = request.get("body");
    let target = read_target(cluster, &request)?;
    let names = Arc::make_mut(&mut cluster.names);
    let verb = request.get("verb");
    let verb = match verb.text()? {
        None => return Err(verb.error(WireProblem::Missing)),
        Some("get") => Verb::Get,
        Some("list") => Verb::List,
        Some("create") => {
            let kind = cluster.kinds.get(target.kind).kind;
            let kind_name = names.text(kind).to_owned();
            Verb::Create(Box::new(read_create(names, target.kind, &kind_name, body.value)?))
        }
        Some("patch") => {
            let patch_type = request.get("patchType");
            let form = match patch_type.text()? {
                Some("merge") => PatchForm::Merge,
                Some("strategic") => PatchForm::Strategic,
                None => return Err(patch_type.error(WireProblem::Missing)),
                Some(_) => return Err(patch_type.error(WireProblem::UnknownWord)),
            };
            let subresource = request.get("subresource");
            let is_status = match subresource.text()? {
                None | Some("") => false,
                Some("status") => true,
                Some(_) => return Err(subresource.error(WireProblem::UnknownWord)),
            };
            Verb::Patch(Box::new(read_patch(names, form, is_status, body.value)?))
        }
        Some("delete") => Verb::Delete(read_delete_options(names, body.value)?),
        Some("deletecollection") => Verb::DeleteCollection(read_delete_options(names, body.value)?),
        Some(_) => return Err(verb.error(WireProblem::UnknownWord)),
    };
    Ok(Request { target, verb })
}

fn read_target(cluster: &mut Cluster, request: &JsonField<'_>) -> Result<Target, WireError> {
    let body_api_version = request.get("body").get("apiVersion");
    let is_create = request.get("verb").text()? == Some("create");
    let requested_version =
        request
            .get("apiVersion")
            .text()?
            .or(if is_create { body_api_version.text()? } else { None });
    let (kind, api_version) = match (request.get("kind"), request.get("resource")) {
        (kind, resource) if kind.is_null() => {
            let name = resource.text()?.ok_or_else(|| kind.error(WireProblem::Missing))?;
            let resolved_kind = resolve_kind(cluster, requested_version, |names, candidate| {
                names.text(candidate.resource) == name
            });
            resolved_kind.ok_or_else(|| resource.error(WireProblem::UnknownKind))?
        }
        (kind, _) => {
            let name = kind.text()?.unwrap_or_default();
            let resolved_kind = resolve_kind(cluster, requested_version, |names, candidate| {
                names.text(candidate.kind) == name
            });
            resolved_kind.ok_or_else(|| kind.error(WireProblem::UnknownKind))?
        }
    };
    let names = Arc::make_mut(&mut cluster.names);
    let namespace = request.get("namespace").interned_text(names)?;
    let name = if is_create {
        Name::EMPTY
    } else {
        request.get("name").interned_text(names)?
    };
    Ok(Target {
        kind,
        api_version,
        namespace,
        name,
    })
}

/// Finds the kind that satisfies `matches` and has `api_version`, if one is given. Returns it with the version to
/// request. Returns `None` if no kind matches, or if several do.
pub fn resolve_kind(
    cluster: &Cluster,
    api_version: Option<&str>,
    matches: impl Fn(&Names, &kubeloupe_core::object::Kind) -> bool,
) -> Option<(KindId, Name)> {
    let mut candidates = cluster.kinds.ids().filter_map(|id| {
        let kind = cluster.kinds.get(id);
        let version = match api_version {
            None => kind.preferred_api_version(),
            Some(text) => {
                let name = cluster.names.find(text)?;
                kind.versions
                    .iter()
                    .find(|version| version.api_version == name)?
                    .api_version
            }
        };
        matches(&cluster.names, kind).then_some((id, version))
    });
    let first = candidates.next()?;
    candidates.next().is_none().then_some(first)
}

/// Reads the body of a DELETE. `null` means no body, and a string means a malformed one.
pub fn read_delete_options(names: &mut Names, body: &Value) -> Result<DeleteOptions, WireError> {
    if body.is_string() {
        return Ok(DeleteOptions {
            malformed: true,
            ..DeleteOptions::default()
        });
    }
    let body = JsonField::new(body, "body");
    let preconditions = body.get("preconditions");
    let policy = body.get("propagationPolicy").text()?.map(|name| match name {
        "Foreground" => Policy::Foreground,
        "Background" => Policy::Background,
        "Orphan" => Policy::Orphan,
        _ => Policy::Unknown(names.intern(name)),
    });
    Ok(DeleteOptions {
        grace_period_s: body.get("gracePeriodSeconds").integer()?,
        orphan_dependents: body.get("orphanDependents").boolean()?,
        policy,
        uid: preconditions.get("uid").text()?.map(|uid| names.intern(uid)),
        resource_version: preconditions
            .get_if_present("resourceVersion")
            .map_or(Ok(None), |version| {
                Ok(version.text()?.map(|text| text.parse().unwrap_or(u64::MAX)))
            })?,
        dry_run: read_interned_strings(names, &body.get("dryRun"))?,
        malformed: false,
    })
}
