//! Infers the Kubernetes version of a cluster from its objects.

use crate::catalogue::Lang;
use kubeloupe_core::hash::Template;
use kubeloupe_core::hash::analyse::{DEFAULT_MAX_COLLISION_COUNT, find_hash_sources};
use kubeloupe_core::hash::internal::Form;
use serde::Serialize;
use std::ops::RangeInclusive;

/// How many of the newest ReplicaSets are examined. Each is hashed once for every version.
pub(super) const REPLICA_SETS_EXAMINED: usize = 3;

/// A Kubernetes version that was inferred from a cluster's objects. The control plane may run a newer version.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct InferredVersion {
    /// The version that the objects indicate, such as `1.31`. The nearest supported version is simulated.
    pub kubernetes: String,
    /// The evidence: `kubeletVersion` or `pod-template-hash`.
    pub from: &'static str,
    /// The nearest supported minor version.
    #[serde(skip)]
    pub minor: u32,
}

const KUBELET_EVIDENCE: &str = "kubeletVersion";
const HASH_EVIDENCE: &str = "pod-template-hash";

impl InferredVersion {
    /// Infers the version from the minor version of the newest kubelet, and from the pod template and
    /// `pod-template-hash` label of each ReplicaSet, newest first.
    ///
    /// Both are lower bounds: a kubelet is never newer than the API server, and a ReplicaSet keeps its label across
    /// upgrades. The higher bound wins.
    pub(crate) fn from_evidence<'a>(
        kubelet_minor: Option<u32>,
        replica_sets: impl Iterator<Item = (Template, &'a str)>,
        supported: RangeInclusive<u32>,
    ) -> Option<Self> {
        // For each ReplicaSet, the oldest and newest minor version that hash its template to its label.
        let hash_minor_ranges = replica_sets
            .take(REPLICA_SETS_EXAMINED)
            .filter_map(|(template, label)| {
                let matching_versions =
                    find_hash_sources(&template, Form::Stored, label, DEFAULT_MAX_COLLISION_COUNT).ok()?;
                Some((matching_versions.last()?.minor, matching_versions.first()?.minor))
            });
        let ranges = Vec::from_iter(hash_minor_ranges);
        // Prefer a version that explains every label which the newest range overlaps.
        let shared_range = ranges.iter().max().map(|&(oldest, newest)| {
            let ends = ranges.iter().map(|range| range.1).filter(|end| *end >= oldest);
            (oldest, ends.fold(newest, u32::min))
        });
        let (minor, evidence) = match (kubelet_minor, shared_range) {
            (Some(kubelet_minor), Some((oldest_minor, _))) if oldest_minor > kubelet_minor => {
                (oldest_minor, HASH_EVIDENCE)
            }
            (Some(kubelet_minor), _) => (kubelet_minor, KUBELET_EVIDENCE),
            (None, Some((_, newest_minor))) => (newest_minor, HASH_EVIDENCE),
            (None, None) => return None,
        };
        Some(InferredVersion {
            kubernetes: format!("1.{minor}"),
            from: evidence,
            minor: minor.clamp(*supported.start(), *supported.end()),
        })
    }

    /// States the version and the evidence for it.
    pub fn describe(&self, lang: Lang) -> String {
        let sentence = if self.from == KUBELET_EVIDENCE {
            tr!(lang, versions_inferred_from_kubelet, version = self.kubernetes)
        } else {
            tr!(lang, versions_inferred_from_hash, version = self.kubernetes)
        };

        let simulated_version = format!("1.{}", self.minor);
        if simulated_version == self.kubernetes {
            sentence
        } else {
            tr!(
                lang,
                versions_nearest_supported,
                evidence = sentence,
                version = simulated_version
            )
        }
    }

    pub(crate) fn describe_with_override_hint(&self, lang: Lang) -> String {
        tr!(lang, versions_override_hint, evidence = self.describe(lang))
    }
}
