//! Converts a single [`Draft`], which is the parsed form of an object, to an [`Object`] once its kind is resolved.

use crate::dump::allow_list::Filter;
use crate::dump::draft::{Draft, DraftFacts, DraftFields, DraftNamespace};
use crate::wire::epoch::Epoch;
use kubeloupe_core::object::internal::Contents;
use kubeloupe_core::object::{
    CrdFacts, Facts, IpAddressFacts, KindId, Kinds, LeaseFacts, List, Name, Names, NamespaceCondition,
    NamespaceFacts, NamespacePhase, Object, PodFacts, Time,
};
use std::sync::Arc;

/// The interned JSON of the draft's fields that the simulated controllers read, as selected by the kind's [`Filter`].
pub(crate) fn intern_draft_fields(
    draft: &Draft,
    kind: KindId,
    names: &mut Names,
    kinds: &Kinds,
) -> Option<Name> {
    match draft.fields_json.as_ref()? {
        DraftFields::Final(interned_json) => Some(*interned_json),
        DraftFields::Provisional(json) => {
            let kind = kinds.get(kind);
            let filter = Filter::for_kind(names.text(kind.group), names.text(kind.kind));
            Some(names.intern(&filter.apply(&serde_json::from_str(json).ok()?)))
        }
    }
}

/// Converts a draft whose kind is resolved. For a CustomResourceDefinition, `defined_kind` is the kind that it defines.
pub(crate) fn draft_to_object(
    draft: Draft,
    kind: KindId,
    defined_kind: Option<KindId>,
    epoch: Epoch,
    names: &mut Names,
    kinds: &Kinds,
    contents: &mut Contents,
) -> Object {
    let Draft {
        mut meta,
        facts,
        kind: kind_name,
        full_json,
        ..
    } = draft;
    let make_relative = |time: &mut Option<Time>| *time = time.map(|time| epoch.time(time.0));
    make_relative(&mut meta.creation_timestamp);
    make_relative(&mut meta.deletion_timestamp);
    let facts = match facts {
        DraftFacts::KindUnknown(body) => body.into_facts_for_kind(kind_name, names),
        facts => facts,
    };
    // Match on the group too, because another API group may have a kind with the same name.
    let facts = match (names.text(kinds.get(kind).group), facts) {
        ("", DraftFacts::Pod(pod, node_fields)) => Facts::Pod(PodFacts {
            detail: node_fields.map(|node_fields| Arc::new(node_fields.into_pod_detail(epoch, names))),
            ..pod
        }),
        ("", DraftFacts::Node(node_fields)) => {
            Facts::Node(Arc::new(node_fields.into_node_facts(epoch, names)))
        }
        (
            "coordination.k8s.io",
            DraftFacts::Lease {
                renew_time,
                keep_facts: true,
            },
        ) => Facts::Lease(LeaseFacts {
            renew_time: Some(epoch.time(renew_time)),
        }),
        ("", DraftFacts::Namespace(namespace)) => {
            let facts = namespace_facts(*namespace, meta.is_deleting(), epoch, names);
            Facts::Namespace(Arc::new(facts))
        }
        ("apiextensions.k8s.io", DraftFacts::Crd(_)) => Facts::Crd(CrdFacts {
            defines: defined_kind,
        }),
        ("networking.k8s.io", DraftFacts::IpAddress { namespace, name }) => {
            Facts::IpAddress(IpAddressFacts {
                parent_namespace: namespace,
                parent_name: name,
            })
        }
        _ => Facts::None,
    };
    let facts = match &full_json {
        Some(full_json) => crate::wire::workload_facts(names, kinds, kind, epoch, full_json)
            .inspect(|facts| crate::wire::keep_template(contents, facts, full_json))
            .unwrap_or(facts),
        None => facts,
    };
    Object { kind, meta, facts }
}

fn namespace_facts(
    draft: DraftNamespace,
    is_deleting: bool,
    epoch: Epoch,
    names: &mut Names,
) -> NamespaceFacts {
    let phase = match names.text(draft.phase) {
        "Terminating" => NamespacePhase::Terminating,
        "" if is_deleting => NamespacePhase::Terminating,
        _ => NamespacePhase::Active,
    };
    let mut conditions: Vec<NamespaceCondition> = draft.conditions;
    for condition in &mut conditions {
        condition.last_transition = condition.last_transition.map(|time| epoch.time(time.0));
        crate::wire::condition::parse_raw_message(names, condition);
    }
    NamespaceFacts {
        spec_finalizers: List::from(draft.spec_finalizers),
        phase,
        conditions: conditions.into(),
    }
}
