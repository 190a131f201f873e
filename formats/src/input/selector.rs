//! Label selectors in the syntax of `kubectl --selector`.

use serde_json::json;

const SYMBOLS: [&str; 9] = ["!=", "==", "!", "=", ",", "(", ")", "<", ">"];

/// Label keys, each with the requirement that it must meet.
pub struct Selector<'t>(Vec<(&'t str, Requirement<'t>)>);

enum Requirement<'t> {
    Exists,
    DoesNotExist,
    In(Vec<&'t str>),
    NotIn(Vec<&'t str>),
    GreaterThan(i64),
    LessThan(i64),
}

impl<'t> Selector<'t> {
    /// Parses a selector; an empty one matches everything. The error is the column, from 1, of the first invalid token.
    pub fn parse(text: &'t str) -> Result<Self, usize> {
        let mut parser = Parser {
            rest: text.trim_start(),
        };
        parser
            .selector()
            .ok_or_else(|| text[..text.len() - parser.rest.len()].chars().count() + 1)
    }

    /// The selector as the `matchExpressions` of a manifest.
    pub(crate) fn to_json(&self) -> serde_json::Value {
        let expressions = self.0.iter().map(|(key, requirement)| {
            let (operator, values) = match requirement {
                Requirement::Exists => ("Exists", json!([])),
                Requirement::DoesNotExist => ("DoesNotExist", json!([])),
                Requirement::In(values) => ("In", values.iter().copied().collect()),
                Requirement::NotIn(values) => ("NotIn", values.iter().copied().collect()),
                Requirement::GreaterThan(bound) => ("Gt", json!([bound.to_string()])),
                Requirement::LessThan(bound) => ("Lt", json!([bound.to_string()])),
            };
            json!({ "key": key, "operator": operator, "values": values })
        });
        json!({ "matchExpressions": serde_json::Value::from_iter(expressions) })
    }

    /// Whether an object meets every requirement. `label_value` returns the value of the object's label with a given key.
    pub fn matches<'l>(&self, label_value: impl Fn(&str) -> Option<&'l str>) -> bool {
        self.0.iter().all(|(key, requirement)| {
            let value = label_value(key);
            let number = || value?.parse::<i64>().ok();
            match requirement {
                Requirement::Exists => value.is_some(),
                Requirement::DoesNotExist => value.is_none(),
                Requirement::In(values) => value.is_some_and(|value| values.contains(&value)),
                Requirement::NotIn(values) => value.is_none_or(|value| !values.contains(&value)),
                Requirement::GreaterThan(bound) => number().is_some_and(|number| number > *bound),
                Requirement::LessThan(bound) => number().is_some_and(|number| number < *bound),
            }
        })
    }
}

/// After a failure, `rest` starts at the invalid token.
struct Parser<'t> {
    rest: &'t str,
}

impl<'t> Parser<'t> {
    fn selector(&mut self) -> Option<Selector<'t>> {
        if self.rest.is_empty() {
            return Some(Selector(Vec::new()));
        }
        let mut requirements = vec![self.requirement()?];
        while self.eat(",") {
            requirements.push(self.requirement()?);
        }
        self.rest.is_empty().then_some(Selector(requirements))
    }

    fn requirement(&mut self) -> Option<(&'t str, Requirement<'t>)> {
        let negated = self.eat("!");
        let key = self.take_token_if(is_label_key)?;
        let requirement = if negated {
            Requirement::DoesNotExist
        } else if self.eat("=") || self.eat("==") {
            Requirement::In(vec![self.value()])
        } else if self.eat("!=") {
            Requirement::NotIn(vec![self.value()])
        } else if self.eat("in") {
            Requirement::In(self.values()?)
        } else if self.eat("notin") {
            Requirement::NotIn(self.values()?)
        } else if self.eat(">") {
            Requirement::GreaterThan(self.number()?)
        } else if self.eat("<") {
            Requirement::LessThan(self.number()?)
        } else {
            Requirement::Exists
        };
        Some((key, requirement))
    }

    /// A label value, which may be empty.
    fn value(&mut self) -> &'t str {
        self.take_token_if(is_label_value).unwrap_or_default()
    }

    fn values(&mut self) -> Option<Vec<&'t str>> {
        self.take_token_if(|token| token == "(")?;
        let mut values = vec![self.value()];
        while self.eat(",") {
            values.push(self.value());
        }
        self.eat(")").then_some(values)
    }

    fn number(&mut self) -> Option<i64> {
        self.take_token_if(|token| is_label_value(token) && token.parse::<i64>().is_ok())?
            .parse()
            .ok()
    }

    fn eat(&mut self, expected: &str) -> bool {
        self.take_token_if(|token| token == expected).is_some()
    }

    fn take_token_if(&mut self, accept: impl Fn(&str) -> bool) -> Option<&'t str> {
        let symbol = SYMBOLS.iter().find(|symbol| self.rest.starts_with(**symbol));
        let end = symbol.map(|symbol| symbol.len()).or_else(|| {
            self.rest
                .find(|c: char| c.is_whitespace() || "!=,()<>".contains(c))
        });
        let (token, rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
        accept(token).then(|| {
            self.rest = rest.trim_start();
            token
        })
    }
}

fn is_label_key(text: &str) -> bool {
    let Some((prefix, name)) = text.split_once('/') else {
        return is_label_value(text);
    };
    prefix.len() <= 253
        && !prefix.contains(|c: char| c.is_ascii_uppercase())
        && prefix.split('.').all(|part| is_alphanumeric_with(part, "-"))
        && is_label_value(name)
}

/// Whether `text` is a valid non-empty label value. The part of a label key after its prefix has the same syntax.
fn is_label_value(text: &str) -> bool {
    text.len() <= 63 && is_alphanumeric_with(text, "-_.")
}

/// Whether `text` is alphanumeric, with the characters of `punctuation` allowed except at the ends.
fn is_alphanumeric_with(text: &str, punctuation: &str) -> bool {
    let alphanumeric = |c: char| c.is_ascii_alphanumeric();
    text.starts_with(alphanumeric)
        && text.ends_with(alphanumeric)
        && text.chars().all(|c| alphanumeric(c) || punctuation.contains(c))
}

/// Writes the result of [`Selector::to_json`] in kubectl's syntax.
pub(crate) fn selector_text(json: &str) -> String {
    let selector: serde_json::Value = serde_json::from_str(json).unwrap_or_default();
    let expressions = selector["matchExpressions"].as_array().into_iter().flatten();
    let requirements = expressions.map(|expression| {
        let key = expression["key"].as_str().unwrap_or_default();
        let values = expression["values"].as_array().into_iter().flatten();
        let values = Vec::from_iter(values.filter_map(serde_json::Value::as_str));
        match (expression["operator"].as_str().unwrap_or_default(), &values[..]) {
            ("Exists", _) => key.to_owned(),
            ("DoesNotExist", _) => format!("!{key}"),
            ("In", [value]) => format!("{key}={value}"),
            ("NotIn", [value]) => format!("{key}!={value}"),
            ("Gt", [bound]) => format!("{key}>{bound}"),
            ("Lt", [bound]) => format!("{key}<{bound}"),
            (operator, _) => format!("{key} {} ({})", operator.to_ascii_lowercase(), values.join(",")),
        }
    });
    Vec::from_iter(requirements).join(",")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selectors_are_written_as_they_were_typed() {
        let text = "a,!b,c=1,d!=2,e in (1,2),f notin (3,4),g>5,h<6";
        assert_eq!(
            selector_text(&Selector::parse(text).unwrap().to_json().to_string()),
            text
        );
    }
}
