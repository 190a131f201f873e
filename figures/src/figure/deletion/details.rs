//! Extra text rows in an object's box, which are drawn only in figures and lessons. They show faults, warnings, and the
//! fields that a lesson lists in `show`.

use super::Step;
use super::model::{Model, Relation};
use super::state::{Countdown, ObjectState, Presence, RECLAIM_POLICY_LABEL, Row, State};
use kubeloupe_core::controllers::internal::kinds::SERVICE;
use kubeloupe_core::object::internal::ConditionMessage;
use kubeloupe_core::object::{Facts, Name, Object, PodPhase};
use kubeloupe_core::sim::internal::PodId;
use kubeloupe_core::sim::{Effect, EventReason, InformerId, Watcher, World};
use kubeloupe_engine::text::short_uid;
use serde::Deserialize;

/// An entry of a lesson's `show`.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Detail {
    /// Each owner's own UID, and on each dependent the UID in every entry of its `ownerReferences`.
    Uids,
    /// Labels, selectors and a ReplicaSet's `replicas`.
    Labels,
    /// `controller: true` on references.
    Controller,
    /// A Pod's phase and a Namespace's conditions.
    Status,
    /// The Pods whose containers run on each Node.
    Containers,
}

/// Adds text rows to each [`State`] of one run. The states must be passed to [`Self::annotate`] in step order.
pub(super) struct Annotator<'a> {
    details: &'a [Detail],
    /// The UIDs of the objects that have an `OwnerRefInvalidNamespace` Event.
    warned_uids: Vec<Name>,
    /// The Pods whose kubelet is down, so that nothing confirms that they stopped. Each is an index into
    /// [`Model::entities`], with the name of the Pod's node.
    pods_on_down_nodes: Vec<(usize, Name)>,
}

impl<'a> Annotator<'a> {
    pub(super) fn new(details: &'a [Detail]) -> Self {
        Annotator {
            details,
            warned_uids: Vec::new(),
            pods_on_down_nodes: Vec::new(),
        }
    }

    pub(super) fn annotate(&mut self, model: &Model, step: Step<'_>, state: &mut State) {
        for effect in step.effects {
            if let Effect::EventRecorded(record) = effect
                && matches!(record.reason, EventReason::OwnerRefInvalidNamespace { .. })
            {
                self.warned_uids.push(record.regarding.uid);
            }
        }
        let world = step.world;
        if let Some(nodes) = world.nodes() {
            let node_exists = |name| {
                world
                    .api()
                    .of_kind(nodes.kinds().node)
                    .any(|node| node.meta.name == name)
            };
            self.pods_on_down_nodes
                .retain(|&(_, node)| world.is_kubelet_down(node) || !node_exists(node));
        }
        for (index, (entity, object_state)) in model.entities.iter().zip(&mut state.objects).enumerate() {
            // A UID tells objects with the same name apart, which is needed only once the second one exists.
            let has_namesake = model.entities.iter().any(|other| {
                other.uid != entity.uid
                    && other.object_ref == entity.object_ref
                    && other.first_position <= step.position
            });
            if !has_namesake && !self.details.contains(&Detail::Uids) {
                object_state
                    .rows
                    .retain(|row| !matches!(row, Row::Note(note) if note.starts_with("uid: ")));
            }
            let mut edges = model.edges.iter();
            if self.details.contains(&Detail::Uids)
                && edges.any(|edge| edge.from == index && edge.relation == Relation::Owns)
            {
                let uid_row = note_row("uid", &short_uid(world.cluster().names.text(entity.uid)));
                if !object_state.rows.contains(&uid_row) {
                    object_state.rows.insert(0, uid_row);
                }
            }
            for row in object_state.rows.iter_mut().filter(|_| entity.is_volume) {
                if let Row::Note(text) | Row::Condition(text) = row {
                    *text = text.replace(" · ", &format!(" · {RECLAIM_POLICY_LABEL}"));
                }
            }
            let Some(key) = entity.key else { continue };
            let object = world.api().get(&key);
            if let Some(object) = object.filter(|_| object_state.presence == Presence::Stored) {
                self.add_detail_rows(world, object, object_state);
                self.add_node_failure_rows(index, world, object, object_state);
            } else if self.pods_on_down_nodes.iter().any(|&(pod, _)| pod == index) {
                // The argument of `Row::Warning` selects the text in the Fluent message `deletion_warning`.
                object_state.rows.push(Row::Warning("unconfirmed"));
            }
            let monitor = world.informers().get(InformerId {
                watcher: Watcher::GarbageCollector,
                kind: key.kind,
            });
            if monitor.is_some_and(|monitor| monitor.is_broken()) {
                object_state.rows.push(Row::Warning("watch"));
                if object_state.presence == Presence::Deleted && world.gc().graph().find(entity.uid).is_some()
                {
                    object_state.rows.push(Row::Warning("stale"));
                }
            }
            if self.warned_uids.contains(&entity.uid) {
                object_state.rows.push(Row::Warning("reference"));
            }
        }
    }

    fn add_detail_rows(&self, world: &World, object: &Object, object_state: &mut ObjectState) {
        let text = |name| world.cluster().names.text(name);
        let format_label = |&(key, value): &(Name, Name)| format!("{}={}", text(key), text(value));
        let mut rows = Vec::new();
        if let Facts::Node(node) = &object.facts {
            // Other rows stand for the taints that the node controller adds.
            let taints = node
                .taints
                .iter()
                .filter(|taint| text(taint.effect) == "NoSchedule");
            let keys = taints.map(|taint| text(taint.key).trim_start_matches("node.kubernetes.io/"));
            rows.extend(
                keys.filter(|key| !["unreachable", "not-ready", "unschedulable"].contains(key))
                    .map(|key| note_row("taint", key)),
            );
            rows.extend(node.unschedulable.then(|| Row::Note("SchedulingDisabled".into())));
        }
        for detail in self.details {
            match (detail, &object.facts) {
                (Detail::Uids, _) => {
                    let owners = object.meta.owner_references.iter();
                    rows.extend(owners.map(|owner| note_row("owner", &short_uid(text(owner.uid)))));
                }
                (Detail::Controller, _) => {
                    let mut owners = object.meta.owner_references.iter();
                    object_state.controller = owners
                        .find(|owner| owner.controller == Some(true))
                        .map(|owner| owner.uid);
                }
                (Detail::Labels, Facts::Pod(_)) => {
                    rows.extend(
                        object
                            .meta
                            .labels
                            .iter()
                            .map(|label| Row::Note(format_label(label))),
                    );
                }
                (Detail::Labels, Facts::ReplicaSet(replica_set)) if replica_set.spec.selector.is_some() => {
                    let labels = replica_set
                        .spec
                        .selector
                        .iter()
                        .flat_map(|selector| &selector.labels);
                    rows.extend(labels.map(|label| note_row("selector", &format_label(label))));
                    rows.push(note_row("replicas", &replica_set.spec.replicas.to_string()));
                }
                (Detail::Labels, _) if world.cluster().is_kind(object.kind, SERVICE) => {
                    let fields = world.fields(object);
                    for (key, value) in fields["spec"]["selector"].as_object().into_iter().flatten() {
                        let value = value.as_str().unwrap_or_default();
                        rows.push(note_row("selector", &format!("{key}={value}")));
                    }
                }
                (Detail::Status, Facts::Pod(pod)) if !object.meta.is_deleting() => {
                    rows.push(Row::Note(phase_name(pod.phase).to_owned()));
                }
                (Detail::Status, Facts::Namespace(namespace)) => {
                    let mut conditions = namespace.conditions.iter();
                    let Some(condition) =
                        conditions.find(|condition| condition.kind == Name::NAMESPACE_FINALIZERS_REMAINING)
                    else {
                        continue;
                    };
                    let counts = match &condition.message {
                        ConditionMessage::Finalizers(counts) => &counts[..],
                        _ => &[],
                    };
                    object_state.rows.push(Row::NamespaceCondition {
                        reason: text(condition.reason).to_owned(),
                        detail: match counts {
                            [] => String::new(),
                            [only] => format!("({})", text(only.finalizer)),
                            [first, rest @ ..] => format!("({} +{})", text(first.finalizer), rest.len()),
                        },
                    });
                }
                _ => {}
            }
        }
        let mut existing_rows = object_state.rows.iter();
        let first_non_note = existing_rows.position(|row| !matches!(row, Row::Note(_)));
        rows.append(
            &mut object_state
                .rows
                .split_off(first_non_note.unwrap_or(object_state.rows.len())),
        );
        object_state.rows.append(&mut rows);
    }

    /// Adds a warning to a Node whose kubelet is down, or a countdown to a Pod whose toleration will expire.
    fn add_node_failure_rows(
        &mut self,
        index: usize,
        world: &World,
        object: &Object,
        object_state: &mut ObjectState,
    ) {
        let Some(nodes) = world.nodes() else { return };
        match &object.facts {
            Facts::Node(_) if world.is_kubelet_down(object.meta.name) => {
                object_state.rows.insert(0, Row::Warning("silent"))
            }
            Facts::Pod(pod) => {
                if world.is_kubelet_down(pod.node)
                    && pod.phase != PodPhase::Succeeded
                    && !self.pods_on_down_nodes.contains(&(index, pod.node))
                {
                    self.pods_on_down_nodes.push((index, pod.node));
                }
                let mut timers = nodes
                    .eviction()
                    .into_iter()
                    .flat_map(|eviction| eviction.timers());
                let timer = timers.find(|timer| timer.pod == PodId::of(object));
                // `waiting` holds the times at which the eviction timer started and will fire.
                if let Some((start, end)) = timer.and_then(|timer| timer.waiting)
                    && !object.meta.is_deleting()
                {
                    object_state.rows.push(Row::Countdown(Countdown {
                        purpose: "eviction",
                        end,
                        total: Some(end - start),
                    }));
                }
            }
            _ => {}
        }
    }
}

fn note_row(field: &str, value: &str) -> Row {
    Row::Note(format!("{field}: {value}"))
}

pub(super) fn phase_name(phase: PodPhase) -> &'static str {
    match phase {
        PodPhase::Pending => "Pending",
        PodPhase::Running => "Running",
        PodPhase::Succeeded => "Succeeded",
        PodPhase::Failed => "Failed",
        PodPhase::Unknown => "Unknown",
    }
}
