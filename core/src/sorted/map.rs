use alloc::vec::{self, Vec};
use core::borrow::Borrow;
use core::cmp::Ordering;
use core::fmt;
use core::hash::{Hash, Hasher};
use core::iter::Flatten;
use core::mem;
use core::ops::Index;
use core::slice;

/// The maximum number of entries in a chunk. Shifting this many costs about as much as the binary search.
const CHUNK_SIZE: usize = 128;

/// A map that iterates in key order. Entries are stored in chunks, so an insertion or removal shifts only one chunk.
#[derive(Clone)]
pub struct SortedMap<K, V> {
    /// Each chunk has between 1 and [`CHUNK_SIZE`] entries.
    chunks: Vec<Vec<(K, V)>>,
    len: usize,
}

/// Where a key is, or where it would be inserted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Position {
    chunk: usize,
    offset: usize,
    /// Whether the key is in the map.
    found: bool,
}

/// An iterator over the entries of a [`SortedMap`], in key order.
#[derive(Debug)]
pub struct Iter<'m, K, V> {
    entries: Flatten<slice::Iter<'m, Vec<(K, V)>>>,
    remaining: usize,
}

/// An occupied or vacant entry, returned by [`SortedMap::entry`].
#[derive(Debug)]
pub struct Entry<'m, K, V> {
    map: &'m mut SortedMap<K, V>,
    key: K,
}

impl<K, V> SortedMap<K, V> {
    pub const fn new() -> Self {
        SortedMap {
            chunks: Vec::new(),
            len: 0,
        }
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn clear(&mut self) {
        self.chunks.clear();
        self.len = 0;
    }

    pub fn iter(&self) -> Iter<'_, K, V> {
        Iter {
            remaining: self.len,
            entries: self.chunks.iter().flatten(),
        }
    }

    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.iter().map(|(key, _)| key)
    }

    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.iter().map(|(_, value)| value)
    }

    pub fn values_mut(&mut self) -> impl DoubleEndedIterator<Item = &mut V> {
        self.chunks.iter_mut().flatten().map(|(_, value)| value)
    }

    /// Returns the entry with the smallest key.
    pub fn first_key_value(&self) -> Option<(&K, &V)> {
        let (key, value) = self.chunks.first()?.first()?;
        Some((key, value))
    }

    /// Removes and returns the entry with the smallest key.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        if self.len == 0 {
            return None;
        }
        Some(self.remove_at(0, 0))
    }

    /// Removes and returns the entry with the smallest key, if `predicate` accepts that key.
    pub fn pop_first_if(&mut self, predicate: impl FnOnce(&K) -> bool) -> Option<(K, V)> {
        predicate(self.first_key_value()?.0).then(|| self.remove_at(0, 0))
    }

    pub fn retain(&mut self, mut keep: impl FnMut(&K, &mut V) -> bool) {
        for chunk in &mut self.chunks {
            chunk.retain_mut(|(key, value)| keep(key, value));
        }
        self.chunks.retain(|chunk| !chunk.is_empty());
        self.len = self.chunks.iter().map(Vec::len).sum();
    }

    fn remove_at(&mut self, chunk: usize, offset: usize) -> (K, V) {
        let entry = self.chunks[chunk].remove(offset);
        if self.chunks[chunk].is_empty() {
            self.chunks.remove(chunk);
        }
        self.len -= 1;
        entry
    }

    /// Inserts an entry at a vacant position, splitting the chunk if it is full.
    fn insert_at(&mut self, position: Position, key: K, value: V) -> &mut V {
        let Position {
            mut chunk,
            mut offset,
            ..
        } = position;
        self.len += 1;
        if self.chunks.is_empty() {
            self.chunks.push(Vec::new());
        }
        if self.chunks[chunk].len() == CHUNK_SIZE {
            // Appending starts a new chunk, so that sorted input fills chunks completely. Otherwise split in half.
            let is_append = chunk + 1 == self.chunks.len() && offset == CHUNK_SIZE;
            let split_at = if is_append { CHUNK_SIZE } else { CHUNK_SIZE / 2 };
            let rest = self.chunks[chunk].split_off(split_at);
            self.chunks.insert(chunk + 1, rest);
            if offset > split_at || is_append {
                chunk += 1;
                offset -= split_at;
            }
        }
        let chunk = &mut self.chunks[chunk];
        chunk.insert(offset, (key, value));
        &mut chunk[offset].1
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let position = self.locate(key);
        position
            .found
            .then(|| &self.chunks[position.chunk][position.offset].1)
    }

    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let position = self.locate(key);
        position
            .found
            .then(|| &mut self.chunks[position.chunk][position.offset].1)
    }

    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.locate(key).found
    }

    /// Inserts a value, and returns the key's previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let position = self.locate(&key);
        if position.found {
            return Some(mem::replace(
                &mut self.chunks[position.chunk][position.offset].1,
                value,
            ));
        }
        self.insert_at(position, key, value);
        None
    }

    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let position = self.locate(key);
        position
            .found
            .then(|| self.remove_at(position.chunk, position.offset).1)
    }

    pub fn entry(&mut self, key: K) -> Entry<'_, K, V> {
        Entry { map: self, key }
    }

    /// Iterates over the entries whose keys are greater than or equal to `key`.
    pub fn range_from<'m>(&'m self, key: &K) -> impl Iterator<Item = (&'m K, &'m V)> + use<'m, K, V> {
        let position = self.locate(key);
        let first = self
            .chunks
            .get(position.chunk)
            .map_or(&[][..], |chunk| &chunk[position.offset..]);
        let rest = self.chunks.get(position.chunk + 1..).unwrap_or_default();
        first
            .iter()
            .chain(rest.iter().flatten())
            .map(|(key, value)| (key, value))
    }

    /// Searches the last chunk whose first key is less than or equal to `key`.
    fn locate<Q: Ord + ?Sized>(&self, key: &Q) -> Position
    where
        K: Borrow<Q>,
    {
        let chunk = match self.chunks.len() {
            // Most maps have a single chunk.
            0 | 1 => 0,
            len => match binary_search(len, &mut |chunk| self.chunks[chunk][0].0.borrow().cmp(key)) {
                (index, true) => index,
                (index, false) => index.saturating_sub(1),
            },
        };
        let (offset, found) = match self.chunks.get(chunk) {
            Some(entries) => binary_search(entries.len(), &mut |offset| entries[offset].0.borrow().cmp(key)),
            None => (0, false),
        };
        Position { chunk, offset, found }
    }
}

/// Binary search over `0..len`, where `compare` orders the element at an index relative to the target. Returns the
/// target's index or insertion point, and whether it was found.
#[inline(never)]
fn binary_search(len: usize, compare: &mut dyn FnMut(usize) -> Ordering) -> (usize, bool) {
    let (mut low, mut high) = (0, len);
    while low < high {
        let middle = low.midpoint(high);
        match compare(middle) {
            Ordering::Less => low = middle + 1,
            Ordering::Equal => return (middle, true),
            Ordering::Greater => high = middle,
        }
    }
    (low, false)
}

impl<'m, K: Ord, V> Entry<'m, K, V> {
    pub fn or_insert_with(self, value: impl FnOnce() -> V) -> &'m mut V {
        let Entry { map, key } = self;
        let position = map.locate(&key);
        if position.found {
            return &mut map.chunks[position.chunk][position.offset].1;
        }
        map.insert_at(position, key, value())
    }

    pub fn or_insert(self, value: V) -> &'m mut V {
        self.or_insert_with(|| value)
    }

    pub fn or_default(self) -> &'m mut V
    where
        V: Default,
    {
        self.or_insert_with(V::default)
    }
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        SortedMap::new()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for SortedMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl<K: PartialEq, V: PartialEq> PartialEq for SortedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq> Eq for SortedMap<K, V> {}

impl<K: Hash, V: Hash> Hash for SortedMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len.hash(state);
        for entry in self.iter() {
            entry.hash(state);
        }
    }
}

impl<Q: Ord + ?Sized, K: Ord + Borrow<Q>, V> Index<&Q> for SortedMap<K, V> {
    type Output = V;
    fn index(&self, key: &Q) -> &V {
        let position = self.locate(key);
        assert!(position.found, "there is no entry with this key");
        &self.chunks[position.chunk][position.offset].1
    }
}

impl<K: Ord, V> Extend<(K, V)> for SortedMap<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, entries: I) {
        for (key, value) in entries {
            self.insert(key, value);
        }
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for SortedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = SortedMap::new();
        map.extend(entries);
        map
    }
}

impl<K: Ord, V, const N: usize> From<[(K, V); N]> for SortedMap<K, V> {
    fn from(entries: [(K, V); N]) -> Self {
        entries.into_iter().collect()
    }
}

impl<K, V> IntoIterator for SortedMap<K, V> {
    type Item = (K, V);
    type IntoIter = Flatten<vec::IntoIter<Vec<(K, V)>>>;
    fn into_iter(self) -> Self::IntoIter {
        self.chunks.into_iter().flatten()
    }
}

impl<'m, K, V> IntoIterator for &'m SortedMap<K, V> {
    type Item = (&'m K, &'m V);
    type IntoIter = Iter<'m, K, V>;
    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<K, V> Clone for Iter<'_, K, V> {
    fn clone(&self) -> Self {
        Iter {
            remaining: self.remaining,
            entries: self.entries.clone(),
        }
    }
}

impl<'m, K, V> Iterator for Iter<'m, K, V> {
    type Item = (&'m K, &'m V);

    fn next(&mut self) -> Option<Self::Item> {
        let (key, value) = self.entries.next()?;
        self.remaining -= 1;
        Some((key, value))
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.remaining, Some(self.remaining))
    }
}

impl<K, V> DoubleEndedIterator for Iter<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        let (key, value) = self.entries.next_back()?;
        self.remaining -= 1;
        Some((key, value))
    }
}

impl<K, V> ExactSizeIterator for Iter<'_, K, V> {}

#[cfg(test)]
mod tests {
    use super::{CHUNK_SIZE, SortedMap};
    use alloc::collections::BTreeMap;
    use alloc::vec::Vec;

    fn check(map: &SortedMap<u32, u32>, expected: &BTreeMap<u32, u32>) {
        assert!(map.iter().eq(expected.iter()));
        assert!(map.iter().rev().eq(expected.iter().rev()));
        assert_eq!(map.iter().len(), expected.len());
        assert!(
            map.chunks
                .iter()
                .all(|chunk| (1..=CHUNK_SIZE).contains(&chunk.len()))
        );
        for key in [0, 1, 500, 999, 5000] {
            assert!(map.range_from(&key).eq(expected.range(key..)));
            assert_eq!(map.get(&key), expected.get(&key));
        }
    }

    #[test]
    fn random_operations_match_btree_map() {
        let mut state = 1_u32;
        let mut random = |bound: u32| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            (state >> 8) % bound
        };
        let (mut map, mut expected) = (SortedMap::new(), BTreeMap::new());
        for round in 0..20_000 {
            let (key, value) = (random(2000), random(100));
            match random(if round < 8000 { 4 } else { 7 }) {
                0..=2 => assert_eq!(map.insert(key, value), expected.insert(key, value)),
                3 => {
                    *map.entry(key).or_default() += value;
                    *expected.entry(key).or_default() += value;
                }
                4 => assert_eq!(map.pop_first(), expected.pop_first()),
                _ => assert_eq!(map.remove(&key), expected.remove(&key)),
            }
            if round % 500 == 0 {
                check(&map, &expected);
            }
        }
        map.retain(|key, _| key % 3 == 0);
        expected.retain(|key, _| key % 3 == 0);
        check(&map, &expected);
        while let Some(first) = map.pop_first() {
            assert_eq!(Some(first), expected.pop_first());
        }
        assert!(map.is_empty() && expected.is_empty());
    }

    #[test]
    fn sorted_input_fills_chunks_completely() {
        let map: SortedMap<u32, ()> = (0..1000).map(|key| (key, ())).collect();
        assert_eq!(map.chunks.len(), 1000_usize.div_ceil(CHUNK_SIZE));
    }

    #[test]
    fn equality_ignores_chunk_layout() {
        let ascending: SortedMap<u32, u32> = (0..300).map(|key| (key, key)).collect();
        let descending: SortedMap<u32, u32> = (0..300).rev().map(|key| (key, key)).collect();
        let chunk_sizes = |map: &SortedMap<u32, u32>| map.chunks.iter().map(Vec::len).collect::<Vec<_>>();
        assert_ne!(chunk_sizes(&ascending), chunk_sizes(&descending));
        assert_eq!(ascending, descending);
        let mut other = descending.clone();
        assert_eq!(other.insert(7, 8), Some(7));
        assert_ne!(ascending, other);
    }
}
