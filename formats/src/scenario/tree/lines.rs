//! Parses the lines of `tree`.

use crate::error::Problem;
use crate::error::{MAX_TREE_DEPTH, MAX_TREE_LINES};

/// A mistake, and the index of its line in `tree`.
pub(super) type LineError = (usize, Problem);

const TAB_WIDTH: usize = 8;
/// The marks whose value names another object.
pub(super) const OBJECT_MARKS: [&str; 3] = ["owner", "uses", "manages"];

/// One line: `Kind/name`, and any marks.
pub(super) struct Line<'t> {
    /// The index of the line in `tree`, which also has empty lines and comments.
    pub number: usize,
    /// As it is typed, until the kinds are resolved.
    pub kind: String,
    pub name: &'t str,
    /// The index of the line below which it is indented.
    pub parent: Option<usize>,
    /// Each `key=value`. The value of a bare word is empty.
    pub marks: Vec<(&'t str, &'t str)>,
}

pub(super) fn parse(tree: &str) -> Result<Vec<Line<'_>>, LineError> {
    // The indentation and the index of each line that can still get dependents.
    let (mut lines, mut open) = (Vec::new(), Vec::<(usize, usize)>::new());
    for (number, text) in tree.lines().enumerate() {
        let (indent, text) = split_indentation(text);
        let mut words = text.split_whitespace().take_while(|word| !word.starts_with('#'));
        let Some(first) = words.next() else {
            continue;
        };
        let mut closed_indent = None;
        while let Some((other, _)) = open.pop_if(|(other, _)| *other >= indent) {
            closed_indent = Some(other);
        }
        if closed_indent.is_some_and(|other| other != indent) {
            return Err((number, Problem::TreeIndentation));
        }
        if lines.len() == MAX_TREE_LINES || open.len() == MAX_TREE_DEPTH {
            return Err((number, Problem::TreeTooLarge));
        }
        let (kind, name) = split_object(first.strip_suffix(':').unwrap_or(first))
            .ok_or_else(|| (number, Problem::TreeLine(first.into())))?;
        lines.push(Line {
            number,
            kind: kind.into(),
            name,
            parent: open.last().map(|parent| parent.1),
            marks: words
                .map(|word| word.split_once('=').unwrap_or((word, "")))
                .collect(),
        });
        open.push((indent, lines.len() - 1));
    }
    Ok(lines)
}

/// The column at which a line's text starts, and that text. Bullets and the branches of a drawn tree are indentation.
fn split_indentation(line: &str) -> (usize, &str) {
    let is_indentation =
        |c: char| c.is_whitespace() || "-*+|`•".contains(c) || ('\u{2500}'..='\u{257f}').contains(&c);
    let text = line.trim_start_matches(is_indentation);
    let column = line[..line.len() - text.len()]
        .chars()
        .fold(0, |column, c| match c {
            '\t' => (column / TAB_WIDTH + 1) * TAB_WIDTH,
            '\u{3000}' => column + 2,
            _ => column + 1,
        });
    (column, text)
}

/// Splits `Kind/name`, if both parts are valid. The kind can have a group.
pub(super) fn split_object(text: &str) -> Option<(&str, &str)> {
    let (kind, name) = text.split_once('/')?;
    let is_kind = kind.starts_with(|c: char| c.is_ascii_alphabetic())
        && (kind.bytes())
            .all(|c| c.is_ascii_alphanumeric() || kind.contains('.') && matches!(c, b'.' | b'-'));
    let is_name = name
        .bytes()
        .all(|c| matches!(c, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.' | b':'));
    (is_kind && is_name && (1..=253).contains(&name.len())).then_some((kind, name))
}
