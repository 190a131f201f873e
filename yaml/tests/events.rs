//! The events of YAML documents.

use kubeloupe_yaml::{Bounds, Event, Events, Fault, RejectedNode, Request, events};
use serde_json::{Map, Value, json};

fn parse(text: &str, rejected_node: Option<RejectedNode>) -> Vec<u8> {
    let bounds = Bounds {
        depth: 64,
        aliases: 100,
        expansion: 1000,
    };
    events(
        text,
        Request {
            bounds,
            refusal: rejected_node,
        },
    )
}

/// The JSON of the node that starts with `first`, or `None` if there is a fault or JSON cannot represent it.
fn json_of(first: Event<'_>, events: &mut Events<'_>) -> Option<Value> {
    Some(match first {
        Event::Null => Value::Null,
        Event::Bool(value) => json!(value),
        Event::Unsigned(value) => json!(value),
        Event::Signed(value) => json!(value),
        // Go writes whole floats without a fraction.
        Event::Float(value) => serde_json::from_str(&value.to_string()).ok()?,
        Event::Text(text) => json!(text),
        // The source text of a number. The number itself is the next event.
        Event::Spelled(_) => json_of(events.read().ok()?, events)?,
        Event::List | Event::Mapping => {
            let mut nodes = Vec::new();
            while let Some(event) = events.read().ok().filter(|event| *event != Event::Close) {
                nodes.push(json_of(event, events)?);
            }
            if first == Event::List {
                return Some(nodes.into());
            }
            let mut map = Map::new();
            for [key, value] in nodes.as_chunks().0 {
                assert_eq!(map.insert(key.as_str()?.to_owned(), value.clone()), None, "{key}");
            }
            map.into()
        }
        _ => return None,
    })
}

fn parse_to_json(text: &str) -> Option<Value> {
    let bytes = parse(text, None);
    let mut events = Events::new(&bytes);
    json_of(events.read().ok()?, &mut events).filter(|_| events.read() == Ok(Event::End))
}

/// The line, column and debug text of the fault that the events end with, if any.
fn find_fault(text: &str, rejected_node: Option<RejectedNode>) -> Option<(u64, u64, String)> {
    let bytes = parse(text, rejected_node);
    let mut events = Events::new(&bytes);
    loop {
        match events.read().expect("the events are valid") {
            Event::Fault { line, column, fault } => return Some((line, column, format!("{fault:?}"))),
            Event::End => return None,
            _ => {}
        }
    }
}

/// Each entry of `kubectl.json` has the `spec` of a custom resource in YAML, and what `kubectl label --local -f - a=b
/// -o json` (1.33.1) printed for it. `null` means that kubectl rejected the input.
#[test]
fn documents_are_read_as_kubectl_reads_them() {
    let recordings: Vec<(String, Option<Value>)> =
        serde_json::from_str(include_str!("kubectl.json")).unwrap();
    assert!(recordings.len() > 150);
    let mut differences = Vec::new();
    for (spec, expected) in recordings {
        let text: String = spec.lines().flat_map(|line| ["  ", line, "\n"]).collect();
        let found = parse_to_json(&format!("spec:\n{text}")).map(|document| document["spec"].clone());
        // kubectl rejects `?` in a flow scalar. It is valid YAML 1.2, which scenario files may use.
        let is_known_difference = spec == "a: [http://x/y?z]";
        if (found != expected) != is_known_difference {
            differences.push(format!("{spec:?}: {found:?}, expected {expected:?}"));
        }
    }
    assert_eq!(differences, [""; 0]);
}

#[test]
fn own_keys_come_before_merged_ones() {
    let bytes = parse("{<<: {k: a}, l: b}", None);
    let mut events = Events::new(&bytes);
    assert_eq!(events.read(), Ok(Event::Mapping));
    for text in ["l", "b", "k", "a"] {
        assert_eq!(events.read(), Ok(Event::Text(text)));
    }
}

#[test]
fn duplicate_keys_are_listed_but_merged_ones_are_not() {
    let bytes = parse("a: &x {k: 1}\nb: {k: 2, <<: *x}\nc: 1\nc: 2\n", None);
    let mut events = Events::new(&bytes);
    while events.read() != Ok(Event::End) {}
    assert_eq!(events.duplicate_keys().collect::<Vec<_>>(), [(4, "c")]);
}

#[test]
fn redaction_markers_are_strings() {
    let found = parse_to_json("ip: ***HIDDEN***\n***HIDDEN***:80: a\nb: '***HIDDEN***'\n");
    let expected = json!({"ip": "***HIDDEN***", "***HIDDEN***:80": "a", "b": "***HIDDEN***"});
    assert_eq!(found, Some(expected));
}

#[test]
fn invalid_documents_end_with_a_fault() {
    assert_eq!(find_fault("a: 1\nb: [1\n", None).map(|fault| fault.0), Some(2));
    assert_eq!(
        find_fault("a: 1\n---\nb: 2\n", None).map(|fault| fault.0),
        Some(2)
    );
    assert!(find_fault("[cat, -, !tag, a]", None).is_some());
    assert_eq!(parse_to_json("# nothing\n"), Some(Value::Null));
}

#[test]
fn a_rejected_node_is_located() {
    let text = "a: 1\nb:\n  - x: &x [yes]\n  - *x\nc: {d: 1, d: 2, <<: {e: 3}}\n";
    // `as_text` means that a string is required. `Fault::Word` reports a boolean or null in its place.
    for (node, as_text, line, column, fault) in [
        (2, false, 1, 4, Fault::Syntax("")),
        (2, true, 1, 4, Fault::Number),
        (5, false, 3, 5, Fault::Syntax("")),
        (8, true, 3, 12, Fault::Word),
        // A node that comes from an alias has the position of the alias, not of the anchor.
        (9, false, 4, 5, Fault::Syntax("")),
        (14, true, 5, 14, Fault::Number),
        (16, true, 5, 25, Fault::Number),
    ] {
        let found = find_fault(text, Some(RejectedNode { node, as_text }));
        assert_eq!(found, Some((line, column, format!("{fault:?}"))), "node {node}");
    }
    let (node, as_text) = (99, false);
    assert_eq!(find_fault(text, Some(RejectedNode { node, as_text })), None);
}

#[test]
fn exceeding_a_bound_gives_the_matching_fault() {
    let nested = |depth: usize, inner: &str| format!("{}{inner}{}", "[".repeat(depth), "]".repeat(depth));
    for (text, expected) in [
        (nested(64, ""), None),
        (nested(65, ""), Some("Depth")),
        ("[".repeat(100_000), Some("Depth")),
        (
            format!("[&a {}, {}]", nested(40, ""), nested(40, "*a")),
            Some("Depth"),
        ),
        (format!("a: &a 1\nb: [{}]\n", "*a, ".repeat(100)), None),
        (format!("a: &a 1\nb: [{}]\n", "*a, ".repeat(101)), Some("Aliases")),
        (
            format!("a: &a [{}]\nb: [{}]\n", "1, ".repeat(100), "*a, ".repeat(20)),
            Some("Expansion"),
        ),
        (
            format!("a: &a {}\nb: [{}]\n", "x".repeat(100_000), "*a, ".repeat(20)),
            Some("Expansion"),
        ),
    ] {
        assert_eq!(
            find_fault(&text, None).map(|fault| fault.2).as_deref(),
            expected,
            "{text:.40}"
        );
    }
}
