//! What operators do to external data when they finalize an object, according to the table of known finalizers.

pub(crate) use crate::forecast::finalizer::Cleanup;

use crate::forecast::finalizer::{CleanupRule, KnownFinalizer, known_finalizer};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::internal::is_operator_finalizer;
use kubeloupe_core::object::{Name, Object};
use serde_json::Value;

/// The effect of all operator finalizers of `object`. It is `Destroys` if any of them destroys data, and `Keeps` if each
/// is known not to. Without such a finalizer it is `Unknown`, because an operator can act on a deletion without one.
pub(crate) fn cleanup_of(cluster: &Cluster, object: &Object) -> Cleanup {
    let cleanups = finalizer_cleanups(cluster, object).map(|(_, _, cleanup)| cleanup);
    let combined = cleanups.reduce(|left, right| match (left, right) {
        (Cleanup::Destroys, _) | (_, Cleanup::Destroys) => Cleanup::Destroys,
        (Cleanup::Keeps, Cleanup::Keeps) => Cleanup::Keeps,
        (Cleanup::Unknown, _) | (_, Cleanup::Unknown) => Cleanup::Unknown,
    });
    combined.unwrap_or(Cleanup::Unknown)
}

/// Each operator finalizer of `object`, with the entry that describes its cleanup for this kind, and its effect.
pub(crate) fn finalizer_cleanups(
    cluster: &Cluster,
    object: &Object,
) -> impl Iterator<Item = (Name, Option<&'static KnownFinalizer>, Cleanup)> {
    let names = &cluster.names;
    let finalizers = object.meta.finalizers.iter().copied();
    let operator_finalizers = finalizers.filter(|finalizer| is_operator_finalizer(names.text(*finalizer)));
    operator_finalizers.map(move |finalizer| {
        let entry = known_finalizer(names.text(finalizer));
        let kind = names.text(cluster.kinds.get(object.kind).kind);
        let policy = entry.and_then(|entry| entry.cleanup.as_ref());
        let Some(policy) = policy.filter(|policy| policy.kind.as_ref().is_none_or(|only| only == kind))
        else {
            return (finalizer, None, Cleanup::Unknown);
        };
        let fields_json = cluster.fields(object.meta.uid).unwrap_or_default();
        let fields: Value = serde_json::from_str(fields_json).unwrap_or_default();
        let rule = policy.rules.iter().find(|rule| rule_matches(rule, &fields));
        (finalizer, entry, rule.map_or(policy.otherwise, |rule| rule.then))
    })
}

fn rule_matches(rule: &CleanupRule, fields: &Value) -> bool {
    match (fields.pointer(&rule.field), &rule.is) {
        (None | Some(Value::Null), _) => false,
        (Some(_), None) => true,
        (Some(Value::Array(elements)), Some(expected)) => elements.iter().any(|element| element == expected),
        (Some(value), Some(expected)) => value == expected,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Source;
    use crate::dump::Options;
    use crate::forecast::Forecaster;
    use crate::forecast::finalizer::known_finalizers;
    use kubeloupe_core::sim::Config;
    use serde_json::json;

    const CROSSPLANE: &str = "finalizer.managedresource.crossplane.io";

    fn read_cleanup(finalizers: &[&str], fields: &Value) -> Cleanup {
        let metadata = json!({"name": "db", "uid": "1", "finalizers": finalizers});
        let mut object = json!({"apiVersion": "example.com/v1", "kind": "Database", "metadata": metadata});
        kubeloupe_core::object::internal::merge_fields(&mut object, fields);
        let text = object.to_string();
        let source = Source {
            name: "dump",
            bytes: text.as_bytes(),
        };
        let dump = Forecaster::read(&[source], Config::default(), &Options::default()).unwrap();
        cleanup_of(dump.cluster(), dump.objects().next().unwrap())
    }

    #[test]
    fn crossplane_policies_combine_as_in_should_delete() {
        for (spec, expected) in [
            (
                json!({"deletionPolicy": "Delete", "managementPolicies": ["*"]}),
                Cleanup::Destroys,
            ),
            (
                json!({"deletionPolicy": "Orphan", "managementPolicies": ["*"]}),
                Cleanup::Keeps,
            ),
            (
                json!({"deletionPolicy": "Orphan", "managementPolicies": ["Observe", "Delete"]}),
                Cleanup::Destroys,
            ),
            (
                json!({"deletionPolicy": "Delete", "managementPolicies": ["Observe"]}),
                Cleanup::Keeps,
            ),
            (json!({"managementPolicies": ["*"]}), Cleanup::Destroys),
            (json!({"deletionPolicy": "Delete"}), Cleanup::Destroys),
            (json!({}), Cleanup::Unknown),
        ] {
            assert_eq!(
                read_cleanup(&[CROSSPLANE], &json!({"spec": spec})),
                expected,
                "{spec}"
            );
        }
    }

    #[test]
    fn data_is_kept_only_if_every_operator_finalizer_is_known_to_keep_it() {
        let orphan = json!({"spec": {"deletionPolicy": "Orphan"}});
        for (finalizers, expected) in [
            (&[CROSSPLANE, "foregroundDeletion"][..], Cleanup::Keeps),
            (&[CROSSPLANE, "example.com/hold"], Cleanup::Unknown),
            (
                &["example.com/hold", "strimzi.io/topic-operator"],
                Cleanup::Destroys,
            ),
            (&["longhorn.io"], Cleanup::Unknown),
            (&[], Cleanup::Unknown),
        ] {
            assert_eq!(read_cleanup(finalizers, &orphan), expected, "{finalizers:?}");
        }
    }

    #[test]
    fn reader_keeps_the_field_of_every_rule() {
        for entry in known_finalizers() {
            for rule in entry.cleanup.iter().flat_map(|policy| &policy.rules) {
                let value = json!(rule.is.as_deref().unwrap_or("Other"));
                let keys = rule.field[1..].rsplit('/');
                let fields = keys.fold(value, |value, key| json!({key.replace("~1", "/"): value}));
                assert_eq!(read_cleanup(&[&entry.pattern], &fields), rule.then, "{fields}");
            }
        }
    }
}
