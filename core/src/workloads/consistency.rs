use super::WorkloadCache;
use crate::model::Digester;
use crate::object::{KindId, Name, Names, Stale};
use crate::sorted::SortedMap;

/// Only resource versions that are positive 64-bit integers can be compared (RS-30).
fn comparable(version: u64) -> bool {
    version != 0 && version < 1 << 63
}

/// Tracks the resource versions written for each owner, so that a sync can detect that its caches lag behind its own
/// writes (RS-30 to RS-32, 1.36 and later).
#[derive(Clone, Debug, Default)]
pub struct ConsistencyStore {
    owners: SortedMap<Name, WriteRecord>,
}

/// The writes made on behalf of one owner.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteRecord {
    /// The owner's UID.
    pub uid: Name,
    /// The highest resource version written, by kind.
    pub versions: SortedMap<KindId, u64>,
}

impl ConsistencyStore {
    /// Records that an object of `kind` was written at `version` on behalf of the owner (RS-31).
    pub fn wrote(&mut self, owner: Name, uid: Name, kind: KindId, version: u64) {
        let written = self.owners.entry(owner).or_insert_with(|| WriteRecord {
            uid,
            versions: SortedMap::new(),
        });
        if written.uid != uid {
            written.uid = uid;
            written.versions.clear();
        }
        let existing = written.versions.entry(kind).or_insert(version);
        if !comparable(*existing) || !comparable(version) || version > *existing {
            *existing = version;
        }
    }

    /// Checks that the caches have caught up with the owner's writes, and if so removes its record (RS-30). `seen`
    /// returns the last resource version that the cache of a kind has seen.
    pub fn ready(&mut self, owner: Name, seen: impl Fn(KindId) -> Option<u64>) -> Result<(), Stale> {
        let Some(written) = self.owners.get(&owner) else {
            return Ok(());
        };
        for (&kind, &version) in &written.versions {
            let Some(read) = seen(kind) else { continue };
            if comparable(read) && comparable(version) && read < version {
                return Err(Stale {
                    kind,
                    read,
                    written: version,
                });
            }
        }
        self.owners.remove(&owner);
        Ok(())
    }

    /// Removes the owner's record. If `uid` is given, removes it only if it has that UID (RS-2, RS-11).
    pub fn clear(&mut self, owner: Name, uid: Option<Name>) {
        let existing = self.owners.get(&owner);
        if existing.is_some_and(|written| uid.is_none_or(|uid| uid == written.uid)) {
            self.owners.remove(&owner);
        }
    }

    pub fn get(&self, owner: Name) -> Option<&WriteRecord> {
        self.owners.get(&owner)
    }

    pub fn digest(&self, names: &Names, digester: &mut Digester) {
        let mut sum: u128 = 0;
        for (&owner, written) in &self.owners {
            let mut entry_digest = Digester::default();
            entry_digest.name(names, owner);
            entry_digest.name(names, written.uid);
            for (&kind, &version) in &written.versions {
                entry_digest.number(u64::from(kind.0));
                entry_digest.number(version);
            }
            sum = sum.wrapping_add(entry_digest.finish());
        }
        digester.number(sum as u64);
        digester.number((sum >> 64) as u64);
    }
}

impl WorkloadCache {
    /// The last resource version seen for `kind`. Returns `None` for kinds other than pods and ReplicaSets.
    pub fn last_seen_version(&self, kind: KindId, pods: KindId, replica_sets: KindId) -> Option<u64> {
        if kind == pods {
            Some(self.pods.last_seen_version())
        } else if kind == replica_sets {
            Some(self.replica_sets.last_seen_version())
        } else {
            None
        }
    }
}
