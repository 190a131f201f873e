//! What the expansion needs to know about a figure's `steps`. The engine validates and runs them.

use serde_json::Value;

/// Whether the steps are kubeloupe's, and not those of another tool.
pub(super) fn are_ours(steps: &Value) -> bool {
    let has = |step: &Value| {
        ["kubectl", "say", "ask", "actions", "by", "create", "fail"]
            .iter()
            .any(|key| !step[key].is_null())
    };
    steps.as_array().is_some_and(|steps| steps.iter().any(has))
}

/// Whether a step changes the cluster, apart from its options and its slider.
pub fn is_command(step: &Value) -> bool {
    ["kubectl", "actions", "create", "fail", "recover", "release"]
        .iter()
        .any(|key| !step[key].is_null())
}

/// The text of each step's `create`.
pub(super) fn created_trees(steps: &Value) -> Vec<String> {
    let trees = values_of("create", steps).into_iter().filter_map(Value::as_str);
    trees.map(String::from).collect()
}

/// Whether a step moves to an event, and not only to a time.
pub(super) fn name_events(steps: &Value) -> bool {
    let mut moments = values_of("at", steps).into_iter().filter_map(Value::as_str);
    moments.any(|at| !at.starts_with(|c: char| c.is_ascii_digit()))
}

pub(super) fn have_failure(steps: &Value) -> bool {
    !values_of("fail", steps).is_empty()
}

pub(super) fn have_drain(steps: &Value) -> bool {
    let commands = values_of("kubectl", steps).into_iter();
    let commands = commands.flat_map(|value| {
        value
            .as_array()
            .map_or(std::slice::from_ref(value), Vec::as_slice)
    });
    commands
        .filter_map(Value::as_str)
        .flat_map(|block| block.split(['\n', ';', '&']))
        .any(|command| {
            let mut words = command.split_whitespace().filter(|word| !word.starts_with('-'));
            words.find(|word| !["$", "kubectl", "k"].contains(word)) == Some("drain")
        })
}

/// The values of a field in steps, and in their options and sliders.
fn values_of<'s>(key: &str, steps: &'s Value) -> Vec<&'s Value> {
    let (mut values, mut pending) = (Vec::new(), vec![steps]);
    while let Some(value) = pending.pop() {
        match value {
            Value::Array(items) => pending.extend(items.iter().rev()),
            Value::Object(fields) => {
                values.extend(fields.get(key));
                pending.extend(
                    ["options", "steps", "slider", "values"]
                        .iter()
                        .filter_map(|&key| fields.get(key)),
                );
            }
            _ => {}
        }
    }
    values
}
