//! Version switches and feature gates: their tables, the code that reads them, and how scenarios set them. A
//! [`Switch`] is one behavior that differs between Kubernetes versions.

use crate::support::repo_root;
use kubeloupe_core::versions::internal::{COMPARED_MINORS, GateState};
use kubeloupe_core::versions::{Gate, Switch};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_scenario_as;
use kubeloupe_formats::scenario::{RunOptions, Scenario, run_scenario};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::versions::{VersionChoice, switch_table};
use kubeloupe_formats::{LoadError, Source};
use std::fs;

/// The path and content of every source file in core and formats, except the switch table and its descriptions.
fn read_sources() -> Vec<(String, String)> {
    let mut sources = Vec::new();
    let mut folders = vec!["core/src".to_owned(), "formats/src".to_owned()];
    while let Some(folder) = folders.pop() {
        if ["core/src/versions", "formats/src/versions"].contains(&folder.as_str()) {
            continue;
        }
        for entry in fs::read_dir(repo_root().join(&folder)).expect("the source folder is readable") {
            let entry = entry.expect("an entry");
            let path = format!("{folder}/{}", entry.file_name().to_string_lossy());
            if entry.path().is_dir() {
                folders.push(path);
            } else if ![
                "formats/src/text/switch.rs",
                "formats/src/versions/version_choice.rs",
            ]
            .contains(&path.as_str())
                && path.ends_with(".rs")
            {
                let text = fs::read_to_string(entry.path()).expect("the source is UTF-8");
                sources.push((path, text));
            }
        }
    }
    sources
}

/// Whether the source names this switch. A longer name with the same prefix does not count.
fn mentions_switch(text: &str, switch: Switch) -> bool {
    let mention = format!("Switch::{switch:?}");
    text.match_indices(&mention).any(|(offset, _)| {
        !text[offset + mention.len()..].starts_with(|next: char| next.is_ascii_alphanumeric())
    })
}

#[test]
fn switch_table_names_the_file_that_reads_each_switch() {
    let sources = read_sources();
    for &switch in Switch::ALL {
        let name = switch.name();
        match switch.source_file() {
            Some(file) => {
                let source = sources.iter().find(|(path, _)| path == file);
                let (_, text) = source.unwrap_or_else(|| panic!("{name}: there is no {file}"));
                assert!(
                    mentions_switch(text, switch),
                    "{name}: {file} does not read Switch::{switch:?}"
                );
            }
            None => {
                let reading_file = sources.iter().find(|(_, text)| mentions_switch(text, switch));
                let reading_file = reading_file.map(|(path, _)| path);
                assert_eq!(
                    reading_file, None,
                    "{name} is read: its row in core/src/versions/switch.rs needs .source_file(\"…\")"
                );
            }
        }
    }
}

/// Behavior that depends on the version needs a named switch. Per-version data (built-in kinds and template layouts)
/// is exempt.
#[test]
fn core_does_not_compare_minor_versions_outside_the_tables() {
    for (path, text) in read_sources() {
        if !path.starts_with("core/src") || path.starts_with("core/src/hash") {
            continue;
        }
        for (line_index, line) in text.lines().enumerate() {
            let comparison_patterns = [
                "minor >",
                "minor <",
                "minor ==",
                "minor !=",
                "match minor",
                "match config.minor",
            ];
            let is_table = path == "core/src/object/builtin.rs";
            assert!(
                is_table || !comparison_patterns.iter().any(|pattern| line.contains(pattern)),
                "{path}:{}: {line}",
                line_index + 1
            );
        }
    }
}

#[test]
fn every_rule_id_of_a_switch_exists() {
    let rule_ids: Vec<&str> = kubeloupe_formats::text::internal::RULES
        .iter()
        .map(|(id, _)| *id)
        .collect();
    for &switch in Switch::ALL {
        for rule in switch.rules() {
            assert!(
                rule_ids.contains(rule),
                "{}: there is no rule {rule}",
                switch.name()
            );
        }
    }
}

fn parse_scenario(text: &str) -> Scenario {
    try_parse_scenario(text, &VersionChoice::default()).unwrap_or_else(|error| panic!("{error}"))
}

fn try_parse_scenario(text: &str, version: &VersionChoice) -> Result<Scenario, LoadError> {
    let source = Source {
        name: "test.yaml",
        bytes: text.as_bytes(),
    };
    let mut failing_file_loader = |name: &str| Err(format!("no file {name}"));
    read_scenario_as(source, &mut failing_file_loader, Limits::default(), version)
}

#[test]
fn switches_and_gates_apply_in_any_field_order() {
    let scenario = parse_scenario(
        "
kubeloupe: v1
featureGates: {OrderedNamespaceDeletion: true}
switches: {gc_delete_uses_resource_version: false, gc_start_gate_timeout: true}
kubernetes: v1.32.4
",
    );
    assert_eq!(scenario.config.minor, 32);
    let differences: Vec<(&str, bool)> = scenario
        .config
        .overrides
        .differences(32)
        .map(|setting| (setting.switch.name(), setting.on))
        .collect();
    assert_eq!(differences, [("namespace_pods_first", true)]);
    let result = run_scenario(&scenario, RunOptions::default());
    assert_eq!(result.switches, [("namespace_pods_first", true)].into());
    assert!(result.notes.is_empty(), "{:?}", result.notes);
}

#[test]
fn invalid_version_settings_get_an_error_with_a_remedy() {
    for (text, field, substrings) in [
        (
            "kubernetes: '1.99'",
            "kubernetes",
            &["Kubernetes 1.99", "nearest", "1.38"][..],
        ),
        ("kubernetes: '1.12'", "kubernetes", &["nearest", "1.16"]),
        ("kubernetes: 1.30", "kubernetes", &["Put the value in quotes"]),
        (
            "switches: {namespace_pod_first: true}",
            "switches.namespace_pod_first",
            &["Did you mean `namespace_pods_first`?"],
        ),
        (
            "switches: {quite_another_thing: true}",
            "switches.quite_another_thing",
            &["`kubeloupe versions` to list"],
        ),
        (
            "switches: {namespace_pods_first: yes please}",
            "switches.namespace_pods_first",
            &["expected true or false"],
        ),
        (
            "featureGates: {OrderedNamespaceDeletions: true}",
            "featureGates.OrderedNamespaceDeletions",
            &["Did you mean `OrderedNamespaceDeletion`?"],
        ),
        (
            "kubernetes: '1.34'\nfeatureGates: {OrderedNamespaceDeletion: false}",
            "featureGates.OrderedNamespaceDeletion",
            &["locked to true in Kubernetes 1.34", "switch namespace_pods_first"],
        ),
        (
            "kubernetes: '1.29'\nfeatureGates: {OrderedNamespaceDeletion: true}",
            "featureGates.OrderedNamespaceDeletion",
            &["does not exist in Kubernetes 1.29", "added in 1.30"],
        ),
        (
            "kubernetes: '1.36'\nfeatureGates: {AtomicFIFO: false}",
            "featureGates.StaleControllerConsistencyReplicaSet",
            &[
                "requires AtomicFIFO",
                "Disable StaleControllerConsistencyReplicaSet too",
            ],
        ),
        (
            "kubernetes: '1.25'\nfeatureGates: {RetryGenerateName: true}",
            "featureGates.RetryGenerateName",
            &["not simulated", "switch api_generate_name_retries"],
        ),
    ] {
        let text = format!("kubeloupe: v1\n{text}\n");
        let error = try_parse_scenario(&text, &VersionChoice::default()).expect_err(&text);
        assert_eq!(error.field, field, "{error}");
        for substring in substrings {
            assert!(
                error.to_string().contains(substring),
                "{error}\nlacks: {substring}"
            );
        }
    }
}

#[test]
fn command_line_overrides_the_scenario_file() {
    let text = "kubeloupe: v1\nkubernetes: '1.37'\nswitches: {namespace_pods_first: false}\n";
    let gates = ["OrderedNamespaceDeletion=true".to_owned()];
    let switches = ["gc_start_gate_timeout=off".to_owned()];
    let choice = VersionChoice::from_args(Some("1.32"), &switches, &gates).expect("the input is valid");
    let scenario = try_parse_scenario(text, &choice).expect("the input is valid");
    let config = &scenario.config;
    assert_eq!(config.minor, 32);
    assert!(
        !config.switches().has(Switch::NamespacePodsFirst),
        "the file's switch overrides the gate"
    );
    assert!(!config.switches().has(Switch::GcStartGateTimeout));
    assert_eq!(scenario.cluster.minor, 32);
    let gate_only_choice = VersionChoice::from_args(None, &[], &gates).expect("the input is valid");
    assert!(
        try_parse_scenario(text, &gate_only_choice).is_err(),
        "the file's 1.37 has no such gate"
    );
}

#[test]
fn older_versions_and_unsimulated_settings_get_notes() {
    let result = run_scenario(
        &parse_scenario("kubeloupe: v1\nkubernetes: '1.24'\n"),
        RunOptions::default(),
    );
    assert_eq!(result.kubernetes, "1.24");
    assert_eq!(result.notes.len(), 1);
    assert!(result.notes[0].contains("1.24 is older") && result.notes[0].contains("is simulated as 1.29"));
    let result = run_scenario(
        &parse_scenario(
            "kubeloupe: v1\nfeatureGates: {PodDeletionCost: false}\nswitches: {job_consistency_store: false}\n",
        ),
        RunOptions::default(),
    );
    assert_eq!(result.notes.len(), 2, "{:?}", result.notes);
    assert!(result.notes[0].contains("PodDeletionCost"));
    assert_eq!(result.switches, [("job_consistency_store", false)].into());
}

/// `UPDATE_EXPECT=1` regenerates the tables in `docs/versions.md`.
#[test]
fn versions_page_tables_are_current() {
    let path = repo_root().join("docs/versions.md");
    let page = fs::read_to_string(&path).expect("the page is readable");
    let generated = replace_section(&page, "switches", &switches_markdown_table());
    let generated = replace_section(&generated, "gates", &gates_markdown_table());
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        fs::write(&path, &generated).expect("the page is written");
        return;
    }
    let first_difference = page
        .lines()
        .zip(generated.lines())
        .find(|(line, generated_line)| line != generated_line);
    assert!(
        page == generated,
        "docs/versions.md differs from the tables; UPDATE_EXPECT=1 cargo test -p kubeloupe-tests --test suite \
         versions:: regenerates it: {first_difference:?}"
    );
}

fn replace_section(page: &str, section: &str, content: &str) -> String {
    let start_marker = format!("<!-- {section} -->\n");
    let (before, rest) = page
        .split_once(&start_marker)
        .unwrap_or_else(|| panic!("no {section}"));
    let (_, after) = rest
        .split_once("<!-- end -->")
        .unwrap_or_else(|| panic!("{section} does not end"));
    format!("{before}{start_marker}{content}<!-- end -->{after}")
}

fn switches_markdown_table() -> String {
    let mut table = String::from("| switch | on in | P | rules | when on |\n|---|---|---|---|---|\n");
    for row in switch_table(Lang::En) {
        let mut enabled_versions = match (&row.since, &row.until) {
            (Some(since), _) => format!("{since} and later"),
            (_, Some(until)) => format!("up to {until}"),
            (None, None) => "none by default".to_owned(),
        };
        if let Some(patch) = row.patch {
            enabled_versions.push_str(&format!(" (from {patch})"));
        }
        // `older` means that the only evidence for the switch comes from releases before 1.29.
        if row.older {
            enabled_versions.push_str(" (*older*)");
        }
        if let Some(gate) = row.gate {
            enabled_versions.push_str(&format!("; gate {gate}"));
        }
        table.push_str(&format!(
            "| `{}` | {enabled_versions} | {} | {} | {} |\n",
            row.switch,
            row.priority,
            row.rules.join(", "),
            row.on,
        ));
    }
    table
}

fn gates_markdown_table() -> String {
    let mut table = String::from("| gate |");
    for minor in COMPARED_MINORS {
        table.push_str(&format!(" 1.{minor} |"));
    }
    table.push_str(&format!(
        " switches | needs |\n|---|{}---|---|\n",
        "---|".repeat(COMPARED_MINORS.count())
    ));
    for &gate in Gate::ALL {
        table.push_str(&format!("| {} |", gate.name()));
        for minor in COMPARED_MINORS {
            let cell = match gate.state(minor) {
                None => "–",
                Some(GateState::AlphaOff) => "α off",
                Some(GateState::BetaOff) => "β off",
                Some(GateState::BetaOn) => "β on",
                Some(GateState::Locked) => "locked",
                Some(GateState::DeprecatedOff) => "deprecated, off",
                Some(GateState::GoneOn) => "gone, on",
                Some(GateState::GoneOff) => "gone, off",
            };
            table.push_str(&format!(" {cell} |"));
        }
        let switches: Vec<String> = gate
            .switches()
            .map(|switch| format!("`{}`", switch.name()))
            .collect();
        let required_gate = gate.needs().map_or("", Gate::name);
        table.push_str(&format!(" {} | {required_gate} |\n", switches.join(", ")));
    }
    table
}
