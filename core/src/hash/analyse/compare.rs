use super::{AnnotatedDump, Part};
use crate::Map;
use alloc::string::String;
use alloc::vec::Vec;

/// A field whose text differs between two *dumps*: the go-spew texts that are [hashed](crate::hash).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Difference {
    /// The JSON path of the field.
    pub field: String,
    /// The Go path of the field.
    pub go: String,
    /// The field's text in each dump.
    pub dumped: DumpedTexts,
}

/// The text that each of two dumps has for a field.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DumpedTexts {
    /// Only the first dump has the field, list element or map entry.
    First(String),
    /// Only the second dump has the field, list element or map entry.
    Second(String),
    /// Both dumps have the field, with different text.
    Both(String, String),
}

/// Returns the fields that differ between two dumps, in the order of `first`. Fields that only `second` has come last.
///
/// If one dump lacks a field, the fields nested in it are not reported separately.
pub fn compare(first: &AnnotatedDump, second: &AnnotatedDump) -> Vec<Difference> {
    let (first_by_go_path, second_by_go_path) = (index_by_go_path(first), index_by_go_path(second));
    let mut differences = Vec::new();
    let mut skip_until = 0;
    for part in &first.parts {
        if part.start < skip_until {
            continue;
        }
        let text = text_of(first, part);
        match second_by_go_path
            .get(part.go.as_str())
            .map(|&index| &second.parts[index])
        {
            None => {
                skip_until = part.end;
                differences.push(difference(part, DumpedTexts::First(text.into())));
            }
            Some(other) => {
                let other_text = text_of(second, other);
                if text == other_text {
                    skip_until = part.end;
                } else if part.is_leaf || other.is_leaf {
                    skip_until = part.end;
                    differences.push(difference(
                        part,
                        DumpedTexts::Both(text.into(), other_text.into()),
                    ));
                }
            }
        }
    }
    let mut skip_until = 0;
    for part in &second.parts {
        if part.start < skip_until {
            continue;
        }
        match first_by_go_path
            .get(part.go.as_str())
            .map(|&index| &first.parts[index])
        {
            None => {
                skip_until = part.end;
                differences.push(difference(
                    part,
                    DumpedTexts::Second(text_of(second, part).into()),
                ));
            }
            // The first loop has compared this part.
            Some(other) if part.is_leaf || other.is_leaf => skip_until = part.end,
            Some(_) => {}
        }
    }
    differences
}

fn index_by_go_path(dump: &AnnotatedDump) -> Map<&str, usize> {
    let parts = dump.parts.iter().enumerate();
    parts.map(|(index, part)| (part.go.as_str(), index)).collect()
}

fn text_of<'e>(dump: &'e AnnotatedDump, part: &Part) -> &'e str {
    &dump.text[part.start..part.end]
}

fn difference(part: &Part, texts: DumpedTexts) -> Difference {
    Difference {
        field: part.field.clone(),
        go: part.go.clone(),
        dumped: texts,
    }
}
