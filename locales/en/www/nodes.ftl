## Toolbar

nodes_preset_title = { $slug ->
    [one-node] One node fails
    [half-zone] 60% of a small zone
    [half-large-zone] 60% of a large zone
    [one-zone] One zone fails
    [all-zones] All zones fail
    [stale-breaker] Stale Leases, circuit breaker on
    [stale-no-breaker] Stale Leases, circuit breaker off
    [drain] A drain that a budget paces
    [blocked-drain] A blocked drain
    [memory-pressure] A node runs out of memory
   *[other] Three zones
}
nodes_dump_end = { $count ->
    [1] 1 Pod was evicted.
   *[other] { $count } Pods were evicted.
    } { $replaces ->
    [yes] Only ReplicaSets replace Pods, because this view does not run a dump's other workload controllers.
   *[no] This view does not run a dump's workload controllers, so no Pod is replaced. You can turn on ReplicaSets in Settings.
    }
nodes_side_label = Simulation to show
nodes_side = Settings { $side }
nodes_side_breaker = { $enabled ->
    [yes] { $side }: breaker on
   *[no] { $side }: breaker off
    }
nodes_outcome_none = { $count ->
    [0] Outcome: all nodes stay ready
    [1] Outcome: up to 1 node not ready, no Pods evicted
   *[other] Outcome: up to { $count } nodes not ready, no Pods evicted
    }
nodes_outcome_evicted = { $count ->
    [one] Outcome: 1 Pod evicted from { $zones }
   *[other] Outcome: { $count } Pods evicted from { $zones }
    }
nodes_outcome_mixed = { $count ->
    [one] Outcome: 1 Pod evicted from { $zones }, none from { $others }
   *[other] Outcome: { $count } Pods evicted from { $zones }, none from { $others }
    }
nodes_outcome_pending = { $outcome }. More evictions are due after the end of the run.
nodes_two_zones = { $first } and { $second }
nodes_zone_count = { $count } zones
nodes_simulating = Simulating… { $time }
nodes_step_limit = The simulation reached its step limit at { $time }. Increase maxSteps in the scenario file.

## Picture and menus

nodes_picture = Zones and their nodes
nodes_loading = Loading nodes…
nodes_menu_heading = { $name } at { $time }
nodes_menu_fail = { $is_zone ->
    [yes] Fail the zone
   *[no] Fail the node
    }
nodes_menu_recover = Recover
nodes_menu_drain = Drain
nodes_menu_stop_drain = Stop the drain
nodes_menu_cordon = Cordon
nodes_menu_uncordon = Uncordon
nodes_drain_is_forecast = A drain of the open cluster is shown as a forecast, with --ignore-daemonsets and --delete-emptydir-data.
drain_forecast = Forecast a drain
drain_forecast_totals = Effects
nodes_detail_state = State
nodes_detail_lease = Lease renewed { $time } ago

## Faults

nodes_faults = Faults
nodes_rare_faults = Rare faults and orders
nodes_no_faults = No faults
nodes_new_fault = Add a fault at any time
nodes_add_fault = Add fault
nodes_remove_fault = Remove "{ $fault }" at { $time }
nodes_fault_down = Outage
nodes_fault_lease = Lease renewals stop
nodes_fault_status = Status updates stop
nodes_fault_not_ready = kubelet reports NotReady
nodes_fault_clock = Clock set back { $time }
nodes_fault_recovers = Recovery
nodes_fault_cache_stalls = Lease cache stalls
nodes_fault_cache_resumes = Lease cache resumes
nodes_fault_reads =
    { $count ->
        [one] Next Lease read fails
       *[other] Next { $count } Lease reads fail
    }
nodes_fault_restart = Controllers restart
nodes_fault_other = Other fault from the scenario file
nodes_all_zones = All zones
nodes_in_zone =
    { $count ->
        [one] 1 node in { $zone }
       *[other] { $count } nodes in { $zone }
    }
nodes_labelled = { $label }: { $value }
nodes_form_fault = Fault type
nodes_form_zone = Zone
nodes_form_nodes = Nodes
nodes_form_all = All
nodes_form_start = Start time (s)
nodes_form_duration = Recover after (s)
nodes_form_never = Never

## Flags and cluster

nodes_reset = Reset
nodes_breaker_about = This feature gate pauses node health checks while the Lease cache is stale, so that healthy nodes are not marked Unknown.
nodes_taint_during_pass = Taint one node before evictions stop
nodes_taint_during_pass_about = The taint loop races with the health check that stops a zone's evictions. In a real cluster, it usually wins.
nodes_compare = Compare two sets of settings
nodes_cluster = Cluster
nodes_pods_per_node = Pods per node
nodes_replaces = Replace evicted pods (ReplicaSets)
nodes_duration = Simulated duration
nodes_size =
    { $zones ->
        [one] 1 zone
       *[other] { $zones } zones
    }, { $nodes ->
        [one] 1 node
       *[other] { $nodes } nodes
    }, { $pods ->
        [one] 1 pod
       *[other] { $pods } pods
    }
nodes_none_in_dump = This dump has no Nodes. Run this command, which includes them, and open its output.
nodes_none = This cluster has no Nodes. Open a file that has some, such as a dump that includes them.
nodes_too_many_zones = This view can generate at most { $max } zones. Enter a smaller number.
nodes_too_large = This view supports at most { $nodes } nodes and { $pods } pods. Use a smaller cluster.
nodes_assumes_running = Assumption: the controllers were already running when the dump was taken. A node is down if its Lease is out of date or its Ready condition is Unknown.
nodes_assumes_ready = Assumption: all nodes are ready, because the dump has no node conditions.
nodes_assumes_tolerations = Assumption: pods have the default 300-second tolerations, because the dump has no tolerations.

## Charts and events

nodes_charts_about = Zone metrics over time
nodes_chart_ready = Ready nodes
nodes_chart_state = Zone state
nodes_chart_queued = Nodes waiting to be tainted
nodes_chart_tainted = NoExecute taints added
nodes_chart_evicted = Pods evicted
nodes_chart_threshold = Disruption threshold (ready)
## Building a cluster

nodes_add_zone = Zone
nodes_add_node = Node in { $zone }
nodes_add_pod = Add a Pod
nodes_remove_pod = Remove a Pod
nodes_remove_node = Remove the node
nodes_remove_zone = Remove the zone
nodes_budget_allow = Allow one eviction
nodes_budget_delete = Delete the budget
nodes_workload_budget = { $exists ->
    [yes] Disruption budget…
   *[no] Add a disruption budget…
}
nodes_remove_budget = Remove the budget
nodes_zone_size = Number of nodes
nodes_budget = Budget { $app }: { $count } unavailable
nodes_budget_about = It limits the evictions of a drain, but not those after a failure.
nodes_menu_fail_some = Fail some nodes…
nodes_fail_count = Nodes to fail, of { $total }
nodes_apply = Apply
nodes_last_node = A cluster needs at least one node. Add another before you remove this one.
nodes_plan_too_large = A cluster that you build can have at most { $nodes } nodes and { $pods } Pods. For a larger one, open a scenario file with “generate”.
nodes_select_hint = Select a node to see its Lease and its Pods.
nodes_detail_taint = Taint: { $taint }
nodes_offer_zones = This cluster has no Nodes. It can run on three zones of four nodes, each with 4 CPUs and 16Gi of memory.
nodes_add_zones = Add three zones
nodes_node_size = { $is_one ->
    [yes] Each node has 1 CPU and { $memory } of memory.
   *[no] Each node has { $cpu } CPUs and { $memory } of memory.
    }
nodes_suggestion = { $first } { $pods ->
    [some] Press Next to fail { $zone } and see what survives, or select a node or a zone.
    [removed] No Pod is left. Press Next to start over and fail { $zone }.
   *[none] Add a workload, or press Next to fail { $zone }.
    }
nodes_cpus = CPUs per node
nodes_memory = Memory per node (Gi)
nodes_deployment_about = It has three replicas.
nodes_stateful_set_about = It has three replicas, each with a volume.
nodes_too_many_nodes = The menus can give a cluster at most { $max } nodes. Enter a smaller number, or open a scenario file with “generate”.
nodes_not_last = { $name } cannot be removed, because the nodes of its zone are numbered without gaps. Lower the zone’s number of nodes instead.
nodes_zonal_volumes = Volumes belong to one zone
nodes_zonal_volumes_about = Like a cloud disk, a provisioned ReadWriteOnce volume can be used only in the zone of its first Pod.
nodes_replicas = Replicas
nodes_edit_manifest = Edit manifest…
nodes_manifest_about = The cluster starts again with this manifest, and your actions are repeated.
nodes_manifest_identity = The text must be one manifest of { $workload }. Restore its kind, namespace and name, and remove any other object.
nodes_manifest_refused = The API server refuses { $cause }. Correct the manifest, and apply it again.
nodes_workload_gone = The cluster no longer has { $workload }. Restore it with Undo or Redo, and apply the manifest again.
nodes_outcome_workloads = { $undrained ->
    [0] Outcome: { $summary }
    [1] Outcome: 1 node not drained, { $summary }
   *[other] Outcome: { $undrained } nodes not drained, { $summary }
    }
nodes_drain_not_alone = The cluster was not changed. A drain of the open cluster is shown as a forecast, which cannot include other commands or a second node. Run each drain by itself.
