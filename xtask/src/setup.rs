//! Installs the tools ahead of time.

use std::time::Instant;

use crate::{
    TaskResult, api, bindgen, chromium,
    modules::{self, Profile},
    npm,
    process::print_status,
    recipes,
    stage::Stage,
    trunk,
    workspace::Workspace,
};

pub(crate) fn run(workspace: &Workspace) -> TaskResult {
    npm::check_node_for_tests()?;
    let start = Instant::now();
    Stage::ALL
        .iter()
        .try_for_each(|stage| stage.install_tools(workspace))?;
    chromium::find_or_install_fastest(workspace)?;
    bindgen::install_cli(workspace)?;
    trunk::find_or_install(workspace)?;
    print_status("Ready", &format!("after {:.1} s", start.elapsed().as_secs_f64()));
    Ok(())
}

/// Does the slow work that `cargo xtask release` reuses. After [`run`], this writes to no folder that the tests use, so
/// it can run beside them.
pub(crate) fn prepare_release(workspace: &Workspace) -> TaskResult {
    recipes::install_programs(workspace, &recipes::CASES)?;
    modules::build_all(workspace, Profile::Optimised)?;
    api::prepare(workspace)
}
