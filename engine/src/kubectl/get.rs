//! `kubectl get`.

use super::args::{Args, unsupported};
use super::client::Client;
use super::columns::{Cell, cells, list};
use super::manifest::manifest;
use super::select::{Selection, namespace, select};
use super::{Error, Result, invalid};
use kubeloupe_core::object::{Name, Object};
use kubeloupe_formats::wire::hash_value;
use serde_json::{Value, json};

const MAX_SHOWN: usize = 500;
pub(super) const FORMATS: [&str; 4] = ["wide", "name", "yaml", "json"];

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let (lang, format) = (client.context.lang, args.text("output"));
    match format {
        Some(format) if !FORMATS.contains(&format) => return Err(unsupported(&format!("-o {format}"), lang)),
        Some(format) if format != "wide" && args.is_on("show-labels") => {
            return invalid(&format!(
                "--show-labels option cannot be used with {format} printer"
            ));
        }
        _ if args.words.is_empty() => return Err(Error::Kubectl(NO_TYPE.into())),
        _ => {}
    }
    let mut selection = select(client, args, &args.words)?;
    if selection.objects.len() > MAX_SHOWN {
        client.note(&tr!(
            lang,
            kubectl_truncated,
            limit = MAX_SHOWN,
            count = selection.objects.len()
        ));
        selection.objects.truncate(MAX_SHOWN);
    }
    match format {
        _ if selection.objects.is_empty() && client.has_failed() => {}
        Some("name") => selection
            .objects
            .iter()
            .for_each(|object| client.print(client.name(object))),
        Some("json") => {
            // kubectl indents by four spaces, and serde_json by two.
            for line in format!("{:#}", document(client, &selection)).lines() {
                client.print(" ".repeat(line.len() - line.trim_start().len()) + line);
            }
        }
        Some("yaml") => {
            let yaml = crate::yaml::document(&hash_value(&document(client, &selection)));
            client.print(yaml.trim_end());
        }
        _ => client.print(tables(client, args, &selection)),
    }
    Ok(())
}

const NO_TYPE: &str = "\
You must specify the type of resource to get. Use \"kubectl api-resources\" for a complete list of supported resources.

error: Required resource not specified.
Use \"kubectl explain <resource>\" for a detailed description of that resource (e.g. kubectl explain pods).
See 'kubectl get -h' for help and examples";

fn document(client: &mut Client<'_>, selection: &Selection<'_>) -> Value {
    client.note(tr!(client.context.lang, kubectl_partial));
    let mut items: Vec<Value> = selection
        .objects
        .iter()
        .map(|object| manifest(client.context, object))
        .collect();
    items.pop_if(|_| selection.named == 1).unwrap_or_else(|| {
        json!({ "apiVersion": "v1", "items": items, "kind": "List", "metadata": { "resourceVersion": "" } })
    })
}

fn tables(client: &Client<'_>, args: &Args, Selection { objects, kinds, .. }: &Selection<'_>) -> String {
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
    let row = |object: &&Object| {
        let mut row = Vec::new();
        if namespace.is_none() {
            let own = Some(object.meta.namespace).filter(|own| *own != Name::EMPTY);
            row.push(("NAMESPACE", own.map(|own| client.text(own).to_owned())));
        }
        let name = if kinds.len() > 1 {
            client.name(object)
        } else {
            client.text(object.meta.name).into()
        };
        row.push(("NAME", Some(name)));
        row.extend(cells(client.context, object, args.text("output").is_some()));
        if args.is_on("show-labels") {
            let labels = object.meta.labels.iter();
            row.push((
                "LABELS",
                Some(list(labels.map(|(key, value)| {
                    format!("{}={}", client.text(*key), client.text(*value))
                }))),
            ));
        }
        row
    };
    let headers = !args.is_on("no-headers");
    let groups = objects.chunk_by(|left, right| left.kind == right.kind);
    let tables: Vec<String> = groups
        .map(|group| table(&Vec::from_iter(group.iter().map(row)), headers))
        .collect();
    tables.join(if headers { "\n\n" } else { "\n" })
}

/// Formats the rows for objects of one kind as an aligned table. Omits each column in which no row has a value.
fn table(rows: &[Vec<Cell>], headers: bool) -> String {
    let mut lines = vec![String::new(); rows.len() + usize::from(headers)];
    for (column, (heading, _)) in rows[0].iter().enumerate() {
        if rows.iter().all(|row| row[column].1.is_none()) {
            continue;
        }
        let missing = if *heading == "AGE" { "<unknown>" } else { "" };
        let values = rows.iter().map(|row| row[column].1.as_deref().unwrap_or(missing));
        let cells = headers.then_some(*heading).into_iter().chain(values);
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
