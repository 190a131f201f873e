//! JSON scenarios may repeat a key, and the last value wins. Derived `Deserialize` implementations reject repeated
//! keys, so the overridden entries are removed first.

use serde_json::Deserializer;
use std::collections::BTreeMap;

/// Replaces each overridden entry of a nested object with spaces, so that error positions stay the same.
pub(super) fn blank_overridden_entries(json: &[u8]) -> Option<Vec<u8>> {
    let mut blanked = json.to_vec();
    // For each open object: the offset of each entry, and the index of each key's latest entry.
    let mut open_objects: Vec<(Vec<usize>, BTreeMap<String, usize>)> = Vec::new();
    let mut offset = 0;
    while let Some(&byte) = json.get(offset) {
        let start = offset;
        offset += 1;
        match byte {
            b'{' => open_objects.push(Default::default()),
            b'}' => drop(open_objects.pop()),
            b'"' => {
                let mut strings = Deserializer::from_slice(&json[start..]).into_iter::<String>();
                let key = strings.next()?.ok()?;
                offset = start + strings.byte_offset();
                if let [_, .., (entry_offsets, latest_by_key)] = &mut open_objects[..]
                    && json[offset..].trim_ascii_start().starts_with(b":")
                {
                    entry_offsets.push(start);
                    if let Some(overridden_index) = latest_by_key.insert(key, entry_offsets.len() - 1) {
                        let entry_bytes = blanked
                            [entry_offsets[overridden_index]..entry_offsets[overridden_index + 1]]
                            .iter_mut();
                        entry_bytes
                            .filter(|byte| **byte != b'\n')
                            .for_each(|byte| *byte = b' ');
                    }
                }
            }
            _ => {}
        }
    }
    Some(blanked)
}
