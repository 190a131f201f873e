//! The simulated API server and garbage collector, as a puzzle uses them.

use crate::format::ChildKind;
use kubeloupe_core::apiserver::{self, ApiServer, Create, Request, Response, Target, Verb};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::object::{Facts, List, Name, Object, ObjectKey, ObjectMeta, OwnerReference, Time};
use kubeloupe_core::sim::internal::Effects;
use kubeloupe_core::sim::{Actor, Effect, Schedule, World};
use kubeloupe_figures::lesson::LessonError;
use kubeloupe_formats::manifest::new_world;
use kubeloupe_formats::scenario::Scenario;
use std::cell::{Ref, RefCell};
use std::sync::Arc;

/// The finalizer of the puzzle's operator.
pub(crate) const FINALIZER: &str = "example.com/cleanup";
/// The finalizer of the backup controller, a second controller that some puzzles include.
pub(crate) const BACKUP_FINALIZER: &str = "example.com/backup";
/// The label of the objects that the operator creates (its *children*). Its value is the `namespace.name` of the
/// reconciled object.
pub(crate) const OWNER_LABEL: &str = "example.com/owner";
const MAX_LABEL_VALUE_LENGTH: usize = 63;
/// A safety limit. The garbage collector needs far fewer steps to make a write or to become idle.
const MAX_COLLECTOR_STEPS: usize = 1_000;

/// The data that is the same in every state of a puzzle: the kinds, names and object keys.
pub(crate) struct Cluster {
    /// The kinds and interned strings. Strings are only added, so they stay valid in every state.
    tables: RefCell<apiserver::Cluster>,
    /// A simulation without objects. A copy of it runs the garbage collector.
    collector_world: World,
    /// The reconciled object.
    pub object_key: ObjectKey,
    /// The key of a child that is named after the reconciled object, or `None` if the puzzle has no children.
    pub child_key: Option<ObjectKey>,
    pub finalizer: Name,
    pub backup_finalizer: Name,
    owner_label: (Name, Name),
    /// The `generateName` of children.
    name_prefix: Name,
}

impl Cluster {
    pub(crate) fn new(scenario: &Scenario, child_kind: Option<ChildKind>) -> Result<Self, LessonError> {
        let is_valid_custom_resource = |object: &Object| {
            let kind = scenario.cluster.kinds.get(object.kind);
            let kind_name = scenario.cluster.names.text(kind.kind);
            let is_identifier = kind_name.starts_with(char::is_uppercase)
                && kind_name.bytes().all(|byte| byte.is_ascii_alphanumeric());
            is_identifier
                && kind.custom
                && kind.is_namespaced()
                && !object.meta.is_deleting()
                && object.meta.owner_references.is_empty()
        };
        let object_key = match &scenario.objects[..] {
            [object] if is_valid_custom_resource(object) => object.key(),
            _ => {
                return Err(LessonError::new("objects", |lang| {
                    tr!(lang, puzzle_needs_one_object).to_owned()
                }));
            }
        };
        let mut config = scenario.config.clone();
        config.controllers = config
            .controllers
            .without(ControllerId::Namespace)
            .without(ControllerId::Kubelet);
        let mut collector_world = new_world(config, scenario.cluster.clone(), 0);
        collector_world.assume_namespaces();
        let mut cluster = collector_world.cluster().clone();
        let child_kind =
            child_kind.and_then(|child_kind| cluster.kind_named((child_kind.group(), child_kind.name())));
        let is_child_namespaced = child_kind.is_some_and(|kind| cluster.kinds.get(kind).is_namespaced());
        let names = Arc::make_mut(&mut cluster.names);
        let owner_label_value = format!(
            "{}.{}",
            names.text(object_key.namespace),
            names.text(object_key.name)
        );
        if owner_label_value.len() > MAX_LABEL_VALUE_LENGTH {
            let too_long_message = |lang| tr!(lang, puzzle_name_too_long, max = MAX_LABEL_VALUE_LENGTH - 1);
            return Err(LessonError::new("objects[0].metadata.name", too_long_message));
        }
        let qualified_name = names.intern(&owner_label_value);
        // Objects in different namespaces can have one name, so the name of a cluster-scoped child includes the namespace.
        let (namespace, name) = match is_child_namespaced {
            true => (object_key.namespace, object_key.name),
            false => (Name::EMPTY, qualified_name),
        };
        let child_key = child_kind.map(|kind| ObjectKey {
            kind,
            namespace,
            name,
        });
        let prefix = format!("{}-", names.text(name));
        Ok(Cluster {
            finalizer: names.intern(FINALIZER),
            backup_finalizer: names.intern(BACKUP_FINALIZER),
            owner_label: (names.intern(OWNER_LABEL), qualified_name),
            name_prefix: names.intern(&prefix),
            tables: cluster.into(),
            collector_world,
            object_key,
            child_key,
        })
    }

    /// The tables of kinds and of interned strings.
    pub(crate) fn tables(&self) -> Ref<'_, apiserver::Cluster> {
        self.tables.borrow()
    }

    pub(crate) fn text(&self, name: Name) -> String {
        self.tables().names.text(name).to_owned()
    }

    pub(crate) fn kind_name(&self, key: ObjectKey) -> String {
        self.text(self.tables().kinds.get(key.kind).kind)
    }

    pub(crate) fn api_version(&self, key: ObjectKey) -> Name {
        self.tables().kinds.get(key.kind).preferred_api_version()
    }

    /// The `namespace.name` of the reconciled object.
    pub(crate) fn qualified_name(&self) -> String {
        self.text(self.owner_label.1)
    }

    /// Whether the object has the label of the operator's children.
    pub(crate) fn is_child(&self, object: &Object) -> bool {
        object.meta.labels.contains(&self.owner_label) && object.key() != self.object_key
    }

    pub(crate) fn request(&self, key: ObjectKey, verb: Verb) -> Request {
        let mut target = Target::object(key, self.api_version(key));
        if matches!(verb, Verb::Create(_) | Verb::List) {
            target.name = Name::EMPTY;
        }
        Request { target, verb }
    }

    /// The request body that creates a child with [`OWNER_LABEL`], and with an owner reference if `owner` is set.
    pub(crate) fn child_create_body(
        &self,
        key: ObjectKey,
        owner: Option<&Object>,
        generate_name: bool,
    ) -> Create {
        let reference = owner.map(|owner| OwnerReference {
            api_version: self.api_version(owner.key()),
            kind: self.tables().kinds.get(owner.kind).kind,
            name: owner.meta.name,
            uid: owner.meta.uid,
            controller: Some(true),
            block_owner_deletion: Some(true),
        });
        let meta = ObjectMeta {
            name: if generate_name { Name::EMPTY } else { key.name },
            namespace: key.namespace,
            labels: vec![self.owner_label].into(),
            owner_references: reference.into_iter().collect(),
            ..ObjectMeta::default()
        };
        Create {
            generate_name: if generate_name {
                self.name_prefix
            } else {
                Name::EMPTY
            },
            ..Create::new(Object {
                kind: key.kind,
                meta,
                facts: Facts::None,
            })
        }
    }

    /// The request that creates an object that has the child's name, but belongs to someone else.
    pub(crate) fn foreign_create_request(&self) -> Option<Request> {
        let key = self.child_key?;
        let mut body = self.child_create_body(key, None, false);
        body.object.meta.labels = List::EMPTY;
        Some(self.request(key, Verb::Create(body.into())))
    }

    pub(crate) fn send(&self, api: &mut ApiServer, actor: Actor, request: &Request) -> Response {
        api.handle(
            &mut self.tables.borrow_mut(),
            Time::START,
            actor,
            request,
            &mut Effects::off(),
        )
    }

    /// The next write of a garbage collector whose caches are up to date.
    ///
    /// The collector starts afresh for each write. Its behaviour then depends only on the stored objects, so a search
    /// need not compare its queues and graph.
    pub(crate) fn next_collector_write(&self, api: &ApiServer) -> Option<Request> {
        let owner = api.get(&self.object_key).map(|object| &object.meta);
        let mut references = api
            .objects()
            .flat_map(|object| object.meta.owner_references.iter());
        let has_work = owner.is_some_and(|owner| owner.has_finalizer(Name::FOREGROUND_DELETION))
            || references.any(|reference| owner.is_none_or(|owner| owner.uid != reference.uid));
        if !has_work {
            return None;
        }
        let mut world = self.collector_world.clone();
        world.cluster_mut().take_names_of(&self.tables());
        world.load(api.objects().cloned());
        for _ in 0..MAX_COLLECTOR_STEPS {
            let action = world.next(Schedule::Fair)?;
            let effects = world.apply(&action).ok()?.effects.into_iter();
            // `Effect::Written` comes just before the `Effect::Call` of the request that made the write.
            for effect in effects.skip_while(|effect| !matches!(effect, Effect::Written { .. })) {
                if let Effect::Call(call) = effect {
                    return Some(call.request);
                }
            }
        }
        None
    }
}
