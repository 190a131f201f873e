//! Describes each [`Note`], which reports what was skipped, assumed or ignored in an input.

use super::Lang;
use crate::dump::note::NotListed;
use crate::dump::{Note, Skipped};
use crate::error::WarningKind;
use crate::error::message::{describe_error, describe_place};
use crate::input::source::FileSkipReason;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Name, ObjectKey};
use kubeloupe_core::{Map, Set};

/// The number of objects or files that are named; the rest are counted.
const MAX_NAMED: usize = 3;

/// Describes a scenario action that the API server rejected.
pub(crate) fn rejection_note(
    lang: Lang,
    time: &str,
    request: &str,
    code: &str,
    message: &str,
    rule: &str,
) -> String {
    let message = message.trim_end_matches('.');
    tr!(
        lang,
        note_action_rejected,
        time = time,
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
        Note::Duplicates(keys) => tr!(
            lang,
            note_duplicates,
            objects = object_list_text(cluster, keys, lang)
        ),
        Note::Recreated(keys) => tr!(
            lang,
            note_recreated,
            objects = object_list_text(cluster, keys, lang)
        ),
        Note::SharedUid(keys) => tr!(
            lang,
            note_shared_uid,
            objects = object_list_text(cluster, keys, lang)
        ),
        // The objects had no UID, so one was generated.
        Note::UidMadeUp(keys) => tr!(
            lang,
            note_uid_generated,
            objects = object_list_text(cluster, keys, lang)
        ),
        Note::OwnerWithoutUid(keys) => tr!(
            lang,
            note_owner_without_uid,
            objects = object_list_text(cluster, keys, lang)
        ),
        Note::OwnerGuessed(keys) => tr!(
            lang,
            note_owner_guessed,
            objects = object_list_text(cluster, keys, lang)
        ),
        Note::UidFromReferences(keys) => tr!(
            lang,
            note_uid_from_references,
            objects = object_list_text(cluster, keys, lang)
        ),
        Note::NamespaceAssumed(keys) => tr!(
            lang,
            note_namespace_assumed,
            namespace = keys
                .first()
                .map_or("default", |key| cluster.names.text(key.namespace)),
            objects = object_list_text(cluster, keys, lang)
        ),
        Note::NamespaceDropped(keys) => tr!(
            lang,
            note_namespace_dropped,
            objects = object_list_text(cluster, keys, lang)
        ),
        Note::ApiVersionAssumed(keys) => tr!(
            lang,
            note_api_version_assumed,
            objects = object_list_text(cluster, keys, lang)
        ),
        Note::KindAssumed(kind) => {
            let kind = kinds.get(*kind);
            let scope = if kind.is_namespaced() {
                tr!(lang, note_namespaced)
            } else {
                tr!(lang, note_cluster_scoped)
            };
            let kind_text = format!(
                "{} {}",
                names.text(kind.preferred_api_version()),
                names.text(kind.kind)
            );
            tr!(
                lang,
                note_kind_assumed,
                kind = kind_text,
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
        // Objects were read from a DOT dump of the garbage collector's graph. `unobserved` counts its virtual or missing
        // nodes, and `doubtful_edges` the owner references that may be wrong.
        Note::FromGraph {
            place: location,
            objects,
            unobserved,
            doubtful_edges,
        } => {
            let note = tr!(
                lang,
                note_from_graph,
                place = describe_place(location, lang),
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
        Note::Skipped {
            place: location,
            item,
            why: reason,
        } => {
            let mut location_text = describe_place(location, lang);
            if let Some(item) = item {
                location_text.push_str(lang.comma());
                location_text.push_str(&format!("items[{item}]"));
            }
            tr!(
                lang,
                note_skipped,
                place = location_text,
                reason = skip_reason_text(*reason, lang)
            )
        }
        Note::MoreSkipped(count) => tr!(lang, note_more_skipped, count = count),
        Note::Warning(warning) => warning.describe(lang),
        Note::Import(note) => note.describe(false, lang),
        Note::FileSkipped(error) => tr!(lang, note_file_skipped, error = describe_error(error, lang)),
        Note::FilesPassedOver {
            why: reason,
            first: first_file,
            count,
        } => {
            let reason = match reason {
                FileSkipReason::Name => tr!(lang, note_skipped_extension),
                FileSkipReason::Link => tr!(lang, note_skipped_link),
                FileSkipReason::Special => tr!(lang, note_skipped_special),
                FileSkipReason::Unreadable => tr!(lang, note_skipped_unreadable),
            };
            tr!(
                lang,
                note_files_skipped,
                first = first_file,
                reason = reason,
                count = count
            )
        }
        Note::StrayText {
            place: location,
            count,
        } => {
            tr!(
                lang,
                note_unrecognized_text_skipped,
                place = describe_place(location, lang),
                count = count
            )
        }
        Note::TextPassedOver {
            place: location,
            count,
        } => {
            tr!(
                lang,
                note_logs_skipped,
                place = describe_place(location, lang),
                count = count
            )
        }
        Note::IncompleteDiscovery {
            place: location,
            groups,
        } => tr!(
            lang,
            note_incomplete_discovery,
            place = describe_place(location, lang),
            groups = groups.join(lang.comma())
        ),
        Note::ApiServiceUnavailable { name, reason } => tr!(
            lang,
            note_api_service_unavailable,
            name = names.text(*name),
            reason = names.text(*reason)
        ),
        Note::NotRead {
            what: resource,
            why: reason,
        } => tr!(
            lang,
            note_resource_not_listed,
            resource = resource,
            reason = not_listed_reason_text(*reason, lang)
        ),
        Note::OneNamespaceRead {
            namespace,
            beyond: cluster_scoped_count,
        } => {
            tr!(
                lang,
                note_one_namespace_read,
                namespace = namespace,
                count = cluster_scoped_count
            )
        }
        Note::EventsNotRead => tr!(lang, note_events_not_read).to_owned(),
        Note::PodsTakenAsRunning(count) => tr!(lang, note_pods_assumed_running, count = count),
        Note::OtherVersion { server, simulated } => {
            tr!(
                lang,
                note_simulated_version_differs,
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
                note_result_truncated,
                requests = calls,
                events = events,
                steps = steps,
                changes = nodes
            )
        }
        // The namespace's conditions report a discovery failure.
        Note::DiscoveryFailureTold(namespace) => {
            tr!(
                lang,
                note_discovery_failure_reported,
                namespace = object_text(cluster, namespace)
            )
        }
        Note::ControllerWithoutPods(controller) => tr!(lang, note_controller_without_pods, name = controller),
        Note::FlagWithoutEffect(flag) => tr!(lang, note_flag_without_effect, name = flag),
        Note::OlderMinor(minor) => tr!(lang, note_older_minor, minor = *minor),
        Note::SwitchWithoutEffect(switch) => tr!(lang, note_switch_without_effect, name = switch.name()),
        Note::GateWithoutEffect(gate) => tr!(lang, note_gate_without_effect, name = gate.name()),
    }
}

fn not_listed_reason_text(reason: NotListed, lang: Lang) -> String {
    let text = match reason {
        NotListed::Unauthorized => tr!(lang, note_not_listed_unauthorized),
        NotListed::Forbidden => tr!(lang, note_not_listed_forbidden),
        NotListed::NotFound => tr!(lang, note_not_listed_not_found),
        NotListed::WholeObjectsOnly => tr!(lang, note_not_listed_metadata_only_unsupported),
        NotListed::ChangesTooFast => tr!(lang, note_not_listed_continue_token_expired),
        NotListed::Unreachable => tr!(lang, note_not_listed_unreachable),
        NotListed::Unreadable => tr!(lang, note_not_listed_unreadable),
        NotListed::Status(status) => {
            return tr!(lang, note_not_listed_status, status = status.to_string());
        }
    };
    text.to_owned()
}

/// Describes notes, one sentence each. If many parts of the input were skipped for the same reason, at most three are
/// named and the rest are counted.
pub fn describe_notes(notes: &[Note], cluster: &Cluster, lang: Lang) -> Vec<String> {
    let mut lines = Vec::new();
    let mut skipped_file_count: usize = 0;
    let mut summarized_keys: Set<(&str, &str)> = Set::default();
    let mut skip_counts: Map<(&str, &str), u64> = Map::default();
    for note in notes {
        if let Note::Skipped {
            place, why: reason, ..
        } = note
        {
            *skip_counts.entry((&place.source, reason.as_str())).or_default() += 1;
        }
    }
    // List missing input first, so that notes about harmless files do not use up the limit of `MAX_NAMED`.
    let (missing_input_notes, other_notes): (Vec<_>, Vec<_>) =
        notes.iter().partition(|note| note.is_missing_input());
    let mut duplicate_key_count = 0;
    for note in missing_input_notes.into_iter().chain(other_notes) {
        match note {
            _ if matches!(note.warning(), Some(WarningKind::DuplicateKey(_))) => {
                duplicate_key_count += 1;
                if duplicate_key_count <= MAX_NAMED {
                    lines.push(describe_note(note, cluster, lang));
                }
            }
            Note::Skipped {
                place: location,
                why: reason,
                ..
            } => {
                let key = (location.source.as_str(), reason.as_str());
                let count = skip_counts.get(&key).copied().unwrap_or(1);
                if count <= MAX_NAMED as u64 {
                    lines.push(describe_note(note, cluster, lang));
                } else if summarized_keys.insert(key) {
                    lines.push(tr!(
                        lang,
                        note_skipped_more,
                        place = describe_place(location, lang),
                        count = count - 1,
                        reason = skip_reason_text(*reason, lang)
                    ));
                }
            }
            Note::FileSkipped(_) => {
                skipped_file_count += 1;
                if skipped_file_count <= MAX_NAMED {
                    lines.push(describe_note(note, cluster, lang));
                }
            }
            note => lines.push(describe_note(note, cluster, lang)),
        }
    }
    if duplicate_key_count > MAX_NAMED {
        lines.push(tr!(
            lang,
            note_duplicate_keys_more,
            count = duplicate_key_count - MAX_NAMED
        ));
    }
    if skipped_file_count > MAX_NAMED {
        let omitted_count = skipped_file_count - MAX_NAMED;
        lines.push(tr!(lang, note_files_skipped_more, count = omitted_count));
    }
    lines
}

fn skip_reason_text(reason: Skipped, lang: Lang) -> &'static str {
    match reason {
        Skipped::Scalar => tr!(lang, note_skipped_scalar),
        Skipped::List => tr!(lang, note_skipped_list),
        Skipped::NoKind => tr!(lang, note_skipped_no_kind),
        Skipped::NoApiVersion => tr!(lang, note_skipped_no_api_version),
        Skipped::NoName => tr!(lang, note_skipped_no_name),
    }
}

fn object_list_text(cluster: &Cluster, keys: &[ObjectKey], lang: Lang) -> String {
    let listed_objects: Vec<String> = keys
        .iter()
        .take(MAX_NAMED)
        .map(|key| object_text(cluster, key))
        .collect();
    let listed_objects = listed_objects.join(lang.comma());
    match keys.len().checked_sub(MAX_NAMED) {
        None | Some(0) => listed_objects,
        Some(omitted_count) => tr!(
            lang,
            common_and_more,
            names = listed_objects,
            count = omitted_count.to_string()
        ),
    }
}

fn object_text(cluster: &Cluster, key: &ObjectKey) -> String {
    let names = &cluster.names;
    let (kind, name) = (names.text(cluster.kinds.get(key.kind).kind), names.text(key.name));
    match key.namespace {
        Name::EMPTY => format!("{kind} {name}"),
        namespace => format!("{kind} {}/{name}", names.text(namespace)),
    }
}
