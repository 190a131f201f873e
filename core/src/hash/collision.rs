//! How each controller handles a name collision: its create request for a hashed name fails with `AlreadyExists`.

/// The cached state of the ReplicaSet that already has the name that a Deployment computed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExistingReplicaSet {
    /// The ReplicaSet is not in the cache.
    NotCached,
    /// The Deployment controls the ReplicaSet (its controller reference has the Deployment's UID), and the templates
    /// are equal apart from the hash label.
    OwnAndEqual,
    /// The ReplicaSet has a different controller or a different template.
    Other,
}

/// What the Deployment controller does when creating a ReplicaSet fails with `AlreadyExists` (HS-9).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DeploymentCollision {
    /// Use the existing ReplicaSet.
    Use,
    /// Return the cache's `NotFound` error, and leave `collisionCount` unchanged.
    NotFound,
    /// Write this `collisionCount` and return the `AlreadyExists` error. The next sync computes another name.
    Count(i32),
}

/// Resolves a ReplicaSet name collision. The count increases by at most one per sync (HS-9).
pub fn deployment_collision(count: Option<i32>, existing: ExistingReplicaSet) -> DeploymentCollision {
    match existing {
        ExistingReplicaSet::NotCached => DeploymentCollision::NotFound,
        ExistingReplicaSet::OwnAndEqual => DeploymentCollision::Use,
        ExistingReplicaSet::Other => DeploymentCollision::Count(next_count(count)),
    }
}

/// What the StatefulSet controller does after creating a revision fails with `AlreadyExists` and it has read the
/// existing revision.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StatefulSetCollision {
    /// Use the existing revision, regardless of its owner.
    Use,
    /// Retry immediately with this `collisionCount`.
    Again(i32),
}

/// Resolves a revision name collision. `same_bytes` is whether both revisions have identical data (HS-22).
pub fn stateful_set_collision(count: i32, same_bytes: bool) -> StatefulSetCollision {
    if same_bytes {
        StatefulSetCollision::Use
    } else {
        StatefulSetCollision::Again(next_count(Some(count)))
    }
}

/// What the DaemonSet controller does after creating a revision fails with `AlreadyExists` and it has read the existing
/// revision.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DaemonSetCollision {
    /// Use the existing revision.
    Use,
    /// The live DaemonSet's `collisionCount` differs from the cached one. Return an error and leave the count
    /// unchanged.
    Stale,
    /// Write this `collisionCount` to the live object's status and return the `AlreadyExists` error.
    Count(i32),
}

/// Resolves a revision name collision, given the cached and the live `collisionCount`. `None` and 0 differ (HS-15).
pub fn daemon_set_collision(cached: Option<i32>, live: Option<i32>, same_bytes: bool) -> DaemonSetCollision {
    if same_bytes {
        DaemonSetCollision::Use
    } else if cached != live {
        DaemonSetCollision::Stale
    } else {
        DaemonSetCollision::Count(next_count(live))
    }
}

fn next_count(count: Option<i32>) -> i32 {
    count.unwrap_or(0).wrapping_add(1)
}
