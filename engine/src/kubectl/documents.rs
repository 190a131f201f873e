//! The manifests that `-f` reads. The prompt has no file system, so they are typed, piped or provided by a lesson.

use super::args::Args;
use super::client::Client;
use super::select::MAX_CHANGED_OBJECTS;
use super::{Error, Result, usage_error};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{locate, read_tree};
use kubeloupe_formats::text::{Lang, describe_error};
use kubeloupe_formats::wire::to_hashable_value;
use serde_json::Value;

/// A file that `-f` and `cat` can read.
#[derive(Clone, Debug)]
pub struct ManifestFile {
    pub(super) name: String,
    objects: Vec<Value>,
}

impl ManifestFile {
    /// If `command` has `-f FILE`, returns that file with the objects that the scenario `actions` create or update.
    pub fn of_command(command: &str, actions: &[Value]) -> Option<Self> {
        let objects = actions
            .iter()
            .filter_map(|action| action.get("create").or(action.get("update")));
        Some(ManifestFile {
            name: Args::parse(command, Lang::En)
                .ok()?
                .string_flag("filename")?
                .to_owned(),
            objects: objects.cloned().collect(),
        })
    }
}

/// One object of a text.
pub(super) struct Document {
    pub(super) manifest: Value,
    /// Its YAML document, after empty lines that keep its line numbers.
    text: String,
    /// The path of the object in that document, which is not empty in a `List`.
    prefix: String,
}

impl Document {
    /// Records an error about this object, with the line of the field that it names.
    pub(super) fn record_result(&self, client: &mut Client<'_>, result: Result) {
        let is_path = |word: &&str| {
            let (key, rest) = word.split_at(word.find(['.', '[', ':']).unwrap_or(word.len()));
            ["metadata", "spec", "data", "stringData", "status", "type"].contains(&key) && rest.ends_with(':')
        };
        let field = match &result {
            Err(Error::Kubectl(message) | Error::Simulator(message)) => {
                message.split_whitespace().find(is_path)
            }
            _ => None,
        };
        let faulty_field = client.faulty_field.take();
        let line = faulty_field.as_deref().or(field).map(|field| {
            let source = Source {
                name: "",
                bytes: self.text.as_bytes(),
            };
            locate(source, &format!("{}{}", self.prefix, field.trim_end_matches(':'))).line
        });
        client.record_result(result);
        if let Some(line @ 1..) = line {
            client.error_line.get_or_insert(line);
            client.add_note(&tr!(
                client.context.lang,
                kubectl_error_line,
                line = line.to_string()
            ));
        }
    }
}

pub(super) fn to_yaml(manifest: &Value) -> String {
    crate::yaml::document(&to_hashable_value(manifest))
}

/// The text of a lesson's file. If there is none of that name, adds a note that lists the files.
pub(super) fn read_file(client: &mut Client<'_>, path: &str) -> Option<String> {
    let (files, lang) = (client.environment.files, client.context.lang);
    let file = files
        .iter()
        .find(|file| file.name == path.trim_start_matches("./"));
    client.has_file_input = true;
    if file.is_none() {
        let names = Vec::from_iter(files.iter().map(|file| file.name.as_str()));
        client.add_note(&match names.as_slice() {
            [] => tr!(lang, kubectl_no_files).to_owned(),
            names => tr!(lang, kubectl_available_files, files = names.join(lang.comma())),
        });
    }
    Some(Vec::from_iter(file?.objects.iter().map(to_yaml)).join("---\n"))
}

/// The objects that `-f` names, and kubectl's name for their source.
pub(super) fn read<'a>(client: &mut Client<'_>, args: &'a Args) -> Result<(Vec<Document>, &'a str)> {
    let (text, name) = match args.string_flag("filename") {
        None => return usage_error("must specify one of -f and -k"),
        Some("-") => (client.read_stdin(String::new)?, "STDIN"),
        Some(path) => match read_file(client, path) {
            Some(text) => (text, path),
            None => return usage_error(&format!("the path {path:?} does not exist")),
        },
    };
    match parse(client, &text)? {
        documents if documents.is_empty() => {
            usage_error(&format!("no objects passed to {}", args.verb.name()))
        }
        documents => Ok((documents, name)),
    }
}

/// Reads YAML documents or JSON.
pub(super) fn parse(client: &mut Client<'_>, text: &str) -> Result<Vec<Document>> {
    let (lang, lines) = (client.context.lang, Vec::from_iter(text.lines()));
    let (mut documents, mut next_line) = (Vec::new(), 0);
    for lines in lines.split(|line| line.trim_end() == "---") {
        let first_line = next_line;
        next_line += lines.len() + 1;
        if lines
            .iter()
            .all(|line| matches!(line.trim_start().chars().next(), None | Some('#')))
        {
            continue;
        }
        let text = "\n".repeat(first_line) + &lines.join("\n") + "\n";
        let tree = read_tree(
            Source {
                name: "",
                bytes: text.as_bytes(),
            },
            Limits::default(),
        )
        .map_err(|error| {
            client.error_line = Some(error.place.line).filter(|line| *line > 0);
            Error::Simulator(describe_error(&error, lang))
        })?;
        let objects = match tree["items"].as_array().filter(|_| tree["kind"] == "List") {
            Some(items) => Vec::from_iter(
                items
                    .iter()
                    .enumerate()
                    .map(|(index, item)| (item, format!("items[{index}]."))),
            ),
            None => vec![(&tree, String::new())],
        };
        let count = documents.len() + objects.len();
        if count > MAX_CHANGED_OBJECTS {
            return Err(Error::Simulator(tr!(
                lang,
                kubectl_too_many_objects,
                limit = MAX_CHANGED_OBJECTS,
                count = count
            )));
        }
        let document = |(manifest, prefix): (&Value, _)| Document {
            manifest: manifest.clone(),
            text: text.clone(),
            prefix,
        };
        documents.extend(objects.into_iter().map(document));
    }
    Ok(documents)
}
