//! Runs `tests/limits`, which tries the CLI's input limits at their real values.

use std::process::Command;

use crate::{TaskResult, dist, modules::Profile, npm, process, suite, workspace::Workspace};

pub(crate) const SUITE: &str = "tests/limits";

/// Takes `[--dist FOLDER] [FILTER…]`, and runs the cases whose names contain a filter, or all of them.
pub(crate) fn run(workspace: &Workspace, options: &[&str]) -> TaskResult {
    npm::install_packages(workspace)?;
    let (build, filters) = match options {
        ["--dist", folder, filters @ ..] => (workspace.path(folder), filters),
        filters => {
            dist::build_package(workspace, Profile::Optimised)?;
            (workspace.npm_package().join("dist"), filters)
        }
    };
    let cli = build.join("cli.js");
    let suite = suite::bundle(workspace, SUITE)?;
    process::run(Command::new(npm::find_node()?).arg(suite).arg(cli).args(filters))
}
