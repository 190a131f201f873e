### The table of zones in the Nodes lens.

table_label = Results for zone failures and a node upgrade
table_show = Check all zones
table_hide = Show the nodes
table_back = Back to the table
table_computing = Each zone is being failed in turn, and the nodes are being upgraded.
table_too_large = This dump has too many objects for the table of zones. To ask about fewer, open the manifests of one application, or dump one namespace: `kubectl get all,pvc,pv,sc,pdb,nodes -n NAMESPACE -o json`.
table_copy = Copy table
table_watch = Watch
table_watch_label = Watch what happens to { $name } when { $zone } fails
table_assumed = How the results are simulated
table_watch_upgrade_label = Watch what happens to { $name } when the nodes are upgraded
table_upgrade_suggestion = Press Next to drain the nodes in turn, and watch what happens to { $name }.
table_hint = Select a result in the table to see what to change. Watch plays the failure or the upgrade.
table_suggestion = Press Next to fail { $zone }, and watch what happens to { $name }.
table_simulating_patch = A change is being simulated.
table_patch_label = The changed fields
table_try_patch = Try it here
table_copy_patch = Copy patch
table_delete_nodes = Delete its Nodes
table_delete_nodes_warning = A managed cluster often does this. The machines must be off, or a StatefulSet's Pod can run twice.
table_workload = Workload
