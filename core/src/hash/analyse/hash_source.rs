//! Infers the Kubernetes version and `collisionCount` that produced a `pod-template-hash` label.

use crate::hash::prepare::{Form, prepare};
use crate::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use crate::hash::{HashError, Template, with_collision_count};
use alloc::string::ToString;
use alloc::vec::Vec;

/// The default for the largest `collisionCount` that [`find_hash_sources`] tries.
pub const DEFAULT_MAX_COLLISION_COUNT: i32 = 20;

/// A controller-manager version and `collisionCount` that produce a given label from a template.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct HashSource {
    /// The version `1.minor`.
    pub minor: u32,
    /// `None` if the Deployment's status had no `collisionCount`.
    pub collision_count: Option<i32>,
}

/// Returns each version and `collisionCount` for which `template` hashes to `label`, newest version first (HS-11).
///
/// Tries an absent count and the counts up to `max_count`. A `pod-template-hash` label in the template is ignored. Use
/// [`Form::Stored`] for the template of a ReplicaSet.
///
/// # Errors
/// Returns an error if any version fails to decode the template.
pub fn find_hash_sources(
    template: &Template,
    form: Form,
    label: &str,
    max_count: i32,
) -> Result<Vec<HashSource>, HashError> {
    find_sources_with_label(&template.without_hash_label(), form, label, max_count)
}

/// Like [`find_hash_sources`], but hashes a `pod-template-hash` label in the template too.
pub fn find_sources_with_label(
    template: &Template,
    form: Form,
    label: &str,
    max_count: i32,
) -> Result<Vec<HashSource>, HashError> {
    let mut sources = Vec::new();
    for minor in (OLDEST_MINOR..=NEWEST_MINOR).rev() {
        let state = prepare(template, form, minor)?.hash_state();
        let counts = core::iter::once(None).chain((0..=max_count).map(Some));
        for collision_count in counts {
            let hash = with_collision_count(state, collision_count);
            // HS-12: up to 1.11 the label is the plain number.
            let matches = if minor <= 11 {
                label == hash.sum.to_string()
            } else {
                label == hash.encoded()
            };
            if matches {
                sources.push(HashSource {
                    minor,
                    collision_count,
                });
            }
        }
    }
    Ok(sources)
}
