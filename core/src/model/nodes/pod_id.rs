use crate::object::{Name, Names, Object};
use core::cmp::Ordering;

/// A pod, by its place.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PodId {
    /// Its namespace.
    pub namespace: Name,
    /// Its name.
    pub name: Name,
}

impl PodId {
    /// The place of this pod.
    pub fn of(pod: &Object) -> Self {
        PodId {
            namespace: pod.meta.namespace,
            name: pod.meta.name,
        }
    }

    /// Compares two pods by the texts of namespace and name.
    pub fn compare(self, other: Self, names: &Names) -> Ordering {
        names
            .compare(self.namespace, other.namespace)
            .then_with(|| names.compare(self.name, other.name))
    }
}
