//! Lists the queue operations and API calls of a run's steps.

use crate::text::{call_detail, request_line, short_kind};
use crate::ui::{OperationRow, StepTarget};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::{Action, Effect, Item, QueueName, Watcher};
use kubeloupe_engine::lenses::events::describe_queue_reason;
use kubeloupe_engine::{Recorder, Run};
use kubeloupe_formats::text::Lang;
use std::ops::RangeInclusive;

/// Of a longer sequence of steps, only the last ones are listed.
const MAX_STEPS: usize = 60;
const MAX_ROWS: usize = 400;

/// The last of `positions`, and the earlier ones in which the same worker handles the same item.
fn own_positions<R: Recorder>(run: &Run<R>, positions: RangeInclusive<usize>) -> Vec<usize> {
    let (mut own, mut unfinished) = (Vec::new(), None);
    for position in positions.rev().take(MAX_STEPS) {
        match run.action(position - 1) {
            Some(Action::Call { worker, .. }) if unfinished.is_none_or(|other| other == worker) => {
                unfinished = Some(worker)
            }
            Some(Action::Take(worker)) if unfinished == Some(worker) => unfinished = None,
            _ if unfinished.is_some() => continue,
            _ => {}
        }
        own.insert(0, position);
        if unfinished.is_none() {
            break;
        }
    }
    own
}

/// The operations of the key step that ends `positions`. `is_relevant` selects the work on objects by UID and
/// position. Watch events and queues are those of the `watcher`. The run is left at any position.
pub fn operations<R: Recorder>(
    run: &mut Run<R>,
    positions: RangeInclusive<usize>,
    watcher: Watcher,
    is_relevant: &dyn Fn(&Run<R>, Name, usize) -> bool,
    lang: Lang,
) -> Vec<OperationRow> {
    let mut rows = Vec::new();
    for position in own_positions(run, positions) {
        if run.seek(position).is_err() {
            break;
        }
        let subject = run.effects().iter().find_map(|effect| match effect {
            Effect::Dequeued {
                item: Item::Node { identity, .. } | Item::GraphChange { identity, .. },
                ..
            } => Some(identity.uid),
            Effect::Delivered { object, .. } => Some(object.meta.uid),
            _ => None,
        });
        if subject.is_some_and(|uid| !is_relevant(run, uid, position)) {
            continue;
        }
        let is_attempt = matches!(run.last_action(), Some(Action::Attempt(worker))
            if matches!(worker.queue, QueueName::AttemptToDelete | QueueName::AttemptToOrphan));
        let mut request_count = 0;
        let is_own = |effect: &&Effect| match effect {
            Effect::Delivered { informer, .. } => informer.watcher == watcher,
            Effect::Enqueued { item, .. } | Effect::Dequeued { item, .. } => {
                matches!(item, Item::Key { .. }) != (watcher == Watcher::GarbageCollector)
            }
            _ => true,
        };
        for effect in run.effects().iter().filter(is_own) {
            request_count += usize::from(matches!(effect, Effect::Call(_)));
            let is_within_step = is_attempt && !matches!(effect, Effect::Enqueued { .. });
            let target = StepTarget {
                position: position as u64,
                request_count: is_within_step.then_some(request_count),
            };
            let mut row = row(effect, target, run.world().cluster(), lang);
            // The simulation updates the whole object, whereas kubectl patches its subresource.
            if let Some(row) = &mut row
                && let Some(object) = row.text.strip_prefix("PUT ")
                && run
                    .titles()
                    .at(position)
                    .is_some_and(|action| action.verb() == "scale")
            {
                row.text = format!("PATCH {object}/scale");
            }
            rows.extend(row);
        }
    }
    rows.split_off(rows.len().saturating_sub(MAX_ROWS))
}

fn row(effect: &Effect, target: StepTarget, cluster: &Cluster, lang: Lang) -> Option<OperationRow> {
    let names = &cluster.names;
    let name = |kind: Name, name: Name| format!("{}/{}", short_kind(names.text(kind)), names.text(name));
    let item_name = |item: &Item| match *item {
        Item::Node { identity, .. } | Item::GraphChange { identity, .. } => {
            name(identity.kind, identity.name)
        }
        Item::Namespace { name: key } | Item::Key { key, .. } => names.text(key).to_owned(),
    };
    let (mut detail, mut code) = (String::new(), None);
    let text = match effect {
        Effect::Call(call) => {
            (detail, code) = (call_detail(names, &call.request.verb), Some(call.response.code));
            if call.injected {
                tr!(lang, operation_injected).clone_into(&mut detail);
            }
            request_line(cluster, &call.request)
        }
        Effect::Delivered { informer, object, .. } => {
            let item = name(cluster.kinds.get(object.kind).kind, object.meta.name);
            match informer.watcher {
                Watcher::GarbageCollector => tr!(lang, operation_add, item = item, queue = "graphChanges"),
                _ => tr!(lang, operation_watch_event, item = item),
            }
        }
        Effect::Enqueued { queue, item, why, .. } => {
            if let Item::Node { .. } = item {
                detail = describe_queue_reason(*why, lang);
            }
            tr!(
                lang,
                operation_add,
                item = item_name(item),
                queue = queue_name(*queue, lang)
            )
        }
        Effect::Dequeued { queue, item } => tr!(
            lang,
            operation_take,
            item = item_name(item),
            queue = queue_name(*queue, lang)
        ),
        _ => return None,
    };
    Some(OperationRow {
        target,
        text,
        detail,
        code,
    })
}

fn queue_name(queue: QueueName, lang: Lang) -> &'static str {
    match queue {
        QueueName::GraphChanges => "graphChanges",
        QueueName::AttemptToDelete => "attemptToDelete",
        QueueName::AttemptToOrphan => "attemptToOrphan",
        _ => tr!(lang, operation_work_queue),
    }
}
