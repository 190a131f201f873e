//! Converts YAML to a stream of parser events, which must be well formed. Also decodes arbitrary bytes as such a stream.
#![no_main]

use kubeloupe_fuzz::seeds;
use kubeloupe_yaml::{Bounds, Event, Events, RejectedNode, Request, events};

const BOUNDS: Bounds = Bounds {
    depth: 16,
    aliases: 20,
    expansion: 2_000,
};

libfuzzer_sys::fuzz_target!(init: seeds::write(seeds::documents), |bytes: &[u8]| {
    let mut reader = Events::new(bytes);
    while !matches!(reader.read(), Err(_) | Ok(Event::End | Event::Fault { .. })) {}

    let text = String::from_utf8_lossy(bytes);
    let nodes = check(&events(&text, Request { bounds: BOUNDS, refusal: None }));
    // A consumer that rejects a node parses the text again with `refusal` set, to get an `Event::Fault` with the
    // node's position. Do that for one of the nodes.
    if let Some(nodes @ 1..) = nodes {
        let rejected_node = Some(RejectedNode { node: bytes.len() as u32 % nodes, as_text: false });
        assert_eq!(check(&events(&text, Request { bounds: BOUNDS, refusal: rejected_node })), None);
    }
});

/// Checks that the encoded events are well formed. Returns the number of nodes, or `None` if they end with an error.
fn check(bytes: &[u8]) -> Option<u32> {
    let mut reader = Events::new(bytes);
    // For each open collection: whether it is a mapping, and the number of its children.
    let mut open_collections: Vec<(bool, u32)> = Vec::new();
    let mut nodes = 0;
    loop {
        match reader.read().unwrap() {
            Event::Fault { .. } => return None,
            Event::End => break,
            // The source text of the number in the next event. It is not a node.
            Event::Spelled(_) => {}
            Event::Close => {
                let (is_mapping, children) = open_collections.pop().unwrap();
                assert!(!is_mapping || children % 2 == 0, "a key has no value");
            }
            event => {
                nodes += 1;
                if let Some((_, children)) = open_collections.last_mut() {
                    *children += 1;
                }
                if matches!(event, Event::List | Event::Mapping) {
                    open_collections.push((event == Event::Mapping, 0));
                    assert!(open_collections.len() <= BOUNDS.depth as usize);
                }
            }
        }
    }
    assert!(open_collections.is_empty());
    Some(nodes)
}
