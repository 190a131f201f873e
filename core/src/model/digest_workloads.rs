//! Adds the fields of workloads to a [`Digester`], which hashes simulation state. Each method is named for the value
//! that it adds.

use super::Digester;
use crate::object::{
    DeploymentFacts, IntOrPercent, LabelSelector, List, Message, Name, Names, PodTemplate, ReplicaSetFacts,
    RevisionOwnerFacts, StrategyKind, Time, WorkloadCondition,
};

fn time_or_min(time: Option<Time>) -> i64 {
    time.map_or(i64::MIN, |time| time.0)
}

impl Digester {
    pub(super) fn replica_set(&mut self, names: &Names, facts: &ReplicaSetFacts) {
        let (spec, status) = (&facts.spec, &facts.status);
        self.number(u64::from(spec.selector.is_some()));
        if let Some(selector) = &spec.selector {
            self.selector(names, selector);
        }
        self.template(names, &spec.template);
        self.pairs(names, &facts.annotations);
        for number in [
            spec.replicas,
            spec.min_ready_seconds,
            status.replicas,
            status.fully_labeled_replicas,
            status.ready_replicas,
            status.available_replicas,
            status.terminating_replicas.unwrap_or(-1),
        ] {
            self.signed(i64::from(number));
        }
        self.signed(status.observed_generation);
        self.workload_conditions(names, &status.conditions);
    }

    pub(super) fn deployment(&mut self, names: &Names, facts: &DeploymentFacts) {
        let (spec, status) = (&facts.spec, &facts.status);
        self.selector(names, &spec.selector);
        self.template(names, &spec.template);
        self.pairs(names, &facts.annotations);
        match spec.strategy.kind {
            StrategyKind::RollingUpdate => self.number(0),
            StrategyKind::Recreate => self.number(1),
            StrategyKind::Other(name) => self.name(names, name),
        }
        for value in [spec.strategy.max_surge, spec.strategy.max_unavailable] {
            match value {
                None => self.number(0),
                Some(IntOrPercent::Int(number)) => self.signed(i64::from(number)),
                Some(IntOrPercent::Text(text)) => self.name(names, text),
            }
        }
        self.number(u64::from(spec.paused));
        for number in [
            spec.replicas,
            spec.min_ready_seconds,
            spec.revision_history_limit.unwrap_or(-1),
            spec.progress_deadline_seconds.unwrap_or(-1),
            status.replicas,
            status.updated_replicas,
            status.ready_replicas,
            status.available_replicas,
            status.unavailable_replicas,
            status.terminating_replicas.unwrap_or(-1),
            status.collision_count.unwrap_or(-1),
        ] {
            self.signed(i64::from(number));
        }
        self.signed(status.observed_generation);
        self.workload_conditions(names, &status.conditions);
    }

    /// Adds the fields of a StatefulSet or DaemonSet.
    pub(super) fn revision_owner(&mut self, names: &Names, facts: &RevisionOwnerFacts) {
        let (spec, status) = (&facts.spec, &facts.status);
        self.selector(names, &spec.selector);
        self.pairs(names, &spec.template_labels);
        // `data` is the template as a ControllerRevision stores it. `hash_state` is its partial hash.
        self.text(&spec.data);
        self.number(u64::from(spec.hash_state));
        self.signed(i64::from(spec.replicas));
        self.signed(i64::from(spec.history_limit));
        self.number(u64::from(spec.on_delete));
        self.signed(status.observed_generation);
        self.name(names, status.current_revision);
        self.name(names, status.update_revision);
        self.signed(i64::from(status.collision_count.unwrap_or(-1)));
    }

    /// Adds a list of key-value pairs, such as labels or annotations.
    fn pairs(&mut self, names: &Names, pairs: &List<(Name, Name)>) {
        self.number(pairs.len() as u64);
        for &(key, value) in pairs {
            self.name(names, key);
            self.name(names, value);
        }
    }

    fn selector(&mut self, names: &Names, selector: &LabelSelector) {
        self.pairs(names, &selector.labels);
        self.number(selector.expressions.len() as u64);
        for expression in &selector.expressions {
            self.name(names, expression.key);
            self.number(expression.operator.text(names).bytes().map(u64::from).sum());
            self.number(expression.values.len() as u64);
            for &value in &expression.values {
                self.name(names, value);
            }
        }
    }

    fn template(&mut self, names: &Names, template: &PodTemplate) {
        self.pairs(names, &template.labels);
        for &finalizer in &template.finalizers {
            self.name(names, finalizer);
        }
        // `content` is a digest of the remaining fields. `hash_state` is the partial `pod-template-hash`.
        self.number(template.content as u64);
        self.number((template.content >> 64) as u64);
        self.number(u64::from(template.hash_state));
    }

    fn workload_conditions(&mut self, names: &Names, conditions: &List<WorkloadCondition>) {
        self.number(conditions.len() as u64);
        for condition in conditions {
            self.name(names, condition.kind);
            self.number(condition.status as u64);
            self.name(names, condition.reason);
            self.signed(time_or_min(condition.last_update));
            self.signed(time_or_min(condition.last_transition));
            match &condition.message {
                Message::Text(text) => self.name(names, *text),
                // These messages contain the name of a ReplicaSet.
                Message::Found(name) | Message::Created(name) | Message::FailedToCreate(name, _) => {
                    self.name(names, *name);
                }
                _ => self.number(0),
            }
        }
    }
}
