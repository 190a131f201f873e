//! Reads the entries of a scenario's `files`. A loader returns bytes, so a folder travels as an archive.

use super::reader::{Application, DumpPolicy, ManifestReader};
use crate::error::LoadError;
use crate::limits::Limits;

/// Reads the loaded entries, each with its name. Returns `None` if they are a dump. Unlike in the app, an object that
/// a scenario cannot hold is an error.
pub(in crate::scenario) fn read_listed(
    files: &[(String, Vec<u8>)],
    policy: DumpPolicy,
    limits: Limits,
) -> Result<Option<Application>, LoadError> {
    let mut reader = ManifestReader::new(policy, limits);
    for (name, bytes) in files {
        reader.add(name.trim_end_matches('/'), bytes, false);
    }
    reader.finish_with(Some(&Vec::from_iter(files.iter().map(|file| file.0.as_str()))))
}

/// Like `read_listed`, for a scenario that must list the objects, even those of a dump.
pub fn read_whole(
    files: &[(String, Vec<u8>)],
    should_assume: bool,
    limits: Limits,
) -> Result<Application, LoadError> {
    if should_assume && let Some(application) = read_listed(files, DumpPolicy::UseNodes, limits)? {
        return Ok(application);
    }
    Ok(read_listed(files, DumpPolicy::Keep, limits)?.unwrap_or_default())
}

/// The bytes of a folder, given its files with their paths in it. `None` if it has none, or if a path leaves it.
pub fn pack_folder<'f>(files: impl IntoIterator<Item = (&'f str, &'f [u8])>) -> Option<Vec<u8>> {
    let mut archive = tar::Builder::new(Vec::new());
    for (path, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        archive.append_data(&mut header, path, bytes).ok()?;
    }
    archive.get_ref().first()?;
    archive.into_inner().ok()
}

/// The bytes of an entry among some named files: the file of that name, or else those in the folder of that name.
pub fn find_listed<'f>(
    entry: &str,
    files: impl Iterator<Item = (&'f str, &'f [u8])> + Clone,
) -> Option<Vec<u8>> {
    let folder = format!("{}/", entry.trim_end_matches('/'));
    match files.clone().find(|file| file.0 == entry) {
        Some((_, bytes)) => Some(bytes.to_vec()),
        None => pack_folder(files.filter_map(|(name, bytes)| Some((name.strip_prefix(&folder)?, bytes)))),
    }
}
