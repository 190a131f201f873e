//! A subset of kubectl for a simulated cluster. `docs/kubectl.md` lists the commands.
//!
//! [`run`] never changes the world (the simulated cluster) that it is given. It sends the command's requests to a copy,
//! and returns the accepted ones as scenario actions, which the caller can play, share and export.
//!
//! The output is that of kubectl 1.34, as recorded in `tests/kubectl`. The simulator's own notes are kept separate.

mod annotate;
mod api_resources;
mod apply;
mod args;
mod client;
mod clock;
mod columns;
mod complete;
mod create;
mod delete;
mod describe;
mod documents;
mod drain;
mod edit;
mod endpoints;
mod equivalent;
mod events;
mod events_command;
mod expose;
mod field_selector;
mod get;
mod job_status;
mod jsonpath;
mod label;
mod manifest;
mod patch;
mod pending;
mod pod_status;
mod programs;
mod replicas;
mod review;
mod revisions;
mod rollout;
mod scale;
mod select;
mod set_env;
mod set_image;
mod shell;
mod storage;
mod table;
mod taint;
mod template;
mod wait;

pub use crate::compat::renamed::kubectl::*;

pub use complete::{Completion, complete};
#[doc(hidden)]
pub use documents::ManifestFile;
pub use equivalent::{delete_command, equivalent_command, patch_body, remove_finalizer_command};
pub(crate) use equivalent::{patch_command, target_args};
pub(crate) use {describe::selector_text, shell::split_command};

use args::{Args, Verb};
use client::Client;
use kubeloupe_core::Map;
use kubeloupe_core::object::{Duration, Name};
use kubeloupe_core::sim::World;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::manifest::review::Remark;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;
use serde::Serialize;
use serde_json::Value;

/// The cluster and settings that a command runs with.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub world: &'a World,
    /// The wall-clock time at which the simulation starts.
    pub epoch: Epoch,
    /// The namespace of a command without `-n`.
    pub namespace: &'a str,
    /// The language of [`Outcome::notes`].
    pub lang: Lang,
}

/// The result of a command.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Outcome {
    /// What kubectl prints to stdout and stderr, without the final newline.
    pub output: String,
    /// Notes from the simulator, such as what it does not support.
    pub notes: Vec<String>,
    /// Whether the exit code is 1. A command that fails for one object can still change others.
    pub failed: bool,
    /// The accepted requests, as scenario actions without `at`.
    pub actions: Vec<Value>,
}

/// What a lesson adds to a command's [`Context`].
#[doc(hidden)]
#[derive(Clone, Copy, Default)]
pub struct Environment<'a> {
    pub(crate) files: &'a [ManifestFile],
    /// The scenario that the world runs. If it is set, the caller advances its clock by [`Reply::waited`].
    pub(crate) scenario: Option<&'a Scenario>,
    /// Whether `delete` waits until its objects are gone.
    pub(crate) waits_for_deletion: bool,
    /// How long `--watch` runs.
    pub(crate) watch_time: Option<Duration>,
    /// Whether a field that the API server would refuse only gets a note. Released files have such commands.
    pub(crate) accepts_invalid_fields: bool,
}

impl<'a> Environment<'a> {
    pub fn with_files(files: &'a [ManifestFile]) -> Self {
        Environment {
            files,
            ..Self::default()
        }
    }
}

/// An [`Outcome`], with what a prompt does next.
#[doc(hidden)]
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Reply {
    pub outcome: Outcome,
    /// If set, the prompt lets the user edit a text, and runs the command again with that text after its line.
    pub editor: Option<Editor>,
    /// How long the command has blocked.
    pub(crate) waited: Duration,
    /// Those of the notes that are about the fields of a manifest.
    pub(crate) remarks: Vec<Remark>,
}

/// The text for a command that reads one.
#[doc(hidden)]
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Editor {
    pub text: String,
    /// The line that has an error.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
}

enum Error {
    /// The command reads a text, which starts as this one.
    NeedsText(String),
    /// Real kubectl fails with this output.
    Kubectl(String),
    /// The simulator rejects the command with this note.
    Simulator(String),
}

type Result<T = ()> = std::result::Result<T, Error>;

/// An error that kubectl detects without the API server.
fn usage_error<T>(message: &str) -> Result<T> {
    Err(Error::Kubectl(format!("error: {message}")))
}

/// Runs a command line. A leading `kubectl` or `k` is optional. Further lines are the text that `-f -` or `edit` reads.
pub fn run(context: Context<'_>, line: &str) -> Outcome {
    let mut reply = reply(context, Environment::default(), line);
    if reply.editor.is_some() && !reply.outcome.failed {
        reply.outcome.failed = true;
        reply
            .outcome
            .notes
            .push(tr!(context.lang, kubectl_needs_text).into());
    }
    reply.outcome
}

/// Like [`run`], for a prompt that has an editor.
#[doc(hidden)]
pub fn reply(context: Context<'_>, environment: Environment<'_>, input: &str) -> Reply {
    let shown = context.world.with_system_namespaces();
    let mut client = Client::new(Context {
        world: shown.as_ref().unwrap_or(context.world),
        ..context
    });
    client.environment = environment;
    let mut typed_text = split_command(input).1.map(str::to_owned);
    let result = shell::parse(input, context.lang).map(|input| {
        typed_text.clone_from(&input.text);
        client.stdin = input.text;
        for (index, words) in input.stages.iter().enumerate() {
            if index > 0 && !client.pipe() {
                break;
            }
            let result = programs::run(&mut client, words).unwrap_or_else(|| run_kubectl(&mut client, words));
            if index == 0 && client.stdin.is_some() && result.is_ok() && !client.has_failed() {
                client.add_note(tr!(context.lang, kubectl_text_unused));
            }
            client.record_result(result);
        }
    });
    client.record_result(result);
    client.finish(typed_text)
}

/// What `kubectl get -o jsonpath={.PATH}` prints for an object. It is empty if the path selects nothing.
pub(crate) fn field_text(
    world: &World,
    epoch: Epoch,
    object: &kubeloupe_core::object::Object,
    path: &str,
) -> String {
    crate::budget::spend(10);
    let namespace = world.cluster().names.text(object.meta.namespace);
    let manifest = manifest::manifest(
        &Client::new(Context {
            world,
            epoch,
            namespace,
            lang: Lang::En,
        }),
        object,
    );
    Vec::from_iter(
        jsonpath::find(&manifest, &format!(".{path}"))
            .into_iter()
            .map(jsonpath::plain_text),
    )
    .join(" ")
}

fn run_kubectl(client: &mut Client<'_>, words: &[String]) -> Result {
    let args = Args::from_words(words, client.context.lang)?;
    let suffix = match args.string_flag("dry-run") {
        None | Some("none") => None,
        Some("client") => Some(" (dry run)"),
        Some("server") => Some(" (server dry run)"),
        Some(other) => {
            return usage_error(&format!(
                r#"Invalid dry-run value ({other}). Must be "none", "server", or "client"."#
            ));
        }
    };
    let run = |client: &mut Client<'_>| match args.string_flag("output") {
        Some(format)
            if !matches!(
                args.verb,
                Verb::Get
                    | Verb::Create
                    | Verb::Expose
                    | Verb::Run
                    | Verb::Apply
                    | Verb::Replace
                    | Verb::ApiResources
            ) =>
        {
            client.print_written_objects(format, |client| dispatch(client, &args))
        }
        _ => dispatch(client, &args),
    };
    let Some(suffix) = suffix else {
        return run(client);
    };
    // These print no suffix, or add it themselves.
    let is_plain = matches!(
        args.verb,
        Verb::Patch | Verb::Taint | Verb::Cordon | Verb::Uncordon | Verb::Drain
    );
    let suffix = if is_plain || args.string_flag("output").is_some() {
        ""
    } else {
        suffix
    };
    client.dry_run(suffix, run)
}

fn dispatch(client: &mut Client<'_>, args: &Args) -> Result {
    match args.verb {
        Verb::Get => get::run(client, args),
        Verb::Describe => describe::run(client, args),
        Verb::Events => events_command::run(client, args),
        Verb::Delete => delete::run(client, args),
        Verb::Edit => edit::run(client, args),
        Verb::Patch => patch::run(client, args),
        Verb::Create if args.positionals.is_empty() => apply::run(client, args),
        Verb::Apply | Verb::Replace => apply::run(client, args),
        Verb::Create | Verb::Run => create::run(client, args),
        Verb::Expose => expose::run(client, args),
        Verb::Scale => scale::run(client, args),
        Verb::Label => label::run(client, args),
        Verb::Annotate => annotate::run(client, args),
        Verb::Taint => taint::run(client, args),
        Verb::Cordon | Verb::Uncordon | Verb::Drain => drain::run(client, args),
        Verb::SetImage => set_image::run(client, args),
        Verb::SetEnv => set_env::run(client, args),
        Verb::Restart => rollout::run(client, args, rollout::restart),
        Verb::Undo => rollout::run(client, args, rollout::undo),
        Verb::History => rollout::run(client, args, rollout::history),
        Verb::Status => rollout::run(client, args, rollout::status),
        Verb::Pause | Verb::Resume => rollout::run(client, args, rollout::set_paused),
        Verb::Wait => wait::run(client, args),
        Verb::ApiResources => api_resources::run(client, args),
    }
}

/// The namespace with the most objects, ignoring the `kube-*` namespaces; `default` if there is none.
pub fn default_namespace(world: &World) -> String {
    let mut counts: Map<Name, usize> = Map::default();
    for object in world
        .api()
        .objects()
        .filter(|object| !world.cluster().is_bookkeeping(object))
    {
        *counts.entry(object.meta.namespace).or_default() += 1;
    }
    let counts = counts
        .iter()
        .map(|(name, count)| (*count, world.cluster().names.text(*name)));
    let largest = counts
        .filter(|(_, name)| !name.is_empty() && !name.starts_with("kube-"))
        .max();
    largest.map_or("default", |(_, name)| name).to_owned()
}
