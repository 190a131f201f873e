//! Records where a run depends on an unsimulated feature that can change a workload's result.

use super::World;
use crate::controllers::ReconcileContext;
use crate::controllers::kinds::JOB;
use crate::controllers::reconcile::{json_array, json_str, pods};
use crate::controllers::storage::{disks, volumes};
use crate::kubelet::program::{Behaviour, Program};
use crate::object::{Object, ObjectKey};
use alloc::sync::Arc;

#[doc(hidden)]
impl World {
    /// Each workload or bare pod whose result is unknown, with the id of the first reason in the catalogue.
    pub fn reached(&self) -> impl ExactSizeIterator<Item = (ObjectKey, &'static str)> {
        self.reached.iter().map(|(&key, &reason)| (key, reason))
    }

    pub(super) fn note_unsimulated_fields(&mut self, pod: &Object) {
        if self.config.is_settling {
            return;
        }
        let reason = self.with_reconcile_context(|cx| {
            unsimulated_placement(cx, pod)
                .or_else(|| runs_as_forbidden_root(cx, pod).then_some("root"))
                .or_else(|| unsimulated_end(cx, pod))
        });
        if let Some(reason) = reason {
            self.note_reached(pod.key(), reason);
        }
    }

    /// For a pod, the reason is recorded for its workload.
    pub(super) fn note_reached(&mut self, key: ObjectKey, reason: &'static str) {
        let workload = self
            .with_reconcile_context(|cx| pods::workload_of(cx, cx.get(key)?))
            .unwrap_or(key);
        if !self.reached.contains_key(&workload) {
            Arc::make_mut(&mut self.reached).insert(workload, reason);
        }
    }
}

/// What decides the node of the pod in a real cluster, besides the simulated rules.
fn unsimulated_placement(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<&'static str> {
    let fields = cx.fields(pod);
    let spec = &fields["spec"];
    let runtime_class = spec["runtimeClassName"]
        .as_str()
        .and_then(|name| cx.key_named(("node.k8s.io", "RuntimeClass"), pod.meta.namespace, name))
        .and_then(|key| Some(cx.manifest(cx.get(key)?)));
    if !["", "default-scheduler"].contains(&json_str(&spec["schedulerName"])) {
        Some("scheduler")
    } else if !spec["resourceClaims"][0].is_null() && cx.is_whole(pod) {
        Some("devices")
    } else if runtime_class
        .is_some_and(|class| class["scheduling"].is_object() || class["overhead"].is_object())
    {
        Some("runtime")
    } else {
        shares_exclusive_claim(cx, pod).then_some("exclusive")
    }
}

fn shares_exclusive_claim(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    volumes::mounts(cx, pod).iter().any(|mount| {
        cx.get(mount.claim).is_some_and(|claim| {
            cx.fields(claim)["spec"]["accessModes"][0] == "ReadWriteOncePod"
                && disks::consumers(cx, claim)
                    .iter()
                    .any(|other| other.key() != pod.key() && !pods::has_stopped(other))
        })
    })
}

/// Whether a container must not run as root, and has the user 0.
fn runs_as_forbidden_root(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    if !cx
        .stored_manifest(pod)
        .is_some_and(|stored| stored.json.contains(r#""runAsUser":0"#))
    {
        return false;
    }
    let spec = &cx.manifest(pod)["spec"];
    ["initContainers", "containers"]
        .iter()
        .flat_map(|list| json_array(&spec[list]))
        .any(|container| {
            let setting = |key| {
                container["securityContext"]
                    .get(key)
                    .unwrap_or(&spec["securityContext"][key])
            };
            setting("runAsNonRoot") == true && setting("runAsUser") == 0
        })
}

/// What decides how a pod that is meant to end does so, besides the simulated rules.
fn unsimulated_end(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<&'static str> {
    // No other workload has pods that end.
    let job = cx.own_or_controller_key(pod, JOB).and_then(|key| cx.get(key));
    job.or(cx.controller(pod).is_none().then_some(pod))?;
    let manifest = cx.manifest(pod);
    let is_approximate = |container| {
        Program::of(container) == Program::Conditional
            && Behaviour::of(&manifest, container, false, true).is_approximate
    };
    if job.is_some_and(|job| cx.manifest(job)["spec"]["successPolicy"].is_object()) {
        Some("success")
    } else if manifest["spec"]["activeDeadlineSeconds"].is_number() {
        Some("deadline")
    } else {
        (job.is_some()
            && json_array(&manifest["spec"]["containers"])
                .iter()
                .any(is_approximate))
        .then_some("command")
    }
}
