use crate::object::Name;
use alloc::collections::BTreeMap;
use alloc::string::String;
use core::cmp::Ordering;

/// The key of a record in a [`ConsistencyStore`]: the object on whose behalf a resourceVersion was recorded.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Owner {
    pub namespace: Name,
    pub name: Name,
}

/// Tracks resourceVersions that a controller has seen on the API server until its cache catches up (CB-2 to CB-4).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ConsistencyStore {
    records: BTreeMap<Owner, Record>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct Record {
    uid: Name,
    /// The resourceVersion that each cache must reach, by resource name.
    versions: BTreeMap<Name, String>,
}

impl ConsistencyStore {
    /// Records a version (upstream: `WroteAt`, CB-3). It replaces the stored version, unless both are valid and the
    /// stored one is at least as new.
    pub fn wrote_at(&mut self, owner: Owner, uid: Name, resource: Name, version: &str) {
        let record = self.records.entry(owner).or_insert_with(|| Record {
            uid,
            versions: BTreeMap::new(),
        });
        if record.uid != uid {
            *record = Record {
                uid,
                versions: BTreeMap::new(),
            };
        }
        let stored_version = record.versions.get(&resource);
        let keep_stored = stored_version
            .and_then(|stored_version| compare_versions(stored_version, version))
            .is_some_and(Ordering::is_ge);
        if !keep_stored {
            record.versions.insert(resource, String::from(version));
        }
    }

    /// Returns whether the caches have caught up, and if so deletes the record (upstream: `EnsureReady`, CB-4).
    /// `last_sync` returns the last synced version of a resource, or `None` if the resource has no cache.
    pub fn ensure_ready(&mut self, owner: Owner, last_sync: impl Fn(Name) -> Option<String>) -> bool {
        let Some(record) = self.records.get(&owner) else {
            return true;
        };
        let is_behind = record.versions.iter().any(|(&resource, version)| {
            let synced_version = last_sync(resource).filter(|synced_version| !synced_version.is_empty());
            synced_version.and_then(|synced_version| compare_versions(version, &synced_version))
                == Some(Ordering::Greater)
        });
        if !is_behind {
            self.records.remove(&owner);
        }
        !is_behind
    }

    /// Deletes the owner's record if it has this UID, or if `uid` is empty (upstream: `Clear`, CB-3).
    pub fn clear(&mut self, owner: Owner, uid: Name) {
        let uid_matches = |record: &Record| record.uid == uid || uid == Name::EMPTY;
        if self.records.get(&owner).is_some_and(uid_matches) {
            self.records.remove(&owner);
        }
    }

    /// Every recorded version, as `(owner, owner UID, resource, version)`.
    pub fn records(&self) -> impl Iterator<Item = (Owner, Name, Name, &str)> {
        self.records.iter().flat_map(|(&owner, record)| {
            let versions = record.versions.iter();
            versions.map(move |(&resource, version)| (owner, record.uid, resource, version.as_str()))
        })
    }

    /// The owners that have a record, with their UIDs.
    pub fn owners(&self) -> impl Iterator<Item = (Owner, Name)> {
        self.records.iter().map(|(&owner, record)| (owner, record.uid))
    }

    pub fn is_empty(&self) -> bool {
        self.records.is_empty()
    }
}

/// Compares two resourceVersions as integers of any length. Returns `None` if either is not a positive integer
/// without leading zeros.
fn compare_versions(left: &str, right: &str) -> Option<Ordering> {
    let is_valid = |version: &str| {
        !version.is_empty() && !version.starts_with('0') && version.bytes().all(|byte| byte.is_ascii_digit())
    };
    (is_valid(left) && is_valid(right)).then(|| left.len().cmp(&right.len()).then_with(|| left.cmp(right)))
}
