//! The one title of each action, such as "You scale web from 3 to 10".
//!
//! A title is derived from what the action does to the cluster, so a click, a command and an entry of a scenario that
//! do the same have the same title. Consecutive steps that do the same to different objects form one action.

mod change;
mod fault;

use crate::dump::Epoch;
use crate::manifest::current;
use crate::text::{Lang, zone_name};
use kubeloupe_core::apiserver::{Policy, Request, Verb};
use kubeloupe_core::controllers::node_lifecycle::ZoneKey;
use kubeloupe_core::object::{Duration, Facts, Name, Object, ObjectKey, Time};
use kubeloupe_core::sim::{Action, Command, Effect, World};
use serde_json::Value;
use std::sync::Arc;

/// What an action does, apart from its objects.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Operation {
    /// Selects the message.
    verb: &'static str,
    is_fault: bool,
    field: String,
    old: String,
    new: String,
    /// Takes the place of `new`, because its text depends on the language.
    duration: Option<Duration>,
    other_change_count: usize,
}

impl Operation {
    fn new(verb: &'static str) -> Self {
        Operation {
            verb,
            ..Self::default()
        }
    }
}

/// An action, up to and including one of its steps.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ActionTitle {
    /// The position after the action's first step.
    pub first_position: usize,
    pub position: usize,
    pub time: Time,
    /// The object of this step, if it has one.
    pub subject: Option<ObjectKey>,
    /// Its UID. It is empty unless the object exists before or after the step.
    pub uid: Name,
    /// The status code with which the API server has refused the request.
    pub refusal: Option<u16>,
    /// The number of objects so far.
    pub count: usize,
    operation: Operation,
    /// The kind and the name of the first object, and of this step's.
    objects: [[String; 2]; 2],
    has_several_kinds: bool,
    /// Whether a deleted object has dependents, without which its policy does not matter.
    has_dependents: bool,
    /// The zone of all the nodes so far, and the number of its nodes.
    zone: Option<(String, usize)>,
    /// Whether it is a node's fault that changes nothing.
    is_idle: bool,
}

/// What must be read before an action is applied.
#[derive(Debug)]
pub struct PendingTitle {
    title: ActionTitle,
    /// The manifest of the object that a request updates.
    manifest: Value,
    is_rollback: bool,
}

impl PendingTitle {
    /// Returns `None` for a step of a controller, a wait or a read.
    pub fn new(world: &World, action: &Action) -> Option<Self> {
        let (operation, subject, name, is_idle) = match action {
            Action::Client(request) => {
                let (operation, key) = of_request(world, request)?;
                (operation, Some(key), String::new(), false)
            }
            Action::Command { target, command } => {
                (of_command(*command), Some(target.key()), String::new(), false)
            }
            Action::Fault(fault) => {
                let (operation, name) = fault::describe(world, fault)?;
                (
                    operation,
                    fault::node(world, fault),
                    name,
                    fault::is_idle(world, fault),
                )
            }
            _ => return None,
        };
        let (stored, graph) = (subject.and_then(|key| world.api().get(&key)), world.gc().graph());
        let uid = stored.map_or(Name::EMPTY, |object| object.meta.uid);
        let updated = stored.filter(|_| operation.verb == "refused");
        Some(PendingTitle {
            manifest: updated
                .map(|object| current(world, Epoch::default(), object))
                .unwrap_or_default(),
            is_rollback: matches!(action, Action::Client(request) if change::is_rollback(world, request)),
            title: ActionTitle {
                objects: [Default::default(), [String::new(), name]],
                has_dependents: graph.find(uid).is_some_and(|node| graph.dependents_len(node) > 0),
                count: 1,
                operation,
                subject,
                uid,
                is_idle,
                ..ActionTitle::default()
            },
        })
    }

    /// The title of an action that has not been taken yet. It is found in a copy of the world.
    pub fn preview(world: &World, action: &Action) -> Option<ActionTitle> {
        let action = crate::scenario::resolve_action(world, action);
        let pending = Self::new(world, &action)?;
        if pending.manifest.is_null() {
            return Some(pending.finish(world, &[]));
        }
        let mut world = world.clone();
        let effects = world.apply(&action).ok()?.effects;
        Some(pending.finish(&world, &effects))
    }

    /// `world` is the state after the step.
    fn finish(self, world: &World, effects: &[Effect]) -> ActionTitle {
        let (mut title, cluster) = (self.title, world.cluster());
        for effect in effects {
            match effect {
                Effect::Call(call) if !call.response.is_success() => title.refusal = Some(call.response.code),
                // The API server may have generated the name.
                Effect::Written {
                    before: None, after, ..
                } if title.subject.is_some_and(|key| key.kind == after.kind) => {
                    (title.subject, title.uid) = (Some(after.key()), after.meta.uid);
                }
                _ => {}
            }
        }
        if let Some(key) = title.subject {
            title.objects[1] =
                [cluster.kinds.get(key.kind).kind, key.name].map(|name| cluster.names.text(name).to_owned());
            if !self.manifest.is_null() && title.refusal.is_none() {
                let manifest = world
                    .api()
                    .get(&key)
                    .map(|object| current(world, Epoch::default(), object));
                title.operation = change::describe(&self.manifest, manifest.as_ref(), self.is_rollback);
            }
        }
        title.objects[0] = title.objects[1].clone();
        title
    }
}

/// A `scale` or a `rollback` that can succeed has already become a request.
fn of_command(command: Command) -> Operation {
    match command {
        Command::Drain(_) | Command::StopDrain => Operation::new(command.name()),
        Command::UseMemory(bytes) => fault::with_value("memory", format!("{}Mi", bytes >> 20)),
        Command::Scale(_) | Command::Rollback(_) => Operation::new("refused"),
    }
}

/// An update counts as refused until its result is known.
fn of_request(world: &World, request: &Request) -> Option<(Operation, ObjectKey)> {
    let mut key = request.target.key();
    let is_pod = world
        .api()
        .get(&key)
        .is_some_and(|object| matches!(object.facts, Facts::Pod(_)));
    let verb = match &request.verb {
        Verb::Get | Verb::List => return None,
        Verb::Create(create) => {
            key.name = create.object.meta.name;
            "create"
        }
        Verb::DeleteCollection(_) => "deleteAll",
        Verb::Delete(options) => match options.policy {
            _ if is_pod && options.grace_period_s == Some(0) => "force",
            Some(Policy::Foreground) => "foreground",
            Some(Policy::Orphan) => "orphan",
            Some(Policy::Background) => "background",
            _ => "delete",
        },
        _ => "refused",
    };
    Some((Operation::new(verb), key))
}

impl ActionTitle {
    /// The title of a request that no step of its own sends, such as an eviction by a drain.
    pub fn of_eviction(pod: &str) -> Self {
        let object = ["Pod", pod].map(String::from);
        ActionTitle {
            operation: Operation::new("evict"),
            objects: [object.clone(), object],
            count: 1,
            ..Self::default()
        }
    }

    /// The title of a drain's write to a Pod or a Node.
    pub fn of_drain_write(world: &World, object: &Object) -> Self {
        let eviction = Self::of_eviction(world.cluster().names.text(object.meta.name));
        match object.facts {
            Facts::Node(_) => ActionTitle {
                operation: Operation::new("cordon"),
                ..eviction
            },
            _ => eviction,
        }
    }

    /// Identifies what the action does, such as `scale` or `fail`.
    pub fn verb(&self) -> &'static str {
        self.operation.verb
    }

    /// Whether the previous step belongs to the same action.
    pub fn continues(&self) -> bool {
        self.first_position < self.position
    }

    /// A request without the earlier ones of its action. A fault stays whole.
    #[must_use]
    pub fn single_request(&self) -> Self {
        match self.operation.is_fault {
            true => self.clone(),
            false => ActionTitle {
                count: 1,
                zone: None,
                ..self.clone()
            },
        }
    }

    pub fn title(&self, lang: Lang) -> String {
        self.title_by(None, lang)
    }

    pub fn sentence(&self, lang: Lang) -> String {
        tr!(lang, title_sentence, title = self.title(lang))
    }

    /// `actor` sends the request instead of the user.
    pub fn title_by(&self, actor: Option<&str>, lang: Lang) -> String {
        let Operation {
            field,
            old,
            new,
            duration,
            ..
        } = &self.operation;
        let [object, name] = [true, false].map(|has_kind| self.objects_text(has_kind, lang));
        let verb = match self.verb() {
            // The dependents of these kinds are only their controllers' records.
            "background" if !self.has_dependents || ["Node", "Service"].contains(&&*self.objects[1][0]) => {
                "delete"
            }
            // The image of `web` that is called `web:2` needs no further name.
            "imageOf" if new.split([':', '@']).next() == Some(&name) => "image",
            verb => verb,
        };
        let title = match actor {
            Some(actor) if ["fail", "recover"].contains(&verb) => {
                tr!(lang, title_outage_by, actor = actor, verb = verb, name = name)
            }
            _ if self.operation.is_fault => {
                let new =
                    duration.map_or_else(|| new.clone(), |duration| fault::format_duration(lang, duration));
                tr!(lang, title_fault, verb = verb, name = name, new = new)
            }
            None => tr!(
                lang,
                title_request,
                verb = verb,
                object = object,
                name = name,
                field = field,
                old = old,
                new = new
            ),
            Some(actor) => tr!(
                lang,
                title_request_by,
                actor = actor,
                verb = verb,
                object = object,
                name = name,
                field = field,
                old = old,
                new = new
            ),
        };
        match self.operation.other_change_count {
            0 => title,
            count => tr!(lang, title_more_changes, title = title, count = count),
        }
    }

    fn objects_text(&self, has_kind: bool, lang: Lang) -> String {
        let [first, last] = self
            .objects
            .each_ref()
            .map(|object| object[usize::from(!has_kind)..].join(" ").trim().to_owned());
        let (zone, size) = self.zone.clone().unwrap_or_default();
        let form = match self.count {
            count if count == size && !has_kind => return zone,
            1 => return last,
            2 => "two",
            _ if size > 0 => "zone",
            _ if self.has_several_kinds => "other",
            _ => &self.objects[0][0],
        };
        tr!(
            lang,
            title_objects,
            form = form,
            first = first,
            last = last,
            zone = zone,
            total = self.count,
            count = self.count - 1
        )
    }
}

/// The title after each step that the user or the scenario has taken.
#[derive(Clone, Debug, Default)]
pub struct ActionLog(Vec<Arc<ActionTitle>>);

impl ActionLog {
    /// Adds the step that has led to `world` and `position`.
    pub fn add(&mut self, pending: PendingTitle, position: usize, world: &World, effects: &[Effect]) {
        let mut title = ActionTitle {
            first_position: position,
            position,
            time: world.now(),
            ..pending.finish(world, effects)
        };
        let node = title
            .subject
            .and_then(|key| world.api().get(&key))
            .filter(|node| matches!(node.facts, Facts::Node(_)));
        let zone = node
            .map(|node| ZoneKey::of(node))
            .filter(|zone| zone.zone != Name::EMPTY);
        let name = zone.map(|zone| {
            zone_name(
                ZoneKey {
                    region: Name::EMPTY,
                    ..zone
                },
                &world.cluster().names,
            )
        });
        let previous = self.0.last().filter(|previous| previous.position + 1 == position);
        // The fault of a whole zone has no subject, and is an action of its own.
        let is_alike = |previous: &ActionTitle| {
            (&previous.operation, previous.refusal) == (&title.operation, title.refusal)
                && previous
                    .subject
                    .zip(title.subject)
                    .is_some_and(|(one, other)| one != other)
                && previous.zone.as_ref().is_none_or(|zone| zone.1 > previous.count)
        };
        match previous {
            Some(previous) if is_alike(previous) => {
                title.first_position = previous.first_position;
                title.count += previous.count;
                title.has_several_kinds =
                    previous.has_several_kinds || previous.objects[0][0] != title.objects[1][0];
                title.objects[0].clone_from(&previous.objects[0]);
                title.zone = previous
                    .zone
                    .clone()
                    .filter(|zone| Some(&zone.0) == name.as_ref());
                title.is_idle &= previous.is_idle;
            }
            // A recovery ends every kind of fault, of which a node usually has only one.
            Some(previous) if title.is_idle && previous.operation.is_fault => {
                title = ActionTitle {
                    position,
                    ..ActionTitle::clone(previous)
                }
            }
            _ => {
                title.first_position = previous
                    .filter(|previous| previous.is_idle)
                    .map_or(position, |idle| idle.first_position);
                if let Some(node) = node.filter(|_| title.operation.is_fault || title.verb() == "drain") {
                    let size = world
                        .api()
                        .of_kind(node.kind)
                        .filter(|other| Some(ZoneKey::of(other)) == zone)
                        .count();
                    title.zone = name
                        .filter(|_| size > 1 || title.operation.is_fault && world.config().has_zones)
                        .zip(Some(size));
                }
            }
        }
        self.0.push(title.into());
    }

    /// Forgets the steps after the first `length`.
    pub fn truncate(&mut self, length: usize) {
        self.0.retain(|title| title.position <= length);
    }

    /// The title after the step that leads to `position`.
    pub fn at(&self, position: usize) -> Option<&Arc<ActionTitle>> {
        Some(
            &self.0[self
                .0
                .binary_search_by_key(&position, |title| title.position)
                .ok()?],
        )
    }

    /// Each whole action, in order.
    pub fn actions(&self) -> impl DoubleEndedIterator<Item = &Arc<ActionTitle>> {
        self.0
            .chunk_by(|_, next| next.continues())
            .filter_map(<[_]>::last)
    }
}
