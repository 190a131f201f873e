//! Former names of items in [`crate::model`].

use crate::model::{Config, Rule, Watcher};

#[doc(hidden)]
#[deprecated(note = "renamed to `QueueReason`")]
pub use crate::model::QueueReason as Why;

#[doc(hidden)]
#[deprecated(note = "renamed to `WorkloadEffectKind`")]
pub use crate::model::WorkloadEffectKind as WorkloadWhat;

impl Config {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `manages_revisions`")]
    pub fn keeps_histories(&self) -> bool {
        self.manages_revisions()
    }
}

impl Rule {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_reconciler_rule`")]
    pub fn is_of_reconciler(self) -> bool {
        self.is_reconciler_rule()
    }
}

impl Watcher {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_node_controller`")]
    pub fn is_of_nodes(self) -> bool {
        self.is_node_controller()
    }
}
