//! Views of the workload controllers.

use super::{Context, EventResult, ExpectationsVerdict, ToView};
use kubeloupe_core::controllers::workloads;
use kubeloupe_core::controllers::workloads::WorkloadEffect;
use kubeloupe_core::sim::QueueName;
use kubeloupe_formats::result;
use kubeloupe_formats::text::internal::{sync_error_message, workload_key};

struct_view! {
    /// The creations and deletions that a controller has yet to observe (EX-1).
    Expected(expected: workloads::ControlleeExpectations, cx) {
        /// Pending creations. Negative if more were observed than expected (EX-3).
        add: i64 = expected.add,
        /// Pending deletions.
        del: i64 = expected.del,
        /// When the expectations were last set (EX-2).
        set_at: String = expected.set_at,
    }
}

derive_view! {
    /// The controller's expectations for one ReplicaSet.
    pub struct ExpectationsRecord {
        pub r#ref: String,
        pub expected: Expected,
        /// The result that a check would have now (EX-7).
        pub verdict: ExpectationsVerdict,
        /// The Pods whose deletion is expected.
        pub deletions: Vec<String>,
    }
}

impl Context<'_> {
    /// The ReplicaSet controller's expectations.
    pub fn expectations(&self) -> Vec<ExpectationsRecord> {
        let Some(controller) = self.world.workloads().replica_sets() else {
            return Vec::new();
        };
        let expectations = controller.expectations();
        let records = expectations.counters().records();
        records
            .map(|(key, expected)| ExpectationsRecord {
                r#ref: workload_key(&self.cluster.names, QueueName::ReplicaSet, key),
                expected: expected.to_view(self),
                verdict: expectations.counters().verdict(key, self.world.now()).into(),
                deletions: self.convert_all(expectations.tracked(key).into_iter().flatten()),
            })
            .collect()
    }
}

enum_view! {
    /// An effect of a workload controller. `left` holds the expectations that remain afterwards.
    WorkloadWhat[effect: WorkloadEffect => &effect.what, workloads::WorkloadEffectKind, cx] {
        /// Expectations were checked at the start of a sync (EX-7).
        Gate { verdict, expected } => "gate" { verdict: ExpectationsVerdict, expected: Option<Expected> }
        /// Pods were counted (RS-14).
        Pods { active, desired, terminating } => "pods" { active: u32, desired: i32, terminating: u32 }
        /// The expected creations were set.
        ExpectsCreations(count) => "expectsCreations" { count: u32 }
        /// The expected deletions were set.
        ExpectsDeletions(pods) => "expectsDeletions" { pods: Vec<String> }
        /// A creation was observed.
        CreationObserved { left } => "creationObserved" { left: Option<Expected> }
        /// A deletion was observed. `tracked` is true if it was expected.
        DeletionObserved { pod, tracked, left } => "deletionObserved" { pod: String, tracked: bool, left: Option<Expected> }
        /// A deleted workload's expectations were removed.
        ExpectationsDeleted => "expectationsDeleted" {}
        /// A slow-start batch of creations began. Batches are numbered from 1 (RS-18).
        Batch { number, size } => "batch" { number: u32, size: u32 }
        /// Skipped or failed creations are no longer expected (RS-15).
        Skipped { number, left } => "skipped" { number: u32, left: Option<Expected> }
        /// A failed deletion is no longer expected (RS-17).
        DeletionFailed { pod, left } => "deletionFailed" { pod: String, left: Option<Expected> }
        /// The name of a new ReplicaSet was computed (HS-7, HS-8).
        Named { name, collision_count } => "named" { name: String, collision_count: Option<i32> }
        /// Another ReplicaSet already has the name (HS-9).
        Collided { name, collision_count } => "collided" { name: String, collision_count: i32 }
        /// The ControllerRevision for new Pods was found or created (HS-14, HS-24).
        RevisionChosen { name, number } => "revisionChosen" { name: String, number: i64 }
        /// An Event was recorded.
        Event(event) => "event" {
            event: EventResult = result::EventResult::of_workload_event(cx.cluster, effect, event, cx.world.now()),
        }
        /// An error was logged, and the sync continued.
        Reported(error) => "reported" { error: String = sync_error_message(cx.cluster, cx.epoch, error) }
        /// The sync failed.
        Failed(error) => "failed" { error: String = sync_error_message(cx.cluster, cx.epoch, error) }
    }
}
