//! Compiles the programs of earlier releases against today's libraries. This finds breaking changes that a comparison
//! of signatures cannot see, such as a macro that expands to other code.

use std::path::Path;

use crate::{
    TaskResult, files,
    process::{self, print_status},
    releases::{self, LIBRARIES},
    tools::WASM_TARGET,
    workspace::Workspace,
};

/// The releases whose `web` and `www` crates use only the public API. Later ones also use hidden items, which may change.
const COMMITS: [&str; 2] = ["0a554b4", "ff55295"];

pub(crate) fn check(workspace: &Workspace) -> TaskResult {
    COMMITS.iter().try_for_each(|commit| {
        print_status("Checking", &format!("the web and www crates of {commit}"));
        releases::with_sources(workspace, commit, |sources| compile(workspace, sources))
    })
}

fn compile(workspace: &Workspace, sources: &Path) -> TaskResult {
    let manifest = sources.join("Cargo.toml");
    let text = with_libraries_of(workspace.root(), &files::read_text(&manifest)?);
    files::write(&manifest, text.as_bytes())?;
    // Without their manifests, the release's own libraries cannot be used by accident. Their data files stay.
    for library in LIBRARIES.iter().filter(|name| sources.join(name).is_dir()) {
        files::write(&sources.join(library).join("Cargo.toml"), b"")?;
    }
    files::write(
        &sources.join("Cargo.lock"),
        &files::read(&workspace.path("Cargo.lock"))?,
    )?;
    process::run(
        process::cargo(
            workspace,
            &["check", "--quiet", "--workspace", "--target", WASM_TARGET],
        )
        .current_dir(sources)
        .env("CARGO_TARGET_DIR", workspace.target_dir().join("programs"))
        // Renamed items are deprecated, so these programs have hundreds of warnings.
        .env("RUSTFLAGS", "-Awarnings"),
    )
}

/// Changes a release's workspace manifest, so that it has only the programs, and takes the libraries from `checkout`.
fn with_libraries_of(checkout: &Path, manifest: &str) -> String {
    let lines = manifest.lines().map(|line| {
        if line.starts_with("members = ") {
            return r#"members = ["web", "www"]"#.to_owned();
        }
        LIBRARIES.iter().fold(line.to_owned(), |line, name| {
            line.replace(
                &format!("path = {name:?}"),
                &format!("path = {:?}", checkout.join(name)),
            )
        })
    });
    lines.map(|line| line + "\n").collect()
}
