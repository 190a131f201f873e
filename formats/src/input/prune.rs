//! Empties large collections that are never read, before the YAML parser spends time on them.

/// Substrings of the fields that controllers read besides [`kept_keys`], in a pod template or else in a pod. A
/// collection that contains one of these strings is not pruned.
pub(crate) fn markers(collection: &str, is_template: bool) -> &'static [&'static str] {
    match (collection, is_template) {
        (_, true) => &["configMap", "secret", "host", "securityContext"],
        ("containers" | "initContainers", false) => &["KeyRef", "configMapRef", "secretRef"],
        ("projected", false) => &["secret"],
        _ => &[],
    }
}

/// The keys that are read in a list of containers or of their statuses. They apply at every depth, except that
/// `ports` and `resources` are kept whole.
pub(crate) fn kept_keys(list: &str, is_template: bool) -> Option<&'static [&'static str]> {
    const STATUS_KEYS: [&str; 12] = [
        "name",
        "started",
        "ready",
        "restartCount",
        "state",
        "lastState",
        "waiting",
        "terminated",
        "reason",
        "exitCode",
        "signal",
        "finishedAt",
    ];
    match list {
        "containers" | "initContainers" => Some(&["name", "ports", "resources", "restartPolicy"]),
        _ if is_template => None,
        // Only an init container's status needs `name` and `started`.
        "containerStatuses" => Some(&STATUS_KEYS[2..]),
        "initContainerStatuses" => Some(&STATUS_KEYS),
        _ => None,
    }
}

/// Replaces the block collection under each of `keys` with `[]` or `{}`, unless it contains one of its [`markers`].
/// Lists keep their [`kept_keys`]. Line numbers stay the same.
pub(super) fn prune(text: &str, keys: &[&str]) -> String {
    let mut pruned = String::with_capacity(text.len());
    let mut lines = Lines::new(text);
    // The end of what has been copied or dropped.
    let mut processed_end = 0;
    // The column of the last key whose value starts on a later line.
    let mut parent_column = 0;
    // The column of the enclosing `template` key.
    let mut template_column = None;
    let mut children = Vec::new();
    while let Some(line) = lines.next_if(|_| true) {
        let (column, content) = line.after_dashes();
        let Some(key) = content.strip_suffix(':').filter(|key| is_plain_key(key)) else {
            // Skip the lines that may continue this line's value, because they could be inside a string.
            let continuation_indent = match (has_key(content), line.is_item()) {
                (true, _) => column + 1,
                (false, true) => line.indent + 1,
                (false, false) => line.indent.min(parent_column + 1),
            };
            while lines.next_if(|next| next.indent >= continuation_indent).is_some() {}
            continue;
        };
        parent_column = column;
        template_column = template_column
            .filter(|template_column| *template_column < column)
            .or((key == "template").then_some(column));
        let is_child = |next: &Line<'_>| next.indent > column || next.indent == column && next.is_item();
        let Some(first_child) = lines.next.filter(|next| keys.contains(&key) && is_child(next)) else {
            continue;
        };
        if !first_child.is_item() && !has_key(first_child.content) {
            continue;
        }
        let kept_keys = kept_keys(key, template_column.is_some()).filter(|_| first_child.is_item());
        let mut last_line = line;
        children.clear();
        while let Some(child) = lines.next_if(is_child) {
            last_line = child;
            children.extend(kept_keys.map(|_| child));
        }
        // Stop pruning if a quote is still open. kubectl lets a quoted string continue at any indentation, so the
        // collection may not have ended.
        let collection = &text[line.end..last_line.end];
        if may_end_in_string(collection) {
            break;
        }
        if markers(key, template_column.is_some())
            .iter()
            .any(|marker| collection.contains(marker))
        {
            continue;
        }
        pruned.push_str(&text[processed_end..line.end]);
        let line_number = match kept_keys {
            Some(kept_keys) => copy_kept_lines(&mut pruned, line.number, &children, kept_keys),
            None => {
                pruned.push_str(if first_child.is_item() { " []" } else { " {}" });
                line.number
            }
        };
        pruned.extend(std::iter::repeat_n('\n', last_line.number - line_number));
        processed_end = last_line.end;
    }
    pruned.push_str(&text[processed_end..]);
    pruned
}

/// Appends the lines of a block list, without the fields whose keys are not in `kept_keys`. `pruned` ends on line
/// `line_number`. Returns the line on which it then ends.
fn copy_kept_lines(
    pruned: &mut String,
    mut line_number: usize,
    lines: &[Line<'_>],
    kept_keys: &[&str],
) -> usize {
    // The column of the key whose value may continue, and whether that value is copied.
    let mut open_value: Option<(usize, bool)> = None;
    for line in lines {
        let continues =
            |&(column, _): &(usize, bool)| line.indent > column || line.indent == column && line.is_item();
        let copied = match open_value.filter(continues) {
            Some((_, true)) => line.content,
            Some((_, false)) => continue,
            None => {
                let (column, content) = line.after_dashes();
                match content.split_once(':').filter(|(key, _)| is_plain_key(key)) {
                    Some((key, value)) if kept_keys.contains(&key) && value != " {}" => {
                        open_value = (!value.is_empty() || matches!(key, "ports" | "resources"))
                            .then_some((column, true));
                        line.content
                    }
                    Some(_) => {
                        open_value = Some((column, false));
                        line.content[..column - line.indent].trim_ascii_end()
                    }
                    // Any other syntax, such as a flow mapping, is copied whole.
                    None => {
                        open_value = Some((line.indent, true));
                        line.content
                    }
                }
            }
        };
        if !copied.is_empty() {
            pruned.extend(std::iter::repeat_n('\n', line.number - line_number));
            pruned.extend(std::iter::repeat_n(' ', line.indent));
            pruned.push_str(copied);
            line_number = line.number;
        }
    }
    line_number
}

/// A line that is neither blank nor a comment.
#[derive(Clone, Copy)]
struct Line<'t> {
    number: usize,
    indent: usize,
    /// The line's text, without leading and trailing whitespace.
    content: &'t str,
    /// The offset after the content.
    end: usize,
}

impl<'t> Line<'t> {
    #[inline]
    fn is_item(&self) -> bool {
        self.content.starts_with("- ") || self.content == "-"
    }

    /// The column and text after the dashes of list items.
    #[inline]
    fn after_dashes(&self) -> (usize, &'t str) {
        let mut content = self.content;
        while let Some(rest) = content.strip_prefix("- ") {
            content = rest.trim_ascii_start();
        }
        (self.indent + self.content.len() - content.len(), content)
    }
}

/// The lines with content.
struct Lines<'t> {
    text: &'t str,
    next: Option<Line<'t>>,
    /// The offset and number of the line after `next`.
    offset: usize,
    number: usize,
}

impl<'t> Lines<'t> {
    fn new(text: &'t str) -> Self {
        let mut lines = Lines {
            text,
            next: None,
            offset: 0,
            number: 0,
        };
        lines.advance();
        lines
    }

    #[inline]
    fn next_if(&mut self, accept: impl FnOnce(&Line<'t>) -> bool) -> Option<Line<'t>> {
        let line = self.next.filter(accept)?;
        self.advance();
        Some(line)
    }

    fn advance(&mut self) {
        self.next = None;
        while self.next.is_none() && self.offset < self.text.len() {
            let rest = &self.text[self.offset..];
            let length = memchr::memchr(b'\n', rest.as_bytes()).unwrap_or(rest.len());
            let line = rest[..length].trim_ascii_end();
            let content = line.trim_ascii_start();
            if !matches!(content.as_bytes(), [] | [b'#', ..]) {
                self.next = Some(Line {
                    number: self.number,
                    indent: line.len() - content.len(),
                    content,
                    end: self.offset + line.len(),
                });
            }
            self.offset += length + 1;
            self.number += 1;
        }
    }
}

/// Whether either kind of quote occurs an odd number of times.
fn may_end_in_string(text: &str) -> bool {
    let bytes = text.as_bytes();
    let double_quotes = memchr::memchr_iter(b'"', bytes).filter(|&offset| !bytes[..offset].ends_with(b"\\"));
    double_quotes.count() % 2 == 1 || memchr::memchr_iter(b'\'', bytes).count() % 2 == 1
}

fn is_plain_key(key: &str) -> bool {
    key.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

fn has_key(content: &str) -> bool {
    super::pasted::may_be_yaml(content.as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn block_collections_are_emptied() {
        for (text, expected) in [
            (
                "a:\n  x:\n  - b: 1\n\n    c: 2\n  d: 3\n",
                "a:\n  x: []\n\n\n\n  d: 3\n",
            ),
            (
                "- x:\r\n    b: |\r\n      c\r\n  d: 3\r\n",
                "- x: {}\n\n\r\n  d: 3\r\n",
            ),
            ("- a: 1\n  x:\n    - b\n- c", "- a: 1\n  x: []\n\n- c"),
        ] {
            assert_eq!(prune(text, &["x"]), expected);
        }
    }

    #[test]
    fn container_lists_of_a_pod_keep_the_fields_that_are_read() {
        for (text, expected) in [
            (
                "containers:\n- env:\n  - name: A\n  name: a\n- name: b\n  image: c\nd: 1",
                "containers:\n-\n\n  name: a\n- name: b\n\nd: 1",
            ),
            (
                "containerStatuses:\n- state:\n    waiting:\n      message: |\n        reason: a\n      reason: b\n",
                "containerStatuses:\n- state:\n    waiting:\n\n\n      reason: b\n",
            ),
            (
                "containers:\n- {image: a,\n  name: b}\n",
                "containers:\n- {image: a,\n  name: b}\n",
            ),
            (
                "template:\n  containers:\n  - name: a\n    image: b\n",
                "template:\n  containers:\n  - name: a\n\n",
            ),
        ] {
            assert_eq!(prune(text, &["containers", "containerStatuses"]), expected);
        }
    }

    #[test]
    fn strings_and_other_values_are_kept() {
        for text in [
            "a: |\n  x:\n  - b\n",
            "- |\n  x:\n  - b\n",
            "a: 'b\n  x:\n  - c'\n",
            "a:\n  'b\n  x:\n  - c'\n",
            "a:\n  |\n  x:\n  - c\n",
            "a: [\n  {x:\n    b: c}]\n",
            "a:\n  x:\n  - b: \"c\n  d: e\"\n",
            "a:\n  x:\n  - b: 'c\n  d: e'\n",
            "x:\n  text\n",
            "template:\n  spec:\n    x:\n    - secretRef: {name: a}\n",
            "x:\ny: 1\n",
            "- x:\n- y\n",
        ] {
            assert_eq!(prune(text, &["x"]), text);
        }
    }
}
