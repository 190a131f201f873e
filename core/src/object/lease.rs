use super::Time;

/// The fields of a node's heartbeat Lease that the node lifecycle controller reads. The controller ignores
/// `spec.leaseDurationSeconds` (KL-2).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LeaseFacts {
    /// `spec.renewTime`, with microsecond precision.
    pub renew_time: Option<Time>,
}
