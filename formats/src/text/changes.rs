//! Describes how an object, or a node of the garbage collector's graph, changed.

use super::Lang;
use super::part::{Part, identifier, join_parts, owner_part, parts};
use kubeloupe_core::object::{
    ConditionStatus, Facts, Name, Names, NamespaceFacts, NamespacePhase, NodeFacts, Object, OwnerReference,
    PodFacts, PodPhase, Taint,
};

/// Describes the differences between two states of an object, in the fields that are simulated.
pub(super) fn object_changes(names: &Names, before: &Object, after: &Object, lang: Lang) -> Vec<Part> {
    let mut changes = Changes {
        names,
        lang,
        descriptions: Vec::new(),
    };
    changes.add_deletion_changes(before, after);
    let (old, new) = (&before.meta, &after.meta);
    changes.add_identifiers(
        |list| parts!(lang, step_change_finalizers_added, [finalizers = list]),
        new.finalizers
            .iter()
            .filter(|finalizer| !old.finalizers.contains(finalizer)),
    );
    changes.add_identifiers(
        |list| parts!(lang, step_change_finalizers_removed, [finalizers = list]),
        old.finalizers
            .iter()
            .filter(|finalizer| !new.finalizers.contains(finalizer)),
    );
    changes.add_owner_changes(&old.owner_references, &new.owner_references, new.namespace);
    if old.labels != new.labels {
        changes.descriptions.push(parts!(lang, step_change_labels, []));
    }
    changes.add_facts_changes(&before.facts, &after.facts);
    join_parts(changes.descriptions, lang.semicolon())
}

/// Describes the changes to a node of the garbage collector's graph.
pub(super) fn graph_node_changes(
    names: &Names,
    namespace: Name,
    added: &[OwnerReference],
    removed: &[OwnerReference],
    (being_deleted, deleting_dependents): (bool, bool),
    lang: Lang,
) -> Vec<Part> {
    let mut changes = Changes {
        names,
        lang,
        descriptions: Vec::new(),
    };
    changes.add_references(
        |list| parts!(lang, step_change_owners_added, [owners = list]),
        added.iter(),
        namespace,
    );
    changes.add_references(
        |list| parts!(lang, step_change_owners_removed, [owners = list]),
        removed.iter(),
        namespace,
    );
    if being_deleted {
        changes
            .descriptions
            .push(parts!(lang, step_change_being_deleted, []));
    }
    if deleting_dependents {
        changes
            .descriptions
            .push(parts!(lang, step_change_deleting_dependents, []));
    }
    join_parts(changes.descriptions, lang.semicolon())
}

/// Collects one description for each change.
struct Changes<'a> {
    names: &'a Names,
    lang: Lang,
    descriptions: Vec<Vec<Part>>,
}

impl Changes<'_> {
    /// Adds one change that lists `items`, unless there are none.
    fn add(&mut self, message: impl Fn(&[Part]) -> Vec<Part>, items: Vec<Vec<Part>>) {
        if !items.is_empty() {
            self.descriptions
                .push(message(&join_parts(items, self.lang.comma())));
        }
    }

    fn add_deletion_changes(&mut self, before: &Object, after: &Object) {
        let grace_period_s = after.meta.deletion_grace_period_s.unwrap_or(0);
        let seconds = [identifier(grace_period_s.to_string())];
        if after.meta.is_deleting() && !before.meta.is_deleting() {
            if grace_period_s > 0 {
                self.descriptions.push(parts!(
                    self.lang,
                    step_change_deletion_timestamp_with_grace_period,
                    [seconds = seconds]
                ));
            } else {
                self.descriptions
                    .push(parts!(self.lang, step_change_deletion_timestamp, []));
            }
        } else if before.meta.deletion_grace_period_s != after.meta.deletion_grace_period_s {
            self.descriptions
                .push(parts!(self.lang, step_change_grace_period, [seconds = seconds]));
        }
    }

    fn add_identifiers<'n>(
        &mut self,
        message: impl Fn(&[Part]) -> Vec<Part>,
        identifiers: impl Iterator<Item = &'n Name>,
    ) {
        let identifiers: Vec<Vec<Part>> = identifiers
            .map(|&name| vec![identifier(self.names.text(name))])
            .collect();
        self.add(message, identifiers);
    }

    fn add_references<'r>(
        &mut self,
        message: impl Fn(&[Part]) -> Vec<Part>,
        references: impl Iterator<Item = &'r OwnerReference>,
        namespace: Name,
    ) {
        let owners: Vec<Vec<Part>> = references
            .map(|reference| vec![owner_part(self.names, reference, namespace)])
            .collect();
        self.add(message, owners);
    }

    fn add_owner_changes(&mut self, old: &[OwnerReference], new: &[OwnerReference], namespace: Name) {
        let lang = self.lang;
        let find_by_uid =
            |list: &[OwnerReference], uid: Name| list.iter().find(|reference| reference.uid == uid).copied();
        self.add_references(
            |list| parts!(lang, step_change_owners_added, [owners = list]),
            new.iter()
                .filter(|reference| find_by_uid(old, reference.uid).is_none()),
            namespace,
        );
        self.add_references(
            |list| parts!(lang, step_change_owners_removed, [owners = list]),
            old.iter()
                .filter(|reference| find_by_uid(new, reference.uid).is_none()),
            namespace,
        );
        let changed_references = |predicate: fn(&OwnerReference, &OwnerReference) -> bool| {
            new.iter().filter(move |reference| {
                find_by_uid(old, reference.uid)
                    .is_some_and(|before| before != **reference && predicate(&before, reference))
            })
        };
        self.add_references(
            |list| parts!(lang, step_change_owners_blocking, [owners = list]),
            changed_references(|before, after| {
                !before.blocks_owner_deletion() && after.blocks_owner_deletion()
            }),
            namespace,
        );
        self.add_references(
            |list| parts!(lang, step_change_owners_non_blocking, [owners = list]),
            changed_references(|before, after| {
                before.blocks_owner_deletion() && !after.blocks_owner_deletion()
            }),
            namespace,
        );
        self.add_references(
            |list| parts!(lang, step_change_owners_modified, [owners = list]),
            changed_references(|before, after| {
                before.blocks_owner_deletion() == after.blocks_owner_deletion()
            }),
            namespace,
        );
    }

    /// Adds the changes to [`Facts`], the `spec` and `status` fields that the controllers read.
    fn add_facts_changes(&mut self, old: &Facts, new: &Facts) {
        match (old, new) {
            (Facts::Pod(old), Facts::Pod(new)) => self.add_pod_changes(old, new),
            (Facts::Node(old), Facts::Node(new)) => self.add_node_changes(old, new),
            (Facts::Lease(old), Facts::Lease(new)) if old != new => {
                let renew_time = new.renew_time.map_or("-".to_owned(), |time| time.to_string());
                self.descriptions.push(parts!(
                    self.lang,
                    step_change_renew_time,
                    [time = [identifier(renew_time)]]
                ));
            }
            (Facts::Namespace(old), Facts::Namespace(new)) => self.add_namespace_changes(old, new),
            _ => {}
        }
    }

    fn add_pod_changes(&mut self, old: &PodFacts, new: &PodFacts) {
        if old.phase != new.phase {
            self.descriptions.push(parts!(
                self.lang,
                step_change_phase,
                [phase = [identifier(phase_name(new.phase))]]
            ));
        }
        let ready_status = |facts: &PodFacts| {
            let detail = facts.detail.as_deref()?;
            Some(detail.condition(Name::READY)?.status)
        };
        self.add_ready_change(ready_status(old), ready_status(new));
        let conditions = |facts: &PodFacts| facts.detail.as_ref().map(|detail| detail.conditions.clone());
        if ready_status(old) == ready_status(new) && conditions(old) != conditions(new) {
            self.descriptions
                .push(parts!(self.lang, step_change_conditions, []));
        }
    }

    fn add_node_changes(&mut self, old: &NodeFacts, new: &NodeFacts) {
        let ready_status = |facts: &NodeFacts| Some(facts.condition(Name::READY)?.status);
        self.add_ready_change(ready_status(old), ready_status(new));
        if ready_status(old) == ready_status(new) && old.conditions != new.conditions {
            self.descriptions
                .push(parts!(self.lang, step_change_conditions, []));
        }
        let taints_only_in = |facts: &NodeFacts, other: &NodeFacts| -> Vec<Vec<Part>> {
            let taints = facts
                .taints
                .iter()
                .filter(|taint| !other.has_taint(taint.key, taint.effect));
            taints
                .map(|taint| vec![identifier(taint_text(self.names, taint))])
                .collect()
        };
        let lang = self.lang;
        let (added, removed) = (taints_only_in(new, old), taints_only_in(old, new));
        self.add(
            |list| parts!(lang, step_change_taint_added, [taints = list]),
            added,
        );
        self.add(
            |list| parts!(lang, step_change_taint_removed, [taints = list]),
            removed,
        );
    }

    fn add_ready_change(&mut self, old: Option<ConditionStatus>, new: Option<ConditionStatus>) {
        if let Some(new) = new.filter(|_| old != new) {
            self.descriptions.push(parts!(
                self.lang,
                step_change_ready,
                [status = [identifier(new.text())]]
            ));
        }
    }

    fn add_namespace_changes(&mut self, old: &NamespaceFacts, new: &NamespaceFacts) {
        let lang = self.lang;
        if old.phase != new.phase {
            let phase = match new.phase {
                NamespacePhase::Active => "Active",
                NamespacePhase::Terminating => "Terminating",
            };
            self.descriptions
                .push(parts!(lang, step_change_phase, [phase = [identifier(phase)]]));
        }
        if old.spec_finalizers != new.spec_finalizers {
            if new.spec_finalizers.is_empty() {
                self.descriptions
                    .push(parts!(lang, step_change_spec_finalizers_cleared, []));
            } else {
                self.add_identifiers(
                    |list| parts!(lang, step_change_spec_finalizers, [finalizers = list]),
                    new.spec_finalizers.iter(),
                );
            }
        }
        if old.conditions != new.conditions {
            self.descriptions.push(parts!(lang, step_change_conditions, []));
        }
    }
}

/// Formats a taint as kubectl does: `key:Effect` or `key=value:Effect`.
pub(crate) fn taint_text(names: &Names, taint: &Taint) -> String {
    let (key, effect) = (names.text(taint.key), names.text(taint.effect));
    match names.text(taint.value) {
        "" => format!("{key}:{effect}"),
        value => format!("{key}={value}:{effect}"),
    }
}

fn phase_name(phase: PodPhase) -> &'static str {
    match phase {
        PodPhase::Pending => "Pending",
        PodPhase::Running => "Running",
        PodPhase::Succeeded => "Succeeded",
        PodPhase::Failed => "Failed",
        PodPhase::Unknown => "Unknown",
    }
}
