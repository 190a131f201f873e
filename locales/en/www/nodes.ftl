## Presets and results

nodes_presets = Presets
nodes_preset_one_node = One node fails
nodes_preset_half_zone = 60% of a small zone
nodes_preset_half_large_zone = 60% of a large zone
nodes_preset_one_zone = One zone fails
nodes_preset_all_zones = All zones fail
nodes_preset_stale_breaker = Stale Leases, circuit breaker on
nodes_preset_stale_no_breaker = Stale Leases, circuit breaker off
nodes_result = Simulation result
nodes_peak_not_ready = Nodes not ready (peak)
nodes_tainted = NoExecute taints added
nodes_evicted = Pods evicted
nodes_created = Pods created
nodes_worst = Worst zone state
nodes_first_at = first at { $time }
nodes_compare = Compare settings
nodes_side_label = Simulation to show
nodes_loading = Loading nodes…
nodes_simulating = Simulating… { $time }
nodes_step_limit = The simulation reached its step limit at { $time }. Increase maxSteps in the scenario file.
nodes_total_time = { $time } total
nodes_next_zone_event = Next zone event

## Faults

nodes_faults = Faults
nodes_no_faults = No faults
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
nodes_form_nodes_up_to = Nodes (1 to { $max })
nodes_form_all = All
nodes_form_start = Start time (s)
nodes_form_duration = Recover after (s)
nodes_form_never = Never
nodes_form_cancel = Cancel
nodes_form_hint = If you leave the start time empty, the fault starts at the current time, { $time }.
nodes_inject = Add a fault at the current time
nodes_selected =
    { $count ->
        [one] 1 node selected
       *[other] { $count } nodes selected
    }
nodes_clear_selection = Clear selection
nodes_select_hint = Or click nodes to select them.
nodes_selected_zone = Select this zone as the target of new faults

## Settings and cluster

nodes_settings = Simulation settings
nodes_reset = Reset
nodes_breaker_about = This feature gate pauses node health checks while the Lease cache is stale, so that healthy nodes are not marked Unknown.
nodes_breaker_run = { $enabled ->
    [yes] { $side }: circuit breaker on.
   *[no] { $side }: circuit breaker off.
    }
nodes_breaker_effect = { $enabled ->
    [yes] A stale Lease cache pauses health checks, so healthy nodes stay Ready.
   *[no] A stale Lease cache makes healthy nodes look dead, so they are marked Unknown.
    }
nodes_cluster = Cluster
nodes_zones = Zones
nodes_per_zone = Nodes per zone
nodes_pods_per_node = Pods per node
nodes_generate = Generate cluster
nodes_use_cluster = Use the open cluster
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
nodes_none = This cluster has no Nodes. Open a dump that includes Nodes, or select a preset.
nodes_too_many_zones = This view can generate at most { $max } zones. Enter a smaller number.
nodes_too_large = This view supports at most { $nodes } nodes and { $pods } pods. Use a smaller cluster.
nodes_assumes_running = Assumption: the controllers were already running when the dump was taken. A node is down if its Lease is out of date or its Ready condition is Unknown.
nodes_assumes_ready = Assumption: all nodes are ready, because the dump has no node conditions.
nodes_assumes_tolerations = Assumption: pods have the default 300-second tolerations, because the dump has no tolerations.

## Zones and nodes

nodes_legend = Legend
nodes_no_zone = (no zone label)
nodes_state_all_down = All zones down
nodes_state_paused = Health checks paused
nodes_limiter = Eviction rate limit
nodes_no_limiter = The node controller has not seen this zone yet.
nodes_rate = { $rate } nodes/s
nodes_tainting_paused = Tainting paused
nodes_bucket_full = A node can be tainted now
nodes_next_token = Next taint allowed in { $time }
nodes_limiter_created = Rate limiter created at { $time }
nodes_limiter_changed = Was { $rate } nodes/s until { $time } ({ $cause })
nodes_waiting = Nodes waiting to be tainted
nodes_queue_empty = Queue empty
nodes_queued = queued at { $time }
nodes_not_before = retry at { $time }
nodes_next_at = taint expected at { $time }
nodes_more = { $count } more
nodes_health_below =
    { $count } of { $size } nodes ({ $share }) { $count ->
        [one] is
       *[other] are
    } not ready, which is below the { $limit } threshold.
nodes_health_few =
    { $count } of { $size } nodes { $count ->
        [one] is
       *[other] are
    } not ready. A partial disruption requires at least 3.
nodes_health_above = { $count } of { $size } nodes ({ $share }) are not ready, which reaches the { $limit } threshold.
nodes_note_unchecked = The last health check counted no nodes in this zone, so the zone has no state.
nodes_note_ready = Ready nodes: { $count } of { $size }.
nodes_note_partial =
    { $large ->
        [yes] The zone has more than { $limit } nodes, so the secondary eviction rate applies.
       *[no] The zone has at most { $limit } nodes, so no more nodes are tainted.
    }
nodes_note_full = No node in this zone is ready. Another zone has ready nodes, so the normal eviction rate applies.
nodes_note_all_down = No zone has a ready node, so evictions are paused.

## Charts and events

nodes_charts = Zone metrics over time
nodes_chart_ready = Ready nodes
nodes_chart_state = Zone state
nodes_chart_tokens = Rate limiter tokens
nodes_chart_threshold = Disruption threshold (ready)
nodes_values = Chart data as a table
nodes_values_about = The metrics of each zone, with one row per change
nodes_column_time = Time
nodes_events = Event log
nodes_event_other = Other fault from the scenario file
nodes_event_evicted =
    { $count ->
        [one] 1 pod evicted in { $zone }
       *[other] { $count } pods evicted in { $zone }
    }
nodes_event_all_down =
    { $begins ->
        [yes] All zones are down, so evictions pause
       *[no] The disruption of all zones ends
    }
nodes_event_paused =
    { $begins ->
        [yes] The node controller starts to skip health checks
       *[no] Node health checks resume
    }

## Captions

nodes_caption_ready =
    { $count ->
        [one] The only node is ready.
       *[other] All { $count } nodes are ready.
    }
nodes_caption_renewal = A healthy kubelet renews its Lease every { $time }.
nodes_caption_next_fault = The next fault or recovery is at { $time }.
nodes_caption_silent_zone =
    { $count ->
        [one] 1 node
       *[other] { $count } nodes
    } in { $zone } stopped sending heartbeats at { $time }.
nodes_caption_silent = { $count } nodes stopped sending heartbeats, the first at { $time }.
nodes_caption_grace = The node controller waits { $time } after the last heartbeat before it marks a node Unknown.
nodes_caption_stalled = The node controller's Lease cache receives no updates.
nodes_caption_stalled_why = Kubelets still renew their Leases, but the cached Leases will look expired after { $time }.
nodes_caption_paused = Health checks are paused because the Lease cache is stale.
nodes_caption_paused_why = The cache (resourceVersion { $cached }) is behind the API server ({ $live }). The circuit breaker skipped { $count } of { $size } nodes, so that healthy nodes are not marked Unknown.
nodes_caption_skipped = The last health check skipped { $count } of { $size } nodes.
nodes_caption_skipped_why = The node controller could not verify their Leases or update their status.
nodes_caption_mistaken =
    { $count ->
        [one] 1 running node is considered not ready.
       *[other] { $count } running nodes are considered not ready.
    }
nodes_caption_mistaken_why = The Lease cache is stale, and the circuit breaker has not paused health checks. NoExecute taints added so far: { $count }.
nodes_caption_all_down = No zone has a ready node.
nodes_caption_all_down_why = The node controller assumes that the control plane has lost connectivity. It stops evictions and removes its NoExecute taints.
nodes_caption_partial = { $zone } is partially disrupted.
nodes_caption_full = { $zone } is fully disrupted.
nodes_caption_normal =
    { $count ->
        [one] { $zone } has an unhealthy node.
       *[other] { $zone } has { $count } unhealthy nodes.
    }
nodes_caption_rate =
    { $paused ->
        [yes] However, the zone's rate limiter is stopped, so no nodes are tainted.
       *[no] Up to { $rate } nodes per second are tainted.
    }
nodes_caption_pending =
    { $count ->
        [one] 1 node is already tainted; unless it recovers, evictions start at { $time }.
       *[other] { $count } nodes are already tainted; unless they recover, evictions start at { $time }.
    }
nodes_caption_evicted =
    { $count ->
        [one] 1 pod has been evicted.
       *[other] { $count } pods have been evicted.
    }
nodes_caption_recovered = All nodes are ready again.
nodes_caption_still_tainted =
    { $count ->
        [one] 1 node still has a NoExecute taint.
       *[other] { $count } nodes still have a NoExecute taint.
    }
