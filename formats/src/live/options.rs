use crate::limits::Limits;
use crate::live::address::{Base, Namespace};
use crate::wire::epoch::Epoch;

/// Options for reading a live cluster.
#[derive(Clone, Debug, Default)]
pub struct LiveOptions {
    /// The path prefix of the API.
    pub base: Base,
    /// Read only this namespace, for a user who only has a Role there.
    pub namespace: Option<Namespace>,
    /// Request whole objects of the kinds whose spec or status a controller reads, and keep those fields. Secrets are
    /// never requested whole.
    pub facts: bool,
    /// The current time. It becomes simulated time 0, unless the cluster has a newer timestamp.
    pub now: Option<Epoch>,
    pub limits: Limits,
}
