use super::index::{Index, hash_of};
use alloc::vec::{self, Vec};
use core::borrow::Borrow;
use core::fmt;
use core::hash::Hash;
use core::iter;
use core::mem;
use core::ops;
use core::slice;

/// A hash map with a deterministic iteration order. See the [module documentation](super).
#[derive(Clone)]
pub struct Map<K, V> {
    entries: Vec<(K, V)>,
    index: Index,
}

/// An iterator over the entries of a [`Map`].
pub type Iter<'m, K, V> = iter::Map<slice::Iter<'m, (K, V)>, fn(&'m (K, V)) -> (&'m K, &'m V)>;

/// An occupied or vacant entry, returned by [`Map::entry`].
#[derive(Debug)]
pub struct Entry<'m, K, V> {
    map: &'m mut Map<K, V>,
    key: K,
}

impl<K, V> Map<K, V> {
    pub const fn new() -> Self {
        Map {
            entries: Vec::new(),
            index: Index::new(),
        }
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    pub fn clear(&mut self) {
        self.entries.clear();
        self.index.clear();
    }

    pub fn iter(&self) -> Iter<'_, K, V> {
        self.entries.iter().map(|(key, value)| (key, value))
    }

    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.entries.iter().map(|(key, _)| key)
    }

    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.entries.iter().map(|(_, value)| value)
    }

    pub fn values_mut(&mut self) -> impl DoubleEndedIterator<Item = &mut V> + ExactSizeIterator {
        self.entries.iter_mut().map(|(_, value)| value)
    }

    pub fn into_values(self) -> impl DoubleEndedIterator<Item = V> + ExactSizeIterator {
        self.entries.into_iter().map(|(_, value)| value)
    }

    pub fn into_keys(self) -> impl DoubleEndedIterator<Item = K> + ExactSizeIterator {
        self.entries.into_iter().map(|(key, _)| key)
    }

    /// Removes all entries, and returns them as an iterator.
    pub fn drain(&mut self) -> vec::Drain<'_, (K, V)> {
        self.index.clear();
        self.entries.drain(..)
    }
}

impl<K: Eq + Hash, V> Map<K, V> {
    pub fn get<Q: Eq + Hash + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let (_, position) = self.locate(key)?;
        Some(&self.entries[position].1)
    }

    pub fn get_mut<Q: Eq + Hash + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let (_, position) = self.locate(key)?;
        Some(&mut self.entries[position].1)
    }

    pub fn contains_key<Q: Eq + Hash + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.locate(key).is_some()
    }

    /// Inserts a value, and returns the key's previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        if let Some((_, position)) = self.locate(&key) {
            return Some(mem::replace(&mut self.entries[position].1, value));
        }
        self.push(key, value);
        None
    }

    /// Removes a key, and returns its value. The last entry moves into the vacated position.
    pub fn remove<Q: Eq + Hash + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let (hash, position) = self.locate(key)?;
        self.index.remove(hash, position);
        let (_, value) = self.entries.swap_remove(position);
        if let Some((moved_key, _)) = self.entries.get(position) {
            let old_position = self.entries.len();
            self.index
                .set_position(hash_of(moved_key), old_position, position);
        }
        Some(value)
    }

    /// Drops up to `limit` entries from the end, to free a large map incrementally. Returns the number dropped.
    pub fn drop_last(&mut self, limit: usize) -> usize {
        let dropped = limit.min(self.entries.len());
        for _ in 0..dropped {
            if let Some((key, _)) = self.entries.pop() {
                self.index.remove(hash_of(&key), self.entries.len());
            }
        }
        dropped
    }

    pub fn entry(&mut self, key: K) -> Entry<'_, K, V> {
        Entry { map: self, key }
    }

    /// Retains only the entries for which `keep` returns `true`, preserving their order.
    pub fn retain(&mut self, mut keep: impl FnMut(&K, &mut V) -> bool) {
        let old_len = self.entries.len();
        self.entries.retain_mut(|(key, value)| keep(key, value));
        if self.entries.len() < old_len {
            self.index.clear();
            for (position, (key, _)) in self.entries.iter().enumerate() {
                self.index.add(hash_of(key), position);
            }
        }
    }

    /// Returns the hash and position of a key's entry.
    fn locate<Q: Eq + Hash + ?Sized>(&self, key: &Q) -> Option<(u32, usize)>
    where
        K: Borrow<Q>,
    {
        if self.entries.is_empty() {
            return None;
        }
        let hash = hash_of(key);
        let position = self
            .index
            .find(hash, |position| self.entries[position].0.borrow() == key)?;
        Some((hash, position))
    }

    /// Appends an entry whose key is not in the map, and returns its position.
    fn push(&mut self, key: K, value: V) -> usize {
        let position = self.entries.len();
        self.index.add(hash_of(&key), position);
        self.entries.push((key, value));
        position
    }
}

impl<'m, K: Eq + Hash, V> Entry<'m, K, V> {
    pub fn or_insert_with(self, make_value: impl FnOnce() -> V) -> &'m mut V {
        let Entry { map, key } = self;
        let position = match map.locate(&key) {
            Some((_, position)) => position,
            None => map.push(key, make_value()),
        };
        &mut map.entries[position].1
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

impl<K, V> Default for Map<K, V> {
    fn default() -> Self {
        Map::new()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for Map<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl<K: Eq + Hash, V: PartialEq> PartialEq for Map<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len()
            && self
                .iter()
                .all(|(key, value)| other.get(key).is_some_and(|found| found == value))
    }
}

impl<K: Eq + Hash, V: Eq> Eq for Map<K, V> {}

impl<Q: Eq + Hash + ?Sized, K: Eq + Hash + Borrow<Q>, V> ops::Index<&Q> for Map<K, V> {
    type Output = V;
    fn index(&self, key: &Q) -> &V {
        self.get(key).expect("the key should be in the map")
    }
}

impl<K: Eq + Hash, V> Extend<(K, V)> for Map<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, entries: I) {
        for (key, value) in entries {
            self.insert(key, value);
        }
    }
}

impl<K: Eq + Hash, V> FromIterator<(K, V)> for Map<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = Map::new();
        map.extend(entries);
        map
    }
}

impl<K: Eq + Hash, V, const N: usize> From<[(K, V); N]> for Map<K, V> {
    fn from(entries: [(K, V); N]) -> Self {
        entries.into_iter().collect()
    }
}

impl<K, V> IntoIterator for Map<K, V> {
    type Item = (K, V);
    type IntoIter = vec::IntoIter<(K, V)>;
    fn into_iter(self) -> Self::IntoIter {
        self.entries.into_iter()
    }
}

impl<'m, K, V> IntoIterator for &'m Map<K, V> {
    type Item = (&'m K, &'m V);
    type IntoIter = Iter<'m, K, V>;
    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

#[cfg(test)]
mod tests {
    use super::Map;
    use alloc::collections::BTreeMap;

    fn assert_same_entries(map: &Map<(u32, u8), u32>, expected: &BTreeMap<(u32, u8), u32>) {
        assert_eq!(map.len(), expected.len());
        assert_eq!(
            map.iter()
                .map(|(key, value)| (*key, *value))
                .collect::<BTreeMap<_, _>>(),
            *expected
        );
        for key in 0..600 {
            let key = (key * 64, 1);
            assert_eq!(map.get(&key), expected.get(&key));
        }
        let copy: Map<_, _> = expected.iter().map(|(key, value)| (*key, *value)).collect();
        assert_eq!(*map, copy);
    }

    /// Compares random operations with `BTreeMap`. The keys are multiples of 64, which collide under a weak hash.
    #[test]
    fn random_operations_match_btree_map() {
        let mut state = 1_u32;
        let mut random_below = |bound: u32| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            (state >> 8) % bound
        };
        let (mut map, mut expected) = (Map::new(), BTreeMap::new());
        for round in 0..20_000 {
            let (key, value) = ((random_below(600) * 64, 1), random_below(100));
            match random_below(if round < 8000 { 4 } else { 7 }) {
                0..=2 => assert_eq!(map.insert(key, value), expected.insert(key, value)),
                3 => {
                    *map.entry(key).or_default() += value;
                    *expected.entry(key).or_default() += value;
                }
                _ => assert_eq!(map.remove(&key), expected.remove(&key)),
            }
            if round % 500 == 0 {
                assert_same_entries(&map, &expected);
            }
        }
        map.retain(|(key, _), _| key % 3 == 0);
        expected.retain(|(key, _), _| key % 3 == 0);
        assert_same_entries(&map, &expected);
        assert_eq!(map.drain().count(), expected.len());
        assert!(map.is_empty() && !map.contains_key(&(0, 1)));
        assert_eq!(map.insert((0, 1), 5), None);
        assert_eq!(map[&(0, 1)], 5);
        map.clear();
        assert_eq!(map.get(&(0, 1)), None);
    }

    #[test]
    fn string_keys_with_common_prefixes_are_distinct() {
        let map: Map<&str, usize> = ["", "a", "abcdefgh", "abcdefghi", "abcdefgi"]
            .into_iter()
            .enumerate()
            .map(|(position, text)| (text, position))
            .collect();
        assert_eq!(map.get("abcdefghi"), Some(&3));
        assert_eq!(map.get("abcdefgj"), None);
        assert_eq!(map.get(""), Some(&0));
    }

    #[test]
    fn equality_ignores_insertion_order() {
        let ascending: Map<u32, u32> = (0..100).map(|key| (key, key)).collect();
        let descending: Map<u32, u32> = (0..100).rev().map(|key| (key, key)).collect();
        assert_eq!(ascending, descending);
        let mut other = descending.clone();
        assert_eq!(other.insert(7, 8), Some(7));
        assert_ne!(ascending, other);
        other.remove(&7);
        assert_ne!(ascending, other);
    }
}
