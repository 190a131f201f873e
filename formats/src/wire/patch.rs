use super::create::read_phase;
use super::json_field::JsonField;
use super::metadata::{read_interned_strings, read_owner_reference};
use super::{WireError, WireProblem};
use kubeloupe_core::apiserver::{OwnerDirective, OwnerPatch, Patch, PatchForm};
use kubeloupe_core::object::{List, Name, Names, Taint, Time};
use serde_json::Value;

/// Reads the body of a PATCH of an object, or of its status subresource if `is_status` is true.
pub fn read_patch(
    names: &mut Names,
    form: PatchForm,
    is_status: bool,
    body: &Value,
) -> Result<Patch, WireError> {
    let body = JsonField::new(body, "body");
    let mut patch = Patch {
        form,
        status: is_status,
        ..Patch::default()
    };
    for (key, field) in body.entries()? {
        match key {
            "metadata" => read_metadata(names, &field, &mut patch)?,
            "status" if is_status => patch.pod_phase = read_phase(&field.get("phase"))?,
            "spec" if !is_status => {
                read_node_spec(names, &field, &mut patch)?;
                // `touches` records that the patch changes a field that is not simulated.
                patch.touches = true;
            }
            "apiVersion" | "kind" | "status" => {}
            _ => patch.touches = true,
        }
    }
    Ok(patch)
}

/// Reads a Node's `taints` and `unschedulable`. Both patch types replace the whole list of taints. A value of an
/// unexpected JSON type is ignored, because other kinds may have fields with these names.
fn read_node_spec(names: &mut Names, spec: &JsonField<'_>, patch: &mut Patch) -> Result<(), WireError> {
    let taints = spec.get("taints");
    if taints.value.is_array() {
        let taints = taints.elements()?.map(|taint| {
            Ok(Taint {
                key: taint.get("key").interned_text(names)?,
                value: taint.get("value").interned_text(names)?,
                effect: taint.get("effect").interned_text(names)?,
                time_added: None,
            })
        });
        patch.taints = Some(taints.collect::<Result<List<_>, _>>()?);
    } else if spec
        .get_if_present("taints")
        .is_some_and(|taints| taints.is_null())
    {
        patch.taints = Some(List::EMPTY);
    }
    let unschedulable = spec.get_if_present("unschedulable");
    patch.unschedulable =
        unschedulable.and_then(|field| field.value.as_bool().or(field.is_null().then_some(false)));
    Ok(())
}

fn read_metadata(names: &mut Names, meta: &JsonField<'_>, patch: &mut Patch) -> Result<(), WireError> {
    for (key, field) in meta.entries()? {
        match key {
            "uid" => patch.uid = field.text()?.map(|uid| names.intern(uid)),
            "resourceVersion" => patch.resource_version = field.resource_version()?,
            // In a strategic merge patch, an empty list leaves the finalizers unchanged, and `null` removes them all.
            "finalizers" if patch.form == PatchForm::Strategic && is_empty_list(&field) => {}
            "finalizers" => patch.finalizers = Some(read_interned_strings(names, &field)?),
            "ownerReferences" => patch.owner_references = Some(read_owner_patch(names, &field, patch.form)?),
            "labels" => patch.labels = read_label_changes(names, &field)?,
            // The value is irrelevant: the server rejects it or replaces it with the stored one (API-4).
            "deletionTimestamp" => patch.deletion_timestamp = (!field.is_null()).then_some(Time::START),
            "name" => patch.name = Some(interned_or_empty(names, &field)?),
            "namespace" => patch.namespace = Some(interned_or_empty(names, &field)?),
            "creationTimestamp" | "managedFields" | "generation" => {}
            _ => patch.touches = true,
        }
    }
    Ok(())
}

fn interned_or_empty(names: &mut Names, field: &JsonField<'_>) -> Result<Name, WireError> {
    Ok(field.text()?.map_or(Name::EMPTY, |text| names.intern(text)))
}

fn is_empty_list(field: &JsonField<'_>) -> bool {
    field.value.as_array().is_some_and(Vec::is_empty)
}

fn read_owner_patch(
    names: &mut Names,
    list: &JsonField<'_>,
    form: PatchForm,
) -> Result<OwnerPatch, WireError> {
    if form == PatchForm::Merge || list.is_null() {
        let entries = list.elements()?.map(|entry| read_owner_reference(names, &entry));
        return Ok(OwnerPatch::Replace(entries.collect::<Result<List<_>, _>>()?));
    }
    let directives = list.elements()?.map(|entry| {
        let reference = read_owner_reference(names, &entry)?;
        let directive = entry.get("$patch");
        match directive.text()? {
            // Entries are merged by uid, so each needs one.
            _ if reference.uid == Name::EMPTY => Err(entry.get("uid").error(WireProblem::Missing)),
            None => Ok(OwnerDirective::Set(reference)),
            Some("delete") => Ok(OwnerDirective::Delete(reference.uid)),
            Some(_) => Err(directive.error(WireProblem::UnknownWord)),
        }
    });
    Ok(OwnerPatch::Merge(directives.collect::<Result<_, _>>()?))
}

fn read_label_changes(
    names: &mut Names,
    labels: &JsonField<'_>,
) -> Result<Vec<(Name, Option<Name>)>, WireError> {
    if labels.is_null() {
        return Err(labels.error(WireProblem::Expected("a mapping")));
    }
    let changes = labels.entries()?.map(|(key, value)| {
        let value = value.text()?.map(|value| names.intern(value));
        Ok((names.intern(key), value))
    });
    changes.collect()
}
