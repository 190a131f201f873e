//! Finds the words of a file that can name a Pod.

use serde_json::Value;

/// The top-level fields in which a Pod can be named.
const FIELDS: [&str; 3] = ["actions", "expect", "lesson"];

/// A run of the characters that a name or a reference can have.
pub(in crate::scenario) struct Word<'a> {
    pub text: &'a str,
    /// The path of its field.
    pub field: &'a str,
    /// The part of its string that precedes it.
    before: &'a str,
    /// The namespace that its command, its action or its step names.
    namespace: Option<&'a str>,
}

impl Word<'_> {
    /// Whether it is written as `NAMESPACE/name`, and whether its surroundings name that namespace.
    pub(in crate::scenario) fn evidence_for(&self, namespace: &str) -> [bool; 2] {
        let qualifier = self
            .before
            .strip_suffix('/')
            .and_then(|before| before.rsplit([' ', '`']).next());
        [qualifier == Some(namespace), self.namespace == Some(namespace)]
    }
}

fn namespace_flag(command: &str) -> Option<&str> {
    command
        .split([' ', '='])
        .skip_while(|&argument| argument != "-n" && argument != "--namespace")
        .nth(1)
}

type Rewriter<'r> = &'r mut dyn FnMut(&Word<'_>) -> Option<String>;

pub(in crate::scenario) fn is_reference(word: &str) -> bool {
    word.split_once('@')
        .is_some_and(|(workload, number)| !workload.is_empty() && number.parse::<u32>().is_ok())
}

/// A copy of the file in which each word is replaced with what `rewrite` returns for it, if anything.
pub(in crate::scenario) fn rewrite_words(file: &Value, rewrite: Rewriter<'_>) -> Value {
    let mut file = file.clone();
    for field in FIELDS {
        if let Some(value) = file.get_mut(field) {
            *value = rewrite_value(value, field, None, rewrite);
        }
    }
    file
}

fn rewrite_value(value: &Value, field: &str, namespace: Option<&str>, rewrite: Rewriter<'_>) -> Value {
    let command = [value, &value["kubectl"], &value["kubectl"][0]]
        .into_iter()
        .find_map(Value::as_str);
    let namespace = value["namespace"]
        .as_str()
        .or(command.and_then(namespace_flag))
        .or(namespace);
    match value {
        Value::String(string) => rewrite_string(string, field, namespace, rewrite).into(),
        Value::Array(items) => (0..)
            .zip(items)
            .map(|(index, item)| rewrite_value(item, &format!("{field}[{index}]"), namespace, rewrite))
            .collect(),
        Value::Object(fields) => fields
            .iter()
            .map(|(key, item)| {
                let item = rewrite_value(item, &format!("{field}.{key}"), namespace, rewrite);
                (rewrite_string(key, field, namespace, rewrite), item)
            })
            .collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
    }
}

fn rewrite_string(string: &str, field: &str, namespace: Option<&str>, rewrite: Rewriter<'_>) -> String {
    let is_separator = |character: char| !character.is_ascii_alphanumeric() && !"-.@".contains(character);
    let mut result = String::new();
    for piece in string.split_inclusive(is_separator) {
        let text = piece.trim_end_matches(|character: char| !character.is_ascii_alphanumeric());
        let replacement = rewrite(&Word {
            text,
            field,
            before: &result,
            namespace,
        });
        result.extend([replacement.as_deref().unwrap_or(text), &piece[text.len()..]]);
    }
    result
}
