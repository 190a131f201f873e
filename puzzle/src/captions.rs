//! The captions, labels and other text that a puzzle shows. The crate documentation defines *level*, *move* and
//! *bucket*.

use crate::cluster::{BACKUP_FINALIZER, Cluster};
use crate::failure::Failure;
use crate::format::{Action, ChildKind, Fault};
use crate::level::Level;
use crate::moves::{Game, MAX_PENDING_EVENTS, Move};
use crate::program::{Exit, ReadSource, Statement, WriteMethod};
use crate::report::{Call, LineResult, MoveEvent, MoveReport};
use crate::state::{State, triggers_reconcile};
use kubeloupe_core::apiserver::{Response, Verb};
use kubeloupe_core::object::ObjectKey;
use kubeloupe_core::sim::Change;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire;

pub(crate) fn join_sentences(sentences: &[String], lang: Lang) -> String {
    sentences.join(if lang == Lang::En { " " } else { "" })
}

/// The kinds of the reconciled object and of its child.
fn kind_names(level: &Level) -> (String, &'static str) {
    (
        level.cluster.kind_name(level.cluster.object_key),
        level.vocabulary.child_kind.map_or("", ChildKind::name),
    )
}

fn kind_and_name(cluster: &Cluster, key: ObjectKey) -> String {
    format!("{} {}", cluster.kind_name(key), cluster.text(key.name))
}

/// The type of a watch event.
pub(crate) fn event_type(change: Change) -> &'static str {
    match change {
        Change::Added => "ADDED",
        Change::Modified => "MODIFIED",
        Change::Deleted => "DELETED",
    }
}

/// A status code with its reason, such as `409 Conflict`.
pub(crate) fn status_text(response: &Response) -> String {
    match response.reason() {
        Some(reason) => format!("{} {}", response.code, wire::reason(reason)),
        None => response.code.to_string(),
    }
}

pub(crate) fn failure_message(level: &Level, failure: Failure, lang: Lang) -> String {
    let (kind, child) = kind_names(level);
    match failure {
        Failure::LeakedBucket => tr!(lang, failure_leaked_bucket, kind = kind),
        Failure::LeakedChild => tr!(lang, failure_leaked_child, kind = kind, child = child),
        Failure::DuplicateBuckets => tr!(lang, failure_duplicate_buckets, kind = kind),
        Failure::DuplicateChildren => tr!(lang, failure_duplicate_children, kind = kind, child = child),
        Failure::RecreatedChild => tr!(lang, failure_recreated_child, kind = kind, child = child),
        Failure::ForeignDeletion => tr!(lang, failure_foreign_deletion, child = child),
        Failure::DroppedFinalizer => tr!(lang, failure_dropped_finalizer).to_owned(),
        Failure::EarlyCleanup => tr!(lang, failure_early_cleanup, kind = kind),
        Failure::MissingObject => tr!(lang, failure_missing_object, variable = level.vocabulary.variable),
        Failure::Incomplete if level.spec.child.is_none() => tr!(lang, failure_no_bucket, kind = kind),
        Failure::Incomplete if level.spec.bucket.is_none() => {
            tr!(lang, failure_no_child, kind = kind, child = child)
        }
        Failure::Incomplete => tr!(lang, failure_no_bucket_or_child, kind = kind, child = child),
        Failure::NeverSettles => tr!(lang, failure_never_settles, kind = kind),
        Failure::Stuck => tr!(lang, failure_stuck, kind = kind),
    }
}

/// The caption for a failed state. It gives the cause of the failure if the last move does not make that obvious, and
/// otherwise describes the failure.
pub(crate) fn failure_explanation(level: &Level, state: &State, failure: Failure, lang: Lang) -> String {
    let (kind, child) = kind_names(level);
    match failure {
        _ if failure == Failure::LeakedChild
            && state
                .api
                .objects()
                .any(|object| state.has_unresolvable_owner(&level.cluster, object)) =>
        {
            tr!(lang, cause_unresolvable_owner, kind = kind, child = child)
        }
        Failure::LeakedBucket | Failure::LeakedChild => {
            tr!(
                lang,
                cause_leak,
                kind = kind,
                cached = state.cached_resource(level.cluster.object_key).is_some()
            )
        }
        Failure::DroppedFinalizer => tr!(lang, cause_dropped_finalizer, finalizer = BACKUP_FINALIZER),
        _ => failure_message(level, failure, lang),
    }
}

pub(crate) fn goal_message(level: &Level, goal: Option<Failure>, lang: Lang) -> String {
    match goal {
        Some(goal) => tr!(lang, goal, failure = failure_message(level, goal, lang)),
        None => tr!(lang, goal_any).to_owned(),
    }
}

/// The assumptions that limit a search of this level, as sentences.
pub(crate) fn search_bounds(level: &Level, lang: Lang) -> Vec<String> {
    let actions: Vec<String> = level
        .spec
        .actions
        .iter()
        .map(|&action| action_label(level, action, lang))
        .collect();
    vec![
        match actions.is_empty() {
            true => tr!(lang, bound_no_actions).to_owned(),
            false => tr!(lang, bound_actions, actions = actions.join(" → ")),
        },
        match level.spec.fault {
            Some(Fault::Crash) => tr!(lang, bound_crash),
            Some(Fault::CloudError) => tr!(lang, bound_cloud_error),
            None => tr!(lang, bound_no_fault),
        }
        .to_owned(),
        tr!(
            lang,
            bound_watch,
            max = MAX_PENDING_EVENTS,
            shared = level.spec.child.is_some() && !level.spec.separate_watches
        ),
        tr!(lang, bound_worker).to_owned(),
    ]
}

fn action_label(level: &Level, action: Action, lang: Lang) -> String {
    let ((kind, child), object_name) = (kind_names(level), &level.vocabulary.name);
    let kind = kind.to_lowercase();
    match action {
        Action::Delete => format!("kubectl delete {kind} {object_name}"),
        Action::DeleteForeground => format!("kubectl delete {kind} {object_name} --cascade=foreground"),
        Action::Edit => format!("kubectl edit {kind} {object_name}"),
        Action::ReuseName => tr!(lang, move_reuse_name, child = child, name = object_name),
        Action::AddFinalizer => tr!(lang, move_add_finalizer).to_owned(),
        Action::RemoveFinalizer => tr!(lang, move_remove_finalizer).to_owned(),
    }
}

/// The label of a possible move.
pub(crate) fn move_label(game: Game<'_>, state: &State, next_move: Move, lang: Lang) -> String {
    let line = game.next_line(state).unwrap_or_default() + 1;
    match next_move {
        Move::Run => tr!(lang, move_run, line = line),
        Move::Deliver => tr!(lang, move_deliver).to_owned(),
        Move::Overtake => {
            let (_, event) = &state.pending_events[state.overtaking_event_index().unwrap_or_default()];
            tr!(
                lang,
                move_overtake,
                kind = game.level.cluster.kind_name(event.object.key())
            )
        }
        Move::Collect => tr!(lang, move_collect).to_owned(),
        Move::Act => action_label(game.level, game.level.spec.actions[state.actions_done], lang),
        Move::Crash => tr!(lang, move_crash).to_owned(),
        Move::Fail => tr!(lang, move_fail, line = line),
    }
}

/// Describes what a statement of the reconciler does, for the program editor.
pub(crate) fn describe_statement(level: &Level, statement: Statement, lang: Lang) -> String {
    let (kind, child) = kind_names(level);
    match statement {
        Statement::Get(reader) => tr!(lang, about_get, kind = kind, cached = reader == ReadSource::Cache),
        Statement::FindChild(reader) => tr!(
            lang,
            about_find,
            child = child,
            cached = reader == ReadSource::Cache
        ),
        Statement::If(_) => tr!(lang, about_if).to_owned(),
        Statement::ExitIf(_, exit) => tr!(lang, about_exit_if, requeue = exit == Exit::Requeue),
        Statement::Exit(exit) => tr!(lang, about_exit, requeue = exit == Exit::Requeue),
        Statement::AddFinalizer(write) | Statement::RemoveFinalizer(write) => {
            let change = tr!(
                lang,
                about_finalizer,
                add = statement == Statement::AddFinalizer(write)
            );
            let method = match write {
                WriteMethod::Update => tr!(lang, about_update),
                WriteMethod::Patch => tr!(lang, about_patch),
                WriteMethod::PatchWithLock => tr!(lang, about_patch_with_lock),
            };
            join_sentences(&[change, method.to_owned()], lang)
        }
        Statement::CreateChild { generate_name, owned } => {
            let name = tr!(lang, about_create_child, child = child, generated = generate_name);
            join_sentences(&[name, tr!(lang, about_owner, kind = kind, owned = owned)], lang)
        }
        Statement::DeleteChild { by_uid } => tr!(lang, about_delete_child, child = child, uid = by_uid),
        Statement::UpdateStatus => tr!(lang, about_update_status).to_owned(),
        Statement::CreateBucket { idempotent } => {
            tr!(lang, about_create_bucket, kind = kind, ensure = idempotent)
        }
        Statement::DeleteBucket => tr!(lang, about_delete_bucket).to_owned(),
        Statement::ExpectChild => tr!(lang, about_expect, child = child),
    }
}

/// The sentences for a move that led to `state`.
pub(crate) fn caption(game: Game<'_>, state: &State, report: &MoveReport, lang: Lang) -> Vec<String> {
    let (cluster, name) = (&game.level.cluster, &game.level.vocabulary.name);
    let (kind, child) = kind_names(game.level);
    let error_response = report
        .call
        .as_ref()
        .map(|call| &call.response)
        .filter(|response| !response.is_success());
    match (&report.event, &report.call) {
        (&MoveEvent::LineRan { line, result, exit }, call) => {
            let end_sentence = exit.map(|_| tr!(lang, reconcile_ends, name = name, queued = state.queued));
            let line_sentence = line_caption(game, state, line, result, call.as_ref(), lang);
            line_sentence.into_iter().chain(end_sentence).collect()
        }
        (MoveEvent::Delivered(change, resource), _) => {
            let object = kind_and_name(cluster, resource.object.key());
            let mut sentences = vec![match change {
                Change::Added => tr!(lang, delivered_added, object = object),
                Change::Modified => tr!(lang, delivered_modified, object = object),
                Change::Deleted => tr!(lang, delivered_deleted, object = object),
            }];
            sentences.extend(
                triggers_reconcile(cluster, &resource.object)
                    .then(|| tr!(lang, delivered_queued, name = name)),
            );
            sentences
        }
        (MoveEvent::CollectorWrote, call) => vec![match call.as_ref().map(|call| &call.request) {
            Some(request) if matches!(request.verb, Verb::Delete(_)) => {
                tr!(
                    lang,
                    collected_child,
                    object = kind_and_name(cluster, request.target.key())
                )
            }
            _ => tr!(lang, collected_finalizer, kind = kind),
        }],
        (MoveEvent::ActionPerformed(_), _) if error_response.is_some() => {
            vec![tr!(
                lang,
                acted_refused,
                status = error_response.map(status_text).unwrap_or_default()
            )]
        }
        (MoveEvent::ActionPerformed(action), _) => vec![match action {
            Action::Delete => tr!(
                lang,
                acted_delete,
                kind = kind,
                waits = state.api.get(&cluster.object_key).is_some()
            ),
            Action::DeleteForeground => tr!(lang, acted_delete_foreground, kind = kind),
            Action::Edit => tr!(lang, acted_edit, kind = kind),
            Action::ReuseName => tr!(lang, acted_reuse_name, child = child),
            Action::AddFinalizer => tr!(lang, acted_add_finalizer).to_owned(),
            Action::RemoveFinalizer => tr!(lang, acted_remove_finalizer).to_owned(),
        }],
        (MoveEvent::Crashed, _) => vec![tr!(lang, crashed, name = name, queued = state.queued)],
    }
}

fn line_caption(
    game: Game<'_>,
    state: &State,
    index: usize,
    result: LineResult,
    call: Option<&Call>,
    lang: Lang,
) -> Option<String> {
    let ((kind, child), line, is_done) = (kind_names(game.level), index + 1, result == LineResult::Done);
    let read_caption = |reader, kind: &str, is_stale: bool| match (reader, is_done) {
        (ReadSource::Cache, true) => tr!(lang, ran_read_cache, line = line, kind = kind, stale = is_stale),
        (ReadSource::Api, true) => tr!(lang, ran_read_api, line = line, kind = kind),
        (_, false) => tr!(
            lang,
            ran_read_nothing,
            line = line,
            kind = kind,
            cached = reader == ReadSource::Cache
        ),
    };
    let cluster = &game.level.cluster;
    let is_terminating = || {
        state
            .api
            .get(&cluster.object_key)
            .is_some_and(|object| object.meta.is_deleting())
    };
    Some(match game.program.0[index].statement {
        _ if result == LineResult::NoObject => return None,
        _ if result == LineResult::Error => match call {
            Some(call) => tr!(
                lang,
                ran_refused,
                line = line,
                status = status_text(&call.response),
                conflict = call.response.code == 409
            ),
            None => tr!(lang, ran_cloud_error, line = line),
        },
        Statement::Get(reader) => read_caption(
            reader,
            &kind,
            state
                .cached_resource(cluster.object_key)
                .is_some_and(|cached| state.is_stale(cached)),
        ),
        Statement::FindChild(reader) => {
            let cached = state.cache.iter().find(|cached| cluster.is_child(&cached.object));
            read_caption(reader, child, cached.is_some_and(|cached| state.is_stale(cached)))
        }
        Statement::If(_) | Statement::ExitIf(..) => tr!(lang, ran_condition, line = line, holds = is_done),
        Statement::Exit(_) => return None,
        Statement::AddFinalizer(_) => tr!(lang, ran_add_finalizer, line = line, done = is_done),
        Statement::RemoveFinalizer(_) if is_done && state.api.get(&cluster.object_key).is_none() => {
            tr!(lang, ran_remove_last_finalizer, line = line, kind = kind)
        }
        Statement::RemoveFinalizer(_) => tr!(lang, ran_remove_finalizer, line = line, done = is_done),
        Statement::CreateChild { .. }
            if is_done && state.children_created_while_terminating == 1 && is_terminating() =>
        {
            tr!(
                lang,
                ran_create_late_child,
                line = line,
                child = child,
                kind = kind
            )
        }
        Statement::DeleteChild { .. } if call.is_none() => tr!(lang, ran_delete_no_child, line = line),
        Statement::CreateChild { .. } => {
            tr!(lang, ran_create_child, line = line, child = child, done = is_done)
        }
        Statement::DeleteChild { .. } => {
            tr!(lang, ran_delete_child, line = line, child = child, done = is_done)
        }
        Statement::UpdateStatus => tr!(lang, ran_update_status, line = line, done = is_done),
        Statement::CreateBucket { .. } => tr!(lang, ran_create_bucket, line = line, done = is_done),
        Statement::DeleteBucket => tr!(lang, ran_delete_bucket, line = line, done = is_done),
        Statement::ExpectChild => tr!(lang, ran_expect, line = line, child = child),
    })
}
