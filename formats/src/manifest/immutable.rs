//! The fields that an update cannot change (upstream: `Validate*Update`). The messages are those of 1.34, as recorded in
//! `tests/kubectl/patches.txt`.

use super::diff::{Change, at, copy, items, keys};
use serde_json::Value;

struct Rule {
    /// Separated by spaces, like the other lists.
    kinds: &'static str,
    /// Dotted paths.
    fields: &'static str,
    /// The parts of `fields` that can change.
    except: &'static str,
    /// Whether the rule applies to an update from the first manifest to the second.
    applies: fn(&Value, &Value) -> bool,
    /// `{field}` and `{value}` stand for the field and its new value.
    message: &'static str,
}

const IMMUTABLE: Rule = Rule {
    kinds: "",
    fields: "",
    except: "",
    applies: |_, _| true,
    message: "{field}: Invalid value: {value}: field is immutable",
};

const CLAIM: Rule = Rule {
    kinds: "PersistentVolumeClaim",
    fields: "spec",
    message: "spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName \
              for bound claims",
    ..IMMUTABLE
};

#[rustfmt::skip]
const RULES: &[Rule] = &[
    Rule {
        kinds: "Pod", fields: "spec.containers spec.initContainers",
        applies: |old, new| container_count(old) != container_count(new),
        message: "{field}: Forbidden: pod updates may not add or remove containers",
        ..IMMUTABLE
    },
    Rule {
        kinds: "Pod", fields: "spec.tolerations",
        applies: |old, new| !keeps_tolerations(old, new),
        message: "{field}: Forbidden: existing toleration can not be modified except its tolerationSeconds",
        ..IMMUTABLE
    },
    Rule {
        kinds: "Pod", fields: "spec",
        except: "containers.image initContainers.image activeDeadlineSeconds tolerations schedulingGates",
        message: "spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,\
                  `spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to \
                  existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was \
                  previously negative)",
        ..IMMUTABLE
    },
    Rule { kinds: "DaemonSet Deployment Job ReplicaSet", fields: "spec.selector", ..IMMUTABLE },
    Rule {
        kinds: "StatefulSet", fields: "spec",
        except: "replicas ordinals template updateStrategy revisionHistoryLimit persistentVolumeClaimRetentionPolicy \
                 minReadySeconds",
        message: "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', \
                  'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and \
                  'minReadySeconds' are forbidden",
        ..IMMUTABLE
    },
    Rule { kinds: "ControllerRevision", fields: "data", ..IMMUTABLE },
    Rule {
        kinds: "Job",
        fields: "spec.completionMode spec.podFailurePolicy spec.backoffLimitPerIndex spec.managedBy spec.successPolicy",
        ..IMMUTABLE
    },
    Rule { kinds: "Job", fields: "spec.completions", applies: |old, _| old["spec"]["completionMode"] != "Indexed", ..IMMUTABLE },
    Rule { kinds: "Job", fields: "spec.template", applies: |old, _| old["spec"]["suspend"] != true, ..IMMUTABLE },
    Rule {
        kinds: "Job", fields: "spec.template",
        except: "metadata.labels metadata.annotations spec.affinity.nodeAffinity spec.nodeSelector spec.tolerations \
                 spec.schedulingGates",
        ..IMMUTABLE
    },
    Rule {
        kinds: "Service", fields: "spec.clusterIP",
        applies: |_, new| new["spec"]["type"] != "ExternalName" && new["spec"]["clusterIP"].is_string(),
        message: "spec.clusterIPs[0]: Invalid value: [{value}]: may not change once set",
        ..IMMUTABLE
    },
    Rule { applies: |old, _| old["status"]["phase"] != "Bound", ..CLAIM },
    Rule { except: "resources.requests volumeAttributesClassName", ..CLAIM },
    Rule {
        kinds: "PersistentVolume", fields: "spec",
        except: "accessModes capacity claimRef mountOptions nodeAffinity persistentVolumeReclaimPolicy storageClassName \
                 volumeAttributesClassName volumeMode",
        message: "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation",
        ..IMMUTABLE
    },
    Rule {
        kinds: "PersistentVolume", fields: "spec.volumeMode",
        message: "volumeMode: Invalid value: {value}: field is immutable",
        ..IMMUTABLE
    },
    Rule {
        kinds: "PersistentVolume", fields: "spec.nodeAffinity",
        message: "nodeAffinity: Invalid value: {value}: field is immutable, except for updating from beta label to GA",
        ..IMMUTABLE
    },
    Rule {
        kinds: "StorageClass", fields: "parameters provisioner reclaimPolicy",
        message: "{field}: Forbidden: updates to {field} are forbidden.",
        ..IMMUTABLE
    },
    Rule { kinds: "StorageClass", fields: "volumeBindingMode", ..IMMUTABLE },
    Rule { kinds: "Secret", fields: "type", ..IMMUTABLE },
    Rule {
        kinds: "ConfigMap Secret", fields: "immutable data binaryData",
        applies: |old, _| old["immutable"] == true,
        message: "{field}: Forbidden: field is immutable when `immutable` is set",
        ..IMMUTABLE
    },
    Rule {
        kinds: "ClusterRoleBinding RoleBinding", fields: "roleRef",
        message: "roleRef: Invalid value: {value}: cannot change roleRef",
        ..IMMUTABLE
    },
    Rule {
        kinds: "Node", fields: "spec.podCIDR spec.podCIDRs",
        message: "spec.podCIDRs: Forbidden: node updates may not change podCIDR except from \"\" to valid",
        ..IMMUTABLE
    },
    Rule {
        kinds: "Node", fields: "spec.providerID",
        message: "{field}: Forbidden: node updates may not change providerID except from \"\" to valid",
        ..IMMUTABLE
    },
];

/// The fields that can be set if they are absent: the API server allows that, or else requires them, so that a scenario
/// has merely left them out.
const SETTABLE_FIELDS: &str = "provisioner roleRef spec.clusterIP spec.containers spec.nodeAffinity spec.podCIDR \
    spec.podCIDRs spec.providerID spec.selector spec.storageClassName spec.template spec.volumeName";

/// The API server's defaults for immutable fields, as JSON. A manifest that is not whole lacks them.
const DEFAULTS: [(&str, &str); 12] = [
    ("reclaimPolicy", "\"Delete\""),
    ("spec.completionMode", "\"NonIndexed\""),
    ("spec.completions", "1"),
    ("spec.containers.ports.protocol", "\"TCP\""),
    ("spec.dnsPolicy", "\"ClusterFirst\""),
    ("spec.podManagementPolicy", "\"OrderedReady\""),
    ("spec.restartPolicy", "\"Always\""),
    ("spec.serviceAccountName", "\"default\""),
    ("spec.terminationGracePeriodSeconds", "30"),
    ("spec.volumeMode", "\"Filesystem\""),
    ("type", "\"Opaque\""),
    ("volumeBindingMode", "\"Immediate\""),
];

/// Whether a change only adds or removes a default value.
pub(super) fn is_default(change: &Change<'_>) -> bool {
    let value = if change.old.is_null() {
        change.new
    } else {
        change.old
    };
    (change.old.is_null() || change.new.is_null()) && DEFAULTS.contains(&(&change.path, &value.to_string()))
}

/// The API server's error for the first immutable field among `changes`, which lead from `old` to `new`.
pub(super) fn check(old: &Value, new: &Value, changes: &[&Change<'_>]) -> Result<(), String> {
    let is_allowed = |change: &Change<'_>| {
        let mut settable_fields = SETTABLE_FIELDS.split(' ');
        is_default(change) || settable_fields.any(|field| change.is_in(field) && at(old, field).is_null())
    };
    for (rule, field) in rules_for(old).filter(|(rule, _)| (rule.applies)(old, new)) {
        let is_excepted = |change: &Change<'_>| {
            rule.except
                .split_whitespace()
                .any(|part| change.is_in(&format!("{field}.{part}")))
        };
        if (changes.iter()).any(|change| change.is_in(field) && !is_excepted(change) && !is_allowed(change)) {
            return Err(rule
                .message
                .replace("{field}", field)
                .replace("{value}", &at(new, field).to_string()));
        }
    }
    Ok(())
}

/// Adds the immutable fields that the body of an `update` leaves out, as the body in a scenario may.
pub(super) fn keep_omitted(old: &Value, new: &mut Value) {
    for (rule, field) in rules_for(old).filter(|(rule, _)| (rule.applies)(old, old)) {
        let parts = keys(at(old, field), &Value::Null)
            .into_iter()
            .filter(|_| field == "spec");
        let parts = parts.filter(|part| rule.except.split_whitespace().all(|excepted| excepted != *part));
        for path in [field.to_owned()]
            .into_iter()
            .chain(parts.map(|part| format!("spec.{part}")))
        {
            if at(new, &path).is_null() {
                copy(old, new, &path);
            }
        }
    }
}

/// Each rule for the manifest's kind, with each of its fields.
fn rules_for(manifest: &Value) -> impl Iterator<Item = (&'static Rule, &'static str)> {
    let rules = RULES
        .iter()
        .filter(|rule| rule.kinds.split(' ').any(|kind| manifest["kind"] == kind));
    rules.flat_map(|rule| rule.fields.split(' ').map(move |field| (rule, field)))
}

fn container_count(pod: &Value) -> usize {
    items(&pod["spec"]["containers"]).len() + items(&pod["spec"]["initContainers"]).len()
}

/// Upstream: `validateOnlyAddedTolerations`.
fn keeps_tolerations(old: &Value, new: &Value) -> bool {
    let identity = |toleration: &Value| {
        let text = |key| {
            toleration[key]
                .as_str()
                .filter(|text| *text != "Equal")
                .unwrap_or_default()
        };
        ["key", "operator", "value", "effect"].map(|key| text(key).to_owned())
    };
    let kept = Vec::from_iter(items(&new["spec"]["tolerations"]).iter().map(identity));
    (items(&old["spec"]["tolerations"]).iter()).all(|toleration| kept.contains(&identity(toleration)))
}
