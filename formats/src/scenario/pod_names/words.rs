//! Finds the words of a file that can name a Pod.

use serde_json::Value;

/// The top-level fields in which a Pod can be named.
const FIELDS: [&str; 3] = ["actions", "expect", "lesson"];

/// A run of the characters that a name or a reference can have.
pub(super) struct Word<'a> {
    pub text: &'a str,
    /// The path of its field.
    pub field: &'a str,
    /// The whole string of which it is a part, and the part of that before it.
    string: &'a str,
    before: &'a str,
    /// The field `namespace` beside its own.
    namespace: &'a Value,
}

impl Word<'_> {
    /// Whether the file puts it in this namespace: as `NAMESPACE/name`, with a field, or with kubectl's flag.
    pub(super) fn is_in_namespace(&self, namespace: &str) -> bool {
        let arguments = Vec::from_iter(self.string.split([' ', '=']));
        self.namespace == namespace
            || self.before.ends_with(&format!(" {namespace}/"))
            || arguments
                .windows(2)
                .any(|pair| matches!(pair[0], "-n" | "--namespace") && pair[1] == namespace)
    }
}

type Rewriter<'r> = &'r mut dyn FnMut(&Word<'_>) -> Option<String>;

pub(super) fn is_reference(word: &str) -> bool {
    word.split_once('@')
        .is_some_and(|(workload, number)| !workload.is_empty() && number.parse::<u32>().is_ok())
}

/// A copy of the file in which each word is replaced with what `rewrite` returns for it, if anything.
pub(super) fn rewrite_words(file: &Value, rewrite: Rewriter<'_>) -> Value {
    let mut file = file.clone();
    for field in FIELDS {
        if let Some(value) = file.get_mut(field) {
            *value = rewrite_value(value, field, &Value::Null, rewrite);
        }
    }
    file
}

fn rewrite_value(value: &Value, field: &str, namespace: &Value, rewrite: Rewriter<'_>) -> Value {
    match value {
        Value::String(string) => rewrite_string(string, field, namespace, rewrite).into(),
        Value::Array(items) => (0..)
            .zip(items)
            .map(|(index, item)| rewrite_value(item, &format!("{field}[{index}]"), namespace, rewrite))
            .collect(),
        Value::Object(fields) => fields
            .iter()
            .map(|(key, item)| {
                let item = rewrite_value(item, &format!("{field}.{key}"), &value["namespace"], rewrite);
                (rewrite_string(key, field, namespace, rewrite), item)
            })
            .collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
    }
}

fn rewrite_string(string: &str, field: &str, namespace: &Value, rewrite: Rewriter<'_>) -> String {
    let is_separator = |character: char| !character.is_ascii_alphanumeric() && !"-.@".contains(character);
    let mut result = String::new();
    for piece in string.split_inclusive(is_separator) {
        let text = piece.trim_end_matches(|character: char| !character.is_ascii_alphanumeric());
        let replacement = rewrite(&Word {
            text,
            field,
            string,
            before: &result,
            namespace,
        });
        result.extend([replacement.as_deref().unwrap_or(text), &piece[text.len()..]]);
    }
    result
}
