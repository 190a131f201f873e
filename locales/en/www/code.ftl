code_source = Go source, { $version }
code_hint = This is a summary. Select a line to read its rule.
code_first_run = The values are those of the run with expectations.
code_previous_line = Previous line
code_next_line = Next line
code_calls = Functions that this step calls
code_nodes_idle = The node lifecycle controller changes nothing at this moment. { $reason }
code_replica_sets_idle = The ReplicaSet controller runs no sync in this step. { $reason }

controller_collector = Garbage collector
controller_nodes = Node lifecycle controller
controller_restart = Restart
controller_restart_help = All controllers lose their caches and queues, because they share one process.
controller_show_code = Show its code
controller_show_graph = Show its graph
controller_show_graph_help = The owners and dependents that the collector knows, with its virtual nodes.
