//! File operations whose errors name the path.

use std::{fs, path::Path, time::SystemTime};

use crate::TaskResult;

pub(crate) fn read(path: &Path) -> TaskResult<Vec<u8>> {
    fs::read(path).map_err(|error| format!("cannot read {}: {error}", path.display()))
}

pub(crate) fn read_text(path: &Path) -> TaskResult<String> {
    String::from_utf8(read(path)?).map_err(|_| format!("{} is not UTF-8", path.display()))
}

pub(crate) fn write(path: &Path, bytes: &[u8]) -> TaskResult {
    fs::write(path, bytes).map_err(|error| format!("cannot write {}: {error}", path.display()))
}

/// The paths of a folder's entries, sorted.
pub(crate) fn list(folder: &Path) -> TaskResult<Vec<std::path::PathBuf>> {
    let entries =
        fs::read_dir(folder).map_err(|error| format!("cannot read {}: {error}", folder.display()))?;
    let mut paths: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort();
    Ok(paths)
}

/// The last component of a path.
pub(crate) fn name(path: &Path) -> std::borrow::Cow<'_, str> {
    path.file_name().unwrap_or_default().to_string_lossy()
}

/// Empties a folder, or creates it.
pub(crate) fn recreate_folder(folder: &Path) -> TaskResult {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(|error| format!("cannot empty {}: {error}", folder.display()))?;
    }
    fs::create_dir_all(folder).map_err(|error| format!("cannot create {}: {error}", folder.display()))
}

/// Whether both files exist, and `output` was modified after `input`.
pub(crate) fn is_newer(output: &Path, input: &Path) -> bool {
    let [output, input] = [output, input].map(|path| fs::metadata(path).and_then(|file| file.modified()));
    matches!((output, input), (Ok(output), Ok(input)) if output > input)
}

/// When a file was modified, or anything below a folder was modified, added or removed.
pub(crate) fn last_modified(path: &Path) -> Option<SystemTime> {
    let own_time = fs::metadata(path).and_then(|metadata| metadata.modified()).ok();
    let entries = list(path).unwrap_or_default();
    let times = entries.iter().map(|entry| last_modified(entry));
    times.fold(own_time, Option::max)
}
