//! The objects and edges of a whole story, and their state at each event.

use super::queues::{self, Item};
use super::{MAX_BOXES, MAX_EDGES};
use crate::events::{EdgeState, EventLog, KeyEvent};
use crate::figure::{FigureError, painter::FinishedRun};
use crate::picture::{Label, NodeStyle, Row, Tone};
use crate::text::short_uid;
use kubeloupe_core::controllers::kinds::{CLAIM, NAMESPACE, NODE, POD, VOLUME};
use kubeloupe_core::object::{ConditionStatus, Facts, Name, Object};
use kubeloupe_core::sim::World;
use kubeloupe_formats::reference::ObjectRef;
use std::collections::BTreeMap;
use std::sync::Arc;

/// An object that exists at some point of the run, or an owner that appears only in references.
pub(super) struct Entity {
    pub uid: Name,
    pub reference: ObjectRef,
    pub label: Label,
    /// The namespace and UID, where the name is not enough.
    pub notes: Vec<Row>,
    /// The position at which the object first exists.
    pub since: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Relation {
    Owns,
    Contains,
    Runs,
    Uses,
    BoundTo,
}

/// A relation between two entities, by index.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Edge {
    pub from: usize,
    pub to: usize,
    pub relation: Relation,
}

/// The state at one event. The lists are indexed like the entities and edges.
pub(super) struct Snapshot {
    pub objects: Vec<Option<(Arc<Object>, NodeStyle)>>,
    pub is_virtual: Vec<bool>,
    /// The classification, and whether it is new. `None` for an edge that is not drawn.
    pub edges: Vec<Option<(EdgeState, bool)>>,
    pub queues: [Vec<Item>; 4],
}

#[derive(Default)]
pub(super) struct Model {
    pub entities: Vec<Entity>,
    /// Each edge, with the position at which it first exists.
    pub edges: BTreeMap<Edge, usize>,
    pub snapshots: Vec<Snapshot>,
}

impl Model {
    pub(super) fn new(finished: &mut FinishedRun<'_>) -> Result<Self, FigureError> {
        let mut model = Model::default();
        // The first pass finds the entities, because an object can become relevant late in the run.
        finished.sample(|_, world, _| model.add_entities(world))?;
        if model.entities.len() > MAX_BOXES {
            return Err(FigureError::TooManyObjects(MAX_BOXES));
        }
        let listed = &finished.scenario.objects;
        for (index, object) in listed.iter().enumerate() {
            if let Some(duplicate) = listed[..index]
                .iter()
                .find(|other| other.meta.uid == object.meta.uid)
            {
                let name = |object| ObjectRef::of(&finished.scenario.cluster, object).to_string();
                return Err(FigureError::SharedUid(name(duplicate), name(object)));
            }
        }
        model.entities.sort_by_key(|entity| {
            listed
                .iter()
                .position(|object| object.meta.uid == entity.uid)
                .unwrap_or(usize::MAX)
        });
        finished.sample(|event, world, _| model.add_edges(world, event.position))?;
        if model.edges.len() > MAX_EDGES {
            return Err(FigureError::TooManyEdges(MAX_EDGES));
        }
        model.add_labels(finished.run.world());
        model.snapshots = finished.sample(|event, world, log| model.snapshot(event, world, log))?;
        Ok(model)
    }

    pub(super) fn find(&self, uid: Name) -> Option<usize> {
        self.entities.iter().position(|entity| entity.uid == uid)
    }

    fn add_entity(&mut self, uid: Name, reference: ObjectRef) {
        if self.entities.len() <= MAX_BOXES && self.find(uid).is_none() {
            self.entities.push(Entity {
                uid,
                reference,
                label: Label::default(),
                notes: Vec::new(),
                since: None,
            });
        }
    }

    fn add_entities(&mut self, world: &World) {
        let cluster = world.cluster();
        let text = |name| cluster.names.text(name).to_owned();
        for object in world.api().objects() {
            let is_background = match object.facts {
                Facts::Namespace(_) => !object.meta.is_deleting(),
                _ => cluster.names.text(object.meta.namespace) == "kube-node-lease",
            };
            if is_background {
                continue;
            }
            self.add_entity(object.meta.uid, ObjectRef::of(cluster, object));
            for owner in &object.meta.owner_references {
                let reference = ObjectRef {
                    kind: text(owner.kind),
                    namespace: text(object.meta.namespace),
                    name: text(owner.name),
                    uid: None,
                };
                self.add_entity(owner.uid, reference);
            }
        }
    }

    fn add_edges(&mut self, world: &World, position: usize) {
        for object in world.api().objects() {
            let Some(index) = self.find(object.meta.uid) else {
                continue;
            };
            let entity = &mut self.entities[index];
            if entity.since.is_none() {
                entity.since = Some(position);
                // An owner reference can have the right UID and a wrong name.
                entity.reference = ObjectRef::of(world.cluster(), object);
            }
        }
        for edge in self.current_edges(world) {
            self.edges.entry(edge).or_insert(position);
        }
    }

    fn current_edges(&self, world: &World) -> Vec<Edge> {
        let cluster = world.cluster();
        let named = |kind, namespace: Name, name: &str| {
            let found = world.api().objects().find(|object| {
                object.meta.namespace == namespace
                    && cluster.names.text(object.meta.name) == name
                    && cluster.is_kind(object.kind, kind)
            });
            self.find(found?.meta.uid)
        };
        let mut edges = Vec::new();
        let mut add = |from: Option<usize>, relation, to: Option<usize>| {
            edges.extend(from.zip(to).map(|(from, to)| Edge { from, to, relation }));
        };
        for object in world.api().objects() {
            let (meta, this) = (&object.meta, self.find(object.meta.uid));
            for owner in &meta.owner_references {
                add(self.find(owner.uid), Relation::Owns, this);
            }
            if meta.owner_references.is_empty() {
                add(
                    named(NAMESPACE, Name::EMPTY, cluster.names.text(meta.namespace)),
                    Relation::Contains,
                    this,
                );
            }
            if let Facts::Pod(pod) = &object.facts {
                add(
                    named(NODE, Name::EMPTY, cluster.names.text(pod.node)),
                    Relation::Runs,
                    this,
                );
            }
            let spec = &world.fields(object)["spec"];
            if cluster.is_kind(object.kind, POD) {
                let volumes = spec["volumes"].as_array().into_iter().flatten();
                for claim in
                    volumes.filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str())
                {
                    add(this, Relation::Uses, named(CLAIM, meta.namespace, claim));
                }
            } else if let Some(volume) = spec["volumeName"].as_str() {
                add(this, Relation::BoundTo, named(VOLUME, Name::EMPTY, volume));
            }
        }
        edges
    }

    fn add_labels(&mut self, world: &World) {
        let references: Vec<ObjectRef> = self
            .entities
            .iter()
            .map(|entity| entity.reference.clone())
            .collect();
        for (index, (entity, own)) in self.entities.iter_mut().zip(&references).enumerate() {
            let owner = self
                .edges
                .keys()
                .find(|edge| edge.to == index && edge.relation == Relation::Owns);
            entity.label = Label {
                kind: own.kind.clone(),
                name: Label::relative_name(&own.name, owner.map(|edge| &*references[edge.from].name)),
                compact: false,
            };
            let is_in_other_namespace =
                |other: &ObjectRef| !other.namespace.is_empty() && other.namespace != own.namespace;
            if !own.namespace.is_empty() && references.iter().any(is_in_other_namespace) {
                entity.notes.push(Row::Note(format!("ns: {}", own.namespace)));
            }
            if references.iter().filter(|&other| other == own).count() > 1 {
                let uid = short_uid(world.cluster().names.text(entity.uid));
                entity.notes.push(Row::Note(format!("uid: {uid}")));
            }
        }
    }

    fn snapshot(&self, event: &KeyEvent, world: &World, log: &EventLog) -> Snapshot {
        let objects = self.entities.iter().map(|entity| {
            let object = world
                .api()
                .objects()
                .find(|object| object.meta.uid == entity.uid)?;
            let mut style = style(world, object);
            style.rows.splice(0..0, entity.notes.iter().cloned());
            Some((object.clone(), style))
        });
        let graph = world.gc().graph();
        let is_virtual = |entity: &Entity| {
            graph
                .find(entity.uid)
                .is_some_and(|node| graph[node].is_virtual())
        };
        let current = self.current_edges(world);
        let edges = self.edges.iter().map(|(edge, &since)| {
            let at = |position| {
                log.edges()
                    .at(position, self.entities[edge.to].uid, self.entities[edge.from].uid)
            };
            let state = at(event.position);
            let is_drawn =
                current.contains(edge) || edge.relation == Relation::Owns && since <= event.position;
            is_drawn.then(|| (state, state != at(event.position.saturating_sub(1))))
        });
        Snapshot {
            objects: objects.collect(),
            is_virtual: self.entities.iter().map(is_virtual).collect(),
            edges: edges.collect(),
            queues: queues::read(world, self),
        }
    }
}

/// The state of an object, with the status of a Node or a volume as kubectl prints it.
fn style(world: &World, object: &Object) -> NodeStyle {
    let mut style = NodeStyle::of(world, object);
    style.limit_rows(3);
    let names = &world.cluster().names;
    if let Facts::Node(node) = &object.facts {
        let ready = node
            .conditions
            .iter()
            .find(|condition| names.text(condition.kind) == "Ready");
        if style.tag.is_none() && ready.is_some_and(|ready| ready.status != ConditionStatus::True) {
            (style.tone, style.tag) = (Tone::Stuck, Some("NotReady"));
        }
        if node
            .taints
            .iter()
            .any(|taint| names.text(taint.effect) == "NoExecute")
        {
            style.rows.insert(0, Row::Note("NoExecute".into()));
        }
    } else if world.cluster().is_kind(object.kind, VOLUME) {
        let fields = world.fields(object);
        let parts = [
            &fields["status"]["phase"],
            &fields["spec"]["persistentVolumeReclaimPolicy"],
        ];
        let parts: Vec<&str> = parts.iter().filter_map(|part| part.as_str()).collect();
        if !parts.is_empty() {
            style.rows.insert(0, Row::Note(parts.join(" · ")));
        }
    }
    style
}
