//! Installs Debian packages.

use std::process::Command;

use crate::{TaskResult, process};

/// Installs `packages`. Fails with `unavailable_message` if apt-get is missing or needs a password.
pub(crate) fn install(packages: &[&str], unavailable_message: &str) -> TaskResult {
    process::read_stdout(&mut apt_get(&["--version"])).map_err(|_| unavailable_message)?;
    process::print_status(
        "Installing",
        &format!("{} with apt-get (about a minute)", packages.join(" and ")),
    );
    process::run(&mut apt_get(&["update", "--quiet"]))?;
    process::run(apt_get(&["install", "--quiet", "--yes", "--no-install-recommends"]).args(packages))
}

fn apt_get(args: &[&str]) -> Command {
    let mut command = if is_root() {
        Command::new("apt-get")
    } else {
        let mut command = Command::new("sudo");
        command.args(["-n", "apt-get"]);
        command
    };
    command.args(args).env("DEBIAN_FRONTEND", "noninteractive");
    command
}

pub(crate) fn is_root() -> bool {
    process::read_stdout(Command::new("id").arg("-u")).is_ok_and(|id| id.trim() == "0")
}
