//! Runs the CLI from the quick build, which it shares with `cargo xtask serve`.

use std::{path::Path, process::Command};

use crate::{
    TaskResult, files,
    modules::{self, Profile},
    npm,
    process::{self, print_status},
    serve, site,
    workspace::Workspace,
};

/// Returns the CLI's exit code.
pub(crate) fn run(workspace: &Workspace, args: &[&str]) -> TaskResult<u8> {
    let folder = workspace.target_dir().join("cli");
    // The manifest is written last, so it dates the last complete build.
    let manifest = folder.join("package.json");
    if files::last_modified(&manifest) <= serve::last_change(workspace, &serve::CLI_SOURCES) {
        build(workspace, &folder.join("dist"))?;
        files::write(
            &manifest,
            &files::read(&workspace.npm_package_dir().join("package.json"))?,
        )?;
    }
    let mut node = Command::new(npm::find_node()?);
    npm::tune_for_short_runs(workspace, &mut node);
    let status = node.arg(folder.join("dist/cli.js")).args(args).status();
    let status = status.map_err(|error| format!("cannot start node: {error}"))?;
    let code = status.code().and_then(|code| u8::try_from(code).ok());
    code.ok_or_else(|| format!("the CLI was stopped ({status})"))
}

fn build(workspace: &Workspace, out: &Path) -> TaskResult {
    print_status(
        "Building",
        "the CLI without optimisation; `cargo xtask dist` builds a faster one",
    );
    let package = workspace.npm_package_dir();
    npm::install_bundler(&package)?;
    let bindings = modules::build_all(workspace, Profile::Quick)?;
    files::recreate_folder(&out.join("wasm"))?;
    site::write_modules(workspace, &bindings.folder, &out.join("wasm"))?;
    process::run_quietly(
        Command::new(npm::find_node()?)
            .arg(package.join("build.mjs"))
            .arg(out),
    )
}
