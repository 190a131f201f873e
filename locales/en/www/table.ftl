### The table of zones in the Nodes lens.

table_label = Results for all zones
table_show = Check all zones
table_hide = Hide the table
table_back = Back to the table
table_computing = Each zone is being failed in turn.
table_too_large = This dump has too many objects for the table of zones. To ask about fewer, open the manifests of one application, or dump one namespace: `kubectl get all,pvc,pv,nodes -n NAMESPACE -o json`.
table_copy = Copy table
table_watch = Watch
table_watch_label = Watch what happens to { $name } when { $zone } fails
table_assumed = Failed Nodes are assumed not to be removed. Traffic, quorum and spare room are not checked.
table_hint = Select a workload in the table to see what to change. Watch plays the failure of its worst zone.
table_suggestion = Press Next to fail { $zone }, and watch what happens to { $name }.
table_simulating_patch = A change is being simulated in all zones.
table_patch_label = The changed fields
table_patch_tried = This change is applied in the simulation:
table_try_patch = Try it here
table_undo_patch = Take it back
table_copy_patch = Copy patch
table_delete_nodes = Delete its Nodes
table_delete_nodes_warning = A managed cluster often does this. The machines must be off, or a StatefulSet's Pod can run twice.
