//! Lets a WebAssembly module leave out the Chinese messages, and receive them later as one text.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

/// If nothing in a module sets this, link-time optimisation removes the messages that it guards.
static LINKED: AtomicBool = AtomicBool::new(!cfg!(feature = "chinese-on-demand"));
static SUPPLIED: OnceLock<String> = OnceLock::new();

/// Starts the line that names a file in the supplied text.
const HEADING: &str = "\n### file ";

/// Keeps the Chinese messages in this module, in spite of the `chinese-on-demand` feature.
pub fn link() {
    LINKED.store(true, Ordering::Relaxed);
}

/// Returns `source` if the Chinese messages are part of this module.
#[inline(always)]
pub fn if_linked(source: &'static str) -> Option<&'static str> {
    LINKED.load(Ordering::Relaxed).then_some(source)
}

/// Supplies the files of `locales/zh-Hans`, each after a line such as `### file formats/input.ftl`.
pub fn supply(files: String) {
    SUPPLIED.get_or_init(|| files);
}

/// Whether Chinese messages can be formatted. Until then, they are in English.
pub fn is_available() -> bool {
    LINKED.load(Ordering::Relaxed) || SUPPLIED.get().is_some()
}

pub(super) fn supplied(path: &str) -> Option<&'static str> {
    let mut files = SUPPLIED.get()?.split(HEADING);
    files.find_map(|file| file.strip_prefix(path))
}
