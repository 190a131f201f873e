//! The text that an author publishes as it is. What it states is no longer private.
//!
//! A figure's `kubectl set env deploy/web LOG=debug` must change nothing if its files have that value already, and its
//! patches must find the keys that they name.

use serde_json::Value;

/// What can stand between a key and its value, in a command, YAML or JSON.
const SEPARATORS: [char; 10] = [' ', '\t', '\n', ':', '=', '"', '\'', ',', '[', '-'];

#[derive(Default)]
pub(super) struct OwnText(String);

impl OwnText {
    pub(super) fn add(&mut self, value: &Value) {
        match value {
            Value::Array(items) => items.iter().for_each(|item| self.add(item)),
            Value::Object(fields) => {
                for (key, value) in fields {
                    self.0.extend([key, "\n"]);
                    self.add(value);
                }
            }
            // A JSONPath and a JSON pointer escape the keys of annotations.
            Value::String(text) => self
                .0
                .extend([&text.replace("\\.", ".").replace("~1", "/"), "\n"]),
            _ => self.0.extend([&value.to_string(), "\n"]),
        }
    }

    pub(super) fn mentions(&self, key: &str) -> bool {
        self.0.match_indices(key).any(|(start, _)| {
            !self.0[..start].ends_with(is_in_word) && !self.0[start + key.len()..].starts_with(is_in_word)
        })
    }

    /// Whether it has the value directly after its label, as in `LOG=debug` or `{name: LOG, value: debug}`.
    pub(super) fn states(&self, label: &str, value: &str) -> bool {
        !label.is_empty()
            && !value.is_empty()
            && self.0.match_indices(value).any(|(start, _)| {
                let (before, after) = (&self.0[..start], &self.0[start + value.len()..]);
                let key = before.trim_end_matches(SEPARATORS);
                let name = key
                    .strip_suffix("value")
                    .map(|name| name.trim_end_matches(SEPARATORS));
                let is_label = |text: &str| {
                    text.strip_suffix(label)
                        .is_some_and(|rest| !rest.ends_with(is_in_word))
                };
                key.len() < before.len()
                    && (is_label(key) || name.is_some_and(is_label))
                    && after.starts_with([' ', '\n', '"', '\'', ',', ']', '}', ';'])
            })
    }
}

fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}
