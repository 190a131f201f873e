use super::{ConditionStatus, List, Name, Time};

/// The fields of a Node that the controllers read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NodeFacts {
    /// `spec.taints`.
    pub taints: List<Taint>,
    /// `status.conditions`.
    pub conditions: List<NodeCondition>,
    /// `spec.unschedulable`.
    pub unschedulable: bool,
}

/// One entry of a Node's `status.conditions`, without its message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NodeCondition {
    /// `type`.
    pub kind: Name,
    pub status: ConditionStatus,
    pub reason: Name,
    /// `lastHeartbeatTime`, in whole seconds.
    pub last_heartbeat: Option<Time>,
    /// `lastTransitionTime`, in whole seconds.
    pub last_transition: Option<Time>,
}

/// One entry of a Node's `spec.taints`. A taint is identified by its key and effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Taint {
    pub key: Name,
    pub value: Name,
    pub effect: Name,
    /// `timeAdded`, in whole seconds.
    pub time_added: Option<Time>,
}

impl NodeFacts {
    /// Returns the condition of this type.
    pub fn condition(&self, condition_type: Name) -> Option<&NodeCondition> {
        self.conditions
            .iter()
            .find(|condition| condition.kind == condition_type)
    }

    /// Whether there is a taint with this key and effect.
    pub fn has_taint(&self, key: Name, effect: Name) -> bool {
        self.taints.iter().any(|taint| taint.is(key, effect))
    }
}

impl Taint {
    /// Whether the taint has this key and effect.
    pub fn is(&self, key: Name, effect: Name) -> bool {
        self.key == key && self.effect == effect
    }
}
