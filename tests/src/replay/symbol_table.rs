//! Maps the symbolic UIDs and resource versions of a recording to the simulated values.

use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// A one-to-one mapping between the symbols of a recording (`u1`, `r1`) and simulated UIDs and resource versions.
///
/// A symbol is bound to a value when the two are first compared.
#[derive(Default, Debug)]
pub struct SymbolTable {
    uids: Bindings,
    versions: Bindings,
}

#[derive(Default, Debug)]
struct Bindings {
    /// The simulated value of each symbol.
    value_by_symbol: BTreeMap<String, String>,
    /// The symbol of each simulated value.
    symbol_by_value: BTreeMap<String, String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum SymbolKind {
    Uid,
    ResourceVersion,
}

/// Returns the kind of symbol that a field with this name can contain.
fn symbol_kind(key: &str) -> Option<SymbolKind> {
    match key {
        "uid" | "controller-uid" | "batch.kubernetes.io/controller-uid" => Some(SymbolKind::Uid),
        "resourceVersion" => Some(SymbolKind::ResourceVersion),
        _ => None,
    }
}

fn is_symbol(kind: SymbolKind, text: &str) -> bool {
    let prefix = if kind == SymbolKind::Uid { 'u' } else { 'r' };
    text.strip_prefix(prefix)
        .is_some_and(|number| !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()))
}

impl SymbolTable {
    /// Returns the simulated UID for a symbol. An unbound symbol is a UID that a client invented, and gets a placeholder.
    pub fn resolve_uid(&mut self, symbol: &str) -> String {
        self.resolve_symbol(SymbolKind::Uid, symbol)
    }

    /// Returns the simulated resourceVersion for a symbol, or a placeholder if it is unbound.
    pub fn resolve_version(&mut self, symbol: &str) -> String {
        self.resolve_symbol(SymbolKind::ResourceVersion, symbol)
    }

    /// Returns the symbol bound to a simulated UID.
    pub fn symbol_of_uid(&self, actual: &str) -> Option<&str> {
        self.uids.symbol_by_value.get(actual).map(String::as_str)
    }

    /// Binds `symbol` to the UID `actual`. Fails if either is already bound differently.
    pub fn bind_uid(&mut self, symbol: &str, actual: &str) -> Result<(), String> {
        self.bind_or_check(SymbolKind::Uid, symbol, actual)
    }

    /// Binds `symbol` to the resourceVersion `actual`. Fails if either is already bound differently.
    pub fn bind_version(&mut self, symbol: &str, actual: &str) -> Result<(), String> {
        self.bind_or_check(SymbolKind::ResourceVersion, symbol, actual)
    }

    /// Converts a recorded request to the one to send: removes the response fields and resolves the symbols.
    pub fn resolve_request(&mut self, recorded: &Value) -> Value {
        let mut request = recorded.clone();
        if let Value::Object(fields) = &mut request {
            for response_field in ["code", "status", "watch", "result"] {
                fields.remove(response_field);
            }
        }
        self.resolve(&request)
    }

    /// Replaces the symbols in a recorded value with the simulated values.
    pub fn resolve(&mut self, recorded: &Value) -> Value {
        match recorded {
            Value::Array(items) => items.iter().map(|item| self.resolve(item)).collect(),
            Value::Object(fields) => {
                let mut resolved = Map::new();
                for (key, value) in fields {
                    let value = match (symbol_kind(key), value) {
                        (Some(kind), Value::String(text)) if is_symbol(kind, text) => {
                            Value::String(self.resolve_symbol(kind, text))
                        }
                        _ => self.resolve(value),
                    };
                    resolved.insert(key.clone(), value);
                }
                Value::Object(resolved)
            }
            _ => recorded.clone(),
        }
    }

    /// Compares a simulated value with the recorded one, binding new symbols. A recorded `deletionTimestamp: true`
    /// matches any time.
    pub fn compare(&mut self, label: &str, recorded: &Value, actual: &Value) -> Result<(), String> {
        self.compare_at("", recorded, actual)
            .map_err(|difference| format!("{label}{difference}\n  recorded {recorded}\n  simulated {actual}"))
    }

    fn compare_at(&mut self, path: &str, recorded: &Value, actual: &Value) -> Result<(), String> {
        match (recorded, actual) {
            (Value::Object(recorded), Value::Object(actual)) => {
                if let Some(extra_key) = actual.keys().find(|key| !recorded.contains_key(*key)) {
                    return Err(format!("{path}.{extra_key}: not recorded"));
                }
                for (key, recorded) in recorded {
                    let path = format!("{path}.{key}");
                    let actual = actual.get(key).ok_or_else(|| format!("{path}: missing"))?;
                    self.compare_field(&path, key, recorded, actual)?;
                }
                Ok(())
            }
            (Value::Array(recorded), Value::Array(actual)) => {
                if recorded.len() != actual.len() {
                    return Err(format!(
                        "{path}: {} recorded, {} simulated",
                        recorded.len(),
                        actual.len()
                    ));
                }
                for (index, (recorded, actual)) in recorded.iter().zip(actual).enumerate() {
                    self.compare_at(&format!("{path}[{index}]"), recorded, actual)?;
                }
                Ok(())
            }
            _ if recorded == actual => Ok(()),
            _ => Err(format!("{path}: {recorded} recorded, {actual} simulated")),
        }
    }

    fn compare_field(
        &mut self,
        path: &str,
        key: &str,
        recorded: &Value,
        actual: &Value,
    ) -> Result<(), String> {
        match (symbol_kind(key), recorded, actual) {
            (Some(kind), Value::String(symbol), Value::String(actual)) if is_symbol(kind, symbol) => self
                .bind_or_check(kind, symbol, actual)
                .map_err(|error| format!("{path}: {error}")),
            _ if key == "deletionTimestamp" && *recorded == Value::Bool(true) && !actual.is_null() => Ok(()),
            _ => self.compare_at(path, recorded, actual),
        }
    }

    fn bindings(&mut self, kind: SymbolKind) -> &mut Bindings {
        match kind {
            SymbolKind::Uid => &mut self.uids,
            SymbolKind::ResourceVersion => &mut self.versions,
        }
    }

    fn resolve_symbol(&mut self, kind: SymbolKind, symbol: &str) -> String {
        let bindings = self.bindings(kind);
        if let Some(actual) = bindings.value_by_symbol.get(symbol) {
            return actual.clone();
        }
        let placeholder = match kind {
            SymbolKind::Uid => format!("00000000-0000-4000-8000-invented-{symbol}"),
            // Count down from the maximum, which simulated versions never reach.
            SymbolKind::ResourceVersion => (u64::MAX - 1 - bindings.value_by_symbol.len() as u64).to_string(),
        };
        bindings.bind(symbol, &placeholder);
        placeholder
    }

    fn bind_or_check(&mut self, kind: SymbolKind, symbol: &str, actual: &str) -> Result<(), String> {
        let bindings = self.bindings(kind);
        match (
            bindings.value_by_symbol.get(symbol),
            bindings.symbol_by_value.get(actual),
        ) {
            (None, None) => {
                bindings.bind(symbol, actual);
                Ok(())
            }
            (Some(bound_value), _) if bound_value == actual => Ok(()),
            (Some(bound_value), _) => Err(format!(
                "{symbol} recorded, which is {bound_value}; {actual} simulated"
            )),
            (None, Some(other_symbol)) => Err(format!(
                "{symbol} recorded; {actual} simulated, which is {other_symbol}"
            )),
        }
    }
}

impl Bindings {
    fn bind(&mut self, symbol: &str, actual: &str) {
        self.value_by_symbol.insert(symbol.to_owned(), actual.to_owned());
        self.symbol_by_value.insert(actual.to_owned(), symbol.to_owned());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn symbols_are_bound_one_to_one() {
        let mut symbols = SymbolTable::default();
        let recorded = json!({ "uid": "u1", "resourceVersion": "r1", "deletionTimestamp": true });
        let actual = json!({ "uid": "x", "resourceVersion": "7", "deletionTimestamp": "2026" });
        assert_eq!(symbols.compare("", &recorded, &actual), Ok(()));
        assert_eq!(
            symbols.resolve(&json!([{ "uid": "u1" }])),
            json!([{ "uid": "x" }])
        );
        assert_eq!(symbols.symbol_of_uid("x"), Some("u1"));
        for (symbol, actual) in [("u1", "y"), ("u2", "x")] {
            assert!(
                symbols
                    .compare("", &json!({ "uid": symbol }), &json!({ "uid": actual }))
                    .is_err()
            );
        }
        let placeholder = symbols.resolve_uid("u9");
        assert!(symbols.bind_uid("u9", &placeholder).is_ok());
        assert!(symbols.bind_uid("u8", &placeholder).is_err());
    }

    #[test]
    fn compare_rejects_different_values() {
        let mut symbols = SymbolTable::default();
        for (recorded, actual) in [
            (json!({ "a": 1 }), json!({})),
            (json!({}), json!({ "a": 1 })),
            (json!([1]), json!([1, 2])),
            (json!({ "a": [{ "b": "x" }] }), json!({ "a": [{ "b": "y" }] })),
        ] {
            assert!(
                symbols.compare("", &recorded, &actual).is_err(),
                "{recorded} {actual}"
            );
        }
    }
}
