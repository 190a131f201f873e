use crate::object::{Name, Names, Object};
use core::cmp::Ordering;

/// The namespace and name of a pod.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PodId {
    pub namespace: Name,
    pub name: Name,
}

impl PodId {
    pub fn of(pod: &Object) -> Self {
        PodId {
            namespace: pod.meta.namespace,
            name: pod.meta.name,
        }
    }

    /// Compares by namespace and then by name, as strings. The derived `Ord` compares interned ids instead.
    pub fn compare(self, other: Self, names: &Names) -> Ordering {
        names
            .compare(self.namespace, other.namespace)
            .then_with(|| names.compare(self.name, other.name))
    }
}
