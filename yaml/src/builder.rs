//! Encodes the nodes that a parser reports, and expands aliases within the [`Bounds`].
//!
//! If the request names a [`RejectedNode`], each node in the output is preceded by its position, encoded as an
//! [`Event::Fault`]. [`locate`] uses these positions and removes them.

use crate::event::{Event, Events, Fault, write};
use crate::mapping::{self, Entry, without_position};
use crate::request::{Bounds, RejectedNode, Request};
use crate::scalar::{Scalar, key_of};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// A line and a column, from 1.
pub(crate) type Position = (u64, u64);

/// Why a document cannot be read.
pub(crate) struct Invalid {
    pub(crate) at: Position,
    pub(crate) cause: Cause,
}

pub(crate) enum Cause {
    /// One of the [`Bounds`] is exceeded.
    Bound(Fault<'static>),
    Syntax(Cow<'static, str>),
}

impl Invalid {
    pub(crate) fn syntax(at: Position, message: impl Into<Cow<'static, str>>) -> Self {
        let cause = Cause::Syntax(message.into());
        Invalid { at, cause }
    }
}

/// In the expansion of an alias, a string counts as one additional value per this many bytes.
const BYTES_PER_VALUE: usize = 256;

/// A mapping with up to this many keys is checked for duplicates by comparing each pair, which needs no allocation.
const FEW_KEYS: usize = 32;

pub(crate) struct Builder {
    bounds: Bounds,
    rejected: Option<RejectedNode>,
    out: Vec<u8>,
    /// The lists and mappings that have started and not ended, outermost first.
    open: Vec<Collection>,
    /// The keys of all open mappings.
    keys: Vec<Key>,
    anchors: BTreeMap<usize, Anchored>,
    aliases: u32,
    /// The number of values in the output.
    written: u64,
    /// The number of values stored for anchors.
    stored: u64,
    /// The number of values copied by aliases.
    copied: u64,
    /// The keys that repeat an earlier key of their mapping, encoded for [`Events::duplicate_keys`].
    duplicates: Vec<u8>,
}

/// The start of a node.
#[derive(Clone, Copy)]
struct Start {
    at: Position,
    /// The node's offset in the output, after its encoded position.
    offset: usize,
    /// The number of values written before the node.
    written: u64,
    /// The id of the node's anchor, or 0 if it has none.
    anchor: usize,
}

/// A list or mapping that has not ended yet.
struct Collection {
    start: Start,
    is_mapping: bool,
    expects_key: bool,
    /// The index of its first key in [`Builder::keys`].
    first_key: usize,
    /// The levels of nesting inside the collection.
    height: usize,
}

struct Key {
    at: Position,
    /// The key's offset in the output, including its encoded position.
    start: usize,
    /// The offset after the encoded position.
    name: usize,
    end: usize,
    /// Whether this is the merge key, `<<`.
    is_merge: bool,
}

/// The encoded node that an anchor names, which each alias copies.
struct Anchored {
    bytes: Vec<u8>,
    values: u64,
    height: usize,
}

impl Builder {
    pub(crate) fn new(
        Request {
            bounds,
            refusal: rejected,
        }: Request,
        capacity: usize,
    ) -> Self {
        Builder {
            bounds,
            rejected,
            out: Vec::with_capacity(capacity),
            open: Vec::new(),
            keys: Vec::new(),
            anchors: BTreeMap::new(),
            aliases: 0,
            written: 0,
            stored: 0,
            copied: 0,
            duplicates: Vec::new(),
        }
    }

    pub(crate) fn scalar(&mut self, at: Position, anchor: usize, scalar: Scalar<'_>) -> Result<(), Invalid> {
        let is_key = self.expects_key();
        let start = self.begin(at, anchor, scalar.is_merge_key());
        let invalid = |message| Invalid::syntax(at, message);
        let binary = scalar.binary().map_err(invalid)?;
        let event = match &binary {
            Some(text) => Event::Text(text),
            None => scalar.resolve().map_err(invalid)?,
        };
        match event {
            Event::Text(_) => write(&mut self.out, event),
            _ if is_key => write(&mut self.out, key_of(event).as_deref().map_or(event, Event::Text)),
            _ => {
                if scalar.is_also_text() {
                    write(&mut self.out, Event::Spelled(scalar.text));
                }
                write(&mut self.out, event);
            }
        }
        self.written += 1 + (scalar.text.len() / BYTES_PER_VALUE) as u64;
        self.end(start, 0)
    }

    pub(crate) fn alias(&mut self, at: Position, anchor: usize) -> Result<(), Invalid> {
        self.aliases += 1;
        check(self.aliases.into(), self.bounds.aliases, at, Fault::Aliases)?;
        let start = self.begin(at, 0, false);
        let unknown = || Invalid::syntax(at, "the alias refers to an unknown or enclosing anchor");
        let anchored = self.anchors.get(&anchor).ok_or_else(unknown)?;
        let height = anchored.height;
        self.copied += anchored.values;
        self.written += anchored.values;
        check(self.copied, self.bounds.expansion, at, Fault::Expansion)?;
        let depth = (self.open.len() + height) as u64;
        check(depth, self.bounds.depth, at, Fault::Depth)?;
        self.out.extend_from_slice(&anchored.bytes);
        self.end(start, height)
    }

    pub(crate) fn open(&mut self, at: Position, anchor: usize, is_mapping: bool) -> Result<(), Invalid> {
        check(self.open.len() as u64 + 1, self.bounds.depth, at, Fault::Depth)?;
        let start = self.begin(at, anchor, false);
        let event = if is_mapping { Event::Mapping } else { Event::List };
        write(&mut self.out, event);
        self.written += 1;
        self.open.push(Collection {
            start,
            is_mapping,
            expects_key: is_mapping,
            first_key: self.keys.len(),
            height: 0,
        });
        Ok(())
    }

    pub(crate) fn close(&mut self) -> Result<(), Invalid> {
        let Some(collection) = self.open.pop() else {
            return Ok(());
        };
        if self.may_override(collection.first_key) {
            self.resolve_keys(collection.first_key)?;
        }
        self.keys.truncate(collection.first_key);
        write(&mut self.out, Event::Close);
        self.end(collection.start, collection.height + 1)
    }

    /// Returns the encoded events. If the request names a rejected node, they end with a fault at that node.
    pub(crate) fn finish(mut self, outcome: Result<(), Invalid>) -> Vec<u8> {
        if let Some(rejected) = self.rejected {
            let (events, found) = locate(&self.out, rejected);
            self.out = events;
            if found {
                return self.out;
            }
        }
        match outcome {
            Ok(()) => {
                write(&mut self.out, Event::End);
                self.out.append(&mut self.duplicates);
            }
            Err(Invalid { at, cause }) => {
                let fault = match &cause {
                    Cause::Bound(fault) => *fault,
                    Cause::Syntax(message) => Fault::Syntax(message),
                };
                write_fault(&mut self.out, at, fault);
            }
        }
        self.out
    }

    fn expects_key(&self) -> bool {
        self.open.last().is_some_and(|parent| parent.expects_key)
    }

    #[inline]
    fn begin(&mut self, at: Position, anchor: usize, is_merge: bool) -> Start {
        let start = self.out.len();
        // Positions move with their nodes through aliases and merges, until `locate` removes them.
        if self.rejected.is_some() {
            write_fault(&mut self.out, at, Fault::Syntax(""));
        }
        let offset = self.out.len();
        if self.expects_key() {
            self.keys.push(Key {
                at,
                start,
                name: offset,
                end: offset,
                is_merge,
            });
        }
        Start {
            at,
            offset,
            written: self.written,
            anchor,
        }
    }

    #[inline]
    fn end(&mut self, start: Start, height: usize) -> Result<(), Invalid> {
        if let Some(parent) = self.open.last_mut() {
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
        self.store(start, height)
    }

    #[cold]
    fn store(&mut self, start: Start, height: usize) -> Result<(), Invalid> {
        let values = self.written - start.written;
        self.stored += values;
        let anchors = self.anchors.len() as u64 + 1;
        check(anchors, self.bounds.aliases, start.at, Fault::Aliases)?;
        check(self.stored, self.bounds.expansion, start.at, Fault::Expansion)?;
        let anchored = Anchored {
            bytes: self.out[start.offset..].to_vec(),
            values,
            height,
        };
        self.anchors.insert(start.anchor, anchored);
        Ok(())
    }

    /// Whether any key in `self.keys[first..]` may override another key in that range.
    fn may_override(&self, first: usize) -> bool {
        let keys = &self.keys[first..];
        let name = |key: &Key| &self.out[key.name..key.end];
        keys.len() > FEW_KEYS
            || keys.iter().enumerate().any(|(index, key)| {
                key.is_merge || keys[..index].iter().any(|earlier| name(earlier) == name(key))
            })
    }

    #[cold]
    fn resolve_keys(&mut self, first: usize) -> Result<(), Invalid> {
        let keys = &self.keys[first..];
        let ends = keys[1..].iter().map(|key| key.start).chain([self.out.len()]);
        let entry = |(key, end): (&Key, usize)| Entry {
            key: without_position(&self.out[key.start..key.end]),
            value: &self.out[key.end..end],
            bytes: &self.out[key.start..end],
            is_merge: key.is_merge,
        };
        let entries: Vec<_> = keys.iter().zip(ends).map(entry).collect();
        let resolved = mapping::resolve(&entries).map_err(|index| {
            Invalid::syntax(
                keys[index].at,
                "a merge key needs a mapping or a list of mappings",
            )
        })?;
        for index in resolved.duplicates {
            if let Ok(Event::Text(name)) = Events::new(entries[index].key).read() {
                write_fault(&mut self.duplicates, keys[index].at, Fault::Syntax(name));
            }
        }
        self.out.truncate(keys[0].start);
        self.out.extend(resolved.bytes);
        Ok(())
    }
}

fn check(count: u64, bound: u32, at: Position, fault: Fault<'static>) -> Result<(), Invalid> {
    if count > bound.into() {
        let cause = Cause::Bound(fault);
        return Err(Invalid { at, cause });
    }
    Ok(())
}

fn write_fault(out: &mut Vec<u8>, (line, column): Position, fault: Fault<'_>) {
    write(out, Event::Fault { line, column, fault });
}

/// Copies the events without their positions, and ends the copy with a fault at the rejected node. Also returns whether
/// that node exists.
fn locate(positioned: &[u8], rejected: RejectedNode) -> (Vec<u8>, bool) {
    let mut out = Vec::new();
    let mut events = Events::new(positioned);
    let mut nodes = 0_u32;
    while let Ok(event) = events.read() {
        let Event::Fault { line, column, .. } = event else {
            write(&mut out, event);
            continue;
        };
        if nodes == rejected.node {
            let fault = match events.read() {
                _ if !rejected.as_text => Fault::Syntax(""),
                Ok(Event::Null | Event::Bool(_)) => Fault::Word,
                Ok(Event::List | Event::Mapping) => Fault::Syntax("expected string scalar"),
                _ => Fault::Number,
            };
            write_fault(&mut out, (line, column), fault);
            return (out, true);
        }
        nodes = nodes.saturating_add(1);
    }
    (out, false)
}
