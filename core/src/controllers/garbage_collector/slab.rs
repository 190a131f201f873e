use super::Node;
use crate::model::NodeId;
use alloc::sync::Arc;
use alloc::vec::Vec;

const PAGE_SIZE: usize = 64;

/// Node storage, indexed by [`NodeId`]. IDs are never reused, and a page is freed when all its nodes are removed.
#[derive(Clone, Debug, Default)]
pub(super) struct Slab {
    pages: Vec<Page>,
    next_id: usize,
    len: usize,
}

#[derive(Clone, Debug, Default)]
struct Page {
    /// Copy-on-write, so that clones share unchanged pages.
    nodes: Arc<[Option<Node>]>,
    len: usize,
}

impl Slab {
    pub(super) fn insert(&mut self, node: Node) -> NodeId {
        let id = NodeId(u32::try_from(self.next_id).expect("fewer than four billion nodes"));
        let (page_index, offset) = (self.next_id / PAGE_SIZE, self.next_id % PAGE_SIZE);
        if offset == 0 {
            let nodes = core::iter::repeat_with(|| None).take(PAGE_SIZE).collect();
            self.pages.push(Page { nodes, len: 0 });
        }
        let page = &mut self.pages[page_index];
        Arc::make_mut(&mut page.nodes)[offset] = Some(node);
        page.len += 1;
        self.next_id += 1;
        self.len += 1;
        id
    }

    pub(super) fn get(&self, id: NodeId) -> Option<&Node> {
        self.pages
            .get(id.0 as usize / PAGE_SIZE)?
            .nodes
            .get(id.0 as usize % PAGE_SIZE)?
            .as_ref()
    }

    pub(super) fn get_mut(&mut self, id: NodeId) -> Option<&mut Node> {
        let page = self.pages.get_mut(id.0 as usize / PAGE_SIZE)?;
        Arc::make_mut(&mut page.nodes)
            .get_mut(id.0 as usize % PAGE_SIZE)?
            .as_mut()
    }

    pub(super) fn remove(&mut self, id: NodeId) -> Option<Node> {
        let index = id.0 as usize / PAGE_SIZE;
        let page = self.pages.get_mut(index)?;
        let node = Arc::make_mut(&mut page.nodes)
            .get_mut(id.0 as usize % PAGE_SIZE)?
            .take()?;
        page.len -= 1;
        self.len -= 1;
        if page.len == 0 && self.next_id >= (index + 1) * PAGE_SIZE {
            page.nodes = Arc::default();
        }
        Some(node)
    }

    /// The nodes in creation order.
    pub(super) fn iter(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        self.pages.iter().enumerate().flat_map(|(page_index, page)| {
            let slots = page.nodes.iter().enumerate();
            slots.filter_map(move |(offset, node)| {
                // `insert` checked that every ID fits in a `u32`.
                node.as_ref()
                    .map(|node| (NodeId((page_index * PAGE_SIZE + offset) as u32), node))
            })
        })
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }
}
