//! A subset of kubectl for a simulated cluster: `get`, `describe`, `events`, `delete`, `patch`, `scale`, `label`,
//! `annotate`, `taint`, `cordon`, `uncordon`, `drain`, `set image`, `rollout` and `create`.
//!
//! [`run`] never changes the world (the simulated cluster) that it is given. It sends the command's requests to a copy,
//! and returns the accepted ones as scenario actions, which the caller can play, share and export.
//!
//! The output is that of kubectl 1.34, as recorded in `tests/kubectl`. The simulator's own notes are kept separate.

mod annotate;
mod args;
mod client;
mod columns;
mod complete;
mod create;
mod delete;
mod describe;
mod drain;
mod equivalent;
mod events;
mod events_command;
mod field_selector;
mod get;
mod jsonpath;
mod label;
mod manifest;
mod patch;
mod pod_status;
mod replicas;
mod rollout;
mod scale;
mod select;
mod set_image;
mod taint;
mod template;

pub use crate::compat::renamed::kubectl::*;

pub use complete::{Completion, complete};
#[doc(hidden)]
pub use create::ManifestFile;
pub(crate) use equivalent::patch_command;
pub use equivalent::{delete_command, equivalent_command, patch_body, remove_finalizer_command};

use args::{Args, Verb};
use client::Client;
use kubeloupe_core::Map;
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::World;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::text::Lang;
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

enum Error {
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

/// Runs a command line. A leading `kubectl` or `k` is optional.
pub fn run(context: Context<'_>, line: &str) -> Outcome {
    run_with_files(context, line, &[])
}

/// Like [`run`], with the files that `create -f` can read.
#[doc(hidden)]
pub fn run_with_files(context: Context<'_>, line: &str, files: &[ManifestFile]) -> Outcome {
    let mut client = Client::new(context);
    let result = Args::parse(line, context.lang).and_then(|args| match args.verb {
        Verb::Get => get::run(&mut client, &args),
        Verb::Describe => describe::run(&mut client, &args),
        Verb::Events => events_command::run(&mut client, &args),
        Verb::Delete => delete::run(&mut client, &args),
        Verb::Patch => patch::run(&mut client, &args),
        Verb::Scale => scale::run(&mut client, &args),
        Verb::Label => label::run(&mut client, &args),
        Verb::Annotate => annotate::run(&mut client, &args),
        Verb::Taint => taint::run(&mut client, &args),
        Verb::Cordon | Verb::Uncordon | Verb::Drain => drain::run(&mut client, &args),
        Verb::SetImage => set_image::run(&mut client, &args),
        Verb::Restart => rollout::run(&mut client, &args, rollout::restart),
        Verb::Undo => rollout::run(&mut client, &args, rollout::undo),
        Verb::History => rollout::run(&mut client, &args, rollout::history),
        Verb::Create => create::run(&mut client, &args, files),
    });
    client.finish(result)
}

/// The namespace with the most objects, ignoring the `kube-*` namespaces; `default` if there is none.
pub fn default_namespace(world: &World) -> String {
    let mut counts: Map<Name, usize> = Map::default();
    for object in world.api().objects() {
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
