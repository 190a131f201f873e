//! The addresses of Services and Pods, and the endpoints that follow from them. Nothing in the simulation depends on an
//! address, so each is derived from its object's UID.

use super::client::Client;
use super::columns::{Cell, comma_list, pairs_text, scalar_text};
use super::jsonpath::find;
use super::manifest::{array_items, is_whole, manifest};
use super::{pod_status, select, template};
use kubeloupe_core::controllers::internal::kinds::{POD, SERVICE};
use kubeloupe_core::object::{Facts, Name, Object};
use serde_json::{Value, json};

pub(super) const ENDPOINTS: (&str, &str) = ("", "Endpoints");
pub(super) const SLICE: (&str, &str) = ("discovery.k8s.io", "EndpointSlice");

fn address(client: &Client<'_>, network: &str, object: &Object) -> String {
    let hash = client.cluster().names.hash_of(object.meta.uid);
    format!("{network}.{}.{}", hash / 251 % 251, 2 + hash % 251)
}

pub(super) fn pod_address(client: &Client<'_>, pod: &Object) -> Option<String> {
    matches!(&pod.facts, Facts::Pod(facts) if facts.node != Name::EMPTY)
        .then(|| address(client, "10.244", pod))
}

fn set_default(field: &mut Value, value: impl Into<Value>) {
    if field.is_null() {
        *field = value.into();
    }
}

/// Adds what the API server gives a new Service.
pub(super) fn complete_service(client: &Client<'_>, service: &Object, spec: &mut Value) {
    // A drawn Service can lack a spec, and then has no defaults yet.
    set_default(&mut spec["type"], "ClusterIP");
    if spec["type"] != "ExternalName" {
        set_default(&mut spec["clusterIP"], address(client, "10.96", service));
        spec["clusterIPs"] = json!([spec["clusterIP"]]);
    }
    let has_node_ports = spec["type"] == "NodePort" || spec["type"] == "LoadBalancer";
    let first_node_port = 30_000 + client.cluster().names.hash_of(service.meta.uid) % 2_500;
    for (node_port, port) in (first_node_port..).zip(
        spec["ports"]
            .as_array_mut()
            .into_iter()
            .flatten()
            .filter(|port| port.is_object()),
    ) {
        set_default(&mut port["nodePort"], has_node_ports.then_some(node_port));
    }
}

/// The content of an Endpoints or EndpointSlice object. `None` unless its Service is whole and has a selector.
pub(super) fn content(client: &Client<'_>, object: &Object) -> Option<Value> {
    let (world, is_slice) = (client.context.world, client.group_kind(object.kind) == SLICE);
    let service = match is_slice {
        true => template::controller(client, object, SERVICE)?,
        false => select::find(
            world,
            client.cluster().kind_named(SERVICE)?,
            client.text(object.meta.namespace),
            client.text(object.meta.name),
        )?,
    };
    let spec = &is_whole(client, service).then(|| manifest(client, service))?["spec"];
    let selector = spec["selector"].as_object()?;
    let (mut endpoints, mut ports) = (Vec::new(), Vec::new());
    for pod in world.api().of_kind(client.cluster().kind_named(POD)?) {
        let has_label = |(key, value): (&String, &Value)| {
            pod.meta
                .labels
                .iter()
                .any(|label| client.text(label.0) == key && value == client.text(label.1))
        };
        if let (Facts::Pod(facts), Some(ip)) = (&pod.facts, pod_address(client, pod))
            && pod.meta.namespace == service.meta.namespace
            && !facts.phase.is_finished()
            && (is_slice || !pod.meta.is_deleting())
            && selector.iter().all(has_label)
        {
            if endpoints.is_empty() {
                ports = target_ports(spec, &manifest(client, pod));
            }
            let is_ready = spec["publishNotReadyAddresses"] == true
                || !pod.meta.is_deleting() && pod_status::counts_as_ready(client, pod, facts);
            let target = json!({ "kind": "Pod", "name": client.text(pod.meta.name), "namespace": client.text(pod.meta.namespace) });
            let endpoint = match is_slice {
                true => {
                    json!({ "addresses": [ip], "conditions": { "ready": is_ready, "terminating": pod.meta.is_deleting() }, "targetRef": target })
                }
                false => json!({ "ip": ip, "targetRef": target }),
            };
            endpoints.push((is_ready || is_slice, endpoint));
        }
    }
    let [listed, unready] = [true, false].map(|wanted| {
        Value::from_iter(
            endpoints
                .iter()
                .filter(|one| one.0 == wanted)
                .map(|one| one.1.clone()),
        )
    });
    Some(match is_slice {
        true => json!({ "addressType": "IPv4", "endpoints": listed, "ports": ports }),
        false if endpoints.is_empty() || ports.is_empty() && spec["ports"].is_array() => json!({}),
        false => {
            json!({ "subsets": [{ "addresses": listed, "notReadyAddresses": unready, "ports": ports }] })
        }
    })
}

/// The ports of a Pod that a Service leads to. A name that the Pod lacks leads nowhere.
fn target_ports(spec: &Value, pod: &Value) -> Vec<Value> {
    let declared = find(pod, ".spec.containers[*].ports[*]");
    let ports = array_items(&spec["ports"]).iter().filter_map(|port| {
        let number = match &port["targetPort"] {
            name @ Value::String(_) => {
                &declared.iter().find(|found| found["name"] == *name)?["containerPort"]
            }
            number => number,
        };
        Some(json!({ "name": port["name"], "port": number, "protocol": port["protocol"] }))
    });
    ports.collect()
}

fn texts(value: &Value, path: &str) -> Vec<String> {
    find(value, path).into_iter().filter_map(scalar_text).collect()
}

fn shortened(items: Vec<String>, if_empty: &str) -> Option<String> {
    Some(match items.len() {
        0 => if_empty.to_owned(),
        1..=3 => items.join(","),
        count => format!("{} + {} more...", items[..3].join(","), count - 3),
    })
}

pub(super) fn service_cells(spec: &Value, age: Cell<'static>, wide: bool) -> Vec<Cell<'static>> {
    let external = match spec["type"].as_str() {
        Some("ExternalName") => comma_list(scalar_text(&spec["externalName"])),
        Some("LoadBalancer") if spec["externalIPs"].is_null() => "<pending>".into(),
        _ => comma_list(texts(spec, ".externalIPs[*]")),
    };
    let ports = array_items(&spec["ports"]).iter().map(|port| {
        let node_port = port["nodePort"].as_i64().map(|number| format!(":{number}"));
        format!(
            "{}{}/{}",
            port["port"].as_i64().unwrap_or(0),
            node_port.unwrap_or_default(),
            port["protocol"].as_str().unwrap_or("TCP")
        )
    });
    vec![
        ("TYPE", scalar_text(&spec["type"])),
        ("CLUSTER-IP", Some(comma_list(texts(spec, ".clusterIP")))),
        ("EXTERNAL-IP", Some(external)),
        ("PORT(S)", Some(comma_list(ports))),
        age,
        ("SELECTOR", wide.then(|| pairs_text(&spec["selector"]))),
    ]
}

pub(super) fn endpoints_cells(endpoints: &Value, age: Cell<'static>) -> Vec<Cell<'static>> {
    let (mut addresses, ports) = (
        texts(endpoints, ".subsets[*].addresses[*].ip"),
        texts(endpoints, ".subsets[0].ports[*].port"),
    );
    if !ports.is_empty() {
        addresses = ports
            .iter()
            .flat_map(|port| addresses.iter().map(move |ip| format!("{ip}:{port}")))
            .collect();
    }
    vec![
        (
            "ENDPOINTS",
            shortened(
                addresses,
                if endpoints["subsets"].is_null() {
                    "<none>"
                } else {
                    ""
                },
            ),
        ),
        age,
    ]
}

pub(super) fn slice_cells(slice: &Value, age: Cell<'static>) -> Vec<Cell<'static>> {
    vec![
        ("ADDRESSTYPE", scalar_text(&slice["addressType"])),
        ("PORTS", shortened(texts(slice, ".ports[*].port"), "<unset>")),
        (
            "ENDPOINTS",
            shortened(texts(slice, ".endpoints[*].addresses[*]"), "<unset>"),
        ),
        age,
    ]
}
