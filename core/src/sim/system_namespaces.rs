//! The objects that the API server creates by itself: its Namespaces and the Service `kubernetes` (upstream:
//! `systemnamespaces` and `kubernetesservice`).
//!
//! They are stored when a client first looks at them, and without a write, so they change no step and no name.

use super::{Effects, World};
use crate::apiserver::{intern, namespace};
use crate::controllers::interface::Controller;
use crate::controllers::kinds::{GroupKind, NAMESPACE, SERVICE, SERVICE_ACCOUNT};
use crate::model::{Change, Request, Verb, WatchEvent};
use crate::object::internal::Manifest;
use crate::object::{Facts, Name, Object, ObjectKey, ObjectMeta, Time};
use alloc::format;
use alloc::sync::Arc;

const NAMES: [&str; 3] = ["kube-node-lease", "kube-public", "kube-system"];
const SERVICE_NAME: &str = "kubernetes";
const SERVICE_LABELS: [(&str, &str); 2] = [("component", "apiserver"), ("provider", "kubernetes")];
const SERVICE_MANIFEST: &str = r#"{"spec":{"clusterIP":"10.96.0.1","clusterIPs":["10.96.0.1"],"ports":[{"name":"https","port":443,"targetPort":6443}]}}"#;

#[doc(hidden)]
impl World {
    /// The world as a client sees it, if that differs.
    pub fn with_system_namespaces(&self) -> Option<World> {
        let mut world = self.lists_namespaces().then(|| self.clone())?;
        for index in 0..NAMES.len() {
            world.add_system_namespace(index);
        }
        world.add_api_service();
        Some(world)
    }

    pub(super) fn add_system_namespace_of(&mut self, request: &Request) -> Option<()> {
        if self.cluster.is_kind(request.target.kind, SERVICE)
            && self.cluster.names.text_equals(request.target.name, SERVICE_NAME)
        {
            self.add_api_service();
        }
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
            let namespace = if kind == NAMESPACE { Name::EMPTY } else { own_name };
            let mut object = self.system_object(kind, namespace, name, &format!("{index:011}{number}"))?;
            if kind == NAMESPACE {
                namespace::prepare_for_create(&mut self.cluster, &mut object);
            }
            self.store_without_write(object);
        }
        Some(())
    }

    /// Stores the Service of the API server. A deleted one comes back with another UID.
    fn add_api_service(&mut self) -> Option<()> {
        let namespace = self
            .cluster
            .names
            .find("default")
            .filter(|_| self.lists_namespaces())?;
        let kind = self.cluster.kind_named(NAMESPACE)?;
        self.api.get(&ObjectKey {
            kind,
            namespace: Name::EMPTY,
            name: namespace,
        })?;
        let mut service = self.system_object(SERVICE, namespace, SERVICE_NAME, "f00000000000")?;
        if let Some(deleted) = self.controllers.reconcilers.last_known(service.key()) {
            let suffix = format!("f{:011x}", deleted.meta.resource_version);
            service = self.system_object(SERVICE, namespace, SERVICE_NAME, &suffix)?;
        }
        let labels = SERVICE_LABELS
            .map(|(key, value)| (intern(&mut self.cluster, key), intern(&mut self.cluster, value)));
        service.meta.labels = labels.into_iter().collect();
        let manifest = Manifest {
            json: SERVICE_MANIFEST.into(),
            is_whole: true,
            is_inherited: false,
            fields_json: Name::EMPTY,
        };
        Arc::make_mut(&mut self.manifests).insert(service.meta.uid, manifest);
        self.store_without_write(service);
        Some(())
    }

    /// `None` if the object exists.
    fn system_object(
        &mut self,
        kind: GroupKind,
        namespace: Name,
        name: &str,
        uid_suffix: &str,
    ) -> Option<Object> {
        let meta = ObjectMeta {
            name: intern(&mut self.cluster, name),
            namespace,
            uid: intern(
                &mut self.cluster,
                &format!("c1a50000-0000-4000-9000-{uid_suffix}"),
            ),
            resource_version: 1,
            creation_timestamp: Some(Time::START),
            ..ObjectMeta::default()
        };
        let object = Object {
            kind: self.cluster.kind_named(kind)?,
            meta,
            facts: Facts::None,
        };
        self.api.get(&object.key()).is_none().then_some(object)
    }

    fn store_without_write(&mut self, object: Object) {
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
}
