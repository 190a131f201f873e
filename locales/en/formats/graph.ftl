### Comparison of a real garbage collector's graph with the simulated one.

graph_extra_node = { $object } (uid { $uid }) is only in the cluster's graph.
graph_missing_node = { $object } (uid { $uid }) is only in the simulated graph.
graph_identity_differs = The uid { $uid } belongs to { $real } in the cluster's graph, but to { $simulated } in the simulated graph.
graph_flag_set = { $object } is marked { $flag } only in the cluster's graph.
graph_flag_not_set = { $object } is marked { $flag } only in the simulated graph.
graph_extra_edge = { $dependent } is owned by { $owner } only in the cluster's graph.
graph_missing_edge = { $dependent } is owned by { $owner } only in the simulated graph.
graph_same = The graphs are the same: { $node_count } nodes, { $edge_count } edges.
graph_differs = Differences: { $count }. The cluster's graph has { $node_count } nodes and { $edge_count } edges.
graph_edges_corrected =
    { $count ->
        [one] Corrected { $count } edge that the debug endpoint wrongly draws to a missing owner.
       *[other] Corrected { $count } edges that the debug endpoint wrongly draws to a missing owner.
    }
