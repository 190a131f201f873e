//! Derives objects from a dump of the garbage collector's graph.

use crate::dot::DotGraph;
use crate::dump::{Draft, Note};
use crate::error::Place;
use kubeloupe_core::Map;
use kubeloupe_core::object::{Name, Names, ObjectMeta, OwnerReference, Time};

/// Creates a [`Draft`] of an object for each vertex of a graph that is neither virtual nor missing. Objects that are
/// being deleted get `now` (nanoseconds since 1970) as their `deletionTimestamp`.
///
/// The graph has no labels, no `blockOwnerDeletion`, and no finalizers other than `foregroundDeletion`.
pub(crate) fn drafts_from_graph(graph: &DotGraph, names: &mut Names, now: Option<i64>) -> Vec<Draft> {
    let mut owner_uids_by_dependent: Map<&str, Vec<&str>> = Map::default();
    for edge in &graph.edges {
        owner_uids_by_dependent
            .entry(&edge.dependent)
            .or_default()
            .push(&edge.owner);
    }
    let observed_vertices = graph.vertices.iter();
    let observed_vertices = observed_vertices.filter(|(_, vertex)| !vertex.is_virtual && !vertex.is_missing);
    observed_vertices
        .map(|(uid, vertex)| {
            let references = owner_uids_by_dependent
                .get(uid.as_str())
                .into_iter()
                .flatten()
                .map(|owner_uid| {
                    let owner_vertex = graph.vertices.get(*owner_uid).cloned().unwrap_or_default();
                    OwnerReference {
                        api_version: names.intern(&owner_vertex.api_version),
                        kind: names.intern(&owner_vertex.kind),
                        name: names.intern(&owner_vertex.name),
                        uid: names.intern(owner_uid),
                        controller: None,
                        block_owner_deletion: None,
                    }
                });
            let owner_references = references.collect::<Vec<_>>().into();
            let finalizers = if vertex.deleting_dependents {
                vec![Name::FOREGROUND_DELETION].into()
            } else {
                Vec::new().into()
            };
            let meta = ObjectMeta {
                name: names.intern(&vertex.name),
                namespace: names.intern(&vertex.namespace),
                uid: names.intern(uid),
                deletion_timestamp: vertex.being_deleted.then(|| Time(now.unwrap_or_default())),
                finalizers,
                owner_references,
                ..ObjectMeta::default()
            };
            Draft {
                api_version: names.intern(&vertex.api_version),
                kind: names.intern(&vertex.kind),
                meta,
                ..Draft::default()
            }
        })
        .collect()
}

/// The note that explains that objects were derived from a graph.
pub(crate) fn graph_note(source: &str, graph: &DotGraph) -> Note {
    let vertices = graph.vertices.values();
    let unobserved_vertices = vertices.filter(|vertex| vertex.is_virtual || vertex.is_missing);
    Note::FromGraph {
        place: Place {
            source: source.to_owned(),
            ..Place::default()
        },
        objects: graph.vertices.len() - unobserved_vertices.clone().count(),
        unobserved: unobserved_vertices.count(),
        doubtful_edges: graph.edges.iter().filter(|edge| edge.is_doubtful).count(),
    }
}
