//! Fields that the API server drops on create because their feature gate is off by default (DF-27).

use super::field_path::{PathSegment, append_segment};
use super::{Value, ValueMap};
use alloc::string::String;
use alloc::vec::Vec;

/// Whether this crate's processing of manifests was checked against recorded responses of a real API server of
/// `1.minor`.
pub(super) fn has_recordings(minor: u32) -> bool {
    matches!(minor, 29 | 30 | 32..=37)
}

/// Field patterns, with the minor versions in which their gate is off. `[]` matches every list element, `*` matches the
/// three container lists, `probe` matches the three probes, and `hook` matches the two lifecycle hooks.
const DROPPED_FIELDS: &[(&str, core::ops::RangeInclusive<u32>)] = &[
    ("spec.hostUsers", 29..=32),
    ("spec.securityContext.supplementalGroupsPolicy", 31..=32),
    ("spec.securityContext.seLinuxChangePolicy", 32..=32),
    ("spec.resources", 32..=33),
    (
        "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[].matchLabelKeys",
        29..=30,
    ),
    (
        "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[].mismatchLabelKeys",
        29..=30,
    ),
    (
        "spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[].podAffinityTerm.matchLabelKeys",
        29..=30,
    ),
    (
        "spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[].podAffinityTerm.mismatchLabelKeys",
        29..=30,
    ),
    (
        "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[].matchLabelKeys",
        29..=30,
    ),
    (
        "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[].mismatchLabelKeys",
        29..=30,
    ),
    (
        "spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[].podAffinityTerm.matchLabelKeys",
        29..=30,
    ),
    (
        "spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[].podAffinityTerm.mismatchLabelKeys",
        29..=30,
    ),
    ("spec.resourceClaims", 29..=33),
    ("spec.*[].resources.claims", 29..=33),
    ("spec.volumes[].projected.sources[].clusterTrustBundle", 29..=36),
    ("spec.volumes[].projected.sources[].podCertificate", 34..=36),
    ("spec.volumes[].secret.defaultUser", 37..=37),
    ("spec.volumes[].secret.items[].user", 37..=37),
    ("spec.volumes[].configMap.defaultUser", 37..=37),
    ("spec.volumes[].configMap.items[].user", 37..=37),
    ("spec.volumes[].downwardAPI.defaultUser", 37..=37),
    ("spec.volumes[].downwardAPI.items[].user", 37..=37),
    ("spec.volumes[].projected.defaultUser", 37..=37),
    ("spec.volumes[].projected.sources[].secret.items[].user", 37..=37),
    (
        "spec.volumes[].projected.sources[].configMap.items[].user",
        37..=37,
    ),
    (
        "spec.volumes[].projected.sources[].downwardAPI.items[].user",
        37..=37,
    ),
    (
        "spec.volumes[].projected.sources[].serviceAccountToken.user",
        37..=37,
    ),
    (
        "spec.volumes[].projected.sources[].clusterTrustBundle.user",
        37..=37,
    ),
    ("spec.volumes[].projected.sources[].podCertificate.user", 37..=37),
    ("spec.workloadRef", 35..=35),
    ("spec.schedulingGroup", 36..=38),
    ("spec.*[].probe.grpc.mode", 37..=37),
    ("spec.*[].probe.httpGet.protocol", 37..=37),
    ("spec.*[].lifecycle.hook.httpGet.protocol", 37..=37),
    ("spec.evictionResponders", 37..=38),
    ("spec.*[].resizePolicy", 29..=32),
    ("spec.*[].restartPolicyRules", 34..=34),
    ("spec.containers[].restartPolicy", 34..=34),
    ("spec.*[].volumeMounts[].recursiveReadOnly", 30..=30),
    ("spec.*[].volumeMounts[].bindMountOptions", 37..=38),
    ("spec.volumes[].emptyDir.mode", 37..=37),
    ("spec.hostnameOverride", 34..=34),
    ("spec.*[].env[].valueFrom.fileKeyRef", 34..=34),
    ("spec.*[].lifecycle.hook.sleep", 29..=29),
    ("spec.*[].hostCgroupNamespace", 38..=38),
    ("spec.*[].securityContext.cgroupOptions", 38..=38),
];

/// Versions in which any `procMount` is reset to `Default`.
const PROC_MOUNT_RESET: core::ops::RangeInclusive<u32> = 29..=32;
/// Versions in which `lifecycle.stopSignal` is dropped.
const STOP_SIGNAL_DROPPED: core::ops::RangeInclusive<u32> = 33..=37;
/// Versions in which `podNetwork: Default` is dropped. Validation rejects any other value.
const DEFAULT_POD_NETWORK_DROPPED: core::ops::RangeInclusive<u32> = 38..=38;
/// Versions in which image volumes are dropped, along with their mounts (DF-20).
const IMAGE_VOLUMES_DROPPED: core::ops::RangeInclusive<u32> = 31..=34;

const CONTAINER_LISTS: [&str; 3] = ["containers", "initContainers", "ephemeralContainers"];
const PROBES: [&str; 3] = ["livenessProbe", "readinessProbe", "startupProbe"];
const HOOKS: [&str; 2] = ["postStart", "preStop"];

/// Drops the fields that the API server of `1.minor` drops on create. Returns the paths of the changed fields.
pub(super) fn drop_gated_fields(template: &mut Value, minor: u32) -> Vec<String> {
    let mut changed_paths = Vec::new();
    for (pattern, minors) in DROPPED_FIELDS {
        if minors.contains(&minor) {
            let mut drop_field = |map: &mut ValueMap, name: &str| map.remove(name).is_some();
            walk(
                template,
                pattern,
                &mut String::new(),
                &mut drop_field,
                &mut changed_paths,
            );
        }
    }
    if PROC_MOUNT_RESET.contains(&minor) {
        let mut reset = |map: &mut ValueMap, name: &str| {
            let proc_mount = map.get_mut(name);
            let needs_reset = proc_mount
                .as_deref()
                .is_some_and(|value| value.as_text() != Some("Default"));
            if needs_reset && let Some(value) = proc_mount {
                *value = Value::text("Default");
            }
            needs_reset
        };
        let pattern = "spec.*[].securityContext.procMount";
        walk(
            template,
            pattern,
            &mut String::new(),
            &mut reset,
            &mut changed_paths,
        );
    }
    if STOP_SIGNAL_DROPPED.contains(&minor) {
        // A lifecycle with only `stopSignal` becomes nil. A lifecycle that was already empty is kept.
        let mut drop_stop_signal = |map: &mut ValueMap, name: &str| {
            let Some(Value::Map(lifecycle)) = map.get_mut(name) else {
                return false;
            };
            let had_stop_signal = lifecycle.remove("stopSignal").is_some();
            if had_stop_signal && lifecycle.is_empty() {
                map.remove(name);
            }
            had_stop_signal
        };
        let mut lifecycle_paths = Vec::new();
        let pattern = "spec.*[].lifecycle";
        walk(
            template,
            pattern,
            &mut String::new(),
            &mut drop_stop_signal,
            &mut lifecycle_paths,
        );
        changed_paths.extend(lifecycle_paths.into_iter().map(|path| path + ".stopSignal"));
    }
    if DEFAULT_POD_NETWORK_DROPPED.contains(&minor) {
        let mut drop_default_network = |map: &mut ValueMap, name: &str| {
            map.get(name).and_then(Value::as_text) == Some("Default") && map.remove(name).is_some()
        };
        walk(
            template,
            "spec.podNetwork",
            &mut String::new(),
            &mut drop_default_network,
            &mut changed_paths,
        );
    }
    if IMAGE_VOLUMES_DROPPED.contains(&minor) {
        drop_image_volumes(template, &mut changed_paths);
    }
    changed_paths
}

/// Calls `apply` with the parent map and name of each field that matches `pattern`. Adds the field's path to
/// `changed_paths` if `apply` returns true.
fn walk(
    value: &mut Value,
    pattern: &str,
    path: &mut String,
    apply: &mut dyn FnMut(&mut ValueMap, &str) -> bool,
    changed_paths: &mut Vec<String>,
) {
    let Value::Map(map) = value else { return };
    let (segment, rest) = match pattern.split_once('.') {
        Some((segment, rest)) => (segment, Some(rest)),
        None => (pattern, None),
    };
    let (name, is_list) = match segment.strip_suffix("[]") {
        Some(name) => (name, true),
        None => (segment, false),
    };
    let literal_name = [name];
    let names: &[&str] = match name {
        "*" => &CONTAINER_LISTS,
        "probe" => &PROBES,
        "hook" => &HOOKS,
        _ => &literal_name,
    };
    for name in names {
        let parent_path_len = path.len();
        append_segment(path, PathSegment::Field(name));
        match rest {
            None => {
                if apply(map, name) {
                    changed_paths.push(path.clone());
                }
            }
            Some(rest) if is_list => {
                if let Some(Value::List(elements)) = map.get_mut(name) {
                    for (index, element) in elements.iter_mut().enumerate() {
                        let list_path_len = path.len();
                        append_segment(path, PathSegment::Index(index));
                        walk(element, rest, path, apply, changed_paths);
                        path.truncate(list_path_len);
                    }
                }
            }
            Some(rest) => {
                if let Some(value) = map.get_mut(name) {
                    walk(value, rest, path, apply, changed_paths);
                }
            }
        }
        path.truncate(parent_path_len);
    }
}

fn drop_image_volumes(template: &mut Value, changed_paths: &mut Vec<String>) {
    let Some(Value::Map(spec)) = template.get_mut("spec") else {
        return;
    };
    let mut dropped_names: Vec<Value> = Vec::new();
    if let Some(Value::List(volumes)) = spec.get_mut("volumes") {
        let mut index = 0;
        volumes.retain(|volume| {
            let should_drop = volume.get("image").is_some();
            if should_drop {
                changed_paths.push(alloc::format!("spec.volumes[{index}]"));
                dropped_names.push(volume.get("name").cloned().unwrap_or_default());
            }
            index += 1;
            !should_drop
        });
    }
    if dropped_names.is_empty() {
        return;
    }
    for list in CONTAINER_LISTS {
        let Some(Value::List(containers)) = spec.get_mut(list) else {
            continue;
        };
        for (container_index, container) in containers.iter_mut().enumerate() {
            if let Some(Value::List(mounts)) = container.get_mut("volumeMounts") {
                let mut index = 0;
                mounts.retain(|mount| {
                    let should_drop = dropped_names.contains(&mount.get("name").cloned().unwrap_or_default());
                    if should_drop {
                        changed_paths.push(alloc::format!(
                            "spec.{list}[{container_index}].volumeMounts[{index}]"
                        ));
                    }
                    index += 1;
                    !should_drop
                });
            }
        }
    }
}
