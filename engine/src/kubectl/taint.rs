//! `kubectl taint`.

use super::args::Args;
use super::client::Client;
use super::manifest::{array_items, manifest, omit_empty};
use super::select::{resolve_kind, select};
use super::{Error, Result, usage_error};
use kubeloupe_core::controllers::internal::kinds::NODE;
use kubeloupe_core::object::Object;
use kubeloupe_formats::text::internal::{label_key_errors, label_value_errors};
use serde_json::{Value, json};

pub(super) const EFFECTS: [&str; 3] = ["NoExecute", "NoSchedule", "PreferNoSchedule"];

/// A taint to add or to remove. Absent parts are empty.
#[derive(Clone, Copy)]
struct TaintSpec<'a> {
    key: &'a str,
    value: &'a str,
    effect: &'a str,
}

#[derive(Default)]
struct Changes<'a> {
    added: Vec<TaintSpec<'a>>,
    removed: Vec<TaintSpec<'a>>,
}

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let is_taint = |word: &String| word.contains(['=', ':']) || word.ends_with('-');
    let (resources, specs) = args
        .positionals
        .split_at(args.positionals.iter().take_while(|word| !is_taint(word)).count());
    if let Some(word) = specs.iter().find(|word| !is_taint(word)) {
        return usage_error(&format!(
            "all resources must be specified before taint changes: {word}"
        ));
    }
    let Some(resource_type) = resources.first().map(|word| word.to_lowercase()) else {
        return usage_error("one or more resources must be specified as <resource> <name>");
    };
    if specs.is_empty() {
        return usage_error("at least one taint update is required");
    }
    let changes = Changes::parse(specs).or_else(|message| {
        usage_error(&format!(
            "{message}\nSee 'kubectl taint -h' for help and examples"
        ))
    })?;
    let kind = resolve_kind(client.cluster(), &resource_type).map_err(|_| {
        Error::Kubectl(format!(
            "the server doesn't have a resource type {resource_type:?}"
        ))
    })?;
    if client.group_kind(kind) != NODE {
        return usage_error(&format!(
            "invalid resource type {resource_type}, only node types are supported"
        ));
    }
    changes.check_conflicts()?;
    let resources = match (args.is_enabled("all"), args.string_flag("selector")) {
        (true, Some(_)) => {
            return usage_error("setting 'all' parameter with a non empty selector is prohibited");
        }
        (false, None) if resources.len() < 2 => {
            return usage_error(
                "at least one resource name must be specified since 'all' parameter is not set",
            );
        }
        (false, None) => resources,
        // kubectl ignores names beside `--all` or a selector.
        _ => &resources[..1],
    };
    for node in select(client, args, resources)?.objects {
        let result = apply(client, node, &changes, args.is_enabled("overwrite"));
        client.record_result(result);
    }
    Ok(())
}

fn apply(client: &mut Client<'_>, node: &Object, changes: &Changes<'_>, overwrite: bool) -> Result {
    let manifest = manifest(client, node);
    let stored = array_items(&manifest["spec"]["taints"]);
    let existing = changes
        .added
        .iter()
        .filter(|spec| stored.iter().any(|taint| spec.matches(taint)));
    let existing_keys = Vec::from_iter(existing.map(|spec| spec.key));
    if !overwrite && !existing_keys.is_empty() {
        return usage_error(&format!(
            "node {} already has {} taint(s) with same effect(s) and --overwrite is false",
            client.text(node.meta.name),
            existing_keys.join(",")
        ));
    }
    let kept = stored
        .iter()
        .filter(|taint| !changes.added.iter().any(|spec| spec.matches(taint)));
    let mut taints = Vec::from_iter(
        changes
            .added
            .iter()
            .map(|spec| spec.to_json())
            .chain(kept.cloned()),
    );
    let has_added = taints.len() != stored.len();
    let missing = changes
        .removed
        .iter()
        .filter(|spec| taints.extract_if(.., |taint| spec.matches(taint)).count() == 0);
    let errors = Vec::from_iter(missing.map(|spec| {
        format!(
            "taint {:?} not found",
            format!("{}:{}", spec.key, spec.effect).trim_end_matches(':')
        )
    }));
    match errors.as_slice() {
        [] => {}
        [error] => return usage_error(error),
        _ => return Err(Error::Kubectl(errors.join("\n"))),
    }
    if taints != stored {
        client.send("patch", node, json!({ "spec": { "taints": taints } }))?;
    }
    let operation = match has_added {
        _ if overwrite || has_added && !changes.removed.is_empty() => "modified",
        true => "tainted",
        false => "untainted",
    };
    client.print(format!("{} {operation}", client.qualified_name(node)));
    Ok(())
}

impl<'a> Changes<'a> {
    fn parse(words: &'a [String]) -> std::result::Result<Self, String> {
        let mut changes = Changes::default();
        for word in words {
            if let Some(text) = word.strip_suffix('-') {
                changes.removed.push(TaintSpec::parse(text)?);
                continue;
            }
            let spec @ TaintSpec { key, value, effect } = TaintSpec::parse(word)?;
            if changes
                .added
                .iter()
                .any(|other| (other.key, other.effect) == (key, effect))
            {
                return Err(format!(
                    "duplicated taints with the same key and effect: {{{key} {value} {effect} <nil>}}"
                ));
            }
            changes.added.push(spec);
        }
        Ok(changes)
    }

    fn check_conflicts(&self) -> Result {
        let conflicts = self.added.iter().flat_map(|added| {
            self.removed
                .iter()
                .filter(|removed| removed.matches(&added.to_json()))
        });
        let conflicts =
            Vec::from_iter(conflicts.map(|removed| format!("{}={}", removed.key, removed.effect)));
        if conflicts.is_empty() {
            return Ok(());
        }
        usage_error(&format!(
            "can not both modify and remove the following taint(s) in the same command: {}",
            conflicts.join(", ")
        ))
    }
}

impl<'a> TaintSpec<'a> {
    /// Parses `KEY=VALUE:EFFECT`, `KEY:EFFECT` or `KEY`.
    fn parse(text: &'a str) -> std::result::Result<Self, String> {
        let invalid = format!("invalid taint spec: {text}");
        let (key, value, effect) = match text.split_once(':') {
            None => (text, "", ""),
            Some((_, effect)) if effect.contains(':') => return Err(invalid),
            Some((_, effect)) if !EFFECTS.contains(&effect) => {
                return Err(format!(
                    "invalid taint effect: {effect}, unsupported taint effect"
                ));
            }
            Some((pair, effect)) => match pair.split_once('=') {
                Some((_, value)) if value.contains('=') => return Err(invalid),
                Some((key, value)) => (key, value, effect),
                None => (pair, "", effect),
            },
        };
        match [label_value_errors(value), label_key_errors(key)]
            .iter()
            .find(|errors| !errors.is_empty())
        {
            Some(errors) => Err(format!("{invalid}, {}", errors.join("; "))),
            None => Ok(TaintSpec { key, value, effect }),
        }
    }

    /// Whether a taint has this key and, if one is given, this effect.
    fn matches(&self, taint: &Value) -> bool {
        taint["key"] == self.key && (self.effect.is_empty() || taint["effect"] == self.effect)
    }

    fn to_json(self) -> Value {
        let value = Some(self.value).filter(|value| !value.is_empty());
        let mut taint = json!({ "key": self.key, "value": value, "effect": self.effect });
        omit_empty(&mut taint);
        taint
    }
}
