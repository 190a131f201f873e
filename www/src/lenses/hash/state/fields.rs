//! Lists the fields of a hashed text.

use kubeloupe_core::Set;
use kubeloupe_core::hash::analyse::{AnnotatedDump, Difference, Origin, Part};

/// Further fields appear only in the text.
const MAX_ROWS: usize = 600;

/// The indexes of the parts to list, and the number of those that exceed the limit.
///
/// A part is listed if it has changed or is a leaf. Unset leaves are listed only with `include_unset`.
pub fn field_rows(
    explained: &AnnotatedDump,
    changed: &Set<usize>,
    include_unset: bool,
) -> (Vec<usize>, usize) {
    let mut listed = (0..explained.parts.len()).filter(|index| {
        let part = &explained.parts[*index];
        changed.contains(index) || (part.is_leaf && (include_unset || part.origin != Origin::Zero))
    });
    (listed.by_ref().take(MAX_ROWS).collect(), listed.count())
}

/// The JSON path, or the Go path of a field that has none.
pub fn field_path<'p>(json: &'p str, go: &'p str) -> &'p str {
    if json.is_empty() { go } else { json }
}

/// The indexes of the parts that differ.
pub fn changed_parts(explained: &AnnotatedDump, differences: &[Difference]) -> Set<usize> {
    let paths: Set<&str> = differences
        .iter()
        .map(|difference| difference.go.as_str())
        .collect();
    (0..explained.parts.len())
        .filter(|&index| paths.contains(explained.parts[index].go.as_str()))
        .collect()
}

/// The text of a part, without its name and its Go type.
pub fn part_value<'e>(explained: &'e AnnotatedDump, part: &Part) -> &'e str {
    let text = &explained.text[part.start..part.end];
    let after_name = if part.go.ends_with(']') && !text.starts_with('(') {
        // A map entry starts with its key, and a list element has no name.
        let key = part
            .go
            .rsplit_once('[')
            .map_or("", |(_, key)| key.trim_end_matches(']'));
        text.strip_prefix(key)
            .and_then(|rest| rest.strip_prefix(':'))
            .unwrap_or(text)
    } else {
        text.split_once(':').map_or(text, |(_, rest)| rest)
    };
    match after_name.strip_prefix('(') {
        Some(rest) => rest.split_once(')').map_or(after_name, |(_, value)| value),
        None => after_name,
    }
}

#[cfg(test)]
mod tests {
    use super::super::HashedTemplate;
    use super::super::reader::sample_workloads;
    use super::*;

    #[test]
    fn rows_have_values_and_origins_and_omit_unset_fields() {
        let workloads = sample_workloads();
        let web = workloads
            .iter()
            .find(|workload| workload.object.name == "web")
            .unwrap();
        let explained = HashedTemplate::new(web, 37, None).unwrap().explained;
        let (rows, omitted) = field_rows(&explained, &Set::default(), false);
        assert_eq!(omitted, 0);
        let row = |field: &str| {
            let part = rows
                .iter()
                .map(|&index| &explained.parts[index])
                .find(|part| part.field == field)?;
            Some((part_value(&explained, part), part.origin))
        };
        assert_eq!(row("metadata.labels[app]"), Some(("web", Origin::Given)));
        assert_eq!(row("spec.containers[0].name"), Some(("web", Origin::Given)));
        assert_eq!(row("spec.restartPolicy"), Some(("Always", Origin::Default)));
        assert_eq!(
            row("spec.terminationGracePeriodSeconds"),
            Some(("30", Origin::Default))
        );
        assert_eq!(row("spec.nodeName"), None);
        assert!(field_rows(&explained, &Set::default(), true).0.len() > 2 * rows.len());
    }

    #[test]
    fn value_is_the_end_of_its_part() {
        for workload in &sample_workloads() {
            let explained = HashedTemplate::new(workload, 37, None).unwrap().explained;
            for part in &explained.parts {
                assert!(
                    explained.text[..part.end].ends_with(part_value(&explained, part)),
                    "{part:?}"
                );
            }
        }
    }
}
