//! Edits the zones of an applied cluster. A zone can have Nodes that the field `zones` provides, and listed ones.

use super::fields::{meta, remove_fields};
use super::start::DEFAULT_ZONE_COUNT;
use super::{EditableStart, MAX_NODES};
use kubeloupe_core::Set;
use kubeloupe_core::object::internal::merge_fields;
use kubeloupe_formats::error::imported::is_assumed;
use kubeloupe_formats::limits::Limit;
use kubeloupe_formats::scenario::zones::{self, Zone};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

/// In order of precedence (ZN-1).
const ZONE_LABELS: [&str; 2] = [
    "failure-domain.beta.kubernetes.io/zone",
    "topology.kubernetes.io/zone",
];

/// What each node of a zone offers to Pods.
#[derive(Clone, Copy)]
pub enum NodeSize {
    Cpus(u32),
    MemoryGib(u32),
}

impl EditableStart {
    /// Gives a cluster without Nodes the default zones, and moves its Pods there.
    pub fn add_default_zones(&mut self) {
        self.file["zones"] = DEFAULT_ZONE_COUNT.into();
        self.reschedule_pods(|_| true);
    }

    /// The zone gets as many nodes as the last one has.
    pub fn add_zone(&mut self, name: &str) {
        self.edit_provided(|zones| {
            let mut zone = Zone::new(name);
            zone.nodes = zones.last().map_or(zone.nodes, |last| last.nodes);
            zones.push(zone);
        });
        self.complete_assumed_nodes(name);
    }

    /// If the provided Nodes have assumed labels or resources, gives those to the zone's new Nodes too.
    fn complete_assumed_nodes(&mut self, zone: &str) -> Option<()> {
        let zones = self.provided();
        let own = zones.iter().find(|other| other.name == zone)?;
        let listed = |name: &str| {
            self.objects()
                .iter()
                .find(|object| is_node(object) && meta(object, "name") == name)
        };
        let model = [own]
            .into_iter()
            .chain(&zones)
            .find_map(|zone| listed(&node_name(&zone.name, 1)).filter(|node| is_assumed(node)))?;
        let names = (1..=own.nodes)
            .map(|number| node_name(zone, number))
            .filter(|name| listed(name).is_none());
        let nodes = Vec::from_iter(names.map(|name| {
            let mut node = node_like(model, &name);
            node["metadata"]["annotations"] = model["metadata"]["annotations"].clone();
            for value in node["metadata"]["labels"]
                .as_object_mut()
                .into_iter()
                .flat_map(|labels| labels.values_mut())
            {
                if value == zone_of(model) {
                    *value = zone.into();
                }
            }
            node
        }));
        self.objects_mut().extend(nodes);
        Some(())
    }

    /// Adds nodes like the zone's others, or removes its last ones. A count of 0 removes the zone. The error is a
    /// message for the user.
    pub fn resize_zone(&mut self, zone: &str, count: u32, lang: Lang) -> Result<(), String> {
        let (all, count) = (self.nodes(), count as usize);
        let own = Vec::from_iter(
            all.iter()
                .filter(|node| node.zone == zone)
                .map(|node| &*node.name),
        );
        if count <= own.len() {
            return self.remove_nodes(&own[count..], lang);
        } else if count.saturating_add(all.len() - own.len()) > MAX_NODES as usize {
            return Err(tr!(lang, nodes_too_many_nodes, max = MAX_NODES));
        }
        let taken = Set::from_iter(all.iter().map(|node| &*node.name));
        let numbers = (1..)
            .filter(|&number| !taken.contains(&*node_name(zone, number)))
            .take(count - own.len());
        if let Some(index) = self.provided().iter().position(|other| other.name == zone) {
            self.edit_provided(|zones| zones[index].nodes = numbers.last().unwrap_or_default());
            self.complete_assumed_nodes(zone);
        } else if let Some(model) = self
            .objects()
            .iter()
            .rfind(|object| is_in_zone(object, zone))
            .cloned()
        {
            self.objects_mut()
                .extend(numbers.map(|number| node_like(&model, &node_name(zone, number))));
        }
        // Each heartbeat takes steps.
        self.file["maxSteps"] = Limit::Steps.default_value().into();
        Ok(())
    }

    /// Provided Nodes are numbered without gaps, so those among `names` must be the last ones of their zone.
    pub fn remove_nodes(&mut self, names: &[&str], lang: Lang) -> Result<(), String> {
        self.objects_mut()
            .retain(|object| !(is_node(object) && names.contains(&meta(object, "name"))));
        self.edit_provided(|zones| {
            for zone in zones {
                while zone.nodes > 0 && names.contains(&&*node_name(&zone.name, zone.nodes)) {
                    zone.nodes -= 1;
                }
            }
        });
        let remaining = self.nodes();
        if let Some(node) = remaining.iter().find(|node| names.contains(&&*node.name)) {
            return Err(tr!(lang, nodes_not_last, name = node.name));
        } else if remaining.is_empty() {
            return Err(tr!(lang, nodes_last_node).to_owned());
        }
        self.reschedule_pods(|node| names.contains(&node));
        Ok(())
    }

    pub fn set_node_size(&mut self, zone: &str, size: NodeSize) {
        match size {
            NodeSize::Cpus(count) => self.set_quantity(zone, "cpu", count.to_string()),
            NodeSize::MemoryGib(count) => self.set_quantity(zone, "memory", format!("{count}Gi")),
        }
    }

    /// `resource` is `cpu` or `memory`.
    fn set_quantity(&mut self, zone: &str, resource: &str, quantity: String) {
        let resources = json!({ resource: quantity });
        for node in self
            .objects_mut()
            .iter_mut()
            .filter(|object| is_in_zone(object, zone))
        {
            merge_fields(
                node,
                &json!({ "status": { "allocatable": resources, "capacity": resources } }),
            );
        }
        self.edit_provided(
            |zones| match (zones.iter_mut().find(|other| other.name == zone), resource) {
                (Some(zone), "cpu") => zone.cpu = quantity,
                (Some(zone), _) => zone.memory = quantity,
                (None, _) => {}
            },
        );
    }

    /// After the Nodes have been planned again, repeats the edits that had turned the `planned` ones into `edited`.
    pub(super) fn repeat_zone_edits(&mut self, planned: &EditableStart, edited: &EditableStart) {
        let [before, after] = [planned, edited].map(EditableStart::provided);
        let find = |zones: &[Zone], name: &str| zones.iter().find(|zone| zone.name == name).cloned();
        let is_resized = |zone: &&Zone| find(&before, &zone.name).is_none_or(|old| old.nodes != zone.nodes);
        let resized = Vec::from_iter(after.iter().filter(is_resized));

        let mut removed = planned.nodes();
        let kept = edited.nodes();
        let kept_names = Set::from_iter(kept.iter().map(|node| &*node.name));
        removed.retain(|node| !kept_names.contains(&*node.name));
        let mut removed_names = Set::from_iter(removed.iter().map(|node| node.name.clone()));
        let is_zone_removed = |zone: &str| {
            removed.iter().any(|node| node.zone == zone) && kept.iter().all(|node| node.zone != zone)
        };
        self.edit_provided(|zones| {
            for zone in zones
                .iter_mut()
                .filter(|zone| find(&before, &zone.name).is_some())
            {
                let count = find(&after, &zone.name).map_or(0, |edited| edited.nodes);
                if count == 0 || resized.iter().any(|other| other.name == zone.name) {
                    removed_names
                        .extend((count + 1..=zone.nodes).map(|number| node_name(&zone.name, number)));
                    zone.nodes = count;
                }
            }
            let added = resized.iter().filter(|zone| find(&before, &zone.name).is_none());
            for &zone in added {
                zones.retain(|other| other.name != zone.name);
                zones.push(zone.clone());
            }
        });
        self.objects_mut().retain(|object| {
            !(is_node(object)
                && is_assumed(object)
                && (removed_names.contains(meta(object, "name")) || is_zone_removed(zone_of(object))))
        });
        for zone in resized {
            self.complete_assumed_nodes(&zone.name);
        }
        for zone in after {
            let old = find(&before, &zone.name).unwrap_or_else(|| Zone::new(&zone.name));
            for (resource, old, new) in [("cpu", old.cpu, zone.cpu), ("memory", old.memory, zone.memory)] {
                if new != old {
                    self.set_quantity(&zone.name, resource, new);
                }
            }
        }
    }

    pub fn set_zonal_volumes(&mut self, is_on: bool) {
        self.file["nodes"]["zonalVolumes"] = is_on.into();
    }

    fn provided(&self) -> Vec<Zone> {
        zones::read(&self.file["zones"]).unwrap_or_default()
    }

    fn edit_provided(&mut self, change: impl FnOnce(&mut Vec<Zone>)) {
        let mut zones = self.provided();
        change(&mut zones);
        zones.retain(|zone| zone.nodes > 0);
        match zones.is_empty() {
            true => remove_fields(&mut self.file, "", &["zones"]),
            false => self.file["zones"] = zones::write(&zones),
        }
    }

    /// The listed Nodes in their order, and then the provided ones, each of which a listed one can replace.
    fn nodes(&self) -> Vec<ZonedNode> {
        let listed = self.objects().iter().filter(|object| is_node(object));
        let mut nodes = Vec::from_iter(listed.map(|node| ZonedNode {
            name: meta(node, "name").to_owned(),
            zone: zone_of(node).to_owned(),
        }));
        let mut provided = Vec::new();
        for zone in self.provided() {
            for name in (1..=zone.nodes).map(|number| node_name(&zone.name, number)) {
                let listed = nodes.extract_if(.., |node| node.name == name).next();
                provided.push(listed.unwrap_or(ZonedNode {
                    name,
                    zone: zone.name.clone(),
                }));
            }
        }
        nodes.extend(provided);
        nodes
    }

    /// Leaves the listed Pods of some nodes to the scheduler. A DaemonSet creates its own.
    fn reschedule_pods(&mut self, is_gone: impl Fn(&str) -> bool) {
        let (has_zones, mut has_moved) = (!self.file["zones"].is_null(), false);
        self.objects_mut().retain_mut(|object| {
            if object["kind"] != "Pod" || !object["spec"]["nodeName"].as_str().is_some_and(&is_gone) {
                return true;
            }
            has_moved = true;
            // A cluster with `zones` moves a Pod that has a phase by itself, and keeps its state.
            if !has_zones || object["status"]["phase"].is_null() {
                remove_fields(object, "/spec", &["nodeName"]);
                remove_fields(object, "", &["status"]);
            }
            object["metadata"]["ownerReferences"][0]["kind"] != "DaemonSet"
        });
        if has_moved {
            self.settle();
        }
    }
}

struct ZonedNode {
    name: String,
    zone: String,
}

fn is_node(object: &Value) -> bool {
    object["apiVersion"] == "v1" && object["kind"] == "Node"
}

fn is_in_zone(object: &Value, zone: &str) -> bool {
    is_node(object) && zone_of(object) == zone
}

fn zone_of(node: &Value) -> &str {
    ZONE_LABELS
        .iter()
        .find_map(|&key| node["metadata"]["labels"][key].as_str())
        .unwrap_or_default()
}

/// A label's value can be empty, and can have characters that a name cannot.
fn node_name(zone: &str, number: u32) -> String {
    let stem = if zone.is_empty() { "node" } else { zone };
    format!("{}-{number:02}", zones::node_stem(stem))
}

/// A healthy Node with the labels, the size and the custom taints of `model`.
fn node_like(model: &Value, name: &str) -> Value {
    let mut node = model.clone();
    node["metadata"] = json!({ "name": name, "uid": name, "labels": model["metadata"]["labels"].as_object().cloned().unwrap_or_default() });
    remove_fields(&mut node, "/metadata/labels", &["kubernetes.io/hostname"]);
    remove_fields(&mut node, "/spec", &["unschedulable"]);
    remove_fields(&mut node, "/status", &["conditions"]);
    if let Some(Value::Array(taints)) = node.pointer_mut("/spec/taints") {
        taints.retain(|taint| {
            !taint["key"]
                .as_str()
                .is_some_and(|key| key.starts_with("node.kubernetes.io/"))
        });
    }
    node
}
