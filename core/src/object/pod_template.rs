use super::{List, Name, Names, PodFacts};
use alloc::collections::BTreeMap;
use alloc::string::ToString;
use alloc::sync::Arc;
use core::fmt;
use serde_json::Value;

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

/// The JSON of whole templates, by their `content` and `hash_state`. It can contain environment values, so it is neither
/// interned nor printed.
#[derive(Clone, Default)]
pub(super) struct TemplateTexts(BTreeMap<(u128, u32), Arc<str>>);

impl fmt::Debug for TemplateTexts {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("TemplateTexts").finish_non_exhaustive()
    }
}

impl Names {
    /// The whole template, without its `pod-template-hash` label. It is known for the Deployments and ReplicaSets of a
    /// scenario that is not a snapshot, and after a patch.
    #[doc(hidden)]
    pub fn template_json(&self, template: &PodTemplate) -> Option<Value> {
        serde_json::from_str(self.template_text(template)?).ok()
    }

    pub(crate) fn template_text(&self, template: &PodTemplate) -> Option<&Arc<str>> {
        self.templates.0.get(&(template.content, template.hash_state))
    }

    /// Records the value that [`Names::template_json`] returns.
    #[doc(hidden)]
    pub fn set_template_json(&mut self, template: &PodTemplate, json: &Value) {
        let key = (template.content, template.hash_state);
        // Equal templates can be written differently. Keep the first form.
        if self.templates.0.get(&key).is_none() {
            self.templates.0.insert(key, json.to_string().into());
        }
    }

    /// The JSON text of every template that [`Names::template_json`] knows.
    #[doc(hidden)]
    pub fn template_texts(&self) -> impl Iterator<Item = &str> {
        self.templates.0.iter().map(|(_, text)| &**text)
    }
}
