//! The Namespaces that the API server creates by itself (upstream: `systemnamespaces`).
//!
//! They are stored when a client first looks at them, and without a write, so they change no step and no name.

use super::{Effects, World};
use crate::apiserver::{intern, namespace};
use crate::controllers::interface::Controller;
use crate::controllers::kinds::{NAMESPACE, SERVICE_ACCOUNT};
use crate::model::{Change, Request, Verb, WatchEvent};
use crate::object::{Facts, Name, Object, ObjectMeta, Time};
use alloc::format;
use alloc::sync::Arc;

const NAMES: [&str; 3] = ["kube-node-lease", "kube-public", "kube-system"];

#[doc(hidden)]
impl World {
    /// The world as a client sees it, if that differs.
    pub fn with_system_namespaces(&self) -> Option<World> {
        let mut world = self.lists_namespaces().then(|| self.clone())?;
        for index in 0..NAMES.len() {
            world.add_system_namespace(index);
        }
        Some(world)
    }

    pub(super) fn add_system_namespace_of(&mut self, request: &Request) -> Option<()> {
        let name = match &request.verb {
            _ if !self.cluster.is_kind(request.target.kind, NAMESPACE) => request.target.namespace,
            // A stored action can create one, because earlier releases lacked them.
            Verb::Create(_) => return None,
            _ => request.target.name,
        };
        let index = NAMES
            .iter()
            .position(|known| *known == self.cluster.names.text(name))?;
        (self.cluster.is_applied() && !self.api.namespaces_assumed)
            .then(|| self.add_system_namespace(index))?
    }

    /// A snapshot shows only the Namespaces that it has, and a listed cluster can do without any.
    fn lists_namespaces(&self) -> bool {
        let kind = self.cluster.kind_named(NAMESPACE);
        self.gaps().is_none() && kind.is_some_and(|kind| self.api.of_kind(kind).next().is_some())
    }

    /// Stores a Namespace and the objects that every Namespace has, unless it exists.
    fn add_system_namespace(&mut self, index: usize) -> Option<()> {
        let own_name = intern(&mut self.cluster, NAMES[index]);
        let objects = [
            (NAMESPACE, NAMES[index]),
            (SERVICE_ACCOUNT, "default"),
            (("", "ConfigMap"), "kube-root-ca.crt"),
        ];
        for (number, (kind, name)) in objects.into_iter().enumerate() {
            let meta = ObjectMeta {
                name: intern(&mut self.cluster, name),
                namespace: if kind == NAMESPACE { Name::EMPTY } else { own_name },
                uid: intern(
                    &mut self.cluster,
                    &format!("c1a50000-0000-4000-9000-{index:011}{number}"),
                ),
                resource_version: 1,
                creation_timestamp: Some(Time::START),
                ..ObjectMeta::default()
            };
            let mut object = Object {
                kind: self.cluster.kind_named(kind)?,
                meta,
                facts: Facts::None,
            };
            self.api.get(&object.key()).is_none().then_some(())?;
            if kind == NAMESPACE {
                namespace::prepare_for_create(&mut self.cluster, &mut object);
            }
            let event = WatchEvent {
                change: Change::Added,
                object: Arc::new(object),
                at: self.now,
            };
            self.api.insert(event.object.clone());
            let effects = &mut Effects::off();
            let (controllers, mut cx) = self.controllers_and_context(effects);
            controllers.reconcilers.on_write(&event, true, &mut cx);
        }
        Some(())
    }
}
