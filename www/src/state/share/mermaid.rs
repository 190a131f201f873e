//! Exports a part of the owner graph as a Mermaid flowchart.

use crate::cluster::{Mark, ObjectId, Outcomes, Source};
use crate::graph::{Expansion, Graph, Node};
use crate::text::kind_count;
use std::fmt::Write;

/// Beyond this, similar objects stay in one node.
const MAX_NODES: usize = 160;
const CLASSES: [(Mark, &str); 4] = [
    (Mark::Deleted, "stroke:#b3261e,color:#b3261e"),
    (Mark::Stuck, "stroke:#8a5a00,stroke-width:3px,color:#8a5a00"),
    (Mark::Orphaned, "stroke:#5b3fb0,color:#5b3fb0"),
    (Mark::Waiting, "stroke:#0b5cad,color:#0b5cad"),
];

/// The objects related to `focus`, with owners on top. A blocking reference is a thick arrow, and each label starts with
/// the symbol of the object's outcome.
pub fn mermaid(source: &Source, focus: &[ObjectId], outcomes: Option<&Outcomes>) -> String {
    let (catalog, graph) = (
        &source.catalog,
        Graph::new(source, focus, &Expansion::UpTo(MAX_NODES), None),
    );
    let mark = |node| match (node, outcomes) {
        (Node::Object(id), Some(outcomes)) => outcomes.mark(id),
        _ => Mark::Untouched,
    };
    let mut lines = vec!["flowchart BT".to_owned()];
    for (index, item) in graph.boxes.iter().enumerate().filter(|(_, item)| !item.expanded) {
        let (open, label, close) = match item.node {
            Node::Group(group) => ("([", kind_count(item.count, catalog.text(group.key.name())), "])"),
            Node::Object(id) => {
                let label = format!("{} {}", catalog.kind_of(id), catalog.name_of(id));
                if catalog.is_absent(id) {
                    ("{{", label, "}}")
                } else {
                    ("[", label, "]")
                }
            }
        };
        lines.push(format!(
            "n{index}{open}\"{}{}\"{close}",
            sign(mark(item.node)),
            plain(&label)
        ));
    }
    for edge in graph
        .edges
        .iter()
        .filter(|edge| !graph.boxes[edge.dependent].expanded)
    {
        let arrow = if edge.blocks { "==>" } else { "-->" };
        lines.push(format!("n{} {arrow} n{}", edge.dependent, edge.owner));
    }
    for (class, style) in CLASSES {
        let marked = (0..graph.boxes.len()).filter(|&index| mark(graph.boxes[index].node) == class);
        let marked: Vec<String> = marked.map(|index| format!("n{index}")).collect();
        if !marked.is_empty() {
            lines.push(format!("classDef {} {style}", class.word()));
            lines.push(format!("class {} {}", marked.join(","), class.word()));
        }
    }
    lines.join("\n  ") + "\n"
}

fn sign(mark: Mark) -> &'static str {
    match mark {
        Mark::Deleted => "✕ ",
        Mark::Stuck => "■ ",
        Mark::Orphaned => "◆ ",
        Mark::Waiting => "◐ ",
        Mark::Kept => "● ",
        Mark::Created => "+ ",
        Mark::Changed => "~ ",
        Mark::Untouched => "",
    }
}

/// Escapes every character that Mermaid or HTML could read as markup.
fn plain(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for one in text.chars() {
        if one.is_alphanumeric() || matches!(one, ' ' | '-' | '.' | '/' | ':' | ',') {
            plain.push(one);
        } else {
            // Writing into a string cannot fail.
            let _ = write!(plain, "#{};", u32::from(one));
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::plain;

    #[test]
    fn labels_are_escaped() {
        assert_eq!(plain("Pod web-1.x"), "Pod web-1.x");
        assert_eq!(plain("a\"]<b>"), "a#34;#93;#60;b#62;");
    }
}
