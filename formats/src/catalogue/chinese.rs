//! Lets a WebAssembly module leave out the Chinese messages, and receive them later as one text.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

/// Whether the Chinese messages are compiled in. If this starts as `false` and the program never calls [`link`],
/// link-time optimisation removes them.
static LINKED: AtomicBool = AtomicBool::new(!cfg!(feature = "chinese-on-demand"));
/// The text that was passed to [`supply`].
static SUPPLIED: OnceLock<String> = OnceLock::new();

/// The prefix of each line that names a file in the supplied text.
const FILE_HEADER_PREFIX: &str = "\n### file ";

/// Keeps the Chinese messages in the compiled program, in spite of the `chinese-on-demand` feature.
pub fn link() {
    LINKED.store(true, Ordering::Relaxed);
}

/// Returns `source` if the Chinese messages are compiled in.
#[inline(always)]
pub fn if_linked(source: &'static str) -> Option<&'static str> {
    LINKED.load(Ordering::Relaxed).then_some(source)
}

/// Supplies the files of `locales/zh-Hans`, each after a line such as `### file formats/input.ftl`.
pub fn supply(files: String) {
    SUPPLIED.get_or_init(|| files);
}

/// Whether Chinese messages can be formatted. If not, English messages are used instead.
pub fn is_available() -> bool {
    LINKED.load(Ordering::Relaxed) || SUPPLIED.get().is_some()
}

/// The content of the file `path` within the text that was passed to [`supply`].
pub(super) fn supplied_file(path: &str) -> Option<&'static str> {
    let mut files = SUPPLIED.get()?.split(FILE_HEADER_PREFIX);
    files.find_map(|file| file.strip_prefix(path))
}
