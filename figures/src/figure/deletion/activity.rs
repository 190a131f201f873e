//! What the controllers do in one step, and what waits in the garbage collector's queues.

use super::Step;
use super::model::Model;
use kubeloupe_core::apiserver::{Change, Verb};
use kubeloupe_core::controllers::garbage_collector::{GraphChangeKind, Identity};
use kubeloupe_core::object::{Facts, Name, ObjectKey, Time};
use kubeloupe_core::sim::{Action, Actor, Agent, Call, Effect, Item, QueueName, QueueReason, World};
use kubeloupe_engine::lenses::events::{
    Operation, describe_queue_reason, full_name, http_method, is_visible_write,
};
use kubeloupe_engine::text::short_kind;
use kubeloupe_formats::text::Lang;

/// The maximum number of items that are examined in each queue. This bounds the work for a drawing in a large
/// cluster.
const SCAN_LIMIT: usize = 1_000;

/// A part of the garbage collector that is drawn as a row of items: a queue, or the absent-owner cache.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Lane {
    GraphChanges,
    AttemptToDelete,
    AttemptToOrphan,
    AbsentOwnerCache,
}

impl Lane {
    pub(super) const ALL: [Lane; 4] = [
        Lane::GraphChanges,
        Lane::AttemptToDelete,
        Lane::AttemptToOrphan,
        Lane::AbsentOwnerCache,
    ];

    pub(super) fn name(self) -> &'static str {
        [
            "graphChanges",
            "attemptToDelete",
            "attemptToOrphan",
            "absentOwnerCache",
        ][self as usize]
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct QueueItem {
    pub uid: Name,
    /// For example, `rs/web-1`.
    pub name: String,
    /// For example, `ReplicaSet shop/web-1`.
    pub full_name: String,
    pub reason: Option<QueueReason>,
    /// The type of an event in `graphChanges`.
    pub change: Option<GraphChangeKind>,
    /// The end of a requeued item's back-off.
    pub due: Option<Time>,
}

impl QueueItem {
    fn new(world: &World, identity: Identity) -> Self {
        QueueItem {
            uid: identity.uid,
            name: short_name(world, identity.kind, identity.name),
            full_name: full_name(&world.cluster().names, identity),
            reason: None,
            change: None,
            due: None,
        }
    }

    /// The type of a `graphChanges` event, or why the item was queued. It is empty if that is unknown.
    pub(super) fn describe_reason(&self, lang: Lang) -> String {
        match (self.change, self.reason) {
            (Some(GraphChangeKind::Add), _) => tr!(lang, deletion_event_added).to_owned(),
            (Some(GraphChangeKind::Update), _) => tr!(lang, deletion_event_updated).to_owned(),
            (Some(GraphChangeKind::Delete), _) => tr!(lang, figure_deleted).to_owned(),
            (Some(GraphChangeKind::VirtualDelete), _) => tr!(lang, figure_absent).to_owned(),
            (None, reason) => reason
                .map(|reason| describe_queue_reason(reason, lang))
                .unwrap_or_default(),
        }
    }
}

fn short_name(world: &World, kind: Name, name: Name) -> String {
    let names = &world.cluster().names;
    format!("{}/{}", short_kind(names.text(kind)), names.text(name))
}

/// The items of each [`Lane`], starting with the next one to be processed. The two predicates select, by UID, the queue
/// items and the entries of the absent-owner cache to include.
pub(super) fn read_queues(
    step: Step<'_>,
    shows_item: &dyn Fn(Name) -> bool,
    shows_absent_owner: &dyn Fn(Name) -> bool,
) -> [Vec<QueueItem>; 4] {
    let (world, gc) = (step.world, step.world.gc());
    let visible_item = |identity: Identity| shows_item(identity.uid).then(|| QueueItem::new(world, identity));
    let queue_items = |queue_name| {
        let Some(queue) = gc.queue(queue_name) else {
            return Vec::new();
        };
        let queued = queue.queued().take(SCAN_LIMIT).map(|node| (node, None));
        let delayed = queue
            .delayed()
            .take(SCAN_LIMIT)
            .map(|delayed| (delayed.item, Some(delayed.due)));
        let items = queued.chain(delayed).filter_map(|(node, due)| {
            let item = visible_item(gc.graph().get(node)?.identity())?;
            let reason = (step.key_steps)
                .and_then(|steps| steps.queue_reasons.at(queue_name, item.uid, step.position));
            Some(QueueItem { due, reason, ..item })
        });
        items.collect()
    };
    let changes = gc.graph_changes().take(SCAN_LIMIT).filter_map(|change| {
        Some(QueueItem {
            change: Some(change.kind()),
            ..visible_item(change.identity(world.cluster()))?
        })
    });
    let absent_owners = gc.absent_owners().owners().take(SCAN_LIMIT);
    let absent_owners = absent_owners.filter(|owner| shows_absent_owner(owner.uid));
    [
        changes.collect(),
        queue_items(QueueName::AttemptToDelete),
        queue_items(QueueName::AttemptToOrphan),
        absent_owners.map(|owner| QueueItem::new(world, owner)).collect(),
    ]
}

/// A worker's processing of one queue item, up to the current step.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Attempt {
    pub item: QueueItem,
    pub lane: Lane,
    /// What the worker has done so far (requests, classifications and decisions), each with the name of its object.
    pub operations: Vec<(Operation, String)>,
    /// The number of `operations` from earlier steps, or `None` if the worker took the item from its queue in this step.
    pub earlier_operation_count: Option<usize>,
    pub is_finished: bool,
}

impl Attempt {
    pub(super) fn with_first_operations(&self, count: usize) -> Self {
        Attempt {
            operations: self.operations[..count].to_vec(),
            ..self.clone()
        }
    }

    /// Whether the current step started the attempt or added an operation to it.
    pub(super) fn has_progressed(&self) -> bool {
        self.earlier_operation_count != Some(self.operations.len())
    }
}

/// A request that changes an object, or that is rejected.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Request {
    pub sender: Actor,
    /// The finalizer that an operator removes.
    pub finalizer: Option<Name>,
    /// Whether it is a DELETE without a propagation policy, which kubectl never sends.
    pub omits_policy: bool,
    pub verb: &'static str,
    pub code: u16,
    /// The request's object, as an index into [`Model::entities`].
    pub target: usize,
}

/// What the controllers and the user do in one step.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Activity {
    /// The event that the graph builder processes.
    pub graph_change: Option<QueueItem>,
    pub attempt: Option<Attempt>,
    pub requests: Vec<Request>,
    /// Whether the latest requests are drawn as still travelling to their objects.
    pub requests_in_flight: bool,
    /// The objects to highlight, as indexes into [`Model::entities`]: the targets of the requests, or else the item being
    /// processed.
    pub highlighted_entities: Vec<usize>,
}

impl Activity {
    pub(super) fn read(model: &Model, step: Step<'_>, shows_item: &dyn Fn(Name) -> bool) -> Self {
        let mut activity = Activity {
            attempt: read_attempt(step, shows_item),
            ..Activity::default()
        };
        for effect in step.effects {
            match effect {
                &Effect::Dequeued {
                    item: Item::GraphChange { change, identity },
                    ..
                } if shows_item(identity.uid) => {
                    activity.graph_change = Some(QueueItem {
                        change: Some(change),
                        ..QueueItem::new(step.world, identity)
                    });
                }
                Effect::Call(call) => activity.add_requests(model, step, call),
                _ => {}
            }
        }
        let attempt = activity
            .attempt
            .as_ref()
            .filter(|attempt| attempt.has_progressed());
        let item_uid = attempt
            .map(|attempt| &attempt.item)
            .or(activity.graph_change.as_ref())
            .map(|item| item.uid);
        activity.highlighted_entities = activity.requests.iter().map(|request| request.target).collect();
        if activity.highlighted_entities.is_empty() {
            activity
                .highlighted_entities
                .extend(item_uid.and_then(|uid| model.entity_index(uid)));
        }
        activity
    }

    /// The activity to draw between this step and the next. It is empty, except for the attempt if that has not
    /// finished.
    pub(super) fn between_steps(&self) -> Self {
        let attempt = self.attempt.clone().filter(|attempt| !attempt.is_finished);
        Activity {
            attempt: attempt.map(|attempt| Attempt {
                earlier_operation_count: Some(attempt.operations.len()),
                ..attempt
            }),
            ..Activity::default()
        }
    }

    fn add_requests(&mut self, model: &Model, step: Step<'_>, call: &Call) {
        if matches!(call.request.verb, Verb::Get | Verb::List | Verb::Evict) {
            return;
        }
        let path_key = call.request.target.key();
        // Also match without the name, because the path of a POST or of a collection's DELETE has none.
        let matches_path = |key: ObjectKey, change: Change| {
            let collection_key = ObjectKey {
                name: Name::EMPTY,
                ..key
            };
            let is_create = matches!(call.request.verb, Verb::Create(_));
            key == path_key || collection_key == path_key && is_create == (change == Change::Added)
        };
        let written_entities = step.effects.iter().filter_map(|effect| match effect {
            Effect::Written {
                change,
                before,
                after,
                ..
            } if matches_path(after.key(), *change)
                && is_visible_write(*change, before.as_deref(), after) =>
            {
                model.entity_index(after.meta.uid)
            }
            _ => None,
        });
        let mut targets: Vec<usize> = written_entities.collect();
        if targets.is_empty()
            && (call.by == Actor::Client || call.by == Actor::GarbageCollector && self.attempt.is_some())
        {
            let mut entities = model.entities.iter();
            targets.extend(
                entities.rposition(|entity| {
                    entity.key == Some(path_key) && entity.first_position <= step.position
                }),
            );
        }
        let finalizer = match step.action {
            Some(&Action::Wake(Agent::Finalizer { finalizer, .. })) => Some(finalizer),
            _ => None,
        };
        // The actions `scale` and `rollback` are simulated as updates, but kubectl sends a patch.
        let is_patch = call.by == Actor::Client
            && matches!(&call.request.verb, Verb::Update(new) if matches!(new.object.facts, Facts::Deployment(_) | Facts::ReplicaSet(_)));
        let omits_policy = matches!(&call.request.verb, Verb::Delete(options) if options.policy.is_none());
        for target in targets {
            // A failed request, such as a conflict, does not replace a successful one to the same object.
            if !call.response.is_success()
                && self
                    .requests
                    .iter()
                    .any(|request| request.target == target && request.code < 300)
            {
                continue;
            }
            self.requests.retain(|request| request.target != target);
            self.requests.push(Request {
                sender: if call.by == Actor::Client {
                    step.requester
                } else {
                    call.by
                },
                finalizer,
                omits_policy,
                verb: if is_patch {
                    "PATCH"
                } else {
                    http_method(&call.request.verb)
                },
                code: call.response.code,
                target,
            });
        }
    }
}

/// The attempt that runs in this step. If there is none, another attempt that is still in progress.
fn read_attempt(step: Step<'_>, shows_item: &dyn Fn(Name) -> bool) -> Option<Attempt> {
    let (world, log) = (step.world, &step.key_steps?.attempt_log);
    let build_attempt = |worker, new_operations: Vec<Operation>| {
        let is_dequeued_in_this_step = matches!(new_operations.first(), Some(Operation::Take(..)));
        let mut operations = if is_dequeued_in_this_step {
            Vec::new()
        } else {
            log.operations(worker, step.position)
        };
        let earlier_operation_count = operations.len().checked_sub(1);
        operations.extend(new_operations);
        let Operation::Take(queue, identity) = *operations.first()? else {
            return None;
        };
        let object_name = |operation: &Operation| match operation {
            Operation::Request { key, .. } => {
                short_name(world, world.cluster().kinds.get(key.kind).kind, key.name)
            }
            Operation::Classified(owner, ..) => short_name(world, owner.kind, owner.name),
            _ => String::new(),
        };
        shows_item(identity.uid).then(|| Attempt {
            item: QueueItem::new(world, identity),
            lane: if queue == QueueName::AttemptToOrphan {
                Lane::AttemptToOrphan
            } else {
                Lane::AttemptToDelete
            },
            operations: operations[1..]
                .iter()
                .map(|operation| (operation.clone(), object_name(operation)))
                .collect(),
            earlier_operation_count,
            is_finished: world.gc().item_of(worker).is_none(),
        })
    };
    let current_operations = step
        .action
        .and_then(|action| Operation::from_step(action, step.effects));
    current_operations
        .and_then(|(worker, operations)| build_attempt(worker, operations))
        .or_else(|| {
            let queues = [QueueName::AttemptToDelete, QueueName::AttemptToOrphan].into_iter();
            let nodes = queues
                .filter_map(|name| world.gc().queue(name))
                .flat_map(|queue| queue.processing());
            let mut uids = nodes.filter_map(|&node| Some(world.gc().graph().get(node)?.identity().uid));
            build_attempt(
                log.worker_of(uids.find(|&uid| shows_item(uid))?, step.position)?,
                Vec::new(),
            )
        })
}
