//! Former names of items in [`crate::reference`].

use crate::reference::{ObjectRef, qualified_name};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Name, Object};

impl ObjectRef {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `matches`")]
    pub fn names(&self, cluster: &Cluster, object: &Object) -> bool {
        self.matches(cluster, object)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `qualified_name`")]
pub fn qualified(cluster: &Cluster, name: Name, group: Name) -> String {
    qualified_name(cluster, name, group)
}
