### What a forecast does not simulate. The variants are the ids in core/src/controllers/limits.

limit_headline = Not simulated
limit_name = { $limit ->
    [admission-webhook] admission webhooks
    [webhook-backend] the loss of a webhook's backend
    [admission-policy] admission policies
    [resource-quota] resource quotas
    [limit-range] limit ranges
    [pod-security] Pod Security admission
    [system-priority-class] the protection of system PriorityClasses
    [node-capacity] node capacity
    [pod-placement] constraints between pods
    [custom-scheduling] custom scheduling
    [device-claims] device allocation
    [job-deadline] Job deadlines
    [job-exit-code] exit codes
    [cron-schedule] CronJob schedules
    [incomplete-workload] incomplete workloads
    [other-controller] re-creation by other controllers
    [gitops-sync] re-creation by Argo CD or Flux
    [kubelet-object] re-creation by the kubelet
    [api-server-object] re-creation by the API server
    [protection-finalizer] protection finalizers
    [load-balancer] cloud load balancers
    [volume-snapshot] volume snapshots
    [storage-driver] CSI driver settings
   *[permissions] permissions
}
# Follows a list of objects.
limit_effect = { $limit ->
    [admission-webhook] A webhook may refuse a deletion, the removal of a finalizer or a new pod.
    [webhook-backend] A webhook loses its Service or its last ready pod, so the requests that need it fail. Delete or change the webhook first.
    [admission-policy] The bound policy may refuse a deletion or a new pod.
    [resource-quota] The quota is used up or newer than the deleted pods, so it may delay or refuse their replacements.
    [limit-range] The range is newer than the deleted pods, so it may refuse their replacements.
    [pod-security] The pod template appears to violate the level that its namespace enforces, so new pods may be refused.
    [system-priority-class] A real API server refuses to delete a system PriorityClass.
    [node-capacity] Pods from a deleted Node request resources. Their replacements stay Pending if the other nodes have no room.
    [pod-placement] Pod affinity, topology spread or a host port may keep the pods of a deleted Node off the other nodes.
    [custom-scheduling] New pods wait for another scheduler, or for the removal of a scheduling gate.
    [device-claims] New pods may be unable to take over the devices of the deleted pods, and stay Pending if no other device is free.
    [job-deadline] The replacement pod starts over, so the Job may reach its deadline and fail.
    [job-exit-code] The Job's failure policy depends on exit codes. A deleted pod is assumed to exit with 137.
    [cron-schedule] The CronJob may start a missed run as soon as its running Job is gone.
    [incomplete-workload] The workload's spec or some of its dependents are missing, so neither replacements nor outages are forecast.
    [other-controller] The controlling owner remains, and its controller may create a replacement.
    [gitops-sync] Argo CD or Flux creates the object again at its next sync, unless the source no longer has it.
    [kubelet-object] The kubelet creates its Lease and its mirror pods again. A static pod keeps running.
    [api-server-object] The API server creates its own objects again, some of them only when it restarts.
    [protection-finalizer] A built-in controller removes the finalizer once the object is unused. The forecast treats it as an operator's.
    [load-balancer] The cloud controller deletes the load balancer, which can release its address, and then removes the finalizer.
    [volume-snapshot] With deletionPolicy Delete, the snapshot's data is destroyed.
    [storage-driver] The driver's volumes fall back to the default attach and mount settings, so new pods may not start.
   *[permissions] Users, workloads and controllers lose the permissions that this grants.
}
