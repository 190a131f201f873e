use super::HashedTemplate;
use kubeloupe_core::hash::analyse::{Difference, compare};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The second side of a comparison.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum CompareWith {
    /// The workload with this index, in the same Kubernetes version.
    #[serde(rename = "entry")]
    Workload(usize),
    /// The same workload in this minor version.
    #[serde(rename = "minor")]
    Version(u32),
}

impl CompareWith {
    /// The value of its `<option>`.
    pub fn key(self) -> String {
        match self {
            CompareWith::Workload(index) => format!("entry {index}"),
            CompareWith::Version(minor) => format!("minor {minor}"),
        }
    }

    pub fn from_key(key: &str) -> Option<Self> {
        match key.split_once(' ')? {
            ("entry", index) => index.parse().ok().map(CompareWith::Workload),
            (_, minor) => minor.parse().ok().map(CompareWith::Version),
        }
    }
}

/// Two hashed templates and the differences of their hashed texts. It is immutable, and compared by address.
#[derive(Debug)]
pub struct Comparison {
    /// The selected template.
    pub first: Rc<HashedTemplate>,
    pub second: Rc<HashedTemplate>,
    pub differences: Vec<Difference>,
    pub verdict: Verdict,
}

impl PartialEq for Comparison {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// Equal templates with the same hash.
    Same,
    /// Different templates with the same hash.
    Collision,
    /// Semantically equal templates with different hashes. The change triggers no rollout.
    Equivalent,
    /// Different templates with different hashes.
    Different,
    /// One template has the same hash in two Kubernetes versions.
    VersionsAgree,
    VersionsDiffer,
}

impl Comparison {
    pub fn new(first: Rc<HashedTemplate>, second: Rc<HashedTemplate>) -> Self {
        let same_version = first.result.minor == second.result.minor;
        let is_equal = same_version.then(|| first.prepared.equals_ignoring_hash(&second.prepared));
        let verdict = match (first.result.hash == second.result.hash, is_equal) {
            (true, Some(true)) => Verdict::Same,
            (true, Some(false)) => Verdict::Collision,
            (false, Some(true)) => Verdict::Equivalent,
            (false, Some(false)) => Verdict::Different,
            (true, None) => Verdict::VersionsAgree,
            (false, None) => Verdict::VersionsDiffer,
        };
        Comparison {
            differences: compare(&first.explained, &second.explained),
            first,
            second,
            verdict,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::reader::sample_workloads;
    use super::*;

    #[test]
    fn two_spellings_of_a_quantity_are_equivalent() {
        let workloads = sample_workloads();
        let hashed = |name: &str| {
            let workload = workloads
                .iter()
                .find(|workload| workload.object.name == name)
                .unwrap();
            Rc::new(HashedTemplate::new(workload, 37, None).unwrap())
        };
        let comparison = Comparison::new(hashed("web"), hashed("web-1e9"));
        assert_eq!(comparison.verdict, Verdict::Equivalent);
        let fields: Vec<_> = comparison
            .differences
            .iter()
            .map(|difference| &difference.field)
            .collect();
        assert_eq!(
            fields,
            [
                "spec.containers[0].resources.limits[memory]",
                "spec.containers[0].resources.requests[memory]"
            ]
        );
        assert_eq!(
            Comparison::new(hashed("web"), hashed("web")).verdict,
            Verdict::Same
        );
        assert_eq!(
            Comparison::new(hashed("web"), hashed("nginx")).verdict,
            Verdict::Different
        );
    }

    #[test]
    fn versions_are_compared_by_their_hashed_text() {
        let workloads = sample_workloads();
        let hashed = |minor| Rc::new(HashedTemplate::new(&workloads[0], minor, None).unwrap());
        assert_eq!(
            Comparison::new(hashed(37), hashed(30)).verdict,
            Verdict::VersionsDiffer
        );
        let same = Comparison::new(hashed(20), hashed(21));
        assert_eq!(
            (same.verdict, same.differences),
            (Verdict::VersionsAgree, Vec::new())
        );
    }
}
