//! `replay PATH…` replays recordings of real Kubernetes components, from the given files and folders, against the
//! simulation.
//!
//! It prints one line per file, and the first difference of each failed recording. It exits with 1 if any failed.

use kubeloupe_tests::replay::{Report, find_recording_files, replay_file};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

fn main() -> ExitCode {
    let paths: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    if paths.is_empty() {
        eprintln!("usage: replay PATH…");
        return ExitCode::from(2);
    }
    let files = match find_recording_files(&paths) {
        Ok(files) => files,
        Err(error) => {
            eprintln!("{error}");
            return ExitCode::from(2);
        }
    };
    let mut all_passed = true;
    for file in files {
        match replay_file(&file) {
            Ok(report) => {
                print_report(&file, &report);
                all_passed &= report.failures.is_empty();
            }
            Err(error) => {
                println!("{}: {error}", file.display());
                all_passed = false;
            }
        }
    }
    if all_passed {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

fn print_report(file: &Path, report: &Report) {
    let formats = if report.formats.is_empty() {
        "unknown".to_owned()
    } else {
        report.formats.join(", ")
    };
    println!(
        "{} ({formats}): {} of {} recordings passed, {} failed, {} calls compared",
        file.display(),
        report.passed,
        report.recording_count(),
        report.failures.len(),
        report.comparisons
    );
    for failure in &report.failures {
        println!("  {}: {}", failure.id, failure.difference.replace('\n', "\n  "));
    }
}
