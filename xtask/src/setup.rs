//! Installs the tools ahead of time.

use std::time::Instant;

use crate::{TaskResult, bindgen, process::print_status, stage::Stage, trunk, workspace::Workspace};

pub(crate) fn run(workspace: &Workspace) -> TaskResult {
    let start = Instant::now();
    Stage::ALL
        .iter()
        .try_for_each(|stage| stage.install_tools(workspace))?;
    bindgen::install_cli(workspace)?;
    trunk::find_or_install(workspace)?;
    print_status("Ready", &format!("after {:.1} s", start.elapsed().as_secs_f64()));
    Ok(())
}
