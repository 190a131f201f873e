//! Finds the Kubernetes versions that can have produced a `pod-template-hash` label (HS-11).

use super::Workload;
use kubeloupe_core::hash::analyse::{DEFAULT_MAX_COLLISION_COUNT, find_hash_sources};
use kubeloupe_core::hash::internal::Form;
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use std::rc::Rc;

/// Bounds the search, because a status can hold any `collisionCount`.
const MAX_COLLISION_COUNT: i32 = 1_000;

/// The versions and collision counts that produce a label from a workload's template.
#[derive(Debug)]
pub struct LabelMatch {
    pub workload: Rc<Workload>,
    pub label: String,
    /// The minor versions for each `collisionCount`, in ascending order of the count.
    pub by_count: Vec<(Option<i32>, Vec<u32>)>,
    /// The largest `collisionCount` that was tried.
    pub max_count: i32,
}

/// A template that cannot be decoded matches no version.
pub fn match_label(workload: &Rc<Workload>, label: &str) -> LabelMatch {
    let object = &workload.object;
    let max_count =
        DEFAULT_MAX_COLLISION_COUNT.max(object.collision_count.unwrap_or(0).min(MAX_COLLISION_COUNT));
    // The controller that wrote a label hashed the stored template, even if this copy lacks defaults.
    let form = if object.hash_label.is_some() {
        Form::Stored
    } else {
        object.form
    };
    let mut by_count: Vec<(Option<i32>, Vec<u32>)> = Vec::new();
    for source in find_hash_sources(&workload.template, form, label, max_count).unwrap_or_default() {
        match by_count.binary_search_by_key(&source.collision_count, |(count, _)| *count) {
            Ok(index) => by_count[index].1.push(source.minor),
            Err(index) => by_count.insert(index, (source.collision_count, vec![source.minor])),
        }
    }
    LabelMatch {
        workload: workload.clone(),
        label: label.to_owned(),
        by_count,
        max_count,
    }
}

/// The matches of all ReplicaSets' labels.
#[derive(Debug)]
pub struct LabelMatches {
    /// In the order of the workloads.
    pub matches: Vec<LabelMatch>,
    /// The minor versions that produce the most labels.
    pub best_minors: Vec<u32>,
    /// The number of labels that each of these produces.
    pub matched: usize,
    /// The number of labels that no version produces.
    pub unmatched: usize,
}

impl LabelMatches {
    pub fn new(matches: Vec<LabelMatch>) -> Self {
        let labels_of = |minor: &u32| {
            let produces =
                |found: &&LabelMatch| found.by_count.iter().any(|(_, minors)| minors.contains(minor));
            matches.iter().filter(produces).count()
        };
        let minors = OLDEST_MINOR..=NEWEST_MINOR;
        let matched = minors.clone().map(|minor| labels_of(&minor)).max().unwrap_or(0);
        LabelMatches {
            best_minors: minors
                .filter(|minor| matched > 0 && labels_of(minor) == matched)
                .collect(),
            matched,
            unmatched: matches.iter().filter(|found| found.by_count.is_empty()).count(),
            matches,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::reader::sample_workloads;
    use super::*;

    #[test]
    fn sample_labels_identify_their_versions() {
        let own_label =
            |workload: &Rc<Workload>| Some(match_label(workload, workload.object.hash_label.as_ref()?));
        let all = LabelMatches::new(sample_workloads().iter().filter_map(own_label).collect());
        let by_count = |label: &str| {
            &all.matches
                .iter()
                .find(|found| found.label == label)
                .unwrap()
                .by_count
        };
        assert_eq!(by_count("6799fc88d8"), &[(None, vec![22, 21, 20, 19])]);
        assert_eq!(by_count("5869d7778c"), &[(None, vec![33, 32])]);
        assert_eq!(by_count("5dbdb99998"), &[(Some(1), vec![33, 32])]);
        assert_eq!((all.best_minors, all.unmatched), (vec![32, 33], 1));
    }

    #[test]
    fn label_can_be_matched_against_a_manifest() {
        let manifest = &sample_workloads()[0];
        assert_eq!(
            match_label(manifest, "6799fc88d8").by_count,
            [(None, vec![22, 21, 20, 19])]
        );
        assert_eq!(match_label(manifest, "5555555555").by_count, []);
    }
}
