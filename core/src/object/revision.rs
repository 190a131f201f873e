//! ControllerRevisions and their owners: StatefulSets and DaemonSets.

use super::{LabelSelector, List, Name};
use alloc::sync::Arc;

/// The fields of a StatefulSet or DaemonSet that determine its revision history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RevisionOwnerFacts {
    pub spec: RevisionOwnerSpec,
    pub status: RevisionOwnerStatus,
}

/// `spec` of a StatefulSet or DaemonSet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RevisionOwnerSpec {
    /// Used only for a StatefulSet. Defaults to 1.
    pub replicas: i32,
    pub selector: Arc<LabelSelector>,
    /// `template.metadata.labels`, sorted lexically by key.
    pub template_labels: List<(Name, Name)>,
    /// The exact `data` bytes of a ControllerRevision for the current template (HS-19).
    pub data: Arc<str>,
    /// The FNV-1a state after hashing the template. A DaemonSet appends its `collisionCount` to it (HS-13).
    pub hash_state: u32,
    /// `revisionHistoryLimit`. Defaults to 10.
    pub history_limit: i32,
    /// Whether the update strategy is `OnDelete`.
    pub on_delete: bool,
}

/// `status` of a StatefulSet or DaemonSet. For a DaemonSet, only `collision_count` is used.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RevisionOwnerStatus {
    pub observed_generation: i64,
    pub current_revision: Name,
    pub update_revision: Name,
    pub collision_count: Option<i32>,
}

/// The fields of a ControllerRevision that the controllers read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RevisionFacts {
    /// The exact bytes of `data`.
    pub data: Arc<str>,
    /// `data` as it would be if its template had the API server's defaults filled in. `None` if `data` is not a
    /// template patch (HS-24).
    pub rebuilt: Option<Arc<str>>,
    /// `revision`.
    pub number: i64,
}
