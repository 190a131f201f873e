use crate::dot::{DotGraph, GraphDiff, diff};
use crate::dump::{Dump, Note};
use kubeloupe_core::analyse::internal::warm_up;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::garbage_collector::{DotForm, DotNode, dot_nodes, write_dot};
use kubeloupe_core::sim::{Config, World};
use std::sync::Arc;

/// The graph that the garbage collector builds at startup from the objects of a dump.
#[derive(Clone, Debug)]
pub struct SimulatedGraph {
    world: World,
    nodes: Vec<DotNode>,
    notes: Vec<Note>,
}

impl SimulatedGraph {
    /// Builds the graph of a dump that was read into `cluster`.
    pub fn of_dump(cluster: Cluster, dump: Dump, config: Config) -> Self {
        let mut world = World::new(config, cluster, 1);
        world.load(dump.objects.into_iter().map(Arc::new));
        // Deliver the informers' initial lists, from which the garbage collector builds its graph.
        warm_up(&mut world);
        let nodes = dot_nodes(world.gc().graph());
        SimulatedGraph {
            world,
            nodes,
            notes: dump.notes,
        }
    }

    /// Formats the graph as DOT. `form` selects whether upstream's bug in drawing missing owners is reproduced (GC-62).
    pub fn text(&self, form: DotForm) -> String {
        let nodes: Vec<&DotNode> = self.nodes.iter().collect();
        write_dot(&self.world.cluster().names, &nodes, form)
    }

    /// Compares a real graph with this one.
    pub fn compare(&self, real_graph: &DotGraph) -> GraphDiff {
        diff(
            real_graph,
            &DotGraph::from_nodes(&self.world.cluster().names, &self.nodes),
        )
    }

    pub fn cluster(&self) -> &Cluster {
        self.world.cluster()
    }

    /// Notes about what was assumed, generated or skipped while reading the dump.
    pub fn notes(&self) -> &[Note] {
        &self.notes
    }
}
