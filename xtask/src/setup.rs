//! Installs the tools of `cargo xtask serve`, `cargo xtask test`, the lints and the browser tests ahead of time.

use std::time::Instant;

use crate::{
    TaskResult, bindgen,
    process::print_status,
    stage::{Stage, Tier},
    workspace::Workspace,
};

pub(crate) fn run(workspace: &Workspace) -> TaskResult {
    let start = Instant::now();
    Stage::ALL
        .iter()
        .filter(|stage| stage.tier() == Tier::Test || matches!(stage, Stage::Biome | Stage::Journeys))
        .try_for_each(|stage| stage.install_tools(workspace))?;
    bindgen::install_cli(workspace)?;
    print_status("Ready", &format!("after {:.1} s", start.elapsed().as_secs_f64()));
    Ok(())
}
