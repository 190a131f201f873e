### Captions of the workload controllers' steps.

workload_expectations_absent = { $object } has no recorded expectations (pod creations or deletions to wait for), so it may create or delete pods.
workload_expectations_satisfied = { $object } has observed all the pod changes that it expected, so it may create or delete pods.
workload_expectations_expired = The expectations of { $object } expired after five minutes, so it may create or delete pods again.
workload_expectations_pending = { $object } does not create or delete pods until it observes its earlier changes ({ $pending }).
workload_expectation_counts = pending creations: { $creations }, pending deletions: { $deletions }
workload_no_expectations = no expectations recorded
workload_pods_counted =
    { $active ->
        [one] { $object } counts { $active } active pod in its cache ({ $desired } desired, { $terminating } terminating).
       *[other] { $object } counts { $active } active pods in its cache ({ $desired } desired, { $terminating } terminating).
    }
workload_creations_expected =
    { $count ->
        [one] { $object } now expects to observe { $count } pod creation.
       *[other] { $object } now expects to observe { $count } pod creations.
    }
workload_deletions_expected =
    { $count ->
        [one] { $object } now expects to observe { $count } pod deletion: { $pods }.
       *[other] { $object } now expects to observe { $count } pod deletions: { $pods }.
    }
workload_creation_observed = { $object } observes a new pod ({ $pending }).
workload_deletion_observed = { $object } observes the deletion of { $pod } ({ $pending }).
workload_deletion_not_tracked = { $object } is not waiting for the deletion of { $pod }, so its expectations do not change ({ $pending }).
workload_expectations_deleted = The controller discards its expectations for { $object }.
workload_batch_started =
    { $count ->
        [one] { $object } creates { $count } pod in slow-start batch { $batch }.
       *[other] { $object } creates { $count } pods in slow-start batch { $batch }.
    }
workload_creations_skipped =
    { $count ->
        [one] { $object } stops expecting { $count } pod creation that failed or was skipped ({ $pending }).
       *[other] { $object } stops expecting { $count } pod creations that failed or were skipped ({ $pending }).
    }
workload_deletion_failed = { $object } fails to delete { $pod } and stops expecting that deletion ({ $pending }).
workload_name_computed = { $object } hashes its pod template and names the new ReplicaSet { $name } (collisionCount { $count }).
workload_collision_count_unset = not set
workload_revision_chosen = { $object } uses ControllerRevision { $name } (revision { $revision }).
workload_name_collided = The name { $name } is already in use, so { $object } increases collisionCount to { $count }.
workload_event = An Event is recorded for { $object }: { $message }.
workload_error_logged = { $actor } logs an error: { $error }.
workload_sync_failed = The sync of { $object } fails: { $error }.
