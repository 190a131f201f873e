panel_label = Panel
panel_open = Open the panel
panel_close = Close the panel
panel_steps = Steps
panel_code = Code
panel_object = Object
panel_outcome = Outcome
panel_settings = Settings
panel_has_warnings = has warnings
steps_earlier = { $count } earlier
steps_end = The run ends
steps_empty = Select an object and delete it. Each step then appears here with its cause.
operation_add = Add { $item } to { $queue }
operation_take = Take { $item } from { $queue }
operation_watch_event = A watch event for { $item } arrives
operation_work_queue = the work queue
operation_injected = This response is an injected fault.
objects_all = All objects
queue_empty = It is empty at this step.
queue_order = The next item to be processed is first.
findings_summary = { $count ->
    [one] 1 finding
   *[other] { $count } findings
    }
caption_more_changes = { $count ->
    [one] One more change follows.
   *[other] { $count } more changes follow.
    }
invalid_name = Use lowercase letters, digits and inner hyphens.
invalid_finalizer_name = Use a name such as example.com/cleanup.
status_drawing_forked = Another tab has changed this cluster, so your version is now saved as “{ $title }”. Both are under Saved clusters.
open_in_deletion = { $lens ->
    [nodes] The Nodes view needs a scenario with Nodes and the controller nodelifecycle, so this file is shown under Deletion.
    [expectations] The Expectations view needs a scenario with a ReplicaSet or Deployment and the controller replicaset, so this file is shown under Deletion.
   *[hash] This scenario has no pod templates, so it is shown under Deletion.
    }
source_examples = Examples
source_open_cluster = The open cluster
caption_request = { $unlinks ->
    [yes] The worker sends { $request }, which changes the owner references of that object.
   *[no] The worker sends { $request }, and receives status { $code }.
    }
nodes_steps_empty = Every node is healthy. Select a node or a zone to make it fail.
steps_first_difference = The two runs first differ
