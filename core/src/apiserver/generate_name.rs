//! Names for objects that are created with `metadata.generateName`.

use super::ApiServer;
use super::server::Context;
use crate::object::{Name, Object};
use crate::versions::Switch;
use alloc::string::String;

/// The alphabet of generated names. Like upstream's, it omits vowels and easily confused digits.
const ALPHABET: &[u8; 27] = b"bcdfghjklmnpqrstvwxz2456789";
const SUFFIX_LEN: usize = 5;
const MAX_ATTEMPTS: u64 = 8;
const MAX_PREFIX_LEN: usize = 58;

impl ApiServer {
    /// Sets the object's name from `prefix`. If every attempt collides, the last name is used and creation fails
    /// (RS-19).
    pub(super) fn generate_name(&self, cx: &mut Context<'_>, object: &mut Object, prefix: Name) {
        let attempts = if cx.cluster.has(Switch::ApiGenerateNameRetries) {
            MAX_ATTEMPTS
        } else {
            1
        };
        for attempt in 0..attempts {
            object.meta.name = self.generated_name(cx, prefix, attempt);
            if self.get(&object.key()).is_none() {
                return;
            }
        }
    }

    /// Appends a suffix derived from the next resourceVersion and the attempt number, so that names are deterministic.
    fn generated_name(&self, cx: &mut Context<'_>, prefix: Name, attempt: u64) -> Name {
        let text = cx.cluster.names.text(prefix);
        let end = (0..=text.len().min(MAX_PREFIX_LEN))
            .rev()
            .find(|&end| text.is_char_boundary(end));
        let mut name = String::from(&text[..end.unwrap_or(0)]);
        // Multiplying by a large odd number makes consecutive suffixes look unrelated.
        let seed = self.last_version() + 1 + attempt * 104_729;
        let mut number = seed.wrapping_mul(7_919_113) % 27_u64.pow(5);
        for _ in 0..SUFFIX_LEN {
            name.push(char::from(ALPHABET[usize::try_from(number % 27).unwrap_or(0)]));
            number /= 27;
        }
        super::intern(cx.cluster, &name)
    }
}
