//! Checks that the rule table covers every cited id, and generates `docs/rules/` from it.

use crate::support::repo_root;
use expect_test::expect_file;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::{RULES, rule, rule_entry};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

const GENERATED_NOTICE: &str =
    "<!-- Generated from formats/rules.json by tests/tests/rules.rs. Do not edit. -->";

/// Returns every text file below a directory, except hidden files and build output.
fn text_files(directory: &Path) -> Vec<(PathBuf, String)> {
    let mut files = Vec::new();
    for entry in fs::read_dir(directory).expect("the directory is readable") {
        let entry = entry.expect("the entry is readable");
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') || ["target", "dist", "node_modules"].contains(&name.as_str()) {
            continue;
        }
        if entry.file_type().is_ok_and(|file_type| file_type.is_dir()) {
            files.extend(text_files(&entry.path()));
        } else if let Ok(text) = fs::read_to_string(entry.path()) {
            files.push((entry.path(), text));
        }
    }
    files
}

/// Returns the words that consist of a known prefix, a hyphen and a number with an optional letter.
fn cited_ids(text: &str) -> impl Iterator<Item = &str> {
    let prefixes: BTreeSet<_> = RULES.iter().filter_map(|(id, _)| id.split('-').next()).collect();
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_')
        .filter(move |word| {
            word.split_once('-').is_some_and(|(prefix, rest)| {
                let number = rest
                    .strip_suffix(|c: char| c.is_ascii_lowercase())
                    .unwrap_or(rest);
                prefixes.contains(prefix) && number.parse::<u32>().is_ok()
            })
        })
}

#[test]
fn citations_are_found_in_code_and_prose() {
    let found: Vec<_> = cited_ids("\"GC-41a\", NL-7.3/K-2, 见RS-1。 UTF-8 GC-owned V-01").collect();
    assert_eq!(found, ["GC-41a", "NL-7", "K-2", "RS-1"]);
}

#[test]
fn every_cited_id_has_an_entry() {
    let mut cited = BTreeSet::new();
    let files = text_files(&repo_root());
    for (path, text) in &files {
        cited.extend(cited_ids(text).map(|id| (id, path)));
        // `cited_ids` finds only ids with a known prefix, so also collect those passed to `Rule(…)` and `.report(…)`.
        if path.starts_with(repo_root().join("core/src")) {
            let calls = text
                .split("Rule(\"")
                .skip(1)
                .chain(text.split(".report(\"").skip(1));
            cited.extend(calls.filter_map(|call| Some((call.split('"').next()?, path))));
        }
    }
    assert!(
        cited
            .iter()
            .any(|(_, path)| path.starts_with(repo_root().join("core/src")))
    );
    cited.retain(|(id, _)| rule(id, Lang::En).is_none());
    assert!(
        cited.is_empty(),
        "add these ids to formats/rules.json: {cited:#?}"
    );
}

#[test]
fn gc_vectors_cite_only_existing_rules() {
    let vectors = kubeloupe_tests::vectors::read_vectors(&repo_root().join("tests/vectors/gc"));
    for (name, vector) in vectors.expect("vectors are readable") {
        for id in vector["rules"]
            .as_array()
            .unwrap_or_else(|| panic!("{name} names no rules"))
        {
            assert!(
                rule(expect_str(id), Lang::En).is_some(),
                "{name}: there is no rule {id}"
            );
        }
    }
}

#[test]
fn entries_are_unique_and_translated() {
    let mut seen = BTreeSet::new();
    for (id, _) in RULES {
        assert!(seen.insert(id), "{id} has two entries");
        let [en, zh] = Lang::ALL.map(|lang| rule_entry(id, lang).expect(id));
        assert!(
            en.explanation.ends_with('.') && zh.explanation.ends_with('。'),
            "{id}"
        );
        assert_ne!(en.title, zh.title, "{id}");
    }
    assert_eq!(rule_entry("XX-1", Lang::En), None);
}

fn expect_str(value: &Value) -> &str {
    value.as_str().expect("the field is a string")
}

/// A link from a page of the rules to a built-in lesson, which must exist.
fn lesson_link(id: &str) -> String {
    let files = fs::read_dir(repo_root().join("content/lessons")).expect("the directory is readable");
    let mut names = files.map(|file| {
        file.expect("the entry is readable")
            .file_name()
            .to_string_lossy()
            .into_owned()
    });
    let name = names
        .find(|name| name[4..] == format!("{id}.yaml"))
        .unwrap_or_else(|| panic!("there is no lesson {id}"));
    format!(" · Lesson: [{id}](../../content/lessons/{name})")
}

fn rule_section(id: &str, lesson: Option<String>) -> String {
    let entry = rule_entry(id, Lang::En).expect(id);
    let source = match entry.upstream {
        Some(source) => format!("Source: `{}` in `{}`", source.symbol, source.file),
        None => "This rule is defined by the simulator, not by Kubernetes.".to_owned(),
    };
    format!(
        "\n## {id}\n\n**{}.** {}\n\n{source}{}\n",
        entry.title,
        entry.explanation,
        lesson.unwrap_or_default()
    )
}

#[test]
fn rule_pages_are_current() {
    let table: Value =
        serde_json::from_str(include_str!("../../formats/rules.json")).expect("the table is JSON");
    let version = expect_str(&table["kubernetes"]);
    let topics = table["topics"].as_array().expect("topics is an array");
    let directory = repo_root().join("docs/rules");
    let mut rows = String::new();
    for topic in topics {
        let (name, title) = (expect_str(&topic["id"]), expect_str(&topic["title"]["en"]));
        let rules = topic["rules"].as_array().expect("rules is an array");
        let ids = rules.iter().map(|rule| expect_str(&rule["id"]));
        let lesson_of = |rule: &Value| {
            rule["lesson"]
                .as_str()
                .or(topic["lesson"].as_str())
                .map(lesson_link)
        };
        let sections: String = rules
            .iter()
            .map(|rule| rule_section(expect_str(&rule["id"]), lesson_of(rule)))
            .collect();
        expect_file![directory.join(format!("{name}.md"))].assert_eq(&format!(
            "{GENERATED_NOTICE}\n\n# {title}\n\nPart of the [rule reference](README.md) for Kubernetes {version}.\n{sections}"
        ));
        let mut prefixes: Vec<_> = ids.filter_map(|id| id.split('-').next()).collect();
        prefixes.dedup();
        rows += &format!(
            "| [{title}]({name}.md) | {} | {} |\n",
            prefixes.join(", "),
            rules.len()
        );
    }
    expect_file![directory.join("README.md")].assert_eq(&index_page(version, &rows));
    assert_eq!(
        text_files(&directory).len(),
        topics.len() + 1,
        "docs/rules has a page without a topic"
    );
}

fn index_page(version: &str, rows: &str) -> String {
    format!(
        "{GENERATED_NOTICE}

# Rule reference

Reports, the app and source comments cite Kubernetes behavior by rule id, such as
[GC-39](garbage-collector.md#gc-39). The ids are specific to kubeloupe. Click one in the app, or run:

```sh
kubeloupe explain GC-39   # accepts --json and --lang zh
kubeloupe explain         # lists all rules
```

| Topic | Prefixes | Rules |
|---|---|---|
{rows}
Rules describe Kubernetes {version}, and source paths are relative to its repository. A rule that spans several
functions names the main one. See also [version differences](../versions.md) and
[where the simulator differs](../simulated.md#deviations).

For a citation with a step number, such as NL-7.3, look up the part before the dot. Ids that start with V, TV or HV
name test vectors, not rules.

## Adding or changing a rule

Edit `formats/rules.json`. A test fails if the repository cites an id that has no entry.

| Field | Content |
|---|---|
| `id` | The id. It appears in JSON output, so it must not change. |
| `title`, `explanation` | Plain text in `en` and `zh`. |
| `reason` | For CTL rules only: the clause that a forecast prints beside an object, in `en` and `zh`. |
| `lesson` | The id of the lesson that explains the rule. The default is that of its topic. |
| `upstream` | The `file` and its `symbol` (function, type or constant), or `null` if the simulator defines the rule. |

Then regenerate these pages:

```sh
UPDATE_EXPECT=1 cargo test -p kubeloupe-tests --test suite rules::
```
"
    )
}
