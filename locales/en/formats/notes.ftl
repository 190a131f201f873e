### Notes about input that was skipped, corrected or assumed.

note_duplicates = The input has duplicates of { $objects }. The newest copy is used.
note_recreated = The input has { $objects } with different uids. The most recently created object is used.
note_shared_uid = These objects have no UID of their own: { $objects }. Either an aggregated API reuses UIDs, which can keep the garbage collector from deleting objects, or the input was anonymized, so that owners cannot be verified.
note_uid_generated = A missing uid was generated for { $objects }.
note_owner_without_uid = An owner reference of { $objects } has no uid and matches no object by kind and name, so a uid was generated.
note_owner_guessed = An owner reference of { $objects } has no uid, so the owner was matched by kind and name.
note_uid_from_references = The missing uid of { $objects } was copied from the dependents' owner references.
note_namespace_assumed = No namespace is set on { $objects }, so `{ $namespace }` is used.
note_namespace_dropped = The namespace of { $objects } is ignored, because the kind is cluster-scoped.
note_api_version_assumed = The missing apiVersion of { $objects } was inferred from the kind.
note_kind_assumed = The input has no CRD for { $kind }. The kind is assumed to be served as { $resource } ({ $scope }).
note_namespaced = namespaced
note_cluster_scoped = cluster-scoped
note_version_assumed = { $version } { $kind } is not built into this Kubernetes version. It is assumed to be served.
note_duplicate_key = the key `{ $key }` is repeated. As in kubectl, the last value of a repeated key is used.
note_duplicate_keys_more =
    { $count ->
        [one] { $count } more file has repeated keys.
       *[other] { $count } more files have repeated keys.
    }
note_implied_controllers = This file has no version line, but it has `snapshot`, `authored` or `resume`. It is therefore read as `v1`, in which only the garbage collector, the namespace controller and the kubelets run. To run all controllers, add `kubeloupe: v2`.
note_watch_events = watch events were replayed. Each object has its last state, and deleted objects are omitted.
note_from_graph =
    { $count ->
        [one] { $place }: { $count } object was read from a garbage collector graph. The graph omits finalizers, labels, grace periods, blockOwnerDeletion (assumed false), and objects without owners or dependents. Owners skipped because the collector has not observed them: { $unobserved }.
       *[other] { $place }: { $count } objects were read from a garbage collector graph. The graph omits finalizers, labels, grace periods, blockOwnerDeletion (assumed false), and objects without owners or dependents. Owners skipped because the collector has not observed them: { $unobserved }.
    }
note_doubtful_edges =
    { $count ->
        [one] { $count } reference to a missing owner may be wrong, because the graph can confuse that owner with one of its dependents.
       *[other] { $count } references to a missing owner may be wrong, because the graph can confuse that owner with one of its dependents.
    }

## Skipped input

note_skipped = { $place } was skipped: { $reason }.
note_skipped_more = { $place } and { $count } more entries in that file were skipped: { $reason }.
note_skipped_scalar = it is a scalar value, not an object
note_skipped_list = the list contains no objects
note_skipped_no_kind = it has no kind
note_skipped_no_api_version = it has no apiVersion
note_skipped_no_name = it has no name
note_more_skipped =
    { $count ->
        [one] Skipped { $count } more entry that is not a Kubernetes object.
       *[other] Skipped { $count } more entries that are not Kubernetes objects.
    }
note_file_skipped = Skipped { $error }
note_files_skipped =
    { $count ->
        [one] Skipped { $first }: { $reason }.
       *[other] Skipped { $count } files, including { $first }: { $reason }.
    }
note_skipped_extension = the file extension is not JSON or YAML
note_skipped_link = links are not followed
note_skipped_special = only regular files are read
note_skipped_unreadable = permission denied
note_files_skipped_more =
    { $count ->
        [one] { $count } more file was skipped. Use --json for the full list.
       *[other] { $count } more files were skipped. Use --json for the full list.
    }
note_unrecognized_text_skipped =
    { $count ->
        [one] { $place }: skipped { $count } line of unrecognized text.
       *[other] { $place }: skipped { $count } lines of unrecognized text.
    }
note_logs_skipped =
    { $count ->
        [one] { $place }: skipped { $count } line of kubectl messages or logs.
       *[other] { $place }: skipped { $count } lines of kubectl messages or logs.
    }

## Incomplete input

note_assumed_cluster = The input has manifests, so their cluster is assumed: they run alone on Nodes that fit, what they refer to exists, and a volume has the reclaim policy Delete unless they state another.
note_manifests = Warning: the input is a manifest, not a dump of a cluster, so it lacks the pods and other objects that controllers would create. { $advice }
note_manifests_advice = To apply it to an empty cluster, open it in the app, or write a scenario in the same folder with the line `files: [FILE]`. For `kubeloupe run`, add any `actions`. For `kubeloupe figure`, add a line such as `steps: [kubectl: kubectl delete KIND/NAME -n NAMESPACE]`.
note_incomplete_input = Warning: the input is incomplete. This result covers only the objects that were read, and an owner that seems to be missing may exist.
note_request_failed = a request failed, so objects may be missing: { $message }
note_pages_missing = later pages of this list are missing. Run `kubectl get KIND -o json`, which reads all pages.
note_objects_missing =
    { $count ->
        [one] { $count } more object is missing, because this is one page of a longer list. Run `kubectl get KIND -o json`, which reads all pages.
       *[other] { $count } more objects are missing, because this is one page of a longer list. Run `kubectl get KIND -o json`, which reads all pages.
    }
note_archive_end_missing = the tar archive has no end marker, so files may be missing. Copy or download it again.
note_logs_end_missing = the file ends inside container logs, so later objects may be missing. Export it again.
note_incomplete_discovery = { $place }: kubectl could not list { $groups }, so objects may be missing and namespace deletions cannot finish.
note_api_service_unavailable = APIService { $name } is not available ({ $reason }), so API discovery fails and namespace deletions cannot finish.
note_discovery_failure_reported = A condition of { $namespace } reports that API discovery fails. Add APIServices to the input to confirm this.
note_resource_not_listed = Could not list { $resource }: { $reason }. The result omits these objects.
note_not_listed_unauthorized = authentication failed (401)
note_not_listed_forbidden = access is forbidden (403)
note_not_listed_not_found = the resource was not found (404)
note_not_listed_metadata_only_unsupported = the server does not support metadata-only requests (406)
note_not_listed_continue_token_expired = the continue token expired (410)
note_not_listed_status = the server returned status { $status }
note_not_listed_unreachable = the server did not respond
note_not_listed_unreadable = the response is not a list of objects
note_one_namespace_read =
    { $count ->
        [one] Only the namespace { $namespace } was read. Other namespaces and { $count } cluster-scoped resource type were skipped, and owners among them are assumed to exist.
       *[other] Only the namespace { $namespace } was read. Other namespaces and { $count } cluster-scoped resource types were skipped, and owners among them are assumed to exist.
    }
note_events_not_read = Events were not read, because the garbage collector ignores them.
note_pods_assumed_running =
    { $count ->
        [one] Only the metadata of { $count } pod was read. It is assumed to be running, with a grace period of 30s.
       *[other] Only the metadata of { $count } pods was read. They are assumed to be running, with a grace period of 30s.
    }

## Limits of the simulation

note_simulated_version_differs = The cluster reports version { $version } and is simulated as 1.{ $minor }.
note_action_rejected = At { $time }, the API server rejected { $request } ({ $status }, { $rule }): { $message }.
note_result_truncated = The result is truncated. Omitted requests: { $requests }; Events: { $events }; trace steps: { $steps }; node and zone changes: { $changes }.
note_controller_without_pods = The simulated { $name } controller manages only ControllerRevisions and does not create pods.
note_taint_race = At { $time }, node { $node } gets its NoExecute taint just before evictions stop, because the health check queues failed nodes before it lowers the rate. This is a race (ND-4): one node usually gets through, and it can be any of those in the queue. Set nodes.taintDuringPass to false for the other outcome.
note_avoided_taint = At { $time }, evictions stop in zone { $zone } just before a queued node is tainted. In a real cluster, one node usually gets the NoExecute taint first, and its pods are evicted (ND-4). Set nodes.taintDuringPass to true for that order.
note_flag_without_effect = The flag { $name } has no effect, because its controller is not simulated.
note_older_minor = Kubernetes 1.{ $minor } is older than the verified versions (1.29 and later). It is simulated as 1.29, with a few of its own behaviours, so results may be inaccurate.
note_switch_without_effect = The switch { $name } has no effect, because that behaviour is not simulated.
note_gate_without_effect = The feature gate { $name } has no effect on the simulation.
note_field_not_simulated = The change of { $field } in a { $kind } is stored, but no controller in this simulation reacts to it. A real cluster can.
note_field_ignored = The API server ignores { $field } of a { $kind } in this request. It changes only through the { $subresource } subresource.
note_field_outside_status = The API server ignores { $field } of a { $kind } in a patch of its status subresource.
note_invalid_fields = An API server would refuse { $object }: { $cause }. It is simulated anyway. Check the spelling and the indentation.
note_uncovered_fields = This simulation does not act on { $fields } in { $object }. A real cluster does, so its result can differ.
note_object_refused = An API server would refuse { $object }: { $cause }. It is kept as you wrote it, but creates nothing until you correct it.
note_idle_deployment_with_pods = { $object } is idle, and neither replaces nor adds Pods. A Deployment does not own Pods directly, so put a ReplicaSet between it and its Pods.
note_idle_several_replica_sets = { $object } is idle, and does not scale its ReplicaSets. At rest, only one ReplicaSet of a Deployment has Pods, so remove the Pods of the others.
note_idle_pod_names = { $object } is idle, and neither replaces nor adds Pods. Give its Pods its own name and consecutive numbers, as in db-0 and db-1.
note_idle_daemon_set = { $object } is idle, and neither replaces nor adds Pods. A DaemonSet runs one Pod on each Node, so add a Node for each of its Pods.
note_idle_pod_labels = { $object } is idle, and neither replaces nor adds Pods. One of its Pods has labels that it does not select, so give all of its Pods the same "app" label.
note_approximated_name = An earlier release generated the name { $name }, and its Pod cannot be determined. The name now stands for { $reference }, where the number counts the workload's Pods in the order of their creation. In a file, write that form to choose the Pod yourself.
note_preemption = A Pod lacks room, and Pods of lower priority are running. The real scheduler may preempt them, which is not simulated.
note_repeated_evictions = A NoExecute taint evicts each replacement of a Pod, and a real cluster would go on replacing it. The simulation stops evicting it after three rounds, until a taint changes or you act.
note_removed_api_version = A real cluster refuses { $object }, because it no longer serves { $version }. Use apps/v1, which requires spec.selector.
note_gap = { $gap ->
    [absent] The dump does not show which objects of the kind { $kind } exist, so no Pod waits for one. In a real cluster, a Pod can. Add that kind to the dump.
    [command] A dump does not keep the commands of a Job, so its Pods keep running. In a real cluster, they end.
    [hash] A dump does not keep the templates of ControllerRevisions. One of them is named after the hash of this { $kind }'s template, so it is assumed to contain that template.
    [incomplete] A { $kind } lacks its spec or some of its Pods in the dump, so it creates no Pods here. In a real cluster, it can.
    [pending] The dump does not show why a Pod is Pending, so it stays Pending. In a real cluster, this change can let it start.
    [revision] A dump does not keep the templates of ControllerRevisions, and none is named after the hash of this { $kind }'s template. It therefore gets a new revision, and can replace the Pods that it adopts. A real cluster keeps them if their template is the same.
    [security] The namespace enforces Pod Security, which is simulated only in part. A real cluster can refuse more Pods.
    [users] The dump may lack Pods that use this claim, so it stays protected. A real cluster removes it if no Pod uses it.
   *[policy] The dump has a { $kind }, which is not simulated in full. In a real cluster, it can refuse or alter this change.
    }
note_unselected_controller = { $object } gets no Pods, because its controller does not run. Add { $controller } to the selected controllers.
