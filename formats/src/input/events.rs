//! A serde `Deserializer` over the events of the YAML parser.

use super::{
    DocumentSink, MapReader, ReadError, SourceDiagnostic, excerpt, parser::yaml_parser, source_error,
};
use crate::error::WarningKind;
use crate::error::{Expected, Found, LoadError, Place, Problem};
use crate::limits::{Limit, Limits};
use kubeloupe_yaml::{Bounds, DecodeError, Event, Events, Fault, RejectedNode, Request};
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};

/// Parses `text`, which is one YAML document that starts at `place`, and passes its root node to `read_root`.
pub(super) fn read_document(
    place: Place,
    text: &str,
    documents: &mut dyn DocumentSink<'_>,
    read_root: ReadRoot<'_>,
) -> Result<(), LoadError> {
    let bounds = parser_bounds(&documents.context().limits);
    let Some(parse) = yaml_parser() else {
        return Err(source_error(&place.source, Problem::YamlNotBuiltIn));
    };
    let mut parse = |rejected_node| {
        parse(
            text,
            Request {
                bounds,
                // `refusal` asks the parser to report the position of this node.
                refusal: rejected_node,
            },
        )
    };
    read_parsed(place, &mut parse, documents, read_root)
}

/// Whether a document defines an anchor.
pub(super) fn has_anchors(text: &str, documents: &mut dyn DocumentSink<'_>) -> bool {
    let may_begin_anchor = |offset: usize| {
        let before = text.as_bytes()[..offset].trim_ascii_end().last();
        let after = text.as_bytes().get(offset + 1);
        before.is_none_or(|byte| !byte.is_ascii_alphanumeric() || text[..offset].ends_with([' ', '\n']))
            && after.is_some_and(|byte| !byte.is_ascii_whitespace() && *byte != b'&')
    };
    let Some(parse) =
        yaml_parser().filter(|_| memchr::memchr_iter(b'&', text.as_bytes()).any(may_begin_anchor))
    else {
        return false;
    };
    let limits = documents.context().limits;
    let request = Request {
        bounds: parser_bounds(&limits.with(Limit::Aliases, 0)),
        refusal: None,
    };
    let (.., problem) = final_error(&parse(text, request), &limits);
    matches!(
        problem,
        Problem::Limit {
            limit: Limit::Aliases,
            ..
        }
    )
}

/// A callback that reads the root node of a document.
type ReadRoot<'r> = &'r mut dyn FnMut(&mut dyn DocumentSink<'_>, Node<'_, '_>) -> Result<(), ReadError>;

/// Reads the events that `parse` returns. After a rejected node, `parse` is called again to locate that node.
fn read_parsed(
    place: Place,
    parse: &mut dyn FnMut(Option<RejectedNode>) -> Vec<u8>,
    documents: &mut dyn DocumentSink<'_>,
    read_root: ReadRoot<'_>,
) -> Result<(), LoadError> {
    let limits = documents.context().limits;
    let events = parse(None);
    let mut reader = Reader::new(&events, limits);
    let result = reader.read_node(|node| read_root(documents, node));
    let Err(error) = result.and_then(|()| reader.expect_end()) else {
        let Some((line, key)) = reader.events.duplicate_keys().next() else {
            return Ok(());
        };
        let line = place.line + line.saturating_sub(1);
        if !documents.allows_duplicate_keys() {
            let place = Place {
                line,
                column: 0,
                ..place
            };
            return Err(LoadError::for_document(place, Problem::RepeatedKey(excerpt(key))));
        }
        documents.report(
            line,
            SourceDiagnostic::Warning(WarningKind::DuplicateKey(excerpt(key))),
        );
        return Ok(());
    };
    let (line, column, problem) = match reader.stop_reason {
        Some(StopReason::ParserError(located_problem)) => located_problem,
        // Events carry no positions, so the text is parsed again to locate the rejected node.
        Some(StopReason::Rejected(node)) => {
            let (line, column, problem) = final_error(&parse(Some(node)), &limits);
            let message = error.to_string();
            let problem = if message.is_empty() {
                problem
            } else {
                Problem::Syntax(message)
            };
            (line, column, problem)
        }
        Some(StopReason::Malformed) | None => malformed_events(),
    };
    let place = Place {
        line: place.line + line.saturating_sub(1),
        column,
        ..place
    };
    Err(documents.context().take_error(place, problem))
}

fn parser_bounds(limits: &Limits) -> Bounds {
    let limit_as_u32 = |limit| u32::try_from(limits.get(limit)).unwrap_or(u32::MAX);
    Bounds {
        depth: limit_as_u32(Limit::Depth),
        aliases: limit_as_u32(Limit::Aliases),
        expansion: limit_as_u32(Limit::AliasExpansion),
    }
}

/// A line, a column, and the problem at that position.
type LocatedProblem = (u64, u64, Problem);

/// The error with which `events` end.
fn final_error(events: &[u8], limits: &Limits) -> LocatedProblem {
    let mut events = Events::new(events);
    loop {
        match events.read() {
            Ok(Event::Fault { line, column, fault }) => {
                return (line, column, fault_to_problem(fault, limits));
            }
            Ok(Event::End) | Err(DecodeError) => return malformed_events(),
            Ok(_) => {}
        }
    }
}

fn fault_to_problem(fault: Fault<'_>, limits: &Limits) -> Problem {
    let limit_exceeded = |limit| Problem::Limit {
        limit,
        value: limits.get(limit),
    };
    let not_a_string = |found| Problem::WrongType {
        expected: Expected::Text,
        found,
    };
    match fault {
        Fault::Depth => limit_exceeded(Limit::Depth),
        Fault::Aliases => limit_exceeded(Limit::Aliases),
        Fault::Expansion => limit_exceeded(Limit::AliasExpansion),
        Fault::Number => not_a_string(Found::Number),
        // A boolean or null.
        Fault::Word => not_a_string(Found::Bool),
        Fault::Truncated => Problem::Truncated,
        Fault::Syntax(message) => Problem::Syntax(message.to_owned()),
    }
}

/// The error for a malformed event stream. It indicates a bug in the parser, not in the input.
fn malformed_events() -> LocatedProblem {
    let message = "the output of the YAML parser is invalid";
    (0, 0, Problem::Syntax(message.to_owned()))
}

/// Why reading stopped.
enum StopReason {
    /// The parser reported an error.
    ParserError(LocatedProblem),
    /// A visitor rejected a node.
    Rejected(RejectedNode),
    /// The event stream is malformed.
    Malformed,
}

/// A cursor over the parser's events.
struct Reader<'e> {
    events: Events<'e>,
    limits: Limits,
    /// An event that was peeked but not consumed.
    peeked: Option<Event<'e>>,
    /// The number of nodes started so far.
    node_count: u32,
    depth: u64,
    /// Whether no event of the current node has been read yet.
    is_node_unread: bool,
    stop_reason: Option<StopReason>,
}

impl<'e> Reader<'e> {
    fn new(events: &'e [u8], limits: Limits) -> Self {
        Reader {
            events: Events::new(events),
            limits,
            peeked: None,
            node_count: 0,
            depth: 0,
            is_node_unread: false,
            stop_reason: None,
        }
    }

    fn next_event(&mut self) -> Result<Event<'e>, ReadError> {
        self.is_node_unread = false;
        if let Some(event) = self.peeked.take() {
            return Ok(event);
        }
        match self.events.read() {
            Ok(Event::Fault { line, column, fault }) => {
                let problem = fault_to_problem(fault, &self.limits);
                Err(self.fail(StopReason::ParserError((line, column, problem))))
            }
            Ok(event) => Ok(event),
            Err(DecodeError) => Err(self.fail(StopReason::Malformed)),
        }
    }

    /// Records why reading stopped. The first reason is kept.
    #[cold]
    fn fail(&mut self, reason: StopReason) -> ReadError {
        self.stop_reason.get_or_insert(reason);
        ReadError::default()
    }

    /// Counts a new node and returns its index, from 0.
    fn begin_node(&mut self) -> u32 {
        let node_index = self.node_count;
        self.node_count = node_index.saturating_add(1);
        node_index
    }

    /// Passes the next node to `read`. Skips the node if `read` leaves it unread.
    fn read_node<T>(
        &mut self,
        read: impl FnOnce(Node<'_, 'e>) -> Result<T, ReadError>,
    ) -> Result<T, ReadError> {
        let node_index = self.begin_node();
        self.is_node_unread = true;
        let result = read(Node {
            reader: self,
            index: node_index,
        });
        if result.is_ok() && self.is_node_unread {
            self.skip()?;
        }
        result.inspect_err(|_| {
            // The innermost node fails first, so it is the one that is recorded.
            self.fail(StopReason::Rejected(RejectedNode {
                node: node_index,
                as_text: false,
            }));
        })
    }

    /// Skips the rest of the current node.
    fn skip(&mut self) -> Result<(), ReadError> {
        let mut depth = 0_u32;
        let initial_node_count = self.node_count;
        loop {
            let event = self.next_event()?;
            match event {
                // This is the source text of the next number, not a node of its own.
                Event::Spelled(_) => continue,
                Event::List | Event::Mapping => depth += 1,
                Event::Close if depth > 0 => depth -= 1,
                Event::Close | Event::End => return Err(self.fail(StopReason::Malformed)),
                _ => {}
            }
            if event != Event::Close {
                self.begin_node();
            }
            if depth == 0 {
                // The current node was already counted.
                self.node_count = self.node_count.saturating_sub(1).max(initial_node_count);
                return Ok(());
            }
        }
    }

    /// Enters a list or mapping whose first event has been read.
    fn enter(&mut self) -> Result<Collection<'_, 'e>, ReadError> {
        self.depth += 1;
        // The parser limits the depth too. This check protects the stack from a malformed event stream.
        if self.depth > self.limits.get(Limit::Depth) + 1 {
            return Err(self.fail(StopReason::Malformed));
        }
        Ok(Collection(self))
    }

    /// Fails if any event follows the document.
    fn expect_end(&mut self) -> Result<(), ReadError> {
        match self.next_event()? {
            Event::End => Ok(()),
            _ => Err(self.fail(StopReason::Malformed)),
        }
    }
}

/// An unread YAML value.
pub(crate) struct Node<'r, 'e> {
    reader: &'r mut Reader<'e>,
    index: u32,
}

impl<'e> Node<'_, 'e> {
    pub(super) fn for_each_field(
        self,
        mut read: impl FnMut(&str, Node<'_, 'e>) -> Result<(), ReadError>,
    ) -> Result<(), ReadError> {
        if self.reader.next_event()? != Event::Mapping {
            return Err(ReadError::custom("expected a mapping"));
        }
        let mut map = self.reader.enter()?;
        while let Some(key) = map.key()? {
            map.0.read_node(|value| read(&key, value))?;
        }
        Ok(())
    }

    /// Reads the items of a list. Any other value has none.
    pub(super) fn for_each_item(
        self,
        mut read: impl FnMut(Node<'_, 'e>) -> Result<(), ReadError>,
    ) -> Result<(), ReadError> {
        let event = self.reader.next_event()?;
        if event != Event::List {
            self.reader.peeked = Some(event);
            return self.reader.skip();
        }
        let mut list = self.reader.enter()?;
        while list.has_next()? {
            list.0.read_node(&mut read)?;
        }
        Ok(())
    }
}

impl<'e> Deserializer<'e> for Node<'_, 'e> {
    type Error = ReadError;

    fn deserialize_any<V: Visitor<'e>>(self, visitor: V) -> Result<V::Value, ReadError> {
        let mut event = self.reader.next_event()?;
        // Skip the source text that precedes a number.
        if let Event::Spelled(_) = event {
            event = self.reader.next_event()?;
        }
        match event {
            Event::Null => visitor.visit_unit(),
            Event::Bool(value) => visitor.visit_bool(value),
            Event::Unsigned(value) => visitor.visit_u64(value),
            Event::Signed(value) => visitor.visit_i64(value),
            Event::Float(value) => visitor.visit_f64(value),
            Event::Text(text) => visitor.visit_borrowed_str(text),
            // `.inf` or `.nan`.
            Event::Unquoted(_) => visitor.visit_f64(f64::NAN),
            Event::List => visitor.visit_seq(self.reader.enter()?),
            Event::Mapping => visitor.visit_map(self.reader.enter()?),
            Event::Spelled(_) | Event::Close | Event::End | Event::Fault { .. } => {
                Err(self.reader.fail(StopReason::Malformed))
            }
        }
    }

    fn deserialize_str<V: Visitor<'e>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.reader.next_event()? {
            Event::Text(text) => visitor.visit_borrowed_str(text),
            // A number is accepted as a string: use its source text, and skip the numeric value that follows.
            Event::Spelled(text) => {
                self.reader.next_event()?;
                visitor.visit_borrowed_str(text)
            }
            _ => Err(self.reader.fail(StopReason::Rejected(RejectedNode {
                node: self.index,
                as_text: true,
            }))),
        }
    }

    fn deserialize_option<V: Visitor<'e>>(self, visitor: V) -> Result<V::Value, ReadError> {
        match self.reader.next_event()? {
            Event::Null => visitor.visit_none(),
            event => {
                self.reader.peeked = Some(event);
                visitor.visit_some(self)
            }
        }
    }

    fn deserialize_ignored_any<V: Visitor<'e>>(self, visitor: V) -> Result<V::Value, ReadError> {
        self.reader.skip()?;
        visitor.visit_unit()
    }

    fn deserialize_string<V: Visitor<'e>>(self, visitor: V) -> Result<V::Value, ReadError> {
        self.deserialize_str(visitor)
    }

    serde::forward_to_deserialize_any! {
        <V: Visitor<'e>>
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char bytes byte_buf unit unit_struct
        newtype_struct seq tuple tuple_struct map struct enum identifier
    }
}

/// The content of a list or mapping. A visitor must read it to the end, or fail.
struct Collection<'r, 'e>(&'r mut Reader<'e>);

impl<'e> SeqAccess<'e> for Collection<'_, 'e> {
    type Error = ReadError;

    fn next_element_seed<S: DeserializeSeed<'e>>(&mut self, seed: S) -> Result<Option<S::Value>, ReadError> {
        if !self.has_next()? {
            return Ok(None);
        }
        self.next_value_seed(seed).map(Some)
    }
}

impl Collection<'_, '_> {
    /// Returns whether the collection has another node. If not, consumes the event that closes the collection.
    fn has_next(&mut self) -> Result<bool, ReadError> {
        match self.0.next_event()? {
            Event::Close => self.0.depth -= 1,
            event => self.0.peeked = Some(event),
        }
        Ok(self.0.peeked.is_some())
    }
}

impl<'e> MapAccess<'e> for Collection<'_, 'e> {
    type Error = ReadError;

    fn next_key_seed<S: DeserializeSeed<'e>>(&mut self, seed: S) -> Result<Option<S::Value>, ReadError> {
        self.next_element_seed(seed)
    }

    fn next_value_seed<S: DeserializeSeed<'e>>(&mut self, seed: S) -> Result<S::Value, ReadError> {
        self.0.read_node(|node| seed.deserialize(node))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::input::{Context, Input};
    use kubeloupe_core::object::Names;
    use serde::Deserialize;
    use serde_json::Value;

    /// Accepts any document.
    struct AcceptAll<'n>(Context<'n>);

    impl<'n> DocumentSink<'n> for AcceptAll<'n> {
        fn context(&mut self) -> &mut Context<'n> {
            &mut self.0
        }

        fn document(&mut self, _: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
            Value::deserialize(input).map(drop)
        }
    }

    /// Reads the events of each of `parsers`. They share one interner, because creating it dominates the run time.
    fn read_all<F: FnMut(Option<RejectedNode>) -> Vec<u8>>(
        parsers: impl IntoIterator<Item = F>,
    ) -> Vec<Result<(), LoadError>> {
        let mut names = Names::default();
        let mut documents = AcceptAll(Context::new(&mut names, Limits::default()));
        let mut read = |mut parse: F| {
            let read_root = &mut |documents: &mut dyn DocumentSink<'_>, node: Node<'_, '_>| {
                documents.document(1, Input::Yaml(node))
            };
            read_parsed(Place::default(), &mut parse, &mut documents, read_root)
        };
        parsers.into_iter().map(&mut read).collect()
    }

    fn read_one(parse: impl FnMut(Option<RejectedNode>) -> Vec<u8>) -> Result<(), LoadError> {
        read_all([parse]).remove(0)
    }

    fn events(text: &str, rejected_node: Option<RejectedNode>) -> Vec<u8> {
        let bounds = parser_bounds(&Limits::default());
        kubeloupe_yaml::events(
            text,
            Request {
                bounds,
                refusal: rejected_node,
            },
        )
    }

    const TEXT: &str = "a: [1, -2, 1.5, yes, ~, 0_10, .inf]\nb: {c: 'd', 'é': [[x]]}\n";

    #[test]
    fn truncated_events_are_an_error() {
        let all_events = events(TEXT, None);
        assert_eq!(read_one(|_| all_events.clone()), Ok(()));
        let truncated_parser = |end: usize| {
            let all_events = &all_events;
            move |_| all_events[..end].to_vec()
        };
        for result in read_all((0..all_events.len()).map(truncated_parser)) {
            assert_eq!(
                result.expect_err("the end is missing").problem,
                malformed_events().2
            );
        }
        let doubled = [&*all_events, &*all_events].concat();
        assert_eq!(
            read_one(|_| doubled.clone()),
            Ok(()),
            "events after the end are ignored"
        );
    }

    #[test]
    fn corrupted_events_do_not_panic() {
        let all_events = &events(TEXT, None);
        let changes = (0..all_events.len()).flat_map(|offset| (0..=255).map(move |byte| (offset, byte)));
        let parsers = changes.map(|(offset, byte)| {
            move |_| {
                let mut changed = all_events.clone();
                changed[offset] = byte;
                changed
            }
        });
        let results = read_all(parsers);
        let error_count = results.iter().filter(|result| result.is_err()).count();
        assert!(error_count > 1000 && error_count < results.len(), "{error_count}");
    }

    #[test]
    fn unbounded_nesting_does_not_overflow_the_stack() {
        let list_start_byte = events("[]", None)[0];
        let error = read_one(|_| vec![list_start_byte; 1_000_000]).expect_err("the lists are never closed");
        assert_eq!(error.problem, malformed_events().2);
    }

    #[test]
    fn failure_to_locate_a_rejected_node_is_an_error() {
        let text = "{a: {[1]: b}}";
        let error =
            read_one(|rejected_node| events(text, rejected_node)).expect_err("a list is not a valid key");
        assert_eq!(
            error.problem,
            Problem::Syntax("expected string scalar".to_owned())
        );
        assert_eq!(error.place.column, 6);
        let error = read_one(|_| events(text, None)).expect_err("a list is not a valid key");
        assert_eq!((error.problem, error.place.column), (malformed_events().2, 0));
    }
}
