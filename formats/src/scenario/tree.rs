//! A scenario file as untyped data, for tools that rewrite it or read its `lesson` section.

use super::derive::read_document;
use crate::error::{LoadError, Place};
use crate::input::{
    Context, DocumentSink, Input, MapReader, ReadError, Seed, SeqReader, Source, Token, read_source,
};
use crate::limits::Limits;
use kubeloupe_core::object::Names;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;

/// Reads one JSON or YAML document without checking its fields.
pub fn read_tree(source: Source<'_>, limits: Limits) -> Result<Value, LoadError> {
    let (mut names, mut tree) = (Names::default(), Value::Null);
    read_document(source, &mut Context::new(&mut names, limits), &mut |input| {
        Value::deserialize(input).map(|value| tree = value)
    })?;
    Ok(tree)
}

/// Reads every JSON or YAML document of a source without checking its fields.
pub fn read_trees(source: Source<'_>, limits: Limits) -> Result<Vec<Value>, LoadError> {
    let mut names = Names::default();
    let mut trees = Trees(Context::new(&mut names, limits), Vec::new());
    read_source(source, &mut trees).map(|()| trees.1)
}

struct Trees<'n>(Context<'n>, Vec<Value>);

impl<'n> DocumentSink<'n> for Trees<'n> {
    fn context(&mut self) -> &mut Context<'n> {
        &mut self.0
    }

    fn document(&mut self, _: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
        Value::deserialize(input).map(|tree| self.1.push(tree))
    }
}

/// The line of a field such as `expect.objects[2]`, or of its nearest parent if the field does not exist.
pub fn locate(source: Source<'_>, field: &str) -> Place {
    let mut names = Names::default();
    let mut context = Context::new(&mut names, Limits::default());
    let error = read_document(source, &mut context, &mut |input| FailAt(field).read(input)).err();
    Place {
        source: source.name.to_owned(),
        line: error.map_or(0, |error| error.place.line),
        ..Place::default()
    }
}

/// Whether a document has a top-level key. Its value, and anything after it, can be invalid.
pub fn has_section(source: Source<'_>, key: &str) -> bool {
    let (mut names, mut is_found) = (Names::default(), false);
    let mut context = Context::new(&mut names, Limits::default());
    _ = read_document(source, &mut context, &mut |input| {
        FindKey(key, &mut is_found).read(input)
    });
    is_found
}

/// Sets the flag and stops reading if a mapping has the key.
struct FindKey<'a>(&'a str, &'a mut bool);

impl Seed for FindKey<'_> {
    type Value = ();

    fn token(self, _: Token<'_>) -> Result<(), ReadError> {
        Err(ReadError::default())
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<(), ReadError> {
        while let Some(key) = map.key()? {
            if *key == *self.0 {
                *self.1 = true;
                break;
            }
            map.skip_value()?;
        }
        Err(ReadError::default())
    }
}

/// Follows a field path and deliberately fails at its end, because the parsers report positions only for errors.
struct FailAt<'p>(&'p str);

impl Seed for FailAt<'_> {
    type Value = ();

    fn token(self, _: Token<'_>) -> Result<(), ReadError> {
        Err(ReadError::default())
    }

    fn list<'de>(self, mut list: impl SeqReader<'de>) -> Result<(), ReadError> {
        if let Some((index, rest)) = self.0.strip_prefix('[').and_then(|path| path.split_once(']'))
            && let Ok(index) = index.parse::<usize>()
            && (0..index).all(|_| matches!(list.next_element(), Ok(Some(IgnoredAny))))
        {
            list.read(FailAt(rest))?;
        }
        Err(ReadError::default())
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<(), ReadError> {
        let path = self.0.trim_start_matches('.');
        while !path.is_empty()
            && let Some(key) = map.key()?
        {
            match path.strip_prefix(&*key) {
                Some(rest) if rest.is_empty() || rest.starts_with(['.', '[']) => map.read(FailAt(rest))?,
                _ => map.skip_value()?,
            }
        }
        Err(ReadError::default())
    }
}
