//! Finds, reads and replays files of recordings of real Kubernetes components.

use super::{FORMATS, Format, hash};
use flate2::read::MultiGzDecoder;
use serde_json::Value;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Read};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};

/// The result of replaying one file.
#[derive(Default)]
pub struct Report {
    /// The names of the formats detected in the file.
    pub formats: Vec<&'static str>,
    /// The number of recordings that matched.
    pub passed: usize,
    pub failures: Vec<Failure>,
    /// The number of items, such as API calls or steps, that were compared in the recordings that matched.
    pub comparisons: usize,
}

/// A recording that did not match.
pub struct Failure {
    /// The recording's `id`, or its line number if it has none.
    pub id: String,
    /// The first difference found.
    pub difference: String,
}

impl Report {
    /// Returns the number of recordings in the file.
    pub fn recording_count(&self) -> usize {
        self.passed + self.failures.len()
    }
}

/// Replaces each folder in `paths` with the `.jsonl` and `.jsonl.gz` files below it, in sorted order.
pub fn find_recording_files(paths: &[PathBuf]) -> io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for path in paths {
        if path.is_dir() {
            let mut entries: Vec<PathBuf> = fs::read_dir(path)?
                .map(|entry| Ok(entry?.path()))
                .collect::<io::Result<_>>()?;
            entries.retain(|path| path.is_dir() || is_recording_file(path));
            entries.sort();
            files.extend(find_recording_files(&entries)?);
        } else {
            files.push(path.clone());
        }
    }
    Ok(files)
}

fn is_recording_file(path: &Path) -> bool {
    let name = path
        .file_name()
        .map(|name| name.to_string_lossy())
        .unwrap_or_default();
    name.ends_with(".jsonl") || name.ends_with(".jsonl.gz")
}

/// Reads a JSON Lines file, decompressing it if its name ends in `.gz`. Each line is one recording.
pub fn read_recordings(path: &Path) -> io::Result<Vec<Value>> {
    let file = File::open(path)?;
    let is_gzipped = path.extension().is_some_and(|extension| extension == "gz");
    let reader: Box<dyn Read> = if is_gzipped {
        Box::new(MultiGzDecoder::new(file))
    } else {
        Box::new(file)
    };
    let mut recordings = Vec::new();
    for (index, line) in BufReader::new(reader).lines().enumerate() {
        let line = line?;
        if !line.trim().is_empty() {
            let recording = serde_json::from_str(&line);
            recordings.push(recording.map_err(|error| {
                io::Error::new(io::ErrorKind::InvalidData, format!("line {}: {error}", index + 1))
            })?);
        }
    }
    Ok(recordings)
}

/// Replays every recording in a file.
pub fn replay_file(path: &Path) -> io::Result<Report> {
    let mut report = Report::default();
    let mut recordings = read_recordings(path)?;
    hash::attach_stored_templates(&mut recordings, path)?;
    for (index, recording) in recordings.iter().enumerate() {
        let outcome = match FORMATS.iter().find(|format| (format.matches)(recording)) {
            None => Err(unknown_format_message(recording)),
            Some(format) => {
                if !report.formats.contains(&format.name) {
                    report.formats.push(format.name);
                }
                replay_catching_panics(format, recording)
            }
        };
        match outcome {
            Ok(comparisons) => {
                report.passed += 1;
                report.comparisons += comparisons;
            }
            Err(difference) => {
                let id = recording["id"]
                    .as_str()
                    .map_or_else(|| format!("line {}", index + 1), str::to_owned);
                report.failures.push(Failure { id, difference });
            }
        }
    }
    Ok(report)
}

/// Reports a panic as a difference, so that the remaining recordings are still replayed.
fn replay_catching_panics(format: &Format, recording: &Value) -> Result<usize, String> {
    catch_unwind(AssertUnwindSafe(|| (format.replay)(recording)))
        .unwrap_or_else(|_| Err("the simulation panicked (see above)".to_owned()))
}

fn unknown_format_message(recording: &Value) -> String {
    let fields: Vec<&str> = recording
        .as_object()
        .into_iter()
        .flat_map(|fields| fields.keys())
        .map(String::as_str)
        .collect();
    format!("unknown format, with fields {}", fields.join(", "))
}
