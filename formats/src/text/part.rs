//! Sentences that are split into parts, so that a user interface can format identifiers and link objects.

use crate::catalogue::Piece;
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{Duration, Name, Names, OwnerReference};

/// A part of a sentence. [`join`] concatenates the parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Part {
    /// Plain text.
    Text(String),
    /// A Kubernetes identifier, such as a finalizer, a queue or a policy.
    Word(String),
    /// An object, which can be rendered as a link.
    Object {
        text: String,
        /// For an owner reference, the namespace is that of the dependent.
        identity: Identity,
    },
}

impl Part {
    pub fn text(&self) -> &str {
        match self {
            Part::Text(text) | Part::Word(text) | Part::Object { text, .. } => text,
        }
    }
}

/// Concatenates the parts into plain text.
pub fn join(parts: &[Part]) -> String {
    parts.iter().map(Part::text).collect()
}

/// `Kind namespace/name`, or `Kind name`.
pub(super) fn object_part(names: &Names, identity: Identity) -> Part {
    let (kind, name) = (names.text(identity.kind), names.text(identity.name));
    let text = match identity.namespace {
        Name::EMPTY => format!("{kind} {name}"),
        namespace => format!("{kind} {}/{name}", names.text(namespace)),
    };
    Part::Object { text, identity }
}

/// The owner that `reference` names, for a dependent in `namespace`. It is shown as `Kind name`, because an owner
/// reference has no namespace.
pub(super) fn owner_part(names: &Names, reference: &OwnerReference, namespace: Name) -> Part {
    let text = format!("{} {}", names.text(reference.kind), names.text(reference.name));
    Part::Object {
        text,
        identity: Identity::of_reference(reference, namespace),
    }
}

pub(super) fn identifier(text: impl Into<String>) -> Part {
    Part::Word(text.into())
}

pub(super) fn text(text: impl Into<String>) -> Part {
    Part::Text(text.into())
}

/// Concatenates `parts` with `separator` between them.
pub(super) fn join_parts(parts: impl IntoIterator<Item = Vec<Part>>, separator: &str) -> Vec<Part> {
    let mut output = Vec::new();
    for (index, part) in parts.into_iter().enumerate() {
        if index > 0 {
            output.push(text(separator));
        }
        output.extend(part);
    }
    output
}

/// Translates a message, like `tr_parts!`, and returns one flat list of [`Part`]s. Each variable in brackets is a slot:
/// a placeholder that is filled with a list of parts instead of a string.
macro_rules! parts {
    ($lang:expr, $id:ident, [$($slot:ident = $content:expr),*] $(, $name:ident = $value:expr)*) => {
        $crate::text::part::fill_slots(
            tr_parts!($lang, $id, [$($slot = stringify!($slot)),*] $(, $name = $value)*),
            &[$((stringify!($slot), &$content[..])),*],
        )
    };
}
pub(super) use parts;

/// Converts the pieces of a translated message to parts. Each slot is replaced by its entry in `slots`.
pub(super) fn fill_slots(pieces: Vec<Piece<&str>>, slots: &[(&str, &[Part])]) -> Vec<Part> {
    let mut parts = Vec::with_capacity(pieces.len());
    for piece in pieces {
        match piece {
            Piece::Text(text) => parts.push(Part::Text(text)),
            Piece::Slot(name) => parts.extend(
                slots
                    .iter()
                    .filter(|slot| slot.0 == name)
                    .flat_map(|slot| slot.1)
                    .cloned(),
            ),
        }
    }
    parts
}

/// A time or duration in nanoseconds, rounded to milliseconds unless that would make it zero: `50ms`, `30.05s`.
pub(super) fn time_part(nanoseconds: i64) -> [Part; 1] {
    [text(match nanoseconds.saturating_add(500_000) / 1_000_000 {
        ..=0 => Duration(nanoseconds).to_string(),
        millis @ 1..1000 => format!("{millis}ms"),
        millis => Duration::from_millis(millis).to_string(),
    })]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_rounded_to_milliseconds() {
        let times = [0, 1_000, 49_999_999, 999_999_999, 30_050_000_001]
            .map(|nanoseconds| join(&time_part(nanoseconds)));
        assert_eq!(times, ["0s", "0.000001s", "50ms", "1s", "30.05s"]);
    }
}
