//! Keeps the pod templates of the newest ReplicaSets while a dump is read, because their hashes indicate the cluster's
//! Kubernetes version.

use super::inference::REPLICA_SETS_EXAMINED;
use crate::wire::epoch::parse_timestamp;
use kubeloupe_core::hash::Template;
use kubeloupe_core::hash::internal::HASH_LABEL;
use kubeloupe_core::object::{Name, Names, ObjectMeta};
use serde_json::Value;

/// The creation time, template and `pod-template-hash` label of each ReplicaSet, newest first.
#[derive(Default)]
pub(super) struct TemplateSample(Vec<(Option<i64>, Template, Name)>);

impl TemplateSample {
    /// Returns the object's `pod-template-hash` label if the object belongs in the sample, that is, if it has the label
    /// and is among the newest so far.
    pub(super) fn hash_label_if_sampled(&self, names: &Names, meta: &ObjectMeta) -> Option<Name> {
        let (_, label) = meta
            .labels
            .iter()
            .find(|(key, _)| names.text(*key) == HASH_LABEL)?;
        self.is_new_enough(meta.creation_timestamp.map(|time| time.0))
            .then_some(*label)
    }

    /// Whether an unparsed YAML list item may belong in the sample.
    pub(super) fn may_belong_in_sample(&self, item_text: &str) -> bool {
        // kubectl prints the kind on the item's second line, and the text starts with the line `items:`.
        let may_be_replica_set = match item_text
            .lines()
            .nth(2)
            .and_then(|line| line.strip_prefix("  kind: "))
        {
            Some(kind) => kind.contains("ReplicaSet"),
            None => item_text.contains("template:") && item_text.contains(HASH_LABEL),
        };
        let creation_times = item_text.lines().filter_map(|line| {
            let text = line.trim_start().strip_prefix("creationTimestamp: ")?;
            parse_timestamp(text.trim_matches(['"', '\''])).ok()?
        });
        may_be_replica_set
            && creation_times
                .max()
                .is_none_or(|time| self.is_new_enough(Some(time)))
    }

    pub(super) fn add(&mut self, meta: &ObjectMeta, hash_label: Name, spec: &Value) {
        let creation_time = meta.creation_timestamp.map(|time| time.0);
        if let Ok(template) = Template::new(crate::wire::to_hashable_value(&spec["template"])) {
            let position = self
                .0
                .iter()
                .take_while(|(sampled_time, ..)| *sampled_time >= creation_time)
                .count();
            self.0.insert(position, (creation_time, template, hash_label));
            self.0.truncate(REPLICA_SETS_EXAMINED);
        }
    }

    /// Each template with its label, newest first.
    pub(super) fn templates<'a>(&'a self, names: &'a Names) -> impl Iterator<Item = (Template, &'a str)> {
        self.0
            .iter()
            .map(|(_, template, label)| (template.clone(), names.text(*label)))
    }

    fn is_new_enough(&self, creation_time: Option<i64>) -> bool {
        self.0
            .get(REPLICA_SETS_EXAMINED - 1)
            .is_none_or(|(oldest, ..)| creation_time > *oldest)
    }
}
