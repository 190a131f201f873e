//! Adds the pages of the lessons and incidents, the home page's text and the search to an assembled site.

use std::path::Path;

use crate::{
    TaskResult, files,
    lessons::{self, Use},
    modules::Bindings,
    process::{self, print_status},
    site,
    workspace::Workspace,
};

/// If `site` has the manual, the search covers it, and its pages get the top bar. `url` adds canonical links and a
/// sitemap. Its default is the environment variable `KUBELOUPE_SITE_URL`.
pub(crate) fn add(workspace: &Workspace, bindings: &Bindings, site: &Path, url: Option<&str>) -> TaskResult {
    let lessons = lessons::compiled_for(workspace, bindings, Use::Pages)?;
    print_status("Writing", "the pages of the lessons and incidents");
    let code = site::bundle_script(workspace, "pages/build")?;
    // Node looks for the program's dependencies above this path.
    let program = workspace.npm_package_dir().join("node_modules/.pages.mjs");
    files::write(&program, code.as_bytes())?;
    process::run(
        bindings
            .node(workspace)?
            .args([&program, &lessons, site])
            .envs(url.map(|url| ("KUBELOUPE_SITE_URL", url)))
            .current_dir(workspace.root()),
    )
}
