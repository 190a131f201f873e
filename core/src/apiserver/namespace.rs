//! Special handling of Namespace objects: creation, deletion, and the `status` and `finalize` subresources.

use super::server::{ApiResult, Context};
use super::{ApiServer, labels};
use crate::model::{Cluster, DeleteOptions, Finalize, NamespaceStatus, Policy, Response, Rule, Target};
use crate::object::{Facts, KindId, List, Name, NamespaceFacts, NamespacePhase, Object, ObjectKey, Reason};
use crate::versions::Switch;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Namespaces that cannot be deleted (NS-4; upstream: `immortalNamespaces`).
const IMMORTAL_NAMESPACES: [&str; 3] = ["default", "kube-public", "kube-system"];

pub(super) fn is_namespace(cluster: &Cluster, kind: KindId) -> bool {
    let kind = cluster.kinds.get(kind);
    kind.group == Name::EMPTY && kind.kind == Name::NAMESPACE
}

/// Whether the object is a namespace with a non-empty `spec.finalizers`, which prevents its removal (NS-3).
pub(super) fn has_spec_finalizers(object: &Object) -> bool {
    matches!(&object.facts, Facts::Namespace(facts) if !facts.spec_finalizers.is_empty())
}

/// Initializes a new namespace with its name label, the `kubernetes` spec finalizer and the Active phase.
pub(crate) fn prepare_for_create(cluster: &mut Cluster, object: &mut Object) {
    set_name_label(cluster, object);
    let body_facts = namespace_facts(object);
    let mut spec_finalizers: Vec<Name> = body_facts.spec_finalizers.to_vec();
    if !spec_finalizers.contains(&Name::KUBERNETES) {
        spec_finalizers.push(Name::KUBERNETES);
    }
    object.facts = Facts::Namespace(Arc::new(NamespaceFacts {
        spec_finalizers: spec_finalizers.into(),
        phase: NamespacePhase::Active,
        conditions: List::EMPTY,
    }));
}

/// Sets the `kubernetes.io/metadata.name` label, which clients cannot remove.
pub(super) fn set_name_label(cluster: &mut Cluster, object: &mut Object) {
    let key = super::intern(cluster, "kubernetes.io/metadata.name");
    let meta = &mut object.meta;
    if !meta.labels.contains(&(key, meta.name)) {
        meta.labels = labels::with_changes(&cluster.names, &meta.labels, [(key, Some(meta.name))]);
    }
}

fn namespace_facts(object: &Object) -> Arc<NamespaceFacts> {
    match &object.facts {
        Facts::Namespace(facts) => facts.clone(),
        _ => Arc::default(),
    }
}

impl ApiServer {
    pub(super) fn namespace(&self, cluster: &Cluster, name: Name) -> Option<&Arc<Object>> {
        let kind = cluster.kinds.find_by_group(Name::EMPTY, Name::NAMESPACE)?;
        self.get(&ObjectKey {
            kind,
            namespace: Name::EMPTY,
            name,
        })
    }

    /// Handles the DELETE of a namespace, after its options and preconditions were checked. Returns `None` if the
    /// generic logic applies (NS-2).
    pub(super) fn delete_namespace(
        &mut self,
        cx: &mut Context<'_>,
        stored: &Arc<Object>,
        options: &DeleteOptions,
    ) -> ApiResult<Option<Response>> {
        let code = super::delete::status_code(options, false);
        if stored.meta.is_deleting() {
            return Ok(has_spec_finalizers(stored).then(|| {
                cx.effects.test("delete-container", true);
                Response::object(code, stored.clone())
            }));
        }
        if IMMORTAL_NAMESPACES.contains(&cx.cluster.names.text(stored.meta.name)) {
            return Err(Response::failure(Reason::Forbidden));
        }
        cx.effects.test("delete-container", true);
        cx.effects.line("delete-container-mark", Default::default);
        let mut object = Object::clone(stored);
        object.meta.deletion_timestamp = Some(cx.now.truncate_to_seconds());
        object.meta.finalizers = finalizers_for_policy(&object.meta.finalizers, options);
        let facts = namespace_facts(stored);
        object.facts = Facts::Namespace(Arc::new(NamespaceFacts {
            phase: NamespacePhase::Terminating,
            ..NamespaceFacts::clone(&facts)
        }));
        let result = if options.is_dry_run() {
            Arc::new(object)
        } else {
            self.write(cx, object, Rule("NS-1"))
        };
        Ok(Some(Response::object(code, result)))
    }

    /// Handles a PUT of a namespace's `status`.
    pub(super) fn update_namespace_status(
        &mut self,
        cx: &mut Context<'_>,
        target: &Target,
        status: &NamespaceStatus,
    ) -> ApiResult<Response> {
        let stored = self.namespace_for_update(cx, target, status.resource_version)?;
        let mut object = Object::clone(&stored);
        object.facts = Facts::Namespace(Arc::new(NamespaceFacts {
            spec_finalizers: namespace_facts(&stored).spec_finalizers.clone(),
            phase: status.phase,
            conditions: status.conditions.clone(),
        }));
        self.update(cx, &stored, object, false, false, Rule("NS-15"))
    }

    /// Handles a PUT of a namespace's `finalize` subresource. A terminating namespace is removed once `spec.finalizers`
    /// and `metadata.finalizers` are both empty (NS-3).
    pub(super) fn finalize_namespace(
        &mut self,
        cx: &mut Context<'_>,
        target: &Target,
        finalize: &Finalize,
    ) -> ApiResult<Response> {
        let stored = self.namespace_for_update(cx, target, finalize.resource_version)?;
        let mut object = Object::clone(&stored);
        object.facts = Facts::Namespace(Arc::new(NamespaceFacts {
            spec_finalizers: finalize.spec_finalizers.clone(),
            ..NamespaceFacts::clone(&namespace_facts(&stored))
        }));
        self.update(cx, &stored, object, false, false, Rule("NS-11"))
    }

    fn namespace_for_update(
        &self,
        cx: &Context<'_>,
        target: &Target,
        resource_version: u64,
    ) -> ApiResult<Arc<Object>> {
        let Some(stored) = self.get(&target.key()) else {
            // The request body includes the namespace's UID, which acts as a precondition. Older Kubernetes versions
            // therefore return Conflict instead of NotFound.
            let returns_not_found = cx.cluster.has(Switch::ApiPutMissingWithUidNotFound);
            return Err(Response::failure(if returns_not_found {
                Reason::NotFound
            } else {
                Reason::Conflict
            }));
        };
        // An update without a resourceVersion is unconditional.
        if resource_version != 0 && stored.meta.resource_version != resource_version {
            return Err(Response::failure(Reason::Conflict));
        }
        Ok(stored.clone())
    }
}

/// Applies the propagation policy to a namespace's own finalizers (NS-1). Unlike for other kinds,
/// `orphanDependents: false` means Foreground.
fn finalizers_for_policy(stored: &List<Name>, options: &DeleteOptions) -> List<Name> {
    // `orphan_dependents` and `policy` are the values of the delete options that select `finalizer`.
    let is_selected = |finalizer: Name, orphan_dependents: bool, policy: Policy| {
        if let Some(orphan) = options.orphan_dependents {
            orphan == orphan_dependents
        } else if let Some(requested_policy) = options.policy {
            requested_policy == policy
        } else {
            stored.contains(&finalizer)
        }
    };
    let mut finalizers: Vec<Name> = stored.to_vec();
    for (finalizer, is_required) in [
        (Name::ORPHAN, is_selected(Name::ORPHAN, true, Policy::Orphan)),
        (
            Name::FOREGROUND_DELETION,
            is_selected(Name::FOREGROUND_DELETION, false, Policy::Foreground),
        ),
    ] {
        if !is_required {
            finalizers.retain(|&other| other != finalizer);
        } else if !finalizers.contains(&finalizer) {
            // Upstream uses Go's random map order. Appending keeps the result deterministic.
            finalizers.push(finalizer);
        }
    }
    finalizers.into()
}
