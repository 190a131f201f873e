//! Groups node selectors into pools, which are sets of Nodes with the same labels.

use super::demand::{Level, Term};
use crate::manifest::diff::items;
use crate::scenario::application::namespaces::text;
use kubeloupe_core::controllers::internal::matches_requirement;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The labels that a kubelet sets unless a Node has other values.
const PLATFORM: [(&str, &str); 2] = [("kubernetes.io/arch", "amd64"), ("kubernetes.io/os", "linux")];

#[derive(Clone, Default)]
pub(super) struct Pool {
    /// The requirements on each label.
    requirements: BTreeMap<String, Vec<Value>>,
}

impl Pool {
    /// The pool of the Nodes that `zones` provides.
    pub(super) fn general() -> Self {
        let requirements = PLATFORM.map(|(key, value)| {
            (
                key.to_owned(),
                vec![json!({ "operator": "In", "values": [value] })],
            )
        });
        Pool {
            requirements: requirements.into(),
        }
    }

    /// Adds the term's requirements, unless they contradict the pool's. Returns whether they do not.
    pub(super) fn admit(&mut self, term: &Term) -> bool {
        let mut changed = Pool::default();
        for requirement in term.at(Level::Pool) {
            let key = text(&requirement["key"]);
            let known = || self.requirements.get(key).cloned().unwrap_or_default();
            let list = changed.requirements.entry(key.into()).or_insert_with(known);
            list.extend((!list.contains(requirement)).then(|| requirement.clone()));
        }
        let is_possible = changed
            .requirements
            .keys()
            .all(|key| changed.solve(key).is_some());
        if is_possible {
            self.requirements.extend(changed.requirements);
        }
        is_possible
    }

    pub(super) fn constrains(&self, key: &str) -> bool {
        self.requirements.contains_key(key)
    }

    /// The value that a label must be given, if any.
    pub(super) fn label(&self, key: &str) -> Option<String> {
        self.solve(key)?.filter(|value| !PLATFORM.contains(&(key, value)))
    }

    /// A value that meets all requirements on a label, where `Some(None)` means that the label is absent.
    fn solve(&self, key: &str) -> Option<Option<String>> {
        let requirements = self.requirements.get(key)?;
        let usual = PLATFORM
            .iter()
            .find(|label| label.0 == key)
            .map(|label| label.1.to_owned());
        let named = requirements
            .iter()
            .flat_map(|requirement| items(&requirement["values"]))
            .map(text);
        // These satisfy `Gt` and `Lt`.
        let neighbours = named.clone().filter_map(|value| value.parse::<i64>().ok());
        let neighbours = neighbours.flat_map(|bound| [bound.saturating_add(1), bound.saturating_sub(1)]);
        let values = named
            .map(String::from)
            .chain(neighbours.map(|number| number.to_string()))
            .chain(["true".into()]);
        let mut candidates = [usual].into_iter().chain(values.map(Some));
        candidates.find(|value| {
            requirements
                .iter()
                .all(|requirement| matches_requirement(value.as_deref(), requirement))
        })
    }
}
