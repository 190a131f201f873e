### What a forecast does not simulate. The variants are the ids in core/src/analyse/limits.

limit_headline = Not simulated
limit_finalizers = A controller runs a cleanup for { $finalizers } that is not simulated.
limit_bound_policy = The policy { $policy } ({ $binding })
limit_admission_risk = { $operation ->
    [DELETE] { $control } may refuse the DELETE of { $objects }. A refused object stays, and a Namespace or an owner that waits for it stays Terminating.
    [UPDATE] { $control } may refuse an UPDATE of { $objects }, such as the removal of a finalizer or an owner reference. The deletion then stays stuck.
    [CREATE] { $control } may refuse the CREATE of new pods for { $objects }.
   *[PARAMETER] { $control } loses its parameter { $objects }, so it refuses every request that it matches, or stops checking them.
    }
limit_name = { $limit ->
    [volume-detach] the detaching of a volume
    [unread-kind] kinds that were not read
    [admission-webhook] admission webhooks
    [webhook-backend] the loss of a webhook's backend
    [admission-policy] admission policies
    [resource-quota] resource quotas
    [limit-range] limit ranges
    [pod-security] Pod Security admission
    [system-priority-class] the protection of system PriorityClasses
    [default-priority-class] the default priority
    [node-capacity] node capacity
    [preemption] preemption
    [operator-pods] pods that operators create
    [unseen-budgets] budgets that the input may lack
    [budget-status] the status of a budget
    [partial-cluster] pods that the input may lack
    [pod-placement] constraints between pods
    [volume-placement] where a volume can be used
    [eviction-admission] admission control of evictions
    [returning-pod] pods that may return to the node
    [pod-affinity] affinity to deleted pods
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
    [aggregated-api] the loss of an aggregated API
    [unready-replacement] running with fewer pods
    [empty-volume] running on an empty volume
    [admission-control] the removal of admission controls
    [traffic] network traffic
    [workload-policy] autoscaling and disruption rules
    [cluster-configuration] cluster configuration
    [unclassified-kind] unknown kinds
    [custom-resource] operators
    [unknown-finalizer] unknown finalizers
    [custom-reference] references in custom resources
    [unseen-users] users that the input does not show
    [unseen-dependents] objects that the input may lack
    [incomplete-input] input that could not be read
    [unfinished-simulation] the rest of the run
    [controllers-off] controllers that are switched off
    [cluster-service] services to the cluster
    [lost-with-node] pods and files that go with a Node
    [operator-removed] the loss of an operator
    [bypassed-budget] a bypassed disruption budget
    [possible-outage] an outage that the input does not confirm
    [regenerated-secret] a Secret that gets new content
    [possible-data-loss] possible data loss
    [claim-users] the pods that use a claim
    [approximated-version] this version of Kubernetes
    [not-assessed] harm outside a dump
    [unfinished-drain] the end of a drain
   *[permissions] permissions
}
# Follows a list of objects.
limit_effect = { $limit ->
    [volume-detach] The driver detaches the volume, even under a running pod.
    [unread-kind] A dump cannot show that a kind has no objects. Add the kind to it, or use the kubectl plugin.
    [admission-webhook] A webhook may refuse a deletion, the removal of a finalizer or a new pod.
    [webhook-backend] A webhook loses its Service or its last ready pod, so the requests that need it fail. Delete or change the webhook first.
    [admission-policy] The bound policy may refuse a deletion or a new pod.
    [resource-quota] The quota is used up, is newer than the deleted pods or requires requests, so it may delay or refuse their replacements.
    [limit-range] The range is newer than the deleted pods, so it may refuse their replacements.
    [pod-security] Whether new pods meet the level that the namespace enforces depends on its version or on a mutating webhook, so they may be refused.
    [system-priority-class] A real API server refuses to delete a system PriorityClass.
    [default-priority-class] New pods that name no PriorityClass get priority 0 instead, which changes what they can preempt and what can preempt them.
    [node-capacity] Whether the new pods get a node depends on which nodes the scheduler chooses, or the input lacks the requests or the nodes' allocatable resources.
    [preemption] A new pod has no room, so the scheduler may delete pods of lower priority on other nodes.
    [operator-pods] An operator may create pods and budgets for it, and the assumed cluster lacks them.
    [unseen-budgets] The input has no PodDisruptionBudget, so it may omit one that blocks the drain. Add poddisruptionbudgets to the dump, or use the kubectl plugin, which can tell that there are none.
    [budget-status] The budget's status cannot be reproduced from the input. Its spec may be invalid, or some of its pods or their controller may be missing.
    [partial-cluster] The input has pods of at most one namespace, so the node may have other pods, and the other nodes less room. Dump all namespaces with -A.
    [pod-placement] Pod affinity, topology spread, a host port or a RuntimeClass may keep the pods of a deleted or cordoned Node off the other nodes.
    [volume-placement] A volume may not follow the pod to another node. Its claim or PersistentVolume is not in the input, it has a hostPath or a zone label instead of node affinity, or several pods share it although it allows one node.
    [eviction-admission] This matches evictions, so it may refuse them and hold the drain.
    [returning-pod] The template names a node or tolerates a cordon, so the new pod may start on the drained node again.
    [pod-affinity] Its pods must run near other pods. If those are the deleted ones, its next pod stays Pending.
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
    [load-balancer] A controller deletes the load balancer, which can release its address. If the Service has a finalizer, it remains until then.
    [volume-snapshot] The input lacks the VolumeSnapshotContent. If its deletionPolicy is Delete, the snapshot's data is destroyed.
    [storage-driver] The driver's volumes fall back to the default attach and mount settings, so new pods may not start.
    [aggregated-api] The API stops responding, so its clients fail.
    [unready-replacement] No ready pod replaces a deleted one, and the remaining pods may not be enough.
    [empty-volume] The claim is created again with an empty volume, so the new pod starts without the data.
    [admission-control] The API server stops applying these rules and defaults, so it may admit or refuse other objects than before.
    [traffic] Requests that depend on it may fail, or may no longer be restricted. The input does not show who sends them.
    [workload-policy] Pods that remain are no longer scaled, grouped or protected in this way.
    [cluster-configuration] Components of the cluster read this, and what they do without it is not simulated.
    [unclassified-kind] Nothing is known about the effects of deleting this kind.
    [custom-resource] Its operator is not simulated, and may delete data or other objects.
    [unknown-finalizer] A controller runs a cleanup that is not simulated.
    [custom-reference] A field appears to refer to a deleted object. The operator or driver that reads it may fail, or create the object again.
    [unseen-users] Something that the input does not show may use it, for example by reading it through the API.
    [unseen-dependents] More may be deleted than the input shows. A dump cannot show that a kind has no objects, so add the missing kinds, or read the cluster with the kubectl plugin.
    [incomplete-input] A part of the input was not read, so the deletion may affect more than is listed.
    [unfinished-simulation] The simulation stopped before the cluster was at rest.
    [controllers-off] Some controllers were not selected, so their reactions are missing.
    [cluster-service] This appears to serve the cluster, as an add-on, an operator or a part of the control plane does. What depends on it is not simulated.
    [lost-with-node] Nothing replaces the pod, or its hostPath files stay on the deleted or cordoned Node.
    [operator-removed] The operator that must remove its finalizer is deleted too.
    [bypassed-budget] Deleting pods does not consult this budget, and leaves fewer ready pods than it requires. The application may not tolerate that.
    [possible-outage] This may stop working, but that depends on something that the input does not show, such as which pod takes over or whether an image needs its pull Secret.
    [regenerated-secret] The Secret is created again with a newly generated value or key, and the old one is lost. Whatever relies on the old one may stop working.
    [possible-data-loss] Its data may be destroyed. Check the volume and its reclaim policy.
    [claim-users] It stays Terminating for as long as a pod uses it, and the input does not show whether one does.
   *[permissions] Any users, workloads and controllers to which this applies lose the permissions that it grants.
}
limit_accept = If you know that these limits do no harm, accept them with:
limit_accepted = As requested, these limits are accepted: { $limits }.
limit_accept_unused = No limit of this forecast matches { $patterns }.
