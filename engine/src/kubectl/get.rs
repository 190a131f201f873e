//! `kubectl get`.

use super::args::{Args, unsupported_error};
use super::client::Client;
use super::columns::{Cell, cells, comma_list};
use super::manifest::manifest;
use super::select::{Selection, namespace, select};
use super::{Error, Result, usage_error};
use kubeloupe_core::object::{Name, Object};
use kubeloupe_formats::wire::to_hashable_value;
use serde_json::{Value, json};

const MAX_LISTED_OBJECTS: usize = 500;
pub(super) const FORMATS: [&str; 4] = ["wide", "name", "yaml", "json"];

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let (lang, format) = (client.context.lang, args.string_flag("output"));
    match format {
        Some(format) if !FORMATS.contains(&format) => {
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
    if selection.objects.len() > MAX_LISTED_OBJECTS {
        client.add_note(&tr!(
            lang,
            kubectl_truncated,
            limit = MAX_LISTED_OBJECTS,
            count = selection.objects.len()
        ));
        selection.objects.truncate(MAX_LISTED_OBJECTS);
    }
    match format {
        _ if selection.objects.is_empty() && client.has_failed() => {}
        Some("name") => selection
            .objects
            .iter()
            .for_each(|object| client.print(client.qualified_name(object))),
        Some("json") => {
            // kubectl indents by four spaces, and serde_json by two.
            for line in format!("{:#}", output_document(client, &selection)).lines() {
                client.print(" ".repeat(line.len() - line.trim_start().len()) + line);
            }
        }
        Some("yaml") => {
            let yaml = crate::yaml::document(&to_hashable_value(&output_document(client, &selection)));
            client.print(yaml.trim_end());
        }
        _ => client.print(format_tables(client, args, &selection)),
    }
    Ok(())
}

const MISSING_TYPE_ERROR: &str = "\
You must specify the type of resource to get. Use \"kubectl api-resources\" for a complete list of supported resources.

error: Required resource not specified.
Use \"kubectl explain <resource>\" for a detailed description of that resource (e.g. kubectl explain pods).
See 'kubectl get -h' for help and examples";

/// The document that `-o json` and `-o yaml` print: the object if exactly one was named, and otherwise a `List`.
fn output_document(client: &mut Client<'_>, selection: &Selection<'_>) -> Value {
    client.add_note(tr!(client.context.lang, kubectl_only_simulated_fields));
    let mut items: Vec<Value> = selection
        .objects
        .iter()
        .map(|object| manifest(client.context, object))
        .collect();
    items.pop_if(|_| selection.named_count == 1).unwrap_or_else(|| {
        json!({ "apiVersion": "v1", "items": items, "kind": "List", "metadata": { "resourceVersion": "" } })
    })
}

fn format_tables(
    client: &Client<'_>,
    args: &Args,
    Selection { objects, kinds, .. }: &Selection<'_>,
) -> String {
    let namespace = namespace(client.context, args);
    if objects.is_empty() {
        let namespaced = kinds
            .iter()
            .all(|kind| client.cluster().kinds.get(*kind).is_namespaced());
        return match namespace.filter(|_| namespaced) {
            Some(namespace) => format!("No resources found in {namespace} namespace."),
            None => "No resources found".into(),
        };
    }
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
        row.extend(cells(
            client.context,
            object,
            args.string_flag("output").is_some(),
        ));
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
    let tables: Vec<String> = groups
        .map(|group| format_table(&Vec::from_iter(group.iter().map(build_row)), show_headers))
        .collect();
    tables.join(if show_headers { "\n\n" } else { "\n" })
}

/// Formats the rows for objects of one kind as an aligned table. Omits each column in which no row has a value.
fn format_table(rows: &[Vec<Cell>], show_headers: bool) -> String {
    let mut lines = vec![String::new(); rows.len() + usize::from(show_headers)];
    for (column, (heading, _)) in rows[0].iter().enumerate() {
        if rows.iter().all(|row| row[column].1.is_none()) {
            continue;
        }
        let placeholder = if *heading == "AGE" { "<unknown>" } else { "" };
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
