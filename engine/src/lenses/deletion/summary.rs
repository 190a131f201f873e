//! The rows and the titles by which the app lists a key step.

use super::event::{Consequence, Event, EventKind};
use crate::text::short_kind;
use kubeloupe_core::Set;
use kubeloupe_core::object::Names;
use kubeloupe_core::sim::{QueueName, QueueReason};
use kubeloupe_formats::text::Lang;

/// The rows of a step, in the order of its `events`: the event `main`, and each other change of an object's fate.
/// Objects that change in the same way share a row.
pub(super) fn rows<'e>(events: impl Iterator<Item = &'e Event>, main: &Event) -> Vec<Event> {
    let is_told_by_main = |event: &Event| {
        event.subject == main.subject
            && (change(event) == change(main) || matches!(change(main), "deleted" | "destroyed"))
    };
    let (mut rows, mut counted) = (Vec::<Event>::new(), Set::default());
    for event in events {
        if !event.is_fate() && std::ptr::eq(event, main) {
            rows.push(*event);
        } else if event.is_fate()
            && (main.is_fate() || !is_told_by_main(event))
            && counted.insert((event.kind, event.subject.uid))
        {
            match rows
                .iter_mut()
                .find(|row| (row.kind, row.cause) == (event.kind, event.cause))
            {
                Some(row) => {
                    row.similar_count += 1;
                    row.has_other_kinds |= row.subject.kind != event.subject.kind;
                }
                None => rows.push(Event {
                    similar_count: 0,
                    ..*event
                }),
            }
        }
    }
    rows
}

/// Selects the message of the title.
fn change(event: &Event) -> &'static str {
    match (event.kind, event.consequence) {
        (EventKind::Queued(QueueName::GraphChanges, QueueReason::Observed), _) => "observed",
        (EventKind::Queued(_, QueueReason::Gone), _) => "missing",
        (EventKind::Queued(_, QueueReason::Reidentified), _) => "reidentified",
        (EventKind::VirtualNode("removed"), _) => "forgotten",
        (EventKind::Queued(..), _) => "queued",
        (EventKind::Rejected(_), _) | (_, Consequence::Unchanged) => "unchanged",
        (EventKind::Created | EventKind::Request("create"), _) => "created",
        (EventKind::Volume("deleted"), _) => "destroyed",
        (EventKind::Namespace("empty"), _) => "emptied",
        (EventKind::Removed(_), _) | (_, Consequence::Removed) => "removed",
        (EventKind::Delete(_) | EventKind::Terminating(_), _) => "terminating",
        (_, Consequence::Collected(_)) | (EventKind::Cycle, _) => "deleted",
        (EventKind::ReferenceRemoved, _)
        | (_, Consequence::OwnerReferencesRemoved | Consequence::MergePatched) => "unlinked",
        (EventKind::Blocked(_) | EventKind::Namespace(_), _) => "waits",
        (_, Consequence::Kept) => "kept",
        (EventKind::FinalizerRemoved(..), _) => "finalized",
        (EventKind::VirtualNode("added"), _) => "virtual",
        (EventKind::Classified(..) | EventKind::InvalidReference(_) | EventKind::VirtualNode(_), _) => {
            "checked"
        }
        (EventKind::MonitorStarted, _) => "watched",
        (EventKind::Conflict, _) => "kept",
        (EventKind::Status("Succeeded" | "Complete"), _) => "succeeded",
        (EventKind::Status("FailedCreate" | "ImagePullBackOff"), _) => "waits",
        (EventKind::Status(_), _) => "failed",
        (EventKind::ReferenceAdded, _) => "linked",
        (EventKind::Volume("released"), _) => "released",
        (EventKind::Volume(_), _) => "recycled",
        // Only the request of a restored controller is left.
        _ => "updated",
    }
}

/// What happens to the subject, and to the objects like it.
pub(super) fn title(event: &Event, names: &Names, lang: Lang) -> String {
    let change = change(event);
    // Objects are named as in the queues.
    let object = match [event.subject.kind, event.subject.name].map(|name| names.text(name)) {
        [kind, ""] => kind.to_owned(),
        [kind, name] => format!("{}/{name}", short_kind(kind)),
    };
    match (event.similar_count, change) {
        (
            1..,
            "queued" | "created" | "removed" | "terminating" | "unlinked" | "succeeded" | "failed" | "linked"
            | "finalized",
        ) => {
            tr!(
                lang,
                step_title_several,
                change = change,
                objects = event.with_similar(object, names, lang)
            )
        }
        _ => tr!(lang, step_title, change = change, object = object),
    }
}
