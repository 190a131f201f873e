//! Shows the fields that a patch changes, as lines of YAML that start with `+`, `-` or a space.

use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::{Value, json};

/// The fields of a constraint, in the order of the Kubernetes documentation.
const FIELDS: [&str; 8] = [
    "maxSkew",
    "minDomains",
    "topologyKey",
    "whenUnsatisfiable",
    "nodeAffinityPolicy",
    "nodeTaintsPolicy",
    "matchLabelKeys",
    "labelSelector",
];

pub(super) fn number(field: &str, old: usize, new: usize) -> [String; 2] {
    [format!("- {field}: {old}"), format!("+ {field}: {new}")]
}

/// Names the object whose fields follow.
pub(super) fn heading(object: &ObjectRef) -> String {
    format!("  # {} {}", object.kind, object.name)
}

/// These fields, each line after `sign`.
pub(super) fn lines(sign: char, fields: &Value) -> Vec<String> {
    Vec::from_iter(
        crate::yaml::to_yaml(fields)
            .lines()
            .map(|line| format!("{sign} {line}")),
    )
}

/// The spread constraints that differ. A constraint keeps its position, and new ones come last.
pub(super) fn constraints(old: &[Value], new: &[Value]) -> Vec<String> {
    let mut lines = Vec::new();
    for (index, new) in new
        .iter()
        .enumerate()
        .filter(|(index, new)| old.get(*index) != Some(new))
    {
        let old = old.get(index).unwrap_or(&Value::Null);
        for field in FIELDS {
            let versions = match old[field] == new[field] {
                true => vec![(' ', &new[field])],
                false => vec![('-', &old[field]), ('+', &new[field])],
            };
            for (sign, value) in versions.into_iter().filter(|version| !version.1.is_null()) {
                let text = crate::yaml::to_yaml(&json!({ field: value }));
                let dash = if field == FIELDS[0] { '-' } else { ' ' };
                lines.extend(text.lines().map(|line| format!("{sign} {dash} {line}")));
            }
        }
    }
    if !lines.is_empty() {
        lines.insert(
            0,
            format!(
                "{} topologySpreadConstraints:",
                if old.is_empty() { '+' } else { ' ' }
            ),
        );
    }
    lines
}
