//! The manual documents every keyword of the scenario format.

use crate::support::data_path;
use kubeloupe_formats::scenario::internal::keywords;
use std::fs;

#[test]
fn scenario_docs_mention_every_keyword() {
    let path = data_path("../docs/scenario.md");
    // Search simulated.md too, because scenario.md refers to it for the controller names.
    let page =
        fs::read_to_string(path).expect("the page is readable") + include_str!("../../docs/simulated.md");
    let missing: Vec<&str> = keywords()
        .filter(|keyword| {
            let notations = [
                format!("`{keyword}`"),
                format!("{keyword}:"),
                format!("expect.{keyword}`"),
            ];
            !notations.iter().any(|notation| page.contains(notation))
        })
        .collect();
    assert!(missing.is_empty(), "docs/scenario.md does not name {missing:?}");
}
