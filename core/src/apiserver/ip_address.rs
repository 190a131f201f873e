use super::ApiServer;
use super::server::Context;
use super::store::IndexKey;
use crate::model::{Actor, DeleteOptions};
use crate::object::{Name, Object, ObjectKey};
use alloc::vec::Vec;

impl ApiServer {
    /// Deletes the IPAddress objects of the removed `object`, if it is a Service. Upstream's allocator does this with
    /// ordinary DELETE requests.
    pub(super) fn release_addresses(&mut self, cx: &mut Context<'_>, object: &Object) {
        let kind = cx.cluster.kinds.get(object.kind);
        if kind.group != Name::EMPTY || cx.cluster.names.text(kind.kind) != "Service" {
            return;
        }
        let index_key = IndexKey::AddressOf {
            namespace: object.meta.namespace,
            name: object.meta.name,
        };
        let addresses: Vec<ObjectKey> = self.store.lookup_index(index_key).to_vec();
        let mut cx = Context {
            cluster: cx.cluster,
            now: cx.now,
            actor: Actor::ApiServer,
            effects: cx.effects,
        };
        for address in addresses {
            // A failed DELETE leaks the address. In a real cluster, the allocator's repair loop removes it later.
            let _ = self.delete(&mut cx, address, &DeleteOptions::default());
        }
    }
}
