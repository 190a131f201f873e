//! Edits the start of an applied cluster. The user's actions then run again.

use super::NodesState;
use crate::state::{EditableStart, WrittenWorkload, ZONES, zone_name};
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::ChangeName;
use kubeloupe_engine::zone_table::merge_request;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::json;

/// The number of nodes in a new zone of a generated cluster.
const PLANNED_ZONE_SIZE: u32 = 6;

impl NodesState {
    /// Whether the menus can change the zones and the workloads. In an experiment, that would rewrite the past.
    pub fn is_editable(&self) -> bool {
        let scenario = self.open.cluster.scenario.as_ref();
        !self.document().scenario.is_experiment()
            && (scenario.is_some_and(|scenario| scenario.cluster.is_applied()) || self.plan().is_some())
    }

    /// Whether the cluster has no Nodes, and can get the default zones.
    pub fn can_add_default_zones(&self) -> bool {
        self.open.cluster.source.as_ref().is_some_and(|source| {
            let catalog = &source.catalog;
            !source.is_snapshot()
                && !source.has_hidden_nodes
                && catalog.opened().all(|id| catalog.kind_of(id) != "Node")
        })
    }

    fn editable_start(&self) -> Option<EditableStart> {
        let cluster = &self.open.cluster;
        EditableStart::new(
            &self.store.get(),
            cluster.scenario.as_deref(),
            cluster.source.as_ref()?,
        )
    }

    pub fn edit_start(&mut self, name: ChangeName, change: impl FnOnce(&mut EditableStart)) {
        let Ok(()) = self.try_edit_start::<std::convert::Infallible>(name, |start| {
            change(start);
            Ok(())
        });
    }

    /// The document stays as it is if `change` fails.
    pub fn try_edit_start<E>(
        &mut self,
        name: ChangeName,
        change: impl FnOnce(&mut EditableStart) -> Result<(), E>,
    ) -> Result<(), E> {
        if let Some(mut start) = self.editable_start() {
            change(&mut start)?;
            let weight = self.loaded.as_ref().map_or(0, |loaded| loaded.objects.len());
            self.change(|editor| editor.edit(name, weight, |document| start.write_to(document)));
        }
        Ok(())
    }

    /// The name of the zone that can be added next.
    pub fn unused_zone(&self) -> Option<String> {
        let zones = self.loaded.as_ref()?.initial_zones();
        ZONES
            .map(zone_name)
            .find(|name| zones.iter().all(|zone| zone.name != *name))
    }

    /// The error is a message for the user, here and below.
    pub fn add_zone(&mut self, zone: &str, lang: Lang) -> Result<(), String> {
        if self.plan().is_some() {
            return self.resize_zone(zone, PLANNED_ZONE_SIZE, lang);
        }
        self.edit_start(ChangeName::Add(zone.to_owned()), |start| start.add_zone(zone));
        Ok(())
    }

    /// A count of 0 removes the zone. In a generated cluster, Pods come and go with their nodes.
    pub fn resize_zone(&mut self, zone: &str, count: u32, lang: Lang) -> Result<(), String> {
        let name = if count == 0 {
            ChangeName::Remove(zone.to_owned())
        } else {
            ChangeName::Edit(zone.to_owned())
        };
        match self
            .plan()
            .and({ ZONES }.find(|&letter| zone_name(letter) == zone))
        {
            Some(letter) => self.build(name, |plan| plan.resize_zone(letter, count), lang),
            None => self.try_edit_start(name, |start| start.resize_zone(zone, count, lang)),
        }
    }

    /// `None` if the workload cannot be edited.
    pub fn written_workload(&self, workload: &ObjectRef) -> Option<WrittenWorkload> {
        let started = self
            .open
            .cluster
            .scenario
            .as_ref()
            .filter(|_| self.is_editable())?;
        let mut written = self.editable_start()?.workload(workload, started)?;
        written.replicas = self
            .last_scaling(workload)
            .map(|(_, replicas)| replicas)
            .or(written.replicas);
        Some(written)
    }

    /// The time of the user's last action that sets the replicas of a workload, and their number.
    fn last_scaling(&self, workload: &ObjectRef) -> Option<(Time, u32)> {
        self.document().actions.iter().rev().find_map(|action| {
            let replicas = action.requests().iter().rev().find_map(|request| {
                let target = request.get("scale").unwrap_or(&request["patch"]);
                let is_own = target["kind"] == *workload.kind
                    && target["namespace"] == *workload.namespace
                    && target["name"] == *workload.name;
                let mut specs = [target, &target["spec"], &target["body"]["spec"]].into_iter();
                specs
                    .find_map(|spec| spec["replicas"].as_u64())
                    .filter(|_| is_own)
            });
            Some((action.time(), replicas?.try_into().ok()?))
        })
    }

    /// Adds an action, if an earlier one would override an edit of the start.
    pub fn set_replicas(&mut self, workload: &ObjectRef, replicas: u32) {
        if let Some((time, _)) = self.last_scaling(workload) {
            self.go_to(time.max(self.cursor()));
            self.add_requests(vec![merge_request(
                workload,
                &json!({ "spec": { "replicas": replicas } }),
            )]);
        } else if let Some(started) = self.open.cluster.scenario.clone() {
            self.edit_start(ChangeName::Edit(workload.to_string()), |start| {
                start.set_replicas(workload, replicas, &started)
            });
        }
    }

    pub fn set_manifest(&mut self, workload: &ObjectRef, text: &str, lang: Lang) -> Result<(), String> {
        let minor = self.open.cluster.minor;
        self.try_edit_start(ChangeName::Edit(workload.to_string()), |start| {
            start.set_manifest(workload, text, minor, lang)
        })
    }

    pub fn remove_node(&mut self, node: &str, lang: Lang) -> Result<(), String> {
        let name = ChangeName::Remove(node.to_owned());
        match self.plan() {
            Some(_) => self.build(name, |plan| plan.nodes.retain(|other| other.name() != node), lang),
            None => self.try_edit_start(name, |start| start.remove_nodes(&[node], lang)),
        }
    }
}
