//! Encodes and decodes the actions that have no variant in [`Action`].
//!
//! | Kind | Encoding |
//! |---|---|
//! | [`ActionKind::Sync`] | [`Agent::Finalizer`] with the finalizer `controller:NAME`. A real finalizer has no colon. |
//! | [`ActionKind::LoseNext`] | [`Fault::LoseEvents`] with the discriminant of an [`EventLoss`] as its count |
//! | [`ActionKind::Extended`] | A PUT of `NAME/VERB` with the arguments in its metadata. A real name has no slash. |
//!
//! Add no other encoding. To add an action, add a variant to [`ExtendedAction`].

use crate::apiserver::intern;
use crate::controllers::eviction::DrainOptions;
use crate::controllers::reconciler_named;
use crate::informer::EventLoss;
use crate::model::{Action, Agent, Cluster, Fault, Request, Target, Verb};
use crate::object::Duration;
use crate::object::{Facts, KindId, Name, Names, Object, ObjectKey, ObjectMeta};
use alloc::boxed::Box;
use alloc::format;

const SYNC_PREFIX: &str = "controller:";

/// The decoded form of an [`Action`]; see [`Action::kind`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ActionKind {
    /// The action is not encoded. Match on its [`Action`] variant directly.
    Basic,
    /// A built-in controller reconciles one object.
    #[non_exhaustive]
    Sync {
        /// The name that `--controllers` accepts, such as `pvc-protection`.
        controller: &'static str,
        key: ObjectKey,
    },
    /// The workload controllers will miss the next watch events of `kind` that match `loss`.
    #[non_exhaustive]
    LoseNext { kind: KindId, loss: EventLoss },
    /// A scenario's action on one object. `kubeloupe_formats::scenario::resolve_action` resolves it before it is applied,
    /// unless the world carries it out itself.
    #[non_exhaustive]
    Extended { action: ExtendedAction, target: Target },
}

/// An action on one object. The request that it sends depends on the state of the cluster when the action runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum ExtendedAction {
    /// Sets a workload's `spec.replicas`.
    Scale(i32),
    /// Gives a Deployment the template of this revision, or of the previous one if it is 0.
    Rollback(i64),
    /// Runs `kubectl drain` for a Node.
    #[doc(hidden)]
    Drain(DrainOptions),
    /// Interrupts the drain of a Node.
    StopDrain,
    /// Sets the memory that a Pod uses, in bytes.
    UseMemory(i64),
}

impl ExtendedAction {
    /// The [`Action`] that applies this extended action to `target`.
    pub fn to_action(self, target: Target, names: &mut Names) -> Action {
        let mut meta = ObjectMeta::default();
        let verb;
        (verb, meta.generation) = match self {
            Self::Scale(replicas) => ("scale", replicas.into()),
            Self::Rollback(revision) => ("rollback", revision),
            Self::StopDrain => ("stop-drain", 0),
            Self::UseMemory(bytes) => ("use-memory", bytes),
            Self::Drain(options) => {
                meta.deletion_grace_period_s = options.grace_period_s;
                (meta.resource_version, meta.name) =
                    (options.timeout.0.cast_unsigned(), options.pod_selector);
                let flags = [
                    options.ignore_daemon_sets,
                    options.delete_empty_dir_data,
                    options.force,
                    options.disable_eviction,
                    options.waits_for_previous,
                ];
                (
                    "drain",
                    flags
                        .iter()
                        .rev()
                        .fold(0, |bits, &flag| bits << 1 | i64::from(flag)),
                )
            }
        };
        let name = names.intern(&format!("{}/{verb}", names.text(target.name)));
        let body = Object {
            kind: target.kind,
            meta,
            facts: Facts::None,
        };
        Action::Client(Box::new(Request {
            target: Target { name, ..target },
            verb: Verb::Update(Box::new(body)),
        }))
    }

    fn decode(request: &Request, names: &Names) -> Option<ActionKind> {
        let Verb::Update(body) = &request.verb else {
            return None;
        };
        let (name, verb) = names.text(request.target.name).rsplit_once('/')?;
        let action = match verb {
            "scale" => Self::Scale(body.meta.generation.try_into().ok()?),
            "rollback" => Self::Rollback(body.meta.generation),
            "stop-drain" => Self::StopDrain,
            "use-memory" => Self::UseMemory(body.meta.generation),
            "drain" => {
                let flag = |bit: u32| body.meta.generation >> bit & 1 == 1;
                Self::Drain(DrainOptions {
                    ignore_daemon_sets: flag(0),
                    delete_empty_dir_data: flag(1),
                    force: flag(2),
                    disable_eviction: flag(3),
                    waits_for_previous: flag(4),
                    grace_period_s: body.meta.deletion_grace_period_s,
                    timeout: Duration(body.meta.resource_version.cast_signed()),
                    pod_selector: body.meta.name,
                })
            }
            _ => return None,
        };
        let target = Target {
            name: names.find(name)?,
            ..request.target
        };
        Some(ActionKind::Extended { action, target })
    }
}

impl Action {
    /// Decodes the action. Call this before matching on the action itself, because some actions have no variant of
    /// their own.
    pub fn kind(&self, names: &Names) -> ActionKind {
        let decoded = match *self {
            Action::Client(ref request) => ExtendedAction::decode(request, names),
            Action::Wake(Agent::Finalizer { key, finalizer }) => {
                let controller = names
                    .text(finalizer)
                    .strip_prefix(SYNC_PREFIX)
                    .and_then(reconciler_named);
                controller.map(|controller| ActionKind::Sync { controller, key })
            }
            Action::Fault(Fault::LoseEvents { kind, count }) => {
                EventLoss::from_count(count).map(|loss| ActionKind::LoseNext { kind, loss })
            }
            _ => None,
        };
        decoded.unwrap_or(ActionKind::Basic)
    }

    /// The action in which the reconciler with this [id](Cluster::reconciler_id) syncs the object `key`.
    pub(crate) fn sync(reconciler: Name, key: ObjectKey) -> Self {
        Action::Wake(Agent::Finalizer {
            key,
            finalizer: reconciler,
        })
    }
}

impl Cluster {
    /// Returns the interned id of the reconciler `name`. The id identifies it in actions and in hashes of the state.
    pub(crate) fn reconciler_id(&mut self, name: &str) -> Name {
        intern(self, &format!("{SYNC_PREFIX}{name}"))
    }
}

impl EventLoss {
    /// The fault that causes this loss.
    pub fn fault(self, kind: KindId) -> Fault {
        Fault::LoseEvents {
            kind,
            count: self as u32,
        }
    }

    /// The loss that a `count` of [`Fault::LoseEvents`] encodes, if any.
    pub fn from_count(count: u32) -> Option<Self> {
        [Self::Add, Self::Deletion]
            .into_iter()
            .find(|loss| *loss as u32 == count)
    }
}
