//! The parts of the picture that a caption describes.

use kubeloupe_core::object::Time;
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_engine::nodes::NodeReport;
use kubeloupe_formats::text::Lang;

/// The stage's `acting` groups for the `caption` at `time`: the zones and nodes of the events that it quotes, and then
/// whatever has changed.
pub fn acting_groups(report: &NodeReport, time: Time, caption: &str, lang: Lang) -> Vec<String> {
    let roster = &report.history.roster;
    let past = &report.key_events[..report.key_events.partition_point(|event| event.time <= time)];
    // A caption quotes at most two events, which need not be the last.
    let mut quoted = Vec::from_iter(
        past.iter()
            .rev()
            .filter_map(|event| Some((caption.find(event.caption(lang))?, event))),
    );
    sort_by_key(&mut quoted, |&(offset, _)| offset);
    quoted.dedup_by_key(|&mut (offset, _)| offset);
    let mut groups = Vec::new();
    for (_, event) in quoted {
        let name = event.subject.strip_prefix("Node ");
        if let Some(node) = roster.nodes.iter().find(|node| Some(&*node.name) == name) {
            groups.push(event.subject.clone());
            groups.extend(["rate", "name"].map(|part| format!("{part}:{}", node.zone)));
        } else if let Some(zone) =
            (0..roster.zones.len()).find(|&zone| roster.zones[zone].name(Lang::En) == event.subject)
        {
            groups.extend(["name", "rate"].map(|part| format!("{part}:{zone}")));
        }
    }
    groups.extend(["evicted:*", "Node *", "label:*"].map(String::from));
    groups
}
