use alloc::vec::Vec;
use core::cmp::Ordering;

/// Sorts a slice. The sort is stable.
pub fn sort<T: Ord>(items: &mut [T]) {
    sort_by(items, T::cmp);
}

/// Sorts a slice by a key, which is recomputed for each comparison. The sort is stable.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], mut key: impl FnMut(&T) -> K) {
    sort_by(items, |left, right| key(left).cmp(&key(right)));
}

/// Sorts a slice with a comparison function. The sort is stable.
pub fn sort_by<T>(items: &mut [T], mut compare: impl FnMut(&T, &T) -> Ordering) {
    let order = sorted_permutation(items.len(), &mut |left, right| {
        compare(&items[left], &items[right])
    });
    if let Some(order) = order {
        apply_permutation(order, &mut |left, right| items.swap(left, right));
    }
}

/// Removes consecutive duplicates.
pub fn dedup<T: PartialEq>(items: &mut Vec<T>) {
    let mut unique_len = 0;
    for index in 0..items.len() {
        if unique_len == 0 || items[index] != items[unique_len - 1] {
            items.swap(unique_len, index);
            unique_len += 1;
        }
    }
    items.truncate(unique_len);
}

/// Returns the source index for each sorted position, or `None` if the input is already sorted, as most lists in a
/// cluster dump are.
fn sorted_permutation(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Option<Vec<usize>> {
    if (1..len).all(|index| compare(index - 1, index) != Ordering::Greater) {
        return None;
    }
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_by(|&left, &right| compare(left, right));
    Some(order)
}

/// Applies a permutation in place by following its cycles.
fn apply_permutation(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut current = start;
        while order[current] != start {
            let source = order[current];
            swap(current, source);
            order[current] = current;
            current = source;
        }
        order[current] = current;
    }
}

#[cfg(test)]
mod tests {
    use super::{dedup, sort, sort_by, sort_by_key};
    use alloc::vec::Vec;

    /// Pseudo-random keys with many duplicates, each paired with its index.
    fn keyed_items(len: u32) -> Vec<(u32, u32)> {
        (0..len)
            .map(|index| (index.wrapping_mul(2_654_435_761) >> 27, index))
            .collect()
    }

    #[test]
    fn sort_is_stable() {
        for len in [0, 1, 2, 3, 20, 21, 1000] {
            let mut expected = keyed_items(len);
            expected.sort_by_key(|item| item.0);
            let mut sorted = keyed_items(len);
            sort_by_key(&mut sorted, |item| item.0);
            assert_eq!(sorted, expected);
            sort_by(&mut sorted, |left, right| right.1.cmp(&left.1));
            assert!(sorted.iter().rev().map(|item| item.1).eq(0..len));
            sort(&mut sorted);
            assert_eq!(sorted, expected);
        }
    }

    #[test]
    fn dedup_removes_consecutive_duplicates() {
        let mut items = [1, 1, 2, 1, 3, 3, 3].to_vec();
        dedup(&mut items);
        assert_eq!(items, [1, 2, 1, 3]);
        dedup(&mut items);
        assert_eq!(items, [1, 2, 1, 3]);
    }
}
