//! Handles PATCH, and performs the final write for both PATCH and PUT.

use super::server::{ApiResult, Context};
use super::{ApiServer, labels, namespace, node_facts, put, references, validation};
use crate::model::{Effects, LineValue, Patch, PatchForm, Response, Rule, Target};
use crate::object::{Facts, List, Name, Object, Reason};
use crate::versions::Switch;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl ApiServer {
    /// Handles a PATCH of an object or its status.
    pub(super) fn patch(
        &mut self,
        cx: &mut Context<'_>,
        target: &Target,
        patch: &Patch,
        facts: Option<&Facts>,
    ) -> ApiResult<Response> {
        if patch.form == PatchForm::Strategic && cx.cluster.kinds.get(target.kind).custom {
            // This is checked before the object is looked up (API-18).
            return Err(Response::failure(Reason::UnsupportedMediaType));
        }
        self.check_namespace_for_update(cx, target.namespace)?;
        let stored = self.get_or_not_found(&target.key())?.clone();
        // The patched name and namespace must match those in the URL. This is checked before any other field.
        let namespace_mismatch = patch
            .namespace
            .is_some_and(|namespace| namespace != Name::EMPTY && namespace != target.namespace);
        if patch.name.is_some_and(|name| name != target.name)
            || namespace_mismatch && target.namespace != Name::EMPTY
        {
            return Err(Response::failure(Reason::BadRequest));
        }
        if patch
            .resource_version
            .is_some_and(|version| version != stored.meta.resource_version)
        {
            return Err(Response::failure(Reason::Conflict));
        }
        let mut patched = Object::clone(&stored);
        if let Some(facts) = facts {
            patched.meta.generation += i64::from(put::bumps_generation(cx.cluster, &stored.facts, facts));
            patched.facts = facts.clone();
        }
        let patched = apply_patch(cx, patched, patch);
        let causes = validation::validate_update(cx.cluster, &stored, &patched);
        if !causes.is_empty() {
            return Err(Response::failure_with_causes(Reason::Invalid, causes));
        }
        // `patch.touches` means that the patch also changes fields that are not simulated, which forces a write.
        self.update(cx, &stored, patched, patch.touches, patch.dry_run, Rule("API-18"))
    }

    /// Writes a validated update, or removes a terminating object that has no finalizers left (API-17).
    ///
    /// An update that changes nothing is not written, unless `force_write` is set.
    pub(super) fn update(
        &mut self,
        cx: &mut Context<'_>,
        stored: &Arc<Object>,
        new: Object,
        force_write: bool,
        dry_run: bool,
        rule: Rule,
    ) -> ApiResult<Response> {
        // The listing is about finalizers, so it omits all other updates.
        let is_listed = new.meta.finalizers != stored.meta.finalizers
            || namespace::has_spec_finalizers(&new) != namespace::has_spec_finalizers(stored);
        let unlisted = &mut Effects::off();
        let lines = if is_listed { &mut *cx.effects } else { unlisted };
        lines.line("update", || LineValue::Object {
            kind: cx.cluster.kinds.get(new.kind).kind,
            name: new.meta.name,
        });
        lines.line("update-finalizers", || LineValue::names(&new.meta.finalizers));
        let should_remove = lines.test("update-empty", new.meta.finalizers.is_empty())
            && lines.test("update-deleting", stored.meta.is_deleting())
            && lines.test("update-grace", stored.meta.grace_period_is_zero())
            && lines.test("update-namespace", !namespace::has_spec_finalizers(&new));
        lines.line(
            if should_remove {
                "update-remove"
            } else {
                "update-store"
            },
            LineValue::default,
        );
        let new = Arc::new(new);
        if should_remove {
            if !dry_run {
                let rule = if namespace::is_namespace(cx.cluster, new.kind) {
                    Rule("NS-3")
                } else {
                    Rule("API-17")
                };
                self.remove(cx, &stored.key(), rule)?;
            }
            // The response is the submitted object, with the last stored resourceVersion.
            return Ok(Response::object(200, new));
        }
        if new == *stored && !force_write || dry_run {
            return Ok(Response::object(200, new));
        }
        Ok(Response::object(
            200,
            self.write(cx, Arc::unwrap_or_clone(new), rule),
        ))
    }

    /// Rejects an update in a missing namespace, in 1.36 and earlier (NS-4).
    fn check_namespace_for_update(&self, cx: &Context<'_>, namespace: Name) -> ApiResult<()> {
        let allows_missing = cx.cluster.has(Switch::ApiUpdateInMissingNamespace);
        let must_exist = !allows_missing && namespace != Name::EMPTY && !self.namespaces_assumed;
        if must_exist && self.namespace(cx.cluster, namespace).is_none() {
            return Err(Response::failure(Reason::NotFound));
        }
        Ok(())
    }
}

fn apply_patch(cx: &mut Context<'_>, mut object: Object, patch: &Patch) -> Object {
    let meta = &mut object.meta;
    if let Some(uid) = patch.uid.filter(|&uid| uid != Name::EMPTY) {
        meta.uid = uid;
    }
    if let Some(finalizers) = &patch.finalizers {
        meta.finalizers = match patch.form {
            PatchForm::Merge => finalizers.clone(),
            PatchForm::Strategic => merge_finalizers(&meta.finalizers, finalizers),
        };
    }
    if !patch.removed_finalizers.is_empty() {
        let is_retained = |finalizer: &&Name| !patch.removed_finalizers.contains(finalizer);
        meta.finalizers = meta.finalizers.iter().filter(is_retained).copied().collect();
    }
    // A patch of the status subresource (`patch.status`) cannot change owner references.
    if let Some(references) = patch.owner_references.as_ref().filter(|_| !patch.status) {
        meta.owner_references = references::apply_patch(&meta.owner_references, references);
    }
    meta.owner_references = references::deduplicated(cx.cluster, &meta.owner_references);
    if !patch.labels.is_empty() {
        meta.labels = labels::with_changes(&cx.cluster.names, &meta.labels, patch.labels.iter().copied());
    }
    // A stored `deletionTimestamp` overrides the one in the body (API-4).
    meta.deletion_timestamp = meta.deletion_timestamp.or(patch.deletion_timestamp);
    if let (Some(phase), true, Facts::Pod(facts)) = (patch.pod_phase, patch.status, &mut object.facts) {
        facts.phase = phase;
    }
    // A scenario without node controllers keeps no facts of its Nodes.
    if patch.unschedulable == Some(true)
        && object.facts == Facts::None
        && cx.cluster.is_kind(object.kind, ("", "Node"))
    {
        object.facts = Facts::Node(Arc::default());
    }
    node_facts::apply_patch(&mut object.facts, patch);
    if namespace::is_namespace(cx.cluster, object.kind) {
        namespace::set_name_label(cx.cluster, &mut object);
    }
    object
}

/// Merges finalizers as a strategic merge patch does: the result is the union, but an empty list clears them.
fn merge_finalizers(stored: &List<Name>, patch_finalizers: &List<Name>) -> List<Name> {
    let mut merged: Vec<Name> = Vec::new();
    if !patch_finalizers.is_empty() {
        for &finalizer in stored.iter().chain(patch_finalizers) {
            if !merged.contains(&finalizer) {
                merged.push(finalizer);
            }
        }
    }
    merged.into()
}
