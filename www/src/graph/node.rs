use crate::cluster::ObjectId;
use kubeloupe_core::object::Name;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Node {
    Object(ObjectId),
    /// One box while it is collapsed, and a frame around its objects while it is expanded.
    Group(Group),
}

impl Node {
    pub(super) fn is_namespace_group(self) -> bool {
        matches!(
            self,
            Node::Group(Group {
                key: GroupKey::Namespace(_),
                ..
            })
        )
    }
}

/// Identifies a group by names, which stay valid when the cluster is edited.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Group {
    pub key: GroupKey,
    /// 0 for the whole group. A group that is too large to expand at once has pages, numbered from 1.
    pub page: u32,
}

/// What the objects of a group share.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum GroupKey {
    /// The name is empty for cluster-scoped objects.
    Namespace(Name),
    /// Objects without an owner in the graph.
    Roots {
        namespace: Name,
        kind: Name,
    },
    Dependents {
        owner_uid: Name,
        kind: Name,
    },
}

impl GroupKey {
    /// The kind of the objects, or the name of the namespace.
    pub fn name(self) -> Name {
        match self {
            GroupKey::Namespace(name) => name,
            GroupKey::Roots { kind, .. } | GroupKey::Dependents { kind, .. } => kind,
        }
    }
}
