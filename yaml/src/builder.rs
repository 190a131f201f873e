//! Encodes the nodes that a parser reports, and expands aliases within the [`Bounds`].
//!
//! If the request names a [`RejectedNode`], each node in the output is preceded by its position, encoded as an
//! [`Event::Fault`]. [`locate_rejected_node`] uses these positions and removes them.

use crate::event::{Event, Events, Fault, write_event};
use crate::mapping::{self, Entry, without_position};
use crate::request::{Bounds, RejectedNode, Request};
use crate::scalar::{Scalar, to_json_key};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// A line and a column, from 1.
pub(crate) type Position = (u64, u64);

/// Why a document cannot be read.
pub(crate) struct ParseError {
    pub(crate) position: Position,
    pub(crate) cause: ErrorCause,
}

pub(crate) enum ErrorCause {
    /// One of the [`Bounds`] is exceeded.
    BoundExceeded(Fault<'static>),
    Syntax(Cow<'static, str>),
}

impl ParseError {
    pub(crate) fn syntax(position: Position, message: impl Into<Cow<'static, str>>) -> Self {
        let cause = ErrorCause::Syntax(message.into());
        ParseError { position, cause }
    }
}

/// In the expansion of an alias, a string counts as one additional value per this many bytes.
const BYTES_PER_VALUE: usize = 256;

/// A mapping with up to this many keys is checked for duplicates by comparing each pair, which needs no allocation.
const MAX_PAIRWISE_KEYS: usize = 32;

pub(crate) struct Builder {
    bounds: Bounds,
    rejected_node: Option<RejectedNode>,
    out: Vec<u8>,
    /// The lists and mappings that have started and not ended, outermost first.
    open_collections: Vec<Collection>,
    /// The keys of all open mappings.
    keys: Vec<Key>,
    anchors: BTreeMap<usize, AnchoredNode>,
    alias_count: u32,
    /// The number of values in the output.
    written_values: u64,
    /// The number of values stored for anchors.
    stored_values: u64,
    /// The number of values copied by aliases.
    copied_values: u64,
    /// The keys that repeat an earlier key of their mapping, encoded for [`Events::duplicate_keys`].
    duplicates: Vec<u8>,
}

/// The start of a node.
#[derive(Clone, Copy)]
struct NodeStart {
    position: Position,
    /// The node's offset in the output, after its encoded position.
    offset: usize,
    /// The number of values written before the node.
    written_values: u64,
    /// The id of the node's anchor, or 0 if it has none.
    anchor: usize,
}

/// A list or mapping that has not ended yet.
struct Collection {
    start: NodeStart,
    is_mapping: bool,
    expects_key: bool,
    /// The index of its first key in [`Builder::keys`].
    first_key: usize,
    /// The levels of nesting inside the collection.
    height: usize,
}

struct Key {
    position: Position,
    /// The key's offset in the output, including its encoded position.
    start: usize,
    /// The offset after the encoded position.
    name_start: usize,
    end: usize,
    /// Whether this is the merge key, `<<`.
    is_merge: bool,
}

/// The encoded node that an anchor names, which each alias copies.
struct AnchoredNode {
    bytes: Vec<u8>,
    value_count: u64,
    /// The levels of nesting in the node: 0 for a scalar.
    height: usize,
}

impl Builder {
    pub(crate) fn new(
        Request {
            bounds,
            refusal: rejected_node,
        }: Request,
        capacity: usize,
    ) -> Self {
        Builder {
            bounds,
            rejected_node,
            out: Vec::with_capacity(capacity),
            open_collections: Vec::new(),
            keys: Vec::new(),
            anchors: BTreeMap::new(),
            alias_count: 0,
            written_values: 0,
            stored_values: 0,
            copied_values: 0,
            duplicates: Vec::new(),
        }
    }

    pub(crate) fn add_scalar(
        &mut self,
        position: Position,
        anchor: usize,
        scalar: Scalar<'_>,
    ) -> Result<(), ParseError> {
        let is_key = self.expects_key();
        let start = self.begin_node(position, anchor, scalar.is_merge_key());
        let syntax_error = |message| ParseError::syntax(position, message);
        let binary = scalar.decode_binary().map_err(syntax_error)?;
        let event = match &binary {
            Some(text) => Event::Text(text),
            None => scalar.resolve().map_err(syntax_error)?,
        };
        match event {
            Event::Text(_) => write_event(&mut self.out, event),
            _ if is_key => write_event(
                &mut self.out,
                to_json_key(event).as_deref().map_or(event, Event::Text),
            ),
            _ => {
                if scalar.is_accepted_as_string() {
                    // Write the number's source text first, for a consumer that requires a string.
                    write_event(&mut self.out, Event::Spelled(scalar.text));
                }
                write_event(&mut self.out, event);
            }
        }
        self.written_values += 1 + (scalar.text.len() / BYTES_PER_VALUE) as u64;
        self.end_node(start, 0)
    }

    pub(crate) fn add_alias(&mut self, position: Position, anchor: usize) -> Result<(), ParseError> {
        self.alias_count += 1;
        check_bound(
            self.alias_count.into(),
            self.bounds.aliases,
            position,
            Fault::Aliases,
        )?;
        let start = self.begin_node(position, 0, false);
        let unknown_anchor =
            || ParseError::syntax(position, "the alias refers to an unknown or enclosing anchor");
        let anchored = self.anchors.get(&anchor).ok_or_else(unknown_anchor)?;
        let height = anchored.height;
        self.copied_values += anchored.value_count;
        self.written_values += anchored.value_count;
        check_bound(
            self.copied_values,
            self.bounds.expansion,
            position,
            Fault::Expansion,
        )?;
        let depth = (self.open_collections.len() + height) as u64;
        check_bound(depth, self.bounds.depth, position, Fault::Depth)?;
        self.out.extend_from_slice(&anchored.bytes);
        self.end_node(start, height)
    }

    pub(crate) fn open_collection(
        &mut self,
        position: Position,
        anchor: usize,
        is_mapping: bool,
    ) -> Result<(), ParseError> {
        check_bound(
            self.open_collections.len() as u64 + 1,
            self.bounds.depth,
            position,
            Fault::Depth,
        )?;
        let start = self.begin_node(position, anchor, false);
        let event = if is_mapping { Event::Mapping } else { Event::List };
        write_event(&mut self.out, event);
        self.written_values += 1;
        self.open_collections.push(Collection {
            start,
            is_mapping,
            expects_key: is_mapping,
            first_key: self.keys.len(),
            height: 0,
        });
        Ok(())
    }

    pub(crate) fn close_collection(&mut self) -> Result<(), ParseError> {
        let Some(collection) = self.open_collections.pop() else {
            return Ok(());
        };
        if self.any_key_may_override(collection.first_key) {
            self.resolve_keys(collection.first_key)?;
        }
        self.keys.truncate(collection.first_key);
        write_event(&mut self.out, Event::Close);
        self.end_node(collection.start, collection.height + 1)
    }

    /// Returns the encoded events. If the request names a rejected node, they end with a fault at that node.
    pub(crate) fn finish(mut self, outcome: Result<(), ParseError>) -> Vec<u8> {
        if let Some(rejected) = self.rejected_node {
            let (events, found) = locate_rejected_node(&self.out, rejected);
            self.out = events;
            if found {
                return self.out;
            }
        }
        match outcome {
            Ok(()) => {
                write_event(&mut self.out, Event::End);
                self.out.append(&mut self.duplicates);
            }
            Err(ParseError { position, cause }) => {
                let fault = match &cause {
                    ErrorCause::BoundExceeded(fault) => *fault,
                    ErrorCause::Syntax(message) => Fault::Syntax(message),
                };
                write_fault(&mut self.out, position, fault);
            }
        }
        self.out
    }

    fn expects_key(&self) -> bool {
        self.open_collections
            .last()
            .is_some_and(|parent| parent.expects_key)
    }

    #[inline]
    fn begin_node(&mut self, position: Position, anchor: usize, is_merge: bool) -> NodeStart {
        let start = self.out.len();
        // Positions move with their nodes through aliases and merges, until `locate_rejected_node` removes them.
        if self.rejected_node.is_some() {
            write_fault(&mut self.out, position, Fault::Syntax(""));
        }
        let offset = self.out.len();
        if self.expects_key() {
            self.keys.push(Key {
                position,
                start,
                name_start: offset,
                end: offset,
                is_merge,
            });
        }
        NodeStart {
            position,
            offset,
            written_values: self.written_values,
            anchor,
        }
    }

    #[inline]
    fn end_node(&mut self, start: NodeStart, height: usize) -> Result<(), ParseError> {
        if let Some(parent) = self.open_collections.last_mut() {
            parent.height = parent.height.max(height);
            if parent.expects_key
                && let Some(key) = self.keys.last_mut()
            {
                key.end = self.out.len();
            }
            parent.expects_key ^= parent.is_mapping;
        }
        if start.anchor == 0 {
            return Ok(());
        }
        self.store_anchor(start, height)
    }

    #[cold]
    fn store_anchor(&mut self, start: NodeStart, height: usize) -> Result<(), ParseError> {
        let value_count = self.written_values - start.written_values;
        self.stored_values += value_count;
        let anchor_count = self.anchors.len() as u64 + 1;
        check_bound(anchor_count, self.bounds.aliases, start.position, Fault::Aliases)?;
        check_bound(
            self.stored_values,
            self.bounds.expansion,
            start.position,
            Fault::Expansion,
        )?;
        let anchored = AnchoredNode {
            bytes: self.out[start.offset..].to_vec(),
            value_count,
            height,
        };
        self.anchors.insert(start.anchor, anchored);
        Ok(())
    }

    /// Whether any key in `self.keys[first_key..]` may override another key in that range.
    fn any_key_may_override(&self, first_key: usize) -> bool {
        let keys = &self.keys[first_key..];
        let name = |key: &Key| &self.out[key.name_start..key.end];
        keys.len() > MAX_PAIRWISE_KEYS
            || keys.iter().enumerate().any(|(index, key)| {
                key.is_merge || keys[..index].iter().any(|earlier| name(earlier) == name(key))
            })
    }

    /// Applies the merge keys of the mapping whose keys start at `first_key`, removes its overridden entries, and records
    /// its duplicate keys.
    #[cold]
    fn resolve_keys(&mut self, first_key: usize) -> Result<(), ParseError> {
        let keys = &self.keys[first_key..];
        let ends = keys[1..].iter().map(|key| key.start).chain([self.out.len()]);
        let entry = |(key, end): (&Key, usize)| Entry {
            key: without_position(&self.out[key.start..key.end]),
            value: &self.out[key.end..end],
            bytes: &self.out[key.start..end],
            is_merge: key.is_merge,
        };
        let entries: Vec<_> = keys.iter().zip(ends).map(entry).collect();
        let resolved = mapping::resolve(&entries).map_err(|index| {
            ParseError::syntax(
                keys[index].position,
                "a merge key needs a mapping or a list of mappings",
            )
        })?;
        for index in resolved.duplicates {
            if let Ok(Event::Text(name)) = Events::new(entries[index].key).read() {
                write_fault(&mut self.duplicates, keys[index].position, Fault::Syntax(name));
            }
        }
        self.out.truncate(keys[0].start);
        self.out.extend(resolved.bytes);
        Ok(())
    }
}

fn check_bound(count: u64, bound: u32, position: Position, fault: Fault<'static>) -> Result<(), ParseError> {
    if count > bound.into() {
        let cause = ErrorCause::BoundExceeded(fault);
        return Err(ParseError { position, cause });
    }
    Ok(())
}

fn write_fault(out: &mut Vec<u8>, (line, column): Position, fault: Fault<'_>) {
    write_event(out, Event::Fault { line, column, fault });
}

/// Copies the events without their positions, and ends the copy with a fault at the rejected node. Also returns whether
/// that node exists.
fn locate_rejected_node(events_with_positions: &[u8], rejected: RejectedNode) -> (Vec<u8>, bool) {
    let mut out = Vec::new();
    let mut events = Events::new(events_with_positions);
    let mut node_index = 0_u32;
    while let Ok(event) = events.read() {
        let Event::Fault { line, column, .. } = event else {
            write_event(&mut out, event);
            continue;
        };
        if node_index == rejected.node {
            let fault = match events.read() {
                // Only the position is needed, so the message is empty.
                _ if !rejected.as_text => Fault::Syntax(""),
                // A boolean or null where a string is required.
                Ok(Event::Null | Event::Bool(_)) => Fault::Word,
                Ok(Event::List | Event::Mapping) => Fault::Syntax("expected string scalar"),
                _ => Fault::Number,
            };
            write_fault(&mut out, (line, column), fault);
            return (out, true);
        }
        node_index = node_index.saturating_add(1);
    }
    (out, false)
}
