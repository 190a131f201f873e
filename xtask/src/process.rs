use std::{
    io::{BufRead, BufReader, IsTerminal, Read, Write},
    path::Path,
    process::{Command, Stdio},
    thread,
};

use crate::{TaskResult, workspace::Workspace};

/// A cargo command in the workspace. It uses the same cargo binary that started xtask.
pub(crate) fn cargo(workspace: &Workspace, args: &[&str]) -> Command {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let mut command = Command::new(cargo);
    command
        .args(args)
        .current_dir(workspace.root())
        .env("CARGO_TARGET_DIR", workspace.target_dir());
    // These variables describe xtask's package, and must not leak into build scripts or tests.
    for name in [
        "CARGO_MANIFEST_DIR",
        "CARGO_MANIFEST_PATH",
        "CARGO_PKG_NAME",
        "CARGO_PKG_VERSION",
    ] {
        command.env_remove(name);
    }
    // With huge pages in its allocator, rustc takes about 7% less time and 12% more memory.
    if Path::new("/sys/kernel/mm/transparent_hugepage").exists() && std::env::var_os("MALLOC_CONF").is_none()
    {
        command.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    command
}

/// The cargo option that disables incremental compilation. Incremental compilation makes a first build about 10%
/// slower. `CARGO_INCREMENTAL=1` overrides this option.
pub(crate) const NO_INCREMENTAL_FLAG: &str = "--config=profile.test.incremental=false";

/// Runs a command with inherited output.
pub(crate) fn run(command: &mut Command) -> TaskResult {
    let status = command
        .stdin(Stdio::null())
        .status()
        .map_err(|error| spawn_error(command, &error))?;
    if status.success() {
        Ok(())
    } else {
        Err(format!("`{}` failed ({status})", command_line(command)))
    }
}

/// Runs a command and returns what it prints on standard output.
pub(crate) fn read_stdout(command: &mut Command) -> TaskResult<String> {
    let output = command
        .stdin(Stdio::null())
        .output()
        .map_err(|error| spawn_error(command, &error))?;
    if output.status.success() {
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    } else {
        let stderr = String::from_utf8_lossy(&output.stderr);
        Err(format!(
            "`{}` failed ({})\n{}",
            command_line(command),
            output.status,
            stderr.trim_end()
        ))
    }
}

/// Like [`run`], and passes each line of standard output to `on_line`.
pub(crate) fn run_with_line_callback(command: &mut Command, mut on_line: impl FnMut(&str)) -> TaskResult {
    if std::io::stdout().is_terminal() {
        command.env("CARGO_TERM_COLOR", "always");
    }
    let mut child = command
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::inherit())
        .spawn()
        .map_err(|error| spawn_error(command, &error))?;
    if let Some(stdout) = child.stdout.take() {
        for line in BufReader::new(stdout).split(b'\n') {
            let line = line
                .map_err(|error| format!("cannot read what `{}` prints: {error}", command_line(command)))?;
            let line = String::from_utf8_lossy(&line);
            println!("{line}");
            on_line(&line);
        }
    }
    let status = child
        .wait()
        .map_err(|error| format!("cannot wait for `{}`: {error}", command_line(command)))?;
    if status.success() {
        Ok(())
    } else {
        Err(format!("`{}` failed ({status})", command_line(command)))
    }
}

/// Runs a command, and prints its standard error only if it fails.
pub(crate) fn run_quietly(command: &mut Command) -> TaskResult {
    let mut child = command
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .map_err(|error| spawn_error(command, &error))?;
    let stderr = child.stderr.take();
    let reader = thread::spawn(move || {
        let mut text = Vec::new();
        stderr.map(|mut stderr| stderr.read_to_end(&mut text));
        text
    });
    let status = child
        .wait()
        .map_err(|error| format!("cannot wait for `{}`: {error}", command_line(command)))?;
    let text = reader.join().unwrap_or_default();
    if status.success() {
        return Ok(());
    }
    let _ = std::io::stderr().write_all(&text);
    Err(format!("`{}` failed ({status})", command_line(command)))
}

/// Runs `task` for all `items` at once, each in its own thread. Returns the first error.
pub(crate) fn in_parallel<T: Sync>(items: &[T], task: impl Fn(&T) -> TaskResult + Sync) -> TaskResult {
    thread::scope(|scope| {
        let threads = Vec::from_iter(items.iter().map(|item| scope.spawn(|| task(item))));
        threads
            .into_iter()
            .try_for_each(|thread| thread.join().map_err(|_| "a thread panicked")?)
    })
}

/// Prints a progress line in cargo's format.
pub(crate) fn print_status(verb: &str, detail: &str) {
    eprintln!("{verb:>12} {detail}");
}

fn spawn_error(command: &Command, error: &std::io::Error) -> String {
    format!("cannot start `{}`: {error}", command_line(command))
}

fn command_line(command: &Command) -> String {
    let program = Path::new(command.get_program())
        .file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned();
    let args = command.get_args().map(|arg| arg.to_string_lossy().into_owned());
    std::iter::once(program).chain(args).collect::<Vec<_>>().join(" ")
}
