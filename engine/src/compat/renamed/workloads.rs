//! Former names of items in [`crate::workloads`].

#[doc(hidden)]
#[deprecated(note = "renamed to `ReplicaSetView`")]
pub type SetView = crate::workloads::ReplicaSetView;
