//! `kubectl describe`.

mod container;
mod layouts;
mod related;
mod text;

pub use text::selector_text;

use super::args::Args;
use super::client::Client;
use super::get::{no_resources_message, truncate};
use super::manifest::{is_whole, manifest};
use super::select::{find, list, namespace, resolve_kind, select};
use super::{Result, events, usage_error};
use kubeloupe_core::object::Object;
use serde_json::Value;

const MAX_DESCRIBED_OBJECTS: usize = 50;

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    if args.positionals.is_empty() && args.string_flag("filename").is_none() {
        return usage_error(
            "You must specify the type of resource to describe. Use \"kubectl api-resources\" for a complete list of supported resources.",
        );
    }
    let mut objects = match_name_prefix(client, args).unwrap_or_default();
    let is_prefix_match = !objects.is_empty();
    if !is_prefix_match {
        objects = select(client, args, &args.positionals)?.objects;
    }
    if objects.is_empty() {
        if !client.has_failed() {
            client.warn(no_resources_message(namespace(client.context, args)));
        }
        return Ok(());
    }
    truncate(client, &mut objects, MAX_DESCRIBED_OBJECTS);
    let events = events::chronological(client, None);
    let descriptions = Vec::from_iter(objects.iter().map(|object| describe(client, object, &events)));
    client.print(descriptions.join(if is_prefix_match { "\n\n" } else { "\n\n\n" }));
    let lang = client.context.lang;
    client.add_routine_note(match objects.iter().all(|object| is_whole(client, object)) {
        true => tr!(lang, kubectl_description_incomplete),
        false => tr!(lang, kubectl_only_simulated_fields),
    });
    Ok(())
}

/// For `TYPE NAME` without an object of that name, the objects whose names start with it.
fn match_name_prefix<'a>(client: &Client<'a>, args: &Args) -> Option<Vec<&'a Object>> {
    let ([kind, prefix], None) = (&args.positionals[..], args.string_flag("selector")) else {
        return None;
    };
    let (world, kind) = (client.context.world, resolve_kind(client.cluster(), kind).ok()?);
    let namespace = match client.cluster().kinds.get(kind).is_namespaced() {
        true => namespace(client.context, args)?,
        false => "",
    };
    let mut objects = list(world, kind, Some(namespace));
    objects.retain(|object| client.text(object.meta.name).starts_with(prefix));
    find(world, kind, namespace, prefix).is_none().then_some(objects)
}

/// The template of a ReplicaSet, as `kubectl rollout history` prints it.
pub(super) fn pod_template(client: &Client<'_>, replica_set: &Value) -> String {
    text::fill(client, &[layouts::TEMPLATE], replica_set).join("\n")
}

fn describe(client: &Client<'_>, object: &Object, events: &[Value]) -> String {
    let mut document = manifest(client, object);
    let is_custom = client.cluster().kinds.get(object.kind).custom;
    let layout = layouts::of(client.group_kind(object.kind).1).filter(|_| !is_custom);
    let mut fields = Vec::new();
    if layout.is_none() {
        text::write_fields(&document, "", &mut fields);
    }
    related::add(client, object, events, &mut document);
    let [head, tail] = layout.map_or(layouts::GENERIC, |layout| [layout, &[]]);
    text::align(
        &[
            text::fill(client, head, &document),
            fields,
            text::fill(client, tail, &document),
        ]
        .concat(),
    )
}
