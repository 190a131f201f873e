//! Builds the targets in `fuzz` with cargo-fuzz, and runs them one at a time.

use std::{
    fs::{self, File},
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Instant,
};

use crate::{
    TaskResult, files,
    process::{self, print_status},
    tools,
    workspace::Workspace,
};

const CARGO_FUZZ_VERSION: &str = "0.13.2";

/// Each fuzz target, with the maximum size in bytes of the inputs that libFuzzer generates for it.
const TARGETS: [(&str, u32); 8] = [
    ("quantity", 256),
    ("kubectl", 512),
    ("dot", 4_096),
    ("link", 8_192),
    ("yaml", 2_048),
    ("input", 4_096),
    ("puzzle", 8_192),
    ("scenario", 12_288),
];

/// libFuzzer stops at each failing input (a finding). It is restarted until the time is up or it has found this many.
const MAX_FINDINGS: usize = 20;

#[derive(Default, PartialEq, Debug)]
struct Summary {
    executions: u64,
    covered_edges: u64,
    findings: Vec<String>,
}

/// Fuzzes the named targets, or all of them. `--seconds 0` only builds them.
pub(crate) fn run(workspace: &Workspace, options: &[&str]) -> TaskResult {
    let (seconds, names) = match options {
        ["--seconds", seconds, names @ ..] => {
            (seconds.parse().map_err(|_| "--seconds takes a number")?, names)
        }
        names => (600, names),
    };
    let known_targets = TARGETS.map(|(name, _)| name);
    if let Some(unknown) = names.iter().find(|name| !known_targets.contains(name)) {
        return Err(format!(
            "unknown target `{unknown}`; the targets are {}",
            known_targets.join(", ")
        ));
    }
    let targets = TARGETS
        .into_iter()
        .filter(|(name, _)| names.is_empty() || names.contains(name));
    let built_targets = targets.map(|(name, max_len)| Ok((name, max_len, build(workspace, name)?)));
    let mut findings = Vec::new();
    for (name, max_len, program) in built_targets.collect::<TaskResult<Vec<_>>>()? {
        let folder = workspace.target_dir().join("fuzz").join(name);
        print_status(
            "Fuzzing",
            &format!("{name} for {seconds} s in {}", folder.display()),
        );
        let summary = fuzz(&program, &folder, max_len, seconds)
            .map_err(|error| format!("cannot fuzz {name}: {error}"))?;
        println!(
            "{name}: {} executions, {} edges covered, {} findings",
            summary.executions,
            summary.covered_edges,
            summary.findings.len()
        );
        findings.extend(
            summary
                .findings
                .iter()
                .map(|input| format!("{} {input}", program.display())),
        );
    }
    if findings.is_empty() {
        return Ok(());
    }
    Err(format!(
        "to reproduce the findings, run:\n{}",
        findings.join("\n")
    ))
}

/// Compiles and lints every target without instrumenting it, which is several times faster than building it.
pub(crate) fn lint(workspace: &Workspace) -> TaskResult {
    copy_lock_file(workspace)?;
    let mut clippy = process::cargo(
        workspace,
        &["clippy", "--manifest-path", "fuzz/Cargo.toml", "--target-dir"],
    );
    process::run(
        clippy
            .arg(workspace.target_dir().join("fuzz/lint"))
            .args(["--", "-D", "warnings"]),
    )
}

/// The fuzz crate has no lock file in Git. It starts from the workspace's, to test the same dependencies.
fn copy_lock_file(workspace: &Workspace) -> TaskResult {
    files::write(
        &workspace.path("fuzz/Cargo.lock"),
        &files::read(&workspace.path("Cargo.lock"))?,
    )
}

fn build(workspace: &Workspace, name: &str) -> TaskResult<PathBuf> {
    let cargo_fuzz = tools::install_cargo_tool(workspace, "cargo-fuzz", CARGO_FUZZ_VERSION)?;
    copy_lock_file(workspace)?;
    let host = process::read_stdout(Command::new("rustc").args(["--print", "host-tuple"]))?;
    let target_dir = workspace.target_dir().join("fuzz/build");
    // The crates forbid unsafe code, so no sanitizer is needed, and stable Rust is enough.
    process::run(
        Command::new(cargo_fuzz)
            .args([
                "build",
                name,
                "--sanitizer=none",
                "--debug-assertions",
                "--codegen-units=16",
            ])
            .args(["--target", host.trim(), "--target-dir"])
            .arg(&target_dir)
            .current_dir(workspace.root()),
    )?;
    Ok(target_dir.join(host.trim()).join("release").join(name))
}

fn fuzz(program: &Path, folder: &Path, max_len: u32, seconds: u64) -> std::io::Result<Summary> {
    let corpus = folder.join("corpus");
    fs::create_dir_all(&corpus)?;
    let (start, mut summary) = (Instant::now(), Summary::default());
    for attempt in 0..MAX_FINDINGS {
        let remaining = seconds.saturating_sub(start.elapsed().as_secs());
        if remaining == 0 {
            break;
        }
        let log = folder.join(format!("{attempt}.log"));
        let status = Command::new(program)
            .arg(&corpus)
            .args(["-timeout=60", "-print_final_stats=1"])
            .arg(format!("-max_len={max_len}"))
            .arg(format!("-max_total_time={remaining}"))
            .arg(format!("-artifact_prefix={}/", folder.display()))
            .env("KUBELOUPE_CORPUS", &corpus)
            .stdin(Stdio::null())
            .stderr(File::create(&log)?)
            .status()?;
        let text = String::from_utf8_lossy(&fs::read(&log)?).into_owned();
        if status.success() {
            summary.add_log(&text);
            break;
        }
        if !text.contains(FINDING_PREFIX) {
            return Err(std::io::Error::other(format!("{status}; see {}", log.display())));
        }
        summary.add_log(&text);
    }
    Ok(summary)
}

/// What libFuzzer prints before the path of an input that failed.
const FINDING_PREFIX: &str = "Test unit written to ";

impl Summary {
    fn add_log(&mut self, log: &str) {
        let number_after =
            |line: &str, label: &str| line.split_once(label)?.1.split_whitespace().next()?.parse().ok();
        for line in log.lines() {
            self.executions += number_after(line, "stat::number_of_executed_units:").unwrap_or(0);
            self.covered_edges = self.covered_edges.max(number_after(line, " cov: ").unwrap_or(0));
            if let Some((_, input)) = line.split_once(FINDING_PREFIX)
                && !input.contains("slow-unit")
                && !self.findings.iter().any(|finding| finding == input)
            {
                self.findings.push(input.to_owned());
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Summary;

    #[test]
    fn logs_of_restarted_runs_add_up() {
        let mut summary = Summary::default();
        summary.add_log(
            "#9\tNEW    cov: 40 ft: 70\nTest unit written to a/crash-1\nstat::number_of_executed_units: 12\n",
        );
        summary.add_log("Test unit written to a/slow-unit-2\n#30\tDONE   cov: 45 ft: 80\nstat::number_of_executed_units: 30\n");
        let findings = vec!["a/crash-1".to_owned()];
        assert_eq!(
            summary,
            Summary {
                executions: 42,
                covered_edges: 45,
                findings
            }
        );
    }
}
