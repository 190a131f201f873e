//! Computes the label `pod-template-hash` of a template (upstream: `ComputeHash`).

use super::dump::{DumpOptions, dump};
use super::fnv32::Fnv1a;
use super::prepare::{Form, PreparedTemplate, prepare};
use super::{HashError, Template, safe_encode};
use alloc::string::{String, ToString};

/// The label that the Deployment controller adds to ReplicaSets and their pods (HS-7).
pub const HASH_LABEL: &str = "pod-template-hash";

/// The hash of a template.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PodTemplateHash {
    /// The 32-bit FNV-1a sum.
    pub sum: u32,
}

impl PodTemplateHash {
    /// Returns the form used in names and labels: the decimal digits passed through `safe_encode()` (HS-3).
    pub fn encoded(self) -> String {
        safe_encode(&self.sum.to_string())
    }

    /// Returns the value of the `pod-template-hash` label. Up to 1.11, that is the plain decimal sum (HS-12).
    pub fn label(self, minor: u32) -> String {
        if minor <= 11 {
            self.sum.to_string()
        } else {
            self.encoded()
        }
    }
}

/// Hashes a stored template as the controllers of `1.minor` do (upstream: `ComputeHash`).
///
/// Pass `None` if the status has no `collisionCount`. That gives a different hash from `Some(0)` (HS-3).
///
/// # Errors
/// Returns an error if the API server would fail to decode the template, or if the template has an unsupported field.
pub fn pod_template_hash(
    template: &Template,
    minor: u32,
    collision_count: Option<i32>,
) -> Result<PodTemplateHash, HashError> {
    Ok(prepare(template, Form::Stored, minor)?.hash(collision_count))
}

impl PreparedTemplate {
    /// Hashes the template. `None` and `Some(0)` give different hashes (HS-3).
    pub fn hash(&self, collision_count: Option<i32>) -> PodTemplateHash {
        with_collision_count(self.hash_state(), collision_count)
    }

    /// Hashes the template as if its object had been encoded, which caches the strings of some quantities (QT-10).
    pub fn hash_after_encoding(&self, collision_count: Option<i32>) -> PodTemplateHash {
        let mut state = Fnv1a::default();
        let options = DumpOptions {
            was_encoded: true,
            ..self.dump_options()
        };
        dump(&self.value, options, &mut state);
        with_collision_count(state, collision_count)
    }

    /// Returns the state after hashing the template's go-spew output. Pass it to [`with_collision_count`] to get the
    /// hash for any count.
    pub fn hash_state(&self) -> Fnv1a {
        let mut state = Fnv1a::default();
        dump(&self.value, self.dump_options(), &mut state);
        state
    }

    pub(super) fn dump_options(&self) -> DumpOptions {
        DumpOptions {
            minor: self.minor,
            was_encoded: false,
            time_zone: self.zone,
        }
    }

    /// Returns the text that is hashed.
    pub fn dump(&self) -> String {
        let mut text = String::new();
        dump(&self.value, self.dump_options(), &mut text);
        text
    }
}

/// Finishes a hash by appending the `collisionCount`, if any, as a little-endian `u32` padded to eight bytes (HS-3).
pub fn with_collision_count(mut state: Fnv1a, collision_count: Option<i32>) -> PodTemplateHash {
    if let Some(count) = collision_count {
        state.write(&u64::from(count as u32).to_le_bytes());
    }
    PodTemplateHash { sum: state.0 }
}
