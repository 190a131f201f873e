//! Runs the lines of a program, as controller-runtime would run the code that the `go` module generates. The crate
//! documentation defines *operator*, *bucket* and *child*.

use crate::cluster::Cluster;
use crate::failure::Failure;
use crate::level::Level;
use crate::moves::Move;
use crate::program::{Condition, Exit, Program, ReadSource, Statement, WriteMethod};
use crate::report::{Call, LineResult, MoveEvent, MoveReport};
use crate::state::{BucketId, ObjectSnapshot, Reconcile, State};
use kubeloupe_core::apiserver::{DeleteOptions, Patch, Reason, Response, Verb};
use kubeloupe_core::object::{Name, Object, ObjectKey};
use kubeloupe_core::sim::Actor;

/// Makes one of the moves that run lines.
pub(crate) fn run(level: &Level, program: &Program, state: &mut State, next_move: Move) -> MoveReport {
    let (line, result, mut exit, call) = run_line(level, program, state, next_move);
    let mut later_lines = Vec::new();
    while next_move == Move::RunToCall
        && exit.is_none()
        && state.failure.is_none()
        && !is_at_call(level, program, state)
    {
        let (line, result, line_exit, _) = run_line(level, program, state, next_move);
        later_lines.push((line, result));
        exit = line_exit;
    }
    MoveReport {
        event: MoveEvent::LineRan {
            line,
            result,
            later_lines,
            exit,
        },
        call,
    }
}

/// Whether the next line of the reconcile in progress uses more than its variables.
pub(crate) fn is_at_call(level: &Level, program: &Program, state: &State) -> bool {
    let Some(variables) = &state.reconcile else {
        return false;
    };
    let object = variables.object.as_ref().map(|snapshot| &snapshot.object.meta);
    let has_finalizer = object.map(|meta| meta.has_finalizer(level.cluster.finalizer));
    match program.0[variables.line].statement {
        Statement::If(condition) | Statement::ExitIf(condition, _) => {
            condition == Condition::ExpectationsPending
        }
        Statement::Exit(_) => false,
        Statement::AddFinalizer(_) => has_finalizer == Some(false),
        Statement::RemoveFinalizer(_) => has_finalizer == Some(true),
        Statement::UpdateStatus => object.is_some() && variables.bucket.is_some(),
        Statement::DeleteChild { by_uid: true } => variables.child.is_some(),
        _ => true,
    }
}

/// Runs the next line. Returns its index, its result, how it ended the reconcile, and its request.
fn run_line(
    level: &Level,
    program: &Program,
    state: &mut State,
    next_move: Move,
) -> (usize, LineResult, Option<Exit>, Option<Call>) {
    let cluster = &level.cluster;
    let variables = state.reconcile.take().unwrap_or_else(|| {
        state.queued = false;
        Reconcile::default()
    });
    let line = variables.line;
    let statement = program.0[line].statement;
    let mut operator = Operator {
        cluster,
        state,
        variables,
        call: None,
        has_hazards: !level.spec.check.is_empty(),
    };
    let result = match next_move {
        Move::FailCloudCall => Some(LineResult::Error),
        Move::LoseResponse => operator.execute(statement).and(Some(LineResult::ResponseLost)),
        _ => operator.execute(statement),
    };
    let result = result.unwrap_or(LineResult::NoObject);
    let is_invalid =
        (operator.call.as_ref()).is_some_and(|call| call.response.reason() == Some(Reason::Invalid));
    operator.fail_if(result == LineResult::NoObject, Failure::MissingObject);
    // A retry cures a refusal that comes from a stale copy, but not one that the operator's own copy predicts.
    let is_foreseeable = matches!(statement, Statement::AddFinalizer(_))
        && operator.evaluate(Condition::Terminating(true)) == Some(true)
        && operator.has_hazards;
    operator.fail_if(
        is_invalid && (is_foreseeable || level.spec.goal == Some(Failure::InvalidWrite)),
        Failure::InvalidWrite,
    );
    let Operator {
        mut variables, call, ..
    } = operator;
    variables.line = match (statement, result) {
        (Statement::If(_), LineResult::NoEffect) => program.index_after_block(line),
        _ => line + 1,
    };
    let is_error = matches!(result, LineResult::Error | LineResult::ResponseLost);
    let exit = match (statement, result) {
        _ if is_error => Some(Exit::Requeue),
        (Statement::Exit(exit) | Statement::ExitIf(_, exit), LineResult::Done) => Some(exit),
        _ => (variables.line == program.0.len()).then_some(Exit::Return),
    };
    let has_settled = exit.is_some() && !is_error && !state.queued && state.pending_events.is_empty();
    state.is_deletion_delayed &= !has_settled;
    state.queued |= exit == Some(Exit::Requeue);
    state.reconcile = exit.is_none().then_some(variables);
    (line, result, exit, call)
}

struct Operator<'a> {
    cluster: &'a Cluster,
    state: &'a mut State,
    /// The reconcile in progress, which holds the program's variables.
    variables: Reconcile,
    /// The API call that the current line made.
    call: Option<Call>,
    /// Whether the puzzle has `check`, which also makes some failures count.
    has_hazards: bool,
}

/// Returns [`LineResult::Done`] if `is_done`, and otherwise [`LineResult::NoEffect`].
fn done_if(is_done: bool) -> LineResult {
    if is_done {
        LineResult::Done
    } else {
        LineResult::NoEffect
    }
}

/// The methods return `None` if they need the reconciled object, but it is missing or has not been read.
impl Operator<'_> {
    fn execute(&mut self, statement: Statement) -> Option<LineResult> {
        Some(match statement {
            Statement::Get(reader) => self.get_object(reader),
            Statement::FindChild(reader) => self.find_child(reader)?,
            Statement::If(condition) | Statement::ExitIf(condition, _) => done_if(self.evaluate(condition)?),
            Statement::Exit(_) => LineResult::Done,
            Statement::AddFinalizer(write) => self.set_finalizer(write, true)?,
            Statement::RemoveFinalizer(write) => self.set_finalizer(write, false)?,
            Statement::CreateChild { generate_name, owned } => self.create_child(generate_name, owned)?,
            Statement::DeleteChild { by_uid } => self.delete_child(by_uid)?,
            Statement::UpdateStatus => self.update_status()?,
            Statement::CreateBucket { .. } if self.state.cloud_refuses => LineResult::Error,
            Statement::CreateBucket { idempotent } => self.create_bucket(idempotent),
            Statement::DeleteBucket => self.delete_bucket(),
            Statement::ExpectChild => {
                self.state.expects_child = true;
                LineResult::Done
            }
        })
    }

    fn send(&mut self, key: ObjectKey, verb: Verb) -> Response {
        let request = self.cluster.request(key, verb);
        let response = self.state.send(self.cluster, Actor::Client, &request);
        self.call = Some(Call {
            request,
            response: response.clone(),
        });
        response
    }

    fn response_snapshot(&self, response: &Response) -> Option<ObjectSnapshot> {
        Some(self.state.snapshot(self.cluster, response.as_object()?))
    }

    fn fail_if(&mut self, has_failed: bool, failure: Failure) {
        if has_failed {
            self.state.failure.get_or_insert(failure);
        }
    }

    /// Whether the stored object is Terminating, or `None` if it is gone.
    fn is_terminating(&self) -> Option<bool> {
        Some(self.state.api.get(&self.cluster.object_key)?.meta.is_deleting())
    }

    fn get_object(&mut self, reader: ReadSource) -> LineResult {
        self.variables.object = match reader {
            ReadSource::Cache => self.state.cached_snapshot(self.cluster.object_key).cloned(),
            ReadSource::Api => {
                let response = self.send(self.cluster.object_key, Verb::Get);
                self.response_snapshot(&response)
            }
        };
        done_if(self.variables.object.is_some())
    }

    fn find_child(&mut self, reader: ReadSource) -> Option<LineResult> {
        let candidates = match reader {
            ReadSource::Cache => self.state.cache.clone(),
            ReadSource::Api => {
                self.send(self.cluster.child_key?, Verb::List);
                self.state.stored_snapshots(self.cluster)
            }
        };
        self.variables.child = candidates
            .into_iter()
            .find(|candidate| self.cluster.is_child(&candidate.object));
        Some(done_if(self.variables.child.is_some()))
    }

    fn evaluate(&self, condition: Condition) -> Option<bool> {
        let object = self.variables.object.as_ref();
        Some(match condition {
            Condition::ObjectMissing => object.is_none(),
            Condition::Terminating(expected) => object?.object.meta.is_deleting() == expected,
            Condition::HasFinalizer(expected) => {
                object?.object.meta.has_finalizer(self.cluster.finalizer) == expected
            }
            Condition::HasStatusBucket(expected) => object?.status_bucket.is_some() == expected,
            Condition::ChildExists(expected) => self.variables.child.is_some() == expected,
            Condition::ExpectationsPending => self.state.expects_child,
        })
    }

    fn set_finalizer(&mut self, write_method: WriteMethod, should_be_present: bool) -> Option<LineResult> {
        let (key, own_finalizer) = (self.cluster.object_key, self.cluster.finalizer);
        let mut object = Object::clone(&self.variables.object.as_ref()?.object);
        if object.meta.has_finalizer(own_finalizer) == should_be_present {
            return Some(LineResult::NoEffect);
        }
        let other_finalizers = object
            .meta
            .finalizers
            .iter()
            .copied()
            .filter(|&name| name != own_finalizer);
        object.meta.finalizers = other_finalizers
            .chain(should_be_present.then_some(own_finalizer))
            .collect();
        let stored_finalizers = self
            .state
            .api
            .get(&key)
            .into_iter()
            .flat_map(|stored| stored.meta.finalizers.iter());
        let drops_other_finalizer = stored_finalizers
            .copied()
            .any(|name| name != own_finalizer && !object.meta.has_finalizer(name));
        let verb = match write_method {
            WriteMethod::Update => Verb::update(object),
            WriteMethod::Patch | WriteMethod::PatchWithLock => Verb::Patch(Box::new(Patch {
                resource_version: (write_method == WriteMethod::PatchWithLock)
                    .then_some(object.meta.resource_version),
                finalizers: Some(object.meta.finalizers),
                ..Patch::default()
            })),
        };
        let response = self.send(key, verb);
        self.fail_if(
            response.is_success() && drops_other_finalizer,
            Failure::DroppedFinalizer,
        );
        Some(self.store_response(&response))
    }

    /// Stores the response to a successful write in the variable that holds the reconciled object.
    fn store_response(&mut self, response: &Response) -> LineResult {
        let Some(snapshot) = self.response_snapshot(response) else {
            return LineResult::Error;
        };
        self.variables.object = Some(snapshot);
        LineResult::Done
    }

    fn update_status(&mut self) -> Option<LineResult> {
        let object = Object::clone(&self.variables.object.as_ref()?.object);
        let Some(bucket) = self.variables.bucket else {
            return Some(LineResult::NoEffect);
        };
        let mut response = self.send(self.cluster.object_key, Verb::UpdateStatus(object.into()));
        if response.is_success() && self.state.status_bucket.replace(bucket) != Some(bucket) {
            // The simulated API server does not store this status, so the update changed nothing. A patch with `touches`
            // forces a new resourceVersion and a watch event.
            let patch = Patch {
                status: true,
                touches: true,
                ..Patch::default()
            };
            let request = self
                .cluster
                .request(self.cluster.object_key, Verb::Patch(patch.into()));
            response = self.state.send(self.cluster, Actor::Client, &request);
            self.call.as_mut()?.response = response.clone();
        }
        Some(self.store_response(&response))
    }

    fn create_child(&mut self, generate_name: bool, owned: bool) -> Option<LineResult> {
        let key = self.cluster.child_key?;
        let owner = if owned {
            Some(&*self.variables.object.as_ref()?.object)
        } else {
            None
        };
        let response = self.send(
            key,
            Verb::Create(self.cluster.child_create_body(key, owner, generate_name).into()),
        );
        if !response.is_success() {
            // No ADDED event follows.
            self.state.expects_child = false;
            return Some(match self.state.is_name_taken(self.cluster) {
                true => LineResult::Error,
                false => result_ignoring_reason(&response, Reason::AlreadyExists),
            });
        }
        self.variables.child = self.response_snapshot(&response);
        let count =
            self.state.children_created_while_terminating + u8::from(self.is_terminating() == Some(true));
        // A limit keeps the number of states finite.
        self.state.children_created_while_terminating = count.min(2);
        let child_count = self
            .state
            .api
            .objects()
            .filter(|object| self.cluster.is_child(object))
            .count();
        self.fail_if(child_count > 1, Failure::DuplicateChildren);
        // No program can prevent a late child: the deletion can start after the read, and the cache can lag.
        let copy = self.variables.object.as_ref();
        let is_late_child = copy.is_some_and(|copy| !copy.object.meta.is_deleting());
        self.fail_if(
            self.state.children_created_while_terminating > 1 && !is_late_child,
            Failure::RecreatedChild,
        );
        Some(LineResult::Done)
    }

    fn delete_child(&mut self, by_uid: bool) -> Option<LineResult> {
        let (key, uid) = match &self.variables.child {
            _ if !by_uid => (self.cluster.child_key?, None),
            Some(ObjectSnapshot { object, .. }) => (object.key(), Some(object.meta.uid)),
            None => return Some(LineResult::NoEffect),
        };
        let stored = self.state.api.get(&key);
        let is_foreign = stored.is_some_and(|stored| !self.cluster.is_child(stored));
        let owner_uid = stored.and_then(|stored| Some(stored.meta.owner_references.first()?.uid));
        // The child of an earlier object with the same name is no longer needed.
        let is_needed = (self.state.api.get(&self.cluster.object_key)).is_some_and(|object| {
            !object.meta.is_deleting() && owner_uid.is_none_or(|uid| uid == object.meta.uid)
        });
        let has_invalid_owner = self.has_hazards && key.namespace == Name::EMPTY && owner_uid.is_some();
        let response = self.send(
            key,
            Verb::Delete(DeleteOptions {
                uid,
                ..DeleteOptions::default()
            }),
        );
        if !response.is_success() {
            return Some(result_ignoring_reason(&response, Reason::NotFound));
        }
        self.fail_if(is_foreign, Failure::ForeignDeletion);
        self.fail_if(is_needed, Failure::EarlyCleanup);
        self.fail_if(has_invalid_owner, Failure::InvalidOwner);
        Some(LineResult::Done)
    }

    fn create_bucket(&mut self, idempotent: bool) -> LineResult {
        let bucket = if idempotent {
            BucketId::FIXED_NAME
        } else {
            self.state.last_bucket_id += 1;
            BucketId(self.state.last_bucket_id)
        };
        self.variables.bucket = Some(bucket);
        let is_new = !self.state.buckets.contains(&bucket);
        self.state.buckets.extend(is_new.then_some(bucket));
        self.fail_if(self.state.buckets.len() > 1, Failure::DuplicateBuckets);
        done_if(is_new)
    }

    fn delete_bucket(&mut self) -> LineResult {
        let status_bucket = self
            .variables
            .object
            .as_ref()
            .and_then(|object| object.status_bucket);
        let bucket = status_bucket.unwrap_or(BucketId::FIXED_NAME);
        let exists = self.state.buckets.contains(&bucket);
        self.state.buckets.retain(|&other| other != bucket);
        self.fail_if(
            exists && self.is_terminating() == Some(false),
            Failure::EarlyCleanup,
        );
        done_if(exists)
    }
}

/// The result of a failed request, for a line that ignores errors with this reason.
fn result_ignoring_reason(response: &Response, reason: Reason) -> LineResult {
    if response.reason() == Some(reason) {
        LineResult::NoEffect
    } else {
        LineResult::Error
    }
}
