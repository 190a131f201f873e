//! Applies merge keys and removes overridden entries, on the encoded events of one mapping.

use crate::event::{Event, Events};
use std::collections::BTreeMap;

/// An encoded key with its value.
#[derive(Clone, Copy)]
pub(crate) struct Entry<'b> {
    /// The key without its source position (see [`without_position`]), for comparisons.
    pub(crate) key: &'b [u8],
    pub(crate) value: &'b [u8],
    /// The key and the value.
    pub(crate) bytes: &'b [u8],
    /// Whether the key is the merge key, `<<`.
    pub(crate) is_merge: bool,
}

/// The result of [`resolve`].
pub(crate) struct ResolvedMapping {
    /// The entries that were not overridden: first the mapping's own, then those that merge keys added.
    pub(crate) bytes: Vec<u8>,
    /// The indexes of the entries that repeat an earlier key.
    pub(crate) duplicates: Vec<usize>,
}

/// Applies the entries in order, as go-yaml v2 does: a merge key overrides the keys before it.
///
/// The error is the index of a merge key whose value is not a mapping or a list of mappings.
pub(crate) fn resolve(entries: &[Entry<'_>]) -> Result<ResolvedMapping, usize> {
    // Each entry, with whether a merge key added it.
    let mut candidates: Vec<(Entry<'_>, bool)> = Vec::new();
    let mut own_keys = BTreeMap::new();
    let mut duplicates = Vec::new();
    for (index, entry) in entries.iter().enumerate() {
        if entry.is_merge {
            let merged = merged_entries(entry.value).ok_or(index)?;
            candidates.extend(merged.into_iter().map(|entry| (entry, true)));
            continue;
        }
        if own_keys.insert(entry.key, index).is_some() {
            duplicates.push(index);
        }
        candidates.push((*entry, false));
    }
    let mut last_index_by_key = BTreeMap::new();
    for (index, (entry, _)) in candidates.iter().enumerate() {
        last_index_by_key.insert(entry.key, index);
    }
    let mut bytes = Vec::new();
    for is_merged_pass in [false, true] {
        for (index, (entry, is_merged)) in candidates.iter().enumerate() {
            if *is_merged == is_merged_pass && last_index_by_key[entry.key] == index {
                bytes.extend_from_slice(entry.bytes);
            }
        }
    }
    Ok(ResolvedMapping { bytes, duplicates })
}

/// The entries that the value of a merge key adds. In a list of mappings, the first one takes precedence.
fn merged_entries(value: &[u8]) -> Option<Vec<Entry<'_>>> {
    let mut events = Events::new(value);
    let mut entries = Vec::new();
    match next_event(&mut events)? {
        Event::Null => {}
        Event::Mapping => entries = read_entries(&mut events)?,
        Event::List => {
            let mut mappings = Vec::new();
            loop {
                match next_event(&mut events)? {
                    Event::Mapping => mappings.push(read_entries(&mut events)?),
                    Event::Close => break,
                    _ => return None,
                }
            }
            entries.extend(mappings.into_iter().rev().flatten());
        }
        _ => return None,
    }
    Some(entries)
}

/// Reads the rest of a mapping.
fn read_entries<'b>(events: &mut Events<'b>) -> Option<Vec<Entry<'b>>> {
    let mut entries = Vec::new();
    loop {
        let start = events.rest();
        let Some(key) = read_node(events)? else {
            return Some(entries);
        };
        entries.push(Entry {
            key: without_position(key),
            value: read_node(events)??,
            bytes: &start[..start.len() - events.rest().len()],
            is_merge: false,
        });
    }
}

/// Reads one node and returns its bytes. Returns `Some(None)` at the end of the enclosing collection.
fn read_node<'b>(events: &mut Events<'b>) -> Option<Option<&'b [u8]>> {
    let start = events.rest();
    let mut depth = 0_u32;
    loop {
        match next_event(events)? {
            Event::List | Event::Mapping => depth += 1,
            Event::Close if depth == 0 => return Some(None),
            Event::Close => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            return Some(Some(&start[..start.len() - events.rest().len()]));
        }
    }
}

/// The next event, skipping source positions (encoded as [`Event::Fault`]) and the source text of numbers
/// ([`Event::Spelled`]).
fn next_event<'b>(events: &mut Events<'b>) -> Option<Event<'b>> {
    loop {
        match events.read().ok()? {
            Event::Fault { .. } | Event::Spelled(_) => {}
            event => return Some(event),
        }
    }
}

/// Strips the position that precedes each node while a rejected node is being located.
pub(crate) fn without_position(node: &[u8]) -> &[u8] {
    let mut events = Events::new(node);
    match events.read() {
        Ok(Event::Fault { .. }) => events.rest(),
        _ => node,
    }
}
