//! Generates the table of Go types from which pod template hashes are computed.

use std::process::Command;

use crate::{TaskResult, files, process, workspace::Workspace};

/// Generates `core/src/hash/schema/table.rs` from the per-version tables in `tests/schema`.
pub(crate) fn run(workspace: &Workspace) -> TaskResult {
    let binary_args = ["--package", "kubeloupe-tests", "--bin", "schema"];
    process::run(process::cargo(workspace, &["run", "--quiet"]).args(binary_args))
}

/// Writes `tests/schema/1.NN.json.gz` from the Go types of `release`, and then calls [`run`].
pub(crate) fn add_release(workspace: &Workspace, release: &str) -> TaskResult {
    let (minor, module_version) = parse_release(release)
        .ok_or_else(|| format!("`{release}` is not a Kubernetes release such as 1.38 or 1.38.2"))?;
    let go_module_folder = workspace.target_dir().join("schema");
    files::recreate_folder(&go_module_folder)?;
    let source = files::read(&workspace.path("tests/schema/reflect/main.go"))?;
    files::write(&go_module_folder.join("main.go"), &source)?;
    let go = |args: &[&str]| {
        let mut command = Command::new("go");
        command.args(args).current_dir(&go_module_folder);
        command
    };
    process::read_stdout(&mut go(&["version"]))
        .map_err(|error| format!("{error}\nThis command needs Go. Install it from https://go.dev/dl."))?;
    process::run(&mut go(&["mod", "init", "schema"]))?;
    process::run(&mut go(&["get", &format!("k8s.io/api/core/v1@{module_version}")]))?;
    let table = workspace.path(&format!("tests/schema/1.{minor}.json.gz"));
    process::run(go(&["run", ".", &module_version]).arg(table))?;
    run(workspace)
}

/// The minor version of a release, and its version of `k8s.io/api`.
fn parse_release(release: &str) -> Option<(u32, String)> {
    let rest = release.strip_prefix("1.")?;
    let (minor, patch) = rest.split_once('.').unwrap_or((rest, "0"));
    Some((minor.parse().ok()?, format!("v0.{minor}.{patch}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn release_maps_to_its_module_version() {
        assert_eq!(parse_release("1.38"), Some((38, "v0.38.0".into())));
        assert_eq!(parse_release("1.39.0-rc.1"), Some((39, "v0.39.0-rc.1".into())));
        assert_eq!(parse_release("38"), None);
    }
}
