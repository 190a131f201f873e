//! Builds the manual from `docs` with mdBook, beside the app.

use std::{
    path::{Path, PathBuf},
    process::Command,
};

use crate::{
    TaskResult, files, npm,
    process::{self, print_status},
    tools,
    workspace::Workspace,
};

const MDBOOK_VERSION: &str = "0.5.2";

pub(crate) fn install_mdbook(workspace: &Workspace) -> TaskResult<PathBuf> {
    tools::install_with_conda_or_cargo(workspace, "mdbook", MDBOOK_VERSION)
}

/// Writes the manual to `out`. Its figures use the npm package, which must be built.
pub(crate) fn build(workspace: &Workspace, out: &Path) -> TaskResult {
    let (mdbook, book) = (install_mdbook(workspace)?, workspace.target_dir().join("manual"));
    print_status("Building", "the manual");
    files::recreate_folder(&book)?;
    npm::run_tool(workspace, "manual", &[&book])?;
    process::run_quietly(
        Command::new(mdbook)
            .arg("build")
            .arg(&book)
            .arg("--dest-dir")
            .arg(out),
    )
}
