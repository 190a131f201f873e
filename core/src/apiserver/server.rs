use super::namespace;
use super::store::Store;
use crate::model::{
    Actor, Change, Cluster, Effect, Effects, Request, Response, Rule, Target, Verb, WatchEvent,
};
use crate::object::{Facts, GeneratedNames, KindId, Name, Names, Object, ObjectKey, Reason, Time};
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The API server and its storage. Send requests to it with `ApiServer::handle`.
#[derive(Clone, Debug, Default)]
pub struct ApiServer {
    /// Whether to treat missing namespaces as existing. Dumps often omit their Namespace objects.
    pub namespaces_assumed: bool,
    /// Whether the DefaultTolerationSeconds admission plugin is on (TE-9). Only the node simulation needs it.
    pub tolerations_defaulted: bool,
    /// The maximum number of unfinished pods, for each namespace that has a limit.
    pub(super) quotas: BTreeMap<Name, u32>,
    /// The requests that are made to fail, by the object that they target.
    pub(crate) injected_failures: Arc<crate::Map<ObjectKey, Vec<super::InjectedFailure>>>,
    pub(super) store: Arc<Store>,
    pub(super) last_version: u64,
    pub(crate) generated_names: Arc<GeneratedNames>,
    /// The watch events since the last call to [`ApiServer::take_watch_events`].
    watch_events: Vec<WatchEvent>,
}

/// The context of one request.
pub(super) struct Context<'a> {
    pub(super) cluster: &'a mut Cluster,
    pub(super) now: Time,
    /// The sender of the request.
    pub(super) actor: Actor,
    /// Receives the effects of the request.
    pub(super) effects: &'a mut Effects,
}

/// The result of a request handler. `Err` contains the error response.
pub(super) type ApiResult<T> = Result<T, Response>;

impl ApiServer {
    pub fn get(&self, key: &ObjectKey) -> Option<&Arc<Object>> {
        self.store.get(key)
    }

    /// All stored objects, in an order that depends only on the history of writes.
    pub fn objects(&self) -> impl Iterator<Item = &Arc<Object>> {
        self.store.objects()
    }

    /// The stored objects of one kind, in an order that depends only on the history of writes.
    pub fn of_kind(&self, kind: KindId) -> impl Iterator<Item = &Arc<Object>> {
        self.store.objects_of_kind(kind)
    }

    /// The number of stored objects.
    pub fn len(&self) -> usize {
        self.store.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

#[doc(hidden)]
impl ApiServer {
    /// Handles a request from `actor`. Each write queues a watch event, and is reported in `effects`.
    pub fn handle(
        &mut self,
        cluster: &mut Cluster,
        now: Time,
        actor: Actor,
        request: &Request,
        effects: &mut Effects,
    ) -> Response {
        self.handle_with_facts(cluster, now, actor, request, None, effects)
    }

    /// Like [`Self::handle`]. If the request is a PATCH, `facts` replace those of its target.
    pub(crate) fn handle_with_facts(
        &mut self,
        cluster: &mut Cluster,
        now: Time,
        actor: Actor,
        request: &Request,
        facts: Option<&Facts>,
        effects: &mut Effects,
    ) -> Response {
        if self.has_injected_failure(cluster, actor, request) {
            return Response::failure(Reason::InternalError);
        }
        let mut cx = Context {
            cluster,
            now,
            actor,
            effects,
        };
        let result = check_route(cx.cluster, request).and_then(|()| self.dispatch(&mut cx, request, facts));
        result.unwrap_or_else(|error| error)
    }

    fn dispatch(
        &mut self,
        cx: &mut Context<'_>,
        request: &Request,
        facts: Option<&Facts>,
    ) -> ApiResult<Response> {
        let target = &request.target;
        match &request.verb {
            Verb::Get => Ok(Response::object(
                200,
                self.get_or_not_found(&target.key())?.clone(),
            )),
            Verb::List => Ok(Response::list(self.list(
                &cx.cluster.names,
                target.kind,
                target.namespace,
            ))),
            Verb::Create(create) => self.create(cx, target, create),
            Verb::Patch(patch) => self.patch(cx, target, patch, facts),
            Verb::Update(update) => self.put(cx, target, &update.object, false),
            Verb::UpdateStatus(object) => self.put(cx, target, object, true),
            Verb::UpdateNamespaceStatus(status) => self.update_namespace_status(cx, target, status),
            Verb::Finalize(finalize) => self.finalize_namespace(cx, target, finalize),
            Verb::Evict => Err(Response::no_such_path()),
            Verb::Delete(options) => self.delete(cx, target.key(), options),
            Verb::DeleteCollection(options) => self.delete_collection(cx, target, options),
        }
    }

    /// Stores an object unchanged, including its UID, resourceVersion and timestamps, and emits no event. Use this to
    /// load the initial state of a simulation.
    pub fn insert(&mut self, object: Arc<Object>) {
        self.last_version = self.last_version.max(object.meta.resource_version);
        self.store_mut().insert(object);
    }

    /// Drops up to `limit` objects, to free a large store incrementally. Returns the number dropped. Lookups fail after
    /// the first call.
    pub(crate) fn unload(&mut self, limit: usize) -> usize {
        if Arc::get_mut(&mut self.store).is_none() {
            self.store = Arc::default();
        }
        self.store_mut().unload(limit)
    }

    pub(super) fn store_mut(&mut self) -> &mut Store {
        Arc::make_mut(&mut self.store)
    }

    /// Copies the store if it is large and shared with a clone, and returns whether it did.
    pub(crate) fn unshare(&mut self) -> bool {
        crate::slices::unshare_if_large(self.len(), &mut self.store)
    }

    /// The objects of one kind in `namespace`, or in all namespaces if `namespace` is the empty name, in etcd key
    /// order.
    pub fn list(&self, names: &Names, kind: KindId, namespace: Name) -> Vec<Arc<Object>> {
        self.store.list(names, kind, namespace)
    }

    /// The latest resourceVersion.
    pub fn last_version(&self) -> u64 {
        self.last_version
    }

    /// Ensures that the latest resourceVersion is not 0. A real server never returns 0, and controllers cannot compare
    /// it with other resourceVersions (RS-30).
    pub(crate) fn ensure_nonzero_version(&mut self) {
        self.last_version = self.last_version.max(1);
    }

    /// Takes the watch events written since the last call, in order.
    pub fn take_watch_events(&mut self) -> Vec<WatchEvent> {
        core::mem::take(&mut self.watch_events)
    }

    /// Generates the UID for the object that the next write creates. It is derived from that write's resourceVersion,
    /// so it stays unique after the simulated cluster is exported and reloaded.
    pub(super) fn next_uid(&self, names: &mut Names) -> Name {
        names.intern(&alloc::format!(
            "5eed0000-0000-4000-8000-{:012x}",
            self.last_version + 1
        ))
    }

    pub(super) fn get_or_not_found(&self, key: &ObjectKey) -> ApiResult<&Arc<Object>> {
        self.get(key).ok_or_else(|| Response::failure(Reason::NotFound))
    }

    /// Stores `object` with a new resourceVersion.
    pub(super) fn write(&mut self, cx: &mut Context<'_>, mut object: Object, rule: Rule) -> Arc<Object> {
        object.meta.resource_version = self.next_version();
        let object = Arc::new(object);
        let before = self.store_mut().insert(object.clone());
        let change = if before.is_some() {
            Change::Modified
        } else {
            Change::Added
        };
        self.record_write(cx, change, before, object.clone(), rule);
        object
    }

    /// Removes an object. The DELETED event contains its last stored state with a new resourceVersion (API-15).
    pub(super) fn remove(
        &mut self,
        cx: &mut Context<'_>,
        key: &ObjectKey,
        rule: Rule,
    ) -> ApiResult<Arc<Object>> {
        let Some(before) = self.store_mut().remove(key) else {
            return Err(Response::failure(Reason::NotFound));
        };
        let mut object = Object::clone(&before);
        object.meta.resource_version = self.next_version();
        let object = Arc::new(object);
        self.record_write(cx, Change::Deleted, Some(before), object.clone(), rule);
        self.after_removal(cx, &object);
        Ok(object)
    }

    fn next_version(&mut self) -> u64 {
        self.last_version += 1;
        self.last_version
    }

    fn record_write(
        &mut self,
        cx: &mut Context<'_>,
        change: Change,
        before: Option<Arc<Object>>,
        after: Arc<Object>,
        rule: Rule,
    ) {
        let actor = cx.actor;
        self.count_newer_write(cx.cluster, &after);
        self.watch_events.push(WatchEvent {
            change,
            object: after.clone(),
            at: cx.now,
        });
        cx.effects.push(|| Effect::Written {
            change,
            before,
            after,
            by: actor,
            rule,
        });
    }
}

/// Checks that the request's path exists and supports its verb.
fn check_route(cluster: &Cluster, request: &Request) -> ApiResult<()> {
    let Target {
        kind,
        api_version,
        namespace,
        name,
    } = request.target;
    let kind_info = cluster.kinds.get(kind);
    let served = kind_info
        .versions
        .iter()
        .any(|version| version.api_version == api_version && version.served);
    let is_namespace = namespace::is_namespace(cluster, kind);
    let namespaced = kind_info.is_namespaced();
    let in_namespace = namespace != Name::EMPTY;
    let path_exists = match request.verb {
        Verb::List | Verb::Create(_) | Verb::DeleteCollection(_) => namespaced || !in_namespace,
        Verb::UpdateNamespaceStatus(_) | Verb::Finalize(_) => is_namespace && !in_namespace,
        Verb::Get
        | Verb::Patch(_)
        | Verb::Update(_)
        | Verb::UpdateStatus(_)
        | Verb::Evict
        | Verb::Delete(_) => namespaced == in_namespace,
    };
    if !(served && path_exists) {
        return Err(Response::no_such_path());
    }
    let allowed = match request.verb {
        Verb::List => true,
        Verb::Create(_) => namespaced == in_namespace,
        Verb::DeleteCollection(_) => namespaced == in_namespace && !is_namespace,
        _ => name != Name::EMPTY,
    };
    if allowed {
        Ok(())
    } else {
        Err(Response::failure(Reason::MethodNotAllowed))
    }
}
