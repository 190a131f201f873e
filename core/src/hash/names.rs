//! Object names derived from a parent's name and a hash.

use alloc::format;
use alloc::string::String;

/// The maximum length of an RFC 1123 subdomain name.
const MAX_NAME_BYTES: usize = 253;
/// The length to which a StatefulSet's name is truncated in the names of its ControllerRevisions.
const MAX_REVISION_PREFIX_BYTES: usize = 223;

/// Returns the name of a Deployment's ReplicaSet (HS-8).
///
/// With `truncate`, the Deployment's name is shortened to make the result fit, unless nothing of that name would
/// remain. Without truncation, the result can be too long for the API server. See `truncates_replica_set_names`.
pub fn replica_set_name(deployment: &str, hash: &str, truncate: bool) -> String {
    let max_parent_bytes = MAX_NAME_BYTES.saturating_sub(1 + hash.len());
    let parent = if truncate && max_parent_bytes > 0 {
        truncate_to(deployment, max_parent_bytes)
    } else {
        deployment
    };
    format!("{parent}-{hash}")
}

/// Whether the Deployment controller of `1.minor` truncates long ReplicaSet names (HS-8).
pub fn truncates_replica_set_names(minor: u32) -> bool {
    minor >= 34
}

/// Returns the name of a StatefulSet's ControllerRevision. Only the parent's name is truncated (HS-18).
pub fn controller_revision_name(parent: &str, hash: &str) -> String {
    format!("{}-{hash}", truncate_to(parent, MAX_REVISION_PREFIX_BYTES))
}

/// Returns the `generateName` of a ReplicaSet's pods: the ReplicaSet's name and a dash, or only the name if the dash
/// would make the prefix invalid (RS-19).
pub fn pod_generate_name(replica_set: &str) -> String {
    let prefix = format!("{replica_set}-");
    // Upstream validates the prefix with its last two bytes replaced by one letter.
    let stem = prefix.len().checked_sub(2).and_then(|end| prefix.get(..end));
    if stem.is_some_and(|stem| is_subdomain(&format!("{stem}a"))) {
        prefix
    } else {
        String::from(replica_set)
    }
}

/// Returns the longest prefix of at most `bytes` bytes that ends on a character boundary.
fn truncate_to(text: &str, bytes: usize) -> &str {
    &text[..text.floor_char_boundary(bytes)]
}

fn is_subdomain(name: &str) -> bool {
    name.len() <= MAX_NAME_BYTES
        && name.split('.').all(|label| {
            let is_label_byte = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
            !label.is_empty()
                && !label.starts_with('-')
                && !label.ends_with('-')
                && label.bytes().all(is_label_byte)
        })
}
