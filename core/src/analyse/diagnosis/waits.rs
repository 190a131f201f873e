//! Lists what each terminating object waits for at the end of a run. Unlike [`Finding::chain`](super::Finding::chain),
//! the list is never truncated.

use super::chain::{ChainContext, direct_links};
use super::index::ObjectIndex;
use super::remedy::{edit_for_link, find_object};
use super::{Blocker, Coverage, Edit, storage};
use crate::Map;
use crate::analyse::ForecastRun;
use crate::controllers::operators;
use crate::object::{Object, ObjectKey};
use crate::slices::WorkBudget;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A direct blocker of a terminating object.
#[derive(Clone, Debug)]
pub struct Wait {
    /// The terminating object, at the end of the run.
    pub object: Arc<Object>,
    pub blocker: Blocker,
    /// The object that `object` waits for, if the blocker is an object.
    pub target: Option<Arc<Object>>,
    /// The edit that ends the wait, whether or not the edit is safe.
    pub edit: Option<Edit>,
}

impl Blocker {
    /// The object that is waited for.
    pub fn target(&self) -> Option<&crate::model::Identity> {
        match self {
            Blocker::Dependent(object)
            | Blocker::UnmappedKind {
                dependent: object, ..
            }
            | Blocker::ScopeMismatch(object)
            | Blocker::Refusal {
                dependent: object, ..
            }
            | Blocker::Instance(object)
            | Blocker::Content { object, .. } => Some(object),
            _ => None,
        }
    }
}

impl ForecastRun {
    /// The direct waits of every object that is still terminating.
    pub async fn waits(&self, work_budget: &mut WorkBudget) -> Vec<Wait> {
        let (view, world) = (self.view(), self.world());
        if !world.api().objects().any(|object| object.meta.is_deleting()) {
            return Vec::new();
        }
        let objects = world.api().objects().collect();
        let context = ChainContext {
            index: ObjectIndex::new(
                world.cluster(),
                objects,
                view.assumed_uids,
                Coverage::Dump,
                work_budget,
            )
            .await,
            storage_users: &storage::storage_users(world),
            log: view.log,
            config: world.config(),
            is_unresponsive: &|node| world.is_kubelet_down(node),
            time_origin: view.started_at,
            deletes_pods_first: false,
        };
        let index = &context.index;
        let terminating_objects = index.objects.iter().filter(|object| object.meta.is_deleting());
        let waits = terminating_objects.flat_map(|&object| {
            direct_links(&context, object).into_iter().map(move |link| Wait {
                object: object.clone(),
                target: link
                    .blocker
                    .target()
                    .and_then(|target| find_object(index, target)),
                edit: edit_for_link(index, &link),
                blocker: link.blocker,
            })
        });
        waits.collect()
    }

    /// For each terminating Argo CD or Flux object, its *inventory*: the deletions that its operator performs before it
    /// removes the finalizer. The flag says whether that list is complete.
    pub fn inventories(&self) -> Map<ObjectKey, (Vec<Edit>, bool)> {
        self.world().clone().with_reconcile_context(|cx| {
            let terminating_objects = cx.objects().filter(|object| object.meta.is_deleting());
            let inventories = terminating_objects.filter_map(|object| {
                let inventory = operators::inventory(cx, object)?;
                let deletions = inventory.objects.iter().map(|&managed_object| Edit::Delete {
                    object: Arc::new(managed_object.clone()),
                    policy: inventory.policy,
                    force: false,
                });
                Some((object.key(), (deletions.collect(), !inventory.incomplete)))
            });
            inventories.collect()
        })
    }
}
