use super::{List, Name, PodFacts};

/// A summary of a workload's `spec.template`. Container specs are stored only as hashes, so environment values cannot
/// leak from it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PodTemplate {
    /// `metadata.labels`, sorted lexically by key.
    pub labels: List<(Name, Name)>,
    /// `metadata.finalizers`.
    pub finalizers: List<Name>,
    /// The initial `spec` and `status` fields of a pod that is created from the template.
    pub pod: PodFacts,
    /// A digest of all other fields. Semantically equal templates have the same digest (HS-6).
    pub content: u128,
    /// The FNV-1a state after hashing the template without its `pod-template-hash` label. The hash for any
    /// `collisionCount` can be computed from it (HS-3).
    pub hash_state: u32,
}

#[doc(hidden)]
impl PodTemplate {
    /// Whether the templates are equal apart from `ignored_label` (upstream: `EqualIgnoreHash`, HS-6).
    pub fn equals_ignoring(&self, other: &PodTemplate, ignored_label: Name) -> bool {
        let compared_labels = |template: &'_ PodTemplate| {
            let remaining_labels = template
                .labels
                .iter()
                .filter(|(key, _)| *key != ignored_label)
                .copied();
            remaining_labels.collect::<List<(Name, Name)>>()
        };
        self.content == other.content
            && self.finalizers == other.finalizers
            && compared_labels(self) == compared_labels(other)
    }
}
