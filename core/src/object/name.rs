//! String interning, and the well-known names, which are always interned.

use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Ordering;
use core::hash::{BuildHasher, Hash, Hasher};
use core::ops::Range;
use fnv::FnvHasher;
use hashbrown::HashTable;
use rustc_hash::FxBuildHasher;

/// An interned string. Use [`Names::text`] to resolve it.
///
/// Names are ordered by when they were interned. That order must not reach a result, because a scenario's actions are
/// interned before it runs. Use [`Names::compare`] for lexical order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Name(u32);

impl Hash for Name {
    /// In 32-bit WebAssembly, the hasher takes the lowest bits into a large table's index unmixed. They hardly vary
    /// among the names of one kind, because each object of a dump interns the same number of names.
    #[inline]
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u32(self.0 ^ (self.0 >> 5));
    }
}

impl Name {
    /// Returns the name's index. Indexes are dense and start at 0, so they can index a vector.
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

/// The string interner of one simulated cluster. Strings are never removed.
#[derive(Clone, Debug)]
pub struct Names {
    /// All strings, concatenated.
    text: String,
    /// The offset in `text` at which each string ends.
    ends: Vec<u32>,
    hashes: Vec<u64>,
    /// Finds a string's name by its [`table_hash`].
    table: HashTable<Name>,
}

macro_rules! well_known {
    ($($(#[$doc:meta])* $id:ident = $index:literal $text:literal;)*) => {
        impl Name {
            $($(#[$doc])* pub const $id: Name = Name($index);)*
        }
        const WELL_KNOWN: &[&str] = &[$($text),*];
    };
}

well_known! {
    /// The empty string, also used for an absent namespace, group or field.
    EMPTY = 0 "";
    /// The finalizer that makes the garbage collector orphan dependents (C-1).
    ORPHAN = 1 "orphan";
    /// The finalizer that makes the garbage collector wait for blocking dependents (C-1).
    FOREGROUND_DELETION = 2 "foregroundDeletion";
    /// The namespace controller's entry in `spec.finalizers` (NS-11). It is also a standard finalizer name (C-1).
    KUBERNETES = 3 "kubernetes";
    /// The apiVersion and version of the core group.
    V1 = 4 "v1";
    POD = 5 "Pod";
    NAMESPACE = 6 "Namespace";
    /// Events cannot be owners (API-1).
    EVENT = 7 "Event";
    /// The finalizer that blocks the removal of a CustomResourceDefinition until its custom resources are deleted.
    CUSTOM_RESOURCE_CLEANUP = 8 "customresourcecleanup.apiextensions.k8s.io";
    TRUE = 9 "True";
    FALSE = 10 "False";
    /// Condition of a namespace: discovery is incomplete (NS-15).
    NAMESPACE_DELETION_DISCOVERY_FAILURE = 11 "NamespaceDeletionDiscoveryFailure";
    /// Condition of a namespace: a group version cannot be parsed (NS-15).
    NAMESPACE_DELETION_GROUP_VERSION_PARSING_FAILURE = 12 "NamespaceDeletionGroupVersionParsingFailure";
    /// Condition of a namespace: content could not be deleted (NS-15).
    NAMESPACE_DELETION_CONTENT_FAILURE = 13 "NamespaceDeletionContentFailure";
    /// Condition of a namespace: content is left (NS-15).
    NAMESPACE_CONTENT_REMAINING = 14 "NamespaceContentRemaining";
    /// Condition of a namespace: content with finalizers is left (NS-15).
    NAMESPACE_FINALIZERS_REMAINING = 15 "NamespaceFinalizersRemaining";
    /// Reason of NamespaceDeletionDiscoveryFailure.
    DISCOVERY_FAILED = 16 "DiscoveryFailed";
    /// Reason of NamespaceDeletionDiscoveryFailure, when False.
    RESOURCES_DISCOVERED = 17 "ResourcesDiscovered";
    /// Reason of NamespaceDeletionGroupVersionParsingFailure, when False.
    PARSED_GROUP_VERSIONS = 18 "ParsedGroupVersions";
    /// Reason of NamespaceDeletionContentFailure.
    CONTENT_DELETION_FAILED = 19 "ContentDeletionFailed";
    /// Reason of NamespaceDeletionContentFailure, when False.
    CONTENT_DELETED = 20 "ContentDeleted";
    /// Reason of NamespaceContentRemaining.
    SOME_RESOURCES_REMAIN = 21 "SomeResourcesRemain";
    /// Reason of NamespaceContentRemaining, when False.
    CONTENT_REMOVED = 22 "ContentRemoved";
    /// Reason of NamespaceFinalizersRemaining.
    SOME_FINALIZERS_REMAIN = 23 "SomeFinalizersRemain";
    /// Reason of NamespaceFinalizersRemaining, when False.
    CONTENT_HAS_NO_FINALIZERS = 24 "ContentHasNoFinalizers";
    NODE = 25 "Node";
    LEASE = 26 "Lease";
    COORDINATION_GROUP = 27 "coordination.k8s.io";
    /// The namespace of the node leases (K-15).
    NODE_LEASE_NAMESPACE = 28 "kube-node-lease";
    /// The group resource of leases, as the node lifecycle controller's `ConsistencyStore` names it.
    LEASES_RESOURCE = 29 "leases.coordination.k8s.io";
    /// Condition of nodes and pods.
    READY = 30 "Ready";
    /// Condition of nodes.
    MEMORY_PRESSURE = 31 "MemoryPressure";
    /// Condition of nodes.
    DISK_PRESSURE = 32 "DiskPressure";
    /// Condition of nodes.
    PID_PRESSURE = 33 "PIDPressure";
    /// Condition of nodes.
    NETWORK_UNAVAILABLE = 34 "NetworkUnavailable";
    /// Reason of a condition that no kubelet ever posted (NL-13).
    NODE_STATUS_NEVER_UPDATED = 35 "NodeStatusNeverUpdated";
    /// Reason of a condition that the kubelet stopped posting (NL-13).
    NODE_STATUS_UNKNOWN = 36 "NodeStatusUnknown";
    /// Taint effect: new pods are not scheduled on the node.
    NO_SCHEDULE = 37 "NoSchedule";
    /// Taint effect: pods that do not tolerate the taint are evicted.
    NO_EXECUTE = 38 "NoExecute";
    /// Taint: Ready is False.
    TAINT_NOT_READY = 39 "node.kubernetes.io/not-ready";
    /// Taint: Ready is Unknown.
    TAINT_UNREACHABLE = 40 "node.kubernetes.io/unreachable";
    TAINT_MEMORY_PRESSURE = 41 "node.kubernetes.io/memory-pressure";
    TAINT_DISK_PRESSURE = 42 "node.kubernetes.io/disk-pressure";
    TAINT_PID_PRESSURE = 43 "node.kubernetes.io/pid-pressure";
    TAINT_NETWORK_UNAVAILABLE = 44 "node.kubernetes.io/network-unavailable";
    /// Taint: the node is cordoned.
    TAINT_UNSCHEDULABLE = 45 "node.kubernetes.io/unschedulable";
    ZONE_LABEL = 46 "topology.kubernetes.io/zone";
    REGION_LABEL = 47 "topology.kubernetes.io/region";
    /// The deprecated form of [`Name::ZONE_LABEL`].
    BETA_ZONE_LABEL = 48 "failure-domain.beta.kubernetes.io/zone";
    /// The deprecated form of [`Name::REGION_LABEL`].
    BETA_REGION_LABEL = 49 "failure-domain.beta.kubernetes.io/region";
    /// Label that excludes a node from its zone's disruption checks (K-16).
    EXCLUDE_DISRUPTION = 50 "node.kubernetes.io/exclude-disruption";
    OS_LABEL = 51 "kubernetes.io/os";
    ARCH_LABEL = 52 "kubernetes.io/arch";
    /// The deprecated form of [`Name::OS_LABEL`].
    BETA_OS_LABEL = 53 "beta.kubernetes.io/os";
    /// The deprecated form of [`Name::ARCH_LABEL`].
    BETA_ARCH_LABEL = 54 "beta.kubernetes.io/arch";
    /// Condition of a pod that is about to be evicted (TE-7).
    DISRUPTION_TARGET = 55 "DisruptionTarget";
    /// Reason of DisruptionTarget when taint eviction deletes the pod.
    DELETION_BY_TAINT_MANAGER = 56 "DeletionByTaintManager";
    /// Message of DisruptionTarget when taint eviction deletes the pod.
    DELETION_BY_TAINT_MANAGER_MESSAGE = 57 "Taint manager: deleting due to NoExecute taint";
    /// Reason of Ready, when True.
    KUBELET_READY = 58 "KubeletReady";
    /// Reason of Ready, when False.
    KUBELET_NOT_READY = 59 "KubeletNotReady";
    /// Reason of MemoryPressure, when False.
    KUBELET_HAS_SUFFICIENT_MEMORY = 60 "KubeletHasSufficientMemory";
    /// Reason of DiskPressure, when False.
    KUBELET_HAS_NO_DISK_PRESSURE = 61 "KubeletHasNoDiskPressure";
    /// Reason of PIDPressure, when False.
    KUBELET_HAS_SUFFICIENT_PID = 62 "KubeletHasSufficientPID";
}

/// Compares eight bytes at a time. In WebAssembly, `==` compares one.
fn are_equal(mut left: &[u8], mut right: &[u8]) -> bool {
    while let (Some((left_word, left_rest)), Some((right_word, right_rest))) =
        (left.split_first_chunk(), right.split_first_chunk())
    {
        if u64::from_le_bytes(*left_word) != u64::from_le_bytes(*right_word) {
            return false;
        }
        (left, right) = (left_rest, right_rest);
    }
    left == right
}

/// The hash for digests, which is the same on every platform.
fn hash(text: &str) -> u64 {
    let mut hasher = FnvHasher::default();
    hasher.write(text.as_bytes());
    hasher.finish()
}

impl Default for Names {
    fn default() -> Self {
        let mut names = Names {
            text: String::new(),
            ends: Vec::new(),
            hashes: Vec::new(),
            table: HashTable::new(),
        };
        for text in WELL_KNOWN {
            names.intern(text);
        }
        names
    }
}

impl Names {
    /// Returns the name for `text`, interning it if it is new.
    pub fn intern(&mut self, text: &str) -> Name {
        let text_hash = table_hash(text);
        if let Some(name) = self.find_hashed(text, text_hash) {
            return name;
        }
        let index = u32::try_from(self.ends.len()).expect("fewer than four billion names");
        self.text.push_str(text);
        self.ends
            .push(u32::try_from(self.text.len()).expect("less than 4 GiB of names"));
        self.hashes.push(hash(text));
        let rehash = |name: &Name| table_hash(&self.text[span(&self.ends, *name)]);
        self.table.insert_unique(text_hash, Name(index), rehash);
        Name(index)
    }

    /// Returns the name for `text` if it is already interned.
    pub fn find(&self, text: &str) -> Option<Name> {
        self.find_hashed(text, table_hash(text))
    }

    pub fn text(&self, name: Name) -> &str {
        &self.text[span(&self.ends, name)]
    }

    /// Compares two names by their text.
    pub fn compare(&self, left: Name, right: Name) -> Ordering {
        if left == right {
            Ordering::Equal
        } else {
            self.text(left).cmp(self.text(right))
        }
    }
}

#[doc(hidden)]
impl Names {
    fn find_hashed(&self, text: &str, text_hash: u64) -> Option<Name> {
        self.table
            .find(text_hash, |name| self.text_equals(*name, text))
            .copied()
    }

    /// Whether `name` resolves to `text`. Most strings differ in length, which is checked first.
    #[inline]
    pub(crate) fn text_equals(&self, name: Name, text: &str) -> bool {
        let span = span(&self.ends, name);
        span.len() == text.len() && are_equal(&self.text.as_bytes()[span], text.as_bytes())
    }

    /// The FNV-1a hash of the name's text. Unlike the name's index, it does not depend on the order of interning.
    pub fn hash_of(&self, name: Name) -> u64 {
        self.hashes[name.0 as usize]
    }

    /// Iterates over all names and their strings, in interning order.
    pub fn iter(&self) -> impl Iterator<Item = (Name, &str)> {
        (0..)
            .take(self.ends.len())
            .map(|index| (Name(index), self.text(Name(index))))
    }

    /// Returns the number of interned strings.
    pub fn len(&self) -> usize {
        self.ends.len()
    }

    /// Always false, because the well-known names are always interned.
    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }
}

fn table_hash(text: &str) -> u64 {
    FxBuildHasher.hash_one(text.as_bytes())
}

/// Where a name's string is in [`Names::text`], given the offset at which each string ends.
#[inline]
fn span(ends: &[u32], name: Name) -> Range<usize> {
    let start = name.index().checked_sub(1).map_or(0, |previous| ends[previous]);
    start as usize..ends[name.index()] as usize
}
