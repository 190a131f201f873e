//! The filters of `jq` that pick fields and objects. A function returns `None` for any other filter.

use serde_json::Value;

pub(super) fn jq(words: &[String], input: &str) -> Option<String> {
    let (is_raw, filter) = match words {
        [flag, filter] | [filter, flag] if flag == "-r" => (true, filter.as_str()),
        [filter] => (false, filter.as_str()),
        [] => (false, "."),
        _ => return None,
    };
    if input.is_empty() {
        return Some(String::new());
    }
    let texts = evaluate(filter, input.parse().ok()?)?
        .into_iter()
        .map(|value| match value {
            Value::String(text) if is_raw => text + "\n",
            _ => format!("{value:#}\n"),
        });
    Some(texts.collect())
}

fn evaluate(filter: &str, document: Value) -> Option<Vec<Value>> {
    let (mut values, mut depth) = (vec![document], 0);
    for stage in filter.split(|character| {
        depth += i32::from(character == '(') - i32::from(character == ')');
        character == '|' && depth == 0
    }) {
        let results = values.into_iter().map(|value| apply(stage.trim(), value));
        values = results.collect::<Option<Vec<_>>>()?.concat();
    }
    Some(values)
}

fn apply(stage: &str, value: Value) -> Option<Vec<Value>> {
    let argument = |name| {
        stage
            .strip_prefix(name)?
            .strip_suffix(')')
            .filter(|text| !text.contains('('))
    };
    let is_true = |value: &Value| !matches!(value, Value::Null | Value::Bool(false));
    Some(match stage {
        "not" => vec![(!is_true(&value)).into()],
        "length" if value.is_null() => vec![0.into()],
        "length" => vec![items(&value)?.len().into()],
        _ if let Some(paths) = argument("del(") => vec![without_fields(value, paths)?],
        _ if let Some(condition) = argument("select(") => match &evaluate(condition, value.clone())?[..] {
            results if results.iter().filter(|result| is_true(result)).count() > 1 => return None,
            results => Vec::from_iter(results.iter().any(is_true).then_some(value)),
        },
        _ if let Some((path, literal)) = stage.split_once("==").or(stage.split_once("!=")) => {
            let (literal, is_equal) = (literal.parse::<Value>().ok()?, stage.contains("=="));
            find(path.trim(), &value)?
                .into_iter()
                .map(|found| ((*found == literal) == is_equal).into())
                .collect()
        }
        path => find(path, &value)?.into_iter().cloned().collect(),
    })
}

fn items(value: &Value) -> Option<Vec<&Value>> {
    match value {
        Value::Object(fields) => Some(fields.values().collect()),
        _ => Some(value.as_array()?.iter().collect()),
    }
}

/// The values at a path such as `.items[].metadata.name`. A missing one is `null`.
fn find<'v>(path: &str, document: &'v Value) -> Option<Vec<&'v Value>> {
    let is_plain = path
        .chars()
        .all(|character| character.is_ascii_alphanumeric() || ".[]_".contains(character));
    let steps = path
        .strip_prefix('.')
        .filter(|_| is_plain && !path.contains(".."))?
        .split(['.', '[']);
    let mut values = vec![document];
    for step in steps.filter(|step| !step.is_empty()) {
        for value in std::mem::take(&mut values) {
            match step.strip_suffix(']') {
                Some("") => values.extend(items(value).unwrap_or_default()),
                Some(index) => values.push(&value[index.parse::<usize>().ok()?]),
                None => values.push(&value[step]),
            }
        }
    }
    Some(values)
}

/// jq's `del`, for paths that consist of keys.
fn without_fields(mut document: Value, paths: &str) -> Option<Value> {
    for path in paths.split(',').map(str::trim) {
        let is_plain = path.starts_with('.')
            && path
                .chars()
                .all(|character| character.is_ascii_alphanumeric() || "._".contains(character));
        let (parent, key) = path.rsplit_once('.').filter(|_| is_plain)?;
        if let Some(Value::Object(fields)) = document.pointer_mut(&parent.replace('.', "/")) {
            fields.remove(key);
        }
    }
    Some(document)
}
