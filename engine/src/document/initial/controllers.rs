//! Switches on the controllers that the actions in a drawing need. A drawing starts with the garbage collector, the
//! namespace controller and the kubelet.

use super::{InitialState, Rejection, RejectionReason, required_fields};
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::merge_fields;
use kubeloupe_formats::scenario::read_initial_object;
use kubeloupe_formats::text::{Lang, describe_error};
use kubeloupe_formats::wire::object_json;
use serde_json::Value;
use std::sync::Arc;

const DEFAULT_CONTROLLERS: [&str; 3] = ["garbagecollector", "namespace", "kubelet"];

/// The controllers without which a scenario action would have no effect.
pub fn needed_controllers(entry: &Value) -> &'static [&'static str] {
    let Some((verb, fields)) = entry
        .as_object()
        .and_then(|entry| entry.iter().find(|(_, fields)| fields.is_object()))
    else {
        return &[];
    };
    let (spec, kind) = (&fields["spec"], fields["kind"].as_str().unwrap_or_default());
    let has = |list: &Value, is_wanted: fn(&Value) -> bool| {
        list.as_array().is_some_and(|items| items.iter().any(is_wanted))
    };
    let changes_pods = matches!(verb.as_str(), "scale" | "rollback")
        || spec["template"].is_object()
        || spec["replicas"].is_number();
    match kind {
        "Node" if has(&spec["taints"], |taint| taint["effect"] == "NoExecute") => &["tainteviction"],
        "Pod"
            if has(&spec["volumes"], |volume| {
                volume["persistentVolumeClaim"].is_object()
            }) =>
        {
            &["pvc-protection"]
        }
        "Deployment" if changes_pods => &["deployment", "replicaset"],
        "ReplicaSet" if changes_pods => &["replicaset"],
        "StatefulSet" if changes_pods => &["statefulset"],
        "DaemonSet" if changes_pods => &["daemonset"],
        "Job" if changes_pods => &["job"],
        _ => &[],
    }
}

impl InitialState {
    /// Returns whether any controller or pod template was missing. The controllers of a snapshot are the user's choice, and stay.
    pub fn switch_on_controllers_for(&mut self, entries: &[Value]) -> Result<bool, Rejection> {
        let running = self
            .config
            .selected()
            .or(ControllerSet::from_names(DEFAULT_CONTROLLERS).ok());
        let running = running.unwrap_or_default();
        let needed = entries.iter().flat_map(needed_controllers).copied();
        let controllers = ControllerSet::from_names(running.names().chain(needed)).unwrap_or(running);
        if self.config.is_snapshot() {
            return Ok(false);
        }
        let mut is_changed = controllers != running;
        for entry in entries {
            is_changed |= self.complete_workload(entry)?;
        }
        if controllers != running {
            self.select_controllers(controllers)?;
        }
        Ok(is_changed)
    }

    /// A drawn workload has only metadata. It gets a valid spec before an action changes a part of that spec.
    fn complete_workload(&mut self, entry: &Value) -> Result<bool, Rejection> {
        let target = match &entry["patch"] {
            patch if patch["spec"].is_object() || !patch["body"].is_null() => patch,
            _ => &entry["scale"],
        };
        let (names, kinds) = (&self.cluster.names, &self.cluster.kinds);
        let found = self.objects.iter().enumerate().find_map(|(index, object)| {
            let (kind, name) = (kinds.get(object.kind), names.text(object.meta.name));
            let is_target = target["kind"] == names.text(kind.kind)
                && target["name"] == name
                && target["namespace"] == names.text(object.meta.namespace);
            let required =
                is_target.then(|| required_fields(names.text(kind.group), names.text(kind.kind), name));
            Some((index, required??))
        });
        let Some((index, mut manifest)) =
            found.filter(|(_, required)| required["spec"]["template"].is_object())
        else {
            return Ok(false);
        };
        let drawn = object_json(&self.cluster, self.epoch, &[], &self.objects[index]);
        if !drawn["spec"]["template"].is_null() {
            return Ok(false);
        }
        merge_fields(&mut manifest, &drawn);
        self.replace(index, &manifest, true).map(|()| true)
    }

    /// Enables exactly these controllers. Each object is read again, because it keeps only the fields that the enabled
    /// controllers use.
    pub(super) fn select_controllers(&mut self, controllers: ControllerSet) -> Result<(), Rejection> {
        self.config.select(controllers, false);
        (0..self.objects.len()).try_for_each(|index| {
            let manifest = object_json(
                &self.cluster,
                self.epoch,
                &self.silent_nodes,
                &self.objects[index],
            );
            self.replace(index, &manifest, false)
        })
    }

    /// Reads an object from its manifest, with the fields that the running controllers need.
    pub(super) fn replace(
        &mut self,
        index: usize,
        manifest: &Value,
        is_changed: bool,
    ) -> Result<(), Rejection> {
        let object = read_initial_object(&mut self.cluster, &self.config, self.epoch, manifest);
        let object = object.map_err(|error| RejectionReason::Api {
            code: 400,
            message: describe_error(&error, Lang::En),
        })?;
        if is_changed {
            kubeloupe_formats::manifest::keep(&mut self.cluster, [&object], manifest.clone());
        }
        self.objects[index] = Arc::new(object);
        Ok(())
    }
}
