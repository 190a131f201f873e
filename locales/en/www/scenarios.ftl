scenario_examples = Example clusters
scenario_try_deletion = Try a deletion
scenario_back = Back to the scenario
scenario_needs_file = Open the scenario together with the files it references
scenario_checks_passed = { $count ->
    [one] { $passed } of { $count } check passed
   *[other] { $passed } of { $count } checks passed
}
scenario_passed = ✓ passed
scenario_failed = ✗ failed

example_title = { $slug ->
    [foreground] Foreground deletion waits for blocking dependents
    [finalizer] A finalizer blocks deletion until it is removed
    [queue] Thirty Pods fill attemptToDelete
    [recreated] A re-created owner has a different UID
    [namespace] A namespace is deleted only when it is empty
    [rollout] A Deployment is rolled out, scaled down and deleted
    [outage] A Pod evicted from an unreachable node stays in Terminating
    [workers] Workers share one request limit
    [absent-cache] The absent-owner cache forgets its oldest entry
    [new-kind] A new kind waits for discovery
    [merge-patch] A custom resource needs a JSON merge patch
    [virtual-identity] A virtual node changes its identity
    [ignored] An ignored resource is never collected
   *[revision-collision] A StatefulSet's revision name is taken
    }
example_about = { $slug ->
    [foreground] The Deployment waits for its ReplicaSet, which waits for its Pod. The ConfigMap is deleted immediately and does not block its owner.
    [finalizer] The ConfigMap stays in Terminating until its finalizer is removed after one minute. The Secret it owns is then garbage collected.
    [queue] Two workers drain a queue of 30 Pods, and each of their requests takes 100 ms. Change the flags in Settings to make them faster or slower.
    [recreated] Owner references match by UID. The orphaned Secret is kept, but a restored Secret that references the old UID is garbage collected.
    [namespace] Everything in the namespace is deleted except a Secret with a finalizer. The namespace controller retries until that Secret is deleted.
    [rollout] The controllers create a ReplicaSet and three Pods. Scaling down deletes two Pods, and deleting the Deployment removes the rest.
    [outage] The node is tainted after its grace period, and the Pod is evicted 300 s later. The Pod remains until the kubelet responds. The Nodes view shows node health in detail.
    [workers] Two workers delete eight Secrets, but their client may send only two requests a second: twice --kube-api-qps. More workers would not be faster.
    [absent-cache] The cache holds 2 owners here, instead of 500. Three are deleted at once, so a worker must look each of them up again. Only a-2 finds its owner in the cache.
    [new-kind] The Widget's owner is deleted at 3 s, but the collector does not watch the new kind until its next API discovery, at 30 s.
    [merge-patch] Both dependents lose one owner. The Secret takes one PATCH. The Widget rejects the strategic merge patch with status 415, and takes two.
    [virtual-identity] Two Secrets give different names for one owner UID. When the first name is not found, the virtual node takes the second, and is looked up again.
    [ignored] This collector ignores Secrets, as every collector ignores Events. The Secret is not in its graph, and so outlives its owner.
   *[revision-collision] A ControllerRevision with other data has the name that the template hashes to. The controller counts a collision, and hashes again.
    }
