//! The defaults that the API server applies to a pod template (DF-1 … DF-23).

use super::decode::json_field_type;
use super::image::default_pull_policy;
use super::schema::{self, type_at};
use super::{Value, ValueMap};

const CONTAINER_LISTS: [&str; 3] = ["containers", "initContainers", "ephemeralContainers"];

/// Sets the defaults of the version `1.minor` in a decoded template.
pub(super) fn set_defaults(template: &mut Value, minor: u32) {
    let Value::Map(root) = template else { return };
    let spec = root.map_mut("spec");
    set_default_text(spec, "dnsPolicy", "ClusterFirst");
    set_default_text(spec, "restartPolicy", "Always");
    set_default_text(spec, "schedulerName", "default-scheduler");
    set_default(spec, "securityContext", Value::Map(ValueMap::default()));
    set_default(spec, "terminationGracePeriodSeconds", Value::Int(30));
    // DF-22: before 1.28, `hostPort` defaults to `containerPort` if the pod uses the host network.
    let sets_host_ports = minor < 28 && spec.get("hostNetwork") == Some(&Value::Bool(true));
    for list in CONTAINER_LISTS {
        let sets_host_ports = sets_host_ports && list != "ephemeralContainers";
        update_elements(spec, list, |container| {
            set_container_defaults(container, sets_host_ports)
        });
    }
    let sources = volume_sources(minor);
    update_elements(spec, "volumes", |volume| {
        set_volume_defaults(volume, &sources, minor)
    });
}

fn set_container_defaults(container: &mut ValueMap, sets_host_ports: bool) {
    let image = container
        .get("image")
        .and_then(Value::as_text)
        .unwrap_or_default();
    let policy = default_pull_policy(image);
    set_default_text(container, "imagePullPolicy", policy);
    set_default_text(container, "terminationMessagePath", "/dev/termination-log");
    set_default_text(container, "terminationMessagePolicy", "File");
    update_elements(container, "ports", |port| {
        set_default_text(port, "protocol", "TCP");
        if sets_host_ports && let Some(container_port) = port.get("containerPort").cloned() {
            set_default(port, "hostPort", container_port);
        }
    });
    for name in ["livenessProbe", "readinessProbe", "startupProbe"] {
        update_if_present(container, name, set_probe_defaults);
    }
    update_if_present(container, "lifecycle", |lifecycle| {
        for hook in ["postStart", "preStop"] {
            update_if_present(lifecycle, hook, |hook| {
                update_if_present(hook, "httpGet", set_http_get_defaults)
            });
        }
    });
    update_elements(container, "env", |variable| {
        update_if_present(variable, "valueFrom", |source| {
            update_if_present(source, "fieldRef", |field| {
                set_default_text(field, "apiVersion", "v1")
            });
            update_if_present(source, "resourceFieldRef", set_default_divisor);
            update_if_present(source, "fileKeyRef", |key| {
                set_default(key, "optional", Value::Bool(false))
            });
        });
    });
}

fn set_probe_defaults(probe: &mut ValueMap) {
    for (name, value) in [
        ("timeoutSeconds", 1),
        ("periodSeconds", 10),
        ("successThreshold", 1),
        ("failureThreshold", 3),
    ] {
        set_default(probe, name, Value::Int(value));
    }
    update_if_present(probe, "httpGet", set_http_get_defaults);
    update_if_present(probe, "grpc", |grpc| {
        set_default(grpc, "service", Value::text(""))
    });
}

fn set_http_get_defaults(action: &mut ValueMap) {
    set_default_text(action, "path", "/");
    set_default_text(action, "scheme", "HTTP");
}

/// Returns the JSON names of the fields of `VolumeSource`.
fn volume_sources(minor: u32) -> alloc::vec::Vec<&'static str> {
    ["volumes"]
        .iter()
        .filter_map(|name| {
            let spec = json_field_type(type_at(schema::ROOT), "spec", minor)?;
            let schema::Kind::Slice(volume) = json_field_type(spec, name, minor)?.kind else {
                return None;
            };
            schema::fields(type_at(volume), minor).find(|field| field.is_inline())
        })
        // `source.of` is the index of the field's type, `VolumeSource`.
        .flat_map(|source| schema::fields(type_at(source.of), minor))
        .map(|field| field.json)
        .collect()
}

fn set_volume_defaults(volume: &mut ValueMap, sources: &[&str], minor: u32) {
    // DF-13: a volume without a source is an `emptyDir`.
    if !sources.iter().any(|source| volume.get(source).is_some()) {
        volume.set("emptyDir", Value::Map(ValueMap::default()));
    }
    const DEFAULT_MODE: Value = Value::Int(0o644);
    for name in ["secret", "configMap"] {
        update_if_present(volume, name, |source| {
            set_default(source, "defaultMode", DEFAULT_MODE)
        });
    }
    update_if_present(volume, "downwardAPI", |source| {
        set_default(source, "defaultMode", DEFAULT_MODE);
        update_elements(source, "items", set_downward_api_item_defaults);
    });
    update_if_present(volume, "projected", |source| {
        set_default(source, "defaultMode", DEFAULT_MODE);
        update_elements(source, "sources", |source| {
            update_if_present(source, "downwardAPI", |source| {
                update_elements(source, "items", set_downward_api_item_defaults)
            });
            update_if_present(source, "serviceAccountToken", |token| {
                set_default(token, "expirationSeconds", Value::Int(3_600));
            });
        });
    });
    update_if_present(volume, "hostPath", |source| {
        set_default(source, "type", Value::text(""))
    });
    update_if_present(volume, "iscsi", |source| {
        set_default_text(source, "iscsiInterface", "default")
    });
    update_if_present(volume, "rbd", |source| {
        set_default_text(source, "pool", "rbd");
        set_default_text(source, "user", "admin");
        set_default_text(source, "keyring", "/etc/ceph/keyring");
    });
    update_if_present(volume, "azureDisk", |source| {
        set_default_text(source, "cachingMode", "ReadWrite");
        set_default_text(source, "kind", "Shared");
        set_default_text(source, "fsType", "ext4");
        set_default(source, "readOnly", Value::Bool(false));
    });
    update_if_present(volume, "scaleIO", |source| {
        set_default_text(source, "storageMode", "ThinProvisioned");
        set_default_text(source, "fsType", "xfs");
    });
    update_if_present(volume, "ephemeral", |source| {
        update_if_present(source, "volumeClaimTemplate", |template| {
            set_default_text(template.map_mut("spec"), "volumeMode", "Filesystem");
        });
    });
    // DF-20: before 1.35 the feature gate is off, and the volume is dropped.
    if minor >= 35 {
        update_if_present(volume, "image", |source| {
            let reference = source.get("reference").and_then(Value::as_text);
            let policy = default_pull_policy(reference.unwrap_or_default());
            set_default_text(source, "pullPolicy", policy);
        });
    }
}

fn set_downward_api_item_defaults(item: &mut ValueMap) {
    update_if_present(item, "fieldRef", |field| {
        set_default_text(field, "apiVersion", "v1")
    });
    update_if_present(item, "resourceFieldRef", set_default_divisor);
}

/// DF-11: a missing divisor is stored as `0`, which go-spew prints differently from an unset quantity, so the hash
/// differs.
fn set_default_divisor(field: &mut ValueMap) {
    set_default_text(field, "divisor", "0");
}

fn set_default_text(map: &mut ValueMap, name: &str, value: &str) {
    set_default(map, name, Value::text(value));
}

/// Sets a field if it is absent. Decoding omits zero values, so those count as absent.
fn set_default(map: &mut ValueMap, name: &str, value: Value) {
    if map.get(name).is_none() {
        map.set(name, value);
    }
}

/// Calls `change` on the field `name` if it is a map.
fn update_if_present(map: &mut ValueMap, name: &str, change: impl FnOnce(&mut ValueMap)) {
    if let Some(Value::Map(map)) = map.get_mut(name) {
        change(map);
    }
}

/// Calls `change` on each map in the list `name`.
fn update_elements(map: &mut ValueMap, name: &str, mut change: impl FnMut(&mut ValueMap)) {
    if let Some(Value::List(elements)) = map.get_mut(name) {
        for element in elements {
            if let Value::Map(map) = element {
                change(map);
            }
        }
    }
}
