//! `kubectl edit`. Without text, it asks for an editor. With the edited text, it sends the differences as a patch.

use super::args::Args;
use super::client::Client;
use super::documents::parse;
use super::manifest::manifest;
use super::select::select;
use super::{Error, Result, usage_error};
use crate::yaml::to_yaml;
use kubeloupe_formats::manifest::merge_patch;
use serde_json::json;

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let object = match select(client, args, &args.positionals)?.objects[..] {
        [object] => object,
        [] if client.has_failed() => return Ok(()),
        _ => {
            return Err(Error::Simulator(
                tr!(client.context.lang, kubectl_edit_one_object).into(),
            ));
        }
    };
    let original = manifest(client, object);
    let text = client.read_stdin(|| to_yaml(&original))?;
    let documents = parse(client, &text, "")?;
    let edited = match &documents[..] {
        [] => {
            client.print("Edit cancelled, saved file was empty.");
            return Ok(());
        }
        [edited] => edited,
        _ => {
            return Err(Error::Simulator(
                tr!(client.context.lang, kubectl_edit_one_object).into(),
            ));
        }
    };
    let patch = merge_patch(&original, &edited.manifest);
    if patch == json!({}) {
        client.print("Edit cancelled, no changes made.");
        return Ok(());
    } else if ["/apiVersion", "/kind", "/metadata/name"]
        .iter()
        .any(|path| original.pointer(path) != edited.manifest.pointer(path))
    {
        return usage_error("At least one of apiVersion, kind and name was changed");
    }
    let result = client.patch(object, "merge", patch);
    let result = result.map(|_| client.print(format!("{} edited", client.qualified_name(object))));
    edited.record_result(client, result);
    Ok(())
}
