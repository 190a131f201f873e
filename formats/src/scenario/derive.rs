//! Connects derived `Deserialize` implementations to the reader's [`Context`].
//!
//! A derived implementation can neither be passed the interner nor return a typed error, so [`with_readers`] moves the
//! context into a thread-local while it reads. The adapters here add what serde lacks: typed errors with a field path,
//! size limits, and `null` as an empty collection.

use crate::error::{Expected, LoadError, Place, Problem, Vocabulary, closest_match};
use crate::input::{
    Context, DocumentSink, Input, MapReader, PendingError, ReadError, Seed, Segment, SeqReader, Source,
    Token, excerpt, read_source,
};
use crate::limits::{Limit, Limits};
use kubeloupe_core::object::Names;
use serde::de::value::{MapAccessDeserializer, MapDeserializer, StrDeserializer};
use serde::de::{DeserializeOwned, DeserializeSeed, Deserializer, Error, MapAccess};
use std::borrow::Cow;
use std::cell::RefCell;
use std::marker::PhantomData;
use std::{fmt, iter, mem};

/// An owned [`Context`].
struct ReadState {
    names: Names,
    limits: Limits,
    keep_workload_fields: bool,
    keep_node_fields: bool,
    error: PendingError,
}

thread_local! {
    static STATE: RefCell<Option<ReadState>> = const { RefCell::new(None) };
}

/// Calls `read`, in which [`with_context`] gives access to `context`.
fn with_readers<T>(context: &mut Context<'_>, read: impl FnOnce() -> T) -> T {
    STATE.set(Some(ReadState {
        names: mem::take(context.names),
        limits: context.limits,
        keep_workload_fields: context.keep_workload_fields,
        keep_node_fields: context.keep_node_fields,
        error: PendingError::default(),
    }));
    let result = read();
    let state = STATE.take().expect("set above");
    (*context.names, context.error) = (state.names, state.error);
    result
}

/// Calls `run` with the context of the enclosing [`read_value`] or [`read_document`]. Calls must not be nested.
pub(super) fn with_context<T>(run: impl FnOnce(&mut Context<'_>) -> T) -> T {
    STATE.with_borrow_mut(|state| {
        let state = state.as_mut().expect("called inside with_readers");
        let mut context = Context::new(&mut state.names, state.limits);
        context.keep_workload_fields = state.keep_workload_fields;
        context.keep_node_fields = state.keep_node_fields;
        context.keep_generate_name = true;
        context.error = mem::take(&mut state.error);
        let result = run(&mut context);
        state.error = context.error;
        result
    })
}

/// Calls `read`, which reads types from a value of the file `name`. An error has its field, but no position.
pub(super) fn read_value<T>(
    name: &str,
    context: &mut Context<'_>,
    read: impl FnOnce() -> Result<T, ReadError>,
) -> Result<T, LoadError> {
    with_readers(context, read)
        .map_err(|error| context.take_error(Place::of_document(name), Problem::Syntax(error.to_string())))
}

/// Calls `read`, and adds the field `key` to the path of its error.
pub(super) fn within_field<T>(
    key: &str,
    read: impl FnOnce() -> Result<T, ReadError>,
) -> Result<T, ReadError> {
    read().inspect_err(|_| add_to_path(Segment::Field(key.to_owned())))
}

/// Records `problem` in the context, and returns the error that stops reading.
pub(super) fn fail(problem: Problem) -> ReadError {
    with_context(|context| context.fail(problem))
}

pub(super) fn wrong_type(expected: Expected, token: Token<'_>) -> ReadError {
    with_context(|context| context.wrong_type(expected, token.value_type()))
}

pub(super) fn check_limit(limit: Limit, count: usize) -> Result<(), ReadError> {
    with_context(|context| context.check_limit(limit, count))
}

pub(super) fn add_to_path(segment: Segment) {
    with_context(|context| context.add_to_path(segment));
}

type ReadCallback<'r> = &'r mut dyn FnMut(Input<'_, '_>) -> Result<(), ReadError>;

/// Passes the only document of `source` to `read`.
pub(super) fn read_document(
    source: Source<'_>,
    context: &mut Context<'_>,
    read: ReadCallback<'_>,
) -> Result<(), LoadError> {
    let converted = with_line_feeds(source.bytes);
    let source = Source {
        bytes: converted.as_deref().unwrap_or(source.bytes),
        ..source
    };
    let result = read_source(source, &mut SingleDocumentReader { context, read });
    if let Some(line) = no_break_space_after_key(source, result.as_ref().err()) {
        let place = Place {
            source: source.name.to_owned(),
            line,
            ..Place::default()
        };
        return Err(LoadError::for_document(place, Problem::NoBreakSpace));
    }
    result
}

/// Replaces each carriage return that ends a line by itself, because the reader splits lines only at line feeds.
/// Returns `None` if there is none, or if the file is not UTF-8 text.
fn with_line_feeds(bytes: &[u8]) -> Option<Vec<u8>> {
    let mut line_ends = memchr::memchr_iter(b'\r', bytes)
        .filter(|index| bytes.get(index + 1) != Some(&b'\n'))
        .peekable();
    line_ends.peek()?;
    let mut converted = Vec::from(str::from_utf8(bytes).ok().filter(|text| !text.contains('\0'))?);
    line_ends.for_each(|index| converted[index] = b'\n');
    Some(converted)
}

/// Finds the first line on which a no-break space follows the colon of a key. YAML reads such a line as a string
/// instead of a key and its value. An indented line may be part of a multi-line string, so it counts only if `error` is
/// on it or on the next line.
fn no_break_space_after_key(source: Source<'_>, error: Option<&LoadError>) -> Option<u64> {
    memchr::memmem::find(source.bytes, ":\u{a0}".as_bytes())?;
    let mut lines = str::from_utf8(source.bytes).ok()?.lines().zip(1..);
    let (_, line_number) = lines.find(|(line, line_number)| {
        let (before_colon, _) = line.split_once(":\u{a0}").unwrap_or_default();
        let key = before_colon.trim_start_matches([' ', '-']);
        let has_error =
            error.is_some_and(|error| (*line_number..=line_number + 1).contains(&error.place.line));
        !key.is_empty()
            && key.bytes().all(|byte| byte.is_ascii_alphanumeric())
            && (key == before_colon || has_error)
    })?;
    Some(line_number)
}

/// Reads a source that must contain only one document, with the context moved into [`STATE`].
struct SingleDocumentReader<'c, 'n> {
    context: &'c mut Context<'n>,
    read: ReadCallback<'c>,
}

impl<'n> DocumentSink<'n> for SingleDocumentReader<'_, 'n> {
    fn context(&mut self) -> &mut Context<'n> {
        self.context
    }

    fn allows_duplicate_keys(&self) -> bool {
        false
    }

    fn document(&mut self, number: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
        let context = &mut *self.context;
        if number > 1 {
            return Err(context.fail(Problem::SecondDocument));
        }
        with_readers(context, || (self.read)(input))
    }
}

/// Defines value readers. An entry `Reader(input) -> T { … }` defines a unit struct `Reader` whose `read` function has
/// that body. A reader works in `#[serde(with = "Reader")]`, also for an `Option<T>`, and as the element reader of a
/// [`ListOf`].
macro_rules! readers {
    ($($(#[$doc:meta])* $name:ident($input:ident) -> $type:ty $body:block)*) => {$(
        $(#[$doc])*
        pub(super) struct $name;

        impl $name {
            pub(super) fn read<'de>($input: impl serde::Deserializer<'de>) -> Result<$type, ReadError> $body

            pub(super) fn deserialize<'de, D: serde::Deserializer<'de>, T: From<$type>>(input: D) -> Result<T, D::Error> {
                Self::read(input).map(T::from).map_err(serde::de::Error::custom)
            }
        }

        impl<'de> serde::de::DeserializeSeed<'de> for &$name {
            type Value = $type;

            fn deserialize<D: serde::Deserializer<'de>>(self, input: D) -> Result<$type, D::Error> {
                $name::deserialize(input)
            }
        }
    )*};
}
pub(super) use readers;

/// The error of a derived type that does not know a field or variant. It lists the valid names.
#[derive(Debug)]
pub(super) struct UnknownName(pub(super) &'static [&'static str]);

impl UnknownName {
    /// Reports `name` as an unknown keyword in `vocabulary`, the set of allowed values, or as an unknown field if
    /// `vocabulary` is `None`.
    pub(super) fn report(self, name: &str, vocabulary: Option<Vocabulary>) -> ReadError {
        let (name, known) = (excerpt(name), self.0);
        let nearest = closest_match(&name, known);
        fail(match vocabulary {
            None => Problem::UnknownField { name, nearest, known },
            Some(vocabulary) => Problem::UnknownWord {
                vocabulary,
                word: name,
                nearest,
                known,
            },
        })
    }
}

impl fmt::Display for UnknownName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "expected one of {:?}", self.0)
    }
}

impl std::error::Error for UnknownName {}

impl Error for UnknownName {
    fn custom<T: fmt::Display>(_: T) -> Self {
        UnknownName(&[])
    }

    fn unknown_field(_: &str, known: &'static [&'static str]) -> Self {
        UnknownName(known)
    }

    fn unknown_variant(_: &str, known: &'static [&'static str]) -> Self {
        UnknownName(known)
    }
}

/// A mapping with one invalid key. A derived type that reads it fails with the list of its valid names.
type InvalidKeyMap =
    MapAccessDeserializer<MapDeserializer<'static, iter::Once<(&'static str, ())>, UnknownName>>;

/// The field or variant names that a derived `deserialize` function accepts.
pub(super) fn accepted_names<T>(
    deserialize: fn(InvalidKeyMap) -> Result<T, UnknownName>,
) -> &'static [&'static str] {
    let probe = MapAccessDeserializer::new(MapDeserializer::new(iter::once(("", ()))));
    deserialize(probe).err().map_or(&[], |error| error.0)
}

/// A mapping that remembers its current key for the path of an error.
struct KeyTrackingMap<'de, A> {
    map: A,
    key: Option<Cow<'de, str>>,
    /// Whether `key` has yet to be passed to the derived type.
    peeked: bool,
    /// How errors describe an unknown key. See [`UnknownName::report`].
    vocabulary: Option<Vocabulary>,
}

impl<'de, A: MapReader<'de>> KeyTrackingMap<'de, A> {
    /// Wraps `map` and passes it to `read`. If that fails, adds the current key to the error's path.
    fn read_with<T>(
        map: A,
        vocabulary: Option<Vocabulary>,
        read: impl FnOnce(&mut Self) -> Result<T, ReadError>,
    ) -> Result<T, ReadError> {
        let mut tracked = KeyTrackingMap {
            map,
            key: None,
            peeked: false,
            vocabulary,
        };
        let result = read(&mut tracked);
        if let (Err(_), Some(key)) = (&result, tracked.key) {
            add_to_path(Segment::Field(key.into()));
        }
        result
    }

    fn peek_key(&mut self) -> Result<Option<Cow<'de, str>>, ReadError> {
        if !mem::replace(&mut self.peeked, true) {
            // A syntax error after a value is not part of that field.
            self.key = None;
            self.key = self.map.key()?;
        }
        Ok(self.key.clone())
    }
}

impl<'de, A: MapReader<'de>> MapAccess<'de> for KeyTrackingMap<'de, A> {
    type Error = ReadError;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, ReadError> {
        let Some(key) = self.peek_key()? else {
            return Ok(None);
        };
        self.peeked = false;
        let field = seed.deserialize(StrDeserializer::<UnknownName>::new(&key));
        field
            .map(Some)
            .map_err(|error| error.report(&key, self.vocabulary))
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, ReadError> {
        self.map.next_value_seed(seed).map_err(ReadError::custom)
    }
}

pub(super) fn empty_if_null<T: Default>(token: Token<'_>, expected: Expected) -> Result<T, ReadError> {
    match token {
        Token::Null => Ok(T::default()),
        other => Err(wrong_type(expected, other)),
    }
}

/// A derived struct with `#[serde(default, deny_unknown_fields)]`.
pub(super) trait Record: DeserializeOwned + Default {
    /// The term that error messages use for a key, such as "flag". `None` selects "field".
    const KEY_VOCABULARY: Option<Vocabulary> = None;

    /// The first required field that is absent or empty.
    fn missing_field(&self) -> Option<&'static str> {
        None
    }
}

struct RecordSeed<T>(PhantomData<T>);

impl<T: Record> Seed for RecordSeed<T> {
    type Value = T;

    fn token(self, token: Token<'_>) -> Result<T, ReadError> {
        empty_if_null(token, Expected::Mapping)
    }

    fn mapping<'de>(self, map: impl MapReader<'de>) -> Result<T, ReadError> {
        KeyTrackingMap::read_with(map, T::KEY_VOCABULARY, |map| {
            T::deserialize(MapAccessDeserializer::new(map))
        })
    }
}

pub(super) fn read_record<'de, T: Record>(input: impl Deserializer<'de>) -> Result<T, ReadError> {
    let record = RecordSeed::<T>(PhantomData).read(input)?;
    match record.missing_field() {
        Some(field) => Err(fail(Problem::MissingField(field))),
        None => Ok(record),
    }
}

/// [`read_record`] for `#[serde(deserialize_with)]`.
pub(super) fn deserialize_record<'de, D: Deserializer<'de>, T: Record>(input: D) -> Result<T, D::Error> {
    read_record(input).map_err(Error::custom)
}

/// Reads each entry of a mapping as a variant of the derived enum `T`, and passes it to the callback with its key. The
/// vocabulary is used as in [`Record::KEY_VOCABULARY`].
pub(super) struct Variants<'f, T>(
    pub(super) Option<Vocabulary>,
    pub(super) &'f mut dyn FnMut(&str, T) -> Result<(), ReadError>,
);

impl<T: DeserializeOwned> Seed for Variants<'_, T> {
    type Value = ();

    fn token(self, token: Token<'_>) -> Result<(), ReadError> {
        empty_if_null(token, Expected::Mapping)
    }

    fn mapping<'de>(self, map: impl MapReader<'de>) -> Result<(), ReadError> {
        KeyTrackingMap::read_with(map, self.0, |map| {
            while let Some(key) = map.peek_key()? {
                (self.1)(&key, T::deserialize(MapAccessDeserializer::new(&mut *map))?)?;
            }
            Ok(())
        })
    }
}

/// Reads a mapping with arbitrary keys. The function `key` parses each key, and also receives the entry's position,
/// counted from 1. `value` is the reader of the values.
pub(super) struct Entries<K, S> {
    pub(super) key: fn(&str, usize) -> Result<K, ReadError>,
    pub(super) value: S,
}

impl<K, V, S: Copy + for<'de> DeserializeSeed<'de, Value = V>> Seed for Entries<K, S> {
    type Value = Vec<(K, V)>;

    fn token(self, token: Token<'_>) -> Result<Self::Value, ReadError> {
        empty_if_null(token, Expected::Mapping)
    }

    fn mapping<'de>(self, map: impl MapReader<'de>) -> Result<Self::Value, ReadError> {
        KeyTrackingMap::read_with(map, None, |map| {
            let mut entries = Vec::new();
            while let Some(key) = map.key()? {
                entries.push((
                    (self.key)(&key, entries.len() + 1)?,
                    map.next_value_seed(self.value)?,
                ));
            }
            Ok(entries)
        })
    }
}

/// Reads a list. The first field is the reader of the elements, and the second can limit their number.
pub(super) struct ListOf<S, L>(pub(super) S, pub(super) L);

impl<T, S: Copy + for<'de> DeserializeSeed<'de, Value = T>, L: Copy + Into<Option<Limit>>> Seed
    for ListOf<S, L>
{
    type Value = Vec<T>;

    fn token(self, token: Token<'_>) -> Result<Vec<T>, ReadError> {
        empty_if_null(token, Expected::List)
    }

    fn list<'de>(self, mut list: impl SeqReader<'de>) -> Result<Vec<T>, ReadError> {
        let mut elements = Vec::new();
        loop {
            let next = list.next_element_seed(self.0).map_err(ReadError::custom);
            match next.inspect_err(|_| add_to_path(Segment::Index(elements.len())))? {
                Some(element) => elements.push(element),
                None => return Ok(elements),
            }
            if let Some(limit) = self.1.into() {
                check_limit(limit, elements.len())?;
            }
        }
    }
}
