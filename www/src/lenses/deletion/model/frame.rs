//! The data of the shown step.

use super::IndexedFindings;
use super::caption::Captions;
use super::session::DeletionSession;
use super::waits::Waits;
use crate::cluster::{Catalog, ObjectId};
use crate::text::{call_path, call_verb};
use kubeloupe_core::apiserver::{Body, Cluster, OwnerPatch, Patch, Policy, Verb};
use kubeloupe_core::object::{Name, Names, ObjectKey, Time};
use kubeloupe_core::sim::{Action, ActionKind, Actor, Call, DueReason, Effect};
use kubeloupe_engine::events::EdgeStates;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use std::sync::Arc;

/// More than the timeline can show.
const MAX_MARKS: usize = 200;

/// It is computed once for each shown step, and components share it.
#[derive(Clone, Debug)]
pub struct Frame {
    /// Increases with each frame, and identifies it.
    pub revision: u64,
    pub position: usize,
    /// The number of simulated steps.
    pub length: usize,
    /// The previous position, if this one was reached by stepping forward. `None` after a jump.
    pub stepped_from: Option<usize>,
    /// The positions of the first key steps.
    pub marks: Vec<usize>,
    /// Whether the run plays a scenario.
    pub scripted: bool,
    pub(super) captions: Captions,
    waits: Waits,
    /// The classifications of owner references.
    pub edges: Arc<EdgeStates>,
    /// Whether the run has been simulated to its end.
    pub complete: bool,
    /// Virtual time since the start of the run.
    pub time: Time,
    pub effects: Rc<Vec<Effect>>,
    /// The reconciler that took this step, and the key that it synced.
    pub reconciler: Option<(&'static str, ObjectKey)>,
    /// The requests of this step.
    pub calls: Rc<Vec<CallRow>>,
    /// The steps that the user can choose next.
    pub choices: Rc<Vec<Action>>,
    /// The next timer and its cause.
    pub due: Option<(Time, DueReason)>,
    /// Whether the next step is a whole sync, which can be stepped into.
    pub attempt_next: bool,
    /// The names and kinds that effects and actions refer to.
    pub cluster: Cluster,
}

/// One API request and its response.
#[derive(Clone, PartialEq, Debug)]
pub struct CallRow {
    pub by: Actor,
    pub verb: &'static str,
    /// `pods/web-1`.
    pub path: String,
    /// A summary of the body.
    pub detail: String,
    /// The status code and reason.
    pub status: String,
    pub failed: bool,
    /// Whether the response is an injected fault.
    pub injected: bool,
    /// The target, if it is in the catalog.
    pub object: Option<ObjectId>,
}

impl PartialEq for Frame {
    fn eq(&self, other: &Self) -> bool {
        self.revision == other.revision
    }
}

impl Frame {
    /// Whether this is the last step of a complete run.
    pub fn is_end(&self) -> bool {
        self.complete && self.position == self.length
    }

    /// What the run waits for at a virtual time, in seconds since its start. `None` at the time of a key step, and
    /// during a wait that is too short to be shown.
    pub fn wait_caption(&self, lang: Lang, seconds: f64) -> Option<String> {
        self.waits
            .caption(lang, &self.cluster, Time((seconds * 1e9).round() as i64))
    }

    pub(super) fn new(
        run: &DeletionSession,
        catalog: &Catalog,
        findings: Option<&IndexedFindings>,
        stepped_from: Option<usize>,
        revision: u64,
    ) -> Self {
        let (world, position, effects) = (run.world(), run.position(), run.relative_effects());
        let cluster = world.cluster().clone();
        let calls = effects.iter().filter_map(|effect| match effect {
            Effect::Call(call) => Some(CallRow {
                by: if call.by == Actor::Client {
                    run.requester(position)
                } else {
                    call.by
                },
                object: catalog.by_key(&call.request.target.key()),
                ..row(&cluster, call)
            }),
            _ => None,
        });
        let marks = (0..).map_while(|index| run.key_steps().position(index));
        Frame {
            revision,
            position,
            length: run.length(),
            stepped_from: stepped_from.filter(|&from| from < position),
            marks: marks.take(MAX_MARKS).collect(),
            scripted: run.is_scripted(),
            captions: Captions::of(run, findings),
            waits: run.waits(),
            edges: run.key_steps().edges().clone(),
            complete: run.is_complete(),
            time: run.now(),
            reconciler: run
                .last_action()
                .and_then(|action| match action.kind(&cluster.names) {
                    ActionKind::Sync { controller, key, .. } => Some((controller, key)),
                    _ => None,
                }),
            calls: Rc::new(calls.collect()),
            choices: Rc::new(run.choices()),
            effects: Rc::new(effects),
            due: world
                .next_due_with_reason()
                .map(|(due, reason)| (run.since_start(due), reason)),
            attempt_next: run.step_into().is_some(),
            cluster,
        }
    }
}

fn row(cluster: &Cluster, call: &Call) -> CallRow {
    let response = &call.response;
    let status = match &response.body {
        Body::Status(status) if !response.is_success() => match status.reason {
            Some(reason) => format!("{} {reason:?}", response.code),
            None => response.code.to_string(),
        },
        Body::List(objects) => format!("{}, {}", response.code, objects.len()),
        Body::Object(_) | Body::Status(_) => response.code.to_string(),
    };
    CallRow {
        by: call.by,
        verb: call_verb(&call.request.verb),
        path: call_path(cluster, &call.request),
        detail: call_detail(&cluster.names, &call.request.verb),
        status,
        failed: !response.is_success(),
        injected: call.injected,
        object: None,
    }
}

/// A summary of a request's body.
pub fn call_detail(names: &Names, verb: &Verb) -> String {
    match verb {
        Verb::Delete(options) | Verb::DeleteCollection(options) => {
            let mut parts = Vec::new();
            parts.extend(options.policy.map(|policy| match policy {
                Policy::Foreground => "Foreground".to_owned(),
                Policy::Background => "Background".to_owned(),
                Policy::Orphan => "Orphan".to_owned(),
                Policy::Unknown(word) => names.text(word).to_owned(),
            }));
            parts.extend(options.grace_period_s.map(|grace| format!("grace {grace}")));
            parts.extend(
                options
                    .uid
                    .map(|uid| format!("uid {}", crate::text::short_uid(names.text(uid)))),
            );
            parts.extend(options.resource_version.map(|version| format!("rv {version}")));
            parts.join(", ")
        }
        Verb::Patch(patch) => patched(names, patch),
        _ => String::new(),
    }
}

fn patched(names: &Names, patch: &Patch) -> String {
    let mut parts = Vec::new();
    if let Some(finalizers) = &patch.finalizers {
        let left: Vec<&str> = finalizers
            .iter()
            .map(|&finalizer: &Name| names.text(finalizer))
            .collect();
        parts.push(format!("finalizers [{}]", left.join(", ")));
    }
    match &patch.owner_references {
        None => {}
        Some(OwnerPatch::Replace(list)) => parts.push(format!("ownerReferences: {} left", list.len())),
        Some(OwnerPatch::Merge(changes)) => parts.push(format!("ownerReferences: {} changed", changes.len())),
    }
    parts.extend(patch.resource_version.map(|version| format!("rv {version}")));
    parts.join(", ")
}
