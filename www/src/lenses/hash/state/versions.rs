use super::{HashedTemplate, VersionHash, Workload};
use kubeloupe_core::hash::HashError;
use kubeloupe_core::hash::analyse::{AnnotatedDump, Difference, compare};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use std::rc::Rc;

/// Consecutive Kubernetes versions with the same hash and label.
#[derive(Debug)]
pub struct VersionRange {
    /// The newest comes first. There is at least one.
    pub versions: Vec<VersionHash>,
    /// The differences from the next older range, which is the first side.
    pub changes: Vec<Difference>,
}

impl VersionRange {
    pub fn newest(&self) -> &VersionHash {
        &self.versions[0]
    }

    pub fn oldest_minor(&self) -> u32 {
        self.versions.last().map_or(0, |version| version.minor)
    }

    pub fn contains(&self, minor: u32) -> bool {
        (self.oldest_minor()..=self.newest().minor).contains(&minor)
    }

    /// The minor versions whose API defaults were not recorded.
    pub fn unverified_minors(&self) -> impl Iterator<Item = u32> {
        self.versions
            .iter()
            .filter(|version| !version.is_verified)
            .map(|version| version.minor)
    }
}

/// A workload's hash in every Kubernetes version. It is computed one version at a time.
#[derive(Debug)]
pub struct VersionTable {
    pub workload: Rc<Workload>,
    pub collision_count: Option<i32>,
    /// The newest comes first.
    pub ranges: Vec<VersionRange>,
    /// The hashed text of the version that was added last.
    last_text: Option<AnnotatedDump>,
}

impl VersionTable {
    pub fn new(workload: Rc<Workload>, collision_count: Option<i32>) -> Self {
        VersionTable {
            workload,
            collision_count,
            ranges: Vec::new(),
            last_text: None,
        }
    }

    /// Adds the next older version. Returns whether the table is complete.
    pub fn advance(&mut self) -> Result<bool, HashError> {
        let minor = self
            .ranges
            .last()
            .map_or(NEWEST_MINOR, |range| range.oldest_minor() - 1);
        let HashedTemplate {
            explained, result, ..
        } = HashedTemplate::new(&self.workload, minor, self.collision_count)?;
        match self.ranges.last_mut() {
            Some(range) if range.newest().hash == result.hash && range.newest().label == result.label => {
                range.versions.push(result);
            }
            newer => {
                if let (Some(range), Some(newer_text)) = (newer, &self.last_text) {
                    range.changes = compare(&explained, newer_text);
                }
                self.ranges.push(VersionRange {
                    versions: vec![result],
                    changes: Vec::new(),
                });
            }
        }
        self.last_text = Some(explained);
        Ok(minor == OLDEST_MINOR)
    }

    /// The nearest older version with another hash, or else the nearest newer one.
    pub fn nearest_different(&self, minor: u32) -> Option<u32> {
        let index = self.ranges.iter().position(|range| range.contains(minor))?;
        let older = self.ranges.get(index + 1).map(|range| range.newest().minor);
        older.or_else(|| Some(self.ranges[index.checked_sub(1)?].oldest_minor()))
    }
}

#[cfg(test)]
mod tests {
    use super::super::reader::sample_workloads;
    use super::*;

    fn ranges(workload: &Rc<Workload>) -> Vec<VersionRange> {
        let mut table = VersionTable::new(workload.clone(), None);
        while !table.advance().unwrap() {}
        table.ranges
    }

    #[test]
    fn versions_with_one_hash_form_a_range_that_lists_its_changes() {
        let ranges = ranges(&sample_workloads()[0]);
        let count: u32 = ranges.iter().map(|range| range.versions.len() as u32).sum();
        assert_eq!(count, NEWEST_MINOR - OLDEST_MINOR + 1);
        let name = |minor| {
            let range = ranges.iter().find(|range| range.contains(minor)).unwrap();
            range.newest().name.clone().unwrap()
        };
        // The results of `kubectl create deployment nginx --image=nginx` in real clusters.
        assert_eq!(name(17), "nginx-86c57db685");
        assert_eq!(name(20), "nginx-6799fc88d8");
        assert_eq!(name(32), "nginx-5869d7778c");
        let (oldest, newer) = ranges.split_last().unwrap();
        assert!(oldest.changes.is_empty());
        for range in newer {
            assert!(!range.changes.is_empty(), "{}", range.newest().minor);
        }
        // The sample is a manifest, and the defaults of some versions were not recorded.
        assert!(
            ranges
                .iter()
                .any(|range| range.unverified_minors().next().is_some())
        );
    }

    #[test]
    fn stateful_set_is_hashed_by_its_revision_data() {
        let workloads = sample_workloads();
        let ranges = ranges(
            workloads
                .iter()
                .find(|workload| workload.object.kind == "StatefulSet")
                .unwrap(),
        );
        // HS-21: from 1.34, the zero creation time is no longer written.
        let range = ranges.iter().find(|range| range.oldest_minor() == 34).unwrap();
        assert_eq!(range.changes.len(), 1);
        assert_eq!(range.changes[0].field, "metadata.creationTimestamp");
        assert_ne!(range.newest().name, ranges.last().unwrap().newest().name);
    }
}
