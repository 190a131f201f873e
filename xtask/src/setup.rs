//! Installs the tools of `cargo xtask serve` and `cargo xtask test` ahead of time.

use std::time::Instant;

use crate::{
    TaskResult, bindgen, chromium, npm,
    process::print_status,
    stage::{Stage, Tier},
    workspace::Workspace,
};

pub(crate) fn run(workspace: &Workspace) -> TaskResult {
    npm::check_node_for_tests()?;
    let start = Instant::now();
    Stage::ALL
        .iter()
        .filter(|stage| stage.tier() == Tier::Test)
        .try_for_each(|stage| stage.install_tools(workspace))?;
    chromium::find_or_install_fastest(workspace)?;
    bindgen::install_cli(workspace)?;
    print_status("Ready", &format!("after {:.1} s", start.elapsed().as_secs_f64()));
    Ok(())
}
