//! `kubectl wait`, and the wait at the end of `kubectl delete`.

use super::args::Args;
use super::client::Client;
use super::jsonpath::{Template, plain_text};
use super::manifest::{array_items, manifest};
use super::{Error, Result, clock, select, usage_error};
use kubeloupe_core::object::{Duration, Object};
use serde_json::Value;

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(30);

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let (lang, condition) = (client.context.lang, args.string_flag("for").unwrap_or_default());
    let timeout = Some(clock::duration_flag(args, "timeout")?.unwrap_or(DEFAULT_TIMEOUT));
    let mut path_template = None;
    let is_met: Box<dyn Fn(&Value) -> bool> = match condition.split_once('=') {
        None if condition == "delete" => Box::new(Value::is_null),
        Some(("condition", text)) => {
            let (name, status) = text.split_once('=').unwrap_or((text, "True"));
            let equals = |value: &Value, text: &str| plain_text(value).eq_ignore_ascii_case(text);
            Box::new(move |object| {
                let mut conditions = array_items(&object["status"]["conditions"]).iter();
                conditions.any(|found| equals(&found["type"], name) && equals(&found["status"], status))
            })
        }
        Some(("jsonpath", text)) => {
            let (path, expected) = text.split_at(text.rfind('}').map_or(text.len(), |end| end + 1));
            let template = &*path_template.insert(Template::parse(path, lang)?);
            let expected = expected.strip_prefix('=');
            Box::new(move |object| {
                let found = template.execute(object, lang).unwrap_or_default();
                expected.map_or(!found.is_empty(), |expected| found == expected)
            })
        }
        _ => return usage_error(&format!("unrecognized condition: {condition:?}")),
    };
    let objects = select::select(client, args, &args.positionals)?.objects;
    if objects.is_empty() && !client.has_failed() && condition != "delete" {
        return usage_error("no matching resources found");
    }
    client.note_endless_jobs(&objects);
    let unmet = until(client, &objects, timeout, &is_met);
    drop(is_met);
    let is_inexact = |template: Template<'_>| {
        let mut manifests = unmet.iter().map(|object| manifest(client, object));
        manifests.any(|manifest| template.reads_inexact_field(&manifest))
    };
    if path_template.is_some_and(is_inexact) {
        client.add_note(tr!(lang, kubectl_fields_omitted));
    }
    for object in objects.iter().filter(|object| !unmet.contains(object)) {
        client.print(format!("{} condition met", client.qualified_name(object)));
    }
    Ok(())
}

/// Waits until the manifest of each object meets a condition. That of a removed object is `null`. Returns the objects
/// that never do, for which it reports a timeout if there is one.
pub(super) fn until<'o>(
    client: &mut Client<'_>,
    objects: &[&'o Object],
    timeout: Option<Duration>,
    is_met: &dyn Fn(&Value) -> bool,
) -> Vec<&'o Object> {
    let mut unmet = objects.to_vec();
    clock::wait(client, timeout.unwrap_or(clock::MAX_WAIT), |later| {
        unmet.retain(|object| {
            let stored = later.context.world.api().get(&object.key());
            let stored = stored.filter(|stored| stored.meta.uid == object.meta.uid);
            !is_met(&stored.map_or(Value::Null, |stored| manifest(later, stored)))
        });
        unmet.is_empty()
    });
    if let Some(timeout) = timeout.filter(|_| !unmet.is_empty()) {
        client.wait_for(timeout);
        for object in &unmet {
            let resource = client.text(client.cluster().kinds.get(object.kind).resource);
            let message = format!(
                "error: timed out waiting for the condition on {resource}/{}",
                client.text(object.meta.name)
            );
            client.record_result(Err(Error::Kubectl(message)));
        }
    }
    unmet
}
