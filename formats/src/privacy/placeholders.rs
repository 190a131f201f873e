//! Placeholders such as `omitted-3`. They count the distinct private values, so they say nothing about them.

use crate::catalogue::Lang;
use kubeloupe_core::hash::Template;
use kubeloupe_core::hash::internal::{IntegerFormat, go_json};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const WORD: &str = "omitted";

#[derive(Default)]
pub(super) struct Placeholders {
    numbers: BTreeMap<String, u64>,
    last_number: u64,
    /// While it is set, a value that has no placeholder yet stays as it is.
    pub(super) is_closed: bool,
}

impl Placeholders {
    pub(super) fn reserve(&mut self, text: &str) {
        self.last_number = numbers_in(text).fold(self.last_number, u64::max);
    }

    /// Returns the `form` of the placeholder for `text`. A text that is such a form already stays as it is.
    pub(super) fn replace(&mut self, text: &str, form: &dyn Fn(&str) -> String) -> String {
        let write = |number| form(&format!("{WORD}-{number}"));
        if let Some(&number) = self.numbers.get(text) {
            return write(number);
        } else if self.is_closed
            || numbers_in(text)
                .next()
                .is_some_and(|number| write(number) == text)
        {
            return text.to_owned();
        }
        self.last_number += 1;
        self.numbers.insert(text.to_owned(), self.last_number);
        write(self.last_number)
    }
}

pub fn has_placeholder(text: &str) -> bool {
    numbers_in(text).next().is_some()
}

/// Puts a comment above YAML or shell text if it has a placeholder.
pub fn with_warning(text: String, lang: Lang) -> String {
    let comment = format!("# {}\n", tr!(lang, privacy_placeholders));
    if has_placeholder(&text) && !text.starts_with(&comment) {
        return comment + &text;
    }
    text
}

/// Whether a template has a placeholder, so that its hash is not the real one.
pub fn is_filtered(template: &Template) -> bool {
    has_placeholder(&go_json(template.value(), IntegerFormat::Exact))
}

/// The sentence that goes with the hash of such a template.
pub fn describe_filtered_hash(object: &str, lang: Lang) -> String {
    tr!(lang, privacy_hash_of_placeholders, object = object)
}

/// Adds the names of the fields in which `value` has placeholders, such as `env` and `annotations`.
pub fn omitted_fields(value: &Value, fields: &mut BTreeSet<String>) {
    add_fields(value, "", fields);
}

fn add_fields(value: &Value, field: &str, fields: &mut BTreeSet<String>) {
    match value {
        Value::String(text) if has_placeholder(text) => _ = fields.insert(field.to_owned()),
        Value::Array(items) => items.iter().for_each(|item| add_fields(item, field, fields)),
        Value::Object(entries) => {
            // The entries of these fields are the user's own.
            let is_collection = [
                "annotations",
                "binaryData",
                "data",
                "env",
                "httpHeaders",
                "options",
                "parameters",
                "volumeAttributes",
            ]
            .contains(&field);
            let operation = value["path"].as_str().filter(|_| value["op"].is_string());
            let patched = operation.and_then(|path| {
                let mut keys = path.rsplit('/');
                keys.find(|key| *key != "value" && key.chars().all(char::is_alphabetic))
            });
            for (key, entry) in entries {
                if has_placeholder(key) {
                    fields.insert(field.to_owned());
                } else {
                    add_fields(
                        entry,
                        patched.unwrap_or(if is_collection { field } else { key }),
                        fields,
                    );
                }
            }
        }
        _ => {}
    }
}

/// In base64, a `+` takes the place of the hyphen.
fn numbers_in(text: &str) -> impl Iterator<Item = u64> {
    text.split(WORD).skip(1).filter_map(|rest| {
        let rest = rest.strip_prefix(['-', '+'])?;
        let digits = rest.split(|character: char| !character.is_ascii_digit()).next()?;
        digits.parse::<u32>().ok().map(u64::from)
    })
}
