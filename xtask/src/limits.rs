//! Runs `tests/limits`, which tests the CLI with inputs at and above each of its limits.

use std::process::Command;

use crate::{TaskResult, dist, modules::Profile, npm, process, suite, workspace::Workspace};

pub(crate) const SUITE_FOLDER: &str = "tests/limits";

/// Takes `[--dist FOLDER] [FILTER…]`, and runs the cases whose names contain a filter, or all of them.
pub(crate) fn run(workspace: &Workspace, options: &[&str]) -> TaskResult {
    npm::install_packages(workspace)?;
    let (dist_folder, filters) = match options {
        ["--dist", folder, filters @ ..] => (workspace.path(folder), filters),
        filters => {
            dist::build_package(workspace, Profile::Optimised)?;
            (workspace.npm_package_dir().join("dist"), filters)
        }
    };
    let cli = dist_folder.join("cli.js");
    let suite = suite::bundle(workspace, SUITE_FOLDER)?;
    process::run(Command::new(npm::find_node()?).arg(suite).arg(cli).args(filters))
}
