//! Finds an annotation value that gives one template the hash of another.

use super::explain;
use crate::hash::prepare::{Form, prepare};
use crate::hash::{Fnv1a, HashError, PodTemplateHash, Template, Value};
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

/// The annotation whose value the search varies.
pub const COLLISION_ANNOTATION: &str = "kubeloupe/collides";

const DIGITS: &[u8; 36] = b"0123456789abcdefghijklmnopqrstuvwxyz";
/// The number of characters in each half of the value.
const HALF_LEN: usize = 4;
/// The number of candidates for the first half whose hash states are stored. There are 2^32 states, so on average about
/// 2^14 candidates for the second half are tried before one matches.
const STORED_FIRST_HALVES: u32 = 1 << 18;
const POSSIBLE_HALVES: u32 = 36 * 36 * 36 * 36;
/// The size of the hash table. It is at most half full, which keeps probe sequences short.
const SLOTS: usize = 2 * STORED_FIRST_HALVES as usize;

/// An incremental search for a template that has the same hash as another one in a given version.
///
/// FNV is invertible, so the search meets in the middle. It stores the hash state after the text that precedes the
/// annotation value and each candidate for the value's first half. It then runs the hash backwards from the target,
/// over the text that follows the value and each candidate for the second half, until it reaches a stored state.
#[derive(Clone, Debug)]
pub struct CollisionSearch {
    template: Template,
    form: Form,
    minor: u32,
    /// The hash state before the annotation value.
    state_before: u32,
    /// The hash state required after the annotation value.
    state_after: u32,
    /// A linear-probing table of (hash state, first half). A sorted list would take too long to sort within one call of
    /// [`CollisionSearch::run`].
    slots: Vec<Option<(u32, u32)>>,
    /// The number of first halves stored so far.
    next_first_half: u32,
    /// The number of second halves tried so far.
    next_second_half: u32,
}

/// The progress of a [`CollisionSearch`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SearchState {
    /// The search has not finished.
    Searching {
        /// The number of halves tried so far.
        tried: u32,
        /// The average number of halves that a search needs.
        expected: u32,
    },
    Found(Collision),
    /// No value collides. The probability of this is about 1 in 10^40.
    Exhausted,
}

/// A template that has the hash of another one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Collision {
    /// The value of [`COLLISION_ANNOTATION`].
    pub value: String,
    /// The template with the annotation set.
    pub template: Template,
    /// The hash of both templates without a `collisionCount`. Their hashes are also equal with any `collisionCount`.
    pub hash: PodTemplateHash,
}

impl CollisionSearch {
    /// Starts a search for a value of [`COLLISION_ANNOTATION`] that gives `template` the hash of `target` in version
    /// `1.minor`.
    ///
    /// # Errors
    /// Returns an error if either template cannot be decoded.
    pub fn new(target: &Template, template: &Template, form: Form, minor: u32) -> Result<Self, HashError> {
        let target_state = prepare(target, form, minor)?.hash_state();
        let with_placeholder = with_annotation(template, &"0".repeat(2 * HALF_LEN))?;
        // Find the placeholder in the dump: the go-spew text that is hashed.
        let dump = explain(&prepare(&with_placeholder, form, minor)?, &with_placeholder)?;
        let path = alloc::format!("metadata.annotations[{COLLISION_ANNOTATION}]");
        let entry = dump.parts.iter().find(|part| part.field == path);
        // The annotation was set above, so the entry exists.
        let end = entry.map_or(dump.text.len(), |part| part.end);
        let start = end.saturating_sub(2 * HALF_LEN);
        let mut state_before = Fnv1a::default();
        state_before.write(&dump.text.as_bytes()[..start]);
        let mut state_after = target_state;
        state_after.unwrite(&dump.text.as_bytes()[end..]);
        Ok(CollisionSearch {
            template: template.clone(),
            form,
            minor,
            state_before: state_before.0,
            state_after: state_after.0,
            slots: vec![None; SLOTS],
            next_first_half: 0,
            next_second_half: 0,
        })
    }

    /// Tries up to `tries` more halves. Call this until it no longer returns [`SearchState::Searching`].
    ///
    /// # Errors
    /// Returns an error if the annotated template exceeds a size limit.
    pub fn run(&mut self, tries: u32) -> Result<SearchState, HashError> {
        for _ in 0..tries {
            if self.next_first_half < STORED_FIRST_HALVES {
                let mut state = Fnv1a(self.state_before);
                state.write(&format_half(self.next_first_half));
                self.insert(state.0);
                self.next_first_half += 1;
            } else if self.next_second_half < POSSIBLE_HALVES {
                let second = format_half(self.next_second_half);
                self.next_second_half += 1;
                let mut state = Fnv1a(self.state_after);
                state.unwrite(&second);
                if let Some(first) = self.lookup(state.0) {
                    return self.build_collision(&format_half(first), &second);
                }
            } else {
                return Ok(SearchState::Exhausted);
            }
        }
        Ok(SearchState::Searching {
            tried: self.next_first_half + self.next_second_half,
            expected: STORED_FIRST_HALVES + (1 << 14),
        })
    }

    fn insert(&mut self, state: u32) {
        let mut slot = home_slot(state);
        while self.slots[slot].is_some() {
            slot = (slot + 1) % SLOTS;
        }
        self.slots[slot] = Some((state, self.next_first_half));
    }

    fn lookup(&self, state: u32) -> Option<u32> {
        let mut slot = home_slot(state);
        while let Some((slot_state, first_half)) = self.slots[slot] {
            if slot_state == state {
                return Some(first_half);
            }
            slot = (slot + 1) % SLOTS;
        }
        None
    }

    fn build_collision(
        &self,
        first: &[u8; HALF_LEN],
        second: &[u8; HALF_LEN],
    ) -> Result<SearchState, HashError> {
        let value: String = first
            .iter()
            .chain(second)
            .map(|&digit| char::from(digit))
            .collect();
        let template = with_annotation(&self.template, &value)?;
        let hash = prepare(&template, self.form, self.minor)?.hash(None);
        Ok(SearchState::Found(Collision {
            value,
            template,
            hash,
        }))
    }
}

fn with_annotation(template: &Template, value: &str) -> Result<Template, HashError> {
    template.with_change(|template| {
        let root = template.as_map_mut();
        let annotations = root.map_mut("metadata").map_mut("annotations");
        annotations.set(COLLISION_ANNOTATION, Value::text(value));
    })
}

/// Maps a state to its first slot by Fibonacci hashing.
fn home_slot(state: u32) -> usize {
    (state.wrapping_mul(0x9e37_79b1) >> 13) as usize % SLOTS
}

/// Formats `number` as one half of the value, in base 36.
fn format_half(mut number: u32) -> [u8; HALF_LEN] {
    let mut half = [b'0'; HALF_LEN];
    for digit in half.iter_mut().rev() {
        *digit = DIGITS[(number % 36) as usize];
        number /= 36;
    }
    half
}
