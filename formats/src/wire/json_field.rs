use super::{WireError, WireProblem};
use kubeloupe_core::object::{Name, Names};
use serde_json::{Map, Value};

/// A JSON value and its field path, which is used in errors.
#[derive(Clone)]
pub(super) struct JsonField<'a> {
    pub(super) value: &'a Value,
    path: String,
}

const NULL: &Value = &Value::Null;

impl<'a> JsonField<'a> {
    pub(super) fn new(value: &'a Value, path: &str) -> Self {
        JsonField {
            value,
            path: path.to_owned(),
        }
    }

    /// A field of this object. An absent field is `null`.
    pub(super) fn get(&self, name: &str) -> JsonField<'a> {
        let value = self.value.get(name).unwrap_or(NULL);
        JsonField::child(&self.path, name, value)
    }

    /// Every field of every workload passes here, and `concat` and `format!` are slow in WebAssembly.
    fn child(parent_path: &str, name: &str, value: &'a Value) -> JsonField<'a> {
        let mut path = String::with_capacity(parent_path.len() + 1 + name.len());
        if !parent_path.is_empty() {
            path.push_str(parent_path);
            path.push('.');
        }
        path.push_str(name);
        JsonField { value, path }
    }

    /// A field of this object, or `None` if it is absent. An explicit `null` is `Some`.
    pub(super) fn get_if_present(&self, name: &str) -> Option<JsonField<'a>> {
        self.value.get(name).map(|_| self.get(name))
    }

    pub(super) fn is_null(&self) -> bool {
        self.value.is_null()
    }

    pub(super) fn error(&self, problem: WireProblem) -> WireError {
        WireError {
            field: self.path.clone(),
            problem,
        }
    }

    fn type_error(&self, expected_type: &'static str) -> WireError {
        self.error(WireProblem::Expected(expected_type))
    }

    /// A string, or `None` for `null`.
    pub(super) fn text(&self) -> Result<Option<&'a str>, WireError> {
        match self.value {
            Value::Null => Ok(None),
            Value::String(text) => Ok(Some(text)),
            _ => Err(self.type_error("a string")),
        }
    }

    /// An interned string. `null` is the empty string.
    pub(super) fn interned_text(&self, names: &mut Names) -> Result<Name, WireError> {
        Ok(self.text()?.map_or(Name::EMPTY, |text| names.intern(text)))
    }

    /// `true` or `false`, or `None` for `null`.
    pub(super) fn boolean(&self) -> Result<Option<bool>, WireError> {
        match self.value {
            Value::Null => Ok(None),
            Value::Bool(value) => Ok(Some(*value)),
            _ => Err(self.type_error("true or false")),
        }
    }

    /// An integer, or `None` for `null`.
    pub(super) fn integer(&self) -> Result<Option<i64>, WireError> {
        match self.value {
            Value::Null => Ok(None),
            value => value
                .as_i64()
                .map(Some)
                .ok_or_else(|| self.type_error("an integer")),
        }
    }

    /// A resourceVersion. A non-numeric one becomes `u64::MAX`, which matches no object.
    pub(super) fn resource_version(&self) -> Result<Option<u64>, WireError> {
        Ok(self
            .text()?
            .filter(|text| !text.is_empty())
            .map(|text| text.parse().unwrap_or(u64::MAX)))
    }

    /// The elements of a list; `null` has none.
    pub(super) fn elements(&self) -> Result<impl Iterator<Item = JsonField<'a>> + use<'a>, WireError> {
        let elements = match self.value {
            Value::Null => &[],
            Value::Array(elements) => elements.as_slice(),
            _ => return Err(self.type_error("a list")),
        };
        let path = self.path.clone();
        let element = move |(index, value)| JsonField {
            value,
            path: format!("{path}[{index}]"),
        };
        Ok(elements.iter().enumerate().map(element))
    }

    /// The entries of a mapping; `null` has none.
    pub(super) fn entries(
        &self,
    ) -> Result<impl Iterator<Item = (&'a str, JsonField<'a>)> + use<'a>, WireError> {
        let entries = match self.value {
            Value::Null => None,
            Value::Object(entries) => Some(entries),
            _ => return Err(self.type_error("a mapping")),
        };
        let path = self.path.clone();
        let pairs = entries.into_iter().flat_map(Map::iter);
        Ok(pairs.map(move |(key, value)| (key.as_str(), JsonField::child(&path, key, value))))
    }
}
