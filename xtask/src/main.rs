//! The project's build and test commands: `cargo xtask <command>`.
//!
//! This crate has almost no dependencies, because every command waits for it to compile.
#![allow(clippy::disallowed_types, reason = "build tools need not be deterministic")]

mod apt;
mod background;
mod bench;
mod bindgen;
mod bless;
mod chromium;
mod cli;
mod conformance;
mod context;
mod cpu_time;
mod dependencies;
mod dist;
mod files;
mod fingerprint;
mod fuzz;
mod lessons;
mod limits;
mod manual;
mod modules;
mod native;
mod node_tests;
mod npm;
mod page;
mod pages;
mod process;
mod recipes;
mod replay;
mod runner;
mod schema;
mod selection;
mod serve;
mod server;
mod setup;
mod site;
mod sizes;
mod stage;
mod suite;
mod test_counts;
mod texts;
mod tools;
mod trunk;
mod version;
mod wasm_tests;
mod workspace;

use std::{env, process::ExitCode};

use modules::Profile;
use stage::Tier;
use workspace::Workspace;

const HELP: &str = "\
cargo xtask <command>

  serve [--port N] [--open] [--watch]   build the app and serve it at http://127.0.0.1:8080
  cli [argument…]                       run the CLI from the same build as serve, which is not optimised
  test [--keep-going] [filter…]         check the formatting, and test the simulation natively and in Chromium;
                                        a filter is a stage, a *.test.mjs file, or part of a test's name
  ci [--keep-going] [filter…]           run what .ci/run adds: the lints and all other tests, on the optimised build
  release [--keep-going] [filter…]      run every stage, and make the sampled tests exhaustive
  dist [--brotli]                       what is published, in dist: the site, the npm tarball, the app in one file, checksums
  package [--quick]                     only the npm package, in web/npm/dist; --quick does not optimise it
  recipes [case…]                       test the site generators, Firefox, WebKit and both ways to install
  replay PATH…                          replay recordings of the real controllers and compare
  conformance [--help] [option…]        compare forecasts and advice with a real control plane on 127.0.0.1
  schema [1.NN]                         write the core's table of Go types; with a release, add its types first (needs Go)
  bench [--dist FOLDER]… [section…]     measure speed and memory, and print Markdown tables
  fuzz [--seconds N] [target…]          fuzz the readers, for ten minutes each
  limits [--dist FOLDER] [filter…]      try the CLI at and above each input limit
  audit                                 look for security advisories about the dependencies
  notes TAG                             print the release notes, if TAG names the current version
  bless [TEST…]                         update generated files and expected output
  setup                                 find or install the tools that serve, the lints and the tests need

Each command sets up what it needs by itself.";

/// The result of a task. An error is a message for the developer.
type TaskResult<T = ()> = Result<T, String>;

fn main() -> ExitCode {
    if cfg!(windows) {
        eprintln!("xtask: building kubeloupe needs Linux or macOS; on Windows, use WSL");
        return ExitCode::FAILURE;
    }
    let args: Vec<String> = env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    let outcome = Workspace::find().and_then(|workspace| match &args[..] {
        ["cli", arguments @ ..] => cli::run(&workspace, arguments).map(ExitCode::from),
        args => run(workspace, args).map(|()| ExitCode::SUCCESS),
    });
    match outcome {
        Ok(code) => code,
        Err(message) => {
            eprintln!("\nxtask: {message}");
            ExitCode::FAILURE
        }
    }
}

fn run(workspace: Workspace, args: &[&str]) -> TaskResult {
    match args {
        [] | ["help" | "--help" | "-h"] | ["test" | "ci" | "release", "--help" | "-h"] => {
            println!("{HELP}");
            Ok(())
        }
        ["setup"] => setup::run(&workspace),
        ["serve", options @ ..] => serve::run(&workspace, options),
        ["test", options @ ..] => runner::run(&workspace, Tier::Test, options),
        ["ci", options @ ..] => runner::run(&workspace, Tier::Ci, options),
        ["release", options @ ..] => runner::run(&workspace, Tier::Release, options),
        ["dist", options @ ..] => dist::run(&workspace, options),
        ["package", options @ ..] if has_only_flag(options, "quick")? => {
            dist::build_package(&workspace, Profile::Quick)
        }
        ["package", ..] => dist::build_package(&workspace, Profile::Optimised),
        ["recipes", cases @ ..] => recipes::run(&workspace, cases),
        ["replay", paths @ ..] => replay::run(&workspace, paths),
        ["conformance", options @ ..] => conformance::run(&workspace, options),
        // Run by a build hook in Trunk.toml, to add the files that Trunk does not build.
        ["trunk-hook"] => trunk::add_files(&workspace),
        ["schema"] => schema::run(&workspace),
        ["schema", release] => schema::add_release(&workspace, release),
        ["bench", options @ ..] => bench::run(&workspace, options),
        ["fuzz", options @ ..] => fuzz::run(&workspace, options),
        ["limits", options @ ..] => limits::run(&workspace, options),
        ["audit"] => dependencies::audit(&workspace),
        ["notes", tag] => version::print_notes(&workspace, tag),
        ["bless", filters @ ..] => bless::run(&workspace, filters),
        other => Err(format!("unknown command `{}`\n\n{HELP}", other.join(" "))),
    }
}

/// Parses the options of a command that takes only the flag `--NAME`, and returns whether it is present.
fn has_only_flag(options: &[&str], name: &str) -> TaskResult<bool> {
    let advise = |error| format!("{error}; the only option is --{name}");
    let mut parser = lexopt::Parser::from_args(options);
    let mut is_present = false;
    while let Some(arg) = parser.next().map_err(advise)? {
        if arg != lexopt::Arg::Long(name) {
            return Err(advise(arg.unexpected()));
        }
        is_present = true;
    }
    Ok(is_present)
}
