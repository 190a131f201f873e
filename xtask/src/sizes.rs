use std::{path::PathBuf, process::Command};

use crate::{TaskResult, npm, process};

/// A Node script that prints the size of each file in an encoding. It compresses each file separately, as a server does.
const MEASURE_SCRIPT: &str = "\
    const { readFileSync } = require('node:fs'); \
    const { gzipSync, brotliCompressSync } = require('node:zlib'); \
    const [encoding, ...paths] = process.argv.slice(1); \
    const encode = { raw: (bytes) => bytes, gzip: (bytes) => gzipSync(bytes, { level: 9 }), brotli: brotliCompressSync }; \
    console.log(paths.map((path) => encode[encoding](readFileSync(path)).length).join(' '));";

/// Files that a page loads together.
pub(crate) struct Artifact {
    pub(crate) name: &'static str,
    pub(crate) files: Vec<PathBuf>,
    /// The largest size allowed after gzip, in thousands of bytes.
    pub(crate) ceiling_kb: Option<u64>,
}

impl Artifact {
    /// The error message, if this size exceeds the ceiling.
    fn ceiling_violation(&self, gzip_bytes: u64) -> Option<String> {
        let ceiling = self.ceiling_kb.filter(|ceiling| gzip_bytes > ceiling * 1000)?;
        Some(format!(
            "{} is {} kB after gzip, above its ceiling of {ceiling} kB",
            self.name,
            format_kb(gzip_bytes)
        ))
    }
}

/// Prints a table of raw sizes and sizes in `encodings`. Fails if a gzip size exceeds its ceiling.
pub(crate) fn report(artifacts: &[Artifact], encodings: &[&str]) -> TaskResult {
    let columns = [&["raw"], encodings].concat();
    let mut table = format!("{:<34}", "size in kB");
    table.extend(columns.iter().map(|encoding| format!("{encoding:>12}")));
    table.push_str("  gzip ceiling\n");
    let mut violations = Vec::new();
    for artifact in artifacts {
        table += &format!("{:<34}", artifact.name);
        for &encoding in &columns {
            let bytes = measure(&artifact.files, encoding)?.iter().sum();
            table += &format!("{:>12}", format_kb(bytes));
            if encoding == "gzip" {
                violations.extend(artifact.ceiling_violation(bytes));
            }
        }
        let ceiling = artifact
            .ceiling_kb
            .map_or_else(|| "-".to_owned(), |kb| kb.to_string());
        table += &format!("{ceiling:>14}\n");
    }
    println!("\n{table}");
    if violations.is_empty() {
        return Ok(());
    }
    Err(format!(
        "{}; the ceilings are set in xtask/src/dist.rs",
        violations.join(", and ")
    ))
}

/// The file that is largest after gzip.
pub(crate) fn largest(files: Vec<PathBuf>) -> TaskResult<PathBuf> {
    let sizes = measure(&files, "gzip")?;
    let (_, file) = sizes
        .into_iter()
        .zip(files)
        .max()
        .ok_or("there are no files to measure")?;
    Ok(file)
}

fn measure(files: &[PathBuf], encoding: &str) -> TaskResult<Vec<u64>> {
    let output = process::read_stdout(
        Command::new(npm::find_node()?)
            .args(["-e", MEASURE_SCRIPT, "--", encoding])
            .args(files),
    )?;
    output
        .split_whitespace()
        .map(str::parse)
        .collect::<Result<_, _>>()
        .map_err(|_| format!("the {encoding} size of {files:?} is not a number: {output}"))
}

fn format_kb(bytes: u64) -> String {
    format!("{}.{}", bytes / 1000, bytes % 1000 / 100)
}

#[cfg(test)]
mod tests {
    use super::{Artifact, format_kb, largest, report};

    fn lock_file_artifact(ceiling_kb: Option<u64>) -> Artifact {
        Artifact {
            name: "lock file",
            files: vec![concat!(env!("CARGO_MANIFEST_DIR"), "/../Cargo.lock").into()],
            ceiling_kb,
        }
    }

    #[test]
    fn kb_is_a_thousand_bytes() {
        assert_eq!(format_kb(141_000), "141.0");
        assert_eq!(format_kb(12_345), "12.3");
    }

    #[test]
    fn largest_file_is_found_in_any_position() {
        let [small, large] = ["Cargo.toml", "../Cargo.lock"]
            .map(|file| std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(file));
        assert_eq!(largest(vec![small.clone(), large.clone(), small]), Ok(large));
    }

    #[test]
    fn ceiling_has_no_tolerance() {
        assert!(lock_file_artifact(Some(100)).ceiling_violation(100_000).is_none());
        assert!(lock_file_artifact(Some(100)).ceiling_violation(100_001).is_some());
    }

    #[test]
    fn file_above_its_ceiling_fails_the_report() {
        assert_eq!(report(&[lock_file_artifact(None)], &["gzip", "brotli"]), Ok(()));
        let message = report(&[lock_file_artifact(Some(1))], &["gzip"]).unwrap_err();
        assert!(message.contains("above its ceiling of 1 kB"), "{message}");
    }
}
