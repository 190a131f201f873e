//! Special handling of CustomResourceDefinitions.

use super::ApiServer;
use super::server::{ApiResult, Context};
use super::store::IndexKey;
use crate::model::{DeleteOptions, Response, Rule};
use crate::object::{Facts, KindId, Name, Object, Reason};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl ApiServer {
    /// Handles the first DELETE of a CRD, after its options and preconditions were checked.
    ///
    /// This only sets `deletionTimestamp` and adds the cleanup finalizer. The propagation policy and grace period are
    /// ignored. Returns `None` if the CRD is already terminating, in which case the generic logic applies.
    pub(super) fn delete_crd(
        &mut self,
        cx: &mut Context<'_>,
        stored: &Arc<Object>,
        options: &DeleteOptions,
    ) -> Option<Response> {
        if stored.meta.is_deleting() {
            return None;
        }
        cx.effects.test("delete-container", true);
        cx.effects.line("delete-container-mark", Default::default);
        let mut object = Object::clone(stored);
        object.meta.deletion_timestamp = Some(cx.now.truncate_to_seconds());
        if !object.meta.has_finalizer(Name::CUSTOM_RESOURCE_CLEANUP) {
            let mut finalizers: Vec<Name> = object.meta.finalizers.to_vec();
            finalizers.push(Name::CUSTOM_RESOURCE_CLEANUP);
            object.meta.finalizers = finalizers.into();
        }
        let result = if options.is_dry_run() {
            Arc::new(object)
        } else {
            self.write(cx, object, Rule("API-13"))
        };
        Some(Response::object(
            super::delete::status_code(options, false),
            result,
        ))
    }

    /// Rejects the creation of a custom resource whose CRD is terminating.
    pub(super) fn check_crd_not_terminating(&self, kind: KindId) -> ApiResult<()> {
        let crd_keys = self.store.lookup_index(IndexKey::DefinitionOf(kind)).iter();
        if crd_keys
            .filter_map(|key| self.get(key))
            .any(|crd| crd.meta.is_deleting())
        {
            return Err(Response::failure(Reason::MethodNotAllowed));
        }
        Ok(())
    }

    /// Starts serving the kind that `object` defines, if it is a CRD.
    pub(super) fn after_creation(&self, cx: &mut Context<'_>, object: &Object) {
        if let Facts::Crd(facts) = object.facts
            && let Some(kind) = facts.defines
            && !cx.cluster.kinds.get(kind).is_served()
        {
            set_served(cx, kind, true);
        }
    }

    /// Stops serving the kind of a removed CRD, and releases the IP addresses of a removed Service.
    pub(super) fn after_removal(&mut self, cx: &mut Context<'_>, object: &Object) {
        if let Facts::Crd(facts) = object.facts
            && let Some(kind) = facts.defines
        {
            set_served(cx, kind, false);
        }
        self.release_addresses(cx, object);
    }
}

fn set_served(cx: &mut Context<'_>, kind: KindId, served: bool) {
    for version in &mut Arc::make_mut(&mut cx.cluster.kinds).get_mut(kind).versions {
        version.served = served;
    }
}
