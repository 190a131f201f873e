//! Simulates a change with only the workloads that it can concern.

use super::ZoneTable;
use super::patch::{Patch, merge_request, workload};
use super::row::{Column, Outcome, Row};
use crate::document::{Operation, UserAction};
use kubeloupe_core::Set;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Object, Time};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::json;

impl ZoneTable {
    /// The workload's row with the patch, or after a further rollout if that is worse. `None` if a rollout does not
    /// finish, or the patch makes any result worse.
    pub(super) async fn try_out(&self, patch: &Patch, budget: &mut WorkBudget) -> Option<Row> {
        let (before, column) = (&patch.after, patch.column);
        let (scenario, mut actions) = self.surroundings(before);
        let restart = json!({ "spec": { "template": { "metadata": { "annotations": { "kubeloupe/rollout": "again" } } } } });
        let restart = (column == Column::Zone).then(|| vec![merge_request(&before.object, &restart)]);
        let (mut time, mut worst) = (self.time(), None::<Row>);
        for requests in [patch.requests.clone()].into_iter().chain(restart) {
            actions.push(UserAction::after(time, Operation::Requests(requests)));
            let table = ZoneTable::compute(scenario.clone(), &actions, &|_| (), budget)
                .await
                .ok()?;
            time = table.time();
            if let Facts::Deployment(facts) = &workload(&table.world, &before.object)?.facts
                && let status = &facts.status
                && [status.replicas, status.updated_replicas, status.ready_replicas]
                    != [facts.spec.replicas; 3]
            {
                return None;
            }
            for row in table.rows {
                let earlier = self.rows.iter().find(|earlier| earlier.object == row.object);
                // A budget only tells how many Pods a StatefulSet needs. It takes none away.
                let is_worse = |other: &Column| {
                    !row.is_auxiliary(*other)
                        && (row.object != before.object || *other != column)
                        && row.outcome(*other) != Outcome::BelowBudget
                        && earlier
                            .is_some_and(|earlier| is_harmed(earlier.outcome(*other), row.outcome(*other)))
                };
                if Column::ALL.iter().any(is_worse) {
                    return None;
                } else if row.object == before.object {
                    worst = worst.into_iter().chain([row]).min_by_key(|row| row.rank(column));
                }
            }
        }
        worst
    }

    /// The cluster without the workloads that have no tie to this one, and the actions that lead to the table's state.
    /// Its Nodes lack the room that those workloads take.
    fn surroundings(&self, row: &Row) -> (Scenario, Vec<UserAction>) {
        let (mut related, mut unrelated) = (vec![row], Vec::from_iter(&self.rows));
        unrelated.retain(|other| other.object != row.object);
        let mut next = 0;
        while let Some(&one) = related.get(next) {
            related.extend(unrelated.extract_if(.., |other| depends_on(one, other) || is_peer(other, one)));
            next += 1;
        }

        let (world, mut scenario, mut removed) = (&self.world, self.scenario.clone(), Set::default());
        let selectors = |row: &Row| [&row.ties.services[..], &row.ties.budgets].concat();
        let (needed, mut pods) = (
            Set::from_iter(related.into_iter().flat_map(selectors)),
            Set::default(),
        );
        for other in unrelated {
            pods.extend(other.pods.iter().copied());
            let keys = selectors(other).into_iter().filter(|key| !needed.contains(key));
            let objects = keys
                .chain(other.pods.iter().copied())
                .filter_map(|key| world.api().get(&key));
            let objects = objects
                .map(|object| &**object)
                .chain(workload(world, &other.object));
            removed.extend(objects.map(|object| object.meta.uid));
        }
        // A Deployment controls its Pods through a ReplicaSet.
        for _ in 0..2 {
            scenario.objects.retain(|object| {
                let is_removed = removed.contains(&object.meta.uid)
                    || controller_of(object).is_some_and(|owner| removed.contains(&owner.uid));
                removed.extend(is_removed.then_some(object.meta.uid));
                !is_removed
            });
        }
        let room = world.room_beside(&|pod: &Object| pods.contains(&pod.key()));
        let requests = Vec::from_iter(room.into_iter().map(|(node, left)| {
            let node = ObjectRef::of_key(world.cluster(), &node);
            let mut request = merge_request(&node, &json!({ "status": { "allocatable": left } }));
            request["patch"]["subresource"] = "status".into();
            request
        }));
        let room = (!requests.is_empty()).then(|| UserAction::at(Time::START, Operation::Requests(requests)));
        (
            scenario,
            Vec::from_iter(room.into_iter().chain(self.actions.iter().cloned())),
        )
    }
}

/// Whether a result is worse in a way that another placement alone would not explain.
fn is_harmed(before: Outcome, after: Outcome) -> bool {
    let is_luck = before == Outcome::Unprotected && after == Outcome::Interrupted;
    after < before && !is_luck || after == Outcome::Blocked && before == Outcome::Interrupted
}

/// Whether the result of `row` can depend on `other`.
fn depends_on(row: &Row, other: &Row) -> bool {
    let ties = &row.ties;
    is_peer(row, other)
        || ties.has_quota && row.object.namespace == other.object.namespace
        || ties
            .budgets
            .iter()
            .any(|budget| other.ties.budgets.contains(budget))
        || ties
            .webhooks
            .iter()
            .any(|webhook| other.ties.services.contains(&webhook.1))
}

fn is_peer(row: &Row, other: &Row) -> bool {
    other.pods.first().is_some_and(|pod| row.ties.peers.contains(pod))
}
