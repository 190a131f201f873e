//! Translates an edit from the names of a running cluster to those of the state from which that has started.

use super::{Change, Edit, InitialState, KindDraft, Owner};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{KindId, ObjectKey};

impl InitialState {
    /// The same edit with this state's names and kinds. Returns `None` if it involves an object that the state lacks.
    pub fn import(&mut self, from: &Cluster, mut edit: Edit) -> Option<Edit> {
        let owner = match &mut edit {
            Edit::Add(draft) => {
                if let KindDraft::Known(kind) = &mut draft.kind {
                    *kind = self.import_kind(from, *kind)?;
                }
                draft.owner.as_mut()
            }
            Edit::Change(key, Change::AddOwner(owner)) => {
                *key = self.import_key(from, *key)?;
                Some(owner)
            }
            Edit::Duplicate(key) | Edit::Remove(key) | Edit::Change(key, _) => {
                *key = self.import_key(from, *key)?;
                None
            }
        };
        match owner {
            Some(Owner::Object(key)) => *key = self.import_key(from, *key)?,
            Some(Owner::Absent(owner)) => {
                for name in [
                    &mut owner.api_version,
                    &mut owner.kind,
                    &mut owner.name,
                    &mut owner.uid,
                ] {
                    *name = self.intern(from.names.text(*name));
                }
            }
            None => {}
        }
        Some(edit)
    }

    fn import_kind(&self, from: &Cluster, kind: KindId) -> Option<KindId> {
        let kind = from.kinds.get(kind);
        self.cluster
            .kind_named((from.names.text(kind.group), from.names.text(kind.kind)))
    }

    fn import_key(&self, from: &Cluster, key: ObjectKey) -> Option<ObjectKey> {
        let find = |name| self.cluster.names.find(from.names.text(name));
        let key = ObjectKey {
            kind: self.import_kind(from, key.kind)?,
            namespace: find(key.namespace)?,
            name: find(key.name)?,
        };
        self.get(&key).map(|_| key)
    }
}
