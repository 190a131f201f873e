//! The plain-text reports of switches and version changes.

use crate::text::{Lang, describe_note, switch as describe_switch};
use crate::version_choice::minor_note;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_core::versions::{
    COMPARED_MINORS, OnIn, Priority, SUPPORTED_MINORS, Switch, SwitchChange, changes_between,
};

/// Lists every switch as plain text, the newest first.
pub fn table_text(lang: Lang) -> String {
    let mut lines = vec![tr!(
        lang,
        versions_head,
        oldest = SUPPORTED_MINORS.start(),
        newest = SUPPORTED_MINORS.end(),
        first = COMPARED_MINORS.start(),
        last = COMPARED_MINORS.end()
    )];
    let mut ranges: Vec<OnIn> = Vec::new();
    for &switch in Switch::ALL {
        if !ranges.contains(&switch.on_in()) {
            ranges.push(switch.on_in());
        }
    }
    sort_by_key(&mut ranges, |range| match *range {
        OnIn::Since(first) => (0, u32::MAX - first),
        OnIn::Until(last) => (1, u32::MAX - last),
        OnIn::None => (2, 0),
    });
    for range in ranges {
        lines.push(String::new());
        lines.push(match range {
            OnIn::Since(first) => tr!(lang, versions_since, minor = first),
            OnIn::Until(last) => tr!(lang, versions_until, minor = last),
            OnIn::None => tr!(lang, versions_never).to_owned(),
        });
        for &switch in Switch::ALL.iter().filter(|switch| switch.on_in() == range) {
            lines.push(format!("  {}", heading(switch, lang)));
            lines.push(format!("    {}", describe_switch(switch, true, lang)));
        }
    }
    lines.join("\n")
}

/// Lists the changes from 1.`from` to 1.`to` as plain text.
pub fn changes_text(from: u32, to: u32, lang: Lang) -> String {
    let (old, new) = (from.to_string(), to.to_string());
    let changes = changes_between(from, to);
    let mut lines = Vec::new();
    if changes.is_empty() {
        lines.push(tr!(lang, versions_same, from = old, to = new));
    } else {
        lines.push(tr!(lang, versions_from_to, from = old, to = new));
    }
    for (priority, title) in [
        (Priority::Outcome, tr!(lang, versions_outcomes)),
        (Priority::Requests, tr!(lang, versions_requests)),
    ] {
        let with_priority: Vec<&SwitchChange> = changes
            .iter()
            .filter(|change| change.switch.priority() == priority)
            .collect();
        if with_priority.is_empty() {
            continue;
        }
        lines.push(String::new());
        lines.push(title.to_owned());
        for change in with_priority {
            lines.push(format!("  {}", heading(change.switch, lang)));
            lines.push(format!(
                "  - {}",
                describe_switch(change.switch, !change.on, lang)
            ));
            lines.push(format!("  + {}", describe_switch(change.switch, change.on, lang)));
        }
    }
    for note in [from, to].into_iter().filter_map(minor_note) {
        lines.push(String::new());
        lines.push(describe_note(&note, &Cluster::default(), lang));
    }
    lines.join("\n")
}

/// The name of a switch, with its component, feature gate and patch release.
fn heading(switch: Switch, lang: Lang) -> String {
    let mut remarks = vec![super::part_id(switch.part()).to_owned()];
    if let Some(gate) = switch.gate() {
        remarks.push(tr!(lang, versions_gate, name = gate.name()));
    }
    if let Some(patch) = switch.patch() {
        remarks.push(tr!(lang, versions_patch, version = patch));
    }
    if !switch.is_simulated() {
        remarks.push(tr!(lang, versions_not_simulated).to_owned());
    }
    format!("{} ({})", switch.name(), remarks.join(lang.comma()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_reports_list_changes_and_switches() {
        let text = changes_text(33, 34, Lang::En);
        assert!(text.starts_with("From Kubernetes 1.33 to 1.34\n"), "{text}");
        assert!(
            text.contains("\n  gc_delete_uses_resource_version (garbagecollector)\n  - "),
            "{text}"
        );
        assert!(text.contains("statefulset_semantic_revision_comparison (workloads, feature gate StatefulSetSemanticRevisionComparison, from 1.34.2"));
        assert_eq!(
            changes_text(37, 37, Lang::En),
            "There are no known differences between Kubernetes 1.37 and 1.37."
        );
        assert!(changes_text(21, 37, Lang::Zh).contains("1.21 早于"));
        for lang in Lang::ALL {
            let table = table_text(lang);
            for name in Switch::NAMES {
                assert!(table.contains(name), "{name}");
            }
        }
    }
}
