//! Applies the input steps of the node lifecycle recordings.

use super::compare::{parse_micros, require_str};
use super::lifecycle::Replay;
use super::model_cluster::parse_taint;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::object::{
    ConditionStatus, Facts, LeaseFacts, List, Name, NodeCondition, NodeFacts, ObjectKey, PodCondition,
    PodDetail, PodFacts, PodPhase, Time,
};
use serde_json::Value;
use std::sync::Arc;

impl Replay<'_> {
    pub(super) fn apply_input(&mut self, input: &Value) -> Result<(), String> {
        match require_str(&input["in"], "in")? {
            "node-add" => {
                for node in input["add"].as_array().into_iter().flatten() {
                    self.add_node(node)?;
                }
            }
            "node-delete" => {
                for name in node_names(input) {
                    let key = self.node_key(name);
                    self.model.remove(key);
                }
            }
            "labels" => {
                let labels = self.parse_labels(&input["labels"]);
                let (key, now) = (
                    self.node_key(require_str(&input["node"], "node")?),
                    self.model.now,
                );
                self.model
                    .create_or_update(key, Name::EMPTY, now, |node| node.meta.labels = labels);
            }
            "unschedulable" => {
                let unschedulable = input["value"] == true;
                self.change_node(require_str(&input["node"], "node")?, |facts| {
                    facts.unschedulable = unschedulable
                });
            }
            "taints" => {
                let taints: Vec<_> = input["taints"]
                    .as_array()
                    .into_iter()
                    .flatten()
                    .map(|taint| match taint {
                        Value::Array(row) => (
                            row[0].as_str().unwrap_or_default().to_owned(),
                            parse_micros(&row[1]).ok(),
                        ),
                        taint => (taint.as_str().unwrap_or_default().to_owned(), None),
                    })
                    .collect();
                let taints: List<_> = taints
                    .iter()
                    .map(|(taint, time_added)| parse_taint(&mut self.model, taint, *time_added))
                    .collect();
                self.change_node(require_str(&input["node"], "node")?, |facts| {
                    facts.taints = taints
                });
            }
            "heartbeat" => {
                let ready = ConditionStatus::parse(input["ready"].as_str().unwrap_or("True"));
                for name in node_names(input) {
                    self.send_heartbeat(name, ready);
                }
            }
            "conditions" => {
                let conditions = self.parse_conditions(&input["cond"])?;
                self.change_node(require_str(&input["node"], "node")?, |facts| {
                    facts.conditions = conditions
                });
            }
            "renew" => {
                let now = self.model.now;
                for name in node_names(input) {
                    self.write_lease(name, |_| Some(now));
                }
            }
            // Update the Leases without renewing them.
            "lease-touch" => {
                let clear_renew_time = input["clearRenewTime"] == true;
                for name in node_names(input) {
                    self.write_lease(name, |renew_time| renew_time.filter(|_| !clear_renew_time));
                }
            }
            "lease-delete" => {
                for name in node_names(input) {
                    let name = self.model.intern(name);
                    let key = self.model.lease_key(name);
                    self.model.remove(key);
                    self.collect_lease_events();
                }
            }
            "pod-add" => self.add_pod(input)?,
            "pod-bind" => {
                let node = self.model.intern(require_str(&input["node"], "node")?);
                self.change_pod(input, |facts| facts.node = node)?;
            }
            "pod-ready" => {
                let conditions = self.ready_condition(&input["ready"]);
                self.change_pod(input, |facts| {
                    Arc::make_mut(facts.detail.get_or_insert_default()).conditions = conditions;
                })?;
            }
            "pod-delete" => {
                let key = self.pod_key(input)?;
                self.model.remove(key);
            }
            "pod-requeue" => {
                let pod = self.model.parse_pod_id(require_str(&input["pod"], "pod")?);
                self.controller.requeue_pod(pod);
            }
            "freeze" | "thaw" => {
                let frozen = input["in"] == "freeze";
                match require_str(&input["res"], "res")? {
                    "nodes" => self.frozen_caches.nodes = frozen,
                    "leases" => self.frozen_caches.leases = frozen,
                    "pods" => self.frozen_caches.pods = frozen,
                    other => return Err(format!("unknown cache {other}")),
                }
            }
            "deliver" => {
                let count = input["count"]
                    .as_u64()
                    .and_then(|count| usize::try_from(count).ok());
                self.sync_leases(count.unwrap_or(1));
            }
            "last-sync" => self.model.caches.last_sync_version = require_str(&input["rv"], "rv")?.to_owned(),
            "last-sync-empty" => self.last_sync_reads_empty = input["value"] == true,
            "fail" => self.model.add_fault(input)?,
            "pod-list-fail" | "node-lister-fail" => {
                let node = self.model.intern(require_str(&input["node"], "node")?);
                let times = input["times"].as_u64().unwrap_or(1);
                let caches = &mut self.model.caches;
                let faults = if input["in"] == "pod-list-fail" {
                    &mut caches.pod_list_faults
                } else {
                    &mut caches.node_read_faults
                };
                faults.push((node, times));
            }
            "restart" => self.restart(),
            "expect" => self.check_expect_step(input)?,
            other => return Err(format!("unknown input {other}")),
        }
        self.model.caches.last_sync_reads_empty = self.last_sync_reads_empty;
        self.expected.snapshot_nodes(&self.model);
        Ok(())
    }

    fn restart(&mut self) {
        self.controller = self.config.new_controller();
        self.expected.record_restart();
        let caches = &mut self.model.caches;
        caches.nodes.clear();
        caches.pods.clear();
        caches.leases.clear();
        caches.last_sync_version.clear();
        self.lease_events.clear();
        self.leases_need_relist = true;
    }

    /// Applies up to `count` pending lease events to the cache.
    pub(super) fn sync_leases(&mut self, count: usize) {
        if std::mem::take(&mut self.leases_need_relist) {
            let leases = self.model.stored_objects(self.model.kinds.lease);
            if !leases.is_empty() || !self.last_lease_version.is_empty() {
                self.model.caches.last_sync_version = self.last_lease_version.clone();
            }
            self.model.caches.leases = leases.into_iter().map(|lease| (lease.meta.name, lease)).collect();
            self.lease_events.clear();
        }
        for _ in 0..count.min(self.lease_events.len()) {
            let Some((change, lease)) = self.lease_events.pop_front() else {
                break;
            };
            self.model.caches.last_sync_version = lease.meta.resource_version.to_string();
            if change == Change::Deleted {
                self.model.caches.leases.swap_remove(&lease.meta.name);
            } else {
                self.model.caches.leases.insert(lease.meta.name, lease);
            }
        }
    }

    fn write_lease(&mut self, name: &str, update_renew_time: impl FnOnce(Option<Time>) -> Option<Time>) {
        let (name, uid) = (
            self.model.intern(name),
            self.model.intern(&format!("uid-lease-{name}")),
        );
        let (key, now) = (self.model.lease_key(name), self.model.now);
        self.model.create_or_update(key, uid, now, |lease| {
            let renew_time = match lease.facts {
                Facts::Lease(facts) => facts.renew_time,
                _ => None,
            };
            lease.facts = Facts::Lease(LeaseFacts {
                renew_time: update_renew_time(renew_time),
            });
            // Force a new resourceVersion even if no simulated field changed.
            lease.meta.generation += 1;
        });
        let Some(lease) = self.model.api.get(&key).cloned() else {
            return;
        };
        self.last_lease_version = lease.meta.resource_version.to_string();
        self.lease_events.push_back((Change::Modified, lease));
    }

    /// Moves the lease events from the API server's watch log to the pending events.
    fn collect_lease_events(&mut self) {
        for event in self.model.api.take_watch_events() {
            if event.object.kind == self.model.kinds.lease {
                self.last_lease_version = event.object.meta.resource_version.to_string();
                self.lease_events.push_back((event.change, event.object));
            }
        }
    }

    fn node_key(&mut self, name: &str) -> ObjectKey {
        let name = self.model.intern(name);
        self.model.node_key(name)
    }

    fn add_node(&mut self, node: &Value) -> Result<(), String> {
        let name = require_str(&node["name"], "name")?;
        let uid = node["uid"]
            .as_str()
            .map_or_else(|| format!("uid-{name}"), str::to_owned);
        let (uid, created_at) = (self.model.intern(&uid), parse_micros(&node["created"])?);
        let labels = self.parse_labels(&node["labels"]);
        let mut facts = NodeFacts {
            unschedulable: node["unschedulable"] == true,
            ..NodeFacts::default()
        };
        // `std` abbreviates a kubelet's four standard conditions as `[Ready status, time]`.
        if let Some(standard_conditions) = node["std"].as_array() {
            let status = ConditionStatus::parse(standard_conditions[0].as_str().unwrap_or_default());
            let time = parse_micros(&standard_conditions[1])?;
            facts.conditions = self.kubelet_conditions(status, time, |_, _| time);
        } else if node["cond"].is_array() {
            facts.conditions = self.parse_conditions(&node["cond"])?;
        }
        let taints: Vec<(String, Option<Time>)> = node["taints"]
            .as_array()
            .into_iter()
            .flatten()
            .map(|taint| match taint {
                Value::Array(row) => (
                    row[0].as_str().unwrap_or_default().to_owned(),
                    parse_micros(&row[1]).ok(),
                ),
                taint => (taint.as_str().unwrap_or_default().to_owned(), None),
            })
            .collect();
        facts.taints = taints
            .iter()
            .map(|(taint, time_added)| parse_taint(&mut self.model, taint, *time_added))
            .collect();
        let key = self.node_key(name);
        self.model.create_or_update(key, uid, created_at, |node| {
            node.meta.labels = labels;
            node.facts = Facts::Node(Arc::new(facts));
        });
        Ok(())
    }

    /// Returns the four conditions that a kubelet reports. `transition_time` returns the `lastTransitionTime` for a type
    /// and status.
    fn kubelet_conditions(
        &mut self,
        ready: ConditionStatus,
        heartbeat_time: Time,
        transition_time: impl Fn(Name, ConditionStatus) -> Time,
    ) -> List<NodeCondition> {
        let reason = match ready {
            ConditionStatus::True => "KubeletReady",
            ConditionStatus::False => "KubeletNotReady",
            ConditionStatus::Unknown => "NodeStatusUnknown",
        };
        let pressure_reasons = [
            (Name::MEMORY_PRESSURE, "KubeletHasSufficientMemory"),
            (Name::DISK_PRESSURE, "KubeletHasNoDiskPressure"),
            (Name::PID_PRESSURE, "KubeletHasSufficientPID"),
        ];
        let pressure_conditions = pressure_reasons.map(|(kind, reason)| match ready {
            ConditionStatus::Unknown => (kind, ConditionStatus::Unknown, "NodeStatusUnknown"),
            _ => (kind, ConditionStatus::False, reason),
        });
        std::iter::once((Name::READY, ready, reason))
            .chain(pressure_conditions)
            .map(|(kind, status, reason)| NodeCondition {
                kind,
                status,
                reason: self.model.intern(reason),
                last_heartbeat: Some(heartbeat_time.truncate_to_seconds()),
                last_transition: Some(transition_time(kind, status)),
            })
            .collect()
    }

    fn send_heartbeat(&mut self, name: &str, ready: ConditionStatus) {
        let (key, now) = (self.node_key(name), self.model.now.truncate_to_seconds());
        let Some(stored) = self.model.api.get(&key).cloned() else {
            return;
        };
        let old_conditions = match &stored.facts {
            Facts::Node(facts) => facts.conditions.clone(),
            _ => List::EMPTY,
        };
        let last_transition = |kind: Name, status: ConditionStatus| {
            let old = old_conditions
                .iter()
                .find(|old| old.kind == kind && old.status == status);
            old.and_then(|old| old.last_transition).unwrap_or(now)
        };
        let conditions = self.kubelet_conditions(ready, now, last_transition);
        self.change_node(name, |facts| facts.conditions = conditions);
    }

    fn parse_conditions(&mut self, rows: &Value) -> Result<List<NodeCondition>, String> {
        let mut conditions = Vec::new();
        for row in rows.as_array().into_iter().flatten() {
            conditions.push(NodeCondition {
                kind: self.model.intern(require_str(&row[0], "type")?),
                status: ConditionStatus::parse(require_str(&row[1], "status")?),
                reason: self.model.intern(require_str(&row[2], "reason")?),
                last_heartbeat: Some(parse_micros(&row[3])?.truncate_to_seconds()),
                last_transition: Some(parse_micros(&row[4])?.truncate_to_seconds()),
            });
        }
        Ok(conditions.into())
    }

    fn parse_labels(&mut self, recorded: &Value) -> List<(Name, Name)> {
        let mut sorted_labels: Vec<(String, String)> = recorded
            .as_object()
            .into_iter()
            .flatten()
            .map(|(key, value)| (key.clone(), value.as_str().unwrap_or_default().to_owned()))
            .collect();
        sorted_labels.sort();
        sorted_labels
            .iter()
            .map(|(key, value)| (self.model.intern(key), self.model.intern(value)))
            .collect()
    }

    fn change_node(&mut self, name: &str, change: impl FnOnce(&mut NodeFacts)) {
        let (key, now) = (self.node_key(name), self.model.now);
        if self.model.api.get(&key).is_none() {
            return;
        }
        self.model.create_or_update(key, Name::EMPTY, now, |node| {
            if let Facts::Node(facts) = &mut node.facts {
                change(Arc::make_mut(facts));
            }
        });
    }

    fn pod_key(&mut self, input: &Value) -> Result<ObjectKey, String> {
        let pod = self.model.parse_pod_id(require_str(&input["pod"], "pod")?);
        Ok(self.model.pod_key(pod))
    }

    fn add_pod(&mut self, input: &Value) -> Result<(), String> {
        let key = self.pod_key(input)?;
        let uid = format!("pod-{}", self.model.cluster.names.text(key.name));
        let (uid, now) = (self.model.intern(&uid), self.model.now);
        let facts = PodFacts {
            node: self.model.intern(input["node"].as_str().unwrap_or_default()),
            phase: PodPhase::Running,
            termination_grace_period_s: 30,
            detail: Some(Arc::new(PodDetail {
                conditions: self.ready_condition(&input["ready"]),
                ..PodDetail::default()
            })),
        };
        self.model
            .create_or_update(key, uid, now, |pod| pod.facts = Facts::Pod(facts));
        Ok(())
    }

    fn ready_condition(&mut self, status: &Value) -> List<PodCondition> {
        let condition = status.as_str().map(|status| PodCondition {
            kind: Name::READY,
            status: ConditionStatus::parse(status),
            reason: Name::EMPTY,
            message: Name::EMPTY,
            last_transition: Some(self.model.now.truncate_to_seconds()),
            observed_generation: 0,
        });
        condition.into_iter().collect()
    }

    fn change_pod(&mut self, input: &Value, change: impl FnOnce(&mut PodFacts)) -> Result<(), String> {
        let (key, now) = (self.pod_key(input)?, self.model.now);
        self.model.create_or_update(key, Name::EMPTY, now, |pod| {
            if let Facts::Pod(facts) = &mut pod.facts {
                change(facts);
            }
        });
        Ok(())
    }
}

fn node_names(input: &Value) -> Vec<&str> {
    let names = input["nodes"].as_array().into_iter().flatten();
    names.filter_map(Value::as_str).collect()
}
