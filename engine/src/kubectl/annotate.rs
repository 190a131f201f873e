//! `kubectl annotate`.

use super::args::Args;
use super::client::Client;
use super::label::{Change, parse};
use super::manifest::manifest;
use super::rollout::CHANGE_CAUSE;
use super::select::select;
use super::{Result, usage_error};
use kubeloupe_core::object::Object;
use serde_json::{Value, json};

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let (resources, changes) = parse(args, "annotation", |keys| {
        format!(
            "the following annotation(s) in the same command: {}",
            keys.join(", ")
        )
    })?;
    for object in select(client, args, resources)?.objects {
        let result = apply(client, object, &changes, args.is_enabled("overwrite"));
        client.record_result(result);
    }
    Ok(())
}

fn apply(client: &mut Client<'_>, object: &Object, changes: &[Change<'_>], overwrite: bool) -> Result {
    let stored = &manifest(client, object)["metadata"]["annotations"];
    let conflicts = Vec::from_iter(changes.iter().filter_map(|&(key, new)| {
        // kubectl always lets the change cause be replaced.
        let old = stored[key].as_str().filter(|_| key != CHANGE_CAUSE)?;
        (old != new?).then(|| format!("'{key}' already has a value ({old})"))
    }));
    if !overwrite && !conflicts.is_empty() {
        return usage_error(&format!(
            "--overwrite is false but found the following declared annotation(s): {}",
            conflicts.join("; ")
        ));
    }
    let annotations = Value::from_iter(changes.iter().copied());
    client.patch(
        object,
        "merge",
        json!({ "metadata": { "annotations": annotations } }),
    )?;
    client.print(format!("{} annotated", client.qualified_name(object)));
    Ok(())
}
