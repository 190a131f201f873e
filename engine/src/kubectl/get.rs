//! `kubectl get`.

use super::args::{Args, unsupported_error};
use super::client::Client;
use super::columns::{Cell, cells, comma_list};
use super::jsonpath::Template;
use super::manifest::{is_whole, manifest};
use super::select::{Selection, namespace, select};
use super::{Error, Result, events, usage_error};
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::sorted::{sort_by, sort_by_key};
use kubeloupe_formats::wire::to_hashable_value;
use serde_json::{Value, json};

const MAX_LISTED_OBJECTS: usize = 500;
pub(super) const FORMATS: [&str; 5] = ["wide", "name", "yaml", "json", "jsonpath="];

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let (lang, format) = (client.context.lang, args.string_flag("output"));
    let template = format.and_then(|format| {
        format
            .strip_prefix("jsonpath=")
            .or((format == "jsonpath").then_some(""))
    });
    let template = template.map(|text| Template::parse(text, lang)).transpose()?;
    match format {
        Some(format) if !FORMATS.contains(&format) && template.is_none() => {
            return Err(unsupported_error(&format!("-o {format}"), lang));
        }
        Some(format) if format != "wide" && args.is_enabled("show-labels") => {
            return usage_error(&format!(
                "--show-labels option cannot be used with {format} printer"
            ));
        }
        _ if args.positionals.is_empty() => return Err(Error::Kubectl(MISSING_TYPE_ERROR.into())),
        _ => {}
    }
    let mut selection = select(client, args, &args.positionals)?;
    if args.positionals[0] == "ev" {
        client.print(
            r#"Warning: short name "ev" could also match lower priority resource events.events.k8s.io"#,
        );
    }
    if let Some(path) = args.string_flag("sort-by") {
        sort(client, &mut selection, path)?;
    }
    truncate(client, &mut selection.objects, MAX_LISTED_OBJECTS);
    match (format, template) {
        _ if selection.objects.is_empty() && selection.events.is_empty() && client.has_failed() => {}
        (_, Some(template)) => {
            let output = template.execute(&output_document(client, &selection), lang)?;
            client.print(output.strip_suffix('\n').unwrap_or(&output));
        }
        (Some("name"), _) => {
            for object in &selection.objects {
                client.print(client.qualified_name(object));
            }
            for event in &selection.events {
                client.print(format!(
                    "event/{}",
                    event["metadata"]["name"].as_str().unwrap_or_default()
                ));
            }
        }
        (Some("json"), _) => {
            // kubectl indents by four spaces, and serde_json by two.
            for line in format!("{:#}", output_document(client, &selection)).lines() {
                client.print(" ".repeat(line.len() - line.trim_start().len()) + line);
            }
        }
        (Some("yaml"), _) => {
            let yaml = crate::yaml::document(&to_hashable_value(&output_document(client, &selection)));
            client.print(yaml.trim_end());
        }
        _ => client.print(format_tables(client, args, &selection)),
    }
    if selection.named_count == 0
        && selection
            .objects
            .iter()
            .any(|object| client.group_kind(object.kind).1 == "Event")
    {
        client.add_note(tr!(lang, kubectl_input_events));
    }
    Ok(())
}

/// Keeps the first `limit` objects, with a note if there are more.
pub(super) fn truncate(client: &mut Client<'_>, objects: &mut Vec<&Object>, limit: usize) {
    if objects.len() > limit {
        client.add_note(&tr!(
            client.context.lang,
            kubectl_truncated,
            limit = limit,
            count = objects.len()
        ));
        objects.truncate(limit);
    }
}

pub(super) fn no_resources_message(namespace: Option<&str>) -> String {
    match namespace {
        Some(namespace) => format!("No resources found in {namespace} namespace."),
        None => "No resources found".into(),
    }
}

/// Sorts the objects of each kind by a dotted path, such as `.metadata.name` or `{.lastTimestamp}`.
fn sort(client: &Client<'_>, selection: &mut Selection<'_>, path: &str) -> Result {
    let keys = path.trim_matches(['{', '}']).trim_start_matches('.');
    let sort_key = |manifest: &Value| {
        let value = keys.split('.').fold(manifest, |value, key| &value[key]);
        (value.as_i64(), value.as_str().map(str::to_owned))
    };
    let mut has_field = false;
    for objects in selection
        .objects
        .chunk_by_mut(|left, right| left.kind == right.kind)
    {
        let mut keyed = Vec::from_iter(
            objects
                .iter()
                .map(|object| (sort_key(&manifest(client, object)), *object)),
        );
        has_field |= keyed.iter().any(|(key, _)| *key != (None, None));
        sort_by(&mut keyed, |left, right| left.0.cmp(&right.0));
        objects.copy_from_slice(&Vec::from_iter(keyed.into_iter().map(|(_, object)| object)));
    }
    sort_by_key(&mut selection.events, sort_key);
    has_field |= selection
        .events
        .iter()
        .any(|event| sort_key(event) != (None, None));
    if has_field || selection.objects.is_empty() && selection.events.is_empty() {
        return Ok(());
    }
    Err(Error::Simulator(tr!(
        client.context.lang,
        kubectl_sort_field_missing,
        path = path
    )))
}

const MISSING_TYPE_ERROR: &str = "\
You must specify the type of resource to get. Use \"kubectl api-resources\" for a complete list of supported resources.

error: Required resource not specified.
Use \"kubectl explain <resource>\" for a detailed description of that resource (e.g. kubectl explain pods).
See 'kubectl get -h' for help and examples";

/// The document that `-o json`, `yaml` and `jsonpath` use: the object if exactly one was named, and otherwise a `List`.
fn output_document(client: &mut Client<'_>, selection: &Selection<'_>) -> Value {
    if !selection.objects.iter().all(|object| is_whole(client, object)) {
        client.add_note(tr!(client.context.lang, kubectl_only_simulated_fields));
    }
    let mut items: Vec<Value> = selection
        .objects
        .iter()
        .map(|object| manifest(client, object))
        .chain(selection.events.iter().cloned())
        .collect();
    items.pop_if(|_| selection.named_count == 1).unwrap_or_else(|| {
        json!({ "apiVersion": "v1", "items": items, "kind": "List", "metadata": { "resourceVersion": "" } })
    })
}

fn format_tables(
    client: &Client<'_>,
    args: &Args,
    Selection {
        objects,
        events,
        kinds,
        ..
    }: &Selection<'_>,
) -> String {
    let namespace = namespace(client.context, args);
    if objects.is_empty() && events.is_empty() {
        let namespaced = kinds
            .iter()
            .all(|kind| client.cluster().kinds.get(*kind).is_namespaced());
        return no_resources_message(namespace.filter(|_| namespaced));
    }
    let wide = args.string_flag("output").is_some();
    let build_row = |object: &&Object| {
        let mut row = Vec::new();
        if namespace.is_none() {
            let object_namespace =
                Some(object.meta.namespace).filter(|object_namespace| *object_namespace != Name::EMPTY);
            row.push((
                "NAMESPACE",
                object_namespace.map(|object_namespace| client.text(object_namespace).to_owned()),
            ));
        }
        let name = if kinds.len() > 1 {
            client.qualified_name(object)
        } else {
            client.text(object.meta.name).into()
        };
        row.push(("NAME", Some(name)));
        row.extend(cells(client, object, wide));
        if args.is_enabled("show-labels") {
            let labels = object.meta.labels.iter();
            row.push((
                "LABELS",
                Some(comma_list(labels.map(|(key, value)| {
                    format!("{}={}", client.text(*key), client.text(*value))
                }))),
            ));
        }
        row
    };
    let show_headers = !args.is_enabled("no-headers");
    let groups = objects.chunk_by(|left, right| left.kind == right.kind);
    let mut tables: Vec<String> = groups
        .map(|group| format_table(&Vec::from_iter(group.iter().map(build_row)), show_headers))
        .collect();
    let event_rows = Vec::from_iter(events.iter().map(|event| {
        let event_namespace = event["metadata"]["namespace"]
            .as_str()
            .filter(|_| namespace.is_none());
        let mut row = vec![("NAMESPACE", event_namespace.map(str::to_owned))];
        row.extend(events::cells(client, event, wide));
        row.push(("LABELS", args.is_enabled("show-labels").then(|| comma_list([]))));
        row
    }));
    tables.extend((!events.is_empty()).then(|| format_table(&event_rows, show_headers)));
    tables.join(if show_headers { "\n\n" } else { "\n" })
}

/// Formats the rows for objects of one kind as an aligned table. Omits each column in which no row has a value.
pub(super) fn format_table(rows: &[Vec<Cell>], show_headers: bool) -> String {
    let mut lines = vec![String::new(); rows.len() + usize::from(show_headers)];
    for (column, (heading, _)) in rows[0].iter().enumerate() {
        if rows.iter().all(|row| row[column].1.is_none()) {
            continue;
        }
        let placeholder = match *heading {
            "VOLUME" | "STORAGECLASS" | "CLAIM" | "STATUS" => "",
            _ => "<unknown>",
        };
        let values = rows
            .iter()
            .map(|row| row[column].1.as_deref().unwrap_or(placeholder));
        let cells = show_headers.then_some(*heading).into_iter().chain(values);
        let width = cells.clone().map(str::len).fold(3, usize::max) + 3;
        for (line, cell) in lines.iter_mut().zip(cells) {
            line.extend([cell, &" ".repeat(width - cell.len())]);
        }
    }
    lines
        .iter()
        .map(|line| line.trim_end())
        .collect::<Vec<_>>()
        .join("\n")
}
