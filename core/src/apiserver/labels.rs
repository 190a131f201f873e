use crate::object::{List, Name, Names};
use alloc::vec::Vec;

/// Returns `labels` with each change applied: `Some` sets a label and `None` removes it. Labels are sorted by key.
pub(super) fn with_changes(
    names: &Names,
    labels: &List<(Name, Name)>,
    changes: impl IntoIterator<Item = (Name, Option<Name>)>,
) -> List<(Name, Name)> {
    let mut list: Vec<(Name, Name)> = labels.to_vec();
    for (key, value) in changes {
        let index = list.binary_search_by(|&(other, _)| names.compare(other, key));
        match (index, value) {
            (Ok(found), Some(value)) => list[found].1 = value,
            (Ok(found), None) => drop(list.remove(found)),
            (Err(index), Some(value)) => list.insert(index, (key, value)),
            (Err(_), None) => {}
        }
    }
    list.into()
}
