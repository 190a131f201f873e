//! The common part of kubectl's JSONPath templates (upstream: `client-go/util/jsonpath`). Missing fields select nothing.

use super::{Error, Result, usage_error};
use kubeloupe_formats::text::Lang;
use serde_json::Value;

const MAX_NESTED_RANGES: usize = 8;
/// A short template can repeat a large document thousands of times.
const MAX_OUTPUT_BYTES: usize = 1_000_000;

#[derive(Clone)]
enum Step {
    Field(String),
    /// A negative index counts from the end.
    Index(i64),
    AllItems,
    /// The value itself, and every list and object within it.
    Descendants,
    /// The items that have a value at the path. With a comparison, whether it must equal the literal or differ from it.
    Filter(Vec<Step>, Option<(bool, Value)>),
}

#[derive(Clone)]
enum Node {
    Text(String),
    Path(Vec<Step>),
    Range(Vec<Step>, Vec<Node>),
}

enum Failure {
    /// kubectl fails with this message.
    Execution(String),
    NotAList,
    TooLong,
}

pub(super) struct Template<'t> {
    text: &'t str,
    nodes: Vec<Node>,
}

impl<'t> Template<'t> {
    pub(super) fn parse(text: &'t str, lang: Lang) -> Result<Self> {
        if text.is_empty() {
            return usage_error("template format specified but no template given");
        }
        let mut parser = Parser(text);
        match parser.nodes(0) {
            Some((nodes, _)) => Ok(Template { text, nodes }),
            None => {
                let column = text[..text.len() - parser.0.len()].chars().count() + 1;
                Err(Error::Simulator(tr!(
                    lang,
                    kubectl_jsonpath_unsupported,
                    column = column
                )))
            }
        }
    }

    /// Whether the template reads a generation or a missing field, for which a real cluster can have another value.
    pub(super) fn reads_inexact_field(&self, document: &Value) -> bool {
        reads_inexact_field(&self.nodes, document)
    }

    pub(super) fn execute(&self, document: &Value, lang: Lang) -> Result<String> {
        let mut output = String::new();
        match write_nodes(&self.nodes, document, &mut output) {
            Ok(()) => Ok(output),
            Err(Failure::Execution(cause)) => usage_error(&format!(
                "error executing jsonpath {:?}: Error executing template: {cause}.",
                self.text
            )),
            Err(Failure::NotAList) => Err(Error::Simulator(tr!(lang, kubectl_jsonpath_not_a_list).into())),
            Err(Failure::TooLong) => Err(Error::Simulator(tr!(
                lang,
                kubectl_jsonpath_output_too_long,
                limit = MAX_OUTPUT_BYTES
            ))),
        }
    }
}

/// The values at a path such as `.spec.taints[*].key`. A path that does not fit the document selects nothing.
pub fn find<'v>(document: &'v Value, path: &str) -> Vec<&'v Value> {
    let steps = Parser(path).path(true);
    steps
        .and_then(|steps| select(&steps, document).ok())
        .unwrap_or_default()
}

/// A string without its quotes, and any other value as JSON.
pub(super) fn plain_text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn reads_inexact_field(nodes: &[Node], current: &Value) -> bool {
    let is_generation = |step: &Step| matches!(step, Step::Field(name) if name == "generation" || name == "observedGeneration");
    nodes.iter().any(|node| match node {
        Node::Text(_) => false,
        Node::Path(steps) => {
            steps.iter().any(is_generation) || select(steps, current).is_ok_and(|values| values.is_empty())
        }
        Node::Range(steps, body) => {
            select(steps, current).is_ok_and(|items| items.iter().any(|item| reads_inexact_field(body, item)))
        }
    })
}

fn write_nodes(nodes: &[Node], current: &Value, output: &mut String) -> std::result::Result<(), Failure> {
    for node in nodes {
        match node {
            Node::Text(text) => *output += text,
            Node::Path(steps) => {
                let texts = select(steps, current)?.into_iter().map(plain_text);
                *output += &Vec::from_iter(texts).join(" ");
            }
            Node::Range(steps, body) => {
                for item in select(steps, current)? {
                    write_nodes(body, item, output)?;
                }
            }
        }
        if output.len() > MAX_OUTPUT_BYTES {
            return Err(Failure::TooLong);
        }
    }
    Ok(())
}

fn select<'v>(steps: &[Step], current: &'v Value) -> std::result::Result<Vec<&'v Value>, Failure> {
    let mut values = vec![current];
    for step in steps {
        for value in std::mem::take(&mut values) {
            match (step, value) {
                (Step::Field(name), _) => values.extend(value.get(name)),
                (Step::Descendants, _) => add_descendants(value, &mut values),
                (Step::AllItems, Value::Array(items)) => values.extend(items),
                (&Step::Index(index), Value::Array(items)) => {
                    let length = items.len() as i64;
                    let index = if index < 0 { index + length } else { index };
                    let item = usize::try_from(index).ok().and_then(|index| items.get(index));
                    values.push(item.ok_or_else(|| {
                        Failure::Execution(format!(
                            "array index out of bounds: index {index}, length {length}"
                        ))
                    })?);
                }
                (Step::Filter(path, comparison), Value::Array(items)) => {
                    for item in items {
                        if passes(&select(path, item)?, comparison.as_ref())? {
                            values.push(item);
                        }
                    }
                }
                _ => return Err(Failure::NotAList),
            }
            if values.len() > MAX_OUTPUT_BYTES {
                return Err(Failure::TooLong);
            }
        }
    }
    Ok(values)
}

/// Upstream: `evalRecursive`. It visits the fields of an object in a random order.
fn add_descendants<'v>(value: &'v Value, values: &mut Vec<&'v Value>) {
    let items = value.as_array().into_iter().flatten();
    let fields = value.as_object().into_iter().flat_map(|fields| fields.values());
    values.push(value);
    for child in items
        .chain(fields)
        .filter(|child| child.is_array() || child.is_object())
    {
        add_descendants(child, values);
    }
}

fn passes(values: &[&Value], comparison: Option<&(bool, Value)>) -> std::result::Result<bool, Failure> {
    let cause = match (values, comparison) {
        ([], _) | (_, None) => return Ok(!values.is_empty()),
        ([Value::Array(_) | Value::Object(_)], _) => "invalid type for comparison",
        ([value], Some((is_equal, literal)))
            if std::mem::discriminant(*value) == std::mem::discriminant(literal) =>
        {
            return Ok((*value == literal) == *is_equal);
        }
        ([_], _) => "incompatible types for comparison",
        _ => "can only compare one element at a time",
    };
    Err(Failure::Execution(cause.into()))
}

/// The rest of a template. If a method returns `None`, the rest starts at what is invalid or unsupported.
struct Parser<'t>(&'t str);

impl<'t> Parser<'t> {
    /// Skips spaces, and then `token` if it is next.
    fn accept(&mut self, token: &str) -> bool {
        self.0 = self.0.trim_start_matches(' ');
        self.0.strip_prefix(token).map(|rest| self.0 = rest).is_some()
    }

    fn expect(&mut self, token: &str) -> Option<()> {
        self.accept(token).then_some(())
    }

    /// Takes the text up to the first of `terminators` that no backslash escapes.
    fn take_until(&mut self, terminators: &str) -> &'t str {
        let mut is_escaped = false;
        let end = self.0.find(|character| {
            let is_end = !is_escaped && terminators.contains(character);
            is_escaped = !is_escaped && character == '\\';
            is_end
        });
        let (taken, rest) = self.0.split_at(end.unwrap_or(self.0.len()));
        self.0 = rest;
        taken
    }

    /// The nodes up to the end of the template or, inside `depth` ranges, up to `{end}`, and whether `{end}` was found.
    fn nodes(&mut self, depth: usize) -> Option<(Vec<Node>, bool)> {
        let mut nodes = Vec::new();
        while let Some((text, rest)) = self.0.split_once('{') {
            nodes.push(Node::Text(text.into()));
            self.0 = rest;
            if depth > 0 && self.accept("end") {
                return self.expect("}").map(|()| (nodes, true));
            }
            let is_range = depth < MAX_NESTED_RANGES && self.accept("range ");
            if let Some(quote) = self.opening_quote().filter(|_| !is_range) {
                nodes.push(Node::Text(self.string(quote)?));
                self.expect("}")?;
                continue;
            }
            let steps = self.path(true)?;
            self.expect("}")?;
            if !is_range {
                nodes.push(Node::Path(steps));
                continue;
            }
            let (body, has_end) = self.nodes(depth + 1)?;
            // Without `{end}`, kubectl runs the body once more after the range, outside it.
            let repeated = if has_end { Vec::new() } else { body.clone() };
            nodes.push(Node::Range(steps, body));
            nodes.extend(repeated);
        }
        nodes.push(Node::Text(std::mem::take(&mut self.0).into()));
        (depth <= 1).then_some((nodes, false))
    }

    fn opening_quote(&self) -> Option<&'static str> {
        ["\"", "'"]
            .into_iter()
            .find(|quote| self.0.trim_start_matches(' ').starts_with(quote))
    }

    fn string(&mut self, quote: &str) -> Option<String> {
        self.expect(quote)?;
        let content = self.take_until(quote);
        let content = if quote == "'" {
            content.replace('"', "\\\"")
        } else {
            content.into()
        };
        let string: Value = format!("\"{content}\"").parse().ok()?;
        self.expect(quote).map(|()| plain_text(&string))
    }

    fn path(&mut self, allows_filters: bool) -> Option<Vec<Step>> {
        let _has_root = self.accept("@") || self.accept("$");
        let mut steps = Vec::new();
        loop {
            if self.accept("..") {
                steps.extend([Step::Descendants, self.field()?]);
            } else if self.accept(".") {
                steps.push(self.field()?);
            } else if allows_filters && self.accept("[?(") {
                steps.push(Step::Filter(self.path(false)?, self.comparison()?));
                self.expect(")]")?;
            } else if self.accept("['") {
                steps.push(self.field()?);
                self.expect("']")?;
            } else if self.accept("[*]") {
                steps.push(Step::AllItems);
            } else if self.accept("[]") {
                steps.push(Step::Index(0));
            } else if self.accept("[") {
                steps.push(Step::Index(self.take_until("]:,").parse().ok()?));
                self.expect("]")?;
            } else {
                return Some(steps);
            }
        }
    }

    fn field(&mut self) -> Option<Step> {
        let name = self.take_until(" .,[]$@{}*'=!<>)");
        (!name.is_empty()).then(|| Step::Field(name.replace('\\', "")))
    }

    /// The operator and literal of a filter. The inner option is `None` if it has none.
    fn comparison(&mut self) -> Option<Option<(bool, Value)>> {
        let is_equal = self.accept("==");
        if !is_equal && !self.accept("!=") {
            return Some(None);
        }
        let literal = match self.opening_quote() {
            Some(quote) => self.string(quote)?.into(),
            None => (self.take_until(")").parse().ok())
                .filter(|literal: &Value| literal.is_i64() || literal.is_boolean())?,
        };
        Some(Some((is_equal, literal)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The outputs are those of kubectl 1.34.3.
    #[test]
    fn a_range_needs_no_end() {
        let service = serde_json::json!({ "spec": { "ports": [{ "port": 80 }, { "port": 81 }] } });
        for (text, expected) in [
            ("{range .spec.ports[0]}{.port}", "80"),
            ("{range .spec.ports[*]}{.port},", "80,81,,"),
            ("a{range .spec.ports[*]}{range .port}{@}x{end}y", "a80xy81xyy"),
            ("a{range .spec.nope[*]}b", "ab"),
        ] {
            let output =
                Template::parse(text, Lang::En).and_then(|template| template.execute(&service, Lang::En));
            assert_eq!(output.ok().as_deref(), Some(expected), "{text}");
        }
    }
}
