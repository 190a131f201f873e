//! Installs the tools of `cargo xtask serve` and `cargo xtask test` ahead of time.

use std::time::Instant;

use crate::{
    TaskResult, bindgen, npm,
    process::print_status,
    stage::{Stage, Tier},
    workspace::Workspace,
};

pub(crate) fn run(workspace: &Workspace) -> TaskResult {
    let start = Instant::now();
    Stage::ALL
        .iter()
        .filter(|stage| stage.tier() == Tier::Test)
        .try_for_each(|stage| stage.install_tools(workspace))?;
    npm::install_bundler(&workspace.npm_package_dir())?;
    bindgen::install_cli(workspace)?;
    print_status("Ready", &format!("after {:.1} s", start.elapsed().as_secs_f64()));
    Ok(())
}
