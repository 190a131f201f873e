//! Finds the operators that are deleted together with the objects that they must finalize.

use crate::forecast::finalizer::known_finalizer;
use crate::wire::reference::object_display_name;
use kubeloupe_core::analyse::internal::{Caveat, Impact, ObjectOutcome};
use kubeloupe_core::controllers::internal::is_operator_finalizer;
use kubeloupe_core::controllers::internal::kinds::{DAEMON_SET, DEPLOYMENT, STATEFUL_SET};
use kubeloupe_core::{Map, Set};

/// Whether a workload's name is that of a project, or its initials, alone or with a word such as `operator`.
fn is_named_after(workload: &str, project: &str) -> bool {
    let project = project.to_ascii_lowercase();
    let words = Vec::from_iter(project.split([' ', '-']));
    let initials = String::from_iter(words.iter().filter_map(|word| word.chars().next()));
    let mut parts = Vec::from_iter(workload.split('-'));
    let has_role = |part: &&str| ["operator", "controller", "manager"].contains(part);
    let is_exact = parts.concat() == words.concat();
    let is_operator = parts.iter().any(has_role);
    parts.retain(|part| !has_role(part));
    is_exact
        || is_operator
            && (parts.concat().ends_with(&words.concat()) || words.len() > 2 && parts.contains(&&*initials))
}

/// Adds the operators that only the table of known finalizers identifies. The core has found the others.
pub(super) fn add_removed_operators(impact: &mut Impact) {
    let cluster = &impact.cluster;
    let deleted = Vec::from_iter(impact.relevant_verdicts().filter_map(|verdict| {
        let outcomes = [
            ObjectOutcome::Deleted,
            ObjectOutcome::Deleting,
            ObjectOutcome::Stuck,
        ];
        outcomes.contains(&verdict.fate).then_some(&verdict.object)
    }));
    let mut objects_by_finalizer = Map::default();
    for &object in &deleted {
        for &finalizer in &object.meta.finalizers {
            objects_by_finalizer.entry(finalizer).or_insert(object);
        }
    }
    for caveat in &impact.caveats {
        if let Caveat::OperatorRemoved { finalizer, .. } = caveat {
            objects_by_finalizer.swap_remove(finalizer);
        }
    }
    let (mut caveats, mut keys) = (Vec::new(), Vec::new());
    for (&finalizer, &object) in &objects_by_finalizer {
        let name = cluster.names.text(finalizer);
        let Some(entry) = known_finalizer(name).filter(|_| is_operator_finalizer(name)) else {
            continue;
        };
        let operator = deleted.iter().find(|workload| {
            [DEPLOYMENT, STATEFUL_SET, DAEMON_SET]
                .into_iter()
                .any(|kind| cluster.is_kind(workload.kind, kind))
                && is_named_after(cluster.names.text(workload.meta.name), &entry.owner)
        });
        if let Some(&operator) = operator {
            keys.push(object.key());
            caveats.push(Caveat::OperatorRemoved {
                operator: operator.clone(),
                object: object.clone(),
                finalizer,
            });
        }
    }
    impact.caveats.append(&mut caveats);
    impact
        .simulation_limits
        .extend((!keys.is_empty()).then_some(("operator-removed", keys)));
}

/// The names of the deleted workloads that appear to be operators whose finalizers the deletion waits for.
pub(super) fn removed_operators(impact: &Impact) -> Vec<String> {
    let names = impact.caveats.iter().filter_map(|caveat| match caveat {
        Caveat::OperatorRemoved { operator, .. } => Some(object_display_name(&impact.cluster, operator)),
        _ => None,
    });
    Set::from_iter(names).into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::is_named_after;

    #[test]
    fn an_operator_is_named_after_its_project() {
        for name in ["olm-operator", "operator-lifecycle-manager"] {
            assert!(is_named_after(name, "Operator Lifecycle Manager"), "{name}");
        }
        assert!(is_named_after(
            "prod-external-secrets-controller",
            "External Secrets"
        ));
        assert!(!is_named_after("olm-docs", "Operator Lifecycle Manager"));
        assert!(!is_named_after("billing-operator", "KEDA"));
    }
}
