//! Connects drains and the kubelets' eviction managers to the world.

use super::World;
use crate::apiserver::{Body, Request, Response, Target, Verb, intern};
use crate::controllers::eviction::{Answer, BUDGET, Budget, Drain, EvictionOutcome, Hold, budget, drain};
use crate::kubelet::MemoryUse;
use crate::model::{Actor, Call, DrainOptions, Effect, Effects};
use crate::object::{Name, Object, ObjectKey, Reason};
use alloc::boxed::Box;
use alloc::vec::Vec;

#[doc(hidden)]
impl World {
    /// Every drain so far, in the order of the commands.
    pub fn drains(&self) -> &[Drain] {
        &self.controllers.drains.all
    }

    /// Sets `--skip-wait-for-delete-timeout` for every drain.
    pub(crate) fn set_drain_skip_wait(&mut self, seconds: u32) {
        self.controllers.drains.skip_wait_s = seconds;
    }

    pub(crate) fn drain_skip_wait(&self) -> u32 {
        self.controllers.drains.skip_wait_s
    }

    /// The pods that the drain with this index could not remove, each with the reason. Takes no step.
    pub fn drain_holds(&mut self, index: usize) -> Vec<(ObjectKey, Hold)> {
        let pods = self.drains()[index].pods.clone();
        self.with_reconcile_context(|cx| {
            pods.iter()
                .filter_map(|pod| Some((pod.key, pod.hold(cx)?)))
                .collect()
        })
    }

    /// The pods of a node whose eviction would be refused now because of a budget. Takes no step.
    pub fn refused_evictions(&mut self, node: &Object) -> Vec<(ObjectKey, Hold)> {
        self.with_reconcile_context(|cx| drain::refused_evictions(cx, node))
    }

    /// The state of the PodDisruptionBudgets in a namespace, or in all. Takes no step.
    pub fn budgets(&mut self, namespace: Option<Name>) -> Vec<Budget> {
        self.with_reconcile_context(|cx| {
            cx.list(BUDGET, namespace)
                .map(|object| budget::evaluate(cx, object))
                .collect()
        })
    }

    /// The running pods of a node, in the order in which its kubelet would evict them. Takes no step.
    pub fn memory_ranking(&mut self, node: &Object) -> Vec<MemoryUse> {
        let managers = self.controllers.memory_managers.clone();
        self.with_reconcile_context(|cx| managers.ranking(cx, node))
    }

    /// Starts the drain of the node `key`, which exists.
    pub(super) fn start_drain(&mut self, key: ObjectKey, options: DrainOptions, effects: &mut Effects) {
        // The scheduler reads the taint that a cordoned node gets.
        self.start_node_controllers();
        let drains = &mut self.controllers.drains;
        drains.stop(key, self.now);
        drains.all.push(Drain::new(key, options));
        drains
            .was_cordoned
            .push(self.api.get(&key).is_some_and(|node| drain::is_cordoned(node)));
        self.take_drain_step(key, effects);
    }

    /// Sets the memory that the pod `key`, which exists, uses.
    pub(super) fn use_memory(&mut self, key: ObjectKey, bytes: i64, effects: &mut Effects) {
        self.start_node_controllers();
        let manifest = self.api.get(&key).and_then(|pod| self.manifest(pod));
        let manifest: serde_json::Value = manifest
            .and_then(|manifest| serde_json::from_str(&manifest.json).ok())
            .unwrap_or_default();
        // A new pod has the manifest of its controller.
        let spec = &manifest.pointer("/spec/template").unwrap_or(&manifest)["spec"];
        let restarts = spec["restartPolicy"] != "Never";
        let (controllers, mut cx) = self.controllers_and_context(effects);
        let mut cx = controllers.reconcilers.reconcile_context(0, &mut cx);
        controllers.memory_managers.set_use(&mut cx, key, bytes, restarts);
        let plan = cx.plan;
        self.run_plan(Actor::Kubelet, plan, None, effects);
    }

    /// Starts or ends the drain of the node `key`, or requests the eviction of the pod `key`. Returns `None` if no such
    /// step is due.
    pub(super) fn take_drain_step(&mut self, key: ObjectKey, effects: &mut Effects) -> Option<()> {
        let (controllers, mut cx) = self.controllers_and_context(effects);
        let (steps, skip_wait_s) = (controllers.drains.steps(), controllers.drains.skip_wait_s);
        let &(_, index, _) = steps
            .iter()
            .find(|&&(due, _, other)| other == key && due <= cx.now)?;
        let (drain, mut cx) = (
            &mut controllers.drains.all[index],
            controllers.reconcilers.reconcile_context(0, &mut cx),
        );
        let node = drain.node;
        let answer = if key == node {
            drain.advance(&mut cx, skip_wait_s, controllers.drains.was_cordoned[index]);
            None
        } else {
            drain.evict(&mut cx, key, &mut controllers.drains.known_budgets)
        };
        let (plan, node) = (cx.plan, self.api.get(&node).cloned());
        match answer.filter(|answer| answer.outcome != EvictionOutcome::Deleted) {
            None => self.run_plan(Actor::Client, plan, node, effects),
            Some(answer) => {
                // The API server makes these writes itself, so the client's only request is the eviction.
                let mut inner_effects = effects.nested();
                self.run_plan(Actor::Client, plan, node, &mut inner_effects);
                for effect in effects.take_nested(inner_effects) {
                    if !matches!(effect, Effect::Call(_)) {
                        effects.push(|| effect);
                    }
                }
                let call = self.eviction_call(key, answer);
                effects.push(|| Effect::Call(Box::new(call)));
            }
        }
        Some(())
    }

    fn eviction_call(&mut self, pod: ObjectKey, answer: Answer) -> Call {
        let mut response = match answer.outcome {
            EvictionOutcome::Refused => Response::failure(Reason::TooManyRequests),
            EvictionOutcome::SeveralBudgets => Response::failure(Reason::InternalError),
            EvictionOutcome::NamespaceTerminating => Response::failure(Reason::Forbidden),
            _ => Response::removed(Name::EMPTY),
        };
        response.code = answer.outcome.code();
        if let Body::Status(status) = &mut response.body {
            status.code = response.code;
            status.message = intern(&mut self.cluster, answer.outcome.message());
        }
        let request = Request {
            target: Target::object(pod, Name::V1),
            verb: Verb::Evict,
        };
        Call {
            by: Actor::Client,
            request,
            response,
            injected: false,
        }
    }

    /// Lets the kubelet of `node` check its memory. Returns `None` if no check is due.
    pub(super) fn check_memory(&mut self, node: ObjectKey, effects: &mut Effects) -> Option<()> {
        self.controllers
            .memory_managers
            .is_due(node, self.now)
            .then_some(())?;
        let is_kubelet_down = self.is_kubelet_down(node.name);
        let (controllers, mut cx) = self.controllers_and_context(effects);
        let mut cx = controllers.reconcilers.reconcile_context(0, &mut cx);
        let is_under_pressure = controllers.memory_managers.check(&mut cx, node, is_kubelet_down);
        if let Some(nodes) = &mut controllers.nodes {
            nodes.set_memory_pressure(node.name, is_under_pressure == Some(true));
        }
        let (plan, node) = (cx.plan, self.api.get(&node).cloned());
        self.run_plan(Actor::Kubelet, plan, node, effects);
        Some(())
    }
}
