//! Checks the licences and security advisories of the dependencies; see `deny.toml`.

use std::process::Command;

use crate::{TaskResult, npm, process, tools, workspace::Workspace};

const CARGO_DENY_VERSION: &str = "0.19.0";

pub(crate) fn check_licences(workspace: &Workspace) -> TaskResult {
    cargo_deny(workspace, &["licenses", "sources"])
}

/// Downloads the current advisories for crates and npm packages, and fails if one applies.
pub(crate) fn audit(workspace: &Workspace) -> TaskResult {
    let crates = cargo_deny(workspace, &["advisories"]);
    // The npm package has no dependencies of its own. What it bundles is in the `bundler` workspace.
    let packages = process::run(
        Command::new(npm::find_npm()?)
            .args(["audit", "--workspace=bundler", "--include=dev"])
            .current_dir(workspace.npm_package_dir()),
    );
    crates.and(packages)
}

fn cargo_deny(workspace: &Workspace, checks: &[&str]) -> TaskResult {
    let program = tools::install_with_conda_or_cargo(workspace, "cargo-deny", CARGO_DENY_VERSION)?;
    process::run(
        Command::new(program)
            .args(["--locked", "check"])
            .args(checks)
            .current_dir(workspace.root()),
    )
}
