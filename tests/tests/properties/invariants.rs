use kubeloupe_core::Set;
use kubeloupe_core::apiserver::{Request, Verb};
use kubeloupe_core::controllers::garbage_collector::{GraphViolation, NodeId};
use kubeloupe_core::object::{Name, Object, ObjectKey, OwnerReference};
use kubeloupe_core::sim::{Action, Actor, Call, Effect, Item, Step, World};

/// Checks the garbage collector's invariants after every step.
#[derive(Default)]
pub(crate) struct InvariantChecker {
    /// The uids of the objects that have been removed from the garbage collector's graph at some point.
    removed_uids: Set<Name>,
}

impl InvariantChecker {
    /// Applies `action` and checks the step. Returns `Ok(None)` if the world rejects the action.
    pub(crate) fn apply(&mut self, world: &mut World, action: &Action) -> Result<Option<Step>, String> {
        let before = world.clone();
        let digest = world.digest();
        let step = match world.apply(action) {
            Ok(step) => step,
            Err(_) if world.digest() == digest => return Ok(None),
            Err(rejected) => return Err(format!("{rejected:?}, but the world changed")),
        };
        for effect in &step.effects {
            match effect {
                Effect::NodeRemoved { node, .. } => {
                    self.removed_uids.insert(node.uid);
                }
                Effect::Call(call) if call.by == Actor::GarbageCollector && !call.injected => {
                    check_call(&before, action, call)?;
                }
                _ => {}
            }
        }
        self.check_graph(world)?;
        Ok(Some(step))
    }

    /// Checks that owners and dependents list each other (GC-4). There is one exception, which upstream also has: an owner
    /// that was removed and is then referenced by a new dependent does not regain its old dependents.
    fn check_graph(&self, world: &World) -> Result<(), String> {
        for violation in world.gc().check() {
            let is_known_exception = match violation {
                GraphViolation::MissingDependent { owner, .. } => self.removed_uids.contains(&owner.uid),
                GraphViolation::StrayDependent { .. }
                | GraphViolation::DetachedDependent { .. }
                | GraphViolation::Leaked { .. } => false,
            };
            if !is_known_exception {
                return Err(format!("GC-4 is violated: {violation:?}"));
            }
        }
        Ok(())
    }
}

/// Checks a call of the garbage collector against the state before the action.
///
/// An attempt is all the calls that a worker makes for one queue item. The attempt's earlier writes do not matter here,
/// because the DELETE is the attempt's last call.
fn check_call(before: &World, action: &Action, call: &Call) -> Result<(), String> {
    if !call.response.is_success() {
        return Ok(());
    }
    let is_whole_attempt = matches!(action, Action::Attempt(_));
    let target = &call.request.target;
    let Some(object) = before.api().get(&target.key()) else {
        return Ok(());
    };
    match &call.request.verb {
        Verb::Delete(options) => {
            // The object can change between two calls of an attempt. Only a resourceVersion precondition detects that.
            if !is_whole_attempt && options.resource_version.is_none() {
                return Ok(());
            }
            for reference in &object.meta.owner_references {
                if let Some(owner) = solid_owner(before, object, reference)
                    && (is_whole_attempt || !owner.meta.is_deleting())
                {
                    return Err(format!(
                        "deleted in spite of a solid owner: {object:?} of {owner:?}"
                    ));
                }
            }
            Ok(())
        }
        Verb::Patch(patch) => match &patch.finalizers {
            Some(remaining_finalizers)
                if is_whole_attempt && !remaining_finalizers.contains(&Name::FOREGROUND_DELETION) =>
            {
                check_finalizer_removal(before, action, &call.request, object)
            }
            _ => Ok(()),
        },
        _ => Ok(()),
    }
}

/// Looks up a reference as the garbage collector does, and returns the owner if it is solid: it exists and is
/// not in foreground deletion (GC-40).
fn solid_owner<'w>(world: &'w World, object: &Object, reference: &OwnerReference) -> Option<&'w Object> {
    let kinds = &world.cluster().kinds;
    let kind = kinds.find_served(reference.api_version, reference.kind)?;
    let namespace = if kinds.get(kind).is_namespaced() {
        object.meta.namespace
    } else {
        Name::EMPTY
    };
    let key = ObjectKey {
        kind,
        namespace,
        name: reference.name,
    };
    let owner = world.api().get(&key)?;
    let is_deleting_dependents =
        owner.meta.is_deleting() && owner.meta.has_finalizer(Name::FOREGROUND_DELETION);
    (owner.meta.uid == reference.uid && !is_deleting_dependents).then_some(&**owner)
}

/// `foregroundDeletion` is only removed when the graph has no blocking dependent of the owner (GC-50).
fn check_finalizer_removal(
    before: &World,
    action: &Action,
    request: &Request,
    object: &Object,
) -> Result<(), String> {
    if !object.meta.has_finalizer(Name::FOREGROUND_DELETION) {
        return Ok(());
    }
    let Action::Attempt(worker) = action else {
        return Ok(());
    };
    let Some(Item::Node { node, .. }) = before.gc().head(worker.queue) else {
        return Ok(());
    };
    let graph = before.gc().graph();
    let blocks_owner = |dependent: &NodeId| {
        let owners = graph[*dependent].owners().iter();
        owners
            .filter(|owner| owner.uid == object.meta.uid)
            .any(OwnerReference::blocks_owner_deletion)
    };
    match graph.dependents(node).find(blocks_owner) {
        Some(dependent) => Err(format!(
            "{request:?} removes the finalizer of an owner that {:?} still blocks",
            graph[dependent].identity()
        )),
        None => Ok(()),
    }
}
