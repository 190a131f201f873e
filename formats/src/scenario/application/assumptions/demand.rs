//! What workloads and volumes ask of the Nodes.

use crate::error::imported::{MAX_REPLICAS, object_name};
use crate::manifest::diff::items;
use crate::scenario::application::entry::pod_template;
use crate::scenario::application::namespaces::text;
use kubeloupe_core::controllers::internal::{matches_requirement, milli_value};
use kubeloupe_core::{Map, Set};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

/// What a node label describes.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Level {
    Host,
    Zone,
    Region,
    Pool,
}

impl Level {
    pub(super) fn of(key: &str) -> Self {
        // Storage drivers have keys of their own, such as `topology.ebs.csi.aws.com/zone`.
        let is_topology = key.starts_with("topology.") || key.starts_with("failure-domain.");
        match key {
            "kubernetes.io/hostname" | "metadata.name" => Level::Host,
            _ if is_topology && key.ends_with("/zone") => Level::Zone,
            _ if is_topology && key.ends_with("/region") => Level::Region,
            _ => Level::Pool,
        }
    }
}

/// `NodeSelectorRequirement`s that one Node must meet together.
#[derive(Clone, Default)]
pub(super) struct Term(pub(super) Vec<Value>);

impl Term {
    pub(super) fn of_labels(labels: &Value) -> Self {
        let labels = labels.as_object().into_iter().flatten();
        Term(
            labels
                .map(|(key, value)| json!({ "key": key, "operator": "In", "values": [value] }))
                .collect(),
        )
    }

    /// Adds a `NodeSelectorTerm` or a `TopologySelectorTerm`.
    fn and(mut self, term: &Value) -> Self {
        let lists = ["matchExpressions", "matchFields", "matchLabelExpressions"].map(|key| items(&term[key]));
        let requirements = self.0.iter().chain(lists.into_iter().flatten()).map(|requirement| {
            // A kubelet gives both spellings the same value.
            let key = match text(&requirement["key"]) {
                "beta.kubernetes.io/os" => "kubernetes.io/os",
                "beta.kubernetes.io/arch" => "kubernetes.io/arch",
                key => key,
            };
            json!({ "key": key, "operator": requirement["operator"].as_str().unwrap_or("In"), "values": requirement["values"] })
        });
        self.0 = requirements.collect();
        self
    }

    pub(super) fn at(&self, level: Level) -> impl Iterator<Item = &Value> {
        self.0
            .iter()
            .filter(move |requirement| Level::of(text(&requirement["key"])) == level)
    }

    pub(super) fn permits(&self, level: Level, value: &str) -> bool {
        self.at(level)
            .all(|requirement| matches_requirement(Some(value), requirement))
    }

    /// The permitted values that the term names.
    pub(super) fn named(&self, level: Level) -> impl Iterator<Item = &str> {
        let values = self
            .at(level)
            .flat_map(|requirement| items(&requirement["values"]))
            .map(text);
        values.filter(move |value| !value.is_empty() && self.permits(level, value))
    }
}

#[derive(Default)]
pub(super) struct Demand {
    pub(super) object: String,
    /// `None` stands for one on each Node.
    pub(super) pods: Option<u64>,
    /// At least what each Pod requests, in thousandths.
    pub(super) requests: BTreeMap<String, u64>,
    /// A Node must match one of them. There is at least one.
    pub(super) terms: Vec<Term>,
    pub(super) preferred: Vec<Term>,
    /// The labels that its required spread and affinity compare.
    pub(super) topology_keys: BTreeSet<String>,
    /// The least numbers of Nodes and of zones that its Pods need, because they exclude other Pods or must be spread.
    pub(super) nodes: u64,
    pub(super) zones: u64,
    /// Whether its Pods must share a Node with other Pods.
    pub(super) has_affinity: bool,
}

/// The number of Pods that an object runs at once. `None` for a DaemonSet.
pub(super) fn pod_count(object: &Value) -> Option<u64> {
    let spec = &object["spec"];
    let count = spec["replicas"]
        .as_u64()
        .or(spec["parallelism"].as_u64())
        .unwrap_or(1);
    (object["kind"] != "DaemonSet").then(|| pod_template(object).map_or(0, |_| count.min(MAX_REPLICAS)))
}

pub(super) fn demands(objects: &[Value]) -> Vec<Demand> {
    let workloads = objects.iter().filter_map(|object| {
        let template = pod_template(object)?;
        Some(Workload {
            labels: &template["metadata"]["labels"],
            host_ports: host_ports(&template["spec"]),
            pods: pod_count(object)?,
        })
    });
    let workloads = Vec::from_iter(workloads);
    let demands = objects.iter().filter_map(|object| {
        let mut demand = Demand { object: object_name(object), pods: pod_count(object), ..Demand::default() };
        let (base, terms) = match (pod_template(object), text(&object["kind"])) {
            (Some(template), _) => {
                let spec = &template["spec"];
                demand.add_pod_rules(template, &workloads);
                let mut base = Term::of_labels(&spec["nodeSelector"]);
                if !text(&spec["nodeName"]).is_empty() {
                    base.0.extend(Term::of_labels(&json!({ "metadata.name": spec["nodeName"] })).0);
                }
                (base, &spec["affinity"]["nodeAffinity"][REQUIRED]["nodeSelectorTerms"])
            }
            (None, "PersistentVolume") => {
                let labels = Term::of_labels(&object["metadata"]["labels"]);
                let places = labels.at(Level::Zone).chain(labels.at(Level::Region)).map(|label| {
                    // A volume that spans zones lists them in one label.
                    json!({ "key": label["key"], "values": Vec::from_iter(text(&label["values"][0]).split("__")) })
                });
                (Term(places.collect()), &object["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"])
            }
            (None, "StorageClass") => (Term::default(), &object["allowedTopologies"]),
            _ => return None,
        };
        demand.terms = items(terms).iter().map(|term| base.clone().and(term)).collect();
        if demand.terms.is_empty() {
            demand.terms.push(base.and(&Value::Null));
        }
        Some(demand)
    });
    demands.collect()
}

/// What other Pods can conflict with.
struct Workload<'m> {
    labels: &'m Value,
    host_ports: Set<u64>,
    pods: u64,
}

pub(super) fn containers(spec: &Value) -> impl Iterator<Item = &Value> {
    items(&spec["containers"])
        .iter()
        .chain(items(&spec["initContainers"]))
}

fn host_ports(spec: &Value) -> Set<u64> {
    let key = if spec["hostNetwork"] == true {
        "containerPort"
    } else {
        "hostPort"
    };
    let ports = containers(spec).flat_map(|container| items(&container["ports"]));
    ports
        .filter_map(|port| port[key].as_u64().filter(|&port| port > 0))
        .collect()
}

impl Demand {
    fn add_pod_rules(&mut self, template: &Value, workloads: &[Workload<'_>]) {
        let (spec, own_pods) = (&template["spec"], self.pods.unwrap_or(0));
        for resources in containers(spec).chain([spec]).map(|part| &part["resources"]) {
            // The limit applies where a request is absent.
            let stated = ["limits", "requests"]
                .into_iter()
                .filter_map(|key| resources[key].as_object());
            for (name, quantity) in Map::from_iter(stated.flatten()) {
                let amount = self.requests.entry(name.clone()).or_default();
                *amount = amount.saturating_add(milli_value(quantity).unwrap_or(0).max(0).unsigned_abs());
            }
        }
        self.requests.retain(|_, amount| *amount > 0);
        let affinity = &spec["affinity"];
        let preferences = items(&affinity["nodeAffinity"][PREFERRED]).iter();
        self.preferred = preferences
            .map(|entry| Term::default().and(&entry["preference"]))
            .collect();

        let count_pods = |conflicts: &dyn Fn(&Workload<'_>) -> bool| -> u64 {
            workloads
                .iter()
                .filter(|other| conflicts(other))
                .map(|other| other.pods)
                .sum()
        };
        let ports = host_ports(spec);
        if !ports.is_empty() {
            self.nodes = count_pods(&|other| !other.host_ports.is_disjoint(&ports));
        }
        for rule in items(&affinity["podAntiAffinity"][REQUIRED]) {
            let selector = Term::of_labels(&rule["labelSelector"]["matchLabels"]).and(&rule["labelSelector"]);
            let selects = |labels: &Value| {
                rule["labelSelector"].is_object()
                    && selector.0.iter().all(|requirement| {
                        matches_requirement(labels[text(&requirement["key"])].as_str(), requirement)
                    })
            };
            let is_exclusive = selects(&template["metadata"]["labels"]);
            match Level::of(text(&rule["topologyKey"])) {
                Level::Zone if is_exclusive => {
                    self.zones = self.zones.max(count_pods(&|other| selects(other.labels)))
                }
                Level::Host => {
                    self.nodes +=
                        count_pods(&|other| selects(other.labels)) + if is_exclusive { 0 } else { own_pods }
                }
                // Without the label, the rule would exclude no Node, so there is nothing to assume.
                _ => continue,
            }
            self.topology_keys.insert(text(&rule["topologyKey"]).into());
        }
        let spreads = items(&spec["topologySpreadConstraints"]).iter();
        let spreads = spreads.filter(|rule| rule["whenUnsatisfiable"] != "ScheduleAnyway");
        self.has_affinity = !affinity["podAffinity"][REQUIRED][0].is_null();
        for rule in spreads.chain(items(&affinity["podAffinity"][REQUIRED])) {
            let key = text(&rule["topologyKey"]);
            let count = if Level::of(key) == Level::Zone {
                &mut self.zones
            } else {
                &mut self.nodes
            };
            *count = rule["minDomains"].as_u64().unwrap_or(0).min(own_pods).max(*count);
            self.topology_keys.insert(key.into());
        }
        self.topology_keys.remove("");
    }
}
