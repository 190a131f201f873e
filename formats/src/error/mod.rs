//! Errors in the input, and warnings about it.

pub mod imported;
pub(crate) mod message;
mod problem;
mod warning;

use crate::catalogue::Lang;
use crate::limits::{Limit, Limits};
use message::describe_error;
use std::fmt;

pub use problem::{Expected, Found, Problem, Vocabulary};
pub(crate) use problem::{MAX_TREE_DEPTH, MAX_TREE_LINES, MAX_TREE_OBJECTS};
pub use warning::{Warning, WarningKind};

/// An error that prevented an input from being loaded. No part of that input was loaded.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LoadError {
    /// The location of the error in the input.
    pub place: Box<Place>,
    /// The field path, such as `items[3].metadata.finalizers`. Empty if the error concerns the whole document.
    pub field: String,
    pub problem: Problem,
}

impl LoadError {
    /// An error that concerns a whole document.
    pub(crate) fn for_document(place: Place, problem: Problem) -> Self {
        Self::for_field(place, String::new(), problem)
    }

    /// An error in the field at the path `field`.
    pub(crate) fn for_field(place: Place, field: String, problem: Problem) -> Self {
        LoadError {
            place: Box::new(place),
            field,
            problem,
        }
    }
}

impl Limits {
    /// Fails if `count` exceeds `limit`.
    pub(crate) fn check(&self, limit: Limit, count: u64) -> Result<(), Problem> {
        let max = self.get(limit);
        if count > max {
            return Err(Problem::Limit { limit, value: max });
        }
        Ok(())
    }
}

/// A location in the input. Numbers start at 1; 0 means unknown.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Place {
    /// The file name that the caller supplied.
    pub source: String,
    /// The number of the document in the file.
    pub document: u32,
    pub line: u64,
    /// The column, in bytes.
    pub column: u64,
}

impl Place {
    /// The first document of a file, without a position.
    pub(crate) fn of_document(name: &str) -> Self {
        Place {
            source: name.to_owned(),
            document: 1,
            ..Place::default()
        }
    }
}

impl fmt::Display for LoadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&describe_error(self, Lang::En))
    }
}

impl std::error::Error for LoadError {}

/// Returns the entry of `known` with the smallest edit distance from `word`, if `word` could be a typo of it.
pub fn closest_match<'k>(word: &str, known: &[&'k str]) -> Option<&'k str> {
    // Input this long is not a typo, and the cost of the edit distance grows with its length.
    if word.len() > 64 {
        return None;
    }
    let distance =
        |candidate: &str| strsim::osa_distance(&word.to_ascii_lowercase(), &candidate.to_ascii_lowercase());
    let best = known
        .iter()
        .copied()
        .min_by_key(|candidate| distance(candidate))?;
    let max_distance = (best.len().max(word.len()) / 3).max(1);
    (distance(best) <= max_distance).then_some(best)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_similar_names_are_suggested() {
        const KNOWN: &[&str] = &["propagationPolicy", "namespace", "name"];
        assert_eq!(
            closest_match("propogationPolicy", KNOWN),
            Some("propagationPolicy")
        );
        assert_eq!(closest_match("NameSpace", KNOWN), Some("namespace"));
        assert_eq!(closest_match("nam", KNOWN), Some("name"));
        assert_eq!(closest_match("volume", KNOWN), None);
        assert_eq!(closest_match(&"n".repeat(1000), KNOWN), None);
    }
}
