//! Runs the reconcilers, the simpler controllers in [`crate::controllers`]. Each sync returns a plan of writes, which
//! this module sends to the API server.

use super::{Actor, ControllerId, Effect, Effects, Gaps, World};
use crate::Set;
use crate::controllers::{Plan, ReconcileContext, kinds};
use crate::model::{Change, Request, Response, Verb, WatchEvent};
use crate::object::{DiscoveryFailure, GroupError, GroupFailure, Manifest, Name, Object, ObjectKey};
use crate::sim::agents::Awaited;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::Value;

#[doc(hidden)]
impl World {
    /// What the snapshot leaves unknown, or `None` if the world did not start from a snapshot.
    pub fn gaps(&self) -> Option<&Gaps> {
        self.config.knowledge.gaps()
    }

    /// Whether a stored object has every field that a controller reads. An object from a dump does not.
    pub fn is_whole(&self, object: &Object) -> bool {
        !self.controllers.reconcilers.is_filtered(object.key())
    }

    /// The current values of a stored object's [`fields_read`](crate::kept_fields::fields_read), such as a volume's
    /// `status.phase`; `null` if it has none.
    pub fn fields(&self, object: &Object) -> Value {
        self.parse_fields(self.fields_json(object))
    }

    #[doc(hidden)]
    pub fn fields_json(&self, object: &Object) -> Name {
        let current_json = self.controllers.reconcilers.fields_json(object.key());
        let loaded_json = self.cluster.contents.fields_json(object.meta.uid);
        current_json.or(loaded_json).unwrap_or_default()
    }

    pub(super) fn parse_fields(&self, fields_json: Name) -> Value {
        serde_json::from_str(self.cluster.names.text(fields_json)).unwrap_or_default()
    }

    /// The object that a reconciler was syncing when it wrote the object with this uid. For example, if the written
    /// object is a volume, this is its claim; if it is a pod, this is its Node.
    pub(crate) fn write_cause_of(&self, uid: Name) -> Option<&Arc<Object>> {
        self.controllers.reconcilers.write_causes.get(&uid)
    }

    /// Calls `read` with the reconcilers' view of their cache, and returns its result.
    pub(crate) fn with_reconcile_context<T>(
        &mut self,
        read: impl FnOnce(&mut ReconcileContext<'_>) -> T,
    ) -> T {
        let effects = &mut Effects::off();
        let (controllers, mut cx) = self.controllers_and_context(effects);
        read(&mut controllers.reconcilers.reconcile_context(0, &mut cx))
    }

    /// Starts the simulated operators, which remove their finalizers from every terminating object except those in
    /// `unfinalizable_uids`.
    pub(crate) fn start_operators(&mut self, unfinalizable_uids: Set<Name>) {
        let effects = &mut Effects::off();
        let (controllers, mut cx) = self.controllers_and_context(effects);
        controllers
            .reconcilers
            .start_operators(unfinalizable_uids, &mut cx);
    }

    /// Sets the Unix time at which the simulation starts, to which timestamps in [`World::fields`] are related.
    pub fn set_epoch(&mut self, unix_s: i64) {
        self.controllers.reconcilers.epoch_unix_s = Some(unix_s);
    }

    pub(super) fn schedule_reconcilers(&mut self, effects: &mut Effects) {
        let (controllers, mut cx) = self.controllers_and_context(effects);
        controllers.reconcilers.schedule(&mut cx);
    }

    /// If the response is an object, stores `fields_json` as its [`World::fields`].
    pub(super) fn store_fields(
        &mut self,
        response: &Response,
        fields_json: Option<Name>,
        effects: &mut Effects,
    ) {
        if let Some((object, fields_json)) = response.as_object().zip(fields_json) {
            let (controllers, mut cx) = self.controllers_and_context(effects);
            controllers
                .reconcilers
                .set_fields_json(object.key(), fields_json, &mut cx);
            if cx.cluster.is_kind(object.kind, kinds::CLAIM) {
                // A new PersistentVolumeClaim can make pending pods schedulable, so retry starting them. They have no
                // node, so their starts were suspended under the empty node name.
                controllers.agents.resume(Awaited::Schedulable, cx.now);
            }
        }
    }

    /// Runs the sync of `key` by `controller`. Returns `None` if it is not due.
    pub(super) fn reconcile(
        &mut self,
        controller: ControllerId,
        key: ObjectKey,
        effects: &mut Effects,
    ) -> Option<()> {
        let (controllers, mut cx) = self.controllers_and_context(effects);
        let (actor, plan, synced_object) = controllers.reconcilers.take_due_sync(controller, key, &mut cx)?;
        if actor == Actor::Kubelet && self.unresponsive_node_of(&key).is_some() {
            self.controllers.reconcilers.rejected_workloads.insert(key);
            return Some(());
        }
        self.run_plan(actor, plan, synced_object, effects);
        Some(())
    }

    /// Sends the requests of a plan. `synced_object` is recorded as the cause of the writes.
    pub(super) fn run_plan(
        &mut self,
        actor: Actor,
        plan: Plan,
        synced_object: Option<Arc<Object>>,
        effects: &mut Effects,
    ) {
        let (controllers, mut cx) = self.controllers_and_context(effects);
        for (key, fields_json) in plan.field_updates {
            controllers.reconcilers.set_fields_json(key, fields_json, &mut cx);
            if [kinds::CLAIM, kinds::VOLUME]
                .iter()
                .any(|&kind| cx.cluster.is_kind(key.kind, kind))
            {
                controllers.agents.resume(Awaited::Schedulable, cx.now);
                // A pod may have found volumes only on nodes that other filters reject.
                let fields: Value =
                    serde_json::from_str(cx.cluster.names.text(fields_json)).unwrap_or_default();
                if fields["status"]["phase"] == "Available" {
                    controllers.agents.resume(Awaited::Release, cx.now);
                    controllers.agents.resume(Awaited::Pods, cx.now);
                }
            }
        }
        if let Some((field, object)) = plan.unsimulated.zip(synced_object.as_ref()) {
            self.note_reached(object.key(), field);
        }
        let mut failed_batch = None;
        for mut write in plan.writes {
            let batch = self.creation_batch(&write.request);
            if failed_batch.is_some() && batch > failed_batch {
                continue;
            }
            let mut write_effects = effects.nested();
            // Admission control finds the spec of a pod in its controller.
            if let Verb::Create(create) = &mut write.request.verb
                && self.cluster.is_kind(create.object.kind, kinds::CLAIM)
            {
                create.fields_json = write.fields_json;
            }
            let response = self.call(actor, write.request, &mut write_effects);
            failed_batch = failed_batch.or(batch.filter(|_| response.code == 403));
            self.store_fields(&response, write.fields_json, &mut write_effects);
            if let Some((object, json)) = response.as_object().zip(write.manifest) {
                let fields_json = self.fields_json(object);
                let manifest = Manifest {
                    json,
                    is_whole: true,
                    is_inherited: false,
                    fields_json,
                };
                Arc::make_mut(&mut self.manifests).insert(object.meta.uid, manifest);
            }
            for mut effect in effects.take_nested(write_effects) {
                if let Effect::Written {
                    rule,
                    after,
                    by: writer,
                    ..
                } = &mut effect
                    && *writer == actor
                {
                    // Report the write with the rule id that the plan gives, and record which object's sync caused it.
                    *rule = write.rule;
                    if let Some(synced_object) = synced_object
                        .clone()
                        .filter(|synced_object| synced_object.key() != after.key())
                    {
                        self.controllers
                            .reconcilers
                            .write_causes
                            .entry(after.meta.uid)
                            .or_insert(synced_object);
                    }
                }
                effects.push(|| effect);
            }
        }
        if let Some((group_version, fails)) = plan.discovery_change {
            self.set_discovery_failing(group_version, fails);
        }
    }

    /// A StatefulSet creates its replicas in batches of 1, 2, 4 and so on, and stops after one that has a failure
    /// (upstream: `slowStartBatch`). This is the batch of a new pod or claim whose name ends with an ordinal.
    fn creation_batch(&self, request: &Request) -> Option<u32> {
        let Verb::Create(create) = &request.verb else {
            return None;
        };
        let (_, ordinal) = self
            .cluster
            .names
            .text(create.object.meta.name)
            .rsplit_once('-')?;
        Some((u32::from(ordinal.parse::<u16>().ok()?) + 1).ilog2())
    }

    fn set_discovery_failing(&mut self, group_version: Name, fails: bool) {
        let mut groups = match &self.cluster.discovery_failure {
            Some(DiscoveryFailure::Groups(groups)) => groups.to_vec(),
            _ => Vec::new(),
        };
        groups.retain(|group| group.group_version != group_version);
        groups.extend(fails.then_some(GroupFailure {
            group_version,
            error: GroupError::Stale,
        }));
        self.cluster.discovery_failure = DiscoveryFailure::from_groups(&self.cluster.names, groups);
        self.record_change();
    }

    /// If `event` removes an APIService, ends the discovery failure of its group version. Does nothing if the
    /// `apiservice-availability` reconciler runs, because that reconciler then ends the failure.
    pub(super) fn unregister_api_service(&mut self, event: &WatchEvent) -> Option<()> {
        let is_api_service_removed =
            matches!(self.cluster.discovery_failure, Some(DiscoveryFailure::Groups(_)))
                && event.change == Change::Deleted
                && self.cluster.is_kind(event.object.kind, kinds::API_SERVICE);
        if is_api_service_removed && !self.config.runs(ControllerId::ApiServiceAvailability) {
            let names = &self.cluster.names;
            let (version, group) = names.text(event.object.meta.name).split_once('.')?;
            self.set_discovery_failing(names.find(&alloc::format!("{group}/{version}"))?, false);
        }
        Some(())
    }
}
