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
        let search_result = list.binary_search_by(|&(other, _)| names.compare(other, key));
        match (search_result, value) {
            (Ok(index), Some(value)) => list[index].1 = value,
            (Ok(index), None) => drop(list.remove(index)),
            (Err(index), Some(value)) => list.insert(index, (key, value)),
            (Err(_), None) => {}
        }
    }
    list.into()
}
