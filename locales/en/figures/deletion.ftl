## Marks on objects

deletion_will_be_deleted = will be deleted
deletion_deleted_regardless = deleted anyway
deletion_will_be_stuck = will be stuck
deletion_stuck = stuck
deletion_never_collected = never collected
deletion_will_terminate = will terminate
deletion_root_blocker = { $state }: root blocker
deletion_blocker = { $state }: blocker
deletion_will_be_orphaned = will be orphaned
deletion_loses_owner = loses an owner
deletion_will_be_replaced = will be replaced
deletion_will_change = will change
deletion_data_at_risk = data will be lost
deletion_data_lost = data lost
deletion_data_kept = data is kept
deletion_condition = Reason: { $reason }
deletion_countdown =
    { $purpose ->
        [grace] grace period { $seconds } s
        [grace-over] grace period over
        [cleanup] cleanup { $seconds } s
        [eviction] eviction in { $seconds } s
        [namespace] next pass { $seconds } s
       *[other] { $seconds } s
    }
deletion_container = { $pod } is running
deletion_event_powered_off = { $node } is powered off, which stops its containers. The control plane cannot see that.
deletion_event_second_copy = A new Pod { $name } starts, while the containers of the old one still run on { $node }.
deletion_warning =
    { $warning ->
        [silent] no heartbeats
        [unconfirmed] stop not confirmed
        [unconfirmed-short] unconfirmed
        [network] no network
        [power] powered off
        [running] still running
        [watch] watch is broken
        [stale] still in the graph
        [event] warning Event
       *[reference] OwnerRefInvalidNamespace
    }

## Requests

deletion_request = Request from { $sender }: { $verb } { $object }
deletion_sender =
    { $sender ->
        [collector] garbage collector
        [namespace] namespace controller
        [apiServer] API server
        [node] node controller
        [eviction] taint eviction
        [client] API client
        [operator] operator
       *[other] { $sender } controller
    }

## Other controllers

deletion_namespace_controller = Namespace controller
deletion_namespace_discover = Discover the kinds
deletion_namespace_answers =
    { $count ->
        [0] all APIs answer
        [1] 1 API fails
       *[other] { $count } APIs fail
    }
deletion_namespace_delete = Delete the objects
deletion_namespace_objects_left =
    { $count ->
        [0] none left
       *[other] { $count } left
    }
deletion_namespace_pods_left =
    { $count ->
        [1] 1 Pod left
       *[other] { $count } Pods left
    }
deletion_namespace_finalize = Remove the finalizer
deletion_built_in_apis = Built-in APIs
deletion_api_unavailable = no answer
deletion_operator = Operator
deletion_operator_holds = Waits for the deletion of { $object }
deletion_operator_cleans = Cleans up after { $object }
deletion_operator_bypassed = Did not finish its cleanup
deletion_operator_released = Holds no object
deletion_deployment_controller = Deployment controller
deletion_rollout_pods =
    { $limit ->
        [surge] All Pods
       *[floor] Available Pods
    }
deletion_rollout_bound =
    { $limit ->
        [surge] at most { $count }
       *[floor] at least { $count }
    }
deletion_rollout_room =
    { $count ->
        [0] No room for a new Pod
       *[other] Room for { $count } more
    }
deletion_rollout_spare =
    { $count ->
        [0] No Pod to spare
       *[other] { $count } to spare
    }
deletion_rollout_limit = { $title }: { $count }, { $bound }. { $verdict }

## The garbage collector

deletion_collector = Garbage collector
deletion_memory = Graph
deletion_memory_stale = stale
deletion_memory_node = In the collector's graph: { $name } { $note }
deletion_watch_broken = The { $kind } watch is broken
deletion_graph_builder = graph builder
deletion_worker = Worker
deletion_workers = Workers
deletion_idle = idle
deletion_busy = busy
deletion_worker_label =
    { $count ->
        [0] The worker is idle
       *[other] Worker: { $operations }
    }
deletion_event_added = added
deletion_event_updated = updated
deletion_more_items = { $count } more
deletion_collector_unused = idle
deletion_collector_unfold = { $title }: { $state }. Show its queues.
deletion_scale = Scale { $name } to { $count }
deletion_category = { $category ->
    [namespaces] Namespaces and nodes
    [workloads] Workloads
    [network] Network
    [configuration] Configuration
    [storage] Storage
    [access] Access control
   *[other] Other objects
    }
