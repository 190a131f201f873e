//! Former names of items in [`crate::reference`].

use crate::reference::ObjectRef;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Object;

impl ObjectRef {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `matches`")]
    pub fn names(&self, cluster: &Cluster, object: &Object) -> bool {
        self.matches(cluster, object)
    }
}
