//! Installs the tools ahead of time.

use std::time::Instant;

use crate::{Outcome, npm, process::status, stage::Stage, tools, trunk, workspace::Workspace};

/// A target that has no standard library.
pub(crate) const NO_STD: &str = "wasm32v1-none";

pub(crate) fn run(workspace: &Workspace) -> Outcome {
    let start = Instant::now();
    Stage::ALL
        .iter()
        .try_for_each(|stage| stage.install_tools(workspace))?;
    tools::test_runner(workspace)?;
    trunk::find_or_install(workspace)?;
    status("Ready", &format!("after {:.1} s", start.elapsed().as_secs_f64()));
    Ok(())
}

/// Installs the dependencies of the npm package and of the browser tests.
pub(crate) fn packages(workspace: &Workspace) -> Outcome {
    npm::node()?;
    npm::install(&workspace.npm_package())?;
    npm::install(&workspace.browser_tests())
}
