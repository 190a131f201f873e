use super::{HashError, Shape, TemplateLimit, Value};
use alloc::sync::Arc;

/// The maximum number of JSON values in a template. A pod with a hundred containers has about ten thousand.
pub const MAX_VALUES: usize = 200_000;
/// The maximum total size of a template's keys and strings. The API server stores no object larger than 1.5 MiB.
pub const MAX_TEXT_BYTES: usize = 4 << 20;
/// The maximum nesting depth of maps and lists.
pub const MAX_DEPTH: usize = 64;

/// The unprocessed JSON of a `PodTemplateSpec`. Clones share one allocation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Template(Arc<Value>);

impl Template {
    /// Wraps a JSON object with the fields `metadata` and `spec`.
    ///
    /// # Errors
    /// Returns an error if the value is not a map, or exceeds a size limit.
    pub fn new(value: Value) -> Result<Template, HashError> {
        if value.shape() != Shape::Map {
            return Err(HashError::NotATemplate(value.shape()));
        }
        let mut budget = Budget {
            values: MAX_VALUES,
            text_bytes: MAX_TEXT_BYTES,
        };
        budget.spend(&value, MAX_DEPTH).map_err(HashError::Limit)?;
        Ok(Template(Arc::new(value)))
    }
}

#[doc(hidden)]
impl Template {
    pub fn value(&self) -> &Value {
        &self.0
    }

    /// Returns the labels that have string values, sorted by key.
    pub fn labels(&self) -> impl Iterator<Item = (&str, &str)> {
        self.metadata_strings("labels")
    }

    /// Returns the annotations that have string values, sorted by key.
    pub fn annotations(&self) -> impl Iterator<Item = (&str, &str)> {
        self.metadata_strings("annotations")
    }

    fn metadata_strings(&self, field: &str) -> impl Iterator<Item = (&str, &str)> {
        let entries = self.0.at(&["metadata", field]).map_or(&[][..], Value::entries);
        entries
            .iter()
            .filter_map(|(name, value)| Some((&**name, value.as_text()?)))
    }

    /// Returns a copy with the `pod-template-hash` label set, as in a ReplicaSet (HS-7).
    #[must_use]
    pub fn with_hash_label(&self, hash: &str) -> Template {
        let mut value = Value::clone(&self.0);
        let root = value.as_map_mut();
        let labels = root.map_mut("metadata").map_mut("labels");
        labels.set(super::HASH_LABEL, Value::text(hash));
        Template(Arc::new(value))
    }

    /// Returns a copy without the `pod-template-hash` label (DF-29).
    #[must_use]
    pub fn without_hash_label(&self) -> Template {
        if self.0.at(&["metadata", "labels", super::HASH_LABEL]).is_none() {
            return self.clone();
        }
        let mut value = Value::clone(&self.0);
        super::normalise::drop_hash_label(&mut value);
        Template(Arc::new(value))
    }

    /// Returns a copy with `change` applied, for example to set another image.
    ///
    /// # Errors
    /// Returns the same errors as [`Template::new`].
    pub fn with_change(&self, change: impl FnOnce(&mut Value)) -> Result<Template, HashError> {
        let mut value = Value::clone(&self.0);
        change(&mut value);
        Template::new(value)
    }
}

/// The remaining allowance under the size limits.
struct Budget {
    values: usize,
    text_bytes: usize,
}

impl Budget {
    fn spend(&mut self, value: &Value, remaining_depth: usize) -> Result<(), TemplateLimit> {
        self.values = self.values.checked_sub(1).ok_or(TemplateLimit::Values)?;
        let remaining_depth = match value {
            Value::List(_) | Value::Map(_) => remaining_depth.checked_sub(1).ok_or(TemplateLimit::Depth)?,
            _ => remaining_depth,
        };
        match value {
            Value::Null | Value::Bool(_) | Value::Int(_) => Ok(()),
            Value::Number(text) | Value::Text(text) => self.spend_text(text),
            Value::List(elements) => elements
                .iter()
                .try_for_each(|element| self.spend(element, remaining_depth)),
            Value::Map(entries) => entries.iter().try_for_each(|(name, value)| {
                self.spend_text(name)?;
                self.spend(value, remaining_depth)
            }),
        }
    }

    fn spend_text(&mut self, text: &str) -> Result<(), TemplateLimit> {
        self.text_bytes = self
            .text_bytes
            .checked_sub(text.len())
            .ok_or(TemplateLimit::TextBytes)?;
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::string::String;
    use alloc::vec;

    #[test]
    fn every_limit_is_checked() {
        let with_spec = |value| Value::from(vec![("spec".into(), value)]);
        let exceeded_limit = |value| match Template::new(with_spec(value)) {
            Err(HashError::Limit(limit)) => Some(limit),
            _ => None,
        };
        assert_eq!(
            exceeded_limit(Value::List(vec![Value::Null; MAX_VALUES - 2])),
            None
        );
        assert_eq!(
            exceeded_limit(Value::List(vec![Value::Null; MAX_VALUES - 1])),
            Some(TemplateLimit::Values)
        );
        let text = |bytes| Value::Text(String::from_utf8(vec![b'a'; bytes]).unwrap().into());
        assert_eq!(exceeded_limit(text(MAX_TEXT_BYTES - 4)), None);
        assert_eq!(
            exceeded_limit(text(MAX_TEXT_BYTES - 3)),
            Some(TemplateLimit::TextBytes)
        );
        let nested = |depth| (0..depth).fold(Value::Null, |inner, _| Value::List(vec![inner]));
        assert_eq!(exceeded_limit(nested(MAX_DEPTH - 1)), None);
        assert_eq!(exceeded_limit(nested(MAX_DEPTH)), Some(TemplateLimit::Depth));
        assert_eq!(
            Template::new(Value::List(vec![])),
            Err(HashError::NotATemplate(Shape::List))
        );
    }

    #[test]
    fn hash_label_can_be_added_and_removed() {
        let template = Template::new(Value::from(vec![])).unwrap();
        let labelled = template.with_hash_label("abc");
        assert_eq!(
            labelled.labels().collect::<vec::Vec<_>>(),
            [("pod-template-hash", "abc")]
        );
        assert_eq!(labelled.without_hash_label().labels().count(), 0);
    }
}
