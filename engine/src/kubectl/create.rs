//! `kubectl create -f`. The prompt has no file system, so its only files are those that a lesson provides.

use super::args::{Args, Verb, unsupported_error};
use super::client::Client;
use super::{Error, Result, usage_error};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

/// A file that `kubectl create -f` can read.
#[derive(Clone, Debug)]
pub struct ManifestFile {
    name: String,
    objects: Vec<Value>,
}

impl ManifestFile {
    /// If `command` is `kubectl create -f FILE`, returns that file with the objects that the scenario `actions` create.
    pub fn of_command(command: &str, actions: &[Value]) -> Option<Self> {
        let args = Args::parse(command, Lang::En)
            .ok()
            .filter(|args| args.verb == Verb::Create)?;
        Some(ManifestFile {
            name: args.string_flag("filename")?.to_owned(),
            objects: actions
                .iter()
                .filter_map(|action| action.get("create").cloned())
                .collect(),
        })
    }
}

pub(super) fn run(client: &mut Client<'_>, args: &Args, files: &[ManifestFile]) -> Result {
    let lang = client.context.lang;
    if let Some(word) = args.positionals.first() {
        return Err(unsupported_error(&format!("create {word}"), lang));
    }
    let Some(path) = args.string_flag("filename") else {
        return usage_error("must specify one of -f and -k");
    };
    let Some(file) = files
        .iter()
        .find(|file| file.name == path.trim_start_matches("./"))
    else {
        let names = Vec::from_iter(files.iter().map(|file| file.name.as_str()));
        client.add_note(&match names.as_slice() {
            [] => tr!(lang, kubectl_no_files).to_owned(),
            names => tr!(lang, kubectl_available_files, files = names.join(lang.comma())),
        });
        return usage_error(&format!("the path {path:?} does not exist"));
    };
    for object in &file.objects {
        let result = create(client, args, path, object.clone());
        client.record_result(result);
    }
    Ok(())
}

fn create(client: &mut Client<'_>, args: &Args, path: &str, mut object: Value) -> Result {
    match (
        object["metadata"]["namespace"].as_str(),
        args.string_flag("namespace"),
    ) {
        (Some(own), Some(given)) if own != given => {
            return usage_error(&format!(
                "the namespace from the provided object {own:?} does not match the namespace {given:?}. You must pass '--namespace={own}' to perform this operation."
            ));
        }
        // The API server drops the namespace of a cluster-scoped object.
        (None, given) if object["metadata"].is_object() => {
            object["metadata"]["namespace"] = given.unwrap_or(client.context.namespace).into();
        }
        _ => {}
    }
    let [version, kind, name] = [
        &object["apiVersion"],
        &object["kind"],
        &object["metadata"]["name"],
    ]
    .map(|value| value.as_str().unwrap_or_default());
    let group = version
        .split_once('/')
        .map(|(group, _)| format!(".{group}"))
        .unwrap_or_default();
    let output = format!("{}{group}/{name} created", kind.to_lowercase());
    client
        .send_action(json!({ "create": object }), &[])
        .map_err(|error| match error {
            Error::Kubectl(message) => {
                Error::Kubectl(message.replacen("): ", &format!("): error when creating {path:?}: "), 1))
            }
            note => note,
        })?;
    client.print(output);
    Ok(())
}
