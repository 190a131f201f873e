//! Describes each [`Note`]: something that was skipped, assumed or ignored in an input.

use super::Lang;
use super::switch::switch;
use crate::dump::NoteKind;
use crate::dump::note::NotListed;
use crate::dump::{Note, Skipped};
use crate::error::Issue;
use crate::error::message::{describe_error, place};
use crate::input::source::FileSkipReason;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Name, ObjectKey};
use kubeloupe_core::sorted::{SortedMap, SortedSet};
use kubeloupe_core::versions::{COMPARED_MINORS, changes_between};

/// The number of objects or files that are named; the rest are counted.
const MAX_NAMED: usize = 3;

/// Describes a scenario action that the API server rejected.
pub fn refusal_note(lang: Lang, at: &str, request: &str, code: &str, message: &str, rule: &str) -> String {
    let message = message.trim_end_matches('.');
    tr!(
        lang,
        note_action_refused,
        time = at,
        request = request,
        status = code,
        message = message,
        rule = rule
    )
}

/// Describes a note in one sentence.
pub fn describe_note(note: &Note, cluster: &Cluster, lang: Lang) -> String {
    let (names, kinds) = (&cluster.names, &cluster.kinds);
    match note {
        Note::Duplicates(keys) => tr!(lang, note_duplicates, objects = objects(cluster, keys, lang)),
        Note::Recreated(keys) => tr!(lang, note_recreated, objects = objects(cluster, keys, lang)),
        Note::SharedUid(keys) => tr!(lang, note_shared_uid, objects = objects(cluster, keys, lang)),
        Note::UidMadeUp(keys) => tr!(lang, note_uid_generated, objects = objects(cluster, keys, lang)),
        Note::OwnerWithoutUid(keys) => tr!(
            lang,
            note_owner_without_uid,
            objects = objects(cluster, keys, lang)
        ),
        Note::OwnerGuessed(keys) => tr!(lang, note_owner_guessed, objects = objects(cluster, keys, lang)),
        Note::UidFromReferences(keys) => tr!(
            lang,
            note_uid_from_references,
            objects = objects(cluster, keys, lang)
        ),
        Note::NamespaceAssumed(keys) => tr!(
            lang,
            note_namespace_assumed,
            objects = objects(cluster, keys, lang)
        ),
        Note::NamespaceDropped(keys) => tr!(
            lang,
            note_namespace_dropped,
            objects = objects(cluster, keys, lang)
        ),
        Note::ApiVersionAssumed(keys) => tr!(
            lang,
            note_api_version_assumed,
            objects = objects(cluster, keys, lang)
        ),
        Note::KindAssumed(kind) => {
            let kind = kinds.get(*kind);
            let scope = if kind.is_namespaced() {
                tr!(lang, note_namespaced)
            } else {
                tr!(lang, note_cluster_scoped)
            };
            let text = format!("{} {}", names.text(kind.preferred()), names.text(kind.kind));
            tr!(
                lang,
                note_kind_assumed,
                kind = text,
                resource = names.text(kind.resource),
                scope = scope
            )
        }
        Note::VersionAssumed { kind, api_version } => tr!(
            lang,
            note_version_assumed,
            version = names.text(*api_version),
            kind = names.text(kinds.get(*kind).kind)
        ),
        Note::FromGraph {
            place: at,
            objects,
            unobserved,
            doubtful_edges,
        } => {
            let note = tr!(
                lang,
                note_from_graph,
                place = place(at, lang),
                count = objects,
                unobserved = unobserved
            );
            match doubtful_edges {
                0 => note,
                count => tr!(
                    lang,
                    common_sentences,
                    first = note,
                    second = tr!(lang, note_doubtful_edges, count = count)
                ),
            }
        }
        Note::Skipped { place: at, item, why } => {
            let mut place = place(at, lang);
            if let Some(item) = item {
                place.push_str(lang.comma());
                place.push_str(&format!("items[{item}]"));
            }
            tr!(lang, note_skipped, place = place, reason = skipped(*why, lang))
        }
        Note::MoreSkipped(count) => tr!(lang, note_more_skipped, count = count),
        Note::FileSkipped(error) if note.is_warning() => describe_error(error, lang),
        Note::FileSkipped(error) => tr!(lang, note_file_skipped, error = describe_error(error, lang)),
        Note::FilesPassedOver { why, first, count } => {
            let why = match why {
                FileSkipReason::Name => tr!(lang, note_skipped_extension),
                FileSkipReason::Link => tr!(lang, note_skipped_link),
                FileSkipReason::Special => tr!(lang, note_skipped_special),
                FileSkipReason::Unreadable => tr!(lang, note_skipped_unreadable),
            };
            tr!(
                lang,
                note_files_skipped,
                first = first,
                reason = why,
                count = count
            )
        }
        Note::StrayText { place: at, count } => {
            tr!(lang, note_stray_text, place = place(at, lang), count = count)
        }
        Note::TextPassedOver { place: at, count } => {
            tr!(lang, note_logs_skipped, place = place(at, lang), count = count)
        }
        Note::IncompleteDiscovery { place: at, groups } => tr!(
            lang,
            note_incomplete_discovery,
            place = place(at, lang),
            groups = groups.join(lang.comma())
        ),
        Note::ApiServiceUnavailable { name, reason } => tr!(
            lang,
            note_api_service_unavailable,
            name = names.text(*name),
            reason = names.text(*reason)
        ),
        Note::NotRead { what, why } => tr!(
            lang,
            note_not_read,
            resource = what,
            reason = not_listed(*why, lang)
        ),
        Note::OneNamespaceRead { namespace, beyond } => {
            tr!(
                lang,
                note_one_namespace_read,
                namespace = namespace,
                count = beyond
            )
        }
        Note::EventsNotRead => tr!(lang, note_events_not_read).to_owned(),
        Note::PodsTakenAsRunning(count) => tr!(lang, note_pods_assumed_running, count = count),
        Note::OtherVersion { server, simulated } => {
            tr!(
                lang,
                note_other_version,
                version = server,
                minor = simulated.to_string()
            )
        }
        Note::Omitted {
            calls,
            events,
            steps,
            nodes,
        } => {
            tr!(
                lang,
                note_omitted,
                requests = calls,
                events = events,
                steps = steps,
                changes = nodes
            )
        }
        Note::DiscoveryFailureTold(namespace) => {
            tr!(
                lang,
                note_discovery_failure_reported,
                namespace = object(cluster, namespace)
            )
        }
        Note::ControllerWithoutPods(controller) => tr!(lang, note_controller, name = controller),
        _ if matches!(note.kind(), NoteKind::PatchedSpecIgnored) => tr!(lang, note_patched_spec).to_owned(),
        Note::FlagWithoutEffect(flag) => tr!(lang, note_flag, name = flag),
        Note::OlderMinor(minor) => older_minor(*minor, lang),
        Note::SwitchWithoutEffect(switch) => tr!(lang, note_switch, name = switch.name()),
        Note::GateWithoutEffect(gate) => tr!(lang, note_gate, name = gate.name()),
    }
}

fn not_listed(why: NotListed, lang: Lang) -> String {
    let text = match why {
        NotListed::Unauthorized => tr!(lang, note_not_listed_unauthorized),
        NotListed::Forbidden => tr!(lang, note_not_listed_forbidden),
        NotListed::NotFound => tr!(lang, note_not_listed_not_found),
        NotListed::WholeObjectsOnly => tr!(lang, note_not_listed_whole_objects_only),
        NotListed::ChangesTooFast => tr!(lang, note_not_listed_changes_too_fast),
        NotListed::Unreachable => tr!(lang, note_not_listed_unreachable),
        NotListed::Unreadable => tr!(lang, note_not_listed_unreadable),
        NotListed::Status(status) => {
            return tr!(lang, note_not_listed_status, status = status.to_string());
        }
    };
    text.to_owned()
}

/// Describes a version that is older than those compared with upstream, by listing how it is known to differ from the
/// oldest of them.
fn older_minor(minor: u32, lang: Lang) -> String {
    let known = changes_between(*COMPARED_MINORS.start(), minor)
        .into_iter()
        .filter(|change| change.switch.is_simulated())
        .map(|change| switch(change.switch, change.on, lang).to_owned())
        .reduce(|first, second| tr!(lang, common_sentences, first = first, second = second));
    match known {
        Some(known) => tr!(lang, note_older_minor, minor = minor, differences = known),
        None => tr!(lang, note_older_minor_same, minor = minor),
    }
}

/// Describes notes, one sentence each. If many parts of the input were skipped for the same reason, at most three are
/// named and the rest are counted.
pub fn describe_notes(notes: &[Note], cluster: &Cluster, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    let mut files: usize = 0;
    let mut reported: SortedSet<(&str, &str)> = SortedSet::new();
    let mut counts: SortedMap<(&str, &str), u64> = SortedMap::new();
    for note in notes {
        if let Note::Skipped { place, why, .. } = note {
            *counts.entry((&place.source, why.as_str())).or_default() += 1;
        }
    }
    // List missing input first, so that notes about harmless files do not use up the limit of `MAX_NAMED`.
    let (missing, others): (Vec<_>, Vec<_>) = notes.iter().partition(|note| note.is_missing_input());
    let mut with_duplicates = 0;
    for note in missing.into_iter().chain(others) {
        match note {
            Note::FileSkipped(_) if matches!(note.kind(), NoteKind::Warning(Issue::DuplicateKey(_))) => {
                with_duplicates += 1;
                if with_duplicates <= MAX_NAMED {
                    lines.push(describe_note(note, cluster, lang));
                }
            }
            Note::Skipped { place: at, why, .. } => {
                let key = (at.source.as_str(), why.as_str());
                let count = counts.get(&key).copied().unwrap_or(1);
                if count <= MAX_NAMED as u64 {
                    lines.push(describe_note(note, cluster, lang));
                } else if reported.insert(key) {
                    lines.push(tr!(
                        lang,
                        note_skipped_more,
                        place = place(at, lang),
                        count = count - 1,
                        reason = skipped(*why, lang)
                    ));
                }
            }
            Note::FileSkipped(_) if !note.is_warning() => {
                files += 1;
                if files <= MAX_NAMED {
                    lines.push(describe_note(note, cluster, lang));
                }
            }
            note => lines.push(describe_note(note, cluster, lang)),
        }
    }
    if with_duplicates > MAX_NAMED {
        lines.push(tr!(
            lang,
            note_duplicate_keys_more,
            count = with_duplicates - MAX_NAMED
        ));
    }
    if files > MAX_NAMED {
        let more = files - MAX_NAMED;
        lines.push(tr!(lang, note_files_skipped_more, count = more));
    }
    lines
}

fn skipped(why: Skipped, lang: Lang) -> &'static str {
    match why {
        Skipped::Scalar => tr!(lang, note_skipped_scalar),
        Skipped::List => tr!(lang, note_skipped_list),
        Skipped::NoKind => tr!(lang, note_skipped_no_kind),
        Skipped::NoApiVersion => tr!(lang, note_skipped_no_api_version),
        Skipped::NoName => tr!(lang, note_skipped_no_name),
    }
}

fn objects(cluster: &Cluster, keys: &[ObjectKey], lang: Lang) -> String {
    let named: Vec<String> = keys
        .iter()
        .take(MAX_NAMED)
        .map(|key| object(cluster, key))
        .collect();
    let named = named.join(lang.comma());
    match keys.len().checked_sub(MAX_NAMED) {
        None | Some(0) => named,
        Some(more) => tr!(lang, common_and_more, names = named, count = more.to_string()),
    }
}

fn object(cluster: &Cluster, key: &ObjectKey) -> String {
    let names = &cluster.names;
    let (kind, name) = (names.text(cluster.kinds.get(key.kind).kind), names.text(key.name));
    match key.namespace {
        Name::EMPTY => format!("{kind} {name}"),
        namespace => format!("{kind} {}/{name}", names.text(namespace)),
    }
}
