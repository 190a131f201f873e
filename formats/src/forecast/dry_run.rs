//! The objects that `kubectl apply --prune --dry-run` would prune.

use super::SelectionError;
use super::manifest::ManifestEntry;
use crate::input::Source;

/// What `kubectl apply` prints after the name of an object.
const APPLY_OPERATIONS: [&str; 5] = [
    "pruned",
    "created",
    "configured",
    "unchanged",
    "serverside-applied",
];

/// Returns the pruned objects in file order, or `None` if `source` is not the output of `kubectl apply`.
pub(super) fn read_pruned_objects(source: Source<'_>) -> Option<Result<Vec<ManifestEntry>, SelectionError>> {
    let text = source.text().ok()?;
    text.lines().find_map(parse_line)?;
    // kubectl stops before it prunes if anything fails, so the output does not show what a later run would prune.
    let is_error = |line: &&str| {
        ["error:", "Error from server", "The "]
            .iter()
            .any(|prefix| line.starts_with(prefix))
    };
    if let Some(line) = text.lines().find(is_error) {
        return Some(Err(SelectionError::DryRunFailed {
            source: source.name.to_owned(),
            message: line.to_owned(),
        }));
    }
    let pruned_lines = text
        .lines()
        .filter_map(parse_line)
        .filter(|(.., operation)| *operation == "pruned");
    let entries = pruned_lines.map(|(kind, name, _)| {
        let (kind, group) = kind.split_once('.').unwrap_or((kind, ""));
        ManifestEntry {
            group: group.to_owned(),
            kind: kind.to_owned(),
            name: name.to_owned(),
            ..ManifestEntry::default()
        }
    });
    Some(Ok(entries.collect()))
}

/// Splits `KIND[.GROUP]/NAME OPERATION`, which may be followed by a suffix such as `(server dry run)`.
fn parse_line(line: &str) -> Option<(&str, &str, &str)> {
    let mut words = line.trim_end().split(' ');
    let ((kind, name), operation) = (words.next()?.split_once('/')?, words.next()?);
    let is_kind = kind
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b".-".contains(&byte));
    (is_kind && !name.ends_with(':') && APPLY_OPERATIONS.contains(&operation))
        .then_some((kind, name, operation))
}
