### What stops working after a deletion.

outage_title = What stops working
outage_headline = Stops working
outage_refused = { $check ->
    [pod-security] The API server refuses new pods of { $objects }, because they violate the Pod Security level of their namespace.
    [parameter] The API server refuses new pods of { $objects }, because an admission policy requires its parameter { $missing_object }.
    [limit-range] The API server refuses new pods of { $objects }, because a quota requires the requests or limits that { $missing_object } supplied.
    [bounds] The API server refuses new pods of { $objects }, because their requests or limits do not fit a LimitRange.
   *[quota] The API server refuses new pods of { $objects }, because they lack the requests or limits that a quota requires.
    }
outage_workload_fails = { $reason ->
    [job-fails] { $object } fails, because the loss of its pod counts as a failure.
   *[no-ready-pod] { $object } is left without a ready pod.
}
outage_missing_reference = { $objects } still { $count ->
    [one] refers
   *[other] refer
} to { $missing_object }, which { $is_deleted ->
    [yes] is deleted
   *[no] is not in the input
}. { $reason ->
    [pods-refused] The API server refuses new pods.
    [pods-unschedulable] New pods stay Pending.
    [image-pull] New pods may fail to pull their images.
    [no-provisioning] Volumes of that class can no longer be provisioned or expanded.
    [no-dns] The pods lose their DNS names.
    [pod-cannot-restart] The containers keep running, but may not start again.
    [no-identity] The API server stops accepting the pod's token.
    [no-backend] The requests for that Service fail.
    [no-certificate] The hosts lose their certificate.
   *[pods-cannot-start] Running pods continue, but new pods cannot start.
}

## New pods that do not become ready

outage_created_count_with_unready = { $count } ({ $unready_count ->
    [one] { $unready_count } pod does
   *[other] { $unready_count } pods do
} not become ready)
outage_node_unresponsive = The new { $object } stays Pending: it is assigned to a node whose kubelet does not respond.
outage_no_room = The new { $object } stays Pending: no node that it can use has room for its requests.
outage_spread = The new { $object } stays Pending: it would break its topology spread constraint on every node that has room for it.
outage_pod_rules = The new { $object } stays Pending: required Pod affinity or a host port keeps it off every node that has room for it.
outage_anti_affinity = The new { $object } stays Pending: required anti-affinity keeps it off every node that it could use.
outage_volume_attached = The new { $object } does not start: its ReadWriteOnce volume stays attached to a node that is down. The volume is detached 6 minutes after the old pod is removed, or at once if that node is marked out of service.
outage_volume_unreachable = The new { $object } stays Pending: no remaining node that fits it matches the node affinity of its volume.
outage_configuration_missing = The new { $object } does not start: a ConfigMap or Secret that it needs is deleted or missing.
outage_configuration_assumed = A new pod needs { $object }, which is not in the input. It is assumed to exist; otherwise the pod does not start.
outage_template_unready = The new { $object } is assumed not to become ready, because no existing pod of the same template is ready.

## Data at risk

outage_volume_on_deleted_node = The data of { $object } is stored on a deleted Node. It is unreachable unless that Node returns, and lost if the machine is removed.
outage_volume_may_be_local = A pod on a deleted Node uses { $object }, whose volume is not in the input. If the volume is local, its data is on that Node.
outage_operator_may_delete_claim = An operator may delete { $object } and its data: a deleted object has a finalizer whose name mentions claims.
## Services

service_state = { $state ->
    [interrupted] { $service } has no ready pod for about { $duration }.
    [possibly-down] { $service } loses its last ready pod, and whether it gets another is not simulated.
    [deleted] { $service } is deleted while its pods still run, so its clients cannot reach them.
    [removed-with-pods] { $service } is removed with its pods.
    [unrouted] Deleting { $routes } cuts off { $service }, whose pods still run.
   *[down] { $service } is down: it is left without a ready pod.
    }
service_with_routes = { $state ->
    [unrouted] { $sentence }
    [interrupted] { $sentence } Meanwhile, requests through { $routes } fail.
   *[other] { $sentence } Requests through { $routes } then fail.
    }
service_with_hosts = { $state ->
    [unrouted] { $sentence } Requests for { $hosts } then fail.
    [interrupted] { $sentence } Meanwhile, requests for { $hosts } fail.
   *[other] { $sentence } Requests for { $hosts } then fail ({ $routes }).
    }
service_interrupted = Interrupted
service_removed = Removed with their pods
service_assumption = An interruption is as long as in the simulation, where a new pod is ready 2 seconds after it gets a node. Add the time that yours needs to start.
outage_conditional = { $source } is expected to create { $secret } again. If it does not: { $outage }
outage_claim_unavailable = The new { $object } stays Pending: one of its claims is gone or terminating.
outage_only_node_cordoned = The new pods stay Pending: the only node is cordoned.
outage_all_nodes_cordoned = The new pods stay Pending: every node is cordoned.
