use super::WorkloadCache;
use crate::model::Digester;
use crate::object::{KindId, Name, Names, Stale};
use alloc::collections::BTreeMap;

/// Only resource versions that are positive 64-bit integers can be compared (RS-30).
fn is_comparable(version: u64) -> bool {
    version != 0 && version < 1 << 63
}

/// Tracks the resource versions written for each owner, so that a sync can detect that its caches lag behind its own
/// writes (RS-30 to RS-32, 1.36 and later).
#[derive(Clone, Debug, Default)]
pub struct ConsistencyStore {
    owners: BTreeMap<Name, WriteRecord>,
}

/// The writes made on behalf of one owner.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteRecord {
    /// The owner's UID.
    pub uid: Name,
    /// The highest resource version written, by kind.
    pub versions: BTreeMap<KindId, u64>,
}

impl ConsistencyStore {
    /// Records that an object of `kind` was written at `version` on behalf of the owner (RS-31).
    pub fn record_write(&mut self, owner_key: Name, uid: Name, kind: KindId, version: u64) {
        let record = self.owners.entry(owner_key).or_insert_with(|| WriteRecord {
            uid,
            versions: BTreeMap::new(),
        });
        if record.uid != uid {
            record.uid = uid;
            record.versions.clear();
        }
        let existing = record.versions.entry(kind).or_insert(version);
        if !is_comparable(*existing) || !is_comparable(version) || version > *existing {
            *existing = version;
        }
    }

    /// Checks that the caches have caught up with the owner's writes, and if so removes its record (RS-30).
    /// `last_seen_version` returns the last resource version that the cache of a kind has seen.
    pub fn ensure_ready(
        &mut self,
        owner_key: Name,
        last_seen_version: impl Fn(KindId) -> Option<u64>,
    ) -> Result<(), Stale> {
        let Some(record) = self.owners.get(&owner_key) else {
            return Ok(());
        };
        for (&kind, &version) in &record.versions {
            let Some(read_version) = last_seen_version(kind) else {
                continue;
            };
            if is_comparable(read_version) && is_comparable(version) && read_version < version {
                return Err(Stale {
                    kind,
                    read: read_version,
                    written: version,
                });
            }
        }
        self.owners.remove(&owner_key);
        Ok(())
    }

    /// Removes the owner's record. If `uid` is given, removes it only if it has that UID (RS-2, RS-11).
    pub fn clear(&mut self, owner_key: Name, uid: Option<Name>) {
        let existing = self.owners.get(&owner_key);
        if existing.is_some_and(|record| uid.is_none_or(|uid| uid == record.uid)) {
            self.owners.remove(&owner_key);
        }
    }

    pub fn get(&self, owner_key: Name) -> Option<&WriteRecord> {
        self.owners.get(&owner_key)
    }

    pub fn digest(&self, names: &Names, digester: &mut Digester) {
        // The map is in interning order, which must not affect the digest, so the entries are summed.
        let mut sum: u128 = 0;
        for (&owner_key, record) in &self.owners {
            let mut entry_digest = Digester::default();
            entry_digest.name(names, owner_key);
            entry_digest.name(names, record.uid);
            for (&kind, &version) in &record.versions {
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
    pub(crate) fn last_seen_version(
        &self,
        kind: KindId,
        pod_kind: KindId,
        replica_set_kind: KindId,
    ) -> Option<u64> {
        if kind == pod_kind {
            Some(self.pods.last_seen_version())
        } else if kind == replica_set_kind {
            Some(self.replica_sets.last_seen_version())
        } else {
            None
        }
    }
}
