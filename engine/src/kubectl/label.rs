//! `kubectl label`.

use super::args::Args;
use super::client::Client;
use super::select::{label_value, select};
use super::{Error, Result, review, usage_error};
use kubeloupe_core::controllers::internal::kinds::NAMESPACE;
use kubeloupe_core::object::Object;
use serde_json::{Map, json};

/// A key with its new value, or with `None` to remove it.
pub(super) type Change<'a> = (&'a str, Option<&'a str>);

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let (resources, changes) = parse(args, "label", |_| "a label in the same command".into())?;
    for object in select(client, args, resources)?.objects {
        let result = apply(client, object, &changes, args.is_enabled("overwrite"));
        client.record_result(result);
    }
    Ok(())
}

/// Splits the arguments into resources and changes of a `noun`. `describe_conflict` completes the error for keys that
/// are both set and removed.
pub(super) fn parse<'a>(
    args: &'a Args,
    noun: &str,
    describe_conflict: fn(&[&str]) -> String,
) -> Result<(&'a [String], Vec<Change<'a>>)> {
    let (resources, change_args) = args.positionals.split_at(
        args.positionals
            .iter()
            .take_while(|word| parse_change(word).is_none())
            .count(),
    );
    if let Some(word) = change_args.iter().find(|word| parse_change(word).is_none()) {
        return usage_error(&format!(
            "all resources must be specified before {noun} changes: {word}"
        ));
    }
    let changes: Vec<Change<'_>> = change_args.iter().filter_map(|word| parse_change(word)).collect();
    let conflicts = changes
        .iter()
        .filter(|(key, value)| value.is_some() && changes.contains(&(key, None)));
    let conflicts = Vec::from_iter(conflicts.map(|(key, _)| *key));
    if !conflicts.is_empty() {
        return usage_error(&format!(
            "can not both modify and remove {}",
            describe_conflict(&conflicts)
        ));
    }
    if resources.is_empty() {
        return usage_error(
            "one or more resources must be specified as <resource> <name> or <resource>/<name>",
        );
    }
    if changes.is_empty() {
        return usage_error(&format!("at least one {noun} update is required"));
    }
    Ok((resources, changes))
}

fn parse_change(word: &str) -> Option<Change<'_>> {
    let change = match word.split_once('=') {
        Some((key, value)) => (key, Some(value)),
        None => (word.strip_suffix('-')?, None),
    };
    Some(change).filter(|(key, _)| !key.is_empty())
}

fn apply(client: &mut Client<'_>, object: &Object, changes: &[Change<'_>], overwrite: bool) -> Result {
    let (mut labels, mut json_size_delta) = (Map::new(), 0);
    for &(key, new) in changes {
        match (label_value(client.cluster(), object, key), new) {
            (None, None) => client.print(format!("label {key:?} not found.")),
            (old, _) if old == new => {}
            (Some(old), Some(_)) if !overwrite => {
                return usage_error(&format!(
                    "'{key}' already has a value ({old}), and --overwrite is false"
                ));
            }
            (old, _) => {
                let json_size =
                    |value: Option<&str>| value.map_or(0, |value| format!("{key:?}:{value:?},").len() as i64);
                json_size_delta += json_size(new) - json_size(old);
                labels.insert(key.to_owned(), new.into());
            }
        }
    }
    let operation = if labels.is_empty() {
        "not labeled"
    } else {
        let metadata = json!({ "name": client.text(object.meta.name), "labels": labels });
        if client.group_kind(object.kind) == NAMESPACE {
            // The labels of Pod Security allow only some values.
            review::validate(
                client,
                &json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": metadata }),
                false,
            )?;
        }
        client
            .send("patch", object, json!({ "metadata": { "labels": labels } }))
            .map_err(|error| as_client_error(error, changes))?;
        client.note_left_budget(object);
        // Without `--overwrite`, kubectl prints "unlabeled" if the patch makes the object's JSON shorter.
        if json_size_delta < 0 && !overwrite {
            "unlabeled"
        } else {
            "labeled"
        }
    };
    client.print(format!("{} {operation}", client.qualified_name(object)));
    Ok(())
}

/// Rewords the API server's error for an invalid label value as kubectl's own, because real kubectl validates values
/// before it sends a request.
fn as_client_error(error: Error, changes: &[Change<'_>]) -> Error {
    let Error::Kubectl(message) = &error else {
        return error;
    };
    let client_message = changes.iter().find_map(|&(key, value)| {
        let (_, rule) = message.split_once(&format!("Invalid value: {:?}: ", value?))?;
        Some(format!(
            "error: invalid label value: \"{key}={}\": {}",
            value?,
            rule.lines().next()?
        ))
    });
    client_message.map_or(error, Error::Kubectl)
}
