//! `kubectl events`.

use super::args::{Args, unsupported_error};
use super::client::Client;
use super::columns::scalar_text;
use super::select::{namespace, resolve_kind};
use super::table::{Row, format_table};
use super::{Error, Result, events, usage_error, watch};

pub(super) const TYPES: [&str; 2] = ["Normal", "Warning"];

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    if let Some(word) = args.positionals.first() {
        return Err(unsupported_error(&format!("events {word}"), client.context.lang));
    }
    let rows = rows(client, args)?;
    if args.is_enabled("watch") {
        return watch::run(client, args, "Event");
    }
    client.print(match namespace(client.context, args) {
        _ if !rows.is_empty() => format_table(&rows, !args.is_enabled("no-headers")),
        Some(namespace) => format!("No events found in {namespace} namespace."),
        None => "No events found.".into(),
    });
    Ok(())
}

pub(super) fn rows(client: &mut Client<'_>, args: &Args) -> Result<Vec<Row<'static>>> {
    let object = args
        .string_flag("for")
        .map(|target| object_cell(client, target))
        .transpose()?;
    let types = Vec::from_iter(args.string_flag("types").unwrap_or("Normal,Warning").split(','));
    if !types
        .iter()
        .all(|word| TYPES.iter().any(|known| known.eq_ignore_ascii_case(word)))
    {
        return usage_error("valid --types are Normal or Warning");
    }
    let (namespace, mut rows) = (namespace(client.context, args), Vec::new());
    let text_of = |field: &serde_json::Value| scalar_text(field).unwrap_or_default();
    for event in events::chronological(client, namespace) {
        let (event_type, involved) = (text_of(&event["type"]), &event["involvedObject"]);
        let involved = format!("{}/{}", text_of(&involved["kind"]), text_of(&involved["name"]));
        if object.as_ref().is_none_or(|object| *object == involved)
            && types.iter().any(|word| word.eq_ignore_ascii_case(&event_type))
        {
            rows.push(vec![
                (
                    "NAMESPACE",
                    namespace
                        .is_none()
                        .then(|| text_of(&event["metadata"]["namespace"])),
                ),
                ("LAST SEEN", Some(events::interval(client, &event))),
                ("TYPE", Some(event_type)),
                ("REASON", Some(text_of(&event["reason"]))),
                ("OBJECT", Some(involved)),
                ("MESSAGE", Some(text_of(&event["message"]))),
            ]);
        }
    }
    Ok(rows)
}

/// The object that `--for` names, as the table shows it. It does not have to exist.
fn object_cell(client: &Client<'_>, target: &str) -> Result<String> {
    match target.split_once('/') {
        None => usage_error("--for must be in resource/name form"),
        Some((_, name)) if name.contains('/') => {
            usage_error("arguments in resource/name form may not have more than one slash")
        }
        Some((kind, name)) => match resolve_kind(client.cluster(), kind) {
            Ok(kind) => Ok(format!("{}/{name}", client.group_kind(kind).1)),
            Err(Error::Kubectl(message)) => Err(Error::Kubectl(message.replacen("error: ", "", 1))),
            Err(error) => Err(error),
        },
    }
}
